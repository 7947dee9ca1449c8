package io.objectio.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.RpcException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("S81: verify --full")
class VerifyFullTest {
    private final Console console = new Console();

    private static AdminResponse.VerifiedPage page(String cursor, boolean done, long blobs, long corrupt, long lost, String... problems) {
        return new AdminResponse.VerifiedPage(cursor, done, 20, blobs, blobs * 6, corrupt, 0, 0, lost, 0, List.of(problems));
    }

    @Test
    void addsUpThePagesAndReportsProgressPerTenPercent() {
        console.store.answer(new AdminRequest.VerifyFull(""), page("a", false, 1, 0, 0)).answer(new AdminRequest.VerifyFull("a"),
                page("b", false, 9, 0, 0)).answer(new AdminRequest.VerifyFull("b"), page("", true, 10, 0, 0));

        assertThat(console.ask("verify", "--full")).isZero();
        assertThat(console.out).isEqualTo("""
                FULL VERIFICATION
                Blobs:       20 checked, 0 with too few intact shards
                Shards:      120 checked
                Corrupt:     0 shards
                Missing:     0 shards
                Unreachable: 0 shards
                Unnamed:     0 shards on disks that no metadata names
                Took:        0s
                Result:      OK
                """);
        assertThat(console.err).isEqualTo("50% (10 of 20 blobs)\n100% (20 of 20 blobs)\n");
    }

    @Test
    @DisplayName("a restart of the store in the middle costs no sums; one that is not there at the beginning is not waited for")
    void goesOnOverARestart() {
        MetaResponse.Failed away = new MetaResponse.Failed(MetaError.INDETERMINATE, "this metadata node is stopping");
        console.store.answer(new AdminRequest.VerifyFull(""), page("a", false, 1, 0, 0)).answer(new AdminRequest.VerifyFull("a"), away,
                new MetaResponse.Failed(MetaError.INDETERMINATE, "the leader changed"), page("", true, 19, 0, 0));
        console.rounds = 5;

        assertThat(console.ask("verify", "--full")).isZero();
        assertThat(console.out).contains("Blobs:       20 checked");
        assertThat(console.err).startsWith("objectio-cli: this metadata node is stopping  [OIO-3003]; asking again for 5m\n");
        assertThat(console.pauses).hasSize(2);

        console.store.answer(new AdminRequest.VerifyFull("a"), new MetaResponse.Failed(MetaError.NOT_AUTHORISED, "no"));
        assertThat(console.ask("verify", "--full")).as("does not pass by itself").isEqualTo(5);
        console.store.broken("m:1", RpcException.Code.UNREACHABLE);
        assertThat(console.ask("verify", "--full")).isEqualTo(3);
        assertThat(console.pauses).hasSize(2);
    }

    @Test
    void givesUpWhenTheStoreStaysAway() {
        console.store.answer(new AdminRequest.VerifyFull(""), page("a", false, 7, 3, 1, "shard 3 of blob x is corrupt"))
                .answer(new AdminRequest.VerifyFull("a"), new MetaResponse.Failed(MetaError.NO_QUORUM, "no leader"));
        console.rounds = 1000;
        assertThat(console.ask("verify", "--full")).isEqualTo(3);
        assertThat(console.err).contains(
                "no leader; until then 7 blobs checked: 1 with too few intact shards; shards: 3 corrupt, 0 missing",
                "the first problem: shard 3 of blob x is corrupt");
        assertThat(console.paused()).isBetween(Duration.ofMinutes(5), Duration.ofMinutes(5).plusSeconds(7));
    }

    @Test
    void drawsABarOnATerminal() {
        console.terminal = true;
        console.environment.put("NO_COLOR", "1");
        console.store.answer(new AdminRequest.VerifyFull(""), page("", true, 20, 0, 0));

        assertThat(console.ask("verify", "--full")).isZero();
        assertThat(console.err).isEqualTo("\r[########################################] 100% (20 of 20 blobs)\n");
    }

    @Test
    void endsWithEightForProblemsAndNineForLostData() {
        console.store.answer(new AdminRequest.VerifyFull(""), page("", true, 20, 1, 0, "shard 3 of blob x is corrupt"));
        assertThat(console.ask("verify", "--full")).isEqualTo(8);
        assertThat(console.out).startsWith("shard 3 of blob x is corrupt\n\nFULL VERIFICATION\n")
                .contains("Result:      PROBLEMS FOUND, everything is readable\n")
                .endsWith("Follow it with: objectio-cli repair status\n");

        console.store.answer(new AdminRequest.VerifyFull(""), page("", true, 20, 3, 1));
        assertThat(console.ask("verify", "--full", "-o", "json")).isEqualTo(9);
        assertThat(console.out).contains("\"schema\" : \"verify.full/v1\"").contains("\"unrecoverable\" : 1").contains("\"ok\" : false");
    }

    @Test
    @DisplayName("S81: three corrupt shards of a blob are not called lost, as they may be damaged in different places")
    void leavesItToRepairWhetherCorruptShardsAreEnough() {
        console.store.answer(new AdminRequest.VerifyFull(""), page("", true, 20, 3, 1));

        assertThat(console.ask("verify", "--full")).isEqualTo(9);
        assertThat(console.out).contains("20 checked, 1 with too few intact shards\n")
                .endsWith("which may be enough. What it cannot mend: objectio-cli repair lost\n");
    }

    @Test
    void refusesToRunWithoutTheWord() {
        assertThat(console.ask("verify")).isEqualTo(2);
        assertThat(console.err).contains("verify needs --full");
    }

    @Test
    void saysWhatBecomesOfUnnamedShards() {
        console.store.answer(new AdminRequest.VerifyFull(""),
                new AdminResponse.VerifiedPage("", true, 20, 20, 120, 0, 0, 0, 0, 3, List.of()));

        assertThat(console.ask("verify", "--full")).isEqualTo(8);
        assertThat(console.out).contains("Unnamed:     3 shards", "removed by themselves", "objectio-cli gc status");
    }

    @Test
    void goesOnWithAnotherNodeWhenTheFirstFreezes() {
        console.store.answer(new AdminRequest.VerifyFull(""), page("a", false, 1, 0, 0))
                .answer(new AdminRequest.VerifyFull("a"), page("", true, 19, 0, 0)).brokenAfter(1, "a:1", RpcException.Code.DEADLINE);
        console.rounds = 5;

        assertThat(console.run("--meta", "a:1,b:1", "verify", "--full")).isZero();
        assertThat(console.store.asked).containsExactly("a:1", "a:1", "b:1");
    }
}

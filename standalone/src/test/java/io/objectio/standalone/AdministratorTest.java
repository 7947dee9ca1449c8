package io.objectio.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.SystemScheduler;
import io.objectio.meta.service.NewAccounts;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.Message;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AdministratorTest {
    private final Account admin = NewAccounts.random("admin", Account.Policy.ADMIN, RandomSource.secure());
    private Duration passed = Duration.ZERO;

    /** Each question takes twenty seconds. */
    private Account findAfterAnElectionOf(Duration election) throws Exception {
        Rpc rpc = new Rpc() {
            @Override
            public CompletableFuture<Message> call(String address, Message request, Duration deadline) {
                passed = passed.plusSeconds(20);
                return CompletableFuture.completedFuture(passed.compareTo(election) < 0
                        ? new MetaResponse.Failed(MetaError.NO_QUORUM, "no leader is known")
                        : new MetaResponse.AccountsAre(1, List.of(admin)));
            }

            @Override
            public void close() {}
        };
        try (SystemScheduler scheduler = new SystemScheduler("test")) {
            return Administrator.find(new MetaChannel(rpc, List.of("local:meta1")), scheduler, () -> passed.toNanos());
        }
    }

    @Test
    void anElectionDoesNotEndTheStart() throws Exception { assertThat(findAfterAnElectionOf(Duration.ofSeconds(50))).isEqualTo(admin); }

    @Test
    void aStartWithoutALeaderEndsWithTheReason() {
        assertThatThrownBy(() -> findAfterAnElectionOf(Duration.ofMinutes(2))).isInstanceOf(StartRefused.class)
                .hasMessageContaining("waited 60 s").hasMessageContaining("no leader is known");
    }
}

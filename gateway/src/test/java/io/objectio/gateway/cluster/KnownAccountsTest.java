package io.objectio.gateway.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.objectio.common.id.AccountId;
import io.objectio.common.time.ManualTime;
import io.objectio.protocol.meta.Account;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class KnownAccountsTest {
    private static final Account ACCOUNT = new Account(new AccountId("a".repeat(64)), "n", "d", "e", Account.Policy.ADMIN, "AK", "secret");

    private final ManualTime time = new ManualTime();
    private final KnownAccounts accounts = new KnownAccounts(time);

    private Future<Optional<Account>> askAfterAPause() {
        accounts.are(1, List.of(ACCOUNT), time.nanos());
        time.advance(Duration.ofSeconds(6));
        FutureTask<Optional<Account>> answer = new FutureTask<>(() -> accounts.byKey("AK"));
        Thread request = Thread.ofPlatform().daemon().start(answer);
        await().until(request::getState, Thread.State.TIMED_WAITING::equals);
        return answer;
    }

    @Test
    void aKeyThatWasTakenBackDuringAPauseIsNotBelieved() throws Exception {
        Future<Optional<Account>> answer = askAfterAPause();
        accounts.are(2, List.of(), time.nanos());
        assertThat(answer.get()).isEmpty();
    }

    @Test
    void onceWaitingWasInVainNobodyWaitsUntilMetaWasHeardAgain() throws Exception {
        Future<Optional<Account>> answer = askAfterAPause();
        time.advance(Duration.ofSeconds(2));
        assertThatThrownBy(answer::get).hasCauseInstanceOf(MetaUnavailableException.class);
        assertThatThrownBy(() -> accounts.byKey("AK")).hasMessageContaining("8000 ms ago");

        Future<Optional<Account>> later = askAfterAPause();
        accounts.are(1, List.of(ACCOUNT), time.nanos());
        assertThat(later.get()).contains(ACCOUNT);
    }
}

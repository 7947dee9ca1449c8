package io.objectio.gateway.cluster;

import io.objectio.common.id.AccountId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.meta.Account;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The accounts as meta has last told them. They count for five seconds, so that a key that was taken back ends everywhere. Where they are older, as after a
 * start or a pause of this process, new ones are mostly a moment away: requests wait for them, and are refused at once when that has been in vain. Threads: any.
 */
final class KnownAccounts {
    private static final Duration VALID = Duration.ofSeconds(5);
    /** From the first request that found them too old. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private record Told(long version, Map<String, Account> byKey, Map<AccountId, Account> byId, long asOfNanos) {}

    private final Ticker ticker;
    private volatile Optional<Told> told = Optional.empty();
    private Optional<Long> waitUntil = Optional.empty();

    KnownAccounts(Ticker ticker) { this.ticker = ticker; }

    /** askedNanos: of the question, as an answer may have been under way for long. */
    synchronized void are(long version, List<Account> list, long askedNanos) {
        told = Optional.of(new Told(version, list.stream().collect(Collectors.toMap(Account::accessKey, Function.identity(), (a, _) -> a)),
                list.stream().collect(Collectors.toMap(Account::id, Function.identity(), (a, _) -> a)), askedNanos));
        if (young()) {
            waitUntil = Optional.empty();
            notifyAll();
        }
    }

    /** -1 before the first answer. */
    long version() { return told.map(Told::version).orElse(-1L); }

    boolean young() { return told.filter(last -> ticker.nanos() - last.asOfNanos() <= VALID.toNanos()).isPresent(); }

    /** However old. */
    Optional<Account> byId(AccountId id) { return told.map(last -> last.byId().get(id)); }

    Optional<Account> byKey(String accessKey) throws MetaUnavailableException {
        if (!young() && !awaitYoung()) {
            throw new MetaUnavailableException("the accounts were last heard of "
                    + told.map(last -> (ticker.nanos() - last.asOfNanos()) / 1_000_000 + " ms ago").orElse("never") + "; older than "
                    + VALID.toMillis() + " ms they do not count");
        }
        return told.map(last -> last.byKey().get(accessKey));
    }

    private synchronized boolean awaitYoung() {
        while (!young()) {
            long end = waitUntil.orElse(ticker.nanos() + PATIENCE.toNanos());
            waitUntil = Optional.of(end);
            long left = end - ticker.nanos();
            if (left <= 0) {
                return false;
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }
}

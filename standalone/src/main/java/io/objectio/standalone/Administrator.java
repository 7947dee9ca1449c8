package io.objectio.standalone;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Scheduler;
import io.objectio.common.time.Ticker;
import io.objectio.meta.service.NewAccounts;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** The account whose keys the banner and the credentials file give. */
final class Administrator {
    private static final String NAME = "admin";
    private static final Duration CALL = Duration.ofSeconds(10);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(100);

    private Administrator() {}

    /** What the metadata takes if it has none yet. */
    static Account forFirstStart(StandaloneConfig config, RandomSource random) {
        return config.root().map(keys -> NewAccounts.withKeys(NAME, Account.Policy.ADMIN, keys.accessKey(), keys.secretKey(), random))
                .orElseGet(() -> NewAccounts.random(NAME, Account.Policy.ADMIN, random));
    }

    /** As the metadata has it. Waits out an election, which a slow start may well bring about. */
    static Account find(MetaChannel meta, Scheduler scheduler, Ticker ticker) throws StartRefused, InterruptedException {
        return accounts(meta, scheduler, ticker).stream().filter(one -> one.name().equals(NAME)).findFirst()
                .orElseThrow(() -> new StartRefused(ExitCode.FAILED, "the metadata has no account '" + NAME + "'"));
    }

    private static List<Account> accounts(MetaChannel meta, Scheduler scheduler, Ticker ticker) throws StartRefused, InterruptedException {
        long began = ticker.nanos();
        while (true) {
            try {
                return meta.ask(new MetaRequest.GetAccounts(0, 0), MetaResponse.AccountsAre.class, CALL).get().accounts();
            } catch (ExecutionException e) {
                if (ticker.nanos() - began > Standalone.READY_WITHIN.toNanos()) {
                    throw new StartRefused(ExitCode.TIMED_OUT, "waited " + Standalone.READY_WITHIN.toSeconds()
                            + " s for the metadata service to tell the administrator's account: " + e.getCause(), e);
                }
            }
            DaemonProcess.throwIfStopping();
            scheduler.pause(BETWEEN_TRIES);
        }
    }
}

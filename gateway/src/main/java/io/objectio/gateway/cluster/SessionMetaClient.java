package io.objectio.gateway.cluster;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.AccountId;
import io.objectio.common.id.BlobId;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Epoch;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.NodeId;
import io.objectio.common.time.Ticker;
import io.objectio.protocol.client.MapAnswers;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.rpc.Rpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Meta over calls, with a session. {@link #start} begins three loops on threads of their own, which do not stand in line behind requests: one keeps
 * the {@link GatewaySessions} alive, one follows the map, one the accounts.
 */
public final class SessionMetaClient implements MetaClient, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SessionMetaClient.class);
    private static final long RETRY_MILLIS = 500;
    private static final Duration CALL = Duration.ofSeconds(10);
    private static final int MAP_WAIT_MILLIS = 10_000;
    /** An answer is held back so long at most. A list counts from its question until the next one's answer, so it gets twice as old. */
    private static final int ACCOUNTS_WAIT_MILLIS = 1_500;
    /** The same while requests come: four of a list's five seconds are left for an election, not two. */
    private static final int ACCOUNTS_IN_USE_WAIT_MILLIS = 500;
    /** So that a member that holds nothing back is not asked without end. */
    private static final long UNCHANGED_PAUSE_MILLIS = 20;

    private final MetaChannel channel;
    private final Ticker ticker;
    private final GatewaySessions sessions;
    private final KnownAccounts accounts;
    private final SharedFetch refreshes;
    private final AtomicBoolean accountsUsed = new AtomicBoolean();
    private final CountDownLatch hasSession = new CountDownLatch(1);
    private final CountDownLatch hasMap = new CountDownLatch(1);
    private final CountDownLatch hasAccounts = new CountDownLatch(1);
    private final ExecutorService threads = Executors
            .newThreadPerTaskExecutor(Thread.ofPlatform().name("meta-client-", 0).daemon().factory());
    private volatile ClusterMap map = new ClusterMap(new ClusterId(0, 0), new Epoch(0), List.of(), List.of(), List.of());

    /** addresses: of any members of meta; who does not lead says so. */
    public SessionMetaClient(Rpc rpc, List<String> addresses, NodeId node, Ticker ticker) {
        this.channel = new MetaChannel(rpc, addresses, ticker);
        this.ticker = ticker;
        this.sessions = new GatewaySessions(channel, node, ticker, () -> map.epoch().generation());
        this.refreshes = new SharedFetch(ticker, deadline -> fetchMap(0, deadline));
        this.accounts = new KnownAccounts(ticker);
    }

    public void start() {
        threads.execute(() -> loop("sessions", () -> sessions.keep(hasSession::countDown)));
        threads.execute(() -> loop("map", this::followMap));
        threads.execute(() -> loop("accounts", this::followAccounts));
    }

    /** Waits until there is a session, a map and the accounts; false if not in time. */
    public boolean awaitReady(Duration atMost) throws InterruptedException {
        long end = ticker.nanos() + atMost.toNanos();
        for (CountDownLatch needed : List.of(hasSession, hasMap, hasAccounts)) {
            if (!needed.await(end - ticker.nanos(), TimeUnit.NANOSECONDS)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public MutationAnswer submit(Mutation mutation, Duration deadline) throws MetaUnavailableException, InterruptedException {
        return sessions.submit(mutation, deadline);
    }

    @Override
    public MetaResponse ask(MetaRequest request, Duration deadline) throws MetaUnavailableException, InterruptedException {
        MetaResponse response = channel.call(request, deadline, Duration.ZERO).response();
        if (response instanceof MetaResponse.Failed(var error, var message) && error == MetaError.META_DISK_FULL) {
            throw new MetaUnavailableException(error + ": " + message);
        }
        return response;
    }

    @Override
    public ClusterMap map() { return map; }

    @Override
    public ClusterMap refreshMap(Duration deadline) throws MetaUnavailableException, InterruptedException {
        refreshes.await(deadline);
        return map;
    }

    private ClusterMap fetchMap(int waitMillis, Duration deadline) throws MetaUnavailableException, InterruptedException {
        return adopt(MapAnswers.fetch(map,
                known -> switch (poll(wait -> new MetaRequest.GetMap(known, wait), waitMillis, deadline).response()) {
                    case MetaResponse.OfMap answer -> answer;
                    case MetaResponse other -> throw new MetaUnavailableException("meta gave no map: " + other);
                }));
    }

    private synchronized ClusterMap adopt(ClusterMap found) {
        if (found.epoch().compareTo(map.epoch()) > 0) {
            map = found;
        }
        hasMap.countDown();
        return map;
    }

    @Override
    public Optional<Account> account(String accessKey) throws MetaUnavailableException {
        if (!accountsUsed.get()) {
            accountsUsed.set(true);
        }
        return accounts.byKey(accessKey);
    }

    /** A session is open and the accounts are young enough: requests can be served. */
    public boolean inTouch() {
        return sessions.anyOpen() && accounts.young();
    }

    @Override
    public Optional<Account> accountById(AccountId id) { return accounts.byId(id); }

    @Override
    public BlobId nextBlob() throws MetaUnavailableException { return sessions.nextBlob(); }

    @Override
    public void blobDone(BlobId blob) { sessions.blobDone(blob); }

    @Override
    public InstanceId nextInstance() throws MetaUnavailableException { return sessions.nextInstance(); }

    private void followMap() throws MetaUnavailableException, InterruptedException {
        Epoch known = map.epoch();
        if (known.value() == 0) {
            fetchMap(0, CALL);
        } else {
            ClusterMap found = fetchMap(MAP_WAIT_MILLIS, CALL.plusMillis(MAP_WAIT_MILLIS));
            if (found.epoch().equals(known)) {
                channel.pause(UNCHANGED_PAUSE_MILLIS);
            }
        }
    }

    private void followAccounts() throws MetaUnavailableException, InterruptedException {
        long known = accounts.version();
        int held = accountsUsed.getAndSet(false) ? ACCOUNTS_IN_USE_WAIT_MILLIS : ACCOUNTS_WAIT_MILLIS;
        MetaChannel.Reply reply = poll(wait -> new MetaRequest.GetAccounts(known, wait), accounts.young() ? held : 0, CALL);
        MetaResponse response = reply.response();
        if (!(response instanceof MetaResponse.AccountsAre(var version, var list))) {
            throw new MetaUnavailableException("meta gave no accounts: " + response);
        }
        accounts.are(version, list, reply.askedNanos());
        hasAccounts.countDown();
        if (known == version) {
            channel.pause(UNCHANGED_PAUSE_MILLIS);
        }
    }

    /** Held back once only: where that try finds a leader gone, the next is to answer at once, before the deadline is over or the accounts are too old. */
    private MetaChannel.Reply poll(IntFunction<MetaRequest> question, int waitMillis, Duration deadline)
            throws MetaUnavailableException, InterruptedException {
        AtomicInteger wait = new AtomicInteger(waitMillis);
        return channel.call(() -> question.apply(wait.getAndSet(0)), deadline, Duration.ofMillis(waitMillis));
    }

    private interface Step {
        void run() throws MetaUnavailableException, InterruptedException;
    }

    private void loop(String name, Step step) {
        boolean failing = false;
        while (channel.open()) {
            try {
                step.run();
                if (failing) {
                    failing = false;
                    log.info("meta is back loop={}", name);
                }
            } catch (MetaUnavailableException e) {
                if (!failing && channel.open()) {
                    failing = true;
                    log.warn("meta out of reach loop={} cause=\"{}\"", name, e.getMessage());
                }
                waitOnce();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (RuntimeException e) {
                log.error("meta client loop failed loop={}", name, e);
                waitOnce();
            }
        }
    }

    private void waitOnce() {
        try {
            channel.pause(RETRY_MILLIS);
        } catch (MetaUnavailableException e) {
            log.debug("meta client stops loop wait cause=\"{}\"", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the loops. Sessions are closed if meta can be reached at once; otherwise their leases run out. */
    @Override
    public void close() {
        sessions.closeIdle();
        channel.close();
        threads.shutdownNow();
    }
}

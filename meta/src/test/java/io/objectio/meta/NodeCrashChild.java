package io.objectio.meta;

import io.objectio.common.id.BucketId;
import io.objectio.common.id.InstanceId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.ObjectKey;
import io.objectio.common.id.SessionId;
import io.objectio.common.net.FreePorts;
import io.objectio.meta.raft.RaftTimeouts;
import io.objectio.meta.service.MetaServiceConfig;
import io.objectio.protocol.meta.Condition;
import io.objectio.protocol.meta.MetaRequest;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.meta.Mutation;
import io.objectio.protocol.meta.MutationAnswer;
import io.objectio.protocol.meta.ObjectHead;
import io.objectio.protocol.meta.WrittenBody;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A process with a metadata node that overwrites the same keys again and again, writes down what was acknowledged, and halts under way. */
final class NodeCrashChild {
    static final int KEYS = 300;
    static final String BUCKET = "crashed";
    /** So small that rows are flushed many times in a run. */
    static final long STORE_BYTES = 1 << 20;
    private static final int WINDOW = 64;

    private NodeCrashChild() {}

    static MetaConfig config(Path folder) throws Exception {
        NodeId node = new NodeId("meta1");
        MetaConfig alone = MetaConfig.alone(node, folder, FreePorts.one());
        return new MetaConfig(alone.self(), folder, alone.begin(), Optional.empty(), Optional.empty(), "127.0.0.1", alone.raftPort(),
                RaftTimeouts.DEFAULT, Optional.empty(), MetaServiceConfig.DEFAULT.withLease(Duration.ofHours(1)), STORE_BYTES, List.of());
    }

    static String key(long number) { return "key" + number % KEYS; }

    private static Mutation object(BucketId bucket, SessionId session, String round, long number) {
        // Some of the rows are large, so that memory fills at uneven times.
        Map<String, String> metadata = Map.of("written", round + "/" + number, "padding", "x".repeat((int) (number % 5) * 300));
        ObjectHead head = new ObjectHead(0, "d41d8cd98f00b204e9800998ecf8427e", Map.of(), metadata, Optional.empty(), "STANDARD", 0);
        return new Mutation.CommitObject(bucket, new ObjectKey(key(number)), head,
                new WrittenBody(new InstanceId(session.value(), number), List.of(), List.of()), Condition.NONE);
    }

    /** Arguments: node folder, file of acknowledged writes, round, acknowledged writes before the halt. */
    public static void main(String[] arguments) throws Exception {
        String round = arguments[2];
        int haltAt = Integer.parseInt(arguments[3]);
        Semaphore window = new Semaphore(WINDOW);
        int[] acknowledged = new int[1];
        try (PrintStream out = new PrintStream(
                Files.newOutputStream(Path.of(arguments[1]), StandardOpenOption.CREATE, StandardOpenOption.APPEND), true,
                StandardCharsets.UTF_8);
                NodeFixture fixture = new NodeFixture();
                NodeFixture.Node node = fixture.start(config(Path.of(arguments[0])))) {
            node.node().whenReady().get(30, TimeUnit.SECONDS);
            SessionId session = fixture.openSession(node.address());
            BucketId bucket = round.equals("0")
                    ? fixture.createBucket(node.address(), session, 1, BUCKET)
                    : ((MetaResponse.BucketFound) fixture.ask(node.address(), new MetaRequest.GetBucket(BUCKET))).bucket().id();
            for (long i = 2;; i++) {
                window.acquire();
                long number = i;
                var _ = fixture.send(node.address(), new MetaRequest.Submit(session, number, Math.max(0, number - WINDOW - 1),
                        object(bucket, session, round, number))).whenComplete((answer, failure) -> {
                            if (failure != null || !(answer instanceof MetaResponse.Submitted(MutationAnswer.Committed _))) {
                                System.out.println("not committed: " + answer + " " + failure);
                                Runtime.getRuntime().halt(3);
                            }
                            synchronized (acknowledged) {
                                out.println(round + "/" + number);
                                if (++acknowledged[0] == haltAt) {
                                    Runtime.getRuntime().halt(17);
                                }
                            }
                            window.release();
                        });
            }
        }
    }
}

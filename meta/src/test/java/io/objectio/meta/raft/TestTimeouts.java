package io.objectio.meta.raft;

import java.time.Duration;

/** For groups in tests. A leader steps down when it, or the whole process, stands still for the longer of the two. */
public final class TestTimeouts {
    /** For a test that counts on its leader: on a crowded machine a thread waits for most of a second now and then. */
    public static final RaftTimeouts PATIENT = new RaftTimeouts(Duration.ofMillis(500), Duration.ofMillis(2500));
    /** Only for a test that bears an election at any step. */
    static final RaftTimeouts HASTY = new RaftTimeouts(Duration.ofMillis(500), Duration.ofMillis(1000));

    private TestTimeouts() {}
}

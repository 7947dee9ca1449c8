package io.objectio.meta.raft;

import io.objectio.common.lifecycle.FaultHandler;
import java.io.IOException;
import java.time.Duration;
import org.apache.ratis.server.RaftServer;

/**
 * Where Ratis cannot write its vote file, it goes on with the new term in memory. A candidate's election ends at that, and it never begins another: if
 * only this member can be elected, there is no leader until it starts again. One thread.
 */
final class UnwrittenVote {
    private final RaftServer.Division division;
    private final FaultHandler faults;
    private final Standstill standstill;

    /** nanos: of a ticker. */
    UnwrittenVote(RaftServer.Division division, FaultHandler faults, long nanos) {
        this.division = division;
        this.faults = faults;
        this.standstill = new Standstill(nanos);
    }

    /** As Ratis remembers it, also after its close: the disk is not asked. */
    static long writtenTerm(RaftServer.Division division) throws IOException {
        return division.getRaftStorage().getMetadataFile().getMetadata().getTerm();
    }

    void look(long nanos) {
        try {
            long term = division.getInfo().getCurrentTerm();
            long written = division.getInfo().isCandidate() ? writtenTerm(division) : term;
            if (standstill.look(nanos, written, term, Duration.ZERO) == Standstill.Look.STANDS) {
                throw new IOException("it has term " + written + ", and this member stands for election in term " + term);
            }
        } catch (IOException e) {
            faults.fault("Raft's vote file could not be written; look at that disk (dmesg, df), then start this node again", e);
        }
    }
}

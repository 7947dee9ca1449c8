package io.objectio.protocol.node;

import io.objectio.common.files.OpenFiles;
import io.objectio.protocol.client.MetaChannel;
import io.objectio.protocol.meta.MetaRequest;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells that this process has nine tenths of the files open that it may: the log once each time, and the leader, for {@code cluster status}, at each run. Without
 * descriptors an OSD answers its heartbeats and takes no large shard, and a metadata node ends at its next checkpoint. Threads: one at a time; does not wait.
 */
final class OpenFilesNotice implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(OpenFilesNotice.class);

    interface Count {
        long now() throws IOException;
    }

    private final Count count;
    private final LongSupplier limit;
    private final Consumer<MetaRequest.Notice> leader;
    private boolean logged;

    /** To be run every {@link MetaRequest.Notice#EVERY}. The notice takes a connection that is open already, if there is one. */
    OpenFilesNotice(MetaChannel meta) {
        this(OpenFiles::count, OpenFiles::limit, meta::tell);
    }

    OpenFilesNotice(Count count, LongSupplier limit, Consumer<MetaRequest.Notice> leader) {
        this.count = count;
        this.limit = limit;
        this.leader = leader;
    }

    @Override
    public void run() {
        try {
            judge(count.now(), limit.getAsLong());
        } catch (IOException e) {
            log.debug("open files cannot be counted", e);
        }
    }

    private void judge(long open, long most) {
        boolean scarce = open >= most - most / 10;
        if (scarce && !logged) {
            log.warn("file descriptors run out, see `ulimit -n` or LimitNOFILE open={} limit={}", open, most);
        }
        logged = scarce;
        if (scarce) {
            leader.accept(new MetaRequest.DescriptorsRunOut(open, most));
        }
    }
}

package io.objectio.cli.output;

import io.objectio.common.config.Durations;
import io.objectio.common.exit.ExitCode;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.admin.AdminResponse.UnfinishedUploads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** {@code gc status}: what waits to be removed; not healthy where removal is stopped or orphans wait for a person. */
public record GcStatusView(AdminResponse.GcStatus status) implements View {
    @Override
    public String schema() { return "gc.status/v1"; }

    @Override
    public List<String> table(boolean wide, boolean colour) {
        List<String> lines = new ArrayList<>();
        lines.add("Removal:  " + status.stopped().map(why -> "stopped: " + why).orElse("going on"));
        lines.add("Window:   " + Durations.text(Duration.ofMillis(status.windowMillis()))
                + (status.shortOfSpace() ? ", as space is short" : ""));
        lines.add("Garbage:  " + Units.counted(status.garbage(), "blob")
                + status.oldestMillis().map(millis -> ", the oldest for " + Units.span(millis)).orElse(""));
        status.orphans().ifPresent(what -> lines.add("Orphans:  " + what));
        status.uploads().ifPresent(open -> lines.add("Uploads:  " + Units.count(open.count()) + (open.more() ? " or more" : "")
                + " unfinished, whose parts stay until they are aborted; the oldest for " + Units.span(open.oldestMillis()) + ", in "
                + open.bucket()));
        return lines;
    }

    @Override
    public Fields json() {
        return new Fields().put("stopped", status.stopped()).put("window_ms", status.windowMillis())
                .put("short_of_space", status.shortOfSpace()).put("garbage_blobs", status.garbage())
                .put("oldest_garbage_ms", status.oldestMillis()).put("orphans", status.orphans())
                .put("unfinished_uploads", status.uploads().map(UnfinishedUploads::count).orElse(0L))
                .put("all_uploads_counted", status.uploads().filter(UnfinishedUploads::more).isEmpty())
                .put("oldest_upload_ms", status.uploads().map(UnfinishedUploads::oldestMillis))
                .put("oldest_upload_bucket", status.uploads().map(UnfinishedUploads::bucket));
    }

    @Override
    public ExitCode exitCode() { return status.stopped().isPresent() || status.orphans().isPresent() ? ExitCode.NOT_HEALTHY : ExitCode.OK; }
}

package io.objectio.cli.command;

import io.objectio.cli.output.ErrorCode;
import io.objectio.cli.output.VerifyFullView;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse.VerifiedPage;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "verify", description = "Checks every shard of every object, and every disk's inventory against the metadata; damaged shards are given to repair. Exit code 8 for problems, 9 for lost data.", footer = {
        "", "Examples:", "  objectio-cli verify --full", "  objectio-cli verify --full -o json > report.json"})
final class VerifyCommand implements Callable<Integer> {
    /** A page is up to 128 MiB of blobs, read from disks that serve clients too. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Session session;

    @Option(names = "--full", description = "Everything: all data is read from all disks.")
    boolean full;

    VerifyCommand(Session session) { this.session = session; }

    @Override
    public Integer call() throws CliFailure {
        if (!full) {
            throw new CliFailure(ErrorCode.USAGE, "verify needs --full; one object is verified by: objectio-cli object verify BUCKET/KEY");
        }
        return session.show(session.askPatiently(PATIENCE, this::verify));
    }

    private VerifyFullView verify(MetaLink meta) throws CliFailure {
        Surroundings around = session.around();
        ProgressReport progress = session.progress("blobs");
        long start = around.ticker().millis();
        VerifyFullView sum = VerifyFullView.NOTHING;
        String cursor = "";
        long total = 0;
        try {
            while (true) {
                AdminRequest.VerifyFull next = new AdminRequest.VerifyFull(cursor);
                VerifiedPage page = cursor.isEmpty() ? meta.ask(next, VerifiedPage.class) : session.insist(meta, next, VerifiedPage.class);
                sum = sum.plus(page, around.ticker().millis() - start);
                total = Math.max(total, page.blobsTotal());
                progress.at(sum.blobs(), Math.max(sum.blobs(), total));
                if (page.done()) {
                    return sum;
                }
                if (page.cursor().equals(cursor)) {
                    throw new CliFailure(ErrorCode.UNEXPECTED_ANSWER, "the verification does not move on from '" + cursor + "'");
                }
                cursor = page.cursor();
            }
        } catch (CliFailure failure) {
            throw sum.blobs() == 0 ? failure : new CliFailure(failure.code(), failure.getMessage() + "; " + sum.soFar(), failure);
        } finally {
            progress.end();
        }
    }
}

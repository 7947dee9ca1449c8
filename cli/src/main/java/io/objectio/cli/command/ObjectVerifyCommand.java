package io.objectio.cli.command;

import io.objectio.cli.output.ObjectVerifyView;
import io.objectio.cli.output.View;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse.ObjectVerified;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "verify", description = "Reads and checks every shard of an object; exit code 8 if some are bad, 9 if it cannot be read.", footer = {
        "", "Examples:", "  objectio-cli object verify photos/2026/cat.jpg", "  objectio-cli object verify photos/2026/cat.jpg -o wide"})
final class ObjectVerifyCommand extends ReadCommand {
    private final Session session;

    @Parameters(paramLabel = "BUCKET/KEY", description = "The object; the first slash ends the bucket's name.")
    String object = "";

    ObjectVerifyCommand(Session session) {
        super(session);
        this.session = session;
    }

    @Override
    Duration patience() { return ObjectSlices.PATIENCE; }

    @Override
    View ask(MetaLink meta) throws CliFailure {
        ObjectName name = ObjectName.parse(object);
        List<ObjectVerified> slices = ObjectSlices.all(session, meta,
                from -> new AdminRequest.VerifyObject(name.bucket(), name.key(), from), ObjectVerified.class, ObjectVerified::next);
        ObjectVerified first = slices.getFirst();
        return new ObjectVerifyView(new ObjectVerified(first.bucket(), first.key(), first.size(), first.k(), first.m(),
                slices.stream().flatMap(slice -> slice.shards().stream()).toList(), Optional.empty()));
    }
}

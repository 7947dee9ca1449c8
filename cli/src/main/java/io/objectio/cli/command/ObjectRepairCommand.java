package io.objectio.cli.command;

import io.objectio.cli.output.ObjectRepairView;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse.ObjectRepaired;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "repair", description = "Reads every shard of an object and rebuilds those that are not good; exit code 8 if some could not be, 9 if the object is lost.", footer = {
        "", "Examples:", "  objectio-cli object repair photos/2026/cat.jpg", "  objectio-cli object repair photos/cat.jpg -o json"})
final class ObjectRepairCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "BUCKET/KEY", description = "The object.")
    String object = "";

    ObjectRepairCommand(Session session) { this.session = session; }

    @Override
    public Integer call() throws CliFailure {
        ObjectName name = ObjectName.parse(object);
        List<ObjectRepaired> slices = session.askPatiently(ObjectSlices.PATIENCE, meta -> ObjectSlices.all(session, meta,
                from -> new AdminRequest.RepairObject(name.bucket(), name.key(), from), ObjectRepaired.class, ObjectRepaired::next));
        ObjectRepaired first = slices.getFirst();
        return session.show(new ObjectRepairView(
                new ObjectRepaired(first.bucket(), first.key(), first.k(), first.m(), slices.stream().allMatch(ObjectRepaired::healthy),
                        slices.stream().flatMap(slice -> slice.shards().stream()).toList(), Optional.empty())));
    }
}

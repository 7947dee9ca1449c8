package io.objectio.osd;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.Incarnation;
import io.objectio.common.id.OsdId;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.osd.disk.DiskFormatter;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskIoException;
import io.objectio.osd.disk.DiskRefused;
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.disk.Superblock;
import io.objectio.osd.disk.SuperblockStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The disks of an OSD that is new to its host. A start never does this by itself: a directory that is empty because nothing is mounted there
 * must stay empty.
 */
public final class NewDisks {
    private final DiskIo io = new FileDiskIo();
    private final DiskFormatter formatter;

    public NewDisks(Clock clock, RandomSource random) { this.formatter = new DiskFormatter(io, clock, random); }

    /**
     * Makes a disk of each directory that is missing or empty; one that is a disk of this OSD already stays as it is.
     *
     * @return what was done, a line for each
     * @throws StartRefused at the first that is neither; those before it are disks by then
     */
    public List<String> format(ClusterId cluster, OsdId osd, List<Path> directories) throws StartRefused {
        List<String> done = new ArrayList<>();
        for (Path directory : directories) {
            try {
                done.add(directory + " is now disk " + formatter.format(directory, cluster, osd, Incarnation.of(1, 1)) + " of " + osd);
            } catch (DiskRefused e) {
                if (e.reason() != DiskRefused.Reason.ALREADY_FORMATTED) {
                    throw refused(e);
                }
                refuseOther(cluster, osd, directory);
                done.add(directory + " is a disk of " + osd + " already");
            }
        }
        return done;
    }

    private void refuseOther(ClusterId cluster, OsdId osd, Path directory) throws StartRefused {
        try (SuperblockStore superblocks = SuperblockStore.open(io, directory)) {
            Superblock found = superblocks.current();
            if (!found.cluster().equals(cluster) || !found.osd().equals(osd)) {
                throw new StartRefused(ExitCode.REFUSED, directory + " is a disk of " + found.osd() + " of cluster " + found.cluster()
                        + ", not of " + osd + " of " + cluster + ". Nothing was changed there.");
            }
        } catch (DiskRefused e) {
            throw refused(e);
        } catch (DiskIoException e) {
            throw new StartRefused(ExitCode.FAILED, directory + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static StartRefused refused(DiskRefused e) { return new StartRefused(ExitCode.REFUSED, String.valueOf(e.getMessage()), e); }
}

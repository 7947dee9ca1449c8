package io.objectio.common.cluster;

import io.objectio.common.id.OsdId;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** The disks of an OSD by the names that people give them. */
public final class DiskNames {
    private static final String DEVICES = "/dev/";

    private DiskNames() {}

    /**
     * The paths that may be meant: that very one, or else all with that last part. A device stands for the directory that is called like it:
     * /dev/vdc for /mnt/vdc.
     */
    public static List<String> meant(String typed, List<String> paths) {
        String name = paths.contains(typed) ? typed : normal(typed);
        if (paths.contains(name)) {
            return List.of(name);
        }
        String last = name.startsWith(DEVICES) ? lastPart(name) : name;
        return paths.stream().filter(path -> lastPart(path).equals(last)).toList();
    }

    /** As OSDs report paths: without a slash at the end, as a shell completes it, and without dots. What is no path here stays as it is. */
    public static String normal(String name) {
        try {
            return Path.of(name).normalize().toString();
        } catch (InvalidPathException e) {
            return name;
        }
    }

    /** What to say where not exactly one path is meant. */
    public static String unclear(OsdId osd, String name, List<String> paths) {
        List<String> meant = meant(name, paths);
        return meant.isEmpty()
                ? osd + " has no disk '" + name + "'; it has " + String.join(", ", paths)
                : osd + " has several disks '" + name + "': " + String.join(", ", meant);
    }

    /** What a person types to confirm. */
    public static String lastPart(String path) { return path.substring(path.lastIndexOf('/') + 1); }
}

package io.objectio.standalone;

import io.objectio.common.checksum.Crc;
import io.objectio.common.files.FileLookup;
import io.objectio.common.files.SmallFile;
import io.objectio.common.id.ClusterId;
import io.objectio.common.id.NodeId;
import io.objectio.common.id.OsdId;
import io.objectio.osd.disk.SuperblockStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What standalone remembers of its first start, in DIR/store: the cluster, whether disks and metadata were all made, and which paths it was given.
 * Written before the first disk is formatted, so that a start that was cut short is finished by the next one; once formed, nothing is ever
 * formatted again.
 *
 * <pre>
 * objectio-store 2
 * cluster 0123456789abcdef0123456789abcdef
 * formed yes
 * disk osd1 disk1
 * added osd1 /mnt/new
 * member meta1 9103 disk1/metadata
 * crc32c 89abcdef
 * </pre>
 *
 * <p>disk: of the first start. added: by osd disk-add since then; such a path is used whatever --disks says. member: of the metadata, its port for Raft and its folder; none:
 * one in DIR/meta. What is in DIR is written as seen from there, so that DIR can be moved, and a copy of it is a store of its own.
 * crc32c: of all before that line; version 1 has none.
 */
record StoreFile(ClusterId cluster, boolean formed, List<Entry> disks, List<Entry> added, List<Member> members) {
    private static final String HEADER = "objectio-store 2";
    private static final String HEADER_WITHOUT_CRC = "objectio-store 1";

    /** A disk of the first start: its path then, and the OSD that it was given to. */
    record Entry(OsdId osd, Path path) {}

    /** A metadata member on a disk. Its port stays, whatever --port-base says later: the others know it by that. */
    record Member(NodeId node, int raftPort, Path folder) {}

    StoreFile {
        disks = List.copyOf(disks);
        added = List.copyOf(added);
        members = List.copyOf(members);
    }

    StoreFile(ClusterId cluster, boolean formed, List<Entry> disks) { this(cluster, formed, disks, List.of(), List.of()); }

    StoreFile whenFormed() { return new StoreFile(cluster, true, disks, added, members); }

    /** With a member in another folder. */
    StoreFile withMoved(NodeId node, Path folder) {
        return new StoreFile(cluster, formed, disks, added,
                members.stream().map(member -> member.node().equals(node) ? new Member(node, member.raftPort(), folder) : member).toList());
    }

    /** With one path more, unless it is there. */
    StoreFile withAdded(Entry disk) {
        return disks.contains(disk) || added.contains(disk)
                ? this
                : new StoreFile(cluster, formed, disks, Stream.concat(added.stream(), Stream.of(disk)).toList(), members);
    }

    /** Without a path that is out of the cluster. */
    StoreFile without(Path path) {
        return new StoreFile(cluster, formed, disks.stream().filter(disk -> !disk.path().equals(path)).toList(),
                added.stream().filter(disk -> !disk.path().equals(path)).toList(), members);
    }

    static Path in(Path data) { return data.resolve("store"); }

    static Optional<StoreFile> read(Path data) throws IOException { return read(data, data); }

    void write(Path data) throws IOException { write(data, data); }

    /** The one that lies in another folder, beside a copy of the metadata. */
    static Optional<StoreFile> read(Path folder, Path data) throws IOException {
        Path file = in(folder);
        return FileLookup.exists(file)
                ? Optional.of(parse(file, Files.readString(file, StandardCharsets.UTF_8), data).afterMoveTo(data))
                : Optional.empty();
    }

    void write(Path folder, Path data) throws IOException {
        SmallFile.replace(in(folder), with(path -> path.startsWith(data) ? data.relativize(path) : path).text(), "rw-------");
    }

    /** Earlier versions wrote down where DIR was: if that is another place, its disks are those that are in DIR now. */
    private StoreFile afterMoveTo(Path data) {
        List<Path> before = disks.stream().map(disk -> disk.path().resolveSibling("")).distinct().toList();
        boolean moved = before.size() == 1 && disks.stream()
                .anyMatch(disk -> Files.exists(data.resolve(disk.path().getFileName()).resolve(SuperblockStore.FILE_A)));
        return moved ? with(path -> path.startsWith(before.getFirst()) ? data.resolve(before.getFirst().relativize(path)) : path) : this;
    }

    private StoreFile with(UnaryOperator<Path> place) {
        return new StoreFile(cluster, formed, disks.stream().map(disk -> new Entry(disk.osd(), place.apply(disk.path()))).toList(),
                added.stream().map(disk -> new Entry(disk.osd(), place.apply(disk.path()))).toList(),
                members.stream().map(member -> new Member(member.node(), member.raftPort(), place.apply(member.folder()))).toList());
    }

    private String text() {
        StringBuilder text = new StringBuilder(HEADER + "\ncluster " + cluster + "\nformed " + (formed ? "yes" : "no") + "\n");
        disks.forEach(disk -> text.append("disk ").append(disk.osd()).append(' ').append(disk.path()).append('\n'));
        added.forEach(disk -> text.append("added ").append(disk.osd()).append(' ').append(disk.path()).append('\n'));
        members.forEach(member -> text.append("member ").append(member.node()).append(' ').append(member.raftPort()).append(' ')
                .append(member.folder()).append('\n'));
        return withCrc(text.toString());
    }

    private static String withCrc(String text) {
        return text + "crc32c " + HexFormat.of().toHexDigits(Crc.of(StandardCharsets.UTF_8.encode(text))) + "\n";
    }

    /** All lines between the header and the CRC. */
    private static List<String> checkedLines(Path file, String text) throws IOException {
        if (text.startsWith(HEADER_WITHOUT_CRC + "\n")) {
            return text.lines().skip(1).toList();
        }
        if (!text.startsWith(HEADER + "\n")) {
            throw new IOException(file + " is damaged, or not a store file of this version (its first line should be '" + HEADER + "')");
        }
        String covered = text.substring(0, text.lastIndexOf('\n', text.length() - 2) + 1);
        if (!withCrc(covered).equals(text)) {
            throw new IOException(file + " is damaged, or was edited: its last line is not the CRC of the others");
        }
        return covered.lines().skip(1).toList();
    }

    private static StoreFile parse(Path file, String text, Path data) throws IOException {
        List<String> lines = checkedLines(file, text);
        if (lines.size() < 2 || !lines.get(0).startsWith("cluster ") || !lines.get(1).matches("formed (yes|no)")) {
            throw new IOException(file + " is damaged: it does not say which cluster this is, and whether it was formed");
        }
        try {
            List<Entry> disks = new ArrayList<>();
            List<Entry> added = new ArrayList<>();
            List<Member> members = new ArrayList<>();
            for (String line : lines.subList(2, lines.size())) {
                String[] words = line.split(" ", 3);
                switch (words.length == 3 ? words[0] : "") {
                    case "disk" -> disks.add(new Entry(new OsdId(words[1]), data.resolve(words[2])));
                    case "added" -> added.add(new Entry(new OsdId(words[1]), data.resolve(words[2])));
                    case "member" -> {
                        String[] place = words[2].split(" ", 2);
                        members.add(new Member(new NodeId(words[1]), Integer.parseInt(place[0]), data.resolve(place[1])));
                    }
                    default -> throw new IOException(file + " has a line that is not known: " + line);
                }
            }
            return new StoreFile(ClusterId.parse(lines.get(0).substring("cluster ".length())), lines.get(1).equals("formed yes"), disks,
                    added, members);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged: " + e.getMessage(), e);
        }
    }
}

package io.objectio.common.setup;

import io.objectio.common.config.ConfigException;
import io.objectio.common.config.Credentials;
import io.objectio.common.config.CredentialsFile;
import io.objectio.common.files.FileLookup;
import io.objectio.common.files.SmallFile;
import io.objectio.common.id.ClusterId;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.tls.ClusterAuthority;
import io.objectio.common.tls.NodeName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A folder with all that the nodes of a cluster need to know each other. Made once, and gone over again to add nodes or to renew certificates:
 * what is there and good stays as it is.
 *
 * <pre>
 * ca.pem             0600  the authority's key; needed to add nodes, belongs on no host of the cluster
 * ca.crt             0644  the authority's certificate
 * cluster.secret     0600
 * credentials.json   0600  the first administrator's keys, and where the cluster answers: for objectio-cli --data and for --bootstrap
 * NODE/              what goes to the node's host: NODE.pem (key and certificate), ca.crt, cluster.secret, its configuration;
 *                    administrator.json beside them for metadata nodes
 * </pre>
 */
public final class ClusterSetup {
    private static final String CONFIDENTIAL = "rw-------";

    /**
     * A node.
     *
     * @param role    meta, osd, gateway, repair
     * @param name    short name, unique in the cluster; meta1, meta2 ... for metadata nodes
     * @param address where others call it, host:port; empty for a repair manager
     */
    public record Node(String role, String name, String address) {}

    private final Path folder;
    private final Path installed;
    private final Clock clock;
    private final RandomSource random;
    private final ClusterAuthority authority;

    /** installed: where a node's files will lie on its host; empty: where they are made. */
    public ClusterSetup(Path folder, Optional<Path> installed, Clock clock, RandomSource random) {
        this.folder = folder.toAbsolutePath().normalize();
        this.installed = installed.orElse(this.folder);
        this.clock = clock;
        this.random = random;
        this.authority = new ClusterAuthority(this.folder.resolve("ca.pem"), clock, random);
    }

    /** The cluster's id, the keys of its first administrator, what was made in this run, a line for each, and the names of the nodes that are new. */
    public record Made(Credentials credentials, List<String> done, List<String> added) {}

    /**
     * Makes what is missing. Metadata nodes that credentials.json has stay listed, named or not.
     *
     * @throws ConfigException if what is there cannot be read, or a key has been taken away
     */
    public Made make(List<Node> nodes) throws IOException, ConfigException {
        List<String> done = new ArrayList<>();
        refuseWithout("ca.pem", Path.of("ca.crt"));
        for (Node node : nodes) {
            refuseWithout("cluster.secret", Path.of(node.name(), "cluster.secret"));
            refuseWithout(CredentialsFile.NAME, Path.of(node.name(), "administrator.json"));
        }
        Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (!FileLookup.exists(folder.resolve("ca.pem"))) {
            done.add("made the cluster's certificate authority, ca.pem: keep it in a safe place, off the hosts");
        }
        SmallFile.replace(folder.resolve("ca.crt"), authority.certificate(), "rw-r--r--");
        Path secret = folder.resolve("cluster.secret");
        if (!FileLookup.exists(secret)) {
            SmallFile.replace(secret, NewKeys.secret(random) + "\n", CONFIDENTIAL);
            done.add("made the cluster's secret");
        }
        Credentials credentials = credentials(nodes, done);
        List<String> added = new ArrayList<>();
        for (Node node : nodes) {
            if (make(node, credentials, done)) {
                added.add(node.name());
            }
        }
        return new Made(credentials, done, added);
    }

    /** A new one would be that of another cluster, and take the place of all that was made from the old. */
    private void refuseWithout(String name, Path madeOfIt) throws IOException, ConfigException {
        if (FileLookup.exists(folder.resolve(madeOfIt)) && !FileLookup.exists(folder.resolve(name))) {
            throw new ConfigException(List.of(folder.resolve(name) + " is missing, though " + madeOfIt
                    + " was made from it: nothing was changed. Put it back; for a new cluster name another folder"));
        }
    }

    private Credentials credentials(List<Node> nodes, List<String> done) throws IOException, ConfigException {
        Path file = folder.resolve(CredentialsFile.NAME);
        Optional<Credentials> known = CredentialsFile.read(file);
        String endpoint = nodes.stream().filter(node -> node.role().equals("gateway")).map(node -> "http://" + node.address()).findFirst()
                .or(() -> known.map(Credentials::endpoint)).orElse("http://127.0.0.1:9000");
        Credentials now = new Credentials(endpoint, known.map(Credentials::accessKey).orElseGet(() -> NewKeys.accessKey(random)),
                known.map(Credentials::secretKey).orElseGet(() -> NewKeys.secret(random)),
                String.join(",", metaAddresses(nodes, known, done)),
                known.map(Credentials::clusterId).orElseGet(() -> new ClusterId(random.nextLong(), random.nextLong()).toString()),
                known.flatMap(Credentials::caFile), Optional.of(Path.of("ca.crt")));
        CredentialsFile.write(file, now);
        if (known.isEmpty()) {
            done.add("made the keys of the first administrator, credentials.json");
        }
        return now;
    }

    /** One too many costs a try. With one too few, a node is cut off when the others of its list are. */
    private static List<String> metaAddresses(List<Node> nodes, Optional<Credentials> known, List<String> done) {
        List<String> named = nodes.stream().filter(node -> node.role().equals("meta")).map(Node::address).toList();
        List<String> others = known.stream().flatMap(ClusterSetup::metaAddresses).filter(address -> !named.contains(address)).toList();
        if (!others.isEmpty()) {
            done.add("kept " + String.join(", ", others)
                    + " among the metadata nodes: take those that were removed out of credentials.json");
        }
        return Stream.concat(named.stream(), others.stream()).toList();
    }

    private static Stream<String> metaAddresses(Credentials credentials) { return Stream.of(credentials.meta().split(",", -1)); }

    /** Is the node new? */
    private boolean make(Node node, Credentials credentials, List<String> done) throws IOException {
        Path own = folder.resolve(node.name());
        Files.createDirectories(own, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        NodeName name = new NodeName(ClusterId.parse(credentials.clusterId()), node.role(), node.name());
        Path certificate = own.resolve(node.name() + ".pem");
        Path config = configFile(node, own);
        boolean added = !FileLookup.exists(config);
        if (!authority.serves(certificate, name)) {
            SmallFile.replace(certificate, authority.newNode(name), CONFIDENTIAL);
            done.add("made a certificate for " + node.role() + " " + node.name() + (added
                    ? ""
                    : ": copy only " + folder.relativize(certificate) + " to its host, whose other files may have been edited"));
        }
        SmallFile.replace(own.resolve("ca.crt"), authority.certificate(), "rw-r--r--");
        SmallFile.replace(own.resolve("cluster.secret"), Files.readString(folder.resolve("cluster.secret"), StandardCharsets.UTF_8),
                CONFIDENTIAL);
        if (node.role().equals("meta")) {
            CredentialsFile.write(own.resolve("administrator.json"), credentials);
        }
        if (added) {
            Files.createDirectories(config.getParent());
            SmallFile.replace(config, config(node, own, credentials), "rw-r--r--");
            done.add("made " + folder.relativize(config) + ": read it over, and complete it");
        }
        return added;
    }

    /** Roles that may stand more than once on a host have a folder of files. */
    private static Path configFile(Node node, Path own) {
        return switch (node.role()) {
            case "meta", "osd" -> own.resolve(node.role()).resolve(node.name() + ".toml");
            default -> own.resolve(node.role() + ".toml");
        };
    }

    private String config(Node node, Path own, Credentials credentials) {
        Path at = installed.equals(folder) ? own : installed;
        StringBuilder text = new StringBuilder("# Made by 'objectio-cli cluster init' at " + clock.now().toString().substring(0, 19)
                + "Z. conf/" + node.role() + ".toml explains each key and has the defaults.\n");
        switch (node.role()) {
            case "meta" -> text.append("node_id = ").append(node.name().replaceAll("\\D", "")).append(addresses(node))
                    .append("\nadministrator_file = ")
                    .append(quoted(at.resolve("administrator.json").toString()));
            case "osd" -> text.append("name = ").append(quoted(node.name())).append(addresses(node))
                    .append("\n# Name this host's disks: directories, best each a file system on a disk of its own. Once: objectio-osd --format-disks\n")
                    .append("disks = []");
            default -> text.append("name = ").append(quoted(node.name()));
        }
        text.append("\n\n[cluster]\nid = ").append(quoted(credentials.clusterId())).append("\nsecret_key_file = ")
                .append(quoted(at.resolve("cluster.secret").toString())).append("\ncertificate_file = ")
                .append(quoted(at.resolve(node.name() + ".pem").toString())).append("\nca_file = ")
                .append(quoted(at.resolve("ca.crt").toString())).append("\nmeta = [")
                .append(String.join(", ", metaAddresses(credentials).map(ClusterSetup::quoted).toList())).append("]\n");
        return text.toString();
    }

    private static String addresses(Node node) {
        String port = node.address().substring(node.address().lastIndexOf(':'));
        return "\nlisten = " + quoted("0.0.0.0" + port) + "\nadvertise = " + quoted(node.address());
    }

    private static String quoted(String text) { return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"'; }
}

package io.objectio.standalone;

import io.objectio.common.config.HostPort;
import io.objectio.common.exit.ExitCode;
import io.objectio.common.lifecycle.DaemonProcess;
import io.objectio.common.lifecycle.ForeignFiles;
import io.objectio.common.time.Clock;
import io.objectio.meta.raft.RaftMemberConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code objectio standalone}: starts, waits for SIGTERM or Ctrl-C, stops in order. Ended by anything else, it returns non-zero. */
@Command(name = "standalone", mixinStandardHelpOptions = true, sortOptions = false, description = {
        "Starts gateway, metadata and OSDs in one process on directories of this machine.", ""}, footer = {"", "Examples:",
                "  objectio standalone",
                "  objectio standalone --tls auto",
                "  objectio standalone --data /srv/objectio --disks /mnt/a,/mnt/b,/mnt/c,/mnt/d,/mnt/e,/mnt/f --listen 0.0.0.0:9000"})
final class StandaloneCommand implements Callable<Integer> {
    private static final Pattern ACCESS_KEY = Pattern.compile("[A-Za-z0-9._-]{3,128}");
    private static final Pattern SECRET_KEY = Pattern.compile("[!-~]{8,128}");

    @Option(names = "--data", paramLabel = "DIR", defaultValue = "./objectio-data", description = "Where the store lives: disk1 to disk8 unless"
            + " --disks says otherwise, meta/, credentials.json. Default: ${DEFAULT-VALUE}")
    private Path data = Path.of("./objectio-data");

    @Option(names = "--disks", paramLabel = "DIR", split = ",", description = "Six or more directories, best each a file system on a disk of its"
            + " own; empty at the first start.")
    private List<Path> disks = List.of();

    @Option(names = "--listen", paramLabel = "HOST:PORT", defaultValue = "127.0.0.1:9000", description = "Where S3 is served. Default: ${DEFAULT-VALUE}")
    private String listen = "127.0.0.1:9000";

    @Option(names = "--port-base", paramLabel = "N", defaultValue = "9100", description = "Other ports, on loopback: metadata and admin N+1, health and"
            + " metrics N+2, Raft N+3 to N+7. Default: ${DEFAULT-VALUE}")
    private int portBase = 9100;

    @Option(names = "--gc-window", paramLabel = "DURATION", description = "How long deleted data stays for readers that"
            + " still stream it, before its space is given back. Less than 10m is for tests. Default: 1h")
    private @Nullable String gcWindow;

    @Option(names = "--repair-after", paramLabel = "DURATION", description = "How long a disk whose folder vanished is"
            + " waited for before its shards are made anew on others. One that fails is not waited for. Default: 1s")
    private @Nullable String repairAfter;

    @Option(names = "--config", paramLabel = "FILE", description = "How it heals: limits of repair, when disks are scrubbed, when one is slow."
            + " conf/standalone.toml has every key with its default.")
    private @Nullable Path file;

    @Option(names = "--tls", paramLabel = "auto|off", description = "auto: S3 over https with a certificate that is made and renewed under"
            + " DIR/tls. Default: off")
    private @Nullable String tls;

    @Option(names = "--tls-cert", paramLabel = "FILE", description = "S3 over https with this certificate (PEM, the server's own first)."
            + " A changed file is taken without a restart.")
    private @Nullable Path tlsCertificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Its private key (PEM, not encrypted).")
    private @Nullable Path tlsKey;

    @Option(names = "--base-domain", paramLabel = "DOMAIN", description = "Buckets are also found as BUCKET.DOMAIN in the host's name. Path style"
            + " goes on; without this it is the only one.")
    private @Nullable String baseDomain;

    @Option(names = "--meta-members", paramLabel = "1|3|5", description = "At the first start: on how many disks the metadata is kept. Default: 5 where the"
            + " disks are five devices or more, 3 where they are three; else 1 in DIR/meta, with copies on three disks.")
    private @Nullable Integer metaMembers;

    @Option(names = "--bootstrap-single", description = "Once, after a start was refused because the metadata is damaged: keeps all of it that is"
            + " whole, and refuses if anything would be missing.")
    private boolean bootstrapSingle;

    @Option(names = "--force", description = "With --bootstrap-single: also if something is missing.")
    private boolean force;

    @Override
    public Integer call() {
        DaemonProcess.run("objectio", () -> ForeignFiles.explaining(data, () -> Standalone.start(config(), Clock.system())));
        return ExitCode.FAILED.code();
    }

    private StandaloneConfig config() {
        return new StandaloneConfig(data.toAbsolutePath().normalize(), disks, HostPort.parse(listen), portBase, tuning(System.getenv()),
                TlsChoice.of(tls, tlsCertificate, tlsKey), Optional.ofNullable(baseDomain), survivor(), Optional.ofNullable(metaMembers),
                rootKeys(System.getenv("OBJECTIO_ROOT_ACCESS_KEY"),
                        System.getenv("OBJECTIO_ROOT_SECRET_KEY")));
    }

    private Optional<RaftMemberConfig.Begin.AsSurvivor> survivor() {
        if (force && !bootstrapSingle) {
            throw new IllegalArgumentException("--force goes with --bootstrap-single only");
        }
        return bootstrapSingle ? Optional.of(new RaftMemberConfig.Begin.AsSurvivor(force)) : Optional.empty();
    }

    private StandaloneTuning tuning(Map<String, String> environment) {
        Map<String, String> flags = new TreeMap<>();
        if (gcWindow != null) {
            flags.put("gc.window", gcWindow);
        }
        if (repairAfter != null) {
            flags.put("meta.repair_after", repairAfter);
        }
        return StandaloneTuning.read(Optional.ofNullable(file), environment, flags);
    }

    /** Both or none, and of a form that fits in headers and files. */
    static Optional<StandaloneConfig.RootKeys> rootKeys(@Nullable String accessKey, @Nullable String secretKey) {
        if (accessKey == null && secretKey == null) {
            return Optional.empty();
        }
        if (accessKey == null || secretKey == null) {
            throw new IllegalArgumentException("OBJECTIO_ROOT_ACCESS_KEY and OBJECTIO_ROOT_SECRET_KEY go together: set both or none");
        }
        if (!ACCESS_KEY.matcher(accessKey).matches()) {
            throw new IllegalArgumentException("OBJECTIO_ROOT_ACCESS_KEY has to be 3 to 128 letters, digits, dots, dashes or underscores");
        }
        if (!SECRET_KEY.matcher(secretKey).matches()) {
            throw new IllegalArgumentException("OBJECTIO_ROOT_SECRET_KEY has to be 8 to 128 printable characters without blanks");
        }
        return Optional.of(new StandaloneConfig.RootKeys(accessKey, secretKey));
    }
}

package io.objectio.common.config;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.lifecycle.StartRefused;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The command line of a daemon: {@code --config FILE}, any key of the file as a flag ({@code --listen 10.0.0.1:9200}), and the daemon's own
 * switches. Without {@code --config}, the file in {@code /etc/objectio} is read if it is there: {@code meta/meta1.toml} for {@code --node-id 1},
 * {@code osd/osd1.toml} for {@code --name osd1}, otherwise {@code meta.toml}.
 *
 * @param program  objectio-osd
 * @param file     osd.toml
 * @param defaults every key at its default
 * @param switches flags without a value that are no keys
 * @param missing  what has no default and is not said, one sentence each
 */
public record DaemonCommand<T extends Record>(String program, String file, T defaults, Set<String> switches,
        Function<T, List<String>> missing) {
    private static final Path CONVENTIONAL = Path.of("/etc/objectio");

    /** A configuration that is complete, and the switches that were given. */
    public record Read<T extends Record>(T config, Set<String> switches) {
        public Read { switches = Set.copyOf(switches); }

        public boolean has(String name) { return switches.contains(name); }
    }

    public DaemonCommand { switches = Set.copyOf(switches); }

    /**
     * Reads file, environment and flags.
     *
     * @throws StartRefused USAGE with all problems at once
     */
    public Read<T> read(Map<String, String> environment, String... words) throws StartRefused {
        Map<String, String> flags = new HashMap<>();
        Set<String> given = new HashSet<>();
        for (int i = 0; i < words.length; i++) {
            String name = words[i].startsWith("--") ? words[i].substring(2) : "";
            if (switches.contains(name)) {
                given.add(name);
            } else if (name.isEmpty() || i + 1 == words.length) {
                throw new StartRefused(ExitCode.USAGE, "flags come as --config FILE or --KEY VALUE, not '" + words[i] + "'" + others()
                        + ". The keys are those of conf/" + file + ".");
            } else {
                flags.put(name.replace('-', '_'), words[++i]);
            }
        }
        Optional<Path> path = Optional.ofNullable(flags.remove("config")).map(Path::of)
                .or(() -> conventional(CONVENTIONAL, flags));
        String prefix = "OBJECTIO_" + role().toUpperCase(java.util.Locale.ROOT) + "_";
        try {
            T config = new ConfigLoader<>(defaults, prefix).load(path, environment, flags).config();
            List<String> problems = missing.apply(config);
            if (!problems.isEmpty()) {
                throw new ConfigException(problems);
            }
            return new Read<>(config, given);
        } catch (ConfigException e) {
            throw new StartRefused(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** A host may have several nodes of a role, so that each has a file of its own. */
    Optional<Path> conventional(Path folder, Map<String, String> flags) {
        String node = flags.containsKey("node_id") ? role() + flags.get("node_id") : flags.getOrDefault("name", "");
        return Stream.of(folder.resolve(role()).resolve(node + ".toml"), folder.resolve(file)).filter(Files::exists).findFirst();
    }

    private String role() { return file.substring(0, file.indexOf('.')); }

    private String others() {
        return switches.isEmpty()
                ? ""
                : "; besides there is " + String.join(", ", switches.stream().map(name -> "--" + name).sorted().toList());
    }
}

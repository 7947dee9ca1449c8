package io.objectio.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.files.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts in bin and the job for cron, with a java that prints what it is given. */
class LaunchersTest {
    @TempDir
    Path directory;

    private Path home = Path.of("");

    @BeforeEach
    void install() throws IOException {
        home = directory.resolve("My Projects/object io");
        Files.createDirectories(home.resolve("lib"));
        Files.createDirectories(home.resolve("jre/bin"));
        Trees.copy(Path.of("../bin"), home.resolve("bin"));
        Files.writeString(home.resolve("jre/release"), "JAVA_VERSION=\"25\"\n");
        Files.writeString(home.resolve("jre/bin/java"), "#!/bin/sh\nprintf '%s\\n' \"$@\"\nexit ${JAVA_ENDS_WITH:-0}\n");
        Files.setPosixFilePermissions(home.resolve("jre/bin/java"), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"objectio", "objectio-cli", "objectio-gateway", "objectio-meta", "objectio-osd", "objectio-repair"})
    void startWhereTheirPathHasBlanks(String launcher) throws Exception {
        assertThat(run(0, home.resolve("bin").resolve(launcher).toString(), "two words", ""))
                .contains("-XX:SharedArchiveFile=" + home.resolve("lib") + "/../" + launcher + ".jsa")
                .containsSequence("-cp", home.resolve("lib") + "/*").endsWith("two words", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "--help"})
    void aRunThatLoadsHardlyAnyClassDoesNotMakeTheArchive(String word) throws Exception {
        assertThat(run(0, home.resolve("bin/objectio-cli").toString(), word)).noneMatch(flag -> flag.contains("SharedArchive"));
    }

    /** With the real Java, which crashed at every start. */
    @ParameterizedTest
    @ValueSource(ints = {0, 4096})
    void startWithAClassArchiveOfWhichAPowerCutLeftOnlySoManyBytes(int left) throws Exception {
        Path source = Files.writeString(directory.resolve("CliMain.java"), """
                package io.objectio.cli;
                class CliMain { void main() { IO.println("ran"); } }
                """);
        String classes = directory.resolve("classes").toString();
        tool("javac", "-d", classes, source.toString());
        tool("jar", "--create", "--file", home.resolve("lib/cli.jar").toString(), "-C", classes, ".");
        String[] cli = {"env", "OBJECTIO_JAVA_HOME=" + System.getProperty("java.home"), home.resolve("bin/objectio-cli").toString()};
        assertThat(run(0, cli)).containsExactly("ran");

        Path archive = home.resolve("objectio-cli.jsa");
        byte[] bytes = Files.readAllBytes(archive);
        Arrays.fill(bytes, left, bytes.length, (byte) 0);
        Files.delete(archive);
        Files.write(archive, bytes);

        assertThat(run(0, cli)).containsExactly("ran");
    }

    private static void tool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments)).isZero();
    }

    /** The OSD may be between unpacking and loading it. */
    @Test
    void theFirstStartOfAnotherProgramKeepsAnUnpackedLibraryAndOtherJarsDoNot() throws Exception {
        String flag = "-Dobjectio.nativeFolder=";
        Path folder = run(0, home.resolve("bin/objectio-osd").toString()).stream().filter(word -> word.startsWith(flag))
                .map(word -> Path.of(word.substring(flag.length())).normalize()).findFirst().orElseThrow();
        Path library = Files.createFile(Files.createDirectories(folder).resolve("library.so"));

        run(0, home.resolve("bin/objectio-gateway").toString());
        assertThat(library).exists();

        Files.createFile(home.resolve("lib/later.jar"));
        run(0, home.resolve("bin/objectio-gateway").toString());
        assertThat(library).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"objectio-gateway", "objectio-meta", "objectio-osd", "objectio-repair"})
    void aDaemonSaysTheVersionOfTheBuild(String launcher) throws Exception {
        assertThat(run(0, home.resolve("bin").resolve(launcher).toString(), "--version"))
                .isEqualTo(run(0, home.resolve("bin/objectio-cli").toString(), "--version"));
    }

    @Test
    void giveJavaTheTemporaryFolder() throws Exception {
        String osd = home.resolve("bin/objectio-osd").toString();
        assertThat(run(0, "env", "TMPDIR=" + home, osd)).contains("-Djava.io.tmpdir=" + home);
        assertThat(run(0, "env", "TMPDIR=" + home.resolve("gone"), osd)).noneMatch(word -> word.contains("tmpdir"));
        assertThat(run(0, "env", "-u", "TMPDIR", osd)).doesNotContain("").noneMatch(word -> word.contains("tmpdir"));
    }

    /** Java takes the encoding of arguments and paths from the locale, and the texts of errors too. */
    @ParameterizedTest
    @ValueSource(strings = {"LANG=", "LC_ALL=C", "LANG=de_DE.UTF-8"})
    void keysAndPathsAreUtf8InAnyLocale(String locale) throws Exception {
        Files.writeString(home.resolve("jre/bin/java"), "#!/bin/sh\nlocale charmap\necho \"language=${LANGUAGE:-}\"\n");
        assertThat(run(0, "env", "-u", "LC_ALL", "-u", "LC_CTYPE", "LANGUAGE=de", locale, home.resolve("bin/objectio-cli").toString()))
                .containsExactly("UTF-8", "language=");
    }

    /** Cron mails what is printed, and nothing else. */
    @Test
    void cronSaysWhatFailedAndNothingElse() throws Exception {
        String job = Files.readAllLines(Path.of("../conf/cron.d/objectio")).getLast().strip().split(" +", 7)[6]
                .replace("/opt/objectio", "'" + home + "'");
        assertThat(run(0, "sh", "-c", job)).isEmpty();
        assertThat(run(8, "sh", "-c", job)).endsWith("scrub", "start");
    }

    private static List<String> run(int exitCodeOfJava, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("OBJECTIO_"));
        builder.environment().put("JAVA_ENDS_WITH", Integer.toString(exitCodeOfJava));
        Process process = builder.start();
        List<String> printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return printed;
    }
}

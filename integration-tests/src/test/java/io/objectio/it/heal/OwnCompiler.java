package io.objectio.it.heal;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;

/** The optimizing compiler of the JVM that measures. After the uploads it took most of a core for half a minute, from the store and from the quiet p99. */
final class OwnCompiler {
    private OwnCompiler() {}

    /** For good; what it has compiled stays. */
    static void stop(Path folder) throws IOException, JMException {
        Path directives = Files.writeString(folder.resolve("compiler.json"), "[{match: \"*.*\", c2: {Exclude: true}}]");
        Object said = ManagementFactory.getPlatformMBeanServer().invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "compilerDirectivesAdd", new Object[]{new String[]{"\"" + directives + "\""}}, new String[]{String[].class.getName()});
        if (!String.valueOf(said).contains("1 compiler directives added")) {
            throw new IOException("the JVM did not take " + directives + ": " + said);
        }
    }
}

package io.objectio.it.cluster;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Gets into a running store, as no user can, to do there what a library might do. */
public final class ExitAgent {
    private ExitAgent() {}

    /** What the library does. */
    public enum Deed {
        /** System.exit(0) on a platform thread. */
        EXIT,
        /** System.exit(0) on a virtual thread. */
        EXIT_VIRTUAL,
        /** What Ratis calls when it has given up. */
        RATIS_TERMINATE,
        /** A thread of Ratis that ends by an exception. */
        RATIS_THREAD_DIES,
        /** A thread finds no memory and goes on as if nothing had been, as libraries do. */
        MEMORY_RUNS_OUT,
        /** A thread of somebody else that ends by an exception: no reason to end the store. */
        OTHER_THREAD_DIES
    }

    /** Has the process do it; returns when it is about to begin. */
    public static void have(long pid, Deed deed, Path scratch) throws Exception {
        Path jar = scratch.resolve("agent-" + deed + ".jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Agent-Class", ExitAgent.class.getName());
        try (OutputStream file = Files.newOutputStream(jar); JarOutputStream out = new JarOutputStream(file, manifest)) {
            for (Class<?> one : new Class<?>[]{ExitAgent.class, Deed.class}) {
                String name = one.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(name));
                try (var bytes = one.getClassLoader().getResourceAsStream(name)) {
                    bytes.transferTo(out);
                }
            }
        }
        try (ServerSocket signal = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
            try {
                machine.loadAgent(jar.toString(), deed.name() + " " + signal.getLocalPort());
            } finally {
                machine.detach();
            }
            signal.accept().close();
        }
    }

    /** Called in the store's process. The deed waits until the test hangs up: a process that ends at once may not have answered the attach. */
    public static void agentmain(String argument) throws IOException {
        String[] words = argument.split(" ", 2);
        Socket signal = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(words[1]));
        Thread.ofPlatform().name("agent").start(() -> {
            try (signal) {
                signal.getInputStream().readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            begin(Deed.valueOf(words[0]));
        });
    }

    private static void begin(Deed deed) {
        switch (deed) {
            case EXIT -> Thread.ofPlatform().name("library").start(() -> System.exit(0));
            case EXIT_VIRTUAL -> Thread.ofVirtual().name("library").start(() -> System.exit(0));
            case RATIS_TERMINATE -> Thread.ofPlatform().name("library").start(ExitAgent::terminate);
            case RATIS_THREAD_DIES -> Thread.ofPlatform().name("ratis-worker").start(() -> {
                throw failureIn("org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogWorker");
            });
            case MEMORY_RUNS_OUT -> Thread.ofPlatform().name("library").start(ExitAgent::takeMoreThanThereIs);
            case OTHER_THREAD_DIES -> Thread.ofPlatform().name("other-worker").start(() -> {
                throw failureIn("com.example.Worker");
            });
        }
    }

    private static void takeMoreThanThereIs() {
        try {
            long[][] much = new long[100][100_000_000];
            System.err.println("there was memory for " + much.length);
        } catch (OutOfMemoryError e) {
            System.err.println("the library goes on");
        }
    }

    private static IllegalStateException failureIn(String className) {
        IllegalStateException failure = new IllegalStateException("as if it came from " + className);
        failure.setStackTrace(new StackTraceElement[]{new StackTraceElement(className, "run", "Some.java", 1)});
        return failure;
    }

    private static void terminate() {
        org.apache.ratis.util.ExitUtils.terminate(0, "tried by a test", org.slf4j.LoggerFactory.getLogger(ExitAgent.class));
    }
}

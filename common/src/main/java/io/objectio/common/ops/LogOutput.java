package io.objectio.common.ops;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The way of the log to a reader that may stand still: a journal on a disk that hangs, a pipe, a terminal. Those who log are also those who serve and heal, and
 * they have most to say when a disk is lost.
 *
 * <p>A write returns when it is out, so that the last line before a halt is there. If that takes too long, later writes do not wait until the reader has caught
 * up; what does not fit into memory meanwhile is left out, and counted in a line. Threads: any, and one of its own for the life of the process.
 */
public final class LogOutput extends OutputStream {
    private static final class Line {
        final byte[] bytes;
        final CountDownLatch written = new CountDownLatch(1);

        Line(byte[] bytes) { this.bytes = bytes; }
    }

    private final PrintStream target;
    private final Duration patience;
    private final int maxBytes;
    /** The first is being written. */
    private final Queue<Line> lines = new ArrayDeque<>();
    private long bytes;
    private long leftOut;
    private boolean behind;

    private LogOutput(PrintStream target, Duration patience, int maxBytes) {
        this.target = target;
        this.patience = patience;
        this.maxBytes = maxBytes;
    }

    /** maxBytes: of lines that wait for the reader. */
    public static LogOutput start(PrintStream target, Duration patience, int maxBytes) {
        LogOutput output = new LogOutput(target, patience, maxBytes);
        Thread.ofPlatform().name("log-output").daemon().start(output::run);
        return output;
    }

    @Override
    public void write(int one) { write(new byte[]{(byte) one}, 0, 1); }

    /** One line, which is kept or left out as a whole. */
    @Override
    public void write(byte[] source, int offset, int length) {
        Line line = new Line(Arrays.copyOfRange(source, offset, offset + length));
        if (add(line)) {
            await(line);
        }
    }

    /** A thread that was interrupted often logs just that. */
    private void await(Line line) {
        boolean interrupted = Thread.interrupted();
        try {
            if (!line.written.await(patience.toNanos(), TimeUnit.NANOSECONDS)) {
                fallBehind();
            }
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Whether the caller is to wait for it. */
    private synchronized boolean add(Line line) {
        if (behind && (leftOut > 0 || bytes + line.bytes.length > maxBytes)) {
            leftOut++;
            return false;
        }
        lines.add(line);
        bytes += line.bytes.length;
        notifyAll();
        return !behind;
    }

    private synchronized void fallBehind() { behind = !lines.isEmpty(); }

    private void run() {
        try {
            while (true) {
                Line line = next();
                target.write(line.bytes, 0, line.bytes.length);
                target.flush();
                done();
                line.written.countDown();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Line next() throws InterruptedException {
        while (lines.isEmpty()) {
            wait();
        }
        return lines.element();
    }

    private synchronized void done() {
        bytes -= lines.remove().bytes.length;
        if (lines.isEmpty()) {
            behind = false;
            if (leftOut > 0) {
                String text = "WARN  the reader of this log stood still, lines are missing here leftOut=" + leftOut + "\n";
                leftOut = 0;
                boolean _ = add(new Line(text.getBytes(StandardCharsets.UTF_8)));
            }
        }
    }
}

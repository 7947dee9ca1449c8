package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DeadlocksTest {
    private final Object monitor = new Object();
    private final ReentrantLock lock = new ReentrantLock();
    private final CompletableFuture<Void> monitorTaken = new CompletableFuture<>();
    private final CompletableFuture<Void> lockTaken = new CompletableFuture<>();

    @Test
    @DisplayName("R48: a ring through a monitor and a lock is found, without those who only wait behind it")
    void findsTheRing() throws InterruptedException {
        Thread first = Thread.ofPlatform().daemon().start(this::monitorThenLock);
        Thread second = Thread.ofPlatform().daemon().start(this::lockThenMonitor);
        monitorTaken.join();
        Thread behind = Thread.ofPlatform().daemon().start(this::passMonitor);
        try {
            await().until(() -> behind.getState() == Thread.State.BLOCKED);
            await().untilAsserted(() -> assertThat(Deadlocks.threads()).containsExactlyInAnyOrder(first.threadId(), second.threadId()));
        } finally {
            first.interrupt();
        }
        second.join();
        assertThat(Deadlocks.threads()).isEmpty();
    }

    private void monitorThenLock() {
        synchronized (monitor) {
            monitorTaken.complete(null);
            lockTaken.join();
            try {
                lock.lockInterruptibly();
                lock.unlock();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void lockThenMonitor() {
        lock.lock();
        try {
            lockTaken.complete(null);
            monitorTaken.join();
            passMonitor();
        } finally {
            lock.unlock();
        }
    }

    private void passMonitor() {
        synchronized (monitor) {
            monitor.notifyAll();
        }
    }
}

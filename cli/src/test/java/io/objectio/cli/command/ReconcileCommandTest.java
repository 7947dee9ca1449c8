package io.objectio.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse.Reconciled;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReconcileCommandTest {
    private final Console console = new Console();

    @Test
    void addsUpWhatEachRequestDidAndSaysWhatComesNext() {
        console.store
                .answer(new AdminRequest.Reconcile("", false, true),
                        new Reconciled("1", 2000, 2500, 3, 0, 0, List.of("a/b\u001b[2K: its bytes are missing")))
                .answer(new AdminRequest.Reconcile("1", false, true), new Reconciled("", 0, 2500, 0, 57, 12_300_000, List.of()));
        assertThat(console.ask("meta", "reconcile", "--uploads")).as("something is left").isEqualTo(8);
        assertThat(console.out).contains("Looked at:   2,000 blobs", "Taken in:    57 objects", "12.3MB", "Mended:      3 shards",
                "  a/b\\x1b[2K: its bytes are missing",
                "gc resume");
    }

    @Test
    void aDryRunPromisesAndDoesNothing() {
        console.store.answer(new AdminRequest.Reconcile("", true, false), new Reconciled("", 10, 10, 0, 1, 5, List.of()));
        assertThat(console.ask("meta", "reconcile", "--dry-run")).isZero();
        assertThat(console.out).contains("Would take:  1 objects", "Nothing was changed");
    }
}

package io.objectio.it.fault;

import io.objectio.common.files.Trees;
import io.objectio.it.cluster.Clients;
import io.objectio.it.cluster.StandaloneProcess;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** A killed process leaves bytes in the page cache that the next one reads like any others. */
class KillThenPowerCutIT {
    private static final int PAGE = 4096;

    @Test
    @DisplayName("R32: log entries that a killed process had not synced are durable before the next one builds on them")
    void entriesFoundAtAStartSurviveAPowerCut(@TempDir Path folder) throws Exception {
        RememberingLoad load = new RememberingLoad();
        try (CutStore machine = CutStore.make(CutDisks.FileSystem.EXT4, folder, 1)) {
            try (StandaloneProcess store = machine.start("at first"); S3Client client = Clients.aws(store)) {
                client.createBucket(request -> request.bucket(RememberingLoad.BUCKET));
                load.fill(client, 30);
                store.kill();
                leaveTailInTheCacheOnly(machine.disks(), Trees.files(store.data().resolve("meta")).stream()
                        .filter(file -> file.toString().contains("log_inprogress_")).findFirst().orElseThrow());
            }
            try (StandaloneProcess store = machine.start("after the kill"); S3Client client = Clients.aws(store)) {
                CutStore.awaitCompared(store);
                load.fill(client, 3);
                machine.cut(store);
            }
            machine.disks().powerOn();
            machine.assertAllThere(load, "after the cut");
        }
    }

    /** As after a kill between a write and its sync: the disk has the zeros that were written in advance. */
    private static void leaveTailInTheCacheOnly(CutDisks disks, Path segment) throws Exception {
        byte[] written = Files.readAllBytes(segment);
        int end = IntStream.range(0, written.length).filter(at -> written[at] != 0).max().orElseThrow();
        byte[] synced = written.clone();
        Arrays.fill(synced, end - 2 * PAGE, synced.length, (byte) 0);
        Files.write(segment, synced, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        // Page by page into an empty cache: ext4 writes all of a larger unit when the start cuts the zeros off in it.
        disks.powerOn();
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            for (int at = 0; at <= end; at += PAGE) {
                file.write(ByteBuffer.wrap(written, at, PAGE), at);
            }
        }
    }
}

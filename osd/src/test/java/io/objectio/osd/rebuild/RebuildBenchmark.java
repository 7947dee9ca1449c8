package io.objectio.osd.rebuild;

import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.FileDiskIo;
import io.objectio.osd.index.IndexMemory;
import io.objectio.osd.index.RocksShardIndex;
import io.objectio.osd.rebuild.RebuildFixture.Blob;
import io.objectio.protocol.osd.OsdResponse;
import io.objectio.protocol.osd.RebuildBlob;
import io.objectio.protocol.osd.RebuildResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Rebuilds per second on real files: {@code RebuildBenchmark FOLDER BLOBS BYTES}, the folder empty. Prints a line for each round. */
final class RebuildBenchmark {
    private static final int AT_ONCE = 2;

    private RebuildBenchmark() {}

    public static void main(String[] words) throws Exception {
        Path folder = Path.of(words[0]);
        int count = Integer.parseInt(words[1]);
        int length = Integer.parseInt(words[2]);
        IndexMemory memory = new IndexMemory(64 << 20);
        RebuildFixture cluster = new RebuildFixture(RebuildMemory.STANDARD_BYTES, node -> Optional
                .of(new RebuildFixture.Medium(new FileDiskIo(), path -> new RocksShardIndex(path, memory), folder.resolve("disk" + node))));
        List<Blob> blobs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            blobs.add(cluster.stored(i, length, 2));
        }
        for (int target : new int[]{6, 7, 2}) {
            long began = Ticker.system().nanos();
            long bytes = 0;
            List<CompletableFuture<OsdResponse>> running = new ArrayList<>();
            int batch = Math.clamp((64L << 20) / Math.max(1, length / 4), 1, 256);
            for (int from = 0; from < count; from += batch) {
                List<RebuildBlob> some = blobs.subList(from, Math.min(count, from + batch)).stream()
                        .map(blob -> cluster.wanted(blob, List.of(0, 1, 3, 4, 5), cluster.at(2, target))).toList();
                running.add(cluster.send(target, some));
                if (running.size() == AT_ONCE) {
                    bytes += done(running.removeFirst());
                }
            }
            for (CompletableFuture<OsdResponse> one : running) {
                bytes += done(one);
            }
            double seconds = (Ticker.system().nanos() - began) / 1e9;
            System.out.printf("shards=%d bytes=%d seconds=%.2f shards/s=%.0f MB/s written=%.0f%n", count, length, seconds, count / seconds,
                    bytes / seconds / 1e6);
        }
        cluster.close();
        memory.close();
    }

    private static long done(CompletableFuture<OsdResponse> answer) throws Exception {
        long bytes = 0;
        for (RebuildResult result : ((OsdResponse.Rebuilt) RebuildFixture.get(answer)).results()) {
            if (!(result.targets().getFirst() instanceof RebuildResult.TargetResult.Placed)) {
                throw new IllegalStateException(result.toString());
            }
            bytes += result.bytesWritten();
        }
        return bytes;
    }
}

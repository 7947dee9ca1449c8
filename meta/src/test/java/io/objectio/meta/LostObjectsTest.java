package io.objectio.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.BlobId;
import io.objectio.common.id.BucketId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse.LostObject;
import io.objectio.protocol.admin.AdminResponse.LostObjectsAre;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostObjectsTest {
    @TempDir
    Path directory;

    @Test
    @DisplayName("repair lost names what lacks three shards, also the three that know its name, through all buckets; and goes on behind any key")
    void namesObjectsWithTooFewShards() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            store.group();
            BucketId zoo = store.createBucket(1, "zoo");
            BucketId art = store.createBucket(2, "art");
            store.createBucket(3, "art-empty");
            BlobId first = store.putObject(art, "a/b", 4);
            BlobId second = store.putObject(art, "c", 5);
            BlobId third = store.putObject(zoo, "a", 6);
            store.lose(store.putObject(art, "b", 7), 0, 1);
            assertThat(pages(store, "")).as("nothing is gone through while nothing is lost")
                    .containsExactly(new LostObjectsAre(List.of(), 0, 4, ""));

            store.lose(first, 0, 1, 2);
            store.lose(second, 3, 4, 5);
            store.lose(third, 0, 2, 4, 5);

            assertThat(pages(store, "")).flatExtracting(LostObjectsAre::objects).containsExactly(new LostObject("art", "a/b", 40, 40),
                    new LostObject("art", "c", 40, 40), new LostObject("zoo", "a", 40, 40));
            assertThat(pages(store, "")).extracting(LostObjectsAre::looked).containsExactly(3L, 0L, 1L);
            assertThat(pages(store, "art/a/b")).flatExtracting(LostObjectsAre::objects).extracting(LostObject::key).containsExactly("c",
                    "a");
            assertThat(pages(store, "deleted/x")).flatExtracting(LostObjectsAre::objects).extracting(LostObject::key).containsExactly("a");
        }
    }

    @Test
    @DisplayName("repair lost names each object once, on both sides of the end of a page")
    void goesThroughABucketOfSeveralPages() throws Exception {
        try (RepairFixture store = new RepairFixture(directory)) {
            store.group();
            BucketId bucket = store.createBucket(1, "photos");
            for (int i = 1; i <= 1_002; i++) {
                BlobId blob = store.putObject(bucket, "a/" + (10_000 + i), 1 + i);
                if (i >= 1_000) {
                    store.lose(blob, 3, 4, 5);
                }
            }

            assertThat(pages(store, "")).extracting(LostObjectsAre::looked).containsExactly(1_000L, 2L);
            assertThat(pages(store, "")).flatExtracting(LostObjectsAre::objects).extracting(LostObject::key).containsExactly("a/11000",
                    "a/11001", "a/11002");
        }
    }

    private static List<LostObjectsAre> pages(RepairFixture store, String from) throws Exception {
        List<LostObjectsAre> pages = new ArrayList<>();
        String after = from;
        do {
            pages.add((LostObjectsAre) store.ask(new AdminRequest.ListLostObjects(after)));
            after = pages.getLast().after();
        } while (!after.isEmpty());
        return pages;
    }
}

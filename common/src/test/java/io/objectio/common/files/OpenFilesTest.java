package io.objectio.common.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Other tests open files too. */
@Isolated
class OpenFilesTest {
    @Test
    void bothWaysOfCountingSeeFilesThatAreOpened() throws IOException {
        long counted = OpenFiles.count();
        long listed = OpenFiles.listed();
        FileChannel[] files = new FileChannel[200];
        for (int i = 0; i < files.length; i++) {
            files[i] = FileChannel.open(Path.of("/dev/null"));
        }
        long[] more = {OpenFiles.count() - counted, OpenFiles.listed() - listed};
        for (FileChannel file : files) {
            file.close();
        }

        // The JVM may open or close some of its own meanwhile.
        assertThat(more[0]).isBetween(150L, 250L);
        assertThat(more[1]).isBetween(150L, 250L);
    }
}

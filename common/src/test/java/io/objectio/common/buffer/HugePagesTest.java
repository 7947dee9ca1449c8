package io.objectio.common.buffer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Whether the kernel has huge pages to give is its matter; that it is asked shows nowhere else but in a measurement. */
class HugePagesTest {
    /** Is this the first line of the mapping with that address in proc_pid_smaps(5)? */
    private static boolean holds(String line, long address) {
        String[] range = line.split("[- ]", 3);
        return line.matches("[0-9a-f]+-.*") && Long.parseUnsignedLong(range[0], 16) <= address
                && address < Long.parseUnsignedLong(range[1], 16);
    }

    @Test
    void beginsAtAHugePageAndAsksTheKernelForThem() throws IOException {
        assumeTrue(Files.exists(Path.of("/sys/kernel/mm/transparent_hugepage")), "needs a kernel with transparent huge pages");
        MemorySegment memory = HugePages.reserve(3_000_001);
        assertThat(Files.readAllLines(Path.of("/proc/self/smaps")).stream().dropWhile(line -> !holds(line, memory.address()))
                .filter(line -> line.startsWith("VmFlags:")).findFirst().orElseThrow()).contains(" hg");
        assertThat(memory.address() % (2 << 20)).isZero();
        assertThat(memory.mismatch(MemorySegment.ofArray(new byte[3_000_001]))).isEqualTo(-1);
    }
}

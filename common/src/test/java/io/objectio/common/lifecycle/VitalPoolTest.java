package io.objectio.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class VitalPoolTest {
    private final List<String> faults = new ArrayList<>();
    private final VitalPool pool = new VitalPool(1, new LinkedBlockingQueue<>(), _ -> {
        throw new OutOfMemoryError("unable to create native thread");
    },
            (what, _) -> faults.add(what));

    @Test
    void workWithoutAThreadEndsTheProcess() {
        pool.execute(() -> {});

        assertThat(faults).singleElement().asString().contains("TasksMax");
    }

    @Test
    void workAfterTheCloseIsOnlyRefused() {
        pool.close();

        assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        assertThat(faults).isEmpty();
    }
}

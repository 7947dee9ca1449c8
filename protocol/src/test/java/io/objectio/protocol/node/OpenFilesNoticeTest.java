package io.objectio.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.protocol.meta.MetaRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenFilesNoticeTest {
    private final List<MetaRequest.Notice> told = new ArrayList<>();
    private long open = 899;
    private long limit = 1000;
    private final OpenFilesNotice notice = new OpenFilesNotice(() -> open, () -> limit, told::add);

    @Test
    void theLeaderIsToldFromNineTenthsOnUntilTheLimitIsRaised() {
        notice.run();
        assertThat(told).isEmpty();

        open = 900;
        notice.run();
        notice.run();
        limit = Long.MAX_VALUE;
        notice.run();
        assertThat(told).hasSize(2).containsOnly(new MetaRequest.DescriptorsRunOut(900, 1000));
    }
}

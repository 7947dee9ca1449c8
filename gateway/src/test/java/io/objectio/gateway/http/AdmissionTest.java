package io.objectio.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AdmissionTest {
    @Test
    void strangersLeaveDescriptorsToTheDisks() {
        assertThat(Admission.within(512 << 20, 4096).connections()).isEqualTo(2048);
        assertThat(Admission.within(512 << 20, 20_000).connections()).isBetween(10_000, 11_000);
    }
}

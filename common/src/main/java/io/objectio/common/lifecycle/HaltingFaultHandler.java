package io.objectio.common.lifecycle;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.exit.Halt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A broken invariant ends the process at once, without closing anything: what is on disk is what a power cut would leave. */
public final class HaltingFaultHandler implements FaultHandler {
    private static final Logger log = LoggerFactory.getLogger(HaltingFaultHandler.class);

    @Override
    public void fault(String what, Throwable cause) {
        log.error("halting cause={}", what, cause);
        Halt.now(ExitCode.FAILED);
    }
}

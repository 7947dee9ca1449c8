package io.objectio.gateway.cluster;

import io.objectio.common.id.DiskId;
import java.util.HashSet;
import java.util.Set;

/** Disk health with fixed times: grace 200, hedge 50 (nanoseconds); suspects are what the test or the machine says. */
public final class CalmHealth implements DiskHealth {
    public static final long GRACE = 200;
    public static final long HEDGE = 50;

    private final Set<DiskId> suspects = new HashSet<>();
    /** What the test says to be slow to read. */
    public final Set<DiskId> slow = new HashSet<>();
    /** And to write. */
    public final Set<DiskId> slowToWrite = new HashSet<>();
    public final Set<DiskId> silent = new HashSet<>();
    public long hedge = HEDGE;
    public long grace = GRACE;

    @Override
    public boolean suspect(DiskId disk) { return suspects.contains(disk) || silent(disk); }

    @Override
    public boolean silent(DiskId disk) { return silent.contains(disk); }

    @Override
    public boolean slow(DiskId disk) { return slow.contains(disk); }

    @Override
    public boolean slowToWrite(DiskId disk) { return slowToWrite.contains(disk); }

    @Override
    public long graceNanos(DiskId disk) { return grace; }

    @Override
    public long hedgeNanos(DiskId disk) { return hedge; }

    @Override
    public void straggled(DiskId disk) { suspects.add(disk); }

    @Override
    public void suspect(DiskId disk, String cause) { suspects.add(disk); }
}

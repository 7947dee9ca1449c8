package io.objectio.osd.store;

import io.objectio.common.time.Ticker;
import io.objectio.osd.disk.DiskHealth;
import io.objectio.osd.disk.DiskIo;
import io.objectio.osd.disk.DiskLayout;
import io.objectio.osd.disk.PaceMeter;
import io.objectio.osd.disk.SuperblockStore;
import io.objectio.osd.index.ShardIndex;
import io.objectio.osd.segment.ShardLog;
import io.objectio.protocol.meta.SyncMethod;

/** What the opener has put together for one disk; {@link LogDiskStore} owns all of it and closes it. */
record StoreParts(DiskIo io, DiskLayout layout, SuperblockStore superblock, ShardIndex index, ShardLog log, DiskHealth health,
        Ticker ticker,
        SpaceKeeper space, ReadMemory memory, GatherMemory gathered, ErrorLog errors, WorkPool reads, WorkPool backgroundReads,
        WorkPool files,
        WorkPool backgroundFiles, WorkPool feeder, WorkPool maker, WorkPool maintenance, WorkPool compaction, WorkPool watch,
        PaceMeter readPace, PaceMeter syncPace,
        SyncMethod syncs, RightOfWay way) {}

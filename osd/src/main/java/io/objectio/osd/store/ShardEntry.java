package io.objectio.osd.store;

import io.objectio.common.id.ShardId;

/**
 * One line of the inventory.
 *
 * @param segment of its record, which begins at offset; the bytes of a large one are elsewhere
 * @param lost    it is in quarantine, or its file is gone: it counts as missing and waits to be rebuilt
 */
public record ShardEntry(ShardId shard, long length, int shardCrc, long segment, long offset, boolean lost) {}

package io.objectio.osd.index;

import io.objectio.common.files.Shortage;
import io.objectio.osd.disk.DiskEvent;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** The index could not be read or written. It is never the only copy: it can be made again from the log. */
public final class IndexException extends Exception {
    private static final long serialVersionUID = 1;

    public IndexException(String message) { super(message); }

    public IndexException(String message, Throwable cause) { super(message, cause); }

    /** Whether it only lacked space: nothing is broken, and it works again some seconds after there is some. */
    public boolean noSpace() {
        // RocksDB has no code for a quota.
        return Shortage.SPACE.caused(this) || (getCause() instanceof RocksDBException failure && failure.getStatus() != null
                && failure.getStatus().getSubCode() == Status.SubCode.NoSpace);
    }

    /** Whether the process only lacked a descriptor. */
    public boolean noDescriptor() { return Shortage.DESCRIPTORS.caused(this); }

    /** Whether its files do not match their checksums: that stays until it is made anew. */
    public boolean damaged() {
        return getCause() instanceof RocksDBException failure && failure.getStatus() != null
                && failure.getStatus().getCode() == Status.Code.Corruption;
    }

    /** What the disk's health is told: SPACE_LOW, INDEX_DAMAGED, or what the failure is otherwise. */
    public DiskEvent event(DiskEvent otherwise) {
        if (damaged()) {
            return DiskEvent.INDEX_DAMAGED;
        }
        return noSpace() ? DiskEvent.SPACE_LOW : otherwise;
    }
}

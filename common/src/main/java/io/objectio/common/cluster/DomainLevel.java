package io.objectio.common.cluster;

import java.util.List;

/**
 * Levels of failure domains, the widest first: what is in one domain may fail together. A disk by itself is the last one and needs no name.
 * The byte form is the ordinal: append only.
 */
public enum DomainLevel {
    DATACENTER, RACK, HOST, OSD;

    /** Where the disk stands at this level: the names down to it, so that racks of one name in two datacenters are two racks. */
    public List<String> of(DiskRow disk) {
        FailureDomain domain = disk.domain();
        return switch (this) {
            case DATACENTER -> List.of(domain.datacenter());
            case RACK -> List.of(domain.datacenter(), domain.rack());
            case HOST -> List.of(domain.datacenter(), domain.rack(), domain.host());
            case OSD -> List.of(domain.datacenter(), domain.rack(), domain.host(), disk.osd().name());
        };
    }

    /** Do the two stand in one domain of this level? As {@link #of} says, but cheap enough to be asked of every disk for each blob. */
    public boolean together(DiskRow one, DiskRow other) {
        return sharedLevels(one, other) > ordinal();
    }

    /** At how many levels, from the widest on, the two stand together: 0 in different datacenters, 4 in one OSD. */
    public static int sharedLevels(DiskRow one, DiskRow other) {
        if (!one.domain().datacenter().equals(other.domain().datacenter())) {
            return 0;
        }
        if (!one.domain().rack().equals(other.domain().rack())) {
            return 1;
        }
        if (!one.domain().host().equals(other.domain().host())) {
            return 2;
        }
        return one.osd().equals(other.osd()) ? 4 : 3;
    }
}

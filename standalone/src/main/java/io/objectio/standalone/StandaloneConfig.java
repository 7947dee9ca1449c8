package io.objectio.standalone;

import io.objectio.common.config.CredentialsFile;
import io.objectio.common.config.HostPort;
import io.objectio.gateway.s3.S3Config;
import io.objectio.meta.raft.RaftMemberConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What standalone was asked to do.
 *
 * @param data     DIR: disk1 to disk8 by default, meta/, credentials.json
 * @param disks    empty: those of the first start, or DIR/disk1 to disk8 at the first
 * @param listen   host and port of S3
 * @param portBase other ports count from here: metadata and admin RPC +1, health and metrics +2, Raft +3 and, with more members than one, on to +7
 * @param tuning   how it heals
 * @param tls      how S3 is served
 * @param domain   buckets are also found as BUCKET.domain in Host
 * @param survivor the metadata begins anew with what is whole of it; empty: it has to be as it was left
 * @param members  metadata members that the first start makes; empty: as many as devices allow
 * @param root     keys of the first administrator, used at the first start only; empty: random ones
 */
record StandaloneConfig(Path data, List<Path> disks, HostPort listen, int portBase, StandaloneTuning tuning, TlsChoice tls,
        Optional<String> domain, Optional<RaftMemberConfig.Begin.AsSurvivor> survivor, Optional<Integer> members,
        Optional<RootKeys> root) {
    /** Two losses of six leave four; eight leave room to heal into. */
    static final int DEFAULT_DISKS = 8;
    /** Six shards on six different disks. */
    static final int LEAST_DISKS = 6;
    static final int DISKS_PER_OSD = 2;
    private static final int META_OFFSET = 1;
    private static final int OPS_OFFSET = 2;
    private static final int RAFT_OFFSET = 3;
    private static final int MOST_MEMBERS = 5;

    StandaloneConfig {
        disks = List.copyOf(disks);
        domain = domain.map(S3Config::domain);
        if (members.filter(count -> count != 1 && count != 3 && count != MOST_MEMBERS).isPresent()) {
            throw new IllegalArgumentException(
                    "--meta-members " + members.get() + ": it has to be 1, 3 or 5, so that a majority is more than half");
        }
        if (portBase < 1 || portBase + RAFT_OFFSET + MOST_MEMBERS > 65_536) {
            throw new IllegalArgumentException("--port-base " + portBase + " is outside 1.." + (65_536 - RAFT_OFFSET - MOST_MEMBERS));
        }
    }

    /** Access key and secret key; toString leaves the secret out. */
    record RootKeys(String accessKey, String secretKey) {
        @Override
        public String toString() { return "RootKeys[accessKey=" + accessKey + "]"; }
    }

    List<Path> defaultDisks() { return IntStream.rangeClosed(1, DEFAULT_DISKS).mapToObj(number -> data.resolve("disk" + number)).toList(); }

    /**
     * On how many disks the first start puts metadata members: as many disks may be lost as shards may, with five; one in DIR/meta where disks share a
     * device, which copies guard.
     */
    int membersOn(List<Path> paths) {
        long devices = paths.stream().map(Devices::of).distinct().count();
        return members.orElse(devices >= MOST_MEMBERS ? MOST_MEMBERS : devices >= 3 ? 3 : 1);
    }

    Path meta() { return data.resolve("meta"); }

    Path tlsDirectory() { return data.resolve("tls"); }

    Path credentials() { return data.resolve(CredentialsFile.NAME); }

    int metaPort() { return portBase + META_OFFSET; }

    int opsPort() { return portBase + OPS_OFFSET; }

    /** Of the first member; the others follow. */
    int raftPort() { return portBase + RAFT_OFFSET; }
}

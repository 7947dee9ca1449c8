package io.objectio.protocol.wire;

/**
 * The type numbers of all messages. A number is never used again, also not after its message is gone (0139, 023b). The high byte is the family:
 * 00 control, 01 OSD requests, 02 OSD responses, 03 meta requests, 04 meta responses, 05 admin requests, 06 admin responses.
 */
final class MessageTypes {
    static final int HELLO = 0x0001;
    static final int PROOF = 0x0002;
    static final int REFUSAL = 0x0003;
    static final int FAILURE = 0x0004;

    static final int WRITE_CELL = 0x0101;
    static final int ABANDON_SHARD = 0x0102;
    static final int READ_CELL = 0x0103;
    static final int VERIFY_SHARDS = 0x0104;
    static final int LIST_SHARDS = 0x0107;
    static final int CONTROL_DISK = 0x0147;

    static final int DESCRIBE_SHARD = 0x0137;
    static final int REBUILD_SHARDS = 0x0138;
    static final int CONTROL_SCRUB = 0x013b;
    static final int READ_SHARDS = 0x013c;
    static final int ARM_FAULT = 0x013d;
    static final int SUM_BLOB = 0x013e;
    static final int GET_GENERATION = 0x0148;
    static final int GLANCE = 0x0149;

    static final int CELL_RECEIVED = 0x0201;
    static final int SHARD_DURABLE = 0x0202;
    static final int ABANDONED = 0x0203;
    static final int CELL_DATA = 0x024c;
    static final int VERIFIED = 0x0205;
    static final int SHARD_PAGE = 0x0207;
    static final int OSD_REFUSED = 0x0208;
    static final int DISK_CONTROLLED = 0x0249;
    static final int DESCRIBED = 0x0239;
    static final int REBUILT = 0x023c;
    static final int SCRUB_IS = 0x023d;
    static final int SHARDS_DATA = 0x023e;
    static final int BLOB_SUMMED = 0x023f;
    static final int GENERATION_IS = 0x024a;
    static final int GLANCED = 0x024b;

    static final int SUBMIT = 0x0301;
    static final int RENEW_SESSION = 0x0302;
    static final int GET_BUCKET = 0x0303;
    static final int LIST_BUCKETS = 0x0304;
    static final int LOOKUP = 0x0305;
    static final int GET_EXTENTS = 0x0306;
    static final int LIST_OBJECTS = 0x0307;
    static final int GET_UPLOAD = 0x0308;
    static final int LIST_PARTS = 0x0309;
    static final int LIST_UPLOADS = 0x030a;
    static final int GET_MAP = 0x030b;
    static final int GET_ACCOUNTS = 0x030c;
    static final int HEARTBEAT = 0x030d;
    static final int GET_CONDEMNED = 0x030e;
    static final int GET_PARTS = 0x0350;
    static final int LIST_SPARSE = 0x0351;

    /** 0x031f was this message without its brakes. */
    static final int LEASE_REPAIR = 0x0323;
    static final int LIST_REPAIR_BLOBS = 0x0320;
    static final int GET_REPAIR_BLOBS = 0x0321;
    static final int COMPARE_INVENTORY = 0x0367;
    static final int CERTIFICATE_ENDS = 0x0368;
    static final int CANNOT_CALL = 0x0369;
    static final int SPACE_RUNS_OUT = 0x036a;
    static final int NOT_SCRUBBED = 0x036b;
    static final int HTTPS_ENDS = 0x036c;
    static final int WRONG_BLOB_READ = 0x036d;
    static final int CUT_FROM_LEADER = 0x036e;
    static final int MEMBERS_CLOSED = 0x0370;
    static final int COPIES_BEHIND = 0x0371;
    static final int DESCRIPTORS_RUN_OUT = 0x0372;
    static final int CANNOT_ASK_VOTES = 0x0373;
    static final int THREADS_STUCK = 0x0374;
    static final int REPORT_FINDINGS = 0x0322;

    static final int INVITE = 0x0361;
    static final int ADMIT = 0x0362;
    static final int GET_MEMBER = 0x0363;
    /** 0x0364 was this message without the index. */
    static final int GET_DIGEST = 0x0375;
    static final int GET_DAMAGE = 0x0366;
    static final int GET_CALLERS = 0x036f;

    static final int SUBMITTED = 0x0401;
    static final int META_FAILED = 0x0402;
    static final int LEADER_IS = 0x0469;
    static final int SESSION_ALIVE = 0x0403;
    static final int NOTED = 0x046a;
    static final int BUCKET_FOUND = 0x0404;
    static final int BUCKET_PAGE = 0x0405;
    static final int OBJECT_FOUND = 0x0406;
    static final int EXTENTS = 0x0407;
    static final int OBJECT_PAGE = 0x0408;
    static final int UPLOAD_FOUND = 0x0409;
    static final int PART_PAGE = 0x040a;
    static final int UPLOAD_PAGE = 0x040b;
    /** 0x040c was this message without the full groups. */
    static final int MAP_IS = 0x0452;
    static final int MAP_UNCHANGED = 0x0453;
    static final int MAP_CHANGED = 0x0454;
    static final int ACCOUNTS_ARE = 0x040d;
    static final int HEARTBEAT_SEEN = 0x040e;
    static final int CONDEMNED_ARE = 0x0468;
    static final int OBJECT_PARTS = 0x0450;
    static final int SPARSE_BLOBS = 0x0451;

    static final int REPAIR_LEASED = 0x0420;
    static final int REPAIR_BLOBS = 0x0421;
    static final int INVENTORY_COMPARED = 0x0440;
    static final int FINDINGS_TAKEN = 0x0422;

    static final int INVITED = 0x0461;
    static final int ADMITTED = 0x0462;
    static final int MEMBER_IS = 0x0463;
    static final int DIGEST_IS = 0x0464;
    /** 0x0466 was this message without the time. */
    static final int DAMAGE_IS = 0x0467;
    static final int CALLERS_ARE = 0x046b;

    static final int LIST_OSDS = 0x0501;
    static final int LIST_DISKS = 0x0502;
    static final int GET_META_STATUS = 0x050c;
    static final int GET_CLUSTER_STATUS = 0x050e;
    static final int VERIFY_OBJECT = 0x050a;
    static final int VERIFY_FULL = 0x0506;
    static final int RECONCILE = 0x0509;
    static final int ADD_USER = 0x0507;
    static final int LIST_USERS = 0x0508;
    static final int FAIL_DISK = 0x0549;
    static final int INIT_DISK = 0x054a;
    static final int ADD_DISK = 0x054b;
    static final int TEST_DISK_FAULT = 0x054d;

    static final int GET_REPAIR_STATUS = 0x0519;
    static final int LIST_REPAIRS = 0x051a;
    static final int REPAIR_CONTROL = 0x051b;
    static final int START_REPAIR = 0x051c;
    static final int REPAIR_OBJECT = 0x051f;
    static final int LIST_LOST_OBJECTS = 0x051e;

    static final int GET_GC_STATUS = 0x0529;
    static final int RESUME_GC = 0x052a;

    static final int CONTROL_SCRUBS = 0x0539;

    static final int DRAIN_DISKS = 0x0571;
    static final int UNDRAIN_DISKS = 0x0572;
    static final int GET_DRAINS = 0x0573;
    static final int REMOVE_DISKS = 0x0574;
    static final int GET_TOPOLOGY = 0x0575;
    static final int CHECK_STOP = 0x0579;
    static final int CONTROL_REBALANCE = 0x0577;
    static final int CANCEL_REPAIR = 0x0578;

    static final int ADD_PEER = 0x0561;
    static final int REMOVE_PEER = 0x0562;
    static final int TRANSFER_LEADER = 0x0563;
    static final int TEST_PARTITION = 0x0564;

    static final int OSDS_ARE = 0x0601;
    static final int DISKS_ARE = 0x0602;
    /** 0x060c and 0x0611 were these two without word of diverged members. */
    static final int META_STATUS = 0x0612;
    static final int CLUSTER_STATUS = 0x0614;
    static final int OBJECT_VERIFIED = 0x060a;
    static final int VERIFIED_PAGE = 0x0606;
    static final int RECONCILED = 0x0609;
    static final int USER_IS = 0x0607;
    static final int USERS_ARE = 0x0608;
    static final int DISK_FAIL_PLAN = 0x0649;
    static final int DISK_CHANGE_PLAN = 0x064a;

    static final int REPAIR_STATUS = 0x0619;
    static final int REPAIRS_ARE = 0x061a;
    static final int REPAIR_STARTED = 0x061b;
    static final int OBJECT_REPAIRED = 0x061e;
    static final int LOST_OBJECTS_ARE = 0x061d;

    static final int GC_STATUS = 0x062a;

    static final int SCRUBS_ARE = 0x0639;

    static final int GROUP_CHANGED = 0x0661;

    static final int DRAIN_PLAN = 0x0671;
    static final int DRAINS_ARE = 0x0672;
    static final int TOPOLOGY_IS = 0x0673;
    static final int STOP_CHECK = 0x0674;
    static final int REBALANCE_IS = 0x0675;

    private MessageTypes() {}
}

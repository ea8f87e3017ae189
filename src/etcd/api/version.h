/* The etcd versions that are simulated, and every behaviour in which they differ.
 *
 * Code asks for a behaviour by name and never compares version numbers.  A new version is one more
 * column below and one more release in version.c.  Commands, flags and gRPC methods state the
 * versions that have them in their own tables (.since, .removed).
 */
#ifndef API_VERSION_H
#define API_VERSION_H

/* A version is 10 * major + minor. */
enum {
	ETCD_3_4 = 34,
	ETCD_3_5,
	ETCD_3_6,
	ETCD_3_7,
	ETCD_OLDEST = ETCD_3_4,
	ETCD_NEWEST = ETCD_3_7
};
#define ETCD_VERSION_NAMES "3.4|3.5|3.6|3.7"

/* The version that a cluster runs unless the user chooses another. */
enum { ETCD_DEFAULT = ETCD_3_6 };
#define ETCD_DEFAULT_NAME "3.6"

/* The value of a behaviour is the set of versions that have it. */
#define IN(v34, v35, v36, v37) ((v34) | (v35) << 1 | (v36) << 2 | (v37) << 3)
/* clang-format off */
enum etcd_behavior {
	/* Storage                          3.4 3.5 3.6 3.7 */
	ETCD_KEEPS_COMPACTED_TOMBSTONE = IN(0,  1,  1,  1), /* the one at the compacted revision */
	ETCD_HASHES_COMPACTED_REVISION = IN(0,  1,  1,  1), /* hashkv --rev may name that revision */
	ETCD_STORES_RAFT_META          = IN(0,  1,  1,  1), /* term and confState in bucket meta */
	ETCD_INDEXES_EVERY_WRITE       = IN(0,  1,  1,  1), /* consistent index moves without a key */
	ETCD_STORAGE_VERSION           = IN(0,  0,  1,  1), /* in bucket meta, status and snapshots */
	ETCD_STORES_LEASE_CHECKPOINTS  = IN(0,  0,  1,  1), /* the remaining TTL survives a restart */
	ETCD_TRIMS_LOG_IN_MEMORY       = IN(0,  0,  1,  1), /* whatever snapshot-count is */
	ETCD_AUTO_COMPACTS_ONCE        = IN(0,  0,  1,  1), /* else it repeats a revision */
	ETCD_QUOTA_COUNTS_NESTED_TXN   = IN(0,  0,  1,  1), /* etcd pull request 22134 */
	ETCD_LONE_VOTER_SYNCS_COMMIT   = IN(1,  1,  0,  0), /* its commit index, with the entry */
	ETCD_FORCE_NEW_KEEPS_APPLIED   = IN(0,  0,  1,  1), /* else only the WAL's commit index counts */

	/* Requests */
	ETCD_LINEARIZABLE_MEMBER_LIST  = IN(0,  1,  1,  1),
	ETCD_LEARNER_SERVES_SNAPSHOT   = IN(0,  1,  1,  1),
	ETCD_PROMOTE_CHECKS_MEMBER     = IN(0,  1,  1,  1), /* an unknown id is "member not found" */
	ETCD_DEADLINE_KEEPS_CODE       = IN(0,  1,  1,  1), /* DeadlineExceeded, not Unknown */
	ETCD_ALARM_ERRORS_KEEP_CODE    = IN(0,  1,  1,  1), /* so the client retries them */
	ETCD_STUCK_LEADER_KEEPS_LEASES = IN(0,  1,  1,  1), /* etcd issue 15247 */
	ETCD_TXN_CHECKED_IN_ORDER      = IN(0,  0,  1,  1), /* else all puts before the gets */
	ETCD_ALL_CHECK_TXN_READS       = IN(0,  0,  0,  1), /* on every member: etcd issue 18667 */
	ETCD_KEYS_ONLY_FROM_INDEX      = IN(0,  0,  0,  1), /* which has no leases: etcd issue 22209 */
	ETCD_ADD_NEEDS_ONLY_QUORUM     = IN(0,  0,  1,  1), /* else member add needs all connected */
	ETCD_LEARNER_REJECTS_AT_ONCE   = IN(0,  0,  1,  1), /* FailedPrecondition, not Unavailable */
	ETCD_CLIENT_RETRIES_LEARNER    = IN(0,  1,  1,  1), /* any request, given several endpoints */
	ETCD_JOIN_NEEDS_READ           = IN(0,  1,  1,  1), /* from a peer: etcd issue 18385 */
	ETCD_LOGS_ALARMS               = IN(1,  1,  0,  0), /* when they are raised or disarmed */
	ETCD_CORRUPT_ALARM_HAS_MEMBER  = IN(0,  0,  1,  1), /* else ID 0: etcd issue 14849 */
	ETCD_ALARM_ENDS_WITH_SPACE     = IN(1,  1,  1,  0), /* as text, in a status and in etcdctl */

	/* Watches */
	ETCD_PROGRESS_NEEDS_SYNC       = IN(0,  1,  1,  1), /* etcd issue 15220 */
	ETCD_PROGRESS_NEEDS_START_REV  = IN(0,  0,  1,  1), /* none below a watcher's start revision */
	ETCD_FUTURE_WATCH_WAITS        = IN(0,  0,  1,  1), /* etcd issue 20221 */
	ETCD_CANCELS_NEGATIVE_WATCH    = IN(0,  0,  1,  1), /* --rev below 0 counts as compacted */

	/* Authentication */
	ETCD_AUTH_LEASE_KEYS           = IN(0,  1,  1,  1), /* timetolive --keys needs read access */
	ETCD_CHECKS_PERMISSION_RANGE   = IN(0,  1,  1,  1), /* a granted range must not be empty */
	ETCD_AUTH_EVERY_REQUEST        = IN(0,  0,  1,  1), /* also leases, status and maintenance */
	ETCD_AUTH_WHOLE_TXN            = IN(0,  0,  1,  1), /* also leases, prev_kv and nested ones */
	ETCD_PROMOTE_FORWARDS_LOGIN    = IN(0,  0,  1,  1), /* from a follower to the leader */
	ETCD_ROOT_ROLE_LISTS_ALL_KEYS  = IN(0,  0,  1,  1), /* else what was granted to it */
	ETCD_NOSPACE_SKIPS_AUTH        = IN(1,  1,  0,  0), /* no checks while that alarm is new */
	ETCD_AUTH_STATUS_IS_PUBLIC     = IN(0,  0,  0,  1), /* else it needs root */

	/* Transport and HTTP */
	ETCD_PEER_STREAMS_KEEP_ALIVE   = IN(0,  1,  1,  0), /* they outlast 5 s of silence: etcd pull request 23079 */
	ETCD_LOST_CONNECTION_IS_EOF    = IN(0,  1,  1,  1), /* else "transport is closing" */
	ETCD_HEALTH_HAS_REASON         = IN(0,  1,  1,  1), /* and takes ?serializable=true */
	ETCD_LIVEZ_READYZ              = IN(0,  1,  1,  1),
	ETCD_READYZ_CHECKS_LEARNER     = IN(0,  0,  1,  1),
	ETCD_ACCEPTS_GZIP              = IN(0,  1,  1,  1),
	ETCD_GRPC_REQUIRES_POST        = IN(0,  1,  1,  1),
	ETCD_IGNORES_UNUSED_TOKEN      = IN(0,  1,  1,  1), /* while authentication is disabled */
	ETCD_GATEWAY_V2                = IN(0,  1,  1,  1), /* JSON routing errors, lenient input */
	ETCD_GATEWAY_ERROR_FIELD       = IN(1,  1,  0,  0), /* "error" repeats "message" */

	/* etcdctl and etcdutl */
	ETCDCTL_JSON_TAGS              = IN(0,  1,  1,  1), /* names from struct tags; --hex members */
	ETCDCTL_ALARM_HAS_HEADER       = IN(0,  1,  1,  1),
	ETCDCTL_HEALTH_CHECKS_ALARMS   = IN(0,  1,  1,  1),
	ETCDCTL_HEALTHY_ON_STDOUT      = IN(0,  1,  1,  1),
	ETCDCTL_LOCK_PASSES_STATUS     = IN(0,  1,  1,  1), /* exits as its command did */
	ETCDCTL_LOCK_CHECKS_SESSION    = IN(0,  1,  1,  1), /* a waiter whose key is gone fails */
	ETCDCTL_RESTORES_TO_EMPTY_DIR  = IN(0,  1,  1,  1),
	ETCDCTL_OFFLINE_DEPRECATED     = IN(0,  1,  0,  0), /* snapshot status, restore: use etcdutl */
	ETCDCTL_DEL_RANGE_NOTICE       = IN(0,  1,  0,  0), /* announces the delay of 3.6 */
	ETCDCTL_DEL_RANGE_WAITS        = IN(0,  0,  1,  1),
	ETCDCTL_FIELDS_HEX_IDS         = IN(0,  0,  1,  1), /* -w fields obeys --hex */
	ETCDCTL_FIELDS_OMIT_REVISION_0 = IN(0,  0,  1,  1),
	ETCDCTL_HEX_SPELLS_CLIENT_URLS = IN(0,  0,  1,  1), /* else "clientURLS" */
	ETCDCTL_HEX_KEEPS_JSON_FORM    = IN(0,  0,  0,  1), /* only IDs change, in all member commands */
	ETCDCTL_UNICODE_TABLES         = IN(0,  0,  0,  1), /* whose cells are not wrapped */
	ETCDCTL_WATCH_CANCEL_REASON    = IN(0,  0,  0,  1), /* in JSON, where no events are null */
	ETCDCTL_STATUS_REPEATS_TERM    = IN(1,  1,  1,  0), /* in -w fields, after the header */
	ETCDCTL_STATUS_HAS_QUOTA       = IN(0,  0,  1,  1), /* also size in use and downgrade */
	ETCDCTL_HASH_HAS_REVISION      = IN(0,  0,  1,  1),
	ETCDCTL_DEFRAG_HAS_DURATION    = IN(0,  0,  1,  1),
	ETCDCTL_ADD_NAMES_LEARNER      = IN(0,  0,  1,  1),
	ETCDCTL_API_VARIABLE_UNKNOWN   = IN(0,  0,  1,  1), /* ETCDCTL_API causes a warning */
	ETCDCTL_SAVE_NAMES_ARGUMENT    = IN(0,  0,  1,  1), /* in its usage error */
	ETCDUTL_EXISTS                 = IN(0,  1,  1,  1), /* else the name stands for etcdctl */
	ETCDUTL_DEFRAG_CHECKS_FILE     = IN(0,  0,  1,  1), /* else it panics */
	ETCDUTL_DEFAULT_DATA_DIR       = IN(0,  0,  1,  1), /* else restore requires --data-dir */
	ETCDUTL_COUNTS_LIVE_KEYS       = IN(0,  0,  1,  1), /* else snapshot status counts rows */
};
/* clang-format on */
#undef IN

/* Returns the simulated version nearest to any version, such as one read from a file. */
static inline unsigned etcd_nearest_version(unsigned version)
{
	return version < ETCD_OLDEST ? ETCD_OLDEST : version > ETCD_NEWEST ? ETCD_NEWEST : version;
}

static inline bool etcd_has(unsigned version, enum etcd_behavior behavior)
{
	return (unsigned)behavior >> (etcd_nearest_version(version) - ETCD_OLDEST) & 1;
}

/* The release whose behaviour was recorded for a version. */
struct etcd_release {
	const char *name;	 /* "3.6" */
	const char *server;	 /* "3.6.14" */
	const char *cluster;	 /* "3.6.0": the cluster and storage version */
	unsigned snapshot_count; /* default of --snapshot-count */
};

/* Returns the static release of the nearest simulated version. */
const struct etcd_release *etcd_release(unsigned version);
/* Returns the version with a name such as "3.6", or 0 if it is not simulated. */
unsigned etcd_version_named(const char *name);

#endif

#include "explain/topic.h"

#define OPERATIONS_GUIDE "https://etcd.io/docs/v3.5/op-guide/"
#define COMPARE_WITH_BACKUP "etcdscope open DATA_DIR1 DATA_DIR2 DATA_DIR3 BACKUP compare"

const char *const topic_rules[] = {
    "Keep every data directory and backup, and save under new names: etcdctl overwrites an "
    "existing snapshot file without a warning.",
    "Run `etcdscope open PATH... compare` on all of them before you replace or restore a member. "
    "etcdscope-open(1) explains the result.",
    "Restore with a new --initial-cluster-token, or old members can overwrite the restored data. "
    "Add --bump-revision and --mark-compacted if `snapshot restore --help` lists them, or "
    "watches can miss changes.",
    NULL};

static const struct topic_text topics[TOPIC_COUNT] = {
    [TOPIC_RECLAIM] =
	{.name = "reclaim-space",
	 .situation = "A member's database is at or near its quota.",
	 .risk = "Compaction deletes old values and deleted keys from every member's database. A "
		 "snapshot from before it keeps them.",
	 .limits =
	     "Compaction needs a quorum, and frees no space that live keys use. A member serves no "
	     "requests while it is defragmented, and needs disk space for a copy of its database: "
	     "before 3.5.17, a full disk crashes it. Both operations can outlast etcdctl's "
	     "--command-timeout of 5 s. The NOSPACE alarm stays until it is disarmed.",
	 .commands = {"etcdctl --endpoints=A,B,C endpoint status -w table  # DB SIZE",
		      "etcdscope open DATA_DIR show numbers  # what fills it", "df -h DATA_DIR"},
	 .docs = "The last example of \"Space quota\" has the procedure, for one member. The "
		 "examples before it fill the database:",
	 .url = OPERATIONS_GUIDE "maintenance/"},
    [TOPIC_REPLACE] =
	{.name = "replace-member",
	 .situation = "A member has lost its data or its place in the cluster.",
	 .risk = "Replacing a member loses the writes that only it has. The running members may "
		 "have older data, so `compare` them first.",
	 .limits =
	     "The other members must be a majority with a leader. One of two is not a majority. "
	     "Without a majority, or for a single member, see `etcdscope why rescue-data`. A "
	     "member that systemd or the kubelet restarts without its data may form a new, empty "
	     "cluster. The new member needs an empty data directory: on the old one, it exits as "
	     "\"permanently removed\". Its --wal-dir is part of its data.",
	 .commands = {"etcdctl --endpoints=A,B,C endpoint status -w table", CHECK_COMPARE},
	 .docs = "\"Replace member\" has all the steps. Avoid the \"Purge\" procedure before it:",
	 .url = OPERATIONS_GUIDE "data_corruption/"},
    [TOPIC_RECONCILE] =
	{.name = "reconcile-members",
	 .situation = "The members have diverged: their data differs.",
	 .risk = "Each member may have writes that the others lack. A repair keeps one member's "
		 "data, and the majority's may be the older.",
	 .limits = "Merging can bring deleted keys back. Clients that keep writing add to the "
		   "differences, and a resumed watch may miss changes. A new member copies the "
		   "leader's database or replays its log, so its hash may differ again. A CORRUPT "
		   "alarm stays until it is disarmed.",
	 .commands = {"etcdctl --endpoints=A,B,C endpoint hashkv", CHECK_COMPARE,
		      "etcdscope open DATA_DIR1 DATA_DIR2 diff"},
	 .docs = "\"Restoring a corrupted member\" has the procedures. They assume that the leader "
		 "has the right data. Avoid the \"Purge\" procedure: the member can fail to start, "
		 "or serve with keys missing.",
	 .url = OPERATIONS_GUIDE "data_corruption/"},
    [TOPIC_RESCUE] =
	{.name = "rescue-data",
	 .situation = "A majority of the members is permanently lost.",
	 .risk = "A restore or --force-new-cluster keeps one copy of the data, and loses the "
		 "writes that only other members or backups have.",
	 .limits =
	     "Neither is needed if a majority can return with its data. A survivor may be older "
	     "than a backup, and its member/snap/db may lack writes that are in its WAL. `compare` "
	     "and `diff` show those only after `replay` on that member, and cannot show what a "
	     "damaged file has lost. Before a restore, read `etcdscope why restore-snapshot`.",
	 .commands = {"etcdscope open DATA_DIR verify  # and each backup", COMPARE_WITH_BACKUP,
		      "etcdscope open DATA_DIR BACKUP diff"},
	 .docs = "etcdscope-open(1) shows how to save damaged files as a snapshot. \"Restoring a "
		 "cluster\" has the procedure for an intact snapshot:",
	 .url = OPERATIONS_GUIDE "recovery/"},
    [TOPIC_RESTORE] = {.name = "restore-snapshot",
		       .situation = "A restore creates a new cluster from a backup.",
		       .risk = "The new cluster lacks all writes after the backup. Old members "
			       "that still run, or are restarted, can keep serving clients.",
		       .limits = "A restore without the full --initial-cluster makes a cluster of "
				 "one member, on each machine. "
				 "The raised revision must exceed any that a client has seen, so a "
				 "second restore needs a larger bump. Without a bump, each client "
				 "that watches needs a restart. etcd's user must own the new "
				 "directory, and the old --wal-dir must not be used with it.",
		       .commands = {"etcdscope open BACKUP verify", COMPARE_WITH_BACKUP,
				    "etcdscope open BACKUP DATA_DIR diff  # what a restore loses"},
		       .docs = "\"Restoring a cluster\" has the procedure (3.4: use etcdctl). Its "
			       "examples lack the bump, or have no token or a fixed one:",
		       .url = OPERATIONS_GUIDE "recovery/"},
    [TOPIC_REPAIR] =
	{.name = "repair-object",
	 .situation = "Kubernetes cannot decode an object that is stored in etcd.",
	 .risk = "If the object is deleted, Kubernetes also deletes the objects that it owns, such "
		 "as a Deployment's Pods.",
	 .limits =
	     "After a compaction, a good version is only in the WAL or a backup. An encrypted "
	     "value is checked only if `open` is given --encryption-provider-config=FILE.",
	 .commands = {"etcdscope open DATA_DIR verify --all-objects  # names the key",
		      "etcdscope open DATA_DIR history KEY --patch"},
	 .docs = "Kubernetes documents no repair; etcdscope-open(1) has an example that puts an "
		 "earlier version back. \"Force deletion\" covers deleting the object, since "
		 "Kubernetes 1.32:",
	 .url = "https://kubernetes.io/docs/reference/using-api/api-concepts/"},
    [TOPIC_COPY] =
	{.name = "copy-keys",
	 .situation = "Nobody can log in as root, but the files still have the keys.",
	 .risk =
	     "A copy of the keys has no users, roles, leases, keys with a lease, history or "
	     "later writes. It omits Kubernetes objects; with -o yaml they return as manifests, "
	     "without their UIDs, owners and status.",
	 .limits = "A restore does not help, because a snapshot has the same users and passwords.",
	 .commands = {"etcdscope open DATA_DIR user list", CHECK_COMPARE},
	 .docs = "`etcdscope open DATA_DIR undelete '' --prefix --rev=end --out=FILE` writes a "
		 "script that puts the keys into another cluster; see etcdscope-open(1). etcd's "
		 "documentation has no procedure for this."},
};

const struct topic_text *topic_text(enum topic topic)
{
	return &topics[topic];
}

const char *topic_name(enum topic topic)
{
	return topics[topic].name;
}

enum topic topic_find(struct bytes name)
{
	for (enum topic topic = TOPIC_NONE + 1; topic < TOPIC_COUNT; topic++)
		if (bytes_is(name, topics[topic].name))
			return topic;
	return TOPIC_NONE;
}

#include "explain/procedure.h"

#include "base/wrap.h"

enum { PROCEDURE_PARTS = 3, STEP_COMMANDS = 4, STEP_INDENT = 3 };

/* A list of steps ends with one without text. */
struct step {
	const char *text;
	const char *commands[STEP_COMMANDS];
};

static const struct step reclaim[] = {
    {.text = "Check that a majority responds, and note the current revision.",
     .commands = {"etcdctl --endpoints=A,B,C endpoint status -w json"}},
    {.text = "Save a snapshot. Compaction deletes the history, which then stays only there.",
     .commands = {"etcdctl --endpoints=A snapshot save backup.db"}},
    {.text =
	 "Compact to that revision. If the error says \"has been compacted\", go to the next step.",
     .commands = {"etcdctl --endpoints=A --command-timeout=5m compact --physical REVISION"}},
    {.text = "Check that A's disk has room for a copy of the database: before 3.5.17, a full disk "
	     "crashes the member. Defragment A, which serves no requests in the meantime. Only if "
	     "the defragmentation succeeds, repeat this step for B, then C.",
     .commands = {"df -h DATA_DIR", "etcdctl --endpoints=A --command-timeout=5m defrag"}},
    {.text = "If DB SIZE is still near the quota, live keys fill the database. Either delete some "
	     "(backup.db keeps them) and start over, or restart each member with a larger "
	     "--quota-backend-bytes.",
     .commands = {"etcdctl --endpoints=A,B,C endpoint status -w table"}},
    {.text = "Disarm the alarm.", .commands = {"etcdctl --endpoints=A alarm disarm"}},
    {0},
};

/* Nothing is merged: after a compaction, a key that one member has missed looks like a key whose
 * deletion the other has missed. */
static const struct step reconcile[] = {
    {.text = "Stop the clients, also those that only watch: a resumed watch may miss changes. Save "
	     "every member to its own file, and keep all files. For a member that is down, use "
	     "`etcdscope open DATA_DIR snapshot save c.db`.",
     .commands = {"etcdctl --endpoints=A snapshot save a.db"}},
    {.text =
	 "Choose one member's data: the majority's, unless another member has newer writes that "
	 "you need. Writes that it lacks stay only in the other files. Do not merge them: a "
	 "member with a lower revision usually has old values, and keys that the others have "
	 "deleted. Only the second file of `diff` has the `added` keys. Leases, users and roles "
	 "are not compared.",
     .commands = {"etcdscope open a.db b.db c.db compare", "etcdscope open a.db c.db diff"}},
    {.text =
	 "Only if a healthy majority (here A and B) has the chosen data, remove all other "
	 "members, so that none of them can be the leader: a new member copies the leader's "
	 "data. If you get \"unhealthy cluster\", retry in 5 s. Then replace them one at a time: "
	 "`etcdscope why replace-member`.",
     .commands = {"etcdctl --endpoints=A,B endpoint status -w table",
		  "etcdctl --endpoints=A member list", "etcdctl --endpoints=A member remove ID"}},
    {.text = "Otherwise, restore the chosen file: `etcdscope why restore-snapshot`."},
    {.text = "Check that all hashes are equal; if they stay different, do step 4. Then disarm any "
	     "CORRUPT alarm, and start the clients.",
     .commands = {"etcdctl --endpoints=A,B,C endpoint hashkv",
		  "etcdctl --endpoints=A alarm disarm"}},
    {0},
};

/* The data directory itself stays: it may be a mount point, and etcd's user may be unable to create it. */
static const struct step replace[] = {
    {.text = "Check that the other members (here A and B) are a healthy majority with a leader. If "
	     "they are not, do not continue. One of two is not a majority.",
     .commands = {"etcdctl --endpoints=A,B endpoint status -w table"}},
    {.text = "Save a snapshot from one of them.",
     .commands = {"etcdctl --endpoints=A snapshot save backup.db"}},
    {.text = "Stop the faulty member so that nothing restarts it (systemd: stop the unit; kubeadm: "
	     "move etcd.yaml out of /etc/kubernetes/manifests). If it restarts, it may form a new, "
	     "empty cluster. Move its remaining data, and any --wal-dir, to a new directory on a "
	     "persistent disk, and keep it: writes that only this member has stay only there.",
     .commands = {"mkdir OLD_DIR && mv DATA_DIR/member OLD_DIR"}},
    {.text =
	 "Remove the member if it is listed, and add it again. If you get \"unhealthy cluster\", "
	 "retry in 5 s. If the error persists, another member is down: start or remove it first.",
     .commands = {"etcdctl --endpoints=A member list", "etcdctl --endpoints=A member remove ID",
		  "etcdctl --endpoints=A member add NAME --peer-urls=PEER_URL"}},
    {.text = "Start the member with the settings that `member add` prints, in place of the old "
	     "settings. etcd rejects an option that is set both as a flag and as an environment "
	     "variable."},
    {.text = "If etcd has raised a CORRUPT alarm, disarm it once the member serves.",
     .commands = {"etcdctl --endpoints=A alarm disarm"}},
    {0},
};

static const struct step check_snapshot[] = {
    {.text = "Check the snapshot. If it is damaged, do not continue.",
     .commands = {"etcdscope open SNAPSHOT verify"}},
    {0},
};

static const struct step stop_all[] = {
    {.text =
	 "Stop all members so that nothing restarts them (systemd: stop the unit; kubeadm: move "
	 "etcd.yaml out of /etc/kubernetes/manifests), and keep their data directories."},
    {0},
};

/* No step deletes a candidate, and where the files cannot tell which is newer, the user chooses. */
static const struct step rescue[] = {
    {.text =
	 "Check each directory, and choose the one with the highest commit or applied index, not "
	 "the largest file or one from before a restore. "
	 "If that directory is corrupt, compare it with the others. "
	 "If etcd runs with --wal-dir, pass that flag to every `etcdscope open`. "
	 "Writes that only the other directories have stay only there. "
	 "Of your backups, use only the latest that is not damaged.",
     .commands = {"etcdscope open DATA_DIR status", "etcdscope open DATA_DIR verify",
		  "etcdscope open BACKUP verify"}},
    {.text =
	 "Write the chosen directory's data to a snapshot, and read any warning about lost data.",
     .commands = {"etcdscope open DATA_DIR snapshot save rescued.db"}},
    {.text = "If a warning says that keys may be missing and you have a backup, add the WAL to the "
	     "backup instead. If that fails, follow the error's advice, or repeat step 3.",
     .commands = {"mv rescued.db incomplete.db",
		  "etcdscope open BACKUP --wal-dir=DATA_DIR snapshot save rescued.db"}},
    /* After the committed entries, and before `replay`: a later leader may have replaced the rest. */
    {.text =
	 "If you have a backup, choose it if its REVISION is higher, or equal with a higher "
	 "APPLIED. But the numbers cannot tell which is newer if the stores do not \"agree\", "
	 "the last save has warned of \"new revisions\", or the backup is from before a "
	 "restore. Then choose with `diff`, and with each file's `status` for users and leases.",
     .commands = {"etcdscope open rescued.db BACKUP compare"}},
    {.text = "If a warning has named `replay INDEX`, the last acknowledged writes may be missing. "
	     "To include them, save again, with the same arguments of `open` as before. "
	     "If you chose the backup, keep it unless `diff` now shows writes that you need, and "
	     "none that only the backup has: a later leader may have discarded these entries.",
     .commands = {"mv rescued.db partial.db",
		  "printf 'replay INDEX\\nsnapshot save rescued.db\\n' | \\",
		  "  etcdscope open DATA_DIR"}},
    {0},
};

static const struct step restore[] = {
    {.text =
	 "Writes that the snapshot lacks stay only in the old directories; `etcdscope open "
	 "SNAPSHOT DATA_DIR diff` lists the differences, unless the database is lost. "
	 "Restore the snapshot into a new "
	 "directory (3.4: use etcdctl). The last two flags must raise the revision above any that "
	 "a client has seen, or its watch misses changes without an error: if the cluster has "
	 "been restored before, double the number that was used last. Before 3.4.27 and "
	 "3.5.10, omit both flags; once the new member runs, restart each client that watches.",
     .commands = {"etcdutl snapshot restore SNAPSHOT --data-dir=NEW_DIR --name=NAME \\",
		  "  --initial-cluster=NAME=PEER_URL \\",
		  "  --initial-advertise-peer-urls=PEER_URL \\",
		  "  --bump-revision=1000000000 --mark-compacted"}},
    {.text = "Make etcd's user the owner of the new directory, and start one member on it, without "
	     "the old --wal-dir.",
     .commands = {"chown -R USER NEW_DIR"}},
    {.text =
	 "Add the other members one at a time with `member add`. Start each one with new, empty "
	 "directories and the settings that the command prints. Writes block until the second "
	 "member runs. If you get \"unhealthy cluster\", retry in 5 s."},
    {0},
};

static const struct step repair[] = {
    {.text = "Save a snapshot, and keep it.",
     .commands = {"etcdctl --endpoints=A snapshot save backup.db"}},
    {.text =
	 "Find the key that cannot be decoded. Stop if there is no such key. An encrypted value "
	 "is checked only if you add --encryption-provider-config=FILE.",
     .commands = {"etcdscope open backup.db verify --all-objects"}},
    {.text = "List the key's versions, and note the revision of the last good one.",
     .commands = {"etcdscope open backup.db history KEY --patch"}},
    {.text = "Write that version over the corrupt one, which stays in backup.db. If only an older "
	     "backup has a good version, "
	     "use `etcdscope open backup.db OLD diff backup.db OLD KEY --script`.",
     .commands = {"etcdscope open backup.db diff end REVISION KEY --script >repair.sh",
		  "sh repair.sh --endpoints=A"}},
    {.text = "Only if no good version is left, delete the key, and create the object again. "
	     "Kubernetes then deletes the objects that it owns, such as a Deployment's Pods; they "
	     "stay only in backup.db.",
     .commands = {"etcdctl --endpoints=A del KEY"}},
    {0},
};

static const struct step copy[] = {
    {.text =
	 "Stop the clients. Write a script that puts all keys of a member with the newest data. "
	 "It has no users, roles, leases or history, and names the keys that it leaves out because "
	 "they had a lease.",
     .commands = {"etcdscope open DATA_DIR undelete '' --prefix --rev=end --out=keys.sh"}},
    {.text = "Start a new cluster with new data directories, and keep the old ones. Run the script "
	     "against it. Then create the users again.",
     .commands = {"sh keys.sh --endpoints=NEW_URL"}},
    {0},
};

static const struct {
	const char *name, *heading;
	const struct step *parts[PROCEDURE_PARTS];
} procedures[PROCEDURE_COUNT] = {
    [PROCEDURE_RECLAIM] = {"reclaim-space", "To reclaim space", {reclaim}},
    [PROCEDURE_REPLACE] = {"replace-member", "To replace a member", {replace}},
    [PROCEDURE_RECONCILE] = {"reconcile-members", "To repair diverged members", {reconcile}},
    [PROCEDURE_RESCUE] = {"rescue-data",
			  "Only if no majority can be brought back, rescue the data",
			  {stop_all, rescue, restore}},
    [PROCEDURE_RESTORE] = {"restore-snapshot",
			   "To restore a snapshot, which loses all later writes",
			   {check_snapshot, stop_all, restore}},
    [PROCEDURE_REPAIR] = {"repair-object", "To repair a corrupt Kubernetes object", {repair}},
    [PROCEDURE_COPY] = {"copy-keys", "To copy the keys to a new cluster", {copy}},
};

const char *procedure_name(enum procedure procedure)
{
	return procedures[procedure].name;
}

enum procedure procedure_find(struct bytes name)
{
	for (enum procedure p = PROCEDURE_NONE + 1; p < PROCEDURE_COUNT; p++)
		if (bytes_is(name, procedures[p].name))
			return p;
	return PROCEDURE_NONE;
}

static void print_step(struct buf *out, int number, const struct step *step)
{
	buf_printf(out, "%d. ", number);
	say_wrapped(out, step->text, STEP_INDENT);
	for (size_t i = 0; i < STEP_COMMANDS && step->commands[i]; i++)
		buf_printf(out, "%*s%s\n", STEP_INDENT + 2, "", step->commands[i]);
}

void procedure_print(struct buf *out, enum procedure procedure)
{
	const struct step *const *parts = procedures[procedure].parts;
	int number = 0;

	buf_printf(out, "%s:\n", procedures[procedure].heading);
	for (size_t i = 0; i < PROCEDURE_PARTS && parts[i]; i++)
		for (const struct step *step = parts[i]; step->text; step++)
			print_step(out, ++number, step);
}

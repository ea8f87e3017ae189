#include "shell/explain/procedure.h"

#include "shell/explain/say.h"

enum { STEP_COMMANDS = 3, STEP_INDENT = 7 };

/* A list of steps ends with one without text. */
struct step {
	const char *text;
	const char *commands[STEP_COMMANDS];
};

static const struct step reclaim[] = {
    {.text = "Check that a majority responds, and note the current revision.",
     .commands = {"etcdctl --endpoints=A,B,C endpoint status -w json"}},
    {.text = "Save a snapshot, because compaction deletes history.",
     .commands = {"etcdctl --endpoints=A snapshot save backup.db"}},
    {.text =
	 "Compact to that revision. If the error says \"has been compacted\", go to the next step.",
     .commands = {"etcdctl --endpoints=A --command-timeout=5m compact --physical REVISION"}},
    {.text = "Check that A's disk has room for a copy of the database: before 3.5.17, a full disk "
	     "crashes the member. Defragment A, which serves no requests in the meantime. Only if "
	     "the defragmentation succeeds, repeat this step for B, then C.",
     .commands = {"df -h DATA_DIR", "etcdctl --endpoints=A --command-timeout=5m defrag"}},
    {.text = "If DB SIZE is still near the quota, live keys fill the database. Either delete some "
	     "and start over, or restart each member with a larger --quota-backend-bytes.",
     .commands = {"etcdctl --endpoints=A,B,C endpoint status -w table"}},
    {.text = "Disarm the alarm.", .commands = {"etcdctl --endpoints=A alarm disarm"}},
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
	     "persistent disk.",
     .commands = {"mkdir OLD_DIR && mv DATA_DIR/member OLD_DIR"}},
    {.text =
	 "Remove the member if it is listed, and add it again. If you get \"unhealthy cluster\", "
	 "retry in 5 s. If the error persists, another member is down: start or remove it first.",
     .commands = {"etcdctl --endpoints=A member list", "etcdctl --endpoints=A member remove ID",
		  "etcdctl --endpoints=A member add NAME --peer-urls=PEER_URL"}},
    {.text = "Start the member with the settings that `member add` prints, in place of the old "
	     "settings. etcd rejects an option that is set both as a flag and as an environment "
	     "variable."},
    {0},
};

static const struct step rescue[] = {
    {.text = "Stop all members so that nothing restarts them (kubeadm: move etcd.yaml out of "
	     "/etc/kubernetes/manifests), and keep their data directories. Check each directory, "
	     "and choose the one with the highest commit or applied index, not the largest file. "
	     "If that directory is corrupt, compare it with the others and with a backup. If etcd "
	     "runs with --wal-dir, pass that flag to every `etcdscope open`.",
     .commands = {"etcdscope open DATA_DIR status", "etcdscope open DATA_DIR verify"}},
    {.text =
	 "Write the chosen directory's data to a snapshot, and read any warning about lost data.",
     .commands = {"etcdscope open DATA_DIR snapshot save rescued.db"}},
    {.text = "If a warning names `replay INDEX`, the last acknowledged writes may be missing. Run "
	     "these commands to include them.",
     .commands = {"mv rescued.db partial.db",
		  "printf 'replay INDEX\\nsnapshot save rescued.db\\n' | \\",
		  "  etcdscope open DATA_DIR"}},
    {.text = "Restore into a new directory (3.4: use etcdctl). For Kubernetes, add "
	     "--bump-revision=1000000000 --mark-compacted (since 3.4.28 and 3.5.10).",
     .commands = {"etcdutl snapshot restore rescued.db --data-dir=NEW_DIR --name=NAME \\",
		  "  --initial-cluster=NAME=PEER_URL \\",
		  "  --initial-advertise-peer-urls=PEER_URL"}},
    {.text = "Make etcd's user the owner of the new directory, and start one member on it, without "
	     "the old --wal-dir.",
     .commands = {"chown -R USER NEW_DIR"}},
    {.text = "Add the other members one at a time with `member add`. Start each one with empty "
	     "directories and the settings that the command prints. Writes block until the second "
	     "member runs."},
    {0},
};

static const struct step remove_object[] = {
    {.text = "Save a snapshot, and keep it.",
     .commands = {"etcdctl --endpoints=A snapshot save backup.db"}},
    {.text = "Find the key that cannot be decoded. Stop if there is no such key, or if its value "
	     "is encrypted.",
     .commands = {"etcdscope open backup.db kubectl get KIND -A"}},
    {.text = "Delete that key, and create the object again. Kubernetes may delete the objects that "
	     "the deleted object owns.",
     .commands = {"etcdctl --endpoints=A del KEY"}},
    {0},
};

static void print_steps(struct buf *out, const char *heading, const struct step *steps)
{
	buf_printf(out, "  %s:\n", heading);
	for (size_t i = 0; steps[i].text; i++) {
		buf_printf(out, "%*zu. ", STEP_INDENT - 2, i + 1);
		say_wrapped(out, steps[i].text, STEP_INDENT);
		for (size_t k = 0; k < STEP_COMMANDS && steps[i].commands[k]; k++)
			buf_printf(out, "%*s%s\n", STEP_INDENT + 2, "", steps[i].commands[k]);
	}
}

void procedure_print(struct buf *out, enum procedure procedure)
{
	if (procedure == PROCEDURE_RECLAIM)
		print_steps(out, "To reclaim space", reclaim);
	if (procedure == PROCEDURE_REMOVE)
		print_steps(out, "To remove a corrupt object", remove_object);
	if (procedure == PROCEDURE_REPLACE)
		print_steps(out, "To replace a member", replace);
	if (procedure == PROCEDURE_REPLACE || procedure == PROCEDURE_RESCUE)
		print_steps(out, "Only if no majority can be brought back, rescue the data",
			    rescue);
}

/* Errors of kine and dqlite, and of an API server with a second etcd. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "not implemented by kine",
	.patterns = {"<what> is not implemented by kine",
		     "etcdserver: unsupported operations in txn request"},
	.cause = "The endpoint is kine, which serves only the part of etcd's API that Kubernetes "
		 "uses. It has no plain delete, no sorted or serializable reads, and no locks.",
	.commands = {"etcdctl member list  # kine lists one member, named kine"},
	.fix = "Change Kubernetes objects with kubectl. Give other applications a real etcd.",
	.avoid = "Writing with a plain put: kine can print OK and store nothing.",
	.demos = {34},
    },
    {
	.title = "not supported by kine",
	.patterns = {"desc = lease <operation> is not supported", "desc = alarm is not supported",
		     "desc = snapshot is not supported", "desc = defragment is not supported",
		     "desc = hash kv is not supported"},
	.cause = "The endpoint is kine. It keeps its data in an SQL database, and has no stored "
		 "leases, alarms or etcd database file.",
	.commands = {"etcdctl member list  # kine lists one member, named kine"},
	.fix = "Back up and maintain the SQL database with its own tools.",
	.demos = {34},
    },
    {
	.title = "etcd-override-0 failed",
	.patterns = {"etcd-override-<number> failed"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "kube-apiserver's health check failed for an etcd in --etcd-servers-overrides, "
		 "usually the etcd for Events. Other resources are served if their own etcd works.",
	.commands = {CHECK_HEALTH "  # the endpoints in --etcd-servers-overrides"},
	.fix = "Bring that etcd back.",
	.avoid = "Restarting kube-apiserver: it does not start while that etcd is down.",
	.demos = {33},
    },
    {
	.title = "kube-apiserver cannot set up an API group",
	.patterns = {"problem initializing API group <name>: context deadline exceeded"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "kube-apiserver could not connect to the etcd for one of this group's resources, "
		 "and exits.",
	.commands = {CHECK_HEALTH},
	.fix = "Check the endpoints in --etcd-servers-overrides, if any, then those in "
	       "--etcd-servers.",
	.demos = {33},
    },
    {
	.patterns = {"panic: runtime error: index out of range [0] with length 0"},
	.is_universal = true,
	.cause = "This is a bug in the Go program. The stack trace shows where it occurred. One "
		 "known case: kube-apiserver 1.34 panics in storage/etcd3/compact.go after its "
		 "etcd was emptied (Kubernetes issue 139252).",
	.fix = "In that case, start kube-apiserver again, and find out why etcd was empty. "
	       "Otherwise report the trace to the program's authors.",
	.demos = {33},
    },
    {
	.title = "the SQL datastore is overloaded",
	.patterns = {"Slow SQL (started", "error in txn: <text>context {canceled|deadline}",
		     "error while range on /<key>context {canceled|deadline}",
		     "{compact failed|failed to compact|error in txn|error while range|(try: "
		     "|Error from server|metav1.Status|etcd-client}<text>database is locked"},
	.cause = "The datastore is an SQL database behind kine or k8s-dqlite, not etcd. Its "
		 "queries are slow, blocked or abandoned.",
	.fix = "Check its disk latency and size, and whether compaction still succeeds.",
	.demos = {34},
    },
    {
	.title = "the SQLite database is corrupt",
	.patterns = {"database disk image is malformed"},
	.is_universal = true,
	.cause = "SQLite found a corrupt file. etcd does not use SQLite; kine, the default "
		 "datastore of k3s, does.",
	.fix = "Stop the server and copy the database with its -wal file. Use SQLite's tools or a "
	       "backup. etcd's tools cannot read this file.",
    },
    {
	.title = "kine is not running",
	.patterns = {"kine.sock<text>{connection refused|no such file or directory}"},
	.rank = RANK_ROOT_CAUSE,
	.cause =
	    "kube-apiserver's datastore is kine or k8s-dqlite, and nothing listens on its socket.",
	.fix = "That is normal briefly at start-up. If it lasts, read the log of k3s, k0s or "
	       "snap.microk8s.daemon-k8s-dqlite.",
    },
    {
	.title = "dqlite is not available",
	.patterns = {"no available dqlite leader server found", "raft_start(): "},
	.rank = RANK_WRAPPER,
	.cause = "The datastore is dqlite, not etcd. It has no leader, or this node cannot load "
		 "its Raft files.",
	.fix = "For a missing leader, start a majority of the nodes. Copy the database directory "
	       "before following the product's recovery guide.",
    },
};

const struct error_table errors_topologies = {rows, sizeof rows / sizeof *rows};

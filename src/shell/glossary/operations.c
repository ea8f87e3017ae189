/* Glossary: Internals and operations. */
#include "shell/glossary/sections.h"

static const struct word words[] = {
    {.names = {"proposal", "MsgProp", "propose", "forward"},
     .brief = "a write submitted to Raft",
     .meaning =
	 "A proposal is a write submitted to Raft. A follower forwards proposals to the leader in "
	 "a MsgProp message. A proposal can be lost at any time before it is committed.",
     .demo = 18},
    {.names = {"ReadIndex", "read index", "MsgReadIndex", "MsgReadIndexResp"},
     .brief = "the protocol for linearizable reads",
     .meaning =
	 "ReadIndex is the protocol for linearizable reads. The leader notes its commit index, and "
	 "confirms with a quorum that it is still the leader. The member that is serving the read "
	 "waits until it has applied the log up to that index, and then responds.",
     .demo = 7},
    {.names = {"check-quorum", "split brain", "CheckQuorum"},
     .brief = "makes an isolated leader step down",
     .meaning = "With check-quorum, a leader steps down when it has lost contact with a quorum for "
		"an election timeout. Two members may briefly both act as leader, but only the one "
		"with a quorum can commit.",
     .demo = 20},
    {.names = {"split vote"},
     .brief = "an election in which no candidate gets a quorum",
     .meaning =
	 "In a split vote, several candidates divide the votes of a term, and none gets a quorum. "
	 "The term has no leader. Election timeouts are random, so one member usually starts the "
	 "next election first and wins it. To cause a split vote in a new cluster of three, type "
	 "`kill S1`, `net --delay=50ms`, `timeout S2`, `timeout S3` and `wait 0.5`."},
    {.names = {"MsgTimeoutNow", "MsgTransferLeader", "leadership transfer"},
     .brief = "transfers leadership",
     .meaning = "To transfer leadership, the leader brings a follower up to date and sends it a "
		"MsgTimeoutNow message. The follower then starts an election immediately."},
    {.names = {"match index", "match", "next index", "probe", "replicate", "nextIndex",
	       "matchIndex"},
     .brief = "the last entry known to be replicated to a follower",
     .meaning = "The leader keeps two indexes for each follower. The match index identifies the "
		"last entry known to be replicated to the follower. The next index identifies the "
		"next entry to send. The leader first probes the follower to find the last entry "
		"that their logs share. The leader then sends entries continuously.",
     .demo = 11},
    {.names = {"diverge", "divergence", "truncate", "overwritten", "inconsistency", "conflicting"},
     .brief = "(of logs) to have different entries at the same index",
     .meaning = "Two logs diverge when they hold different entries at the same index. This happens "
		"when a deposed leader has uncommitted entries, which the new leader then "
		"overwrites. The members' stores diverge only as a result of a bug or corruption.",
     .demo = 8},
    {.names = {"ConfChange", "membership", "conf change"},
     .brief = "a log entry that changes the membership",
     .meaning = "A ConfChange is a log entry that adds, removes, updates or promotes a member. "
		"etcd allows one pending ConfChange at a time.",
     .demo = 12},
    {.names = {"hard state", "HardState", "votedFor"},
     .brief = "a member's term, vote and commit index, stored in the WAL",
     .meaning = "The hard state is a member's term, vote and commit index. The hard state is "
		"stored in the WAL, so that a member remembers its vote after a restart and cannot "
		"vote twice in a term.",
     .demo = 30},
    {.names = {"consistent index", "consistent_index"},
     .brief = "the index of the last entry applied to the database file",
     .meaning = "The consistent index is the index of the last entry whose result is in the "
		"database file. When a member replays its WAL, it skips the entries up to this "
		"index, so that no entry is applied twice.",
     .demo = 30},
    {.names = {"data directory", "data-dir"},
     .brief = "a member's files",
     .meaning =
	 "A data directory holds a member's WAL in member/wal and its database in member/snap/db.",
     .demo = 22},
    {.names = {"crash", "power failure", "power cut", "power loss", "power"},
     .brief = "an abrupt stop of a member, without a clean shutdown",
     .meaning =
	 "A member that crashes loses everything that it held in memory. In a power failure, the "
	 "member can also lose data that it wrote but did not fsync. Acknowledged writes survive, "
	 "because they were fsynced to the WAL, which the member replays when it restarts. To "
	 "simulate a power failure, run `kill S1 --power --at=fsync` and then a put.",
     .demo = 30},
    {.names = {"restore", "disaster recovery", "bump", "recovery"},
     .brief = "creates a cluster from a snapshot",
     .meaning =
	 "`etcdutl snapshot restore` creates the data directories of a new cluster from a "
	 "backup. Writes made after the backup are lost. The new cluster starts at the backup's "
	 "revision, unless you raise the revision with --bump-revision and --mark-compacted (added "
	 "in etcd 3.5.10, and in late releases of 3.4). Give each restore a new "
	 "--initial-cluster-token, so that members of the old cluster cannot join the new one. To "
	 "restore an etcdscope session instead, see `help journal`.",
     .demo = 22},
    {.names = {"corruption", "corrupt", "damage", "CRC", "checksum", "torn", "hash", "hashkv"},
     .brief = "data that differs from what was written",
     .meaning = "etcd detects WAL corruption with a CRC in each record. The only corruption that "
		"etcd repairs is a torn (partly written) record at the end of the WAL. An optional "
		"corruption check compares hashes of the members' stores, and raises the CORRUPT "
		"alarm if the hashes differ."},
    {.names = {"latency", "p99", "p50", "round trip", "delay"},
     .brief = "the time that an operation takes",
     .meaning = "Write latency consists mainly of WAL fsyncs and the round trip between the leader "
		"and its followers. The leader waits only until a quorum has the entry. In the "
		"simulator, disk "
		"and network latency are zero until you set them with `disk` and `net`. "
		"p50 is the median latency, and p99 is the 99th percentile.",
     .demo = 31},
    {.names = {"partition", "link", "unreachable", "isolated"},
     .brief = "a network failure between members",
     .meaning = "A partition splits the members into groups that cannot communicate. Only a group "
		"with a quorum can commit writes.",
     .demo = 20},
    {.names = {"empty entry", "empty", "no-op"},
     .brief = "a new leader's first log entry",
     .meaning =
	 "A new leader appends an empty entry to its log. Committing that entry also commits the "
	 "entries from earlier terms. An empty entry does not create a revision.",
     .demo = 8},
    {.names = {"publish"},
     .brief = "the log entry that announces a member's name and client URLs",
     .meaning = "When a member starts, it publishes its name and client URLs in a Raft log entry. "
		"The member begins to serve clients once it has applied that entry."},
    {.names = {"batch", "backend commit"},
     .brief = "writes that are committed to the database file together",
     .meaning = "etcd commits applied writes to bbolt in batches, by default every 100 ms. A crash "
		"loses the batch that has not been committed yet, and the member applies those "
		"writes again when it replays its WAL. The simulator batches writes only if you "
		"change the backend-batch-interval setting from its default of 0.",
     .demo = 30},
    {.names = {"lag", "catch-up"},
     .brief = "how far a member or a watcher is behind",
     .meaning = "A member's lag is the number of committed entries that it has not yet applied. A "
		"watcher's lag is the number of changes that it has not yet received.",
     .demo = 11},
    {.names = {"unhealthy", "health", "unhealthy cluster", "healthy"},
     .brief = "unable to serve requests or to change membership safely",
     .meaning = "An endpoint is unhealthy if it cannot serve a linearizable read. While an alarm "
		"is active, /health also fails, and from etcd 3.5 on so does `endpoint health`. If "
		"too few members are connected, etcd rejects a membership change with the error "
		"\"unhealthy cluster\"."},
    {.names = {"availability", "fault tolerance", "tolerate"},
     .brief = "the ability to serve requests",
     .meaning = "A cluster is available while a quorum of its voters can communicate. A cluster of "
		"three or four voters tolerates the failure of one voter, and a cluster of five "
		"tolerates two failures.",
     .demo = 9},
    {.names = {"bootstrap", "ETCD_NAME", "ETCD_INITIAL_CLUSTER", "ETCD_INITIAL_CLUSTER_STATE",
	       "ETCD_INITIAL_ADVERTISE_PEER_URLS", "peer URL", "client URL", "cluster ID",
	       "member ID"},
     .brief = "the first start of a member",
     .meaning = "Bootstrapping is the first start of a member, when it has no data yet. The member "
		"must be configured with its own name and with the initial cluster (a list of all "
		"members' names and peer URLs). Set the initial cluster state to \"new\" to create "
		"a cluster, or to \"existing\" to join one. After the first start, the member ID "
		"and the cluster ID are stored in the data directory. Members connect to each "
		"other's peer URLs, and clients connect to the client URLs.",
     .demo = 12},
    {.names = {"cluster version", "storage version"},
     .brief = "the etcd version that all members support",
     .meaning = "The cluster version is normally the lowest major.minor version among the members. "
		"It determines which features are enabled. In etcd 3.6 and later, the storage "
		"version identifies the format of a member's data."},
    {.names = {"metrics", "livez", "readyz"},
     .brief = "monitoring data that a member serves over HTTP",
     .meaning = "A member serves Prometheus metrics at /metrics. The command show metrics "
		"prints those of the simulation. From etcd 3.5.16 on, /livez reports whether "
		"the member needs a restart, and /readyz reports whether the member can serve "
		"requests.",
     .demo = 31},
    {.names = {"clock skew", "skew"},
     .brief = "a clock that runs too fast or too slow",
     .meaning = "With clock skew, members' clocks run at different rates. Election timers and "
		"leases then expire too early or too late, but Raft's safety is not "
		"affected. The clock command injects clock skew."},
    {.names = {"signal", "SIGKILL", "SIGTERM", "SIGSTOP", "SIGCONT", "SIGINT"},
     .brief = "ends, pauses or resumes a process",
     .meaning = "SIGKILL ends a process immediately. SIGTERM and SIGINT (Ctrl-C) let the process "
		"shut down cleanly. During a clean shutdown, a leader transfers leadership before "
		"it exits. SIGSTOP pauses a process, and SIGCONT resumes it."},
};

const struct glossary_section glossary_operations = {
    .title = "Internals and operations",
    .words = words,
    .count = sizeof words / sizeof *words,
};

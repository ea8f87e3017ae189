/* Glossary: Raft. */
#include "shell/glossary/sections.h"

static const struct word words[] = {
    {.names = {"Raft", "consensus", "replication"},
     .brief = "the consensus algorithm that replicates the log",
     .meaning = "Raft is etcd's consensus algorithm. An elected leader orders all writes in a log "
		"and replicates the log to the other members. The cluster is available while a "
		"majority of its members can communicate.",
     .demo = 1},
    {.names = {"member", "cluster", "peer", "voter", "etcd", "etcdserver", "memberID", "voting",
	       "server"},
     .brief = "an etcd server in the cluster, such as S1, S2 or S3",
     .meaning = "etcd is a replicated key-value store, and a member is one server in an etcd "
		"cluster. Each member has its own Raft log and store. Every member that is not a "
		"learner is a voter.",
     .demo = 1},
    {.names = {"leader", "leadership"},
     .brief = "the member that orders all writes",
     .meaning = "The leader orders all writes and replicates them to the followers. If the leader "
		"fails, the other members elect a new leader.",
     .demo = 8},
    {.names = {"follower"},
     .brief = "a member that replicates the leader's log",
     .meaning =
	 "A follower replicates the leader's log and forwards writes to the leader. If a follower "
	 "hears nothing from the leader within the election timeout, it starts an election.",
     .demo = 18},
    {.names = {"log", "entry", "entries", "index", "raft log", "raft index", "append"},
     .brief = "a member's ordered list of write requests",
     .meaning = "The Raft log is a member's ordered list of write requests. Each request is an "
		"entry, and an entry's position in the log is called its index. Committed entries "
		"are identical on all members that have them. For the messages that a member's "
		"process logs, type `show logs`.",
     .demo = 1},
    {.names = {"term", "raft term", "depose", "currentTerm"},
     .brief = "a numbered period that begins with an election",
     .meaning = "A term is a numbered period that begins with an election and has at most one "
		"leader. Each log entry records the term in which it was created. A leader that "
		"learns of a higher term is deposed, which means that it becomes a follower.",
     .demo = 8},
    {.names = {"quorum", "majority"},
     .brief = "more than half of the voting members",
     .meaning = "A quorum is a majority of the voting members: 2 of 3, or 3 of 5. Commits and "
		"elections need a quorum. Any two quorums have at least one member in common, "
		"which prevents conflicting decisions.",
     .demo = 9},
    {.names = {"WAL", "write-ahead log", "write-ahead"},
     .brief = "the write-ahead log: the Raft log on disk",
     .meaning =
	 "The write-ahead log (WAL) stores a member's Raft entries, term and vote on disk. After a "
	 "restart, the member replays the committed entries that its database lacks.",
     .demo = 30},
    {.names = {"fsync", "fdatasync", "durable", "sync"},
     .brief = "flushes written data to the disk",
     .meaning = "fsync blocks until written data is durable. Until fsync returns, a power failure "
		"can lose the data.",
     .demo = 1},
    {.names = {"commit", "committed", "uncommitted", "commit index", "commitIndex"},
     .brief = "to make a log entry final once a quorum has it on disk",
     .meaning = "The leader commits an entry from its current term once a quorum has stored that "
		"entry on disk. Committing an entry also commits all earlier entries. Every later "
		"leader is guaranteed to have the committed entries.",
     .demo = 1},
    {.names = {"apply", "applied", "applied index", "state machine", "applies", "lastApplied"},
     .brief = "to execute a committed entry on the store",
     .meaning =
	 "A member applies a committed entry by executing the entry's request on the local store. "
	 "All members apply the same entries in the same order, so their stores converge.",
     .demo = 1},
    {.names = {"MsgApp", "MsgAppResp", "AppendEntries", "ack", "acknowledge", "acknowledgement"},
     .brief = "carries new entries to a follower",
     .meaning = "A MsgApp is the message in which the leader sends entries and the commit index to "
		"a follower. The follower acknowledges the entries with a MsgAppResp. The Raft "
		"paper calls this exchange AppendEntries.",
     .demo = 1},
    {.names = {"heartbeat", "MsgHeartbeat", "MsgHeartbeatResp", "tick"},
     .brief = "the leader's periodic message to followers",
     .meaning = "On every clock tick (every 100 ms by default), the leader sends a heartbeat to "
		"each follower. A heartbeat resets the follower's election timer.",
     .demo = 8},
    {.names = {"election", "election timeout", "candidate", "vote", "MsgVote", "MsgVoteResp",
	       "failover", "leader election", "elected", "RequestVote"},
     .brief = "the process by which members choose a leader",
     .meaning = "A follower that has not heard from a leader for 1 to 2 s (by default) becomes a "
		"candidate: it increments the term and requests votes. The candidate wins if a "
		"quorum votes for it. A member votes at most once per term, and only for a "
		"candidate whose log is at least as up to date as the member's own log. Of two "
		"logs, the one whose last entry has the higher term is more up to date. If those "
		"terms are equal, the longer log is.",
     .demo = 8},
    {.names = {"pre-vote", "prevote", "pre-candidate", "MsgPreVote", "MsgPreVoteResp",
	       "PreCandidate", "pre-cand"},
     .brief = "a trial election that does not change the term",
     .meaning =
	 "Before a member increments the term and starts an election, it asks the other members "
	 "whether they would vote for it. This check is called a pre-vote. With pre-vote, a member "
	 "that rejoins after a partition does not depose a healthy leader. It is the default from "
	 "etcd 3.5 on. The simulator also turns it on for 3.4, whose default is off.",
     .demo = 8},
    {.names = {"linearizable", "linearizability", "consistency"},
     .brief = "a read that never returns stale data",
     .meaning = "A linearizable read reflects every write that completed before the read began. "
		"Reads are linearizable by default. Linearizable reads use the ReadIndex protocol, "
		"so they succeed only if the leader can reach a quorum.",
     .demo = 7},
    {.names = {"serializable", "stale", "stale read", "serializably"},
     .brief = "a local read, which may be stale",
     .meaning = "A serializable read (get --consistency=s) is served from one member's store. It "
		"needs no quorum, but may return stale data. Such a read is stale if it lacks a "
		"change that some member had applied when the read was served.",
     .demo = 7},
    {.names = {"snapshot", "MsgSnap", "backup", "InstallSnapshot"},
     .brief = "a copy of the whole store",
     .meaning = "A snapshot is a copy of the whole store: a backup, or what the leader sends to a "
		"follower that needs entries which are no longer in its log. The periodic Raft "
		"snapshot, which lets a member trim its log, copies no keys.",
     .demo = 11},
    {.names = {"learner", "promote", "promotion"},
     .brief = "a non-voting member",
     .meaning =
	 "A learner receives the log but does not vote. Adding a learner does not increase the "
	 "size of the quorum. Once the learner has caught up, it can be promoted to a voter.",
     .demo = 12},
};

const struct glossary_section glossary_raft = {
    .title = "Raft",
    .words = words,
    .count = sizeof words / sizeof *words,
};

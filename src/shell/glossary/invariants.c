/* Glossary: the invariants of sim/invariants, under the names that violations print. */
#include "shell/glossary/sections.h"

static const struct word words[] = {
    {.names = {"Raft safety", "Election Safety", "Leader Append-Only", "Log Matching",
	       "Leader Completeness", "State Machine Safety", "One Vote A Term"},
     .brief = "the safety properties in the Raft paper",
     .meaning = "Election Safety: a term has at most one leader. One Vote A Term: a member votes "
		"at most once per term. Leader Append-Only: a leader never overwrites its own log. "
		"Log Matching: if two logs contain the same entry, all their earlier entries are "
		"also the same. Leader Completeness: a leader has every entry committed in earlier "
		"terms. State Machine Safety: all members apply the same entry at each index.",
     .demo = 8},
    {.names = {"disk safety", "Committed Is Durable", "Acknowledged Is Durable", "Match Is Durable",
	       "Durable Stays Durable", "Promised After Written"},
     .brief = "invariants about the durability of writes",
     .meaning = "Committed Is Durable: a committed entry is on the disks of a quorum. Acknowledged "
		"Is Durable: a write is fsynced before its client gets a response. Match Is "
		"Durable: a leader counts an entry as replicated to a follower only if the entry "
		"is on that follower's disk. Promised After Written: a member persists its term, "
		"vote and entries before it sends a message that depends on them. Durable Stays "
		"Durable: fsynced WAL records are never lost.",
     .demo = 30},
    {.names = {"monotonicity", "Terms Never Go Back", "Commit Never Goes Back",
	       "Applied Never Goes Back", "Revisions Never Go Back", "Commit Is In The Log"},
     .brief = "counters that never decrease",
     .meaning = "Terms Never Go Back: a running member's term never decreases. Commit Never Goes "
		"Back: a running member's commit index never decreases. Applied Never Goes Back: a "
		"running member's applied index never decreases. Revisions Never Go Back: a "
		"running member's revision never decreases. Commit Is In The Log: a member's "
		"commit index is at most the index of its last entry."},
    {.names = {"store safety", "Equal Stores", "Revisions Count Transactions",
	       "Strict Serializability", "Linearizable Read", "Serializable Read",
	       "Members Come To Agree"},
     .brief = "invariants about stored data and reads",
     .meaning =
	 "Equal Stores: members that have applied the same entries hold the same data. Revisions "
	 "Count Transactions: each request that changes keys increments the revision by one. "
	 "Strict Serializability: each write takes effect at most once, and all responses are "
	 "consistent with the order of the entries in the log. Linearizable Read: a read reflects "
	 "every write that completed before it began. Serializable Read: a read may be stale, but "
	 "it returns exactly the data that the store held at the revision that the read reports. "
	 "Members Come To Agree: all members reach the same applied index once the injected faults "
	 "have ended (checked only by `etcdscope sim`).",
     .demo = 7},
    {.names = {"watch guarantees", "Watches Are Ordered", "Watches Are Reliable",
	       "Watches Are Atomic", "Watches Are Resumable", "Watches Are Bookmarkable",
	       "Watches Are Filtered", "Watches Show What Happened",
	       "Watches Show The Previous Value"},
     .brief = "what a watcher can rely on",
     .meaning = "Watches Are Ordered: events arrive in revision order, and no event arrives twice. "
		"Watches Are Reliable: no event is skipped. Watches Are Atomic: all events of one "
		"revision are delivered together. Watches Are Resumable: a watch that reconnects "
		"misses no events. Watches Are Bookmarkable: a progress notification for a "
		"revision arrives only after all events up to that revision. Watches Are Filtered: "
		"only the requested events arrive. Watches Show What Happened: each event matches "
		"the change that was stored. Watches Show The Previous Value: an event's prev_kv "
		"holds the value that the key had before the event. Watches are not linearizable: "
		"an event can arrive long after its write was acknowledged.",
     .demo = 4},
    {.names = {"lease guarantees", "Leases Last Their Time", "A Key Has One Lease"},
     .brief = "what a lease's holder can rely on",
     .meaning = "Leases Last Their Time: a lease does not expire until its TTL has passed since "
		"the last grant or keep-alive. A Key Has One Lease: a key is attached only to the "
		"lease specified in the key's most recent put.",
     .demo = 6},
    {.names = {"known damage"},
     .brief = "an invariant violation due to corruption you injected",
     .meaning = "If corruption that you injected with `disk` violates an invariant, `check` labels "
		"the violation \"known damage\". It does the same for members of one cluster that "
		"were restored from different databases. Such a violation does not stop a script."},
};

const struct glossary_section glossary_invariants = {
    .title = "Invariants",
    .words = words,
    .count = sizeof words / sizeof *words,
};

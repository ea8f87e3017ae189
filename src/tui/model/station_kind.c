#include "tui/model/station_kind.h"

static const struct {
	const char *name, *meaning;
} kinds[STATION_KIND_COUNT] = {
    [AT_FORWARD] = {"forward", "Only the leader orders writes, so a follower forwards them."},
    [AT_APPEND] = {"append",
		   "The leader appends the write to its Raft log, at first only in memory."},
    [AT_FSYNC] = {"WAL fsync",
		  "The entry now survives a crash of the leader, but not the loss of its disk."},
    [AT_MSG_APP] = {"MsgApp", "A follower appends and fsyncs the entry before it acknowledges it."},
    [AT_ACK] = {"ack",
		"The leader counts the disks that hold the entry, until they form a quorum."},
    [AT_COMMIT] = {"commit", "A quorum has the entry on disk, so every later leader will have it."},
    [AT_APPLY] = {"apply", "Each member applies the committed entry to its own store."},
    [AT_REPLY] = {"reply", "The response does not wait for the other members to apply the entry."},
    [AT_WATCH] = {"watch", "Each watcher gets the event from the member that serves it."},
    [AT_READ_INDEX] = {"ReadIndex",
		       "The read must reflect at least the leader's current commit index."},
    [AT_MAJORITY] = {"majority", "The leader confirms its leadership with heartbeats to a quorum."},
    [AT_KEY_INDEX] = {"keyIndex",
		      "The key index finds each key's newest row at or below the revision."},
    [AT_BBOLT] = {"bbolt", "The value is read from the bbolt row that the key index named."},
    [AT_TIMEOUT] =
	{"timeout",
	 "An election starts when a follower's timer fires, or the leader sends MsgTimeoutNow."},
    [AT_PRE_VOTE] = {"pre-vote",
		     "A member checks that it could win before it increments the term."},
    [AT_VOTE] = {"vote",
		 "A member votes once per term, for a log at least as up to date as its own."},
    [AT_LEADER] = {"leader", "The votes of a quorum make the candidate the leader."},
    [AT_EMPTY_ENTRY] = {"empty entry",
			"The new leader appends an empty entry, to commit those of earlier terms."},
    [AT_CONFLICT] = {"conflict", "The follower has an entry that differs from the leader's."},
    [AT_TRUNCATE] = {"truncate",
		     "The follower discards its conflicting entries; they were never committed."},
    [AT_MSG_SNAP] = {"MsgSnap",
		     "The follower needs entries that are no longer in the leader's log."},
    [AT_UNSYNCED] = {"unsynced", "The watcher starts in the past, so it must catch up first."},
    [AT_REPLAY] = {"replay", "The member makes the missed events from its stored rows."},
    [AT_EXPIRY] = {"expiry",
		   "Only the leader tracks expiry. The keys remain until a revoke is applied."},
    [AT_REVOKE] = {"revoke", "The revoke goes through the Raft log, like any write."},
};

const char *station_name(enum station_kind kind)
{
	return kinds[kind].name;
}

const char *station_meaning(enum station_kind kind)
{
	return kinds[kind].meaning;
}

#include "etcd/api/bug.h"

#include <string.h>

static const struct bug_row rows[BUG_COUNT] = {
    [BUG_COMMIT_OLDER_TERM] = {.name = "commit-older-term",
			       .what = "A leader commits an entry of an older term by counting its "
				       "replicas (Raft paper, figure 8).",
			       .rule = "Leader Completeness"},
    [BUG_COMMIT_HALF] = {.name = "commit-half",
			 .what = "A leader commits an entry once half of the members (rounded "
				 "down) have it, instead of a majority.",
			 .rule = "Committed Is Durable"},
    [BUG_COMMIT_SENT] = {.name = "commit-sent",
			 .what = "A leader counts an entry as replicated when the entry is sent, "
				 "without waiting for an acknowledgement.",
			 .rule = "Committed Is Durable"},
    [BUG_VOTE_UNSYNCED] = {.name = "vote-unsynced",
			   .what = "A member grants a vote before persisting it.",
			   .rule = "Promised After Written"},
    [BUG_VOTE_SHORTER_LOG] =
	{.name = "vote-shorter-log",
	 .what = "A member grants a vote without checking that the candidate's log is up to date.",
	 .rule = "Leader Completeness"},
    [BUG_APPEND_UNCHECKED] =
	{.name = "append-unchecked",
	 .what = "A follower appends without checking the term of the previous entry.",
	 .rule = "Log Matching"},
    [BUG_APPLY_TWICE] =
	{.name = "apply-twice",
	 .what = "A restarted member loses its consistent index and applies entries again.",
	 .rule = "Applied Never Goes Back"},
    [BUG_READ_UNCONFIRMED] = {.name = "read-unconfirmed",
			      .what = "A linearizable read is served without ReadIndex.",
			      .rule = "Linearizable Read"},
    [BUG_LEASE_BY_FOLLOWER] =
	{.name = "lease-by-follower",
	 .what = "A follower acknowledges a keep-alive without forwarding it to the leader.",
	 .rule = "Leases Last Their Time"},
    [BUG_LEASE_BY_OLD_LEADER] =
	{.name = "lease-by-old-leader",
	 .what = "A deposed leader still revokes leases when its own timers for them expire.",
	 .rule = "Leases Last Their Time"},
    [BUG_LEASE_KEPT] = {.name = "lease-kept",
			.what = "A put without a lease leaves the key attached to its old lease.",
			.rule = "A Key Has One Lease"},
    [BUG_WATCH_FROM_LAST_SEEN] =
	{.name = "watch-from-last-seen",
	 .what = "A watch resumes from the last revision it received instead of the next one.",
	 .rule = "Watches Are Ordered"},
    [BUG_WATCH_TOO_EARLY] = {.name = "watch-too-early",
			     .what = "A watch from a future revision receives earlier events.",
			     .rule = "Watches Are Ordered"},
    [BUG_WATCH_AFTER_SNAPSHOT] =
	{.name = "watch-after-snapshot",
	 .what = "Watchers miss the changes contained in a snapshot from the leader.",
	 .rule = "Watches Are Reliable"},
    [BUG_COMPACT_AT_TOMBSTONE] =
	{.name = "compact-at-tombstone",
	 .what = "A compaction removes a key's tombstone but keeps the key's previous version.",
	 .rule = "Equal Stores"},
    [BUG_REVISION_AFTER_CRASH] =
	{.name = "revision-after-crash",
	 .what = "A restarted member takes its revision from the newest record left in its "
		 "database. If compaction removed newer records, the revision decreases.",
	 .rule = "Revisions Never Go Back",
	 .issue = 17780,
	 .releases = "before 3.4.32 and 3.5.14"},
    [BUG_INDEX_BEFORE_APPLY] = {.name = "index-before-apply",
				.what =
				    "The consistent index is saved before the entry is applied, so "
				    "a member that crashes in between skips the entry.",
				.rule = "Equal Stores",
				.issue = 13766,
				.releases = "3.5.0 to 3.5.2"},
    [BUG_REPLY_BEFORE_FSYNC] =
	{.name = "reply-before-fsync",
	 .what = "A single-member cluster acknowledges a write before the WAL is fsynced.",
	 .rule = "Acknowledged Is Durable",
	 .issue = 14370,
	 .releases = "before 3.4.21 and 3.5.5"},
    [BUG_STUCK_LEADER_REVOKES] =
	{.name = "stuck-leader-revokes",
	 .what = "A leader that is blocked on its disk revokes leases that clients are renewing "
		 "with the new leader. The simulated etcd 3.4 always has this bug.",
	 .rule = "Leases Last Their Time",
	 .issue = 15247,
	 .releases = "before 3.4.31 and 3.5.13"},
};

const struct bug_row *bug_row(enum bug b)
{
	return &rows[b];
}

int bug_find(const char *name)
{
	for (int i = 0; i < BUG_COUNT; i++)
		if (strcmp(rows[i].name, name) == 0)
			return i;
	return -1;
}

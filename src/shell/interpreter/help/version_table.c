/* The cells come from the tables that the simulator obeys: etcd/api/version.h, and the rows of the
 * commands and flags.  Behaviours that only change a message or an encoding have no row here. */
#include "shell/interpreter/help/version_table.h"

#include "etcd/api/version.h"
#include "shell/interpreter/table.h"

static const struct difference {
	const char *heading; /* of the section that this row begins, or NULL */
	enum etcd_behavior behavior;
	const char *text; /* at most 55 columns */
} differences[] = {
    {.heading = "MEMBERS",
     .behavior = ETCD_LINEARIZABLE_MEMBER_LIST,
     .text = "`member list` and the flag --cluster need a quorum"},
    {.behavior = ETCD_JOIN_NEEDS_READ, .text = "A new member joins late if the quorum needs it"},
    {.behavior = ETCD_ADD_NEEDS_ONLY_QUORUM,
     .text = "`member add` can succeed while a voter is disconnected"},
    {.behavior = ETCD_PEER_STREAMS_KEEP_ALIVE,
     .text = "A paused member still counts as connected after 5 s"},
    {.behavior = ETCD_LEARNER_SERVES_SNAPSHOT, .text = "A learner serves `snapshot save`"},
    {.behavior = ETCD_CLIENT_RETRIES_LEARNER,
     .text = "A write that a learner rejects goes to another endpoint"},
    {.behavior = ETCD_LEARNER_REJECTS_AT_ONCE,
     .text = "A watch on a learner is canceled, instead of waiting"},
    {.behavior = ETCD_FORCE_NEW_KEEPS_APPLIED,
     .text = "--force-new-cluster keeps every applied entry"},

    {.heading = "REQUESTS, WATCHES AND LEASES",
     .behavior = ETCD_DEADLINE_KEEPS_CODE,
     .text = "Without a leader, a put can wait for more than 7 s"},
    {.behavior = ETCD_TXN_CHECKED_IN_ORDER,
     .text = "A txn's operations are checked in order, not puts first"},
    {.behavior = ETCD_ALL_CHECK_TXN_READS,
     .text = "A txn's failing read aborts its writes on every member"},
    {.behavior = ETCD_KEYS_ONLY_FROM_INDEX, .text = "`get --keys-only` omits the keys' leases"},
    {.behavior = ETCDCTL_DEL_RANGE_WAITS,
     .text = "`del KEY END` waits for 2 s, unless it has --range"},
    {.behavior = ETCD_PROGRESS_NEEDS_SYNC,
     .text = "Only synced watchers get progress notifications"},
    {.behavior = ETCD_FUTURE_WATCH_WAITS,
     .text = "A watch from a future revision gets no earlier events"},
    {.behavior = ETCD_CANCELS_NEGATIVE_WATCH,
     .text = "A watch from a negative revision is canceled"},
    {.behavior = ETCD_STUCK_LEADER_KEEPS_LEASES,
     .text = "A leader that is blocked on its disk revokes no leases"},
    {.behavior = ETCD_STORES_LEASE_CHECKPOINTS,
     .text = "A lease checkpoint always survives a restart"},
    {.behavior = ETCDCTL_LOCK_CHECKS_SESSION,
     .text = "A waiting `lock` fails if its own key has been deleted"},
    {.behavior = ETCDCTL_LOCK_PASSES_STATUS,
     .text = "`lock` exits with the status of the command that it ran"},

    {.heading = "STORAGE",
     .behavior = ETCD_KEEPS_COMPACTED_TOMBSTONE,
     .text = "Compaction keeps a delete at the compacted revision"},
    {.behavior = ETCD_HASHES_COMPACTED_REVISION,
     .text = "`endpoint hashkv --rev` accepts the compacted revision"},
    {.behavior = ETCD_AUTO_COMPACTS_ONCE, .text = "Automatic compaction never repeats a revision"},
    {.behavior = ETCD_TRIMS_LOG_IN_MEMORY,
     .text = "The Raft log in memory is trimmed every 100 entries"},
    {.behavior = ETCD_QUOTA_COUNTS_NESTED_TXN,
     .text = "The quota also counts the puts of a nested txn"},
    {.behavior = ETCD_STORAGE_VERSION,
     .text = "Databases and snapshots record their storage version"},

    {.heading = "MONITORING",
     .behavior = ETCDCTL_HEALTH_CHECKS_ALARMS,
     .text = "`endpoint health` fails while an alarm is active"},
    {.behavior = ETCDCTL_STATUS_HAS_QUOTA,
     .text = "`endpoint status -w table` adds IN USE and QUOTA"},
    {.behavior = ETCD_CORRUPT_ALARM_HAS_MEMBER, .text = "The CORRUPT alarm names the member"},
    {.behavior = ETCD_HEALTH_HAS_REASON,
     .text = "/health gives a reason, and takes ?serializable=true"},
    {.behavior = ETCD_LIVEZ_READYZ, .text = "A member serves /livez and /readyz"},
    {.behavior = ETCD_READYZ_CHECKS_LEARNER, .text = "/readyz fails on a learner"},

    {.heading = "WITH AUTHENTICATION",
     .behavior = ETCD_AUTH_EVERY_REQUEST,
     .text = "The lease commands and `member list` need a user"},
    {.behavior = ETCD_AUTH_EVERY_REQUEST, .text = "`endpoint status` and `alarm list` need a user"},
    {.behavior = ETCD_AUTH_EVERY_REQUEST,
     .text = "`compact`, `move-leader` and `alarm disarm` need root"},
    {.behavior = ETCD_AUTH_STATUS_IS_PUBLIC, .text = "`auth status` needs no user"},
    {.behavior = ETCD_AUTH_LEASE_KEYS,
     .text = "`lease timetolive --keys` needs read access to the keys"},
    {.behavior = ETCD_AUTH_WHOLE_TXN,
     .text = "Access is checked for a txn's leases and nested txns"},
    {.behavior = ETCD_PROMOTE_FORWARDS_LOGIN,
     .text = "`member promote` also works through a follower"},
    {.behavior = ETCD_CHECKS_PERMISSION_RANGE,
     .text = "A permission for an empty range of keys is rejected"},
    {.behavior = ETCD_ROOT_ROLE_LISTS_ALL_KEYS,
     .text = "`role get root` lists one permission for all keys"},
    {.behavior = ETCD_NOSPACE_SKIPS_AUTH,
     .text = "The NOSPACE alarm disables checks of write permissions"},

    /* The commands and flags continue this section. */
    {.heading = "COMMANDS AND FLAGS", .behavior = ETCDUTL_EXISTS, .text = "etcdutl"},
};

static const char moved[] = " (later only in etcdutl)";

static void put_heading(struct buf *out, const char *heading)
{
	for (unsigned version = ETCD_OLDEST; version <= ETCD_NEWEST; version++)
		buf_printf(out, "%s ", etcd_release(version)->name);
	buf_printf(out, " %s\n", heading);
}

static void put_cell(struct buf *out, bool holds)
{
	buf_puts(out, holds ? "yes " : "no  ");
}

static void put_difference(struct buf *out, const struct difference *row)
{
	for (unsigned version = ETCD_OLDEST; version <= ETCD_NEWEST; version++)
		put_cell(out, etcd_has(version, row->behavior));
	buf_printf(out, " %s\n", row->text);
}

static void put_availability(struct buf *out, unsigned since, unsigned removed)
{
	for (unsigned version = ETCD_OLDEST; version <= ETCD_NEWEST; version++)
		put_cell(out, command_in_version(since, removed, version));
}

static bool is_in_every_version(unsigned since, unsigned removed)
{
	return since <= ETCD_OLDEST && !removed;
}

/* Appends a row for each of the flags that some version lacks. */
static void put_flags(struct buf *out, const char *command, const struct flag_row *flags, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (is_in_every_version(flags[i].since, flags[i].removed))
			continue;
		put_availability(out, flags[i].since, flags[i].removed);
		buf_printf(out, " %s --%s%s\n", command, flags[i].name,
			   flags[i].removed ? moved : "");
	}
}

static void put_command(struct buf *out, const struct command_row *row)
{
	scoped(buf) name = {0};

	if (!is_in_every_version(row->since, row->removed)) {
		put_availability(out, row->since, row->removed);
		buf_printf(out, " %s%s\n", row->name, row->removed ? moved : "");
	}
	buf_printf(&name, "%s%s", row->removed ? "etcdutl " : "", row->name);
	put_flags(out, buf_str(&name), row->flags, row->nflags);
}

void version_table_put(struct buf *out)
{
	for (size_t i = 0; i < sizeof differences / sizeof *differences; i++) {
		if (differences[i].heading) {
			buf_puts(out, i ? "\n" : "");
			put_heading(out, differences[i].heading);
		}
		put_difference(out, &differences[i]);
	}
	for (size_t i = 0; i < command_count(); i++)
		if (command_at(i)->group == GROUP_ETCDCTL)
			put_command(out, command_at(i));
	put_flags(out, "etcdctl", global_flags, global_flag_count());
}

/* Typing errors: a flag, a number, a command's arguments; and members that did not start. */
#include "shell/interpreter/help/usage.h"
#include "shell/interpreter/table.h"
#include "commands/why/why.h"
#include "commands/etcdctl/rows.h"

static void put_flag_of_other_version(struct buf *out, const struct command_row *row,
				      const struct flag_row *f)
{
	if (f->since)
		buf_printf(out, "etcdctl has --%s from 3.%u on (new --etcd=3.%u).", f->name,
			   f->since % 10, f->since % 10);
	else
		buf_printf(out, "Since 3.6, only `etcdutl %s` accepts --%s.", row->name, f->name);
}

/* Advice on a flag that the typed command of etcdctl lacks. */
static void put_flag(struct buf *out, const struct command_row *row, struct bytes name)
{
	const struct flag_row *similar = usage_similar_flag(row, name);
	bool is_exact = similar && bytes_is(name, similar->name);

	if (is_exact && (similar->since || similar->removed || row->removed))
		put_flag_of_other_version(out, row, similar);
	else if (row == &cmd_put && bytes_is(name, "ttl"))
		buf_puts(out, "A key gets its TTL from a lease: `lease grant 60` prints an ID for "
			      "`put KEY VALUE --lease=ID`.");
	else if (similar && !is_exact)
		buf_printf(out, "Did you mean --%s? `help %s` lists the flags.", similar->name,
			   row->name);
	else
		buf_printf(out, "`help %s` lists the flags.", row->name);
}

static const char *const refusals[REFUSAL_COUNT] = {
    [REFUSAL_NONE] =
	"The process exited during its start. `why` followed by the error's text looks it up.",
    [REFUSAL_CORRUPT_WAL] =
	"A WAL record is corrupt. etcd repairs only a torn last record, because any other record "
	"may have been acknowledged. If the other members are a healthy majority, replace this one "
	"with `member remove`, then `member add`.",
    [REFUSAL_BOOTSTRAPPED] =
	"The data directory is empty, but the cluster knows that this member has run before. The "
	"member has lost entries that it acknowledged. If the other members are a healthy "
	"majority, replace it with `member remove`, then "
	"`member add`. In the simulator, --initial-cluster-state=existing shows what happens if it "
	"rejoins under its old ID.",
    [REFUSAL_NO_PEER] =
	"The data directory is empty, and no peer is reachable to supply the cluster's membership.",
    [REFUSAL_UNKNOWN_TO_PEER] =
	"The data directory is empty, and the peer that it asked does not list this member.",
    [REFUSAL_LEARNER] = "In its own log this member is a learner, so removing the other members "
			"would leave no voter. Use --force-new-cluster on a voting member.",
    [REFUSAL_NOT_IN_OWN_LOG] = "This member stopped before it received the log entry that adds it. "
			       "Use --force-new-cluster on a member that has the cluster's data.",
};

/* etcdctl's usage hides required flags behind "[options]", so an example follows. */
static void put_usage(struct buf *out, const struct command_row *row)
{
	buf_printf(out, " Usage: %s", row->usage);
	if (row->example)
		buf_printf(out, ", as in `%s`.", row->example);
}

static const char *const meanings[CAUSE_KIND_COUNT] = {
    [CAUSE_BAD_NUMBER] = "A number was expected. Lease IDs are hexadecimal, without 0x; revisions "
			 "and TTLs are decimal.",
    [CAUSE_COUNT_FORMAT] = "etcdctl prints the count only with `-w fields`.",
    [CAUSE_TXN_UNFINISHED] =
	"Nothing was sent: an empty line is missing. One ends each of the three "
	"parts: the compares, the success requests and the failure requests.",
    [CAUSE_WAIT_COMPACTED] =
	"It waited with a watch on the older key. That watch had to resume at a "
	"revision that had been compacted meanwhile. Run the command again.",
    [CAUSE_LOCK_KEY_DELETED] = "Its own key was deleted while it waited for the lock.",
    [CAUSE_DATABASE_LOCKED] =
	"Nothing was defragmented: the member's process holds the lock on its database file. Stop "
	"the member first, or use `defrag` with --endpoints instead of --data-dir.",
    [CAUSE_NO_LEADER_ENDPOINT] =
	"Only the leader can hand over, and no member in --endpoints was the leader. `endpoint "
	"status --cluster` shows the leader, if there is one.",
    [CAUSE_ACTIVE_ALARM] = "From etcd 3.5, an endpoint is unhealthy while any member has an alarm. "
			   "`alarm list` shows the alarms.",
};

/* Causes whose explanation follows the statement that the command sent no request. */
static const char *const reasons_not_sent[CAUSE_KIND_COUNT] = {
    [CAUSE_BAD_MEMBER_ID] = "The argument is neither a member's name nor a hexadecimal ID. `member "
			    "list` shows the members.",
    [CAUSE_BAD_URL] =
	"A peer URL has a scheme, a host and a port, and no path, as in http://127.0.0.1:42380.",
    [CAUSE_NO_FILE] = "The path does not exist; `show files` lists the simulated files.",
    [CAUSE_CANNOT_NEST] = "Here the simulator runs only an etcdctl command that exits, such as "
			  "put, or under a lock `sleep`.",
};

static void put_not_sent(struct buf *out, const struct command_error *e)
{
	buf_puts(out, e->cause.is_under_lock
			  ? "The lock was acquired, but its command sent no request."
			  : "Nothing was sent to the cluster.");
	if (reasons_not_sent[e->cause.kind])
		buf_printf(out, " %s", reasons_not_sent[e->cause.kind]);
	else if (e->row && !command_is_own(e->row))
		put_usage(out, e->row);
}

void why_typed(struct buf *out, const struct command_error *e)
{
	if (meanings[e->cause.kind]) {
		buf_puts(out, meanings[e->cause.kind]);
	} else if (e->cause.kind == CAUSE_UNKNOWN_FLAG) {
		put_flag(out, e->row, bytes_of(e->cause.flag));
	} else if (e->cause.kind == CAUSE_REFUSED_START) {
		buf_puts(out, refusals[e->cause.refusal]);
	} else if (e->call && !reasons_not_sent[e->cause.kind]) {
		buf_puts(out, "The client reported this after its last request.");
	} else {
		put_not_sent(out, e);
	}
}

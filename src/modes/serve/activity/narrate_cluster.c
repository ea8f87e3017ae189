/* Lines about what the cluster does by itself, read from its trace (narrate.h). */
#include <inttypes.h>

#include "base/text.h"
#include "modes/serve/activity/narrate.h"
#include "shell/output/locks.h"
#include "tui/model/caption/caption.h"

static const struct activity_subject everybody;

static void narrate_expiry(struct serving *sv, const struct trace_record *r)
{
	const struct lease_use *use = lease_uses_find(&sv->leases, r->lease.id);
	scoped(buf) text = {0};

	buf_printf(&text, "lease %" PRIx64 "%s%s expired", (uint64_t)r->lease.id, use ? " of " : "",
		   use ? use->client : "");
	if (use && use->renewals) {
		buf_printf(&text, " after %" PRIu64 " keep-alive%s, the last ", use->renewals,
			   use->renewals == 1 ? "" : "s");
		put_seconds(&text, r->ms - use->renewed_ms);
		buf_puts(&text, " earlier");
	}
	activity_add(&sv->activity, ACTIVITY_EXPIRY,
		     (struct activity_subject){.client = use ? use->client : NULL}, "%s", text.p);
}

/* Each side of a partition gets one line.  The caption's rank cannot decide that: it would also hide a
 * partition that is healed and repeated within one event. */
static bool repeats_side(const struct trace_record *r)
{
	return r->fault.kind == FAULT_PARTITION && r->member != __builtin_ctz(r->fault.side);
}

static void narrate_caption(struct serving *sv, const struct trace *t, uint64_t record)
{
	scoped(buf) text = {0};

	caption_write(&text, t, record);
	if (text.n)
		activity_add(&sv->activity, ACTIVITY_NOTABLE, everybody, "%s", text.p);
}

/* Scripts read the member from the first word of its fault's line.  Returns false if the record's
 * caption is used instead. */
static bool narrate_member_fault(struct activity *log, const struct trace_record *r)
{
	static const char *const predicates[FAULT_KIND_COUNT] = {
	    [FAULT_KILL] = "was killed",
	    [FAULT_TERMINATE] = "was stopped",
	    [FAULT_POWER_OFF] = "lost power",
	    [FAULT_START] = "was started",
	    [FAULT_RESTART] = "was restarted",
	    [FAULT_PAUSE] = "was paused",
	    [FAULT_RESUME] = "was resumed",
	    [FAULT_DISK] = "had a disk change",
	    [FAULT_CLOCK] = "had a clock change",
	    [FAULT_CUT] = "was cut off from",
	    [FAULT_ONE_WAY_CUT] = "can no longer send to"};
	enum fault_kind kind = r->fault.kind;
	scoped(buf) line = {0};

	if (!r->member || !predicates[kind])
		return false;
	buf_printf(&line, "S%u %s", r->member, predicates[kind]);
	if (kind == FAULT_DISK || kind == FAULT_CLOCK)
		buf_printf(&line, " (%s)", r->fault.text);
	else if (fault_row(kind)->cuts && r->peer)
		buf_printf(&line, " S%u", r->peer);
	else if (fault_row(kind)->cuts)
		buf_puts(&line, " the clients");
	activity_add(log, ACTIVITY_NOTABLE, everybody, "%s", line.p);
	return true;
}

static void narrate_record(struct serving *sv, const struct trace *t, uint64_t record)
{
	const struct trace_record *r = trace_get(t, record);

	sv->activity.now_ms = r->ms;
	if (r->kind == TRACE_FAULT) {
		if (!narrate_member_fault(&sv->activity, r) && !repeats_side(r))
			narrate_caption(sv, t, record);
	} else if (r->kind == TRACE_ROLE && r->role.state == STATE_LEADER) {
		activity_add(&sv->activity, ACTIVITY_NOTABLE, everybody,
			     "S%u is the leader in term %" PRIu64, r->member, r->role.term);
	} else if (r->kind == TRACE_LEASE && r->lease.news == LEASE_REVOKED) {
		if (r->lease.expired)
			narrate_expiry(sv, r);
		lease_uses_remove(&sv->leases, r->lease.id);
	}
}

/* The line belongs to both holders, and to the lock's keys. */
static void narrate_lock(struct activity *log, const struct lock_change *change)
{
	const char *loser = change->from.owner;
	bool follows_loser = loser && client_is_named(loser, buf_bytes(&log->filter));
	struct activity_subject about = {follows_loser ? loser : change->to.owner,
					 {.key = {change->to.name.p, change->to.name.n + 1}}};
	scoped(buf) text = {0};

	print_lock_change(&text, change);
	activity_add(log, ACTIVITY_NOTABLE, about, "%s", text.p);
}

static void narrate_locks_of(struct serving *sv, const struct member *m, int64_t last_revision)
{
	size_t n = 0;

	while (n < LOCK_CHANGES && m->lock_changes[n] &&
	       m->lock_changes[n]->revision > sv->narrated_locks)
		n++;
	while (n-- && m->lock_changes[n]->revision <= last_revision) {
		narrate_lock(&sv->activity, m->lock_changes[n]);
		sv->narrated_locks = m->lock_changes[n]->revision;
	}
}

static void narrate_locks(struct serving *sv, int64_t last_revision)
{
	const struct world *w = serving_world(sv);

	for (unsigned i = 0; i < w->nmembers; i++)
		narrate_locks_of(sv, w->members[i], last_revision);
}

/* A lock's change has no record.  Its line follows those of the instant at which its revision was applied. */
void narrate_cluster(struct serving *sv)
{
	const struct world *w = serving_world(sv);
	const struct trace *t = w->trace;
	int64_t applied = 0;

	for (uint64_t i = sv->narrated_trace > t->first ? sv->narrated_trace : t->first; i < t->end;
	     i++) {
		const struct trace_record *r = trace_get(t, i);

		if (r->ms > sv->activity.now_ms)
			narrate_locks(sv, applied);
		narrate_record(sv, t, i);
		if (r->kind == TRACE_APPLY && r->apply.revision_after > applied)
			applied = r->apply.revision_after;
	}
	narrate_locks(sv, INT64_MAX);
	sv->narrated_trace = t->end;
	sv->activity.now_ms = w->now_ms;
}

void narrate_restart(struct serving *sv)
{
	const struct world *w = serving_world(sv);

	sv->narrated_trace = w->trace->end;
	sv->narrated_locks = world_member(w, world_counters_member(w))->store.current_rev;
	lease_uses_free(&sv->leases);
}

/* What happened while a command ran, apart from its own result: faults, elections, late writes
 * and lock changes. */
#include <inttypes.h>

#include "base/minmax.h"
#include "base/text.h"
#include "commands/etcdctl/rows.h"
#include "commands/faults/faults.h"
#include "commands/simulator/rows.h"
#include "commands/why/join.h"
#include "commands/why/last_error.h"
#include "kube/components/api.h"
#include "shell/interpreter/job.h"
#include "shell/interpreter/table.h"
#include "shell/output/locks.h"
#include "sim/cluster/client/endpoint.h"
#include "sim/cluster/join.h"
#include "sim/cluster/sides.h"
#include "sim/cluster/trace/compaction.h"
#include "commands/why/story/sentences.h"
#include "shell/interpreter/background.h"

static const struct member *newest_member(const struct world *w)
{
	return world_member(w, world_counters_member(w));
}

/* "`put a`" */
static void put_request(struct buf *out, const struct request *req)
{
	buf_putc(out, '`');
	trace_print_entry(out, &(struct entry){.payload = &(struct proposal){.req = req}});
	buf_putc(out, '`');
}

/* ---- faults ---- */

static void tell_exits(struct narrator *n)
{
	const struct effect *exits = &n->account->command.effects[EFFECT_EXIT];

	if (!exits->count || n->account->command.error.cause.kind == CAUSE_REFUSED_START ||
	    (n->is_for_why && exits->count == 1 && exits->last.fault.text))
		return;
	if (exits->count == 1 && exits->last.fault.kind == FAULT_KILL &&
	    exits->last.member == n->told.exited)
		return;
	put_member_list(n->out, exits->members);
	if (exits->count == 1 && exits->last.fault.text)
		buf_printf(n->out, " exited by itself, with the error \"%s\". ",
			   exits->last.fault.text);
	else if (exits->count == 1 && fault_row(exits->last.fault.kind)->effect == FAULT_KEEPS_DOWN)
		buf_puts(n->out, " stopped, because it was removed. ");
	else
		buf_puts(n->out, " went down. ");
}

static void tell_starts(struct narrator *n)
{
	const struct effect *starts = &n->account->command.effects[EFFECT_START];

	if (!starts->count)
		return;
	put_member_list(n->out, starts->members);
	buf_puts(n->out, " started");
	if (starts->count == 1)
		buf_printf(n->out, ", and is at revision %" PRId64,
			   world_member(n->w, starts->last.member)->store.current_rev);
	buf_puts(n->out, ". ");
}

static void tell_finished_joins(struct narrator *n)
{
	for (unsigned i = 1; i <= n->w->nmembers; i++) {
		const struct member *m = world_member(n->w, i);

		if (member_is_joining(m) ||
		    !join_overlaps(m, n->account->command.start_ms, n->w->now_ms))
			continue;
		buf_printf(n->out, "S%u joined at ", i);
		time_put_clock(n->out, m->join_ms);
		buf_puts(n->out, ". ");
	}
}

/* `why` lists them itself. */
static void tell_joins(struct narrator *n)
{
	if (!n->is_for_why)
		why_put_joins(n->out, n->w);
}

static void tell_one_way_cut(struct buf *out, unsigned from, unsigned to)
{
	buf_printf(out, "The link from %s to %s is cut, in that direction only. ",
		   from == LINK_CLIENT ? "the client" : address_name(from),
		   to == LINK_CLIENT ? "the client" : address_name(to));
}

/* Names the smaller of two groups first: that of the member, and the one that it is cut off from. */
static void tell_cut_off(struct narrator *n, unsigned member)
{
	unsigned others = members_cut_off_from(n->w, member), side = 0;

	if (!others)
		return;
	for (unsigned i = 1; i <= n->w->nmembers; i++)
		side |= members_cut_off_from(n->w, i) == others ? 1U << i : 0;
	unsigned smaller = __builtin_popcount(side) <= __builtin_popcount(others) ? side : others;

	put_member_list(n->out, smaller);
	buf_puts(n->out, smaller & (smaller - 1) ? " are cut off from " : " is cut off from ");
	put_member_list(n->out, side ^ others ^ smaller);
	buf_puts(n->out, ". ");
}

static void tell_client_link(struct narrator *n, unsigned member)
{
	enum cut_direction direction = link_cut_direction(n->w, LINK_CLIENT, member);

	if (direction == CUT_BOTH)
		buf_printf(n->out, "The link between the client and S%u is cut. ", member);
	else if (direction == CUT_FORWARD)
		tell_one_way_cut(n->out, LINK_CLIENT, member);
	else if (direction == CUT_BACKWARD)
		tell_one_way_cut(n->out, member, LINK_CLIENT);
}

static void tell_links(struct narrator *n)
{
	const struct trace_record *r = account_effect(n->account, EFFECT_LINKS);

	if (!r)
		return;
	struct sides sides = network_sides(n->w);
	unsigned member = r->member ? r->member : r->peer;

	if (r->fault.kind == FAULT_HEAL) {
		buf_puts(n->out, "No link is cut any more. ");
		return;
	}
	if (r->fault.kind == FAULT_ONE_WAY_CUT &&
	    link_cut_direction(n->w, r->member, r->peer) == CUT_FORWARD) {
		tell_one_way_cut(n->out, r->member, r->peer);
		return;
	}
	tell_client_link(n, member);
	if (sides.count < 3) {
		tell_cut_off(n, member);
		return;
	}
	buf_printf(n->out, "The network is split into %u groups: ", sides.count);
	sides_put(n->out, &sides, n->w->nmembers);
	buf_puts(n->out, ". ");
}

/* The trace has no record of an endpoint's kill or start, so this states their condition. */
static void tell_endpoints(struct narrator *n)
{
	const struct command_row *row = n->account->command.start.row;

	if ((row != &cmd_kill && row != &cmd_restart) || account_effect(n->account, EFFECT_EXIT) ||
	    account_effect(n->account, EFFECT_START) ||
	    account_effect(n->account, EFFECT_OTHER_FAULT))
		return;
	for (unsigned i = ADDRESS_FIRST_ENDPOINT; i < ADDRESS_REAL; i++)
		if (endpoint_at(n->w, i) && endpoint_is_up(n->w, i) == (row == &cmd_restart))
			buf_printf(n->out, "%s is %s. ", address_name(i),
				   row == &cmd_restart ? "running" : "down");
}

static void tell_other_fault(struct narrator *n)
{
	const struct effect *faults = &n->account->command.effects[EFFECT_OTHER_FAULT];
	const struct trace_record *r = &faults->last;
	bool several = faults->members & (faults->members - 1);

	if (!faults->count || n->account->command.start.row->group != GROUP_FAULTS)
		return;
	switch (r->fault.kind) {
	case FAULT_PAUSE:
		put_member_list(n->out, faults->members);
		buf_puts(n->out,
			 several ? " are paused: their connections stay open, but they do nothing. "
				 : " is paused: its connections stay open, but it does nothing. ");
		break;
	case FAULT_RESUME:
		put_member_list(n->out, faults->members);
		buf_puts(n->out, several ? " continue. " : " continues. ");
		break;
	case FAULT_CLIENT_PAUSE:
		buf_printf(n->out,
			   "%s is paused: it sends and reads nothing, but its timeouts run on. ",
			   r->fault.text);
		break;
	case FAULT_CLIENT_RESUME:
		buf_printf(n->out, "%s continues. ", r->fault.text);
		break;
	case FAULT_RESTORE:
	case FAULT_FORCE_NEW_CLUSTER:
		buf_printf(n->out, "S%u belongs to a new cluster. ", r->member);
		break;
	case FAULT_DISK:
	case FAULT_CLOCK:
		buf_printf(n->out, "The %s of ", fault_row(r->fault.kind)->word);
		put_member_list(n->out, faults->members);
		buf_printf(n->out, " changed: %s. ", r->fault.text);
		break;
	case FAULT_DROP:
		buf_printf(n->out, "The link from S%u to S%u lost a %s, and still works. ",
			   r->member, r->peer, r->fault.text);
		break;
	case FAULT_NET:
		buf_printf(n->out, "The network changed: %s. ", r->fault.text);
		break;
	default:
		if (r->fault.kind >= FAULT_PROGRAM_KILL)
			buf_printf(n->out, "The %s of %s has taken effect. ",
				   fault_row(r->fault.kind)->word, r->fault.text);
	}
}

/* ---- Raft ---- */

/* The progress of the successful request whose result begins the narrative; NULL if there is none. */
static const struct call_progress *told_success(const struct narrator *n)
{
	const struct call *c = account_request(n->account, n->w);

	if (n->is_for_why || n->account->command.error.text.n || !c || !c->response)
		return NULL;
	return c->response->error || c->req->kind == REQ_MOVE_LEADER ? NULL : &c->progress;
}

/* Whether the record is from before that request took effect.  One event may apply several entries. */
static bool precedes_success(const struct narrator *n, const struct trace_record *r)
{
	const struct call_progress *own = told_success(n);

	if (own && own->index && r->kind == TRACE_APPLY)
		return r->apply.index < own->index;
	return own && r->event < own->events[own->index ? STAGE_APPLY : STAGE_RESULT];
}

static void tell_leader(struct narrator *n)
{
	const struct trace_record *election = account_effect(n->account, EFFECT_ELECTION);
	const struct trace_record *step_down = account_effect(n->account, EFFECT_STEP_DOWN);

	if (n->told.leader)
		return;
	if (election && precedes_success(n, election))
		buf_puts(n->out, "Earlier, ");
	if (election)
		buf_printf(n->out, "S%u became the leader in term %" PRIu64 ". ", election->member,
			   election->role.term);
	else if (step_down)
		buf_printf(n->out, "S%u is no longer the leader. ", step_down->member);
}

/* Whether the command's own outcome, or `why` itself, tells what became of a failed write. */
static bool is_told_elsewhere(const struct narrator *n, const struct call *failure)
{
	return failure->command == n->account->command.start.number ||
	       (n->is_for_why && failure->id == n->sh->explanation.call);
}

static void put_late_commit(struct buf *out, const struct call *failure)
{
	buf_puts(out, "The failed ");
	put_request(out, failure->req);
	buf_puts(out, " was committed after all");
}

static void tell_late_commit(struct narrator *n)
{
	const struct trace_record *r = account_effect(n->account, EFFECT_LATE_COMMIT);
	const struct call *failure =
	    r ? account_failure(n->account, r->apply.entry->payload->call) : NULL;

	if (!failure || is_told_elsewhere(n, failure))
		return;
	bool is_earlier = precedes_success(n, r);

	put_late_commit(n->out, failure);
	if (is_earlier)
		buf_puts(n->out, ", before this request");
	else
		buf_printf(n->out, ", as entry %" PRIu64, r->apply.index);
	if (r->apply.revision_after == r->apply.revision_before ||
	    failure->progress.result_is_uncertain) {
		buf_puts(n->out, ". ");
	} else if (is_earlier) { /* the command's own result has taken most of the room */
		buf_printf(n->out, ", as revision %" PRId64 ". ", r->apply.revision_after);
		n->told.revision = max_i64(n->told.revision, r->apply.revision_after);
	} else {
		buf_printf(n->out, " and revision %" PRId64, r->apply.revision_after);
		tell_revision_content(n, &world_member(n->w, r->member)->store,
				      r->apply.revision_after);
	}
	if (!narrator_offer(n)) { /* the fact matters more than its numbers */
		put_late_commit(n->out, failure);
		buf_puts(n->out, ". ");
	}
	if (narrator_offer(n) && n->account->command.effects[EFFECT_LATE_COMMIT].count > 1)
		buf_puts(n->out, "It is not the only failed write that was committed. ");
}

static void tell_lost_write(struct narrator *n)
{
	for (size_t i = 0; i < ACCOUNT_FAILURES && n->account->failures[i]; i++) {
		const struct call *c = n->account->failures[i];

		if (c->progress.index <= n->account->command.start_index ||
		    is_told_elsewhere(n, c) || !why_write_is_lost(n->w, c))
			continue;
		buf_puts(n->out, "The failed ");
		put_request(n->out, c->req);
		buf_printf(n->out, " is lost: another entry was committed at index %" PRIu64 ". ",
			   c->progress.index);
		return;
	}
}

/* `why`, and the command during which a write fails, tell its outcome beside its error. */
static void tell_lost_forward(struct narrator *n)
{
	const struct call *c = n->account->command.lost_write;

	if (!c || n->is_for_why || c->done_event > n->account->command.start_event)
		return;
	buf_puts(n->out, "The failed ");
	put_request(n->out, c->req);
	buf_puts(n->out, " is lost: it is neither in a log nor in flight. ");
}

static void tell_repair(struct narrator *n)
{
	const struct trace_record *truncation = account_effect(n->account, EFFECT_TRUNCATION);
	unsigned repaired = n->account->command.effects[EFFECT_TRUNCATION].members;

	/* A member that is down may have died before the new entries reached its disk. */
	for (unsigned i = 1; i <= n->w->nmembers; i++)
		if (world_member(n->w, i)->condition == MEMBER_DOWN)
			repaired &= ~(1U << i);
	if (repaired & (repaired - 1)) {
		put_member_list(n->out, repaired);
		buf_puts(n->out, " replaced uncommitted entries with the leader's. ");
	} else if (truncation && repaired == 1U << truncation->member) {
		buf_printf(n->out, "S%u replaced its entry %" PRIu64 " with the leader's. ",
			   truncation->member, truncation->entries.first);
	}
}

static void tell_snapshots(struct narrator *n)
{
	const struct effect *e = &n->account->command.effects[EFFECT_SNAPSHOT];

	if (!e->members)
		return;
	put_member_list(n->out, e->members);
	buf_puts(n->out, " installed the leader's snapshot");
	if (e->members == 1U << e->last.member) /* only the last one's revision is known */
		buf_printf(n->out, " of revision %" PRId64, e->last.apply.revision_after);
	buf_puts(n->out, ". ");
}

/* Returns the set of members that have m's applied index and revision. */
static unsigned members_level_with(const struct world *w, const struct member *m)
{
	unsigned level = 0;

	for (unsigned i = 1; i <= w->nmembers; i++)
		if (world_member(w, i)->applied == m->applied &&
		    world_member(w, i)->store.current_rev == m->store.current_rev)
			level |= 1U << i;
	return level;
}

static void tell_catch_up(struct narrator *n)
{
	const struct effect *effects = n->account->command.effects;
	unsigned untold =
	    effects[EFFECT_CATCH_UP].members & ~(unsigned)effects[EFFECT_SNAPSHOT].members;

	if (account_effect(n->account, EFFECT_START))
		return;
	for (unsigned i = 1; i <= n->w->nmembers; i++) {
		if (!(untold & 1U << i))
			continue;
		const struct member *m = world_member(n->w, i);
		unsigned group = untold & members_level_with(n->w, m);

		put_member_list(n->out, group);
		buf_printf(n->out, " caught up to entry %" PRIu64 ", revision %" PRId64 ". ",
			   m->applied, m->store.current_rev);
		untold &= ~group;
	}
}

/* Other programs' compactions, and the members' own. */
static void tell_compaction(struct narrator *n)
{
	const struct trace_record *r = account_effect(n->account, EFFECT_COMPACTION);
	const struct call *asked = r ? world_call(n->w, r->compaction->proposal->call) : NULL;

	if (!r || (asked && asked->command) || n->account->command.start.row == &cmd_compact)
		return;
	buf_puts(n->out, "Meanwhile ");
	why_put_compaction(n->out, n->account, r->compaction->revision);
}

/* ---- leases and locks ---- */

static void tell_restarted_leases(struct narrator *n)
{
	const struct lease_change *change = n->account->leases.newest;

	while (change && change->event > n->account->command.start_event &&
	       change->kind != LEASE_CHANGE_NEW_LEADER)
		change = change->previous;
	if (change && change->event > n->account->command.start_event && !kube_is_on(n->w))
		why_put_lease_restart(n->out, n->w);
}

static void tell_lock_change(struct narrator *n)
{
	const struct mvcc *store = &world_member(n->w, world_counters_member(n->w))->store;
	const struct lock_change *change = new_lock_change(n);

	if (!change)
		return;
	/* The deletion of a blocker is recorded as a change only if a contender remains. */
	bool is_outdated = change->to.foreign && !mvcc_get(store, change->to.key, 0);

	if (!change->to.lease && !is_outdated) { /* a new holder is among the results */
		buf_puts(n->out, "The ");
		print_lock_change(n->out, change);
		buf_puts(n->out, ". ");
		narrator_offer(n);
	}
	for (size_t i = 0; i < n->sh->bg.n && !n->is_for_why; i++)
		if ((n->sh->bg.v[i]->wait == WAIT_SIGNAL ||
		     why_misses_release(n->sh, n->sh->bg.v[i])) &&
		    why_lock_waits(n->out, n->sh, n->sh->bg.v[i])) {
			n->told.silent_watcher = n->sh->bg.v[i]->relay;
			return; /* the former or the next holder has not noticed */
		}
}

/* After the client's end, and while the user waits for its lock to pass on. */
static void tell_ended_client(struct narrator *n)
{
	const struct command_row *row = n->account->command.start.row;
	bool ends_client = row == &cmd_interrupt || row == &cmd_terminate ||
			   (row == &cmd_kill && !account_effect(n->account, EFFECT_EXIT));

	for (size_t i = 0; i < ENDED_CLIENTS && !n->told.lock; i++) {
		const struct ended_client *c = &n->account->faults.clients[i];

		if (n->is_for_why && c->key.n)
			continue; /* told with the contender that it blocks */
		if ((ends_client && !i) || (row == &cmd_wait && c->key.n))
			n->told.lock = why_put_ended_client(n->out, n->sh, c);
	}
}

/* ---- the rest ---- */

/* Whether the record applies a revoke that no client has asked for, and that created the revision. */
static bool is_expiry(const struct trace_record *commit, int64_t revision)
{
	const struct trace_apply *apply = &commit->apply;
	const struct proposal *proposal = apply->entry ? apply->entry->payload : NULL;

	return proposal && !proposal->call && proposal->req->kind == REQ_LEASE_REVOKE &&
	       apply->revision_before < revision && apply->revision_after == revision;
}

static void tell_other_writes(struct narrator *n)
{
	const struct command_account *own = &n->account->command;
	const struct call_progress *success = told_success(n);
	int64_t revision = newest_member(n->w)->store.current_rev;
	bool wrote = account_effect(n->account, EFFECT_COMMIT) || n->w->sole_endpoint == ADDRESS_K1;

	if (n->is_for_why || n->told.lock)
		return;
	if (success && n->told.revision && success->index == n->account->newest_commit.apply.index)
		return; /* a member that has skipped an entry gives the same write another revision */
	if (!wrote || revision <= own->start_revision || revision <= n->told.revision ||
	    server_has_bad_store(newest_member(n->w)))
		return;
	if (kube_is_on(n->w) && !n->told.revision && revision > own->start_revision + 1) {
		buf_printf(n->out,
			   "The store went from revision %" PRId64 " to %" PRId64
			   "; `show writes` lists who wrote what. ",
			   own->start_revision, revision);
		return; /* the latest write is usually a heartbeat */
	}
	buf_printf(n->out, "%s became revision %" PRId64,
		   is_expiry(&n->account->newest_commit, revision) ? "A lease's expiry"
								   : "The latest write",
		   revision);
	tell_revision_content(n, &newest_member(n->w)->store, revision);
}

static void tell_next_step(struct narrator *n)
{
	const struct command_error *e = &n->account->command.error;

	if (n->is_for_why)
		return;
	if (e->is_outage) {
		why_put_outage_advice(n->out, n->sh, e->cause.watcher,
				      why_find_call(n->sh, e->call));
	} else if (n->told.failure) {
		struct question q = why_question(n->sh, n->told.failure);

		if (why_is_outage(&q))
			why_put_next_step(n->out, n->sh, n->told.failure);
	}
}

/* A `lease keep-alive` in the foreground gives up without an error. */
static void tell_abandoned_lease(struct narrator *n)
{
	const struct call *c = account_request(n->account, n->w);

	if (!c || c->req->kind != REQ_LEASE_KEEP_ALIVE || c->ending != ENDED_BY_DEADLINE)
		return;
	if (lease_history_end(&n->account->leases, c->req->keep_alive.id, 0).revoke)
		return;
	why_put_unrenewed_lease(n->out, n->sh, c->req->keep_alive.id, c->command);
	n->told.outage = true;
}

/* The newest background command that a `wait` has not freed.  `why` lists them itself. */
static void tell_blocked_client(struct narrator *n)
{
	size_t count = n->sh->bg.n;

	if (n->is_for_why || n->account->command.start.row != &cmd_wait)
		return;
	for (size_t i = count; i > 0 && count - i < CLIENTS_READ; i--) {
		const struct job *j = n->sh->bg.v[i - 1];

		if (j->number && world_paused_client(n->w, j->command))
			continue; /* its pause is told with the expiry that it causes */
		if (j->number && why_job_obstacle(n->sh, j).kind) {
			why_job_waits(n->out, n->sh, j);
			return;
		}
		if (j->number && j->wait != WAIT_STORE && why_keep_alive_is_held(n->out, n->sh, j))
			return; /* a lock's holder, not its waiters */
	}
}

/* After its signal, a `lock` or `elect` deletes its key before it ends.  This is told only if the signal
 * had no other effect. */
static void tell_signaled_client(struct narrator *n)
{
	uint64_t number = n->account->command.start.signaled;
	const struct job *j = number && !n->is_for_why ? background_find(n->sh, number) : NULL;

	if (n->text.n || !j || !why_open_call(n->sh, j))
		return;
	if (why_job_obstacle(n->sh, j).kind)
		why_job_waits(n->out, n->sh, j);
	else
		buf_printf(n->out, "r%" PRIu64 " is waiting for a response. ", number);
}

void tell_cluster_changes(struct narrator *n)
{
	tell_struck_faults(n);
	if (!n->is_for_why || n->account->command.start.row->group != GROUP_FAULTS) {
		tell_starts(n);
		tell_links(n);
		tell_endpoints(n);
		tell_other_fault(n);
		tell_exits(n); /* each of the changes above can lead to an exit */
	}
	tell_finished_joins(n);
	tell_leader(n);
}

void tell_details(struct narrator *n)
{
	static void (*const details[])(struct narrator *n) = {tell_late_commit,
							      tell_lost_write,
							      tell_lost_forward,
							      tell_client_causes,
							      tell_abandoned_lease,
							      tell_next_step,
							      tell_pending_faults,
							      tell_joins,
							      tell_expiry_causes,
							      tell_lock_change,
							      tell_watch_advice,
							      tell_resume,
							      tell_repair,
							      tell_snapshots,
							      tell_catch_up,
							      tell_events,
							      tell_missed_events,
							      tell_held_watches,
							      tell_restarted_leases,
							      tell_compaction,
							      tell_other_writes,
							      tell_ended_client,
							      tell_stopped_countdown,
							      tell_lost_connections,
							      tell_blocked_client,
							      tell_signaled_client,
							      tell_renewed_leases};

	for (size_t i = 0; i < sizeof details / sizeof *details; i++) {
		details[i](n);
		narrator_offer(n);
	}
}

/* What became of watchers and background commands while a command ran (sentences.h). */
#include <inttypes.h>

#include "base/minmax.h"
#include "commands/etcdctl/recipe.h"
#include "commands/why/last_error.h"
#include "commands/why/story/sentences.h"
#include "commands/why/unapplied_expiry.h"
#include "shell/interpreter/background.h"
#include "shell/output/locks.h"
#include "sim/cluster/client/obstacle.h"

/* The clients with one kind of result. */
struct client_group {
	const struct client_result *newest[NAMED_RESULTS]; /* newest first */
	size_t count;
};

/* Whether the command's own outcome, or the first lines of `why`, explain the result. */
static bool is_explained(const struct narrator *n, const struct client_result *r)
{
	const struct explanation *e = &n->sh->explanation;
	const struct error_cause *cause = &n->sh->last_error_cause;

	if (!n->is_for_why)
		return r->kind == CLIENT_CANCELED && r->number == n->account->command.start.watcher;
	if (!e->is_error || e->command != n->account->command.start.number)
		return false;
	if (r->kind == CLIENT_CANCELED)
		return r->number == cause->watcher;
	return r->kind == CLIENT_FAILED && r->call == e->call &&
	       r->lost_lease == cause->session_lease;
}

/* Leaves out the command with the number `excluded`, if that is not 0. */
static struct client_group find_group(const struct narrator *n, enum client_result_kind kind,
				      uint32_t excluded)
{
	struct client_group group = {0};

	for (const struct client_result *r = n->account->command.results; r; r = r->previous) {
		if (r->kind != kind || is_explained(n, r) || (excluded && r->command == excluded))
			continue;
		if (group.count < NAMED_RESULTS)
			group.newest[group.count] = r;
		group.count++;
	}
	return group;
}

static void put_name(struct buf *out, const struct client_result *r)
{
	if (r->kind == CLIENT_CANCELED)
		buf_printf(out, "w%" PRIu64, r->number);
	else
		why_put_request_name(out, r->client, r->number);
}

/* ---- results ---- */

const struct lock_change *new_lock_change(const struct narrator *n)
{
	const struct lock_change *change =
	    world_member(n->w, world_counters_member(n->w))->lock_changes[0];

	if (n->told.lock || !change || change->revision <= n->account->command.start_revision)
		return NULL;
	return change;
}

static void put_predicate(struct buf *out, const struct client_result *r, bool is_plural)
{
	switch (r->kind) {
	case CLIENT_STRUCK:
	case CLIENT_FINISHED:
		buf_puts(out, " finished. ");
		break;
	case CLIENT_FAILED:
		buf_puts(out, " failed. ");
		break;
	case CLIENT_STOPPED_RENEWING:
		if (is_plural)
			buf_puts(out, " stopped renewing their leases. ");
		else
			buf_printf(out, " stopped renewing lease %" PRIx64 ". ",
				   (uint64_t)r->lost_lease);
		break;
	case CLIENT_GOT_LOCK:
		if (is_plural)
			buf_puts(out, " became holders. ");
		else
			buf_printf(out, " got %s. ", r->row->holds);
		break;
	case CLIENT_RAN_UNLOCKED:
		buf_puts(out, is_plural
				  ? " ran their commands without the lock: their keys were gone"
				  : " ran its command without the lock: its key was gone");
		buf_puts(out, ", which this etcdctl does not check. ");
		break;
	case CLIENT_CANCELED:
		buf_puts(out, is_plural ? " were canceled. " : " was canceled. ");
	}
}

static void tell_group(struct narrator *n, struct client_group group)
{
	if (!group.count)
		return;
	if (group.count > NAMED_RESULTS)
		buf_printf(n->out, "%zu %s", group.count,
			   group.newest[0]->kind == CLIENT_CANCELED ? "watchers" : "commands");
	for (size_t i = 0; group.count <= NAMED_RESULTS && i < group.count; i++) {
		buf_puts(n->out, list_separator(i, group.count));
		put_name(n->out, group.newest[group.count - 1 - i]);
	}
	put_predicate(n->out, group.newest[0], group.count > 1);
	n->told.subject = group.count == 1 ? group.newest[0] : NULL;
	narrator_accept(n);
}

/* Tells the store's latest change of a lock if it made a holder, who may not know that yet.  Returns the
 * holder's command, or 0. */
static uint32_t tell_new_holder(struct narrator *n)
{
	const struct lock_change *change = new_lock_change(n);
	size_t position = 0;

	if (!change || !change->to.lease)
		return 0;
	buf_puts(n->out, "The ");
	print_lock_title(n->out, &change->to);
	buf_puts(n->out, change->from.key.n ? " passes to " : " is taken by ");
	print_contender(n->out, &change->to);
	buf_puts(n->out, ". ");
	narrator_accept(n);
	for (const struct job *j; (j = background_next(n->sh, &position));)
		if (recipe(j) && recipe(j)->lease == change->to.lease)
			return j->command;
	return 0;
}

void tell_client_results(struct narrator *n)
{
	tell_group(n, find_group(n, CLIENT_FINISHED, 0));
	tell_group(n, find_group(n, CLIENT_RAN_UNLOCKED, 0));
	uint32_t holder = tell_new_holder(n);

	tell_group(n, find_group(n, CLIENT_GOT_LOCK, holder));
	tell_group(n, find_group(n, CLIENT_STOPPED_RENEWING, 0));
	tell_group(n, find_group(n, CLIENT_CANCELED, 0));
	tell_group(n, find_group(n, CLIENT_FAILED, 0));
}

/* ---- causes ---- */

static void put_subject(struct narrator *n, const struct client_result *r)
{
	if (n->told.subject == r)
		buf_puts(n->out, "It");
	else
		put_name(n->out, r);
}

/* Precedes sentences that do not name their command, as "r1: " precedes its output. */
static void put_label(struct narrator *n, const struct client_result *r)
{
	if (n->told.subject == r)
		return;
	put_name(n->out, r);
	buf_puts(n->out, ": ");
}

/* The client reports an expiry, so the correction is told even if its cause has no room. */
static void tell_unrenewed_lease(struct narrator *n, int64_t lease, uint32_t command)
{
	why_put_unrenewed_lease(n->out, n->sh, lease, command);
	n->told.outage = true;
	if (narrator_offer(n) || unapplied_expiry_of(n->sh, lease))
		return;
	if (lessor_find(&most_applied_member(n->w)->lessor, lease))
		buf_printf(n->out,
			   "The client reports an expiry, but lease %" PRIx64 " still exists. ",
			   (uint64_t)lease);
}

static void tell_lost_lease(struct narrator *n, const struct client_result *r)
{
	struct lease_end end = lease_history_end(&n->account->leases, r->lost_lease, 0);
	bool is_new_expiry = end.expiry && end.revoke->event > n->account->command.start_event;

	if (r->kind == CLIENT_FAILED) {
		put_subject(n, r);
		buf_printf(n->out, " lost its session, which used lease %" PRIx64 ". ",
			   (uint64_t)r->lost_lease);
		narrator_offer(n);
	}
	if (is_new_expiry || r->lost_lease == n->told.lease)
		return;
	if (!why_put_lease_end(n->out, n->account, r->lost_lease, 0)) {
		tell_unrenewed_lease(n, r->lost_lease, r->command);
	} else if (!n->told.lease) {
		n->told.lease = r->lost_lease;
	}
}

static void tell_cause(struct narrator *n, const struct client_result *r)
{
	const struct call *failure = account_failure_of(n->account, r);
	const struct call *last = n->account->command.background;

	if (r->kind == CLIENT_CANCELED) {
		put_subject(n, r);
		why_put_cancel_cause(n->out, n->sh, world_watch(n->w, (uint32_t)r->number));
	} else if (r->lost_lease) {
		tell_lost_lease(n, r);
	} else if (failure) {
		put_label(n, r);
		shell_explain_call(n->sh, failure, n->out);
		n->told.failure = failure;
	} else if (r->kind == CLIENT_FINISHED && last && last->command == r->command &&
		   !last->response->error) {
		put_label(n, r);
		tell_result(n, last);
	}
}

static bool has_result(const struct account *a, uint32_t command)
{
	for (const struct client_result *r = a->command.results; r; r = r->previous)
		if (r->command == command)
			return true;
	return false;
}

static bool is_running(const struct shell *sh, uint32_t command)
{
	for (size_t i = 0; i < sh->bg.n; i++)
		if (sh->bg.v[i]->command == command && sh->bg.v[i]->number)
			return true;
	return false;
}

/* A request that the user has ended: with `interrupt` or `kill`, or with the last `step`. */
static void tell_ended_request(struct narrator *n)
{
	const struct call *c = n->account->command.background, *failure = n->account->failures[0];

	if (!c || has_result(n->account, c->command) || is_running(n->sh, c->command))
		return;
	why_put_request_name(n->out, c->client, c->number);
	/* Only a command's first request has a number, but a later one may have been interrupted. */
	if (failure && failure->command == c->command && failure->done_event > c->done_event)
		c = failure;
	if (c->ending == ENDED_BY_INTERRUPT) {
		const struct call *present = why_find_call(n->sh, c->id);
		/* c is a copy from the interruption, when the write may not have had its entry. */
		bool is_outdated = !c->progress.index && present &&
				   stage_is_passed(&present->progress, STAGE_COMMIT);
		struct question q = why_question(n->sh, is_outdated ? present : c);

		buf_puts(n->out, " was interrupted before its response. ");
		why_put_write_outcome(n->out, &q);
	} else if (c->response->error) {
		buf_puts(n->out, " failed. ");
		shell_explain_call(n->sh, c, n->out);
	} else {
		buf_puts(n->out, " finished. ");
		tell_result(n, c);
	}
}

/* Whether both are watchers that the same member has canceled for lack of a leader. */
static bool have_same_cause(const struct world *w, const struct client_result *a,
			    const struct client_result *b)
{
	if (a->kind != CLIENT_CANCELED)
		return false;
	const struct watch_client *k = world_watch(w, (uint32_t)a->number);
	const struct watch_client *other = world_watch(w, (uint32_t)b->number);

	return k->cancel_reason == ERR_NO_LEADER && other->cancel_reason == ERR_NO_LEADER &&
	       k->at == other->at;
}

/* Of several clients in a row with one cause, only the newest is explained. */
static void tell_causes(struct narrator *n, struct client_group group)
{
	for (size_t i = min_size(group.count, NAMED_RESULTS); i-- > 0;) {
		if (i && have_same_cause(n->w, group.newest[i], group.newest[i - 1]))
			continue;
		tell_cause(n, group.newest[i]);
		narrator_offer(n);
	}
}

void tell_client_causes(struct narrator *n)
{
	static const enum client_result_kind kinds[] = {CLIENT_FAILED, CLIENT_CANCELED,
							CLIENT_RAN_UNLOCKED,
							CLIENT_STOPPED_RENEWING, CLIENT_FINISHED};

	tell_ended_request(n);
	narrator_offer(n);
	for (size_t k = 0; k < sizeof kinds / sizeof *kinds; k++)
		tell_causes(n, find_group(n, kinds[k], 0));
}

/* The advice for a failed or waiting request, and the outlook without a leader, say how to undo the faults. */
static bool may_name_undo_elsewhere(const struct narrator *n)
{
	if (n->is_for_why)
		return n->told.outage || n->sh->explanation.is_outage || n->sh->bg.n;
	return n->account->command.error.is_outage || n->told.failure ||
	       account_open_request(n->account, n->w) || !sim_has_leader(n->w);
}

void tell_watch_advice(struct narrator *n)
{
	struct client_group canceled = find_group(n, CLIENT_CANCELED, 0);
	const struct watch_client *own = world_watch(n->w, n->account->command.start.watcher);
	bool with_undo = !may_name_undo_elsewhere(n);

	if (canceled.count)
		why_put_watch_advice(n->out, n->sh,
				     world_watch(n->w, (uint32_t)canceled.newest[0]->number),
				     with_undo);
	else if (own && own->cancel_reason == ERR_NO_LEADER && !n->is_for_why &&
		 !n->account->command.error.is_outage)
		why_put_watch_advice(n->out, n->sh, own, with_undo);
}

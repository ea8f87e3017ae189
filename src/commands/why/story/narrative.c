#include "commands/why/story/narrative.h"

#include <inttypes.h>

#include "base/text.h"
#include "commands/etcdctl/recipe.h"
#include "commands/etcdctl/rows.h"
#include "commands/faults/faults.h"
#include "commands/simulator/rows.h"
#include "commands/why/last_error.h"
#include "kube/object/resource.h"
#include "commands/why/story/sentences.h"

/* The command's job, if it is still running. */
static const struct job *own_job(const struct shell *sh)
{
	uint32_t command = sh->account.command.start.number;

	if (sh->fg && sh->fg->command == command)
		return sh->fg;
	for (size_t i = sh->bg.n; i > 0 && sh->bg.v[i - 1]->command >= command; i--) {
		const struct job *j = sh->bg.v[i - 1];

		if (j->command == command && !(recipe(j) && recipe(j)->keeps_alive))
			return j;
	}
	return NULL;
}

/* ---- locks ---- */

static void tell_holder(struct narrator *n, const struct job *j)
{
	const struct recipe *own = recipe(j);

	why_put_job_name(n->out, j);
	buf_puts(n->out, own->value.n ? " leads " : " holds the lock ");
	why_put_key(n->out, (struct bytes){own->prefix.p, own->prefix.n - 1});
	buf_puts(n->out, ": its key ");
	why_put_key(n->out, own->key);
	buf_printf(n->out,
		   ", from revision %" PRId64
		   ", is the oldest with that prefix. It keeps lease %" PRIx64 " alive",
		   own->rev, (uint64_t)own->lease);
	if (j->number)
		buf_printf(n->out, " until `interrupt r%" PRIu64 "`", j->number);
	buf_puts(n->out, ". ");
}

static void tell_observer(struct narrator *n, const struct job *j)
{
	struct bytes prefix = recipe(j)->prefix;

	why_put_job_name(n->out, j);
	buf_puts(n->out, " observes the election ");
	why_put_key(n->out, (struct bytes){prefix.p, prefix.n - 1});
	buf_puts(n->out, " and puts no key. The leader is the oldest key with that prefix, and a "
			 "watch reports each change. ");
}

/* `lock NAME -- COMMAND` has ended. */
static void tell_released(struct narrator *n, const struct call *check, const struct call *release)
{
	struct bytes prefix = check->req->range.range.key;

	buf_puts(n->out, "The command ran under the lock ");
	why_put_key(n->out, (struct bytes){prefix.p, prefix.n - 1});
	buf_printf(n->out, ", which was released at revision %" PRId64 ". ",
		   release->response->header.revision);
}

/* Returns false if the command is not `lock` or `elect`, or is between two requests. */
static bool tell_lock(struct narrator *n, const struct job *j, const struct call *last)
{
	const struct command_row *row = n->account->command.start.row;
	const struct call *check = account_lock_check(n->account);

	if (row != &cmd_lock && row != &cmd_elect)
		return false;
	if (j && j->wait == WAIT_SIGNAL)
		tell_holder(n, j);
	else if (j && n->account->command.start.observes)
		tell_observer(n, j);
	else if (!j && check && last->req->kind == REQ_DELETE_RANGE && last->response)
		tell_released(n, check, last);
	else
		return false;
	n->told.lock = true;
	return true;
}

/* ---- the command's own outcome ---- */

bool narrative_asks_only_for_revision(struct key_range r)
{
	const struct bytes root = BYTES("/registry/");

	for (size_t i = 0; !r.end.n && bytes_starts(r.key, root) && resource_at(i); i++)
		if (resource_at(i)->folder &&
		    bytes_is(bytes_from(r.key, root.n), resource_at(i)->folder))
			return true;
	return false;
}

static void tell_program_read(struct narrator *n, const struct call *c)
{
	int64_t count = c->response->range.count;

	if (narrative_asks_only_for_revision(c->req->range.range)) {
		buf_printf(n->out,
			   "The API server asked etcd only for its revision, %" PRId64
			   ", and took the objects from its watch cache. ",
			   c->response->header.revision);
		return;
	}
	buf_puts(n->out, "The API server read ");
	why_put_range(n->out, c->req->range.range);
	buf_printf(n->out, " at revision %" PRId64 ", and found %" PRId64 " key%s. ",
		   c->req->range.revision > 0 ? c->req->range.revision
					      : c->response->header.revision,
		   count, plural(count));
}

static void tell_program(struct narrator *n)
{
	const struct call *read = account_request(n->account, n->w);
	const struct trace_record *commit = account_effect(n->account, EFFECT_OWN_COMMIT);
	const struct member *m =
	    world_member(n->w, commit ? commit->member : world_counters_member(n->w));

	if (commit && commit->apply.revision_after > commit->apply.revision_before) {
		buf_printf(n->out, "The API server's %swrite became revision %" PRId64,
			   n->account->command.effects[EFFECT_OWN_COMMIT].count > 1 ? "last " : "",
			   commit->apply.revision_after);
		tell_revision_content(n, &m->store, commit->apply.revision_after);
	} else if (read && read->req->kind == REQ_RANGE && read->response &&
		   !read->response->error) {
		if (!n->account->command.wrote_to_endpoint)
			tell_program_read(n, read);
	} else if (m->store.current_rev == n->account->command.start_revision) {
		buf_printf(n->out, "The store stays at revision %" PRId64 ". ",
			   m->store.current_rev);
	}
}

/* c: the command's request, or NULL.  Returns false if nothing holds the job. */
static bool tell_waiting(struct narrator *n, const struct job *j, const struct call *c)
{
	bool is_open = c && c->state == CALL_OPEN, has_cause = why_job_waits(n->out, n->sh, j);

	if (is_open && !has_cause) {
		why_put_job_name(n->out, j);
		buf_puts(n->out, " is waiting for a response. ");
	}
	if (is_open && has_cause)
		why_put_undo(n->out, n->sh);
	if (is_open && !sim_under_way(n->w))
		buf_puts(n->out, n->display->offers_space ? "SPACE advances the clock. "
							  : "`wait N` lets N seconds pass. ");
	return is_open || has_cause;
}

/* The lease whose end the explanation of an error tells; 0 if there is none. */
static int64_t explained_lease(const struct shell *sh, const struct command_error *e)
{
	const struct call *c = why_find_call(sh, e->call);
	int64_t lease = e->cause.session_lease;

	if (!lease && c && c->response &&
	    (!c->response->error || c->response->error == ERR_LEASE_NOT_FOUND)) {
		struct question q = why_question(sh, c);

		lease = why_missing_lease(&q);
	}
	const struct lease_change *revoke = lease_history_end(&sh->account.leases, lease, 0).revoke;

	return revoke && revoke->event <= sh->explanation.event ? lease : 0;
}

/* The explanation of a request without a response names its member's exit, and a late revision. */
static void note_unanswered(struct narrator *n, uint64_t call)
{
	const struct call *c = why_find_call(n->sh, call);

	if (!c || c->endpoint || n->account->command.start.program ||
	    c->ending == ENDED_BY_RESPONSE)
		return;
	if (c->ending == ENDED_BY_EXIT)
		n->told.exited = c->at;
	if (call_is_applied_late(c))
		n->told.revision = created_revision(&c->progress);
}

/* j is NULL if the command has ended. */
static void tell_further_keep_alives(struct narrator *n, const struct job *j)
{
	if (j && j->number && j->row == &cmd_lease_keep_alive)
		buf_printf(n->out,
			   "The command keeps renewing it in the background, as r%" PRIu64
			   ", until `interrupt r%" PRIu64 "`. ",
			   j->number, j->number);
}

/* A watcher that still runs after its cancellation is an informer that has listed again. */
static void tell_own_watcher(struct narrator *n, const struct watch_client *k)
{
	const struct trace_record *r = account_effect(n->account, EFFECT_WATCH_CANCEL);

	if (r && r->watch.watcher == k->number && k->state != WATCH_IS_CANCELED && !k->list_call) {
		buf_printf(n->out, "w%" PRIu32, k->number);
		why_put_cancel_cause(n->out, n->sh, k);
	}
	why_watcher(n->out, n->sh, k);
}

static void tell_own_outcome(struct narrator *n)
{
	const struct command_start *start = &n->account->command.start;
	const struct call *c = account_request(n->account, n->w);
	const struct job *j = own_job(n->sh);

	if (tell_endpoint_survey(n) && !n->account->command.error.text.n)
		return;
	if (shell_explain_command(n->sh, n->out)) {
		buf_putc(n->out, ' ');
		n->told.lock = start->row == &cmd_lock || start->row == &cmd_elect;
		n->told.leader = n->account->command.error.is_outage && !start->program &&
				 why_has_leader_again(n->sh, c);
		n->told.lease = explained_lease(n->sh, &n->account->command.error);
		note_unanswered(n, n->account->command.error.call);
	} else if (j && tell_waiting(n, j, c)) {
		n->told.lock = true;
	} else if (start->program) {
		tell_program(n);
	} else if (start->watcher) {
		tell_own_watcher(n, world_watch(n->w, start->watcher));
	} else if (!c) {
		tell_without_request(n);
	} else if (tell_lock(n, j, c)) {
		return;
	} else if (c->response && c->response->error) {
		shell_explain_call(n->sh, c, n->out);
		n->told.failure = c;
		note_unanswered(n, c->id);
	} else if (c->response) {
		tell_result(n, c);
		tell_further_keep_alives(n, j);
	}
}

static void put_idle_time(struct buf *out, const struct shell *sh)
{
	time_put_clock(out, sh->w->now_ms - sh->account.command.start_ms);
	buf_printf(out, " passed, and the store stays at revision %" PRId64 ". ",
		   world_member(sh->w, world_counters_member(sh->w))->store.current_rev);
}

/* For a command without any effect on the cluster. */
static bool ended_background_command(const struct shell *sh)
{
	const struct command_account *own = &sh->account.command;

	if (own->error.text.n)
		return false;
	return own->start.row == &cmd_interrupt || own->start.row == &cmd_terminate ||
	       own->start.signaled;
}

static void tell_results(struct narrator *n)
{
	tell_expiries(n);
	tell_client_results(n);
	tell_missed_deletes(n);
}

/* The command's outcome comes first, unless it would push other clients' results out of the display. */
static void tell_outcome_and_results(struct narrator *n)
{
	const struct command_account *own = &n->account->command;
	scoped(buf) outcome = {0};

	tell_own_outcome(n);
	narrator_accept(n);
	size_t outcome_length = n->text.n;
	struct told told = n->told;

	tell_cluster_changes(n);
	narrator_accept(n);
	size_t results_start = n->text.n;

	tell_results(n);
	if (narrator_has_room(n))
		return;
	if (n->text.n > results_start && own->error.text.n)
		buf_printf(&outcome, "`%s` failed. ", own->start.row->name);
	buf_put_bytes(&outcome, (struct bytes){n->text.p, outcome_length});
	buf_clear(&n->text);
	n->told = told;
	tell_results(n);
	buf_put_bytes(&n->text, buf_bytes(&outcome));
	n->told.subject = NULL;
	n->accepted = n->told;
	tell_cluster_changes(n);
	narrator_offer(n);
}

/* `why` tells the last error itself, and leaves a success to STORY. */
static void tell_results_for_why(struct narrator *n)
{
	const struct explanation *e = &n->sh->explanation;
	struct command_error error = shell_last_error(n->sh);

	tell_own_outcome(n);
	buf_clear(n->out);
	n->told.lease = e->is_error ? explained_lease(n->sh, &error) : e->lease;
	tell_cluster_changes(n);
	narrator_accept(n);
	tell_results(n);
}

static struct told narrate(struct buf *out, const struct shell *sh,
			   const struct narrative_display *display, bool is_for_why)
{
	scoped(buf) draft = {0};
	struct narrator n = {.sh = sh,
			     .w = sh->w,
			     .account = &sh->account,
			     .display = display,
			     .is_for_why = is_for_why,
			     .out = &draft};

	if (is_for_why)
		tell_results_for_why(&n);
	else
		tell_outcome_and_results(&n);
	tell_details(&n);
	buf_put_bytes(out, buf_bytes(&n.text));
	buf_free(&n.text);
	return n.told;
}

bool narrative_put_rest(struct buf *out, const struct shell *sh)
{
	if (!sh->account.command.start.row)
		return false;
	return narrate(out, sh, &(struct narrative_display){0}, true).outage;
}

bool narrative_put(struct buf *out, const struct shell *sh, const struct narrative_display *display)
{
	const struct command_account *own = &sh->account.command;
	size_t start = out->n;

	if (!own->start.row)
		return false;
	narrate(out, sh, display, false);
	if (out->n == start && sh->w->now_ms > own->start_ms &&
	    !account_open_request(&sh->account, sh->w) &&
	    world_member(sh->w, world_counters_member(sh->w))->store.current_rev ==
		own->start_revision)
		put_idle_time(out, sh);
	if (out->n == start && ended_background_command(sh))
		buf_puts(out, "The background command has ended. ");
	return out->n > start;
}

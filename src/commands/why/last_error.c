/* Finds the cause of an error at the moment of the failure, and prints it later. */
#include "commands/why/last_error.h"

#include <inttypes.h>

#include "commands/etcdctl/rows.h"
#include "commands/why/join.h"
#include "commands/why/story/sentences.h"
#include "commands/why/why.h"
#include "shell/interpreter/table.h"
#include "sim/cluster/client/endpoint.h"

const struct call *why_find_call(const struct shell *s, uint64_t id)
{
	const struct call *c = id ? world_recall(s->w, id) : NULL;

	return c || !id ? c : account_failure(&s->account, id);
}

static void trim_spaces(struct buf *out)
{
	while (out->n && out->p[out->n - 1] == ' ')
		out->p[--out->n] = 0;
}

/* ---- at the moment of the failure ---- */

static void put_question(struct buf *out, struct question q)
{
	static void (*const kinds[])(struct buf *, const struct question *) = {
	    why_no_answer, why_refused, why_lease, why_not_allowed, why_member};
	const struct call *c = q.c;
	size_t before = out->n;

	if (q.error == ERR_NONE && c->req->kind == REQ_TXN && c->response &&
	    !c->response->txn.succeeded)
		why_failed_compare(out, &q, true);
	if (q.error == ERR_NONE && c->req->kind == REQ_LEASE_KEEP_ALIVE && c->response &&
	    c->response->keep_alive.ttl <= 0)
		q.error = ERR_LEASE_NOT_FOUND;
	for (size_t i = 0; q.error && i < sizeof kinds / sizeof *kinds; i++)
		kinds[i](out, &q);
	if (q.error && out->n == before)
		buf_printf(
		    out, "%s rejected the request. `why` followed by the error's text looks it up.",
		    address_name(call_address(c)));
}

static void end_sentence(struct buf *out)
{
	buf_puts(out, out->n && out->p[out->n - 1] != ' ' ? " " : "");
}

static bool is_sent_to_each_member(const struct command_row *row)
{
	return row == &cmd_defrag || row == &cmd_endpoint_status || row == &cmd_endpoint_hashkv ||
	       row == &cmd_endpoint_health;
}

static void put_further_failure(struct buf *out, const struct shell *s, const struct call *c)
{
	end_sentence(out);
	if (c->obstacle.kind) {
		buf_printf(out, "The request to S%u failed too. ", c->at);
		why_put_obstacle(out, s->w, c->obstacle, PAST);
	} else {
		buf_printf(out, "The request to S%u failed too: %s. ", c->at,
			   response_error_text(c->response));
	}
}

/* What the command of a failed call has met at its other members. */
static void put_other_members(struct buf *out, const struct shell *s, const struct call *failed)
{
	const struct command_account *own = &s->account.command;
	unsigned defragmented = 0;

	if (failed->command != own->start.number || !is_sent_to_each_member(own->start.row))
		return;
	for (size_t i = 0; i < own->nrequests; i++) {
		const struct call *c = own->requests[i];

		if (!c->at || c->endpoint || c->req->kind != failed->req->kind)
			continue;
		if (c->req->kind == REQ_DEFRAGMENT && stage_is_passed(&c->progress, STAGE_RESULT))
			defragmented |= 1U << c->at;
		if (c->response->error && c->at != failed->at)
			put_further_failure(out, s, c);
	}
	if (!defragmented)
		return;
	end_sentence(out);
	put_member_list(out, defragmented);
	buf_printf(out, " %s defragmented. ", defragmented & (defragmented - 1) ? "were" : "was");
}

/* Returns whether the call failed in an outage. */
static bool put_call_cause(struct buf *out, const struct shell *s, const struct call *c)
{
	struct question q = why_question(s, c);
	bool names_obstacle = why_is_unanswered(&q) || q.error == ERR_NO_LEADER;

	if (!c->endpoint || !why_endpoint(out, s->w, c))
		put_question(out, q);
	put_other_members(out, s, c);
	if (!why_is_outage(&q))
		return false;
	end_sentence(out);
	why_put_overlapped_joins(out, s->w, q.c);
	why_put_faults(out, &s->account, names_obstacle ? q.c->obstacle : (struct obstacle){0});
	return true;
}

static void put_cancellation(struct buf *out, const struct shell *s, const struct watch_client *k)
{
	if (!k)
		return;
	if (k->state == WATCH_IS_CANCELED) {
		why_watcher_is_silent(out, s, k);
	} else if (k->cancel_compact) {
		buf_printf(out,
			   "w%" PRIu32 " needed a revision below %" PRId64
			   ", which had been compacted. "
			   "An informer then lists again, and watches from the list's "
			   "revision + 1.",
			   k->number, k->cancel_compact);
	} else if (k->informer && why_watch_met_outage(k)) {
		buf_printf(out, "w%" PRIu32, k->number);
		why_put_cancel_cause(out, s, k);
	}
	if (why_watch_met_outage(k))
		why_put_faults(out, &s->account, (struct obstacle){0});
}

/* A command that ran until the shell's patience ended.  Returns whether it waited for the cluster. */
static bool put_interruption(struct buf *out, const struct shell *s, const struct command_error *e)
{
	if (why_interrupted_lock(out, s, e))
		return false;
	if (e->row == &cmd_lease_keep_alive) {
		buf_puts(out,
			 "`lease keep-alive ID &` renews in the background; --once renews once. "
			 "In the foreground it never ends, so it was interrupted.");
		return false;
	}
	buf_puts(out, "The command was still waiting when it was interrupted. ");
	why_put_obstacle(out, s->w, e->cause.obstacle, PAST);
	why_put_faults(out, &s->account, e->cause.obstacle);
	return true;
}

static bool explain_error(struct buf *out, const struct shell *s, const struct command_error *e)
{
	const struct call *c = why_find_call(s, e->call);
	const struct watch_client *k = e->row ? NULL : world_watch(s->w, e->cause.watcher);
	bool is_outage = k && why_watch_met_outage(k);

	if (endpoint_real(s->w))
		return false;
	if (e->cause.session_lease)
		is_outage = why_session_ended(out, s, e->cause.session_lease);
	else if (!e->row)
		put_cancellation(out, s, k);
	else if (row_asks_api_server(e->row))
		is_outage = why_kubectl(out, s, &e->cause);
	else if (c)
		is_outage = put_call_cause(out, s, c);
	if (!out->n && e->cause.kind == CAUSE_INTERRUPTED)
		is_outage = put_interruption(out, s, e);
	else if (!out->n)
		why_typed(out, e);
	trim_spaces(out);
	return is_outage;
}

static const char *explain_read(struct buf *out, const struct shell *s, const struct call *c,
				int64_t *lease)
{
	const struct response *r = c->response;
	bool deletes = c->req->kind == REQ_DELETE_RANGE;

	if (endpoint_real(s->w) || !r || r->error || (deletes && r->del.deleted))
		return NULL;
	if (!deletes && r->range.count && !c->req->range.serializable)
		return NULL;
	struct question q = why_question(s, c);

	if (!deletes &&
	    (why_cached(out, s->w, c) || (r->range.count && q.c->at && why_stale(out, &q))))
		return "returned stale data";
	if (!deletes && r->range.count)
		return NULL;
	const struct request read = {
	    .kind = REQ_RANGE,
	    .range = {.range = q.c->req->del.range, .revision = r->header.revision}};
	const struct call as_read = {.req = &read};

	q.c = deletes ? &as_read : q.c;
	*lease = why_nothing(out, &q, deletes ? "deletes" : "reads");
	trim_spaces(out);
	return "found nothing";
}

const struct explainer why_explainer = {explain_error, explain_read};

/* ---- later ---- */

static void put_write_outcome(struct buf *out, const struct shell *s, const struct call *c)
{
	end_sentence(out);
	if (c) {
		struct question q = why_question(s, c);

		why_put_write_outcome(out, &q);
	}
}

void why_put_outage_advice(struct buf *out, const struct shell *s, uint32_t watcher,
			   const struct call *c)
{
	const struct watch_client *k = world_watch(s->w, watcher);

	if (k)
		why_put_watch_advice(out, s, k, true);
	else
		why_put_next_step(out, s, c);
}

bool shell_explain(const struct shell *s, struct buf *out)
{
	const struct explanation *e = &s->explanation;
	const struct call *c = why_find_call(s, e->call);

	if (!e->cause.n)
		return false;
	buf_put_bytes(out, buf_bytes(&e->cause));
	put_write_outcome(out, s, c);
	if (e->is_outage)
		why_put_outage_advice(out, s, s->last_error_cause.watcher, c);
	trim_spaces(out);
	return true;
}

bool shell_explain_command(const struct shell *s, struct buf *out)
{
	const struct command_error *e = &s->account.command.error;

	if (!e->explained.n)
		return false;
	buf_put_bytes(out, e->explained);
	put_write_outcome(out, s, why_find_call(s, e->call));
	trim_spaces(out);
	return true;
}

/* A call has no stored cause if its command did not print the error, or a later one has failed. */
void shell_explain_call(const struct shell *s, const struct call *c, struct buf *out)
{
	const struct call *present = why_find_call(s, c->id);

	if (s->explanation.call == c->id && s->explanation.cause.n)
		buf_put_bytes(out, buf_bytes(&s->explanation.cause));
	else
		put_call_cause(out, s, c);
	put_write_outcome(out, s, present ? present : c);
	end_sentence(out);
}

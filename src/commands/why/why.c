/* why: the last error in plain words, with the numbers behind it and what to do. */
#include <inttypes.h>

#include "etcd/api/bug.h"
#include "sim/invariants/check.h"
#include "shell/interpreter/command.h"
#include "base/go/number.h"
#include "shell/interpreter/labels.h"
#include "shell/interpreter/screen_setting.h"
#include "shell/explain/error_log.h"
#include "shell/paste/paste.h"
#include "commands/simulator/own_faults.h"
#include "commands/why/kubectl.h"
#include "commands/why/why.h"
#include "commands/why/last_error.h"
#include "kube/components/view.h"
#include "sim/cluster/client/endpoint.h"

void shell_explain_call(const struct shell *s, const struct call *c, struct buf *out)
{
	static void (*const kinds[])(struct buf *, const struct question *) = {
	    why_no_answer, why_refused, why_lease, why_not_allowed, why_member};
	struct question q = why_question(s, c);
	size_t before = out->n;

	if (c->endpoint && why_endpoint(out, s->w, c))
		return;
	if (q.error == ERR_NONE && c->req->kind == REQ_TXN && c->response &&
	    !c->response->txn.succeeded)
		why_failure(out, &q);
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

/* The call as the world has it now, else as the account kept it; NULL if both have forgotten it. */
static const struct call *find_call(const struct shell *s, uint64_t id)
{
	const struct call *c = id ? world_call(s->w, id) : NULL;
	const struct failed_request *failure = account_failure(&s->account, id);

	return c ? c : failure ? &failure->call : NULL;
}

static void explain_canceled_watcher(struct buf *out, const struct shell *s)
{
	for (size_t i = s->w->watches.n; i-- > 0;) {
		const struct watch_client *k = &s->w->watches.v[i];

		if (k->number == s->last_error_watcher && k->state == WATCH_IS_CANCELED)
			why_watcher_is_silent(out, s, k);
		else if (k->number == s->last_error_watcher && k->cancel_compact)
			buf_printf(out,
				   "w%" PRIu32 " needed a revision below %" PRId64
				   ", which had been compacted. "
				   "An informer then lists again, and watches from the list's "
				   "revision + 1.",
				   k->number, k->cancel_compact);
	}
}

static void explain(struct buf *out, const struct shell *s, const struct command_error *e)
{
	const struct call *c = find_call(s, e->call);
	size_t before = out->n;

	if (e->session_lease)
		why_session_ended(out, s, e->session_lease);
	else if (bytes_starts(e->text, BYTES("canceled")))
		explain_canceled_watcher(out, s);
	else if (e->row && row_asks_api_server(e->row))
		why_kubectl(out, s, e->text);
	else if (c)
		shell_explain_call(s, c, out);
	if (out->n == before && !why_interrupted_lock(out, s, e))
		why_typed(out, e);
	while (out->n > before && out->p[out->n - 1] == ' ')
		out->p[--out->n] = 0;
}

bool shell_explain(const struct shell *s, struct buf *out)
{
	struct command_error e = shell_last_error(s);

	if (e.text.n)
		explain(out, s, &e);
	return e.text.n > 0;
}

bool shell_explain_command(const struct shell *s, struct buf *out)
{
	const struct command_error *e = &s->account.command.error;

	if (e->text.n)
		explain(out, s, e);
	return e->text.n > 0;
}

/* What etcd promises was broken: by what, and how one goes on. */
static void put_broken_rule(struct buf *out, const struct world *w, const struct violation *v)
{
	buf_printf(out, "%s is broken: %s\n", v->rule, v->text);
	for (int b = 0; b < BUG_COUNT; b++)
		if (bug_on(w->cfg.bugs, (enum bug)b))
			buf_printf(out, "The bug %s is enabled: %s\n", bug_row((enum bug)b)->name,
				   bug_row((enum bug)b)->what);
	buf_puts(out, "From here on the cluster does not behave like a correct etcd. Use `back` to "
		      "undo this, or `new` to start again.\n");
}

/* The newest request, if it was a read, or a delete of nothing, that was answered; NULL: it was not. */
static const struct call *newest_read(const struct shell *s)
{
	for (size_t i = s->w->calls.n; i-- > 0 && s->status_before == STATUS_OK;) {
		const struct call *c = &s->w->calls.v[i];
		if (!c->number)
			continue;
		if (!c->response || c->response->error)
			return NULL;
		bool in_vain = c->req->kind == REQ_DELETE_RANGE && !c->response->del.deleted;
		return c->req->kind == REQ_RANGE || in_vain ? c : NULL;
	}
	return NULL;
}

static bool found_nothing(const struct shell *s)
{
	const struct call *c = newest_read(s);

	return c && (c->req->kind != REQ_RANGE || c->response->range.count == 0);
}

/* A read that went well and surprises: it found nothing, or what is old.  False: it does not. */
static bool explain_read(const struct shell *s, struct buf *out)
{
	const struct call *c = newest_read(s);

	if (!c)
		return false;
	if (why_cached(out, s->w, c))
		return true;
	struct question q = why_question(s, c);
	struct request read = {.kind = REQ_RANGE};
	const struct call as_read = {.req = &read};
	if (c->req->kind == REQ_DELETE_RANGE) {
		read.range.range = q.c->req->del.range;
		q.c = &as_read;
	} else if (c->response->range.count) {
		return q.c->at && why_stale(out, &q);
	}
	buf_puts(out, "Nothing was found.\n");
	why_nothing(out, &q);
	return true;
}

/* A dash or a quote of a word processor changes what is asked, and no error tells.  False: the
 * newest request has none. */
static bool explain_signs(const struct shell *s, struct buf *out)
{
	const struct call *c = s->w->calls.n ? &s->w->calls.v[s->w->calls.n - 1] : NULL;
	size_t before = out->n;

	if (c && label_of(s, c))
		pasted_lookalikes(bytes_of(label_of(s, c)->text), out);
	if (out->n > before)
		buf_putc(out, '\n');
	return out->n > before;
}

static void put_last_error(const struct shell *s, struct buf *out, const char *label)
{
	buf_puts(out, label);
	buf_put_bytes(out, buf_bytes(&s->last_error));
	buf_putc(out, '\n');
	shell_explain(s, out);
	buf_putc(out, '\n');
}

/* The newest cause comes first: a surprising read, the last command's error, what is held up now. */
static void explain_last(const struct shell *s, struct buf *out)
{
	bool signs = explain_signs(s, out), has_error = s->last_error.n > 0;
	bool is_older = s->status_before == STATUS_OK &&
			s->last_error_command < s->account.command.start.number;

	if (explain_read(s, out)) {
		why_end_line(out);
		return;
	}
	if (has_error && !is_older)
		put_last_error(s, out, "");
	bool pending = why_pending(out, s);

	if (has_error && is_older)
		put_last_error(s, out, pending ? "Earlier: " : "");
	if (!has_error && !pending && !signs)
		buf_puts(out, "No command has failed so far.\n");
}

/* `why w1` and `why r2`.  Returns false if the text is no such name. */
static bool explain_named(const struct shell *s, struct bytes name, struct buf *out)
{
	uint64_t n;

	if (name.n < 2 || !strchr("wr", name.p[0]) ||
	    !go_parse_uint((struct bytes){name.p + 1, name.n - 1}, 10, &n, NULL) || !n ||
	    n > UINT32_MAX)
		return false;
	const struct watch_client *k = name.p[0] == 'w' ? world_watch(s->w, (uint32_t)n) : NULL;
	const struct job *j = NULL;

	for (size_t i = 0; name.p[0] == 'r' && i < s->bg.n; i++)
		j = s->bg.v[i]->number == n ? s->bg.v[i] : j;
	if (k)
		why_watcher(out, s, k);
	else if (!j)
		buf_printf(out, "%.*s is not running.", (int)name.n, name.p);
	else if (!why_job_waits(out, s, j))
		buf_printf(out, "r%" PRIu64 " is running, and nothing holds it up.", n);
	why_end_line(out);
	return true;
}

/* Only the error's text is known, not the members' state. */
static void explain_on_real_cluster(const struct shell *s, struct bytes given, struct buf *out)
{
	struct bytes error = given.n ? given : buf_bytes(&s->last_error);

	if (!error.n)
		buf_puts(out, "No command has failed so far.\n");
	else if (bytes_is(error, "FAILURE"))
		buf_puts(out, "A comparison of the txn was false, so its failure branch ran.\n");
	else if (bytes_is(error, "interrupted"))
		buf_puts(
		    out,
		    "The command was interrupted. A write that was sent may still take effect.\n");
	else if (given.n || s->last_error_call || bytes_starts(error, BYTES("canceled")))
		error_text_explain(error, out, "etcdscope ");
	else if (s->last_error_row)
		buf_printf(out, "%s\nUsage: %s\n", error.p, s->last_error_row->usage);
	else
		buf_printf(out,
			   "%s\nThis error is from etcdscope, not from the cluster: see "
			   "etcdscope-connect(1).\n",
			   error.p);
}

static void why_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct buf *out = command_out(s);
	const struct violation *v = shell_violation(s);

	command_end(j);
	if (endpoint_real(s->w)) {
		explain_on_real_cluster(s, p->args.n ? p->args.v[0] : BYTES(""), out);
		return;
	}
	if (p->args.n) {
		if (!explain_named(s, p->args.v[0], out))
			error_text_explain(p->args.v[0], out, "");
		return;
	}
	if (v)
		put_broken_rule(out, s->w, v);
	bool own = own_faults_explain(out, s->w);
	if ((!v && !own) || s->last_error.n || found_nothing(s))
		explain_last(s, out);
	if (kube_last_advice(s->w) &&
	    (!s->last_error.n || s->status_before == STATUS_OK ||
	     (s->last_error_row && row_asks_api_server(s->last_error_row))))
		buf_puts(out, kube_last_advice(s->w));
	kube_put_stale_cache_note(out, s->w);
}

const struct command_row cmd_why = {
    .name = "why",
    .modes = IN_ANY_MODE,
    .group = GROUP_LOOKING,
    .usage = "why [<watcher> | <request> | <text>]",
    .summary = "Explains the last error, and what is waiting or silent now",
    .description = "`why w1` explains one watcher, and `why r2` one background command. With any "
		   "other text, it looks up an error message of a real cluster.",
    .example = "why etcdserver: mvcc: database space exceeded",
    .run = why_run,
};

/* why: the last error in plain words, with the numbers behind it and what to do. */
#include <inttypes.h>

#include "etcd/api/bug.h"
#include "sim/invariants/check.h"
#include "shell/interpreter/command.h"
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

/* If an endpoint has forwarded the call, the question is about the forwarded one. */
static struct question question_of(const struct world *w, const struct call *c)
{
	enum error error = c->response ? c->response->error : ERR_NONE;

	w = endpoint_backend(w, c->endpoint);
	if (c->forwarded && world_call(w, c->forwarded))
		c = world_call(w, c->forwarded);
	unsigned at = c->at ? c->at : world_view(w);

	return (struct question){.w = w, .c = c, .m = world_member(w, at ? at : 1), .error = error};
}

void explain_call(struct buf *out, const struct world *w, const struct call *c)
{
	static void (*const kinds[])(struct buf *, const struct question *) = {
	    why_no_answer, why_refused, why_lease, why_not_allowed, why_member};
	struct question q = question_of(w, c);

	if (c->endpoint && why_endpoint(out, w, c))
		return;
	if (q.error == ERR_NONE && c->req->kind == REQ_TXN)
		why_failure(out, &q);
	for (size_t i = 0; q.error && i < sizeof kinds / sizeof *kinds; i++)
		kinds[i](out, &q);
}

/* A watcher's user may not read its range: as for a read of it. */
static void explain_login(struct buf *out, const struct world *w, const struct watch_client *c)
{
	const struct request read = {.kind = REQ_RANGE, .user = c->user, .range.range = c->range};
	const struct call call = {.req = &read, .at = c->at, .endpoint = c->endpoint};
	struct question q = question_of(w, &call);

	q.error = c->cancel_reason == ERR_WATCH_DENIED ? ERR_PERMISSION_DENIED : ERR_USER_EMPTY;
	why_not_allowed(out, &q);
}

/* A watcher that was canceled last. */
static bool explain_watcher(struct buf *out, const struct world *w)
{
	for (size_t i = w->watches.n; i-- > 0;) {
		const struct watch_client *c = &w->watches.v[i];
		if (c->gone || c->state != WATCH_IS_CANCELED)
			continue;
		if (c->cancel_compact > 0)
			buf_printf(out,
				   "w%" PRIu32 " asked for revision %" PRId64
				   ", but the history below %" PRId64
				   " is compacted (410 Gone in Kubernetes). List again, then watch "
				   "from the list's revision + 1.",
				   c->number, c->from > 0 ? c->from : c->asked_rev,
				   c->cancel_compact);
		else if (c->cancel_reason == ERR_WATCH_DENIED ||
			 c->cancel_reason == ERR_WATCH_NO_USER)
			explain_login(out, w, c);
		else
			buf_printf(
			    out, "w%" PRIu32 " was canceled by the server: %s.", c->number,
			    c->cancel_reason == ERR_NONE
				? "its range is empty, because the end is not greater than the key"
				: error_text(c->cancel_reason));
		return true;
	}
	return false;
}

bool shell_explain(const struct shell *s, struct buf *out)
{
	const struct call *c = s->last_error_call ? world_call(s->w, s->last_error_call) : NULL;
	struct bytes error = buf_bytes(&s->last_error);
	size_t before = out->n;

	if (error.n == 0)
		return false;
	if (c)
		explain_call(out, s->w, c);
	else if (bytes_starts(error, BYTES("canceled")))
		explain_watcher(out, s->w);
	else if (s->last_error_row && s->last_error_row->is_program &&
		 !bytes_is(error, "interrupted"))
		why_kubectl(out, s->w, error);
	if (out->n == before)
		why_typed(out, error, s->last_error_row);
	return true;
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
	struct question q = question_of(s->w, c);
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

/* What went wrong last, as the client was told, and why. */
static void explain_last(struct shell *s, struct buf *out)
{
	bool signs = explain_signs(s, out);
	bool read = explain_read(s, out);

	if (!read && s->last_error.n == 0) {
		if (!signs)
			buf_puts(out, "No command has failed so far.");
	} else if (!read) {
		buf_put_bytes(out, buf_bytes(&s->last_error));
		buf_putc(out, '\n');
		shell_explain(s, out);
	}
	buf_putc(out, '\n');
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
		error_text_explain(p->args.v[0], out, "");
		return;
	}
	if (v)
		put_broken_rule(out, s->w, v);
	bool own = own_faults_explain(out, s->w);
	if ((!v && !own) || s->last_error.n || found_nothing(s))
		explain_last(s, out);
	if (kube_last_advice(s->w) && (!s->last_error.n || s->status_before == STATUS_OK ||
				       (s->last_error_row && s->last_error_row->is_program)))
		buf_puts(out, kube_last_advice(s->w));
	kube_put_stale_cache_note(out, s->w);
}

const struct command_row cmd_why = {
    .name = "why",
    .modes = IN_ANY_MODE,
    .group = GROUP_LOOKING,
    .usage = "why [text]",
    .summary = "Explains the last error, or an error message that you give",
    .example = "why etcdserver: mvcc: database space exceeded",
    .run = why_run,
};

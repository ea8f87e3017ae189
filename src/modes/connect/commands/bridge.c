#include "modes/connect/commands/bridge.h"

#include "base/go/number.h"
#include "modes/connect/client/cluster.h"
#include "modes/connect/commands/dry_run.h"
#include "modes/connect/commands/mask.h"
#include "shell/interpreter/job.h"
#include "shell/interpreter/settle.h"
#include "shell/interpreter/command.h"
#include "sim/endpoints/keep.h"

/* ---- the endpoint ---- */

static struct bridge *bridge_of(const void *state)
{
	return *(void *const *)state;
}

static const char *token_of(const struct bridge *b, struct bytes user)
{
	for (size_t i = b->tokens.n; i-- > 0;)
		if (bytes_eq(b->tokens.v[i].user, user))
			return b->tokens.v[i].token;
	return NULL;
}

/* A streamed range is sent as an ordinary one, whose options the cluster would not reject. */
static bool reject_stream(struct world *w, const struct call *c)
{
	enum error e = c->req->kind == REQ_RANGE ? range_check_stream(&c->req->range) : ERR_NONE;
	struct response rejection = {.kind = REQ_RANGE, .error = e};

	if (e)
		endpoint_respond(w, c->id, keep(w->heap, &rejection, sizeof rejection));
	return e != ERR_NONE;
}

static void queue_request(struct world *w, void *state, const struct call *c)
{
	if (reject_stream(w, c))
		return;
	struct bridge *b = bridge_of(state);
	struct request *request = heap_alloc(w->heap, sizeof *request);

	*request = *c->req;
	if (request->kind == REQ_LEASE_GRANT)
		request->grant.id = b->next_lease;
	vec_push(&b->calls, (struct bridged_call){c->id,
						  {.request = request,
						   .members = members_at(c->asked, c->nasked),
						   .token = token_of(b, request->user)}});
}

static void note_doubt(struct bridge *b, const struct request *request, bool in_doubt)
{
	if (!in_doubt || access_needed(request) == ACCESS_READ)
		return;
	b->lost_request |= request->kind != REQ_LEASE_KEEP_ALIVE;
	buf_puts(&b->notes, "note: the outcome is unknown: the request was sent once and "
			    "may take effect\n");
}

static void cancel_request(struct world *, void *state, const struct call *c)
{
	struct bridge *b = bridge_of(state);

	for (size_t i = b->calls.n; i-- > 0;) {
		struct remote_call *call = &b->calls.v[i].call;
		if (b->calls.v[i].id != c->id)
			continue;
		if (!call->stream)
			buf_printf(&b->notes, "note: the request was not sent: %s\n",
				   remote_why_no_login(b->remote, "no member was available"));
		if (!call->stream && (!call->members || access_needed(c->req) != ACCESS_READ))
			b->lost_request = true;
		note_doubt(b, c->req, call->in_doubt);
		remote_call_cancel(call);
		vec_remove(&b->calls, i);
	}
}

static void queue_watch(struct world *, void *state, const struct watch_client *c)
{
	struct bridge *b = bridge_of(state);
	struct remote_watch watch = {.spec = {.range = c->range,
					      .revision = c->from,
					      .prev_kv = c->prev_kv,
					      .progress_notify = c->progress_notify},
				     .members = members_at(c->asked, c->nasked),
				     .token = token_of(b, c->user)};

	vec_push(&b->watches, (struct bridged_watch){
				  c->stream, c->number, c->session ? c->session : c->number, watch,
				  b->remote->now_ms + b->remote->options->dial_timeout_ms});
}

static void unwatch(struct world *, void *state, uint64_t stream)
{
	struct bridge *b = bridge_of(state);

	for (size_t i = b->watches.n; i-- > 0;) {
		if (b->watches.v[i].stream == stream) {
			remote_watch_close(&b->watches.v[i].watch);
			vec_remove(&b->watches, i);
		}
	}
}

/* The watchers of one `watch -i` have separate streams here; `stream` is that of the first. */
static void request_progress(struct world *, void *state, uint64_t stream)
{
	struct bridge *b = bridge_of(state);
	uint32_t session = 0;

	for (size_t i = 0; i < b->watches.n; i++) {
		if (b->watches.v[i].stream == stream)
			session = b->watches.v[i].session;
		if (b->watches.v[i].session == session)
			remote_watch_request_progress(&b->watches.v[i].watch);
	}
}

static unsigned member_named(const void *state, struct bytes name)
{
	return remote_member_named(bridge_of(state)->remote, name);
}

static const char *member_url(const void *state, unsigned member, bool discovered)
{
	return remote_member_url(bridge_of(state)->remote, member, discovered);
}

static int64_t next_stop(const struct world *w, const void *state)
{
	int64_t stop_ms = bridge_of(state)->stop_ms;

	return stop_ms > w->now_ms ? stop_ms : INT64_MAX;
}

static const struct endpoint_kind endpoint = {
    .actor = {.name = "real cluster", .size = sizeof(void *), .next_ms = next_stop},
    .request = queue_request,
    .cancel = cancel_request,
    .watch = queue_watch,
    .unwatch = unwatch,
    .request_progress = request_progress,
    .member_named = member_named,
    .member_url = member_url,
};

/* ---- responses ---- */

/* Returns whether the call has ended. */
static bool poll_call(struct bridge *b, struct bridged_call *c)
{
	const struct request *request = c->call.request;
	struct response *response = remote_call_poll(b->remote, &c->call);

	if (!response)
		return false;
	note_doubt(b, request, c->call.in_doubt);
	if (response->error && access_needed(request) != ACCESS_READ)
		b->failed_write |= request->kind != REQ_LEASE_KEEP_ALIVE;
	/* The shell's client would retry a grant or revoke after an error that it recognises. */
	if (response->error && access_needed(request) != ACCESS_READ &&
	    rpc_status_of(response->error).code == RPC_UNAVAILABLE)
		response->error = ERR_OTHER;
	if (!response->error && request->kind == REQ_AUTHENTICATE)
		vec_push(&b->tokens, (struct user_token){request->auth.user,
							 remote_call_token(b->remote, &c->call)});
	if (!response->error && request->kind == REQ_LEASE_GRANT && b->next_lease)
		b->next_lease++;
	if (!response->error && b->rewrite)
		b->rewrite(b->shell->w, response);
	if (!response->error && b->remote->options->hide_values)
		mask_response(b->remote->heap, response);
	if (response->header.revision)
		b->newest_revision = response->header.revision;
	b->saw_secret |= mentions_secret(c->call.message);
	endpoint_respond(b->shell->w, c->id, response);
	return true;
}

static void deliver(struct bridge *b, const struct bridged_watch *w, const struct watch_answer *a)
{
	struct delivery d = {.r = {.revision = a->header.revision,
				   .compact_revision = a->compact_revision,
				   .created = a->created,
				   .canceled = a->compact_revision != 0,
				   .progress = !a->created && !a->canceled && !a->nevents,
				   .events = a->events,
				   .nevents = a->nevents}};
	struct watch_format *format = watch_format_of(b->shell, w->watcher);

	if (format)
		format->real_header = a->header;
	if (b->remote->options->hide_values)
		d.r.events = mask_events(b->remote->heap, a->events, a->nevents);
	/* The shell reports an empty range by itself. */
	if (a->canceled && !a->compact_revision && !key_range_is_empty(w->watch.spec.range))
		d.refused = remote_error_named(a->cancel_reason);
	if (d.refused == ERR_OTHER)
		buf_printf(&b->notes, "note: the watch was canceled: %s\n", a->cancel_reason);
	for (size_t i = 0; i < a->nevents; i++)
		b->saw_secret |= mentions_secret(row_key(a->events[i].row));
	b->last_event_ms = b->remote->now_ms;
	endpoint_send(b->shell->w, w->stream, d);
}

static void abandon_watch(struct bridge *b, uint64_t stream)
{
	struct world *w = b->shell->w;

	b->lost_request = true;
	buf_puts(&b->notes, "note: no member confirmed the watch within --dial-timeout\n");
	endpoint_send(w, stream, (struct delivery){.refused = ERR_DEADLINE});
	unwatch(w, endpoint_state(w, ADDRESS_REAL), stream);
}

/* Events wait for a command's response, so that they are printed together and in order. */
static void poll_watch(struct bridge *b, struct bridged_watch *w)
{
	bool hold = b->shell->fg && b->shell->fg->wait != WAIT_TIME;
	struct watch_answer answer;

	while (!(hold && w->watch.created) && remote_watch_poll(b->remote, &w->watch, &answer)) {
		deliver(b, w, &answer);
		if (answer.canceled) {
			unwatch(b->shell->w, endpoint_state(b->shell->w, ADDRESS_REAL), w->stream);
			return;
		}
	}
	if (b->last_event_ms < w->watch.heard_ms)
		b->last_event_ms = w->watch.heard_ms;
	if (!w->watch.created && b->remote->now_ms >= w->create_by_ms)
		abandon_watch(b, w->stream);
}

/* ---- driving the shell ---- */

static void advance_shell(struct bridge *b)
{
	struct shell *shell = b->shell;
	struct world *w = shell->w;

	b->stop_ms = b->remote->now_ms - b->epoch_ms;
	while (shell->settling || sim_pending(w) || w->now_ms < b->stop_ms) {
		shell->on_event.n = 0; /* no event ever runs a command */
		if (shell_busy(shell)) {
			shell_step(shell);
			continue;
		}
		if (!sim_step(w))
			sim_advance(w, sim_next_ms(w));
		shell_poll_background(shell);
	}
}

void bridge_turn(struct bridge *b)
{
	do {
		advance_shell(b);
		for (size_t i = 0; i < b->calls.n;)
			if (poll_call(b, &b->calls.v[i]))
				vec_remove(&b->calls, i);
			else
				i++;
		for (size_t i = b->watches.n; i-- > 0;)
			poll_watch(b, &b->watches.v[i]);
	} while (sim_pending(b->shell->w));
}

static void note_undialed(struct bridge *b, const struct command_line *l)
{
	const struct remote *r = b->remote;

	for (size_t i = 0; i < l->nargs; i++)
		for (unsigned m = 0;
		     bytes_starts(l->args[i], BYTES("--cluster")) && m < r->nmembers; m++)
			if (r->members[m].listed && !r->members[m].channel)
				buf_printf(&b->notes,
					   "note: %s was left out: start etcdscope with --cluster "
					   "to dial it\n",
					   r->members[m].name);
}

/* Puts the program's --command-timeout first, so that the line's own has priority. */
static struct command_line with_timeout(struct remote *r, struct command_line l)
{
	scoped(buf) flag = {0};

	if (!r->options->command_timeout_ms || l.row->group != GROUP_ETCDCTL)
		return l;
	struct bytes *args = heap_alloc(r->heap, (l.nargs + 1) * sizeof *args);
	buf_puts(&flag, "--command-timeout=");
	go_put_duration(&flag, r->options->command_timeout_ms);
	args[0] = (struct bytes){heap_dup_bytes(r->heap, flag.p, flag.n), flag.n};
	for (size_t i = 0; i < l.nargs; i++)
		args[i + 1] = l.args[i];
	l.args = args;
	l.nargs++;
	return l;
}

void bridge_begin(struct bridge *b, const struct command_line *l)
{
	remote_turn(b->remote, 0); /* its timeout counts from now */
	advance_shell(b);
	shell_set_member_ids(b->shell, b->remote);
	note_undialed(b, l);
	struct command_line line = with_timeout(b->remote, *l);
	shell_run(b->shell, &line);
	bridge_turn(b);
}

void bridge_take_parts(struct bridge *b, struct buf *out, struct output_parts *parts)
{
	shell_flush_notes(b->shell);
	output_append(out, parts, shell_output(b->shell));
	output_mark(parts, (struct output_part){
			       .begin = out->n, .end = out->n + b->notes.n, .kind = OUTPUT_NOTE});
	buf_put_bytes(out, buf_bytes(&b->notes));
	shell_clear_output(b->shell);
	buf_clear(&b->notes);
}

void bridge_take_output(struct bridge *b, struct buf *out)
{
	struct output_parts ignored = {0};

	bridge_take_parts(b, out, &ignored);
	vec_free(&ignored);
}

void bridge_init(struct bridge *b, struct remote *r)
{
	*b = (struct bridge){.remote = r, .newest_revision = remote_revision(r)};
	b->shell = shell_for_endpoint(&endpoint, b, r->version);
	b->shell->w->numbering = true;
	b->epoch_ms = r->now_ms - b->shell->w->now_ms;
}

void bridge_free(struct bridge *b)
{
	for (size_t i = 0; i < b->calls.n; i++)
		remote_call_cancel(&b->calls.v[i].call);
	for (size_t i = 0; i < b->watches.n; i++)
		remote_watch_close(&b->watches.v[i].watch);
	shell_free(b->shell);
	vec_free(&b->calls);
	vec_free(&b->watches);
	vec_free(&b->tokens);
	buf_free(&b->notes);
}

#include "tui/panes/reply.h"

#include <inttypes.h>

#include "shell/output/print.h"
#include "shell/interpreter/table.h"
#include "kube/object/object.h"
#include "shell/interpreter/labels.h"
#include "tui/panes/parts.h"
#include "etcd/grpc/follow.h"

bool call_is_of_last_command(const struct scene *s, const struct call *c)
{
	const struct shell *sh = player_shell(s->p);
	const struct command_row *row = player_command_row(s->p);

	return row && row->layer == LAYER_SHELL && label_of(sh, c)->command == sh->commands;
}

/* Commands during which an older request can still be answered. */
static bool only_drives(const struct command_row *row)
{
	return row->group == GROUP_TIME || row->group == GROUP_FAULTS || row->sets;
}

static bool only_steps(const struct command_row *row)
{
	return !row || row->stopped_as == STOPPED_STEPS || row->changes_no_state;
}

/* The newest call that a command made; NULL: there is none. */
static const struct call *reply_newest_call(const struct shell *sh)
{
	for (size_t i = sh->w->calls.n; i > 0; i--)
		if (label_of(sh, &sh->w->calls.v[i - 1]))
			return &sh->w->calls.v[i - 1];
	return NULL;
}

/* A command that asks several members goes on after a failure.  Once it has failed, that call is shown,
 * also if a background command has made later ones. */
static const struct call *deciding_call(const struct shell *sh, const struct call *newest)
{
	const struct account *a = &sh->account;
	const struct call *own =
	    a->command.error.text.n ? account_request(a, sh->w) : account_background_failure(a);
	bool has_failed = own && own->response && own->response->error;

	if (!newest || !has_failed)
		return newest;
	if (!a->command.error.text.n && own->command != newest->command)
		return newest;
	const struct call *failed = world_call(sh->w, own->id);

	return failed && label_of(sh, failed) ? failed : newest;
}

size_t reply_command_before(const struct scene *s, size_t end)
{
	enum { INPUTS_SEARCHED = 256 };

	for (size_t i = end; i > 0 && end - i < INPUTS_SEARCHED; i--) {
		const struct command_row *row = player_input_at(s->p, i - 1).row;
		if (!only_steps(row) && (!row->sets || i == player_inputs_begun(s->p)))
			return i;
	}
	return 0;
}

/* Successful keep-alives of real clients are folded: they would soon replace every other request. */
static const struct call *newest_served_call(const struct scene *s)
{
	for (size_t i = s->w->calls.n; i-- > 0;) {
		const struct call *c = &s->w->calls.v[i];
		bool renewed = c->outside && c->req->kind == REQ_LEASE_KEEP_ALIVE && c->response &&
			       !c->response->error && c->response->keep_alive.ttl;
		if (!renewed && label_of(player_shell(s->p), c) &&
		    follows_request(s->v->followed, c->client, c->req))
			return c;
	}
	return NULL;
}

/* Whether the last command is kubectl, and came after the call's.  A view has no inputs that would tell. */
static bool precedes_program(const struct shell *sh, const struct call *c)
{
	const struct command_start *last = &sh->account.command.start;

	return last->program && label_of(sh, c)->command < last->number;
}

const struct call *client_pane_call(const struct scene *s)
{
	const struct call *c =
	    deciding_call(player_shell(s->p), reply_newest_call(player_shell(s->p)));
	size_t newest = reply_command_before(s, player_inputs_begun(s->p));

	if (s->v->asks)
		return NULL;
	if (s->v->clients)
		return newest_served_call(s);
	if (c && !newest && precedes_program(player_shell(s->p), c))
		return NULL;
	if (!c || !newest || call_is_of_last_command(s, c))
		return c;
	struct player_input command = player_input_at(s->p, newest - 1);
	bool alive = c->state == CALL_OPEN || scene_is_new(s, c->done_event);
	if (alive && c->outside)
		return c;
	if (only_drives(player_attempt(s->p)->row ? player_attempt(s->p)->row : command.row))
		return alive ? c : NULL;
	bool is_its_own = label_of(player_shell(s->p), c)->command >= command.command;

	return is_its_own || (alive && only_steps(player_command_row(s->p))) ? c : NULL;
}

/* ---- the reply ---- */

/* etcdctl's commands print these two themselves.  Returns false for any other response. */
static bool put_without_printer(struct buf *out, const struct call *c)
{
	const struct response *r = c->response;

	if (r->kind == REQ_COMPACTION)
		buf_printf(out, "compacted revision %" PRId64 "\n", c->req->compaction.revision);
	else if (r->kind == REQ_LEASE_KEEP_ALIVE && r->keep_alive.ttl <= 0)
		buf_printf(out, "lease %016" PRIx64 " expired or revoked.\n",
			   (uint64_t)r->keep_alive.id);
	return r->kind == REQ_COMPACTION ||
	       (r->kind == REQ_LEASE_KEEP_ALIVE && r->keep_alive.ttl <= 0);
}

static int64_t lease_named_by(const struct request *req)
{
	if (req->kind == REQ_LEASE_REVOKE)
		return req->revoke.id;
	return req->kind == REQ_LEASE_KEEP_ALIVE ? req->keep_alive.id : 0;
}

/* A Kubernetes object is summarised.  A response alone does not tell who led before a move-leader. */
static void put_response(const struct scene *s, struct buf *out, struct output_parts *parts)
{
	const struct call *c = s->call;
	scoped(buf) text = {0};
	struct output_parts fields = {0};
	struct print_options options = {.version = s->w->cfg.etcd_version,
					.id = lease_named_by(c->req),
					.put_value = object_put_summary,
					.marker = &(struct output_marker){.parts = &fields}};

	if (!put_without_printer(&text, c) && c->req->kind != REQ_MOVE_LEADER)
		print_simple(&text, c->response, c->req, &options);
	if (!text.n && c->req->kind != REQ_RANGE)
		buf_puts(&text, "The request succeeded.\n");
	for (struct output rest = output_of(&text, &fields), line; output_next_line(&rest, &line);)
		reply_put_line(out, parts, line, 0);
	vec_free(&fields);
}

static void put_outcome(const struct scene *s, struct buf *out, struct output_parts *parts)
{
	const struct response *r = s->call->response;
	size_t from = out->n;

	if (r->error == ERR_NONE) {
		put_response(s, out, parts);
		return;
	}
	buf_printf(out, "Error: %s\n", response_error_text(r));
	output_mark(parts,
		    (struct output_part){.begin = from, .end = out->n, .kind = OUTPUT_ERROR});
}

void reply_put_line(struct buf *out, struct output_parts *parts, struct output line, uint32_t own)
{
	struct output_part first = output_part_at(line, 0);
	struct output_marker marker = {parts,
				       {.begin = out->n,
					.command = first.command == own ? 0 : first.command,
					.kind = first.kind}};

	if (first.kind != OUTPUT_PROMPT)
		output_put_line(out, &marker, line, true);
}

/* The command's output without lines of watchers, which stand in their own pane. */
static void put_printed(const struct scene *s, struct buf *out, struct output_parts *parts,
			struct output text)
{
	const struct command_row *row = player_command_row(s->p);
	bool all =
	    row && (row->group == GROUP_WATCHERS || row->stopped_as == STOPPED_TIME || row->stream);

	for (struct output line; output_next_line(&text, &line);)
		if (all || output_first_kind(line) != OUTPUT_EVENT)
			reply_put_line(out, parts, line, player_shell(s->p)->commands);
}

size_t reply_bytes_in_sight(const struct scene *s)
{
	enum { AHEAD = 32768, A_COLUMN = 4 };
	size_t top = s->v->focus == PANE_CLIENT ? s->v->place[PANE_CLIENT].top : 0;

	if (top == SIZE_MAX)
		return SIZE_MAX;
	return AHEAD + (top + (size_t)s->l.rows) * (size_t)s->l.columns * A_COLUMN;
}

void reply_put_waiting(struct buf *out, const struct world *w, const struct call *c)
{
	if (world_paused_client(w, c->command))
		buf_puts(out, "paused");
	else
		buf_printf(out, "waiting for %s to respond ...", address_name(call_address(c)));
}

void reply_put(const struct scene *s, struct buf *out, struct output_parts *parts)
{
	const struct call *c = s->call;
	struct output printed =
	    output_slice(shell_output(player_shell(s->p)), 0, reply_bytes_in_sight(s));

	if (s->v->asks)
		buf_puts(out, "?");
	else if (c &&
		 (c->state == CALL_OPEN || (c->unread && world_paused_client(s->w, c->command))))
		reply_put_waiting(out, s->w, c);
	else if (c && !call_is_of_last_command(s, c) && c->response)
		put_outcome(s, out, parts);
	else if (printed.text.n && (c || !only_steps(player_command_row(s->p))))
		put_printed(s, out, parts, printed);
	else if (c && c->response)
		put_outcome(s, out, parts);
	while (out->n && out->p[out->n - 1] == '\n')
		out->p[--out->n] = 0;
}

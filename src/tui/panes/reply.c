#include "tui/panes/reply.h"

#include <string.h>

#include "shell/output/print.h"
#include "shell/interpreter/table.h"
#include "kube/object/object.h"
#include "shell/interpreter/labels.h"
#include "tui/panes/parts.h"
#include "etcd/grpc/follow.h"

bool call_is_of_last_command(const struct scene *s, const struct call *c)
{
	const char *label = label_of(player_shell(s->p), c)->text,
		   *command = player_command_alone(s->p);
	size_t n = strlen(label);

	if (n > LABEL_MAX)
		return strncmp(label, command, LABEL_MAX) == 0;
	return strncmp(label, command, n) == 0 && (!command[n] || command[n] == ' ');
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

/* `set` and `stepping`. */
static bool only_configures(const struct command_row *row)
{
	return row->sets || (row->group == GROUP_TIME && row->stopped_as != STOPPED_TIME);
}

size_t reply_command_before(const struct scene *s, size_t end)
{
	enum { INPUTS_SEARCHED = 256 };

	for (size_t i = end; i > 0 && end - i < INPUTS_SEARCHED; i--) {
		const struct command_row *row = player_input_at(s->p, i - 1).row;
		if (!only_steps(row) && (!only_configures(row) || i == player_inputs_begun(s->p)))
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

const struct call *client_pane_call(const struct scene *s)
{
	const struct call *c = reply_newest_call(player_shell(s->p));
	size_t newest = reply_command_before(s, player_inputs_begun(s->p));

	if (s->v->asks)
		return NULL;
	if (s->v->clients)
		return newest_served_call(s);
	if (!c || !newest || call_is_of_last_command(s, c))
		return c;
	struct player_input command = player_input_at(s->p, newest - 1);
	bool alive = c->state == CALL_OPEN || scene_is_new(s, c->done_event);
	if (alive && c->outside)
		return c;
	if (only_drives(player_attempt(s->p)->row ? player_attempt(s->p)->row : command.row))
		return alive ? c : NULL;
	return strstr(command.text, label_of(player_shell(s->p), c)->text) ||
		       (alive && only_steps(player_command_row(s->p)))
		   ? c
		   : NULL;
}

/* ---- the reply ---- */

static void put_rows(struct buf *out, struct output_parts *parts, const struct range_response *r)
{
	for (size_t i = 0; i < r->n; i++) {
		struct output_marker marker = {parts, {.begin = out->n}};

		buf_put_bytes(out, row_key(r->kvs[i]));
		output_mark_field(&marker, out->n, OUTPUT_KEY);
		buf_putc(out, '\n');
		output_mark_field(&marker, out->n, OUTPUT_PLAIN);
		if (!object_put_summary(out, row_value(r->kvs[i])))
			buf_put_bytes(out, row_value(r->kvs[i]));
		output_mark_field(&marker, out->n, OUTPUT_VALUE);
		buf_putc(out, '\n');
	}
}

/* A response without keys, in etcdctl's words where the response alone determines them. */
static void put_other_response(struct buf *out, const struct call *c, unsigned version)
{
	struct print_options options = {.version = version};
	struct buf text = {0};

	if (c->req->kind == REQ_LEASE_REVOKE)
		options.id = c->req->revoke.id;
	if (c->req->kind == REQ_COMPACTION)
		buf_printf(&text, "compacted revision %lld",
			   (long long)c->req->compaction.revision);
	else if (c->req->kind != REQ_MOVE_LEADER)
		print_simple(&text, c->response, c->req, &options);
	text_safe(out, text.n ? buf_bytes(&text) : BYTES("The request succeeded."), true);
	buf_free(&text);
}

/* r is the response to the scene's call, or a part of it. */
static void put_response(const struct scene *s, struct buf *out, struct output_parts *parts,
			 const struct response *r)
{
	switch (r->kind) {
	case REQ_PUT:
		buf_puts(out, "OK\n");
		break;
	case REQ_RANGE:
		put_rows(out, parts, &r->range);
		break;
	case REQ_DELETE_RANGE:
		buf_printf(out, "%lld\n", (long long)r->del.deleted);
		break;
	case REQ_TXN:
		buf_puts(out, r->txn.succeeded ? "SUCCESS\n" : "FAILURE\n");
		for (size_t i = 0; i < r->txn.n; i++) {
			buf_putc(out, '\n');
			put_response(s, out, parts, &r->txn.responses[i]);
		}
		break;
	case REQ_LEASE_GRANT:
		buf_printf(out, "lease %016llx granted with TTL(%llds)\n",
			   (unsigned long long)r->grant.id, (long long)r->grant.ttl);
		break;
	case REQ_LEASE_KEEP_ALIVE:
		buf_printf(out, "lease %016llx ", (unsigned long long)r->keep_alive.id);
		if (r->keep_alive.ttl > 0)
			buf_printf(out, "keepalived with TTL(%lld)\n",
				   (long long)r->keep_alive.ttl);
		else
			buf_puts(out, "expired or revoked.\n");
		break;
	default:
		put_other_response(out, s->call, s->w->cfg.etcd_version);
	}
}

static void put_outcome(const struct scene *s, struct buf *out, struct output_parts *parts)
{
	const struct response *r = s->call->response;
	size_t from = out->n;

	if (r->error == ERR_NONE) {
		put_response(s, out, parts, r);
		return;
	}
	buf_printf(out, "Error: %s\n", response_error_text(r));
	output_mark(parts,
		    (struct output_part){.begin = from, .end = out->n, .kind = OUTPUT_ERROR});
}

void reply_put_line(struct buf *out, struct output_parts *parts, struct output line)
{
	struct output_marker marker = {parts, {.begin = out->n, .kind = output_first_kind(line)}};

	output_put_line(out, &marker, line, true);
}

/* The command's output without lines of watchers, which stand in their own pane. */
static void put_printed(struct buf *out, struct output_parts *parts, struct output text,
			const struct command_row *row)
{
	bool all =
	    row && (row->group == GROUP_WATCHERS || row->stopped_as == STOPPED_TIME || row->stream);

	for (struct output line; output_next_line(&text, &line);)
		if (all || output_first_kind(line) != OUTPUT_EVENT)
			reply_put_line(out, parts, line);
}

/* The reply as etcdctl prints it, from at most so many bytes; "" if there is nothing to say. */
static void put_reply_upto(const struct scene *s, struct buf *out, struct output_parts *parts,
			   size_t most)
{
	const struct call *c = s->call;
	struct output printed = output_slice(shell_output(player_shell(s->p)), 0, most);

	if (s->v->asks)
		buf_puts(out, "?");
	else if (c && c->state == CALL_OPEN)
		buf_printf(out, "waiting for %s to respond ...", address_name(call_address(c)));
	else if (c && !call_is_of_last_command(s, c) && c->response)
		put_outcome(s, out, parts);
	else if (printed.text.n && (c || !only_steps(player_command_row(s->p))))
		put_printed(out, parts, printed, player_command_row(s->p));
	else if (c && c->response)
		put_outcome(s, out, parts);
	while (out->n && out->p[out->n - 1] == '\n')
		out->p[--out->n] = 0;
}

size_t reply_bytes_in_sight(const struct scene *s)
{
	enum { AHEAD = 32768, A_COLUMN = 4 };
	size_t top = s->v->focus == PANE_CLIENT ? s->v->place[PANE_CLIENT].top : 0;

	return AHEAD + (top + (size_t)s->l.rows) * (size_t)s->l.columns * A_COLUMN;
}

void reply_put(const struct scene *s, struct buf *out, struct output_parts *parts)
{
	put_reply_upto(s, out, parts, reply_bytes_in_sight(s));
}

void reply_put_whole(const struct scene *s, struct buf *out)
{
	struct output_parts ignored = {0};

	put_reply_upto(s, out, &ignored, SIZE_MAX);
	vec_free(&ignored);
}

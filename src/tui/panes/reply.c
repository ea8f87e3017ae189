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

const struct call *reply_newest_call(const struct shell *sh)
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

static void put_rows(struct buf *out, const struct range_response *r)
{
	for (size_t i = 0; i < r->n; i++) {
		buf_put_bytes(out, row_key(r->kvs[i]));
		buf_putc(out, '\n');
		if (!object_put_summary(out, row_value(r->kvs[i])))
			buf_put_bytes(out, row_value(r->kvs[i]));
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
static void put_response(const struct scene *s, struct buf *out, const struct response *r)
{
	if (r->error != ERR_NONE) {
		buf_printf(out, "Error: %s\n", response_error_text(r));
		return;
	}
	switch (r->kind) {
	case REQ_PUT:
		buf_puts(out, "OK\n");
		break;
	case REQ_RANGE:
		put_rows(out, &r->range);
		break;
	case REQ_DELETE_RANGE:
		buf_printf(out, "%lld\n", (long long)r->del.deleted);
		break;
	case REQ_TXN:
		buf_puts(out, r->txn.succeeded ? "SUCCESS\n" : "FAILURE\n");
		for (size_t i = 0; i < r->txn.n; i++) {
			buf_putc(out, '\n');
			put_response(s, out, &r->txn.responses[i]);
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

bool reply_is_watch_line(struct bytes line)
{
	size_t i = 1;

	while (i < line.n && line.p[i] >= '0' && line.p[i] <= '9')
		i++;
	return i > 1 && line.p[0] == 'w' && i < line.n && line.p[i] == ':';
}

/* The command's output without lines of watchers, which stand in their own pane. */
static void put_printed(struct buf *out, struct bytes text, const struct command_row *row)
{
	bool all =
	    row && (row->group == GROUP_WATCHERS || row->stopped_as == STOPPED_TIME || row->stream);

	for (size_t i = 0, n; i < text.n; i += n + 1) {
		const char *end = memchr(text.p + i, '\n', text.n - i);
		n = end ? (size_t)(end - text.p) - i : text.n - i;
		struct bytes line = {text.p + i, n};
		if (!all && reply_is_watch_line(line))
			continue;
		text_safe(out, line, true);
		buf_putc(out, '\n');
	}
}

/* The reply as etcdctl prints it, from at most so many bytes; "" if there is nothing to say. */
static void put_reply_upto(const struct scene *s, struct buf *out, size_t most)
{
	const struct call *c = s->call;
	struct bytes printed = player_output(s->p);

	printed.n = printed.n < most ? printed.n : most;
	if (s->v->asks)
		buf_puts(out, "?");
	else if (c && c->state == CALL_OPEN)
		buf_printf(out, "waiting for %s to respond ...", address_name(call_address(c)));
	else if (c && !call_is_of_last_command(s, c) && c->response)
		put_response(s, out, c->response);
	else if (printed.n && (c || !only_steps(player_command_row(s->p))))
		put_printed(out, printed, player_command_row(s->p));
	else if (c && c->response)
		put_response(s, out, c->response);
	while (out->n && out->p[out->n - 1] == '\n')
		out->p[--out->n] = 0;
}

size_t reply_bytes_in_sight(const struct scene *s)
{
	enum { AHEAD = 32768, A_COLUMN = 4 };
	size_t top = s->v->focus == PANE_CLIENT ? s->v->place[PANE_CLIENT].top : 0;

	return AHEAD + (top + (size_t)s->l.rows) * (size_t)s->l.columns * A_COLUMN;
}

void reply_put(const struct scene *s, struct buf *out)
{
	put_reply_upto(s, out, reply_bytes_in_sight(s));
}

void reply_put_whole(const struct scene *s, struct buf *out)
{
	put_reply_upto(s, out, SIZE_MAX);
}

#include "tui/panes/store/clients.h"

#include <inttypes.h>

#include "tui/diagrams/sheet.h"

/* NULL if there are too many. */
static struct store_client *client_named(struct store_clients *clients, const char *name)
{
	for (int i = 0; i < clients->n; i++)
		if (strcmp(clients->v[i].name, name) == 0)
			return &clients->v[i];
	if (clients->n == STORE_CLIENTS_MAX)
		return NULL;
	clients->v[clients->n] = (struct store_client){.name = name};
	return &clients->v[clients->n++];
}

static void read_rows(struct store_client *client, const struct response *response)
{
	if (response->kind == REQ_RANGE && response->range.n)
		client->read = response->range.kvs[0];
}

static bool compares_key_of(const struct txn_request *txn, const struct row *row)
{
	for (size_t i = 0; row && i < txn->ncompares; i++)
		if (key_range_has(txn->compares[i].range, row_key(row)))
			return true;
	return false;
}

static void read_response(struct store_client *client, const struct call *call)
{
	const struct response *response = call->response;

	read_rows(client, response);
	if (response->kind == REQ_RANGE)
		client->entry = 0;
	if (response->kind != REQ_TXN)
		return;
	client->relied = compares_key_of(&call->req->txn, client->read) ? client->read : NULL;
	client->entry = call->progress.index;
	client->succeeded = response->txn.succeeded;
	client->event = call->done_event;
	for (size_t i = 0; i < response->txn.n; i++)
		read_rows(client, &response->txn.responses[i]);
}

void store_clients_read(struct store_clients *clients, const struct scene *s)
{
	enum { CALLS_READ = 64 };
	size_t n = s->w->calls.n, first = n > CALLS_READ ? n - CALLS_READ : 0;

	clients->n = 0;
	for (size_t i = first; s->outline.clients > 1 && !s->kube && i < n; i++) {
		const struct call *call = &s->w->calls.v[i];

		if (!call->response || call->response->error || !call->number ||
		    strcmp(call->client, DEFAULT_CLIENT) == 0 ||
		    (call->req->kind != REQ_RANGE && call->req->kind != REQ_TXN))
			continue;
		struct store_client *client = client_named(clients, call->client);

		if (client)
			read_response(client, call);
	}
}

static void draw_client(const struct store_client *client, const struct scene *s, struct canvas *c,
			int y)
{
	const struct log_columns *h = &s->l.log;
	const struct row *row = client->entry ? client->relied : client->read;
	int64_t read = row ? row->main : 0;
	int x = draw_bytes(c, 1, y, h->x[0] / 3, STYLE_CHANGED, bytes_of(client->name), false) + 1;
	int from = read ? max_int(sheet_revision_x(s, read), h->x[0] - 2) + 1 : -1;

	if (read) {
		canvas_printf(c, x, y, STYLE_NORMAL, "read mod %" PRId64, read);
		canvas_puts(c, from, y, STYLE_NORMAL, arrow_up(c));
	}
	if (sheet_column_of(h, client->entry) < 0)
		return;
	struct rect cell = sheet_cell(h, sheet_column_of(h, client->entry), y);
	bool is_new = scene_is_new(s, client->event);
	enum style won = is_new ? STYLE_ACCENT : STYLE_EVENT,
		   lost = is_new ? STYLE_ERROR : STYLE_ERROR_TEXT;

	if (read)
		canvas_fill(c, (struct rect){from + 1, y, cell.x - from - 1, 1}, STYLE_RULE,
			    GLYPH_RULE);
	select_on_click(s, cell,
			(struct selection){.kind = SELECT_ENTRY, .id = (int64_t)client->entry});
	sheet_put_cell(c, cell, true, client->succeeded ? "SUCCESS" : "FAILURE",
		       client->succeeded ? won : lost);
}

void draw_store_clients(const struct store_clients *clients, const struct scene *s,
			struct canvas *c, struct rect r)
{
	for (int i = 0; i < clients->n && i < r.h; i++)
		draw_client(&clients->v[i], s, c, r.y + i);
}

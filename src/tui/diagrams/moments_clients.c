/* Requests, responses, watch events and the faults of clients in the sequence diagram. */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "etcd/api/request.h"
#include "tui/diagrams/moments_reader.h"
#include "tui/layout/scene.h"

static const char *request_name(const struct request *q)
{
	switch (q->kind) {
	case REQ_RANGE:
		return "get";
	case REQ_PUT:
		return "put";
	case REQ_DELETE_RANGE:
		return "del";
	case REQ_TXN:
		return "txn";
	case REQ_COMPACTION:
		return "compact";
	case REQ_LEASE_GRANT:
		return "grant";
	case REQ_LEASE_REVOKE:
		return "revoke";
	case REQ_LEASE_KEEP_ALIVE:
		return "keep-alive";
	case REQ_MOVE_LEADER:
		return "move-leader";
	case REQ_MEMBER_ADD:
		return "member add";
	case REQ_MEMBER_REMOVE:
		return "member remove";
	case REQ_MEMBER_UPDATE:
		return "member update";
	case REQ_MEMBER_PROMOTE:
		return "member promote";
	default:
		return "request";
	}
}

/* Between a client and a member: a message, or a word if no member is involved. */
static struct moment *add_client(struct moment_reader *a, bool to_client, const char *text)
{
	unsigned member = a->r->member;

	if (!member)
		return moment_add_word(a, 0, "%s", text);
	struct moment *m =
	    moment_add(a, MOMENT_MESSAGE, to_client ? member : 0, to_client ? 0 : member);
	snprintf(m->text, MOMENT_TEXT, "%s", text);
	m->other = a->m->list.n - 1; /* clients are next door: it arrives as it leaves */
	return m;
}

static void put_client_name(struct buf *out, const char *client, size_t most)
{
	scoped(buf) name = {0};

	text_safe(&name, short_client_name(client), false);
	buf_put_bytes(out, text_prefix(buf_bytes(&name), most));
}

/* "× node-a killed", "r1 paused" */
void moments_read_client_fault(struct moment_reader *a)
{
	enum { NAME = 20 };
	bool is_killed = a->r->fault.kind == FAULT_CLIENT_KILL;
	const char *cross = is_killed ? MARK_LOST " " : "";
	scoped(buf) name = {0};

	put_client_name(&name, a->r->fault.text, NAME);
	struct moment *m = moment_add_word(a, 0, "%s%s %s", cross, buf_str(&name),
					   fault_row(a->r->fault.kind)->brief);

	m->look = is_killed ? LOOK_DOWN : LOOK_PLAIN;
	m->name_start = (uint8_t)strlen(cross);
	m->name_length = (uint8_t)(name.n + 1);
}

/* "put"; with the client's name where it has one of its own: "B txn". */
void moments_read_request(struct moment_reader *a)
{
	enum { NAME = 24 };
	const char *client = a->r->request.client;
	scoped(buf) text = {0};

	if (a->m->folded || strcmp(client, DEFAULT_CLIENT) != 0)
		put_client_name(&text, client, NAME);
	size_t name_length = text.n + (text.n > 0);

	if (!a->m->folded || a->r->request.number)
		buf_printf(&text, "%s%s", text.n ? " " : "", request_name(a->r->request.req));
	if (a->r->request.abandoned)
		buf_puts(&text, " (late)");
	struct moment *m = add_client(a, false, buf_str(&text));

	m->request = true;
	m->name_length = (uint8_t)name_length;
}

/* An answer goes by the word that the client pane has for it. */
static const char *reply_name(const struct response *p)
{
	if (!p || p->error)
		return p ? "error" : "OK";
	if (p->kind == REQ_TXN)
		return p->txn.succeeded ? "SUCCESS" : "FAILURE";
	return p->kind == REQ_PUT ? "OK" : "reply";
}

/* Returns the name of an error that no member has sent, or else nullptr. */
static const char *client_error(const struct trace_reply *reply)
{
	if (reply->response && reply->response->error == ERR_DEADLINE)
		return "client timeout";
	if (reply->ending == ENDED_BY_RESPONSE)
		return nullptr;
	return reply->ending == ENDED_BY_INTERRUPT ? "canceled" : "connection lost";
}

/* The kill of a client says all about the calls that end with it. */
static bool ends_with_kill(const struct moment_reader *a)
{
	if (a->r->reply.ending != ENDED_BY_INTERRUPT || !a->m->list.n)
		return false;
	const struct trace_record *last =
	    trace_get(a->trace, a->m->list.v[a->m->list.n - 1].record);

	return last->kind == TRACE_FAULT && last->fault.kind == FAULT_CLIENT_KILL &&
	       last->fault.command == a->r->reply.command;
}

void moments_read_reply(struct moment_reader *a)
{
	const struct response *p = a->r->reply.response;
	const char *own_error = client_error(&a->r->reply);
	char text[MOMENT_TEXT];

	if (ends_with_kill(a))
		return;
	if (own_error && a->r->member) {
		moment_add_word(a, 0, "%s", own_error)->rejects = true;
		return;
	}
	if (p && !p->error && p->kind == REQ_DELETE_RANGE)
		snprintf(text, sizeof text, "deleted %lld", (long long)p->del.deleted);
	else
		snprintf(text, sizeof text, "%s", reply_name(p));
	struct moment *m = add_client(a, true, text);

	m->reply = true;
	m->rejects = p && p->error;
}

void moments_read_event(struct moment_reader *a)
{
	const struct event *e = a->r->delivery.event;
	char text[MOMENT_TEXT];

	snprintf(text, sizeof text, "w%llu %s", (unsigned long long)a->r->delivery.watcher,
		 row_is_tombstone(e->row) ? "DELETE" : "PUT");
	add_client(a, true, text);
}

void moments_read_watch(struct moment_reader *a)
{
	unsigned long long w = a->r->watch.watcher, rev = (uint64_t)a->r->watch.revision;
	char text[MOMENT_TEXT];

	if (a->r->watch.news == WATCH_CUT) {
		moment_add_word(a, 0, "w%llu cut", w);
	} else if (a->r->watch.news == WATCH_STALLED) {
		moment_add_word(a, 0, "w%llu stalled", w);
	} else if (a->r->watch.news == WATCH_READS) {
		moment_add_word(a, 0, "w%llu reads", w);
	} else if (a->r->watch.news == WATCH_CANCELED) {
		snprintf(text, sizeof text, "w%llu canceled", w);
		add_client(a, true, text);
	} else if (a->r->watch.news == WATCH_RESUMED) {
		snprintf(text, sizeof text, "w%llu from rev %llu", w, rev);
		add_client(a, false, text);
	}
}

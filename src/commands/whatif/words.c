#include "commands/whatif/words.h"

#include <inttypes.h>

static void put_message(struct buf *out, const struct trace_msg *m)
{
	if (m->type == MSG_APP_RESP && !m->reject)
		buf_printf(out, "ack %" PRIu64, m->index);
	else if (m->type == MSG_HEARTBEAT_RESP)
		buf_puts(out, "heartbeat ack");
	else if (m->type == MSG_APP && m->first <= m->last)
		buf_printf(out, "MsgApp %" PRIu64, m->last);
	else if (m->type == MSG_APP)
		buf_printf(out, "commit %" PRIu64, m->commit);
	else
		buf_puts(out, message_type_name(m->type));
}

static void name_entry_event(struct whatif_moment *m, const char *verb, const char *noun,
			     uint64_t index)
{
	if (!index) {
		buf_printf(&m->action, "%s its hard state", verb);
		return;
	}
	buf_printf(&m->action, "%s entry %" PRIu64, verb, index);
	buf_printf(&m->brief, "%s %" PRIu64, noun, index);
}

static void name_lease_event(struct whatif_moment *m, const struct trace_lease *l)
{
	if (l->news == LEASE_EXPIRED)
		buf_printf(&m->action, "finds lease %" PRIx64 " expired", (uint64_t)l->id);
	else
		buf_printf(&m->action, "renews lease %" PRIx64, (uint64_t)l->id);
	buf_puts(&m->brief, l->news == LEASE_EXPIRED ? "expiry" : "renewal");
}

static void name_action(struct whatif_moment *m, const struct trace_record *r,
			const struct facts *f)
{
	uint32_t command = f->command;

	switch (r->kind) {
	case TRACE_REQUEST:
		if (r->request.command != command && r->request.req->kind == REQ_LEASE_KEEP_ALIVE)
			buf_puts(&m->action, "gets a renewal");
		else if (r->request.command != command)
			buf_puts(&m->action, "gets another request");
		else if (f->calls > 1)
			buf_printf(&m->action, "gets request %zu", f->calls);
		else
			buf_puts(&m->action, "gets the request");
		break;
	case TRACE_APPEND:
		name_entry_event(m, "appends", "append", r->entries.last);
		break;
	case TRACE_FSYNC:
		name_entry_event(m, "fsyncs", "fsync", r->fsync.index);
		break;
	case TRACE_APPLY:
		name_entry_event(m, "applies", "apply", r->apply.index);
		break;
	case TRACE_COMMIT:
		name_entry_event(m, "commits", "commit", r->commit.index);
		break;
	case TRACE_SEND:
	case TRACE_LOST:
	case TRACE_RECV:
		buf_puts(&m->action, r->kind == TRACE_RECV ? "receives " : "sends ");
		put_message(&m->action, &r->msg);
		if (r->kind != TRACE_RECV && r->msg.type == MSG_APP_RESP)
			put_message(&m->brief, &r->msg);
		break;
	case TRACE_REPLY:
		buf_puts(&m->action,
			 r->reply.command == command ? "replies" : "replies to another");
		if (r->reply.command == command && f->calls > 1)
			buf_printf(&m->action, " to request %zu", f->calls);
		break;
	case TRACE_EVENT:
		buf_printf(&m->action, "notifies w%" PRIu32, r->delivery.watcher);
		buf_puts(&m->brief, "watch event");
		break;
	case TRACE_LEASE:
		name_lease_event(m, &r->lease);
		break;
	case TRACE_ROLE:
		buf_puts(&m->action, "changes its role");
		break;
	case TRACE_WATCH:
		buf_printf(&m->action, "serves w%" PRIu32, r->watch.watcher);
		break;
	default:
		buf_printf(&m->action, "runs event %" PRIu64, m->events);
	}
}

void words_name_event(struct whatif_moment *m, const struct trace_record *r, const struct facts *f)
{
	if (!r->member) {
		buf_printf(&m->label, "event %" PRIu64, m->events);
	} else if (r->kind == TRACE_REPLY && r->reply.ending != ENDED_BY_RESPONSE) {
		buf_printf(&m->label, "%s gives up",
			   r->reply.command == f->command ? "the client" : "another client");
		buf_puts(&m->brief, "timeout");
	} else {
		m->member = r->member;
		name_action(m, r, f);
		buf_printf(&m->label, "S%u %s", r->member, buf_str(&m->action));
	}
}

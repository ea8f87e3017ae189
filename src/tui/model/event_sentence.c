#include "tui/model/event_sentence.h"

#include "etcd/raft/raft.h"

static void put_entries(struct buf *out, const struct trace_record *r)
{
	if (r->entries.first == r->entries.last)
		buf_printf(out, "entry %llu", (unsigned long long)r->entries.first);
	else
		buf_printf(out, "entries %llu to %llu", (unsigned long long)r->entries.first,
			   (unsigned long long)r->entries.last);
}

static void put_message(struct buf *out, const struct trace_record *r)
{
	const struct trace_msg *m = &r->msg;

	buf_puts(out, message_type_name((enum message_type)m->type));
	if (m->type == MSG_APP && m->first == m->last)
		buf_printf(out, " with entry %llu", (unsigned long long)m->first);
	else if (m->type == MSG_APP && m->first < m->last)
		buf_printf(out, " with entries %llu to %llu", (unsigned long long)m->first,
			   (unsigned long long)m->last);
	else if (m->type == MSG_APP)
		buf_printf(out, ", commit %llu", (unsigned long long)m->commit);
	else if (m->type == MSG_APP_RESP)
		buf_printf(out, "%s %llu", m->reject ? ", rejecting" : ", index",
			   (unsigned long long)m->index);
}

bool event_put_sentence(struct buf *out, const struct trace_record *r)
{
	size_t before = out->n;

	switch ((enum trace_kind)r->kind) {
	case TRACE_APPEND:
		buf_printf(out, "S%u appended ", r->member);
		put_entries(out, r);
		break;
	case TRACE_FSYNC:
		if (r->fsync.index)
			buf_printf(out, "S%u has entry %llu on its disk", r->member,
				   (unsigned long long)r->fsync.index);
		break;
	case TRACE_SEND:
		buf_printf(out, "S%u sent S%u ", r->member, r->peer);
		put_message(out, r);
		break;
	case TRACE_LOST:
		buf_printf(out, "A message from S%u to S%u was lost", r->member, r->peer);
		break;
	case TRACE_COMMIT:
		buf_printf(out, "S%u committed entry %llu", r->member,
			   (unsigned long long)r->commit.index);
		break;
	case TRACE_APPLY:
		buf_printf(out, "S%u applied entry %llu, revision %llu", r->member,
			   (unsigned long long)r->apply.index,
			   (unsigned long long)r->apply.revision_after);
		break;
	case TRACE_ROLE:
		buf_printf(out, "S%u is %s in term %llu", r->member,
			   raft_state_name(r->role.state) + strlen("State"),
			   (unsigned long long)r->role.term);
		break;
	case TRACE_TRUNCATE:
		buf_printf(out, "S%u truncated ", r->member);
		put_entries(out, r);
		break;
	default:
		break;
	}
	return out->n > before;
}

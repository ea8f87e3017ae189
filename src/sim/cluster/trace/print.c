/* The text of trace records: what a script prints as `~ ` lines and the trace pane shows. */
#include "sim/cluster/trace/trace.h"

#include <stdio.h>
#include <string.h>

#include "etcd/api/request.h"
#include "etcd/raft/raft.h"
#include "etcd/server/server.h"
#include "sim/cluster/sim.h"
#include "sim/cluster/trace/line.h"
#include "etcd/api/request_name.h"

static const char *const kind_names[] = {
    [TRACE_REQUEST] = "request",
    [TRACE_APPEND] = "append",
    [TRACE_FSYNC] = "fsync",
    [TRACE_SEND] = "send",
    [TRACE_RECV] = "recv",
    [TRACE_LOST] = "lost",
    [TRACE_COMMIT] = "commit",
    [TRACE_APPLY] = "apply",
    [TRACE_REPLY] = "reply",
    [TRACE_EVENT] = "event",
    [TRACE_ROLE] = "role",
    [TRACE_LEASE] = "lease",
    [TRACE_TRUNCATE] = "truncate",
    [TRACE_WATCH] = "watch",
    [TRACE_FAULT] = "fault",
    [TRACE_LOG] = "log",
    [TRACE_TICK] = "tick",
    [TRACE_HARD_STATE] = "state",
    [TRACE_WATCH_REQUEST] = "watch request",
    [TRACE_COMPACTION] = "compaction",
    [TRACE_NO_CAMPAIGN] = "no campaign",
    [TRACE_WAL_WRITE] = "WAL write",
    [TRACE_READ_QUORUM] = "read quorum",
};

const char *trace_kind_name(enum trace_kind k)
{
	return kind_names[k];
}

int trace_level_of(const char *name)
{
	static const char *const names[] = {"none", "story", "raft", "all"};

	for (int i = 0; i < 4; i++)
		if (strcmp(name, names[i]) == 0)
			return i;
	return -1;
}

/* " 3" or " 3..4" */
static void put_span(struct trace_line *out, uint64_t first, uint64_t last)
{
	put_n(out, " ", first);
	if (last != first)
		put_n(out, "..", last);
}

static void put_range(struct trace_line *out, struct key_range r)
{
	put_word(out, r.key);
	if (r.end.n) {
		put_text(out, "..");
		put_word(out, r.end);
	}
}

/* "S2", or the id of a member without a number. */
static void put_member_id(struct trace_line *out, uint64_t id)
{
	for (unsigned i = 0; i < IDENTITIES; i++)
		if (member_ids[i] == id) {
			put_n(out, "S", i + 1);
			return;
		}
	if (id)
		put_format(out, "%llx", (unsigned long long)id);
}

static void put_member_request(struct trace_line *out, const struct request *q)
{
	static const char *const words[] = {
	    [REQ_MEMBER_ADD] = "member add",
	    [REQ_MEMBER_REMOVE] = "member remove",
	    [REQ_MEMBER_UPDATE] = "member update",
	    [REQ_MEMBER_PROMOTE] = "member promote",
	    [REQ_PUBLISH] = "publish",
	};

	put_text(out, words[q->kind]);
	put_text(out, " ");
	if (q->kind == REQ_PUBLISH)
		put_text(out, q->member.name);
	else if (q->member.id)
		put_member_id(out, q->member.id);
	else
		put_text(out, q->member.name ? q->member.name : "");
	if (q->member.is_learner)
		put_text(out, " learner");
}

static void put_lease_request(struct trace_line *out, const struct request *q)
{
	static const char *const words[] = {
	    [REQ_LEASE_GRANT] = "grant",
	    [REQ_LEASE_REVOKE] = "revoke",
	    [REQ_LEASE_KEEP_ALIVE] = "keep-alive",
	    [REQ_LEASE_TIME_TO_LIVE] = "timetolive",
	};

	put_format(out, "lease %s", words[q->kind]);
	if (q->grant.id) /* the member that takes a grant may choose one */
		put_format(out, " %llx", (unsigned long long)q->grant.id);
	if (q->kind == REQ_LEASE_GRANT)
		put_format(out, " ttl %lld", (long long)q->grant.ttl);
}

/* Where recorded traces differ from request_command_name. */
static const char *const trace_names[REQ_KIND_COUNT] = {
    [REQ_STATUS] = "status",
    [REQ_DOWNGRADE_INFO] = "downgrade info",
    [REQ_HASH_KV] = "hashkv",
    [REQ_SNAPSHOT] = "snapshot",
    [REQ_ALARM_ACTIVATE] = "alarm activate",
    [REQ_ALARM_DEACTIVATE] = "alarm deactivate",
};

static void put_request(struct trace_line *out, const struct request *q)
{
	switch (q->kind) {
	case REQ_PUT:
		put_text(out, "put ");
		put_word(out, q->put.key);
		break;
	case REQ_DELETE_RANGE:
		put_text(out, "del ");
		put_range(out, q->del.range);
		break;
	case REQ_RANGE:
		put_text(out, "get ");
		put_range(out, q->range.range);
		break;
	case REQ_COMPACTION:
		put_format(out, "compact %lld", (long long)q->compaction.revision);
		break;
	case REQ_LEASE_GRANT:
	case REQ_LEASE_REVOKE:
	case REQ_LEASE_KEEP_ALIVE:
	case REQ_LEASE_TIME_TO_LIVE:
		put_lease_request(out, q);
		break;
	case REQ_MEMBER_ADD:
	case REQ_MEMBER_REMOVE:
	case REQ_MEMBER_UPDATE:
	case REQ_MEMBER_PROMOTE:
	case REQ_PUBLISH:
		put_member_request(out, q);
		break;
	case REQ_CLUSTER_VERSION:
		put_format(out, "cluster version %llu.%llu", (unsigned long long)q->member.id / 10,
			   (unsigned long long)q->member.id % 10);
		break;
	default:
		put_text(out, trace_names[q->kind] ? trace_names[q->kind]
						   : request_command_name(q->kind));
	}
}

static void put_entry(struct trace_line *out, const struct entry *e)
{
	if (e->type != ENTRY_NORMAL && !e->payload)
		put_text(out, "conf change");
	else if (e->payload)
		put_request(out, e->payload->req);
	else
		put_text(out, "empty");
}

/* "MsgApp 3..4 prev 2/t1 commit 4", without the other member. */
static void put_msg(struct trace_line *out, const struct trace_msg *m)
{
	put_name(out, message_type_name((enum message_type)m->type));
	switch ((enum message_type)m->type) {
	case MSG_APP:
		if (m->first == m->last)
			put_n(out, " ", m->first);
		else if (m->first < m->last)
			put_span(out, m->first, m->last);
		put_n(out, " prev ", m->index);
		put_n(out, "/t", m->log_term);
		put_n(out, " commit ", m->commit);
		break;
	case MSG_APP_RESP:
		put_n(out, " ", m->index);
		if (m->reject)
			put_n(out, " rejected hint ", m->hint);
		break;
	case MSG_VOTE:
	case MSG_PRE_VOTE:
		put_n(out, " last ", m->index);
		put_n(out, "/t", m->log_term);
		break;
	case MSG_VOTE_RESP:
	case MSG_PRE_VOTE_RESP:
		put_text(out, m->reject ? " no" : " yes");
		break;
	case MSG_HEARTBEAT:
		put_n(out, " commit ", m->commit);
		break;
	case MSG_READ_INDEX_RESP:
	case MSG_SNAP:
		put_n(out, " ", m->index);
		break;
	default:
		break;
	}
	if (m->term)
		put_n(out, " term ", m->term);
}

static void put_reply(struct trace_line *out, const struct trace_record *r)
{
	const struct response *p = r->reply.response;

	if (r->reply.number)
		put_n(out, " r", r->reply.number);
	if (p && p->error)
		put_format(out, " %s", response_error_text(p));
	else if (p && p->header.revision)
		put_n(out, " ok revision ", (uint64_t)p->header.revision);
	else if (p)
		put_text(out, " ok"); /* an answer about the cluster, not about the store */
}

static void put_event(struct trace_line *out, const struct trace_record *r)
{
	const struct event *e = r->delivery.event;

	put_format(out, " w%llu %s ", (unsigned long long)r->delivery.watcher,
		   row_is_tombstone(e->row) ? "DELETE" : "PUT");
	put_word(out, row_key(e->row));
	put_n(out, " revision ", (uint64_t)r->delivery.revision);
}

static void put_role(struct trace_line *out, const struct trace_record *r)
{
	static const char *const names[] = {"follower", "candidate", "leader", "pre-candidate"};

	put_format(out, " %s term %llu", names[r->role.state], (unsigned long long)r->role.term);
	if (r->role.leader_id && r->role.state == STATE_FOLLOWER) {
		put_text(out, " of ");
		put_member_id(out, r->role.leader_id);
	}
}

static void put_lease(struct trace_line *out, const struct trace_record *r)
{
	static const char *const news[] = {"granted", "renewed", "expired", "revoked", "promoted"};

	if (r->lease.news == LEASE_PROMOTED) {
		put_text(out, " lessor promoted");
		return;
	}
	put_format(out, " %llx %s", (unsigned long long)r->lease.id, news[r->lease.news]);
	if (r->lease.news == LEASE_GRANTED || r->lease.news == LEASE_RENEWED)
		put_n(out, " ttl ", (uint64_t)r->lease.ttl_s);
}

static void put_watch(struct trace_line *out, const struct trace_record *r)
{
	static const char *const news[] = {"created", "canceled", "cut",     "resumed", "moved",
					   "synced",  "progress", "stalled", "reads on"};

	put_format(out, " w%llu %s", (unsigned long long)r->watch.watcher, news[r->watch.news]);
	if (r->watch.revision)
		put_n(out, " revision ", (uint64_t)r->watch.revision);
}

static void put_fault(struct trace_line *out, const struct trace_record *r)
{
	put_text(out, " ");
	put_text(out, fault_row(r->fault.kind)->word);
	if (r->peer)
		put_n(out, " S", r->peer);
	if (r->fault.text)
		put_format(out, " %s", r->fault.text);
}

static void put_append(struct trace_line *out, const struct trace_record *r)
{
	put_span(out, r->entries.first, r->entries.last);
	put_n(out, " term ", r->entries.term);
	if (r->entries.first != r->entries.last)
		return;
	put_text(out, " ");
	put_entry(out, r->entries.entry);
}

static void put_fsync(struct trace_line *out, const struct trace_record *r)
{
	if (r->fsync.index) {
		put_n(out, " ", r->fsync.index);
		return;
	}
	put_n(out, " term ", r->fsync.term);
	if (!r->fsync.vote)
		return;
	put_text(out, " vote ");
	put_member_id(out, r->fsync.vote);
}

static void put_apply(struct trace_line *out, const struct trace_record *r)
{
	put_n(out, " ", r->apply.index);
	put_text(out, " ");
	if (r->apply.entry)
		put_entry(out, r->apply.entry);
	else
		put_text(out, "snapshot");
	put_n(out,
	      r->apply.revision_after != r->apply.revision_before ? " revision "
								  : " revision stays ",
	      (uint64_t)r->apply.revision_after);
}

static void put_details(struct trace_line *out, const struct trace_record *r)
{
	switch ((enum trace_kind)r->kind) {
	case TRACE_REQUEST:
		if (r->request.number)
			put_n(out, " r", r->request.number);
		put_text(out, " ");
		put_request(out, r->request.req);
		break;
	case TRACE_APPEND:
		put_append(out, r);
		break;
	case TRACE_FSYNC:
		put_fsync(out, r);
		break;
	case TRACE_SEND:
	case TRACE_RECV:
	case TRACE_LOST:
		put_text(out, " ");
		put_msg(out, &r->msg);
		if (r->kind == TRACE_RECV)
			put_n(out, " from S", r->peer);
		else
			put_n(out, " to S", r->peer);
		break;
	case TRACE_COMMIT:
		if (r->commit.index)
			put_n(out, " ", r->commit.index);
		break;
	case TRACE_APPLY:
		put_apply(out, r);
		break;
	case TRACE_REPLY:
		put_reply(out, r);
		break;
	case TRACE_EVENT:
		put_event(out, r);
		break;
	case TRACE_ROLE:
		put_role(out, r);
		break;
	case TRACE_LEASE:
		put_lease(out, r);
		break;
	case TRACE_TRUNCATE:
		put_span(out, r->entries.first, r->entries.last);
		put_n(out, " term ", r->entries.term);
		break;
	case TRACE_WATCH:
		put_watch(out, r);
		break;
	case TRACE_FAULT:
		put_fault(out, r);
		break;
	case TRACE_LOG:
		put_format(out, " %s", r->log_line);
		break;
	case TRACE_TICK:
	case TRACE_WATCH_REQUEST:
	case TRACE_COMPACTION:
	case TRACE_NO_CAMPAIGN:
	case TRACE_WAL_WRITE:
	case TRACE_READ_QUORUM:
		break;
	case TRACE_HARD_STATE:
		put_n(out, " term ", r->hard_state.term);
		put_text(out, " vote ");
		put_member_id(out, r->hard_state.vote);
		put_n(out, " commit ", r->hard_state.commit);
		break;
	}
}

static void put_record(struct trace_line *out, const struct trace_record *r)
{
	static const char digits[] = "0123456789";
	int64_t ms = r->ms % 1000;
	char point[5] = {'.', digits[ms / 100], digits[ms / 10 % 10], digits[ms % 10], ' '};

	put_n(out, "", (uint64_t)r->ms / 1000);
	put_bytes(out, point, sizeof point);
	if (r->member) {
		put_n(out, "S", r->member);
		put_text(out, " ");
	} else if (r->endpoint) {
		put_format(out, "%s ", address_name(r->endpoint));
	} else {
		put_text(out, "client ");
	}
	put_name(out, kind_names[r->kind]);
	put_details(out, r);
}

void trace_print_entry(struct buf *out, const struct entry *e)
{
	put_entry(&(struct trace_line){.text = out}, e);
}

void trace_print(struct buf *out, const struct trace_record *r)
{
	put_record(&(struct trace_line){.text = out}, r);
}

size_t trace_match(struct bytes recorded, const struct trace_record *r, struct buf *empty)
{
	struct trace_line line = {.text = empty, .at = recorded.p, .end = recorded.p + recorded.n};

	put_text(&line, "~ ");
	put_record(&line, r);
	put_text(&line, "\n");
	return line.differs ? 0 : (size_t)(line.at - recorded.p);
}

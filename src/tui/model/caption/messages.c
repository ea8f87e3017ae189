/* Captions for Raft's messages.  The copies that one event sends to several members share a sentence. */
#include <inttypes.h>

#include "commands/why/story/sentences.h"
#include "tui/model/caption/writer.h"

const char *caption_message_noun(enum message_type type)
{
	switch (type) {
	case MSG_PROP:
		return "forwarded write";
	case MSG_APP:
		return "append request";
	case MSG_PRE_VOTE:
		return "request for a pre-vote";
	case MSG_VOTE:
		return "request for a vote";
	case MSG_HEARTBEAT:
		return "heartbeat";
	case MSG_READ_INDEX:
		return "ReadIndex request";
	case MSG_SNAP:
		return "snapshot";
	case MSG_APP_RESP:
		return "response to an append request";
	case MSG_PRE_VOTE_RESP:
		return "response to a pre-vote";
	case MSG_VOTE_RESP:
		return "response to a request for a vote";
	case MSG_HEARTBEAT_RESP:
		return "response to a heartbeat";
	case MSG_READ_INDEX_RESP:
		return "ReadIndex response";
	default:
		return "message";
	}
}

/* --- ranks */

static bool has_entries(const struct trace_msg *m)
{
	return m->first <= m->last;
}

/* A heartbeat's commit index depends on its receiver. */
static bool is_same_message(const struct trace_msg *a, const struct trace_msg *b)
{
	if (a->type != b->type || a->term != b->term || a->has_context != b->has_context)
		return false;
	return a->type == MSG_HEARTBEAT || (a->index == b->index && a->last == b->last &&
					    a->commit == b->commit && a->reject == b->reject);
}

static bool is_copy(const struct trace_record *r, const struct trace_record *other)
{
	return other->kind == r->kind && other->member == r->member &&
	       is_same_message(&r->msg, &other->msg);
}

/* The records of such messages look the same for every request. */
static bool serves_request(const struct trace_msg *m)
{
	return m->has_context || m->type == MSG_PROP || m->type == MSG_READ_INDEX ||
	       m->type == MSG_READ_INDEX_RESP;
}

static bool is_precedent(const struct trace_record *r, const struct trace_record *other)
{
	if (other->kind == TRACE_REQUEST)
		return serves_request(&r->msg);
	if (other->kind == TRACE_FAULT)
		return r->msg.type != MSG_APP_RESP;
	return is_copy(r, other) && other->peer == r->peer;
}

/* True if the same message took the same way before, and no fault or request has made it news again. */
static bool is_repeated(const struct caption *c)
{
	const struct trace_record *precedent = caption_find_earlier(c, is_precedent);

	return precedent && precedent->kind == c->r->kind;
}

/* The leader sends a MsgApp without entries after a commit, or in answer to its follower. */
static bool is_cause_of_append(const struct trace_record *r, const struct trace_record *other)
{
	if (other->member != r->member)
		return false;
	return other->kind == TRACE_COMMIT ||
	       (other->kind == TRACE_RECV && other->peer == r->peer &&
		(other->msg.type != MSG_APP_RESP || other->msg.reject));
}

static bool announces_commit(const struct caption *c)
{
	const struct trace_record *cause = caption_find_earlier(c, is_cause_of_append);

	return cause && cause->kind == TRACE_COMMIT && cause->commit.index == c->r->msg.commit;
}

bool caption_is_probe(const struct trace *t, uint64_t record)
{
	struct caption c = {.trace = t, .number = record, .r = trace_get(t, record)};

	return c.r->msg.type == MSG_APP && !has_entries(&c.r->msg) && !announces_commit(&c);
}

/* A heartbeat matters only for a read, and a probe only if the follower may lack committed entries. */
static bool is_upkeep(const struct caption *c)
{
	const struct trace_msg *m = &c->r->msg;

	if (m->type == MSG_HEARTBEAT || m->type == MSG_HEARTBEAT_RESP)
		return !m->has_context;
	return m->index > m->commit && caption_is_probe(c->trace, c->number);
}

static enum caption_rank rank_of_message(const struct caption *c)
{
	if (is_repeated(c))
		return CAPTION_ROUTINE;
	return is_upkeep(c) ? CAPTION_DETAIL : CAPTION_STOP;
}

/* --- sentences: each function continues after the sender's name, and `to` names the receivers */

static void write_append(struct caption *c, const char *to)
{
	const struct trace_msg *m = &c->r->msg;

	if (has_entries(m)) {
		buf_printf(c->out, "sends %s a copy of ", to);
		caption_write_entries(c, m->first, m->last);
		if (m->repairs)
			c->rule = "A follower catches up because the leader sends it the entries "
				  "that it has not acknowledged.";
	} else if (announces_commit(c)) {
		buf_printf(c->out, "announces to %s that entry %" PRIu64 " is committed", to,
			   m->commit);
		c->rule = "A member may apply an entry once it knows that.";
	} else {
		buf_printf(c->out, "asks %s whether their logs match up to entry %" PRIu64, to,
			   m->index);
	}
}

static void write_append_response(struct caption *c, const char *to)
{
	const struct trace_msg *m = &c->r->msg;

	if (m->reject)
		buf_printf(c->out, "tells %s that its log lacks the leader's entry %" PRIu64, to,
			   m->index);
	else if (!m->index)
		buf_printf(c->out, "tells %s that it is already in term %" PRIu64, to, m->term);
	else
		buf_printf(c->out, "sends %s an acknowledgement: entry %" PRIu64 " is on its disk",
			   to, m->index);
}

static bool is_its_pre_vote(const struct trace_record *r, const struct trace_record *other)
{
	return other->kind == TRACE_RECV && other->msg.type == MSG_PRE_VOTE &&
	       other->member == r->member && other->peer == r->peer;
}

/* A pre-vote is also refused if it is for a past term. */
static bool is_refused_by_voting_rule(const struct caption *c)
{
	const struct trace_record *request = caption_find_earlier(c, is_its_pre_vote);

	return c->r->msg.reject && request && request->msg.denial != VOTE_DENIED_BY_TERM;
}

/* Returns false for a message that is not part of an election. */
static bool write_election_message(struct caption *c, const char *to)
{
	static const char voting_rule[] =
	    "A member votes once per term, for a log at least as up to date as its own.";
	const struct trace_msg *m = &c->r->msg;

	switch (m->type) {
	case MSG_PRE_VOTE:
		buf_printf(c->out, "asks %s whether it could win an election (a pre-vote)", to);
		return true;
	case MSG_PRE_VOTE_RESP:
		buf_printf(c->out, "answers that it would %svote for %s", m->reject ? "not " : "",
			   to);
		if (is_refused_by_voting_rule(c))
			c->rule = voting_rule;
		return true;
	case MSG_VOTE:
		buf_printf(c->out, "asks %s to vote for it in term %" PRIu64, to, m->term);
		return true;
	case MSG_VOTE_RESP:
		buf_printf(c->out, "%s for %s", m->reject ? "refuses to vote" : "votes", to);
		c->rule = voting_rule;
		return true;
	case MSG_TIMEOUT_NOW:
		buf_printf(c->out, "hands over: it tells %s to start an election at once", to);
		return true;
	default:
		return false;
	}
}

static void write_message(struct caption *c, const char *to)
{
	const struct trace_msg *m = &c->r->msg;

	if (m->type == MSG_APP) {
		write_append(c, to);
	} else if (m->type == MSG_APP_RESP) {
		write_append_response(c, to);
	} else if (m->type == MSG_PROP) {
		buf_printf(c->out, "forwards the write to %s", to);
		c->rule = "Only the leader adds writes to the log.";
	} else if (m->type == MSG_READ_INDEX) {
		buf_printf(c->out, "asks %s how far the log is committed (ReadIndex)", to);
		c->rule = "The read must see every committed write.";
	} else if (m->type == MSG_READ_INDEX_RESP) {
		buf_printf(c->out, "answers that %s may read after it has applied entry %" PRIu64,
			   to, m->index);
	} else if (m->type == MSG_HEARTBEAT && m->has_context) {
		buf_printf(c->out, "sends %s a heartbeat to check that it still leads (ReadIndex)",
			   to);
		c->rule = "The read waits until a majority has confirmed that.";
	} else if (m->type == MSG_HEARTBEAT_RESP) {
		buf_printf(c->out, "answers the heartbeat of %s", to);
	} else if (m->type == MSG_SNAP) {
		buf_printf(c->out, "sends %s a snapshot of its store", to);
		c->rule = "The follower needs entries that are no longer in the leader's log.";
	} else if (!write_election_message(c, to)) {
		buf_printf(c->out, "sends %s a %s", to, caption_message_noun(m->type));
	}
}

enum caption_rank caption_send(struct caption *c)
{
	struct record_group copies = caption_group(c, is_copy);
	scoped(buf) receivers = {0};

	put_member_list(&receivers, copies.peers);
	buf_printf(c->out, "S%u ", c->r->member);
	write_message(c, buf_str(&receivers));
	return copies.first == c->r ? rank_of_message(c) : CAPTION_NONE;
}

enum caption_rank caption_receipt(struct caption *c)
{
	buf_printf(c->out, "S%u receives S%u's %s", c->r->member, c->r->peer,
		   caption_message_noun(c->r->msg.type));
	return CAPTION_ROUTINE;
}

enum caption_rank caption_read_quorum(struct caption *c)
{
	buf_printf(c->out, "With S%u's response, a majority has confirmed that S%u still leads",
		   c->r->peer, c->r->member);
	c->rule = "So it knows of every write that was committed before the read.";
	return CAPTION_STOP;
}

static bool is_its_send(const struct trace_record *r, const struct trace_record *other)
{
	return other->kind == TRACE_SEND && other->peer == r->peer &&
	       is_same_message(&r->msg, &other->msg);
}

static bool is_same_loss(const struct trace_record *r, const struct trace_record *other)
{
	return is_copy(r, other) && other->msg.absence == r->msg.absence &&
	       other->msg.link_is_cut == r->msg.link_is_cut;
}

static void write_cause_of_loss(struct caption *c, unsigned receivers)
{
	bool is_one = __builtin_popcount(receivers) == 1;

	if (c->r->msg.absence == PEER_DOWN)
		buf_puts(c->out, is_one ? ", which is down" : ", which are down");
	else if (c->r->msg.link_is_cut)
		buf_puts(c->out, is_one ? ": the link is cut" : ": the links are cut");
	else if (c->r->msg.absence == PEER_JOINING)
		buf_puts(c->out, is_one ? ", which is still joining" : ", which are still joining");
}

/* A loss in the sender's own event is told after the message, and only together with it. */
enum caption_rank caption_loss(struct caption *c)
{
	struct record_group copies = caption_group(c, is_same_loss);
	struct record_group sent = caption_group(c, is_its_send);
	struct caption send = {.trace = c->trace, .number = sent.first_number, .r = sent.first};

	if (sent.first)
		buf_puts(c->out, "The message fails to reach ");
	else
		buf_printf(c->out, "S%u's %s fails to reach ", c->r->member,
			   caption_message_noun(c->r->msg.type));
	put_member_list(c->out, copies.peers);
	write_cause_of_loss(c, copies.peers);
	return copies.first == c->r ? rank_of_message(sent.first ? &send : c) : CAPTION_NONE;
}

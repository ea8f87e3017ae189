/* What to type after a failure, and the demo on its subject.  Unlike the cause, this depends on the
 * present state. */
#include "base/text.h"
#include "commands/why/why.h"
#include "sim/cluster/client/endpoint.h"

/* A member answers these without a leader. */
static bool is_local(const struct request *r)
{
	return r->kind == REQ_STATUS || r->kind == REQ_HASH_KV ||
	       (r->kind == REQ_RANGE && r->range.serializable);
}

static bool is_stopped(struct obstacle o)
{
	return o.kind && o.kind <= OBSTACLE_PAUSED;
}

/* Whether a running member takes another one than `leader` for the leader, or none. */
static bool is_unaware(const struct world *w, unsigned member, unsigned leader)
{
	return raft_lead(world_member(w, member)->raft) != world_member(w, leader)->id;
}

/* What would hold the same request now. */
static struct obstacle present_obstacle(const struct world *w, const struct call *c,
					unsigned member)
{
	struct obstacle o = member_obstacle(w, member, c->end_ms - c->start_ms);
	unsigned leader = world_leader(w);

	if (is_stopped(o) && o.address == member)
		return o;
	if (w->cut[LINK_CLIENT][member])
		return (struct obstacle){.kind = OBSTACLE_LINK_CUT, .address = (uint8_t)member};
	if (w->cut[member][LINK_CLIENT])
		return (struct obstacle){.kind = OBSTACLE_LINK_CUT, .from = (uint8_t)member};
	if (is_local(c->req))
		o = (struct obstacle){0};
	else if (is_stopped(o) || (!o.kind && leader && is_unaware(w, member, leader)))
		o = (struct obstacle){.kind = OBSTACLE_NO_LEADER, .address = (uint8_t)member};
	if (!o.kind && (w->link[LINK_CLIENT][member].loss || w->link[member][LINK_CLIENT].loss))
		o.kind = OBSTACLE_LINK_LOSSY;
	return o;
}

/* As opposed to a latency, which would hold the next request too.  A command that asks every member
 * needs more than a leader. */
static bool was_held_by_outage(const struct call *c)
{
	const struct obstacle *o = &c->obstacle;

	return o->kind && o->kind != OBSTACLE_LINK_SLOW && o->kind != OBSTACLE_DISK && !o->slow &&
	       c->req->kind != REQ_STATUS && c->req->kind != REQ_HASH_KV &&
	       c->req->kind != REQ_MEMBER_LIST;
}

static bool has_taken_effect(const struct question *q)
{
	return q->c->index && why_entry_is_done(q->w, q->c);
}

/* The member that the same request would go to now; 0 if no advice applies. */
static unsigned next_member(const struct question *q, const struct call *call)
{
	if (call->endpoint || !(why_is_unanswered(q) || q->error == ERR_NO_LEADER))
		return 0;
	if (call->req->kind == REQ_MOVE_LEADER && call->arrived)
		return world_member_with_id(q->w, call->req->move_leader.target);
	return call->follows_leader ? world_default_endpoint(q->w) : call->at;
}

bool why_can_succeed_now(const struct shell *s, const struct call *c)
{
	struct question q = why_question(s, c);
	unsigned member = next_member(&q, c);

	return member && world_leader(s->w) && was_held_by_outage(c) && !has_taken_effect(&q) &&
	       !present_obstacle(s->w, c, member).kind;
}

static bool is_cut(const struct world *w, unsigned a, unsigned b)
{
	return w->cut[a][b] || w->cut[b][a];
}

/* For a member that reaches a quorum and follows no running leader.  `wait leader` returns at once
 * while any member leads. */
static void put_way_to_leader(struct buf *out, const struct world *w, unsigned member)
{
	unsigned leader = world_leader(w);

	if (!sim_has_leader(w))
		buf_puts(out, "`wait leader` waits for the election. ");
	else if (is_cut(w, member, leader))
		buf_printf(out, "S%u leads, but is cut off from S%u: `heal` repairs the links. ",
			   leader, member);
	else
		buf_printf(out, "S%u has yet to hear from a leader: `wait 3` lets it. ", member);
}

/* What a stopped member will lack once it runs. */
static void put_steps_after_start(struct buf *out, const struct world *w, const struct call *c,
				  unsigned member)
{
	unsigned leader = world_leader(w);

	if (!is_local(c->req) && why_put_quorum_remedy(out, w, member))
		return;
	if (is_cut(w, LINK_CLIENT, member) ||
	    (!is_local(c->req) && leader && is_cut(w, member, leader)))
		buf_puts(out, "`heal` repairs the links. ");
}

void why_put_next_step(struct buf *out, const struct shell *s, const struct call *c)
{
	struct question q = why_question(s, c);
	unsigned member = next_member(&q, c);
	struct obstacle now = member ? present_obstacle(s->w, c, member) : (struct obstacle){0};

	if (has_taken_effect(&q) && now.kind != q.c->obstacle.kind)
		return; /* a later fault, and nothing is left to retry */
	if (now.kind == OBSTACLE_NO_LEADER)
		put_way_to_leader(out, s->w, member);
	else if (now.kind) {
		if (why_put_remedy(out, s->w, now) && is_stopped(now))
			put_steps_after_start(out, s->w, c, member);
	} else if (why_can_succeed_now(s, c) && is_local(c->req))
		buf_printf(out, "S%u can serve a new request now. ", member);
	else if (why_can_succeed_now(s, c))
		buf_printf(out, "S%u leads now, so a new request can succeed. ",
			   world_leader(s->w));
}

static bool writes_keys(const struct request *r)
{
	return r->kind == REQ_PUT || r->kind == REQ_DELETE_RANGE || r->kind == REQ_TXN;
}

void why_put_retry_rule(struct buf *out, const struct question *q)
{
	if (why_is_in_doubt(q) && writes_keys(q->c->req))
		buf_puts(out, "The client cannot know the outcome, and repeating a write that was "
			      "committed applies it twice. A retry is safe only "
			      "if every attempt is a txn with the same compare.");
}

/* ---- by subject ---- */

/* Appends nothing unless the key can be typed as it is. */
static void put_get(struct buf *out, struct bytes key, const char *rest)
{
	enum { KEY_BYTES = 60 };
	struct buf word = {0};

	text_word(&word, key);
	bool is_plain = key.n && key.n <= KEY_BYTES && key.p[0] != '-' && word.n == key.n &&
			strcspn(word.p, "|&;$`'#<>*?") == word.n;

	if (is_plain)
		buf_printf(out, "`get %s%s", word.p, rest);
	buf_free(&word);
}

static bool took_else_branch(const struct question *q)
{
	return !q->error && q->c->req->kind == REQ_TXN && q->c->response &&
	       !q->c->response->txn.succeeded && q->c->req->txn.ncompares;
}

static bool lacked_quorum(const struct call *c)
{
	return c->obstacle.kind == OBSTACLE_NO_QUORUM || c->obstacle.kind == OBSTACLE_NO_LEADER;
}

static const struct advice_subject {
	enum error errors[5];
	const char *check, *demo;
} subjects[] = {
    {{ERR_COMPACTED},
     "`show store` lists the rows that remain.",
     "`demo 3` shows what a compaction removes."},
    {{ERR_FUTURE_REV},
     "`show store` lists the revisions.",
     "`demo 2` shows how writes make revisions."},
    {{ERR_NO_SPACE},
     "`endpoint status --cluster` shows each member's size.",
     "`demo 10` recovers from the NOSPACE alarm."},
    {{ERR_LEASE_NOT_FOUND},
     "`show leases` lists the leases and their keys.",
     "`demo 6` follows a lease from its grant to its expiry."},
    {{ERR_UNHEALTHY, ERR_NOT_ENOUGH_STARTED, ERR_LEARNER_NOT_READY, ERR_TOO_MANY_LEARNERS,
      ERR_LEARNER_RPC},
     "`show members` shows each member's state.",
     "`demo 12` replaces a member safely."},
    {{ERR_DUPLICATE_KEY, ERR_TOO_MANY_OPS}, NULL, "`demo 5` shows how a txn works."},
    {{ERR_PERMISSION_DENIED},
     "As root, `user get NAME --detail` lists a user's permissions.",
     NULL},
};

static struct advice_subject subject_of(enum error error)
{
	for (size_t i = 0; error && i < sizeof subjects / sizeof *subjects; i++)
		for (size_t k = 0; k < sizeof subjects->errors / sizeof *subjects->errors; k++)
			if (subjects[i].errors[k] == error)
				return subjects[i];
	return (struct advice_subject){0};
}

void why_put_check(struct buf *out, const struct question *q)
{
	const struct request *r = q->c->req;

	if (why_is_in_doubt(q) && writes_keys(r))
		put_get(out, request_written_key(r), "` shows whether the write has taken effect.");
	else if (r->kind == REQ_RANGE && !r->range.serializable && lacked_quorum(q->c) &&
		 q->c->arrived)
		buf_puts(out,
			 "With --consistency=s, a member reads its own store, which may be stale.");
	else if (why_is_unanswered(q) ||
		 (!q->error && r->kind == REQ_RANGE && r->range.serializable))
		buf_puts(out, "`show members` shows each member's state.");
	else if (took_else_branch(q))
		put_get(out, r->txn.compares[0].range.key,
			" -w fields` shows what a txn can compare.");
	else if (!q->error && r->kind == REQ_RANGE)
		buf_puts(out, "`show store` lists the keys and their revisions.");
	else if (subject_of(q->error).check)
		buf_puts(out, subject_of(q->error).check);
}

static const char *demo_on_timeout(const struct question *q)
{
	const struct obstacle *o = &q->c->obstacle;

	if (o->kind == OBSTACLE_DISK)
		return "`demo 31` shows how disk latency delays commits.";
	if (o->kind == OBSTACLE_NO_QUORUM && q->c->req->kind == REQ_RANGE)
		return "`demo 7` compares linearizable and serializable reads.";
	if (o->kind == OBSTACLE_NO_QUORUM && o->cut_off)
		return "`demo 20` cuts a leader off from its quorum.";
	if (o->kind == OBSTACLE_NO_QUORUM && !o->slow)
		return "`demo 9` shows how many members may fail.";
	if (!why_is_in_doubt(q))
		return NULL;
	if (o->forward)
		return "`demo 18` follows a forwarded write, and `demo 8` retries after a leader "
		       "crash.";
	return "`demo 8` retries a write that was lost, and `demo 19` one that was not.";
}

void why_put_demo(struct buf *out, const struct question *q)
{
	const char *demo = subject_of(q->error).demo;

	if (why_is_unanswered(q))
		demo = demo_on_timeout(q);
	else if (took_else_branch(q))
		demo = "`demo 5` resolves a conflict between two writers.";
	else if (!q->error && q->c->req->kind == REQ_RANGE)
		demo = q->c->req->range.serializable
			   ? "`demo 7` compares linearizable and serializable reads."
			   : "`demo 2` shows deletions, and reads at past revisions.";
	if (demo)
		buf_puts(out, demo);
}

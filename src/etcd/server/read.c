/* Linearizable reads (etcd: v3_server.go, linearizableReadLoop; Raft dissertation 6.4): a member
 * asks the leader how far it has to be, waits until it has applied that much, and answers from its
 * own store.  One question is under way at a time; every read that came before it was asked rides
 * on it.  One that came later must not: the index on its way may be older than a write that has
 * been confirmed since.  The question is repeated every 500 ms, and the first answer counts.
 *
 * The question has a limit of its own, whoever still waits for it, and a new leader ends it: what
 * rides on it fails then, and what came later has the next one.
 */
#include "etcd/server/private.h"

/* All reads that have come so far ride on the question that is asked now. */
static bool board(struct member *m)
{
	bool any = false;

	for (size_t i = 0; i < m->waiting.n; i++)
		if (m->waiting.v[i].phase == AWAITS_READ_NEXT) {
			m->waiting.v[i].phase = AWAITS_READ;
			any = true;
		}
	return any;
}

/* A leader that is the only voter answers a ReadIndex at once, even before it has committed
 * anything in its own term (etcd-io/raft: raft.go, stepLeader, MsgReadIndex), when it may not know
 * yet what it has confirmed to clients before. etcd's server is not ready by then, unless the
 * others have just been removed; ours asks later in either case. */
static bool must_commit_first(const struct member *m)
{
	const struct conf_state *c = raft_conf(m->raft);

	return c->nvoters == 1 && c->noutgoing == 0 && raft_role(m->raft) == STATE_LEADER &&
	       raft_entry_term(m->raft, raft_commit(m->raft)) != raft_term(m->raft);
}

void server_ask_read_index(struct member *m, struct server_env *env)
{
	m->read_context = 0;
	if (m->read_until_ms == INT64_MAX) {
		if (!board(m))
			return;
		m->first_context = m->next_context;
		m->read_until_ms = env->now_ms + server_request_timeout_ms(env->set->election_ms);
	}
	if (must_commit_first(m))
		return;
	m->read_context = m->next_context++;
	m->ids++; /* each question has one, as each proposal */
	m->read_asked_ms = env->now_ms;
	uint64_t *context = heap_alloc(m->heap, sizeof *context);
	*context = m->read_context;
	raft_read_index(m->raft, (struct bytes){(const char *)context, sizeof *context});
}

static void end_read(struct member *m, struct server_env *env, struct waiting *w, enum error e)
{
	if (w->req->kind == REQ_LEASE_KEEP_ALIVE)
		server_leadership_checked(m, env, w, !e);
	else if (e)
		server_reply_error(m, env, w, e);
	else
		server_answer_read(m, env, w);
}

void server_end_reads(struct member *m, struct server_env *env, enum error e)
{
	if (m->read_until_ms == INT64_MAX)
		return;
	for (size_t i = 0; i < m->waiting.n; i++)
		if (m->waiting.v[i].phase == AWAITS_READ)
			end_read(m, env, &m->waiting.v[i], e);
	m->read_until_ms = INT64_MAX;
	server_ask_read_index(m, env); /* for those that came meanwhile */
}

bool server_awaits_read_index(const struct member *m, struct bytes context)
{
	uint64_t number;

	if (context.n != sizeof number)
		return false;
	memcpy(&number, context.p, sizeof number);
	return number >= m->first_context && number <= m->read_context;
}

void server_read_states(struct member *m, struct server_env *env, const struct ready *rd)
{
	if (!rd->nread_states)
		return;
	const struct read_state *rs = &rd->read_states[rd->nread_states - 1];
	if (!server_awaits_read_index(m, rs->context))
		return; /* the answer for an earlier batch of reads */
	m->read_until_ms = INT64_MAX;
	for (size_t i = 0; i < m->waiting.n; i++)
		if (m->waiting.v[i].phase == AWAITS_READ) {
			m->waiting.v[i].phase = AWAITS_APPLIED;
			m->reads_wait = true;
			m->waiting.v[i].read_index = rs->index;
		}
	server_ask_read_index(m, env); /* for those that came meanwhile */
	server_serve_reads(m, env);
}

void server_serve_reads(struct member *m, struct server_env *env)
{
	if (!m->reads_wait)
		return;
	m->reads_wait = false;
	m->reads_moved = true;
	for (size_t i = 0; i < m->waiting.n; i++) {
		struct waiting *w = &m->waiting.v[i];
		if (w->phase == AWAITS_APPLIED && m->applied >= w->read_index)
			end_read(m, env, w, ERR_NONE);
		m->reads_wait |= w->phase == AWAITS_APPLIED;
	}
}

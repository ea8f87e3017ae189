/* Changing the members, and handing over the leadership (etcd: etcdserver/server.go, AddMember and
 * its kin, MoveLeader, applyConfChange; strict reconfiguration check on, as is etcd's default).
 *
 * A change is looked at three times: by the member that receives it, which knows its own
 * connections; by raft, which allows one at a time; and by every member that applies it.
 */
#include "etcd/server/private.h"

#include <stdlib.h>

#include "base/die.h"
#include "etcd/api/version.h"
#include "etcd/raft/conf_set.h"
#include "etcd/raft/confchange.h"

enum { HEALTHY_MS = 5000, STOP_DELAY_MS = 1000 };

/* ---- who is there ---- */

static const struct peer *peer_of(const struct server_env *env, uint64_t id)
{
	for (unsigned i = 0; i < env->npeers; i++)
		if (env->peers[i].id == id)
			return &env->peers[i];
	return NULL;
}

/* Unless the world was booted as etcd does it (new --boot=etcd), a member does not publish its name
 * through the log: the list knows it once the member has started. */
static struct member_info as_listed(const struct member *asker, const struct server_env *env,
				    const struct member_info *m)
{
	const struct peer *p = *m->name ? NULL : peer_of(env, m->id);
	struct member_info info = *m;

	if (p && peer_has_started(p, asker->cluster) && !p->publishes) {
		info.name = p->name;
		info.client_url = p->client_url;
	}
	return info;
}

struct response *server_member_list(struct member *m, const struct server_env *env,
				    enum request_kind kind)
{
	struct response *r = server_response(m, kind);
	struct member_info *v = heap_alloc(m->heap, (m->membership.n + 1) * sizeof *v);

	for (size_t i = 0; i < m->membership.n; i++)
		v[i] = as_listed(m, env, &m->membership.members[i]);
	r->member_list.members = v;
	r->member_list.n = m->membership.n;
	r->header.revision = 0; /* the cluster's API does not look at the store */
	return r;
}

/* ---- connections ---- */

bool server_connected_since(const struct member *m, const struct server_env *env, uint64_t id,
			    int64_t ms)
{
	const struct peer *p = peer_of(env, id);

	check_that(env->active_since);
	if (id == m->id)
		return true;
	return p && env->active_since[p - env->peers] < ms;
}

static uint16_t bit_of(const struct server_env *env, uint64_t id)
{
	const struct peer *p = peer_of(env, id);

	return (uint16_t)(p ? 2U << (p - env->peers) : 0);
}

static bool enough_connected(const struct member *m, const struct server_env *env, size_t needed,
			     struct voter_check *check)
{
	*check = (struct voter_check){.needed = needed};
	for (size_t i = 0; i < m->membership.n; i++) {
		const struct member_info *peer = &m->membership.members[i];

		if (peer->is_learner)
			continue;
		if (server_connected_since(m, env, peer->id, env->now_ms - HEALTHY_MS)) {
			check->present++;
			continue;
		}
		check->missing |= bit_of(env, peer->id);
		if (server_connected_since(m, env, peer->id, NOT_CONNECTED))
			check->recent |= bit_of(env, peer->id);
	}
	return check->present >= needed;
}

bool server_connected_to_quorum_since(const struct member *m, const struct server_env *env,
				      int64_t ms)
{
	size_t n = 0;

	for (size_t i = 0; i < m->membership.n; i++)
		n += server_connected_since(m, env, m->membership.members[i].id, ms);
	return n >= m->membership.n / 2 + 1;
}

/* ---- before raft ---- */

/* Voters, and how many of them have started, without one and with so many more. */
static bool enough_started(const struct member *m, const struct server_env *env, uint64_t without,
			   size_t members, size_t started, struct voter_check *check)
{
	uint16_t missing = 0;

	for (size_t i = 0; i < m->membership.n; i++) {
		struct member_info info = as_listed(m, env, &m->membership.members[i]);
		if (info.is_learner || info.id == without)
			continue;
		members++;
		started += *info.name != 0;
		missing |= *info.name ? 0 : bit_of(env, info.id);
	}
	/* Adding a second member to a cluster of one must be possible. */
	if (!without && started == 1 && members == 2)
		return true;
	*check =
	    (struct voter_check){.present = started, .needed = members / 2 + 1, .missing = missing};
	return started >= check->needed;
}

static size_t voters(const struct member *m)
{
	size_t n = 0;

	for (size_t i = 0; i < m->membership.n; i++)
		n += !m->membership.members[i].is_learner;
	return n;
}

static enum error may_add(const struct member *m, const struct server_env *env, bool learner,
			  struct voter_check *check)
{
	if (!learner && !enough_started(m, env, 0, 1, 0, check))
		return ERR_NOT_ENOUGH_STARTED;
	size_t needed = voters(m), new_majority = (needed + 1) / 2 + 1;
	if (etcd_has(m->etcd_version, ETCD_ADD_NEEDS_ONLY_QUORUM) && new_majority < needed)
		needed = new_majority;
	return enough_connected(m, env, needed, check) ? ERR_NONE : ERR_UNHEALTHY;
}

static enum error may_remove(const struct member *m, const struct server_env *env, uint64_t id,
			     struct voter_check *check)
{
	const struct member_info *info = membership_find(&m->membership, id);

	if (info && info->is_learner)
		return ERR_NONE;
	if (!enough_started(m, env, id, 0, 0, check))
		return ERR_NOT_ENOUGH_STARTED;
	/* Removing a member that is not connected cannot cost the quorum. */
	if (!server_connected_since(m, env, id, NOT_CONNECTED))
		return ERR_NONE;
	return enough_connected(m, env, 2 + (voters(m) - 1) / 2, check) ? ERR_NONE : ERR_UNHEALTHY;
}

/* A learner must have nine tenths of the leader's log.  Whether there is such a learner is asked
 * when the change is applied; 3.5 refuses an unknown member at once. */
static enum error may_promote(const struct member *m, const struct server_env *env, uint64_t id,
			      struct voter_check *check)
{
	uint64_t last = 0, match = UINT64_MAX;

	for (size_t i = 0; i < raft_nprogress(m->raft); i++) {
		struct progress_view p = raft_progress(m->raft, i);
		if (p.id == m->id)
			last = p.match;
		if (p.id == id)
			match = p.match;
	}
	if (match == UINT64_MAX && etcd_has(env->set->etcd_version, ETCD_PROMOTE_CHECKS_MEMBER))
		return ERR_MEMBER_NOT_FOUND;
	if (match < UINT64_MAX && 10 * match < 9 * last)
		return ERR_LEARNER_NOT_READY;
	return enough_started(m, env, 0, 1, 1, check) ? ERR_NONE : ERR_NOT_ENOUGH_STARTED;
}

/* ---- proposing ---- */

/* The known URLs have the known ids as long as these are free; others get etcd's: of URL and
 * second. */
static uint64_t new_id(const struct member *m, const struct server_env *env, const char *url)
{
	unsigned known = member_with_peer_url(url);
	struct buf text = {0};

	if (known && !membership_find(&m->membership, member_ids[known - 1]) &&
	    !membership_is_removed(&m->membership, member_ids[known - 1]))
		return member_ids[known - 1];
	buf_puts(&text, url);
	buf_put_i64(&text, EPOCH_S + env->now_ms / 1000);
	uint64_t id = identity_of(buf_bytes(&text));
	buf_free(&text);
	return id;
}

static void propose_change(struct member *m, struct server_env *env, struct waiting *w)
{
	w->phase = AWAITS_PROPOSE;
	server_cause_proposal(m, env, server_proposal(m, w->call, w->req));
}

static void reject(struct member *m, struct server_env *env, struct waiting *w, enum error e,
		   struct voter_check check)
{
	struct response *r = server_response(m, w->req->kind);

	r->error = e;
	r->voters = check;
	server_reply(m, env, w, r);
}

static void add(struct member *m, struct server_env *env, struct waiting *w)
{
	struct voter_check check = {0};
	enum error e = may_add(m, env, w->req->member.is_learner, &check);
	struct request *req = heap_alloc(m->heap, sizeof *req);

	if (e) {
		reject(m, env, w, e, check);
		return;
	}
	*req = *w->req;
	req->member.id = new_id(m, env, req->member.peer_url);
	w->req = req;
	propose_change(m, env, w);
}

void server_change_members(struct member *m, struct server_env *env, struct waiting *w)
{
	struct voter_check check = {0};
	enum error e = ERR_NONE;

	w->limit_ms = INT64_MAX; /* the client's limit is the only one */
	if (w->req->kind == REQ_MEMBER_ADD) {
		add(m, env, w);
		return;
	}
	if (w->req->kind == REQ_MEMBER_PROMOTE) {
		w->phase = AWAITS_PROMOTE;
		m->asks_leader = true;
		return;
	}
	if (w->req->kind == REQ_MEMBER_REMOVE)
		e = may_remove(m, env, w->req->member.id, &check);
	if (e)
		reject(m, env, w, e, check);
	else
		propose_change(m, env, w);
}

bool server_promote(struct member *leader, struct server_env *env, struct member *from,
		    struct server_env *from_env, uint64_t call)
{
	struct waiting *w = server_waiting(from, call);

	if (raft_role(leader->raft) != STATE_LEADER || !w || w->phase != AWAITS_PROMOTE)
		return false;
	/* Without the login the leader refuses, and the follower asks again and again (etcd: server.go,
	 * PromoteMember). */
	if (from != leader && leader->auth.enabled &&
	    !etcd_has(from->etcd_version, ETCD_PROMOTE_FORWARDS_LOGIN))
		return true;
	struct voter_check check = {0};
	enum error e = may_promote(leader, env, w->req->member.id, &check);
	if (e) {
		reject(from, from_env, w, e, check);
		return true;
	}
	/* The leader proposes; the reply is made where the request came in. */
	w->phase = AWAITS_APPLY;
	server_cause_proposal(leader, env, server_proposal(from, call, w->req));
	return true;
}

static const struct proposal *own_proposal(struct member *m, struct request body)
{
	struct request *req = heap_alloc(m->heap, sizeof *req);

	*req = body;
	return server_proposal(m, 0, req);
}

void server_publish(struct member *m, struct server_env *env)
{
	const struct peer *self = peer_of(env, m->id);

	if (!self->publishes)
		return;
	const struct proposal *p = own_proposal(
	    m, (struct request){
		   .kind = REQ_PUBLISH,
		   .member = {.id = m->id, .name = self->name, .client_url = self->client_url}});

	m->publish_ms = env->now_ms;
	server_cause_proposal(m, env, p);
}

void server_propose_version(struct member *m, struct server_env *env)
{
	const struct proposal *p =
	    own_proposal(m, (struct request){.kind = REQ_CLUSTER_VERSION,
					     .member = {.id = server_wanted_version(m)}});

	server_cause_proposal(m, env, p);
}

/* ---- applying ---- */

bool server_keeps_a_voter(const struct member *m, const struct entry *e)
{
	const struct conf_state *conf = server_conf(m);
	struct conf_change_single change = conf_change_of(e).changes[0];

	if (membership_check(&m->membership, e->payload->req) ||
	    change.type == CONF_CHANGE_UPDATE_NODE)
		return conf->nvoters > 0;
	if (change.type == CONF_CHANGE_ADD_NODE)
		return true;
	return conf->nvoters > (conf_is_voter(conf, change.node) ? 1 : 0);
}

const struct response *server_apply_conf_change(struct member *m, struct server_env *env,
						const struct entry *e)
{
	const struct proposal *p = e->payload;
	struct conf_change cc = conf_change_of(e);
	enum error err = membership_check(&m->membership, p->req);

	/* Raft must apply an invalid change too: as one that concerns nobody. */
	if (err)
		cc.changes[0].node = 0;
	m->storage.snapshot.conf = raft_apply_conf_change(m->raft, &cc);
	if (!err)
		membership_apply(&m->membership, m->heap, p->req);
	if (!err && p->req->kind == REQ_MEMBER_REMOVE && p->req->member.id == m->id)
		m->stop_ms = env->now_ms + STOP_DELAY_MS;
	struct response *r = server_member_list(m, env, p->req->kind);
	r->error = err;
	if (!err && p->req->kind == REQ_MEMBER_ADD)
		for (size_t i = 0; i < r->member_list.n; i++)
			if (r->member_list.members[i].id == p->req->member.id)
				r->member_list.added = &r->member_list.members[i];
	return r;
}

/* ---- handing over ---- */

static bool has_transferred(const struct member *m, const struct waiting *w)
{
	return w->req->kind == REQ_MOVE_LEADER && w->phase == AWAITS_TRANSFER &&
	       raft_lead(m->raft) == w->req->move_leader.target;
}

void server_transferred(struct member *m, struct server_env *env)
{
	for (size_t i = 0; i < m->waiting.n; i++)
		if (has_transferred(m, &m->waiting.v[i])) {
			server_reply(m, env, &m->waiting.v[i], server_response(m, REQ_MOVE_LEADER));
			m->reads_moved = true;
		}
}

void server_move_leader(struct member *m, struct server_env *env, struct waiting *w)
{
	const struct member_info *target =
	    membership_find(&m->membership, w->req->move_leader.target);

	if (raft_lead(m->raft) != m->id) {
		server_reply_error(m, env, w, ERR_NOT_LEADER);
		return;
	}
	if (!target || target->is_learner) {
		server_reply_error(m, env, w, ERR_BAD_TRANSFEREE);
		return;
	}
	w->phase = AWAITS_TRANSFER;
	w->limit_ms = INT64_MAX;
	raft_transfer_leader(m->raft, target->id);
	server_transferred(m, env);
}

/* ---- looking ---- */

bool server_is_removed(const struct member *m)
{
	return membership_is_removed(&m->membership, m->id);
}

bool server_is_learner(const struct member *m)
{
	const struct member_info *own = membership_find(&m->membership, m->id);

	return own && own->is_learner;
}

const struct conf_state *server_conf(const struct member *m)
{
	return &m->storage.snapshot.conf;
}

uint64_t server_first_index(const struct member *m)
{
	return m->raft ? raft_first_index(m->raft) : storage_first_index(&m->storage);
}

uint64_t server_last_index(const struct member *m)
{
	return m->raft ? raft_last_index(m->raft) : storage_last_index(&m->storage);
}

const struct entry *server_entry(const struct member *m, uint64_t index)
{
	if (index < server_first_index(m) || index > server_last_index(m))
		return NULL;
	return m->raft ? raft_entry(m->raft, index) : pvec_get(&m->storage.entries, index);
}

const struct message *server_unsent_message(const struct member *m, size_t i)
{
	if (!m->raft)
		return NULL;
	size_t in_ready = m->cycle.busy && !m->cycle.sent ? m->cycle.messages.n : 0;

	return i < in_ready ? &m->cycle.messages.v[i] : raft_queued_message(m->raft, i - in_ready);
}

uint64_t server_term(const struct member *m)
{
	return m->raft ? raft_term(m->raft) : m->storage.hard_state.term;
}

uint64_t server_commit_index(const struct member *m)
{
	return m->raft ? raft_commit(m->raft) : m->storage.hard_state.commit;
}

uint64_t server_committed(const struct member *m)
{
	uint64_t commit = server_commit_index(m);

	return m->raft || commit > m->applied ? commit : m->applied;
}

uint64_t server_pending_conf(const struct member *m, uint64_t last)
{
	for (uint64_t i = m->applied + 1; m->raft && i <= last; i++) {
		const struct entry *e = raft_entry(m->raft, i);
		if (e && e->type != ENTRY_NORMAL)
			return i;
	}
	return 0;
}

/* Where permissions are checked (etcd: etcdserver/apply_auth.go, v3_server.go,
 * api/v3rpc/maintenance.go, watch.go): of writes when they are applied, on every member alike; of
 * reads when they are answered; of requests that do not go through the log when they arrive.
 */
#include "etcd/server/private.h"
#include "etcd/api/version.h"

/* May the user read, or write, every key of the lease?  l may be NULL. */
static enum error check_attached_keys(const struct member *m, struct bytes user,
				      const struct lease *l, enum permission_kind kind)
{
	const struct auth *a = &m->auth;
	enum error e = user.n ? ERR_NONE : ERR_USER_EMPTY;

	for (size_t i = 0; l && i < l->keys.n && !e; i++) {
		struct key_range key = {.key = l->keys.v[i]};
		e = kind == PERMISSION_READ ? auth_check_range(a, user, a->revision, key)
					    : auth_check_key(a, user, a->revision, key.key);
	}
	return e;
}

/* The checks on arrival with ETCD_AUTH_EVERY_REQUEST. */
static enum error check_every_request(const struct member *m, const struct request *req)
{
	enum error e = req->user.n ? ERR_NONE : ERR_USER_EMPTY;

	switch (req->kind) {
	case REQ_MEMBER_LIST:
	case REQ_STATUS:
	case REQ_ALARM_LIST:
	case REQ_LEASE_GRANT:
	case REQ_LEASE_REVOKE:
	case REQ_LEASE_TIME_TO_LIVE:
		return e;
	case REQ_LEASE_KEEP_ALIVE:
		return check_attached_keys(
		    m, req->user, lessor_find(&m->lessor, req->keep_alive.id), PERMISSION_WRITE);
	case REQ_LEASE_LEASES:
		for (size_t i = 0; i < m->lessor.leases.n && !e; i++)
			e = check_attached_keys(m, req->user, m->lessor.leases.v[i],
						PERMISSION_READ);
		return e;
	case REQ_COMPACTION:
	case REQ_DEFRAGMENT:
	case REQ_HASH_KV:
	case REQ_DOWNGRADE:
	case REQ_ALARM_ACTIVATE:
	case REQ_ALARM_DEACTIVATE:
	case REQ_MOVE_LEADER:
	case REQ_SNAPSHOT:
		return auth_check_admin(&m->auth, req->user);
	default:
		return request_is_conf_change(req) ? auth_check_admin(&m->auth, req->user)
						   : ERR_NONE;
	}
}

enum error server_check_user(const struct member *m, const struct request *req)
{
	enum error e = ERR_NONE;

	if (!m->auth.enabled)
		return ERR_NONE;
	if (etcd_has(m->etcd_version, ETCD_AUTH_EVERY_REQUEST))
		return check_every_request(m, req);
	if (request_is_conf_change(req) || req->kind == REQ_HASH_KV ||
	    req->kind == REQ_DEFRAGMENT || req->kind == REQ_SNAPSHOT)
		e = auth_check_admin(&m->auth, req->user);
	if (e && !request_is_conf_change(req))
		return e == ERR_USER_EMPTY ? ERR_MAINTENANCE_NO_USER : ERR_MAINTENANCE_DENIED;
	return e;
}

enum error server_check_lease_keys(const struct member *m, const struct server_env *env,
				   const struct request *req)
{
	bool asks = req->kind == REQ_LEASE_TIME_TO_LIVE && req->time_to_live.keys;

	if (!asks || !m->auth.enabled || !etcd_has(env->set->etcd_version, ETCD_AUTH_LEASE_KEYS))
		return ERR_NONE;
	return check_attached_keys(m, req->user, lessor_find(&m->lessor, req->time_to_live.id),
				   PERMISSION_READ);
}

static enum error check_read(const struct member *m, const struct request *req)
{
	return auth_check_keys(&m->auth, req, m->auth.revision, true);
}

enum error server_check_watch(const struct member *m, struct bytes user, struct key_range range,
			      int64_t start_rev)
{
	if (server_is_learner(m))
		return ERR_LEARNER_RPC;
	if (start_rev < 0 && etcd_has(m->etcd_version, ETCD_CANCELS_NEGATIVE_WATCH))
		return ERR_COMPACTED;
	enum error e = auth_check_range(&m->auth, user, m->auth.revision, range);

	if (!e)
		return ERR_NONE;
	return e == ERR_USER_EMPTY ? ERR_WATCH_NO_USER : ERR_WATCH_DENIED;
}

/* A lease may be revoked, and a key tied to it, by who may write all its keys. */
static enum error check_lease(const struct member *m, const struct proposal *p, int64_t id)
{
	const struct lease *l = id ? lessor_find(&m->lessor, id) : NULL;
	enum error e = ERR_NONE;

	for (size_t i = 0; l && i < l->keys.n && !e; i++)
		e = auth_check_key(&m->auth, p->req->user, p->auth_revision, l->keys.v[i]);
	return e;
}

/* Checks each put and nested transaction of either branch as a request of its own. */
static enum error check_operations(const struct member *m, const struct proposal *p,
				   const struct txn_request *t)
{
	enum error e = ERR_NONE;

	for (size_t i = 0; i < t->nsuccess + t->nfailure && !e; i++) {
		struct request op = i < t->nsuccess ? t->success[i] : t->failure[i - t->nsuccess];
		if (op.kind != REQ_PUT && op.kind != REQ_TXN)
			continue;
		op.user = p->req->user;
		e = auth_check_keys(&m->auth, &op, p->auth_revision, true);
		if (!e)
			e = op.kind == REQ_PUT ? check_lease(m, p, op.put.lease)
					       : check_operations(m, p, &op.txn);
	}
	return e;
}

enum error server_check_entry(const struct member *m, const struct proposal *p, bool heard)
{
	bool checks_reads = heard || etcd_has(m->etcd_version, ETCD_ALL_CHECK_TXN_READS);
	enum error e;

	if (!m->auth.enabled || !p->call) /* the servers themselves may everything */
		return ERR_NONE;
	e = auth_check_admin_entry(&m->auth, p->req, m->etcd_version);
	if (!e)
		e = auth_check_keys(&m->auth, p->req, p->auth_revision, checks_reads);
	if (!e && p->req->kind == REQ_LEASE_REVOKE)
		e = check_lease(m, p, p->req->revoke.id);
	if (!e && p->req->kind == REQ_PUT)
		e = check_lease(m, p, p->req->put.lease);
	if (!e && p->req->kind == REQ_TXN && etcd_has(m->etcd_version, ETCD_AUTH_WHOLE_TXN))
		e = check_operations(m, p, &p->req->txn);
	return e;
}

struct response *server_apply_auth(struct member *m, const struct request *req)
{
	struct response *r = server_response(m, req->kind);

	uint64_t before = m->auth.revision;

	r->error = auth_check_arguments(req, m->etcd_version);
	if (!r->error)
		r->error = auth_apply(&m->auth, m->heap, req, m->etcd_version, r);
	if (m->auth.revision != before)
		m->consistent_index = m->applied;
	return r;
}

/* The password is looked at before the login goes through the log. */
static enum error check_before_answer(const struct member *m, const struct request *req)
{
	if (req->kind == REQ_AUTHENTICATE)
		return auth_check_password(&m->auth, req->auth.user, req->auth.password);
	return check_read(m, req);
}

void server_answer_read(struct member *m, struct server_env *env, struct waiting *w)
{
	enum error e = check_before_answer(m, w->req);

	if (e)
		server_reply_error(m, env, w, e);
	else if (w->req->kind == REQ_AUTHENTICATE)
		server_begin_write(m, env, w);
	else if (w->req->kind == REQ_DOWNGRADE)
		server_downgrade(m, env, w);
	else
		server_reply(m, env, w, server_execute(m, env, w->req, NULL));
}

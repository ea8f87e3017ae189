#include "etcd/server/auth/auth.h"

#include <string.h>

#include "etcd/api/version.h"
#include "etcd/server/auth/lists.h"

static const struct bytes root = BYTES("root");

static void commit_revision(struct auth *a)
{
	a->revision++;
}

/* ---- users ---- */

static enum error add_user(struct auth *a, struct heap *h, const struct request *q)
{
	if (q->auth.user.n == 0)
		return ERR_USER_EMPTY;
	if (auth_find_user(a, q->auth.user))
		return ERR_USER_EXISTS;
	auth_set_user(a, h, q->auth.user,
		      &(struct auth_user){.name = q->auth.user,
					  .password = q->auth.password,
					  .no_password = q->auth.no_password});
	commit_revision(a);
	return ERR_NONE;
}

static enum error delete_user(struct auth *a, struct heap *h, const struct request *q)
{
	if (a->enabled && bytes_eq(q->auth.user, root))
		return ERR_INVALID_AUTH_MGMT;
	if (!auth_find_user(a, q->auth.user))
		return ERR_USER_NOT_FOUND;
	auth_set_user(a, h, q->auth.user, NULL);
	commit_revision(a);
	return ERR_NONE;
}

static enum error change_password(struct auth *a, struct heap *h, const struct request *q)
{
	const struct auth_user *old = auth_find_user(a, q->auth.user);

	if (!old)
		return ERR_USER_NOT_FOUND;
	struct auth_user u = *old;
	u.password = q->auth.password; /* who has none stays so, and cannot log in with it */
	auth_set_user(a, h, u.name, &u);
	commit_revision(a);
	return ERR_NONE;
}

/* The root role need not be there to be granted. */
static enum error grant_role(struct auth *a, struct heap *h, const struct request *q)
{
	const struct auth_user *old = auth_find_user(a, q->auth.user);

	if (!old)
		return ERR_USER_NOT_FOUND;
	if (!bytes_eq(q->auth.role, root) && !auth_find_role(a, q->auth.role))
		return ERR_ROLE_NOT_FOUND;
	if (auth_has_role(old, q->auth.role))
		return ERR_NONE;
	auth_grant(a, h, *old, q->auth.role);
	commit_revision(a);
	return ERR_NONE;
}

static enum error revoke_role(struct auth *a, struct heap *h, const struct request *q)
{
	const struct auth_user *old = auth_find_user(a, q->auth.user);

	if (a->enabled && bytes_eq(q->auth.user, root) && bytes_eq(q->auth.role, root))
		return ERR_INVALID_AUTH_MGMT;
	if (!old)
		return ERR_USER_NOT_FOUND;
	if (!auth_has_role(old, q->auth.role))
		return ERR_ROLE_NOT_GRANTED;
	auth_revoke(a, h, *old, q->auth.role);
	commit_revision(a);
	return ERR_NONE;
}

/* Everybody may look at himself. */
static enum error get_user(const struct auth *a, struct heap *h, const struct request *q,
			   struct response *out)
{
	enum error e = auth_check_admin(a, q->user);
	const struct auth_user *u = auth_find_user(a, q->auth.user);

	if (e && !bytes_eq(q->user, q->auth.user))
		return e;
	if (!u)
		return ERR_USER_NOT_FOUND;
	out->auth.names = (const void *)heap_dup(h, u->roles, u->nroles * sizeof *u->roles);
	out->auth.n = u->nroles;
	return ERR_NONE;
}

static void list_users(const struct auth *a, struct heap *h, struct response *out)
{
	struct bytes *names = heap_alloc(h, (a->nusers + 1) * sizeof *names);

	for (size_t i = 0; i < a->nusers; i++)
		names[i] = auth_user_at(a, i)->name;
	out->auth.names = names;
	out->auth.n = a->nusers;
}

/* ---- roles ---- */

static enum error add_role(struct auth *a, struct heap *h, const struct request *q)
{
	if (q->auth.role.n == 0)
		return ERR_ROLE_EMPTY;
	if (auth_find_role(a, q->auth.role))
		return ERR_ROLE_EXISTS;
	auth_set_role(a, h, q->auth.role, &(struct auth_role){.name = q->auth.role});
	commit_revision(a);
	return ERR_NONE;
}

/* Users who had the role lose it without a word. */
static enum error delete_role(struct auth *a, struct heap *h, const struct request *q)
{
	if (a->enabled && bytes_eq(q->auth.role, root))
		return ERR_INVALID_AUTH_MGMT;
	if (!auth_find_role(a, q->auth.role))
		return ERR_ROLE_NOT_FOUND;
	auth_set_role(a, h, q->auth.role, NULL);
	auth_revoke_from_all(a, h, q->auth.role);
	commit_revision(a);
	return ERR_NONE;
}

static enum error get_role(const struct auth *a, struct heap *h, const struct request *q,
			   unsigned etcd_version, struct response *out)
{
	static const struct permission all_keys = {.kind = PERMISSION_READWRITE,
						   .range = {.key = {"", 0}, .end = {"", 1}}};
	enum error e = auth_check_admin(a, q->user);
	const struct auth_user *u = auth_find_user(a, q->user);
	const struct auth_role *r = auth_find_role(a, q->auth.role);

	if (e && !(u && auth_has_role(u, q->auth.role)))
		return e;
	if (!r)
		return ERR_ROLE_NOT_FOUND;
	if (bytes_eq(r->name, root) && etcd_has(etcd_version, ETCD_ROOT_ROLE_LISTS_ALL_KEYS)) {
		out->auth.permissions = &all_keys;
		out->auth.npermissions = 1;
		return ERR_NONE;
	}
	out->auth.permissions =
	    (const void *)heap_dup(h, r->permissions, r->npermissions * sizeof *r->permissions);
	out->auth.npermissions = r->npermissions;
	return ERR_NONE;
}

static void list_roles(const struct auth *a, struct heap *h, struct response *out)
{
	struct bytes *names = heap_alloc(h, (a->nroles + 1) * sizeof *names);

	for (size_t i = 0; i < a->nroles; i++)
		names[i] = auth_role_at(a, i)->name;
	out->auth.names = names;
	out->auth.n = a->nroles;
}

static enum error grant_permission(struct auth *a, struct heap *h, const struct request *q)
{
	const struct auth_role *old = auth_find_role(a, q->auth.role);

	if (!old)
		return ERR_ROLE_NOT_FOUND;
	struct auth_role r = *old;
	auth_add_permission(h, &r, &q->auth.permission);
	auth_set_role(a, h, r.name, &r);
	commit_revision(a);
	return ERR_NONE;
}

static enum error revoke_permission(struct auth *a, struct heap *h, const struct request *q)
{
	const struct auth_role *old = auth_find_role(a, q->auth.role);

	if (!old)
		return ERR_ROLE_NOT_FOUND;
	struct auth_role r = *old;
	auth_drop_permissions(h, &r, q->auth.permission.range);
	if (r.npermissions == old->npermissions)
		return ERR_PERMISSION_NOT_GRANTED;
	auth_set_role(a, h, r.name, &r);
	commit_revision(a);
	return ERR_NONE;
}

/* ---- on and off ---- */

static enum error enable(struct auth *a)
{
	const struct auth_user *u = auth_find_user(a, root);

	if (a->enabled)
		return ERR_NONE;
	if (!u)
		return ERR_NO_ROOT_USER;
	if (!auth_has_role(u, root))
		return ERR_NO_ROOT_ROLE;
	a->enabled = true;
	return ERR_NONE;
}

static void disable(struct auth *a)
{
	if (a->enabled)
		commit_revision(a);
	a->enabled = false;
}

enum error auth_apply(struct auth *a, struct heap *h, const struct request *q,
		      unsigned etcd_version, struct response *out)
{
	switch (q->kind) {
	case REQ_AUTH_ENABLE:
		return enable(a);
	case REQ_AUTH_DISABLE:
		return disable(a), ERR_NONE;
	case REQ_AUTH_STATUS:
		out->auth.enabled = a->enabled;
		out->auth.revision = a->revision;
		return ERR_NONE;
	case REQ_USER_ADD:
		return add_user(a, h, q);
	case REQ_USER_DELETE:
		return delete_user(a, h, q);
	case REQ_USER_GET:
		return get_user(a, h, q, out);
	case REQ_USER_LIST:
		return list_users(a, h, out), ERR_NONE;
	case REQ_USER_PASSWD:
		return change_password(a, h, q);
	case REQ_USER_GRANT_ROLE:
		return grant_role(a, h, q);
	case REQ_USER_REVOKE_ROLE:
		return revoke_role(a, h, q);
	case REQ_ROLE_ADD:
		return add_role(a, h, q);
	case REQ_ROLE_DELETE:
		return delete_role(a, h, q);
	case REQ_ROLE_GET:
		return get_role(a, h, q, etcd_version, out);
	case REQ_ROLE_LIST:
		return list_roles(a, h, out), ERR_NONE;
	case REQ_ROLE_GRANT_PERMISSION:
		return grant_permission(a, h, q);
	case REQ_ROLE_REVOKE_PERMISSION:
		return revoke_permission(a, h, q);
	default: /* a login changes nothing */
		return a->enabled ? ERR_NONE : ERR_AUTH_NOT_ENABLED;
	}
}

enum error auth_check_arguments(const struct request *req, unsigned etcd_version)
{
	if (req->kind != REQ_ROLE_GRANT_PERMISSION ||
	    !etcd_has(etcd_version, ETCD_CHECKS_PERMISSION_RANGE))
		return ERR_NONE;
	struct key_range range = req->auth.permission.range;
	return !range.key.n || key_range_is_empty(range) ? ERR_INVALID_AUTH_MGMT : ERR_NONE;
}

enum error auth_check_password(const struct auth *a, struct bytes user, struct bytes password)
{
	const struct auth_user *u = auth_find_user(a, user);

	if (!a->enabled)
		return ERR_AUTH_NOT_ENABLED;
	if (u && u->no_password)
		return ERR_AUTH_NO_PASSWORD_USER;
	if (!u || !bytes_eq(u->password, password))
		return ERR_AUTH_FAILED;
	return ERR_NONE;
}

/* ---- what is refused ---- */

enum error auth_check_admin(const struct auth *a, struct bytes user)
{
	const struct auth_user *u = auth_find_user(a, user);

	if (!a->enabled)
		return ERR_NONE;
	if (user.n == 0)
		return ERR_USER_EMPTY;
	return u && auth_has_role(u, root) ? ERR_NONE : ERR_PERMISSION_DENIED;
}

enum error auth_check_admin_entry(const struct auth *a, const struct request *q,
				  unsigned etcd_version)
{
	if (q->kind == REQ_AUTH_STATUS && etcd_has(etcd_version, ETCD_AUTH_STATUS_IS_PUBLIC))
		return ERR_NONE;
	bool own =
	    q->kind == REQ_AUTHENTICATE || q->kind == REQ_USER_GET || q->kind == REQ_ROLE_GET;

	return request_is_auth(q) && !own ? auth_check_admin(a, q->user) : ERR_NONE;
}

static bool is_open(struct bytes end)
{
	return end.n == 1 && end.p[0] == 0;
}

/* A place among the keys: a key, or the one right behind it, which is longer by a zero byte. */
struct place {
	struct bytes key;
	bool behind;
};

static int compare_place(struct place at, struct bytes key)
{
	int order = bytes_cmp(at.key, key);

	if (!at.behind || order >= 0)
		return at.behind ? 1 : order;
	bool next =
	    key.n == at.key.n + 1 && key.p[at.key.n] == 0 && !memcmp(key.p, at.key.p, at.key.n);
	return next ? 0 : -1;
}

/* Does the permission hold there?  An end of one zero byte is that of the key space. */
static bool reaches(const struct permission *p, struct place at)
{
	if (p->range.key.n == 0) /* 3.4 stores it, but its intervals take "" for infinity */
		return false;
	if (p->range.end.n == 0)
		return compare_place(at, p->range.key) == 0;
	return compare_place(at, p->range.key) >= 0 &&
	       (is_open(p->range.end) || compare_place(at, p->range.end) < 0);
}

/* The user's permissions of this kind, one after the other; NULL: no more. */
struct walk {
	const struct auth *a;
	const struct auth_user *u;
	enum permission_kind kind;
	size_t role, place;
};

static const struct permission *next_permission(struct walk *w)
{
	for (; w->role < w->u->nroles; w->role++, w->place = 0) {
		const struct auth_role *r = auth_find_role(w->a, w->u->roles[w->role]);
		while (r && w->place < r->npermissions) {
			const struct permission *p = &r->permissions[w->place++];
			if (p->kind == w->kind || p->kind == PERMISSION_READWRITE)
				return p;
		}
	}
	return NULL;
}

/* The permission that holds at a place and reaches farthest; NULL: none holds there. */
static const struct permission *farthest(struct walk w, struct place at)
{
	const struct permission *best = NULL;

	for (const struct permission *p; (p = next_permission(&w));) {
		if (!reaches(p, at))
			continue;
		if (is_open(p->range.end))
			return p;
		if (!best || bytes_cmp(best->range.end, p->range.end) < 0)
			best = p;
	}
	return best;
}

/* Do the permissions together cover the range, without a gap? */
static bool covers(struct walk w, struct key_range r)
{
	struct place at = {.key = r.key};

	/* etcd checks only the first key of a range that is empty or runs backwards. */
	if (r.end.n == 0 || (!is_open(r.end) && bytes_cmp(r.end, r.key) <= 0))
		return farthest(w, at) != NULL;
	while (is_open(r.end) || compare_place(at, r.end) < 0) {
		const struct permission *p = farthest(w, at);
		if (!p)
			return false;
		if (is_open(p->range.end))
			return true;
		at.behind = p->range.end.n == 0; /* one key: what follows is right behind it */
		at.key = at.behind ? p->range.key : p->range.end;
	}
	return true;
}

static enum error check(const struct auth *a, struct bytes user, uint64_t revision,
			struct key_range r, enum permission_kind kind)
{
	if (!a->enabled)
		return ERR_NONE;
	if (user.n == 0)
		return ERR_USER_EMPTY;
	if (revision < a->revision)
		return ERR_AUTH_OLD_REVISION;
	const struct auth_user *u = auth_find_user(a, user);
	if (!u)
		return ERR_PERMISSION_DENIED;
	if (auth_has_role(u, root))
		return ERR_NONE;
	return covers((struct walk){.a = a, .u = u, .kind = kind}, r) ? ERR_NONE
								      : ERR_PERMISSION_DENIED;
}

enum error auth_check_key(const struct auth *a, struct bytes user, uint64_t revision,
			  struct bytes key)
{
	return check(a, user, revision, (struct key_range){.key = key}, PERMISSION_WRITE);
}

enum error auth_check_range(const struct auth *a, struct bytes user, uint64_t revision,
			    struct key_range r)
{
	return check(a, user, revision, r, PERMISSION_READ);
}

static enum error check_op(const struct auth *a, const struct request *q, struct bytes user,
			   uint64_t revision)
{
	enum error e = ERR_NONE;

	switch (q->kind) {
	case REQ_RANGE:
		return auth_check_range(a, user, revision, q->range.range);
	case REQ_PUT:
		e = auth_check_key(a, user, revision, q->put.key);
		if (!e && q->put.prev_kv)
			e = auth_check_range(a, user, revision,
					     (struct key_range){.key = q->put.key});
		return e;
	case REQ_DELETE_RANGE:
		e = check(a, user, revision, q->del.range, PERMISSION_WRITE);
		if (!e && q->del.prev_kv)
			e = auth_check_range(a, user, revision, q->del.range);
		return e;
	default:
		return ERR_NONE;
	}
}

/* The operations of a branch.  Inside a transaction a put may tell the old value to who may not
 * read it (etcd: apply_auth.go, checkTxnReqsPermission). */
static enum error check_branch(const struct auth *a, const struct request *ops, size_t n,
			       struct bytes user, uint64_t revision, bool checks_reads)
{
	enum error e = ERR_NONE;

	for (size_t i = 0; i < n && !e; i++) {
		if (ops[i].kind == REQ_PUT)
			e = auth_check_key(a, user, revision, ops[i].put.key);
		else if (checks_reads || ops[i].kind != REQ_RANGE)
			e = check_op(a, &ops[i], user, revision);
	}
	return e;
}

static enum error check_txn(const struct auth *a, const struct request *q, uint64_t revision,
			    bool checks_reads)
{
	const struct txn_request *t = &q->txn;
	enum error e = ERR_NONE;

	for (size_t i = 0; i < t->ncompares && !e; i++)
		e = auth_check_range(a, q->user, revision, t->compares[i].range);
	if (!e)
		e = check_branch(a, t->success, t->nsuccess, q->user, revision, checks_reads);
	return e ? e : check_branch(a, t->failure, t->nfailure, q->user, revision, checks_reads);
}

enum error auth_check_keys(const struct auth *a, const struct request *q, uint64_t revision,
			   bool checks_reads)
{
	if (!a->enabled)
		return ERR_NONE;
	return q->kind == REQ_TXN ? check_txn(a, q, revision, checks_reads)
				  : check_op(a, q, q->user, revision);
}

/* Users and roles: which permission was missing, and what the user may do. */
#include <inttypes.h>

#include "commands/why/why.h"

static const char *const kinds[] = {"read", "write", "read and write"};

/* ---- what was missing ---- */

struct missing {
	struct key_range range;
	bool writes;
};

static bool is_denied(const struct auth *a, const struct request *op, struct bytes user)
{
	struct request asked = *op;

	asked.user = user;
	return auth_check_keys(a, &asked, a->revision, true) == ERR_PERMISSION_DENIED;
}

static struct missing needs(const struct request *op)
{
	if (op->kind == REQ_PUT)
		return (struct missing){.range.key = op->put.key, .writes = true};
	if (op->kind == REQ_DELETE_RANGE)
		return (struct missing){.range = op->del.range, .writes = true};
	return (struct missing){.range = op->range.range};
}

static bool find_missing(const struct auth *a, const struct request *op, struct bytes user,
			 struct missing *out);

static bool find_in_branch(const struct auth *a, const struct request *ops, size_t n,
			   struct bytes user, struct missing *out)
{
	for (size_t i = 0; i < n; i++)
		if (find_missing(a, &ops[i], user, out))
			return true;
	return false;
}

/* The first thing in a request that the user may not do.  False: none of it is about keys. */
static bool find_missing(const struct auth *a, const struct request *op, struct bytes user,
			 struct missing *out)
{
	if (op->kind == REQ_TXN) {
		const struct txn_request *t = &op->txn;
		for (size_t i = 0; i < t->ncompares; i++) {
			struct request read = {.kind = REQ_RANGE,
					       .range.range = t->compares[i].range};
			if (find_missing(a, &read, user, out))
				return true;
		}
		return find_in_branch(a, t->success, t->nsuccess, user, out) ||
		       find_in_branch(a, t->failure, t->nfailure, user, out);
	}
	if ((op->kind != REQ_PUT && op->kind != REQ_RANGE && op->kind != REQ_DELETE_RANGE) ||
	    !is_denied(a, op, user))
		return false;
	*out = needs(op);
	return true;
}

/* ---- what the user has ---- */

static void put_role(struct buf *out, const struct auth_role *r)
{
	enum { SHOWN = 3 };

	buf_puts(out, "role ");
	buf_put_bytes(out, r->name);
	if (r->npermissions == 0)
		buf_puts(out, " (no permission)");
	for (size_t i = 0; i < r->npermissions && i < SHOWN; i++) {
		buf_printf(out, "%s%s ", i ? ", " : " (", kinds[r->permissions[i].kind]);
		why_put_range(out, r->permissions[i].range);
	}
	if (r->npermissions)
		buf_puts(out, r->npermissions > SHOWN ? " ...)" : ")");
}

static void put_roles(struct buf *out, const struct auth *a, const struct auth_user *u)
{
	buf_put_bytes(out, u->name);
	if (u->nroles == 0)
		buf_puts(out, " has no role.");
	for (size_t i = 0; i < u->nroles; i++) {
		const struct auth_role *r = auth_find_role(a, u->roles[i]);
		buf_puts(out, i ? ", " : " has ");
		if (r)
			put_role(out, r);
	}
	if (u->nroles)
		buf_putc(out, '.');
}

/* A range from one key to another, which people take for a range of numbers. */
static bool has_plain_range(const struct auth *a, const struct auth_user *u)
{
	for (size_t i = 0; i < u->nroles; i++) {
		const struct auth_role *r = auth_find_role(a, u->roles[i]);
		for (size_t k = 0; r && k < r->npermissions; k++) {
			struct key_range range = r->permissions[k].range;
			if (range.end.n && !key_range_is_from_key(range) && !why_is_prefix(range))
				return true;
		}
	}
	return false;
}

/* What a request needs on the keys of a lease; NULL if it needs the role root instead. */
static const char *lease_permission(const struct request *req)
{
	switch (req->kind) {
	case REQ_PUT:
	case REQ_LEASE_REVOKE:
	case REQ_LEASE_KEEP_ALIVE:
		return "write permission on every key of the lease";
	case REQ_TXN:
		return "write permission on every key of each lease that the txn names";
	case REQ_LEASE_TIME_TO_LIVE:
		return "read permission on every key of the lease";
	case REQ_LEASE_LEASES:
		return "read permission on every key that has a lease";
	default:
		return NULL;
	}
}

static void put_denied(struct buf *out, const struct question *q)
{
	const struct auth *a = &q->m->auth;
	struct bytes user = q->c->req->user;
	const struct auth_user *u = auth_find_user(a, user);
	struct missing m;

	if (find_missing(a, q->c->req, user, &m)) {
		buf_put_bytes(out, user);
		buf_printf(out, " may not %s ", m.writes ? "write" : "read");
		why_put_range(out, m.range);
	} else if (lease_permission(q->c->req)) {
		buf_put_bytes(out, user);
		buf_printf(out, " needs %s", lease_permission(q->c->req));
	} else {
		buf_puts(out,
			 "Only a user with the role root may do this. Add --user=root:PASSWORD.");
		return;
	}
	buf_puts(out, ". ");
	if (u)
		put_roles(out, a, u);
	if (u && has_plain_range(a, u))
		buf_puts(out, " Keys are compared byte by byte: \"k2\" comes after \"k10\".");
	else
		buf_puts(out, " `role grant-permission` adds a permission.");
}

/* ---- names ---- */

/* " Users: a, b." */
static void put_names(struct buf *out, const struct auth *a, bool of_roles)
{
	size_t n = of_roles ? a->nroles : a->nusers;

	if (!n) {
		buf_puts(out, of_roles ? " There is no role yet. `role add` creates one."
				       : " There is no user yet.");
		return;
	}
	buf_puts(out, of_roles ? " Roles: " : " Users: ");
	for (size_t i = 0; i < n; i++) {
		buf_put_bytes(out, of_roles ? auth_role_at(a, i)->name : auth_user_at(a, i)->name);
		buf_puts(out, i + 1 < n ? ", " : ".");
	}
}

static void put_not_found(struct buf *out, const struct auth *a, struct bytes name, bool is_role)
{
	buf_printf(out, "There is no %s ", is_role ? "role" : "user");
	buf_put_bytes(out, name);
	buf_putc(out, '.');
	put_names(out, a, is_role);
}

/* etcd does not tell its clients which of the two is wrong; here one may know. */
static void put_login(struct buf *out, const struct question *q)
{
	struct bytes user =
	    q->c->req->kind == REQ_AUTHENTICATE ? q->c->req->auth.user : q->c->req->user;

	if (!auth_find_user(&q->m->auth, user)) {
		put_not_found(out, &q->m->auth, user, false);
		return;
	}
	buf_puts(out, "The password of ");
	buf_put_bytes(out, user);
	buf_puts(out,
		 " does not match. etcd does not tell a client whether the name or the password "
		 "is wrong.");
}

static void put_not_granted(struct buf *out, const struct question *q)
{
	const struct auth *a = &q->m->auth;
	const struct auth_user *u = auth_find_user(a, q->c->req->auth.user);
	const struct auth_role *r = auth_find_role(a, q->c->req->auth.role);

	if (q->error == ERR_ROLE_NOT_GRANTED && u) {
		put_roles(out, a, u);
	} else if (r) {
		buf_puts(out, "The range must be named exactly as it was granted: ");
		put_role(out, r);
		buf_putc(out, '.');
	}
}

static void put_invalid_change(struct buf *out, const struct question *q)
{
	if (q->c->req->kind == REQ_ROLE_GRANT_PERMISSION)
		buf_puts(out,
			 "The permission's key range is empty: its end must sort after its key.");
	else
		buf_puts(out, "The root user and role cannot be removed while authentication is "
			      "enabled: run `auth disable` first.");
}

/* Whether the call's command is known to have tried to log in while authentication was off. */
static bool logged_in_too_early(const struct question *q)
{
	for (size_t i = 0; i < ACCOUNT_FAILURES && q->account->failures[i]; i++) {
		const struct call *c = q->account->failures[i];

		if (c->command == q->c->command && c->response->error == ERR_AUTH_NOT_ENABLED)
			return true;
	}
	return false;
}

static void put_no_user(struct buf *out, const struct question *q, const struct auth *a)
{
	if (logged_in_too_early(q)) {
		buf_puts(out,
			 "The command started before `auth enable`, so its --user got no auth "
			 "token. A simulated client does not log in again: repeat the command.");
		return;
	}
	buf_puts(out, "Authentication is enabled, and the request had no credentials: add "
		      "--user=NAME:PASSWORD.");
	put_names(out, a, false);
}

void why_not_allowed(struct buf *out, const struct question *q)
{
	const struct auth *a = &q->m->auth;

	switch (q->error) {
	case ERR_PERMISSION_DENIED:
	case ERR_MAINTENANCE_DENIED:
		put_denied(out, q);
		break;
	case ERR_USER_EMPTY:
		if (request_is_auth(q->c->req) && !a->enabled) {
			buf_puts(out, "A user needs a name.");
			break;
		}
		[[fallthrough]];
	case ERR_MAINTENANCE_NO_USER:
		put_no_user(out, q, a);
		break;
	case ERR_AUTH_FAILED:
		put_login(out, q);
		break;
	case ERR_AUTH_NO_PASSWORD_USER:
		buf_puts(out, "The user was added with --no-password, and can log in only with a "
			      "certificate.");
		break;
	case ERR_USER_NOT_FOUND:
		put_not_found(out, a, q->c->req->auth.user, false);
		break;
	case ERR_ROLE_NOT_FOUND:
		put_not_found(out, a, q->c->req->auth.role, true);
		break;
	case ERR_USER_EXISTS:
		buf_puts(out, "The user already exists. `user passwd` changes the password.");
		break;
	case ERR_ROLE_EXISTS:
		buf_puts(out, "The role already exists. `role get` lists its permissions.");
		break;
	case ERR_ROLE_EMPTY:
		buf_puts(out, "A role needs a name.");
		break;
	case ERR_ROLE_NOT_GRANTED:
	case ERR_PERMISSION_NOT_GRANTED:
		put_not_granted(out, q);
		break;
	case ERR_NO_ROOT_USER:
		buf_puts(out, "Authentication requires a root user. Run `user add root`, then "
			      "`auth enable`.");
		break;
	case ERR_NO_ROOT_ROLE:
		buf_puts(out, "The user root lacks the role root. Run `user grant-role root root`, "
			      "then `auth enable`.");
		break;
	case ERR_AUTH_NOT_ENABLED:
		buf_puts(out, "Credentials were sent, but authentication is disabled: omit --user, "
			      "or run `auth enable`.");
		break;
	case ERR_AUTH_OLD_REVISION:
		buf_printf(
		    out,
		    "Users or roles changed after the login; the auth revision is now %" PRIu64
		    ". Retry the request to log in again.",
		    a->revision);
		break;
	case ERR_INVALID_AUTH_MGMT:
		put_invalid_change(out, q);
		break;
	default:
		break;
	}
}

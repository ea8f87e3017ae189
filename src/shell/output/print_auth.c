/* What user, role and auth commands print. */
#include <inttypes.h>

#include "shell/output/print.h"

#define TEXT(b) (int)(b).n, (b).p

/* Is the end the successor of the key as a prefix (clientv3: GetPrefixRangeEnd)? */
static bool is_prefix(struct key_range r)
{
	size_t n = r.key.n;

	while (n && (unsigned char)r.key.p[n - 1] == 0xff)
		n--;
	if (n == 0)
		return r.key.n > 0 && key_range_is_from_key(r);
	if (r.end.n != n)
		return false;
	return memcmp(r.key.p, r.end.p, n - 1) == 0 &&
	       (unsigned char)r.key.p[n - 1] + 1 == (unsigned char)r.end.p[n - 1];
}

/* "a", "[a, b)" or "[a, <open ended>" */
static void put_range(struct buf *out, struct key_range r)
{
	buf_puts(out, r.end.n ? "[" : "");
	buf_put_bytes(out, r.key);
	if (key_range_is_from_key(r)) {
		buf_puts(out, ", <open ended>");
	} else if (r.end.n) {
		buf_puts(out, ", ");
		buf_put_bytes(out, r.end);
		buf_putc(out, ')');
	}
}

static void put_permission(struct buf *out, struct key_range r)
{
	buf_putc(out, '\t');
	put_range(out, r);
	if (is_prefix(r)) {
		buf_puts(out, " (prefix ");
		buf_put_bytes(out, r.key);
		buf_putc(out, ')');
	}
	buf_putc(out, '\n');
}

static void put_permissions(struct buf *out, const struct response *r, enum permission_kind kind)
{
	buf_puts(out, kind == PERMISSION_READ ? "KV Read:\n" : "KV Write:\n");
	for (size_t i = 0; i < r->auth.npermissions; i++) {
		const struct permission *p = &r->auth.permissions[i];
		if (p->kind == kind || p->kind == PERMISSION_READWRITE)
			put_permission(out, p->range);
	}
}

static void put_role(struct buf *out, const struct response *r, struct bytes role)
{
	buf_printf(out, "Role %.*s\n", TEXT(role));
	put_permissions(out, r, PERMISSION_READ);
	put_permissions(out, r, PERMISSION_WRITE);
}

static void put_user(struct buf *out, const struct response *r, struct bytes user)
{
	buf_printf(out, "User: %.*s\nRoles:", TEXT(user));
	for (size_t i = 0; i < r->auth.n; i++)
		buf_printf(out, " %.*s", TEXT(r->auth.names[i]));
	buf_putc(out, '\n');
}

static void put_revoked(struct buf *out, const struct request *q)
{
	struct key_range r = q->auth.permission.range;

	buf_puts(out, r.end.n ? "Permission of range " : "Permission of key ");
	put_range(out, r);
	buf_printf(out, " is revoked from role %.*s\n", TEXT(q->auth.role));
}

void print_auth(struct buf *out, const struct response *r, const struct request *q)
{
	struct bytes user = q->auth.user, role = q->auth.role;

	switch (r->kind) {
	case REQ_AUTH_STATUS:
		buf_printf(out, "Authentication Status: %s\nAuthRevision: %" PRIu64 "\n",
			   r->auth.enabled ? "true" : "false", r->auth.revision);
		break;
	case REQ_USER_ADD:
		buf_printf(out, "User %.*s created\n", TEXT(user));
		break;
	case REQ_USER_DELETE:
		buf_printf(out, "User %.*s deleted\n", TEXT(user));
		break;
	case REQ_USER_GET:
		put_user(out, r, user);
		break;
	case REQ_USER_PASSWD:
		buf_puts(out, "Password updated\n");
		break;
	case REQ_USER_GRANT_ROLE:
		buf_printf(out, "Role %.*s is granted to user %.*s\n", TEXT(role), TEXT(user));
		break;
	case REQ_USER_REVOKE_ROLE:
		buf_printf(out, "Role %.*s is revoked from user %.*s\n", TEXT(role), TEXT(user));
		break;
	case REQ_USER_LIST:
	case REQ_ROLE_LIST:
		for (size_t i = 0; i < r->auth.n; i++)
			buf_printf(out, "%.*s\n", TEXT(r->auth.names[i]));
		break;
	case REQ_ROLE_ADD:
		buf_printf(out, "Role %.*s created\n", TEXT(role));
		break;
	case REQ_ROLE_DELETE:
		buf_printf(out, "Role %.*s deleted\n", TEXT(role));
		break;
	case REQ_ROLE_GET:
		put_role(out, r, role);
		break;
	case REQ_ROLE_GRANT_PERMISSION:
		buf_printf(out, "Role %.*s updated\n", TEXT(role));
		break;
	case REQ_ROLE_REVOKE_PERMISSION:
		put_revoked(out, q);
		break;
	default: /* auth enable and disable have their own words */
		break;
	}
}

#include "modes/connect/client/access.h"

#include <inttypes.h>

static bool only_reads(const struct request *operations, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (access_needed(&operations[i]) != ACCESS_READ)
			return false;
	return true;
}

enum access access_needed(const struct request *request)
{
	const struct txn_request *txn = &request->txn;

	switch (request->kind) {
	case REQ_RANGE:
	case REQ_LEASE_TIME_TO_LIVE:
	case REQ_LEASE_LEASES:
	case REQ_STATUS:
	case REQ_HASH_KV:
	case REQ_MEMBER_LIST:
	case REQ_ALARM_LIST:
	case REQ_AUTHENTICATE:
	case REQ_AUTH_STATUS:
	case REQ_USER_GET:
	case REQ_USER_LIST:
	case REQ_ROLE_GET:
	case REQ_ROLE_LIST:
		return ACCESS_READ;
	case REQ_TXN:
		return only_reads(txn->success, txn->nsuccess) &&
			       only_reads(txn->failure, txn->nfailure)
			   ? ACCESS_READ
			   : ACCESS_WRITE;
	case REQ_PUT:
	case REQ_DELETE_RANGE:
	case REQ_LEASE_GRANT:
	case REQ_LEASE_REVOKE:
	case REQ_LEASE_KEEP_ALIVE:
		return ACCESS_WRITE;
	case REQ_COMPACTION:
	case REQ_DEFRAGMENT:
	case REQ_MEMBER_REMOVE:
	case REQ_MEMBER_PROMOTE:
	case REQ_MOVE_LEADER:
	case REQ_ALARM_DEACTIVATE:
	case REQ_AUTH_ENABLE:
	case REQ_AUTH_DISABLE:
	case REQ_USER_ADD:
	case REQ_USER_DELETE:
	case REQ_USER_PASSWD:
	case REQ_USER_GRANT_ROLE:
	case REQ_USER_REVOKE_ROLE:
	case REQ_ROLE_ADD:
	case REQ_ROLE_DELETE:
	case REQ_ROLE_GRANT_PERMISSION:
	case REQ_ROLE_REVOKE_PERMISSION:
		return ACCESS_ADMIN;
	default:
		return ACCESS_NEVER;
	}
}

enum access access_needed_for_call(const struct rpc_method *method, const struct request *request)
{
	if (method && method->service == RPC_WATCH)
		return ACCESS_READ;
	return method && request ? access_needed(request) : ACCESS_NEVER;
}

void access_put_refusal(struct buf *out, const char *what, enum access needed)
{
	if (needed == ACCESS_NEVER)
		buf_printf(out, "%s is not available on a real cluster", what);
	else
		buf_printf(out, "%s needs --allow=%s", what,
			   needed == ACCESS_WRITE ? "write" : "admin");
	buf_puts(out, "; nothing was sent");
}

bool mentions_secret(struct bytes text)
{
	return bytes_find(text, BYTES("/secrets/")) != NULL;
}

bool hides_value(const struct connect_options *o, struct bytes key)
{
	return o->hide_values || (!o->show_secrets && mentions_secret(key));
}

const struct row *mask_row(struct heap *heap, const struct row *row, bool has_value)
{
	struct row_head head = row_head(row);
	scoped(buf) text = {0};

	buf_puts(&text, "(hidden, ");
	if (has_value)
		buf_printf(&text, "%zu B, ", row_value(row).n);
	buf_printf(&text, "mod %" PRId64 ")", row->main);
	return row_copy(heap, &head, row_key(row), buf_bytes(&text));
}

/* Properties of requests: which go through the log and for whom, and what a range's options imply. */
#include "etcd/api/request.h"

#include "etcd/api/version.h"

static bool only_ranges(const struct request *ops, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (ops[i].kind != REQ_RANGE)
			return false;
	return true;
}

bool request_is_conf_change(const struct request *r)
{
	switch (r->kind) {
	case REQ_MEMBER_ADD:
	case REQ_MEMBER_REMOVE:
	case REQ_MEMBER_UPDATE:
	case REQ_MEMBER_PROMOTE:
		return true;
	default:
		return false;
	}
}

bool request_changes_store(const struct request *r)
{
	return r->kind >= REQ_PUT && r->kind <= REQ_LEASE_REVOKE;
}

struct bytes request_written_key(const struct request *r)
{
	struct bytes key = BYTES("");

	if (r->kind == REQ_PUT)
		return r->put.key;
	if (r->kind == REQ_DELETE_RANGE)
		return r->del.range.key;
	if (r->kind != REQ_TXN)
		return key;
	for (size_t i = 0; i < r->txn.nsuccess && !key.n; i++)
		key = request_written_key(&r->txn.success[i]);
	for (size_t i = 0; i < r->txn.nfailure && !key.n; i++)
		key = request_written_key(&r->txn.failure[i]);
	return key;
}

bool request_is_auth(const struct request *r)
{
	return r->kind >= REQ_AUTHENTICATE && r->kind <= REQ_ROLE_REVOKE_PERMISSION;
}

bool request_is_write(const struct request *r)
{
	switch (r->kind) {
	case REQ_PUT:
	case REQ_DELETE_RANGE:
	case REQ_COMPACTION:
	case REQ_LEASE_GRANT:
	case REQ_LEASE_REVOKE:
	case REQ_ALARM_LIST: /* goes through the log although it only reads */
	case REQ_ALARM_ACTIVATE:
	case REQ_ALARM_DEACTIVATE:
	case REQ_LEASE_CHECKPOINT:
	case REQ_PUBLISH:
	case REQ_CLUSTER_VERSION:
	case REQ_DOWNGRADE_INFO:
		return true;
	case REQ_TXN:
		return !only_ranges(r->txn.success, r->txn.nsuccess) ||
		       !only_ranges(r->txn.failure, r->txn.nfailure);
	default:
		return request_is_conf_change(r) || request_is_auth(r); /* lists and gets too */
	}
}

int64_t compare_number(const struct row *r, enum compare_target target)
{
	if (!r)
		return 0; /* a key that does not exist has version, create and mod 0, no lease */
	switch (target) {
	case COMPARE_VERSION:
		return r->version;
	case COMPARE_CREATE:
		return row_create(r);
	case COMPARE_MOD:
		return r->main;
	default:
		return row_lease(r);
	}
}

bool compare_holds(const struct compare *c, const struct row *r)
{
	if (c->target == COMPARE_VALUE && !r)
		return false;
	int64_t n = compare_number(r, c->target);
	int order = c->target == COMPARE_VALUE ? bytes_cmp(row_value(r), c->value)
					       : (n > c->number) - (n < c->number);

	switch (c->result) {
	case COMPARE_EQUAL:
		return order == 0;
	case COMPARE_NOT_EQUAL:
		return order != 0;
	case COMPARE_GREATER:
		return order > 0;
	case COMPARE_LESS:
		return order < 0;
	}
	return false;
}

bool response_changed_store(const struct response *r)
{
	if (r->kind != REQ_TXN)
		return r->kind == REQ_PUT || (r->kind == REQ_DELETE_RANGE && r->del.deleted > 0);
	for (size_t i = 0; i < r->txn.n; i++)
		if (response_changed_store(&r->txn.responses[i]))
			return true;
	return false;
}

static int64_t lease_of_put(const struct request *r)
{
	return r->kind == REQ_PUT ? r->put.lease : 0;
}

int64_t request_lease(const struct request *r)
{
	int64_t id = 0;

	switch (r->kind) {
	case REQ_LEASE_REVOKE:
		return r->revoke.id;
	case REQ_LEASE_KEEP_ALIVE:
		return r->keep_alive.id;
	case REQ_LEASE_TIME_TO_LIVE:
		return r->time_to_live.id;
	case REQ_LEASE_GRANT:
		return r->grant.id;
	case REQ_TXN:
		for (size_t i = 0; i < r->txn.nsuccess && !id; i++)
			id = lease_of_put(&r->txn.success[i]);
		for (size_t i = 0; i < r->txn.nfailure && !id; i++)
			id = lease_of_put(&r->txn.failure[i]);
		return id;
	default:
		return lease_of_put(r);
	}
}

/* (etcd: v3rpc/key.go, checkRangeStreamRequest) A sort target without an order passes. */
enum error range_check_stream(const struct range_request *q)
{
	bool ascends_by_key = q->sort_order == SORT_ASCEND && q->sort_target == SORT_KEY;

	if (!q->streamed)
		return ERR_NONE;
	if (q->sort_order != SORT_NONE && !ascends_by_key)
		return ERR_STREAM_SORTED;
	return range_has_revision_filter(q) ? ERR_STREAM_FILTERED : ERR_NONE;
}

/* A sort by value needs the whole rows. */
bool range_omits_leases(const struct range_request *q, unsigned etcd_version)
{
	return q->keys_only && q->sort_target != SORT_VALUE &&
	       etcd_has(etcd_version, ETCD_KEYS_ONLY_FROM_INDEX);
}

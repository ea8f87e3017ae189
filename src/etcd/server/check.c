/* Refuses malformed requests before raft sees them (etcd: api/v3rpc/key.go). */
#include "etcd/server/private.h"

#include <stdlib.h>

static enum error check_put(const struct put_request *p)
{
	if (p->key.n == 0)
		return ERR_EMPTY_KEY;
	if (p->ignore_value && p->value.n)
		return ERR_VALUE_PROVIDED;
	if (p->ignore_lease && p->lease)
		return ERR_LEASE_PROVIDED;
	return ERR_NONE;
}

static enum error check_txn(const struct txn_request *t, uint32_t max_ops);

static enum error check_op(const struct request *op, uint32_t max_ops)
{
	switch (op->kind) {
	case REQ_RANGE:
		return op->range.range.key.n ? range_check_stream(&op->range) : ERR_EMPTY_KEY;
	case REQ_DELETE_RANGE:
		return op->del.range.key.n ? ERR_NONE : ERR_EMPTY_KEY;
	case REQ_PUT:
		return check_put(&op->put);
	case REQ_TXN:
		return check_txn(&op->txn, max_ops);
	default:
		return ERR_NONE;
	}
}

static enum error check_ops(const struct request *ops, size_t n, uint32_t max_ops)
{
	enum error e = ERR_NONE;

	for (size_t i = 0; i < n && !e; i++)
		e = check_op(&ops[i], max_ops);
	return e;
}

static enum error check_txn(const struct txn_request *t, uint32_t max_ops)
{
	size_t most = t->nsuccess > t->nfailure ? t->nsuccess : t->nfailure;
	enum error e;

	if (t->ncompares > most)
		most = t->ncompares;
	if (most > max_ops)
		return ERR_TOO_MANY_OPS;
	max_ops -= (uint32_t)most; /* what is left for each transaction inside */
	for (size_t i = 0; i < t->ncompares; i++)
		if (t->compares[i].range.key.n == 0)
			return ERR_EMPTY_KEY;
	e = check_ops(t->success, t->nsuccess, max_ops);
	return e ? e : check_ops(t->failure, t->nfailure, max_ops);
}

/* (etcd: v3rpc/key.go, checkIntervals) The ends are compared as they are written: an end of one
 * zero byte, which means the end of the store elsewhere, is below every key here, so such a delete
 * never stands in a put's way. */
static bool covers(struct key_range r, struct bytes key)
{
	if (r.end.n == 0)
		return bytes_eq(r.key, key);
	return bytes_cmp(r.key, key) <= 0 && bytes_cmp(key, r.end) < 0;
}

/* A put or delete of a branch, or of a transaction inside it. */
struct write {
	struct key_range range;
	size_t op;	/* the operation of the branch that holds it */
	size_t turn;	/* a put meets only the deletes of earlier turns */
	bool reads_key; /* a put that keeps the key's value or lease */
};
typedef VEC(struct write) write_list;

static void collect(write_list *puts, write_list *deletes, const struct request *ops, size_t n,
		    struct write at)
{
	for (size_t i = 0; i < n; i++) {
		if (ops[i].kind == REQ_PUT) {
			at.range = (struct key_range){.key = ops[i].put.key};
			at.reads_key = ops[i].put.ignore_value || ops[i].put.ignore_lease;
			vec_push(puts, at);
		} else if (ops[i].kind == REQ_DELETE_RANGE) {
			at.range = ops[i].del.range;
			vec_push(deletes, at);
		} else if (ops[i].kind == REQ_TXN) {
			collect(puts, deletes, ops[i].txn.success, ops[i].txn.nsuccess, at);
			collect(puts, deletes, ops[i].txn.failure, ops[i].txn.nfailure, at);
		}
	}
}

static int by_key(const void *a, const void *b)
{
	return bytes_cmp(((const struct write *)a)->range.key,
			 ((const struct write *)b)->range.key);
}

/* puts: in order of their keys. */
static bool meets_put(const write_list *puts, const struct write *delete)
{
	size_t i = bytes_place(puts->v, puts->n, sizeof *puts->v, delete->range.key);

	for (; i < puts->n && covers(delete->range, puts->v[i].range.key); i++)
		if (puts->v[i].turn > delete->turn)
			return true;
	return false;
}

/* Is a key that an earlier operation deleted with an open end put with ignore_value or
 * ignore_lease?  etcd accepts that, and panics when the put reads the key.  puts: in the order of
 * their operations, like deletes. */
static bool reads_deleted_key(const write_list *puts, const write_list *deletes)
{
	const struct bytes *lowest = NULL;
	size_t next = 0;

	for (size_t i = 0; i < puts->n; i++) {
		const struct write *put = &puts->v[i];

		for (; next < deletes->n && deletes->v[next].op < put->op; next++) {
			const struct key_range *r = &deletes->v[next].range;

			if (key_range_is_from_key(*r) &&
			    (!lowest || bytes_cmp(r->key, *lowest) < 0))
				lowest = &r->key;
		}
		if (put->reads_key && lowest && bytes_cmp(*lowest, put->range.key) <= 0)
			return true;
	}
	return false;
}

/* Do two operations put one key, or put and delete it?  etcd takes the branch's deletes first, then
 * its transactions in order, then its puts: so it misses a delete in a later transaction. */
static bool has_conflict(const struct request *ops, size_t n)
{
	write_list puts = {0}, deletes = {0};

	for (size_t i = 0; i < n; i++) {
		size_t turn = ops[i].kind == REQ_TXN ? i + 1 : ops[i].kind == REQ_PUT ? n + 1 : 0;
		collect(&puts, &deletes, &ops[i], 1, (struct write){.op = i, .turn = turn});
	}
	bool found = reads_deleted_key(&puts, &deletes);

	if (puts.n)
		qsort(puts.v, puts.n, sizeof *puts.v, by_key);
	for (size_t i = 1; i < puts.n && !found; i++)
		found = puts.v[i - 1].op != puts.v[i].op && !by_key(&puts.v[i - 1], &puts.v[i]);
	for (size_t i = 0; puts.n && i < deletes.n && !found; i++)
		found = meets_put(&puts, &deletes.v[i]);
	vec_free(&puts);
	vec_free(&deletes);
	return found;
}

static enum error check_branch(const struct request *ops, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (ops[i].kind == REQ_TXN &&
		    (check_branch(ops[i].txn.success, ops[i].txn.nsuccess) ||
		     check_branch(ops[i].txn.failure, ops[i].txn.nfailure)))
			return ERR_DUPLICATE_KEY;
	return n > 1 && has_conflict(ops, n) ? ERR_DUPLICATE_KEY : ERR_NONE;
}

/* (etcd: pkg/types/urls.go, NewURLs) A scheme that etcd knows, host and port, and nothing more. */
static bool is_peer_url(struct bytes url)
{
	static const char *const schemes[] = {"http://", "https://", "unix://", "unixs://"};
	size_t n = 0;

	for (size_t i = 0; i < 4 && !n; i++)
		if (bytes_starts(url, bytes_of(schemes[i])))
			n = strlen(schemes[i]);
	struct bytes host = {url.p + n, url.n - n};
	const char *colon = n ? bytes_last(host, ':') : NULL;
	return colon && colon + 1 < host.p + host.n && !memchr(host.p, '/', host.n);
}

static enum error check_peer_urls(const char *urls)
{
	for (const char *end; (end = strchr(urls, ',')); urls = end + 1)
		if (!is_peer_url((struct bytes){urls, (size_t)(end - urls)}))
			return ERR_BAD_URLS;
	return is_peer_url(bytes_of(urls)) ? ERR_NONE : ERR_BAD_URLS;
}

enum error server_check_request(const struct request *req, const struct server_env *env)
{
	enum error e = check_op(req, env->set->max_txn_ops);

	if (req->kind == REQ_MEMBER_ADD || req->kind == REQ_MEMBER_UPDATE)
		e = check_peer_urls(req->member.peer_url);
	if (!e && req->kind == REQ_TXN) {
		e = check_branch(req->txn.success, req->txn.nsuccess);
		if (!e)
			e = check_branch(req->txn.failure, req->txn.nfailure);
	}
	if (!e && request_is_write(req) && (int64_t)request_size(req) > env->set->max_request_bytes)
		e = ERR_REQUEST_TOO_LARGE;
	return e;
}

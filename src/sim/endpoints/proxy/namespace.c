#include "sim/endpoints/proxy/namespace.h"

#include <limits.h>

#include "sim/endpoints/keep.h"

static struct bytes prefixed(struct key_namespace ns, struct bytes key)
{
	char *full = heap_alloc(ns.heap, ns.prefix.n + key.n);

	memcpy(full, ns.prefix.p, ns.prefix.n);
	if (key.n)
		memcpy(full + ns.prefix.n, key.p, key.n);
	return (struct bytes){full, ns.prefix.n + key.n};
}

static struct bytes end_of_prefix(struct key_namespace ns)
{
	unsigned char *end = keep(ns.heap, ns.prefix.p, ns.prefix.n);
	size_t n = ns.prefix.n;

	while (n && end[n - 1] == UCHAR_MAX)
		n--;
	if (!n)
		return BYTES("\0");
	end[n - 1]++;
	return (struct bytes){(const char *)end, n};
}

struct key_range namespace_range(struct key_namespace ns, struct key_range range)
{
	if (!ns.prefix.n)
		return range;
	if (range.end.n)
		range.end =
		    key_range_is_from_key(range) ? end_of_prefix(ns) : prefixed(ns, range.end);
	range.key = prefixed(ns, range.key);
	return range;
}

static const struct compare *prefix_compares(struct key_namespace ns, const struct compare *v,
					     size_t n)
{
	struct compare *copy = keep(ns.heap, v, n * sizeof *v);

	for (size_t i = 0; i < n; i++)
		copy[i].range = namespace_range(ns, v[i].range);
	return copy;
}

static const struct request *prefix_requests(struct key_namespace ns, const struct request *v,
					     size_t n)
{
	struct request *copy = keep(ns.heap, v, n * sizeof *v);

	for (struct request *q = copy; q < copy + n; q++) {
		if (q->kind == REQ_RANGE) {
			q->range.range = namespace_range(ns, q->range.range);
		} else if (q->kind == REQ_PUT) {
			q->put.key = prefixed(ns, q->put.key);
		} else if (q->kind == REQ_DELETE_RANGE) {
			q->del.range = namespace_range(ns, q->del.range);
		} else if (q->kind == REQ_TXN) {
			q->txn.compares = prefix_compares(ns, q->txn.compares, q->txn.ncompares);
			q->txn.success = prefix_requests(ns, q->txn.success, q->txn.nsuccess);
			q->txn.failure = prefix_requests(ns, q->txn.failure, q->txn.nfailure);
		}
	}
	return copy;
}

static bool has_empty_key(const struct request *q)
{
	return (q->kind == REQ_RANGE && !q->range.range.key.n) ||
	       (q->kind == REQ_PUT && !q->put.key.n) ||
	       (q->kind == REQ_DELETE_RANGE && !q->del.range.key.n);
}

/* An empty key stays empty, so that it is rejected. */
const struct request *namespace_request(struct key_namespace ns, const struct request *req)
{
	return ns.prefix.n && !has_empty_key(req) ? prefix_requests(ns, req, 1) : req;
}

static struct bytes stripped(struct key_namespace ns, struct bytes key)
{
	return bytes_from(key, ns.prefix.n);
}

const struct row *namespace_strip_row(struct key_namespace ns, const struct row *row)
{
	if (!row || !ns.prefix.n)
		return row;
	return keep_row(ns.heap, row_head(row), stripped(ns, row_key(row)), row_value(row));
}

static const struct row *const *strip_rows(struct key_namespace ns, const struct row *const *v,
					   size_t n)
{
	const struct row **copy = heap_alloc(ns.heap, n * sizeof *v);

	for (size_t i = 0; i < n; i++)
		copy[i] = namespace_strip_row(ns, v[i]);
	return copy;
}

/* A lease may also hold keys of other namespaces, which are left out. */
static void strip_lease_keys(struct key_namespace ns, struct response *r)
{
	struct bytes *keys = heap_alloc(ns.heap, r->time_to_live.nkeys * sizeof *keys);
	size_t n = 0;

	for (size_t i = 0; i < r->time_to_live.nkeys; i++)
		if (bytes_starts(r->time_to_live.keys[i], ns.prefix))
			keys[n++] = stripped(ns, r->time_to_live.keys[i]);
	r->time_to_live.keys = keys;
	r->time_to_live.nkeys = n;
}

static const struct response *strip_responses(struct key_namespace ns, const struct response *v,
					      size_t n)
{
	struct response *copy = keep(ns.heap, v, n * sizeof *v);

	for (struct response *r = copy; r < copy + n; r++) {
		if (r->kind == REQ_RANGE)
			r->range.kvs = strip_rows(ns, r->range.kvs, r->range.n);
		else if (r->kind == REQ_PUT)
			r->put.prev = namespace_strip_row(ns, r->put.prev);
		else if (r->kind == REQ_DELETE_RANGE)
			r->del.prevs = strip_rows(ns, r->del.prevs, r->del.nprevs);
		else if (r->kind == REQ_TXN)
			r->txn.responses = strip_responses(ns, r->txn.responses, r->txn.n);
		else if (r->kind == REQ_LEASE_TIME_TO_LIVE)
			strip_lease_keys(ns, r);
	}
	return copy;
}

const struct response *namespace_strip_response(struct key_namespace ns, const struct response *r)
{
	return ns.prefix.n && !r->error ? strip_responses(ns, r, 1) : r;
}

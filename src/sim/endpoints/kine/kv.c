/* Ranges, and the transactions that kine recognises by their shape (kine: pkg/server/limited.go).
 *
 *   create    if mod(k) = 0 then put
 *   update    if mod(k) = N then put else get
 *   delete    if mod(k) = N then del else get;  or, without a compare: get, del
 *   compact   if version("compact_rev_key") = N then put else get
 */
#include "sim/endpoints/kine/private.h"

#include <inttypes.h>

enum shape { SHAPE_OTHER, SHAPE_CREATE, SHAPE_UPDATE, SHAPE_DELETE, SHAPE_COMPACT };

struct response kine_range(struct world *w, const struct range_request *q)
{
	struct response r = {.kind = REQ_RANGE};
	struct row_list found = {0};

	r.error = mvcc_range(kine_store(w), kine_stored_range(q->range), q->revision,
			     q->limit > 0 ? q->limit : 0, &found);
	r.range.count = found.count;
	if (!q->count_only) {
		for (size_t i = 0; i < found.rows.n; i++)
			found.rows.v[i] = kine_client_row(w, found.rows.v[i], q->keys_only);
		r.range.kvs = keep(w->heap, found.rows.v, found.rows.n * sizeof *found.rows.v);
		r.range.n = found.rows.n;
		r.range.more = found.count > (int64_t)found.rows.n;
	}
	vec_free(&found.rows);
	return r;
}

static enum shape shape_of(const struct txn_request *t)
{
	if (!t->ncompares && !t->nfailure && t->nsuccess == 2 && t->success[0].kind == REQ_RANGE &&
	    t->success[1].kind == REQ_DELETE_RANGE)
		return SHAPE_DELETE;
	if (t->ncompares != 1 || t->compares->result != COMPARE_EQUAL || t->nsuccess != 1)
		return SHAPE_OTHER;
	const struct compare *c = t->compares;
	bool puts = t->success->kind == REQ_PUT;

	if (c->target == COMPARE_MOD && !c->number && puts && !t->nfailure)
		return SHAPE_CREATE;
	if (t->nfailure != 1 || t->failure->kind != REQ_RANGE)
		return SHAPE_OTHER;
	if (c->target == COMPARE_MOD && puts)
		return SHAPE_UPDATE;
	if (c->target == COMPARE_MOD && t->success->kind == REQ_DELETE_RANGE)
		return SHAPE_DELETE;
	if (c->target == COMPARE_VERSION && puts && bytes_eq(c->range.key, COMPACT_KEY))
		return SHAPE_COMPACT;
	return SHAPE_OTHER;
}

static struct response outcome(struct world *w, bool succeeded, struct response nested)
{
	nested.header.revision = kine_last_id(w);
	return (struct response){.txn = {.succeeded = succeeded,
					 .responses = keep(w->heap, &nested, sizeof nested),
					 .n = 1}};
}

static struct response conflict(struct world *w, struct bytes key)
{
	return outcome(w, false, kine_range(w, &(struct range_request){.range.key = key}));
}

static const struct row *current(struct world *w, struct bytes key)
{
	return kine_client_row(w, mvcc_get(kine_store(w), key, 0), false);
}

static struct response create(struct world *w, const struct call *c)
{
	const struct put_request *put = &c->req->txn.success->put;

	if (current(w, put->key))
		return (struct response){.txn.succeeded = false};
	kine_put(w, c, put);
	return outcome(w, true, (struct response){.kind = REQ_PUT});
}

/* kine writes the key of the compare, whichever key the put names. */
static struct response update(struct world *w, const struct call *c)
{
	const struct compare *unchanged = c->req->txn.compares;
	struct put_request put = c->req->txn.success->put;

	put.key = unchanged->range.key;
	if (!compare_holds(unchanged, current(w, put.key)))
		return conflict(w, put.key);
	kine_put(w, c, &put);
	return outcome(w, true, (struct response){.kind = REQ_PUT});
}

static struct response remove_key(struct world *w, const struct call *c)
{
	const struct txn_request *t = &c->req->txn;
	struct bytes key = t->success[t->nsuccess - 1].del.range.key;
	const struct row *old = current(w, key);
	struct response deleted = {.kind = REQ_DELETE_RANGE};

	if (t->ncompares && !compare_holds(t->compares, old))
		return conflict(w, key);
	if (old) {
		kine_delete(w, c, key);
		deleted.del.deleted = 1;
		deleted.del.prevs = keep(w->heap, &old, sizeof old);
		deleted.del.nprevs = 1;
	}
	return outcome(w, true, deleted);
}

static struct response claim_compaction(struct world *w, const struct call *c)
{
	const struct txn_request *t = &c->req->txn;
	scoped(buf) value = {0};

	if (!compare_holds(t->compares, current(w, COMPACT_KEY_STORED)))
		return conflict(w, COMPACT_KEY);
	buf_printf(&value, "%" PRId64 "|", t->compares->number + 1);
	buf_put_bytes(&value, t->success->put.value);
	kine_put(w, c,
		 &(struct put_request){.key = COMPACT_KEY_STORED, .value = buf_bytes(&value)});
	return (struct response){.txn.succeeded = true};
}

struct response kine_txn(struct world *w, const struct call *c)
{
	switch (shape_of(&c->req->txn)) {
	case SHAPE_CREATE:
		return create(w, c);
	case SHAPE_UPDATE:
		return update(w, c);
	case SHAPE_DELETE:
		return remove_key(w, c);
	case SHAPE_COMPACT:
		return claim_compaction(w, c);
	case SHAPE_OTHER:
		break;
	}
	return (struct response){.error = ERR_OTHER,
				 .error_text = "rpc error: code = InvalidArgument desc = "
					       "etcdserver: unsupported operations in txn request"};
}

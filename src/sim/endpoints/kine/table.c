/* kine's table: each change inserts one row (kine: pkg/logstructured). */
#include "sim/endpoints/kine/private.h"

#include <inttypes.h>

#include "base/go/number.h"

static struct kine *kine_of(const struct world *w)
{
	return endpoint_state(w, ADDRESS_K1);
}

/* A lease id is a TTL in seconds. */
void kine_start_ttl(struct world *w, const struct row *row)
{
	int64_t ttl = row_lease(row);

	if (ttl > 0 && ttl < (INT64_MAX - w->now_ms) / 1000)
		agenda_set(&kine_of(w)->expiry, (uint64_t)row->main, w->now_ms + 1000 * ttl);
}

/* Commits a transaction of one change. */
static void insert(struct world *w, const struct call *c, struct mvcc_txn *txn)
{
	static const struct request own = {.kind = REQ_LEASE_REVOKE};
	struct kine *k = kine_of(w);
	const struct row *row = txn->changes.v[0];

	watchable_notify(&k->watchers, txn->m, &row, 1);
	mvcc_txn_end(txn);
	const struct row *before = mvcc_row_before(txn->m, row);

	mvcc_txn_free(txn);
	range_tree_set(&k->previous, w->heap,
		       (struct range_item){.id = (uint64_t)row->main, .value = before});
	if (before)
		agenda_remove(&k->expiry, (uint64_t)before->main);
	kine_start_ttl(w, row);
	endpoint_log(w, ADDRESS_K1, ENDPOINT_INSERTED, "insert row %" PRId64, row->main);
	endpoint_wrote(w, c ? c->id : 0, c ? c->req : &own);
}

void kine_put(struct world *w, const struct call *c, const struct put_request *put)
{
	struct mvcc_txn txn;

	mvcc_txn_begin(&txn, kine_store(w), NULL);
	mvcc_txn_put(&txn, put->key, put->value, put->lease);
	insert(w, c, &txn);
}

void kine_delete(struct world *w, const struct call *c, struct bytes key)
{
	struct mvcc_txn txn;

	mvcc_txn_begin(&txn, kine_store(w), NULL);
	mvcc_txn_delete_range(&txn, (struct key_range){.key = key});
	insert(w, c, &txn);
}

void kine_compact(struct world *w, int64_t id)
{
	struct row_list dropped = {0};

	mvcc_compact(kine_store(w), id, &dropped);
	for (size_t i = 0; i < dropped.rows.n; i++)
		range_tree_remove(&kine_of(w)->previous, w->heap, BYTES(""),
				  (uint64_t)dropped.rows.v[i]->main);
	vec_free(&dropped.rows);
}

struct key_range kine_stored_range(struct key_range range)
{
	if (!range.end.n && bytes_eq(range.key, COMPACT_KEY))
		range.key = COMPACT_KEY_STORED;
	return range;
}

/* The table has no versions.  The one key that needs a version holds "VERSION|VALUE". */
const struct row *kine_client_row(struct world *w, const struct row *row, bool keys_only)
{
	if (!row)
		return NULL;
	struct row_head head = row_head(row);
	struct bytes key = row_key(row), value = row_value(row);
	const char *bar = bytes_eq(key, COMPACT_KEY_STORED) ? bytes_find(value, BYTES("|")) : NULL;
	int64_t version = 0;

	if (bar) {
		size_t digits = (size_t)(bar - value.p);
		go_parse_int((struct bytes){value.p, digits}, 10, &version, NULL);
		key = COMPACT_KEY;
		value = (struct bytes){bar + 1, value.n - digits - 1};
	}
	head.version = (uint32_t)version;
	return keep_row(w->heap, head, key, keys_only ? BYTES("") : value);
}

uint64_t kine_row_count(const struct world *w)
{
	return 1 + mvcc_row_count(kine_store(w));
}

struct kine_row kine_row_at(const struct world *w, uint64_t i)
{
	const struct mvcc *store = kine_store(w);

	if (i == 0)
		return (struct kine_row){.id = 1,
					 .name = COMPACT_KEY,
					 .created = true,
					 .prev_revision =
					     store->compact_rev > 0 ? store->compact_rev : 0};
	const struct row *row = mvcc_row(store, i - 1);
	const struct row *before = range_tree_at(&kine_of(w)->previous, (size_t)i - 1)->value;
	bool created = row_create(row) == row->main;

	return (struct kine_row){.id = row->main,
				 .name = row_key(row),
				 .created = created,
				 .deleted = row_is_tombstone(row),
				 .create_revision = created ? 0 : row_create(row),
				 .prev_revision = before ? before->main : 0,
				 .lease = row_lease(row),
				 .value = row_value(row),
				 .old_value = before ? row_value(before) : BYTES("")};
}

int64_t kine_last_id(const struct world *w)
{
	return kine_store(w)->current_rev;
}

int64_t kine_polled_id(const struct world *w)
{
	return kine_of(w)->polled;
}

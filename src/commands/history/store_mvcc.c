/* The view of a store in memory.  A change is a struct row. */
#include "commands/history/store.h"
#include "etcd/mvcc/mvcc.h"

static const struct change *change_of(const struct row *r)
{
	return (const void *)r;
}

static const struct row *row_of(const struct change *c)
{
	return (const void *)c;
}

static const struct change *next(const struct store *s, struct change_cursor *cursor)
{
	if (!cursor->row)
		cursor->row =
		    (size_t)mvcc_row_at_or_after(s->data, (struct revision){.main = cursor->from});
	if (cursor->row >= mvcc_row_count(s->data))
		return NULL;
	return change_of(mvcc_row(s->data, cursor->row++));
}

static void list(const struct store *s, struct key_range range, int64_t rev, change_list *out)
{
	struct row_list found = {0};

	mvcc_range(s->data, range, rev == INT64_MAX ? s->revision : rev, 0, &found);
	for (size_t i = 0; i < found.rows.n; i++)
		vec_push(out, change_of(found.rows.v[i]));
	vec_free(&found.rows);
}

static const struct change *newest(const struct store *s, struct bytes key, int64_t rev)
{
	const struct mvcc *store = s->data;
	const struct row *r = store_index_find(&store->index, key);

	while (r && r->main > rev)
		r = mvcc_row_before(store, r);
	return change_of(r);
}

static const struct change *before(const struct store *s, const struct change *c)
{
	const struct row *r = mvcc_row_before(s->data, row_of(c));

	return r && !row_is_tombstone(r) ? change_of(r) : NULL;
}

static struct change_head head(const struct store *, const struct change *c)
{
	const struct row *r = row_of(c);

	return (struct change_head){
	    .key = row_key(r), .rev = row_revision(r), .deleted = row_is_tombstone(r)};
}

static bool fetch(const struct store *, const struct change *c, struct key_value *kv)
{
	const struct row *r = row_of(c);

	*kv = (struct key_value){.rev = row_revision(r),
				 .deleted = row_is_tombstone(r),
				 .key = row_key(r),
				 .value = row_value(r),
				 .create = row_create(r),
				 .version = r->version,
				 .lease = row_lease(r)};
	return true;
}

struct store store_of_mvcc(const struct mvcc *m, uint32_t etcd_version)
{
	static const struct store_ops ops = {.next = next,
					     .list = list,
					     .newest = newest,
					     .before = before,
					     .head = head,
					     .fetch = fetch};
	static const struct dates no_dates;

	return (struct store){.ops = &ops,
			      .data = m,
			      .revision = m->current_rev,
			      .compacted = m->compact_rev,
			      .dates = &no_dates,
			      .etcd_version = etcd_version};
}

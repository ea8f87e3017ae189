#include "etcd/server/locks/locks.h"

#include "base/go/number.h"

/* A key that a transaction has created for a lease as a lock.  The list is immutable. */
struct fixed_lock {
	struct bytes key;
	int64_t revision;
	const struct fixed_lock *next;
};

static bool spells(struct bytes text, int base, int64_t lease)
{
	int64_t number;

	return go_parse_int(text, base, &number, NULL) && number == lease;
}

/* NAME, if the key is NAME/LEASE; else p is NULL.  Go writes the ID in hexadecimal, Node in decimal. */
static struct bytes lock_name(struct bytes key, int64_t lease)
{
	const char *slash = lease ? bytes_last(key, '/') : NULL;

	if (!slash)
		return (struct bytes){0};
	struct bytes name = {key.p, (size_t)(slash - key.p)}, id = {slash + 1, key.n - name.n - 1};
	return spells(id, 16, lease) || spells(id, 10, lease) ? name : (struct bytes){0};
}

/* Returns nobody if the row is NULL or is not a lock's key. */
static struct contender contender_of(const struct member *m, const struct row *row)
{
	struct bytes name = row ? lock_name(row_key(row), row_lease(row)) : (struct bytes){0};

	if (!name.p)
		return (struct contender){0};
	const struct lease *lease = lessor_find(&m->lessor, row_lease(row));
	return (struct contender){name,
				  row_value(row),
				  row_lease(row),
				  row_create(row),
				  lease ? lease->owner : NULL,
				  .fixed = false};
}

/* Returns nobody unless the lease holds this version of the key as a fixed lock. */
static struct contender fixed_holder_of(const struct lease *lease, const struct row *row)
{
	for (const struct fixed_lock *l = lease->fixed_locks; l && row; l = l->next)
		if (l->revision == row_create(row) && row_lease(row) == lease->id &&
		    bytes_eq(l->key, row_key(row)))
			return (struct contender){l->key,      row_value(row), lease->id,
						  l->revision, lease->owner,   .fixed = true};
	return (struct contender){0};
}

/* ---- listing ---- */

static int by_name_and_age(const void *left, const void *right)
{
	const struct contender *a = left, *b = right;
	int order = bytes_cmp(a->name, b->name);

	if (order)
		return order;
	if (a->fixed != b->fixed)
		return a->fixed - b->fixed;
	if (a->revision != b->revision)
		return a->revision < b->revision ? -1 : 1;
	return (a->lease > b->lease) - (a->lease < b->lease);
}

static const struct lock_change *change_to(const struct member *m, const struct contender *holder)
{
	for (size_t i = 0; i < LOCK_CHANGES && m->lock_changes[i]; i++)
		if (by_name_and_age(&m->lock_changes[i]->to, holder) == 0)
			return m->lock_changes[i];
	return NULL;
}

static void add_contenders(const struct member *m, const struct lease *lease, struct lock_list *out)
{
	for (size_t i = 0; i < lease->keys.n; i++) {
		if (!lock_name(lease->keys.v[i], lease->id).p)
			continue;
		struct contender c = contender_of(m, mvcc_get(&m->store, lease->keys.v[i], 0));
		if (c.lease)
			vec_push(&out->contenders, c);
	}
	for (const struct fixed_lock *l = lease->fixed_locks; l; l = l->next) {
		struct contender c = fixed_holder_of(lease, mvcc_get(&m->store, l->key, 0));
		if (c.lease && c.revision == l->revision)
			vec_push(&out->contenders, c);
	}
}

/* Service registries also put NAME/LEASE, but a lock is taken by a transaction.  A lease without an
 * owner came from a snapshot, which does not tell how its keys were written. */
static bool followed_recipe(const struct member *m, const struct contender *holder)
{
	const struct lease *lease = lessor_find(&m->lessor, holder->lease);

	return lease && (!lease->owner || lease->has_held_lock);
}

void locks_find(const struct member *m, struct lock_list *out)
{
	*out = (struct lock_list){0};
	for (size_t i = 0; i < m->lessor.leases.n; i++)
		add_contenders(m, m->lessor.leases.v[i], out);
	if (out->contenders.n)
		qsort(out->contenders.v, out->contenders.n, sizeof *out->contenders.v,
		      by_name_and_age);
	for (size_t i = 0, n; i < out->contenders.n; i += n) {
		const struct contender *queue = &out->contenders.v[i];
		for (n = 1; i + n < out->contenders.n && !queue[n].fixed &&
			    bytes_eq(queue[n].name, queue->name);)
			n++;
		if (queue->fixed || followed_recipe(m, queue))
			vec_push(&out->locks, (struct lock){queue, n, change_to(m, queue)});
	}
}

void locks_free(struct lock_list *list)
{
	vec_free(&list->locks);
	vec_free(&list->contenders);
}

/* ---- changes ---- */

static struct contender holder_of(const struct member *m, struct bytes name)
{
	struct contender holder = {.name = name};
	struct buf end = {0};
	struct row_list keys = {0};

	buf_put_bytes(&end, name);
	buf_putc(&end, '/' + 1);
	mvcc_range(&m->store, (struct key_range){name, buf_bytes(&end)}, 0, 0, &keys);
	for (size_t i = 0; i < keys.rows.n; i++) {
		if (holder.lease && row_create(keys.rows.v[i]) >= holder.revision)
			continue;
		struct contender c = contender_of(m, keys.rows.v[i]);
		if (c.lease && bytes_eq(c.name, name))
			holder = c;
	}
	vec_free(&keys.rows);
	buf_free(&end);
	return holder;
}

static void add_change(struct member *m, struct contender from, struct contender to,
		       enum lock_cause cause)
{
	struct lock_change *change = heap_alloc(m->heap, sizeof *change);
	struct lease *lease = lessor_edit(&m->lessor, to.lease);

	*change = (struct lock_change){from, to, cause, m->store.current_rev};
	memmove(m->lock_changes + 1, m->lock_changes, (LOCK_CHANGES - 1) * sizeof *m->lock_changes);
	m->lock_changes[0] = change;
	if (lease && !to.fixed)
		lease->has_held_lock = true;
}

/* Kubernetes creates its Events with a lease too, but compares the mod revision. */
static bool takes_fixed_lock(const struct request *req, const struct row *row)
{
	for (size_t i = 0; req->kind == REQ_TXN && i < req->txn.ncompares; i++) {
		const struct compare *c = &req->txn.compares[i];
		if (c->target == COMPARE_CREATE && c->result == COMPARE_EQUAL && !c->number &&
		    bytes_eq(c->range.key, row_key(row)))
			return true;
	}
	return false;
}

/* Drops the newest locks of the lease that were released, so that taking turns does not add up. */
static void remember_fixed_lock(struct member *m, struct lease *lease, const struct row *row)
{
	struct fixed_lock *lock = heap_alloc(m->heap, sizeof *lock);
	struct bytes key = row_key(row);

	*lock = (struct fixed_lock){
	    {heap_dup_bytes(m->heap, key.p, key.n), key.n}, row->main, lease->fixed_locks};
	for (; lock->next; lock->next = lock->next->next) {
		const struct row *current = mvcc_get(&m->store, lock->next->key, 0);
		if (current && row_create(current) == lock->next->revision)
			break;
	}
	lease->fixed_locks = lock;
}

/* The lock is free between two holders, so the hand-over has the cause of the last release. */
static void note_fixed_lock_taken(struct member *m, const struct row *row)
{
	struct lease *lease = lessor_edit(&m->lessor, row_lease(row));

	remember_fixed_lock(m, lease, row);
	struct contender c = fixed_holder_of(lease, row);
	for (size_t i = 0; i < LOCK_CHANGES && m->lock_changes[i]; i++) {
		const struct lock_change *last = m->lock_changes[i];
		if (!last->to.fixed || !bytes_eq(last->to.name, c.name))
			continue;
		if (last->to.lease)
			break;
		add_change(m, last->from, c, last->cause);
		return;
	}
	add_change(m, (struct contender){.name = c.name, .fixed = true}, c, LOCK_WAS_FREE);
}

static void note_created(struct member *m, const struct request *req, const struct row *row)
{
	struct contender c = contender_of(m, row);

	if (c.lease && holder_of(m, c.name).lease == c.lease)
		add_change(m, (struct contender){.name = c.name}, c, LOCK_WAS_FREE);
	else if (!c.lease && takes_fixed_lock(req, row) && lessor_find(&m->lessor, row_lease(row)))
		note_fixed_lock_taken(m, row);
}

/* `ended`: a copy of the lease that was revoked, if one was. */
static void note_deleted(struct member *m, const struct row *tombstone, const struct lease *ended,
			 enum lock_cause cause)
{
	const struct row *row = mvcc_row_before(&m->store, tombstone);
	const struct lease *lease =
	    ended->id || !row ? ended : lessor_find(&m->lessor, row_lease(row));

	if (!lease)
		return;
	struct contender c = fixed_holder_of(lease, row);
	if (c.lease)
		add_change(m, c, (struct contender){.name = c.name, .fixed = true}, cause);
	c = contender_of(m, row);
	if (!c.lease || !lease->has_held_lock)
		return;
	struct contender next = holder_of(m, c.name);
	c.owner = lease->owner;
	if (!next.lease || next.revision > c.revision)
		add_change(m, c, next, cause);
}

struct locks_before locks_before_apply(const struct member *m, const struct request *req)
{
	const struct lease *revoked =
	    req->kind == REQ_LEASE_REVOKE ? lessor_find(&m->lessor, req->revoke.id) : NULL;

	return (struct locks_before){mvcc_row_count(&m->store),
				     revoked ? *revoked : (struct lease){0}};
}

/* Finding a holder reads the whole queue.  To spare other keys of the same shape that cost, only
 * the recipe's own steps count: a transaction joins, and a lease that has held a lock leaves. */
void locks_note_applied(struct member *m, const struct proposal *p,
			const struct locks_before *before)
{
	enum lock_cause end = p->call ? LOCK_LEASE_REVOKED : LOCK_LEASE_EXPIRED;

	if (p->req->kind == REQ_LEASE_GRANT)
		lessor_edit(&m->lessor, p->req->grant.id)->owner = p->client;
	for (uint64_t i = before->rows; i < mvcc_row_count(&m->store); i++) {
		const struct row *row = mvcc_row(&m->store, i);
		if (row_is_tombstone(row))
			note_deleted(m, row, &before->revoked,
				     before->revoked.id ? end : LOCK_KEY_DELETED);
		else if (row->version == 1)
			note_created(m, p->req, row);
	}
}

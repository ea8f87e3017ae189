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
	return (struct contender){.name = name,
				  .key = row_key(row),
				  .value = row_value(row),
				  .lease = row_lease(row),
				  .revision = row_create(row),
				  .owner = lease ? lease->owner : NULL,
				  .election = row_value(row).n > 0};
}

/* Returns nobody unless the lease holds this version of the key as a fixed lock. */
static struct contender fixed_holder_of(const struct lease *lease, const struct row *row)
{
	for (const struct fixed_lock *l = lease->fixed_locks; l && row; l = l->next)
		if (l->revision == row_create(row) && row_lease(row) == lease->id &&
		    bytes_eq(l->key, row_key(row)))
			return (struct contender){.name = l->key,
						  .key = l->key,
						  .value = row_value(row),
						  .lease = lease->id,
						  .revision = l->revision,
						  .owner = lease->owner,
						  .fixed = true};
	return (struct contender){0};
}

struct contender lock_contender(const struct member *m, struct bytes name, const struct row *row)
{
	struct contender c = contender_of(m, row);

	if (c.lease && bytes_eq(c.name, name))
		return c;
	return (struct contender){.name = {row_key(row).p, name.n},
				  .key = row_key(row),
				  .revision = row_create(row),
				  .foreign = true};
}

/* The caller frees the list's rows. */
static struct row_list keys_under(const struct member *m, struct bytes name)
{
	struct row_list keys = {0};
	scoped(buf) end = {0};

	buf_put_bytes(&end, name);
	buf_putc(&end, '/' + 1);
	mvcc_range(&m->store, (struct key_range){{name.p, name.n + 1}, buf_bytes(&end)}, 0, 0,
		   &keys);
	return keys;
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
	return a->lease != b->lease ? (a->lease > b->lease) - (a->lease < b->lease)
				    : bytes_cmp(a->key, b->key);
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

	return lease && (!lease->owner || lease->heads_lock);
}

/* The number of contenders from index i on that share a lock. */
static size_t queue_length(const struct lock_list *list, size_t i, size_t end)
{
	size_t n = 1;

	while (i + n < end && !list->contenders.v[i + n].fixed &&
	       bytes_eq(list->contenders.v[i + n].name, list->contenders.v[i].name))
		n++;
	return n;
}

static void add_foreign_keys(const struct member *m, struct contender last, struct lock_list *out)
{
	struct row_list keys = keys_under(m, last.name);

	for (size_t i = 0; i < keys.rows.n; i++) {
		struct contender c = lock_contender(m, last.name, keys.rows.v[i]);

		c.election = last.election;
		if (c.foreign && c.revision < last.revision)
			vec_push(&out->contenders, c);
	}
	vec_free(&keys.rows);
}

static void sort_contenders(struct lock_list *list)
{
	if (list->contenders.n)
		qsort(list->contenders.v, list->contenders.n, sizeof *list->contenders.v,
		      by_name_and_age);
}

void locks_find(const struct member *m, struct lock_list *out)
{
	*out = (struct lock_list){0};
	for (size_t i = 0; i < m->lessor.leases.n; i++)
		add_contenders(m, m->lessor.leases.v[i], out);
	sort_contenders(out);
	for (size_t i = 0, n, end = out->contenders.n; i < end; i += n) {
		n = queue_length(out, i, end);
		if (!out->contenders.v[i].fixed && followed_recipe(m, &out->contenders.v[i]))
			add_foreign_keys(m, out->contenders.v[i + n - 1], out);
	}
	sort_contenders(out);
	for (size_t i = 0, n; i < out->contenders.n; i += n) {
		const struct contender *queue = &out->contenders.v[i];

		n = queue_length(out, i, out->contenders.n);
		if (queue->foreign || queue->fixed || followed_recipe(m, queue))
			vec_push(&out->locks, (struct lock){queue, n, change_to(m, queue)});
	}
}

void locks_free(struct lock_list *list)
{
	vec_free(&list->locks);
	vec_free(&list->contenders);
}

/* ---- changes ---- */

/* The oldest key under the prefix, or nobody if the lock has no contender.  Marks the lease of the
 * first contender. */
static struct contender find_front(struct member *m, struct bytes name)
{
	struct contender front = {.name = name}, first = front;
	struct row_list keys = keys_under(m, name);

	for (size_t i = 0; i < keys.rows.n; i++) {
		if (first.lease && row_create(keys.rows.v[i]) >= first.revision)
			continue;
		struct contender c = lock_contender(m, name, keys.rows.v[i]);

		if (!front.key.n || c.revision < front.revision ||
		    (c.revision == front.revision && !c.foreign))
			front = c;
		if (!c.foreign)
			first = c;
	}
	vec_free(&keys.rows);
	struct lease *lease = lessor_edit(&m->lessor, first.lease);

	if (lease)
		lease->heads_lock = true;
	front.election = first.election;
	return first.lease ? front : first;
}

/* NULL: none is remembered. */
static const struct lock_change *latest_change(const struct member *m, struct bytes name)
{
	for (size_t i = 0; i < LOCK_CHANGES && m->lock_changes[i]; i++)
		if (bytes_eq(m->lock_changes[i]->to.name, name))
			return m->lock_changes[i];
	return NULL;
}

static void add_change(struct member *m, struct contender from, struct contender to,
		       enum lock_cause cause)
{
	struct lock_change *change = heap_alloc(m->heap, sizeof *change);

	*change = (struct lock_change){from, to, cause, m->store.current_rev};
	memmove(m->lock_changes + 1, m->lock_changes, (LOCK_CHANGES - 1) * sizeof *m->lock_changes);
	m->lock_changes[0] = change;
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

/* Does the holder that the lock's latest change names still have its key?  Then it is the front. */
static bool is_still_held(const struct member *m, const struct contender *joined)
{
	const struct lock_change *latest = latest_change(m, joined->name);

	if (!latest || !latest->to.lease || latest->to.fixed ||
	    latest->to.revision >= joined->revision)
		return false;
	const struct row *row = mvcc_get(&m->store, latest->to.key, 0);
	return row && row_create(row) == latest->to.revision && row_lease(row) == latest->to.lease;
}

static void note_joined(struct member *m, struct contender c)
{
	if (is_still_held(m, &c))
		return;
	struct contender front = find_front(m, c.name);

	if (front.foreign ? !change_to(m, &front) : front.lease == c.lease)
		add_change(m, (struct contender){.name = c.name}, front, LOCK_WAS_FREE);
}

static void note_created(struct member *m, const struct request *req, const struct row *row)
{
	struct contender c = contender_of(m, row);

	if (c.lease)
		note_joined(m, c);
	else if (takes_fixed_lock(req, row) && lessor_find(&m->lessor, row_lease(row)))
		note_fixed_lock_taken(m, row);
}

static void note_contender_deleted(struct member *m, const struct row *row,
				   const struct lease *lease, enum lock_cause cause)
{
	struct contender c = fixed_holder_of(lease, row);

	if (c.lease)
		add_change(m, c, (struct contender){.name = c.name, .fixed = true}, cause);
	c = contender_of(m, row);
	if (!c.lease || !lease->heads_lock)
		return;
	c.owner = lease->owner;
	struct contender next = find_front(m, c.name);
	const struct lock_change *latest = latest_change(m, c.name);
	bool was_blocked = latest && latest->to.foreign && latest->to.revision < c.revision;

	if (!was_blocked && (!next.key.n || next.revision > c.revision))
		add_change(m, c, next, cause);
}

static void note_blocker_deleted(struct member *m, const struct row *row)
{
	for (size_t i = 0; i < LOCK_CHANGES && m->lock_changes[i]; i++) {
		struct contender blocker = m->lock_changes[i]->to;

		if (!blocker.foreign || blocker.revision != row_create(row) ||
		    !bytes_eq(blocker.key, row_key(row)))
			continue;
		struct contender next = find_front(m, blocker.name);

		if (next.key.n)
			add_change(m, blocker, next, LOCK_KEY_DELETED);
		return;
	}
}

/* `ended`: a copy of the lease that was revoked, if one was. */
static void note_deleted(struct member *m, const struct row *tombstone, const struct lease *ended,
			 enum lock_cause cause)
{
	const struct row *row = mvcc_row_before(&m->store, tombstone);

	if (!row)
		return;
	const struct lease *lease = ended->id ? ended : lessor_find(&m->lessor, row_lease(row));

	if (lease)
		note_contender_deleted(m, row, lease, cause);
	note_blocker_deleted(m, row);
}

struct locks_before locks_before_apply(const struct member *m, const struct request *req)
{
	const struct lease *revoked =
	    req->kind == REQ_LEASE_REVOKE ? lessor_find(&m->lessor, req->revoke.id) : NULL;

	return (struct locks_before){mvcc_row_count(&m->store),
				     revoked ? *revoked : (struct lease){0}};
}

/* Finding a holder reads the whole queue.  To spare other keys of the same shape that cost, only
 * the recipe's own steps count: a transaction joins, and the first contender or a blocker leaves. */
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

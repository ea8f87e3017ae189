#include "shell/interpreter/sleepers.h"

#include "base/sum/hash.h"
#include "sim/endpoints/events/events.h"

static size_t place_of(const turn_list *l, uint64_t turn)
{
	return ids_place(l->v, l->n, sizeof *l->v, turn);
}

static void add(turn_list *l, uint64_t turn)
{
	size_t i = place_of(l, turn);

	if (i == l->n || l->v[i] != turn)
		queue_insert(l, i, turn);
}

static void drop(turn_list *l, uint64_t turn)
{
	size_t i = place_of(l, turn);

	if (i < l->n && l->v[i] == turn)
		queue_remove(l, i);
}

static uint64_t first_after(const turn_list *l, uint64_t turn)
{
	size_t i = place_of(l, turn + 1);

	return i < l->n ? l->v[i] : 0;
}

void sleepers_wake(struct sleepers *z, uint64_t turn)
{
	add(&z->awake, turn);
}

void sleepers_forget(struct sleepers *z, uint64_t turn)
{
	drop(&z->awake, turn);
	drop(&z->due, turn);
	agenda_remove(&z->on_time, turn);
}

/* Empties the list. */
static void wake_all(struct sleepers *z, id_list *turns)
{
	ids_sort(turns);
	for (size_t i = 0; i < turns->n; i++)
		sleepers_wake(z, turns->v[i]);
	turns->n = 0;
}

static void wake_by_calls(struct sleepers *z, const struct world *w)
{
	size_t n = 0;

	if (!latest_read(&w->calls_ended, &z->calls_ended, &z->ended))
		for (size_t i = 0; i < z->on_call.cap; i++)
			if (z->on_call.slots[i].value != IDMAP_NONE)
				vec_push(&z->ended, z->on_call.slots[i].id);
	for (size_t i = 0; i < z->ended.n; i++) {
		uint64_t turn = idmap_take(&z->on_call, z->ended.v[i]);
		if (turn != IDMAP_NONE)
			z->ended.v[n++] = turn;
	}
	z->ended.n = n;
	wake_all(z, &z->ended);
}

/* Moves to on_store the jobs whose key the newest revision has deleted. */
static void take_deleted(struct sleepers *z, const struct mvcc *store)
{
	for (uint64_t i = mvcc_row_count(store); z->on_delete.n && i-- > 0;) {
		const struct row *r = mvcc_row(store, i);
		if (r->main != store->current_rev)
			break;
		if (!row_is_tombstone(r))
			continue;
		uint64_t turn = idmap_take(&z->on_delete, bytes_hash(row_key(r)));
		if (turn != IDMAP_NONE)
			vec_push(&z->on_store, turn);
	}
}

static void take_all(struct sleepers *z)
{
	for (size_t i = 0; i < z->on_delete.cap; i++)
		if (z->on_delete.slots[i].value != IDMAP_NONE)
			vec_push(&z->on_store, z->on_delete.slots[i].value);
	idmap_free(&z->on_delete);
}

static uint64_t hash_servers(const struct world *w)
{
	const struct member *events = events_etcd_member(w);
	uint64_t hash = world_default_endpoint(w) + (events ? events->applied << 8 : 0);

	for (unsigned i = 0; i < w->nmembers; i++)
		hash = hash_mix(hash,
				(uint64_t)w->members[i]->cluster << 8 | w->members[i]->condition);
	return hash;
}

static void wake_by_stores(struct sleepers *z, const struct world *w)
{
	uint64_t servers = hash_servers(w);
	bool changed = servers != z->servers;

	if (changed)
		take_all(z);
	z->servers = servers;
	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct mvcc *store = &w->members[i]->store;
		if (store->current_rev == z->revisions[i])
			continue;
		if (store->current_rev == z->revisions[i] + 1 &&
		    store->compact_rev < store->current_rev)
			take_deleted(z, store);
		else
			take_all(z);
		z->revisions[i] = store->current_rev;
		changed = true;
	}
	if (changed)
		wake_all(z, &z->on_store);
}

void sleepers_wait_for_store(struct sleepers *z, const struct world *w, uint64_t turn,
			     struct bytes key)
{
	wake_by_stores(z, w);
	if (!key.n) {
		vec_push(&z->on_store, turn);
		return;
	}
	/* An earlier job with that key has mostly ended.  If not, any change wakes it. */
	uint64_t hash = bytes_hash(key), earlier = idmap_get(&z->on_delete, hash);
	if (earlier != IDMAP_NONE && earlier != turn)
		vec_push(&z->on_store, earlier);
	idmap_set(&z->on_delete, hash, turn);
}

uint64_t sleepers_next(struct sleepers *z, const struct world *w, uint64_t after)
{
	if (z->calls_ended != w->calls_ended.n)
		wake_by_calls(z, w);
	if ((z->on_store.n || z->on_delete.n) && !after)
		wake_by_stores(z, w);
	for (struct agenda_item first; (first = agenda_first(&z->on_time)).at <= w->now_ms;) {
		agenda_remove(&z->on_time, first.id);
		add(&z->due, first.id);
	}
	uint64_t awake = first_after(&z->awake, after), due = first_after(&z->due, after);
	return due && (!awake || due < awake) && !sim_pending(w) ? due : awake;
}

void sleepers_copy(struct sleepers *dst, const struct sleepers *src)
{
	*dst = *src;
	dst->ended = (id_list){0};
	queue_copy(&dst->awake, &src->awake);
	queue_copy(&dst->due, &src->due);
	agenda_copy(&dst->on_time, &src->on_time);
	idmap_copy(&dst->on_call, &src->on_call);
	idmap_copy(&dst->on_delete, &src->on_delete);
	vec_copy(&dst->on_store, &src->on_store);
}

void sleepers_free(struct sleepers *z)
{
	queue_free(&z->awake);
	queue_free(&z->due);
	agenda_free(&z->on_time);
	idmap_free(&z->on_call);
	idmap_free(&z->on_delete);
	vec_free(&z->on_store);
	vec_free(&z->ended);
}

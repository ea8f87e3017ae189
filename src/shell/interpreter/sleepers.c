#include "shell/interpreter/sleepers.h"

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
	agenda_remove(&z->timed_faults, turn);
}

/* Empties the list. */
static void wake_all(struct sleepers *z, id_list *turns)
{
	ids_sort(turns);
	for (size_t i = 0; i < turns->n; i++)
		sleepers_wake(z, turns->v[i]);
	turns->n = 0;
}

/* Wakes the jobs that `waiting` has for the ids which have come since the last look. */
static void wake_by(struct sleepers *z, const struct latest_ids *latest, uint64_t *read,
		    struct idmap *waiting)
{
	size_t n = 0;

	if (!latest_read(latest, read, &z->ended))
		for (size_t i = 0; i < waiting->cap; i++)
			if (waiting->slots[i].value != IDMAP_NONE)
				vec_push(&z->ended, waiting->slots[i].id);
	for (size_t i = 0; i < z->ended.n; i++) {
		uint64_t turn = idmap_take(waiting, z->ended.v[i]);
		if (turn != IDMAP_NONE)
			z->ended.v[n++] = turn;
	}
	z->ended.n = n;
	wake_all(z, &z->ended);
}

uint64_t sleepers_next(struct sleepers *z, const struct world *w, uint64_t after)
{
	if (z->calls_ended != w->calls_ended.n)
		wake_by(z, &w->calls_ended, &z->calls_ended, &z->on_call);
	if (z->inboxes_filled != w->inboxes_filled.n)
		wake_by(z, &w->inboxes_filled, &z->inboxes_filled, &z->on_relay);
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
	agenda_copy(&dst->timed_faults, &src->timed_faults);
	idmap_copy(&dst->on_call, &src->on_call);
	idmap_copy(&dst->on_relay, &src->on_relay);
}

void sleepers_free(struct sleepers *z)
{
	queue_free(&z->awake);
	queue_free(&z->due);
	agenda_free(&z->on_time);
	agenda_free(&z->timed_faults);
	idmap_free(&z->on_call);
	idmap_free(&z->on_relay);
	vec_free(&z->ended);
}

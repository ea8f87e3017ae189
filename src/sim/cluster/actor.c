#include "sim/cluster/actor.h"

#include "sim/cluster/private.h"

struct actor *actor_add(struct world *w, const struct actor_kind *kind)
{
	uint32_t number = (uint32_t)w->actors.n + 1;

	vec_push(&w->actors,
		 (struct actor){.kind = kind, .number = number, .state = xcalloc(1, kind->size)});
	return &w->actors.v[number - 1];
}

struct actor *actor_numbered(struct world *w, uint32_t number)
{
	struct actor *a = number >= 1 && number <= w->actors.n ? &w->actors.v[number - 1] : NULL;

	return a && a->kind ? a : NULL;
}

/* ---- what it is told ---- */

static void answered(struct world *w, const struct call *c)
{
	struct actor *a = actor_numbered(w, c->actor);

	if (a)
		a->kind->answered(w, a, c);
}

uint64_t actor_call(struct world *w, const struct actor *a, const struct request *req,
		    const struct call_options *o)
{
	struct call_options own = *o;

	own.answered = answered;
	own.actor = a->number;
	return sim_call(w, req, &own);
}

uint32_t actor_watch(struct world *w, const struct actor *a, const struct watch_options *o)
{
	struct watch_options own = *o;

	own.actor = a->number;
	return sim_watch(w, &own);
}

/* An actor may watch and call when it hears of an event, so it hears at the end. */
void actors_hear(struct world *w)
{
	if (w->news_heard == w->news.n)
		return;
	w->news.n -= w->news_heard;
	memmove(w->news.v, w->news.v + w->news_heard, w->news.n * sizeof *w->news.v);
	for (size_t i = 0; i < w->news.n; i++) {
		struct watch_note n = w->news.v[i];
		struct actor *a = actor_numbered(w, world_watch(w, n.watcher)->actor);
		if (a && a->kind->event)
			a->kind->event(w, a, &n);
	}
	w->news_heard = w->news.n;
}

/* ---- its process ---- */

void actor_kill(struct world *w, struct actor *a)
{
	for (size_t i = 0; i < w->watches.n; i++)
		if (w->watches.v[i].actor == a->number && !w->watches.v[i].gone)
			sim_unwatch(w, w->watches.v[i].number);
	actor_release(a);
	*a = (struct actor){.number = a->number};
}

void actor_observe(struct world *w, enum fault_kind kind, const char *text)
{
	observe_fault_text(w, kind, 0, text);
}

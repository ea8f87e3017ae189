#include "session/player/recent.h"

#include "etcd/server/server.h"

/* --- entries */

static void applied(struct recent *r, struct heap *h, const struct trace_record *t)
{
	struct pvec *v = &r->entries;
	const struct entry *e = t->apply.entry;
	struct made *m;

	if (!e)
		return; /* a snapshot */
	uint64_t call = e->payload ? e->payload->call : 0;
	if (t->apply.index < v->end) {
		const struct made *known = recent_entry(r, t->apply.index);
		if (!known || (known->term == e->term && known->call == call))
			return;			  /* another member was faster */
		pvec_truncate(v, t->apply.index); /* a restored cluster uses the index again */
	}
	if (!v->end || t->apply.index - v->end >= RECENT_ENTRIES)
		pvec_init(v, t->apply.index);
	while (v->end < t->apply.index)
		pvec_push(v, h, NULL);
	m = heap_alloc_as(h, sizeof *m, HEAP_BYTES);
	*m = (struct made){.command = t->apply.command,
			   .before = t->apply.revision_before,
			   .after = t->apply.revision_after,
			   .term = e->term,
			   .call = call,
			   .at = t->event};
	pvec_push(v, h, m);
	if (pvec_len(v) > RECENT_ENTRIES)
		pvec_drop_front(v, v->end - RECENT_ENTRIES);
}

const struct made *recent_entry(const struct recent *r, uint64_t index)
{
	return index >= r->entries.first && index < r->entries.end ? pvec_get(&r->entries, index)
								   : NULL;
}

uint64_t recent_entry_of_revision(const struct recent *r, int64_t revision)
{
	uint64_t low = r->entries.first, high = r->entries.end;

	while (low < high) {
		uint64_t middle = low + (high - low) / 2, known = middle;

		while (known < high && !recent_entry(r, known))
			known++;
		if (known == high || recent_entry(r, known)->before >= revision)
			high = middle;
		else if (recent_entry(r, known)->after < revision)
			low = known + 1;
		else
			return known;
	}
	return 0;
}

/* --- watchers */

static struct recent_watcher *watcher_of(struct recent *r, uint32_t number)
{
	while (r->watchers.n <= number)
		vec_push(&r->watchers, (struct recent_watcher){0});
	return &r->watchers.v[number];
}

static void connected(struct recent *r, const struct trace_record *t)
{
	struct recent_watcher *x = watcher_of(r, t->watch.watcher);

	if (t->watch.news == WATCH_CREATED) {
		x->from = t->watch.revision;
		x->created_at = t->event;
	}
	if (t->watch.news == WATCH_CREATED || t->watch.news == WATCH_RESUMED)
		x->requested = t->watch.revision;
	if (t->watch.news == WATCH_MOVED) {
		x->moved_from = t->watch.moved_from;
		x->moved_ms = t->ms;
	}
	if (t->watch.news == WATCH_CANCELED && t->watch.revision) {
		int64_t next = x->last ? x->last->e.row->main + 1 : 0;

		x->rejected = next > x->requested ? next : x->requested;
		x->rejected_at = t->event;
	}
}

/* Returns a copy of the newest n events of a longer chain, so that the rest becomes garbage. */
static const struct got_event *copy_newest(struct heap *h, const struct got_event *g, size_t n)
{
	struct got_event *copy = heap_alloc(h, n * sizeof *copy);

	for (size_t i = 0; i < n; i++, g = g->before) {
		copy[i] = *g;
		copy[i].before = i + 1 < n ? &copy[i + 1] : NULL;
	}
	return copy;
}

static void got(struct recent *r, struct heap *h, const struct trace_record *t)
{
	struct recent_watcher *x = watcher_of(r, t->delivery.watcher);
	struct got_event *g = heap_alloc(h, sizeof *g);

	*g = (struct got_event){.e = *t->delivery.event,
				.at = t->event,
				.record = r->count,
				.replayed = t->delivery.replayed,
				.before = x->last};
	x->last = ++x->nevents % (4 * RECENT_EVENTS) ? g : copy_newest(h, g, RECENT_EVENTS);
}

struct recent_watcher recent_watcher(const struct recent *r, uint32_t number)
{
	return number < r->watchers.n ? r->watchers.v[number] : (struct recent_watcher){0};
}

bool recent_has_forgotten_events(struct recent_watcher past)
{
	unsigned kept = 0;

	for (const struct got_event *e = past.last; e; e = e->before)
		kept++;
	return kept < past.nevents;
}

size_t recent_events(const struct recent *r, uint32_t watcher, const struct got_event **out,
		     size_t most)
{
	const struct got_event *g = recent_watcher(r, watcher).last;
	size_t n = 0;

	for (; g && n < most; g = g->before)
		out[n++] = g;
	return n;
}

/* --- all */

static void begin(struct recent *r, uint32_t world)
{
	r->watchers.n = 0;
	r->path = (struct path){0};

	r->entries = (struct pvec){0};
	r->read = 0;
	r->world = world;
}

void recent_read(struct recent *r, const struct trace *t, uint32_t world)
{
	if (world != r->world || t->end < r->read)
		begin(r, world);
	if (r->read < t->first)
		r->read = t->first;
	for (; r->read < t->end; r->read++, r->count++) {
		const struct trace_record *next = trace_get(t, r->read);
		path_read(&r->path, next);

		if (next->kind == TRACE_EVENT)
			got(r, t->heap, next);
		else if (next->kind == TRACE_APPLY)
			applied(r, t->heap, next);
		else if (next->kind == TRACE_WATCH)
			connected(r, next);
	}
}

void recent_copy(struct recent *dst, const struct recent *src)
{
	*dst = *src;
	vec_copy(&dst->watchers, &src->watchers);
}

void recent_free(struct recent *r)
{
	vec_free(&r->watchers);
}

/* Keeps a branch's checkpoints within a budget of memory.  Inputs are never dropped, so every
 * position can still be reached by running from an earlier checkpoint.
 *
 * A checkpoint costs its copy of the mutable state, and the log entries and rows that the next one
 * has released.  That is estimated from the world: the collector's figures would make the choice
 * differ from run to run.
 */
#include "session/player/history.h"

#include "shell/interpreter/screen_setting.h"

enum {
	COPY_BYTES = 32 << 10,
	/* With actors, for the caches of Kubernetes and the checker's model of compacted rows. */
	ACTORS_COPY_BYTES = 3 << 20,
	THING_BYTES = 512,
	THINGS_PER_JOB = 6,	   /* a background command, its calls and its streams */
	CACHED_KEYS_PER_THING = 4, /* an informer has only a pointer for each key */
	ENTRY_BYTES = 1 << 10,	   /* an entry's request and records, without its value */
	/* Entries whose data the checker and the observers keep beyond the log. */
	OBSERVED_ENTRIES = 2000,
	ACTORS_OBSERVED_ENTRIES = 20000, /* for `show writes` */
	/* Checkpoints on either side of the position that are never dropped. */
	NEAR = 4
};

static uint64_t saturating_sub(uint64_t a, uint64_t b)
{
	return a > b ? a - b : 0;
}

uint64_t things_copied(const struct shell *sh)
{
	const struct world *w = sh->w;
	const struct lessor *lessor = &world_member(w, world_counters_member(w))->lessor;
	uint64_t cached = 0;

	for (size_t i = 0; i < w->watches.n; i++)
		cached += w->watches.v[i].cache.n;
	return w->watches.n + THINGS_PER_JOB * sh->bg.n + lessor->leases.n + lessor->items.n +
	       cached / CACHED_KEYS_PER_THING;
}

struct footprint footprint_of(const struct shell *sh)
{
	const struct world *w = sh->w;
	const struct member *m = world_member(w, world_counters_member(w));
	uint64_t rows = mvcc_row_count(&m->store), end = storage_last_index(&m->storage);
	uint64_t observed =
	    saturating_sub(end, w->actors.n ? ACTORS_OBSERVED_ENTRIES : OBSERVED_ENTRIES);

	return (struct footprint){
	    .first_entry = observed < m->storage.dummy_index ? observed : m->storage.dummy_index,
	    .end_entry = end,
	    .copy_bytes =
		(w->actors.n ? ACTORS_COPY_BYTES : COPY_BYTES) + things_copied(sh) * THING_BYTES,
	    .entry_bytes = ENTRY_BYTES + (rows ? (uint64_t)m->store.size / rows : 0),
	};
}

/* The bytes that checkpoint i holds and the next one does not. */
static uint64_t own_bytes(const struct branch *b, size_t i)
{
	const struct checkpoint *c = b->points.v[i], *next = b->points.v[i + 1];
	uint64_t end = c->footprint.end_entry;

	if (next->stage.worlds == c->stage.worlds && next->footprint.first_entry < end)
		end = next->footprint.first_entry;
	return c->footprint.copy_bytes +
	       saturating_sub(end, c->footprint.first_entry) * c->footprint.entry_bytes;
}

/* The gap that dropping checkpoint i would leave, relative to its distance from the position.
 * Dropping the smallest makes the gaps grow geometrically. */
static double relative_gap(const struct branch *b, size_t i, size_t here)
{
	uint64_t work = b->points.v[i]->work, now = b->points.v[here]->work;
	uint64_t distance = work > now ? work - now : now - work;

	return (double)(b->points.v[i + 1]->work - b->points.v[i - 1]->work) /
	       (double)(distance + 1);
}

/* Returns the checkpoint that is worth least for its bytes, or 0 if the budget suffices.  The first
 * and the last one are not counted. */
static size_t choose_victim(const struct branch *b, size_t here, uint64_t budget)
{
	uint64_t total = 0;
	size_t victim = 0;
	double lowest = 0;

	for (size_t i = 1; i + 1 < b->points.n; i++) {
		if (i + NEAR >= here && i <= here + NEAR)
			continue;
		uint64_t bytes = own_bytes(b, i);
		double worth = relative_gap(b, i, here) / (double)bytes;
		total += bytes;
		if (!victim || worth < lowest) {
			victim = i;
			lowest = worth;
		}
	}
	return total > budget ? victim : 0;
}

void branch_fit_budget(struct branch *b, struct player_position at, size_t budget)
{
	for (size_t i; (i = choose_victim(b, branch_point(b, at), budget));) {
		checkpoint_drop(b->points.v[i]);
		vec_remove(&b->points, i);
	}
}

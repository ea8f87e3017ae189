#include "datadir/recovery/wal_discarded.h"

#include <inttypes.h>

#include "datadir/recovery/verify.h"

/* For one source.  Each trial reads the whole WAL. */
enum { TRIALS_MAX = 64 };

/* Returns how many of the discarded entries the database can have applied. */
static uint64_t most_applied(const struct source *s, const struct log_discard *d)
{
	uint64_t last = d->last < source_applied(s) ? d->last : source_applied(s);

	return last < d->first ? 0 : last - d->first + 1;
}

/* Begins with the highest number, because a database that is ahead has usually applied all entries. */
static void find_applied(struct source *s, struct log_discard *d, unsigned *trials)
{
	size_t fewest = verify_count_contradictions(s);
	uint64_t best = 0;

	for (uint64_t n = most_applied(s, d); n && fewest && ++*trials <= TRIALS_MAX; n--) {
		d->applied = n;
		size_t contradictions = verify_count_contradictions(s);
		if (contradictions < fewest) {
			fewest = contradictions;
			best = n;
		}
	}
	d->applied = best;
}

void wal_discarded_settle(struct source *s)
{
	unsigned trials = 0;

	if (s->discards_settled)
		return;
	s->discards_settled = true;
	source_finish(s);
	for (size_t i = 0; i < s->log.discards.n && trials < TRIALS_MAX; i++) {
		struct log_discard *d = &s->log.discards.v[i];

		if (!most_applied(s, d))
			continue;
		trials++;
		find_applied(s, d, &trials);
		if (d->applied)
			notes_add(&s->notes,
				  "the database has a write that the log lacks, because "
				  "--force-new-cluster discarded entry %" PRIu64
				  " after it was applied; a member that is added later may not get "
				  "that write",
				  d->first + d->applied - 1);
	}
}

/* A log entry as the members hold it together. */
#ifndef TUI_MODEL_ENTRY_H
#define TUI_MODEL_ENTRY_H

#include "session/player/view.h"

/* The committed entry at that index, else the one of the highest term; NULL if no log has one. */
const struct entry *entry_at(const struct world *w, uint64_t index);

/* Another entry at the same index, of another term. */
struct rival {
	const struct entry *entry; /* NULL: all logs agree there */
	unsigned members;	   /* bit i: S(i) has it */
};

/* The first member's entry that differs from entry_at. */
struct rival entry_rival(const struct world *w, uint64_t index);
/* NULL if e is NULL or holds no request. */
const struct request *entry_request(const struct entry *e);
/* "put", "grant", "empty" ...; static. */
const char *entry_kind(const struct entry *e);
/* The members that have this very entry on disk. */
unsigned entry_disks(const struct world *w, const struct entry *e);
bool entry_is_committed(const struct world *w, const struct entry *e);
/* What an entry made of the store, if it had been applied by that event; else NULL.  A restore from a
 * backup uses indexes and revisions again, so an older reference to them needs this check. */
const struct made *entry_made_by(struct player *p, uint64_t index, uint64_t event);

#endif

/* Queries about one Raft log entry across the logs of all members. */
#ifndef TUI_MODEL_ENTRY_H
#define TUI_MODEL_ENTRY_H

#include "session/player/view.h"

/* Returns the committed entry at that index, or else the one with the highest term.  Returns NULL
 * if no log has that index. */
const struct entry *entry_at(const struct world *w, uint64_t index);

/* Another entry at the same index, of another term. */
struct rival {
	const struct entry *entry; /* NULL: all logs agree there */
	unsigned members;	   /* bit i: S(i) has it */
};

/* Returns the first entry, in the order of the members, that conflicts with entry_at(w, index), and
 * the members that have it.  Removed members are ignored. */
struct rival entry_rival(const struct world *w, uint64_t index);
/* Returns the entry's request, or NULL if e is NULL or holds none. */
const struct request *entry_request(const struct entry *e);
/* Returns a static word for the entry's content, such as "put", "grant" or "empty". */
const char *entry_kind(const struct entry *e);

struct disk_count {
	unsigned all, voters;
};

/* Counts the members that have fsynced an entry with e's index and term. */
struct disk_count entry_disks(const struct world *w, const struct entry *e);
/* Returns true if some member has e in its log and knows that it is committed. */
bool entry_is_committed(const struct world *w, const struct entry *e);
/* Returns the record of what applying an entry did to the store.  Returns NULL if none is kept, or
 * if the entry had not been applied by that simulation event.  A restore from a backup reuses
 * indexes and revisions, so an older reference to them needs this check. */
const struct made *entry_made_by(struct player *p, uint64_t index, uint64_t event);

#endif

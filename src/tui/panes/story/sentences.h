/* The parts of the narrative.  Each function appends whole sentences that end with a space, or
 * nothing. */
#ifndef PANES_STORY_SENTENCES_H
#define PANES_STORY_SENTENCES_H

#include "commands/why/why.h"

struct narrator {
	const struct shell *sh;
	const struct world *w;
	const struct account *account;
	struct buf *out;
	int64_t told_revision; /* the latest that a sentence has explained; 0: none */
	int64_t told_lease;    /* whose end a sentence has explained */
	bool told_events, told_lock;
};

/* results.c */
/* What a request that succeeded did. */
void tell_result(struct narrator *n, const struct call *c);
/* ", which is version 2 of "a". " and who got its events; ". " if the store lacks its rows. */
void tell_revision_content(struct narrator *n, const struct mvcc *store, int64_t revision);
/* "w1 and w2" */
void put_watchers(struct buf *out, const struct deliveries *d);

/* no_request.c */
void tell_without_request(struct narrator *n);

/* effects.c: in order of importance; NULL-terminated. */
extern void (*const effect_sentences[])(struct narrator *n);

#endif

/* The parts of the narrative.  Each function appends whole sentences that end with a space, or
 * nothing. */
#ifndef COMMANDS_WHY_STORY_SENTENCES_H
#define COMMANDS_WHY_STORY_SENTENCES_H

#include "base/plural.h"
#include "commands/why/why.h"

struct narrator {
	const struct shell *sh;
	const struct world *w;
	const struct account *account;
	struct buf *out;
	bool lists_pending;    /* the caller says itself what is waiting, silent or has exited */
	int64_t told_revision; /* the latest that a sentence has explained; 0: none */
	int64_t told_lease;    /* whose end a sentence has explained */
	bool told_events, told_lock, told_leader;
};

/* results.c */
/* What a request that succeeded did. */
void tell_result(struct narrator *n, const struct call *c);
/* ", which is version 2 of "a". " and who got its events; ". " if the store lacks its rows. */
void tell_revision_content(struct narrator *n, const struct mvcc *store, int64_t revision);
/* "w1 and w2" */
void put_watchers(struct buf *out, const struct deliveries *d);

/* phrases.c */
/* "S1", "S1 and S2", "S1, S2 and S3"; bit i is S(i). */
void put_member_list(struct buf *out, unsigned members);
/* "Entry 3 was committed" */
void put_commit(struct buf *out, const struct call *c);
/* administration.c */
/* What a request on members, users, roles or alarms changed or found.  False: it is another one. */
bool tell_administration(struct narrator *n, const struct call *c);
/* What `endpoint status`, `health` or `hashkv` found.  False: the command is another one. */
bool tell_endpoint_survey(struct narrator *n);

/* no_request.c */
void tell_without_request(struct narrator *n);

/* effects.c: in order of importance; NULL-terminated. */
extern void (*const effect_sentences[])(struct narrator *n);

#endif

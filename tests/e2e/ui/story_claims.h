/* Checks STORY's sentences against the members, without using the account that they are made from. */
#ifndef TESTS_UI_STORY_CLAIMS_H
#define TESTS_UI_STORY_CLAIMS_H

#include "sim/cluster/world.h"

/* One command: a copy of the world before it, and the world and the output after it. */
struct step_facts {
	const struct world *before, *after;
	const char *output;
	int64_t compact_rev; /* at the command's end, also while `after` is a replayed state */
	uint32_t command;    /* its number in the shell, which its calls carry */
	/* The failed request that a sentence is about; 0: any that has failed during the command. */
	uint64_t call;
	/* A count may leave out the command's own watcher or failure, or the client that a heading of `why` names. */
	bool omits_one_result;
};

/* Returns why the sentence is false; NULL if it is true, or has no check. */
const char *story_claim_error(const struct step_facts *f, const char *sentence);
bool story_claim_has_check(const char *sentence);

enum claim_time {
	CLAIM_PRESENT,	      /* it describes the state after the command */
	CLAIM_DURING_COMMAND, /* it may describe the state after any event of the command */
	CLAIM_DURING_REQUEST, /* the same since the start of oldest_ended_request */
	CLAIM_DURING_SESSION /* the same for any event so far, because it is about an earlier request */
};
/* Returns the time that a sentence is about.  `previous` is the one that introduces it, or "". */
enum claim_time story_claim_time(const struct step_facts *f, const char *sentence,
				 const char *previous);
/* The key with the lowest create revision under NAME/ at the leader; NULL if there is none. */
const struct row *oldest_key_under(const struct world *w, const char *name);

#endif

/* Checks STORY's sentences against the members, without using the account that they are made from. */
#ifndef TESTS_UI_STORY_CLAIMS_H
#define TESTS_UI_STORY_CLAIMS_H

#include "sim/cluster/world.h"

/* One command: a copy of the world before it, and the world and the output after it. */
struct step_facts {
	const struct world *before, *after;
	const char *output;
	uint32_t command; /* its number in the shell, which its calls carry */
};

/* Returns NULL if the sentence is true, else why not.  A sentence of an unknown form is not true. */
const char *story_claim_error(const struct step_facts *f, const char *sentence);
/* The key with the lowest create revision under NAME/ at the leader; NULL if there is none. */
const struct row *oldest_key_under(const struct world *w, const char *name);

#endif

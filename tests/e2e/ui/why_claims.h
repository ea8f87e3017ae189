/* The claims about the headings of `why`, its all-clear, and the details of causes, some of which STORY
 * prints too.  story_claim_error applies them. */
#ifndef TESTS_UI_WHY_CLAIMS_H
#define TESTS_UI_WHY_CLAIMS_H

#include "claim.h"

/* Returns the row that matches c->sentence, and stores its captures in c; NULL if no row does. */
const struct claim_row *why_claim_find(struct claim *c);

#endif

/* Checks the counts, revisions, times and lease IDs that a sentence of STORY states beside its main claim. */
#ifndef TESTS_UI_STORY_NUMBERS_H
#define TESTS_UI_STORY_NUMBERS_H

#include "story_claims.h"

/* Returns false if a phrase of a known form, anywhere in the sentence, has a wrong number. */
bool story_numbers_hold(const struct step_facts *f, const char *sentence);

#endif

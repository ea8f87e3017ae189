/* The story of one run: what it recorded after the fault, in the order of time. */
#ifndef COMMANDS_WHATIF_STORY_H
#define COMMANDS_WHATIF_STORY_H

#include "commands/whatif/outcome.h"

/* Appends the story to run->story, which the run owns.  `m` is the moment of the fault, `before`
 * the state at that moment, and `o` the run's outcome.  No argument may be NULL.  Times in the
 * story count from the start of the first command. */
void whatif_tell_story(struct whatif_run *run, const struct whatif_moment *m,
		       const struct observer *before, const struct outcome *o,
		       const struct comparison *c);

#endif

/* The story of one run: what it recorded after the fault, in the order of time. */
#ifndef COMMANDS_WHATIF_STORY_H
#define COMMANDS_WHATIF_STORY_H

#include "commands/whatif/outcome.h"

/* Sets run->story.  `before` is the state just before the fault.  Times count from the start. */
void whatif_tell_story(struct whatif_run *run, const struct whatif_moment *m,
		       const struct observer *before, const struct outcome *o,
		       const struct comparison *c);

#endif

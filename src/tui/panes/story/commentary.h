/* The story of typed commands, which have no narration. */
#ifndef PANES_STORY_COMMENTARY_H
#define PANES_STORY_COMMENTARY_H

#include "tui/layout/scene.h"

/* Appends what the step did, and what comes next. */
void commentary_put(const struct scene *s, struct buf *out);
/* Appends why the shown command failed.  Returns false if it did not. */
bool commentary_put_failure(const struct scene *s, struct buf *out);

/* side_effects.c: appends a sentence for each effect of the step that its response does not show.
 * Returns false if there is none. */
bool commentary_put_side_effects(const struct scene *s, struct buf *out);

/* faults.c: appends the consequence of a fault that the step injected or repaired, or of a watcher
 * that it started.  Returns false if there is nothing to say, or if time has passed since. */
bool commentary_put_fault(const struct scene *s, struct buf *out);

#endif

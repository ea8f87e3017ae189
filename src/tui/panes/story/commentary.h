/* The story of typed commands, which have no narration. */
#ifndef PANES_STORY_COMMENTARY_H
#define PANES_STORY_COMMENTARY_H

#include "tui/layout/scene.h"

/* Appends what the step did, and what the user can do next. */
void commentary_put(const struct scene *s, struct buf *out);
/* Appends why the shown command failed.  Returns false if it did not. */
bool commentary_put_failure(const struct scene *s, struct buf *out);
/* Appends that nothing happens within a minute, and what the user can type.  Call it only if
 * player_forecast has found nothing. */
void commentary_put_standstill(struct player *p, struct buf *out);

#endif

/* The panes' facts about the current step as sentences, for --plain. */
#ifndef TUI_SCREEN_PLAIN_FACTS_H
#define TUI_SCREEN_PLAIN_FACTS_H

#include "session/player/player.h"

/* Appends one line for each row, watcher and lease that the step concerns, up to a limit.  Keys
 * and values are made safe for a terminal. */
void plain_put_facts(struct buf *out, struct player *p);
struct scene;
/* Appends a line for each of the first bbolt rows that the step or the selection touches. */
void plain_put_rows(struct buf *out, const struct scene *s);

#endif

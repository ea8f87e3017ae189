/* What a command did, in sentences, from its account (shell/account/account.h).  STORY and --plain
 * print them.  All text is escaped for a terminal. */
#ifndef COMMANDS_WHY_STORY_NARRATIVE_H
#define COMMANDS_WHY_STORY_NARRATIVE_H

#include "shell/interpreter/shell.h"

/* Appends the command's outcome, then its other effects as far as they fit in about three rows.
 * Returns false if there is nothing to say. */
bool narrative_put(struct buf *out, const struct shell *sh);
/* Appends the effects that had no room there; after a request has failed in an outage, all of them. */
void narrative_put_rest(struct buf *out, const struct shell *sh);
/* Appends what the cluster can do now and which command lets it proceed.  Returns false if it is
 * healthy and idle. */
bool narrative_put_outlook(struct buf *out, const struct shell *sh);
/* Whether no member can reach a quorum, so that waiting cannot help. */
bool narrative_lacks_quorum(const struct world *w);

#endif

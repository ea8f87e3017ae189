/* What a command did, in sentences, from its account (shell/account/account.h).  STORY and --plain
 * print them.  All text is escaped for a terminal. */
#ifndef COMMANDS_WHY_STORY_NARRATIVE_H
#define COMMANDS_WHY_STORY_NARRATIVE_H

#include "shell/interpreter/shell.h"

/* Where the text is shown.  A zeroed display has unlimited room and no keys. */
struct narrative_display {
	/* Returns whether all of a narrative would be visible.  NULL: any narrative would. */
	bool (*fits)(const void *context, const char *narrative);
	const void *context;
	bool offers_space; /* SPACE advances the clock, so advice names that key and not `wait` */
};

/* Appends the outcome of the shell's latest command, and the results of other clients and of leases, even
 * if they do not fit.  Causes, further effects and advice follow as far as they fit.  Each sentence ends
 * with a space.  Returns false if there is nothing to say. */
bool narrative_put(struct buf *out, const struct shell *sh,
		   const struct narrative_display *display);
/* Appends the whole narrative, except for the command's own outcome and the shell's last error.  Returns
 * whether it tells of a lease that cannot be renewed or revoked. */
bool narrative_put_rest(struct buf *out, const struct shell *sh);
/* Appends what the cluster can do now, and what lets it proceed: SPACE if offers_space, else a command.
 * Returns false, and appends nothing, if the cluster is healthy and idle. */
bool narrative_put_outlook(struct buf *out, const struct shell *sh, bool offers_space);
/* If members run on both sides of a restore, appends a sentence that names one of each, after a space if
 * one is needed.  Returns whether it has. */
bool narrative_put_separate_clusters(struct buf *out, const struct world *w);
/* Whether no member can reach a quorum, so that waiting cannot help. */
bool narrative_lacks_quorum(const struct world *w);
/* Whether r is the key /registry/FOLDER.  It never exists, and the API server reads it only to get the
 * revision for a list from its cache. */
bool narrative_asks_only_for_revision(struct key_range r);

#endif

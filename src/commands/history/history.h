/* Implements `history`, `deleted` and `diff` for any struct store. */
#ifndef HISTORY_HISTORY_H
#define HISTORY_HISTORY_H

#include "commands/history/selection.h"
#include "commands/history/store.h"

struct history_call {
	const struct store *store;
	struct shell *shell;
	const struct parsed *p; /* the command line, parsed for a command of rows.h */
	bool json;
	bool recorded; /* recordings have this output, so it must stay as it is */
	struct buf *out;
	struct buf *message;  /* gets the error, or a hint */
	struct buf *warnings; /* gets lines for standard error; may be `message`, or NULL */
	/* Is called between lines, and may drain `out`.  Returns false to stop the listing.  May be
	 * NULL. */
	bool (*proceed)(void *arg);
	void *arg;
};

static inline bool history_proceeds(const struct history_call *call)
{
	return !call->proceed || call->proceed(call->arg);
}

/* Ends the message about an empty result if a single key was selected. */
#define PREFIX_HINT "; --prefix selects all keys with that prefix"

/* A store at a readable revision. */
struct diff_side {
	const struct store *store;
	int64_t revision;
};

/* These run `history`, `deleted` and `diff`, and append to call->out.  After an error they return
 * false, with the reason in call->message. */
bool history_list_changes(const struct history_call *call);
bool history_list_deletions(const struct history_call *call);
/* Compares the two revisions in the command's arguments; `to` is the default of the second. */
bool history_diff_revisions(const struct history_call *call, int64_t to);
/* Compares two sides, which may be different stores. */
bool history_diff(const struct history_call *call, struct diff_side from, struct diff_side to);

struct diff_counts {
	size_t added, changed, deleted;
};
/* Counts the keys that differ between the sides, in the whole key space. */
struct diff_counts history_count_differences(struct diff_side from, struct diff_side to);

#endif

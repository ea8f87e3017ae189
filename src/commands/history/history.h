/* `history`, `deleted` and `diff` on any store. */
#ifndef HISTORY_HISTORY_H
#define HISTORY_HISTORY_H

#include "commands/history/selection.h"
#include "commands/history/store.h"

struct history_call {
	const struct store *store;
	struct shell *shell;
	const struct parsed *p; /* by the command's row (rows.h) */
	bool json;
	struct buf *out;
	struct buf *message;   /* gets the error, or a hint */
	bool message_is_apart; /* it goes to standard error, not into the output as a comment */
	/* Called between lines; it may drain `out`.  False: stop.  May be NULL. */
	bool (*proceed)(void *arg);
	void *arg;
};

static inline bool history_proceeds(const struct history_call *call)
{
	return !call->proceed || call->proceed(call->arg);
}

/* A store at a readable revision. */
struct diff_side {
	const struct store *store;
	int64_t revision;
};

/* These return false after an error. */
bool history_list_changes(const struct history_call *call);
bool history_list_deletions(const struct history_call *call);
/* Between the revisions in the arguments; `to` is the default of the second. */
bool history_diff_revisions(const struct history_call *call, int64_t to);
/* The sides may be different stores. */
bool history_diff(const struct history_call *call, struct diff_side from, struct diff_side to);

struct diff_counts {
	size_t added, changed, deleted;
};
struct diff_counts history_count_differences(struct diff_side from, struct diff_side to);

#endif

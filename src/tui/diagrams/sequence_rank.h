/* The importance of the timeline's moments.  A timeline that lacks rows leaves out the lowest ranks.
 *
 * A script has rows for its subject, so a moment's kind decides, and the highlighted one always stays.
 * Free play may have only two rows, so it raises the moments that summarize the command:
 *
 *      an election       the request for votes, and the new leader
 *      a failed request  its first lost message, the error, the request, and a new leader
 *      while stepping    the newest event
 */
#ifndef TUI_DIAGRAMS_SEQUENCE_RANK_H
#define TUI_DIAGRAMS_SEQUENCE_RANK_H

#include "tui/diagrams/moments.h"

enum moment_rank {
	RANK_MINOR,
	RANK_STORAGE,
	RANK_LOST_AGAIN,
	RANK_CLIENT, /* CLIENT and WATCH show it too */
	RANK_OTHER,
	RANK_REPLY,
	RANK_REQUEST,
	RANK_ENTRIES,
	RANK_OUTCOME,
	RANK_DECISIVE,
	RANK_ELECTION,
	RANK_IN_FLIGHT,
	/* From here on, a moment is placed at every level of detail. */
	RANK_FAILED_REQUEST,
	RANK_FAILURE,
	RANK_NEWEST_MINOR,
	RANK_NEWEST
};

/* Whether it is a message that has neither arrived nor been lost. */
static inline bool moment_is_in_flight(const struct moment *m)
{
	return m->kind == MOMENT_MESSAGE && m->other == NO_MOMENT;
}

/* Whether messages in flight matter most, because the user will follow them to their ends. */
bool scene_follows_flights(const struct scene *s);

/* Returns the rank of each moment, by its index; the caller frees the array.  The scene's step begins
 * with the moment `first`. */
enum moment_rank *moments_rank(const struct moments *moments, size_t first, const struct scene *s);

#endif

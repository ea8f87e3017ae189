/* The selection: one entry, member, watcher, lease or key, which every pane shows.
 *
 * After a command it is what the command changed (touch.h).  The user can select something else, until
 * the player moves.  This file reads what a selection concerns; it changes nothing.
 */
#ifndef TUI_MODEL_SELECTION_H
#define TUI_MODEL_SELECTION_H

#include "session/player/origin.h"
#include "tui/model/touch.h"

/* From SELECT_MEMBER on, in the order of the rows on the screen. */
enum selection_kind {
	SELECT_NONE,
	SELECT_ENTRY,
	SELECT_MEMBER,
	SELECT_WATCHER,
	SELECT_LEASE,
	SELECT_KEY
};

/* Owns nothing. */
struct selection {
	enum selection_kind kind;
	int64_t id; /* the log index, or the number of the member, watcher or lease */
	struct bytes key;
};

/* A selection that outlives the simulation's memory.  Zeroed it is SELECT_NONE; free `key`. */
struct kept_selection {
	enum selection_kind kind;
	int64_t id;
	struct buf key;
};

/* Replaces `kept` with a copy of the selection, and frees its old key. */
void selection_keep(struct kept_selection *kept, struct selection chosen);
/* Returns the kept selection.  Its key is valid until `kept` changes. */
struct selection selection_kept(const struct kept_selection *kept);
bool selection_equals(struct selection a, struct selection b);

/* Parses "entry 6", "member S2", "watcher w1", "lease 1f" or "key /a"; the key points into the
 * text.  Returns SELECT_NONE for any other text, including an invalid number. */
struct selection selection_parse(struct bytes text);
/* Appends its name in that form, safe for a terminal. */
void selection_put_name(struct buf *out, struct selection chosen);
/* Returns the static error message for a selected item that does not exist.  For SELECT_NONE it
 * lists the valid forms. */
const char *selection_missing_text(enum selection_kind kind);
/* Returns true if the selected item exists.  A revoked lease counts while the lease history has its
 * revoke, and a deleted key while the index of `store` has it. */
bool selection_exists(struct selection chosen, struct player *p, const struct mvcc *store);

/* Replaces what the step touched by what the selection concerns: its bbolt rows, newest first, its
 * log entries and its lease.  The selection must exist. */
void selection_touch(struct touch *t, struct selection chosen, struct player *p,
		     const struct mvcc *store);

/* If a watcher is selected whose last watch event was replayed from bbolt, returns the number of
 * the simulation event that delivered it.  Otherwise it returns 0. */
uint64_t selection_replay_event(struct selection chosen, struct player *p);

enum { SELECTION_INPUTS_MAX = 8 };
/* Fills `inputs` with the indexes of the player's inputs that led to the selection, newest first,
 * and returns their number.  They include the commands that proposed the newest of t's entries, and
 * selection_step_input unless a lease is selected.  t comes from selection_touch. */
size_t selection_inputs(size_t inputs[SELECTION_INPUTS_MAX], struct selection chosen,
			const struct touch *t, struct player *p);
/* Returns the index of the input during which the selected entry was applied, key last written,
 * lease granted or watcher started.  Returns NO_INPUT if that is not known. */
size_t selection_step_input(struct selection chosen, const struct touch *t, struct player *p);

enum delivery_state {
	DELIVERY_UNWANTED,  /* the watcher's range or filters exclude the row */
	DELIVERY_TOO_EARLY, /* the row is older than the watch */
	DELIVERY_FORGOTTEN, /* the player keeps only a watcher's last events */
	DELIVERY_MISSING,
	DELIVERY_REPLAYED,
	DELIVERY_DONE
};
static inline bool delivery_is_done(enum delivery_state state)
{
	return state == DELIVERY_DONE || state == DELIVERY_REPLAYED;
}
/* Returns whether and how watcher k has received the event for an MVCC row. */
enum delivery_state delivery_of(struct player *p, const struct watch_client *k,
				const struct row *row);
/* Returns the highest delivery_of among t's rows of that revision.  If t has no rows, as after a
 * compaction, only a received event is recognized; otherwise the result is then
 * DELIVERY_UNWANTED. */
enum delivery_state delivery_of_revision(struct player *p, const struct watch_client *k,
					 const struct touch *t, int64_t revision);

#endif

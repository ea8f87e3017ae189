/* What the current step touched: rows of one member's store, a watcher, a lease.
 *
 * It is computed from the world and the step's trace records and knows nothing of drawing.  The
 * panes accent it, and --plain prints it.  For `get web-1 --rev=3` on the history {2 3 4t}:
 *
 *     member S1, rows[0] = (3,0) TOUCH_READ, "newest at or below 3"
 */
#ifndef TUI_MODEL_TOUCH_H
#define TUI_MODEL_TOUCH_H

#include "session/player/view.h"

enum touch_kind {
	TOUCH_WRITTEN, /* number: the log entry */
	TOUCH_READ,    /* number: the revision of the read */
	TOUCH_COMPARED,
	TOUCH_PREVIOUS, /* returned by --prev-kv */
	TOUCH_REPLAYED, /* number: the watcher */
	TOUCH_LISTED,	/* number: the informer */
	TOUCH_KEPT,	/* number: the compact revision */
	TOUCH_REMOVED,	/* the row is no longer in the store */
	TOUCH_SELECTED /* by the user (selection.h); number: the log entry, or 0 if it is not known */
};

struct touched_row {
	const struct row *row;
	enum touch_kind kind;
	int64_t number; /* its meaning depends on the kind */
	bool is_late;	/* it was written after its request had failed */
};

enum { TOUCH_ROWS_MAX = 48, TOUCH_TEXT = 96 };

/* Owns nothing; valid until the player moves. */
struct touch {
	unsigned member;			 /* the member whose store has the rows */
	struct touched_row rows[TOUCH_ROWS_MAX]; /* the most important first */
	size_t nrows;
	uint64_t entries[TOUCH_ROWS_MAX]; /* the selection's log indexes, newest first */
	size_t nentries;
	uint64_t removed; /* the number of rows that compactions removed, listed or not */
	/* The comparison that decided a txn, such as "mod is 3, not 2: else". */
	char comparison[TOUCH_TEXT];
	/* An outcome that has no row, such as "revision 4 is below compacted 5". */
	char remark[TOUCH_TEXT];
	bool rejected;	  /* the remark is about an error or a stale read */
	uint32_t watcher; /* the watcher that connected, was cut off or canceled; 0 if none */
	/* The lease that ended, or else was granted, attached to or renewed; 0 if none. */
	int64_t lease;
	int64_t written_ms;		       /* the time of the last write among the rows */
	const struct call *late_call;	       /* the call of the newest late row, or NULL */
	uint64_t events;		       /* the number of watch events delivered */
	int64_t event_revision;		       /* the revision of the last of them */
	const struct trace_record *truncation; /* the last TRACE_TRUNCATE; NULL: none */
	bool partial;			       /* the step is too long, and only its end was read */
};

struct touch_query {
	uint64_t first_record;	 /* the step's first trace record */
	const struct call *call; /* the request that the step is about; may be NULL */
	bool renews;		 /* the step has a `lease keep-alive`; other renewals are routine */
	unsigned member;	 /* whose store to use; 0: that of the member that responded */
};

/* Fills t with what the player's current step has touched. */
void touch_read(struct touch *t, struct player *p, const struct touch_query *q);

/* Returns the element of t->rows with the row's revision, or NULL if the step did not touch it. */
const struct touched_row *touch_find(const struct touch *t, const struct row *row);
/* Appends what happened to a row: "new, by entry 3", or if brief "new". */
void touch_put_note(struct buf *out, const struct touch *t, const struct touched_row *r,
		    bool brief);

/* Returns the call's response, even if its member has not sent it yet.  Returns NULL if the member
 * has not made one. */
const struct response *call_response(const struct world *w, const struct call *call);
/* Returns true if the store has a row with the same main and sub revision. */
bool store_has_row(const struct mvcc *store, const struct row *row);

#endif

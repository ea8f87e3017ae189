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
	int64_t number;
	bool is_late; /* it was written after its request had failed */
};

enum { TOUCH_ROWS_MAX = 48, TOUCH_TEXT = 96 };

/* Owns nothing; valid until the player moves. */
struct touch {
	unsigned member;			 /* whose store the rows are in */
	struct touched_row rows[TOUCH_ROWS_MAX]; /* the most important first */
	size_t nrows;
	uint64_t entries[TOUCH_ROWS_MAX]; /* of the user's selection, newest first */
	size_t nentries;
	uint64_t removed;	     /* rows that a compaction removed, listed or not */
	char comparison[TOUCH_TEXT]; /* "mod is 3, not 2: else" */
	char
	    remark[TOUCH_TEXT]; /* an outcome that has no row: "4 is below compacted 5: rejected" */
	bool rejected;		/* the remark is about an error or a stale read */
	uint32_t watcher;	/* connected, cut or canceled; 0: none */
	int64_t lease;		/* ended, or else granted, attached to or renewed; 0: none */
	int64_t written_ms;	/* of the last write among the rows */
	const struct call *late_call;	       /* of the newest late row; NULL: there is none */
	uint64_t events;		       /* watch events delivered */
	int64_t event_revision;		       /* of the last of them */
	const struct trace_record *truncation; /* the last TRACE_TRUNCATE; NULL: none */
	bool partial;			       /* the step is too long, and only its end was read */
};

struct touch_query {
	uint64_t first_record;	 /* of the step */
	const struct call *call; /* the request that the step is about; may be NULL */
	bool renews;		 /* the step has a `lease keep-alive`; other renewals are routine */
	unsigned member;	 /* whose store to use; 0: that of the member that responded */
};

void touch_read(struct touch *t, struct player *p, const struct touch_query *q);

/* NULL if the step did not touch the row. */
const struct touched_row *touch_find(const struct touch *t, const struct row *row);
/* Appends what happened to a row: "new, by entry 3", or if brief "new". */
void touch_put_note(struct buf *out, const struct touch *t, const struct touched_row *r,
		    bool brief);

/* The response to a call once its member has made it, even before it is sent; else NULL. */
const struct response *call_response(const struct world *w, const struct call *call);
bool store_has_row(const struct mvcc *store, const struct row *row);

#endif

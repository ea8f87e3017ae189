/* The bbolt rows in the MVCC STORE pane: which rows to show, and their table. */
#ifndef TUI_PANES_STORE_ROWS_H
#define TUI_PANES_STORE_ROWS_H

#include "tui/layout/scene.h"

enum { STORE_ROWS_MAX = 64 };

struct store_rows {
	const struct row *v[STORE_ROWS_MAX]; /* in order of revision */
	int n;
	int marked;	     /* so many of the first keys are touched (store_rows_select_keys) */
	int lost;	     /* so many at the end are not in the store: a restore lost them */
	uint64_t hidden;     /* keys that store_rows_select_keys has left out */
	struct bytes prefix; /* common to their keys and left out; ends with a slash, or is empty */
};

/* Selects at most `most` rows: those that the step touched, then the newest.  If all their keys have
 * that prefix, it is left out. */
void store_rows_select(struct store_rows *rows, const struct scene *s, int most,
		       struct bytes prefix);
/* Selects one row for each of at most `most` keys, in that order of preference.  If a key is longer
 * than key_columns, they lose their common prefix. */
void store_rows_select_keys(struct store_rows *keys, const struct scene *s, int most,
			    int key_columns);
/* Appends "create 2 mod 3 version 2", with the lease if it has one; or "tombstone". */
void store_put_fields(struct buf *out, const struct row *row);
/* Selects the newest rows of one key. */
void store_rows_of_key(struct store_rows *rows, const struct scene *s, struct bytes key, int most);
/* The row's key without the common prefix. */
struct bytes store_rows_key(const struct store_rows *rows, const struct row *row);
/* Draws the column heads in the first row of r and the rows below them. */
void store_rows_draw(const struct store_rows *rows, const struct scene *s, struct canvas *c,
		     struct rect r);
/* Makes a click in r select the entry that wrote the row, or its key if the entry is not known. */
void select_entry_on_click(const struct scene *s, struct rect r, const struct row *row);

#endif

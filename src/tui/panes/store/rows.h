/* The bbolt rows in the MVCC STORE pane: which rows to show, and their table. */
#ifndef TUI_PANES_STORE_ROWS_H
#define TUI_PANES_STORE_ROWS_H

#include "tui/layout/scene.h"

enum { STORE_ROWS_MAX = 64 };

struct store_rows {
	/* In order of revision; after store_rows_select_keys, in order of preference. */
	const struct row *v[STORE_ROWS_MAX];
	int n;
	int marked;	 /* the number of touched keys at the start (store_rows_select_keys) */
	int lost;	 /* the number of rows at the end that a restore has lost */
	uint64_t hidden; /* the number of keys that store_rows_select_keys left out */
	/* The keys' common prefix, which is not drawn; it ends with a slash, or is empty. */
	struct bytes prefix;
};

/* Fills `rows` with at most `most` MVCC rows: those that the step touched, then the newest.  If all
 * their keys begin with `prefix`, that becomes rows->prefix. */
void store_rows_select(struct store_rows *rows, const struct scene *s, int most,
		       struct bytes prefix);
/* Fills `keys` with one MVCC row for each of at most `most` keys.  It prefers touched keys, the
 * selected key's neighbours, those that an exercise checks, and then the last written.  It sets
 * keys->prefix only if a key has more bytes than key_columns. */
void store_rows_select_keys(struct store_rows *keys, const struct scene *s, int most,
			    int key_columns);
/* Appends "create 2 mod 3 version 2", with the lease if it has one; or "tombstone". */
void store_put_fields(struct buf *out, const struct row *row);
/* Fills `rows` with at most `most` of a key's newest versions; none if the key is unknown. */
void store_rows_of_key(struct store_rows *rows, const struct scene *s, struct bytes key, int most);
/* Returns the row's key without rows->prefix. */
struct bytes store_rows_key(const struct store_rows *rows, const struct row *row);
/* Draws the column heads in the first row of r and the rows below them. */
void store_rows_draw(const struct store_rows *rows, const struct scene *s, struct canvas *c,
		     struct rect r);
/* Makes a click in r select the entry that wrote the row, or its key if the entry is not known. */
void select_entry_on_click(const struct scene *s, struct rect r, const struct row *row);

#endif

/* The log view.  One column is one Raft entry: each member's copy, the revision that it made, and
 * the event that a watcher got (watch_cells.h).
 *
 *     S1   [2 put  ] [3 grant] (4 del  )
 *     S2   [2 put  ] [3 grant]
 *          ─ rev 2 ─────────────────────
 *     w1  ◄[PUT    ]════════════════════
 */
#ifndef PICTURES_SHEET_H
#define PICTURES_SHEET_H

#include "tui/layout/marks.h"
#include "tui/model/entry.h"

/* Chooses the entries that fit between column x and the right edge of panes 2 to 4. */
struct log_columns sheet_columns(const struct scene *s, int x);

/* The cell of a column in row y, without the gap after it. */
static inline struct rect sheet_cell(const struct log_columns *h, int column, int y)
{
	return (struct rect){h->x[column], y, h->x[column + 1] - h->x[column] - 1, 1};
}

/* The column of an entry; -1 if it is not shown. */
int sheet_column_of(const struct log_columns *h, uint64_t index);

enum { REVISION_IS_OLDER = -1, REVISION_IS_NEWER = -2 };
/* The left edge of the cell whose entry created the revision, or one of the values above.  If a
 * selection leaves that entry out, it is the left edge of the next cell. */
int sheet_revision_x(const struct scene *s, int64_t revision);
/* The entry that created the revision; 0 if it is too old, or the store is not the members'. */
uint64_t sheet_revision_entry(const struct scene *s, int64_t revision);

/* Draws "[text]" if done, else "(text)", in one row of r.  The text is ASCII. */
void sheet_put_cell(struct canvas *c, struct rect r, bool done, const char *text, enum style st);
/* Draws a member's cells in row y; returns the column after them. */
int sheet_member(const struct scene *s, struct canvas *c, int y, const struct member *m);
/* Appends "1 of 3 confirmed": the disks that the leader knows to hold its last entry.  Appends
 * nothing if that entry is committed. */
void sheet_put_acks(struct buf *out, const struct world *w);
/* Draws the revision of each entry that created one in row y, from column `from` on. */
void sheet_revisions(const struct scene *s, struct canvas *c, int y, int from, enum style st);

#endif

/* The numbers of rows and columns, which scripts and journals use in `whatif --open`.
 *
 * A number must keep the moment or the fault that it had in release 0.4, although cells now say more
 * and faults last longer.  So numbers do not count what a table shows.  They count the rows and columns
 * that differ in their *keys*.  A key is the cell of 0.4, in which
 *
 *   - all faults are repaired at the same time, and the run does not wait for clients to reconnect;
 *   - there is no row 0, and `wait` has no faults of the client;
 *   - a cell names no holder of a lock and no new leader, and no write under a lock;
 *   - a member that starts under a running leader serves at their first contact, so its catching up has no rows;
 *   - an entry is pending as long as a log has it;
 *   - a write that changes no key or lease, such as a compaction, is stored once it is applied, unless the run
 *     without a fault gets a rejection in the same millisecond as the apply.
 *
 * A shown row that has no number by this rule is named after the row above: 2.1, 2.2.  Such a column gets
 * the next free number.  A sampled table has no keys, and names its rows by their times: 30s.
 */
#ifndef COMMANDS_WHATIF_NUMBERING_H
#define COMMANDS_WHATIF_NUMBERING_H

#include "commands/whatif/whatif.h"

/* Returns true if the table has keys: it has one command and is not sampled, as in 0.4. */
bool numbering_has_keys(const struct whatif *w);
/* Returns true if the run at these indexes of w->moments and w->faults has a key. */
bool numbering_has_key(const struct whatif *w, size_t moment, size_t fault);
/* Returns how many runs count towards WHATIF_RUNS_MAX: those with a key, or all in a table without
 * keys. */
size_t numbering_count_runs(const struct whatif *w);

/* Sets the name of the next row of w->rows.  w->numbered_moments must be complete if w has keys. */
void numbering_name_row(struct whatif *w, struct whatif_row *row);
/* Returns the number of the column that begins with a fault.  Gives it the next one if it has none. */
size_t numbering_of_column(struct whatif *w, size_t fault);
/* Returns the run of "ROW,COLUMN"; NULL after an error, which is appended to err. */
const struct whatif_run *numbering_find_cell(const struct whatif *w, struct bytes cell,
					     struct buf *err);
/* Whether "ROW,COLUMN" names its row by a time, as a sampled table does, and not by a number. */
bool numbering_names_time(struct bytes cell);

#endif

/* Turns the outcome of a run into the text of its table cell.  c->baseline must not be NULL. */
#ifndef COMMANDS_WHATIF_CELL_H
#define COMMANDS_WHATIF_CELL_H

#include "commands/whatif/outcome.h"

/* Sets the run's responses, effects, tone and text. */
void cell_describe(struct whatif_run *run, const struct outcome *o, const struct comparison *c);
/* Appends the text by which rows and columns are numbered (the key of numbering.h).  The run must
 * have only one command. */
void cell_put_key(struct buf *out, struct outcome o, const struct comparison *c);

/* Appends what the command at `index` has read: a value, a count of keys or a TTL, or FAILURE for a
 * txn whose compare failed.  Appends nothing for other commands, or after an error. */
void cell_put_read(struct buf *out, const struct outcome *o, size_t index,
		   const struct comparison *c);
/* Appends the name of a contender's client, or rN. */
void cell_put_contender(struct buf *out, struct contender who);
/* Appends a clause such as `r2 holds the lock "m"`. */
void cell_put_holders(struct buf *out, const struct holders *h, const struct comparison *c);

#endif

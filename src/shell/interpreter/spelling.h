/* One spelling for all the ways to type a command, so that patterns can be matched against it.
 *
 *   etcdctl -w json --rev 0x3 g /a | head -1     get /a --rev=3
 *
 * It has `as NAME` if that was given, the command's full name, its arguments (none for txn), and its
 * flags in alphabetical order.  Filters, `&` and the flags that only choose a format are left out.
 */
#ifndef SHELL_INTERPRETER_SPELLING_H
#define SHELL_INTERPRETER_SPELLING_H

#include "shell/interpreter/syntax/command_line.h"
#include "sim/cluster/world.h"

/* Words separated by spaces, in the world's heap. */
struct spelling {
	struct bytes typed;
	/* `typed` with every member as S1, S2, ..., whether it was given as an ID, a URL or
	 * `leader`. */
	struct bytes resolved;
};

/* Returns the spelling of a line, in the world's heap.  The line must name a known command: l->row
 * must not be NULL. */
const struct spelling *spelling_of(struct world *w, const struct command_line *l);
/* Appends the flags as a spelling has them, each after a space. */
void spelling_put_flags(struct buf *out, const struct parsed *p);
/* Appends a word as it must be typed: in quotes, unless it needs none. */
void spelling_put_word(struct buf *out, struct bytes word);

#endif

/* A few spellings for all the ways to type a command, so that patterns can be matched against it.
 *
 *   etcdctl -w json --rev 0x3 g /a | head -1     get /a --rev=3
 *
 * Each has `as NAME` if that was given, the command's full name, its arguments (none for txn), and its
 * flags in alphabetical order.  Filters, `&` and the flags that only choose a format are left out.
 */
#ifndef SHELL_INTERPRETER_SPELLING_H
#define SHELL_INTERPRETER_SPELLING_H

#include "shell/interpreter/syntax/command_line.h"
#include "sim/cluster/world.h"

enum spelling_form {
	SPELLING_TYPED,
	/* With every member as S1, S2, ..., whether it was given as an ID, a URL or `leader`, and with
	 * a running command or a watcher as rN or wN. */
	SPELLING_RESOLVED,
	SPELLING_NAMED,	 /* with those two by the name of their client */
	SPELLING_NORMAL, /* as resolved, and with each value in its normal form (value_normalizer) */
	/* Also with a fault's members sorted, unless their order matters. */
	SPELLING_ASCENDING,
	SPELLING_DESCENDING,
	SPELLING_FORMS
};

struct spelling {
	const struct command_row *row;
	/* Words separated by spaces, in the world's heap.  A form that repeats an earlier one is left
	 * out, so the first is SPELLING_TYPED. */
	struct bytes forms[SPELLING_FORMS];
	size_t nforms;
	size_t name_at; /* where each form has the command's name: 0, or after `as NAME` */
};

/* Returns the spelling of a line, in the world's heap.  The line must name a known command: l->row
 * must not be NULL. */
const struct spelling *spelling_of(const struct shell *sh, const struct command_line *l);
/* Appends a space and the word, in its normal form if it is an argument or a --name=value of the
 * command. */
void spelling_put_normal(struct buf *out, const struct command_row *row, struct bytes word);
/* Normal forms: short hexadecimal, decimal without a plus sign or leading zeros, and upper case. */
value_normalizer normal_lease_id, normal_integer, normal_capitals;
/* Appends the flags as a spelling has them, each after a space. */
void spelling_put_flags(struct buf *out, const struct parsed *p);
/* Appends a word as it must be typed: in quotes, unless it needs none. */
void spelling_put_word(struct buf *out, struct bytes word);
/* Appends `as CLIENT` and a space, as they must be typed; nothing if the name is empty. */
void spelling_put_as(struct buf *out, struct bytes client);

#endif

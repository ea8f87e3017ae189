/* Shell variables.  Changes can be undone, so a command with variables of its own needs no copy. */
#ifndef SHELL_PASTE_VARIABLES_H
#define SHELL_PASTE_VARIABLES_H

#include "base/names.h"
#include "shell/interpreter/table.h"

struct shell_variable {
	uint32_t name; /* its number in variables.names */
	bool exported;
	bool is_inherited; /* it is from a script, and has not been assigned since */
	char *value;	   /* NULL: unset */
};

/* Starts zeroed. */
struct variables {
	size_t n; /* how many are set */
	struct names names;
	VEC(struct shell_variable) by_name;
	VEC(struct shell_variable) hidden;   /* by name: what an inherited value has replaced */
	VEC(struct shell_variable) replaced; /* the undo log, oldest first */
	VEC(uint32_t) committed;	     /* the names that the last commit changed */
	VEC(uint32_t) of_etcdctl;	     /* the names that etcdctl reads */
};

void variables_free(struct variables *all);
/* Sets all variables of `from` in `to`, where they count as inherited. */
void variables_copy(struct variables *to, const struct variables *from);

/* Returns the variable's value, valid until the next change, or NULL if it is unset. */
const char *variables_get(const struct variables *all, struct bytes name);
/* Sets a variable to a copy of `value`.  If value.p is NULL it keeps its value, or gets an empty
 * one.  An exported variable stays exported. */
void variables_set(struct variables *all, struct bytes name, struct bytes value, bool exported);
/* Calls variables_set for a word NAME=VALUE. */
void variables_assign(struct variables *all, struct bytes word, bool exported);
void variables_unset(struct variables *all, struct bytes name);
/* Like variables_set, but the variable counts as inherited until its next assignment, and its own
 * value is kept in `hidden`. */
void variables_inherit(struct variables *all, struct bytes name, struct bytes value, bool exported);
/* Gives the inherited variables that etcdctl reads their own values again, which may be none.  Returns
 * true if there were any.  It cannot be undone, so call it only after variables_commit. */
bool variables_drop_inherited(struct variables *all);

/* Returns a point to which variables_undo can return, until variables_commit is called. */
size_t variables_savepoint(const struct variables *all);
void variables_undo(struct variables *all, size_t savepoint);
void variables_commit(struct variables *all);

/* Returns the flag that a variable such as ETCDCTL_WRITE_OUT sets, or NULL if there is none or it
 * has no effect here. */
const struct flag_row *variables_flag(struct bytes name);
/* Appends a note that names the exported variables which become flags, if there are any. */
void variables_put_note(struct buf *out, const struct variables *all);

#endif

/* The shell script of `diff --script`.  Keys that are not Kubernetes objects come first, as they are
 * added.  Objects follow in the order of a restore plan.
 *
 * The garbage collector deletes whatever names a missing owner.  So the script deletes no object, and
 * changes neither the UID nor the owners of one.  That is decided from the old side, and holds when the
 * script runs, because each write requires the old side's value. */
#ifndef HISTORY_DIFF_SCRIPT_H
#define HISTORY_DIFF_SCRIPT_H

#include "commands/history/history.h"
#include "commands/history/restore_plan.h"
#include "datadir/member/leased_keys.h"

/* Set call, target, plan.store, plan.revision and leased.requested, and zero the rest. */
struct diff_script {
	const struct history_call *call; /* gets the script and the warnings */
	const struct store *target;	 /* the old side */
	struct restore_plan plan;	 /* the puts of objects; its store is the new side */
	size_t generated;		 /* the objects that are left to Kubernetes */
	struct leased_keys leased;
};

/* Appends the shell functions that precede the first key. */
void diff_script_begin(struct buf *out);
/* Adds a key by its put on each side; NULL: that side lacks it.  Returns false if a value is gone. */
bool diff_script_add(struct diff_script *script, const struct change *old,
		     const struct change *new);
/* Appends the objects and the script's end, and warns.  Returns false if a value is gone. */
bool diff_script_end(struct diff_script *script);
void diff_script_free(struct diff_script *script);

#endif

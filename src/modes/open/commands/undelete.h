/* The state of one `undelete` command. */
#ifndef INSPECT_UNDELETE_H
#define INSPECT_UNDELETE_H

#include "commands/history/selection.h"
#include "datadir/member/leased_keys.h"
#include "modes/open/commands/restore_plan.h"

struct undelete {
	struct store store, target; /* target: the later file of --missing-in, else the same */
	struct selection selection;
	int64_t rev; /* not 0: the keys that existed then; else those that are deleted at: */
	int64_t now;
	int64_t since; /* deletions before it do not count */
	bool has_since;
	struct leased_keys leased;
	const char *path; /* of the file to write; NULL: standard output */
	struct restore_plan plan;
	size_t written, lost;
	size_t earlier; /* deleted before the accident, and so left out */
	const struct change
	    *accident; /* the deletion of a namespace or of many keys; may be NULL */
	bool is_namespace;
	bool exists_again; /* a deleted key is left out for that reason */
	size_t unsearched; /* their values are compacted, so --contains cannot decide */
};

/* Fills u->plan with the keys that the options select, and counts those that it passes over. */
void undelete_select(struct undelete *u);
/* Returns the current put of the Namespace object that -n names, or NULL. */
const struct change *undelete_find_namespace(const struct undelete *u);
/* Returns true if the plan has a Kubernetes object to restore, although neither an option nor the
 * deletion of its namespace shows that it was deleted by accident. */
bool undelete_is_guess(const struct undelete *u);

#endif

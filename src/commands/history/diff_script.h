/* The shell script of `diff --script`.  It writes plain keys, and only names Kubernetes objects: a put
 * would bypass the API server's validation, and controllers would act on the outdated value. */
#ifndef HISTORY_DIFF_SCRIPT_H
#define HISTORY_DIFF_SCRIPT_H

#include "commands/history/history.h"
#include "datadir/member/leased_keys.h"

/* Set call, from, to and leased.requested, and zero the rest. */
struct diff_script {
	const struct history_call *call; /* gets the script and the warnings */
	struct diff_side from, to;
	size_t absent, changed, surplus; /* the objects that it names */
	size_t ignored;			 /* the Events and Leases that differ */
	struct leased_keys leased;
};

/* Appends the shell functions that precede the first key. */
void diff_script_begin(struct buf *out);
/* Adds a key by its put on each side; NULL: that side lacks it.  Returns false if a value is gone. */
bool diff_script_add(struct diff_script *script, const struct change *old,
		     const struct change *new);
/* Appends the script's end, and warns. */
void diff_script_end(struct diff_script *script);
void diff_script_free(struct diff_script *script);

#endif

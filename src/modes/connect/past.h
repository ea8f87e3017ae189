/* The stores that `history`, `diff` and `deleted` read: the observed changes, with the values and
 * the older versions that the command needs fetched from the cluster.  While the screen shows the
 * past, nothing is fetched. */
#ifndef CONNECT_PAST_H
#define CONNECT_PAST_H

#include "modes/connect/live.h"

#define PAST_LACKS_START                                                                           \
	"the first changes since --rev are missing; see CAVEATS in etcdscope-connect(1)"

struct past {
	struct mvcc store; /* in the client's heap */
	size_t missing;	   /* versions that are left out, because their values were not fetched */
	bool lacks_start;  /* a gap or the memory limit has removed the revision of --rev */
	bool names_start;  /* the command is a diff from or to `start` */
	struct buf note;   /* what the store lacks, for the user; the caller frees it */
};

/* Blocks while it fetches; Ctrl-C ends that early. */
struct past past_for_command(struct live *lv, const struct command_line *l);
/* The same for the versions of one key.  Deletions are searched back to revision `since`, or with 0
 * in a limited number of revisions.  Must not be called while the screen shows the past. */
struct past past_of_key(struct live *lv, struct bytes key, int64_t since);

#endif

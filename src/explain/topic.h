/* Recovery topics: the facts and risks of a real cluster's repair.  A topic has no steps and chooses
 * no copy of the data, because the right repair depends on more than a log or a file shows. */
#ifndef EXPLAIN_TOPIC_H
#define EXPLAIN_TOPIC_H

#include "base/buf.h"

enum topic {
	TOPIC_NONE,
	TOPIC_RECLAIM,
	TOPIC_REPLACE,
	TOPIC_RECONCILE,
	TOPIC_RESCUE,
	TOPIC_RESTORE,
	TOPIC_REPAIR,
	TOPIC_COPY,
	TOPIC_COUNT
};

enum { TOPIC_COMMANDS = 3 };

#define CHECK_COMPARE "etcdscope open DATA_DIR1 DATA_DIR2 DATA_DIR3 compare"

struct topic_text {
	const char *name; /* the argument of `why`, such as "replace-member" */
	const char *situation;
	const char *risk; /* also printed before the fix of each error that names the topic */
	const char *limits;
	const char *commands[TOPIC_COMMANDS]; /* read-only */
	const char *docs;		      /* what the page covers, or that there is none */
	const char *url;		      /* may be NULL */
};

/* The rules for every topic.  The list ends with NULL. */
extern const char *const topic_rules[];

/* Both return static data.  The topic must not be TOPIC_NONE. */
const struct topic_text *topic_text(enum topic topic);
const char *topic_name(enum topic topic);
/* Returns TOPIC_NONE if no topic has that name. */
enum topic topic_find(struct bytes name);

#endif

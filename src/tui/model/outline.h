/* A summary of the parsed commands of a demo, an exercise or free play, from which the panes get their
 * heights.  It covers the commands that have yet to run, so it is the same at every step.  In free
 * play its counts only grow until the next `new`. */
#ifndef TUI_MODEL_OUTLINE_H
#define TUI_MODEL_OUTLINE_H

#include "tui/model/subject.h"

struct outline {
	bool is_script;	      /* all commands are known, so the counts are exact */
	enum subject subject; /* never SUBJECT_AUTO */
	bool has_faults;      /* a command stops, cuts off, slows or replaces a member */
	bool names_member;    /* one of them does so by name */
	bool has_kube, has_events_store;
	int keys, writes;
	int watchers; /* without the informers that no write concerns */
	int informers, leases;
	int clients; /* that are named with `as` and read or compare keys */
	int gauges;  /* of the store: the quota, a backup */
};

struct outline outline_of(const struct player *p);
/* Does a command of the script write a key with that prefix? */
bool outline_writes_below(const struct player *p, struct bytes prefix);

#endif

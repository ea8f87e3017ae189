/* A summary of the parsed commands of a demo, an exercise or free play, from which the panes get their
 * heights.  For a fixed layout it covers the commands that have yet to run, so it is the same at every
 * step.  Otherwise it covers those that have run since the last `new`. */
#ifndef TUI_MODEL_OUTLINE_H
#define TUI_MODEL_OUTLINE_H

#include "tui/model/subject.h"

struct outline {
	/* True for a script with a numbered heading or a `layout` line, and for a counterexample.  Other
	 * scripts are drawn as free play, so that a recording looks as it did when it was typed. */
	bool has_fixed_layout;
	/* True in a detour that keeps the DISK or LATENCY pane of its lesson. */
	bool inherits_subject;
	enum subject subject; /* never SUBJECT_AUTO */
	bool has_faults;      /* a command stops, cuts off, slows or replaces a member */
	bool names_member;    /* one of them does so by name */
	bool has_kube, has_events_store;
	int keys, writes; /* the numbers of distinct written keys (at most 16), and of writes */
	int watchers;	  /* the number of watchers, including `informers` */
	/* The numbers of informers and of leases.  In a fixed layout, an informer counts only if a
	 * command writes one of its keys. */
	int informers, leases;
	int clients; /* the number of clients, named with `as`, that run a get or txn */
	int gauges;  /* the number of store gauges: one for the quota, one for a backup */
};

/* Returns the summary of the player's exercise, or of at most 256 of its inputs. */
struct outline outline_of(const struct player *p);
/* Returns true if one of the player's first 256 inputs writes a key with that prefix. */
bool outline_writes_below(const struct player *p, struct bytes prefix);

#endif

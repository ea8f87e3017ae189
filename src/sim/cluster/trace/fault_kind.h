/* The kinds of fault and repair that the trace records.  Readers compare the kind, never its word. */
#ifndef SIM_TRACE_FAULT_KIND_H
#define SIM_TRACE_FAULT_KIND_H

enum fault_kind {
	/* a member's process */
	FAULT_KILL,
	FAULT_POWER_OFF,
	FAULT_TERMINATE,
	FAULT_REMOVAL,
	FAULT_FATAL_ERROR,
	FAULT_REFUSED_START,
	FAULT_START,
	FAULT_RESTART,
	FAULT_JOIN, /* only a late one */
	FAULT_PAUSE,
	FAULT_RESUME,
	/* its machine */
	FAULT_DISK,
	FAULT_CLOCK,
	FAULT_RESTORE,
	FAULT_FORCE_NEW_CLUSTER,
	/* links */
	FAULT_PARTITION,
	FAULT_CUT,
	FAULT_ONE_WAY_CUT,
	FAULT_HEAL,
	FAULT_NET,
	FAULT_DROP, /* of one message, which the record's text names */
	FAULT_LOST_REQUEST,
	FAULT_LOST_REPLY,
	FAULT_BROKEN_WATCH,
	/* a background command, which the record's text names */
	FAULT_CLIENT_KILL,
	FAULT_CLIENT_PAUSE,
	FAULT_CLIENT_RESUME,
	/* a program of Kubernetes, which the record's text names */
	FAULT_PROGRAM_KILL,
	FAULT_PROGRAM_TERMINATE,
	FAULT_PROGRAM_RESTART,
	FAULT_PROGRAM_PAUSE,
	FAULT_PROGRAM_RESUME,
	FAULT_PROGRAM_EXIT,
	FAULT_KIND_COUNT
};

/* What becomes of the member's process. */
enum fault_effect { FAULT_LEAVES, FAULT_ENDS, FAULT_KEEPS_DOWN, FAULT_STARTS };

struct fault_row {
	const char *word;  /* its name in the trace, such as "clock" */
	const char *brief; /* its label in the timeline; NULL: it is not drawn there */
	enum fault_effect effect;
	bool cuts; /* it cuts or repairs links, and its record has fault.cuts */
};

/* Returns the static description of a kind of fault. */
const struct fault_row *fault_row(enum fault_kind kind);

#endif

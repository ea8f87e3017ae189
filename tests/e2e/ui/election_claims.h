/* Checks the sentences of `why leader` and `why S3` against the trace, without using the account that they
 * are made from. */
#ifndef TESTS_UI_ELECTION_CLAIMS_H
#define TESTS_UI_ELECTION_CLAIMS_H

#include "sim/cluster/world.h"

/* A change of a role or a fault, with what was true directly after it. */
struct turning_point {
	struct trace_record record;
	struct trace_record receipt; /* the message that its event delivered; else all zero */
	struct world *after;	     /* a copy */
};

/* Starts zeroed, with a new cluster that S1 leads in term 1.  The cluster must not be restored. */
struct election_facts {
	VEC(struct turning_point) points;
	uint64_t applied[MEMBERS_MAX + 1]; /* by S(i) since its start; 0: the trace has no apply */
	struct trace_record receipt;	   /* the latest */
	uint64_t next_record;
};

/* Reads the new records of w's trace.  Call it after each event. */
void election_facts_read(struct election_facts *f, struct world *w);
void election_facts_free(struct election_facts *f);

/* Appends a line to `problems` for each sentence of an answer that is false, and for an election
 * whose time or cause is missing. */
void election_claims_check(const struct election_facts *f, struct world *w, const char *answer,
			   struct buf *problems);

#endif

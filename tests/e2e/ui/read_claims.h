/* Checks the stages of requests without a log entry, reads and lease requests, against the members'
 * waiting requests, Raft's unconfirmed reads and the lessors. */
#ifndef TESTS_UI_READ_CLAIMS_H
#define TESTS_UI_READ_CLAIMS_H

#include "tui/model/strip.h"

/* What the members have shown of the latest try of a call.  Set `call`, and zero the rest. */
struct read_facts {
	uint64_t call;
	/* The try: its member, that member's process, and its place in the member's queue. */
	unsigned member;
	uint64_t life, arrival;

	bool has_asked;		       /* the member has handed Raft a ReadIndex for it */
	unsigned leader;	       /* the first that queued it; 0: none has */
	uint64_t term, round;	       /* of that leader, and the read's number in that term */
	uint64_t index;		       /* that the leader noted, or that the member got */
	unsigned acks;		       /* voters that have confirmed the leader for it */
	bool has_majority;	       /* the leader has counted a quorum */
	bool is_confirmed;	       /* the member has got the read index */
	const struct response *result; /* what the member has to reply, unless that is an error */

	bool is_forwarded, is_answered, is_renewed; /* to the leader; by its lessor */
	int64_t expiries_ms[MEMBERS_MAX + 1]; /* of its lease on S(i), at the previous event */
};

/* Adds what the members show now.  Call it before the request and after every event. */
void read_facts_read(struct read_facts *f, const struct world *w);

/* As strip_overstates and strip_understates, for a read or a lease request. */
const char *read_strip_overstates(const struct strip *s, const struct read_facts *f,
				  const struct world *w);
const char *read_strip_understates(const struct strip *s, const struct read_facts *f,
				   const struct world *w);

#endif

/* What became of the latest round of vote or pre-vote requests. */
#ifndef SHELL_ACCOUNT_VOTE_ROUND_H
#define SHELL_ACCOUNT_VOTE_ROUND_H

#include "sim/cluster/trace/trace.h"

/* Which message between the candidate and a running voter did not arrive. */
enum vote_loss {
	VOTE_REQUEST_CUT_OFF,	  /* the request, on a cut link */
	VOTE_REQUEST_TURNED_AWAY, /* the request, because the voter has removed the candidate */
	VOTE_REQUEST_LOST,	  /* the request, for another reason */
	VOTE_RESPONSE_LOST,
	VOTE_LOSS_COUNT
};

/* All zero before the first request.  In a set of voters, bit i is S(i). */
struct vote_round {
	uint8_t candidate;
	bool is_pre_vote;
	uint16_t denied[VOTE_DENIAL_COUNT];
	uint16_t lost[VOTE_LOSS_COUNT];
};

/* Forgets the round, unless it is already of that candidate and kind. */
void vote_round_begin(struct vote_round *round, uint8_t candidate, bool is_pre_vote);
/* Reads a TRACE_SEND, TRACE_RECV or TRACE_LOST.  Sending a request begins its round.  Messages that
 * do not belong to the round are ignored. */
void vote_round_read(struct vote_round *round, const struct trace_record *r);

#endif

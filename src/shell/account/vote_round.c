#include "shell/account/vote_round.h"

static enum vote_loss loss_of_request(const struct trace_msg *m)
{
	if (m->link_is_cut)
		return VOTE_REQUEST_CUT_OFF;
	return m->sender_is_removed ? VOTE_REQUEST_TURNED_AWAY : VOTE_REQUEST_LOST;
}

static bool is_round(const struct vote_round *round, uint8_t candidate, bool is_pre_vote)
{
	return round->candidate == candidate && round->is_pre_vote == is_pre_vote;
}

void vote_round_begin(struct vote_round *round, uint8_t candidate, bool is_pre_vote)
{
	if (!is_round(round, candidate, is_pre_vote))
		*round = (struct vote_round){.candidate = candidate, .is_pre_vote = is_pre_vote};
}

void vote_round_read(struct vote_round *round, const struct trace_record *r)
{
	const struct trace_msg *m = &r->msg;
	bool is_request = m->type == MSG_VOTE || m->type == MSG_PRE_VOTE;

	if (!is_request && m->type != MSG_VOTE_RESP && m->type != MSG_PRE_VOTE_RESP)
		return;
	bool is_pre_vote = m->type == MSG_PRE_VOTE || m->type == MSG_PRE_VOTE_RESP;
	bool is_at_candidate = is_request != (r->kind == TRACE_RECV);
	uint8_t candidate = is_at_candidate ? r->member : r->peer;
	uint16_t voter = (uint16_t)(1U << (is_at_candidate ? r->peer : r->member));

	if (is_request && r->kind == TRACE_SEND)
		vote_round_begin(round, candidate, is_pre_vote);
	if (!is_round(round, candidate, is_pre_vote))
		return;
	if (r->kind == TRACE_RECV && m->denial)
		round->denied[m->denial] |= voter;
	else if (r->kind == TRACE_LOST && m->absence == PEER_PRESENT)
		round->lost[is_request ? loss_of_request(m) : VOTE_RESPONSE_LOST] |= voter;
}

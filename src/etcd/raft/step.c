/* A message: first the rules of the term, then those of its kind, then those of the role
 * (etcd-io/raft: raft.go, Step; rawnode.go, Step).
 *
 * Raft paper, figure 2, "Rules for Servers": a higher term makes a follower.  Two exceptions keep a
 * member that cannot win from disturbing those that work: votes against a living leader are
 * ignored, and the term of a pre-vote is only a question.
 */
#include "etcd/raft/raft_private.h"

/* `verb` is "cast" or "rejected", and `preposition` is "for" or "from". */
static void log_vote(const struct raft *r, const struct message *m, const char *verb,
		     const char *preposition)
{
	LOG_LINE(&r->logger, LOG_INFO,
		 ID64 " [logterm: " U64 ", index: " U64 ", vote: " ID64 "] %s %s %s " ID64
		      " [logterm: " U64 ", index: " U64 "] at term " U64,
		 r->cfg.id, log_last_term(&r->log), log_last_index(&r->log), r->vote, verb,
		 message_type_name(m->type), preposition, m->from, m->log_term, m->index, r->term);
}

/* Does a living leader speak against this vote?  (Raft dissertation, section 4.2.3) */
static bool in_lease(const struct raft *r, const struct message *m)
{
	if ((m->type != MSG_VOTE && m->type != MSG_PRE_VOTE) || m->transfer)
		return false;
	return r->cfg.check_quorum && r->lead && r->election_elapsed < r->cfg.election_tick;
}

static void log_vote_ignored(const struct raft *r, const struct message *m)
{
	LOG_LINE(&r->logger, LOG_INFO,
		 ID64 " [logterm: " U64 ", index: " U64 ", vote: " ID64 "] ignored %s from " ID64
		      " [logterm: " U64 ", index: " U64 "] at term " U64
		      ": lease is not expired (remaining ticks: %" PRIu32 ")",
		 r->cfg.id, log_last_term(&r->log), log_last_index(&r->log), r->vote,
		 message_type_name(m->type), m->from, m->log_term, m->index, r->term,
		 r->cfg.election_tick - r->election_elapsed);
}

static void meet_higher_term(struct raft *r, const struct message *m)
{
	bool from_leader = m->type == MSG_APP || m->type == MSG_HEARTBEAT || m->type == MSG_SNAP;

	/* A pre-vote's term is one that nobody has yet; a refusal tells a real one. */
	if (m->type == MSG_PRE_VOTE || (m->type == MSG_PRE_VOTE_RESP && !m->reject))
		return;
	LOG_LINE(&r->logger, LOG_INFO,
		 ID64 " [term: " U64 "] received a %s message with higher term from " ID64
		      " [term: " U64 "]",
		 r->cfg.id, r->term, message_type_name(m->type), m->from, m->term);
	raft_become_follower(r, m->term, from_leader ? m->from : 0);
}

static void meet_lower_term(struct raft *r, const struct message *m)
{
	bool disturbed = r->cfg.check_quorum || r->cfg.pre_vote;

	if (disturbed && (m->type == MSG_HEARTBEAT || m->type == MSG_APP)) {
		/* Our term is higher, but votes of ours may be ignored: this brings the old leader
		 * down. */
		raft_message(r, MSG_APP_RESP, m->from);
	} else if (m->type == MSG_PRE_VOTE) {
		log_vote(r, m, "rejected", "from");
		raft_message(r, MSG_PRE_VOTE_RESP, m->from)->reject = true;
	} else if (m->type == MSG_STORAGE_APPEND_RESP) {
		/* Written, but perhaps overwritten since; a snapshot is not overwritten. */
		if (m->index)
			LOG_LINE(&r->logger, LOG_INFO,
				 ID64 " [term: " U64 "] ignored entry appends from a %s message"
				      " with lower term [term: " U64 "]",
				 r->cfg.id, r->term, message_type_name(m->type), m->term);
		if (m->snapshot)
			raft_storage_appended(r, &(struct append_ack){.snapshot = m->snapshot});
	} else {
		LOG_LINE(&r->logger, LOG_INFO,
			 ID64 " [term: " U64 "] ignored a %s message with lower term from " ID64
			      " [term: " U64 "]",
			 r->cfg.id, r->term, message_type_name(m->type), m->from, m->term);
	}
}

/* A request of a later term always finds the vote free. */
static bool has_vote_for(const struct raft *r, const struct message *m)
{
	return r->vote == m->from || (r->vote == 0 && r->lead == 0) || m->term > r->term;
}

static bool accepts_log(const struct raft *r, const struct message *m)
{
	return log_is_up_to_date(&r->log, m->log_term, m->index) ||
	       bug_on(r->bugs, BUG_VOTE_SHORTER_LOG);
}

enum vote_denial raft_vote_denial(const struct raft *r, const struct message *m)
{
	if (m->term > r->term && in_lease(r, m))
		return VOTE_DENIED_BY_LEASE;
	if (m->term < r->term)
		return VOTE_DENIED_BY_TERM;
	if (!has_vote_for(r, m))
		return VOTE_DENIED_BY_VOTE;
	return accepts_log(r, m) ? VOTE_NOT_DENIED : VOTE_DENIED_BY_LOG;
}

/* RequestVote (Raft paper, figure 2; sections 5.2 and 5.4.1).  Learners vote too: the candidate may
 * know of their promotion before they do. */
static void step_vote(struct raft *r, const struct message *m)
{
	bool pre = m->type == MSG_PRE_VOTE;
	enum message_type answer = pre ? MSG_PRE_VOTE_RESP : MSG_VOTE_RESP;

	if (!has_vote_for(r, m) || !accepts_log(r, m)) {
		log_vote(r, m, "rejected", "from");
		raft_message(r, answer, m->from)->reject = true;
		return;
	}
	log_vote(r, m, "cast", "for");
	raft_message(r, answer, m->from)->term = m->term;
	if (!pre) {
		r->election_elapsed = 0;
		r->vote = m->from;
	}
}

static enum raft_error step_by_role(struct raft *r, const struct message *m)
{
	if (r->state == STATE_LEADER)
		return raft_step_leader(r, m);
	return r->state == STATE_FOLLOWER ? raft_step_follower(r, m) : raft_step_candidate(r, m);
}

static void count_election(struct raft *r, const struct message *m)
{
	if (m->from == r->cfg.id || m->term <= r->election_term)
		return;
	r->election_term = m->term;
	r->elections++;
}

enum raft_error raft_step_any(struct raft *r, const struct message *m)
{
	if (m->type == MSG_VOTE || m->type == MSG_VOTE_RESP)
		count_election(r, m);
	if (m->term > r->term) {
		if (in_lease(r, m)) {
			log_vote_ignored(r, m);
			return RAFT_OK;
		}
		meet_higher_term(r, m);
	} else if (m->term < r->term && m->term != 0) {
		meet_lower_term(r, m);
		return RAFT_OK;
	}
	switch (m->type) {
	case MSG_HUP:
		raft_hup(r, r->cfg.pre_vote ? CAMPAIGN_PRE_ELECTION : CAMPAIGN_ELECTION);
		return RAFT_OK;
	case MSG_STORAGE_APPEND_RESP:
		raft_storage_appended(
		    r, &(struct append_ack){m->term, m->index, m->log_term, m->snapshot});
		return RAFT_OK;
	case MSG_STORAGE_APPLY_RESP:
		if (m->nentries)
			raft_storage_applied(r, m->entries, m->nentries,
					     entries_size(m->entries, m->nentries));
		return RAFT_OK;
	case MSG_VOTE:
	case MSG_PRE_VOTE:
		step_vote(r, m);
		return RAFT_OK;
	default:
		return step_by_role(r, m);
	}
}

#define BIT(type) (1u << (type))

static bool is_local(enum message_type t)
{
	return (BIT(MSG_HUP) | BIT(MSG_BEAT) | BIT(MSG_UNREACHABLE) | BIT(MSG_SNAP_STATUS) |
		BIT(MSG_CHECK_QUORUM) | BIT(MSG_STORAGE_APPEND) | BIT(MSG_STORAGE_APPEND_RESP) |
		BIT(MSG_STORAGE_APPLY) | BIT(MSG_STORAGE_APPLY_RESP)) >>
		   t &
	       1;
}

static bool is_response(enum message_type t)
{
	return (BIT(MSG_APP_RESP) | BIT(MSG_VOTE_RESP) | BIT(MSG_HEARTBEAT_RESP) |
		BIT(MSG_UNREACHABLE) | BIT(MSG_READ_INDEX_RESP) | BIT(MSG_PRE_VOTE_RESP) |
		BIT(MSG_STORAGE_APPEND_RESP) | BIT(MSG_STORAGE_APPLY_RESP)) >>
		   t &
	       1;
}

enum raft_error raft_step(struct raft *r, const struct message *m)
{
	bool thread = m->from == RAFT_APPEND_THREAD || m->from == RAFT_APPLY_THREAD;

	if (!thread && is_local(m->type))
		return RAFT_LOCAL_MESSAGE;
	if (!thread && is_response(m->type) && !tracker_find(&r->trk, m->from))
		return RAFT_PEER_NOT_FOUND;
	return raft_step_any(r, m);
}

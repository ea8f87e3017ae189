/* What the commands did that send no request and leave no effect in the account. */
#include <inttypes.h>

#include "commands/etcdctl/rows.h"
#include "commands/faults/faults.h"
#include "commands/simulator/rows.h"
#include "sim/cluster/sim.h"
#include "sim/endpoints/proxy/proxy.h"
#include "commands/why/story/sentences.h"

static bool is_candidate(const struct member *m)
{
	return m->condition == MEMBER_UP &&
	       (raft_role(m->raft) == STATE_CANDIDATE || raft_role(m->raft) == STATE_PRE_CANDIDATE);
}

/* Says nothing if `members` is empty. */
static void put_voters(struct buf *out, uint16_t members, const char *predicate)
{
	if (!members)
		return;
	put_member_list(out, members);
	buf_printf(out, " %s. ", predicate);
}

static void tell_lost_votes(struct narrator *n)
{
	static const char *const predicates[VOTE_LOSS_COUNT] = {
	    [VOTE_REQUEST_CUT_OFF] = "did not get the vote request: the link is cut",
	    [VOTE_REQUEST_TURNED_AWAY] = "rejected the connection: the candidate was removed",
	    [VOTE_REQUEST_LOST] = "did not get the vote request",
	    [VOTE_RESPONSE_LOST] = "sent a response that did not arrive"};

	for (int loss = 0; loss < VOTE_LOSS_COUNT; loss++)
		put_voters(n->out, n->account->command.votes.lost[loss], predicates[loss]);
}

static void tell_vote_denials(struct narrator *n)
{
	static const char *const predicates[VOTE_DENIAL_COUNT] = {
	    [VOTE_DENIED_BY_LEASE] =
		"ignored the vote request: with check-quorum, a member does so "
		"if it leads or has recently heard from a leader",
	    [VOTE_DENIED_BY_TERM] = "did not vote: the request was for a past term",
	    [VOTE_DENIED_BY_VOTE] =
		"refused: a member votes once per term, and only until it knows "
		"that term's leader",
	    [VOTE_DENIED_BY_LOG] =
		"refused: a member votes only for a log at least as up to date as its own"};

	for (int denial = VOTE_DENIED_BY_LEASE; denial < VOTE_DENIAL_COUNT; denial++)
		put_voters(n->out, n->account->command.votes.denied[denial], predicates[denial]);
}

static void tell_campaign_obstacle(struct narrator *n, const struct trace_record *r)
{
	static const char *const causes[] = {
	    [NO_CAMPAIGN_AS_LEADER] = "it is a leader",
	    [NO_CAMPAIGN_AS_LEARNER] = "it is a learner in its own configuration",
	    [NO_CAMPAIGN_AS_NON_VOTER] = "it is not a voter in its own configuration",
	    [NO_CAMPAIGN_SNAPSHOT_PENDING] = "it must first store the leader's snapshot",
	    [NO_CAMPAIGN_CONF_CHANGE_PENDING] =
		"it must first apply a committed membership change"};

	buf_printf(n->out, "S%u started no election: %s. ", r->member, causes[r->obstacle]);
}

static void tell_timeout(struct narrator *n)
{
	const struct trace_record *no_campaign = account_effect(n->account, EFFECT_NO_CAMPAIGN);
	bool any = false;

	if (no_campaign) {
		tell_campaign_obstacle(n, no_campaign);
		return;
	}
	if (account_effect(n->account, EFFECT_ELECTION))
		return;
	for (unsigned i = 1; i <= n->w->nmembers; i++) {
		const struct member *m = world_member(n->w, i);

		if (!is_candidate(m))
			continue;
		buf_printf(n->out, "S%u is a %scandidate in term %" PRIu64 " and has not won. ", i,
			   raft_role(m->raft) == STATE_PRE_CANDIDATE ? "pre-" : "", server_term(m));
		any = true;
	}
	tell_vote_denials(n);
	tell_lost_votes(n);
	if (!any)
		buf_puts(n->out, "No running member is a candidate. ");
}

static void tell_progress(struct narrator *n)
{
	size_t named = 0;

	for (size_t i = 0; i < n->w->watches.n && named < NAMED_WATCHERS; i++) {
		const struct watch_client *k = &n->w->watches.v[i];

		if (k->gone || k->actor || k->state != WATCH_LIVE || !k->nprogress)
			continue;
		buf_printf(n->out, "w%" PRIu32 " last heard of revision %" PRId64 ". ", k->number,
			   k->seen);
		named++;
	}
	buf_puts(n->out, "A progress notification carries a revision, but no event. ");
}

static void tell_proxy(struct narrator *n)
{
	unsigned address = ADDRESS_P3; /* proxies start in order and are never removed */

	while (address > ADDRESS_P1 && !proxy_at(n->w, address))
		address--;
	buf_printf(n->out,
		   "%s is a proxy, not a member: it has no log and no vote. Add --endpoints=%s to "
		   "send a command through it. ",
		   address_name(address), address_name(address));
}

static void tell_restore(struct narrator *n)
{
	const struct data_dir *made = &n->w->dirs.v[n->w->dirs.n - 1];

	buf_puts(n->out, "The new data directory ");
	why_put_key(n->out, bytes_of(made->name));
	buf_printf(n->out,
		   " is at revision %" PRId64
		   ". To use it, `start` a stopped member with --data-dir: `restart` keeps the "
		   "member's own data. ",
		   made->image->store.current_rev);
}

void tell_without_request(struct narrator *n)
{
	const struct command_row *row = n->account->command.start.row;

	if (n->account->command.error.text.n)
		return;
	if (row == &cmd_timeout)
		tell_timeout(n);
	else if (row == &cmd_progress && n->w->watches.n)
		tell_progress(n);
	else if (row == &cmd_grpc_proxy_start && proxy_at(n->w, ADDRESS_P1))
		tell_proxy(n);
	else if ((row == &cmd_snapshot_restore || row == &etcdutl_snapshot_restore) && n->w->dirs.n)
		tell_restore(n);
	else if (row == &cmd_snapshot_status || row == &etcdutl_snapshot_status ||
		 row == &etcdutl_hashkv)
		buf_puts(n->out, "The command only read the file, and asked no member. ");
	else if (row == &etcdutl_defrag || row == &cmd_defrag)
		buf_puts(n->out,
			 "The database file was rewritten offline, without its free pages. ");
}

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

static void tell_timeout(struct narrator *n)
{
	const struct world *w = n->w;
	unsigned leader = world_leader(w);
	bool any = false, reaches_leader = false;

	if (account_effect(n->account, EFFECT_ELECTION))
		return;
	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);

		if (!is_candidate(m))
			continue;
		buf_printf(n->out, "S%u is a %scandidate in term %" PRIu64 " and has not won. ", i,
			   raft_role(m->raft) == STATE_PRE_CANDIDATE ? "pre-" : "", server_term(m));
		any = true;
		reaches_leader |= leader && !w->cut[i][leader] && !w->cut[leader][i];
	}
	if (!any)
		buf_puts(n->out, "No running member is a candidate. ");
	else if (reaches_leader && w->cfg.check_quorum &&
		 world_member(w, leader)->condition == MEMBER_UP)
		buf_printf(n->out,
			   "S%u is still the leader, and members that hear from a leader ignore "
			   "vote requests. ",
			   leader);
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
		   ". A restore works offline, so it changes no running member. ",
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

/* What became of the log entry of a write: committed, replaced, gone, or still open.
 *
 * An index is committed with one entry only.  So an entry is lost once another one is committed in
 * its place, or once no log and no message holds it.  Terms never decrease along a log, so it is also lost
 * once an entry of a later term is committed before it.
 */
#include <inttypes.h>

#include "base/text.h"
#include "commands/why/why.h"
#include "etcd/raft/conf_set.h"
#include "sim/cluster/client/obstacle.h"

/* Term of what a member's log holds at an index; of one that is down, what its disk holds.  0:
 * nothing. */
static uint64_t term_in_log(const struct member *m, uint64_t index)
{
	uint64_t term = 0;

	if (m->raft)
		return index <= raft_last_index(m->raft) ? raft_entry_term(m->raft, index) : 0;
	return storage_term(&m->storage, index, &term) == STORAGE_OK ? term : 0;
}

/* A restore begins another log, whose indexes and terms say nothing about the call's entry. */
static bool shares_log(const struct world *w, const struct call *c, unsigned member)
{
	return !world_restored_between(w, c->progress.cluster, world_member(w, member)->cluster);
}

static bool has_entry(const struct world *w, const struct call *c, unsigned member)
{
	return shares_log(w, c, member) &&
	       term_in_log(world_member(w, member), c->progress.index) == c->progress.term;
}

/* The member with the highest applied index in the entry's log; NULL if restores have replaced all. */
static const struct member *newest_in_log(const struct world *w, const struct call *c)
{
	const struct member *newest = NULL;

	if (shares_log(w, c, most_applied_member(w)->number))
		return most_applied_member(w);
	for (unsigned m = 1; m <= w->nmembers; m++)
		if (shares_log(w, c, m) &&
		    (!newest || world_member(w, m)->applied > newest->applied))
			newest = world_member(w, m);
	return newest;
}

/* Term of the entry that is committed at the call's index, as far as logs still hold it; 0: none. */
static uint64_t committed_term(const struct world *w, const struct call *c)
{
	uint64_t index = c->progress.index;

	for (unsigned m = 1; m <= w->nmembers; m++) {
		const struct member *k = world_member(w, m);
		uint64_t known = k->raft ? raft_commit(k->raft) : k->applied;
		uint64_t term = index <= known && shares_log(w, c, m) ? term_in_log(k, index) : 0;
		if (term)
			return term;
	}
	return 0;
}

/* Has a member applied the call's index?  Its log may have been compacted since. */
static bool is_passed(const struct world *w, const struct call *c)
{
	for (unsigned m = 1; m <= w->nmembers; m++)
		if (shares_log(w, c, m) && c->progress.index <= world_member(w, m)->applied)
			return true;
	return false;
}

static bool is_in_a_log(const struct world *w, const struct call *c)
{
	for (unsigned m = 1; m <= w->nmembers; m++)
		if (has_entry(w, c, m))
			return true;
	return false;
}

static bool is_on_a_link(const struct world *w, const struct call *c)
{
	for (size_t i = w->net_head; i < w->net.n; i++) {
		const struct message *m = &w->net.v[i].m;
		if (!shares_log(w, c, w->net.v[i].to))
			continue;
		for (size_t k = 0; k < m->nentries; k++)
			if (m->entries[k]->index == c->progress.index &&
			    m->entries[k]->term == c->progress.term)
				return true;
	}
	return false;
}

static bool is_entry_of(const struct entry *e, const struct call *c)
{
	return e->payload && e->payload->call == c->id;
}

static bool has_unsent_proposal(const struct member *m, const struct call *c)
{
	const struct message *msg;

	for (size_t i = 0; (msg = server_unsent_message(m, i)); i++)
		if (msg->type == MSG_PROP && is_entry_of(msg->entries[0], c))
			return true;
	return false;
}

/* Whether m has the write in its log but not on its disk, and can still commit it.  The call's progress
 * already describes entries up to its own term, so only a later attempt counts. */
static bool has_unwritten_entry(const struct world *w, const struct member *m, const struct call *c)
{
	for (uint64_t i = raft_last_index(m->raft); i > raft_stable_index(m->raft); i--) {
		const struct entry *e = server_entry(m, i);

		if (e && is_entry_of(e, c))
			return e->term > c->progress.term &&
			       e->term >= most_applied_member(w)->applied_term;
	}
	return false;
}

/* Whether m holds the write until it has a leader. */
static bool has_unproposed_write(struct member *m, const struct call *c)
{
	const struct waiting *request = server_waiting(m, c->id);

	return request && request->phase == AWAITS_PROPOSE;
}

/* Returns a member in whose memory an attempt of the write waits, as during an fsync or a pause; 0 if there
 * is none.  A removed member cannot pass it on. */
static unsigned member_with_queued_write(const struct world *w, const struct call *c)
{
	for (unsigned i = 1; i <= w->nmembers; i++) {
		struct member *m = w->members[i - 1];

		if (!m->raft || cluster_has_removed(w, m))
			continue;
		if (has_unproposed_write(m, c) || has_unsent_proposal(m, c) ||
		    has_unwritten_entry(w, m, c))
			return i;
	}
	return 0;
}

bool why_entry_is_done(const struct world *w, const struct call *c)
{
	uint64_t term = committed_term(w, c);

	return term ? term == c->progress.term : is_passed(w, c);
}

/* Whether a member that has the entry in its log would keep it through a power failure. */
static bool is_synced(const struct member *m, const struct call *c)
{
	uint64_t term = 0;

	return storage_term(&m->storage, c->progress.index, &term) == STORAGE_OK &&
	       term == c->progress.term;
}

static bool is_on_a_disk(const struct world *w, const struct call *c)
{
	for (unsigned m = 1; m <= w->nmembers; m++)
		if (shares_log(w, c, m) && is_synced(world_member(w, m), c))
			return true;
	return false;
}

/* Names the voters whose log has the entry, on disk or not.  Returns their number. */
static unsigned put_holders(struct buf *out, const struct world *w, const struct call *c,
			    bool on_disk, const char *before)
{
	const struct conf_state *conf = server_conf(newest_in_log(w, c));
	unsigned n = 0;

	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);

		if (conf_is_voter(conf, m->id) && has_entry(w, c, i) &&
		    is_synced(m, c) == on_disk) {
			buf_printf(out, "%sS%u", n ? ", " : before, i);
			n++;
		}
	}
	return n;
}

static void put_open_entry(struct buf *out, const struct world *w, const struct call *c)
{
	buf_printf(out, "Entry %" PRIu64 " ", c->progress.index);
	unsigned stored = put_holders(out, w, c, true, "is stored on ");
	const struct conf_state *conf = server_conf(newest_in_log(w, c));
	unsigned voters = conf->nvoters;

	if (stored)
		buf_printf(out, " (%u of %u %s, quorum %u) and", stored, voters,
			   conf->nlearners ? "voters" : "members", voters / 2 + 1);
	else if (is_on_a_disk(w, c))
		buf_puts(out, "is not on any voter's disk, but");
	else
		buf_puts(out, "is not on any disk yet, but");
	buf_puts(out, " may still be committed.");
	if (put_holders(out, w, c, false, " It awaits an fsync on "))
		buf_putc(out, '.');
}

static bool is_replaced(const struct world *w, const struct call *c)
{
	uint64_t term = committed_term(w, c);

	return term && term != c->progress.term;
}

/* An attempt of a write that has no entry yet.  It may be a retry, which can outlive the entry of an earlier one. */
struct attempt {
	enum { ATTEMPT_NONE, ATTEMPT_SENT, ATTEMPT_QUEUED, ATTEMPT_FORWARDED } state;
	unsigned member; /* to which it is sent, or on which it is queued */
};

static struct attempt pending_attempt(const struct world *w, const struct call *c)
{
	if (forward_is_in_flight(w, c->id))
		return (struct attempt){.state = ATTEMPT_FORWARDED};
	unsigned member = member_with_queued_write(w, c);

	if (member)
		return (struct attempt){.state = ATTEMPT_QUEUED, .member = member};
	if (write_is_on_client_link(w, c->id))
		return (struct attempt){.state = ATTEMPT_SENT, .member = c->at};
	return (struct attempt){.state = ATTEMPT_NONE};
}

bool why_write_is_lost(const struct world *w, const struct call *c)
{
	return is_replaced(w, c) && pending_attempt(w, c).state == ATTEMPT_NONE;
}

/* Returns false, and appends nothing, if the write has no pending attempt. */
static bool put_pending_attempt(struct buf *out, const struct world *w, const struct call *c)
{
	struct attempt attempt = pending_attempt(w, c);

	switch (attempt.state) {
	case ATTEMPT_NONE:
		return false;
	case ATTEMPT_SENT:
		buf_printf(out, "The write is in flight to S%u", attempt.member);
		break;
	case ATTEMPT_QUEUED:
		buf_printf(out, "The write is queued on S%u", attempt.member);
		break;
	case ATTEMPT_FORWARDED:
		buf_puts(out, "The forwarded write is in flight");
		break;
	}
	buf_puts(out, ", and may still be committed.");
	return true;
}

static bool follows_later_term(const struct member *newest, const struct call *c)
{
	return newest && newest->applied < c->progress.index &&
	       newest->applied_term > c->progress.term;
}

static void put_lost_entry(struct buf *out, const struct world *w, const struct call *c)
{
	const struct member *newest = newest_in_log(w, c);

	buf_printf(out, "Entry %" PRIu64 " ", c->progress.index);
	if (is_replaced(w, c)) {
		buf_printf(out,
			   "of term %" PRIu64 " will never be committed: one of term %" PRIu64
			   " was committed at that index.",
			   c->progress.term, committed_term(w, c));
	} else if (follows_later_term(newest, c)) {
		buf_printf(out,
			   "of term %" PRIu64
			   " will never be committed: the committed entry %" PRIu64
			   " before it has term %" PRIu64 ".",
			   c->progress.term, newest->applied, newest->applied_term);
	} else {
		buf_puts(out, "is neither in a log nor in flight; it will never be committed.");
	}
}

void why_put_entry(struct buf *out, const struct world *w, const struct call *c)
{
	bool is_open = !is_replaced(w, c) && !follows_later_term(newest_in_log(w, c), c) &&
		       (is_in_a_log(w, c) || is_on_a_link(w, c));

	if (is_open)
		put_open_entry(out, w, c);
	else if (!put_pending_attempt(out, w, c))
		put_lost_entry(out, w, c);
}

static void put_write_without_entry(struct buf *out, const struct world *w, const struct call *c)
{
	if (put_pending_attempt(out, w, c))
		return;
	buf_printf(out, "The write %s, but the client cannot know that.",
		   c->forward.forward == FORWARD_LOST ? "is lost" : "has not been committed");
}

/* The only voter commits before its fsync, so a crash can still take the entry. */
static bool is_committed(const struct world *w, const struct call *c)
{
	if (why_entry_is_done(w, c))
		return committed_term(w, c) || stage_is_passed(&c->progress, STAGE_COMMIT);
	return stage_is_passed(&c->progress, STAGE_COMMIT) && !is_replaced(w, c) &&
	       is_on_a_disk(w, c);
}

static void put_late_commit(struct buf *out, const struct call *failure)
{
	const struct call_progress *p = &failure->progress;

	buf_printf(out, "The write was applied anyway, as entry %" PRIu64, p->index);
	if (created_revision(p))
		buf_printf(out, " and revision %" PRId64, created_revision(p));
	if (p->applied_ms > failure->end_ms) {
		buf_puts(out, ", ");
		time_put_clock(out, p->applied_ms - failure->end_ms);
		buf_puts(out, " after the client gave up");
	}
	buf_putc(out, '.');
}

static void put_unreported_commit(struct buf *out, const struct call_progress *p)
{
	buf_printf(out, "Entry %" PRIu64 " is committed", p->index);
	if (p->author && p->committer && p->committer != p->author)
		buf_printf(out, " (by S%u, a later leader)", p->committer);
	buf_printf(out, ", so %s, but the client was not told.",
		   has_certain_effect(p) ? "the write takes effect" : "the members apply it");
}

static bool has_certainly_no_effect(const struct call_progress *p)
{
	return stage_is_passed(p, STAGE_APPLY) && !p->has_effect && !p->result_is_uncertain;
}

void why_put_write_outcome(struct buf *out, const struct question *q)
{
	const struct call *c = q->c, *failure = account_failure(q->account, c->id);

	if (!why_is_in_doubt(q))
		return;
	failure = failure ? failure : c;
	if (has_certainly_no_effect(&c->progress)) {
		buf_printf(out, "Entry %" PRIu64 " was applied, but it changed nothing.",
			   c->progress.index);
	} else if (call_is_applied_late(failure) && has_certain_effect(&c->progress)) {
		put_late_commit(out, failure);
	} else if (!c->progress.index) {
		put_write_without_entry(out, q->w, c);
	} else if (is_committed(q->w, c)) {
		put_unreported_commit(out, &c->progress);
	} else if (why_entry_is_done(q->w, c)) {
		buf_printf(out,
			   "Entry %" PRIu64
			   " has been compacted out of the logs, so they no longer "
			   "show whether the write took effect.",
			   c->progress.index);
	} else {
		why_put_entry(out, q->w, c);
	}
	buf_putc(out, ' ');
}

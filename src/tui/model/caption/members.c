/* Captions for what a member does to its log, store and role, and what an endpoint does. */
#include <inttypes.h>

#include "commands/why/story/sentences.h"
#include "etcd/api/request_name.h"
#include "sim/cluster/sim.h"
#include "tui/model/caption/writer.h"
#include "tui/model/entry.h"

enum caption_rank caption_append(struct caption *c)
{
	const struct trace_entries *entries = &c->r->entries;
	const struct request *q = entry_request(entries->entry);
	bool is_new = c->r->leads && entries->first == entries->last;

	buf_printf(c->out, "S%u%s appends ", c->r->member, c->r->leads ? ", the leader," : "");
	if (is_new && q && request_command_name(q->kind)) {
		buf_printf(c->out, "the %s to its log as entry %" PRIu64,
			   request_command_name(q->kind), entries->first);
		c->rule = "It is not on disk yet.";
	} else if (is_new && !q && entries->entry->type == ENTRY_NORMAL) {
		buf_printf(c->out, "the empty entry %" PRIu64 " to its log", entries->first);
		c->rule = "Committing it also commits any entries of earlier terms.";
	} else {
		caption_write_entries(c, entries->first, entries->last);
		buf_puts(c->out, " to its log");
	}
	return c->r->leads ? CAPTION_STOP : CAPTION_DETAIL;
}

enum caption_rank caption_truncate(struct caption *c)
{
	buf_printf(c->out, "S%u discards its ", c->r->member);
	caption_write_entries(c, c->r->entries.first, c->r->entries.last);
	buf_puts(c->out, ", because the leader's log differs there");
	return CAPTION_STOP;
}

enum caption_rank caption_fsync(struct caption *c)
{
	const struct trace_fsync *fsync = &c->r->fsync;

	buf_printf(c->out, "S%u writes ", c->r->member);
	if (fsync->snapshot)
		buf_puts(c->out, "the snapshot");
	else if (fsync->index)
		buf_printf(c->out, "its log up to entry %" PRIu64, fsync->index);
	else
		buf_puts(c->out, fsync->vote ? "its vote" : "its term");
	buf_puts(c->out, " to disk (fsync)");
	return c->r->leads && fsync->index ? CAPTION_STOP : CAPTION_DETAIL;
}

static bool is_receipt(const struct trace_record *r, const struct trace_record *other)
{
	return other->kind == TRACE_RECV && other->member == r->member;
}

/* A leader may count its own copy before the fsync, so the sentence names no disk. */
enum caption_rank caption_commit(struct caption *c)
{
	if (!c->r->leads) {
		buf_printf(c->out, "S%u learns that entry %" PRIu64 " is committed", c->r->member,
			   c->r->commit.index);
		return CAPTION_DETAIL;
	}
	buf_printf(c->out, "S%u commits entry %" PRIu64, c->r->member, c->r->commit.index);
	buf_puts(c->out, c->r->commit.voters ? ", which it now knows to be on " : "");
	put_member_list(c->out, c->r->commit.voters);
	c->rule = "Raft requires a majority, and does not wait for the others.";
	return CAPTION_STOP;
}

static bool is_compaction(const struct trace_record *r, const struct trace_record *other)
{
	return other->kind == TRACE_COMPACTION && other->member == r->member;
}

/* True for the entry's request at the member that applies it, and for a catch-up that ends with it. */
static bool awaits_apply(const struct trace_record *r, const struct trace_record *other)
{
	if (other->kind == TRACE_SEND)
		return other->peer == r->member && other->msg.repairs &&
		       other->msg.last == r->apply.index;
	return other->kind == TRACE_REQUEST && other->member == r->member &&
	       r->apply.entry->payload && other->request.call == r->apply.entry->payload->call;
}

/* q is NULL for an entry without a request. */
static void write_effect(struct caption *c, const struct request *q)
{
	const struct trace_apply *apply = &c->r->apply;
	bool has_revision = apply->revision_after > apply->revision_before;

	if (apply->entry->type != ENTRY_NORMAL) {
		buf_puts(c->out, "is a request to change the membership");
	} else if (q && apply->changed_leases && q->kind == REQ_LEASE_GRANT) {
		buf_printf(c->out, "creates lease %" PRIx64, (uint64_t)q->grant.id);
	} else if (q && apply->changed_leases && q->kind == REQ_LEASE_REVOKE) {
		buf_printf(c->out, "ends lease %" PRIx64, (uint64_t)q->revoke.id);
		if (has_revision)
			buf_printf(c->out, " and deletes its keys in revision %" PRId64,
				   apply->revision_after);
	} else if (has_revision) {
		buf_printf(c->out, "creates revision %" PRId64 " of its store",
			   apply->revision_after);
	} else if (q && caption_group(c, is_compaction).first) {
		buf_printf(c->out, "compacts the history before revision %" PRId64,
			   q->compaction.revision);
	} else {
		buf_printf(c->out, "changes no key: its store is at revision %" PRId64,
			   apply->revision_after);
	}
}

enum caption_rank caption_apply(struct caption *c)
{
	const struct trace_apply *apply = &c->r->apply;
	const struct request *q = entry_request(apply->entry);

	if (!apply->entry) {
		buf_printf(c->out,
			   "S%u replaces its store with the snapshot, which ends at entry %" PRIu64,
			   c->r->member, apply->index);
		return CAPTION_STOP;
	}
	buf_printf(c->out, "S%u applies entry %" PRIu64 ", which ", c->r->member, apply->index);
	write_effect(c, q);
	bool is_awaited = c->r->leads ? q != NULL : caption_find_earlier(c, awaits_apply) != NULL;

	return is_awaited ? CAPTION_STOP : CAPTION_DETAIL;
}

/* Without a message, only its own check of the quorum deposes a leader. */
static enum caption_rank write_follower(struct caption *c)
{
	const struct trace_role *role = &c->r->role;
	unsigned leader = 0;

	if (role->state_before == STATE_LEADER && !caption_group(c, is_receipt).first) {
		buf_puts(c->out, " steps down as the leader: it no longer hears from a majority");
		return CAPTION_STOP;
	}
	for (unsigned i = 0; i < IDENTITIES; i++)
		if (member_ids[i] == role->leader_id)
			leader = i + 1;
	if (leader)
		buf_printf(c->out, " hears from S%u, the leader of term %" PRIu64, leader,
			   role->term);
	else
		buf_printf(c->out, " is now a follower in term %" PRIu64, role->term);
	if (role->state_before == STATE_LEADER)
		buf_puts(c->out, ", and no longer leads");
	return role->leader_id || role->state_before != STATE_FOLLOWER ? CAPTION_STOP
								       : CAPTION_DETAIL;
}

/* A member that has received no message has acted on its timer. */
static void write_candidate(struct caption *c)
{
	const struct trace_record *receipt = caption_group(c, is_receipt).first;

	if (!receipt)
		buf_puts(c->out, "'s election timer runs out, so it");
	else if (receipt->msg.type == MSG_PRE_VOTE_RESP)
		buf_puts(c->out, " could win, so it");
	buf_printf(c->out, " starts term %" PRIu64 " and votes for itself", c->r->role.term);
}

enum caption_rank caption_role(struct caption *c)
{
	buf_printf(c->out, "S%u", c->r->member);
	switch (c->r->role.state) {
	case STATE_FOLLOWER:
		return write_follower(c);
	case STATE_PRE_CANDIDATE:
		buf_puts(c->out, "'s election timer runs out");
		c->rule = "A leader's heartbeat would have reset it.";
		break;
	case STATE_CANDIDATE:
		write_candidate(c);
		break;
	case STATE_LEADER:
		buf_printf(c->out,
			   " has a majority of the votes, and is the leader of term %" PRIu64,
			   c->r->role.term);
		break;
	}
	return CAPTION_STOP;
}

static const char *endpoint_predicate(enum endpoint_news news)
{
	switch (news) {
	case ENDPOINT_STARTED:
		return "starts";
	case ENDPOINT_KILLED:
		return "crashes";
	case ENDPOINT_CACHE_HIT:
		return "finds the response in its cache";
	case ENDPOINT_CACHE_MISS:
		return "does not have the response in its cache";
	case ENDPOINT_SHARED_WATCH:
		return "lets a watcher share a watch that it already has";
	case ENDPOINT_RELAYED_EVENTS:
		return "gets events from a member, and copies them to its watchers";
	case ENDPOINT_INSERTED:
		break;
	}
	return "inserts a row into its SQL table";
}

/* Only proxies and other endpoints log at the level that has captions. */
enum caption_rank caption_log_line(struct caption *c)
{
	buf_printf(c->out, "%s %s", caption_place(c), endpoint_predicate(c->r->endpoint_news));
	return CAPTION_STOP;
}

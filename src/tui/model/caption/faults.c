/* Captions for faults and repairs. */
#include "base/text.h"
#include "commands/why/story/sentences.h"
#include "tui/model/caption/writer.h"

static enum caption_rank write_of_member(struct caption *c, const char *predicate)
{
	buf_printf(c->out, "S%u%s", c->r->member, predicate);
	return CAPTION_STOP;
}

/* The record's text names a program, or has the flags or the error that the user will recognise. */
static enum caption_rank write_text(struct caption *c, const char *before, const char *after)
{
	buf_puts(c->out, before);
	text_safe(c->out, bytes_of(c->r->fault.text ? c->r->fault.text : ""), false);
	buf_puts(c->out, after);
	return CAPTION_STOP;
}

static enum caption_rank write_with_detail(struct caption *c, const char *predicate)
{
	write_of_member(c, predicate);
	return write_text(c, " (", ")");
}

static bool is_on_same_side(const struct trace_record *r, const struct trace_record *other)
{
	return other->kind == TRACE_FAULT && other->fault.kind == FAULT_PARTITION &&
	       other->fault.side == r->fault.side &&
	       other->fault.cuts.before == r->fault.cuts.before;
}

/* The smaller side is the subject. */
static enum caption_rank write_partition(struct caption *c)
{
	unsigned side = c->r->fault.side, others = c->r->fault.other_sides;
	bool is_larger = __builtin_popcount(side) > __builtin_popcount(others);
	unsigned subject = is_larger ? others : side;

	if (!others)
		return CAPTION_NONE;
	put_member_list(c->out, subject);
	buf_printf(c->out, " %s cut off from ", __builtin_popcount(subject) == 1 ? "is" : "are");
	put_member_list(c->out, is_larger ? side : others);
	return caption_group(c, is_on_same_side).first == c->r ? CAPTION_STOP : CAPTION_NONE;
}

static void write_link_end(struct buf *out, const char *before, unsigned member)
{
	if (member)
		buf_printf(out, "%s S%u", before, member);
	else
		buf_printf(out, "%s the clients", before);
}

static enum caption_rank write_cut(struct caption *c, bool is_one_way)
{
	write_link_end(c->out, is_one_way ? "The link from" : "The link between", c->r->member);
	write_link_end(c->out, is_one_way ? " to" : " and", c->r->peer);
	buf_puts(c->out, " is cut");
	return CAPTION_STOP;
}

enum caption_rank caption_fault(struct caption *c)
{
	switch (c->r->fault.kind) {
	case FAULT_KILL:
		return write_of_member(c, " crashes");
	case FAULT_POWER_OFF:
		return write_of_member(c, " loses power");
	case FAULT_TERMINATE:
		return write_of_member(c, " shuts down");
	case FAULT_REMOVAL:
		return write_of_member(c, " stops, because it has been removed from the cluster");
	case FAULT_FATAL_ERROR:
		return write_with_detail(c, " exits with an error");
	case FAULT_REFUSED_START:
		return write_with_detail(c, " cannot start");
	case FAULT_START:
		return write_of_member(c, " starts");
	case FAULT_RESTART:
		return write_of_member(c, " starts again");
	case FAULT_JOIN:
		return write_of_member(c, " stops waiting for its peers, and joins the cluster");
	case FAULT_PAUSE:
		return write_of_member(c, " is paused");
	case FAULT_RESUME:
		return write_of_member(c, " resumes");
	case FAULT_DISK:
		return write_with_detail(c, "'s disk changes");
	case FAULT_CLOCK:
		return write_with_detail(c, "'s clock changes its speed");
	case FAULT_RESTORE:
		return write_of_member(c, " begins a new cluster from a backup");
	case FAULT_FORCE_NEW_CLUSTER:
		return write_of_member(c, " begins a new cluster as its only member");
	case FAULT_PARTITION:
		return write_partition(c);
	case FAULT_CUT:
		return write_cut(c, false);
	case FAULT_ONE_WAY_CUT:
		return write_cut(c, true);
	case FAULT_HEAL:
		buf_puts(c->out, "The links are repaired");
		return CAPTION_STOP;
	case FAULT_NET:
		return write_text(c, "The network changes (", ")");
	case FAULT_DROP:
		buf_printf(c->out, "The link from S%u to S%u", c->r->member, c->r->peer);
		return write_text(c, " loses a ", "");
	case FAULT_LOST_REQUEST:
		return write_of_member(c, " does not get the client's request: the link loses it");
	case FAULT_LOST_REPLY:
		return write_of_member(c, "'s response does not reach the client");
	case FAULT_BROKEN_WATCH:
		return write_of_member(c, "'s connection to a watcher breaks");
	case FAULT_CLIENT_KILL:
	case FAULT_PROGRAM_KILL:
		return write_text(c, "", " crashes");
	case FAULT_PROGRAM_TERMINATE:
		return write_text(c, "", " shuts down");
	case FAULT_PROGRAM_RESTART:
		return write_text(c, "", " starts again");
	case FAULT_CLIENT_PAUSE:
	case FAULT_PROGRAM_PAUSE:
		return write_text(c, "", " is paused");
	case FAULT_CLIENT_RESUME:
	case FAULT_PROGRAM_RESUME:
		return write_text(c, "", " resumes");
	case FAULT_PROGRAM_EXIT:
		return write_text(c, "A program exits (", ")");
	case FAULT_KIND_COUNT:
		break;
	}
	return CAPTION_NONE;
}

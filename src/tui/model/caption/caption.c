#include "tui/model/caption/caption.h"

#include "base/minmax.h"
#include "tui/model/caption/writer.h"

enum { SENTENCES_MAX = 3 }; /* of one event */

static enum caption_rank describe(struct caption *c)
{
	switch ((enum trace_kind)c->r->kind) {
	case TRACE_REQUEST:
		return caption_request(c);
	case TRACE_APPEND:
		return caption_append(c);
	case TRACE_WAL_WRITE:
		buf_printf(c->out, "S%u begins to write the new entries to its WAL", c->r->member);
		return CAPTION_DETAIL;
	case TRACE_FSYNC:
		return caption_fsync(c);
	case TRACE_SEND:
		return caption_send(c);
	case TRACE_RECV:
		return caption_receipt(c);
	case TRACE_LOST:
		return caption_loss(c);
	case TRACE_READ_QUORUM:
		return caption_read_quorum(c);
	case TRACE_COMMIT:
		return caption_commit(c);
	case TRACE_APPLY:
		return caption_apply(c);
	case TRACE_REPLY:
		return caption_reply(c);
	case TRACE_EVENT:
		return caption_delivery(c);
	case TRACE_ROLE:
		return caption_role(c);
	case TRACE_LEASE:
		return caption_lease(c);
	case TRACE_TRUNCATE:
		return caption_truncate(c);
	case TRACE_WATCH_REQUEST:
		return caption_watch_request(c);
	case TRACE_WATCH:
		return caption_watch(c);
	case TRACE_FAULT:
		return caption_fault(c);
	case TRACE_LOG:
		return caption_log_line(c);
	case TRACE_TICK:
	case TRACE_HARD_STATE:
	case TRACE_NO_CAMPAIGN:
	case TRACE_COMPACTION: /* its apply tells it */
		break;
	}
	return CAPTION_NONE;
}

/* The trace's finer levels are not shown, so that `trace all` adds no stops. */
static enum caption_rank write_sentence(struct caption *c)
{
	size_t start = c->out->n;

	c->r = trace_get(c->trace, c->number);
	bool is_finer = c->r->level == TRACE_RAFT || c->r->level == TRACE_ALL;
	enum caption_rank rank = is_finer ? CAPTION_NONE : describe(c);

	if (c->out->n > start)
		buf_putc(c->out, '.');
	return rank;
}

enum caption_rank caption_write(struct buf *out, const struct trace *t, uint64_t record)
{
	return write_sentence(&(struct caption){.out = out, .trace = t, .number = record});
}

enum caption_rank caption_highest_rank(const struct trace *t, uint64_t first, uint64_t end)
{
	enum caption_rank highest = CAPTION_NONE;
	scoped(buf) ignored = {0};

	for (uint64_t i = max_u64(first, t->first); i < end && highest < CAPTION_STOP; i++) {
		enum caption_rank rank = caption_write(&ignored, t, i);

		if (rank > highest)
			highest = rank;
		buf_clear(&ignored);
	}
	return highest;
}

enum caption_rank caption_write_event(struct buf *out, const struct trace *t, uint64_t first,
				      uint64_t end)
{
	enum caption_rank rank = caption_highest_rank(t, first, end);
	scoped(buf) sentence = {0};
	const char *rule = NULL;
	unsigned count = 0;

	for (uint64_t i = first; rank != CAPTION_NONE && i < end; i++) {
		struct caption c = {.out = &sentence, .trace = t, .number = i};

		buf_clear(&sentence);
		if (write_sentence(&c) != rank)
			continue;
		if (count < SENTENCES_MAX)
			buf_printf(out, "%s%s", count ? " " : "", buf_str(&sentence));
		rule = c.rule;
		count++;
	}
	if (count == 1 && rule)
		buf_printf(out, " %s", rule);
	if (count > SENTENCES_MAX)
		buf_printf(out, " `show trace` has %u more.", count - SENTENCES_MAX);
	return rank;
}

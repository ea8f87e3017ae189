/* Captions for requests, responses, watches and leases. */
#include <inttypes.h>

#include "base/text.h"
#include "etcd/api/request_name.h"
#include "sim/cluster/world.h"
#include "tui/model/caption/writer.h"

static const char *request_noun(const struct request *q)
{
	const char *name = request_command_name(q->kind);

	return name ? name : "request";
}

enum caption_rank caption_request(struct caption *c)
{
	const struct trace_request *request = &c->r->request;
	const struct request *q = request->req;

	buf_printf(c->out, "%s receives ", caption_place(c));
	if (strcmp(request->client, DEFAULT_CLIENT) == 0)
		buf_puts(c->out, "the client");
	else
		text_safe(c->out, bytes_of(request->client), false);
	if (q->kind == REQ_LEASE_KEEP_ALIVE)
		buf_printf(c->out, "'s keep-alive for lease %" PRIx64, (uint64_t)q->keep_alive.id);
	else
		buf_printf(c->out, "'s %s", request_noun(q));
	if (request->abandoned)
		buf_puts(c->out, ", although the client has given up");
	return CAPTION_STOP;
}

/* Appends the first half of "S1 ..., and responds". */
static void write_lookup(struct caption *c, const struct range_response *found)
{
	if (!found->count)
		buf_puts(c->out, "finds no matching key in its keyIndex, and ");
	else if (found->count == 1 && found->n)
		buf_puts(c->out, "finds the key in its keyIndex, reads it from bbolt, and ");
	else if (found->n)
		buf_puts(c->out, "finds the keys in its keyIndex, reads from bbolt, and ");
}

static void write_response(struct caption *c, const char *request)
{
	const struct response *response = c->r->reply.response;

	if (response && response->error) {
		buf_printf(c->out, "The client's %s ends with an error", request);
		return;
	}
	buf_printf(c->out, "%s ", caption_place(c));
	if (response && response->kind == REQ_RANGE && c->r->member)
		write_lookup(c, &response->range);
	buf_printf(c->out, "responds to the %s", request);
}

enum caption_rank caption_reply(struct caption *c)
{
	const char *request = request_noun(c->r->reply.req);

	switch ((enum call_ending)c->r->reply.ending) {
	case ENDED_BY_RESPONSE:
		write_response(c, request);
		break;
	case ENDED_BY_DEADLINE:
		buf_printf(c->out, "The client has no response to its %s, and times out", request);
		break;
	case ENDED_BY_INTERRUPT:
		buf_printf(c->out, "The client cancels its %s", request);
		break;
	case ENDED_BY_EXIT:
	case ENDED_BY_CUT:
	case ENDED_BY_SILENCE:
		buf_printf(c->out, "The client loses its connection, so its %s fails", request);
		break;
	}
	return CAPTION_STOP;
}

enum caption_rank caption_delivery(struct caption *c)
{
	const struct trace_delivery *delivery = &c->r->delivery;
	const struct row *row = delivery->event->row;

	buf_printf(c->out, "%s sends w%" PRIu32 " the %sevent %s ", caption_place(c),
		   delivery->watcher, delivery->replayed ? "past " : "",
		   row_is_tombstone(row) ? "DELETE" : "PUT");
	text_word(c->out, row_key(row));
	buf_printf(c->out, " of revision %" PRId64, row->main);
	if (delivery->replayed)
		c->rule = "It reads past events from its stored history.";
	return CAPTION_STOP;
}

enum caption_rank caption_watch(struct caption *c)
{
	const struct trace_watch *watch = &c->r->watch;
	uint32_t number = watch->watcher;

	switch (watch->news) {
	case WATCH_CREATED:
		buf_printf(c->out, "%s creates watcher w%" PRIu32, caption_place(c), number);
		break;
	case WATCH_CANCELED:
		buf_printf(c->out, "Watcher w%" PRIu32 " is canceled", number);
		if (watch->revision)
			buf_printf(c->out, ": the history before revision %" PRId64 " is compacted",
				   watch->revision);
		break;
	case WATCH_CUT:
		buf_printf(c->out, "Watcher w%" PRIu32 " is disconnected", number);
		break;
	case WATCH_RESUMED:
		buf_printf(c->out, "Watcher w%" PRIu32 " resumes on %s from revision %" PRId64,
			   number, caption_place(c), watch->revision);
		break;
	case WATCH_MOVED:
		buf_printf(c->out, "Watcher w%" PRIu32 " connects to %s", number, caption_place(c));
		return CAPTION_DETAIL;
	case WATCH_SYNCED:
		buf_printf(c->out, "Watcher w%" PRIu32 " has caught up", number);
		return CAPTION_DETAIL;
	case WATCH_TOLD_PROGRESS:
	case WATCH_STALLED:
	case WATCH_READS:
		return CAPTION_NONE;
	}
	return CAPTION_STOP;
}

enum caption_rank caption_lease(struct caption *c)
{
	const char *place = caption_place(c);
	uint64_t id = (uint64_t)c->r->lease.id;

	switch (c->r->lease.news) {
	case LEASE_RENEWED:
		buf_printf(c->out,
			   "%s restarts the countdown of lease %" PRIx64 ", only in its memory",
			   place, id);
		break;
	case LEASE_EXPIRED:
		buf_printf(c->out, "%s finds that lease %" PRIx64 " has expired", place, id);
		c->rule = "Its keys stay until a revoke has gone through the log, like any write.";
		break;
	case LEASE_PROMOTED:
		buf_printf(c->out, "%s, the new leader, restarts the countdown of every lease",
			   place);
		break;
	case LEASE_GRANTED: /* the apply tells these two */
	case LEASE_REVOKED:
		return CAPTION_NONE;
	}
	return CAPTION_STOP;
}

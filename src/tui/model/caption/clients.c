/* Captions for requests, responses, watches and leases. */
#include <inttypes.h>

#include "base/plural.h"
#include "base/text.h"
#include "commands/why/story/narrative.h"
#include "commands/why/why.h"
#include "etcd/api/request_name.h"
#include "sim/cluster/world.h"
#include "tui/model/caption/writer.h"

static const char *request_noun(const struct request *q)
{
	const char *name = request_command_name(q->kind);

	if (q->kind == REQ_STATUS)
		return "status request";
	return name ? name : "request";
}

static void write_client(struct buf *out, const char *name, const char *if_unnamed)
{
	if (strcmp(name, DEFAULT_CLIENT) == 0)
		buf_puts(out, if_unnamed);
	else
		text_safe(out, bytes_of(name), false);
}

enum caption_rank caption_request(struct caption *c)
{
	const struct trace_request *request = &c->r->request;
	const struct request *q = request->req;

	buf_printf(c->out, "%s receives the ", caption_place(c));
	if (q->kind == REQ_LEASE_KEEP_ALIVE)
		buf_printf(c->out, "keep-alive for lease %" PRIx64, (uint64_t)q->keep_alive.id);
	else
		buf_puts(c->out, request_noun(q));
	buf_puts(c->out, request->via_api_server ? " for " : " from ");
	write_client(c->out, request->client, "the client");
	buf_puts(c->out, request->via_api_server ? " from the API server" : "");
	if (request->abandoned)
		buf_puts(c->out, ", which has already given up");
	return CAPTION_STOP;
}

static void write_lookup(struct caption *c, const struct range_response *found)
{
	if (found->count)
		buf_printf(c->out,
			   " gets the key%s that %s found in its keyIndex and read from bbolt",
			   plural(found->n), caption_place(c));
	else
		buf_printf(c->out, " gets an empty response: %s found no such key",
			   caption_place(c));
}

/* The record is made when the response arrives, which on a slow link is later than the read. */
static void write_response(struct caption *c, const char *request)
{
	const struct trace_reply *reply = &c->r->reply;
	const struct response *response = reply->response;
	bool is_lookup =
	    response && response->kind == REQ_RANGE && c->r->member &&
	    (reply->command || !narrative_asks_only_for_revision(reply->req->range.range));

	if (response && response->error) {
		buf_printf(c->out, " gets an error for its %s: \"", request);
		text_safe(c->out, bytes_of(response_error_text(response)), false);
		buf_putc(c->out, '"');
	} else if (is_lookup && (response->range.n || !response->range.count)) {
		write_lookup(c, &response->range);
	} else {
		buf_printf(c->out, " gets %s's response to its %s", caption_place(c), request);
		if (response && response->kind == REQ_TXN && !response->txn.succeeded)
			buf_puts(c->out, ": a compare failed");
	}
}

enum caption_rank caption_reply(struct caption *c)
{
	const char *request = request_noun(c->r->reply.req);
	bool via_api_server = c->r->reply.via_api_server;

	buf_puts(c->out, via_api_server ? "For " : "");
	write_client(c->out, c->r->reply.client, via_api_server ? "the client" : "The client");
	buf_puts(c->out, via_api_server ? ", the API server" : "");
	switch ((enum call_ending)c->r->reply.ending) {
	case ENDED_BY_RESPONSE:
		write_response(c, request);
		break;
	case ENDED_BY_DEADLINE:
		buf_printf(c->out, " has no response to its %s, and times out", request);
		break;
	case ENDED_BY_INTERRUPT:
		buf_printf(c->out, " cancels its %s", request);
		break;
	case ENDED_BY_EXIT:
	case ENDED_BY_CUT:
	case ENDED_BY_SILENCE:
		buf_printf(c->out, " loses its connection, and gets no response to its %s",
			   request);
		break;
	}
	return CAPTION_STOP;
}

enum caption_rank caption_delivery(struct caption *c)
{
	const struct trace_delivery *delivery = &c->r->delivery;
	const struct row *row = delivery->event->row;

	buf_printf(c->out, "Watcher w%" PRIu32 " gets %s event from %s: %s ", delivery->watcher,
		   delivery->replayed ? "a past" : "an", caption_place(c),
		   row_is_tombstone(row) ? "DELETE" : "PUT");
	why_put_key(c->out, row_key(row));
	buf_printf(c->out, " at revision %" PRId64, row->main);
	if (delivery->replayed)
		c->rule = "Past events are read from the store's history.";
	return CAPTION_STOP;
}

enum caption_rank caption_watch_request(struct caption *c)
{
	buf_printf(c->out, "Watcher w%" PRIu32 " asks for events", c->r->watch.watcher);
	if (c->r->watch.revision > 0)
		buf_printf(c->out, " from revision %" PRId64 " on", c->r->watch.revision);
	return CAPTION_DETAIL;
}

static void write_cancellation(struct caption *c, const struct trace_watch *watch)
{
	buf_printf(c->out, "Watcher w%" PRIu32 " is canceled", watch->watcher);
	if (watch->revision)
		buf_printf(c->out, ": the history before revision %" PRId64 " is compacted",
			   watch->revision);
	else if (watch->reason == ERR_NO_LEADER)
		buf_puts(c->out, ", because its member has no leader");
	else if (watch->reason)
		buf_printf(c->out, " with the error \"%s\"", error_text(watch->reason));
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
		write_cancellation(c, watch);
		break;
	case WATCH_CUT:
		buf_printf(c->out, "Watcher w%" PRIu32 " is disconnected", number);
		break;
	case WATCH_RESUMED:
		buf_printf(c->out, "Watcher w%" PRIu32 " resumes on %s from revision %" PRId64,
			   number, caption_place(c), watch->revision);
		c->rule = watch->is_early ? RESUMES_EARLY : NULL;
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
		c->rule = "Only the leader counts down, so a follower forwards a keep-alive.";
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

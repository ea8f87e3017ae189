#include "modes/connect/client/watch.h"

enum { RETRY_MS = 1000 };

static const struct watch_answer too_large = {.canceled = true,
					      .cancel_reason = "a response was too large"};

void remote_watch_close(struct remote_watch *w)
{
	channel_stream_close(&w->stream);
	w->member = NULL;
	w->npartial = w->buffered = 0;
}

void remote_watch_restart(struct remote_watch *w)
{
	remote_watch_close(w);
	w->retry_ms = 0;
}

static void open_stream(struct remote *r, struct remote_watch *w)
{
	const struct remote_member *member = remote_choose(r, w->members);
	struct channel *channel = remote_channel_of(member);
	const char *token = w->token ? w->token : r->token;
	struct watch_create_request create = {.watch = w->spec, .fragment = w->wants_fragments};

	if (!channel || !token || r->fatal.n || r->now_ms < w->retry_ms)
		return;
	w->stream = remote_send(r, channel, (struct call_metadata){.token = token}, NULL,
				&(struct watch_request){.create = &create});
	w->member = member;
	w->login = r->logins;
	w->heard_ms = r->now_ms;
	w->retry_ms = r->now_ms + RETRY_MS;
}

/* Corrected in 3.4.31 and 3.5.13 (etcd issue 15220, pull request 17557).  Only later releases deny
 * Status. */
bool remote_has_safe_progress(const struct remote_member *m)
{
	if (!m || !m->status)
		return m && m->status_denied;
	unsigned release = remote_release(m);
	return release >= 30513 || (release >= 30431 && release < 30500);
}

void remote_watch_request_progress(struct remote_watch *w)
{
	scoped(buf) message = {0};

	schema_encode(&message, &schema_watch_request, &(struct watch_request){.progress = ""});
	if (w->stream)
		channel_stream_send(w->stream, buf_bytes(&message));
}

/* A frozen, stalled or isolated member keeps the stream open and sends nothing. */
static bool should_move(struct remote *r, const struct remote_watch *w)
{
	const struct remote_member *best = remote_choose(r, w->members);

	return !remote_is_healthy(r, w->member) && best && remote_is_healthy(r, best);
}

static void decode(struct remote *r, struct bytes message, struct watch_answer *answer)
{
	scoped(buf) why = {0};
	bool valid = rpc_decode(&schema_watch_answer, message, answer, r->heap, &why);

	for (size_t i = 0; valid && i < answer->nevents; i++)
		valid = answer->events[i].row && answer->events[i].row->main < INT64_MAX;
	if (!valid || answer->header.revision == INT64_MAX)
		*answer =
		    (struct watch_answer){.canceled = true, .cancel_reason = "invalid response"};
}

static size_t event_bytes(const struct event *e)
{
	return sizeof *e + row_key(e->row).n + row_value(e->row).n +
	       (e->prev ? row_value(e->prev).n : 0);
}

/* A fragment may end inside a revision, and a watch can resume only after a whole one.  So the events
 * of its last revision wait for the next response.  False: no event is left for now. */
static bool join_fragments(struct remote *r, struct remote_watch *w, struct watch_answer *answer)
{
	size_t n = w->npartial + answer->nevents, whole = n, bytes = 0;

	if (!answer->nevents || (!w->npartial && !answer->fragment))
		return !w->npartial || answer->canceled;
	struct event *events = heap_alloc(r->heap, n * sizeof *events);
	for (size_t i = 0; i < n; i++)
		events[i] = i < w->npartial ? w->partial[i] : answer->events[i - w->npartial];
	while (answer->fragment && whole && events[whole - 1].row->main == events[n - 1].row->main)
		bytes += event_bytes(&events[--whole]);
	w->partial = events + whole;
	w->npartial = n - whole;
	answer->events = events;
	answer->nevents = whole;
	if (bytes > CHANNEL_MESSAGE_MAX)
		*answer = too_large;
	return whole || answer->canceled;
}

/* etcd 3.4 reports an expired token as "permission denied". */
static bool retry_after_login(struct remote *r, struct remote_watch *w, const char *reason)
{
	if (!strstr(reason, "etcdserver: ") || w->renewed || w->token ||
	    !remote_renew_token(r, w->login))
		return false;
	w->renewed = true;
	remote_watch_restart(w);
	return true;
}

/* Returns whether the owner should see the response. */
static bool track(struct remote *r, struct remote_watch *w, struct watch_answer *answer)
{
	if (answer->canceled)
		return !retry_after_login(r, w, answer->cancel_reason);
	if (answer->created) {
		bool first = !w->created;
		if (!w->spec.revision)
			w->spec.revision = answer->header.revision + 1;
		w->created = true;
		w->renewed = false;
		return first;
	}
	if (!answer
		 ->nevents) { /* a periodic notification has the watcher's ID, and is always safe */
		if ((answer->id != WATCH_ID_NONE || remote_has_safe_progress(w->member)) &&
		    answer->header.revision >= w->spec.revision)
			w->spec.revision = answer->header.revision + 1;
		return true;
	}
	/* A member that catches up from a snapshot may send earlier events (etcd issue 20221). */
	for (; answer->nevents && answer->events->row->main < w->spec.revision; answer->nevents--)
		answer->events++;
	if (answer->nevents)
		w->spec.revision = answer->events[answer->nevents - 1].row->main + 1;
	return answer->nevents > 0;
}

/* A large response on a slow link is not a stall. */
static void note_partial_response(const struct remote *r, struct remote_watch *w)
{
	size_t buffered = w->stream ? fifo_bytes(&w->stream->in).n : 0;

	if (buffered != w->buffered)
		w->heard_ms = r->now_ms;
	w->buffered = buffered;
}

/* Fragments are the last resort: etcd's time to build one is quadratic in its number of events. */
static bool retry_with_fragments(struct remote_watch *w)
{
	if (w->wants_fragments)
		return false;
	w->wants_fragments = true;
	remote_watch_restart(w);
	return true;
}

bool remote_watch_poll(struct remote *r, struct remote_watch *w, struct watch_answer *answer)
{
	struct bytes message;

	while (w->stream && channel_stream_receive(w->stream, &message)) {
		w->heard_ms = r->now_ms;
		decode(r, message, answer);
		if (join_fragments(r, w, answer) && track(r, w, answer))
			return true;
	}
	note_partial_response(r, w);
	if (w->stream && w->stream->code == RPC_RESOURCE_EXHAUSTED && !retry_with_fragments(w)) {
		*answer = too_large;
		return true;
	}
	if (w->stream && (!w->stream->channel || should_move(r, w)))
		remote_watch_close(w);
	if (!w->stream)
		open_stream(r, w);
	return false;
}

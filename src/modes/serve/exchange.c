/* What all services share (exchange.h). */
#include "modes/serve/exchange.h"

#include <inttypes.h>

#include "base/text.h"
#include "etcd/api/version.h"
#include "modes/serve/activity/narrate.h"

/* A comment in the recording says who stands behind a name. */
static void introduce(struct serving *sv, struct connection *c)
{
	scoped(buf) line = {0};

	c->introduced = true;
	buf_printf(&line, "%s connects to S%u from %s, user agent ", c->name, c->member, c->peer);
	text_quote(&line, bytes_of(c->agent));
	recording_comment(&sv->feed.recording, line.p);
	activity_add(&sv->activity, ACTIVITY_ROUTINE, (struct activity_subject){.client = c->name},
		     "%s", line.p);
}

struct exchange *exchange_new(struct serving *sv, struct stream *s, const struct service *service)
{
	struct exchange *x = xmalloc(sizeof *x);
	struct connection *c = s->connection;

	if (!c->introduced)
		introduce(sv, c);
	*x = (struct exchange){.sv = sv, .stream = s, .service = service, .from.member = c->member};
	memcpy(x->from.name, c->name, sizeof c->name);
	return s->exchange = x;
}

static void forget_watcher(struct exchange *x, struct subscription *w)
{
	if (x->creating == w) {
		x->creating = NULL;
		stream_wake(x->stream);
	}
	x->watch.asked -= w->asked;
	index_remove(&x->sv->watchers, w->number);
	index_remove(&x->watchers, (uint64_t)w->id);
	free(w);
}

void exchange_free(struct exchange *x)
{
	if (x->call)
		index_remove(&x->sv->calls, x->call);
	while (x->watchers.n)
		forget_watcher(x, x->watchers.v[x->watchers.n - 1].thing);
	x->sv->snapshots -= x->file.buf.n > 0;
	stream_release(x->stream);
	vec_free(&x->watchers);
	idmap_free(&x->watch.compacted);
	buf_free(&x->from.user);
	buf_free(&x->brief);
	buf_free(&x->name);
	buf_free(&x->file.buf);
	buf_free(&x->recipe.key);
	buf_free(&x->recipe.value);
	free(x);
}

/* A token comes before a certificate (etcd: v3_server.go, AuthInfoFromCtx). */
void exchange_identify(struct exchange *x)
{
	const struct stream *s = x->stream;
	struct bytes user = buf_bytes(&s->connection->certified);

	buf_clear(&x->from.user);
	x->bad_token =
	    s->head.token[0] && !etcd_has(s->traffic->etcd_version, ETCD_IGNORES_UNUSED_TOKEN);
	if (!exchange_member(x)->auth.enabled)
		return;
	if (s->head.token[0])
		user = tokens_user(&x->sv->tokens, serving_world(x->sv), x->from.member,
				   s->head.token);
	x->bad_token = s->head.token[0] && !user.p;
	buf_put_bytes(&x->from.user, user);
}

bool exchange_decode(struct exchange *x, const struct schema *s, struct bytes message, void *to)
{
	scoped(buf) why = {0};
	bool ok = rpc_decode(s, message, to, x->sv->scratch, &why);

	if (!ok)
		stream_end(x->stream, RPC_INTERNAL, buf_str(&why));
	return ok;
}

/* ---- into the cluster ---- */

static bool checks_token(const struct request *r, unsigned version)
{
	switch (r->kind) {
	case REQ_AUTHENTICATE:
		return false;
	case REQ_LEASE_TIME_TO_LIVE:
		return etcd_has(version, r->time_to_live.keys ? ETCD_AUTH_LEASE_KEYS
							      : ETCD_AUTH_EVERY_REQUEST);
	case REQ_STATUS:
	case REQ_MEMBER_LIST:
	case REQ_MOVE_LEADER:
	case REQ_LEASE_KEEP_ALIVE:
	case REQ_LEASE_LEASES:
		return etcd_has(version, ETCD_AUTH_EVERY_REQUEST);
	default:
		return true;
	}
}

/* Some of etcd's services pass the error on without its code, so clients do not log in again. */
static void reject_token(struct exchange *x, unsigned version)
{
	enum request_kind kind = x->stream->method->kind;
	bool maintains = kind == REQ_HASH_KV || kind == REQ_DEFRAGMENT || kind == REQ_SNAPSHOT;

	if (x->stream->method->service >= RPC_LOCK)
		stream_end(x->stream, RPC_UNKNOWN, INVALID_TOKEN);
	else if ((maintains && !etcd_has(version, ETCD_AUTH_EVERY_REQUEST)) ||
		 (kind == REQ_ALARM_LIST && !etcd_has(version, ETCD_ALARM_ERRORS_KEEP_CODE)))
		stream_end(x->stream, RPC_UNKNOWN, "auth: invalid auth token");
	else
		stream_end(x->stream, RPC_UNAUTHENTICATED, INVALID_TOKEN);
}

/* Ends the stream unless the cluster can take one more.  rescues: it helps to get the data out. */
static bool has_room(struct exchange *x, bool crowded, bool rescues)
{
	if (x->sv->unrecorded)
		stream_end(x->stream, RPC_RESOURCE_EXHAUSTED,
			   "etcdscope: the recording cannot be written");
	else if (x->sv->full && (!rescues || x->sv->rescues == RESCUES_MAX))
		stream_end(x->stream, RPC_RESOURCE_EXHAUSTED, "etcdscope: --max-memory is reached");
	else if (crowded)
		stream_fail(x->stream, ERR_TOO_MANY_REQUESTS);
	if (!stream_is_open(x->stream))
		return false;
	x->stream->connection->requests++;
	x->sv->requests++;
	x->sv->rescues += x->sv->full;
	return true;
}

void exchange_call(struct exchange *x, const struct request *r, exchange_step *then)
{
	struct serving *sv = x->sv;
	bool rescues = r->kind == REQ_SNAPSHOT || r->kind == REQ_AUTHENTICATE;

	if (x->bad_token && checks_token(r, sv->net.traffic.etcd_version))
		reject_token(x, sv->net.traffic.etcd_version);
	if (!has_room(x, sv->calls.n >= WAITING_MAX, rescues))
		return;
	narrate_request(x, r);
	x->then = then;
	x->call = feed_request(&sv->feed, &x->from, r);
	index_add(&sv->calls, x->call, x);
}

struct subscription *exchange_watch(struct exchange *x, const struct watch_create *create,
				    int64_t id)
{
	struct serving *sv = x->sv;

	if (!has_room(x, sv->watchers.n >= WATCHERS_MAX, false))
		return NULL;
	struct subscription *w = xmalloc(sizeof *w);
	*w = (struct subscription){
	    .exchange = x, .id = id, .number = feed_watch(&sv->feed, &x->from, create)};
	index_add(&sv->watchers, w->number, w);
	index_add(&x->watchers, (uint64_t)id, w);
	narrate_watch(w, create);
	if (x->stalled)
		feed_printf(&sv->feed, "stall w%" PRIu32, w->number);
	return x->creating = w;
}

void exchange_unwatch(struct exchange *x, struct subscription *w)
{
	narrate_unwatch(w);
	if (!world_watch(serving_world(x->sv), w->number)->gone)
		feed_printf(&x->sv->feed, "unwatch w%" PRIu32, w->number);
	forget_watcher(x, w);
}

void exchange_pace(struct exchange *x)
{
	bool stalled =
	    fifo_bytes(&x->stream->out).n > (x->stalled ? UNSENT_RESUMES : UNSENT_STALLS);

	if (stalled == x->stalled || !stream_is_open(x->stream))
		return;
	x->stalled = stalled;
	for (size_t i = 0; i < x->watchers.n; i++) {
		const struct subscription *w = x->watchers.v[i].thing;
		feed_printf(&x->sv->feed, "stall%s w%" PRIu32, stalled ? "" : " --off", w->number);
	}
}

/* ---- to the client ---- */

void exchange_send(struct exchange *x, const struct schema *s, const void *message)
{
	struct buf *out = &x->sv->message;

	buf_clear(out);
	schema_encode(out, s, message);
	stream_send(x->stream, buf_bytes(out));
}

void exchange_finish(struct exchange *x, const struct schema *s, const void *message)
{
	exchange_send(x, s, message);
	stream_end(x->stream, RPC_OK, "");
}

void exchange_fail(struct exchange *x, enum error e)
{
	struct rpc_status status = rpc_status_of(e);

	if (e == ERR_LEARNER_RPC &&
	    etcd_has(x->stream->traffic->etcd_version, ETCD_LEARNER_REJECTS_AT_ONCE))
		status.code = RPC_FAILED_PRECONDITION;
	stream_end(x->stream, status.code, status.text);
}

struct response_header exchange_header(const struct exchange *x, int64_t revision)
{
	struct response_header h = server_header(exchange_member(x));

	if (revision)
		h.revision = revision;
	return h;
}

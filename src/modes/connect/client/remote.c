#include "modes/connect/client/remote.h"

#include <stdlib.h>

#include "etcd/lease/lessor.h"

enum { STATUS_LATE_MS = 2000, REFUSALS_MAX = 5 };

/* ---- members ---- */

bool remote_member_exists(const struct remote_member *m)
{
	return m->listed || (m->channel && !m->removed);
}

bool remote_share_id(const struct remote_member *a, const struct remote_member *b)
{
	return a != b && a->heard_ms && b->heard_ms && a->id && a->id == b->id;
}

bool remote_is_responsive(const struct remote *r, const struct remote_member *m)
{
	return m->channel && m->heard_ms && !m->failure &&
	       (!m->poll.request || r->now_ms - m->polled_ms < STATUS_LATE_MS);
}

static bool is_voter_with_leader(const struct remote *r, const struct remote_member *m)
{
	return remote_is_responsive(r, m) && m->has_leader && !m->is_learner && !m->removed;
}

bool remote_is_healthy(const struct remote *r, const struct remote_member *m)
{
	return is_voter_with_leader(r, m) && !m->is_stalled;
}

static int preference(const struct remote *r, const struct remote_member *m)
{
	enum { UNUSABLE, RESPONSIVE, STALLED, LEADER, FOLLOWER };

	if (remote_is_healthy(r, m))
		return m->status && m->status->leader == m->id ? LEADER : FOLLOWER;
	if (is_voter_with_leader(r, m))
		return STALLED;
	return remote_is_responsive(r, m) ? RESPONSIVE : UNUSABLE;
}

struct remote_member *remote_choose(struct remote *r, member_set members)
{
	struct remote_member *best = NULL;

	for (unsigned i = 0; i < r->nmembers; i++)
		if ((!members || members >> i & 1) &&
		    preference(r, &r->members[i]) > (best ? preference(r, best) : 0))
			best = &r->members[i];
	return best;
}

struct channel *remote_channel_of(const struct remote_member *m)
{
	return m && m->channel->identified ? m->channel : NULL;
}

int64_t remote_revision(const struct remote *r)
{
	int64_t revision = 0;

	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (is_voter_with_leader(r, m) && m->revision > revision)
			revision = m->revision;
	return revision;
}

unsigned remote_release(const struct remote_member *m)
{
	enum { PARTS = 3, PART_MAX = 99 };
	const char *at = m->status ? m->status->version : "";
	unsigned release = 0;

	for (int i = 0; i < PARTS; i++) {
		char *end;
		unsigned long part = strtoul(at, &end, 10);
		if (end == at || (i + 1 < PARTS && *end != '.'))
			return 0;
		release = release * (PART_MAX + 1) + (part < PART_MAX ? (unsigned)part : PART_MAX);
		at = end + 1;
	}
	return release;
}

bool remote_txn_may_raise_alarm(const struct remote *r)
{
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++) {
		unsigned release = remote_release(m);
		if ((release && release < 30420) || (release >= 30500 && release < 30507))
			return true;
	}
	return false;
}

/* ---- responses ---- */

enum error remote_error_named(const char *text)
{
	for (enum error e = ERR_NONE + 1; e < ERR_COUNT; e++)
		if (strcmp(text, error_text(e)) == 0)
			return e;
	return ERR_OTHER;
}

/* Frees `text`. */
static struct response *failure(struct remote *r, const struct remote_call *call, struct buf *text)
{
	struct response *response = heap_alloc(r->heap, sizeof *response);

	*response =
	    (struct response){.kind = call->request->kind,
			      .error = remote_error_named(buf_str(text)),
			      .error_text = heap_dup_bytes(r->heap, buf_str(text), text->n)};
	buf_free(text);
	return response;
}

/* The commands rely on this to index a txn's branch and to compute with a TTL. */
static bool fits_request(const struct response *response, const struct request *request)
{
	if (response->kind != request->kind)
		return response->kind == REQ_RANGE; /* kine may return the deleted key this way */
	if (response->kind == REQ_LEASE_KEEP_ALIVE)
		return response->keep_alive.ttl <= LEASE_MAX_TTL;
	if (response->kind != REQ_TXN)
		return true;
	bool succeeded = response->txn.succeeded;
	const struct request *branch = succeeded ? request->txn.success : request->txn.failure;
	size_t n = succeeded ? request->txn.nsuccess : request->txn.nfailure;
	for (size_t i = 0; i < response->txn.n; i++)
		if (i == n || !fits_request(&response->txn.responses[i], &branch[i]))
			return false;
	return true;
}

static struct response *decode(struct remote *r, struct remote_call *call, struct bytes message)
{
	struct response *response = heap_alloc(r->heap, sizeof *response);
	struct buf why = {0};

	memset(response, 0, sizeof *response);
	response->kind = call->request->kind;
	call->message = (struct bytes){heap_dup_bytes(r->heap, message.p, message.n), message.n};
	buf_puts(&why, "invalid response: ");
	if (!schema_decode(schema_response(response->kind), call->message, response, r->heap, &why))
		return failure(r, call, &why);
	if (!fits_request(response, call->request)) {
		buf_puts(&why, "it does not match the request");
		return failure(r, call, &why);
	}
	buf_free(&why);
	call->in_doubt = false;
	return response;
}

/* etcd gives these codes only to requests that had no effect. */
static bool is_rejection(enum rpc_code code)
{
	return code == RPC_INVALID_ARGUMENT || code == RPC_NOT_FOUND ||
	       code == RPC_PERMISSION_DENIED || code == RPC_FAILED_PRECONDITION ||
	       code == RPC_OUT_OF_RANGE || code == RPC_UNAUTHENTICATED || code == RPC_UNIMPLEMENTED;
}

static struct response *stream_failure(struct remote *r, struct remote_call *call)
{
	const struct channel_stream *s = call->stream;
	bool from_etcd = bytes_starts(buf_bytes(&s->status_text), BYTES("etcdserver: "));
	struct buf text = {0};

	if (!from_etcd && s->code != RPC_UNAVAILABLE)
		buf_printf(&text, "rpc error: code = %s desc = ", rpc_code_name(s->code));
	buf_put_bytes(&text, buf_bytes(&s->status_text));
	call->in_doubt = !is_rejection(s->code) && !s->refused;
	return failure(r, call, &text);
}

/* ---- tokens ---- */

const char *remote_call_token(struct remote *r, const struct remote_call *call)
{
	struct word_answer answer;
	scoped(buf) why = {0};
	bool valid = rpc_decode(&schema_word_answer, call->message, &answer, r->heap, &why);

	return valid && answer.word.n ? heap_dup_bytes(r->heap, answer.word.p, answer.word.n) : "";
}

bool remote_renew_token(struct remote *r, unsigned login)
{
	if (r->options->user && login == r->logins)
		r->token = NULL;
	return r->options->user != NULL;
}

/* A login needs a quorum.  So that a lost quorum can be seen, Status and MemberList do not wait for
 * the login where etcd allows that.  NULL: wait for it. */
static const char *token_for(const struct remote *r, const struct remote_call *call)
{
	enum request_kind kind = call->request->kind;

	if (kind == REQ_AUTHENTICATE)
		return "";
	if (call->token || r->token)
		return call->token ? call->token : r->token;
	return (kind == REQ_STATUS || kind == REQ_MEMBER_LIST) && !r->polls_need_token ? "" : NULL;
}

/* A request that was rejected for its token had no effect, so it may be sent with a new one.
 * Without a token, etcd takes the name in the client certificate for the user. */
static bool retry_after_login(struct remote *r, struct remote_call *call, enum error e)
{
	bool stale = call->stream->code == RPC_UNAUTHENTICATED || e == ERR_USER_EMPTY ||
		     e == ERR_AUTH_OLD_REVISION || e == ERR_MAINTENANCE_NO_USER;

	if (stale && call->token == r->token)
		r->rejected_token = r->token;
	if (call->anonymous && (stale || e == ERR_USER_NOT_FOUND || e == ERR_PERMISSION_DENIED)) {
		r->polls_need_token = true;
		return true;
	}
	if (!stale || call->renewed || call->token || !remote_renew_token(r, call->login))
		return false;
	call->renewed = true;
	return true;
}

/* ---- sending ---- */

/* Searches from the end, since HashKV follows Hash and Range follows RangeStream, which have the
 * same kinds.  NULL: none. */
static const struct rpc_method *method_for(enum request_kind kind)
{
	if (kind == REQ_ALARM_DEACTIVATE)
		kind = REQ_ALARM_LIST;
	for (size_t i = rpc_method_count; i-- > 0;)
		if (rpc_methods[i].service < RPC_WATCH && rpc_methods[i].kind == kind)
			return &rpc_methods[i];
	return NULL;
}

/* While the polls wait for the login, each attempt goes to the next member that has been reached. */
static struct channel *channel_for_first_login(const struct remote *r, member_set members)
{
	for (unsigned i = 0; i < r->nmembers; i++) {
		const struct remote_member *m = &r->members[(r->login_attempts + i) % r->nmembers];
		if ((!members || members >> (m - r->members) & 1) && m->poll.request &&
		    !m->poll.stream && (m->channel->dialer.connected || m->channel->spoke_http2))
			return m->channel;
	}
	return NULL;
}

/* Only a poll, and a login that it needs, use a connection whose cluster ID is not yet checked. */
static struct channel *channel_for(struct remote *r, const struct remote_call *call)
{
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (call == &m->poll)
			return m->channel;
	struct channel *channel = remote_channel_of(remote_choose(r, call->members));
	return !channel && call->request == &r->credentials
		   ? channel_for_first_login(r, call->members)
		   : channel;
}

static bool is_unsafe_read(const struct remote *r, const struct request *request)
{
	return request && request->kind == REQ_TXN && r->options->allow == ACCESS_READ &&
	       remote_txn_may_raise_alarm(r);
}

struct channel_stream *remote_send(const struct remote *r, struct channel *channel,
				   struct call_metadata metadata, const struct request *request,
				   const struct watch_request *watch)
{
	const struct rpc_method *method =
	    request ? method_for(request->kind) : rpc_method_at_route(BYTES("watch"), r->version);
	scoped(buf) message = {0};

	if (access_needed_for_call(method, request) > r->options->allow ||
	    is_unsafe_read(r, request))
		return NULL;
	if (request)
		schema_encode(&message, schema_request(request->kind), request);
	else
		schema_encode(&message, &schema_watch_request, watch);
	return channel_call(channel, method, metadata, buf_bytes(&message));
}

/* Returns a refusal, or NULL if the request was sent or must wait. */
static struct response *send_request(struct remote *r, struct remote_call *call)
{
	struct channel *channel = channel_for(r, call);
	const char *token = token_for(r, call);
	struct buf text = {0};

	if (!channel || !token || r->fatal.n)
		return NULL;
	call->generation = channel->generation;
	call->channel = channel;
	call->anonymous = !call->token && !r->token;
	call->stream = remote_send(r, channel, (struct call_metadata){token, call->needs_leader},
				   call->request, NULL);
	if (!call->stream) {
		if (is_unsafe_read(r, call->request))
			access_put_refusal(
			    &text, "before etcd 3.4.20 and 3.5.7, any txn can raise NOSPACE, so it",
			    ACCESS_WRITE);
		else
			access_put_refusal(&text, "this request", access_needed(call->request));
		return failure(r, call, &text);
	}
	call->login = r->logins;
	call->in_doubt = true;
	return NULL;
}

static struct response *receive_response(struct remote *r, struct remote_call *call)
{
	struct bytes message;

	if (!channel_stream_result(call->stream, &message))
		return NULL;
	if (message.p)
		return decode(r, call, message);
	struct response *response = stream_failure(r, call);
	if (call->stream->refused ? ++call->refusals > REFUSALS_MAX
				  : !retry_after_login(r, call, response->error))
		return response;
	call->in_doubt = false;
	channel_stream_close(&call->stream);
	return NULL;
}

struct response *remote_call_poll(struct remote *r, struct remote_call *call)
{
	struct buf text = {0};

	if (!call->request)
		return NULL;
	if (!call->start_ms)
		call->start_ms = r->now_ms;
	struct response *response =
	    call->stream ? receive_response(r, call) : send_request(r, call);
	if (!response && call->timeout_ms && r->now_ms - call->start_ms >= call->timeout_ms) {
		buf_puts(&text, error_text(ERR_DEADLINE));
		response = failure(r, call, &text);
	}
	if (response)
		remote_call_cancel(call);
	return response;
}

void remote_call_cancel(struct remote_call *call)
{
	channel_stream_close(&call->stream);
	call->request = NULL;
}

const struct response *remote_request(struct remote *r, const struct request *request,
				      int64_t timeout_ms, bool (*wait)(void *arg), void *arg)
{
	static const struct response canceled = {.error = ERR_CANCELED};
	struct remote_call call = {.request = request, .timeout_ms = timeout_ms};
	const struct response *response;

	while (!(response = remote_call_poll(r, &call)) && wait(arg))
		;
	remote_call_cancel(&call);
	return response ? response : &canceled;
}

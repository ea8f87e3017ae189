/* Which calls the client makes again when they fail, and when (etcd: clientv3/retry.go,
 * retry_interceptor.go): those that may be repeated without harm, if the member says that it cannot
 * serve them now.
 */
#include "sim/cluster/private.h"
#include "etcd/api/version.h"

enum { MOST_TRIES = 100, PAUSE_MS = 25 };

bool retry_is_safe(const struct request *req)
{
	switch (req->kind) {
	case REQ_RANGE:
	case REQ_LEASE_GRANT:
	case REQ_LEASE_REVOKE:
	case REQ_LEASE_TIME_TO_LIVE:
	case REQ_LEASE_LEASES:
	case REQ_MEMBER_LIST:
	case REQ_ALARM_LIST:
	case REQ_ALARM_DEACTIVATE:
	case REQ_STATUS:
	case REQ_HASH_KV:
	case REQ_USER_LIST:
	case REQ_USER_GET:
	case REQ_ROLE_LIST:
	case REQ_ROLE_GET:
		return true;
	default:
		return false;
	}
}

/* What etcd tells with gRPC's code Unavailable. */
static bool is_passing(enum error e)
{
	switch (e) {
	case ERR_TIMEOUT:
	case ERR_TIMEOUT_LEADER_FAIL:
	case ERR_TIMEOUT_CONN_LOST:
	case ERR_NO_LEADER:
	case ERR_LEADER_CHANGED:
	case ERR_LEARNER_RPC:
	case ERR_STOPPED:
		return true;
	default:
		return false;
	}
}

/* 3.4 tells the timeout of an alarm request with the code Unknown (v3rpc/maintenance.go, Alarm). */
static bool loses_its_code(const struct world *w, const struct request *req, enum error e)
{
	return !etcd_has(w->cfg.etcd_version, ETCD_ALARM_ERRORS_KEEP_CODE) &&
	       e != ERR_LEARNER_RPC &&
	       (req->kind == REQ_ALARM_LIST || req->kind == REQ_ALARM_DEACTIVATE);
}

/* A learner rejects a request before it has any effect.  A keep-alive is a stream, which has its own rules. */
static bool tries_another_than_learner(const struct world *w, const struct call *c, enum error e)
{
	return e == ERR_LEARNER_RPC && c->nasked > 1 && c->req->kind != REQ_LEASE_KEEP_ALIVE &&
	       !w->cfg.simple_joins && etcd_has(w->cfg.etcd_version, ETCD_CLIENT_RETRIES_LEARNER);
}

int64_t retry_pause_ms(const struct world *w, struct call *c, enum error e)
{
	bool is_safe = retry_is_safe(c->req) || tries_another_than_learner(w, c, e);

	if (!is_passing(e) || loses_its_code(w, c->req, e) || c->outside || !is_safe ||
	    c->tries + 1 >= MOST_TRIES)
		return -1;
	if (e == ERR_LEARNER_RPC && c->nasked == 1 &&
	    etcd_has(w->cfg.etcd_version, ETCD_LEARNER_REJECTS_AT_ONCE))
		return -1;
	c->tries++;
	return c->tries % (c->nasked / 2 + 1u) ? 0 : PAUSE_MS;
}

/* A client that has given up repeats nothing. */
static bool retries_like_etcdctl(struct world *w, uint64_t call)
{
	const struct call *c = client_call(w, call);

	return c && c->state == CALL_OPEN && (!c->outside || w->cfg.grpc_retry);
}

/* etcd's client repeats a time-to-live that has timed out, and any request that ends with the code
 * DeadlineExceeded before its own deadline.  That is simplified: the request stays at the member. */
void retry_at_member_limits(struct world *w, struct member *m)
{
	bool keeps_code = etcd_has(w->cfg.etcd_version, ETCD_DEADLINE_KEEPS_CODE);

	for (size_t i = 0; i < m->waiting.n; i++) {
		struct waiting *at = &m->waiting.v[i];

		if (at->limit_ms > w->now_ms || !retries_like_etcdctl(w, at->call))
			continue;
		if (at->phase == AWAITS_LEASE && at->req->kind == REQ_LEASE_TIME_TO_LIVE) {
			at->limit_ms = w->now_ms + server_request_timeout_ms(w->cfg.election_ms);
			at->asked = 0;
		} else if (at->phase == AWAITS_PROPOSE && !at->no_space && keeps_code) {
			at->limit_ms = INT64_MAX;
		}
	}
}

void retry_order_endpoints(struct world *w, uint8_t *order, const uint8_t *listed, unsigned n)
{
	unsigned first = 0;

	if (n > 1 && memcmp(listed, w->endpoint_list, n) != 0) { /* another client */
		memcpy(w->endpoint_list, listed, n);
		w->failed_endpoint = 0;
	}
	for (unsigned i = 0; i < n; i++)
		if (listed[i] == w->failed_endpoint)
			first = i + 1;
	for (unsigned i = 0; i < n; i++)
		order[i] = listed[(first + i) % n];
}

void retry_note_failure(struct world *w, unsigned address, enum error e)
{
	if (is_passing(e) || e == ERR_DEADLINE || e == ERR_UNAVAILABLE_34 ||
	    e == ERR_UNAVAILABLE_35)
		w->failed_endpoint = (uint8_t)address;
}

/* gRPC tries again after a second, and then each time after 1.6 times as long, up to two minutes
 * (grpc: internal/backoff; what it leaves to chance is left out). */
int64_t retry_dial_ms(int64_t alone_ms, int64_t now_ms)
{
	int64_t pause = 1000, at = alone_ms + pause;

	while (at < now_ms) {
		pause = pause * 8 / 5 < 120000 ? pause * 8 / 5 : 120000;
		at += pause;
	}
	return at;
}

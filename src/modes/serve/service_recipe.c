/* The services Lock and Election.  As in etcd, the member runs the client's recipe for it, so the
 * screen and the recording show ordinary requests (etcd: clientv3/concurrency).
 *
 * Each client puts the key NAME/LEASE.  The key with the lowest create revision holds the lock, or
 * leads.  Every other client watches the key just before its own, until none is left there.
 */
#include <inttypes.h>

#include "etcd/api/version.h"
#include "modes/serve/exchange.h"

enum { SESSION_TTL_S = 60 }; /* of the lease for a client that names none */

static enum rpc_service service_of(const struct exchange *x)
{
	return x->stream->method->service;
}

/* ---- requests ---- */

static struct key_range line_of(const struct exchange *x)
{
	char *end = heap_dup(x->sv->scratch, x->name.p, x->name.n);

	end[x->name.n - 1] = '/' + 1;
	return (struct key_range){buf_bytes(&x->name), {end, x->name.n}};
}

/* The first in the line, or (SORT_DESCEND) the last that was created up to a revision. */
static struct request get_one(const struct exchange *x, enum sort_order order, int64_t max_create)
{
	return (struct request){.kind = REQ_RANGE,
				.range = {.range = line_of(x),
					  .limit = 1,
					  .sort_order = order,
					  .sort_target = SORT_CREATE,
					  .max_create = max_create}};
}

static struct request get_own(const struct exchange *x)
{
	return (struct request){.kind = REQ_RANGE, .range.range.key = buf_bytes(&x->recipe.key)};
}

static struct request put_own(const struct exchange *x)
{
	return (struct request){.kind = REQ_PUT,
				.put = {.key = buf_bytes(&x->recipe.key),
					.value = buf_bytes(&x->recipe.value),
					.lease = x->recipe.lease}};
}

static struct request delete_own(const struct exchange *x)
{
	return (struct request){.kind = REQ_DELETE_RANGE,
				.del.range.key = buf_bytes(&x->recipe.key)};
}

static void call(struct exchange *x, struct request r, exchange_step *then)
{
	exchange_call(x, &r, then);
}

/* A transaction on the condition that the own key has the create revision that we know (0: none). */
static void call_if_own(struct exchange *x, struct txn_request t, exchange_step *then)
{
	struct compare same = {.target = COMPARE_CREATE,
			       .range.key = buf_bytes(&x->recipe.key),
			       .number = x->recipe.revision};

	t.compares = &same;
	t.ncompares = 1;
	call(x, (struct request){.kind = REQ_TXN, .txn = t}, then);
}

static void change_own(struct exchange *x, struct request change, exchange_step *then)
{
	call_if_own(x, (struct txn_request){.success = &change, .nsuccess = 1}, then);
}

static void watch_from(struct exchange *x, struct key_range range, int64_t revision)
{
	exchange_watch(x, &(struct watch_create){.range = range, .revision = revision}, 0);
}

/* ---- Lock, Campaign ---- */

static void has_turn(struct exchange *x, const struct response *r)
{
	struct leader_key own = {{x->name.p, x->name.n - 1},
				 buf_bytes(&x->recipe.key),
				 x->recipe.revision,
				 x->recipe.lease};

	x->recipe.in_line = false;
	if (service_of(x) == RPC_LOCK)
		exchange_finish(x, &schema_word_answer, &(struct word_answer){r->header, own.key});
	else
		exchange_finish(x, &schema_campaign_answer,
				&(struct election_answer){.header = r->header, .leader = own});
}

static void got_own(struct exchange *x, const struct response *r)
{
	if (r->range.n)
		has_turn(x, r);
	else
		stream_end(x->stream, RPC_UNKNOWN, "mutex: session is expired");
}

/* From etcd 3.5 on, a lock checks that its key has outlived the wait.  An election never does. */
static void got_predecessor(struct exchange *x, const struct response *r)
{
	bool checks_key = etcd_has(x->stream->traffic->etcd_version, ETCDCTL_LOCK_CHECKS_SESSION);

	if (r->range.n)
		watch_from(x, (struct key_range){.key = row_key(r->range.kvs[0])},
			   r->header.revision);
	else if (service_of(x) == RPC_LOCK && checks_key)
		call(x, get_own(x), got_own);
	else
		has_turn(x, r);
}

static void wait_in_line(struct exchange *x, const struct response *)
{
	call(x, get_one(x, SORT_DESCEND, x->recipe.revision - 1), got_predecessor);
}

static void joined(struct exchange *x, const struct response *r)
{
	const struct row *had = r->txn.succeeded ? NULL : r->txn.responses[0].range.kvs[0];
	bool locks = service_of(x) == RPC_LOCK;

	x->recipe.revision = had ? row_create(had) : r->header.revision;
	x->recipe.in_line = true;
	if (locks && row_create(r->txn.responses[1].range.kvs[0]) == x->recipe.revision)
		has_turn(x, r);
	else if (!locks && had && !bytes_eq(row_value(had), buf_bytes(&x->recipe.value)))
		change_own(x, put_own(x), wait_in_line);
	else
		wait_in_line(x, r);
}

/* A lock asks for the owner at once, which saves the uncontended case a request. */
static void join(struct exchange *x)
{
	size_t n = service_of(x) == RPC_LOCK ? 2 : 1;

	buf_put_bytes(&x->recipe.key, buf_bytes(&x->name));
	buf_printf(&x->recipe.key, "%" PRIx64, x->recipe.lease);
	struct request owner = get_one(x, SORT_ASCEND, 0);
	struct request success[] = {put_own(x), owner}, failure[] = {get_own(x), owner};
	call_if_own(x,
		    (struct txn_request){
			.success = success, .failure = failure, .nsuccess = n, .nfailure = n},
		    joined);
}

static void granted(struct exchange *x, const struct response *r)
{
	x->recipe.lease = r->grant.id;
	join(x);
}

/* A member that has died cannot take its client out of the line: the lease will. */
static void leave_line(struct exchange *x)
{
	struct request r = delete_own(x);

	if (x->recipe.in_line && exchange_member(x)->condition == MEMBER_UP)
		feed_request(&x->sv->feed, &x->from, &r);
}

/* ---- Unlock, Proclaim, Resign ---- */

static void changed(struct exchange *x, const struct response *r)
{
	if (service_of(x) == RPC_PROCLAIM && !r->txn.succeeded)
		stream_end(x->stream, RPC_UNKNOWN, "election: not leader");
	else
		exchange_finish(x, &schema_word_answer, &(struct word_answer){.header = r->header});
}

/* ---- Leader, Observe ---- */

static void send_leader(struct exchange *x, struct response_header header, const struct row *kv)
{
	exchange_send(x, &schema_leader_answer,
		      &(struct election_answer){.header = header, .kv = kv});
}

/* An observer's recipe.revision is that of the leader that it follows; 0: there is none. */
static void follow(struct exchange *x, const struct row *leader, int64_t known)
{
	x->recipe.revision = leader ? row_create(leader) : 0;
	watch_from(x, leader ? (struct key_range){.key = row_key(leader)} : line_of(x), known + 1);
}

static void got_leader(struct exchange *x, const struct response *r)
{
	const struct row *leader = r->range.n ? r->range.kvs[0] : NULL;

	if (leader)
		send_leader(x, r->header, leader);
	if (service_of(x) == RPC_OBSERVE)
		follow(x, leader, r->header.revision);
	else
		stream_end(x->stream, leader ? RPC_OK : RPC_UNKNOWN,
			   leader ? "" : "election: no leader");
}

/* ---- the service ---- */

/* False: the watcher has done its job, and is gone. */
static bool take_event(struct exchange *x, struct subscription *w, const struct row *row)
{
	bool observes = service_of(x) == RPC_OBSERVE, deleted = row_is_tombstone(row);

	if (observes && !deleted)
		send_leader(x, exchange_header(x, row->main), row);
	if (!deleted && x->recipe.revision)
		return true;
	exchange_unwatch(x, w);
	if (!observes)
		wait_in_line(x, NULL);
	else if (deleted)
		call(x, get_one(x, SORT_ASCEND, 0), got_leader);
	else
		follow(x, row, row->main);
	return false;
}

static void recipe_notes(struct exchange *x, struct subscription *w, const struct watch_note *notes,
			 size_t n)
{
	if (notes->kind == NOTE_CANCELED)
		stream_fail(x->stream, notes->reason);
	for (size_t i = 0; i < n && notes->kind == NOTE_EVENT; i++)
		if (!take_event(x, w, notes[i].event.row))
			break;
}

static void recipe_message(struct exchange *x, struct bytes message)
{
	enum rpc_service service = service_of(x);
	bool names_leader = service == RPC_PROCLAIM || service == RPC_RESIGN;
	struct recipe_request r;

	if (!exchange_decode(x, rpc_request_schema(x->stream->method), message, &r))
		return;
	const struct leader_key *own = r.leader ? r.leader : &r.own;
	buf_put_bytes(&x->name, own->name);
	buf_putc(&x->name, '/');
	buf_put_bytes(&x->recipe.key, own->key);
	buf_put_bytes(&x->recipe.value, r.value);
	x->recipe.lease = own->lease;
	x->recipe.revision = own->revision;
	if (names_leader && !r.leader)
		stream_end(x->stream, RPC_UNKNOWN, "\"leader\" field must be provided");
	else if (names_leader)
		change_own(x, service == RPC_PROCLAIM ? put_own(x) : delete_own(x), changed);
	else if (service == RPC_UNLOCK)
		call(x, delete_own(x), changed);
	else if (service == RPC_LEADER || service == RPC_OBSERVE)
		call(x, get_one(x, SORT_ASCEND, 0), got_leader);
	else if (own->lease)
		join(x);
	else
		call(x, (struct request){.kind = REQ_LEASE_GRANT, .grant.ttl = SESSION_TTL_S},
		     granted);
}

const struct service recipe_service = {
    .message = recipe_message, .notes = recipe_notes, .leave = leave_line};

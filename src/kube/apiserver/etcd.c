/* The few requests that an API server makes of etcd (pkg/storage/etcd3: store.go, lease_manager.go).
 * It never sends a plain put or delete:
 *
 *   create   if mod(key) = 0 then put
 *   update   if mod(key) = N then put     else get
 *   delete   if mod(key) = N then delete  else get
 */
#include "kube/apiserver/private.h"

#include "base/sum/hash.h"
#include "kube/machinery/audit.h"
#include "sim/cluster/client/endpoint.h"

enum { WRITE_TIMEOUT_MS = 34000, KEEPALIVE_MS = 33000, REUSE_S = 60, REUSE_KEYS = 1000 };

const char *etcd_writer(const struct process *p, const struct operation *op)
{
	if (!op->x)
		return p->writer;
	return op->request->writer ? op->request->writer
				   : p->plane->processes.v[op->x->client].writer;
}

uint8_t etcd_override(const struct process *p, enum kind kind)
{
	return kind == EVENTS && endpoint_at(p->plane->w, ADDRESS_E1) ? ADDRESS_E1 : 0;
}

static size_t call_index(const struct process *p, uint64_t id)
{
	size_t i = 0;

	while (i < server_of(p)->calls.n && server_of(p)->calls.v[i].id != id)
		i++;
	return i;
}

static bool is_answered(struct process *p, const struct mail *m)
{
	return call_index(p, m->id) == server_of(p)->calls.n;
}

static void give_up(struct process *p, const struct mail *m)
{
	sim_call_cancel(p->plane->w, m->id);
}

/* If nobody has even read the write, the server drops the connection.  The request then lies in etcd's
 * socket, and is done when etcd goes on. */
static void ping(struct process *p, const struct mail *m)
{
	static const struct mail_kind limit = {
	    .what = "a write's time limit ends at", .deliver = give_up, .is_void = is_answered};
	size_t i = call_index(p, m->id);
	const struct call *own = world_call(p->plane->w, m->id);

	if (own->parked || !own->under_way) {
		plane_post(p, WRITE_TIMEOUT_MS - KEEPALIVE_MS,
			   (struct mail){.kind = &limit, .id = m->id});
		return;
	}
	respond_status(p, server_of(p)->calls.v[i].op, 500, "",
		       "rpc error: code = Unavailable desc = keepalive ping failed to receive ACK "
		       "within timeout");
	vec_remove(&server_of(p)->calls, i);
}

/* The request is in the heap. */
static void send_request(struct process *p, const struct operation *op,
			 const struct request *request)
{
	static const struct mail_kind keepalive = {
	    .what = "a ping goes unanswered at", .deliver = ping, .is_void = is_answered};
	struct world *w = p->plane->w;
	uint8_t override = etcd_override(p, op->kind);
	/* Several writers share a lease, so its grant is the API server's own request. */
	const char *client = request->kind == REQ_LEASE_GRANT ? p->writer : etcd_writer(p, op);
	bool is_own = bytes_starts(bytes_of(client), bytes_of(p->program->writer));
	struct call_options o = {.client = client,
				 .via_api_server = !is_own,
				 .endpoints = {override},
				 .nendpoints = override != 0,
				 .timeout_ms = op->x ? op->x->deadline_ms - w->now_ms : INT64_MAX};
	bool pings = request->kind == REQ_TXN && o.timeout_ms > KEEPALIVE_MS;

	if (pings)
		o.timeout_ms = INT64_MAX;
	else if (request->kind != REQ_RANGE && o.timeout_ms > WRITE_TIMEOUT_MS)
		o.timeout_ms = WRITE_TIMEOUT_MS;
	if (o.timeout_ms < 0)
		o.timeout_ms = 0;
	uint64_t id = actor_call(w, actor_numbered(w, p->plane->actor), request, &o);

	if (pings)
		plane_post(p, KEEPALIVE_MS,
			   (struct mail){.kind = &keepalive, .id = id, .routine = true});
	if (request->kind == REQ_TXN)
		audit_call(p->plane, id, world_call(w, id)->client, op->request->reason);
	vec_push(&server_of(p)->calls, (struct etcd_call){id, plane_keep(p, op, sizeof *op)});
}

static void call(struct process *p, const struct operation *op, struct request request)
{
	send_request(p, op, plane_keep(p, &request, sizeof request));
}

void etcd_range(struct process *p, struct operation *op, struct range_request range,
		continuation *next)
{
	op->next = next;
	op->reads_current = false;
	call(p, op, (struct request){.kind = REQ_RANGE, .range = range});
}

void etcd_get(struct process *p, struct operation *op, continuation *next)
{
	op->next = next;
	op->reads_current = true;
	call(p, op,
	     (struct request){.kind = REQ_RANGE,
			      .range = {.range.key = bytes_of(op->key), .limit = 1}});
}

struct key_range etcd_prefix(const struct process *p, const char *prefix)
{
	/* It ends with a slash, and '0' is the byte after that. */
	return (struct key_range){
	    bytes_of(prefix), bytes_of(plane_text(p, "%.*s0", (int)strlen(prefix) - 1, prefix))};
}

/* Returns a get of the key.  etcd's log keeps 100,000 transactions, mostly on the same few keys, so
 * they share this request and its copy of the key. */
static const struct request *shared_get(struct process *p, struct bytes key)
{
	const struct request **slot = &server_of(p)->gets[bytes_hash(key) % SHARED_GETS];
	struct request get = {.kind = REQ_RANGE, .range.range.key = key};

	if (!*slot || !bytes_eq((*slot)->range.range.key, key))
		*slot = plane_keep(p, &get, sizeof get);
	return *slot;
}

static void transact(struct process *p, const struct operation *op, struct request write)
{
	const struct request *get = shared_get(p, bytes_of(op->key));
	struct key_range key = get->range.range;
	/* One object, since the log keeps it long: three would fragment the heap. */
	struct {
		struct request txn, write;
		struct compare unchanged;
	} *kept = heap_alloc(heap_of(p), sizeof *kept);

	if (write.kind == REQ_PUT)
		write.put.key = key.key;
	kept->write = write;
	kept->unchanged = (struct compare){
	    .target = COMPARE_MOD, .range = key, .number = op->current ? op->current->revision : 0};
	kept->txn =
	    (struct request){.kind = REQ_TXN,
			     .txn = {.compares = &kept->unchanged,
				     .ncompares = 1,
				     .success = &kept->write,
				     .nsuccess = 1,
				     .failure = get,
				     .nfailure = op->current || op->request->verb != KUBE_CREATE}};
	send_request(p, op, &kept->txn);
}

void etcd_delete(struct process *p, struct operation *op, continuation *next)
{
	op->next = next;
	transact(p, op,
		 (struct request){.kind = REQ_DELETE_RANGE, .del.range.key = bytes_of(op->key)});
}

static void put(struct process *p, const struct operation *op, int64_t lease)
{
	transact(p, op,
		 (struct request){
		     .kind = REQ_PUT,
		     .put = {.key = bytes_of(op->key), .value = op->value, .lease = lease}});
}

/* ---- keys with a time to live ---- */

static int64_t ttl_s(const struct process *p, const struct operation *op)
{
	return op->kind == MASTER_LEASES ? MASTER_LEASE_S : server_of(p)->flags.event_ttl_s;
}

/* A lease lives so much longer than asked, and serves all keys of that time: 5 %, a minute at most. */
static int64_t reuse_s(int64_t ttl)
{
	return ttl / 20 < REUSE_S ? ttl / 20 : REUSE_S;
}

static void put_with_lease(struct process *p, const struct operation *op)
{
	struct shared_lease *lease = &server_of(p)->leases[op->lease_use];
	int64_t ttl = ttl_s(p, op);

	if (now_ms(p) < lease->until_ms && ++lease->keys <= REUSE_KEYS) {
		put(p, op, lease->id);
	} else if (lease->asked) {
		vec_push(&server_of(p)->need_lease, plane_keep(p, op, sizeof *op));
	} else {
		lease->asked = true;
		call(p, op,
		     (struct request){.kind = REQ_LEASE_GRANT, .grant.ttl = ttl + reuse_s(ttl)});
	}
}

static void granted(struct process *p, const struct operation *op)
{
	struct apiserver *server = server_of(p);
	struct shared_lease *lease = &server->leases[op->lease_use];

	*lease = (struct shared_lease){0};
	if (op->response->error) {
		respond_etcd_error(p, op);
	} else {
		*lease = (struct shared_lease){.id = op->response->grant.id,
					       .until_ms = now_ms(p) + 1000 * reuse_s(ttl_s(p, op)),
					       .keys = 1};
		put(p, op, lease->id);
	}
	for (size_t n = server->need_lease.n; n > 0; n--) {
		const struct operation *waiting = server->need_lease.v[0];
		vec_remove(&server->need_lease, 0);
		put_with_lease(p, waiting);
	}
}

void etcd_put(struct process *p, struct operation *op, continuation *next)
{
	op->next = next;
	op->lease_use = op->kind == MASTER_LEASES		? FOR_MASTER_LEASE
			: tree_get(op->request->body, "action") ? FOR_NEW_EVENTS
								: FOR_CORE_EVENTS;
	if (op->kind == EVENTS || op->kind == MASTER_LEASES)
		put_with_lease(p, op);
	else
		put(p, op, 0);
}

/* ---- answers ---- */

/* False: the value cannot be read, and the client has been told. */
static bool take_current(struct process *p, struct operation *op,
			 const struct range_response *found)
{
	op->current =
	    found->n ? codec_decode(p, op->request->resource, stored_in(found->kvs[0])) : NULL;
	op->confirmed = true;
	if (!found->n || op->current)
		return true;
	codec_respond_unreadable(p, op, row_value(found->kvs[0]), "");
	return false;
}

static bool take_response(struct process *p, struct operation *op)
{
	const struct response *r = op->response;

	if (r->kind == REQ_RANGE)
		return !op->reads_current || take_current(p, op, &r->range);
	if (!r->txn.succeeded)
		return !r->txn.n || take_current(p, op, &r->txn.responses[0].range);
	if (r->txn.responses[0].kind == REQ_PUT)
		op->current = codec_written(p, op, r->header.revision);
	return true;
}

/* The object may fit without its managedFields. */
static void put_unmanaged(struct process *p, struct operation *op)
{
	cJSON *object = tree_copy(codec_written(p, op, 0)->tree, "");

	tree_remove(object, "metadata.managedFields");
	op->value = codec_encode(p, op->request->resource, object);
	op->unmanaged = true;
	cJSON_Delete(object);
	etcd_put(p, op, op->next);
}

static void deliver_response(struct process *p, const struct mail *m)
{
	struct operation op = *(const struct operation *)m->data;

	if (m->id == REQ_LEASE_GRANT)
		granted(p, &op);
	else if (op.response->error == ERR_REQUEST_TOO_LARGE && op.value.n && !op.unmanaged)
		put_unmanaged(p, &op);
	else if (op.response->error && op.failed)
		op.failed(p, &op);
	else if (op.response->error)
		respond_etcd_error(p, &op);
	else if (take_response(p, &op))
		op.next(p, &op);
}

void apiserver_answered(struct process *p, const struct call *c)
{
	static const struct mail_kind mail = {.what = "etcd's reply is read by",
					      .deliver = deliver_response};
	struct apiserver *server = server_of(p);
	size_t i = call_index(p, c->id);

	if (i == server->calls.n)
		return;
	struct operation *op = plane_keep(p, server->calls.v[i].op, sizeof *op);
	op->response = c->response;
	if (c->at && !c->response->error)
		p->plane->cluster = world_member(p->plane->w, c->at)->cluster;
	vec_remove(&server->calls, i);
	plane_post(p, HOP_MS, (struct mail){.kind = &mail, .id = c->req->kind, .data = op});
}

static void wake(struct process *p, const struct mail *m)
{
	struct operation op = *(const struct operation *)m->data;

	op.next(p, &op);
}

void etcd_wait(struct process *p, struct operation *op, int64_t ms, continuation *next)
{
	static const struct mail_kind mail = {.what = "a wait ends at", .deliver = wake};

	op->next = next;
	plane_post(
	    p, ms,
	    (struct mail){.kind = &mail, .data = plane_keep(p, op, sizeof *op), .routine = !op->x});
}

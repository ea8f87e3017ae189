#include "commands/etcdctl/recipe.h"
#include "commands/etcdctl/lease/keep_alive.h"
#include "commands/etcdctl/rows.h"
#include "shell/interpreter/streams.h"
#include "sim/endpoints/proxy/proxy.h"

#include <inttypes.h>
#include <stdio.h>

static const struct job_state_kind recipe_kind = {sizeof(struct recipe)};

struct recipe *recipe(const struct job *j)
{
	return job_state(j, &recipe_kind);
}

static void hold(struct shell *s, struct job *j);

static void call(struct shell *s, struct job *j, const struct request *req,
		 void (*resume)(struct shell *, struct job *))
{
	j->ncalls = 0;
	command_call(s, j, req, resume);
}

/* The session: a job of its own renews the lease every third of its TTL while it is held. */

static bool holds(const struct job *j, int64_t lease)
{
	return j && recipe(j) && recipe(j)->lease == lease && !recipe(j)->keeps_alive;
}

/* The job whose lease k renews; NULL: it has ended. */
static const struct job *holder(const struct shell *s, struct job *k)
{
	const struct job *j = recipe(k)->holder ? shell_job(s, recipe(k)->holder) : s->fg;

	for (size_t i = s->bg.n; !holds(j, recipe(k)->lease); j = s->bg.v[--i])
		if (i == 0 || recipe(k)->holder)
			return NULL;
	recipe(k)->holder = j->turn;
	return j;
}

/* Ends the renewals, and tells the holder if it still runs. */
static void end_session(struct shell *s, struct job *k)
{
	const struct job *running = holder(s, k);

	command_end(k);
	if (!running)
		return;
	struct job *j = shell_edit_job(s, running);

	j->expired = true;
	j->lost_lease = recipe(j)->lease;
	command_close_lease_stream(s, &j->lease_stream);
	if (j->turn)
		sleepers_wake(&s->sleepers, j->turn);
}

static void renew(struct shell *s, struct job *k);

static void renewed(struct shell *s, struct job *k)
{
	const struct response *r = k->results[0];
	bool ok = r->error == ERR_NONE && r->keep_alive.ttl > 0;
	bool gone = r->error == ERR_LEASE_NOT_FOUND || (r->error == ERR_NONE && !ok);

	if (!holder(s, k) || gone || (!ok && s->w->now_ms >= k->deadline_ms)) {
		end_session(s, k);
	} else if (ok) {
		keep_alive_set_deadline(s, k, r->keep_alive.ttl * 1000);
		command_wait(k, keep_alive_next_ms(s, k, r->keep_alive.ttl * 1000), renew);
	} else {
		renew(s, k); /* it waits until the stream is open again */
	}
}

static void send_renewal(struct shell *s, struct job *k, uint32_t stream)
{
	struct request *req = command_request(s, REQ_LEASE_KEEP_ALIVE);

	req->keep_alive.id = recipe(k)->lease;
	k->timeout_ms = k->deadline_ms - s->w->now_ms;
	k->ncalls = 0;
	command_call_on_stream(s, k, req, stream, renewed);
}

static void renew(struct shell *s, struct job *k)
{
	const struct job *j = holder(s, k);

	if (j && s->w->now_ms < k->deadline_ms)
		send_renewal(s, k, j->lease_stream);
	else
		end_session(s, k);
}

static void keep_alive(struct shell *s, struct job *j, int64_t ttl)
{
	struct job *k = job_new_helper(s, j);
	struct recipe *own = job_add_state(k, &recipe_kind);

	*own = (struct recipe){.keeps_alive = true, .lease = recipe(j)->lease};
	k->user = j->user;
	k->deadline_ms = s->w->now_ms;
	keep_alive_set_deadline(s, k, ttl * 1000);
	j->lease_stream = command_open_lease_stream(s, j, own->lease);
	send_renewal(s, k, j->lease_stream);
	shell_add_background(s, k);
}

/* The simulator's own look at the store, which no client has. */
static bool is_taken(const struct shell *s, const struct job *j, struct bytes key)
{
	unsigned address = j->nshown ? j->endpoints[0] : world_default_address(s->w);
	const struct world *w = endpoint_backend(s->w, address);
	struct key_range stored =
	    namespace_range(proxy_namespace(s->w, address), (struct key_range){.key = key});

	return mvcc_get(&world_member(w, world_counters_member(w))->store, stored.key, 0);
}

/* Returns NAME/LEASE in the world's heap.  Simulated lease IDs count from 1, so unlike a real one the
 * ID can be the name of a user's key, such as jobs/1.  Leading zeros then keep the two apart. */
static struct bytes own_key(struct shell *s, const struct job *j)
{
	enum { ID_DIGITS = 16 };
	struct buf text = {0};
	int digits = 1;

	do {
		buf_clear(&text);
		buf_put_bytes(&text, recipe(j)->prefix);
		buf_printf(&text, "%0*" PRIx64, digits, (uint64_t)recipe(j)->lease);
		digits = digits < ID_DIGITS ? ID_DIGITS : digits + 1;
	} while (is_taken(s, j, buf_bytes(&text)));
	struct bytes key = command_keep(s, buf_bytes(&text));

	buf_free(&text);
	return key;
}

static void granted(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (command_failed(s, j, j->results[0], STATUS_ERROR))
		return;
	recipe(j)->lease = r->grant.id;
	recipe(j)->key = own_key(s, j);
	recipe(j)->next(s, j);
	keep_alive(s, j, r->grant.ttl);
}

/* Each contender is a client of its own, named like its command: r1, r2 ... */
static void name_client(struct shell *s, struct job *j)
{
	char name[24];

	if (j->client || (!j->number && !s->w->numbering))
		return;
	snprintf(name, sizeof name, "r%" PRIu64, j->number ? j->number : s->w->next_number);
	j->client = command_keep(s, bytes_of(name)).p;
}

void recipe_open(struct shell *s, struct job *j, struct bytes name, int64_t ttl,
		 void (*opened)(struct shell *, struct job *))
{
	struct request *req = command_request(s, REQ_LEASE_GRANT);
	char *prefix = heap_alloc(s->w->heap, name.n + 1);

	job_add_state(j, &recipe_kind);
	name_client(s, j);
	memcpy(prefix, name.p, name.n);
	prefix[name.n] = '/';
	recipe(j)->prefix = (struct bytes){prefix, name.n + 1};
	j->timeout_ms = INT64_MAX;
	recipe(j)->next = opened;
	req->grant.ttl = ttl;
	call(s, j, req, granted);
}

/* The key. */

static struct request *oldest_request(struct shell *s, const struct job *j)
{
	struct request *req = command_request(s, REQ_RANGE);

	req->range.range = command_prefix(s, recipe(j)->prefix);
	req->range.sort_target = SORT_CREATE;
	req->range.sort_order = SORT_ASCEND;
	req->range.limit = 1;
	return req;
}

void recipe_ask_oldest(struct shell *s, struct job *j, void (*resume)(struct shell *, struct job *))
{
	call(s, j, oldest_request(s, j), resume);
}

static void ask_for_key(struct shell *s, struct job *j,
			void (*resume)(struct shell *, struct job *))
{
	struct request *req = command_request(s, REQ_RANGE);

	req->range.range.key = recipe(j)->key;
	call(s, j, req, resume);
}

/* Won: what the command itself does with its key. */
static void have_it(struct shell *s, struct job *j)
{
	if (!command_failed(s, j, j->results[0], STATUS_ERROR))
		recipe(j)->next(s, j);
}

/* A lock deletes its key before it reports the error; an election leaves it to its lease. */
static void give_up(struct shell *s, struct job *j, enum error e)
{
	recipe(j)->error = e;
	j->cause.kind = e == ERR_COMPACTED ? CAUSE_WAIT_COMPACTED : CAUSE_NONE;
	if (recipe(j)->is_lock)
		recipe_release(s, j);
	else
		command_fail(s, j, STATUS_ERROR, "%s", error_text(e));
}

static void older_key_changed(struct shell *s, struct job *j)
{
	struct watch_note n = sim_take_note(s->w, j->relay);

	if (n.kind == NOTE_EVENT && !row_is_tombstone(n.event.row))
		return;
	command_unwatch(s, j);
	if (n.kind == NOTE_CANCELED)
		give_up(s, j, n.reason);
	else
		hold(s, j);
}

/* waitDeletes: the newest of the keys that are older than ours must go, then again, until there is
 * none.  It waits on when its own session has expired: who gets his turn finds his key gone. */
static void next_older(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (command_failed(s, j, j->results[0], STATUS_ERROR))
		return;
	if (r->range.n == 0) {
		recipe(j)->before = (struct bytes){0};
		ask_for_key(s, j, have_it);
		return;
	}
	recipe(j)->before = row_key(r->range.kvs[0]);
	command_watch(s, j, (struct key_range){.key = recipe(j)->before}, r->header.revision,
		      older_key_changed);
}

static void hold(struct shell *s, struct job *j)
{
	struct request *req = oldest_request(s, j);

	req->range.sort_order = SORT_DESCEND;
	req->range.max_create = recipe(j)->rev - 1;
	call(s, j, req, next_older);
}

static void key_is_there(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (command_failed(s, j, j->results[0], STATUS_ERROR))
		return;
	recipe(j)->rev = r->header.revision;
	if (!r->txn.succeeded)
		recipe(j)->rev = row_create(r->txn.responses[0].range.kvs[0]);
	hold(s, j);
}

void recipe_acquire(struct shell *s, struct job *j, void (*won)(struct shell *, struct job *))
{
	struct request *req = command_request(s, REQ_TXN);
	struct compare *c = heap_alloc(s->w->heap, sizeof *c);
	struct request *put = command_request(s, REQ_PUT), *get = command_request(s, REQ_RANGE);

	*c = (struct compare){.target = COMPARE_CREATE, .range.key = recipe(j)->key};
	put->put.key = get->range.range.key = recipe(j)->key;
	put->put.value = recipe(j)->value;
	put->put.lease = recipe(j)->lease;
	req->txn.compares = c;
	req->txn.success = put;
	req->txn.failure = get;
	req->txn.ncompares = req->txn.nsuccess = req->txn.nfailure = 1;
	j->interrupted = recipe_release;
	recipe(j)->next = won;
	call(s, j, req, key_is_there);
}

static void released(struct shell *s, struct job *j)
{
	command_end(j);
	if (recipe(j)->error)
		command_fail(s, j, STATUS_ERROR, "%s", error_text(recipe(j)->error));
	else if (recipe(j)->before.n && j->results[0]->error) /* it was interrupted while waiting */
		command_fail(s, j, STATUS_ERROR, "%s", error_text(ERR_CANCELED));
	else if (!j->after) /* else the command that ran under the lock has failed first */
		command_failed(s, j, j->results[0], STATUS_ERROR);
}

void recipe_release(struct shell *s, struct job *j)
{
	struct request *req = command_request(s, REQ_DELETE_RANGE);

	command_unwatch(s, j);
	if (recipe(j)->rev == 0)
		return;
	recipe(j)->rev = 0;
	j->interrupted = NULL;
	req->del.range.key = recipe(j)->key;
	call(s, j, req, released);
}

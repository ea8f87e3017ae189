/* A lease that has ended, does not exist, or cannot be granted. */
#include <inttypes.h>

#include "base/plural.h"
#include "base/text.h"
#include "commands/etcdctl/recipe.h"
#include "commands/etcdctl/rows.h"
#include "commands/simulator/interrupt.h"
#include "commands/why/paused.h"
#include "commands/why/unapplied_expiry.h"
#include "commands/why/why.h"
#include "shell/interpreter/job.h"
#include "shell/interpreter/labels.h"
#include "shell/output/lease_time.h"
#include "sim/cluster/client/obstacle.h"

static void put_existing(struct buf *out, const struct lessor *l)
{
	enum { SHOWN = 5 };

	if (l->leases.n == 0) {
		buf_puts(out, " There are no leases. `lease grant` creates one.");
		return;
	}
	buf_puts(out, " Existing leases:");
	for (size_t i = 0; i < l->leases.n && i < SHOWN; i++)
		buf_printf(out, "%s %" PRIx64, i ? "," : "", (uint64_t)l->leases.v[i]->id);
	buf_puts(out, l->leases.n > SHOWN ? " ..." : ".");
}

static void put_last_renewal(struct buf *out, const struct lease_change *renewal)
{
	if (renewal->kind == LEASE_CHANGE_GRANT)
		buf_puts(out, " was never renewed after its grant at ");
	else if (renewal->kind == LEASE_CHANGE_KEEP_ALIVE)
		buf_puts(out, " got its last keep-alive at ");
	else
		buf_printf(out, " was not renewed after S%u became the leader at ",
			   renewal->member);
	time_put_clock(out, renewal->ms);
}

/* A pause is named if it took at least half of the lease's last countdown. */
static bool put_pause(struct buf *out, const struct lease_end *end)
{
	const struct leader_pause *pause = &end->expiry->pause;
	int64_t start_ms = pause->start_ms > end->renewal->ms ? pause->start_ms : end->renewal->ms;

	if (!pause->member || 2 * (pause->end_ms - start_ms) < end->expiry->ms - end->renewal->ms)
		return false;
	buf_printf(out, "The leader, S%u, was paused for ", pause->member);
	time_put_clock(out, pause->end_ms - pause->start_ms);
	buf_puts(out, ": it could renew nothing, but its lease clock ran on. ");
	return true;
}

static void put_skew(struct buf *out, const struct lease_end *end)
{
	if (end->expiry->skewed_ms > end->renewal->ms)
		buf_printf(out,
			   "S%u counted the TTL on its own clock, which was skewed meanwhile. ",
			   end->expiry->member);
}

/* The latest keep-alive of a lease that failed, of that command unless it is 0; NULL: none is known. */
static const struct call *failed_keep_alive(const struct account *a, int64_t lease,
					    uint32_t command)
{
	for (size_t i = 0; i < ACCOUNT_FAILURES && a->failures[i]; i++) {
		const struct call *c = a->failures[i];

		if (c->req->kind == REQ_LEASE_KEEP_ALIVE && c->req->keep_alive.id == lease &&
		    (!command || c->command == command))
			return c;
	}
	return NULL;
}

/* Says that a keep-alive failed during the lease's last countdown.  Returns whether it names what held it. */
static bool put_held_keep_alive(struct buf *out, const struct call *c, const struct lease_end *end)
{
	if (!c || c->end_ms <= end->renewal->ms || c->start_ms > end->expiry->ms)
		return false;
	buf_printf(out, "A later keep-alive, sent to %s, failed. ", address_name(call_address(c)));
	return why_put_obstacle(out, NULL, c->obstacle, PAST);
}

/* Completes a sentence whose subject is a keep-alive (account_denied_keep_alive). */
static void put_denial(struct buf *out, const struct call *c)
{
	buf_printf(out, " was rejected with \"%s\": ", response_error_text(c->response));
	if (c->response->error == ERR_USER_EMPTY) {
		buf_puts(out, "it had no auth token. A simulated client gets one only if it "
			      "starts with --user while authentication is on. ");
		return;
	}
	text_safe(out, c->req->user, false);
	buf_puts(out, " needs write permission on every key of the lease. ");
}

/* The lease's latest denied keep-alive, if none has succeeded since; else NULL. */
static const struct call *standing_denial(const struct account *a, int64_t lease)
{
	const struct call *denied = account_denied_keep_alive(a, lease, 0);
	const struct lease_change *renewal = why_last_keep_alive(a, lease);

	return denied && (!renewal || renewal->event < denied->done_event) ? denied : NULL;
}

/* Says that a keep-alive was denied during the lease's last countdown; false if none was. */
static bool put_denied_keep_alive(struct buf *out, const struct account *a,
				  const struct lease_end *end)
{
	const struct call *c = account_denied_keep_alive(a, end->revoke->lease, 0);

	if (!c || c->done_event < end->renewal->event || c->done_event > end->revoke->event)
		return false;
	buf_puts(out, "A later keep-alive");
	put_denial(out, c);
	return true;
}

/* The job that sends the keep-alives of a `lock` or `elect` outlives its command, so it does not count. */
static bool is_renewing_command(const struct job *j, int64_t lease)
{
	return job_renewed_lease(j) == lease && !(recipe(j) && recipe(j)->keeps_alive);
}

bool why_lease_is_renewed(const struct shell *s, int64_t lease)
{
	for (size_t i = 0; i < s->bg.n; i++) /* also those of a set-up, which have no name */
		if (is_renewing_command(s->bg.v[i], lease))
			return true;
	return s->fg && s->held && is_renewing_command(s->fg, lease);
}

bool why_put_skewed_expiry(struct buf *out, const struct world *w, const struct lease *lease)
{
	const struct member *m = world_member(w, world_counters_member(w));
	int64_t wait_ms = clock_world_ms(&m->clock, lease->expiry_ms) - w->now_ms;

	if (m->clock.rate_ppm)
		buf_printf(out, " on S%u's skewed clock, or %" PRId64 " s of `wait`", m->number,
			   lease_seconds_left(wait_ms));
	return m->clock.rate_ppm != 0;
}

bool why_put_ended_client(struct buf *out, const struct shell *s, const struct ended_client *c)
{
	const struct member *m = most_applied_member(s->w);
	const struct lease *lease = c->lease ? lessor_find(&m->lessor, c->lease) : NULL;
	const struct row *key = c->key.n ? mvcc_get(&m->store, c->key, 0) : NULL;

	if (!lease || account_last_renewer(&s->account, c->lease) != c ||
	    why_lease_is_renewed(s, c->lease) || (c->key.n && (!key || row_lease(key) != c->lease)))
		return false;
	int64_t left_ms = lease_left_ms(lease, server_clock_ms(m, s->w->now_ms));

	buf_printf(out, "Since `%s`, nobody renews lease %" PRIx64, c->command, (uint64_t)c->lease);
	if (m->condition == MEMBER_UP && left_ms != LEASE_NEVER && left_ms > 0) {
		buf_printf(out, ", which has %" PRId64 " s left", lease_seconds_left(left_ms));
		why_put_skewed_expiry(out, s->w, lease);
	}
	if (!c->key.n) {
		buf_printf(out, ". `lease keep-alive %" PRIx64 " &` renews it again. ",
			   (uint64_t)c->lease);
		return true;
	}
	buf_puts(out, ". Its key ");
	why_put_key(out, c->key);
	buf_printf(out, " blocks later contenders until the expiry or `lease revoke %" PRIx64 "`. ",
		   (uint64_t)c->lease);
	return true;
}

bool why_put_expiry_cause(struct buf *out, const struct account *a, const struct lease_end *end)
{
	const struct ended_client *client = account_last_renewer(a, end->revoke->lease);

	if (end->renewal->kind == LEASE_CHANGE_KEEP_ALIVE &&
	    end->renewal->member != end->expiry->member) {
		put_last_renewal(out, end->renewal);
		buf_printf(out, " on S%u, but S%u ran its own countdown. ", end->renewal->member,
			   end->expiry->member);
		return false;
	}
	if (end->expiry->paused_client) {
		put_last_renewal(out, end->renewal);
		buf_printf(out, ", and its client, %s, was paused. ", end->expiry->paused_client);
		put_skew(out, end);
		return false;
	}
	if (client && client->ms < end->ms) {
		buf_printf(out, " was not renewed after `%s`. ", client->command);
		put_skew(out, end);
		return false;
	}
	put_last_renewal(out, end->renewal);
	buf_puts(out, ". ");
	put_skew(out, end);
	if (put_denied_keep_alive(out, a, end) || put_pause(out, end))
		return false;
	return put_held_keep_alive(out, failed_keep_alive(a, end->revoke->lease, 0), end);
}

bool why_put_lease_end(struct buf *out, const struct account *a, int64_t lease, int64_t revision)
{
	struct lease_end end = lease_history_end(&a->leases, lease, revision);

	if (!end.revoke)
		return false;
	buf_printf(out, "Lease %" PRIx64, (uint64_t)lease);
	if (end.revoke->client) {
		buf_puts(out, " was revoked by ");
		text_safe(out, bytes_of(end.revoke->client), false);
	} else {
		buf_puts(out, " expired");
	}
	buf_puts(out, " at ");
	time_put_clock(out, end.ms);
	buf_puts(out, end.renewal ? ": it" : ". ");
	if (end.renewal)
		why_put_expiry_cause(out, a, &end);
	return true;
}

/* A `lock` or `elect` must start again instead, with a new lease. */
static void put_renewal_advice(struct buf *out, const struct shell *s, const struct call *failed)
{
	const struct label *label = label_of(s, failed);
	int64_t lease = failed->req->keep_alive.id;

	if (!label || label->row != &cmd_lease_keep_alive || why_lease_is_renewed(s, lease))
		return;
	if (!unapplied_expiries_find(s, lease, 0).pending.count)
		buf_printf(out, "%s the lease needs a new `lease keep-alive %" PRIx64 " &`. ",
			   sim_leader_has_quorum(s->w) ? "Keeping"
						       : "Once there is a leader, keeping",
			   (uint64_t)lease);
}

static const char *and_its_keys(const struct lease *lease)
{
	if (!lease->keys.n)
		return "";
	return lease->keys.n > 1 ? " and its keys" : " and its key";
}

void why_put_unrenewed_lease(struct buf *out, const struct shell *s, int64_t lease,
			     uint32_t command)
{
	const struct lease *live = lessor_find(&most_applied_member(s->w)->lessor, lease);
	const struct call *c = failed_keep_alive(&s->account, lease, command);
	const struct call *denied = standing_denial(&s->account, lease);
	const struct ended_client *paused = account_last_renewer(&s->account, lease);

	if (denied) {
		buf_printf(out, "The client gave up lease %" PRIx64 " after its keep-alive",
			   (uint64_t)lease);
		put_denial(out, denied);
	} else if (c) {
		buf_printf(out,
			   "The client gave up lease %" PRIx64
			   ", because its keep-alives got no response. ",
			   (uint64_t)lease);
		why_put_obstacle(out, s->w, c->obstacle, PAST);
		why_put_faults(out, &s->account, c->obstacle);
	} else if (paused) {
		buf_printf(
		    out, "The client gave up lease %" PRIx64 ", which was not renewed after `%s`. ",
		    (uint64_t)lease, paused->command);
	}
	if (live)
		buf_printf(out, "The lease%s remain%s until a leader with a quorum revokes it. ",
			   and_its_keys(live), live->keys.n ? "" : "s");
	if (live && c && !denied)
		put_renewal_advice(out, s, c);
}

bool why_put_former_leader(struct buf *out, const struct question *q)
{
	const struct member *newest = most_applied_member(q->w);
	int64_t id = request_lease(q->c->req);

	if (request_is_write(q->c->req))
		return false; /* its result comes from the log, on which all members agree */
	if (newest->cluster != q->m->cluster || q->c->term >= newest->applied_term ||
	    !lessor_find(&newest->lessor, id))
		return false;
	buf_printf(out,
		   "Lease %" PRIx64 " exists, but the response came from the former leader of term "
		   "%" PRIu64 ", which did not have it. ",
		   (uint64_t)id, q->c->term);
	return true;
}

static void put_not_found(struct buf *out, const struct account *a, const struct lessor *lessor,
			  int64_t id)
{
	if (why_put_lease_end(out, a, id, 0))
		buf_puts(out, lease_history_end(&a->leases, id, 0).revoke->revision
				  ? "Its keys were deleted with it."
				  : "It had no keys.");
	else
		buf_printf(out, "No lease has the ID %" PRIx64 " (IDs are hexadecimal).",
			   (uint64_t)id);
	put_existing(out, lessor);
}

static bool sends_keep_alives(const struct job *j, int64_t lease)
{
	return job_renewed_lease(j) == lease && job_sends_keep_alives(j);
}

/* A client sends its next keep-alive as soon as one has failed. */
static const struct call *latest_if_denied(const struct shell *s, const struct job *j)
{
	int64_t lease = job_renewed_lease(j);
	const struct call *denied = account_denied_keep_alive(&s->account, lease, j->command);

	for (size_t i = 0; denied && i < s->bg.n; i++) {
		const struct job *sender = s->bg.v[i];
		const struct call *next = why_open_call(s, sender);

		if (sender->command == j->command && sends_keep_alives(sender, lease))
			return next && next->start_ms == denied->end_ms ? denied : NULL;
	}
	return NULL;
}

bool why_keep_alive_is_denied(struct buf *out, const struct shell *s, const struct job *j)
{
	const struct call *denied = latest_if_denied(s, j);

	if (!denied)
		return false;
	why_put_job_name(out, j);
	buf_printf(out, " cannot renew lease %" PRIx64 ". Its latest keep-alive",
		   (uint64_t)denied->req->keep_alive.id);
	put_denial(out, denied);
	return true;
}

/* OBSTACLE_NONE unless every command that renews the lease is held up. */
static struct obstacle keep_alive_obstacle(const struct shell *s, int64_t lease)
{
	struct obstacle obstacle = {0};

	for (size_t i = 0; i < s->bg.n; i++) {
		if (!sends_keep_alives(s->bg.v[i], lease))
			continue;
		obstacle = why_job_obstacle(s, s->bg.v[i]);
		if (!obstacle.kind)
			break;
	}
	return obstacle;
}

/* Whether a request that the obstacle holds may succeed without any repair. */
static bool only_delays(struct obstacle o)
{
	switch (o.kind) {
	case OBSTACLE_DISK:
	case OBSTACLE_BEHIND:
	case OBSTACLE_LINK_LOSSY:
	case OBSTACLE_LINK_SLOW:
	case OBSTACLE_LINK_RESEND:
		return true;
	default:
		return o.kind == OBSTACLE_NO_QUORUM && o.slow;
	}
}

bool why_keep_alive_is_held(struct buf *out, const struct shell *s, const struct job *j)
{
	int64_t lease = recipe(j) ? job_renewed_lease(j) : 0;

	if (!lease || sim_pending(s->w) || !lessor_find(&most_applied_member(s->w)->lessor, lease))
		return false;
	struct obstacle obstacle = keep_alive_obstacle(s, lease);

	/* A healthy endpoint also has each request for a while. */
	if (!obstacle.kind || obstacle.kind == OBSTACLE_ENDPOINT)
		return false;
	why_put_job_name(out, j);
	buf_printf(out, " %s renew lease %" PRIx64 ". ",
		   only_delays(obstacle) ? "is waiting to" : "cannot", (uint64_t)lease);
	return why_put_obstacle(out, s->w, obstacle, PRESENT);
}

const struct lease_change *why_last_keep_alive(const struct account *a, int64_t lease)
{
	for (const struct lease_change *c = a->leases.newest; c; c = c->previous) {
		if (c->lease == lease && c->kind == LEASE_CHANGE_KEEP_ALIVE)
			return c;
		if (c->lease == lease && c->kind == LEASE_CHANGE_GRANT)
			break;
	}
	return NULL;
}

static void put_renewer(struct buf *out, const struct shell *s, int64_t lease)
{
	struct obstacle obstacle = keep_alive_obstacle(s, lease);
	const struct lease_change *last = why_last_keep_alive(&s->account, lease);
	const struct call *denied = standing_denial(&s->account, lease);

	if (!why_lease_is_renewed(s, lease)) {
		buf_puts(out, "No background command renews it. ");
	} else if (obstacle.kind) {
		buf_puts(out, "Its latest keep-alive has no response yet. ");
		why_put_obstacle(out, s->w, obstacle, PRESENT);
	} else if (denied) {
		buf_puts(out, "Its latest keep-alive");
		put_denial(out, denied);
	} else if (last && last->member != world_leader(s->w)) {
		buf_printf(out,
			   "S%u renewed it last, but the new leader, S%u, runs its own countdown. ",
			   last->member, world_leader(s->w));
	} else if (last) {
		buf_puts(out, "A keep-alive last restarted its TTL at ");
		time_put_clock(out, last->ms);
		buf_puts(out, ". ");
	}
}

/* Returns a running member that counts leases down; 0 if there is none.  A leader that has stepped
 * down does so until its fsync ends. */
static unsigned counting_member(const struct world *w)
{
	for (unsigned i = 1; i <= w->nmembers; i++)
		if (world_member(w, i)->condition == MEMBER_UP &&
		    world_member(w, i)->lessor.primary)
			return i;
	return 0;
}

void why_put_expiry_needs_leader(struct buf *out, const struct world *w)
{
	unsigned leader = world_leader(w);

	if (!counting_member(w) && (!leader || world_member(w, leader)->condition != MEMBER_UP))
		buf_puts(out, "Without a running leader, no lease can expire. ");
}

void why_put_lease_restart(struct buf *out, const struct world *w)
{
	buf_printf(out, "A new leader restarts each lease at its %s, plus one election timeout. ",
		   w->cfg.lease_checkpoint ? "checkpoint or full TTL" : "full TTL");
}

static void put_restart_by_leader(struct buf *out, const struct shell *s, int64_t lease)
{
	const struct lease_change *start =
	    lease_history_countdown_start(&s->account.leases, lease, world_leader(s->w));

	if (!start || start->kind != LEASE_CHANGE_NEW_LEADER)
		return;
	buf_printf(out, "S%u restarted the countdown at ", start->member);
	time_put_clock(out, start->ms);
	buf_puts(out, ". ");
	why_put_lease_restart(out, s->w);
}

static void put_countdown(struct buf *out, const struct shell *s, int64_t id)
{
	const struct member *m = world_member(s->w, world_counters_member(s->w));
	const struct lease *lease = lessor_find(&m->lessor, id);

	if (!world_leader(s->w) && counting_member(s->w)) {
		buf_printf(out, "S%u no longer leads, but has not yet stopped its countdowns. ",
			   counting_member(s->w));
		return;
	}
	if (!world_leader(s->w)) {
		buf_printf(out, "The countdown of lease %" PRIx64 " is stopped. ", (uint64_t)id);
		return;
	}
	if (!lease || lease->expiry_ms == LEASE_NEVER) {
		buf_printf(out,
			   "The leader, S%u, has not yet started the countdown of lease %" PRIx64
			   ". ",
			   m->number, (uint64_t)id);
		return;
	}
	int64_t left_ms = lease_left_ms(lease, server_clock_ms(m, s->w->now_ms));

	buf_printf(out, "Lease %" PRIx64 " has %" PRId64 " s left", (uint64_t)id,
		   lease_seconds_left(left_ms));
	why_put_skewed_expiry(out, s->w, lease);
	buf_printf(out, ". Its TTL is %" PRId64 " s, and it has %zu key%s. ", lease->ttl,
		   lease->keys.n, plural((int64_t)lease->keys.n));
	if (m->condition == MEMBER_PAUSED)
		buf_printf(out, "The leader, S%u, is paused, but its lease clock runs on. ",
			   m->number);
	else if (!why_renewer_is_paused(out, s->w, id))
		put_renewer(out, s, id);
	put_restart_by_leader(out, s, id);
}

void why_put_lease_state(struct buf *out, const struct shell *s, int64_t id)
{
	const struct lessor *lessor = &most_applied_member(s->w)->lessor;
	struct unapplied_expiries found = unapplied_expiries_find(s, id, 0);

	if (!lessor_find(lessor, id)) {
		put_not_found(out, &s->account, lessor, id);
	} else if (found.pending.count) {
		unapplied_expiries_put_pending(out, s, &found.pending);
		buf_puts(out, EXPIRY_IS_A_WRITE);
		unapplied_expiries_put_obstacle(out, s, &found.pending);
	} else {
		put_countdown(out, s, id);
		why_put_expiry_needs_leader(out, s->w);
		unapplied_expiries_put_outlived(out, &found.outlived);
	}
}

/* The member that responded may lag, so the leases are those of the newest one. */
static const struct lessor *newest_lessor(const struct question *q)
{
	const struct member *newest = most_applied_member(q->w);

	return newest->cluster == q->m->cluster ? &newest->lessor : &q->m->lessor;
}

/* The first lease that n requests name and the lessor lacks; 0 if there is none. */
static int64_t first_missing(const struct lessor *l, const struct request *requests, size_t n)
{
	int64_t id = 0;

	for (size_t i = 0; i < n && !id; i++) {
		const struct request *r = &requests[i];

		if (r->kind == REQ_TXN) {
			id = first_missing(l, r->txn.success, r->txn.nsuccess);
			id = id ? id : first_missing(l, r->txn.failure, r->txn.nfailure);
		} else if (!lessor_find(l, request_lease(r))) {
			id = request_lease(r);
		}
	}
	return id;
}

int64_t why_missing_lease(const struct question *q)
{
	int64_t id = first_missing(newest_lessor(q), q->c->req, 1);

	return id ? id : request_lease(q->c->req);
}

static void put_missing_lease(struct buf *out, const struct question *q)
{
	int64_t id = why_missing_lease(q);

	if (why_put_former_leader(out, q))
		return;
	if (lessor_find(newest_lessor(q), id))
		buf_puts(out, "The lease exists, but was missing when the request was served.");
	else
		put_not_found(out, q->account, newest_lessor(q), id);
}

void why_lease(struct buf *out, const struct question *q)
{
	int64_t id = request_lease(q->c->req);

	if (q->error == ERR_LEASE_NOT_FOUND)
		put_missing_lease(out, q);
	else if (q->error == ERR_LEASE_EXISTS)
		buf_printf(out,
			   "Lease %" PRIx64 " already exists. Omit the ID to let etcd choose one.",
			   (uint64_t)id);
	else if (q->error == ERR_LEASE_TTL_TOO_LARGE)
		buf_printf(out,
			   "The maximum TTL is %" PRId64 " seconds, but %" PRId64
			   " was requested. Check the unit.",
			   (int64_t)LEASE_MAX_TTL, q->c->req->grant.ttl);
}

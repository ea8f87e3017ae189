/* A lease that is not there, or cannot be granted. */
#include <inttypes.h>

#include "commands/why/why.h"

static int64_t lease_of_put(const struct request *r)
{
	return r->kind == REQ_PUT ? r->put.lease : 0;
}

/* The lease that a request names; 0: none, or more than one may be meant. */
static int64_t lease_asked(const struct request *r)
{
	int64_t id = 0;

	switch (r->kind) {
	case REQ_LEASE_REVOKE:
		return r->revoke.id;
	case REQ_LEASE_KEEP_ALIVE:
		return r->keep_alive.id;
	case REQ_LEASE_TIME_TO_LIVE:
		return r->time_to_live.id;
	case REQ_LEASE_GRANT:
		return r->grant.id;
	case REQ_TXN:
		for (size_t i = 0; i < r->txn.nsuccess && !id; i++)
			id = lease_of_put(&r->txn.success[i]);
		for (size_t i = 0; i < r->txn.nfailure && !id; i++)
			id = lease_of_put(&r->txn.failure[i]);
		return id;
	default:
		return lease_of_put(r);
	}
}

static void put_existing(struct buf *out, const struct lessor *l)
{
	enum { SHOWN = 5 };

	if (l->leases.n == 0) {
		buf_puts(out, " No lease exists now. `lease grant` creates one.");
		return;
	}
	buf_puts(out, " Existing leases:");
	for (size_t i = 0; i < l->leases.n && i < SHOWN; i++)
		buf_printf(out, "%s %" PRIx64, i ? "," : "", (uint64_t)l->leases.v[i]->id);
	buf_puts(out, l->leases.n > SHOWN ? " ..." : ".");
}

/* The cluster counts the ids that it gives. */
static bool was_granted(const struct world *w, int64_t id)
{
	return !w->settings.member_lease_ids && id > 0 && id < w->next_lease;
}

static void put_not_found(struct buf *out, const struct question *q)
{
	int64_t id = lease_asked(q->c->req);

	if (was_granted(q->w, id))
		buf_printf(
		    out, "Lease %" PRIx64 " expired or was revoked. Its keys were deleted with it.",
		    (uint64_t)id);
	else
		buf_printf(out, "No lease has the ID %" PRIx64 " (IDs are hexadecimal).",
			   (uint64_t)id);
	put_existing(out, &q->m->lessor);
}

void why_lease(struct buf *out, const struct question *q)
{
	int64_t id = lease_asked(q->c->req);

	if (q->error == ERR_LEASE_NOT_FOUND)
		put_not_found(out, q);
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

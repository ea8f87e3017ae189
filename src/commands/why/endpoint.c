/* Errors and stale reads that come from a proxy, from the etcd for Events, or from kine. */
#include <inttypes.h>

#include "commands/why/why.h"
#include "sim/cluster/client/endpoint.h"
#include "sim/endpoints/proxy/proxy.h"

static const char *kine_limit(enum request_kind kind)
{
	switch (kind) {
	case REQ_TXN:
		return "kine accepts only the four transactions of kube-apiserver: create, update "
		       "and "
		       "delete on mod(KEY), and one on compact_rev_key. Locks and elections need "
		       "etcd.";
	case REQ_DELETE_RANGE:
		return "Kubernetes never sends a plain delete, so kine does not support it. Use "
		       "txn "
		       "then 'get KEY' 'del KEY'.";
	case REQ_LEASE_REVOKE:
	case REQ_LEASE_KEEP_ALIVE:
	case REQ_LEASE_TIME_TO_LIVE:
	case REQ_LEASE_LEASES:
		return "kine stores no leases. It treats a lease ID as a TTL, which restarts at "
		       "each "
		       "write of a key.";
	case REQ_SNAPSHOT:
		return "kine's data is in its SQL database. Back that up with the database's own "
		       "tools.";
	default:
		return "kine implements only the part of etcd's API that Kubernetes uses. Nothing "
		       "was "
		       "changed.";
	}
}

bool why_endpoint_is_down(const struct world *w, unsigned address)
{
	return endpoint_at(w, address) && !endpoint_is_up(w, address);
}

void why_put_full_events_etcd(struct buf *out)
{
	buf_puts(out, "E1 has exceeded its own quota, so only writes of Events fail. Run del, "
		      "compact --physical, defrag and alarm disarm, each with --endpoints=E1.");
}

bool why_endpoint(struct buf *out, const struct world *w, const struct call *c)
{
	const char *name = address_name(c->endpoint);
	enum error error = c->response ? c->response->error : ERR_CANCELED;

	if (!c->arrived || c->parked)
		buf_printf(out,
			   "%s did not accept the connection in time. It is a single process "
			   "without failover.",
			   name);
	else if (c->ending == ENDED_BY_EXIT)
		buf_printf(out,
			   "%s exited during the request. A write may still have taken effect.",
			   name);
	else if ((error == ERR_UNAVAILABLE_34 || error == ERR_UNAVAILABLE_35) &&
		 !world_call(w, c->forwarded))
		buf_printf(
		    out, "%s lost its connection to a member. A write may still have taken effect.",
		    name);
	else if (error == ERR_OTHER && c->endpoint == ADDRESS_K1)
		buf_puts(out, kine_limit(c->req->kind));
	else if (error == ERR_NO_SPACE && c->endpoint == ADDRESS_E1)
		why_put_full_events_etcd(out);
	else if ((error == ERR_DEADLINE || error == ERR_CANCELED) &&
		 !(c->forwarded && proxy_at(w, c->endpoint)))
		buf_printf(out,
			   "%s received the request, and had not responded when the client gave "
			   "up. See `show %s`.",
			   name, name);
	else
		return false;
	return true;
}

bool why_cached(struct buf *out, const struct world *w, const struct call *c)
{
	const struct proxy *p = proxy_at(w, c->endpoint);

	if (!p || c->forwarded ||
	    !proxy_is_stale(w, p, (struct cached_range){&c->req->range, c->response}))
		return false;
	buf_printf(out,
		   "%s served this from its cache, as of revision %" PRId64
		   ", and the data has changed since. The cache never expires. Repeat the get "
		   "without --consistency=s to refresh it.",
		   address_name(c->endpoint), c->response->header.revision);
	return true;
}

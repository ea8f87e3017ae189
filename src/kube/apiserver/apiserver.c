/* The server's front door: a request finds its verb.  Also what the process owns. */
#include "kube/apiserver/private.h"

void apiserver_serve(struct process *p, const struct exchange *x)
{
	static continuation *const verbs[] = {
	    [KUBE_GET] = serve_get,	  [KUBE_LIST] = serve_list,
	    [KUBE_CREATE] = serve_create, [KUBE_UPDATE] = serve_update,
	    [KUBE_PATCH] = serve_update,  [KUBE_DELETE] = serve_delete,
	    [KUBE_WATCH] = cacher_watch,  [KUBE_HEALTH] = serve_health,
	};
	const struct kube_request *r = x->request;
	struct operation op = {.x = x,
			       .request = r,
			       .kind = kind_of(r->resource),
			       .name = r->name,
			       .key = codec_key(p, r->resource, r->ns, r->name)};
	bool needs_cache = r->verb == KUBE_WATCH || (r->verb == KUBE_LIST && r->from_cache);
	bool needs_body = r->verb == KUBE_CREATE || r->verb == KUBE_UPDATE || r->verb == KUBE_PATCH;

	cachers_check(p);
	if (needs_cache && op.kind < CACHED_KINDS && !cacher_of(p, op.kind))
		respond_status(p, &op, 429, "TooManyRequests", "storage is (re)initializing");
	else if (needs_body && !cJSON_IsObject(r->body))
		respond_status(p, &op, 400, "BadRequest", "the body of the request is no object");
	else
		verbs[r->verb](p, &op);
}

bool apiserver_is_ready(const struct process *p)
{
	for (enum kind k = 0; k < CACHED_KINDS; k++)
		if (!cacher_of(p, k))
			return false;
	return true;
}

void apiserver_count_watches(const struct process *p, size_t *served, size_t *of_etcd)
{
	const struct apiserver *server = server_of(p);

	*served = 0;
	*of_etcd = server->compactions != 0;
	for (enum kind k = 0; k < CACHED_KINDS; k++)
		*of_etcd += server->cachers[k].watcher != 0;
	for (size_t i = 0; i < server->subscribers.n; i++) {
		*served += http_find(p->plane, server->subscribers.v[i].x->id) != NULL;
		*of_etcd += server->subscribers.v[i].own.watcher != 0;
	}
}

void apiserver_start(struct process *p)
{
	cachers_start(p);
}

void apiserver_stop(struct process *p)
{
	struct apiserver *server = server_of(p);
	struct world *w = p->plane->w;

	while (server->calls.n)
		sim_call_cancel(w, server->calls.v[--server->calls.n].id);
	for (enum kind k = 0; k < CACHED_KINDS; k++)
		if (server->cachers[k].watcher)
			sim_unwatch(w, server->cachers[k].watcher);
	for (size_t i = 0; i < server->subscribers.n; i++)
		if (server->subscribers.v[i].own.watcher)
			sim_unwatch(w, server->subscribers.v[i].own.watcher);
	if (server->compactions)
		sim_unwatch(w, server->compactions);
	apiserver_release(server);
	*server = (struct apiserver){.flags = server->flags};
}

void apiserver_copy(void *state)
{
	struct apiserver *copy = state, original = *copy;

	vec_copy(&copy->subscribers, &original.subscribers);
	vec_copy(&copy->calls, &original.calls);
	vec_copy(&copy->need_lease, &original.need_lease);
}

void apiserver_release(void *state)
{
	struct apiserver *server = state;

	vec_free(&server->subscribers);
	vec_free(&server->calls);
	vec_free(&server->need_lease);
}

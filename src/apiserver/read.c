/* Get and list.  Only resourceVersion=0 is answered from the cache without a word to etcd. */
#include "apiserver/private.h"

#include <inttypes.h>

enum { PROGRESS_MS = 100, TOO_LARGE_MS = 3000 };

static void got(struct process *p, struct operation *op)
{
	respond_object(p, op, 200, op->current);
}

void serve_get(struct process *p, struct operation *op)
{
	if (op->request->from_cache && cacher_of(p, op->kind))
		respond_object(p, op, 200,
			       codec_cached(p, op->request->resource, bytes_of(op->key)));
	else
		etcd_get(p, op, got);
}

static void respond_list(struct process *p, const struct operation *op, const struct map *objects,
			 int64_t revision)
{
	struct kube_item *items = heap_alloc(heap_of(p), map_count(objects) * sizeof *items);
	struct answer a = {.reply = {.code = 200, .items = items, .revision = revision},
			   .objects = objects};

	cache_each (o, objects, "")
		if (rules_selects(op->request, o))
			items[a.reply.nitems++] = (struct kube_item){o->tree, KUBE_ADDED, NULL};
	respond(p, op, a);
}

static void respond_unreadable(struct process *p, const struct operation *op)
{
	const struct range_response *range = &op->response->range;

	for (size_t i = 0; i < range->n; i++) {
		struct stored s = stored_in(range->kvs[i]);
		if (codec_decode(p, op->request->resource, s) && !memchr(s.key.p, 0, s.key.n))
			continue;
		respond_status(
		    p, op, 500, "InternalError",
		    plane_text(p, "Internal error occurred: unable to transform key \"%.*s\": %s",
			       (int)s.key.n, s.key.p, codec_why_not(p, op, s.value)));
		return;
	}
}

static void listed(struct process *p, struct operation *op)
{
	const struct kube_request *r = op->request;
	const struct map *objects = codec_decode_all(p, r->resource, &op->response->range);

	if (map_count(objects) < op->response->range.n)
		respond_unreadable(p, op);
	else
		respond_list(p, op, objects,
			     r->revision ? r->revision : op->response->header.revision);
}

static void too_large(struct process *p, struct operation *op)
{
	const struct cacher *c = cacher_of(p, op->kind);

	respond_status(
	    p, op, 504, "Timeout",
	    plane_text(p, "Timeout: Too large resource version: %" PRId64 ", current: %" PRId64,
		       op->request->revision, c ? c->revision : 0));
}

static void not_listed(struct process *p, struct operation *op)
{
	if (op->response->error == ERR_FUTURE_REV)
		etcd_wait(p, op, TOO_LARGE_MS, too_large);
	else
		respond_etcd_error(p, op);
}

static void list_from_etcd(struct process *p, struct operation *op)
{
	const struct kube_request *r = op->request;
	struct key_range keys = etcd_prefix(p, codec_key(p, r->resource, r->ns, ""));

	op->failed = not_listed;
	etcd_range(p, op, (struct range_request){.range = keys, .revision = r->revision}, listed);
}

static void list_if_fresh(struct process *p, struct operation *op)
{
	const struct cacher *c = cacher_of(p, op->kind);

	if (c && c->revision >= op->response->header.revision)
		respond_list(p, op, c->objects, c->revision);
	else
		list_from_etcd(p, op);
}

static void await_cache(struct process *p, struct operation *op)
{
	const struct cacher *c = cacher_of(p, op->kind);
	bool behind = c && c->revision < op->response->header.revision;

	if (behind)
		sim_progress(p->plane->w, c->watcher);
	etcd_wait(p, op, behind ? PROGRESS_MS : 0, list_if_fresh);
}

/* etcd 3.5 reports a watch's progress reliably.  So the server asks it only for its revision, by a key
 * that never exists, and answers from the cache when that has come as far. */
static void list_consistently(struct process *p, struct operation *op)
{
	const char *key = plane_text(p, "/registry/%s", op->request->resource->folder);

	etcd_range(p, op, (struct range_request){.range.key = bytes_of(key), .limit = 1},
		   await_cache);
}

void serve_list(struct process *p, struct operation *op)
{
	const struct cacher *c = cacher_of(p, op->kind);

	if (c && op->request->from_cache)
		respond_list(p, op, c->objects, c->revision);
	else if (c && !op->request->revision && p->plane->w->cfg.etcd_version >= 35)
		list_consistently(p, op);
	else
		list_from_etcd(p, op);
}

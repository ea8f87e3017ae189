/* Get and list, and who answers them (pkg/storage/cacher/delegator.go).
 *
 *   without a resourceVersion     etcd; from etcd 3.5 on, a list comes from the cache once that has caught up
 *   resourceVersion=N             the cache, once it has come as far as N
 *   exactly N, or a later page    the cache if it still has that state, else etcd
 */
#include "kube/apiserver/private.h"

#include <inttypes.h>

#include "etcd/api/version.h"

enum { PROGRESS_MS = 100, TOO_LARGE_MS = 3000 };

static void too_large(struct process *p, struct operation *op)
{
	const struct cacher *c = cacher_of(p, op->kind);
	int64_t read_at = op->response && !op->response->error ? op->response->header.revision : 0;

	respond_storage_error(
	    p, op, KUBE_STORAGE_FUTURE_VERSION, 504, "Timeout",
	    plane_text(p, "Timeout: Too large resource version: %" PRId64 ", current: %" PRId64,
		       op->page && op->page->after ? op->page->revision : op->request->revision,
		       c ? c->revision : read_at));
}

/* False: the cache is behind the revision that the client names, and `again` is called later. */
static bool is_fresh(struct process *p, struct operation *op, continuation *again)
{
	if (cacher_of(p, op->kind)->revision >= op->request->revision)
		return true;
	op->waited_ms += PROGRESS_MS;
	etcd_wait(p, op, PROGRESS_MS, op->waited_ms < TOO_LARGE_MS ? again : too_large);
	return false;
}

static void got(struct process *p, struct operation *op)
{
	respond_object(p, op, 200, op->current);
}

void serve_get(struct process *p, struct operation *op)
{
	if (!op->request->from_cache || !cacher_of(p, op->kind))
		etcd_get(p, op, got);
	else if (is_fresh(p, op, serve_get))
		respond_object(p, op, 200,
			       codec_cached(p, op->request->resource, bytes_of(op->key)));
}

/* The key in etcd behind which the page begins. */
static const char *start_of(const struct process *p, const struct operation *op)
{
	return plane_text(p, "%s%s", op->page->prefix, op->page->after ? op->page->after : "");
}

/* `unread` counts the keys that etcd has left out.  Without any, the page is cut from `objects`. */
static void respond_list(struct process *p, const struct operation *op, const struct map *objects,
			 int64_t revision, uint32_t cluster, int64_t unread)
{
	const struct page *page = op->page;
	const struct resource *r = op->request->resource;
	const char *start = meta_key(r, start_of(p, op));
	const char *end =
	    *meta_key(r, page->prefix) ? meta_key(r, etcd_prefix(p, page->prefix).end.p) : NULL;
	int64_t count =
	    (int64_t)(end ? map_rank(objects, end) : map_count(objects)) - map_rank(objects, start);
	int64_t n = page->limit && page->limit < count ? page->limit : count;
	struct kube_item *items = heap_alloc(heap_of(p), (size_t)n * sizeof *items);
	struct kube_reply reply = {
	    .code = 200, .items = items, .revision = revision, .remaining = count - n + unread};

	for (int64_t i = 0; i < n; i++) {
		const struct object *o = map_after(objects, start);
		if (rules_selects(op->request, o))
			items[reply.nitems++] = (struct kube_item){o->tree, KUBE_ADDED, NULL};
		start = o->key;
	}
	if (reply.remaining) /* a token from the cache has a slash in front */
		reply.continue_token =
		    page_token(p, revision,
			       plane_text(p, "%s%s", unread ? "" : "/",
					  start + strlen(meta_key(r, page->prefix))));
	respond(p, op, (struct answer){.reply = reply, .objects = objects, .cluster = cluster});
}

static void respond_unreadable(struct process *p, const struct operation *op)
{
	const struct range_response *range = &op->response->range;

	for (size_t i = 0; i < range->n; i++) {
		struct stored s = stored_in(range->kvs[i]);
		if (codec_decode(p, op->request->resource, s) && !memchr(s.key.p, 0, s.key.n))
			continue;
		codec_respond_unreadable(
		    p, op, s.value,
		    plane_text(p, "unable to transform key \"%.*s\": ", (int)s.key.n, s.key.p));
		return;
	}
}

static void listed(struct process *p, struct operation *op)
{
	const struct range_response *range = &op->response->range;
	const struct map *objects = codec_decode_all(p, op->request->resource, range);

	if (op->request->from_cache && op->request->revision > op->response->header.revision)
		too_large(p, op);
	else if (map_count(objects) < range->n)
		respond_unreadable(p, op);
	else
		respond_list(p, op, objects,
			     op->page->revision ? op->page->revision
						: op->response->header.revision,
			     p->plane->cluster, range->count - (int64_t)range->n);
}

static void respond_token_expired(struct process *p, const struct operation *op)
{
	struct kube_reply reply = {
	    .code = 410,
	    .reason = "Expired",
	    .message = "The provided continue parameter is too old to display a consistent list "
		       "result. You can start a new list without the continue parameter, or use "
		       "the continue token in this response to retrieve the remainder of the "
		       "results. Continuing with the provided token results in an inconsistent "
		       "list - objects that were created, modified, or deleted between the time "
		       "the first chunk was returned and now may show up in the list.",
	    .continue_token = page_token(p, -1, op->page->after)};

	respond(p, op, (struct answer){.reply = reply});
}

static void not_listed(struct process *p, struct operation *op)
{
	if (op->response->error == ERR_FUTURE_REV)
		etcd_wait(p, op, TOO_LARGE_MS, too_large);
	else if (op->response->error == ERR_COMPACTED && op->page->after)
		respond_token_expired(p, op);
	else
		respond_etcd_error(p, op);
}

static void list_from_etcd(struct process *p, struct operation *op)
{
	struct range_request r = {.range = etcd_prefix(p, op->page->prefix),
				  .revision = op->page->revision,
				  .limit = op->page->limit};

	if (op->page->after) {
		r.range.key = bytes_of(start_of(p, op));
		r.range.key.n++; /* with its NUL it is the next possible key */
	}
	op->failed = not_listed;
	etcd_range(p, op, r, listed);
}

static void list_if_fresh(struct process *p, struct operation *op)
{
	const struct cacher *c = cacher_of(p, op->kind);

	if (c && !c->unreadable && c->revision >= op->response->header.revision)
		respond_list(p, op, c->objects, c->revision, c->cluster, 0);
	else
		list_from_etcd(p, op);
}

/* The simulated wait is far longer than the real one, and spans the user's next command.  So the list
 * leaves out the changes made during the wait, and a watch that follows it reports them. */
static void list_after_wait(struct process *p, struct operation *op)
{
	int64_t revision = op->response->header.revision;
	const struct map *snapshot;

	if (cacher_snapshot(p, op->kind, revision, &snapshot) &&
	    !cacher_of(p, op->kind)->unreadable)
		respond_list(p, op, snapshot, revision, cacher_of(p, op->kind)->cluster, 0);
	else
		list_if_fresh(p, op);
}

static void await_cache(struct process *p, struct operation *op)
{
	const struct cacher *c = cacher_of(p, op->kind);
	bool behind = c && c->revision < op->response->header.revision;

	if (behind)
		sim_progress(p->plane->w, c->watcher);
	etcd_wait(p, op, behind ? PROGRESS_MS : 0, behind ? list_after_wait : list_if_fresh);
}

/* etcd 3.5 reports a watch's progress reliably.  So the server asks it only for its revision, by a key
 * that never exists, and answers from the cache when that has come as far. */
static void list_consistently(struct process *p, struct operation *op)
{
	const char *key = plane_text(p, "/registry/%s", op->request->resource->folder);

	etcd_range(p, op, (struct range_request){.range.key = bytes_of(key), .limit = 1},
		   await_cache);
}

static void list(struct process *p, struct operation *op)
{
	const struct cacher *c = cacher_of(p, op->kind);
	int64_t exact = op->page->revision;
	const struct map *snapshot;

	if (c && op->request->from_cache && !op->page->after) {
		if (is_fresh(p, op, list))
			respond_list(p, op, c->objects, c->revision, c->cluster, 0);
	} else if (exact && cacher_snapshot(p, op->kind, exact, &snapshot)) {
		respond_list(p, op, snapshot, exact, c->cluster, 0);
	} else if (c && !exact &&
		   etcd_has(p->plane->w->cfg.etcd_version, ETCD_PROGRESS_NEEDS_SYNC)) {
		list_consistently(p, op);
	} else {
		list_from_etcd(p, op);
	}
}

void serve_list(struct process *p, struct operation *op)
{
	struct page *page = heap_alloc(heap_of(p), sizeof *page);
	const char *fault = page_read(p, op->request, page);

	op->page = page;
	if (fault)
		respond_status(p, op, 400, "BadRequest", fault);
	else
		list(p, op);
}

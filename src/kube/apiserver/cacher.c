/* The watch cache: one list and one watch of etcd for each kind serve all clients' watches
 * (pkg/storage/cacher).  It keeps its own window of changes, so a client's 410 comes from here and not
 * from etcd's compaction.  Events have no cache: each watch of them is a watch of etcd.
 */
#include "kube/apiserver/private.h"

#include <inttypes.h>

#include "base/go/number.h"

/* The window holds 100 changes, and more if they are younger than 75 s. */
enum { WINDOW = 100, WINDOW_MS = 75000, RELIST_MS = 1000, LIST_LIMIT = 10000 };

/* Without a leader etcd refuses every watch.  A cache tries again for so long. */
enum { REFUSED_MS = 30000 };

struct change {
	struct answer answer;
	int64_t ms;
};

const struct cacher *cacher_of(const struct process *p, enum kind kind)
{
	const struct cacher *cachers = server_of(p)->cachers;

	return kind < CACHED_KINDS && cachers[kind].revision ? &cachers[kind] : NULL;
}

bool cacher_snapshot(const struct process *p, enum kind kind, int64_t revision,
		     const struct map **objects)
{
	const struct cacher *c = cacher_of(p, kind);

	if (!c || revision > c->revision)
		return false;
	int64_t taken = c->oldest;

	*objects = c->at_oldest;
	for (uint64_t i = c->changes.end; i-- > c->changes.first;) {
		const struct change *change = pvec_get(&c->changes, i);
		if (change->answer.reply.revision <= revision) {
			taken = change->answer.reply.revision;
			*objects = change->answer.objects;
			break;
		}
	}
	return taken <= revision && taken >= server_of(p)->compacted;
}

static uint32_t watch_etcd(struct process *p, enum kind kind, const char *prefix, int64_t after)
{
	struct world *w = p->plane->w;
	struct watch_options o = {.client = p->writer,
				  .range = etcd_prefix(p, prefix),
				  .endpoints = {etcd_override(p, kind)},
				  .nendpoints = etcd_override(p, kind) != 0,
				  .shown = bytes_of(prefix),
				  .rev = after ? after + 1 : 0,
				  .prev_kv = true,
				  .progress_notify = true};

	return actor_watch(w, actor_numbered(w, p->plane->actor), &o);
}

/* ---- clients ---- */

static bool concerns(const struct process *p, const struct exchange *x, const struct answer *change)
{
	const struct process *client = &p->plane->processes.v[x->client];
	const struct object *o = change->object ? change->object : change->old;

	return change->reply.revision > x->request->revision && rules_selects(x->request, o) &&
	       (!client->program->selects || client->program->selects(client, o));
}

static struct kube_item item_of(const struct answer *change)
{
	if (!change->object)
		return (struct kube_item){change->old->tree, KUBE_DELETED, NULL};
	return (struct kube_item){change->object->tree, change->old ? KUBE_MODIFIED : KUBE_ADDED,
				  change->old ? change->old->tree : NULL};
}

/* Sends the changes from a position on.  False: the watch is over, because it is no stream. */
static bool send_changes(struct process *p, const struct exchange *x, const struct cacher *c,
			 uint64_t from)
{
	VEC(struct kube_item) items = {0};

	for (; from < c->changes.end; from++) {
		const struct change *change = pvec_get(&c->changes, from);
		if (!concerns(p, x, &change->answer))
			continue;
		if (x->stream)
			http_answer(p->plane, x->id, &change->answer);
		else
			vec_push(&items, item_of(&change->answer));
	}
	if (!items.n)
		return true;
	struct kube_reply reply = {.code = 200,
				   .items = plane_keep(p, items.v, items.n * sizeof *items.v),
				   .nitems = items.n,
				   .revision = c->revision};

	respond(p, &(struct operation){.x = x}, (struct answer){.reply = reply});
	vec_free(&items);
	return false;
}

static void unsubscribe(struct process *p, size_t i)
{
	struct apiserver *server = server_of(p);

	if (server->subscribers.v[i].own.watcher)
		sim_unwatch(p->plane->w, server->subscribers.v[i].own.watcher);
	vec_remove(&server->subscribers, i);
}

static void dispatch(struct process *p, const struct mail *)
{
	struct apiserver *server = server_of(p);

	for (size_t i = 0; i < server->subscribers.n;) {
		struct subscriber *s = &server->subscribers.v[i];
		const struct cacher *c = s->own.watcher ? &s->own : &server->cachers[s->kind];
		uint64_t from = s->sent > c->changes.first ? s->sent : c->changes.first;
		s->sent = c->changes.end;
		if ((from == s->sent && !s->own.watcher) ||
		    (http_find(p->plane, s->x->id) && send_changes(p, s->x, c, from)))
			i++;
		else
			unsubscribe(p, i);
	}
}

static bool is_watch_over(struct process *p, const struct mail *m)
{
	return !http_find(p->plane, m->id);
}

/* A bookmark is a response without changes: it only reports the cache's revision. */
static void send_bookmark(struct process *p, const struct mail *m)
{
	struct apiserver *server = server_of(p);

	dispatch(p, m);
	for (size_t i = 0; i < server->subscribers.n; i++) {
		const struct subscriber *s = &server->subscribers.v[i];
		if (s->x->id != m->id)
			continue;
		struct kube_reply reply = {.code = 200,
					   .revision = server->cachers[s->kind].revision};
		respond(p, &(struct operation){.x = s->x}, (struct answer){.reply = reply});
		unsubscribe(p, i);
		return;
	}
}

static void schedule_bookmark(struct process *p, const struct exchange *x)
{
	static const struct mail_kind mail = {
	    .what = "a bookmark is sent by", .deliver = send_bookmark, .is_void = is_watch_over};
	int64_t delay_ms = x->request->bookmark_ms - now_ms(p);

	plane_post(p, delay_ms > 0 ? delay_ms : 0,
		   (struct mail){.kind = &mail, .id = x->id, .routine = true});
}

void cacher_watch(struct process *p, struct operation *op)
{
	const struct cacher *c = cacher_of(p, op->kind);
	const struct kube_request *r = op->request;
	struct subscriber s = {.x = op->x, .kind = op->kind, .sent = c ? c->changes.end : 0};

	if (c && r->revision && r->revision < c->oldest) {
		respond_status(p, op, 410, "Expired",
			       plane_text(p, "too old resource version: %" PRId64 " (%" PRId64 ")",
					  r->revision, c->oldest));
		return;
	}
	if (c && r->bookmark_ms)
		schedule_bookmark(p, op->x);
	if (!c)
		s.own.watcher =
		    watch_etcd(p, op->kind, codec_key(p, r->resource, r->ns, ""), r->revision);
	if (!c || !r->revision || send_changes(p, op->x, c, c->changes.first))
		vec_push(&server_of(p)->subscribers, s);
}

/* ---- listing ---- */

static void listed(struct process *p, struct operation *op)
{
	int64_t revision = op->response->header.revision;

	if (op->response->range.more) {
		etcd_range(p, op, (struct range_request){.range = etcd_prefix(p, op->key)}, listed);
		return;
	}
	const struct map *objects =
	    codec_decode_all(p, kind_resource(op->kind), &op->response->range);

	server_of(p)->cachers[op->kind] =
	    (struct cacher){.objects = objects,
			    .revision = revision,
			    .cluster = p->plane->cluster,
			    .oldest = revision,
			    .at_oldest = objects,
			    .unreadable = op->response->range.n - map_count(objects),
			    .watcher = watch_etcd(p, op->kind, op->key, revision)};
}

static void list(struct process *p, struct operation *op)
{
	etcd_range(p, op,
		   (struct range_request){.range = etcd_prefix(p, op->key), .limit = LIST_LIMIT},
		   listed);
}

static void list_later(struct process *p, struct operation *op)
{
	etcd_wait(p, op, RELIST_MS, list);
}

/* Empties the cache, ends its watches, and lists. */
static void cacher_start(struct process *p, enum kind kind)
{
	struct apiserver *server = server_of(p);
	struct operation op = {
	    .kind = kind, .key = codec_key(p, kind_resource(kind), "", ""), .failed = list_later};

	for (size_t i = server->subscribers.n; i-- > 0;) {
		if (server->subscribers.v[i].kind != kind)
			continue;
		respond_status(p, &(struct operation){.x = server->subscribers.v[i].x}, KUBE_CLOSED,
			       "", "");
		unsubscribe(p, i);
	}
	if (server->cachers[kind].watcher) {
		sim_unwatch(p->plane->w, server->cachers[kind].watcher);
		list_later(p, &op);
	} else {
		list(p, &op);
	}
	server->cachers[kind] = (struct cacher){0};
}

static void watch_compactions(struct process *p)
{
	struct world *w = p->plane->w;
	struct bytes key = BYTES("compact_rev_key");
	struct watch_options o = {.client = p->writer, .range.key = key, .shown = key};

	server_of(p)->compactions = actor_watch(w, actor_numbered(w, p->plane->actor), &o);
}

void cachers_start(struct process *p)
{
	for (enum kind k = 0; k < CACHED_KINDS; k++)
		cacher_start(p, k);
	watch_compactions(p);
}

void cachers_check(struct process *p)
{
	for (enum kind k = 0; k < CACHED_KINDS; k++) {
		const struct cacher *c = cacher_of(p, k);
		const struct watch_client *own = c ? world_watch(p->plane->w, c->watcher) : NULL;
		if (own && !own->at && own->alone_ms >= 0 &&
		    now_ms(p) - own->alone_ms >= REFUSED_MS)
			cacher_start(p, k);
	}
}

/* ---- etcd's events ---- */

static void move_window(struct cacher *c, int64_t now)
{
	while (pvec_len(&c->changes) > WINDOW) {
		const struct change *first = pvec_get(&c->changes, c->changes.first);
		if (now - first->ms < WINDOW_MS)
			return;
		c->oldest = first->answer.reply.revision;
		c->at_oldest = first->answer.objects;
		pvec_drop_front(&c->changes, c->changes.first + 1);
	}
}

/* A value that cannot be read counts as absent. */
static void take_event(struct process *p, struct cacher *c, const struct resource *r,
		       const struct event *e)
{
	static const struct mail_kind mail = {.what = "watchers are served by",
					      .deliver = dispatch};
	const struct object *old = codec_cached(p, r, row_key(e->row));
	const struct object *now =
	    row_is_tombstone(e->row) ? NULL : codec_decode(p, r, stored_in(e->row));

	if (!old && e->prev)
		old = codec_decode(p, r, stored_in(e->prev));
	c->revision = e->row->main;
	c->unreadable -= c->unreadable && e->prev && !old;
	c->unreadable += !now && !row_is_tombstone(e->row);
	if (!old && !now)
		return;
	c->objects = map_put(heap_of(p), c->objects, (now ? now : old)->key, now);
	struct change change = {.answer = {.reply = {.code = 200, .revision = c->revision},
					   .object = now,
					   .old = old,
					   .objects = c->objects},
				.ms = now_ms(p)};

	pvec_push(&c->changes, heap_of(p), plane_keep(p, &change, sizeof change));
	move_window(c, now_ms(p));
	/* Not at once: the events of one revision leave together. */
	plane_post(p, 0, (struct mail){.kind = &mail});
}

static void note_for_cache(struct process *p, enum kind kind, const struct watch_note *n)
{
	struct cacher *c = &server_of(p)->cachers[kind];

	if (n->kind == NOTE_EVENT)
		take_event(p, c, kind_resource(kind), &n->event);
	else if (n->kind == NOTE_CANCELED)
		cacher_start(p, kind);
	else if (!n->unsure && n->revision > c->revision)
		c->revision = n->revision;
}

static void note_for_client(struct process *p, size_t i, const struct watch_note *n)
{
	struct subscriber *s = &server_of(p)->subscribers.v[i];

	if (n->kind == NOTE_EVENT) {
		take_event(p, &s->own, s->x->request->resource, &n->event);
	} else if (n->kind == NOTE_CANCELED) {
		respond_status(p, &(struct operation){.x = s->x}, 410, "Expired",
			       "The resourceVersion for the provided watch is too old.");
		unsubscribe(p, i);
	}
}

static void retry_compaction_watch(struct process *p, const struct mail *)
{
	watch_compactions(p);
}

static void note_compaction(struct process *p, const struct watch_note *n)
{
	static const struct mail_kind retry = {.what = "a rejected watch is retried by",
					       .deliver = retry_compaction_watch};

	if (n->kind == NOTE_EVENT) {
		go_parse_int(row_value(n->event.row), 10, &server_of(p)->compacted, NULL);
	} else if (n->kind == NOTE_CANCELED) {
		sim_unwatch(p->plane->w, n->watcher);
		/* Any other cause lasts, so an immediate retry would fail again. */
		int64_t delay_ms = p->plane->w->cfg.kube_watch_retry_ms;
		if (n->reason == ERR_COMPACTED || !delay_ms)
			watch_compactions(p);
		else
			plane_post(p, delay_ms, (struct mail){.kind = &retry, .routine = true});
	}
}

static void deliver_note(struct process *p, const struct mail *m)
{
	const struct apiserver *server = server_of(p);
	const struct watch_note *n = m->data;

	if (n->watcher == server->compactions)
		note_compaction(p, n);
	for (enum kind k = 0; k < CACHED_KINDS; k++)
		if (server->cachers[k].watcher == n->watcher)
			note_for_cache(p, k, n);
	for (size_t i = 0; i < server->subscribers.n; i++)
		if (server->subscribers.v[i].own.watcher == n->watcher)
			note_for_client(p, i, n);
}

void apiserver_notified(struct process *p, const struct watch_note *n)
{
	static const struct mail_kind mail = {.what = "etcd's event is read by",
					      .deliver = deliver_note};

	if ((n->kind == NOTE_EVENT || n->kind == NOTE_CANCELED || n->kind == NOTE_PROGRESS) &&
	    same(world_watch(p->plane->w, n->watcher)->client, p->writer))
		plane_post(p, HOP_MS,
			   (struct mail){.kind = &mail, .data = plane_keep(p, n, sizeof *n)});
}

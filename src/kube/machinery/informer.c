/* The loop of list and watch for one kind; an exchange's number is that kind. */
#include "kube/machinery/informer.h"

#include "kube/machinery/http.h"
#include "kube/machinery/index.h"

enum { RETRY_MS = 1000 };

static void listed(struct process *p, const struct exchange *x, const struct answer *a);
static void streamed(struct process *p, const struct exchange *x, const struct answer *a);

static void send(struct process *p, enum kind kind, const struct kube_request *r)
{
	bool stream = r->verb == KUBE_WATCH;

	http_send(p, (struct exchange){.request = r,
				       .then = stream ? streamed : listed,
				       .number = kind,
				       .stream = stream});
}

static const struct kube_request *request(struct process *p, enum kind kind, enum kube_verb verb,
					  bool from_cache)
{
	struct kube_request r = {.verb = verb,
				 .resource = kind_resource(kind),
				 .ns = "",
				 .name = "",
				 .from_cache = from_cache,
				 .revision = verb == KUBE_WATCH ? p->informers[kind].revision : 0};

	return plane_keep(p, &r, sizeof r);
}

static void deliver_retry(struct process *p, const struct mail *m)
{
	send(p, (enum kind)m->id, m->data);
}

static void retry(struct process *p, enum kind kind, const struct kube_request *r)
{
	static const struct mail_kind mail = {.what = "an informer tries again at",
					      .deliver = deliver_retry};

	plane_post(p, RETRY_MS,
		   (struct mail){.kind = &mail, .id = kind, .data = r, .routine = true});
}

static bool have_synced(const struct process *p)
{
	for (enum kind k = 0; k < CACHED_KINDS; k++)
		if (p->program->watches & 1u << k && !p->informers[k].revision)
			return false;
	return true;
}

static void tell(struct process *p, const struct object *old, const struct object *now)
{
	const struct object *o = now ? now : old;

	index_update(p, old, now);
	if (!p->program->selects || p->program->selects(p, o))
		p->program->changed(p, o, old, !now);
}

/* A list tells nothing of what happened in between: the difference stands in for it. */
static void tell_difference(struct process *p, const struct map *before, const struct map *after)
{
	cache_each (old, before, "") {
		const struct object *now = map_get(after, old->key);
		if (!now || !same(now->uid, old->uid))
			tell(p, old, NULL);
	}
	cache_each (now, after, "") {
		const struct object *old = map_get(before, now->key);
		tell(p, old && same(old->uid, now->uid) ? old : NULL, now);
	}
}

static void start_if_synced(struct process *p)
{
	if (!have_synced(p))
		return;
	if (p->program->start)
		p->program->start(p);
	for (enum kind k = 0; k < CACHED_KINDS; k++)
		tell_difference(p, NULL, cache_of(p, k));
}

static void listed(struct process *p, const struct exchange *x, const struct answer *a)
{
	enum kind kind = (enum kind)x->number;
	struct informer before = p->informers[kind];
	bool started = have_synced(p);

	if (!kube_ok(&a->reply)) {
		retry(p, kind, x->request);
		return;
	}
	/* Only etcd itself may take an informer back in time, not a cache that lags. */
	if (x->request->from_cache && a->reply.revision < before.revision) {
		send(p, kind, request(p, kind, KUBE_LIST, false));
		return;
	}
	p->informers[kind] = (struct informer){a->objects, a->reply.revision, a->cluster};
	send(p, kind, request(p, kind, KUBE_WATCH, true));
	if (started)
		tell_difference(p, before.cache, a->objects);
	else
		start_if_synced(p);
}

static void streamed(struct process *p, const struct exchange *x, const struct answer *a)
{
	enum kind kind = (enum kind)x->number;

	if (kube_ok(&a->reply)) {
		p->informers[kind].cache = a->objects;
		p->informers[kind].revision = a->reply.revision;
		if (have_synced(p))
			tell(p, a->old, a->object);
	} else if (a->reply.code == 410) {
		send(p, kind, request(p, kind, KUBE_LIST, true));
	} else if (x->request->revision == p->informers[kind].revision) {
		retry(p, kind, x->request);
	} else {
		retry(p, kind, request(p, kind, KUBE_WATCH, true));
	}
}

void informers_start(struct process *p)
{
	for (enum kind k = 0; k < CACHED_KINDS; k++)
		if (p->program->watches & 1u << k)
			send(p, k, request(p, k, KUBE_LIST, true));
	start_if_synced(p);
}

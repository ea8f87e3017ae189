/* The garbage collector deletes what has lost its owners, and removes the finalizers of foreground and
 * orphaning deletion when their work is done.  Its caches only raise the suspicion: before it deletes,
 * it reads the owners from etcd (Kubernetes: pkg/controller/garbagecollector).
 */
#include "kube/components/programs.h"
#include "kube/machinery/owner.h"

static void collect(struct sync *s);

static bool waits_for_dependents(const struct object *o)
{
	return o && o->deleting && meta_has_finalizer(o->tree, "foregroundDeletion");
}

static const cJSON *reference_to(const struct object *o, const char *uid)
{
	if (o->owners && !o->owners->next && o->controller) /* nearly always */
		return same(o->controller_uid, uid) ? o->controller : NULL;
	return o->owners ? tree_find(o->tree, "metadata.ownerReferences", "uid", uid) : NULL;
}

static const struct object *cached_owner(const struct process *p, const struct object *o,
					 const cJSON *ref)
{
	const struct resource *r = resource_of_kind(tree_text(ref, "kind"));
	enum kind kind = kind_of(r);
	const struct object *owner =
	    kind < CACHED_KINDS
		? cache_get(cache_of(p, kind), r->namespaced ? o->ns : "", tree_text(ref, "name"))
		: NULL;

	return owner && tree_is(ref, "uid", owner->uid) ? owner : NULL;
}

static const char *owner_at(const struct object *o, int i)
{
	const cJSON *ref = o->owners;

	while (ref && i--)
		ref = ref->next;
	return ref ? tree_text(ref, "uid") : NULL;
}

/* The dependent behind `after`, or the first; NULL behind the last. */
static const struct object *next_dependent(const struct process *p, const struct object *owner,
					   const struct object *after)
{
	for (enum kind k = after ? after->kind : 0; k < CACHED_KINDS; k++)
		if ((after = index_next(p, k, owner->ns, owner->uid, after)))
			return after;
	return NULL;
}

#define dependent_each(o, p, owner)                                                                \
	for (const struct object *o = next_dependent(p, owner, NULL); o;                           \
	     o = next_dependent(p, owner, o))

/* ---- an owner that is being deleted ---- */

static void remove_finalizer(struct sync *s, const struct step *step, const struct answer *a)
{
	if (!a->object || !same(a->object->uid, step->about->uid) ||
	    !meta_has_finalizer(a->object->tree, step->text))
		return;
	cJSON *body = meta_edit(a->object);

	meta_drop(body, "metadata.finalizers", "", step->text);
	plan_update(s, a->object, KUBE_WHOLE, body)->accepts = 404;
}

static void finalize(struct sync *s, const struct object *owner)
{
	bool orphans = meta_has_finalizer(owner->tree, "orphan");

	if (!orphans && !waits_for_dependents(owner))
		return;
	dependent_each (o, s->p, owner) {
		if (orphans)
			plan_release(s, o, owner->uid);
		else if (tree_bool(reference_to(o, owner->uid), "blockOwnerDeletion"))
			return;
	}
	struct step *get = plan_get(s, owner);

	get->text = orphans ? "orphan" : "foregroundDeletion";
	get->then = remove_finalizer;
}

/* ---- a dependent ---- */

static void owner_read(struct sync *s, const struct step *step, const struct answer *a);

static void read_owner(struct sync *s, const struct object *o, const cJSON *ref)
{
	const struct resource *r = resource_of_kind(tree_text(ref, "kind"));

	if (!r)
		return;
	struct step *get = plan_get(s, o);

	get->request.resource = r;
	get->request.name = tree_text(ref, "name");
	get->text = tree_text(ref, "uid");
	get->then = owner_read;
}

static void owner_read(struct sync *s, const struct step *step, const struct answer *a)
{
	const struct object *o = step->about;
	const struct object *owner =
	    a->object && same(a->object->uid, step->text) ? a->object : NULL;
	const cJSON *next = NULL;

	if ((!a->object && a->reply.code != 404) || (owner && !waits_for_dependents(owner)))
		return;
	for (const cJSON *ref = o->owners; ref; ref = ref->next)
		if (same(tree_text(ref, "uid"), step->text))
			next = ref->next;
	s->reason =
	    owner ? "sees its owner being deleted: delete" : "wants an owner, sees none: delete";
	if (next)
		read_owner(s, o, next);
	else
		plan_delete(s, o)->request.propagation =
		    owner && next_dependent(s->p, o, NULL) ? KUBE_FOREGROUND : KUBE_BACKGROUND;
}

static void dependent_read(struct sync *s, const struct step *, const struct answer *a)
{
	if (a->object && !a->object->deleting && a->object->owners)
		read_owner(s, a->object, a->object->owners);
}

static void examine(struct sync *s, const struct object *o)
{
	const struct object *solid = NULL, *waiting = NULL;

	for (const cJSON *ref = o->owners; ref; ref = ref->next) {
		const struct object *owner = cached_owner(s->p, o, ref);
		if (waits_for_dependents(owner))
			waiting = owner;
		else if (owner)
			solid = owner;
	}
	if (!solid)
		plan_get(s, o)->then = dependent_read;
	else if (waiting)
		plan_release(s, o, waiting->uid);
}

/* The queue's keys are etcd's, because they are of all kinds. */
static const struct object *object_at(const struct process *p, const char *path)
{
	for (enum kind k = 0; k < CACHED_KINDS; k++) {
		const struct object *any = cache_next(cache_of(p, k), "", NULL);
		size_t prefix = any ? (size_t)(any->key - any->path) : 0;
		if (any && strncmp(any->path, path, prefix) == 0)
			return map_get(cache_of(p, k), path + prefix);
	}
	return NULL;
}

static void collect(struct sync *s)
{
	const struct object *o = object_at(s->p, s->key);

	if (o && o->deleting)
		finalize(s, o);
	else if (o && o->owners)
		examine(s, o);
}

static void changed(struct process *p, const struct object *o, const struct object *old, bool gone)
{
	enum { LAST_TURN_MS = 10 };
	int64_t turn_ms = 0; /* the first dependents are taken up one after the other */

	if (!gone &&
	    (o->deleting ||
	     (o->owners && (!old || meta_differ(o->tree, old->tree, "metadata.ownerReferences")))))
		queue_add(p, collect, o->path, 0);
	if (gone || (waits_for_dependents(o) && !waits_for_dependents(old)))
		dependent_each (dependent, p, o)
			queue_add(p, collect, dependent->path,
				  turn_ms < LAST_TURN_MS ? turn_ms++ : turn_ms);
	for (const cJSON *ref = old ? old->owners : NULL; ref; ref = ref->next) {
		const struct object *owner = cached_owner(p, old, ref);
		if (waits_for_dependents(owner))
			queue_add(p, collect, owner->path, 0);
	}
}

const struct program garbage_collector = {
    .name = "garbage-collector",
    .writer = "generic-garbage-collector",
    .watches = (1 << CACHED_KINDS) - 1,
    .topic = owner_at,
    .changed = changed,
};

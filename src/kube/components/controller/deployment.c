/* The deployment controller keeps a ReplicaSet for each template that a Deployment has had, and moves
 * the replicas to the newest.  It never writes a Pod (Kubernetes: pkg/controller/deployment).
 */
#include <inttypes.h>

#include "kube/components/controller/rollout.h"
#include "kube/machinery/owner.h"
#include "kube/strategy/names.h"
#include "kube/strategy/strategy.h"

#define TEMPLATE_HASH "metadata.labels.pod-template-hash"
#define REVISION_HISTORY "metadata.annotations[deployment.kubernetes.io/revision-history]"

static void sync_deployment(struct sync *s);

/* ---- what there is ---- */

static bool has_template_of(const struct object *rs, const struct object *d)
{
	const cJSON *own = tree_get(rs->tree, "spec.template");
	cJSON *template = tree_copy(d->tree, "spec.template");

	if (template)
		meta_take(template, own, TEMPLATE_HASH);
	bool equal = tree_equal(template, own);

	cJSON_Delete(template);
	return equal;
}

static bool recreates(const struct object *d)
{
	return tree_is(d->tree, "spec.strategy.type", "Recreate");
}

/* A number, or "25%" of the replicas. */
static int64_t amount(const struct rollout *r, const char *name, bool round_up)
{
	const cJSON *value = tree_get(tree_get(r->body, "spec.strategy.rollingUpdate"), name);

	if (!cJSON_IsString(value))
		return tree_int(value, "");
	return (rollout_annotation(value, "") % INT32_MAX * r->replicas + (round_up ? 99 : 0)) /
	       100;
}

static int by_revision(const void *left, const void *right)
{
	const struct object *a = *(const struct object *const *)left,
			    *b = *(const struct object *const *)right;
	int64_t order =
	    rollout_annotation(a->tree, REVISION) - rollout_annotation(b->tree, REVISION);

	return order ? (order > 0) - (order < 0) : strcmp(a->name, b->name);
}

/* `written`: the newest ReplicaSet as the controller has just written it, or NULL. */
static struct rollout begin(struct sync *s, const struct object *d, const struct object *written)
{
	struct rollout r = {.s = s,
			    .deployment = d,
			    .body = meta_edit(d),
			    .replicas = replicas_of(d),
			    .newest = written};

	owned_each (rs, s->p, REPLICA_SETS, d)
		if (!written || !same(rs->name, written->name))
			vec_push(&r.sets, rs);
	if (written)
		vec_push(&r.sets, written);
	if (r.sets.n)
		qsort(r.sets.v, r.sets.n, sizeof *r.sets.v, by_revision);
	for (size_t i = r.sets.n; i-- > 0 && !r.newest;)
		if (has_template_of(r.sets.v[i], d))
			r.newest = r.sets.v[i];
	if (!recreates(d)) {
		r.max_surge = amount(&r, "maxSurge", true);
		r.max_unavailable = amount(&r, "maxUnavailable", false);
		r.max_unavailable += !r.max_surge && !r.max_unavailable;
	}
	if (r.max_unavailable > r.replicas)
		r.max_unavailable = r.replicas;
	return r;
}

static void end(struct rollout *r)
{
	cJSON_Delete(r->body);
	vec_free(&r->sets);
}

static void write_status(struct rollout *r)
{
	plan_update(r->s, r->deployment, KUBE_STATUS, tree_copy(r->body, ""));
}

/* ---- moving the replicas ---- */

static void delete_history(struct rollout *r)
{
	int64_t surplus = (int64_t)r->sets.n - 1 - tree_int(r->body, "spec.revisionHistoryLimit");

	for (size_t i = 0; i < r->sets.n && (int64_t)i < surplus; i++) {
		const struct object *rs = r->sets.v[i];
		if (rs != r->newest && !rs->deleting && !replicas_of(rs) &&
		    !tree_int(rs->tree, "status.replicas"))
			plan_delete(r->s, rs);
	}
}

static void report(struct rollout *r, bool rolls_out)
{
	rollout_count(r);
	int64_t deadline_ms = rolls_out ? rollout_judge(r) : 0;

	if (deadline_ms)
		queue_timer(r->s->p, sync_deployment, r->s->key, deadline_ms);
	if (!tree_equal(tree_get(r->body, "status"), tree_get(r->deployment->tree, "status")))
		write_status(r);
}

static void advance(struct rollout *r)
{
	if (!rollout_roll(r) && rollout_is_complete(r->deployment->tree))
		delete_history(r);
	report(r, true);
}

/* The strategy Recreate.  True: old Pods are left. */
static bool stop_old(struct rollout *r)
{
	bool left = false;

	for (size_t i = 0; i < r->sets.n; i++) {
		const struct object *rs = r->sets.v[i];
		if (rs == r->newest)
			continue;
		left |= rollout_resize(r, rs, 0) || tree_int(rs->tree, "status.replicas");
		owned_each (pod, r->s->p, PODS, rs)
			left |= !pod->finished;
	}
	return left;
}

/* ---- the newest ReplicaSet ---- */

/* It gets the highest revision, and the Deployment's own annotations. */
static void annotate(const struct rollout *r, cJSON *rs)
{
	int64_t own = rollout_annotation(rs, REVISION), highest = 0;

	for (size_t i = 0; i < r->sets.n; i++)
		if (r->sets.v[i] != r->newest)
			highest = rollout_annotation(r->sets.v[i]->tree, REVISION);
	if (own && own <= highest) {
		const char *history = tree_text(rs, REVISION_HISTORY);
		tree_set_textf(rs, REVISION_HISTORY, "%s%s%" PRId64, history, *history ? "," : "",
			       own);
	}
	if (own <= highest)
		tree_set_textf(rs, REVISION, "%" PRId64, highest + 1);
	tree_each (note, r->body, "metadata.annotations")
		if (name_is_copied_annotation(note->string))
			tree_set_entry(tree_map(rs, "metadata.annotations"), note->string,
				       tree_copy(note, ""));
	meta_take(rs, r->body, "spec.minReadySeconds");
}

static void set_progressing(struct rollout *r, const char *reason, const char *verb)
{
	const char *message =
	    plane_text(r->s->p, "%s new replica set \"%s\"", verb, r->newest->name);

	rollout_set_condition(r, (struct condition){"Progressing", "True", reason, message});
}

/* The second status of this look still carries the resourceVersion from before the first, and so gets
 * 409.  The real controller does the same; its next look puts it right. */
static void created(struct sync *s, const struct step *step, const struct answer *a)
{
	if (!a->object)
		return;
	struct rollout r = begin(s, step->about, a->object);

	if (replicas_of(r.newest))
		record_normal(s->p, r.deployment, "ScalingReplicaSet",
			      plane_text(s->p, "Scaled up replica set %s from 0 to %" PRId64,
					 r.newest->name, replicas_of(r.newest)));
	meta_take(r.body, r.newest->tree, REVISION);
	set_progressing(&r, "NewReplicaSetCreated", "Created");
	write_status(&r);
	advance(&r);
	end(&r);
}

static cJSON *new_replica_set(const struct rollout *r, const char *name, const char *hash)
{
	cJSON *rs = meta_new(REPLICA_SETS, r->deployment->ns, name);

	meta_take(rs, r->body, "spec.selector");
	meta_take(rs, r->body, "spec.template");
	with_texts(rs, "spec.selector.matchLabels.pod-template-hash", hash,
		   "spec.template." TEMPLATE_HASH, hash);
	meta_take(rs, tree_get(rs, "spec.template"), "metadata.labels");
	tree_append(rs, "metadata.ownerReferences", meta_reference(r->deployment, true));
	rollout_set_size(r, rs, rollout_room(r));
	annotate(r, rs);
	return rs;
}

/* Its name follows from the template, so a create that is repeated makes no second one. */
static void create_newest(struct rollout *r)
{
	scoped(buf) hash = {0};

	strategy_template_hash(&hash, tree_get(r->body, "spec.template"),
			       tree_get(r->body, "status.collisionCount"));
	const char *name = plane_text(r->s->p, "%.242s-%s", r->deployment->name, buf_str(&hash));

	if (cache_get(cache_of(r->s->p, REPLICA_SETS), r->deployment->ns, name)) {
		tree_set_int(r->body, "status.collisionCount",
			     tree_int(r->body, "status.collisionCount") + 1);
		write_status(r);
	} else {
		struct step *step =
		    plan_create(r->s, REPLICA_SETS, new_replica_set(r, name, buf_str(&hash)));
		step->about = r->deployment;
		step->request.reason = "wants a ReplicaSet, sees none: create";
		step->then = created;
	}
}

/* After a rollback or a crash the revisions are not yet right.  True: a write is planned. */
static bool align_revisions(struct rollout *r)
{
	cJSON *rs = meta_edit(r->newest), *before = meta_edit(r->newest);

	annotate(r, rs);
	bool differs = !tree_equal(rs, before);

	cJSON_Delete(before);
	if (differs) {
		plan_update(r->s, r->newest, KUBE_WHOLE, rs);
		return true;
	}
	cJSON_Delete(rs);
	if (!meta_condition(r->body, "Progressing"))
		set_progressing(r, "FoundNewReplicaSet", "Found");
	else if (tree_is(r->body, REVISION, tree_text(r->newest->tree, REVISION)))
		return false;
	meta_take(r->body, r->newest->tree, REVISION);
	write_status(r);
	return true;
}

/* True: a write is planned. */
static bool note_pause(struct rollout *r)
{
	static const struct condition paused = {"Progressing", "Unknown", "DeploymentPaused",
						"Deployment is paused"},
				      resumed = {"Progressing", "Unknown", "DeploymentResumed",
						 "Deployment is resumed"};
	const char *reason = tree_text(meta_condition(r->body, "Progressing"), "reason");
	bool pauses = tree_bool(r->body, "spec.paused");

	if (pauses == same(reason, paused.reason) || same(reason, "ProgressDeadlineExceeded"))
		return false;
	rollout_set_condition(r, pauses ? paused : resumed);
	write_status(r);
	return true;
}

static void reconcile(struct rollout *r)
{
	if (note_pause(r) || (r->newest && align_revisions(r)))
		return;
	if (tree_bool(r->body, "spec.paused") || rollout_is_scaled(r)) {
		rollout_scale(r);
		report(r, false);
	} else if (recreates(r->deployment) && stop_old(r)) {
		report(r, true);
	} else if (r->newest) {
		advance(r);
	} else {
		create_newest(r);
	}
}

static void sync_deployment(struct sync *s)
{
	const struct object *d = map_get(cache_of(s->p, DEPLOYMENTS), s->key);

	if (!d || plan_claims(s, d, REPLICA_SETS))
		return;
	struct rollout r = begin(s, d, NULL);

	if (d->deleting)
		report(&r, false);
	else
		reconcile(&r);
	end(&r);
}

static void changed(struct process *p, const struct object *o, const struct object *old, bool gone)
{
	if (o->kind == DEPLOYMENTS) {
		queue_add(p, sync_deployment, o->key, 0);
	} else if (o->kind == REPLICA_SETS) {
		queue_owner(p, sync_deployment, DEPLOYMENTS, o);
		queue_owner(p, sync_deployment, DEPLOYMENTS, old);
	} else if (gone) { /* Recreate waits for that */
		queue_owner(
		    p, sync_deployment, DEPLOYMENTS,
		    cache_get(cache_of(p, REPLICA_SETS), o->ns, tree_text(o->controller, "name")));
	}
}

const struct program deployment_controller = {
    .name = "deployment-controller",
    .watches = 1 << DEPLOYMENTS | 1 << REPLICA_SETS | 1 << PODS,
    .topic = owner_index,
    .changed = changed,
};

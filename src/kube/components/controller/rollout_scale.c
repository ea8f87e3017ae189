/* The arithmetic of a rolling update: never more Pods than replicas + maxSurge, never fewer available
 * ones than replicas - maxUnavailable (Kubernetes: pkg/controller/deployment: rolling.go, sync.go).
 */
#include "base/minmax.h"
#include "kube/components/controller/rollout.h"

#include <inttypes.h>

static int64_t available_of(const struct object *rs)
{
	return tree_int(rs->tree, "status.availableReplicas");
}

int64_t rollout_annotation(const cJSON *tree, const char *path)
{
	int64_t n = strtoll(tree_text(tree, path), NULL, 10);

	return n > 0 && n < INT64_MAX ? n : 0;
}

int64_t rollout_sum(const struct rollout *r, const char *path)
{
	int64_t sum = 0;

	for (size_t i = 0; i < r->sets.n; i++)
		sum += tree_int(r->sets.v[i]->tree, path);
	return sum;
}

int64_t rollout_room(const struct rollout *r)
{
	int64_t size = r->newest ? replicas_of(r->newest) : 0;
	int64_t room = r->replicas + r->max_surge - rollout_sum(r, "spec.replicas");

	return min_i64(r->replicas, room > 0 ? size + room : size);
}

void rollout_set_size(const struct rollout *r, cJSON *rs, int64_t size)
{
	tree_set_int(rs, "spec.replicas", size);
	tree_set_textf(rs, DESIRED_REPLICAS, "%" PRId64, r->replicas);
	tree_set_textf(rs, MAX_REPLICAS, "%" PRId64, r->replicas + r->max_surge);
}

static void resized(struct sync *s, const struct step *step, const struct answer *a)
{
	if (a->object && step->text)
		record_normal(s->p, step->about, "ScalingReplicaSet", step->text);
}

static void write_size(struct rollout *r, const struct object *rs, int64_t size)
{
	cJSON *body = meta_edit(rs);
	int64_t was = replicas_of(rs);

	rollout_set_size(r, body, size);
	struct step *step = plan_update(r->s, rs, KUBE_WHOLE, body);

	step->about = r->deployment;
	step->then = resized;
	if (size == was)
		return;
	step->request.reason = plane_text(r->s->p, "wants %" PRId64 ", sees %" PRId64 ": scale %s",
					  size, was, size > was ? "up" : "down");
	step->text = plane_text(r->s->p, "Scaled %s replica set %s from %" PRId64 " to %" PRId64,
				size > was ? "up" : "down", rs->name, was, size);
}

bool rollout_resize(struct rollout *r, const struct object *rs, int64_t size)
{
	if (size == replicas_of(rs))
		return false;
	write_size(r, rs, size);
	return true;
}

/* Takes up to `most` Pods from the old ReplicaSets, oldest first. */
static bool shrink_old(struct rollout *r, int64_t most, bool only_unavailable)
{
	bool any = false;

	for (size_t i = 0; i < r->sets.n; i++) {
		const struct object *rs = r->sets.v[i];
		int64_t n =
		    min_i64(most, replicas_of(rs) - (only_unavailable ? available_of(rs) : 0));
		if (rs == r->newest || n <= 0)
			continue;
		any |= rollout_resize(r, rs, replicas_of(rs) - n);
		most -= n;
	}
	return any;
}

bool rollout_roll(struct rollout *r)
{
	int64_t least = r->replicas - r->max_unavailable;
	int64_t starting = replicas_of(r->newest) - available_of(r->newest);
	int64_t spare = rollout_sum(r, "spec.replicas") - least - starting;

	if (rollout_resize(r, r->newest, rollout_room(r)))
		return true;
	return shrink_old(r, spare, true) ||
	       shrink_old(r, min_i64(spare, rollout_sum(r, "status.availableReplicas") - least),
			  false);
}

/* ---- a change of spec.replicas ---- */

static bool is_for_other_size(const struct rollout *r, const struct object *rs)
{
	return replicas_of(rs) > 0 && tree_get(rs->tree, DESIRED_REPLICAS) &&
	       rollout_annotation(rs->tree, DESIRED_REPLICAS) != r->replicas;
}

bool rollout_is_scaled(const struct rollout *r)
{
	for (size_t i = 0; i < r->sets.n; i++)
		if (is_for_other_size(r, r->sets.v[i]))
			return true;
	return false;
}

static void settle_size(struct rollout *r, const struct object *rs, int64_t size)
{
	if (size != replicas_of(rs) || is_for_other_size(r, rs))
		write_size(r, rs, size);
}

/* In the middle of an update each keeps its share; the largest takes what rounding leaves. */
static void scale_in_proportion(struct rollout *r, const struct object *largest)
{
	int64_t sum = rollout_sum(r, "spec.replicas");
	int64_t total = r->replicas ? min_i64(r->replicas + r->max_surge, INT32_MAX) : 0,
		left = total;

	for (size_t i = 0; i < r->sets.n; i++) {
		const struct object *rs = r->sets.v[i];
		int64_t before = rollout_annotation(rs->tree, MAX_REPLICAS);
		if (rs == largest || replicas_of(rs) <= 0)
			continue;
		if (!before)
			before = sum > 0 ? sum : 1;
		int64_t size = min_i64(left, (replicas_of(rs) * total + before / 2) / before);
		settle_size(r, rs, size);
		left -= size;
	}
	settle_size(r, largest, left);
}

void rollout_scale(struct rollout *r)
{
	const struct object *largest = NULL;
	size_t active = 0;

	for (size_t i = 0; i < r->sets.n; i++) {
		active += replicas_of(r->sets.v[i]) > 0;
		if (!largest || replicas_of(r->sets.v[i]) >= replicas_of(largest))
			largest = r->sets.v[i];
	}
	if (!largest)
		return;
	if (active <= 1)
		settle_size(r, active || !r->newest ? largest : r->newest, r->replicas);
	else if (r->newest && replicas_of(r->newest) == r->replicas &&
		 available_of(r->newest) == r->replicas && !is_for_other_size(r, r->newest))
		shrink_old(r, INT64_MAX, false);
	else
		scale_in_proportion(r, largest);
}

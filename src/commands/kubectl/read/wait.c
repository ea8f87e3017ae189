/* kubectl wait: a watch on each object until it has a condition, or is gone. */
#include <strings.h>

#include "commands/kubectl/output.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"

/* `wanted` is condition=TYPE[=STATUS], cut at its signs. */
static bool has_condition(const cJSON *object, const cJSON *wanted)
{
	const char *status = tree_get(wanted, "2") ? tree_text(wanted, "2") : "true";

	tree_each (c, object, "status.conditions") {
		const cJSON *seen = tree_get(c, "observedGeneration")
					? tree_get(c, "observedGeneration")
					: tree_get(object, "status.observedGeneration");

		if (strcasecmp(tree_text(c, "type"), tree_text(wanted, "1")) == 0)
			return strcasecmp(tree_text(c, "status"), status) == 0 &&
			       (!seen ||
				tree_int(seen, "") >= tree_int(object, "metadata.generation"));
	}
	return false;
}

static bool for_delete(const struct kubectl *k)
{
	return strcasecmp(kubectl_flag(k, "for"), "delete") == 0;
}

static bool is_met(struct kubectl *k, const cJSON *object)
{
	bool met = for_delete(k)
		       ? !object
		       : has_condition(object, kubectl_split(k, kubectl_flag(k, "for"), '='));

	if (met)
		output_object(k, object ? object : k->target->object, "condition met");
	return met;
}

static void await_target(struct kubectl *k)
{
	targets_set_deadline(k, "timeout", 30000);
	if (kubectl_number(k, "timeout", -1) == 0)
		k->deadline_ms = 1; /* it looks once */
	k->awaits_deletion = for_delete(k);
	targets_await(k, is_met);
}

static void await_all(struct kubectl *k)
{
	if (for_delete(k) && k->reply && (kube_ok(k->reply) || k->reply->code == HTTP_NOT_FOUND))
		kubectl_take_errors(k); /* what is not found is gone */
	else if (!k->collected && !k->failures)
		kubectl_fail(k, "no matching resources found");
	kubectl_each(k, await_target, NULL);
}

static void begin(struct kubectl *k)
{
	const char *what = kubectl_flag(k, "for");

	if (!for_delete(k) && !bytes_starts(bytes_of(what), BYTES("condition=")))
		kubectl_lacks(k, kubectl_format(k, "--for=%s", what));
	targets_find(k, k->nargs, await_all);
}

const struct verb verb_wait = {
    .name = "wait",
    .usage = "TYPE/NAME... --for=condition=TYPE",
    .summary = "Waits for a condition, or for a deletion",
    .flags = "for! timeout all-namespaces field-selector" SELECT_FLAGS PRINT_FLAGS,
    .begin = begin,
};

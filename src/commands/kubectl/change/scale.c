/* kubectl scale writes spec.replicas through the subresource `scale`. */
#include <inttypes.h>

#include "commands/kubectl/output.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"

static void report(struct kubectl *k)
{
	/* kubectl shows the object as it has read it before. */
	output_object(k, k->target->object, "scaled");
}

static bool has_size(struct kubectl *k, const cJSON *object)
{
	if (object && tree_int(object, "status.replicas") != tree_int(object, "spec.replicas"))
		return false;
	report(k);
	return true;
}

static void recorded(struct kubectl *k)
{
	targets_set_deadline(k, "timeout", 0);
	if (k->deadline_ms && kubectl_dry_run(k) == DRY_RUN_NONE)
		targets_await(k, has_size);
	else
		report(k);
}

static void scaled(struct kubectl *k)
{
	cJSON *patch = kubectl_own(k, cJSON_CreateObject());

	k->stopped = kubectl_refused(k, "");
	kubectl_record(k, patch);
	if (!k->stopped && patch->child)
		kubectl_patch(k, patch, recorded);
	else
		k->next = recorded;
}

static void scale_target(struct kubectl *k)
{
	static const struct kube_reply no_scale = {
	    .code = HTTP_NOT_FOUND,
	    .reason = "NotFound",
	    .message = "the server could not find the requested resource"};
	const cJSON *object = k->target->object;
	const char *version = kubectl_flag(k, "resource-version"),
		   *present = tree_text(object, "metadata.resourceVersion");
	int64_t expected = kubectl_number(k, "current-replicas", -1),
		replicas = tree_int(object, "spec.replicas");
	cJSON *patch = kubectl_own(k, cJSON_CreateObject());

	tree_set_int(patch, "spec.replicas", kubectl_number(k, "replicas", 0));
	if (expected >= 0 || *version)
		tree_set_text(patch, "metadata.resourceVersion", present);
	if (kubectl_dry_run(k) == DRY_RUN_CLIENT) {
		report(k);
	} else if (!tree_get(object, "spec.replicas")) {
		k->reply = &no_scale;
		scaled(k);
	} else if (expected >= 0 && expected != replicas) {
		kubectl_fail(k, "Expected replicas to be %" PRId64 ", was %" PRId64, expected,
			     replicas);
	} else if (*version && strcmp(version, present) != 0) {
		kubectl_fail(k, "Expected resource version to be %s, was %s", version, present);
	} else {
		kubectl_ask(k,
			    (struct kube_request){
				.verb = KUBE_PATCH, .subresource = KUBE_SCALE, .body = patch},
			    scaled);
	}
}

static void scale_all(struct kubectl *k)
{
	if (!k->collected) {
		const char *why = kubectl_take_errors(k);
		kubectl_fail(k, "no objects passed to scale%s%s", *why ? " " : "", why);
	}
	kubectl_each(k, scale_target, NULL);
}

static void begin(struct kubectl *k)
{
	if (kubectl_number(k, "replicas", 0) < 0)
		kubectl_fail(k, "The --replicas=COUNT flag is required, and COUNT must be greater "
				"than or equal to 0");
	if (kubectl_number(k, "current-replicas", -1) < -1)
		kubectl_fail(k, "The --current-replicas must specify an integer of -1 or greater");
	targets_find(k, k->nargs, scale_all);
}

const struct verb verb_scale = {
    .name = "scale",
    .usage = "TYPE NAME... --replicas=N",
    .summary = "Sets the replica count",
    .flags = "replicas! current-replicas resource-version record timeout dry-run" SELECT_FLAGS
	PRINT_FLAGS,
    .timeout_message = TIMEOUT_NOT_SYNCED,
    .begin = begin,
};

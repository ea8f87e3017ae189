/* kubectl patch, and cordon and uncordon, which are patches of one field. */
#include "kubectl/manifest.h"
#include "kubectl/output.h"
#include "kubectl/targets.h"
#include "kubectl/verbs.h"
#include "strategy/patch.h"

/* A JSON merge patch is a strategic one that replaces every list. */
static void replace_lists(cJSON *patch, const struct shape *message)
{
	if (!cJSON_IsObject(patch))
		return;
	tree_each (value, patch, "") {
		const struct shape *field = shape_field(message, value->string);

		if (cJSON_IsArray(value) && patch_merge_key(field))
			tree_set_text(tree_append(value, "", cJSON_CreateObject()), "$patch",
				      "replace");
		replace_lists(value, shape_inside(field));
	}
}

static void patched(struct kubectl *k)
{
	if (!kubectl_refused(k, ""))
		output_object(k, k->reply->object,
			      tree_equal(k->reply->object, k->target->object)
				  ? "patched (no change)"
				  : "patched");
}

static void patch_target(struct kubectl *k)
{
	struct buf *err = kubectl_buf(k);
	cJSON *patch = manifest_parse(k, bytes_of(kubectl_flag(k, "patch")), err);

	if (strcmp(kubectl_flag(k, "type"), "merge") == 0)
		replace_lists(patch, shape_of_object(k->target->object));
	if (cJSON_IsObject(patch))
		kubectl_ask(k,
			    (struct kube_request){.verb = KUBE_PATCH,
						  .subresource = kubectl_has(k, "subresource")
								     ? KUBE_STATUS
								     : KUBE_WHOLE,
						  .body = patch},
			    patched);
	else
		kubectl_fail(k, "unable to parse %s: %s",
			     kubectl_quote(k, kubectl_flag(k, "patch")),
			     patch ? "a patch is a map" : err->p);
}

static void patch_all(struct kubectl *k)
{
	kubectl_each(k, patch_target, NULL);
}

static void begin_patch(struct kubectl *k)
{
	struct bytes type = bytes_of(kubectl_flag(k, "type"));

	if (!*kubectl_flag(k, "patch"))
		kubectl_fail(
		    k, "must specify --patch or --patch-file containing the contents of the patch");
	if (type.n && !bytes_is(type, "strategic") && !bytes_is(type, "merge"))
		kubectl_lacks(k, kubectl_format(k, "--type=%s", type.p));
	if (kubectl_has(k, "subresource") && strcmp(kubectl_flag(k, "subresource"), "status") != 0)
		kubectl_lacks(k, "this subresource");
	targets_find(k, k->nargs, patch_all);
}

static void cordon_target(struct kubectl *k)
{
	cJSON *patch = kubectl_own(k, cJSON_CreateObject());
	bool closed = k->verb == &verb_cordon;

	tree_set(patch, "spec.unschedulable", closed ? cJSON_CreateTrue() : cJSON_CreateNull());
	if (tree_bool(k->target->object, "spec.unschedulable") == closed)
		output_object(k, k->target->object, kubectl_format(k, "already %s", k->verb->done));
	else
		kubectl_patch(k, patch, output_reply);
}

static void cordon_all(struct kubectl *k)
{
	kubectl_each(k, cordon_target, NULL);
}

static void begin_cordon(struct kubectl *k)
{
	if (!k->nargs)
		kubectl_usage(k, kubectl_format(k, "USAGE: %s NODE [flags]", k->verb->name));
	for (size_t i = 0; i < k->nargs; i++) {
		size_t type =
		    bytes_starts(bytes_of(k->args[i]), BYTES("node/")) ? strlen("node/") : 0;
		kubectl_collect(k, (struct target){.resource = resource_of_kind("Node"),
						   .ns = "",
						   .name = k->args[i] + type});
	}
	kubectl_each(k, targets_fetch, cordon_all);
}

const struct verb verb_patch = {
    .name = "patch",
    .usage = "TYPE NAME -p PATCH",
    .summary = "Changes single fields",
    .flags = "patch type subresource filename" WRITE_FLAGS,
    .begin = begin_patch,
    .manager = "kubectl-patch",
};

const struct verb verb_cordon = {
    .name = "cordon",
    .usage = "NODE...",
    .summary = "Keeps new pods off a node",
    .flags = "dry-run",
    .begin = begin_cordon,
    .done = "cordoned",
};

const struct verb verb_uncordon = {
    .name = "uncordon",
    .usage = "NODE...",
    .summary = "Lets new pods onto a node again",
    .flags = "dry-run",
    .begin = begin_cordon,
    .done = "uncordoned",
};

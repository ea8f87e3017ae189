/* kubectl patch sends a patch as it was typed. */
#include "commands/kubectl/manifest.h"
#include "commands/kubectl/output.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"

static void patched(struct kubectl *k)
{
	if (!kubectl_refused(k, ""))
		output_object(k, k->reply->object,
			      !k->reply->gone && tree_equal(k->reply->object, k->target->object)
				  ? "patched (no change)"
				  : "patched");
}

static void patch_target(struct kubectl *k)
{
	struct buf *err = kubectl_buf(k);
	cJSON *patch = manifest_parse(k, bytes_of(kubectl_flag(k, "patch")), err);
	bool is_json_merge = strcmp(kubectl_flag(k, "type"), "merge") == 0;

	if (resource_is_custom(k->target->resource) && !is_json_merge)
		kubectl_fail(k,
			     "application/strategic-merge-patch+json is not supported by %s, "
			     "Kind=%s: the body of the request was in an unknown format - accepted "
			     "media types include: application/json-patch+json, "
			     "application/merge-patch+json, application/apply-patch+yaml",
			     k->target->resource->api_version, k->target->resource->kind);
	else if (cJSON_IsObject(patch))
		kubectl_ask(k,
			    (struct kube_request){.verb = KUBE_PATCH,
						  .subresource = kubectl_has(k, "subresource")
								     ? KUBE_STATUS
								     : KUBE_WHOLE,
						  .body = patch,
						  .is_json_merge = is_json_merge},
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

const struct verb verb_patch = {
    .name = "patch",
    .usage = "TYPE NAME -p PATCH",
    .summary = "Updates fields of an object",
    .flags = "patch type subresource filename" WRITE_FLAGS,
    .begin = begin_patch,
    .manager = "kubectl-patch",
};

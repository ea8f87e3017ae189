/* kubectl apply reads the object.  If there is none it creates it; else it sends what differs as a
 * patch (kube/strategy/diff.c), and nothing if nothing differs.  The manifest goes along in an annotation,
 * by which the next apply knows what a person has taken out. */
#include "commands/kubectl/manifest.h"
#include "commands/kubectl/output.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"
#include "kube/object/json.h"
#include "kube/object/object.h"
#include "kube/strategy/strategy.h"
#include "shell/interpreter/command.h"

static void report(struct kubectl *k, const char *done)
{
	if (output_is(k, "") || output_is(k, "name"))
		output_object(k, k->reply->object, done);
	else
		kubectl_collect(k, (struct target){.object = k->reply->object});
}

static void print_all(struct kubectl *k)
{
	kubectl_each(k, NULL, NULL);
	if (k->ntargets == 1)
		output_object(k, k->targets->object, "");
	else if (k->ntargets)
		output_list(k);
}

static const char *described(struct kubectl *k)
{
	const struct target *t = k->target;
	const char *version = targets_group_version(k, t->resource);

	return kubectl_format(k,
			      "Resource: \"%s, Resource=%s\", GroupVersionKind: \"%s, "
			      "Kind=%s\"\nName: %s, Namespace: %s",
			      version, t->resource->plural, version, t->resource->kind,
			      kubectl_quote(k, t->name), kubectl_quote(k, t->ns));
}

static const char *when_patching(struct kubectl *k, const cJSON *patch)
{
	struct buf *doing = kubectl_buf(k);

	buf_puts(doing, "applying patch:\n");
	if (patch)
		object_put_compact_json(doing, patch);
	buf_printf(doing, "\nto:\n%s\nfor:", described(k));
	return kubectl_format(k, "%s%s", kubectl_when(k, doing->p), kubectl_when(k, "patching"));
}

static void warn_if_deleted(struct kubectl *k)
{
	if (tree_get(k->reply->object, "metadata.deletionTimestamp"))
		command_warn(
		    k->shell,
		    "Warning: Detected changes to resource %s which is currently being deleted.\n",
		    k->target->name);
}

static void patched(struct kubectl *k)
{
	if (kubectl_refused(k, when_patching(k, k->request.body)))
		return;
	warn_if_deleted(k);
	report(k, "configured");
}

static void patched_with_force(struct kubectl *k)
{
	if (k->reply->code == HTTP_INVALID)
		kubectl_fail(k, "deleting and creating by --force is not simulated: `kubectl "
				"delete -f` and a new apply do the same");
	else
		patched(k);
}

static void created(struct kubectl *k)
{
	if (!kubectl_refused(k, kubectl_when(k, "creating")))
		report(k, "created");
}

static void bring_in_line(struct kubectl *k, const cJSON *current, const cJSON *modified)
{
	const cJSON *original =
	    kubectl_own(k, json_read(bytes_of(tree_text(current, LAST_APPLIED_PATH))));
	struct buf *err = kubectl_buf(k);
	const cJSON *patch = kubectl_own(k, strategy_diff(original, modified, current, err));

	if (!tree_get(current, LAST_APPLIED_PATH))
		command_warn(
		    k->shell,
		    "Warning: resource %s/%s is missing the " LAST_APPLIED
		    " annotation which is required by kubectl apply. kubectl apply should "
		    "only be used on resources created declaratively by either kubectl "
		    "create --save-config or kubectl apply. The missing annotation will be "
		    "patched automatically.\n",
		    k->target->resource->plural, k->target->name);
	if (!patch) {
		kubectl_error(k, "%s%s", when_patching(k, NULL), err->p);
	} else if (!patch->child || kubectl_dry_run(k) == DRY_RUN_CLIENT) {
		warn_if_deleted(k);
		report(k, kubectl_dry_run(k) == DRY_RUN_CLIENT ? "configured" : "unchanged");
	} else {
		kubectl_patch(k, patch, kubectl_on(k, "force") ? patched_with_force : patched);
	}
}

static void got(struct kubectl *k)
{
	const cJSON *modified = manifest_annotated(k, k->target->manifest);
	const char *doing = kubectl_format(
	    k, "retrieving current configuration of:\n%s\nfrom server for:", described(k));

	if (k->reply->code == HTTP_NOT_FOUND)
		kubectl_ask(k, (struct kube_request){.verb = KUBE_CREATE, .body = modified},
			    created);
	else if (!kubectl_refused(k, kubectl_when(k, doing)))
		bring_in_line(k, k->reply->object, modified);
}

static void apply_target(struct kubectl *k)
{
	const char *prefix = tree_text(k->target->manifest, "metadata.generateName");

	if (*prefix && !*k->target->name)
		kubectl_error(k, "from %s: cannot use generate name with apply", prefix);
	else
		targets_get(k, got);
}

static void begin(struct kubectl *k)
{
	if (!kubectl_number(k, "overwrite", true))
		kubectl_lacks(k, "--overwrite=false");
	create_from_files(k, apply_target, print_all);
}

static void view(struct kubectl *k)
{
	const cJSON *last =
	    kubectl_own(k, json_read(bytes_of(tree_text(k->target->object, LAST_APPLIED_PATH))));

	if (last)
		object_put_yaml(k->out, last);
	else
		kubectl_fail(k, "no last-applied-configuration annotation found on resource: %s",
			     k->target->name);
}

static void view_all(struct kubectl *k)
{
	kubectl_each(k, view, NULL);
}

static void begin_view(struct kubectl *k)
{
	targets_find(k, k->nargs, view_all);
}

const struct verb verb_apply = {
    .name = "apply",
    .usage = "-f FILE",
    .summary = "Creates or changes objects to match a manifest",
    .flags = "filename recursive selector validate record force overwrite wait" WRITE_FLAGS,
    .begin = begin,
    .manager = "kubectl-client-side-apply",
    .done = "configured",
};

const struct verb verb_view_last_applied = {
    .name = "apply view-last-applied",
    .usage = "TYPE/NAME",
    .summary = "Shows the last applied manifest",
    .flags = SELECT_FLAGS,
    .begin = begin_view,
};

/* kubectl delete prints its line when the server has accepted, and then waits until the object is gone:
 * for a pod that is when its kubelet has stopped it, for others when the last finalizer is removed. */
#include "commands/kubectl/output.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"
#include "shell/interpreter/command.h"

/* -1: the object's own. */
static int64_t grace_s(const struct kubectl *k)
{
	int64_t asked = kubectl_on(k, "now") ? 1 : kubectl_number(k, "grace-period", -1);

	if (kubectl_on(k, "force"))
		return asked < 0 ? 0 : asked;
	return asked ? asked : 1;
}

static enum kube_propagation propagation(struct kubectl *k)
{
	struct bytes how = bytes_of(kubectl_flag(k, "cascade"));

	if (bytes_is(how, "foreground"))
		return KUBE_FOREGROUND;
	if (bytes_is(how, "orphan") || bytes_is(how, "false"))
		return KUBE_ORPHAN;
	if (how.n && !bytes_is(how, "background") && !bytes_is(how, "true"))
		kubectl_fail(k,
			     "invalid cascade value (%s). Must be \"background\", \"foreground\", "
			     "or \"orphan\"",
			     how.p);
	return KUBE_BACKGROUND;
}

static void await_if_present(struct kubectl *k)
{
	if (k->reply->code != HTTP_NOT_FOUND && !kubectl_refused(k, "") &&
	    !targets_is_gone(k, k->reply->object))
		targets_await(k, targets_is_gone);
}

static void await_target(struct kubectl *k)
{
	kubectl_ask(k, (struct kube_request){.verb = KUBE_GET}, await_if_present);
}

static void await_all(struct kubectl *k)
{
	targets_set_deadline(k, "timeout", 0);
	if (!k->failures && kubectl_number(k, "wait", true) && kubectl_dry_run(k) == DRY_RUN_NONE)
		kubectl_each(k, await_target, NULL);
}

static void deleted(struct kubectl *k)
{
	bool selected = k->target->object;
	struct target t = *k->target;

	if ((k->reply->code == HTTP_NOT_FOUND && kubectl_number(k, "ignore-not-found", selected)) ||
	    kubectl_refused(k, kubectl_when(k, "deleting")))
		return;
	resource_put_singular(k->out, t.resource);
	if (output_is(k, "name"))
		buf_printf(k->out, "/%s\n", t.name);
	else
		buf_printf(k->out, " \"%s\" %sdeleted%s%s\n", t.name, grace_s(k) ? "" : "force ",
			   *t.ns ? kubectl_format(k, " from %s namespace", t.ns) : "",
			   output_dry_run(k));
	t.object = k->reply->object;
	kubectl_collect(k, t);
}

static void delete_target(struct kubectl *k)
{
	if (!k->target->resource->namespaced && *kubectl_flag(k, "namespace") && !k->printed) {
		command_warn(k->shell,
			     "Warning: deleting cluster-scoped resources, not scoped to the "
			     "provided namespace\n");
		k->printed++;
	}
	kubectl_ask(k,
		    (struct kube_request){.verb = KUBE_DELETE,
					  .propagation = propagation(k),
					  .has_grace = grace_s(k) >= 0,
					  .grace_s = grace_s(k)},
		    deleted);
}

static void delete_all(struct kubectl *k)
{
	if (!k->collected && !k->failures)
		buf_puts(k->out, "No resources found\n");
	kubectl_each(k, delete_target, await_all);
}

static void begin(struct kubectl *k)
{
	const char *cascade = kubectl_flag(k, "cascade");
	bool orphans = propagation(k) == KUBE_ORPHAN;

	if (strcmp(cascade, orphans ? "false" : "true") == 0)
		command_warn(k->shell,
			     "warning: --cascade=%s is deprecated (boolean value) and can be "
			     "replaced with --cascade=%s.\n",
			     cascade, orphans ? "orphan" : "background");
	if (kubectl_on(k, "now") && kubectl_has(k, "grace-period"))
		kubectl_fail(k, "--now and --grace-period cannot be specified together");
	if (kubectl_on(k, "all") && *kubectl_flag(k, "selector"))
		kubectl_fail(k, "setting 'all' parameter but found a non empty selector. ");
	if (!targets_read(k, k->nargs, false))
		return;
	if (!output_is(k, "") && !output_is(k, "name"))
		kubectl_fail(k, "unexpected -o output mode: %s. We only support '-o name'",
			     kubectl_flag(k, "output"));
	else if (kubectl_on(k, "force") && grace_s(k) > 0)
		kubectl_fail(
		    k, "--force and --grace-period greater than 0 cannot be specified together");
	else if (kubectl_on(k, "force"))
		command_warn(k->shell,
			     "Warning: Immediate deletion does not wait for confirmation that "
			     "the running resource has been terminated. The resource may "
			     "continue to run on the cluster indefinitely.\n");
	if (k->collected && !k->collected->name)
		kubectl_each(k, targets_fetch, delete_all);
	else
		k->next = delete_all;
}

const struct verb verb_delete = {
    .name = "delete",
    .usage = "TYPE NAME... | TYPE/NAME... | -f FILE",
    .summary = "Deletes objects, and waits until they are gone",
    .flags = "all-namespaces cascade dry-run field-selector force grace-period ignore-not-found "
	     "now output timeout wait" SELECT_FLAGS,
    .begin = begin,
};

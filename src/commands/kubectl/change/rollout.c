/* kubectl rollout, for Deployments.  A rollout has no object of its own: its progress is the
 * Deployment's status, and its history is the ReplicaSets that the Deployment has left behind. */
#include <inttypes.h>

#include "commands/kubectl/describe/describe.h"
#include "kube/components/api.h"
#include "commands/kubectl/output.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"
#include "kube/strategy/names.h"

#define REVISION "metadata.annotations[deployment.kubernetes.io/revision]"

/* NULL: nothing. */
static const char *what_is_left(struct kubectl *k, const cJSON *d)
{
	int wanted = (int)tree_int(d, "spec.replicas"), all = (int)tree_int(d, "status.replicas");
	int updated = (int)tree_int(d, "status.updatedReplicas"),
	    available = (int)tree_int(d, "status.availableReplicas");

	if (updated < wanted)
		return kubectl_format(k, "%d out of %d new replicas have been updated", updated,
				      wanted);
	if (all > updated)
		return kubectl_format(k, "%d old replicas are pending termination", all - updated);
	return available < updated ? kubectl_format(k, "%d of %d updated replicas are available",
						    available, updated)
				   : NULL;
}

static bool is_over(struct kubectl *k, const cJSON *d)
{
	const char *name = k->target->name, *left = what_is_left(k, d);
	bool seen = tree_int(d, "metadata.generation") <= tree_int(d, "status.observedGeneration");

	if (!d)
		kubectl_fail(k, "object has been deleted");
	else if (!seen)
		buf_puts(k->out, "Waiting for deployment spec update to be observed...\n");
	else if (tree_find(d, "status.conditions", "reason", "ProgressDeadlineExceeded"))
		kubectl_fail(k, "deployment \"%s\" exceeded its progress deadline", name);
	else if (left)
		buf_printf(k->out, "Waiting for deployment \"%s\" rollout to finish: %s...\n", name,
			   left);
	else
		buf_printf(k->out, "deployment \"%s\" successfully rolled out\n", name);
	return k->stopped || (seen && !left) || !kubectl_number(k, "watch", true);
}

static void follow(struct kubectl *k)
{
	targets_set_deadline(k, "timeout", 0);
	targets_await(k, is_over);
}

static void restart(struct kubectl *k)
{
	cJSON *patch = kubectl_own(k, cJSON_CreateObject());

	tree_set_time(patch,
		      "spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]",
		      kube_now_us(k->w));
	if (tree_bool(k->target->object, "spec.paused"))
		kubectl_error(k,
			      "deployments.apps \"%s\" can't restart paused deployment (run "
			      "rollout resume first)",
			      k->target->name);
	else
		kubectl_patch(k, patch, output_reply);
}

static void set_paused(struct kubectl *k, bool paused)
{
	cJSON *patch = kubectl_own(k, cJSON_CreateObject());

	tree_set_bool(patch, "spec.paused", paused);
	if (tree_bool(k->target->object, "spec.paused") == paused)
		kubectl_error(k, "deployments.apps \"%s\" is %s paused", k->target->name,
			      paused ? "already" : "not");
	else
		kubectl_patch(k, patch, output_reply);
}

static int64_t revision_of(const cJSON *set)
{
	return strtoll(tree_text(set, REVISION), NULL, 10);
}

/* Among the listed ReplicaSets the Deployment's next one after a revision; NULL: there is none. */
static const cJSON *set_after(const struct kubectl *k, int64_t revision)
{
	const cJSON *next = NULL;

	for (size_t i = 0; i < k->reply->nitems; i++) {
		const cJSON *set = k->reply->items[i].object;

		if (tree_find(set, "metadata.ownerReferences", "uid",
			      tree_text(k->target->object, "metadata.uid")) &&
		    revision_of(set) > revision && (!next || revision_of(set) < revision_of(next)))
			next = set;
	}
	return next;
}

static void print_revision(struct kubectl *k, int64_t revision)
{
	const cJSON *set = set_after(k, revision - 1);
	cJSON *template = kubectl_own(k, tree_copy(set, "spec.template"));

	if (revision_of(set) != revision || !template) {
		kubectl_error(k, "unable to find the specified revision");
		return;
	}
	tree_set(template, CHANGE_CAUSE, tree_copy(set, CHANGE_CAUSE));
	buf_printf(k->out, "%s with revision #%" PRId64 "\n", kubectl_name(k, k->target->object),
		   revision);
	describe_put_template(k->out, template);
	buf_putc(k->out, '\n');
}

static void print_history(struct kubectl *k)
{
	if (kubectl_refused(k, ""))
		return;
	if (kubectl_number(k, "revision", 0)) {
		print_revision(k, kubectl_number(k, "revision", 0));
		return;
	}
	buf_printf(k->out, "%s \n%s", kubectl_name(k, k->target->object),
		   set_after(k, 0) ? "REVISION  CHANGE-CAUSE\n" : "No rollout history found.");
	for (const cJSON *set = NULL; (set = set_after(k, revision_of(set)));)
		buf_printf(k->out, "%-8" PRId64 "  %s\n", revision_of(set),
			   tree_get(set, CHANGE_CAUSE) ? tree_text(set, CHANGE_CAUSE) : "<none>");
	buf_putc(k->out, '\n');
}

/* Makes the patch set the annotations that belong to the revision of `from`, or remove them. */
static void patch_annotations(cJSON *patch, const cJSON *from, bool removes)
{
	tree_each (note, from, "metadata.annotations")
		if (name_is_copied_annotation(note->string))
			tree_set_entry(tree_map(patch, "metadata.annotations"), note->string,
				       removes ? cJSON_CreateNull() : tree_copy(note, ""));
}

static void go_back_to(struct kubectl *k, const cJSON *set)
{
	cJSON *patch = kubectl_own(k, cJSON_CreateObject());
	cJSON *template = tree_set(patch, "spec.template", tree_copy(set, "spec.template"));

	tree_remove(template, "metadata.labels.pod-template-hash");
	if (tree_equal(template, tree_get(k->target->object, "spec.template"))) {
		output_object(
		    k, k->target->object,
		    kubectl_format(
			k,
			"skipped rollback (current template already matches revision %" PRId64 ")",
			revision_of(set)));
		return;
	}
	tree_set_text(template, "$patch", "replace");
	patch_annotations(patch, k->target->object, true);
	patch_annotations(patch, set, false);
	kubectl_patch(k, patch, output_reply);
}

static void undo(struct kubectl *k)
{
	int64_t wanted = kubectl_number(k, "to-revision", 0);
	const cJSON *chosen = NULL;

	if (kubectl_refused(k, ""))
		return;
	for (const cJSON *set = NULL; (set = set_after(k, revision_of(set)));)
		if (wanted ? revision_of(set) == wanted : set_after(k, revision_of(set)) != NULL)
			chosen = set;
	if (!chosen && wanted)
		kubectl_error(k, "unable to find specified revision %" PRId64 " in history",
			      wanted);
	else if (!chosen)
		kubectl_error(k, "no rollout history found for deployment \"%s\"", k->target->name);
	else if (tree_bool(k->target->object, "spec.paused"))
		kubectl_error(k, "you cannot rollback a paused deployment; resume it first with "
				 "'kubectl rollout resume' and try again");
	else
		go_back_to(k, chosen);
}

static void visit(struct kubectl *k)
{
	struct kube_request sets = {.verb = KUBE_LIST, .resource = resource_of_kind("ReplicaSet")};

	if (!tree_is(k->target->object, "kind", "Deployment"))
		kubectl_lacks(k,
			      kubectl_format(k, "the rollout of a %s", k->target->resource->kind));
	else if (k->verb == &verb_rollout_status)
		follow(k);
	else if (k->verb == &verb_rollout_restart)
		restart(k);
	else if (k->verb == &verb_rollout_history || k->verb == &verb_rollout_undo)
		kubectl_ask(k, sets, k->verb == &verb_rollout_undo ? undo : print_history);
	else
		set_paused(k, k->verb == &verb_rollout_pause);
}

static void visit_all(struct kubectl *k)
{
	kubectl_each(k, visit, NULL);
}

static void begin(struct kubectl *k)
{
	if (!k->nargs && !kubectl_has(k, "filename"))
		kubectl_fail(k, "required resource not specified");
	else if (targets_read(k, k->nargs, true))
		kubectl_each(k, targets_fetch, visit_all);
}

const struct verb verb_rollout_status = {
    .name = "rollout status",
    .usage = "deployment/NAME",
    .summary = "Waits for a rollout, printing its progress",
    .flags = "filename selector watch timeout",
    .timeout_message = TIMEOUT_PLAIN,
    .begin = begin,
};

const struct verb verb_rollout_history = {
    .name = "rollout history",
    .usage = "deployment/NAME",
    .summary = "Lists the revisions of a Deployment",
    .flags = "filename selector revision",
    .begin = begin,
};

const struct verb verb_rollout_undo = {
    .name = "rollout undo",
    .usage = "deployment/NAME",
    .summary = "Rolls a Deployment back to an earlier version",
    .flags = "filename selector to-revision",
    .begin = begin,
    .done = "rolled back",
};

const struct verb verb_rollout_restart = {
    .name = "rollout restart",
    .usage = "deployment/NAME",
    .summary = "Starts a rollout that replaces all Pods",
    .flags = "filename selector",
    .begin = begin,
    .manager = "kubectl-rollout",
    .done = "restarted",
};

const struct verb verb_rollout_pause = {
    .name = "rollout pause",
    .usage = "deployment/NAME",
    .summary = "Pauses a rollout",
    .flags = "filename selector",
    .begin = begin,
    .manager = "kubectl-rollout",
    .done = "paused",
};

const struct verb verb_rollout_resume = {
    .name = "rollout resume",
    .usage = "deployment/NAME",
    .summary = "Resumes a paused rollout",
    .flags = "filename selector",
    .begin = begin,
    .manager = "kubectl-rollout",
    .done = "resumed",
};

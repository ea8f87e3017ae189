/* kubectl cordon, uncordon and drain.  No object says "drain": kubectl itself closes the nodes, then
 * evicts the Pods of one after the other and waits until they are gone.  It makes the two writes that a
 * real server makes of an eviction: the condition DisruptionTarget, and the delete. */
#include "kube/components/api.h"
#include "commands/kubectl/output.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"
#include "kube/object/selector.h"
#include "commands/kubectl/printers/pod_status.h"
#include "shell/interpreter/command.h"

/* What speaks against evicting a Pod, in the order in which kubectl looks. */
enum doubt { OF_DAEMON_SET, LOCAL_STORAGE, NO_CONTROLLER, DOUBTS };

static const struct {
	const char *flag, *error, *warning;
} doubts[DOUBTS] = {
    {"ignore-daemonsets", "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)",
     "ignoring DaemonSet-managed Pods"},
    {"delete-emptydir-data", "Pods with local storage (use --delete-emptydir-data to override)",
     NULL},
    {"force", "cannot delete Pods that declare no controller (use --force to override)",
     "deleting Pods that declare no controller"},
};

static enum doubt doubt_about(const struct kubectl *k, const cJSON *pod)
{
	const cJSON *controller = selector_controller(pod);

	if (pod_status_is_final(pod))
		return DOUBTS;
	if (tree_is(controller, "kind", "DaemonSet"))
		return OF_DAEMON_SET;
	tree_each (volume, pod, "spec.volumes")
		if (tree_get(volume, "emptyDir") && !kubectl_on(k, doubts[LOCAL_STORAGE].flag))
			return LOCAL_STORAGE;
	return controller ? DOUBTS : NO_CONTROLLER;
}

static bool is_on_node(const struct kubectl *k, const struct target *t)
{
	return tree_is(t->object, "spec.nodeName", k->outer->name);
}

static void give_up(struct kubectl *k)
{
	cJSON *pending =
	    kubectl_own(k, k->pending ? tree_copy(k->pending, "") : cJSON_CreateObject());
	struct buf *lines = kubectl_buf(k);

	kubectl_put_errors(k, lines);
	const char *all = kubectl_take_errors(k);
	command_warn(k->shell,
		     "error: unable to drain node \"%s\" due to error: %s, continuing command...\n",
		     k->outer->name, all);
	cJSON_AddStringToObject(pending, k->outer->name, *all == '[' ? lines->p : all);
	k->pending = kubectl_keep_tree(k, pending);
}

static void report_pending(struct kubectl *k)
{
	struct buf *text = kubectl_buf(k);

	buf_puts(text, "There are pending nodes to be drained:");
	tree_each (node, k->pending, "")
		buf_printf(text, "\n %s", node->string);
	tree_each (node, k->pending, "")
		buf_printf(text, "\n%s", node->valuestring);
	kubectl_fail_plainly(k, text->p);
}

static void raise_doubts(struct kubectl *k)
{
	struct buf *warnings = kubectl_buf(k);

	for (enum doubt d = 0; d < DOUBTS; d++) {
		struct buf *pods = kubectl_buf(k);

		for (const struct target *t = k->targets; t < k->targets + k->ntargets; t++)
			if (is_on_node(k, t) && doubt_about(k, t->object) == d)
				buf_printf(pods, "%s%s/%s", pods->n ? ", " : "", t->ns, t->name);
		if (pods->n && !kubectl_on(k, doubts[d].flag))
			kubectl_error(k, "cannot delete %s: %s", doubts[d].error, pods->p);
		else if (pods->n && doubts[d].warning)
			buf_printf(warnings, "%s%s: %s", warnings->n ? "; " : "", doubts[d].warning,
				   pods->p);
	}
	if (!k->failures && warnings->n)
		command_warn(k->shell, "Warning: %s\n", warnings->p);
}

static void refuse_budgets(struct kubectl *k, const struct target *pod)
{
	for (const struct target *t = k->targets; t->resource != pod->resource; t++)
		if (strcmp(t->ns, pod->ns) == 0 &&
		    selector_matches(tree_get(t->object, "spec.selector"),
				     tree_get(pod->object, "metadata.labels")))
			kubectl_fail(k,
				     "evicting within the PodDisruptionBudget %s/%s is not "
				     "simulated: --disable-eviction deletes the Pods regardless",
				     t->ns, t->name);
}

static void deleted(struct kubectl *k)
{
	if ((k->reply->code == HTTP_NOT_FOUND || !kubectl_refused(k, "")) &&
	    kubectl_dry_run(k) == DRY_RUN_NONE)
		kubectl_collect(k, *k->target);
}

static void delete_pod(struct kubectl *k)
{
	int64_t grace_s = kubectl_number(k, "grace-period", -1);

	kubectl_ask(k,
		    (struct kube_request){
			.verb = KUBE_DELETE, .has_grace = grace_s >= 0, .grace_s = grace_s},
		    deleted);
}

static void evict_pod(struct kubectl *k)
{
	cJSON *patch = kubectl_own(k, cJSON_CreateObject()),
	      *condition = tree_append(patch, "status.conditions", cJSON_CreateObject());

	buf_printf(k->out, "evicting pod %s/%s%s\n", k->target->ns, k->target->name,
		   output_dry_run(k));
	tree_set_text(condition, "type", "DisruptionTarget");
	tree_set_text(condition, "status", "True");
	tree_set_text(condition, "reason", "EvictionByEvictionAPI");
	tree_set_text(condition, "message", "Eviction API: evicting");
	tree_set_time(condition, "lastTransitionTime", kube_now_us(k->w));
	kubectl_ask(
	    k, (struct kube_request){.verb = KUBE_PATCH, .subresource = KUBE_STATUS, .body = patch},
	    delete_pod);
}

static bool has_left(struct kubectl *k, const cJSON *pod)
{
	if (!targets_is_gone(k, pod))
		return false;
	output_object(k, k->target->object,
		      kubectl_on(k, "disable-eviction") ? "deleted" : "evicted");
	return true;
}

static void await_pod(struct kubectl *k)
{
	targets_await(k, has_left);
}

static kubectl_step drain_next;

static void drained(struct kubectl *k)
{
	if (k->failures)
		give_up(k);
	else
		output_object(k, k->outer->object, "drained");
	k->outer++;
	k->nouter--;
	drain_next(k);
}

static void await_pods(struct kubectl *k)
{
	targets_set_deadline(k, "timeout", 0);
	kubectl_each(k, await_pod, drained);
}

/* The targets are all budgets, and behind them all Pods. */
static void choose_pods(struct kubectl *k)
{
	kubectl_each(k, NULL, NULL);
	raise_doubts(k);
	for (const struct target *t = k->targets; t < k->targets + k->ntargets; t++) {
		if (!k->failures && is_on_node(k, t) &&
		    doubt_about(k, t->object) != OF_DAEMON_SET) {
			refuse_budgets(k, t);
			kubectl_collect(k, *t);
		}
	}
	kubectl_each(k, kubectl_on(k, "disable-eviction") ? delete_pod : evict_pod, await_pods);
}

static void drain_next(struct kubectl *k)
{
	if (!k->nouter && k->pending)
		report_pending(k);
	if (!k->nouter || k->failures)
		return;
	if (!kubectl_on(k, "disable-eviction"))
		targets_collect_kind(k, "PodDisruptionBudget", "");
	targets_collect_kind(k, "Pod", "");
	kubectl_each(k, targets_list, choose_pods);
}

static void cordon_target(struct kubectl *k)
{
	cJSON *patch = kubectl_own(k, cJSON_CreateObject());
	bool closed = k->verb != &verb_uncordon;

	tree_set(patch, "spec.unschedulable", closed ? cJSON_CreateTrue() : cJSON_CreateNull());
	if (tree_bool(k->target->object, "spec.unschedulable") == closed)
		output_object(k, k->target->object, kubectl_format(k, "already %s", k->verb->done));
	else
		kubectl_patch(k, patch, output_reply);
}

static void cordon_all(struct kubectl *k)
{
	kubectl_each(k, cordon_target, k->verb == &verb_drain ? drain_next : NULL);
	k->outer = k->targets;
	k->nouter = k->ntargets;
}

static void begin_cordon(struct kubectl *k)
{
	if (!k->nargs && kubectl_has(k, "selector"))
		targets_collect_kind(k, "Node", "");
	else if (kubectl_has(k, "selector"))
		kubectl_usage(k, "cannot specify both a node name and a --selector option");
	else if (!k->nargs)
		kubectl_usage(k, kubectl_format(k, "USAGE: %s NODE [flags]", k->verb->name));
	for (size_t i = 0; i < k->nargs; i++) {
		size_t n = strcspn(k->args[i], "/");
		size_t type = k->args[i][n] && resource_named((struct bytes){k->args[i], n}) ==
						   resource_of_kind("Node")
				  ? n + 1
				  : 0;
		kubectl_collect(k, (struct target){.resource = resource_of_kind("Node"),
						   .ns = "",
						   .name = k->args[i] + type});
	}
	kubectl_each(k, targets_fetch, cordon_all);
}

const struct verb verb_cordon = {
    .name = "cordon",
    .usage = "NODE...",
    .summary = "Marks a node as unschedulable",
    .flags = "dry-run selector",
    .begin = begin_cordon,
    .done = "cordoned",
};

const struct verb verb_uncordon = {
    .name = "uncordon",
    .usage = "NODE...",
    .summary = "Marks a node as schedulable",
    .flags = "dry-run selector",
    .begin = begin_cordon,
    .done = "uncordoned",
};

const struct verb verb_drain = {
    .name = "drain",
    .usage = "NODE...",
    .summary = "Cordons a node and evicts its pods",
    .flags = "dry-run selector force ignore-daemonsets delete-emptydir-data disable-eviction "
	     "grace-period timeout",
    .begin = begin_cordon,
    .done = "cordoned",
};

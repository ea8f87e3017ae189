/* kubectl create quota, priorityclass and poddisruptionbudget, and kubectl autoscale.  Their objects are
 * stored, and no controller acts on them. */
#include "base/go/number.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"
#include "kube/strategy/quantity.h"
#include "shell/interpreter/command.h"

static void begin_quota(struct kubectl *k)
{
	cJSON *quota = create_begin(k, "ResourceQuota");
	struct quantity q;

	create_set_labels(k, quota, "spec.hard", kubectl_flag(k, "hard"));
	tree_each (bound, quota, "spec.hard") {
		const char *wrong = quantity_parse(bound->valuestring, &q);
		if (wrong)
			kubectl_fail(k, "%s", wrong);
	}
	create_send(k, quota);
}

static void begin_priority_class(struct kubectl *k)
{
	cJSON *class = create_begin(k, "PriorityClass");

	tree_set_int(class, "value", kubectl_number(k, "value", 0));
	tree_set_bool(class, "globalDefault", kubectl_on(k, "global-default"));
	tree_set_text(class, "description", kubectl_flag(k, "description"));
	tree_set_text(class, "preemptionPolicy", "PreemptLowerPriority");
	create_send(k, class);
}

static void begin_budget(struct kubectl *k)
{
	const char *least = kubectl_flag(k, "min-available"),
		   *most = kubectl_flag(k, "max-unavailable"), *share = *least ? least : most;
	size_t digits = strspn(share, "0123456789");
	cJSON *budget = create_begin(k, "PodDisruptionBudget");

	if (!*kubectl_flag(k, "selector"))
		kubectl_fail(k, "a selector must be specified");
	if (!*least && !*most)
		kubectl_fail(k, "one of min-available or max-unavailable must be specified");
	if (*least && *most)
		kubectl_fail(k, "min-available and max-unavailable cannot be both specified");
	if (!digits || (share[digits] && strcmp(share + digits, "%") != 0))
		kubectl_fail(k, "invalid format specified for %s",
			     *least ? "min-available" : "max-unavailable");
	create_set_labels(k, budget, "spec.selector.matchLabels", kubectl_flag(k, "selector"));
	tree_set(budget, *least ? "spec.minAvailable" : "spec.maxUnavailable",
		 create_number_or_text(share));
	create_send(k, budget);
}

static void set_cpu_target(struct kubectl *k, cJSON *metric)
{
	const char *cpu = kubectl_flag(k, "cpu");
	struct bytes number = {cpu, strcspn(cpu, "%")};
	int64_t n = kubectl_number(k, "cpu-percent", 0);
	bool share = !*cpu || cpu[number.n];

	if (cpu[number.n] && (!go_parse_int(number, 10, &n, NULL) || n < 0 || n > INT32_MAX))
		kubectl_fail(k, "invalid percentage value: %.*s", (int)number.n, number.p);
	tree_set_text(metric, "type", "Resource");
	tree_set_text(metric, "resource.name", "cpu");
	cJSON *target = tree_map(metric, "resource.target");
	tree_set_text(target, "type", share ? "Utilization" : "AverageValue");
	if (share)
		tree_set_int(target, "averageUtilization", n > 0 ? n : 80); /* the default */
	else
		tree_set_textf(target, "averageValue", "%s%s", cpu,
			       cpu[strspn(cpu, "0123456789")] ? "" : "m");
}

static void autoscale(struct kubectl *k)
{
	if (!k->collected)
		return;
	kubectl_each(k, NULL, NULL);
	const struct target *t = k->targets;
	cJSON *scaler = create_named(k, "HorizontalPodAutoscaler",
				     kubectl_has(k, "name") ? kubectl_flag(k, "name") : t->name),
	      *spec = tree_map(scaler, "spec");

	if (k->ntargets > 1 || !tree_get(t->object, "spec.replicas"))
		kubectl_lacks(k, "autoscaling anything but one object with replicas");
	tree_set_text(spec, "scaleTargetRef.apiVersion", t->resource->api_version);
	tree_set_text(spec, "scaleTargetRef.kind", t->resource->kind);
	tree_set_text(spec, "scaleTargetRef.name", t->name);
	tree_set_int(spec, "maxReplicas", kubectl_number(k, "max", 0));
	if (kubectl_number(k, "min", 0) > 0)
		tree_set_int(spec, "minReplicas", kubectl_number(k, "min", 0));
	if (kubectl_has(k, "cpu") || kubectl_has(k, "cpu-percent"))
		set_cpu_target(k, tree_append(spec, "metrics", cJSON_CreateObject()));
	create_send(k, scaler);
}

static void begin_autoscale(struct kubectl *k)
{
	int least = (int)kubectl_number(k, "min", -1), most = (int)kubectl_number(k, "max", -1);

	if (kubectl_has(k, "cpu-percent"))
		command_warn(
		    k->shell,
		    "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource "
		    "quantity format (e.g., '70%%' for utilization or '500m' for milliCPU).\n");
	if (most < 1)
		kubectl_fail(k, "--max=MAXPODS is required and must be at least 1, max: %d", most);
	if (most < least)
		kubectl_fail(
		    k, "--max=MAXPODS must be larger or equal to --min=MINPODS, max: %d, min: %d",
		    most, least);
	targets_find(k, k->nargs, autoscale);
}

const struct verb verb_create_quota = {
    .name = "create quota",
    .usage = "NAME --hard=KEY=VALUE,...",
    .summary = "Stores a ResourceQuota",
    .flags = "hard" CREATE_FLAGS,
    .begin = begin_quota,
    GENERATOR,
};

const struct verb verb_create_priority_class = {
    .name = "create priorityclass",
    .usage = "NAME --value=N",
    .summary = "Stores a PriorityClass",
    .flags = "value global-default description" CREATE_FLAGS,
    .begin = begin_priority_class,
    GENERATOR,
};

const struct verb verb_create_budget = {
    .name = "create poddisruptionbudget",
    .usage = "NAME --selector=KEY=VALUE --min-available=N",
    .summary = "Stores a PodDisruptionBudget",
    .flags = "selector min-available max-unavailable" CREATE_FLAGS,
    .begin = begin_budget,
    GENERATOR,
};

const struct verb verb_autoscale = {
    .name = "autoscale",
    .usage = "TYPE NAME --max=N",
    .summary = "Stores a HorizontalPodAutoscaler",
    .flags = "max! min cpu cpu-percent name" WRITE_FLAGS,
    .begin = begin_autoscale,
    .manager = "kubectl-autoscale",
    .done = "autoscaled",
    .typed = true,
};

/* The rules for objects that make pods from a template (Kubernetes: pkg/apis/apps/validation). */
#include <stdlib.h>

#include "kube/object/object.h"
#include "kube/object/selector.h"
#include "kube/strategy/validate.h"

static void validate_requirement(const struct spot *r)
{
	struct bytes op = bytes_of(tree_text(r->node, "operator"));
	bool values = tree_first(r->node, "values");

	if (bytes_is(op, "In") || bytes_is(op, "NotIn")) {
		if (!values)
			cause(
			    AT(r, "values"),
			    "Required value: must be specified when `operator` is 'In' or 'NotIn'");
	} else if (!bytes_is(op, "Exists") && !bytes_is(op, "DoesNotExist")) {
		cause_invalid_text(AT(r, "operator"), op.p, "not a valid selector operator");
	} else if (values) {
		cause(AT(r, "values"), "Forbidden: may not be specified when `operator` is "
				       "'Exists' or 'DoesNotExist'");
	}
	must_be_name(AT(r, "key"), NAME_QUALIFIED, tree_text(r->node, "key"));
}

/* False: the selector cannot be used at all. */
static bool validate_selector(const struct spot *selector)
{
	int before = tree_count(selector->causes, "");

	must_be_labels(AT(selector, "matchLabels"));
	spot_each (requirement, AT(selector, "matchExpressions"))
		validate_requirement(requirement);
	if (tree_count(selector->causes, "") > before) {
		cause_invalid(selector, "invalid label selector");
		return false;
	}
	if (!selector->node)
		must_be_set(selector);
	else if (!tree_first(selector->node, "matchLabels") &&
		 !tree_first(selector->node, "matchExpressions"))
		cause(selector, "Invalid value: {}: empty selector is invalid for deployment");
	return true;
}

static void validate_replicas(const struct spot *spec)
{
	const struct spot *labels = AT(spec, "template.metadata.labels");

	must_not_be_negative(AT(spec, "replicas"));
	if (!validate_selector(AT(spec, "selector")))
		return;
	if (!selector_matches(tree_get(spec->node, "selector"), labels->node))
		cause_invalid(labels, "`selector` does not match template `labels`");
	/* The API server leaves "metadata" out of this path. */
	must_be_labels(&(struct spot){.parent = spec,
				      .name = "template.labels",
				      .node = labels->node,
				      .causes = spec->causes});
	validate_pod_spec(AT(spec, "template.spec"));
	must_be_one_of(AT(spec, "template.spec.restartPolicy"), "\"Always\"");
	if (tree_get(spec->node, "template.spec.activeDeadlineSeconds"))
		cause(AT(spec, "template.spec.activeDeadlineSeconds"),
		      "Forbidden: activeDeadlineSeconds in ReplicaSet is not Supported");
}

/* A number of pods or a percentage, which is returned; 0 for other text. */
static int64_t validate_share(const struct spot *share)
{
	const char *text = spot_text(share);
	size_t digits = strspn(text, "0123456789");

	must_not_be_negative(share);
	if (digits && strcmp(text + digits, "%") == 0)
		return strtoll(text, NULL, 10);
	if (cJSON_IsString(share->node))
		cause_invalid(
		    share, "a valid percent string must be a numeric string followed by an ending "
			   "'%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')");
	return tree_int(share->node, "");
}

void validate_budget(const struct spot *budget, const cJSON *)
{
	const struct spot *shares[] = {AT(budget, "spec.minAvailable"),
				       AT(budget, "spec.maxUnavailable")};

	if (shares[0]->node && shares[1]->node)
		cause_invalid(AT(budget, "spec"),
			      "minAvailable and maxUnavailable cannot be both set");
	for (size_t i = 0; i < sizeof shares / sizeof *shares; i++)
		if (validate_share(shares[i]) > 100 && *spot_text(shares[i]))
			cause_invalid(shares[i], "must not be greater than 100%");
}

static void validate_strategy(const struct spot *strategy)
{
	const struct spot *rolling = AT(strategy, "rollingUpdate"),
			  *unavailable = AT(rolling, "maxUnavailable");

	if (tree_is(strategy->node, "type", "RollingUpdate")) {
		int64_t fewer = validate_share(unavailable),
			more = validate_share(AT(rolling, "maxSurge"));
		if (!fewer && !more)
			cause_invalid(unavailable, "may not be 0 when `maxSurge` is 0");
		if (*spot_text(unavailable) && fewer > 100)
			cause_invalid(unavailable, "must not be greater than 100%");
	} else if (!tree_is(strategy->node, "type", "Recreate")) {
		cause(strategy,
		      "Unsupported value: {\"Type\":\"%s\",\"RollingUpdate\":null}: supported "
		      "values: \"Recreate\", \"RollingUpdate\"",
		      tree_text(strategy->node, "type"));
	} else if (rolling->node) {
		cause(rolling,
		      "Forbidden: may not be specified when strategy `type` is 'Recreate'");
	}
}

void validate_deployment(const struct spot *deployment, const cJSON *old)
{
	const struct spot *spec = AT(deployment, "spec"),
			  *deadline = AT(spec, "progressDeadlineSeconds");

	validate_replicas(spec);
	validate_strategy(AT(spec, "strategy"));
	must_not_be_negative(AT(spec, "minReadySeconds"));
	must_not_be_negative(AT(spec, "revisionHistoryLimit"));
	must_not_be_negative(deadline);
	if (tree_int(deadline->node, "") <= tree_int(spec->node, "minReadySeconds"))
		cause_invalid(deadline, "must be greater than minReadySeconds");
	must_be_unchanged(deployment, old, "spec.selector");
}

void validate_set(const struct spot *set, const cJSON *old)
{
	validate_replicas(AT(set, "spec"));
	must_not_be_negative(AT(set, "spec.minReadySeconds"));
	must_be_unchanged(set, old, "spec.selector");
}

/* Claim templates count as volumes of the Pod template. */
static void validate_with_claims(const struct spot *set)
{
	const char *volumes = "spec.template.spec.volumes";
	cJSON *copy = tree_copy(set->node, "");

	tree_each (claim, set->node, "spec.volumeClaimTemplates") {
		const char *name = tree_text(claim, "metadata.name");
		if (!*name || tree_find(copy, volumes, "name", name))
			continue;
		cJSON *volume = tree_append(copy, volumes, cJSON_CreateObject());
		tree_set_text(volume, "name", name);
		tree_set_text(volume, "persistentVolumeClaim.claimName", name);
	}
	validate_set(&(struct spot){.node = copy, .causes = set->causes}, NULL);
	cJSON_Delete(copy);
}

void validate_stateful_set(const struct spot *set, const cJSON *old)
{
	static const char *const fixed[] = {"spec.selector", "spec.serviceName",
					    "spec.volumeClaimTemplates",
					    "spec.podManagementPolicy"};
	cJSON *now = object_normalized(set->node);

	validate_with_claims(set);
	for (size_t i = 0; old && i < sizeof fixed / sizeof *fixed; i++)
		if (!tree_equal(tree_get(now, fixed[i]), tree_get(old, fixed[i])))
			cause(AT(set, "spec"),
			      "Forbidden: updates to statefulset spec for fields other than "
			      "'replicas', 'ordinals', 'template', 'updateStrategy', "
			      "'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and "
			      "'minReadySeconds' are forbidden");
	cJSON_Delete(now);
}

void validate_job(const struct spot *job, const cJSON *old)
{
	const struct spot *pod = AT(job, "spec.template.spec");

	validate_pod_spec(pod);
	if (tree_is(pod->node, "restartPolicy", "Always"))
		cause(AT(pod, "restartPolicy"),
		      "Required value: valid values: \"OnFailure\", \"Never\"");
	must_be_unchanged(job, old, "spec.completions");
	if (!old)
		return;
	cJSON *now = object_normalized(job->node);
	must_be_unchanged(&(struct spot){.node = now, .causes = job->causes}, old, "spec.template");
	cJSON_Delete(now);
}

/* The numbers of `1-5,7,10-30/2`, but for the steps, must be in the field's range. */
static void put_range_fault(struct buf *why, const char *field, int least, int most)
{
	for (const char *part = field, *c = field; *c && *c != ' ' && !why->n; c++) {
		part = *c == ',' ? c + 1 : part;
		if (*c < '0' || *c > '9' || (c > part && c[-1] != '-'))
			continue;
		long long n = strtoll(c, NULL, 10);
		if (n < least || n > most)
			buf_printf(why,
				   n < least ? "beginning of range (%lld) below minimum (%d): %.*s"
					     : "end of range (%lld) above maximum (%d): %.*s",
				   n, n < least ? least : most, (int)strcspn(part, ", "), part);
	}
}

static void validate_schedule(const struct spot *schedule)
{
	enum { FIELDS = 5 };
	static const int ranges[FIELDS][2] = {{0, 59}, {0, 23}, {1, 31}, {1, 12}, {0, 6}};
	const char *text = spot_text(schedule);
	scoped(buf) why = {0};
	int n = 0;

	if (!must_be_set(schedule) || *text == '@')
		return;
	for (const char *c = text; *(c += strspn(c, " ")); c += strcspn(c, " "), n++)
		if (n < FIELDS)
			put_range_fault(&why, c, ranges[n][0], ranges[n][1]);
	if (n != FIELDS) {
		buf_clear(&why);
		buf_printf(&why, "expected exactly 5 fields, found %d: [%s]", n, text);
	}
	if (why.n)
		cause_invalid(schedule, why.p);
}

void validate_cron_job(const struct spot *cron, const cJSON *)
{
	validate_schedule(AT(cron, "spec.schedule"));
	must_be_one_of(AT(cron, "spec.concurrencyPolicy"), "\"Allow\", \"Forbid\", \"Replace\"");
	validate_job(AT(cron, "spec.jobTemplate"), NULL);
}

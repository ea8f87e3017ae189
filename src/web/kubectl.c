/* The parts of kubectl that a page leaves out to stay small.  No controller acts on what they write. */
#include "describe/describe.h"
#include "kubectl/verbs.h"
#include "printers/go_template.h"

#define NOT_HERE "is left out of this page: the program etcdscope has it"

const char *describe_needs(const char *kind)
{
	(void)kind;
	return "Event";
}

void describe_put(struct buf *out, const cJSON *object, const cJSON *others, int64_t now_us)
{
	(void)others;
	(void)now_us;
	describe_put_template(out, object);
}

void describe_put_template(struct buf *out, const cJSON *template)
{
	(void)template;
	buf_puts(out, "The description " NOT_HERE
		      ".  Here `kubectl get -o yaml` and `kubectl get events` show its facts.\n");
}

bool go_template_put(struct buf *out, const char *template, const cJSON *tree, struct buf *err)
{
	(void)out;
	(void)template;
	if (tree)
		buf_puts(err, "go-template " NOT_HERE);
	return !tree;
}

static void refuse(struct kubectl *k)
{
	kubectl_fail(k, "%s " NOT_HERE, k->verb->name);
}

const struct verb verb_create_role = {.name = "create role", .begin = refuse};
const struct verb verb_create_cluster_role = {.name = "create clusterrole", .begin = refuse};
const struct verb verb_create_binding = {.name = "create rolebinding", .begin = refuse};
const struct verb verb_create_cluster_binding = {.name = "create clusterrolebinding",
						 .begin = refuse};
const struct verb verb_create_quota = {.name = "create quota", .begin = refuse};
const struct verb verb_create_priority_class = {.name = "create priorityclass", .begin = refuse};
const struct verb verb_create_budget = {.name = "create poddisruptionbudget", .begin = refuse};
const struct verb verb_create_ingress = {.name = "create ingress", .begin = refuse};
const struct verb verb_autoscale = {.name = "autoscale", .begin = refuse};
const struct verb verb_events = {.name = "events", .begin = refuse};

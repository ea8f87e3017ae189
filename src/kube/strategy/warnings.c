/* What the API server stores, but warns of (Kubernetes: pkg/api/pod/warnings.go). */

#include "kube/strategy/names.h"
#include "kube/strategy/strategy.h"

const char *strategy_pod_spec_path(const cJSON *object)
{
	if (tree_is(object, "kind", "Pod"))
		return "spec";
	return tree_is(object, "kind", "CronJob") ? "spec.jobTemplate.spec.template.spec"
						  : "spec.template.spec";
}

/* 100m of memory is a tenth of a byte; the canonical form has the m only for a fraction. */
static void warn_of_fractions(const struct spot *amounts)
{
	spot_each (s, amounts) {

		if (s->node == tree_get(amounts->node, "memory") && strchr(spot_text(s), 'm'))
			cause(s, "fractional byte value \"%s\" is invalid, must be an integer",
			      spot_text(s));
	}
}

static void warn_of_containers(const struct spot *containers)
{
	spot_each (c, containers) {
		warn_of_fractions(AT(c, "resources.limits"));
		warn_of_fractions(AT(c, "resources.requests"));
		spot_each (variable, AT(c, "env")) {
			const char *name = tree_text(variable->node, "name");

			if (tree_find(c->node, "env", "name", name) != variable->node &&
			    !strstr(tree_text(variable->node, "value"), "$("))
				cause(variable,
				      "hides previous definition of \"%s\", which may be dropped "
				      "when using apply",
				      name);
		}
	}
}

void strategy_put_warnings(struct buf *out, const cJSON *object, bool is_new)
{
	const struct spot root = {.node = object, .causes = cJSON_CreateArray()};
	const struct spot *spec = AT(&root, strategy_pod_spec_path(object)),
			  *name = AT(&root, "metadata.name");
	scoped(buf) faults = {0};

	if (is_new && spec->node && !tree_is(object, "kind", "DaemonSet") &&
	    name_put_faults(&faults, NAME_LABEL, spot_text(name), " "))
		cause(name,
		      "this is used in %s, which can result in surprising behavior; a DNS label is "
		      "recommended: [%s]",
		      tree_is(object, "kind", "Pod") ? "the Pod's hostname"
						     : "Pod names and hostnames",
		      faults.p);
	warn_of_containers(AT(spec, "initContainers"));
	warn_of_containers(AT(spec, "containers"));
	tree_each (text, root.causes, "")
		buf_printf(out, "Warning: %s\n", text->valuestring);
	cJSON_Delete(root.causes);
}

/* What a server says about itself: its kinds, its release, its address, whom it obeys.   */
#include "kube/components/api.h"
#include "commands/kubectl/output.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"

static bool connects(struct kubectl *k)
{
	if (!kube_is_on(k->w) || !kube_listens(k->w, kubectl_server(k)))
		kubectl_no_server(k);
	return !k->stopped;
}

static int by_group_and_name(const void *left, const void *right)
{
	const struct resource *a = left, *b = right;
	int order = bytes_cmp(resource_group(a), resource_group(b));

	return order ? order : strcmp(a->plural, b->plural);
}

static bool is_wanted(const struct kubectl *k, const struct resource *r)
{
	return kubectl_number(k, "namespaced", r->namespaced) == r->namespaced &&
	       (!kubectl_has(k, "api-group") ||
		bytes_is(resource_group(r), kubectl_flag(k, "api-group")));
}

static void list_resources(struct kubectl *k)
{
	struct buf *rows = kubectl_buf(k);
	VEC(struct resource) all = {0};

	if (!output_is(k, "") && !output_is(k, "name")) {
		kubectl_lacks(k, "any -o but name");
		return;
	}
	for (size_t i = 0; kubectl_resource_at(k, i); i++) {
		const struct resource *r = kubectl_resource_at(k, i);
		bool is_other_version = all.n && by_group_and_name(r, &all.v[all.n - 1]) == 0;

		if (is_wanted(k, r) && !is_other_version)
			vec_push(&all, *r);
	}
	if (all.n)
		qsort(all.v, all.n, sizeof *all.v, by_group_and_name);
	if (output_is(k, "") && !kubectl_on(k, "no-headers"))
		buf_puts(rows, "NAME\tSHORTNAMES\tAPIVERSION\tNAMESPACED\tKIND\n");
	for (size_t i = 0; i < all.n; i++) {
		const struct resource *r = &all.v[i];

		if (output_is(k, "name"))
			buf_printf(rows, "%s\n", kubectl_plural(k, r));
		else
			buf_printf(rows, "%s\t%s\t%s\t%s\t%s\n", r->plural, r->short_name,
				   r->api_version, r->namespaced ? "true" : "false", r->kind);
	}
	table_put(k->out, buf_bytes(rows), &(struct table_widths){0});
	vec_free(&all);
}

static void list_versions(struct kubectl *k)
{
	cJSON *set = kubectl_own(k, cJSON_CreateObject());

	if (!connects(k))
		return;
	cJSON_AddTrueToObject(set, "autoscaling/v1"); /* the one group that is served in two */
	for (size_t i = 0; kubectl_resource_at(k, i); i++)
		tree_set_entry(set, kubectl_resource_at(k, i)->api_version, cJSON_CreateTrue());
	const cJSON **versions = tree_sorted(set);
	for (const cJSON **v = versions; *v; v++)
		buf_printf(k->out, "%s\n", (*v)->string);
	free(versions);
}

static void print_version(struct kubectl *k)
{
	buf_puts(k->out, "Client Version: v1.34.3\nKustomize Version: v5.7.1\n");
	if (!kubectl_on(k, "client") && connects(k))
		buf_puts(k->out, "Server Version: v1.34.3\n");
}

static void print_address(struct kubectl *k)
{
	if (connects(k))
		buf_printf(k->out, "Kubernetes control plane is running at https://%s\n",
			   kubectl_address(k));
	buf_puts(
	    k->out,
	    "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n");
}

static void refuse_top(struct kubectl *k)
{
	if (connects(k))
		kubectl_fail(k, "Metrics API not available");
}

static void refuse_roles(struct kubectl *k)
{
	kubectl_fail(k, ROLES_NOT_SIMULATED);
}

/* No user but the administrator has a right unless a binding gives one, and those are not evaluated. */
static void answer_for_others(struct kubectl *k)
{
	if (k->collected)
		refuse_roles(k);
	kubectl_fail_plainly(k, "no");
}

static void can_i(struct kubectl *k)
{
	if (k->nargs != 2) {
		kubectl_fail(
		    k,
		    "you must specify two arguments: verb resource or verb "
		    "resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.");
	} else if (*kubectl_flag(k, "as")) {
		cJSON *flags = kubectl_own(k, tree_copy(k->flags, ""));

		/* The roles that every real cluster has are about these. */
		if (strstr(kubectl_flag(k, "as"), "system:") || *k->args[1] == '/' ||
		    strstr(k->args[1], "selfsubject"))
			refuse_roles(k);
		tree_remove(flags, "as");
		k->flags = kubectl_keep_tree(k, flags);
		targets_collect_kind(k, "RoleBinding", kubectl_namespace(k));
		targets_collect_kind(k, "ClusterRoleBinding", "");
		kubectl_each(k, targets_list, answer_for_others);
	} else if (connects(k)) {
		buf_puts(k->out, "yes\n");
	}
}

const struct verb verb_api_resources = {
    .name = "api-resources",
    .usage = "",
    .summary = "Lists resource types, even those not simulated",
    .flags = "api-group namespaced no-headers output",
    .begin = list_resources,
};

const struct verb verb_api_versions = {
    .name = "api-versions",
    .usage = "",
    .summary = "Lists the API groups and versions",
    .flags = "",
    .begin = list_versions,
};

const struct verb verb_version = {
    .name = "version",
    .usage = "",
    .summary = "Prints the simulated Kubernetes version",
    .flags = "client",
    .begin = print_version,
};

const struct verb verb_cluster_info = {
    .name = "cluster-info",
    .usage = "",
    .summary = "Prints the API server's address",
    .flags = "",
    .begin = print_address,
};

const struct verb verb_top = {
    .name = "top",
    .usage = "pods|nodes",
    .summary = "Fails, because there is no metrics server",
    .flags = "all-namespaces selector sort-by",
    .begin = refuse_top,
};

const struct verb verb_can_i = {
    .name = "auth can-i",
    .usage = "VERB TYPE",
    .summary = "Answers yes or no for a verb and a resource",
    .flags = "all-namespaces",
    .begin = can_i,
};

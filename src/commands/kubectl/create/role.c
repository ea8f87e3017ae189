/* kubectl create role, rolebinding, and the same for the whole cluster.  They are stored and have no effect. */
#include "commands/kubectl/verbs.h"

#define RBAC "rbac.authorization.k8s.io"

/* TYPE[/SUBRESOURCE] goes into the rule of its group. */
static void add_resource(struct kubectl *k, cJSON *rules, const char *word)
{
	struct bytes type = {word, strcspn(word, "/")};
	const struct resource *r = resource_named(type);
	struct bytes group = r ? resource_group(r) : BYTES("");
	const char *key = kubectl_format(k, "%.*s", (int)group.n, group.p);
	cJSON *rule = tree_entry(rules, key);

	if (!r && *word != '*')
		kubectl_fail_plainly(
		    k, kubectl_format(k, "the server doesn't have a resource type \"%.*s\"",
				      (int)type.n, type.p));
	if (!rule) {
		rule = tree_set_entry(rules, key, cJSON_CreateObject());
		tree_append(rule, "apiGroups", tree_new_text(group));
		tree_set(rule, "verbs", tree_copy(kubectl_list(k, "verb"), ""));
		tree_set(rule, "resourceNames", tree_copy(k->flags, "resource-name"));
	}
	tree_append(
	    rule, "resources",
	    cJSON_CreateString(kubectl_format(k, "%s%s", r ? r->plural : "*", word + type.n)));
}

static void begin_role(struct kubectl *k)
{
	cJSON *role = create_begin(k, k->verb == &verb_create_role ? "Role" : "ClusterRole");
	cJSON *rules = kubectl_own(k, cJSON_CreateObject());

	if (!*kubectl_flag(k, "verb") || !*kubectl_flag(k, "resource"))
		kubectl_fail(k, "at least one %s must be specified",
			     *kubectl_flag(k, "verb") ? "resource" : "verb");
	tree_each (word, kubectl_list(k, "resource"), "")
		add_resource(k, rules, word->valuestring);
	const cJSON **sorted = tree_sorted(rules);
	for (const cJSON **rule = sorted; *rule; rule++)
		tree_append(role, "rules", tree_copy(*rule, ""));
	free(sorted);
	create_send(k, role);
}

static cJSON *new_reference(const char *group, const char *kind, const char *name)
{
	cJSON *reference = cJSON_CreateObject();

	tree_set_text(reference, "apiGroup", group);
	tree_set_text(reference, "kind", kind);
	tree_set_text(reference, "name", name);
	return reference;
}

static void begin_binding(struct kubectl *k)
{
	cJSON *binding =
	    create_begin(k, k->verb == &verb_create_binding ? "RoleBinding" : "ClusterRoleBinding");
	const char *role = kubectl_flag(k, "role"), *cluster_role = kubectl_flag(k, "clusterrole");

	if (!*role == !*cluster_role)
		kubectl_fail(k, "exactly one of clusterrole or role must be specified");
	tree_set(binding, "roleRef",
		 new_reference(RBAC, *role ? "Role" : "ClusterRole", *role ? role : cluster_role));
	tree_each (user, k->flags, "user")
		tree_append(binding, "subjects", new_reference(RBAC, "User", user->valuestring));
	tree_each (group, k->flags, "group")
		tree_append(binding, "subjects", new_reference(RBAC, "Group", group->valuestring));
	tree_each (account, k->flags, "serviceaccount") {
		const cJSON *parts = kubectl_split(k, account->valuestring, ':');
		cJSON *subject = new_reference("", "ServiceAccount", tree_text(parts, "1"));

		if (tree_count(parts, "") != 2)
			kubectl_fail(k, "serviceaccount must be <namespace>:<name>");
		tree_set_text(tree_append(binding, "subjects", subject), "namespace",
			      tree_text(parts, "0"));
	}
	create_send(k, binding);
}

const struct verb verb_create_role = {
    .name = "create role",
    .usage = "NAME --verb=VERB --resource=TYPE",
    .summary = "Stores a Role; RBAC is not simulated",
    .flags = "verb resource resource-name" CREATE_FLAGS,
    .begin = begin_role,
    GENERATOR,
};

const struct verb verb_create_cluster_role = {
    .name = "create clusterrole",
    .usage = "NAME --verb=VERB --resource=TYPE",
    .summary = "Stores a ClusterRole",
    .flags = "verb resource resource-name" CREATE_FLAGS,
    .begin = begin_role,
    GENERATOR,
};

const struct verb verb_create_binding = {
    .name = "create rolebinding",
    .usage = "NAME --role=NAME --user=NAME",
    .summary = "Stores a RoleBinding",
    .flags = "role clusterrole user group serviceaccount" CREATE_FLAGS,
    .begin = begin_binding,
    GENERATOR,
};

const struct verb verb_create_cluster_binding = {
    .name = "create clusterrolebinding",
    .usage = "NAME --clusterrole=NAME --user=NAME",
    .summary = "Stores a ClusterRoleBinding",
    .flags = "clusterrole! user group serviceaccount" CREATE_FLAGS,
    .begin = begin_binding,
    GENERATOR,
};

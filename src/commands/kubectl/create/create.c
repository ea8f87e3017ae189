/* kubectl create -f and replace -f, and the end of every verb that makes an object from flags. */
#include "commands/kubectl/manifest.h"
#include "commands/kubectl/output.h"
#include "commands/kubectl/verbs.h"
#include "kube/object/object.h"
#include "base/go/number.h"

/* How kubectl begins the error of a `create KIND`; NULL: it passes the server's on. */
static const char *failure_of(struct kubectl *k)
{
	static const char *const words[][2] = {{"Deployment", "deployment:"},
					       {"ConfigMap", "configmap:"},
					       {"Secret", "secret"},
					       {"ServiceAccount", "serviceaccount:"},
					       {"Job", "job:"},
					       {"CronJob", "cronjob:"},
					       {"Ingress", "ingress:"},
					       {"RoleBinding", "rolebinding:"},
					       {"ClusterRoleBinding", "clusterrolebinding:"},
					       {"ResourceQuota", "quota:"},
					       {"PriorityClass", "priorityclass:"},
					       {"PodDisruptionBudget", "poddisruptionbudgets:"}};

	if (k->verb->names_service_type)
		return kubectl_format(k,
				      "%s service:", tree_text(k->target->manifest, "spec.type"));
	for (size_t i = 0; i < sizeof words / sizeof *words && !k->target->file; i++)
		if (tree_is(k->target->manifest, "kind", words[i][0]))
			return words[i][1];
	return NULL;
}

static void created(struct kubectl *k)
{
	if (!kube_ok(k->reply) && failure_of(k))
		kubectl_fail(k, "failed to create %s %s", failure_of(k), kubectl_reply_text(k));
	else if (!kubectl_refused(k, kubectl_when(k, "creating")))
		output_reply(k);
}

static const cJSON *body_of(struct kubectl *k)
{
	return kubectl_on(k, "save-config") ? manifest_annotated(k, k->target->manifest)
					    : k->target->manifest;
}

static void create_target(struct kubectl *k)
{
	kubectl_ask(k, (struct kube_request){.verb = KUBE_CREATE, .body = body_of(k)}, created);
}

cJSON *create_named(struct kubectl *k, const char *kind, const char *name)
{
	cJSON *object = kubectl_own(k, cJSON_CreateObject());

	tree_set_text(object, "apiVersion", resource_of_kind(kind)->api_version);
	tree_set_text(object, "kind", kind);
	tree_set_text(object, "metadata.name", name);
	return object;
}

cJSON *create_begin(struct kubectl *k, const char *kind)
{
	if (k->dash != 1)
		kubectl_usage(k,
			      kubectl_format(k, "exactly one NAME is required, got %zu", k->dash));
	else if (!*k->args[0])
		kubectl_fail(k, "name must be specified");
	return create_named(k, kind, k->stopped ? "" : k->args[0]);
}

void create_send(struct kubectl *k, cJSON *object)
{
	const struct resource *r = resource_of_kind(tree_text(object, "kind"));

	if (r->namespaced)
		tree_set_text(object, "metadata.namespace", kubectl_flag(k, "namespace"));
	const cJSON *kept = kubectl_keep_tree(k, kubectl_own(k, object_normalized(object)));
	kubectl_collect(k, (struct target){.resource = r,
					   .ns = r->namespaced ? kubectl_namespace(k) : "",
					   .manifest = kept});
	kubectl_each(k, create_target, NULL);
}

void create_set_labels(struct kubectl *k, cJSON *object, const char *path, const char *text)
{
	if (*text)
		tree_remove(object, path);
	tree_each (pair, kubectl_split(k, text, ','), "") {
		const cJSON *parts = kubectl_split(k, pair->valuestring, '=');

		if (tree_count(parts, "") != 2)
			kubectl_fail(k, "unexpected label spec: %s", pair->valuestring);
		tree_set_entry(tree_map(object, path), tree_text(parts, "0"),
			       tree_copy(parts, "1"));
	}
}

cJSON *create_number_or_text(const char *text)
{
	int64_t n;

	return go_parse_int(bytes_of(text), 10, &n, NULL) && n == (int32_t)n
		   ? tree_new_int(n)
		   : cJSON_CreateString(text);
}

void create_from_files(struct kubectl *k, kubectl_step *visit, kubectl_step *then)
{
	if (k->nargs) {
		struct buf *words = kubectl_buf(k);
		for (size_t i = 0; i < k->nargs; i++)
			buf_printf(words, "%s%s", i ? " " : "", k->args[i]);
		kubectl_usage(k, kubectl_format(k, "Unexpected args: [%s]", words->p));
	}
	if (!kubectl_has(k, "filename"))
		kubectl_fail(k, "must specify one of -f and -k");
	manifest_collect(k);
	if (!k->collected && !k->failures)
		kubectl_fail(k, "no objects passed to %s", k->verb->name);
	kubectl_each(k, visit, then);
}

static void begin_create(struct kubectl *k)
{
	create_from_files(k, create_target, NULL);
}

static void replaced(struct kubectl *k)
{
	if (!kubectl_refused(k, kubectl_when(k, "replacing")))
		output_reply(k);
}

/* A manifest without a resourceVersion gets the present one, and so overwrites whatever is there. */
static void replace_present(struct kubectl *k)
{
	cJSON *body = kubectl_own(k, tree_copy(body_of(k), ""));

	tree_set(body, "metadata.resourceVersion",
		 tree_copy(k->reply->object, "metadata.resourceVersion"));
	kubectl_ask(k, (struct kube_request){.verb = KUBE_UPDATE, .body = body}, replaced);
}

static void replace_target(struct kubectl *k)
{
	if (*tree_text(k->target->manifest, "metadata.resourceVersion"))
		kubectl_ask(k, (struct kube_request){.verb = KUBE_UPDATE, .body = body_of(k)},
			    replaced);
	else
		kubectl_ask(k, (struct kube_request){.verb = KUBE_GET}, replace_present);
}

static void begin_replace(struct kubectl *k)
{
	create_from_files(k, replace_target, NULL);
}

static void begin_namespace(struct kubectl *k)
{
	create_send(k, create_begin(k, "Namespace"));
}

static void begin_account(struct kubectl *k)
{
	create_send(k, create_begin(k, "ServiceAccount"));
}

const struct verb verb_create = {
    .name = "create",
    .usage = "-f FILE",
    .summary = "Creates the objects in a manifest",
    .flags = "filename recursive selector record" CREATE_FLAGS,
    .begin = begin_create,
    .manager = "kubectl-create",
    .done = "created",
};

const struct verb verb_replace = {
    .name = "replace",
    .usage = "-f FILE",
    .summary = "Replaces objects; checks resourceVersion if set",
    .flags = "filename" CREATE_FLAGS,
    .begin = begin_replace,
    .manager = "kubectl-replace",
    .done = "replaced",
};

const struct verb verb_create_namespace = {
    .name = "create namespace",
    .usage = "NAME",
    .summary = "Creates a Namespace",
    .flags = CREATE_FLAGS,
    .begin = begin_namespace,
    GENERATOR,
};

const struct verb verb_create_account = {
    .name = "create serviceaccount",
    .usage = "NAME",
    .summary = "Creates a ServiceAccount",
    .flags = CREATE_FLAGS,
    .begin = begin_account,
    GENERATOR,
};

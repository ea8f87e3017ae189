#include "commands/kubectl/targets.h"

#include "commands/kubectl/filter.h"
#include "commands/kubectl/manifest.h"
#include "kube/machinery/meta.h"
#include "kube/object/object.h"
#include "sim/cluster/world.h"

#define NOT_ONE_NAME "arguments in resource/name form must have a single resource and name"

enum { RETRY_MS = 1000 };

static bool add(struct kubectl *k, const char *type, const char *name)
{
	const struct resource *r = kubectl_resource_named(k, bytes_of(type));
	bool everywhere = kubectl_on(k, "all-namespaces");

	if (!r)
		return kubectl_fail(k, "the server doesn't have a resource type \"%.*s\"",
				    (int)strcspn(type, "."), type);
	if (name && r->namespaced && everywhere)
		return kubectl_fail(k,
				    "a resource cannot be retrieved by name across all namespaces");
	k->across_namespaces |= !k->collected && r->namespaced && everywhere;
	kubectl_collect(
	    k, (struct target){.resource = r,
			       .ns = r->namespaced && !everywhere ? kubectl_namespace(k) : "",
			       .name = name});
	return true;
}

static bool add_pair(struct kubectl *k, const char *pair)
{
	const char *slash = strchr(pair, '/');

	if (strchr(slash + 1, '/'))
		return kubectl_fail(
		    k, "arguments in resource/name form may not have more than one slash");
	if (slash == pair || !slash[1] || memchr(pair, ',', (size_t)(slash - pair)))
		return kubectl_fail(k, NOT_ONE_NAME);
	return add(k, kubectl_format(k, "%.*s", (int)(slash - pair), pair), slash + 1);
}

/* Each of the types with each of the names behind the first argument. */
static void add_types(struct kubectl *k, const char *text, size_t n)
{
	const cJSON *types = kubectl_split(k, text, ',');

	for (const cJSON *type = types->child; type && !k->stopped; type = type->next) {
		if (n > 1 && !*type->valuestring)
			kubectl_fail(k, NOT_ONE_NAME);
		if (n > 1 && strcmp(text, "all") == 0)
			kubectl_fail(k, "you must specify only one resource");
		if (!*type->valuestring || tree_find(types, "", "", type->valuestring) != type)
			continue;
		if (tree_is(type, "", "all"))
			add_types(k, "po,rc,svc,ds,deploy,rs,sts,hpa,cj,jobs", n);
		else if (n == 1)
			add(k, type->valuestring, NULL);
		else
			for (size_t i = 1; i < n; i++)
				add(k, type->valuestring, k->args[i]);
	}
}

static bool selects(const struct kubectl *k)
{
	return *kubectl_flag(k, "selector") || *kubectl_flag(k, "field-selector") ||
	       kubectl_on(k, "all");
}

/* NULL: the arguments and flags go together. */
static const char *contradiction(const struct kubectl *k, size_t n, size_t pairs)
{
	if (pairs && pairs < n)
		return "there is no need to specify a resource type as a separate argument when "
		       "passing arguments in resource/name form (e.g. 'kubectl get "
		       "resource/<resource_name>' instead of 'kubectl get resource "
		       "resource/<resource_name>'";
	if (kubectl_has(k, "filename"))
		return n ? "when paths, URLs, or stdin is provided as input, you may not specify "
			   "resource arguments as well"
			 : NULL;
	if (n && kubectl_on(k, "local"))
		return "you must specify resources by --filename when --local is set.\nExample "
		       "resource specifications include:\n   '-f rsrc.yaml'\n   "
		       "'--filename=rsrc.json'";
	if (selects(k)) {
		if (pairs)
			return "selectors and the all flag cannot be used when passing "
			       "resource/name arguments";
		if (n > 1)
			return "name cannot be provided when a selector is specified";
		return n ? NULL : "at least one resource must be specified to use a selector";
	}
	if (!n)
		return "You must provide one or more resources by argument or filename.\nExample "
		       "resource specifications include:\n   '-f rsrc.yaml'\n   "
		       "'--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'";
	return NULL;
}

bool targets_read(struct kubectl *k, size_t n, bool all)
{
	size_t pairs = 0;

	for (size_t i = 0; i < n; i++)
		pairs += strchr(k->args[i], '/') != NULL;
	const char *wrong = contradiction(k, n, pairs);
	if (wrong)
		return kubectl_fail(k, "%s", wrong);
	for (size_t i = 0; i < pairs; i++)
		add_pair(k, k->args[i]);
	if (!n)
		manifest_collect(k);
	else if (!pairs)
		add_types(k, k->args[0], n);
	if (n == 1 && !pairs && !all && !selects(k))
		return kubectl_fail(k, "resource(s) were provided, but no name was specified");
	for (const struct target *t = k->collected; t; t = t->earlier)
		k->several_kinds |= t->resource != k->collected->resource;
	k->single = k->collected && k->collected->name && !k->collected->earlier;
	return !k->stopped;
}

const char *targets_group_version(struct kubectl *k, const struct resource *r)
{
	return kubectl_format(k, "%s%s", resource_group(r).n ? "" : "/", r->api_version);
}

static void found(struct kubectl *k, const cJSON *object)
{
	struct target t = *k->target;

	t.object = object;
	t.ns = tree_text(object, "metadata.namespace");
	t.name = tree_text(object, "metadata.name");
	kubectl_collect(k, t);
}

static void got_namespace(struct kubectl *k)
{
	if (k->reply->code != HTTP_NOT_FOUND)
		k->reply = k->missing;
	k->got(k);
}

static void check_namespace(struct kubectl *k)
{
	const char *ns = k->target->ns;

	k->missing = k->reply;
	if (k->reply->code == HTTP_NOT_FOUND && *ns && strcmp(ns, "default") != 0)
		kubectl_ask(k,
			    (struct kube_request){.verb = KUBE_GET,
						  .resource = resource_of_kind("Namespace"),
						  .ns = "",
						  .name = ns},
			    got_namespace);
	else
		k->got(k);
}

void targets_get(struct kubectl *k, kubectl_step *next)
{
	k->got = next;
	kubectl_ask(k, (struct kube_request){.verb = KUBE_GET}, check_namespace);
}

static void got(struct kubectl *k)
{
	if (!(k->reply->code == HTTP_NOT_FOUND && kubectl_on(k, "ignore-not-found")) &&
	    !kubectl_refused(k, ""))
		found(k, k->reply->object);
}

static void listed(struct kubectl *k)
{
	const struct resource *r = k->target->resource;
	struct buf *context = kubectl_buf(k);
	struct filter filter;

	if (k->reply->code == HTTP_BAD_REQUEST)
		buf_printf(context,
			   "Unable to find \"%s, Resource=%s\" that match label selector %s, field "
			   "selector %s: ",
			   targets_group_version(k, r), r->plural,
			   kubectl_quote(k, kubectl_flag(k, "selector")),
			   kubectl_quote(k, kubectl_flag(k, "field-selector")));
	if (kubectl_refused(k, context->p) || !filter_read(k, r, &filter, context))
		return;
	for (size_t i = 0; i < k->reply->nitems; i++)
		if (filter_passes(&filter, k->reply->items[i].object))
			found(k, k->reply->items[i].object);
	if (k->reply->continue_token)
		kubectl_ask(k,
			    (struct kube_request){.verb = KUBE_LIST,
						  .limit = k->request.limit,
						  .continue_token = k->reply->continue_token},
			    listed);
}

void targets_fetch(struct kubectl *k)
{
	int64_t page =
	    strstr(k->verb->flags, "chunk-size") ? kubectl_number(k, "chunk-size", 500) : 0;

	if (kubectl_on(k, "local"))
		found(k,
		      kubectl_keep_tree(k, kubectl_own(k, object_normalized(k->target->manifest))));
	else if (k->target->name)
		targets_get(k, got);
	else
		kubectl_ask(k,
			    (struct kube_request){.verb = KUBE_LIST, .limit = page > 0 ? page : 0},
			    listed);
}

void targets_collect_kind(struct kubectl *k, const char *kind, const char *ns)
{
	kubectl_collect(k, (struct target){.resource = resource_of_kind(kind), .ns = ns});
}

void targets_take_list(struct kubectl *k)
{
	k->stopped = kubectl_refused(k, "");
	for (size_t i = 0; i < k->reply->nitems; i++)
		found(k, k->reply->items[i].object);
}

void targets_list(struct kubectl *k)
{
	kubectl_ask(k, (struct kube_request){.verb = KUBE_LIST}, targets_take_list);
}

bool targets_is_gone(struct kubectl *k, const cJSON *object)
{
	return !object ||
	       !tree_is(object, "metadata.uid", tree_text(k->target->object, "metadata.uid"));
}

void targets_find(struct kubectl *k, size_t n, kubectl_step *then)
{
	if (!k->stopped && targets_read(k, n, false))
		kubectl_each(k, targets_fetch, then);
}

static bool is_pair(const char *word)
{
	return *word &&
	       ((*word != '=' && strchr(word, '=')) || (word[1] && word[strlen(word) - 1] == '-'));
}

size_t targets_before_pairs(struct kubectl *k, const char *of_what)
{
	size_t n = 0;

	while (n < k->nargs && !is_pair(k->args[n]))
		n++;
	for (size_t i = n; i < k->nargs; i++)
		if (!is_pair(k->args[i]))
			kubectl_fail(k, "all resources must be specified before %s changes: %s",
				     of_what, k->args[i]);
	return n;
}

void targets_set_deadline(struct kubectl *k, const char *flag, int64_t fallback_ms)
{
	int64_t ms = kubectl_number(k, flag, fallback_ms);

	k->deadline_ms = ms > 0 ? k->w->now_ms + ms : 0;
}

static void time_out(struct kubectl *k)
{
	const struct target *t = k->target;

	k->cause.kind = CAUSE_CONDITION_TIMEOUT;
	k->cause.storage = 0;
	if (k->verb->timeout_message == TIMEOUT_NOT_SYNCED)
		kubectl_fail(k, "timed out waiting for \"%s\" to be synced", t->name);
	else if (k->verb->timeout_message == TIMEOUT_PLAIN)
		kubectl_error(k, "timed out waiting for the condition");
	else
		kubectl_error(k, "timed out waiting for the condition on %s/%s",
			      t->resource->plural, t->name);
}

static void await_again(struct kubectl *k)
{
	targets_await(k, k->is_met);
}

/* Records, for `why`, who must act next on an object that does not yet meet the condition. */
static void note_awaited(struct error_cause *cause, const cJSON *object, bool awaits_deletion)
{
	bool has_pods =
	    tree_is(object, "kind", "Deployment") || tree_is(object, "kind", "ReplicaSet");
	bool is_unbound = tree_is(object, "kind", "Pod") && !*tree_text(object, "spec.nodeName");
	bool lacks_pods = has_pods && tree_int(object, "status.availableReplicas") <
					  tree_int(object, "status.replicas");

	cause->awaits_scheduler = false;
	if (tree_get(object, "metadata.deletionTimestamp")) {
		cause->awaits_controller = tree_is(object, "kind", "Namespace") ||
					   meta_has_finalizer(object, "foregroundDeletion") ||
					   meta_has_finalizer(object, "orphan");
	} else if (awaits_deletion) {
		/* A terminating namespace needs a controller too, but the object does not show that. */
		cause->awaits_controller = tree_first(object, "metadata.ownerReferences") != NULL;
	} else {
		cause->awaits_controller = has_pods || tree_is(object, "kind", "Node");
		cause->awaits_scheduler = is_unbound || lacks_pods;
	}
}

static bool meets_condition(struct kubectl *k, const cJSON *object)
{
	bool is_met = k->is_met(k, object);

	note_awaited(&k->cause, is_met ? NULL : object, k->awaits_deletion);
	return is_met;
}

static void look_again(struct kubectl *k)
{
	const struct kube_reply *r = k->reply;

	if (r->code == KUBE_TIMED_OUT ||
	    (r->code < 0 && k->deadline_ms && k->w->now_ms >= k->deadline_ms)) {
		time_out(k);
		return;
	}
	/* Another server may be there, or this one may come back. */
	if (r->code < 0 || (k->request.verb == KUBE_WATCH && !kube_ok(r))) {
		k->pause_ms = r->code == KUBE_REFUSED ? RETRY_MS : 0;
		k->next = await_again;
		return;
	}
	if (kubectl_refused(k, "") ||
	    (k->request.verb == KUBE_LIST && !r->nitems && meets_condition(k, NULL)))
		return;
	for (size_t i = 0; i < r->nitems; i++)
		if (meets_condition(k,
				    r->items[i].change == KUBE_DELETED ? NULL : r->items[i].object))
			return;
	kubectl_watch(k, look_again);
}

void targets_await(struct kubectl *k, bool (*is_met)(struct kubectl *k, const cJSON *object))
{
	k->is_met = is_met;
	kubectl_ask(k, (struct kube_request){.verb = KUBE_LIST}, look_again);
}

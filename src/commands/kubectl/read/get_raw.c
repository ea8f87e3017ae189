/* kubectl get --raw: the one way to choose a resourceVersion, and so to see the watch cache at work.
 *
 *   /api/v1/namespaces/default/pods?resourceVersion=0               from the cache, however old
 *   /api/v1/pods?resourceVersion=5&resourceVersionMatch=Exact       as it was
 *   /apis/apps/v1/deployments?watch=1&resourceVersion=5             the changes since
 *   /api/v1/pods?limit=2&continue=TOKEN                             page by page
 */
#include <inttypes.h>

#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"
#include "kube/object/json.h"
#include "kube/object/shape.h"
#include "base/go/number.h"
#include "sim/cluster/world.h"
#include "kube/object/object.h"
#include "commands/kubectl/flags.h"
#include "sim/cluster/client/endpoint.h"

static const cJSON *query(struct kubectl *k)
{
	const char *mark = strchr(kubectl_flag(k, "raw"), '?');
	cJSON *map = kubectl_own(k, cJSON_CreateObject());

	tree_each (pair, kubectl_split(k, mark ? mark + 1 : "", '&'), "") {
		const cJSON *parts = kubectl_split(k, pair->valuestring, '=');
		tree_set_entry(map, tree_text(parts, "0"), tree_copy(parts, "1"));
	}
	return map;
}

static bool is_true(const cJSON *parameters, const char *name)
{
	return tree_is(parameters, name, "1") || tree_is(parameters, name, "true");
}

static cJSON *as_served(const cJSON *object)
{
	cJSON *copy = tree_copy(object, "");

	shape_arrange(copy);
	return copy;
}

static void print_line(struct kubectl *k, const cJSON *tree)
{
	json_put_unsorted(k->out, tree);
	buf_putc(k->out, '\n');
}

cJSON *get_watch_event(struct kubectl *k, struct kube_item item)
{
	static const char *const types[] = {
	    [KUBE_ADDED] = "ADDED", [KUBE_MODIFIED] = "MODIFIED", [KUBE_DELETED] = "DELETED"};
	cJSON *event = kubectl_own(k, cJSON_CreateObject());

	tree_set_text(event, "type", types[item.change]);
	tree_set(event, "object", as_served(item.object));
	return event;
}

/* A server sends a bookmark every minute, and shortly before the watch ends.  0: no more. */
static int64_t next_bookmark_ms(const struct kubectl *k)
{
	enum { PERIOD_MS = 60000, BEFORE_DEADLINE_MS = 2000 };
	int64_t periodic_ms = k->w->now_ms + PERIOD_MS,
		last_ms = k->deadline_ms - BEFORE_DEADLINE_MS;

	if (!k->deadline_ms || periodic_ms < last_ms)
		return periodic_ms;
	return last_ms > k->w->now_ms ? last_ms : 0;
}

static void print_bookmark(struct kubectl *k)
{
	cJSON *empty = kubectl_own(k, cJSON_CreateObject()),
	      *event = kubectl_own(k, cJSON_CreateObject());

	tree_set_text(empty, "kind", k->target->resource->kind);
	tree_set_text(empty, "apiVersion", k->target->resource->api_version);
	cJSON *object = kubectl_own(k, object_normalized(empty));

	tree_set_textf(object, "metadata.resourceVersion", "%" PRId64, k->reply->revision);
	if (k->request.verb == KUBE_LIST)
		tree_set_text(object, "metadata.annotations[k8s.io/initial-events-end]", "true");
	tree_set_text(event, "type", "BOOKMARK");
	tree_set(event, "object", as_served(object));
	print_line(k, event);
}

/* A bookmark ends the initial events.  Later ones are sent only if the cache has advanced. */
static void handle_bookmark(struct kubectl *k)
{
	if (k->request.verb == KUBE_LIST) {
		k->first_revision = k->reply->revision;
		print_bookmark(k);
	} else if (!k->reply->nitems) {
		if (k->reply->revision > k->first_revision)
			print_bookmark(k);
		k->request.bookmark_ms = next_bookmark_ms(k);
	}
}

static void print_events(struct kubectl *k)
{
	const struct kube_reply *r = k->reply;

	if (r->code == HTTP_GONE) { /* the stream has begun with 200, so this is an event in it */
		buf_printf(k->out,
			   "{\"type\":\"ERROR\",\"object\":{\"kind\":\"Status\",\"apiVersion\":"
			   "\"v1\",\"metadata\":{},\"status\":\"Failure\",\"message\":%s,"
			   "\"reason\":\"%s\",\"code\":%d}}\n",
			   kubectl_quote(k, r->message), r->reason, r->code);
		return;
	}
	if (r->code == KUBE_TIMED_OUT || r->code == KUBE_CLOSED || kubectl_refused(k, ""))
		return;
	for (size_t i = 0; i < r->nitems; i++)
		print_line(k, get_watch_event(k, r->items[i]));
	if (is_true(query(k), "allowWatchBookmarks"))
		handle_bookmark(k);
	kubectl_watch(k, print_events);
}

static cJSON *list_of(const struct kube_reply *r, const struct resource *resource)
{
	cJSON *list = cJSON_CreateObject();

	tree_set_textf(list, "kind", "%sList", resource->kind);
	tree_set_text(list, "apiVersion", resource->api_version);
	tree_set_textf(list, "metadata.resourceVersion", "%" PRId64, r->revision);
	if (r->continue_token)
		tree_set_text(list, "metadata.continue", r->continue_token);
	if (r->remaining)
		tree_set_int(list, "metadata.remainingItemCount", r->remaining);
	tree_set(list, "items", cJSON_CreateArray());
	for (size_t i = 0; i < r->nitems; i++) {
		cJSON *item = tree_append(list, "items", as_served(r->items[i].object));
		if (resource_is_custom(resource))
			continue;
		tree_remove(item, "kind");
		tree_remove(item, "apiVersion");
	}
	return list;
}

static void print_body(struct kubectl *k)
{
	if (!kubectl_refused(k, ""))
		print_line(k, kubectl_own(k, k->target->name
						 ? as_served(k->reply->object)
						 : list_of(k->reply, k->target->resource)));
}

static int64_t number_in(struct kubectl *k, const cJSON *parameters, const char *name)
{
	const char *text = tree_text(parameters, name);
	int64_t n = 0;

	if (*text && (!go_parse_int(bytes_of(text), 10, &n, NULL) || n < 0 || n > INT64_MAX / 2000))
		return kubectl_fail(k, "%s must be a number, not %s", name, kubectl_quote(k, text));
	return n;
}

static void ask(struct kubectl *k)
{
	const cJSON *q = query(k),
		    *known = kubectl_split(k,
					   "watch resourceVersion resourceVersionMatch "
					   "timeoutSeconds limit continue allowWatchBookmarks",
					   ' ');
	bool watch = !k->target->name && is_true(q, "watch");
	int64_t version = number_in(k, q, "resourceVersion"),
		limit_ms = 1000 * number_in(k, q, "timeoutSeconds");
	struct kube_request r = {.verb = k->target->name    ? KUBE_GET
					 : watch && version ? KUBE_WATCH
							    : KUBE_LIST};

	tree_each (parameter, q, "")
		if (!tree_find(known, "", "", parameter->string))
			kubectl_lacks(k, kubectl_format(k, "the parameter %s", parameter->string));
	r.revision = version;
	r.limit = watch ? 0 : number_in(k, q, "limit");
	r.continue_token = kubectl_keep_text(k, tree_text(q, "continue"));
	bool exact = tree_get(q, "resourceVersionMatch")
			 ? tree_is(q, "resourceVersionMatch", "Exact")
			 : r.limit && version;
	r.from_cache = *tree_text(q, "resourceVersion") && !exact && r.verb != KUBE_WATCH;
	targets_set_deadline(k, "request-timeout", limit_ms);
	r.timeout_ms = k->deadline_ms ? k->deadline_ms - k->w->now_ms : 0;
	r.bookmark_ms = is_true(q, "allowWatchBookmarks") ? next_bookmark_ms(k) : 0;
	k->first_revision = version;
	if (!k->stopped)
		kubectl_ask(k, r, watch ? print_events : print_body);
}

/* [namespaces/NAMESPACE/]PLURAL[/NAME] */
static bool collect_if_of(struct kubectl *k, const struct resource *r, const char *rest)
{
	const cJSON *parts = kubectl_split(k, rest, '/');
	bool within = r->namespaced && tree_is(parts, "0", "namespaces");
	const cJSON *plural = tree_get(parts, within ? "2" : "0");

	if (!plural || !tree_is(plural, "", r->plural) || (plural->next && plural->next->next))
		return false;
	const char *name = tree_text(plural->next, "");
	kubectl_collect(
	    k, (struct target){.resource = r,
			       .ns = kubectl_keep_text(k, within ? tree_text(parts, "1") : ""),
			       .name = *name ? kubectl_keep_text(k, name) : NULL});
	return true;
}

static void print_health(struct kubectl *k)
{
	if (!kubectl_refused(k, ""))
		buf_puts(k->out, "ok");
}

static void ask_health(struct kubectl *k)
{
	kubectl_ask(k, (struct kube_request){.verb = KUBE_HEALTH}, print_health);
}

void get_raw(struct kubectl *k)
{
	const char *path = tree_text(kubectl_split(k, kubectl_flag(k, "raw"), '?'), "0");
	const struct resource *r;

	if (k->nargs)
		kubectl_fail(k, "arguments may not be passed when --raw is specified");
	bool all_checks = endpoint_at(k->w, ADDRESS_E1) &&
			  flags_list_has("/readyz /livez /healthz", bytes_of(path));
	if (all_checks ||
	    flags_list_has("/readyz/etcd /livez/etcd /healthz/etcd", bytes_of(path))) {
		kubectl_collect(
		    k, (struct target){.resource = resource_of_kind("Namespace"),
				       .ns = "",
				       .name = all_checks ? kubectl_keep_text(k, path + 1) : NULL});
		kubectl_each(k, ask_health, NULL);
		return;
	}
	for (size_t i = 0; (r = kubectl_resource_at(k, i)); i++) {
		struct bytes root = bytes_of(kubectl_format(
		    k, "/%s/%s/", resource_group(r).n ? "apis" : "api", r->api_version));

		if (*r->folder && bytes_starts(bytes_of(path), root) &&
		    collect_if_of(k, r, path + root.n)) {
			kubectl_each(k, ask, NULL);
			return;
		}
	}
	kubectl_lacks(k, kubectl_format(k, "the path %s", path));
}

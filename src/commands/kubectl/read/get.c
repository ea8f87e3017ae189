/* kubectl get: a list, and with --watch the changes from that list's revision on. */

#include "commands/kubectl/filter.h"
#include "commands/kubectl/output.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"
#include "commands/kubectl/printers/jsonpath.h"
#include "kube/strategy/quantity.h"
#include "shell/interpreter/command.h"

/* --- --sort-by */

struct sorted {
	const cJSON *key;
	const struct target *target;
};

/* Two quantities are compared by value, and other texts by bytes: web-10 comes before web-2. */
static int compare_texts(const char *a, const char *b)
{
	struct quantity qa, qb;

	if (quantity_parse(a, &qa) || quantity_parse(b, &qb))
		return strcmp(a, b);
	if (qa.scale == qb.scale) /* a double would round 64-bit IDs */
		return (qa.value > qb.value) - (qa.value < qb.value);
	double x = quantity_amount(a), y = quantity_amount(b);

	return (x > y) - (x < y);
}

/* A missing key, which is NULL, comes before a null, and a null before any value. */
static int compare_keys(const cJSON *a, const cJSON *b)
{
	if (!a || !b)
		return !b - !a;
	if (cJSON_IsNull(a) || cJSON_IsNull(b))
		return cJSON_IsNull(b) - cJSON_IsNull(a);
	if (tree_number(a, "") != tree_number(b, ""))
		return tree_number(a, "") < tree_number(b, "") ? -1 : 1;
	int64_t x = tree_int(a, ""), y = tree_int(b, ""); /* a double rounds large integers */

	return x != y ? (x > y) - (x < y) : compare_texts(tree_text(a, ""), tree_text(b, ""));
}

static int by_key(const void *left, const void *right)
{
	const struct sorted *a = left, *b = right;
	int order = compare_keys(a->key, b->key);

	if (!a->key && !b->key) /* kubectl turns those without the field round */
		return (a->target < b->target) - (a->target > b->target);
	return order ? order : (a->target > b->target) - (a->target < b->target);
}

/* How many targets from the i-th on have its resource. */
static size_t same_resource(const struct kubectl *k, size_t i)
{
	size_t n = 1;

	while (i + n < k->ntargets && k->targets[i + n].resource == k->targets[i].resource)
		n++;
	return n;
}

static void sort_targets(struct kubectl *k, const char *path)
{
	struct sorted *all = xcalloc(k->ntargets, sizeof *all);
	struct buf *err = kubectl_buf(k);
	jsonpath_nodes found = {0};
	bool any = false;

	for (size_t i = 0; i < k->ntargets; i++) {
		if (!k->stopped &&
		    !jsonpath_find(&found, bytes_of(path), k->targets[i].object, err))
			kubectl_fail(k, "%s", err->p);
		all[i] = (struct sorted){found.n ? found.v[0] : NULL, &k->targets[i]};
		any |= found.n > 0;
	}
	for (size_t i = 0; i < k->ntargets; i += same_resource(k, i))
		qsort(all + i, same_resource(k, i), sizeof *all, by_key);
	if (!any && !get_wants_table(k)) /* a table is empty then */
		kubectl_fail(k, "couldn't find any field with path \"{%s}\" in the list of objects",
			     path);
	for (size_t i = 0; any && i < k->ntargets; i++)
		kubectl_collect(k, *all[i].target);
	kubectl_each(k, NULL, NULL);
	vec_free(&found);
	free(all);
}

/* --- a list */

static void print_tables(struct kubectl *k, bool in_namespace)
{
	for (size_t i = 0; i < k->ntargets; i += same_resource(k, i)) {
		buf_puts(k->out, i && !kubectl_on(k, "no-headers") ? "\n" : "");
		k->widths = NULL;
		get_put_table(k, k->targets + i, same_resource(k, i), NULL);
	}
	if (!k->ntargets && !k->failures && !kubectl_on(k, "ignore-not-found"))
		get_put_none(k, in_namespace);
}

void get_put_none(struct kubectl *k, bool in_namespace)
{
	if (in_namespace)
		command_warn(k->shell, "No resources found in %s namespace.\n",
			     kubectl_namespace(k));
	else
		command_warn(k->shell, "No resources found\n");
}

static void print_found(struct kubectl *k)
{
	bool in_namespace = true;

	for (size_t i = 0; i < k->ntargets; i++)
		in_namespace &= *k->targets[i].ns != 0;
	kubectl_each(k, NULL, NULL);
	if (k->ntargets > 1 && *kubectl_flag(k, "sort-by"))
		sort_targets(k, kubectl_flag(k, "sort-by"));
	if (k->stopped || (!k->ntargets && (k->single || kubectl_on(k, "ignore-not-found"))))
		return;
	if (output_is(k, "custom-columns"))
		get_put_table(k, k->targets, k->ntargets, NULL);
	else if (get_wants_table(k))
		print_tables(k, in_namespace);
	else if (!k->single && !output_is(k, "name"))
		output_list(k);
	else
		for (size_t i = 0; i < k->ntargets; i++)
			output_object(k, k->targets[i].object, "");
}

/* --- a watch */

/* Objects with the same change: the first list, or one that comes later. */
static void print_changed(struct kubectl *k, const struct target *targets, size_t n,
			  enum kube_change change)
{
	bool events = kubectl_on(k, "output-watch-events") && !output_is(k, "name");

	for (size_t i = 0; i < n; i++) {
		const cJSON *event =
		    events ? get_watch_event(k, (struct kube_item){.object = targets[i].object,
								   .change = change})
			   : NULL;

		if (get_wants_table(k)) {
			get_put_table(k, targets, n, event ? tree_text(event, "type") : NULL);
			return;
		}
		output_object(k, event ? event : targets[i].object, "");
	}
}

/* To a watch with a selector an object is added when it begins to match, and deleted when it ceases to.
 * False: the watch is not told. */
static bool as_selected(const struct filter *filter, struct kube_item *item)
{
	bool now = filter_passes(filter, item->object);

	if (item->change != KUBE_MODIFIED || !item->before ||
	    now == filter_passes(filter, item->before))
		return now;
	*item = (struct kube_item){.object = now ? item->object : item->before,
				   .change = now ? KUBE_ADDED : KUBE_DELETED};
	return true;
}

static void print_item(struct kubectl *k, const struct filter *filter, struct kube_item item)
{
	if (as_selected(filter, &item))
		print_changed(
		    k, &(struct target){.resource = k->target->resource, .object = item.object}, 1,
		    item.change);
}

/* A named object is listed as its get found it.  A change between that and the list is an event. */
static void print_first_list(struct kubectl *k, const struct filter *filter)
{
	const cJSON *got = k->watched;
	const cJSON *now = k->reply->nitems ? k->reply->items[0].object : NULL;
	VEC(struct target) listed = {0};

	for (size_t i = 0; i < (got ? 1 : k->reply->nitems); i++) {
		struct target t = {.resource = k->target->resource,
				   .object = got ? got : k->reply->items[i].object};

		if (filter_passes(filter, t.object) && !kubectl_on(k, "watch-only"))
			vec_push(&listed, t);
	}
	print_changed(k, listed.v, listed.n, KUBE_ADDED);
	vec_free(&listed);
	if (got && !now)
		print_item(k, filter, (struct kube_item){got, KUBE_DELETED, NULL});
	else if (got && !tree_equal(got, now))
		print_item(k, filter, (struct kube_item){now, KUBE_MODIFIED, got});
}

static void print_changes(struct kubectl *k)
{
	bool first = k->request.verb == KUBE_LIST;
	struct filter filter;

	/* A watch whose server or time ends stops without a word. */
	if ((!first && k->reply->code < 0) || kubectl_refused(k, "") ||
	    !filter_read(k, k->target->resource, &filter, kubectl_buf(k)))
		return;
	if (first)
		print_first_list(k, &filter);
	for (size_t i = 0; !first && i < k->reply->nitems; i++)
		print_item(k, &filter, k->reply->items[i]);
	if (!k->stopped)
		kubectl_watch(k, print_changes);
}

static void list_and_watch(struct kubectl *k)
{
	kubectl_ask(k, (struct kube_request){.verb = KUBE_LIST}, print_changes);
}

static void watch_found(struct kubectl *k)
{
	if (kubectl_refused(k, ""))
		return;
	k->watched = k->reply->object;
	list_and_watch(k);
}

static void watch_target(struct kubectl *k)
{
	targets_set_deadline(k, "request-timeout", 0);
	if (k->several_kinds)
		kubectl_fail(k, "you may only specify a single resource type");
	else if (k->target->name) /* it must exist */
		kubectl_ask(k, (struct kube_request){.verb = KUBE_GET}, watch_found);
	else
		list_and_watch(k);
}

static void begin(struct kubectl *k)
{
	bool watch = kubectl_on(k, "watch") || kubectl_on(k, "watch-only"),
	     table = get_wants_table(k);

	if (kubectl_has(k, "raw")) {
		get_raw(k);
	} else if (!k->nargs && !kubectl_has(k, "filename")) {
		command_warn(k->shell,
			     "You must specify the type of resource to get. Use \"kubectl "
			     "api-resources\" for a complete list of supported resources.\n\n");
		kubectl_usage(
		    k, "Required resource not specified.\nUse \"kubectl explain <resource>\" for a "
		       "detailed description of that resource (e.g. kubectl explain pods).");
	} else if (kubectl_on(k, "show-labels") && (!table || output_is(k, "custom-columns"))) {
		kubectl_fail(k, "--show-labels option cannot be used with %s printer",
			     kubectl_flag(k, "output"));
	} else if (kubectl_on(k, "output-watch-events") && !watch) {
		kubectl_fail(
		    k,
		    "--output-watch-events option can only be used with --watch or --watch-only");
	} else if (kubectl_has(k, "subresource") &&
		   strcmp(kubectl_flag(k, "subresource"), "status") != 0) {
		kubectl_lacks(k, "this subresource");
	} else if (targets_read(k, k->nargs, true)) {
		if (watch && !k->several_kinds && k->collected && k->collected->earlier)
			watch = kubectl_error(
			    k,
			    "you may only watch a single resource or type of resource at a time");
		kubectl_each(k, watch ? watch_target : targets_fetch, watch ? NULL : print_found);
	}
}

const struct verb verb_get = {
    .name = "get",
    .usage = "TYPE[,TYPE...] [NAME...] | TYPE/NAME...",
    .summary = "Shows objects, or watches them",
    .flags =
	"all-namespaces selector field-selector filename ignore-not-found label-columns no-headers "
	"show-kind show-labels sort-by watch watch-only output-watch-events raw "
	"chunk-size recursive subresource" PRINT_FLAGS,
    .begin = begin,
};

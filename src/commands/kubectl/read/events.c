/* kubectl events: the Events in the order of time, where `get events` has that of their keys. */
#include <strings.h>

#include "kube/components/api.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"
#include "commands/kubectl/printers/cells.h"
#include "shell/interpreter/command.h"

static const struct resource *subject_type(struct kubectl *k)
{
	const char *pair = kubectl_flag(k, "for");

	return resource_named((struct bytes){pair, strcspn(pair, "/")});
}

static bool is_wanted(struct kubectl *k, const cJSON *event)
{
	const struct resource *r = subject_type(k);
	const cJSON *about = tree_get(event, "involvedObject");
	bool of_type = !kubectl_has(k, "types");

	tree_each (type, kubectl_list(k, "types"), "")
		of_type |= strcasecmp(type->valuestring, tree_text(event, "type")) == 0;
	return of_type && (!r || (tree_is(about, "kind", r->kind) &&
				  tree_is(about, "apiVersion", r->api_version) &&
				  tree_is(about, "name", strchr(kubectl_flag(k, "for"), '/') + 1)));
}

static int64_t last_seen(const cJSON *event)
{
	return tree_time(event, tree_get(event, "series")	   ? "series.lastObservedTime"
				: tree_get(event, "lastTimestamp") ? "lastTimestamp"
								   : "eventTime");
}

static int by_time(const void *left, const void *right)
{
	const struct kube_item *a = *(const struct kube_item *const *)left,
			       *b = *(const struct kube_item *const *)right;
	int64_t order = last_seen(a->object) - last_seen(b->object);

	return order ? (order > 0) - (order < 0) : (a > b) - (a < b);
}

/* The header if there is no Event. */
static void put_row(struct kubectl *k, struct buf *rows, const cJSON *event)
{
	static const struct {
		const char *header, *path;
		cell_function *put;
	} columns[] = {{"NAMESPACE", "metadata.namespace", cell_text},
		       {"LAST SEEN", "", cell_seen},
		       {"TYPE", "type", cell_text},
		       {"REASON", "reason", cell_text},
		       {"OBJECT", "involvedObject", cell_reference},
		       {"MESSAGE", "message", cell_text}};
	struct buf *text = kubectl_buf(k);

	for (size_t i = !kubectl_on(k, "all-namespaces"); i < sizeof columns / sizeof *columns;
	     i++) {
		buf_clear(text);
		columns[i].put(&(struct cell){text, event, columns[i].path, kube_now_us(k->w)});
		table_cell(rows, event ? text->p : columns[i].header);
	}
	table_end_row(rows);
}

static void print_rows(struct kubectl *k)
{
	struct table_widths widths = k->widths ? *k->widths : (struct table_widths){0};
	VEC(const struct kube_item *) wanted = {0};
	struct buf *rows = kubectl_buf(k);

	for (size_t i = 0; i < k->reply->nitems; i++)
		if (k->reply->items[i].change != KUBE_DELETED &&
		    is_wanted(k, k->reply->items[i].object))
			vec_push(&wanted, &k->reply->items[i]);
	if (wanted.n)
		qsort(wanted.v, wanted.n, sizeof *wanted.v, by_time);
	for (size_t i = 0; i < wanted.n; i++) {
		if (!k->printed && !kubectl_on(k, "no-headers"))
			put_row(k, rows, NULL);
		k->printed++;
		put_row(k, rows, wanted.v[i]->object);
	}
	table_put(k->out, buf_bytes(rows), &widths);
	k->widths = kubectl_keep(k, &widths, sizeof widths);
	vec_free(&wanted);
}

static void listed(struct kubectl *k)
{
	if ((k->request.verb == KUBE_WATCH && k->reply->code < 0) || kubectl_refused(k, ""))
		return;
	print_rows(k);
	if (kubectl_on(k, "watch"))
		kubectl_watch(k, listed);
	else if (!k->printed && *k->target->ns)
		command_warn(k->shell, "No events found in %s namespace.\n", k->target->ns);
	else if (!k->printed)
		command_warn(k->shell, "No events found.\n");
}

static void list(struct kubectl *k)
{
	targets_set_deadline(k, "request-timeout", 0);
	kubectl_ask(k, (struct kube_request){.verb = KUBE_LIST}, listed);
}

static void begin(struct kubectl *k)
{
	const char *pair = kubectl_flag(k, "for");

	if (*pair && !strchr(pair, '/'))
		kubectl_fail(k, "--for must be in resource/name form");
	if (*pair && !subject_type(k))
		kubectl_fail(k, "the server doesn't have a resource type \"%.*s\"",
			     (int)strcspn(pair, "/"), pair);
	tree_each (type, kubectl_list(k, "types"), "")
		if (strcasecmp(type->valuestring, "Normal") != 0 &&
		    strcasecmp(type->valuestring, "Warning") != 0)
			kubectl_fail(k, "valid --types are Normal or Warning");
	if (kubectl_has(k, "output"))
		kubectl_fail(k, "-o is not simulated here: `kubectl get events` takes it");
	targets_collect_kind(k, "Event",
			     kubectl_on(k, "all-namespaces") ? "" : kubectl_namespace(k));
	kubectl_each(k, list, NULL);
}

const struct verb verb_events = {
    .name = "events",
    .usage = "[--for TYPE/NAME]",
    .summary = "Lists Events, oldest first",
    .flags = "all-namespaces for types watch no-headers output",
    .begin = begin,
};

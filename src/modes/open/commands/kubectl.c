/* kubectl get and describe on the objects of the file, at the chosen revision. */
#include <time.h>

#include "commands/kubectl/offline.h"
#include "kube/object/key_path.h"
#include "kube/object/object.h"
#include "kube/object/revive.h"
#include "modes/open/commands/query.h"

static bool is_requested(const struct kube_request *r, struct bytes key)
{
	struct key_path path = key_path_of(key);

	return bytes_is(path.resource, r->resource->folder) &&
	       (!r->ns || !*r->ns || !r->resource->namespaced || bytes_is(path.ns, r->ns)) &&
	       (!r->name || bytes_is(path.name, r->name));
}

/* False: note says why the value is not an object. */
static bool add_object(struct query *q, const struct index_row *row, cJSON *found, struct buf *note)
{
	struct key_value kv;

	store_read(&q->store, change_of_row(row), &kv);
	cJSON *object = object_decode(kv.value, row->main, note);
	if (!object)
		return false;
	revive_served_version(object);
	cJSON_AddItemToArray(found, object);
	return true;
}

static bool find_objects(void *query, const struct kube_request *r, cJSON *found, struct buf *err)
{
	struct query *q = query;
	const struct index *x = q->index;
	scoped(buf) note = {0};
	size_t unread = 0;

	for (size_t i = 0; i < x->keys.ends.n; i++) {
		struct bytes key = names_at(&x->keys, x->order[i]);
		const struct index_row *row =
		    is_requested(r, key) ? index_get(x, x->order[i], inspector_revision(q->in))
					 : NULL;
		buf_clear(&note);
		if (row && !add_object(q, row, found, &note) && !unread++)
			buf_printf(err, "%.*s: %s", (int)key.n, key.p, buf_str(&note));
	}
	if (unread > 1)
		buf_printf(err, "; %zu more cannot be read", unread - 1);
	return !unread;
}

/* A shell of its own takes kubectl's memory away with it. */
static void run_kubectl(struct query *q)
{
	enum { US_PER_SECOND = 1000000 };
	struct date then = dates_of(q->store.dates, inspector_revision(q->in));
	struct kubectl_offline source = {
	    .find = find_objects,
	    .arg = q,
	    .now_us = then.kind == DATE_NONE ? (int64_t)time(NULL) * US_PER_SECOND : then.us};
	struct shell *shell = shell_new(&q->shell->w->cfg, NULL);
	struct job job = {.row = q->job.row};

	kubectl_run(shell, &job,
		    (struct kubectl){.typed = &q->p, .next = kubectl_begin, .offline = &source});
	struct output printed = shell_output(shell);
	if (job.failed) {
		printed.text.n -= shell->last_error.n + 1; /* errors belong on standard error */
		query_refuse(q, "%s", buf_str(&shell->last_error));
	}
	output_append(q->out, &q->shell->parts, printed);
	shell_free(shell);
}

const struct reader kubectl_readers[] = {
    {.own = {.name = "kubectl",
	     .usage = "kubectl get|describe <type> [name] [options]",
	     .summary = "Shows the stored objects with `get` and `describe`",
	     .example = "kubectl get deployments -n shop",
	     .arguments = "get|describe",
	     .is_program = true},
     .least = 1,
     .most = SIZE_MAX,
     .needs = NEEDS_INDEX,
     .prints_values = true,
     .run = run_kubectl},
    {0},
};

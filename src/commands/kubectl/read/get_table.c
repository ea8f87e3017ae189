/* The table of `kubectl get`: the kind's own columns between those that flags add, or custom ones. */
#include <ctype.h>

#include "base/path.h"
#include "commands/kubectl/output.h"
#include "commands/kubectl/verbs.h"
#include "kube/object/json.h"
#include "commands/kubectl/printers/columns.h"
#include "commands/kubectl/printers/jsonpath.h"

struct layout {
	const char *event;
	const cJSON *custom; /* HEADER:PATH of each column; NULL: the kind's own */
	const cJSON *labels; /* keys that have a column */
	bool with_namespace, with_kind, wide, with_labels;
};

bool get_wants_table(struct kubectl *k)
{
	if (!output_is(k, "custom-columns"))
		return output_is(k, "") || output_is(k, "wide");
	if (!*output_template(k))
		kubectl_fail(k, "custom-columns format specified but no custom columns given");
	tree_each (column, kubectl_split(k, output_template(k), ','), "")
		if (!strchr(column->valuestring, ':'))
			kubectl_fail(k,
				     "unexpected custom-columns spec: %s, expected "
				     "<header>:<json-path-expr>",
				     column->valuestring);
	return true;
}

/* The header if there is no object. */
static void put_custom_cell(struct kubectl *k, struct buf *rows, const char *column,
			    const cJSON *object)
{
	const char *colon = strchr(column, ':');
	struct buf *text = kubectl_buf(k);
	jsonpath_nodes found = {0};

	if (!jsonpath_find(&found, bytes_of(colon + 1), object, text))
		kubectl_fail(k, "%s", text->p);
	if (!found.n)
		buf_put_bytes(text, object ? BYTES("<none>") : bytes_between(column, colon));
	for (size_t i = 0; i < found.n; i++) {
		buf_puts(text, i ? "," : "");
		json_put_go_value(text, found.v[i]);
	}
	table_cell(rows, text->p);
	vec_free(&found);
}

static void put_header(struct buf *rows, const struct layout *l, const char *kind)
{
	if (l->event)
		table_cell(rows, "EVENT");
	if (l->with_namespace)
		table_cell(rows, "NAMESPACE");
	columns_put_headers(rows, kind, l->wide);
	tree_each (key, l->labels, "") {
		size_t i = rows->n;

		for (table_cell(rows, base_name(key->valuestring)); i < rows->n; i++)
			rows->p[i] = (char)toupper((unsigned char)rows->p[i]);
	}
	if (l->with_labels)
		table_cell(rows, "LABELS");
}

static void put_cells(struct kubectl *k, struct buf *rows, const struct layout *l,
		      const cJSON *object)
{
	if (l->event)
		table_cell(rows, l->event);
	if (l->with_namespace)
		table_cell(rows, tree_text(object, "metadata.namespace"));
	columns_put_cells(rows, object,
			  l->with_kind ? kubectl_name(k, object)
				       : tree_text(object, "metadata.name"),
			  l->wide, kubectl_now_us(k));
	tree_each (key, l->labels, "")
		table_cell(rows, tree_text(tree_entry(tree_get(object, "metadata.labels"),
						      key->valuestring),
					   ""));
	if (l->with_labels)
		columns_put_labels(rows, object);
}

void get_put_table(struct kubectl *k, const struct target *targets, size_t n, const char *event)
{
	const struct layout l = {
	    .event = event,
	    .custom =
		output_is(k, "custom-columns") ? kubectl_split(k, output_template(k), ',') : NULL,
	    .labels = kubectl_list(k, "label-columns"),
	    .with_namespace = k->across_namespaces || (n && targets->resource->namespaced &&
						       kubectl_on(k, "all-namespaces")),
	    .with_kind = k->several_kinds || kubectl_on(k, "show-kind"),
	    .wide = output_is(k, "wide"),
	    .with_labels = kubectl_on(k, "show-labels"),
	};
	struct table_widths widths = k->widths ? *k->widths : (struct table_widths){0};
	struct buf *rows = kubectl_buf(k);

	for (size_t row = k->widths || kubectl_on(k, "no-headers") ? 1 : 0; row <= n; row++) {
		const cJSON *object = row ? targets[row - 1].object : NULL;

		if (l.custom)
			tree_each (column, l.custom, "")
				put_custom_cell(k, rows, column->valuestring, object);
		else if (object)
			put_cells(k, rows, &l, object);
		else
			put_header(rows, &l,
				   resource_is_custom(targets->resource) ? ""
									 : targets->resource->kind);
		table_end_row(rows);
	}
	if (!k->stopped)
		table_put(k->out, buf_bytes(rows), &widths);
	k->widths = kubectl_keep(k, &widths, sizeof widths);
}

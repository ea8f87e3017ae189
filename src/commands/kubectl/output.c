#include "commands/kubectl/output.h"

#include <strings.h>

#include "kube/object/json.h"
#include "kube/object/object.h"
#include "kube/object/shape.h"
#include "base/go/quote.h"
#include "commands/kubectl/printers/go_template.h"
#include "commands/kubectl/printers/jsonpath.h"

#define FORMS                                                                                      \
	"go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template," \
	"templatefile,"

bool output_is(const struct kubectl *k, const char *form)
{
	const char *asked = kubectl_flag(k, "output");

	if (!*asked && *kubectl_flag(k, "template"))
		asked = "go-template";
	return strcspn(asked, "=") == strlen(form) && strncasecmp(asked, form, strlen(form)) == 0;
}

const char *output_template(const struct kubectl *k)
{
	const char *sign = strchr(kubectl_flag(k, "output"), '=');

	return sign ? sign + 1 : kubectl_flag(k, "template");
}

static bool is_go_template(const struct kubectl *k)
{
	return output_is(k, "go-template") || output_is(k, "template");
}

static bool is_jsonpath(const struct kubectl *k)
{
	return output_is(k, "jsonpath") || output_is(k, "jsonpath-as-json");
}

bool output_check(struct kubectl *k, bool tables)
{
	const char *forms =
	    tables ? "custom-columns,custom-columns-file," FORMS "wide,yaml" : FORMS "yaml";
	struct buf *err = kubectl_buf(k);

	if ((is_jsonpath(k) || is_go_template(k)) && !*output_template(k))
		return kubectl_fail(k, "template format specified but no template given");
	if (is_go_template(k))
		return go_template_put(err, output_template(k), NULL, err) ||
		       kubectl_fail(k, "error parsing template %s, template: output:1: %s",
				    output_template(k), err->p);
	if (is_jsonpath(k))
		return jsonpath_put(err, output_template(k), NULL, err) ||
		       kubectl_fail(k, "error parsing jsonpath %s, %s", output_template(k), err->p);
	if (output_is(k, "") || output_is(k, "name") || output_is(k, "yaml") ||
	    output_is(k, "json") ||
	    (tables && (output_is(k, "wide") || output_is(k, "custom-columns"))))
		return true;
	tree_each (form, kubectl_split(k, forms, ','), "")
		if (output_is(k, form->valuestring))
			return kubectl_lacks(k, kubectl_format(k, "-o %s", form->valuestring));
	return kubectl_fail(
	    k,
	    "unable to match a printer suitable for the output format %s, allowed formats are: %s",
	    kubectl_quote(k, kubectl_flag(k, "output")), forms);
}

const char *output_dry_run(const struct kubectl *k)
{
	enum dry_run how = kubectl_dry_run(k);

	return how == DRY_RUN_CLIENT   ? " (dry run)"
	       : how == DRY_RUN_SERVER ? " (server dry run)"
				       : "";
}

/* Go's %#v. */
static void put_go_syntax(struct buf *out, const cJSON *node)
{
	if (cJSON_IsString(node)) {
		go_quote(out, bytes_of(node->valuestring));
	} else if (cJSON_IsNull(node)) {
		buf_puts(out, "interface {}(nil)");
	} else if (!cJSON_IsObject(node) && !cJSON_IsArray(node)) {
		json_put_unsorted(out, node);
	} else {
		const cJSON **sorted = tree_sorted(node), **entry = sorted;

		buf_printf(out, "%sinterface {}{", cJSON_IsObject(node) ? "map[string]" : "[]");
		tree_each (element, node, "") {
			if (*entry) {
				go_quote(out, bytes_of((*entry)->string));
				buf_putc(out, ':');
			}
			put_go_syntax(out, *entry ? *entry : element);
			if (*entry)
				entry++;
			buf_puts(out, element->next ? ", " : "");
		}
		buf_putc(out, '}');
		free(sorted);
	}
}

static bool put_found_as_json(struct buf *out, const char *path, const cJSON *tree, struct buf *err)
{
	cJSON *list = cJSON_CreateArray();
	jsonpath_nodes found = {0};

	if (strchr(path + 1, '{') || strchr(path, ',')) {
		buf_puts(err, "jsonpath-as-json of more than one path is not simulated");
	} else if (jsonpath_find(&found, bytes_of(path), tree, err)) {
		for (size_t i = 0; i < found.n; i++)
			cJSON_AddItemToArray(list, cJSON_Duplicate(found.v[i], true));
		object_put_json(out, list);
	}
	cJSON_Delete(list);
	vec_free(&found);
	return !err->n;
}

static void print_by_template(struct kubectl *k, const cJSON *tree)
{
	const char *template = output_template(k);
	struct buf *err = kubectl_buf(k), *dump = kubectl_buf(k);

	if (is_go_template(k)) {
		if (!go_template_put(k->out, template, tree, err))
			kubectl_fail(k, "error executing template %s: %s",
				     kubectl_quote(k, template), err->p);
	} else if (!(output_is(k, "jsonpath") ? jsonpath_put : put_found_as_json)(k->out, template,
										  tree, err)) {
		put_go_syntax(dump, tree);
		kubectl_fail(k,
			     "error executing jsonpath %s: Error executing template: %s. Printing "
			     "more information for debugging the template:\n\ttemplate "
			     "was:\n\t\t%s\n\tobject given to jsonpath engine was:\n\t\t%s\n\n",
			     kubectl_quote(k, template), err->p, template, dump->p);
	}
}

static void print_tree(struct kubectl *k, cJSON *tree)
{
	if (is_go_template(k) || is_jsonpath(k)) {
		print_by_template(k, tree);
		return;
	}
	if (!kubectl_on(k, "show-managed-fields")) {
		tree_remove(tree, "metadata.managedFields");
		tree_remove(tree, "object.metadata.managedFields");
		tree_each (item, tree, "items")
			tree_remove(item, "metadata.managedFields");
	}
	if (output_is(k, "yaml")) {
		buf_puts(k->out, k->printed ? "---\n" : "");
		k->printed++;
		object_put_yaml(k->out, tree);
	} else if (k->verb->typed) {
		shape_arrange(tree);
		json_put_indented(k->out, tree);
	} else {
		object_put_json(k->out, tree);
	}
}

void output_object(struct kubectl *k, const cJSON *object, const char *done)
{
	if (output_is(k, ""))
		buf_printf(k->out, "%s %s%s\n", kubectl_name(k, object), done, output_dry_run(k));
	else if (output_is(k, "name"))
		buf_printf(k->out, "%s\n", kubectl_name(k, object));
	else
		print_tree(k, kubectl_own(k, tree_copy(object, "")));
}

void output_list(struct kubectl *k)
{
	cJSON *list = kubectl_own(
	    k, json_read(BYTES(
		   "{\"apiVersion\":\"v1\",\"items\":[],\"kind\":\"List\",\"metadata\":{}}")));

	if (!k->verb->done) /* get has it, the verbs that write have not */
		tree_set_text(list, "metadata.resourceVersion", "");
	for (size_t i = 0; i < k->ntargets; i++)
		tree_append(list, "items", tree_copy(k->targets[i].object, ""));
	print_tree(k, list);
}

void output_reply(struct kubectl *k)
{
	if (!kubectl_refused(k, ""))
		output_object(k, k->reply->object, k->verb->done);
}

#include "kubectl/output.h"

#include <strings.h>

#include "object/json.h"
#include "object/object.h"
#include "object/shape.h"
#include "printers/jsonpath.h"

#define FORMS                                                                                      \
	"go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template," \
	"templatefile,"

bool output_is(const struct kubectl *k, const char *form)
{
	const char *asked = kubectl_flag(k, "output");

	return strcspn(asked, "=") == strlen(form) && strncasecmp(asked, form, strlen(form)) == 0;
}

const char *output_template(const struct kubectl *k)
{
	const char *sign = strchr(kubectl_flag(k, "output"), '=');

	return sign ? sign + 1 : "";
}

bool output_check(struct kubectl *k, bool tables)
{
	const char *forms =
	    tables ? "custom-columns,custom-columns-file," FORMS "wide,yaml" : FORMS "yaml";
	struct buf *err = kubectl_buf(k);

	if (output_is(k, "jsonpath") && !*output_template(k))
		return kubectl_fail(k, "template format specified but no template given");
	if (output_is(k, "jsonpath"))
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

static void print_tree(struct kubectl *k, cJSON *tree)
{
	struct buf *err = kubectl_buf(k);

	if (output_is(k, "jsonpath")) {
		if (!jsonpath_put(k->out, output_template(k), tree, err))
			kubectl_fail(k, "error executing jsonpath %s: Error executing template: %s",
				     kubectl_quote(k, output_template(k)), err->p);
		return;
	}
	if (!kubectl_on(k, "show-managed-fields")) {
		tree_remove(tree, "metadata.managedFields");
		tree_remove(tree, "object.metadata.managedFields");
		tree_each (item, tree, "items")
			tree_remove(item, "metadata.managedFields");
	}
	if (output_is(k, "yaml")) {
		buf_puts(k->out, k->printed++ ? "---\n" : "");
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

/* Any text is a tree or a message.  A tree of a known kind takes the API server's whole way: as a new
 * object, and as a patch for that.  The text is tried as a template of JSONPath and of Go, too. */
#include "base/die.h"
#include "commands/kubectl/describe/describe.h"
#include "kube/object/json.h"
#include "kube/object/object.h"
#include "kube/object/yaml.h"
#include "commands/kubectl/printers/columns.h"
#include "commands/kubectl/printers/go_template.h"
#include "commands/kubectl/printers/jsonpath.h"
#include "kube/strategy/strategy.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* NULL: it does not fit its kind. */
static cJSON *decoded(const cJSON *tree, bool is_patch)
{
	cJSON *copy = tree_copy(tree, ""), *unknown = cJSON_CreateArray();
	struct buf err = {0};

	if (!strategy_decode(copy, shape_of_object(tree), is_patch, unknown, &err)) {
		check_that(err.n);
		cJSON_Delete(copy);
		copy = NULL;
	}
	cJSON_Delete(unknown);
	buf_free(&err);
	return copy;
}

static cJSON *stored(cJSON *object, const cJSON *old)
{
	struct buf out = {0};

	strategy_default(object);
	strategy_track_fields(object, old, "fuzz", "", 0);
	check_that(strategy_validate(object, old, &out) || out.n);
	strategy_template_hash(&out, tree_get(object, "spec.template"), NULL);
	buf_free(&out);
	return object_normalized(object);
}

/* Any value may have been put into etcd, so the tree need not fit its kind. */
static void try_printers(const cJSON *tree)
{
	static const char *const kinds[] = {"Pod", "Event", "ReplicaSet", "EndpointSlice", "Lease"};
	cJSON *others = cJSON_CreateObject();
	struct buf out = {0};

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		tree_append(others, kinds[i], tree_copy(tree, ""));
	describe_put(&out, tree, others, 0);
	columns_put_cells(&out, tree, "", true, 0);
	strategy_put_warnings(&out, tree, true);
	cJSON_Delete(others);
	buf_free(&out);
}

static void try_object(const cJSON *tree)
{
	cJSON *object = decoded(tree, false), *patch = decoded(tree, true);
	cJSON *old = object ? stored(object, NULL) : NULL;
	struct buf err = {0};

	check_that(old || !object);
	if (old && patch) {
		cJSON_Delete(strategy_diff(old, tree, old, &err));
		strategy_patch(object, patch);
		cJSON_Delete(stored(object, old));
	}
	cJSON_Delete(object);
	cJSON_Delete(patch);
	cJSON_Delete(old);
	buf_free(&err);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct bytes text = {(const char *)data, size};
	struct buf err = {0}, out = {0};
	bool has_more = false;
	cJSON *tree = yaml_read(text, &has_more, &err), *template = tree_new_text(text);
	cJSON *sample = json_read(BYTES("{\"a\":[{\"b\":1},{\"b\":\"c\"}]}"));

	check_that(tree || err.n);
	if (tree)
		object_put_yaml(&out, tree);
	if (cJSON_IsObject(tree))
		try_printers(tree);
	if (shape_of_object(tree))
		try_object(tree);
	buf_clear(&err);
	check_that(jsonpath_put(&out, template->valuestring, sample, &err) || err.n);
	buf_clear(&err);
	check_that(go_template_put(&out, template->valuestring, sample, &err) || err.n);
	cJSON_Delete(json_read(text));
	cJSON_Delete(tree);
	cJSON_Delete(template);
	cJSON_Delete(sample);
	buf_free(&err);
	buf_free(&out);
	return 0;
}

/* The three-way patch of `kubectl apply`.
 *
 * What the manifest says and the live object does not have is set.  What the last manifest said and
 * this one does not is removed.  What neither says belongs to somebody else and stays: defaults, status,
 * the replicas that a person scaled.
 */
#include "kube/strategy/patch.h"
#include "kube/strategy/strategy.h"

struct three {
	const cJSON *original, *modified, *current;
};

static cJSON *diff_map(struct three maps, const struct shape *message, bool retain,
		       struct buf *err);

/* Adds a part of the patch unless it is empty. */
static bool add_part(cJSON *patch, const char *prefix, const char *name, cJSON *part)
{
	scoped(buf) key = {0};
	bool any = part->child;

	buf_printf(&key, "%s%s", prefix, name);
	if (any)
		cJSON_AddItemToObject(patch, key.p, part);
	else
		cJSON_Delete(part);
	return any;
}

/* An element cut down to its key. */
static cJSON *key_of(const cJSON *element, const char *key)
{
	cJSON *cut = *key ? cJSON_CreateObject() : tree_copy(element, "");

	if (*key)
		tree_set(cut, key, tree_copy(element, key));
	return cut;
}

static cJSON *keys_of(const cJSON *list, const char *key)
{
	cJSON *keys = cJSON_CreateArray();

	tree_each (element, list, "")
		cJSON_AddItemToArray(keys, key_of(element, key));
	return keys;
}

/* NULL: the element is as it should be. */
static cJSON *diff_element(struct three lists, const cJSON *element, const struct shape *field,
			   struct buf *err)
{
	const char *key = patch_merge_key(field);
	struct three three = {patch_partner(lists.original, key, element), element,
			      patch_partner(lists.current, key, element)};

	if (!tree_get(element, key) && !err->n)
		patch_put_missing_key(err, element, key);
	if (!three.current || !cJSON_IsObject(element))
		return three.current ? NULL : tree_copy(element, "");
	/* Ports may share their number, which is the merge key. */
	for (const cJSON *twin = three.current; twin && tree_get(element, "protocol");
	     twin = twin->next)
		if (tree_equal(tree_get(twin, key), tree_get(element, key)) &&
		    tree_is(twin, "protocol", tree_text(element, "protocol")))
			three.current = twin;
	cJSON *change = diff_map(three, shape_inside(field), field->flags & SHAPE_RETAIN, err);
	if (!change->child) {
		cJSON_Delete(change);
		return NULL;
	}
	tree_set(change, key, tree_copy(element, key));
	return change;
}

static void diff_list(cJSON *patch, struct three lists, const struct shape *field, struct buf *err)
{
	const char *key = patch_merge_key(field);
	cJSON *changes = cJSON_CreateArray(), *leaving = cJSON_CreateArray();
	cJSON *order = keys_of(lists.modified, key), *present = keys_of(lists.current, key);

	tree_each (element, lists.modified, "")
		cJSON_AddItemToArray(changes, diff_element(lists, element, field, err));
	tree_each (element, lists.original, "") {
		if (patch_partner(lists.modified, key, element))
			continue;
		cJSON *gone = tree_append(*key ? changes : leaving, "", key_of(element, key));
		if (*key)
			tree_set_text(gone, "$patch", "delete");
	}
	bool any = add_part(patch, "", field->name, changes);
	if (add_part(patch, PATCH_DELETE, field->name, leaving) || any ||
	    !tree_equal(order, present))
		add_part(patch, PATCH_ORDER, field->name, order);
	else
		cJSON_Delete(order);
	cJSON_Delete(present);
}

static void add_retained_keys(cJSON *patch, struct three maps)
{
	bool needed = patch->child;

	tree_each (entry, maps.current, "")
		needed |= !tree_entry(maps.modified, entry->string);
	tree_each (entry, maps.modified, "")
		if (needed && !cJSON_IsNull(entry))
			tree_append(patch, PATCH_RETAIN, cJSON_CreateString(entry->string));
}

static cJSON *diff_map(struct three maps, const struct shape *message, bool retain, struct buf *err)
{
	cJSON *patch = cJSON_CreateObject();

	tree_each (entry, maps.modified, "") {
		const char *name = entry->string;
		const struct shape *field = shape_field(message, name);
		struct three three = {tree_entry(maps.original, name), entry,
				      tree_entry(maps.current, name)};

		if (tree_equal(entry, three.current) && tree_equal(entry, three.original))
			continue;
		if (cJSON_IsObject(entry) && cJSON_IsObject(three.current))
			add_part(patch, "", name,
				 diff_map(three, shape_inside(field),
					  field && field->flags & SHAPE_RETAIN, err));
		else if (cJSON_IsArray(entry) && cJSON_IsArray(three.current) &&
			 patch_merge_key(field))
			diff_list(patch, three, field, err);
		else if (!tree_equal(entry, three.current))
			cJSON_AddItemToObject(patch, name, cJSON_Duplicate(entry, true));
	}
	if (cJSON_IsObject(maps.original))
		tree_each (entry, maps.original, "")
			if (!tree_entry(maps.modified, entry->string))
				cJSON_AddNullToObject(patch, entry->string);
	if (retain)
		add_retained_keys(patch, maps);
	return patch;
}

cJSON *strategy_diff(const cJSON *original, const cJSON *modified, const cJSON *current,
		     struct buf *err)
{
	cJSON *patch = diff_map((struct three){original, modified, current},
				shape_of_object(current), false, err);

	if (!err->n)
		return patch;
	cJSON_Delete(patch);
	return NULL;
}

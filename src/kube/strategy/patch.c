/* Applying a strategic merge patch (Kubernetes: apimachinery/pkg/util/strategicpatch).
 *
 * A patch looks like a part of the object.  Keys that begin with $ are directives:
 *
 *   $patch: delete | replace         for the map or element in which it stands
 *   $retainKeys: [...]               all other keys of this map go
 *   $setElementOrder/LIST: [...]     the order of a merged list
 *   $deleteFromPrimitiveList/LIST    texts that leave a merged list
 */
#include "kube/strategy/patch.h"

#include "kube/object/json.h"
#include "kube/strategy/strategy.h"

const char *patch_merge_key(const struct shape *field)
{
	if (!field || !(field->flags & SHAPE_MERGE))
		return NULL;
	return shape_inside(field) ? shape_merge_key(field) : "";
}

cJSON *patch_partner(const cJSON *list, const char *key, const cJSON *element)
{
	const cJSON *wanted = tree_get(element, key);

	if (cJSON_IsString(wanted))
		return tree_find(list, "", key, wanted->valuestring);
	tree_each (other, list, "")
		if (tree_equal(tree_get(other, key), wanted))
			return other;
	return NULL;
}

static int place_in(const cJSON *list, const char *key, const cJSON *element)
{
	const cJSON *partner = patch_partner(list, key, element);
	int place = 0;

	for (const cJSON *c = tree_first(list, ""); c != partner; c = c->next)
		place++;
	return partner ? place : -1;
}

static void move(cJSON *to, cJSON *from, cJSON *element)
{
	cJSON_AddItemToArray(to, cJSON_DetachItemViaPointer(from, element));
}

/* The elements that `order` names take that order.  Another one stays before those of them that it
 * stood before in `old`. */
static void arrange(cJSON *list, const char *key, const cJSON *order, const cJSON *old)
{
	cJSON *named = cJSON_CreateArray(), *others = cJSON_CreateArray();

	tree_each (element, order, "")
		move(named, list, patch_partner(list, key, element));
	while (list->child)
		move(others, list, list->child);
	while (named->child || others->child) {
		bool other_first =
		    others->child && (!named->child || place_in(old, key, others->child) <
							   place_in(old, key, named->child));
		cJSON *from = other_first ? others : named;

		move(list, from, from->child);
	}
	cJSON_Delete(named);
	cJSON_Delete(others);
}

static const cJSON *directive(const cJSON *patch, struct bytes prefix, const char *name)
{
	tree_each (entry, patch, "")
		if (*entry->string == '$' && bytes_starts(bytes_of(entry->string), prefix) &&
		    strcmp(entry->string + prefix.n, name) == 0)
			return entry;
	return NULL;
}

static void patch_map(cJSON *map, const cJSON *patch, const struct shape *message);

static void patch_element(cJSON *list, const cJSON *change, const struct shape *field, bool is_new)
{
	cJSON *partner = is_new ? NULL : patch_partner(list, patch_merge_key(field), change);

	if (tree_is(change, "$patch", "delete"))
		cJSON_Delete(cJSON_DetachItemViaPointer(list, partner));
	else if (!cJSON_IsObject(change) && !partner)
		cJSON_AddItemToArray(list, tree_copy(change, ""));
	else if (cJSON_IsObject(change) && !tree_get(change, "$patch"))
		patch_map(partner ? partner : tree_append(list, "", cJSON_CreateObject()), change,
			  shape_inside(field));
}

static void patch_list(cJSON *map, const cJSON *patch, const struct shape *field)
{
	const cJSON *changes = tree_entry(patch, field->name);
	const cJSON *order = directive(patch, BYTES(PATCH_ORDER), field->name);
	const cJSON *leaving = directive(patch, BYTES(PATCH_DELETE), field->name);
	const char *key = patch_merge_key(field);

	if (!cJSON_IsArray(changes) && !order && !leaving)
		return;
	const cJSON *old =
	    tree_find(changes, "", "$patch", "replace") ? NULL : tree_get(map, field->name);
	cJSON *list = cJSON_IsArray(old) ? tree_copy(old, "") : cJSON_CreateArray();
	tree_each (element, leaving, "")
		cJSON_Delete(cJSON_DetachItemViaPointer(list, patch_partner(list, key, element)));
	tree_each (change, changes, "")
		patch_element(list, change, field, !old);
	arrange(list, key, order ? order : changes, old);
	if (!tree_set_entry(map, field->name, list)->child)
		tree_set_entry(map, field->name, NULL);
}

static void retain(cJSON *map, const cJSON *keys)
{
	for (cJSON *entry = map->child, *next; entry; entry = next) {
		next = entry->next;
		if (!tree_find(keys, "", "", entry->string))
			cJSON_Delete(cJSON_DetachItemViaPointer(map, entry));
	}
}

static bool empties(const cJSON *patch)
{
	return tree_is(patch, "$patch", "replace") || tree_is(patch, "$patch", "delete");
}

bool patch_is_directive(const char *key)
{
	return *key == '$' && (strcmp(key, "$patch") == 0 || strcmp(key, PATCH_RETAIN) == 0 ||
			       bytes_starts(bytes_of(key), BYTES(PATCH_ORDER)) ||
			       bytes_starts(bytes_of(key), BYTES(PATCH_DELETE)));
}

static void patch_map(cJSON *map, const cJSON *patch, const struct shape *message)
{
	if (!cJSON_IsObject(map) || !cJSON_IsObject(patch))
		return;
	if (empties(patch) || tree_get(patch, PATCH_RETAIN))
		retain(map, tree_get(patch, PATCH_RETAIN));
	if (tree_is(patch, "$patch", "delete"))
		return;
	tree_each (change, patch, "") {
		const struct shape *field = shape_field(message, change->string);
		cJSON *old = tree_entry(map, change->string);

		if (patch_is_directive(change->string) ||
		    (cJSON_IsArray(change) && patch_merge_key(field)))
			continue;
		if (!cJSON_IsObject(change))
			tree_set_entry(map, change->string, tree_copy(change, ""));
		else
			patch_map(cJSON_IsObject(old)
				      ? old
				      : tree_set_entry(map, change->string, cJSON_CreateObject()),
				  change, shape_inside(field));
	}
	if (message)
		shape_each (field, message)
			if (field->flags & SHAPE_MERGE)
				patch_list(map, patch, field);
}

void strategy_patch(cJSON *object, const cJSON *patch)
{
	patch_map(object, patch, shape_of_object(object));
}

void strategy_merge(cJSON *object, const cJSON *patch)
{
	tree_each (change, patch, "") {
		cJSON *old = tree_entry(object, change->string);

		if (!cJSON_IsObject(change))
			tree_set_entry(object, change->string,
				       cJSON_IsNull(change) ? NULL : tree_copy(change, ""));
		else if (cJSON_IsObject(old))
			strategy_merge(old, change);
		else
			strategy_merge(tree_set_entry(object, change->string, cJSON_CreateObject()),
				       change);
	}
}

void patch_put_missing_key(struct buf *err, const cJSON *element, const char *key)
{
	buf_puts(err, "map: ");
	json_put_go_value(err, element);
	buf_printf(err, " does not contain declared merge key: %s", key);
}

static void check_list(const cJSON *list, const cJSON *changes, const struct shape *field,
		       struct buf *err)
{
	const char *key = patch_merge_key(field);

	for (const cJSON *c = changes->child; list && c && !err->n; c = c->next) {
		if (tree_get(c, key))
			patch_check(patch_partner(list, key, c), c, shape_inside(field), err);
		else if (!tree_is(c, "$patch", "replace"))
			patch_put_missing_key(err, c, key);
	}
}

bool patch_check(const cJSON *node, const cJSON *patch, const struct shape *message,
		 struct buf *err)
{
	if (!node || !cJSON_IsObject(patch) || empties(patch))
		return true;
	if (tree_get(patch, "$patch")) {
		buf_printf(err, "unknown patch type: %s in map: ", tree_text(patch, "$patch"));
		json_put_go_value(err, patch);
	}
	for (const cJSON *c = patch->child; c && !err->n; c = c->next) {
		const struct shape *field = shape_field(message, c->string);

		if (cJSON_IsArray(c) && patch_merge_key(field))
			check_list(tree_entry(node, c->string), c, field, err);
		else
			patch_check(tree_entry(node, c->string), c, shape_inside(field), err);
	}
	return !err->n;
}

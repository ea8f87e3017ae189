/* managedFields: which client last wrote each field.  They are about half of a stored value.
 *
 * A set of fields is a tree of "f:name", "k:{key of an element}" and "v:value".  A leaf is in the set,
 * and so is a node with the entry ".".  A write takes the fields that it changes from all managers and
 * gives them to its own (Kubernetes: apimachinery/pkg/util/managedfields).
 */
#include <stdlib.h>

#include "kube/object/json.h"
#include "kube/object/object.h"
#include "kube/strategy/patch.h"
#include "kube/strategy/strategy.h"

static bool listed(const char *name, const char *const *names)
{
	while (*names && (**names != *name || strcmp(*names, name) != 0))
		names++;
	return *names;
}

/* Is a single value of the field owned as a whole? */
static bool is_atomic(const struct shape *field)
{
	static const char *const messages[] = {"ConfigMapKeySelector",
					       "FileKeySelector",
					       "LabelSelector",
					       "LocalObjectReference",
					       "NodeSelector",
					       "ObjectFieldSelector",
					       "ObjectReference",
					       "OwnerReference",
					       "ResourceFieldSelector",
					       "SecretKeySelector",
					       "SecretReference",
					       "TypedLocalObjectReference",
					       NULL};

	return !shape_inside(field) || listed(shape_inside(field)->name, messages);
}

static bool has_owned_elements(const struct shape *field)
{
	static const char *const whole[] = {"selector", "nodeSelector", "hostIPs", NULL};

	return field->flags & (SHAPE_MAP | SHAPE_MERGE) && !listed(field->name, whole);
}

/* Puts a node into a set (which is made if it is NULL). */
static void insert(cJSON **set, const char *prefix, const char *name, cJSON *node)
{
	scoped(buf) key = {0};

	if (!node)
		return;
	if (!*set)
		*set = cJSON_CreateObject();
	buf_puts(&key, prefix);
	buf_puts(&key, name);
	cJSON_AddItemToObject(*set, key.p, node);
}

/* The set of a node that is new itself. */
static cJSON *with_self(cJSON *set)
{
	if (!set)
		return cJSON_CreateObject();
	insert(&set, ".", "", cJSON_CreateObject());
	return set;
}

/* The functions written_* give the set of what `new` has and `old` has not, or has otherwise; NULL: nothing. */
static cJSON *written_fields(const struct shape *message, const cJSON *new, const cJSON *old);

static cJSON *written_value(const struct shape *field, const cJSON *new, const cJSON *old)
{
	if (is_atomic(field) || !cJSON_IsObject(new))
		return tree_equal(new, old) ? NULL : cJSON_CreateObject();
	cJSON *set = written_fields(shape_inside(field), new, old);
	return old ? set : with_self(set);
}

static cJSON *written_elements(const struct shape *field, const cJSON *new, const cJSON *old)
{
	const char *key = patch_merge_key(field);
	scoped(buf) name = {0};
	cJSON *set = NULL;

	tree_each (element, new, "") {
		if (!key) {
			insert(&set, "f:", element->string,
			       written_value(field, element, tree_entry(old, element->string)));
			continue;
		}
		buf_clear(&name);
		if (*key)
			buf_printf(&name, "{\"%s\":", key);
		json_put_unsorted(&name, tree_get(element, key));
		if (tree_get(element, "protocol"))
			buf_printf(&name, ",\"protocol\":\"%s\"", tree_text(element, "protocol"));
		buf_puts(&name, *key ? "}" : "");
		insert(&set, *key ? "k:" : "v:", name.p,
		       written_value(field, element, patch_partner(old, key, element)));
	}
	return old ? set : with_self(set);
}

static cJSON *written_fields(const struct shape *message, const cJSON *new, const cJSON *old)
{
	static const char *const servers_own[] = {
	    "name",	  "namespace",	       "uid",		"resourceVersion",
	    "generation", "creationTimestamp", "managedFields", NULL};
	bool metadata = strcmp(message->name, "ObjectMeta") == 0;
	cJSON *set = NULL;

	tree_each (value, new, "") {
		const struct shape *field = shape_field(message, value->string);
		const cJSON *before = tree_entry(old, value->string);

		if (!field || (metadata && listed(field->name, servers_own)) ||
		    tree_equal(value, before))
			continue;
		insert(&set, "f:", field->name,
		       has_owned_elements(field) ? written_elements(field, value, before)
						 : written_value(field, value, before));
	}
	return set;
}

static bool holds_self(const cJSON *set)
{
	return !set->child || tree_entry(set, ".");
}

static void subtract(cJSON *set, const cJSON *gone)
{
	tree_each (minus, gone, "") {
		cJSON *have = tree_entry(set, minus->string);

		if (!have || (!have->child && !holds_self(minus)))
			continue;
		subtract(have, minus);
		if (holds_self(minus) || !have->child)
			tree_set_entry(set, minus->string, NULL);
		else if (!have->child->next && holds_self(have))
			tree_set_entry(have, ".", NULL);
	}
}

static void unite(cJSON *set, const cJSON *more)
{
	tree_each (plus, more, "") {
		cJSON *have = tree_entry(set, plus->string);

		if (!have)
			insert(&set, "", plus->string, tree_copy(plus, ""));
		else if (plus->child && cJSON_IsObject(have))
			unite(have->child ? have : with_self(have), plus);
	}
}

/* The object as Go would print it, without managedFields; of its kind alone unless `whole`. */
static cJSON *as_typed(cJSON *object, bool whole)
{
	cJSON *bare = cJSON_CreateObject();

	tree_set(bare, "apiVersion", tree_copy(object, "apiVersion"));
	tree_set(bare, "kind", tree_copy(object, "kind"));
	cJSON *typed = object_normalized(whole ? object : bare);
	cJSON_Delete(bare);
	return typed;
}

static void sort_set(cJSON *set)
{
	const cJSON **sorted = tree_sorted(set);

	for (const cJSON **entry = sorted; *entry; entry++) {
		cJSON *node = tree_get(*entry, "");

		cJSON_AddItemToArray(set, cJSON_DetachItemViaPointer(set, node));
		if (node && node->child)
			sort_set(node);
	}
	free(sorted);
}

static bool comes_before(const cJSON *a, const cJSON *b)
{
	static const char *const keys[] = {"time", "manager", "subresource"};
	int order = 0;

	for (size_t i = 0; i < sizeof keys / sizeof *keys && !order; i++)
		order = strcmp(tree_text(a, keys[i]), tree_text(b, keys[i]));
	return order < 0;
}

/* Moves the entries that own something to the object, the oldest first. */
static void store_entries(cJSON *object, cJSON *entries)
{
	while (entries->child) {
		cJSON *first = entries->child;

		tree_each (entry, entries, "")
			if (comes_before(entry, first))
				first = entry;
		if (tree_first(cJSON_DetachItemViaPointer(entries, first), "fieldsV1"))
			tree_append(object, "metadata.managedFields", first);
		else
			cJSON_Delete(first);
	}
	cJSON_Delete(entries);
}

static cJSON *entry_of(cJSON *entries, const cJSON *object, const char *manager,
		       const char *subresource)
{
	tree_each (entry, entries, "")
		if (tree_is(entry, "manager", manager) &&
		    tree_is(entry, "subresource", subresource))
			return entry;
	cJSON *entry = tree_append(entries, "", cJSON_CreateObject());
	tree_set_text(entry, "manager", manager);
	tree_set_text(entry, "operation", "Update");
	tree_set_text(entry, "apiVersion", tree_text(object, "apiVersion"));
	tree_set_text(entry, "fieldsType", "FieldsV1");
	if (*subresource)
		tree_set_text(entry, "subresource", subresource);
	return entry;
}

void strategy_track_fields(cJSON *object, const cJSON *old, const char *manager,
			   const char *subresource, int64_t now_us)
{
	const struct shape *kind = shape_of_object(object);

	tree_remove(object, "metadata.managedFields");
	/* The server does not begin to track an object that has no managers. */
	if (!kind || (old && !tree_first(old, "metadata.managedFields")))
		return;
	cJSON *new = as_typed(object, true), *empty = old ? NULL : as_typed(object, false);
	cJSON *written = written_fields(kind, new, old ? old : empty),
	      *gone = written_fields(kind, old, new);
	cJSON *entries = old ? tree_copy(old, "metadata.managedFields") : cJSON_CreateArray();

	tree_remove(written, strcmp(subresource, "status") == 0 ? "f:spec" : "f:status");
	tree_each (entry, entries, "")
		subtract(tree_get(entry, "fieldsV1"), gone);
	if (tree_first(written, "")) {
		cJSON *own = entry_of(entries, object, manager, subresource);
		unite(tree_map(own, "fieldsV1"), written);
		sort_set(tree_get(own, "fieldsV1"));
		if (strcmp(subresource, "scale") != 0)
			tree_set_time(own, "time", now_us);
	}
	store_entries(object, entries);
	cJSON_Delete(new);
	cJSON_Delete(empty);
	cJSON_Delete(written);
	cJSON_Delete(gone);
}

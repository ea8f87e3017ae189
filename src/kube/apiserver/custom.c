/* Custom resources: plain JSON under /registry/GROUP/PLURAL/[NAMESPACE/]NAME.  Schemas are ignored, and
 * versions differ only in their apiVersion (k8s.io/apiextensions-apiserver).
 */
#include "kube/apiserver/private.h"

#include <ctype.h>

#include "kube/object/definition.h"

typedef VEC(const struct resource *) resource_list;

static const struct resource *definitions(void)
{
	return resource_of_kind("CustomResourceDefinition");
}

static const cJSON *definition_of(struct process *p, const struct resource *r)
{
	scoped(buf) name = {0};

	resource_put_plural(&name, r);
	const struct object *o = peek_object(p, definitions(), name.p);

	return o ? o->tree : NULL;
}

struct bytes encode_in_storage_version(struct process *p, const struct resource *r,
				       const cJSON *object)
{
	const cJSON *definition = resource_is_custom(r) ? definition_of(p, r) : NULL;

	if (!*definition_storage_version(definition))
		return codec_encode(p, r, object);
	cJSON *converted = tree_copy(object, "");

	tree_set_textf(converted, "apiVersion", "%s/%s", tree_text(definition, "spec.group"),
		       definition_storage_version(definition));
	struct bytes value = codec_encode(p, r, converted);

	cJSON_Delete(converted);
	return value;
}

bool custom_has_plain_status(struct process *p, const struct resource *r)
{
	if (!resource_is_custom(r))
		return false;
	const cJSON *definition = definition_of(p, r);
	const cJSON *version =
	    tree_find(definition, "spec.versions", "name", strchr(r->api_version, '/') + 1);

	/* A real server stores definitions as v1beta1, which has the second path. */
	return !tree_get(version, "subresources.status") &&
	       !tree_get(definition, "spec.subresources.status");
}

void custom_establish(const struct process *p, cJSON *definition)
{
	static const struct condition conditions[] = {
	    {"NamesAccepted", "True", "NoConflicts", "no conflicts found"},
	    {"Established", "True", "InitialNamesAccepted", "the initial names have been accepted"},
	};
	cJSON *names = tree_map(definition, "spec.names");
	const char *version = definition_storage_version(definition);

	if (!tree_get(names, "singular")) {
		cJSON *singular =
		    tree_set(names, "singular", cJSON_CreateString(tree_text(names, "kind")));
		for (char *c = singular->valuestring; *c; c++)
			*c = (char)tolower((unsigned char)*c);
	}
	if (!tree_get(names, "listKind"))
		tree_set_textf(names, "listKind", "%sList", tree_text(names, "kind"));
	if (!tree_get(definition, "spec.conversion"))
		tree_set_text(definition, "spec.conversion.strategy", "None");
	tree_set(definition, "status.acceptedNames", tree_copy(names, ""));
	for (size_t i = 0; i < sizeof conditions / sizeof *conditions; i++)
		meta_set_condition(definition, conditions[i], now_us(p));
	if (!tree_find(definition, "status.storedVersions", "", version))
		tree_append(definition, "status.storedVersions", cJSON_CreateString(version));
}

/* ---- discovery ---- */

/* The storage version comes first, so kubectl prefers it. */
static void add_versions(resource_list *list, const struct process *p, const cJSON *definition)
{
	for (int storage = 1; storage >= 0; storage--)
		tree_each (version, definition, "spec.versions")
			if (tree_bool(version, "served") &&
			    tree_bool(version, "storage") == storage)
				vec_push(list,
					 definition_resource(definition, tree_text(version, "name"),
							     heap_of(p)));
}

/* etcdctl can store a definition that the server would have rejected. */
static bool has_own_prefix(const struct object *definition)
{
	return definition && strchr(tree_text(definition->tree, "spec.group"), '.');
}

const struct resource *const *apiserver_custom_resources(struct plane *plane)
{
	struct process *p = &plane->processes.v[1];
	struct key_range range = etcd_prefix(p, codec_key(p, definitions(), "", ""));
	struct row_list found = {0};
	resource_list list = {0};
	scoped(buf) key = {0};

	mvcc_range(peek_store(p), range, 0, 0, &found);
	for (size_t i = 0; i < found.rows.n; i++) {
		buf_clear(&key);
		buf_put_bytes(&key, row_key(found.rows.v[i]));
		const struct object *o =
		    peek_object(p, definitions(), meta_key(definitions(), key.p));
		if (has_own_prefix(o))
			add_versions(&list, p, o->tree);
	}
	vec_push(&list, NULL);
	const struct resource *const *kept = plane_keep(p, list.v, list.n * sizeof *list.v);

	vec_free(&found.rows);
	vec_free(&list);
	return kept;
}

/* ---- deleting a definition ---- */

static void instance_deleted(struct process *p, struct operation *op);

static void delete_next(struct process *p, struct operation *op)
{
	const struct object *instance = cache_next(op->instances, "", NULL);

	op->current = instance ? instance : op->definition;
	op->key = op->current->path;
	if (instance) {
		op->instances = map_put(heap_of(p), op->instances, instance->key, NULL);
		etcd_delete(p, op, instance_deleted);
	} else {
		op->request = op->x->request;
		op->emptied(p, op);
	}
}

static void instance_deleted(struct process *p, struct operation *op)
{
	if (!op->response->txn.succeeded && op->current)
		etcd_delete(p, op, instance_deleted);
	else
		delete_next(p, op);
}

static void instances_listed(struct process *p, struct operation *op)
{
	op->instances = codec_decode_all(p, op->request->resource, &op->response->range);
	delete_next(p, op);
}

void custom_delete_instances(struct process *p, struct operation *op, continuation *next)
{
	if (!has_own_prefix(op->current)) {
		next(p, op);
		return;
	}
	struct kube_request *r = plane_keep(p, op->request, sizeof *r);

	r->resource = definition_resource(
	    op->current->tree, definition_storage_version(op->current->tree), heap_of(p));
	r->writer = plane_text(p, "%s itself", p->writer);
	op->request = r;
	op->definition = op->current;
	op->emptied = next;
	etcd_range(
	    p, op,
	    (struct range_request){.range = etcd_prefix(p, codec_key(p, r->resource, "", ""))},
	    instances_listed);
}

/* From objects to etcd's keys and values, and back. */
#include "kube/apiserver/private.h"

#include "kube/object/object.h"

const char *codec_key(const struct process *p, const struct resource *r, const char *ns,
		      const char *name)
{
	if (r->namespaced && *ns)
		return plane_text(p, "/registry/%s/%s/%s", r->folder, ns, name);
	return plane_text(p, "/registry/%s/%s", r->folder, name);
}

struct bytes codec_encode(struct process *p, const struct resource *r, const cJSON *tree)
{
	scoped(buf) value = {0};

	object_encode(&value, tree);
	transform_to_storage(p, r, &value);
	struct bytes kept = {heap_dup_bytes(heap_of(p), value.p, value.n), value.n};

	return kept;
}

bool codec_is_stored(const struct process *p, const struct operation *op)
{
	scoped(buf) a = {0}, b = {0};
	const struct resource *r = op->request->resource;
	struct plaintext stored = transform_from_storage(p, r, op->current->value, &a);
	bool equal = bytes_eq(stored.value, transform_from_storage(p, r, op->value, &b).value);

	return equal && !stored.stale;
}

const struct object *codec_cached(const struct process *p, const struct resource *r,
				  struct bytes key)
{
	enum kind kind = kind_of(r);
	scoped(buf) text = {0};

	if (kind >= CACHED_KINDS)
		return NULL;
	buf_put_bytes(&text, key);
	return map_get(server_of(p)->cachers[kind].objects, meta_key(r, text.p));
}

static bool is_version(const struct object *o, struct stored stored)
{
	return o && o->revision == stored.revision && bytes_is(stored.key, o->path) &&
	       bytes_eq(o->value, stored.value);
}

const struct object *codec_decode(struct process *p, const struct resource *r, struct stored stored)
{
	const struct object *like = codec_cached(p, r, stored.key), *o = NULL;
	const struct object **last = &server_of(p)->last_decoded[kind_of(r)];

	if (is_version(like, stored))
		return like;
	/* A write is decoded for its response, and again for its watch event. */
	if (is_version(*last, stored) && !resource_is_custom(r))
		return *last;
	if (!like)
		like = *last;
	struct buf room = {0};
	struct plaintext clear = transform_from_storage(p, r, stored.value, &room);
	cJSON *tree = clear.error ? NULL : object_decode(clear.value, stored.revision, NULL);
	bool is_json = tree && object_head(clear.value).form == OBJECT_JSON;

	buf_free(&room);
	if (is_json) { /* of another version, or put by hand with any types */
		tree_set_text(tree, "apiVersion", r->api_version);
		object_encode(&room, tree);
		cJSON_Delete(tree);
		tree = object_decode(buf_bytes(&room), stored.revision, NULL);
		buf_free(&room);
	}
	if (tree_is(tree, "kind", r->kind))
		*last = o = meta_object(heap_of(p), r, stored,
					kube_keep(heap_of(p), tree, like ? like->tree : NULL));
	cJSON_Delete(tree);
	return o;
}

void codec_respond_unreadable(struct process *p, const struct operation *op, struct bytes value,
			      const char *context)
{
	const struct resource *r = op->request->resource;
	scoped(buf) room = {0};
	enum kube_storage_error error = transform_from_storage(p, r, value, &room).error;
	const char *why = error ? transform_error_text(error)
				: plane_text(p, "the stored value is no %s", r->kind);

	respond_storage_error(p, op, error, 500, "InternalError",
			      plane_text(p, "Internal error occurred: %s%s", context, why));
}

const struct object *codec_written(struct process *p, const struct operation *op, int64_t revision)
{
	return codec_decode(p, op->request->resource,
			    (struct stored){bytes_of(op->key), op->value, revision});
}

const struct map *codec_decode_all(struct process *p, const struct resource *r,
				   const struct range_response *range)
{
	const struct map *objects = NULL;

	for (size_t i = 0; i < range->n; i++) {
		const struct object *o = codec_decode(p, r, stored_in(range->kvs[i]));
		if (o)
			objects = map_put(heap_of(p), objects, o->key, o);
	}
	return objects;
}

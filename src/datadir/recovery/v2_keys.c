#include "datadir/recovery/v2_keys.h"

#include "etcd/api/pb.h"
#include "kube/object/tree.h"

/* etcdserverpb.Request */
enum { V2_METHOD = 2, V2_PATH = 3, V2_DIRECTORY = 5, V2_RECURSIVE = 12 };

struct v2_keys {
	struct names paths;
	VEC(bool) exists;
	size_t unnamed; /* made by POST */
};

static void set_key(struct v2_keys *keys, struct bytes path, bool exists)
{
	uint32_t number = names_add(&keys->paths, path, bytes_hash(path));

	if (number == keys->exists.n)
		vec_push(&keys->exists, false);
	keys->exists.v[number] = exists;
}

static void add_node(struct v2_keys *keys, const cJSON *node)
{
	if (node && !cJSON_IsObject(tree_get(node, "Children")))
		set_key(keys, bytes_of(tree_text(node, "Path")), true);
	tree_each (child, node, "Children")
		add_node(keys, child);
}

static void delete_directory(struct v2_keys *keys, struct bytes path)
{
	for (uint32_t i = 0; i < keys->exists.n; i++) {
		struct bytes key = names_at(&keys->paths, i);
		if (key.n > path.n && key.p[path.n] == '/' && bytes_starts(key, path))
			keys->exists.v[i] = false;
	}
}

/* Clients' keys are below /1, and the cluster's own below /0. */
static void apply(struct v2_keys *keys, struct bytes request)
{
	struct bytes method = pb_find(request, V2_METHOD).bytes,
		     path = pb_find(request, V2_PATH).bytes;

	if (!bytes_starts(path, BYTES("/1/")) ||
	    (!bytes_is(method, "DELETE") && pb_find(request, V2_DIRECTORY).value))
		return;
	keys->unnamed += bytes_is(method, "POST");
	if (bytes_is(method, "PUT") || bytes_is(method, "DELETE"))
		set_key(keys, path, bytes_is(method, "PUT"));
	if (bytes_is(method, "DELETE") && pb_find(request, V2_RECURSIVE).value)
		delete_directory(keys, path);
}

size_t v2_keys_count(struct source *s)
{
	const log_entries *kept = &s->log.kept;
	struct v2_keys keys = {0};

	source_finish(s);
	const struct snap_file *snap = source_start_snapshot(s);
	cJSON *store = snap ? cJSON_ParseWithLength(snap->data.p, snap->data.n) : NULL;
	add_node(&keys, tree_entry(tree_get(store, "Root.Children"), "1"));
	cJSON_Delete(store);
	for (size_t i = log_entries_from(kept, snap ? snap->index + 1 : 0); i < kept->n; i++)
		if (kept->v[i].is_v2)
			apply(&keys, disk_log_fields(&s->log, kept->v[i].record).payload);
	size_t count = keys.unnamed;
	for (size_t i = 0; i < keys.exists.n; i++)
		count += keys.exists.v[i];
	names_free(&keys.paths);
	vec_free(&keys.exists);
	return count;
}

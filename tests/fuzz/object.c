/* Any bytes are an object or a note that says why not, and what was read can be written and read again.
 * The input is tried as a whole value, and as the inside of an envelope whose kind its first byte picks. */
#include "etcd/api/pb.h"
#include "base/die.h"
#include "kube/object/object.h"
#include "kube/object/resource.h"
#include "commands/kubectl/printers/columns.h"
#include "kube/object/revive.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void try_value(struct bytes value)
{
	struct buf note = {0}, out = {0};
	cJSON *object = object_decode(value, 1, &note);
	int64_t us;

	check_that(object || note.n);
	object_put_summary(&out, value);
	object_renew_time(value, &us);
	if (object) {
		object_put_yaml(&out, object);
		object_put_json(&out, object);
		cJSON *manifest = tree_copy(object, "");
		revive_manifest(manifest);
		cJSON_Delete(manifest);
	}
	if (object && !note.n && object_head(value).form == OBJECT_PROTOBUF) {
		cJSON *again = object_normalized(object);
		check_that(again);
		columns_put_cells(&out, again, "name", true, 0);
		cJSON_Delete(again);
	}
	cJSON_Delete(object);
	buf_free(&note);
	buf_free(&out);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct resource *r = size ? resource_at(data[0] % 64) : NULL;
	struct buf type = {0}, value = {0};

	try_value((struct bytes){(const char *)data, size});
	if (!r)
		return 0;
	pb_put_bytes(&type, 1, bytes_of(r->api_version));
	pb_put_bytes(&type, 2, bytes_of(r->kind));
	buf_put_bytes(&value, OBJECT_MAGIC);
	pb_put_bytes(&value, 1, buf_bytes(&type));
	pb_put_bytes(&value, 2, (struct bytes){(const char *)data + 1, size - 1});
	try_value(buf_bytes(&value));
	buf_free(&type);
	buf_free(&value);
	return 0;
}

/* From a tree to the bytes that kube-apiserver stores.
 *
 * Equal objects give equal bytes: fields go in the order of their numbers and the entries of a map in
 * the order of their keys.  The API server relies on that to leave out a write that changes nothing.
 */
#include <stdlib.h>

#include "etcd/api/pb.h"
#include "kube/object/date.h"
#include "kube/object/json.h"
#include "kube/object/object.h"
#include "kube/object/shape.h"
#include "base/go/quote.h"

struct encoder {
	struct buf *out;
	const cJSON *version; /* metadata.resourceVersion, which is the key's and is not stored */
};

/* Begins a field whose length is not known yet; close_field takes what this returns. */
static size_t open_field(struct buf *out, unsigned number)
{
	pb_put_length(out, number, 0);
	return out->n;
}

static void close_field(struct buf *out, size_t begin)
{
	size_t n = out->n - begin, more = pb_varint_size(n) - 1;

	if (more) {
		buf_reserve(out, more);
		memmove(out->p + begin + more, out->p + begin, n + 1);
		out->n += more;
	}
	for (size_t i = 0; i <= more; i++, n >>= 7)
		out->p[begin - 1 + i] = (char)((n & 0x7f) | (i < more ? 0x80 : 0));
}

static void put_text(struct buf *out, unsigned number, const char *text)
{
	size_t begin = open_field(out, number);

	tree_put_bytes(out, text);
	close_field(out, begin);
}

static void put_time(struct buf *out, const char *text, bool fraction)
{
	int64_t us;

	if (!date_parse(text, &us))
		return;
	int64_t micros = (us % 1000000 + 1000000) % 1000000;
	pb_put_number(out, 1, (uint64_t)((us - micros) / 1000000));
	pb_put_number(out, 2, fraction ? (uint64_t)micros * 1000 : 0);
}

static void put_message(const struct encoder *e, const struct shape *message, const cJSON *node);

static void put_content(const struct encoder *e, const struct shape *field, const cJSON *node)
{
	const char *text = node == e->version ? "" : tree_text(node, "");

	switch (field->type) {
	case SHAPE_STRING:
		tree_put_bytes(e->out, text);
		break;
	case SHAPE_BYTES:
		go_read_base64(e->out, bytes_of(text), NULL);
		break;
	case SHAPE_TIME:
	case SHAPE_MICRO_TIME:
		put_time(e->out, text, field->type == SHAPE_MICRO_TIME);
		break;
	case SHAPE_QUANTITY:
		put_text(e->out, 1, *text ? text : "0");
		break;
	case SHAPE_INT_OR_STRING:
		pb_put_number(e->out, 1, cJSON_IsString(node) != 0);
		pb_put_number(e->out, 2, (uint64_t)tree_int(node, ""));
		put_text(e->out, 3, text);
		break;
	case SHAPE_JSON:
		if (node) {
			size_t begin = open_field(e->out, 1);
			json_put_unsorted(e->out, node);
			close_field(e->out, begin);
		}
		break;
	default:
		put_message(e, shape_inside(field), node);
	}
}

static void put_value(const struct encoder *e, const struct shape *field, unsigned number,
		      const cJSON *node)
{
	if (shape_is_varint(field)) {
		pb_put_number(e->out, number,
			      field->type == SHAPE_BOOL ? tree_bool(node, "")
							: (uint64_t)tree_int(node, ""));
		return;
	}
	size_t begin = open_field(e->out, number);
	put_content(e, field, node);
	close_field(e->out, begin);
}

static void put_map(const struct encoder *e, const struct shape *field, const cJSON *map)
{
	const cJSON **entries = tree_sorted(map);

	for (const cJSON **entry = entries; *entry; entry++) {
		size_t begin = open_field(e->out, field->number);
		put_text(e->out, 1, (*entry)->string);
		put_value(e, field, 2, *entry);
		close_field(e->out, begin);
	}
	free(entries);
}

static void put_message(const struct encoder *e, const struct shape *message, const cJSON *node)
{
	shape_each (field, message) {
		const cJSON *value = shape_value(field, node);

		if (!value && field->flags & SHAPE_OPTIONAL)
			continue;
		if (field->flags & SHAPE_MAP)
			put_map(e, field, value);
		else if (field->flags & SHAPE_LIST)
			tree_each (element, value, "")
				put_value(e, field, field->number, element);
		else
			put_value(e, field, field->number, value);
	}
}

static void put_custom_resource(struct buf *out, const cJSON *object)
{
	cJSON *stored = tree_copy(object, "");

	tree_remove(stored, "metadata.resourceVersion");
	object_put_compact_json(out, stored);
	buf_putc(out, '\n');
	cJSON_Delete(stored);
}

void object_encode(struct buf *out, const cJSON *object)
{
	struct encoder e = {out, tree_get(object, "metadata.resourceVersion")};
	const struct shape *kind = shape_of_object(object);

	if (!kind) {
		put_custom_resource(out, object);
		return;
	}
	buf_put_bytes(out, OBJECT_MAGIC);
	size_t begin = open_field(out, 1);
	put_text(out, 1, tree_text(object, "apiVersion"));
	put_text(out, 2, kind->name);
	close_field(out, begin);
	begin = open_field(out, 2);
	put_message(&e, kind, object);
	close_field(out, begin);
	put_text(out, 3, ""); /* contentEncoding */
	put_text(out, 4, ""); /* contentType */
}

cJSON *object_normalized(const cJSON *object)
{
	scoped(buf) value = {0};

	object_encode(&value, object);
	return object_decode(buf_bytes(&value), 0, NULL);
}

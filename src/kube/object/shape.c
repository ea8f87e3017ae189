/* fields.def is read four times: for the row of each message, for the rows, and for each list of kinds. */
#include "kube/object/shape.h"

#include <ctype.h>

enum {
	IF_SET = SHAPE_IF_SET,
	LIST = SHAPE_LIST,
	MAP = SHAPE_MAP,
	SHOWN = SHAPE_SHOWN,
	INLINE = SHAPE_INLINE,
	MERGE = SHAPE_MERGE,
	KEY = SHAPE_KEY,
	RETAIN = SHAPE_RETAIN,
	OTHER_RELEASE = SHAPE_OTHER_RELEASE,
};

#define SIMULATED_KIND(...)
#define OTHER_KIND(...)
#define JOIN(a, b) a##b
#define ROW(line) JOIN(ROW_, line)

enum {
	BEFORE_ROWS = SHAPE_MESSAGE - 1,
#define MESSAGE(message, title) SHAPE_##message,
#define FIELD(...) ROW(__LINE__),
#include "kube/object/fields.def"
#undef MESSAGE
#undef FIELD
};

static const struct shape rows[] = {
#define MESSAGE(message, title) {.name = #title},
#define FIELD(number, name, type, flags, place, go) {#name, go, SHAPE_##type, flags, number, place},
#include "kube/object/fields.def"
#undef MESSAGE
#undef FIELD
    {0},
};

struct kind {
	const char *api_version; /* NULL ends a list */
	const struct shape *message;
};

#define MESSAGE(...)
#define FIELD(...)
#define KIND(message, api_version) {api_version, &rows[SHAPE_##message - SHAPE_MESSAGE]},

static const struct kind simulated_kinds[] = {
#undef SIMULATED_KIND
#define SIMULATED_KIND KIND
#include "kube/object/fields.def"
    {0},
};

static const struct kind stored_kinds[] = {
#undef OTHER_KIND
#define OTHER_KIND KIND
#include "kube/object/fields.def"
    {0},
};

static const struct shape *find_kind(const struct kind *k, struct bytes api_version,
				     struct bytes kind)
{
	for (; kind.n && k->api_version; k++)
		if (kind.p[0] == k->message->name[0] && bytes_is(kind, k->message->name) &&
		    bytes_is(api_version, k->api_version))
			return k->message;
	return NULL;
}

const struct shape *shape_of_kind(struct bytes api_version, struct bytes kind)
{
	return find_kind(simulated_kinds, api_version, kind);
}

const struct shape *shape_of_stored_kind(struct bytes api_version, struct bytes kind)
{
	return find_kind(stored_kinds, api_version, kind);
}

const struct shape *shape_of_object(const cJSON *object)
{
	return shape_of_kind(bytes_of(tree_text(object, "apiVersion")),
			     bytes_of(tree_text(object, "kind")));
}

const struct shape *shape_of_any_kind(void)
{
	static const struct shape any[] = {
	    {.name = "metadataOnlyObject"},
	    {.name = "metadata", .go = "", .type = SHAPE_ObjectMeta, .flags = SHOWN, .number = 1},
	    {0},
	};

	return any;
}

const struct shape *shape_of_pod_template(void)
{
	return &rows[SHAPE_PodTemplateSpec - SHAPE_MESSAGE];
}

const struct shape *shape_inside(const struct shape *field)
{
	return field && field->type >= SHAPE_MESSAGE ? &rows[field->type - SHAPE_MESSAGE] : NULL;
}

const struct shape *shape_field(const struct shape *message, const char *name)
{
	if (!message)
		return NULL;
	shape_each (f, message) {
		if (f->flags & INLINE) {
			const struct shape *inner = shape_field(shape_inside(f), name);
			if (inner)
				return inner;
		} else if (f->name[0] == name[0] && strcmp(f->name, name) == 0) {
			return f;
		}
	}
	return NULL;
}

const struct shape *shape_field_at(const struct shape *message, int place)
{
	if (!message)
		return NULL;
	shape_each (f, message)
		if (f->place == place)
			return f;
	return NULL;
}

const char *shape_merge_key(const struct shape *field)
{
	const struct shape *element = shape_inside(field);

	if (!element || !(field->flags & MERGE))
		return NULL;
	shape_each (f, element)
		if (f->flags & KEY)
			return f->name;
	return "name"; /* of an ephemeral container, where it lies in an inline field */
}

void shape_put_go_name(struct buf *out, const struct shape *field)
{
	size_t n = strcspn(field->go, ":");

	if (n) {
		buf_add(out, field->go, n);
		return;
	}
	buf_putc(out, (char)toupper((unsigned char)field->name[0]));
	buf_puts(out, field->name + 1);
}

void shape_put_go_type(struct buf *out, const struct shape *field)
{
	static const char *const names[SHAPE_MESSAGE] = {
	    [SHAPE_STRING] = "string",
	    [SHAPE_BYTES] = "[]uint8",
	    [SHAPE_BOOL] = "bool",
	    [SHAPE_INT32] = "int32",
	    [SHAPE_INT64] = "int64",
	    [SHAPE_TIME] = "v1.Time",
	    [SHAPE_MICRO_TIME] = "v1.MicroTime",
	    [SHAPE_QUANTITY] = "resource.Quantity",
	    [SHAPE_INT_OR_STRING] = "intstr.IntOrString",
	    [SHAPE_JSON] = "v1.FieldsV1",
	};
	const char *unusual = strchr(field->go, ':');

	if (unusual) {
		buf_puts(out, unusual + 1);
		return;
	}
	if (field->flags & SHAPE_OPTIONAL)
		buf_puts(out, field->flags & LIST  ? "[]"
			      : field->flags & MAP ? "map[string]"
						   : "*");
	if (field->type < SHAPE_MESSAGE)
		buf_puts(out, names[field->type]);
	else
		buf_printf(out, "v1.%s", shape_inside(field)->name);
}

static void move_to_end(cJSON *map, const char *key)
{
	cJSON_AddItemToArray(map, cJSON_DetachItemViaPointer(map, tree_entry(map, key)));
}

static void arrange(const struct shape *message, cJSON *node)
{
	const struct shape *field;

	for (int place = 0; node && (field = shape_field_at(message, place)); place++) {
		move_to_end(node, field->name);
		if (field->flags & (LIST | MAP))
			tree_each (element, node, field->name)
				arrange(shape_inside(field), element);
		else
			arrange(shape_inside(field), shape_value(field, node));
	}
}

void shape_arrange(cJSON *object)
{
	move_to_end(object, "kind");
	move_to_end(object, "apiVersion");
	arrange(shape_of_object(object), object);
}

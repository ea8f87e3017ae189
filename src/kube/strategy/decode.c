/* Does a person's object fit the structs of its kind?  The texts are those of Go's JSON decoder, and
 * for a patch those of the converter that the API server runs over the patched object. */
#include "kube/object/date.h"
#include "kube/object/json.h"
#include "base/go/quote.h"
#include "kube/strategy/causes.h"
#include "kube/strategy/patch.h"
#include "kube/strategy/quantity.h"
#include "kube/strategy/strategy.h"

struct decoder {
	bool is_patch;
	cJSON *unknown;
	struct buf *err;
};

/* A field of a message, somewhere in the object. */
struct slot {
	const struct shape *message;
	struct shape field;
	const struct spot *spot;
};

static const char *json_kind(const cJSON *node)
{
	if (cJSON_IsObject(node) || cJSON_IsArray(node))
		return cJSON_IsObject(node) ? "object" : "array";
	return cJSON_IsString(node) ? "string" : cJSON_IsBool(node) ? "bool" : "number";
}

static void put_converters_text(struct buf *err, const struct shape *field, const cJSON *node)
{
	const char *kind = cJSON_IsObject(node)	  ? "map"
			   : cJSON_IsArray(node)  ? "slice"
			   : tree_is_int(node)	  ? "int64"
			   : cJSON_IsNumber(node) ? "float64"
						  : json_kind(node);

	if (field->flags & (SHAPE_LIST | SHAPE_MAP)) {
		buf_printf(err, "cannot restore %s from %s",
			   field->flags & SHAPE_LIST ? "slice" : "map", kind);
	} else if (shape_inside(field)) {
		buf_printf(err, "cannot restore struct from: %s", kind);
	} else if (field->type == SHAPE_STRING && tree_is_int(node)) {
		buf_puts(err, "cannot convert int64 to string");
	} else {
		buf_puts(err, "unrecognized type: ");
		shape_put_go_type(err, &(struct shape){.go = "", .type = field->type});
	}
}

static bool mismatch(const struct decoder *d, struct slot s, const cJSON *node)
{
	if (d->is_patch) {
		put_converters_text(d->err, &s.field, node);
		return false;
	}
	buf_printf(d->err, "json: cannot unmarshal %s ", json_kind(node));
	if (strcmp(json_kind(node), "number") == 0 && !s.field.flags &&
	    (s.field.type == SHAPE_INT32 || s.field.type == SHAPE_INT64)) {
		json_put_unsorted(d->err, node);
		buf_putc(d->err, ' ');
	}
	buf_printf(d->err, "into Go struct field %s.", s.message->name);
	spot_put(d->err, s.spot, false);
	buf_puts(d->err, " of type ");
	shape_put_go_type(d->err, &s.field);
	return false;
}

static bool decode_quantity(const struct decoder *d, cJSON *node)
{
	struct buf text = {0};
	struct quantity q;

	json_put_go_value(&text, node);
	const char *wrong = quantity_parse(buf_str(&text), &q);
	buf_free(&text);
	if (wrong) {
		buf_puts(d->err, wrong);
		return false;
	}
	quantity_put(&text, q);
	cJSON_free(node->valuestring);
	node->valuestring = text.p;
	node->type = cJSON_String | (node->type & cJSON_StringIsConst);
	return true;
}

static bool decode_text(const struct decoder *d, enum shape_type type, const char *text)
{
	scoped(buf) raw = {0};
	size_t wrong;
	int64_t us;

	if (type == SHAPE_BYTES && !go_read_base64(&raw, bytes_of(text), &wrong))
		buf_printf(d->err, "illegal base64 data at input byte %zu", wrong);
	if ((type == SHAPE_TIME || type == SHAPE_MICRO_TIME) && !date_parse(text, &us))
		buf_printf(d->err,
			   "parsing time \"%s\" as \"2006-01-02T15:04:05%sZ07:00\": cannot parse "
			   "\"%s\" as \"2006\"",
			   text, type == SHAPE_TIME ? "" : ".000000", text);
	return !d->err->n;
}

static bool decode_message(const struct decoder *d, const struct shape *message, cJSON *node,
			   const struct spot *spot);

static bool decode_value(const struct decoder *d, struct slot s, cJSON *node)
{
	if (cJSON_IsNull(node) || s.field.type == SHAPE_JSON)
		return true;
	if (s.field.flags & SHAPE_OPTIONAL)
		s.field.go = "";
	s.field.flags = 0;
	if (s.field.type == SHAPE_INT_OR_STRING)
		s.field.type = cJSON_IsString(node) ? SHAPE_STRING : SHAPE_INT32;
	if (s.field.type == SHAPE_QUANTITY)
		return decode_quantity(d, node);
	if (s.field.type == SHAPE_BOOL)
		return cJSON_IsBool(node) || mismatch(d, s, node);
	if (shape_is_varint(&s.field))
		return (tree_is_int(node) && (s.field.type == SHAPE_INT64 ||
					      tree_int(node, "") == (int32_t)tree_int(node, ""))) ||
		       mismatch(d, s, node);
	if (shape_inside(&s.field))
		return cJSON_IsObject(node)
			   ? decode_message(d, shape_inside(&s.field), node, s.spot)
			   : mismatch(d, s, node);
	return cJSON_IsString(node) ? decode_text(d, s.field.type, node->valuestring)
				    : mismatch(d, s, node);
}

static bool decode_field(const struct decoder *d, struct slot s, cJSON *node)
{
	struct spot element = {.parent = s.spot};

	if (!(s.field.flags & (SHAPE_LIST | SHAPE_MAP)) || cJSON_IsNull(node))
		return decode_value(d, s, node);
	if (s.field.flags & SHAPE_LIST ? !cJSON_IsArray(node) : !cJSON_IsObject(node))
		return mismatch(d, s, node);
	s.spot = &element;
	for (cJSON *c = node->child; c; c = c->next, element.index++) {
		if (cJSON_IsNull(c) && s.field.flags & SHAPE_LIST && shape_inside(&s.field))
			c->type = cJSON_Object; /* Go makes an empty struct of it */
		if (!decode_value(d, s, c))
			return false;
	}
	return true;
}

static bool decode_message(const struct decoder *d, const struct shape *message, cJSON *node,
			   const struct spot *spot)
{
	for (cJSON *value = node->child, *next; value; value = next) {
		const char *name = value->string;
		const struct shape *field = shape_field(message, name);
		struct spot here = {.parent = spot, .name = name};
		bool of_type = (strcmp(name, "kind") == 0 || strcmp(name, "apiVersion") == 0) &&
			       (!spot || shape_field(message, "status"));

		next = value->next;
		if (field && !decode_field(d, (struct slot){message, *field, &here}, value))
			return false;
		if (field || of_type ||
		    (d->is_patch && (patch_is_directive(name) || cJSON_IsNull(value))))
			continue;
		scoped(buf) path = {0};
		spot_put(&path, &here, true);
		cJSON_AddItemToArray(d->unknown, cJSON_CreateString(buf_str(&path)));
		cJSON_Delete(cJSON_DetachItemViaPointer(node, value));
	}
	return true;
}

bool strategy_decode(cJSON *object, const struct shape *kind, bool is_patch, cJSON *unknown,
		     struct buf *err)
{
	return decode_message(&(struct decoder){is_patch, unknown, err}, kind, object, NULL);
}

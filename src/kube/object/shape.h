/* The table of the fields of Kubernetes' objects, kube/object/fields.def.
 *
 * A message is a row with its name, followed by a row for each field in the order of their protobuf
 * numbers.  Whatever depends on the shape of an object walks this table: decoding, encoding, checking
 * a manifest, patching, hashing a template.
 *
 * The table has every kind and version that Kubernetes 1.20 to 1.36 stores.  Only decoding sees those
 * that are not simulated, and the fields that the simulated release lacks.
 */
#ifndef OBJECT_SHAPE_H
#define OBJECT_SHAPE_H

#include "kube/object/tree.h"

enum shape_type {
	SHAPE_STRING,
	SHAPE_BYTES,
	SHAPE_BOOL,
	SHAPE_INT32,
	SHAPE_INT64,
	/* These are messages in protobuf and single values in JSON. */
	SHAPE_TIME,
	SHAPE_MICRO_TIME,
	SHAPE_QUANTITY,
	SHAPE_INT_OR_STRING,
	SHAPE_JSON,
	SHAPE_STRINGS, /* a list of them; in no simulated kind */
	SHAPE_MESSAGE, /* plus the row of the message */
};

enum shape_flag {
	/* A field with none of these three is always written, also if it is zero. */
	SHAPE_IF_SET = 1,
	SHAPE_LIST = 2,
	SHAPE_MAP = 4,
	SHAPE_SHOWN = 8,	   /* JSON has it even if it is zero or absent (no omitempty) */
	SHAPE_INLINE = 16,	   /* JSON has its fields in its place */
	SHAPE_MERGE = 32,	   /* a patch merges this list, element by element */
	SHAPE_KEY = 64,		   /* by this field of the elements */
	SHAPE_RETAIN = 128,	   /* its fields exclude each other: a patch says which ones stay */
	SHAPE_OTHER_RELEASE = 256, /* the simulated release lacks it */
	SHAPE_OPTIONAL = SHAPE_IF_SET | SHAPE_LIST | SHAPE_MAP,
};

struct shape {
	const char *name; /* of the field in JSON, or of the message */
	/* Within a pod template: "Name:type" in Go, each part only if it cannot be derived. */
	const char *go;
	uint16_t type;
	uint16_t flags;
	uint8_t number; /* 0: the row of a message */
	uint8_t place;	/* in Go's struct, if it is simulated */
};

/* The simulated release's next field after a row.  Its number is 0 if there is none. */
static inline const struct shape *shape_next(const struct shape *row)
{
	do
		row++;
	while (row->flags & SHAPE_OTHER_RELEASE);
	return row;
}

#define shape_each(field, message)                                                                 \
	for (const struct shape *field = shape_next(message); field->number;                       \
	     field = shape_next(field))

static inline bool shape_is_varint(const struct shape *field)
{
	return field->type >= SHAPE_BOOL && field->type <= SHAPE_INT64;
}

/* What the node of a message has for one of its fields; NULL: nothing, or null. */
static inline cJSON *shape_value(const struct shape *field, const cJSON *node)
{
	return tree_get(field->flags & SHAPE_INLINE ? node : tree_entry(node, field->name), "");
}

/* The message of a kind, or of an object's apiVersion and kind; NULL: it is not simulated. */
const struct shape *shape_of_kind(struct bytes api_version, struct bytes kind);
const struct shape *shape_of_object(const cJSON *object);
/* The same for any kind of the table. */
const struct shape *shape_of_stored_kind(struct bytes api_version, struct bytes kind);
/* The message that every kind begins with: its metadata. */
const struct shape *shape_of_any_kind(void);
const struct shape *shape_of_pod_template(void);

/* These take NULL and give NULL if there is none. */
/* The message that a field holds. */
const struct shape *shape_inside(const struct shape *field);
/* A field by its name in JSON, also from within an inline field. */
const struct shape *shape_field(const struct shape *message, const char *name);
/* A field by its place in Go's struct. */
const struct shape *shape_field_at(const struct shape *message, int place);
/* The name of the field by which a patch merges the elements of this list. */
const char *shape_merge_key(const struct shape *field);

/* Append a field's name and type in Go: "HostIP", "[]v1.Container". */
void shape_put_go_name(struct buf *out, const struct shape *field);
void shape_put_go_type(struct buf *out, const struct shape *field);

/* Puts the keys of an object into the order of Go's structs, in which the API server prints them. */
void shape_arrange(cJSON *object);

#endif

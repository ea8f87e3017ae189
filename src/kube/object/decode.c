/* From a stored value to a tree (Kubernetes: apimachinery/pkg/runtime/serializer/protobuf).
 *
 *   k8s\0  1 {1 apiVersion, 2 kind}  2 the object  3 ""  4 ""
 *
 * Protobuf holds most fields even if they are zero, JSON leaves most of those out; the table says
 * which.  No message of the table contains itself, so the table bounds the depth.
 */
#include <inttypes.h>

#include "etcd/api/pb.h"
#include "base/text.h"
#include "kube/object/date.h"
#include "kube/object/json.h"
#include "kube/object/object.h"
#include "kube/object/shape.h"
#include "base/go/quote.h"
#include "base/go/number.h"
#include "kube/object/raw_field.h"

struct decoder {
	unsigned skipped; /* SHAPE_OTHER_RELEASE, or 0 */
	bool keeps_unknown;
	const char *at;			/* the field that is being read */
	const struct shape *within;	/* its message */
	bool damaged;			/* there */
	size_t unknown;			/* fields that the table lacks */
	const struct shape *unknown_in; /* the first of them */
	uint64_t unknown_number;
};

/* Where the first field begins that is not whole; NULL: all are. */
static const char *first_broken(struct bytes message)
{
	for (struct pb_field f; message.n;) {
		const char *at = message.p;

		if (pb_next(&message, &f) != PB_FIELD)
			return at;
	}
	return NULL;
}

/* Takes a short word and its colon off the front. */
static struct bytes take_word(struct bytes *s)
{
	enum { LONGEST = 100 };
	const char *colon = memchr(s->p, ':', s->n < LONGEST ? s->n : LONGEST);
	struct bytes word = {s->p, colon ? (size_t)(colon - s->p) : 0};

	*s = bytes_from(*s, word.n + (colon != NULL));
	return word;
}

/* Go writes a struct with "kind" first, and a custom resource with its keys sorted. */
static bool may_be_json_object(struct bytes value)
{
	return bytes_starts(value, BYTES("{\"kind\":")) ||
	       (bytes_starts(value, BYTES("{\"")) &&
		bytes_cmp(value, BYTES("{\"apiVersion\";")) < 0);
}

struct object_head object_head(struct bytes value)
{
	struct object_head head = {0};

	if (bytes_starts(value, OBJECT_MAGIC)) {
		struct bytes type = pb_find(bytes_from(value, OBJECT_MAGIC.n), 1).bytes;
		head.form = OBJECT_PROTOBUF;
		head.api_version = pb_find(type, 1).bytes;
		head.kind = pb_find(type, 2).bytes;
	} else if (bytes_starts(value, BYTES("k8s:enc:"))) {
		value = bytes_from(value, strlen("k8s:enc:"));
		head.form = OBJECT_ENCRYPTED;
		head.provider = take_word(&value);
		take_word(&value); /* the provider's version */
		head.key_name = take_word(&value);
	} else if (may_be_json_object(value)) {
		head.api_version = json_peek(value, "apiVersion");
		head.kind = json_peek(value, "kind");
		head.form = head.api_version.n && head.kind.n ? OBJECT_JSON : OBJECT_NONE;
	}
	return head;
}

bool object_is_opaque(struct bytes value)
{
	return object_head(value).form == OBJECT_ENCRYPTED ||
	       bytes_starts(value, BYTES("\xd9\xd9\xf7"));
}

bool object_put_kind(struct buf *out, struct bytes value)
{
	struct object_head head = object_head(value);

	if (head.form == OBJECT_ENCRYPTED) {
		buf_puts(out, "encrypted (");
		text_safe(out, head.provider, false);
		buf_putc(out, ')');
	} else if (head.form != OBJECT_NONE) {
		text_safe(out, head.kind.n ? head.kind : BYTES("damaged object"), false);
	}
	return head.form != OBJECT_NONE;
}

bool object_put_summary(struct buf *out, struct bytes value)
{
	if (!object_put_kind(out, value))
		return false;
	buf_puts(out, ", ");
	print_size(out, (int64_t)value.n);
	return true;
}

static bool read_time(struct bytes message, int64_t *us)
{
	int64_t seconds = (int64_t)pb_find(message, 1).value;
	uint64_t nanos = pb_find(message, 2).value;

	if (!message.n || seconds < DATE_FIRST || seconds > DATE_LAST || nanos > 999999999)
		return false;
	*us = seconds * 1000000 + (int64_t)nanos / 1000;
	return true;
}

bool object_renew_time(struct bytes value, int64_t *us)
{
	enum { OBJECT = 2, SPEC = 2, RENEW_TIME = 4 };

	if (!bytes_starts(value, OBJECT_MAGIC) || !bytes_is(object_head(value).kind, "Lease"))
		return false;
	struct bytes lease = pb_find(bytes_from(value, OBJECT_MAGIC.n), OBJECT).bytes;
	return read_time(pb_find(pb_find(lease, SPEC).bytes, RENEW_TIME).bytes, us);
}

static cJSON *base64_node(struct bytes raw)
{
	scoped(buf) text = {0};

	go_put_base64(&text, raw);
	return cJSON_CreateString(buf_str(&text));
}

static cJSON *read_strings(struct bytes in)
{
	cJSON *list = cJSON_CreateArray();

	for (struct pb_field f = {0}; pb_next(&in, &f) == PB_FIELD;)
		cJSON_AddItemToArray(list, tree_new_text(f.bytes));
	return list;
}

/* A message that JSON shows as one value; NULL: it is damaged. */
static cJSON *read_wrapped(enum shape_type type, struct bytes in)
{
	char date[DATE_SIZE];
	int64_t us;

	if (first_broken(in))
		return NULL;
	if (type == SHAPE_STRINGS)
		return read_strings(in);
	if (type == SHAPE_QUANTITY)
		return tree_new_text(in.n ? pb_find(in, 1).bytes : BYTES("0"));
	if (type == SHAPE_INT_OR_STRING)
		return pb_find(in, 1).value ? tree_new_text(pb_find(in, 3).bytes)
					    : tree_new_int((int32_t)pb_find(in, 2).value);
	if (!in.n)
		return cJSON_CreateNull();
	if (type == SHAPE_JSON)
		return json_read(pb_find(in, 1).bytes);
	return read_time(in, &us)
		   ? cJSON_CreateString(date_format(date, us, type == SHAPE_MICRO_TIME))
		   : NULL;
}

static void read_message(struct decoder *d, const struct shape *message, struct bytes in,
			 cJSON *to);

static cJSON *read_value(struct decoder *d, const struct shape *field, struct pb_field f)
{
	cJSON *node;

	switch (field->type) {
	case SHAPE_STRING:
		return tree_new_text(f.bytes);
	case SHAPE_BYTES:
		return base64_node(f.bytes);
	case SHAPE_BOOL:
		return cJSON_CreateBool(f.value != 0);
	case SHAPE_INT32:
		return tree_new_int((int32_t)f.value);
	case SHAPE_INT64:
		return tree_new_int((int64_t)f.value);
	default:
		if (field->type < SHAPE_MESSAGE)
			node = read_wrapped(field->type, f.bytes);
		else
			read_message(d, shape_inside(field), f.bytes, node = cJSON_CreateObject());
		d->damaged |= !node;
		return node;
	}
}

/* One more element of a list or entry of a map. */
static void read_element(struct decoder *d, const struct shape *field, struct pb_field f, cJSON *to)
{
	cJSON *all = tree_entry(to, field->name);

	if (!all) {
		all = field->flags & SHAPE_LIST ? cJSON_CreateArray() : cJSON_CreateObject();
		cJSON_AddItemToObjectCS(to, field->name, all);
	}
	if (field->flags & SHAPE_LIST) {
		cJSON_AddItemToArray(all, read_value(d, field, f));
		return;
	}
	cJSON *key = tree_new_text(pb_find(f.bytes, 1).bytes);
	d->damaged |= first_broken(f.bytes) != NULL;
	cJSON_AddItemToObject(all, key->valuestring, read_value(d, field, pb_find(f.bytes, 2)));
	cJSON_Delete(key);
}

static void read_field(struct decoder *d, const struct shape *field, struct pb_field f, cJSON *to)
{
	if (field->flags & SHAPE_INLINE)
		read_message(d, shape_inside(field), f.bytes, to);
	else if (field->flags & (SHAPE_LIST | SHAPE_MAP))
		read_element(d, field, f, to);
	else if (field->flags & (SHAPE_IF_SET | SHAPE_SHOWN) || f.value || f.bytes.n)
		cJSON_AddItemToObjectCS(to, field->name, read_value(d, field, f));
}

static uint64_t bit_of(const struct shape *message, const struct shape *field)
{
	return UINT64_C(1) << (field - message - 1);
}

/* What JSON shows of the fields that the message did not have. */
static void add_absent(struct decoder *d, const struct shape *message, uint64_t seen, cJSON *to)
{
	shape_each (field, message) {
		if (seen & bit_of(message, field) || !(field->flags & (SHAPE_SHOWN | SHAPE_INLINE)))
			continue;
		if (field->flags & SHAPE_OPTIONAL)
			cJSON_AddItemToObjectCS(to, field->name, cJSON_CreateNull());
		else
			read_field(d, field, (struct pb_field){0}, to);
	}
}

static void read_unknown(struct decoder *d, struct pb_field f, cJSON *to)
{
	if (!d->unknown++) {
		d->unknown_in = d->within;
		d->unknown_number = f.number;
	}
	if (d->keeps_unknown)
		raw_field_add(to, f);
}

/* Fields come in ascending order, so the search goes on from the last one. */
static const struct shape *numbered(const struct shape *message, const struct shape *last,
				    uint64_t number)
{
	for (const struct shape *f = last && last->number <= number ? last : message + 1; f->number;
	     f++)
		if (f->number == number)
			return f;
	return NULL;
}

static void read_message(struct decoder *d, const struct shape *message, struct bytes in, cJSON *to)
{
	const struct shape *field = NULL;
	uint64_t seen = 0;

	while (in.n && !d->damaged) {
		struct pb_field f = {0};

		d->at = in.p;
		d->within = message;
		d->damaged = pb_next(&in, &f) != PB_FIELD;
		field = numbered(message, field, f.number);
		if (field && field->flags & d->skipped)
			field = NULL;
		if (!field && !d->damaged && (f.value || f.bytes.n))
			read_unknown(d, f, to);
		if (!field || d->damaged)
			continue;
		bool twice =
		    seen & bit_of(message, field) && !(field->flags & (SHAPE_LIST | SHAPE_MAP));
		d->damaged = twice || f.wire != (shape_is_varint(field) ? 0 : 2);
		seen |= bit_of(message, field);
		if (!d->damaged)
			read_field(d, field, f, to);
	}
	add_absent(d, message, seen, to);
}

static void note_what_is_missing(struct buf *note, const struct decoder *d, struct object_head head,
				 bool known)
{
	if (!known) {
		buf_puts(note, "unknown kind ");
		text_safe(note, head.kind, false);
		buf_puts(note, ": its fields are shown by number");
	} else if (d->unknown) {
		buf_printf(note, "shown by number: unknown field %" PRIu64 " of %s",
			   d->unknown_number, d->unknown_in->name);
		if (d->unknown > 1)
			buf_printf(note, " and %zu more", d->unknown - 1);
	}
}

static cJSON *read_kind(struct decoder *d, const struct shape *kind, struct bytes envelope,
			struct object_head head)
{
	struct pb_field inner = pb_find(envelope, 2);
	cJSON *object = cJSON_CreateObject();

	d->at = first_broken(envelope);
	d->damaged = d->at || !head.kind.n || inner.wire != 2;
	cJSON_AddItemToObjectCS(object, "apiVersion", tree_new_text(head.api_version));
	cJSON_AddItemToObjectCS(object, "kind", tree_new_text(head.kind));
	read_message(d, kind, inner.bytes, object);
	return object;
}

/* The simulated release's fields come first, so that its objects print exactly as it prints them. */
static cJSON *read_envelope(struct bytes value, struct object_head head, bool keeps_unknown,
			    struct buf *note)
{
	struct bytes envelope = bytes_from(value, OBJECT_MAGIC.n);
	const struct shape *kind = shape_of_kind(head.api_version, head.kind);
	struct decoder d = {.skipped = SHAPE_OTHER_RELEASE, .keeps_unknown = keeps_unknown};
	cJSON *object = read_kind(&d, kind ? kind : shape_of_any_kind(), envelope, head);
	const struct shape *wider =
	    !kind || d.unknown ? shape_of_stored_kind(head.api_version, head.kind) : NULL;

	if (wider) {
		cJSON_Delete(object);
		d = (struct decoder){.keeps_unknown = keeps_unknown};
		object = read_kind(&d, wider, envelope, head);
	}
	if (!d.damaged) {
		note_what_is_missing(note, &d, head, kind || wider);
		return object;
	}
	buf_printf(note, "the object is damaged at byte %zu of %zu, in its %s",
		   d.at ? (size_t)(d.at - value.p) : value.n, value.n,
		   d.within ? d.within->name : "envelope");
	cJSON_Delete(object);
	return NULL;
}

static cJSON *read_object(struct bytes value, bool keeps_unknown, struct buf *note)
{
	struct object_head head = object_head(value);
	cJSON *object = NULL;

	switch (head.form) {
	case OBJECT_PROTOBUF:
		return read_envelope(value, head, keeps_unknown, note);
	case OBJECT_JSON:
		object = json_read(value);
		if (!object)
			buf_puts(note, "the object is damaged: it is not valid JSON");
		break;
	case OBJECT_ENCRYPTED:
		buf_puts(note, "encrypted at rest (");
		text_safe(note, head.provider, false);
		buf_puts(note, ", key ");
		text_safe(note, head.key_name, false);
		buf_puts(note, "): etcd does not have the key");
		break;
	case OBJECT_NONE:
		buf_puts(note, "the value is not a Kubernetes object");
	}
	return object;
}

cJSON *object_decode(struct bytes value, int64_t mod_revision, struct buf *note)
{
	scoped(buf) unread = {0};
	cJSON *object = read_object(value, note != NULL, note ? note : &unread);

	if (object && mod_revision > 0)
		tree_set_textf(tree_map(object, "metadata"), "resourceVersion", "%" PRId64,
			       mod_revision);
	return object;
}

bool object_put_value(struct buf *out, struct bytes value, int64_t mod_revision)
{
	scoped(buf) note = {0};

	if (object_head(value).form == OBJECT_NONE)
		return false;
	cJSON *object = object_decode(value, mod_revision, &note);
	if (note.n)
		buf_printf(out, "# %s\n", note.p);
	if (object)
		object_put_yaml(out, object);
	cJSON_Delete(object);
	return true;
}

/* Protobuf of the messages in the table, both ways.
 *
 * A field that is zero or empty is absent, a repeated one stands once for each value.  What is read
 * needs room in proportion to its length, however damaged it is: arrays are counted before they are
 * made, and messages may lie only so deep inside each other.
 */
#include "etcd/api/schema.h"

#include <stdio.h>

#include "base/split.h"
#include "etcd/api/pb.h"

enum { DEEPEST = 100, ROOM_PER_BYTE = 32 };

static uint32_t kind_of(const struct schema *s, const void *from)
{
	uint32_t kind;

	memcpy(&kind, (const char *)from + s->kind, sizeof kind);
	return kind;
}

/* From one value of a list to the next. */
static size_t stride(const struct field *f)
{
	static const uint8_t widths[] = {
	    [FIELD_BOOL] = sizeof(bool),	   [FIELD_ENUM] = sizeof(uint32_t),
	    [FIELD_U32] = sizeof(uint32_t),	   [FIELD_I64] = sizeof(int64_t),
	    [FIELD_U64] = sizeof(uint64_t),	   [FIELD_BYTES] = sizeof(struct bytes),
	    [FIELD_STRING] = sizeof(struct bytes), [FIELD_TEXT] = sizeof(char *),
	};

	return f->type == FIELD_MESSAGE ? f->message->size : widths[f->type];
}

const void *field_value(const struct field *f, const void *from, size_t i)
{
	const char *at = (const char *)from + f->at, *first;

	if (f->form < FIELD_MANY)
		return at;
	memcpy(&first, at, sizeof first);
	return i ? first + i * stride(f) : first;
}

uint64_t field_number(const struct field *f, const void *value)
{
	switch (f->type) {
	case FIELD_BOOL:
		return *(const bool *)value;
	case FIELD_ENUM:
		return *(const uint32_t *)value - f->base;
	case FIELD_U32:
		return *(const uint32_t *)value;
	default:
		return *(const uint64_t *)value;
	}
}

struct bytes field_bytes(const struct field *f, const void *value, size_t i)
{
	if (f->type != FIELD_TEXT)
		return *(const struct bytes *)value;
	const char *text = *(const char *const *)value;
	struct bytes rest = text ? bytes_of(text) : (struct bytes){0}, part = rest;

	for (size_t k = 0; f->form == FIELD_JOINED && k <= i; k++)
		if (!bytes_split(&rest, ',', &part))
			return (struct bytes){0};
	return part;
}

const void *schema_show(const struct schema *s, const void *from, struct schema_view *view)
{
	if (!s->show)
		return from;
	s->show(view, from);
	return view;
}

static bool is_empty(const struct schema *s, const void *from)
{
	struct schema_view view;

	from = schema_show(s, from, &view);
	for (const struct field *f = s->fields; f->number; f++)
		if (field_count(s, f, from))
			return false;
	return true;
}

/* Every write is measured, and most of its fields are zero: those are told apart at a glance, by
 * their width, and so is a number or piece of bytes that is not. */
static inline bool is_absent(const struct field *f, const void *from)
{
	const char *at = (const char *)from + f->at;
	bool piece =
	    f->width == sizeof(struct bytes) && (f->type == FIELD_BYTES || f->type == FIELD_STRING);

	if (f->form == FIELD_ALWAYS)
		return false;
	if (f->width == 1)
		return !*at;
	/* Where pointers have 32 bits a piece of bytes is as wide as a number. */
	if (f->width == sizeof(uint64_t) && (sizeof(struct bytes) != sizeof(uint64_t) || !piece))
		return !*(const uint64_t *)(const void *)at;
	return piece && !((const struct bytes *)(const void *)at)->n;
}

static inline bool is_plain(const struct field *f)
{
	return f->form == FIELD_ONE && f->type >= FIELD_I64 && f->type <= FIELD_STRING;
}

size_t field_count(const struct schema *s, const struct field *f, const void *from)
{
	size_t n;

	if (f->only && kind_of(s, from) + 1 != f->only)
		return 0;
	if (f->form == FIELD_ALWAYS)
		return 1;
	if (f->form == FIELD_MANY) {
		memcpy(&n, (const char *)from + f->count, sizeof n);
		return n;
	}
	const void *value = field_value(f, from, 0);
	if (f->type < FIELD_BYTES)
		return field_number(f, value) != 0;
	if (f->form == FIELD_JOINED) {
		for (n = 0; field_bytes(f, value, n).p;)
			n++;
		return n;
	}
	if (f->type < FIELD_MESSAGE)
		return field_bytes(f, value, 0).n != 0;
	return value && (f->form == FIELD_LINK || !is_empty(f->message, value));
}

/* ---- writing ---- */

/* Without its tag. */
static size_t value_size(const struct field *f, const void *value, size_t i)
{
	if (f->type < FIELD_BYTES)
		return pb_varint_size(field_number(f, value));
	size_t n =
	    f->type == FIELD_MESSAGE ? schema_size(f->message, value) : field_bytes(f, value, i).n;
	return pb_varint_size(n) + n;
}

size_t schema_size(const struct schema *s, const void *from)
{
	struct schema_view view;
	size_t size = 0;

	from = schema_show(s, from, &view);
	for (const struct field *f = s->fields; f->number; f++) {
		if (is_absent(f, from))
			continue;
		size_t n = is_plain(f) ? 1 : field_count(s, f, from);
		size += n * pb_varint_size((uint64_t)f->number << 3);
		for (size_t i = 0; i < n; i++)
			size += value_size(f, field_value(f, from, i), i);
	}
	return size;
}

static void put_value(struct buf *out, const struct field *f, const void *value, size_t i)
{
	if (f->type < FIELD_BYTES)
		pb_put_number(out, f->number, field_number(f, value));
	else if (f->type < FIELD_MESSAGE)
		pb_put_bytes(out, f->number, field_bytes(f, value, i));
	else
		schema_put_field(out, f->number, f->message, value);
}

void schema_put_field(struct buf *out, unsigned number, const struct schema *s, const void *from)
{
	pb_put_length(out, number, schema_size(s, from));
	schema_encode(out, s, from);
}

void schema_encode(struct buf *out, const struct schema *s, const void *from)
{
	struct schema_view view;

	from = schema_show(s, from, &view);
	for (const struct field *f = s->fields; f->number; f++)
		for (size_t i = 0, n = field_count(s, f, from); i < n; i++)
			put_value(out, f, field_value(f, from, i), i);
}

/* ---- reading ---- */

struct reader {
	struct heap *heap;
	size_t room; /* that may still be taken */
	unsigned depth;
	bool is_truncated;
	struct buf *why;
};

__attribute__((format(printf, 4, 5))) static bool
refuse(struct reader *r, const struct schema *s, const struct field *f, const char *why, ...)
{
	va_list ap;

	buf_printf(r->why, "%s%s%s: ", s->name, f ? "." : "", f ? f->name : "");
	va_start(ap, why);
	buf_vprintf(r->why, why, ap);
	va_end(ap);
	return false;
}

static bool reject_truncated(struct reader *r, const struct schema *s, const struct field *f)
{
	r->is_truncated = true;
	return refuse(r, s, f, "it ends too early");
}

/* Room for n values of a field, zeroed; NULL: more than a message of such a length can need. */
static void *take_room(struct reader *r, size_t n, size_t size)
{
	if (n > r->room / size)
		return NULL;
	r->room -= n * size;
	return memset(heap_alloc(r->heap, n * size), 0, n * size);
}

static bool read_number(struct reader *r, const struct schema *s, const struct field *f, uint64_t v,
			void *to)
{
	if (f->type == FIELD_BOOL) {
		*(bool *)to = v != 0;
	} else if (f->type == FIELD_ENUM) {
		if (v >= f->values)
			return refuse(r, s, f, "it has no value %llu", (unsigned long long)v);
		*(uint32_t *)to = (uint32_t)v + f->base;
	} else if (f->type == FIELD_U32) {
		*(uint32_t *)to = (uint32_t)v;
	} else {
		*(uint64_t *)to = v;
	}
	return true;
}

static bool read_text(struct reader *r, const struct schema *s, const struct field *f,
		      struct bytes in, void *to)
{
	if (in.n && memchr(in.p, 0, in.n))
		return refuse(r, s, f, "a text with a zero byte");
	const char **text = to;
	size_t kept = f->form == FIELD_JOINED && **text ? strlen(*text) + 1 : 0;
	char *joined = kept ? take_room(r, kept + in.n + 1, 1) : NULL;

	if (kept && !joined)
		return refuse(r, s, f, "more values than its length can hold");
	if (kept)
		snprintf(joined, kept + in.n + 1, "%s,%.*s", *text, (int)in.n, in.p);
	*text = kept ? joined : heap_dup(r->heap, in.p, in.n);
	return true;
}

static bool read_message(struct reader *r, const struct schema *s, struct bytes in, void *to);

static bool read_value(struct reader *r, const struct schema *s, const struct field *f,
		       const struct pb_field *in, void *to)
{
	if (in->wire != (f->type < FIELD_BYTES ? 0 : 2))
		return refuse(r, s, f,
			      in->wire ? "a length where a number belongs"
				       : "a number where a length belongs");
	if (f->type < FIELD_BYTES)
		return read_number(r, s, f, in->value, to);
	if (f->type == FIELD_TEXT)
		return read_text(r, s, f, in->bytes, to);
	if (f->type == FIELD_MESSAGE)
		return read_message(r, f->message, in->bytes, to);
	*(struct bytes *)to = in->bytes;
	return true;
}

/* Several numbers may stand in one field: the varints alone, one behind the other. */
static bool is_packed(const struct field *f, const struct pb_field *in)
{
	return f->form == FIELD_MANY && f->type < FIELD_BYTES && in->wire == 2;
}

/* How many values of a repeated field a message has. */
static size_t count_values(struct bytes in, const struct field *f)
{
	struct pb_field p;
	size_t n = 0;

	while (pb_next(&in, &p) == PB_FIELD) {
		if (p.number != f->number)
			continue;
		n += !is_packed(f, &p);
		for (size_t i = 0; is_packed(f, &p) && i < p.bytes.n; i++)
			n += !(p.bytes.p[i] & 0x80);
	}
	return n;
}

/* The next place in a repeated field's array, which is made for the first. */
static void *next_place(struct reader *r, const struct field *f, struct bytes message, char *to)
{
	size_t n;
	char *array;

	memcpy(&n, to + f->count, sizeof n);
	memcpy(&array, to + f->at, sizeof array);
	if (n == 0) {
		array = take_room(r, count_values(message, f), stride(f));
		memcpy(to + f->at, &array, sizeof array);
	}
	if (!array)
		return NULL;
	char *place = array + n++ * stride(f);
	memcpy(to + f->count, &n, sizeof n);
	return place;
}

/* The struct behind a pointer, which is made for it. */
static void *new_struct(struct reader *r, const struct field *f, char *to)
{
	void *made = take_room(r, 1, f->message->size);

	memcpy(to + f->at, &made, sizeof made);
	return made;
}

/* One value, into its place.  message: the whole one, of which `in` is a field. */
static bool read_field(struct reader *r, const struct schema *s, const struct field *f,
		       const struct pb_field *in, struct bytes message, char *to)
{
	void *place = to + f->at;

	if (f->only && s->oneof) { /* the last one counts */
		uint32_t kind = f->only - 1u;
		memset(to, 0, s->size);
		memcpy(to + s->kind, &kind, sizeof kind);
	}
	if (f->form == FIELD_MANY)
		place = next_place(r, f, message, to);
	else if (f->form == FIELD_LINK)
		place = new_struct(r, f, to);
	if (!place)
		return refuse(r, s, f, "more values than its length can hold");
	return read_value(r, s, f, in, place);
}

static bool read_packed(struct reader *r, const struct schema *s, const struct field *f,
			struct bytes in, struct bytes message, char *to)
{
	struct pb_field one = {.number = f->number};

	while (in.n) {
		if (pb_get_varint(&in, &one.value) != PB_FIELD)
			return reject_truncated(r, s, f);
		if (!read_field(r, s, f, &one, message, to))
			return false;
	}
	return true;
}

static const struct field *find(const struct schema *s, uint64_t number)
{
	const struct field *f = s->fields;

	while (f->number && f->number != number)
		f++;
	return f->number ? f : NULL;
}

/* Reads those fields that depend on another one, or the others. */
static bool read_fields(struct reader *r, const struct schema *s, struct bytes message, char *to,
			bool dependent)
{
	struct bytes in = message;
	enum pb_result got;
	struct pb_field p;

	while ((got = pb_next(&in, &p)) == PB_FIELD) {
		const struct field *f = find(s, p.number);
		bool depends = f && f->only && !s->oneof;
		if (!f || depends != dependent || (depends && kind_of(s, to) + 1 != f->only))
			continue;
		if (is_packed(f, &p) ? !read_packed(r, s, f, p.bytes, message, to)
				     : !read_field(r, s, f, &p, message, to))
			return false;
	}
	if (got == PB_SHORT)
		return reject_truncated(r, s, find(s, p.number));
	return got == PB_END || refuse(r, s, find(s, p.number), "no field has this form");
}

/* What stands for an absent field where that is not zero; a message that comes a second time
 * replaces its lists. */
static void prepare(const struct schema *s, char *to)
{
	const char *empty = "";

	for (const struct field *f = s->fields; f->number; f++) {
		if (f->form == FIELD_MANY)
			memset(to + f->count, 0, sizeof(size_t));
		else if (f->type == FIELD_TEXT)
			memcpy(to + f->at, &empty, sizeof empty);
		else if (f->base)
			*(uint32_t *)(void *)(to + f->at) = f->base;
	}
}

static bool read_message(struct reader *r, const struct schema *s, struct bytes in, void *to)
{
	struct schema_view view = {0};
	void *fields = s->make ? &view : to;

	if (r->depth == DEEPEST)
		return refuse(r, s, NULL, "more than %d messages inside each other", DEEPEST);
	r->depth++;
	prepare(s, fields);
	if (s->oneof)
		memset((char *)to + s->kind, 0xff, sizeof(uint32_t));
	if (!read_fields(r, s, in, fields, false) ||
	    (s->kind && !read_fields(r, s, in, fields, true)))
		return false;
	if (s->oneof && kind_of(s, to) == UINT32_MAX)
		return refuse(r, s, NULL, "none of its fields is there");
	r->depth--;
	if (s->make)
		s->make(r->heap, &view, to);
	return true;
}

enum pb_result schema_read(const struct schema *s, struct bytes in, void *to, struct heap *h,
			   struct buf *why)
{
	struct reader r = {.heap = h, .room = (in.n + 8) * ROOM_PER_BYTE, .why = why};

	if (read_message(&r, s, in, to))
		return PB_END;
	return r.is_truncated ? PB_SHORT : PB_MALFORMED;
}

bool schema_decode(const struct schema *s, struct bytes in, void *to, struct heap *h,
		   struct buf *why)
{
	return schema_read(s, in, to, h, why) == PB_END;
}

/* JSON to protobuf (json.h).  cJSON parses, but its numbers are doubles, which would change a lease
 * ID.  So each number node gets its literal back from the text, and integers are read from that. */
#include <cjson/cJSON.h>
#include <ctype.h>

#include "base/die.h"
#include "base/go/number.h"
#include "base/go/quote.h"
#include "etcd/api/pb.h"
#include "etcd/api/version.h"
#include "etcd/grpc/json.h"

enum { DEPTH_MAX = 100, EXPONENT_MAX = 100 };

/* ---- scanning ---- */

/* Returns whether c, the next character, is outside every string. */
static bool scan_char(struct json_scanner *s, char c)
{
	bool outside = !s->in_string;

	s->at++;
	if (c == '"' && !s->escaped)
		s->in_string = !s->in_string;
	s->escaped = !outside && !s->escaped && c == '\\';
	return outside;
}

size_t json_scan(struct json_scanner *s, struct bytes text)
{
	while (s->at < text.n) {
		char c = text.p[s->at];
		if (!scan_char(s, c) || isspace((unsigned char)c))
			continue;
		if (c == '{') {
			s->depth++;
		} else if (c == '}' && s->depth > 1) {
			s->depth--;
		} else if (c == '}' || s->depth == 0) {
			size_t length = c == '}' ? s->at : text.n;
			*s = (struct json_scanner){0};
			return length;
		}
	}
	return 0;
}

/* cJSON would silently end a string there. */
static bool has_nul(struct bytes text)
{
	for (struct json_scanner s = {0}; s.at < text.n; scan_char(&s, text.p[s.at]))
		if (!text.p[s.at] ||
		    (s.escaped && bytes_starts(bytes_from(text, s.at), BYTES("u0000"))))
			return true;
	return false;
}

static struct bytes next_number(struct json_scanner *s, struct bytes text)
{
	while (s->at < text.n &&
	       (s->in_string || !(text.p[s->at] == '-' || isdigit((unsigned char)text.p[s->at]))))
		scan_char(s, text.p[s->at]);
	size_t start = s->at;
	while (s->at < text.n && strchr("0123456789+-.eE", text.p[s->at]))
		s->at++;
	return (struct bytes){text.p + start, s->at - start};
}

/* Nodes are visited in the order of the text.  cJSON_Delete frees the literals. */
static void attach_literals(cJSON *node, struct json_scanner *s, struct bytes text)
{
	for (cJSON *child = node->child; child; child = child->next)
		attach_literals(child, s, text);
	if (!cJSON_IsNumber(node))
		return;
	struct bytes literal = next_number(s, text);
	node->valuestring = cJSON_malloc(literal.n + 1);
	check_that(node->valuestring);
	memcpy(node->valuestring, literal.p, literal.n);
	node->valuestring[literal.n] = '\0';
}

/* ---- scalars ---- */

struct reader {
	bool lenient;
	unsigned depth;
	struct buf *why;
};

/* Appends "60.0" or "6e1" as "60".  Returns false if the number has a fraction. */
static bool put_plain_integer(struct buf *out, const char *literal)
{
	size_t mantissa = strcspn(literal, "eE"), whole = strcspn(literal, ".eE");
	int64_t exponent = 0;

	if (literal[mantissa] &&
	    (!go_parse_int(bytes_of(literal + mantissa + 1), 10, &exponent, NULL) ||
	     exponent > EXPONENT_MAX || exponent < -EXPONENT_MAX))
		return false;
	buf_add(out, literal, whole);
	for (size_t i = whole + 1; i < mantissa; i++, exponent--)
		buf_putc(out, literal[i]);
	for (; exponent > 0; exponent--)
		buf_putc(out, '0');
	for (; exponent < 0 && out->n && out->p[out->n - 1] == '0'; exponent++)
		out->n--;
	return whole > 0 && exponent == 0;
}

static bool read_integer(const struct reader *r, const struct field *f, const char *literal,
			 uint64_t *value)
{
	scoped(buf) plain = {0};
	bool lenient = r->lenient && put_plain_integer(&plain, literal);
	struct bytes digits = lenient ? buf_bytes(&plain) : bytes_of(literal);
	return f->type == FIELD_U64 ? go_parse_uint(digits, 10, value, NULL)
				    : go_parse_int(digits, 10, (int64_t *)value, NULL);
}

/* An unknown name is dropped by the newer gateway, like an unknown field. */
static bool put_enum(struct buf *out, const struct reader *r, const struct field *f,
		     const char *name)
{
	for (unsigned value = 0; value < f->values; value++) {
		if (strcmp(name, json_enum_name(f, value)) == 0) {
			pb_put_number(out, f->number, value);
			return true;
		}
	}
	return r->lenient;
}

/* The newer gateway also accepts the URL-safe alphabet, and no padding. */
static bool put_base64(struct buf *out, const struct reader *r, const struct field *f,
		       const char *text)
{
	scoped(buf) standard = {0}, bytes = {0};

	buf_puts(&standard, text);
	if (r->lenient) {
		for (char *p = standard.p; p && *p; p++)
			if (*p == '-' || *p == '_')
				*p = *p == '-' ? '+' : '/';
		while (standard.n % 4 && !strchr(text, '='))
			buf_putc(&standard, '=');
	}
	bool ok = go_read_base64(&bytes, buf_bytes(&standard), NULL);
	pb_put_bytes(out, f->number, buf_bytes(&bytes));
	return ok;
}

static bool put_scalar(struct buf *out, const struct reader *r, const struct field *f,
		       const cJSON *v)
{
	uint64_t number;

	if (f->type == FIELD_BOOL) {
		pb_put_number(out, f->number, cJSON_IsTrue(v) != 0);
		return cJSON_IsBool(v);
	}
	if (f->names && cJSON_IsString(v))
		return put_enum(out, r, f, v->valuestring);
	if (f->type < FIELD_BYTES) {
		if (!v->valuestring || !read_integer(r, f, v->valuestring, &number))
			return false;
		pb_put_number(out, f->number, number);
		return true;
	}
	if (!cJSON_IsString(v))
		return false;
	if (f->type == FIELD_BYTES)
		return put_base64(out, r, f, v->valuestring);
	pb_put_bytes(out, f->number, bytes_of(v->valuestring));
	return true;
}

/* ---- messages ---- */

/* The value is not quoted: it may be a password, and the error is logged. */
static bool invalid(struct reader *r, const char *name, const char *expected)
{
	buf_printf(r->why, "invalid value for %s: expected %s", name, expected);
	return false;
}

static const char *expected_scalar(const struct field *f)
{
	if (f->names)
		return "the name or number of an enum value";
	if (f->type < FIELD_BYTES)
		return f->type == FIELD_BOOL ? "true or false" : "a 64-bit integer";
	return f->type == FIELD_BYTES ? "a base64 string" : "a string";
}

static bool put_message(struct buf *out, struct reader *r, const struct schema *s,
			const cJSON *object);

static bool put_value(struct buf *out, struct reader *r, const struct field *f, const cJSON *v)
{
	scoped(buf) inner = {0};

	if (f->type != FIELD_MESSAGE)
		return put_scalar(out, r, f, v) ||
		       invalid(r, json_field_name(f), expected_scalar(f));
	bool ok = put_message(&inner, r, f->message, v);
	pb_put_bytes(out, f->number, buf_bytes(&inner));
	return ok;
}

static bool put_field(struct buf *out, struct reader *r, const struct field *f, const cJSON *v)
{
	if (!json_field_is_list(f))
		return put_value(out, r, f, v);
	if (!cJSON_IsArray(v))
		return invalid(r, json_field_name(f), "an array");
	for (const cJSON *item = v->child; item; item = item->next)
		if (!put_value(out, r, f, item))
			return false;
	return true;
}

/* Is `key` "rangeEnd" for the name "range_end"? */
static bool is_camel_case(const char *key, const char *name)
{
	for (; *name; name++, key++) {
		bool begins_word = *name == '_';
		if (begins_word)
			name++;
		if (*key != (begins_word ? toupper((unsigned char)*name) : *name))
			return false;
	}
	return !*key;
}

static const struct field *field_named(const struct schema *s, const char *key)
{
	for (const struct field *f = s->fields; f->number; f++)
		if (strcmp(key, json_field_name(f)) == 0 || is_camel_case(key, json_field_name(f)))
			return f;
	return NULL;
}

static bool put_message(struct buf *out, struct reader *r, const struct schema *s,
			const cJSON *object)
{
	uint64_t seen = 0; /* a bit for each row */

	if (!cJSON_IsObject(object))
		return invalid(r, s->name, "an object");
	if (++r->depth > DEPTH_MAX)
		return invalid(r, s->name, "less nesting");
	for (const cJSON *v = object->child; v; v = v->next) {
		const struct field *f = field_named(s, v->string);
		if (!f || cJSON_IsNull(v))
			continue;
		uint64_t bit = UINT64_C(1) << (f - s->fields);
		if ((seen & bit) && r->lenient)
			return invalid(r, json_field_name(f), "the field only once");
		seen |= bit;
		if (!put_field(out, r, f, v))
			return false;
	}
	r->depth--;
	return true;
}

bool json_to_protobuf(struct buf *out, const struct schema *s, struct bytes json, unsigned version,
		      struct buf *why)
{
	struct reader r = {.lenient = etcd_has(version, ETCD_GATEWAY_V2), .why = why};
	const char *end = json.p;
	size_t bad_escape = go_find_bad_json_escape(json);

	if (has_nul(json))
		return invalid(&r, s->name, "no NUL character");
	if (bad_escape < json.n) {
		buf_printf(why, "invalid JSON at byte %zu: expected 4 hex digits after \\u",
			   bad_escape + 1);
		return false;
	}
	cJSON *root = cJSON_ParseWithLengthOpts(json.p, json.n, &end, false);
	if (!root) {
		buf_printf(why, "invalid JSON at byte %td", end - json.p + 1);
		return false;
	}
	attach_literals(root, &(struct json_scanner){0}, json);
	bool ok = put_message(out, &r, s, root);
	cJSON_Delete(root);
	return ok;
}

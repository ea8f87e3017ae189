/* The functions of Go templates.  As in Go, an argument of the wrong type stops the template. */
#include <stdlib.h>

#include "base/text.h"
#include "kube/object/json.h"
#include "base/go/quote.h"
#include "commands/kubectl/printers/go_template.h"

#define COMPARISONS " eq ne lt le gt ge "

/* Each word has a blank before and behind it. */
static bool is_among(struct bytes name, const char *words)
{
	for (; words[1]; words = strchr(words + 1, ' '))
		if (bytes_eq(name, (struct bytes){words + 1, strcspn(words + 1, " ")}))
			return true;
	return false;
}

bool go_template_has(struct bytes name, struct buf *err)
{
	if (is_among(name,
		     " block break call continue define exists html js slice template urlquery "))
		buf_printf(err, "\"%.*s\" is not simulated", (int)name.n, name.p);
	else if (!is_among(name,
			   COMPARISONS "and or not len index print println printf base64decode "))
		buf_printf(err, "function \"%.*s\" not defined", (int)name.n, name.p);
	return !err->n;
}

bool go_template_is_true(const cJSON *value)
{
	return tree_first(value, "") || *tree_text(value, "") || tree_int(value, "") ||
	       tree_bool(value, "");
}

static const cJSON *indexed(const cJSON *value, struct buf *err)
{
	for (const cJSON *key = value->next; key && !err->n; key = key->next) {
		if (cJSON_IsObject(value) && cJSON_IsString(key))
			value = tree_entry(value, key->valuestring);
		else if (!cJSON_IsArray(value) || !tree_is_int(key))
			buf_puts(err, "index takes a map and a text, or a list and a number");
		else if (!(value = cJSON_GetArrayItem(value, key->valueint)))
			buf_printf(err, "index out of range: %d", key->valueint);
	}
	return value;
}

static int64_t length_of(const cJSON *value, struct buf *err)
{
	scoped(buf) text = {0};

	if (!cJSON_IsString(value) && !cJSON_IsArray(value) && !cJSON_IsObject(value))
		buf_puts(err, "len takes a text, a list or a map");
	tree_put_bytes(&text, tree_text(value, ""));
	return tree_count(value, "") + (int64_t)text.n;
}

/* `and` gives its first false argument, `or` its first true one, and both else their last. */
static const cJSON *first_that_is(const cJSON *value, bool truth)
{
	while (value && value->next && go_template_is_true(value) != truth)
		value = value->next;
	return value;
}

static bool are_comparable(const cJSON *a, const cJSON *b, bool by_order)
{
	if ((cJSON_IsString(a) && cJSON_IsString(b)) || (tree_is_int(a) && tree_is_int(b)))
		return true;
	return !by_order &&
	       (cJSON_IsNull(a) || cJSON_IsNull(b) || (cJSON_IsBool(a) && cJSON_IsBool(b)));
}

static bool compare(struct bytes name, const cJSON *a, struct buf *err)
{
	const cJSON *b = a->next;
	int64_t x = tree_int(a, ""), y = tree_int(b, "");
	int order = x != y ? (x > y) - (x < y) : strcmp(tree_text(a, ""), tree_text(b, ""));
	bool equal = false;

	if (!b || !are_comparable(a, b, !is_among(name, " eq ne ")))
		buf_puts(err, b ? "incompatible types for comparison"
				: "missing argument for comparison");
	for (; b; b = b->next)
		equal |= tree_equal(a, b);
	if (is_among(name, " eq ne "))
		return equal == bytes_is(name, "eq");
	return is_among(name, " lt ge ") ? (order < 0) == bytes_is(name, "lt")
					 : (order > 0) == bytes_is(name, "gt");
}

/* %s, %d, %v, %t and %q, with a width. */
static void put_formatted(struct buf *out, const char *format, const cJSON *value, struct buf *err)
{
	enum { WIDEST = 200 };
	scoped(buf) text = {0};
	char *verb;

	for (; *format; format++) {
		bool is_directive = *format == '%';
		if (is_directive)
			format++;
		if (!is_directive || *format == '%') {
			buf_putc(out, *format);
			continue;
		}
		long width = strtol(format, &verb, 10);
		if (!*verb || !strchr("sdvtq", *verb) || *format == '0' || width > WIDEST ||
		    width < -WIDEST) {
			buf_puts(err, "printf is not simulated beyond %s, %d, %v, %t and %q padded "
				      "with blanks");
			break;
		}
		buf_clear(&text);
		if (*verb == 'q')
			go_quote(&text, bytes_of(tree_text(value, "")));
		else
			json_put_go_value(&text, value);
		buf_printf(out, "%*s", (int)width, buf_str(&text));
		value = value ? value->next : NULL;
		format = verb;
	}
}

static void put_printed(struct buf *out, const cJSON *value, bool as_line)
{
	for (; value; value = value->next) {
		json_put_go_value(out, value);
		if (value->next &&
		    (as_line || (!cJSON_IsString(value) && !cJSON_IsString(value->next))))
			buf_putc(out, ' ');
	}
	buf_puts(out, as_line ? "\n" : "");
}

static cJSON *text_of(struct bytes name, const cJSON *first, struct buf *err)
{
	scoped(buf) text = {0};

	if (bytes_is(name, "printf"))
		put_formatted(&text, tree_text(first, ""), first ? first->next : NULL, err);
	else if (bytes_is(name, "print") || bytes_is(name, "println"))
		put_printed(&text, first, bytes_is(name, "println"));
	else if (!cJSON_IsString(first) ||
		 !go_read_base64(&text, bytes_of(tree_text(first, "")), NULL))
		buf_puts(err, "base64 decode failed");
	else if (!utf8_valid(buf_bytes(&text)))
		buf_puts(err, "base64decode of what is not UTF-8 is not simulated: -o jsonpath "
			      "with `| base64 -d` gives the bytes");
	return err->n ? NULL : tree_new_text(buf_bytes(&text));
}

cJSON *go_template_call(struct bytes name, const cJSON *arguments, struct buf *err)
{
	const cJSON *first = arguments->child;

	if (!first && !is_among(name, " print println ")) {
		buf_printf(err, "wrong number of args for %.*s", (int)name.n, name.p);
		return NULL;
	}
	if (is_among(name, COMPARISONS))
		return cJSON_CreateBool(compare(name, first, err));
	if (bytes_is(name, "not"))
		return cJSON_CreateBool(!go_template_is_true(first));
	if (bytes_is(name, "len"))
		return tree_new_int(length_of(first, err));
	if (bytes_is(name, "index"))
		return tree_copy(indexed(first, err), "");
	if (bytes_is(name, "and") || bytes_is(name, "or"))
		return tree_copy(first_that_is(first, bytes_is(name, "or")), "");
	return text_of(name, first, err);
}

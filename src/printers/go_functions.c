/* The functions of Go templates.  Go stops at an argument of the wrong type; these take its zero value. */
#include <stdlib.h>

#include "object/json.h"
#include "print/go_quote.h"
#include "printers/go_template.h"

bool go_template_is_true(const cJSON *value)
{
	return tree_first(value, "") || *tree_text(value, "") || tree_int(value, "") ||
	       tree_bool(value, "");
}

static const cJSON *indexed(const cJSON *arguments)
{
	const cJSON *value = arguments->child;

	for (const cJSON *key = value ? value->next : NULL; key; key = key->next)
		value = cJSON_IsString(key) ? tree_entry(value, key->valuestring)
					    : cJSON_GetArrayItem(value, key->valueint);
	return value;
}

/* `and` gives its first false argument, `or` its first true one, and both else their last. */
static const cJSON *first_that_is(const cJSON *value, bool truth)
{
	while (value && value->next && go_template_is_true(value) != truth)
		value = value->next;
	return value;
}

/* NULL: the name is that of no comparison. */
static cJSON *compared(struct bytes name, const cJSON *a)
{
	const cJSON *b = a ? a->next : NULL;
	int64_t x = tree_int(a, ""), y = tree_int(b, "");
	int order = x != y ? (x > y) - (x < y) : strcmp(tree_text(a, ""), tree_text(b, ""));
	bool equal = false;

	for (; b; b = b->next)
		equal |= tree_equal(a, b);
	if (bytes_is(name, "eq") || bytes_is(name, "ne"))
		return cJSON_CreateBool(equal == bytes_is(name, "eq"));
	if (bytes_is(name, "lt") || bytes_is(name, "ge"))
		return cJSON_CreateBool((order < 0) == bytes_is(name, "lt"));
	if (bytes_is(name, "gt") || bytes_is(name, "le"))
		return cJSON_CreateBool((order > 0) == bytes_is(name, "gt"));
	return NULL;
}

/* %s, %d, %v, %t and %q, with a width. */
static void put_formatted(struct buf *out, const char *format, const cJSON *value, struct buf *err)
{
	enum { WIDEST = 200 };
	struct buf text = {0};
	char *verb;

	for (; *format; format++) {
		if (*format != '%' || *++format == '%') {
			buf_putc(out, *format);
			continue;
		}
		long width = strtol(format, &verb, 10);
		if (!*verb || !strchr("sdvtq", *verb) || *format == '0' || width > WIDEST ||
		    width < -WIDEST) {
			buf_puts(
			    err,
			    "printf is not simulated beyond %s, %d, %v, %t and %q with a width");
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
	buf_free(&text);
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

static bool is_left_out(struct bytes name)
{
	static const char *const words[] = {"block",  "break",	  "call",    "continue",
					    "define", "exists",	  "html",    "js",
					    "slice",  "template", "urlquery"};

	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (bytes_is(name, words[i]))
			return true;
	return false;
}

static cJSON *text_of(struct bytes name, const cJSON *first, struct buf *err)
{
	struct buf text = {0};

	if (bytes_is(name, "printf"))
		put_formatted(&text, tree_text(first, ""), first ? first->next : NULL, err);
	else if (bytes_is(name, "print") || bytes_is(name, "println"))
		put_printed(&text, first, bytes_is(name, "println"));
	else if (is_left_out(name))
		buf_printf(err, "\"%.*s\" is not simulated", (int)name.n, name.p);
	else if (!bytes_is(name, "base64decode"))
		buf_printf(err, "function \"%.*s\" not defined", (int)name.n, name.p);
	else if (!go_read_base64(&text, bytes_of(tree_text(first, "")), NULL))
		buf_puts(err, "base64 decode failed");
	cJSON *result = err->n ? NULL : tree_new_text(buf_bytes(&text));
	buf_free(&text);
	return result;
}

cJSON *go_template_call(struct bytes name, const cJSON *arguments, struct buf *err)
{
	const cJSON *first = arguments->child;
	cJSON *truth = compared(name, first);

	if (truth)
		return truth;
	if (bytes_is(name, "not"))
		return cJSON_CreateBool(!go_template_is_true(first));
	if (bytes_is(name, "len"))
		return tree_new_int(tree_count(first, "") + (int64_t)strlen(tree_text(first, "")));
	if (bytes_is(name, "index"))
		return tree_copy(indexed(arguments), "");
	if (bytes_is(name, "and") || bytes_is(name, "or"))
		return tree_copy(first_that_is(first, bytes_is(name, "or")), "");
	return text_of(name, first, err);
}

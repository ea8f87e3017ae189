/* JSON as Go's encoding/json reads and writes it. */
#include "kube/object/json.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "kube/object/object.h"
#include "base/go/number.h"
#include "base/go/quote.h"

/* Where the string that opens at `at` has its closing quote, or the text's end. */
static size_t string_end(struct bytes text, size_t at)
{
	for (at++; at < text.n && text.p[at] != '"'; at++)
		at += text.p[at] == '\\';
	return at < text.n ? at : text.n;
}

struct bytes json_peek(struct bytes text, const char *key)
{
	bool wanted = false, value = false;
	int depth = 0;

	for (size_t i = 0; i < text.n; i++) {
		char c = text.p[i];

		depth += (c == '{' || c == '[') - (c == '}' || c == ']');
		if (c == ':' || c == ',')
			value = c == ':';
		if (c != '"')
			continue;
		struct bytes string = {text.p + i + 1, string_end(text, i) - i - 1};
		if (depth == 1 && value && wanted)
			return string;
		wanted = depth == 1 && !value && bytes_is(string, key);
		i += string.n + 1;
	}
	return BYTES("");
}

/* Takes all up to the end of the next number off a text of JSON. */
static struct bytes next_number(struct bytes *text)
{
	size_t begin = 0, end;

	for (; begin < text->n && text->p[begin] != '-' && !isdigit((unsigned char)text->p[begin]);
	     begin++)
		if (text->p[begin] == '"')
			begin = string_end(*text, begin);
	for (end = begin; end < text->n && strchr("0123456789+-.eE", text->p[end]);)
		end++;
	struct bytes number = {text->p + begin, end - begin};
	*text = bytes_from(*text, end);
	return number;
}

/* cJSON reads every number as a double: long integers get their last digits back from the text. */
static void restore_integers(cJSON *parent, struct bytes *text)
{
	for (cJSON *node = parent->child; node; node = node->next) {
		int64_t exact;

		restore_integers(node, text);
		if (!cJSON_IsNumber(node))
			continue;
		struct bytes digits = next_number(text);
		if (fabs(node->valuedouble) < 0x1p53 || !go_parse_int(digits, 10, &exact, NULL))
			continue;
		cJSON *whole = tree_new_int(exact);
		whole->string = node->string;
		node->string = NULL;
		cJSON_ReplaceItemViaPointer(parent, node, whole);
		node = whole;
	}
}

/* cJSON would end a text at \u0000. */
static void unescape_nuls(char *text)
{
	char *to = text = strchr(text, '\\');

	if (!text)
		return;
	while (*text) {
		if (*text == '\\' && strncmp(text, "\\u0000", 6) == 0) {
			to = stpcpy(to, TREE_NUL);
			text += 6;
			continue;
		}
		if (*text == '\\' && text[1])
			*to++ = *text++;
		*to++ = *text++;
	}
	*to = 0;
}

cJSON *json_read(struct bytes text)
{
	if (go_find_bad_json_escape(text) < text.n)
		return NULL;
	cJSON *clean = tree_new_text(text);

	unescape_nuls(clean->valuestring);
	cJSON *tree = cJSON_ParseWithOpts(clean->valuestring, NULL, true);
	text = bytes_of(clean->valuestring);
	if (tree)
		restore_integers(tree, &text);
	cJSON_Delete(clean);
	return tree;
}

void json_put_number(struct buf *out, const cJSON *node, int low, int high)
{
	char text[32];
	int decimals = -1;

	if (tree_is_int(node) || !isfinite(node->valuedouble)) {
		buf_put_i64(out, tree_int(node, ""));
		return;
	}
	do
		snprintf(text, sizeof text, "%.*e", ++decimals, node->valuedouble);
	while (decimals < 16 && strtod(text, NULL) != node->valuedouble);
	int exponent = (int)strtol(strchr(text, 'e') + 1, NULL, 10);
	if (exponent < low || exponent >= high)
		buf_puts(out, text);
	else
		buf_printf(out, "%.*f", decimals > exponent ? decimals - exponent : 0,
			   node->valuedouble);
}

struct style {
	bool sorted, indented;
};

/* U+2028 and U+2029 end a line in JavaScript, so Go escapes them. */
static bool is_separator(const char *s)
{
	return s[0] == '\xe2' && s[1] == '\x80' && (s[2] & 0xfe) == 0xa8;
}

static void put_string(struct buf *out, const char *text, struct style style)
{
	buf_putc(out, '"');
	for (;;) {
		size_t n = 0;

		while ((unsigned char)text[n] >= ' ' && text[n] != '"' && text[n] != '\\' &&
		       text[n] != TREE_NUL[0] && !is_separator(text + n) &&
		       !(style.sorted && (text[n] == '<' || text[n] == '>' || text[n] == '&')))
			n++;
		buf_add_short(out, text, n);
		text += n;
		if (!*text)
			break;
		if (is_separator(text)) {
			buf_puts(out, text[2] & 1 ? "\\u2029" : "\\u2028");
			text += 3;
			continue;
		}
		static const char plain[] = "\"\\\b\f\n\r\t", letters[] = "\"\\bfnrt";
		const char *known = strchr(plain, *text);
		bool nul = *text == TREE_NUL[0] && text[1];
		if (known)
			buf_add(out, (char[]){'\\', letters[known - plain]}, 2);
		else
			buf_printf(out, "\\u%04x", nul ? 0 : (unsigned char)*text);
		text += 1 + nul;
	}
	buf_putc(out, '"');
}

static void new_line(struct buf *out, struct style style, int depth)
{
	if (style.indented)
		buf_printf(out, "\n%*s", 4 * depth, "");
}

static void put_node(struct buf *out, const cJSON *node, struct style style, int depth);

static void put_children(struct buf *out, const cJSON *node, struct style style, int depth)
{
	bool map = cJSON_IsObject(node);
	const cJSON **sorted = map && style.sorted ? tree_sorted(node) : NULL;
	size_t i = 0;

	buf_putc(out, map ? '{' : '[');
	for (const cJSON *c = node->child; c; c = c->next, i++) {
		const cJSON *next = sorted ? sorted[i] : c;

		if (i)
			buf_putc(out, ',');
		new_line(out, style, depth + 1);
		if (map) {
			put_string(out, next->string, style);
			buf_add_short(out, ": ", style.indented ? 2 : 1);
		}
		put_node(out, next, style, depth + 1);
	}
	if (i)
		new_line(out, style, depth);
	buf_putc(out, map ? '}' : ']');
	free(sorted);
}

static void put_node(struct buf *out, const cJSON *node, struct style style, int depth)
{
	if (cJSON_IsObject(node) || cJSON_IsArray(node))
		put_children(out, node, style, depth);
	else if (cJSON_IsString(node))
		put_string(out, node->valuestring, style);
	else if (cJSON_IsNumber(node) || cJSON_IsRaw(node))
		json_put_number(out, node, -6, 21);
	else
		buf_puts(out, cJSON_IsTrue(node) ? "true" : cJSON_IsFalse(node) ? "false" : "null");
}

void object_put_json(struct buf *out, const cJSON *tree)
{
	put_node(out, tree, (struct style){.sorted = true, .indented = true}, 0);
	buf_putc(out, '\n');
}

void json_put_indented(struct buf *out, const cJSON *tree)
{
	put_node(out, tree, (struct style){.indented = true}, 0);
	buf_putc(out, '\n');
}

void object_put_compact_json(struct buf *out, const cJSON *tree)
{
	put_node(out, tree, (struct style){.sorted = true}, 0);
}

void json_put_unsorted(struct buf *out, const cJSON *tree)
{
	put_node(out, tree, (struct style){0}, 0);
}

void json_put_go_value(struct buf *out, const cJSON *node)
{
	if (cJSON_IsObject(node) || cJSON_IsArray(node)) {
		const cJSON **sorted = tree_sorted(node), **entry = sorted;

		buf_puts(out, cJSON_IsObject(node) ? "map[" : "[");
		tree_each (element, node, "") {
			if (*entry)
				buf_printf(out, "%s:", (*entry)->string);
			json_put_go_value(out, *entry ? *entry++ : element);
			buf_puts(out, element->next ? " " : "");
		}
		buf_putc(out, ']');
		free(sorted);
	} else if (cJSON_IsString(node)) {
		tree_put_bytes(out, node->valuestring);
	} else if (tree_get(node, "")) {
		json_put_unsorted(out, node);
	} else {
		buf_puts(out, "<nil>");
	}
}

/* A tree becomes libyaml's events.  kubectl's part in the result is the order of keys and the choice
 * of quotes (sigs.k8s.io/yaml). */
#include <ctype.h>
#include <yaml.h>

#include "base/die.h"
#include "kube/object/json.h"
#include "kube/object/object.h"
#include "kube/object/yaml.h"

#define DIGITS "0123456789"

static bool is_letter(char c)
{
	return (unsigned char)c >= 0x80 || isalpha((unsigned char)c);
}

/* Signs come before letters, and runs of digits count as numbers: a2 before a10. */
static int in_natural_order(const void *left, const void *right)
{
	const char *a = (*(const cJSON *const *)left)->string,
		   *b = (*(const cJSON *const *)right)->string;
	bool in_number = false; /* behind a digit other than 0, so that zeros count */

	for (; *a && *a == *b; a++, b++)
		in_number = isdigit((unsigned char)*a) && (in_number || *a != '0');
	if (!*a || !*b || (is_letter(*a) && is_letter(*b)))
		return strcmp(a, b);
	if (is_letter(*a) || is_letter(*b))
		return is_letter(*a) ? 1 : -1;
	size_t zeros_a = in_number ? 0 : strspn(a, "0"), digits_a = strspn(a + zeros_a, DIGITS);
	size_t zeros_b = in_number ? 0 : strspn(b, "0"), digits_b = strspn(b + zeros_b, DIGITS);
	if (digits_a != digits_b)
		return digits_a < digits_b ? -1 : 1;
	int order = strncmp(a + zeros_a, b + zeros_b, digits_a);
	if (order || zeros_a == zeros_b)
		return order ? order : strcmp(a, b);
	return zeros_a < zeros_b ? -1 : 1;
}

/* 12:30 is a number of base 60 in YAML 1.1. */
static bool is_sexagesimal(const char *s)
{
	s += *s == '+' || *s == '-';
	if (!isdigit((unsigned char)*s) || s[strspn(s, DIGITS "_")] != ':')
		return false;
	for (s = strchr(s, ':'); *s == ':';) {
		size_t n = strspn(++s, DIGITS);
		if (n == 0 || n > 2 || (n == 2 && *s > '5'))
			return false;
		s += n;
	}
	return !*s || (*s == '.' && !s[1 + strspn(s + 1, DIGITS "_")]);
}

static yaml_scalar_style_t style_of(const char *text)
{
	if (strchr(text, '\n'))
		return YAML_LITERAL_SCALAR_STYLE;
	cJSON *other_meaning = yaml_resolve(text);
	bool quote = other_meaning || is_sexagesimal(text) || yaml_is_timestamp(text);
	cJSON_Delete(other_meaning);
	return quote ? YAML_DOUBLE_QUOTED_SCALAR_STYLE : YAML_PLAIN_SCALAR_STYLE;
}

static void emit_scalar(yaml_emitter_t *e, const char *text, yaml_scalar_style_t style)
{
	scoped(buf) raw = {0};
	yaml_event_t event;

	tree_put_bytes(&raw, text);
	if (yaml_scalar_event_initialize(&event, NULL, NULL, (const yaml_char_t *)buf_str(&raw),
					 (int)raw.n, true, true, style)) {
		check_that(yaml_emitter_emit(e, &event));
	} else { /* it is not UTF-8 */
		cJSON *mended = tree_new_text(buf_bytes(&raw));
		check_that(strcmp(mended->valuestring, text) != 0);
		emit_scalar(e, mended->valuestring, style);
		cJSON_Delete(mended);
	}
}

/* An event that carries nothing. */
static void emit(yaml_emitter_t *e, yaml_event_type_t type)
{
	yaml_event_t event;

	memset(&event, 0, sizeof event);
	event.type = type;
	if (type == YAML_DOCUMENT_START_EVENT)
		event.data.document_start.implicit = true;
	if (type == YAML_DOCUMENT_END_EVENT)
		event.data.document_end.implicit = true;
	check_that(yaml_emitter_emit(e, &event));
}

static void emit_node(yaml_emitter_t *e, const cJSON *node);

static void emit_map(yaml_emitter_t *e, const cJSON *map)
{
	const cJSON **entries = tree_sorted(map);

	qsort(entries, (size_t)tree_count(map, ""), sizeof *entries, in_natural_order);
	emit(e, YAML_MAPPING_START_EVENT);
	for (const cJSON **entry = entries; *entry; entry++) {
		emit_scalar(e, (*entry)->string, style_of((*entry)->string));
		emit_node(e, *entry);
	}
	emit(e, YAML_MAPPING_END_EVENT);
	free(entries);
}

static void emit_node(yaml_emitter_t *e, const cJSON *node)
{
	struct buf word = {0};

	if (cJSON_IsObject(node)) {
		emit_map(e, node);
	} else if (cJSON_IsArray(node)) {
		emit(e, YAML_SEQUENCE_START_EVENT);
		tree_each (element, node, "")
			emit_node(e, element);
		emit(e, YAML_SEQUENCE_END_EVENT);
	} else if (cJSON_IsString(node)) {
		emit_scalar(e, node->valuestring, style_of(node->valuestring));
	} else {
		if (cJSON_IsNumber(node))
			json_put_number(&word, node, -4, 6);
		else
			json_put_unsorted(&word, node);
		emit_scalar(e, word.p, YAML_PLAIN_SCALAR_STYLE);
		buf_free(&word);
	}
}

static int take_output(void *out, unsigned char *p, size_t n)
{
	buf_add(out, p, n);
	return true;
}

void object_put_yaml(struct buf *out, const cJSON *tree)
{
	yaml_emitter_t e;

	check_that(yaml_emitter_initialize(&e));
	yaml_emitter_set_output(&e, take_output, out);
	yaml_emitter_set_unicode(&e, true);
	emit(&e, YAML_STREAM_START_EVENT);
	emit(&e, YAML_DOCUMENT_START_EVENT);
	emit_node(&e, tree);
	/* The stream stays open: at its end libyaml may add a line of dots, which Go does not. */
	emit(&e, YAML_DOCUMENT_END_EVENT);
	yaml_emitter_delete(&e);
}

/* libyaml's events become a tree. */
#include "kube/object/yaml.h"

#include <ctype.h>
#include <math.h>
#include <yaml.h>

#include "base/vec.h"
#include "kube/object/date.h"
#include "kube/object/object.h"
#include "base/go/number.h"
#include "base/go/quote.h"

enum { DEEPEST = 100, MOST_COPIED = 4 << 20, MOST_ANCHORS = 1000 };

static bool among(const char *word, const char *words)
{
	size_t n = strlen(word);

	for (const char *at = words; n && (at = strstr(at + 1, word));)
		if (at[-1] == ' ' && at[n] == ' ' && !strchr(word, ' '))
			return true;
	return false;
}

static cJSON *resolve_number(const char *word)
{
	scoped(buf) digits = {0};
	cJSON *node = NULL;
	int64_t whole;
	uint64_t large;
	char *end;

	for (; *word; word++)
		if (*word != '_')
			buf_putc(&digits, *word);
	if (go_parse_int(buf_bytes(&digits), 0, &whole, NULL)) {
		node = tree_new_int(whole);
	} else if (go_parse_uint(buf_bytes(&digits), 0, &large, NULL)) {
		node = cJSON_CreateNumber((double)large);
	} else if (strspn(buf_str(&digits), "0123456789+-.eE") == digits.n) {
		double real = strtod(buf_str(&digits), &end);
		node = !*end && isfinite(real) ? cJSON_CreateNumber(real) : NULL;
	}
	return node;
}

cJSON *yaml_resolve(const char *word)
{
	if (!*word || among(word, " ~ null Null NULL "))
		return cJSON_CreateNull();
	if (among(word, " y Y yes Yes YES true True TRUE on On ON "))
		return cJSON_CreateTrue();
	if (among(word, " n N no No NO false False FALSE off Off OFF "))
		return cJSON_CreateFalse();
	if (among(word + (*word == '+' || *word == '-'), " .inf .Inf .INF "))
		return cJSON_CreateNumber(*word == '-' ? -HUGE_VAL : HUGE_VAL);
	if (among(word, " .nan .NaN .NAN "))
		return cJSON_CreateNumber(HUGE_VAL); /* JSON has neither */
	return isdigit((unsigned char)*word) || strchr("+-.", *word) ? resolve_number(word) : NULL;
}

bool yaml_is_timestamp(const char *s)
{
	enum { DAY = sizeof "2026-12-24" - 1 };
	char full[2 * DATE_SIZE];
	int64_t us;

	if (strspn(s, "0123456789-") != DAY)
		return false;
	if (s[DAY] && s[DAY] != ' ')
		return date_parse(s, &us);
	snprintf(full, sizeof full, "%.*sT%.30sZ", DAY, s, s[DAY] ? s + DAY + 1 : "00:00:00");
	return date_parse(full, &us);
}

struct reader {
	yaml_parser_t parser;
	yaml_event_t event;
	cJSON *anchors;
	size_t copied; /* bytes of the copies for anchors and aliases */
	struct buf *err;
	bool failed;
};

__attribute__((format(printf, 2, 3))) static cJSON *fail(struct reader *r, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	if (!r->failed)
		buf_vprintf(r->err, format, ap);
	va_end(ap);
	r->failed = true;
	return NULL;
}

static bool next_event(struct reader *r)
{
	yaml_event_delete(&r->event);
	if (r->failed || yaml_parser_parse(&r->parser, &r->event))
		return !r->failed;
	/* Go counts lines from 1 for the scanner and from 0 for the parser, and names no line 0. */
	size_t line = r->parser.problem_mark.line;
	if (line)
		line += r->parser.error == YAML_SCANNER_ERROR;
	else
		line = r->parser.context_mark.line;
	if (line)
		fail(r, "yaml: line %zu: %s", line, r->parser.problem);
	else
		fail(r, "yaml: %s", r->parser.problem);
	return false;
}

static size_t weight(const cJSON *node, int depth)
{
	enum { OF_A_NODE = 16 };
	size_t n =
	    OF_A_NODE + strlen(tree_text(node, "")) + (node->string ? strlen(node->string) : 0);

	if (depth > DEEPEST)
		return MOST_COPIED + 1;
	for (const cJSON *c = node->child; c && n <= MOST_COPIED; c = c->next)
		n += weight(c, depth + 1);
	return n;
}

static cJSON *copy(struct reader *r, const cJSON *node, int depth)
{
	r->copied += weight(node, depth);
	if (r->copied > MOST_COPIED || tree_count(r->anchors, "") > MOST_ANCHORS)
		return fail(r, "yaml: document contains excessive aliasing");
	return cJSON_Duplicate(node, true);
}

static cJSON *read_binary(struct reader *r, struct bytes text)
{
	scoped(buf) bytes = {0};

	if (!go_read_base64(&bytes, text, NULL))
		fail(r, "yaml: !!binary value contains invalid base64 data");
	return tree_new_text(buf_bytes(&bytes));
}

/* Returns the type of a word, as in "int".  `node` is its result of yaml_resolve. */
static const char *type_of(const char *word, const cJSON *node)
{
	if (!node)
		return yaml_is_timestamp(word) ? "timestamp" : "str";
	if (cJSON_IsNull(node) || cJSON_IsBool(node))
		return cJSON_IsNull(node) ? "null" : "bool";
	return strpbrk(word, ".eE") && !strpbrk(word, "xX") ? "float" : "int";
}

static cJSON *read_scalar(struct reader *r)
{
	static const char standard[] = "tag:yaml.org,2002:";
	struct bytes text = {(const char *)r->event.data.scalar.value, r->event.data.scalar.length};
	const char *tag = (const char *)r->event.data.scalar.tag;
	const char *wanted =
	    tag && bytes_starts(bytes_of(tag), BYTES(standard)) ? tag + strlen(standard) : "";

	if (strcmp(wanted, "binary") == 0)
		return read_binary(r, text);
	bool is_typed = among(wanted, " bool float int null timestamp ");
	cJSON *node =
	    is_typed || (!tag && r->event.data.scalar.plain_implicit) ? yaml_resolve(text.p) : NULL;
	const char *type = is_typed ? type_of(text.p, node) : wanted;

	if (strcmp(type, wanted) != 0 &&
	    !(strcmp(type, "int") == 0 && strcmp(wanted, "float") == 0))
		fail(r, "yaml: cannot decode !!%s `%s` as a !!%s", type, text.p, wanted);
	if (cJSON_IsNumber(node) && isinf(node->valuedouble))
		fail(r, "json: unsupported value: %s",
		     tolower(text.p[1]) == 'n' ? "NaN"
		     : *text.p == '-'	       ? "-Inf"
					       : "+Inf");
	return node ? node : tree_new_text(text);
}

/* `<<: *defaults` adds the entries of a map, or of a list of maps, of which the first wins. */
static void merge(struct reader *r, cJSON *map, cJSON *from)
{
	if (!cJSON_IsObject(from) && !cJSON_IsArray(from))
		fail(r, "yaml: map merge requires map or sequence of maps as the value");
	while (!r->failed && from->child) {
		cJSON *last = cJSON_DetachItemViaPointer(from, from->child->prev);

		if (cJSON_IsArray(from))
			merge(r, map, last);
		else
			cJSON_AddItemToArray(map, last);
	}
	cJSON_Delete(from);
}

struct numbered {
	cJSON *entry;
	size_t place;
};

static int by_key_and_place(const void *a, const void *b)
{
	const struct numbered *x = a, *y = b;
	int order = strcmp(x->entry->string, y->entry->string);

	return order ? order : (x->place > y->place) - (x->place < y->place);
}

/* Sorts a map, as its way through JSON does in kubectl.  Of equal keys the last one stays. */
static void sort_map(cJSON *map)
{
	VEC(struct numbered) all = {0};

	for (size_t i = 0; map->child; i++)
		vec_push(&all, (struct numbered){cJSON_DetachItemViaPointer(map, map->child), i});
	if (all.n)
		qsort(all.v, all.n, sizeof *all.v, by_key_and_place);
	for (size_t i = 0; i < all.n; i++) {
		if (i + 1 < all.n &&
		    strcmp(all.v[i].entry->string, all.v[i + 1].entry->string) == 0)
			cJSON_Delete(all.v[i].entry);
		else
			cJSON_AddItemToArray(map, all.v[i].entry);
	}
	vec_free(&all);
}

static cJSON *read_node(struct reader *r, int depth);

static void read_entry(struct reader *r, cJSON *map, int depth)
{
	bool plain = r->event.type == YAML_SCALAR_EVENT && r->event.data.scalar.plain_implicit;
	size_t line = r->event.start_mark.line + 1;
	cJSON *key = read_node(r, depth), *value = next_event(r) ? read_node(r, depth) : NULL;
	scoped(buf) name = {0};

	if (cJSON_IsString(key))
		buf_puts(&name, key->valuestring);
	else
		object_put_compact_json(&name, key);
	if (cJSON_IsObject(key) || cJSON_IsArray(key) || cJSON_IsNull(key))
		fail(r, "yaml: line %zu: invalid map key: %s", line, name.p);
	if (plain && tree_is(key, "", "<<"))
		merge(r, map, value);
	else
		cJSON_AddItemToObject(map, buf_str(&name), value);
	cJSON_Delete(key);
}

static cJSON *read_collection(struct reader *r, int depth)
{
	bool map = r->event.type == YAML_MAPPING_START_EVENT;
	cJSON *node = map ? cJSON_CreateObject() : cJSON_CreateArray();

	if (depth > DEEPEST)
		fail(r, "yaml: exceeded max depth of %d", DEEPEST);
	while (next_event(r) &&
	       r->event.type != (map ? YAML_MAPPING_END_EVENT : YAML_SEQUENCE_END_EVENT)) {
		if (map)
			read_entry(r, node, depth + 1);
		else
			cJSON_AddItemToArray(node, read_node(r, depth + 1));
	}
	if (map)
		sort_map(node);
	return node;
}

/* The node that begins with the present event. */
static cJSON *read_node(struct reader *r, int depth)
{
	/* The events of all four kinds of node begin with the anchor. */
	const char *name = (const char *)r->event.data.alias.anchor;

	if (r->event.type == YAML_ALIAS_EVENT) {
		const cJSON *meant = tree_entry(r->anchors, name);
		return meant ? copy(r, meant, depth)
			     : fail(r, "yaml: unknown anchor '%s' referenced", name);
	}
	char *anchor = name ? xstrdup(name) : NULL;
	cJSON *node =
	    r->event.type == YAML_SCALAR_EVENT ? read_scalar(r) : read_collection(r, depth);
	if (anchor && !r->failed)
		tree_set_entry(r->anchors, anchor, copy(r, node, depth));
	free(anchor);
	return node;
}

cJSON *yaml_read(struct bytes text, bool *has_more, struct buf *err)
{
	struct reader r = {.anchors = cJSON_CreateObject(), .err = err};

	check_that(yaml_parser_initialize(&r.parser));
	yaml_parser_set_input_string(&r.parser, (const unsigned char *)(text.n ? text.p : ""),
				     text.n);
	next_event(&r); /* the start of the stream */
	bool any = next_event(&r) && r.event.type == YAML_DOCUMENT_START_EVENT && next_event(&r);
	cJSON *tree = any ? read_node(&r, 0) : cJSON_CreateNull();
	if (next_event(&r) && any && has_more)
		*has_more |= !yaml_parser_parse(&r.parser, &r.event) ||
			     r.event.type != YAML_STREAM_END_EVENT;
	yaml_event_delete(&r.event);
	yaml_parser_delete(&r.parser);
	cJSON_Delete(r.anchors);
	if (!r.failed)
		return tree;
	cJSON_Delete(tree);
	return NULL;
}

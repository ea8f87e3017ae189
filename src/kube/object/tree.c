#include "kube/object/tree.h"

#include <ctype.h>
#include <stdlib.h>

#include "base/die.h"
#include "base/text.h"
#include "kube/object/date.h"

#define EXACT_IN_DOUBLE (INT64_C(1) << 53)

/* Takes the first key off a path. */
static struct bytes next_key(const char **path)
{
	bool bracket = **path == '[';
	const char *begin = *path + bracket, *end = begin;

	while (*end && (bracket ? *end != ']' : *end != '.' && *end != '['))
		end++;
	*path = end + (*end == ']');
	*path += **path == '.';
	return bytes_between(begin, end);
}

static cJSON *child(const cJSON *node, struct bytes key)
{
	if (node->type & cJSON_Array)
		return isdigit((unsigned char)*key.p)
			   ? cJSON_GetArrayItem(node, (int)strtol(key.p, NULL, 10))
			   : NULL;
	for (cJSON *c = node->child; c; c = c->next)
		if (c->string[0] == key.p[0] && strncmp(c->string, key.p, key.n) == 0 &&
		    !c->string[key.n])
			return c;
	return NULL;
}

cJSON *tree_get(const cJSON *tree, const char *path)
{
	/* As with strchr, the result is as writable as what the caller has. */
	cJSON *node = (cJSON *)(uintptr_t)tree;

	while (node && *path)
		node = child(node, next_key(&path));
	return node && node->type & cJSON_NULL ? NULL : node;
}

cJSON *tree_entry(const cJSON *map, const char *key)
{
	if (!map || !(map->type & cJSON_Object))
		return NULL;
	for (cJSON *c = map->child; c; c = c->next)
		if (c->string[0] == key[0] && (c->string == key || strcmp(c->string, key) == 0))
			return c;
	return NULL;
}

cJSON *tree_first(const cJSON *tree, const char *path)
{
	const cJSON *node = tree_get(tree, path);

	return node ? node->child : NULL;
}

const char *tree_text(const cJSON *tree, const char *path)
{
	const cJSON *node = tree_get(tree, path);

	return node && node->type & cJSON_String ? node->valuestring : "";
}

bool tree_is_int(const cJSON *node)
{
	if (!cJSON_IsNumber(node))
		return cJSON_IsRaw(node);
	double v = node->valuedouble;
	return v >= -0x1p63 && v < 0x1p63 && v == (double)(int64_t)v;
}

int64_t tree_int(const cJSON *tree, const char *path)
{
	const cJSON *node = tree_get(tree, path);

	if (!node || !tree_is_int(node))
		return 0;
	return node->type & cJSON_Raw ? strtoll(node->valuestring, NULL, 10)
				      : (int64_t)node->valuedouble;
}

double tree_number(const cJSON *tree, const char *path)
{
	const cJSON *node = tree_get(tree, path);

	return node && cJSON_IsNumber(node) ? node->valuedouble : (double)tree_int(node, "");
}

bool tree_bool(const cJSON *tree, const char *path)
{
	return cJSON_IsTrue(tree_get(tree, path));
}

int tree_count(const cJSON *tree, const char *path)
{
	return cJSON_GetArraySize(tree_get(tree, path));
}

bool tree_is(const cJSON *tree, const char *path, const char *text)
{
	return strcmp(tree_text(tree, path), text) == 0;
}

int64_t tree_time(const cJSON *tree, const char *path)
{
	int64_t us;

	return date_parse(tree_text(tree, path), &us) ? us : 0;
}

cJSON *tree_find(const cJSON *tree, const char *path, const char *key, const char *text)
{
	tree_each (element, tree, path)
		if (tree_is(element, key, text))
			return element;
	return NULL;
}

static void set_key(cJSON *node, struct bytes key)
{
	char *copy = memset(xmalloc_unscanned(key.n + 1), 0, key.n + 1);

	memcpy(copy, key.p, key.n);
	if (!(node->type & cJSON_StringIsConst))
		free(node->string);
	node->type &= ~cJSON_StringIsConst;
	node->string = copy;
}

static cJSON *set_child(cJSON *node, struct bytes key, cJSON *value)
{
	cJSON *old = child(node, key);

	if (!value) {
		cJSON_Delete(cJSON_DetachItemViaPointer(node, old));
		return NULL;
	}
	set_key(value, key);
	if (old)
		cJSON_ReplaceItemViaPointer(node, old, value);
	else
		cJSON_AddItemToArray(node, value);
	return value;
}

cJSON *tree_set_entry(cJSON *map, const char *key, cJSON *value)
{
	return set_child(map, bytes_of(key), value);
}

cJSON *tree_set(cJSON *tree, const char *path, cJSON *value)
{
	struct bytes key = next_key(&path);

	for (; tree && *path; key = next_key(&path)) {
		cJSON *inner = child(tree, key);

		if (value && !cJSON_IsObject(inner) && !cJSON_IsArray(inner))
			inner = set_child(tree, key,
					  isdigit((unsigned char)*path) ? cJSON_CreateArray()
									: cJSON_CreateObject());
		tree = inner;
	}
	check_that(tree || !value);
	return tree ? set_child(tree, key, value) : NULL;
}

void tree_set_text(cJSON *tree, const char *path, const char *text)
{
	tree_set(tree, path, cJSON_CreateString(text));
}

void tree_set_textf(cJSON *tree, const char *path, const char *format, ...)
{
	scoped(buf) text = {0};
	va_list ap;

	va_start(ap, format);
	buf_vprintf(&text, format, ap);
	va_end(ap);
	tree_set_text(tree, path, buf_str(&text));
}

void tree_set_int(cJSON *tree, const char *path, int64_t value)
{
	tree_set(tree, path, tree_new_int(value));
}

void tree_set_bool(cJSON *tree, const char *path, bool value)
{
	tree_set(tree, path, cJSON_CreateBool(value));
}

void tree_set_time(cJSON *tree, const char *path, int64_t us)
{
	char text[DATE_SIZE];

	tree_set_text(tree, path, date_format(text, us, false));
}

void tree_set_micro_time(cJSON *tree, const char *path, int64_t us)
{
	char text[DATE_SIZE];

	tree_set_text(tree, path, date_format(text, us, true));
}

cJSON *tree_append(cJSON *tree, const char *path, cJSON *value)
{
	cJSON *list = tree_get(tree, path);

	cJSON_AddItemToArray(cJSON_IsArray(list) ? list : tree_set(tree, path, cJSON_CreateArray()),
			     value);
	return value;
}

void tree_remove(cJSON *tree, const char *path)
{
	tree_set(tree, path, NULL);
}

cJSON *tree_map(cJSON *tree, const char *path)
{
	cJSON *map = tree_get(tree, path);

	return cJSON_IsObject(map) ? map : tree_set(tree, path, cJSON_CreateObject());
}

static int by_key(const void *a, const void *b)
{
	return strcmp((*(const cJSON *const *)a)->string, (*(const cJSON *const *)b)->string);
}

const cJSON **tree_sorted(const cJSON *map)
{
	const cJSON **entries = xcalloc((size_t)cJSON_GetArraySize(map) + 1, sizeof *entries);
	size_t n = 0;

	if (cJSON_IsObject(map))
		tree_each (entry, map, "")
			entries[n++] = entry;
	if (n > 1)
		qsort(entries, n, sizeof *entries, by_key);
	return entries;
}

cJSON *tree_copy(const cJSON *tree, const char *path)
{
	return cJSON_Duplicate(tree_get(tree, path), true);
}

/* cJSON_Compare looks at every map twice, which doubles the time with each level. */
bool tree_equal(const cJSON *a, const cJSON *b)
{
	if (!a || !b)
		return a == b;
	if (!a->child || !b->child || cJSON_IsArray(a) != cJSON_IsArray(b))
		return cJSON_Compare(a, b, true);
	const cJSON *x = a->child, *y = b->child;
	for (; x && y; x = x->next, y = y->next) {
		bool in_step = a->type & cJSON_Array || strcmp(x->string, y->string) == 0;

		if (!tree_equal(x, in_step ? y : tree_entry(b, x->string)))
			return false;
	}
	return !x && !y;
}

static char *copy_text(struct bytes text)
{
	struct buf out = {0};
	size_t i = 0;

	while (i < text.n && (signed char)text.p[i] > 0)
		i++;
	if (i == text.n) {
		char *plain = xmalloc_unscanned(i + 1);
		plain[i] = 0;
		return i ? memcpy(plain, text.p, i) : plain;
	}
	for (buf_add(&out, text.p, i); i < text.n;) {
		uint32_t code;
		size_t n = (size_t)utf8_decode(text.p + i, text.n - i, &code);

		if (n && code)
			buf_add(&out, text.p + i, n);
		else
			buf_puts(&out, n ? TREE_NUL : "\ufffd");
		i += n ? n : 1;
	}
	return out.p;
}

cJSON *tree_new_text(struct bytes text)
{
	cJSON *node = cJSON_CreateStringReference(copy_text(text));

	check_that(node);
	node->type &= ~cJSON_IsReference; /* the node owns the copy */
	return node;
}

cJSON *tree_new_int(int64_t value)
{
	scoped(buf) digits = {0};

	if (value >= -EXACT_IN_DOUBLE && value <= EXACT_IN_DOUBLE)
		return cJSON_CreateNumber((double)value);
	buf_put_i64(&digits, value);
	return cJSON_CreateRaw(digits.p);
}

void tree_put_bytes(struct buf *out, const char *text)
{
	for (const char *nul; (nul = strstr(text, TREE_NUL)); text = nul + 2) {
		buf_add(out, text, (size_t)(nul - text));
		buf_putc(out, 0);
	}
	buf_puts(out, text);
}

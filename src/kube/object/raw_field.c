#include "kube/object/raw_field.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/go/quote.h"
#include "base/text.h"

enum { DEPTH_MAX = 32, WIRE_VARINT = 0, WIRE_BYTES = 2 };

/* A leading newline is more likely the tag of field 1. */
static bool is_text(struct bytes b)
{
	for (size_t i = 0; i < b.n; i++)
		if ((unsigned char)b.p[i] < ' ' && (!i || (b.p[i] != '\n' && b.p[i] != '\t')))
			return false;
	return utf8_valid(b);
}

static bool is_message(struct bytes b)
{
	struct pb_field f;

	for (uint64_t last = 0; b.n; last = f.number)
		if (pb_next(&b, &f) != PB_FIELD || f.number < last)
			return false;
	return true;
}

/* The elements of a repeated field follow each other. */
static void add_numbered(cJSON *map, uint64_t number, cJSON *value)
{
	cJSON *last = map->child ? map->child->prev : NULL;
	char key[sizeof "18446744073709551615"];

	snprintf(key, sizeof key, "%" PRIu64, number);
	if (!last || strcmp(last->string, key) != 0) {
		cJSON_AddItemToObject(map, key, value);
		return;
	}
	if (!cJSON_IsArray(last)) {
		cJSON *first = cJSON_DetachItemViaPointer(map, last);
		last = cJSON_AddArrayToObject(map, key);
		cJSON_AddItemToArray(last, first);
	}
	cJSON_AddItemToArray(last, value);
}

static cJSON *guess_value(struct pb_field f, int depth)
{
	scoped(buf) text = {0};

	if (f.wire == WIRE_VARINT)
		return tree_new_int((int64_t)f.value);
	if (f.wire == WIRE_BYTES && is_text(f.bytes))
		return tree_new_text(f.bytes);
	if (f.wire == WIRE_BYTES && depth < DEPTH_MAX && is_message(f.bytes)) {
		cJSON *map = cJSON_CreateObject();
		for (struct pb_field inner; pb_next(&f.bytes, &inner) == PB_FIELD;)
			add_numbered(map, inner.number, guess_value(inner, depth + 1));
		return map;
	}
	go_put_base64(&text, f.bytes);
	return cJSON_CreateString(buf_str(&text));
}

void raw_field_add(cJSON *map, struct pb_field f)
{
	add_numbered(map, f.number, guess_value(f, 0));
}

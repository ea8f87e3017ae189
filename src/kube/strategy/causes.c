#include "kube/strategy/causes.h"

#include "kube/object/json.h"
#include "base/go/quote.h"

struct spot spot_first(const struct spot *all)
{
	return (struct spot){
	    .parent = all, .node = tree_first(all->node, ""), .causes = all->causes};
}

const char *spot_text(const struct spot *s)
{
	return tree_text(s->node, "");
}

void spot_put(struct buf *out, const struct spot *s, bool brackets)
{
	size_t begin = out->n;

	if (s->parent)
		spot_put(out, s->parent, brackets);
	if (s->name)
		buf_printf(out, "%s%s", out->n > begin ? "." : "", s->name);
	else if (brackets && s->parent && cJSON_IsObject(s->parent->node))
		buf_printf(out, "[%s]", s->node->string);
	else if (brackets && s->parent)
		buf_printf(out, "[%d]", s->index);
}

void cause(const struct spot *s, const char *format, ...)
{
	enum { MOST = 200 };
	scoped(buf) text = {0};
	va_list ap;

	spot_put(&text, s, true);
	buf_puts(&text, text.n ? ": " : "[]: ");
	va_start(ap, format);
	buf_vprintf(&text, format, ap);
	va_end(ap);
	if (tree_count(s->causes, "") < MOST && !tree_find(s->causes, "", "", text.p))
		cJSON_AddItemToArray(s->causes, cJSON_CreateString(text.p));
}

static void cause_with(const struct spot *s, const char *kind, const cJSON *value,
		       const char *detail)
{
	scoped(buf) text = {0};

	if (cJSON_IsString(value))
		go_quote(&text, bytes_of(value->valuestring));
	else
		json_put_unsorted(&text, value);
	cause(s, "%s: %s%s%s", kind, text.p, *detail ? ": " : "", detail);
}

void cause_with_value(const struct spot *s, const char *kind, const char *detail)
{
	cause_with(s, kind, s->node, detail);
}

void cause_invalid(const struct spot *s, const char *detail)
{
	cause_with_value(s, "Invalid value", detail);
}

void cause_invalid_text(const struct spot *s, const char *text, const char *detail)
{
	cJSON *value = cJSON_CreateStringReference(text);

	cause_with(s, "Invalid value", value, detail);
	cJSON_Delete(value);
}

bool must_be_set(const struct spot *s)
{
	bool set = *spot_text(s) || tree_first(s->node, "") || tree_int(s->node, "");

	if (!set)
		cause(s, "Required value");
	return set;
}

void must_be_one_of(const struct spot *s, const char *choices)
{
	struct buf detail = {0};

	for (const char *open = choices; open; open = strchr(strchr(open + 1, '"') + 1, '"'))
		if (bytes_is((struct bytes){open + 1, strcspn(open + 1, "\"")}, spot_text(s)))
			return;
	buf_printf(&detail, "supported values: %s", choices);
	cause_with_value(s, "Unsupported value", detail.p);
	buf_free(&detail);
}

void must_not_be_negative(const struct spot *s)
{
	if (tree_int(s->node, "") < 0)
		cause_invalid(s, "must be greater than or equal to 0");
}

void must_be_unique(const struct spot *element, const char *key)
{
	const struct spot *s = AT(element, key);

	if (*spot_text(s) &&
	    tree_find(element->parent->node, "", key, spot_text(s)) != element->node)
		cause_with_value(s, "Duplicate value", "");
}

void must_be_unchanged(const struct spot *object, const cJSON *old, const char *path)
{
	if (old && !tree_equal(tree_get(object->node, path), tree_get(old, path)))
		cause_invalid(AT(object, path), "field is immutable");
}

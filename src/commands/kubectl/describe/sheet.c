#include "commands/kubectl/describe/sheet.h"

#include "base/vec.h"
#include "kube/object/date.h"
#include "kube/object/selector.h"
#include "commands/kubectl/printers/cells.h"

void sheet_put_indented(struct buf *out, const char *text, const char *indent)
{
	for (; *text; text++) {
		buf_putc(out, *text);
		if (*text == '\n')
			buf_puts(out, indent);
	}
}

static void put_date(const struct cell *c)
{
	int64_t us;

	if (date_parse(tree_text(c->object, c->path), &us))
		date_put_in_words(c->out, us);
}

static void put_pairs(const struct cell *c)
{
	const cJSON **entries = tree_sorted(tree_get(c->object, c->path));

	for (const cJSON **e = entries; *e; e++)
		buf_printf(c->out, "%s=%s%s", (*e)->string, tree_text(*e, ""), e[1] ? "\n\t" : "");
	free(entries);
}

/* An annotation that is long or has several lines stands below its key. */
static void put_note(struct buf *out, const char *key, const char *value)
{
	enum { WIDEST = 138 };
	size_t n = strcspn(value, "\n");

	buf_printf(out, "%s%s:", out->n ? "\n\t" : "", key);
	if (n + strlen(key) <= WIDEST && !(value[n] && value[n + 1])) {
		buf_printf(out, " %.*s", (int)n, value);
		return;
	}
	for (; *value; value += n + (value[n] != 0)) {
		n = strcspn(value, "\n");
		buf_printf(out, "\n\t  %.*s%s", n > WIDEST ? WIDEST : (int)n, value,
			   n > WIDEST ? "..." : "");
	}
}

static void put_notes(const struct cell *c)
{
	const cJSON **entries = tree_sorted(tree_get(c->object, c->path));

	for (const cJSON **e = entries; *e; e++)
		if (strcmp((*e)->string, "kubectl.kubernetes.io/last-applied-configuration") != 0)
			put_note(c->out, (*e)->string, tree_text(*e, ""));
	free(entries);
}

static void put_controller(const struct cell *c)
{
	const cJSON *owner = selector_controller(c->object);

	if (owner)
		buf_printf(c->out, "%s/%s", tree_text(owner, "kind"), tree_text(owner, "name"));
}

static cell_function *filter_named(struct bytes name)
{
	static const struct {
		const char *name;
		cell_function *put;
	} filters[] = {{"date", put_date},	    {"pairs", put_pairs},
		       {"notes", put_notes},	    {"controller", put_controller},
		       {"age", cell_age},	    {"seen", cell_seen},
		       {"truth", cell_truth},	    {"labels", cell_labels},
		       {"selector", cell_selector}, {"list", cell_list},
		       {"roles", cell_roles},	    {"modes", cell_access_modes}};

	for (size_t i = 0; i < sizeof filters / sizeof *filters; i++)
		if (bytes_is(name, filters[i].name))
			return filters[i].put;
	return cell_value;
}

/* `field` is PATH[:FILTER][|TEXT] up to a closing brace.  False: there is no value. */
static bool put_field(const struct sheet *s, const cJSON *node, const char *field)
{
	scoped(buf) path = {0}, value = {0};

	buf_add(&path, field, strcspn(field, ":|}"));
	field += path.n + (field[path.n] == ':');
	struct bytes filter = {field, strcspn(field, "|}")};
	field += filter.n + (field[filter.n] == '|');
	filter_named(filter)(&(struct cell){&value, node, buf_str(&path), s->now_us});
	bool found = value.n;
	buf_put_bytes(s->out,
		      found ? buf_bytes(&value) : (struct bytes){field, strcspn(field, "}")});
	return found;
}

void sheet_fill(const struct sheet *s, const cJSON *node, const char *form)
{
	while (*form) {
		size_t start = s->out->n;
		bool wanted = true;

		do {
			if (*form == '{') {
				bool needed = form[1] == '?';
				wanted &= put_field(s, node, form + 1 + needed) || !needed;
				form = strchr(form, '}');
			} else {
				buf_putc(s->out, *form);
			}
			form++;
		} while (form[-1] != '\n' && *form);
		if (!wanted) {
			s->out->n = start;
			s->out->p[start] = 0;
		}
	}
}

void sheet_put(const struct sheet *s, const char *form)
{
	sheet_fill(s, s->object, form);
}

void sheet_list(const struct sheet *s, const cJSON *list, const char *heading, const char *form,
		const char *none)
{
	buf_puts(s->out, tree_first(list, "") ? heading : none);
	tree_each (element, list, "")
		sheet_fill(s, element, form);
}

void sheet_map(const struct sheet *s, const cJSON *map, const char *heading, const char *indent)
{
	const cJSON **entries = tree_sorted(map);

	buf_puts(s->out, *entries ? heading : "");
	for (const cJSON **e = entries; *e; e++)
		buf_printf(s->out, "%s%s:\t%s\n", indent, (*e)->string, tree_text(*e, ""));
	free(entries);
}

struct placed {
	const char *key;
	size_t place;
	const cJSON *element;
};

static int by_key_and_place(const void *left, const void *right)
{
	const struct placed *a = left, *b = right;
	int order = strcmp(a->key, b->key);

	return order ? order : (a->place > b->place) - (a->place < b->place);
}

cJSON *sheet_sorted(const cJSON *list, const char *key)
{
	VEC(struct placed) all = {0};
	cJSON *sorted = cJSON_CreateArray();

	tree_each (element, list, "") {
		struct placed next = {tree_text(element, key), all.n, element};
		vec_push(&all, next);
	}
	if (all.n)
		qsort(all.v, all.n, sizeof *all.v, by_key_and_place);
	for (size_t i = 0; i < all.n; i++)
		cJSON_AddItemToArray(sorted, tree_copy(all.v[i].element, ""));
	vec_free(&all);
	return sorted;
}

bool sheet_is_near(const struct sheet *s, const cJSON *other)
{
	return tree_is(other, "metadata.namespace", tree_text(s->object, "metadata.namespace"));
}

#include "commands/history/selection.h"

#include "base/split.h"
#include "base/text.h"
#include "kube/object/key_path.h"
#include "kube/object/resource.h"

struct flag_value flag_named(const struct parsed *p, const char *name)
{
	for (size_t i = 0; i < p->row->nflags; i++)
		if (p->own[i].set && strcmp(p->row->flags[i].name, name) == 0)
			return p->own[i];
	return (struct flag_value){0};
}

/* An empty value of these would select everything. */
static const char *find_empty_flag(const struct parsed *p)
{
	static const char *const names[] = {"namespace", "kind", "contains"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		struct flag_value flag = flag_named(p, names[i]);
		if (flag.set && !flag.text.n)
			return names[i];
	}
	return NULL;
}

struct selection selection_read(struct shell *s, const struct parsed *p, size_t argument)
{
	struct selection selection = {.range.key =
					  argument < p->args.n ? p->args.v[argument] : BYTES(""),
				      .ns = flag_named(p, "namespace").text,
				      .kinds = flag_named(p, "kind").text,
				      .excluded = flag_named(p, "exclude").text,
				      .contained = flag_named(p, "contains").text,
				      .empty_flag = find_empty_flag(p)};

	if (argument >= p->args.n || flag_named(p, "prefix").number)
		selection.range = command_prefix(s, selection.range.key);
	selection.asks_for_leased = !selection.range.end.n || selection.kinds.n ||
				    (flag_named(p, "exclude").set && !selection.excluded.n);
	return selection;
}

/* Is the key an object of that kind, or its definition, which is named PLURAL.GROUP? */
static bool names_kind(struct bytes key, struct bytes kind)
{
	struct key_path path = key_path_of(key);

	if (bytes_is(path.resource, CRD_RESOURCE)) {
		path.group = path.name;
		bytes_split(&path.group, '.', &path.plural);
	}
	return key_path_is_custom_kind(&path, kind);
}

static bool has_kind(const struct store *s, struct bytes kind)
{
	struct change_cursor cursor = {0};

	if (!s)
		return false;
	for (const struct change *c; (c = s->ops->next(s, &cursor));)
		if (names_kind(s->ops->head(s, c).key, kind))
			return true;
	return false;
}

static bool check_kinds(struct bytes kinds, const struct store *store, const struct store *other,
			struct buf *err)
{
	for (struct bytes kind; bytes_split(&kinds, ',', &kind);) {
		if (resource_named(kind) || has_kind(store, kind) || has_kind(other, kind))
			continue;
		buf_puts(err, "unknown kind ");
		text_quote(err, kind);
		buf_puts(err, ": expected a built-in kind such as deploy or secrets, or the plural "
			      "name of a stored custom resource");
		return false;
	}
	return true;
}

bool selection_check(const struct selection *s, const struct store *store,
		     const struct store *other, struct buf *err)
{
	if (s->empty_flag) {
		buf_printf(err, "--%s is empty: expected a value; omit the flag to select all",
			   s->empty_flag);
		return false;
	}
	return check_kinds(s->kinds, store, other, err) &&
	       check_kinds(s->excluded, store, other, err);
}

bool selection_is_narrowed(const struct selection *s)
{
	return s->ns.n || s->kinds.n || s->excluded.n || s->contained.n;
}

bool selection_has(const struct selection *s, struct bytes key)
{
	if (!key_range_has(s->range, key))
		return false;
	if (!selection_is_narrowed(s))
		return true;
	struct key_path path = key_path_of(key);
	if (s->ns.n &&
	    !bytes_eq(s->ns, bytes_is(path.resource, "namespaces") ? path.name : path.ns))
		return false;
	return (!s->kinds.n || key_path_is_kind(&path, s->kinds)) &&
	       !key_path_is_kind(&path, s->excluded);
}

bool selection_has_value(const struct selection *s, const struct store *store,
			 const struct change *c)
{
	struct key_value kv;

	if (!s->contained.n)
		return true;
	if (c && store->ops->head(store, c).deleted)
		c = store->ops->before(store, c);
	return c && store_read(store, c, &kv) && bytes_find(kv.value, s->contained);
}

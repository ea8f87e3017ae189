#include "kube/object/key_path.h"

#include <strings.h>

#include "kube/object/resource.h"
#include "base/split.h"

struct key_path key_path_of(struct bytes key)
{
	struct bytes rest = key, skipped;
	struct key_path path = {0};

	if (!bytes_split(&rest, '/', &skipped) || skipped.n || !bytes_split(&rest, '/', &skipped))
		return path;
	path.root = (struct bytes){key.p, key.n - rest.n};
	if (!bytes_split(&rest, '/', &path.plural))
		return (struct key_path){0};
	if (memchr(path.plural.p, '.', path.plural.n))
		path.group = path.plural;
	if (path.group.n || bytes_is(path.plural, "services"))
		bytes_split(&rest, '/', &path.plural);
	if (!rest.n)
		return (struct key_path){0};
	path.resource = (struct bytes){key.p + path.root.n, key.n - path.root.n - rest.n - 1};
	if (memchr(rest.p, '/', rest.n))
		bytes_split(&rest, '/', &path.ns);
	path.name = rest;
	return path;
}

static bool is_inflected(struct bytes word, struct bytes stem, const char *ending)
{
	return stem.n && word.n >= stem.n && strncasecmp(word.p, stem.p, stem.n) == 0 &&
	       bytes_is(bytes_from(word, stem.n), ending);
}

bool key_path_is_custom_kind(const struct key_path *path, struct bytes kind)
{
	struct bytes name;

	if (!bytes_split(&kind, '.', &name) || !name.n || (kind.n && !bytes_eq(kind, path->group)))
		return false;
	return is_inflected(path->plural, name, "") || is_inflected(path->plural, name, "s") ||
	       is_inflected(path->plural, name, "es") ||
	       is_inflected(path->plural, (struct bytes){name.p, name.n - 1}, "ies");
}

static bool is_kind(const struct key_path *path, struct bytes kind)
{
	const struct resource *built_in = resource_named(kind);

	return built_in && *built_in->folder ? bytes_is(path->resource, built_in->folder)
					     : key_path_is_custom_kind(path, kind);
}

bool key_path_is_kind(const struct key_path *path, struct bytes kinds)
{
	for (struct bytes kind; path->name.n && bytes_split(&kinds, ',', &kind);)
		if (is_kind(path, kind))
			return true;
	return false;
}

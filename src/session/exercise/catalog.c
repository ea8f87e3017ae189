#include "session/exercise/catalog.h"

#include "base/go/number.h"

void catalog_free(struct catalog *c)
{
	for (size_t i = 0; i < c->all.n; i++)
		exercise_free(c->all.v[i]);
	vec_free(&c->all);
}

size_t catalog_count(struct catalog *c)
{
	void (*fill)(struct catalog *) = c->fill;

	c->fill = NULL;
	if (fill)
		fill(c);
	return c->all.n;
}

const struct exercise *catalog_find(struct catalog *c, struct bytes name)
{
	for (size_t i = catalog_count(c); i-- > 0;)
		if (bytes_is(name, c->all.v[i]->name))
			return c->all.v[i];
	return c->only && bytes_is(name, c->only->name) ? c->only : NULL;
}

const struct exercise *catalog_named(struct catalog *c, struct bytes which)
{
	const struct exercise *named = catalog_find(c, which);
	size_t prefix = bytes_starts(which, BYTES("e"));
	uint64_t number;

	if (named || !go_parse_uint(bytes_from(which, prefix), 10, &number, NULL))
		return named;
	for (size_t i = 0; number && i < c->all.n; i++)
		if ((uint64_t)c->all.v[i]->number == number)
			return c->all.v[i];
	return number && c->only && (uint64_t)c->only->number == number ? c->only : NULL;
}

const struct exercise *catalog_add(struct catalog *c, struct exercise *e)
{
	for (size_t i = catalog_count(c); i-- > 0;) {
		struct exercise *known = c->all.v[i];

		if (known->error || !bytes_eq(known->source, e->source))
			continue;
		exercise_free(e);
		if (catalog_find(c, bytes_of(known->name)) != known) {
			vec_remove(&c->all, i);
			vec_push(&c->all, known);
		}
		return known;
	}
	e->draw = c->draw;
	vec_push(&c->all, e);
	return e;
}

#include "session/script/exercise/catalog.h"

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
	return NULL;
}

const struct exercise *catalog_add(struct catalog *c, struct exercise *e)
{
	const struct exercise *known = catalog_find(c, bytes_of(e->name));

	if (known && !known->error && bytes_eq(known->source, e->source)) {
		exercise_free(e);
		return known;
	}
	e->draw = c->draw;
	vec_push(&c->all, e);
	return e;
}

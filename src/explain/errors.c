#include "explain/errors.h"

const struct known_error *error_at(size_t i)
{
	const struct error_table *const *lists[] = {etcd_error_tables, ecosystem_error_tables};

	for (size_t k = 0; k < sizeof lists / sizeof *lists; k++)
		for (const struct error_table *const *table = lists[k]; *table; table++) {
			if (i < (*table)->n)
				return &(*table)->rows[i];
			i -= (*table)->n;
		}
	return NULL;
}

const char *error_check(const struct known_error *e)
{
	if (e->commands[0] || e->severity == SEVERITY_HARMLESS)
		return e->commands[0];
	for (const struct error_table *const *table = etcd_error_tables; *table; table++)
		for (size_t i = 0; i < (*table)->n; i++)
			if (&(*table)->rows[i] == e)
				return (*table)->check;
	return NULL;
}

const struct known_error *error_find_title(struct bytes title)
{
	const struct known_error *e;

	for (size_t i = 0; (e = error_at(i)) && !bytes_is(title, error_title(e)); i++)
		;
	return e;
}

const struct known_error *error_with_title(const char *title)
{
	const struct known_error *e = error_find_title(bytes_of(title));

	check_that(e);
	return e;
}

bool error_is_same(const struct known_error *a, const struct known_error *b)
{
	return a == b || (a->severity == b->severity && strcmp(a->cause, b->cause) == 0);
}

bool error_is_etcds_own(const struct known_error *e)
{
	for (const struct error_table *const *table = etcd_error_tables; *table; table++)
		for (size_t i = 0; i < (*table)->n; i++)
			if (e == &(*table)->rows[i])
				return !e->is_generic && !e->is_universal;
	return false;
}

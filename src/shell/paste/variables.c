#include "shell/paste/variables.h"

#include "shell/interpreter/syntax/parse.h"

void variables_free(struct variables *all)
{
	variables_commit(all);
	for (size_t i = 0; i < all->by_name.n; i++) {
		free(all->by_name.v[i].value);
		free(all->hidden.v[i].value);
	}
	vec_free(&all->by_name);
	vec_free(&all->hidden);
	vec_free(&all->replaced);
	vec_free(&all->committed);
	vec_free(&all->of_etcdctl);
	names_free(&all->names);
	*all = (struct variables){0};
}

const struct flag_row *variables_flag(struct bytes name)
{
	struct bytes prefix = BYTES("ETCDCTL_");

	if (!bytes_starts(name, prefix))
		return NULL;
	name = bytes_from(name, prefix.n);
	for (size_t i = 0; i < GLOBAL_CACERT; i++) {
		const char *flag = global_flags[i].name;
		size_t k = 0;
		while (k < name.n && flag[k] &&
		       name.p[k] == (flag[k] == '-' ? '_' : (char)(flag[k] & ~0x20)))
			k++;
		if (k == name.n && !flag[k])
			return &global_flags[i];
	}
	return NULL;
}

const char *variables_get(const struct variables *all, struct bytes name)
{
	uint32_t number;

	return names_find(&all->names, name, &number) ? all->by_name.v[number].value : NULL;
}

/* A new name is added as an unset variable. */
static struct shell_variable find_or_add(struct variables *all, struct bytes name)
{
	uint32_t number = names_add(&all->names, name, bytes_hash(name));

	if (number == all->by_name.n) {
		vec_push(&all->by_name, (struct shell_variable){.name = number});
		vec_push(&all->hidden, (struct shell_variable){.name = number});
		if (variables_flag(name) || bytes_is(name, "ETCDCTL_API"))
			vec_push(&all->of_etcdctl, number);
	}
	return all->by_name.v[number];
}

/* Returns the previous state, whose value the caller then owns. */
static struct shell_variable exchange(struct variables *all, struct shell_variable next)
{
	struct shell_variable previous = all->by_name.v[next.name];

	all->n += next.value != NULL;
	all->n -= previous.value != NULL;
	all->by_name.v[next.name] = next;
	return previous;
}

static char *copy(struct bytes s)
{
	char *p = xmalloc(s.n + 1);

	memcpy(p, s.p, s.n);
	p[s.n] = 0;
	return p;
}

void variables_set(struct variables *all, struct bytes name, struct bytes value, bool exported)
{
	struct shell_variable v = find_or_add(all, name);

	v.value = value.p ? copy(value) : xstrdup(v.value ? v.value : "");
	v.exported = v.exported || exported;
	v.is_inherited = false;
	vec_push(&all->replaced, exchange(all, v));
}

void variables_assign(struct variables *all, struct bytes word, bool exported)
{
	size_t n = (size_t)((const char *)memchr(word.p, '=', word.n) - word.p);

	variables_set(all, (struct bytes){word.p, n}, bytes_from(word, n + 1), exported);
}

void variables_unset(struct variables *all, struct bytes name)
{
	struct shell_variable unset = {0};

	if (names_find(&all->names, name, &unset.name))
		vec_push(&all->replaced, exchange(all, unset));
}

void variables_inherit(struct variables *all, struct bytes name, struct bytes value, bool exported)
{
	struct shell_variable own = find_or_add(all, name);

	if (!own.is_inherited) {
		free(all->hidden.v[own.name].value);
		own.value = own.value ? xstrdup(own.value) : NULL;
		all->hidden.v[own.name] = own;
	}
	variables_set(all, name, value, exported);
	all->by_name.v[own.name].is_inherited = true;
}

bool variables_drop_inherited(struct variables *all)
{
	bool has_dropped = false;

	for (size_t i = 0; i < all->of_etcdctl.n; i++) {
		struct shell_variable *own = &all->hidden.v[all->of_etcdctl.v[i]];

		if (!all->by_name.v[own->name].is_inherited)
			continue;
		free(exchange(all, *own).value);
		*own = (struct shell_variable){.name = own->name};
		has_dropped = true;
	}
	return has_dropped;
}

void variables_copy(struct variables *to, const struct variables *from)
{
	for (size_t i = 0; i < from->by_name.n; i++) {
		const struct shell_variable *v = &from->by_name.v[i];
		struct bytes name = names_at(&from->names, v->name);

		if (v->value)
			variables_inherit(to, name, bytes_of(v->value), v->exported);
	}
	variables_commit(to);
}

size_t variables_savepoint(const struct variables *all)
{
	return all->replaced.n;
}

void variables_undo(struct variables *all, size_t savepoint)
{
	while (all->replaced.n > savepoint)
		free(exchange(all, all->replaced.v[--all->replaced.n]).value);
}

void variables_commit(struct variables *all)
{
	all->committed.n = 0;
	for (size_t i = 0; i < all->replaced.n; i++) {
		vec_push(&all->committed, all->replaced.v[i].name);
		free(all->replaced.v[i].value);
	}
	all->replaced.n = 0;
}

void variables_put_note(struct buf *out, const struct variables *all)
{
	scoped(buf) list = {0};

	for (size_t i = 0; i < all->of_etcdctl.n; i++) {
		const struct shell_variable *v = &all->by_name.v[all->of_etcdctl.v[i]];
		struct bytes name = names_at(&all->names, v->name);

		if (v->exported && v->value[0] && variables_flag(name))
			buf_printf(&list, " %.*s", (int)name.n, name.p);
	}
	if (list.n)
		buf_printf(out, "%snote: exported variables apply until `unset%s`",
			   out->n ? ". " : "", list.p);
}

/* The prompt's shell variables: their records in the journal, and those that a script leaves. */
#include "session/interactive/session_state.h"

void session_journal_variables(struct session *s)
{
	struct variables *all = &s->reader.pasted.variables;

	for (size_t i = 0; i < all->committed.n; i++) {
		const struct shell_variable *v = &all->by_name.v[all->committed.v[i]];
		journal_variable(s->journal, names_at(&all->names, v->name), v, &s->warning);
	}
	all->committed.n = 0;
}

void session_set_variables(struct session *s, const struct variables *from)
{
	variables_copy(&s->reader.pasted.variables, from);
	session_journal_variables(s);
	s->has_new_variables |= from->n > 0;
}

/* A restore repeats this with the command, because the journal says which variables are inherited. */
void session_end_script_variables(struct session *s)
{
	s->has_new_variables |= variables_drop_inherited(&s->reader.pasted.variables);
}

void session_keep_script_variables(struct session *s, const struct variables *final)
{
	session_end_script_variables(s);
	variables_free(&s->script_variables);
	variables_copy(&s->script_variables, final);
}

void session_inherit_variables(struct session *s)
{
	if (!s->script_variables.n || !player_has_ended_script(s->player))
		return;
	session_write_place(s); /* so that a restore inherits them at the same point */
	session_set_variables(s, &s->script_variables);
	variables_free(&s->script_variables);
}

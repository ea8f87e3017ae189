#include "session/interactive/exercises.h"

#include "base/go/number.h"
#include "session/interactive/session_state.h"
#include "session/interactive/solutions.h"
#include "session/script/exercise/grade.h"
#include "session/script/player/exercises.h"

const struct exercise *session_exercise(struct session *s, size_t i)
{
	for (size_t k = 0; k < catalog_count(&s->exercises); k++) {
		const struct exercise *e = s->exercises.all.v[k];
		if (catalog_find(&s->exercises, bytes_of(e->name)) == e && i-- == 0)
			return e;
	}
	return NULL;
}

const struct exercise *session_exercise_named(struct session *s, const char *which)
{
	const struct exercise *named = catalog_find(&s->exercises, bytes_of(which));
	uint64_t number;

	if (named || !go_parse_uint(bytes_of(which + (which[0] == 'e')), 10, &number, NULL))
		return named;
	for (size_t i = 0; number && i < s->exercises.all.n; i++)
		if ((uint64_t)s->exercises.all.v[i]->number == number)
			return s->exercises.all.v[i];
	return NULL;
}

const struct exercise *session_next_exercise(struct session *s)
{
	const struct exercise *open = player_exercise(s->player), *e, *previous = NULL;

	for (size_t i = 0; open && (e = session_exercise(s, i)); i++, previous = e)
		if (previous == open)
			return e;
	return NULL;
}

const struct exercise *session_demo_exercise(struct session *s)
{
	const struct exercise *e;

	for (size_t i = 0; s->loaded.number && (e = session_exercise(s, i)); i++)
		if (e->demo == s->loaded.number && !exercise_is_solved(e))
			return e;
	return NULL;
}

bool exercise_is_solved(const struct exercise *e)
{
	struct buf text = {0};
	bool solved = solutions_read(e->name, &text);

	buf_free(&text);
	return solved;
}

static bool has_shorter_solution(struct session *s, const struct grade *fresh)
{
	struct buf text = {0};

	solutions_read(fresh->exercise->name, &text);
	struct grade old = grade_submission(&s->exercises, buf_bytes(&text), GRADE_WITHOUT_SEARCH);
	bool shorter = old.verdict == VERDICT_PASS && old.exercise == fresh->exercise &&
		       old.commands < fresh->commands;
	grade_free(&old);
	buf_free(&text);
	return shorter;
}

/* The script is graded first: the prompt does not enforce the limits on a submission's size. */
static void write_solution(struct session *s)
{
	struct buf text = {0};

	player_write_so_far(s->player, &text, true);
	if (text.n > SUBMISSION_BYTES_MAX) {
		buf_clear(&text);
		player_write_so_far(s->player, &text, false);
	}
	struct grade g = grade_submission(&s->exercises, buf_bytes(&text), GRADE_WITHOUT_SEARCH);
	if (g.verdict != VERDICT_PASS)
		buf_printf(session_warning(s),
			   "the solution was not kept, since it fails grading: %s",
			   buf_str(&g.message));
	else if (!has_shorter_solution(s, &g))
		solutions_write(g.exercise->name, buf_bytes(&text), session_warning(s));
	s->menu.v.n = 0;
	grade_free(&g);
	buf_free(&text);
}

void session_keep_solution(struct session *s)
{
	bool was_solved = s->is_solved;

	s->is_solved = player_has_solved(s->player);
	if (s->is_solved && !was_solved && !player_steps(s->player))
		write_solution(s);
}

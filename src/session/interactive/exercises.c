#include "session/interactive/exercises.h"

#include "session/interactive/replaced.h"
#include "session/interactive/session_state.h"
#include "session/interactive/solutions.h"
#include "session/interactive/unfinished.h"
#include "session/exercise/grade.h"
#include "session/player/exercises.h"
#include "session/script/naming.h"
#include "session/script/release.h"

/* A built-in exercise is listed even if a copy has its name. */
const struct exercise *session_exercise(struct session *s, size_t i)
{
	size_t n = catalog_count(&s->exercises), builtin = 0;
	struct exercise *const *all = s->exercises.all.v;

	for (size_t k = 0; k < n; k++) {
		if ((size_t)all[k]->number == i + 1)
			return all[k];
		builtin += all[k]->number != 0;
	}
	for (size_t k = 0, position = builtin; k < n; k++) {
		if (all[k]->number || catalog_find(&s->exercises, bytes_of(all[k]->name)) != all[k])
			continue;
		if (position == i)
			return all[k];
		position++;
	}
	return NULL;
}

const struct exercise *session_exercise_named(struct session *s, const char *which)
{
	return catalog_named(&s->exercises, bytes_of(which));
}

/* Grades a text for this exercise, whatever else has its name. */
static struct grade grade_for(const struct exercise *e, struct bytes text, enum grade_depth depth)
{
	return grade_submission(&(struct catalog){.only = e}, text, depth);
}

/* Returns the commands of a text that passes, as par counts them; -1 if it does not pass. */
static int64_t passes_with(const struct exercise *e, struct bytes text, enum grade_depth depth)
{
	struct grade g = grade_for(e, text, depth);
	bool passes = g.verdict == VERDICT_PASS && (g.commands || e->kind != EXERCISE_SAFE);

	grade_free(&g);
	return passes ? g.commands : -1;
}

bool exercise_is_solved(const struct exercise *e)
{
	scoped(buf) text = {0};

	return solutions_read(e->name, &text) &&
	       passes_with(e, buf_bytes(&text), GRADE_WITHOUT_SEARCH) >= 0;
}

/* The built-in exercise whose name a user's exercise has; NULL if there is none. */
static const struct exercise *original_of(const struct session *s, const struct exercise *copy)
{
	for (size_t i = 0; !copy->number && i < s->exercises.all.n; i++)
		if (s->exercises.all.v[i]->number &&
		    strcmp(s->exercises.all.v[i]->name, copy->name) == 0)
			return s->exercises.all.v[i];
	return NULL;
}

/* A file that fails may solve another exercise of that name, so it is never lost.  False: err says why
 * it must stay. */
static bool back_up(struct session *s, const char *name, struct bytes text, struct buf *err)
{
	scoped(buf) path = {0};
	bool ok = replaced_keep(name, text, &path);

	if (ok)
		buf_printf(session_warning(s),
			   "The earlier solution fails this exercise, and is now %s", path.p);
	else
		buf_printf(err, "cannot write %s", path.p);
	return ok;
}

/* Whether the old file may give way to a solution with so many commands.  err is set only if a failed
 * write is in the way. */
static bool may_replace(struct session *s, const struct exercise *e, struct bytes old,
			int64_t commands, struct buf *err)
{
	const struct exercise *original = original_of(s, e);

	if (original && passes_with(original, old, GRADE_WITHOUT_SEARCH) >= 0) {
		buf_printf(session_warning(s),
			   "the solution was not kept, since exercise %d has the name %s: type "
			   "`save FILE`, or change the name in line 2",
			   original->number, e->name);
		return false;
	}
	int64_t old_commands = passes_with(e, old, GRADE_FULLY);
	return old_commands < 0 ? back_up(s, e->name, old, err) : old_commands >= commands;
}

static void put_solution(struct buf *text, const struct player *p, bool has_output)
{
	if (player_attempt(p)->edits)
		attempt_put_script(text, player_attempt(p));
	else
		player_write_so_far(p, text, has_output);
	name_version(text, player_attempt(p)->etcd_version);
	release_stamp(text);
}

static void store(struct session *s, const struct exercise *e, struct bytes text, int64_t commands)
{
	scoped(buf) old = {0}, err = {0};

	solutions_read(e->name, &old);
	if ((!old.n || may_replace(s, e, buf_bytes(&old), commands, &err)) &&
	    solutions_write(e->name, text, &err))
		buf_printf(session_warning(s), "Solution saved. To hand in all: %s",
			   solutions_hand_in_action);
	else if (err.n && solutions_hold(e->name, text))
		buf_printf(session_warning(s),
			   "Type `save --solutions FILE` before you quit: the solution is only in "
			   "memory (%s)",
			   err.p);
	else if (err.n)
		buf_printf(session_warning(s), "the solution was not kept (%s): type `save FILE`",
			   err.p);
}

/* The script is graded first: the prompt does not enforce the limits on a submission's size. */
static void write_solution(struct session *s)
{
	const struct exercise *e = player_exercise(s->player);
	scoped(buf) text = {0};

	put_solution(&text, s->player, true);
	if (text.n > SUBMISSION_BYTES_MAX) {
		buf_clear(&text);
		put_solution(&text, s->player, false);
	}
	scoped(grade) g = grade_for(e, buf_bytes(&text), GRADE_WITHOUT_SEARCH);
	if (g.verdict != VERDICT_PASS)
		buf_printf(session_warning(s),
			   "the solution was not kept, since it fails grading: %s",
			   buf_str(&g.message));
	else
		store(s, e, buf_bytes(&text), g.commands);
	s->menu.v.n = 0;
}

void session_note_solved(struct session *s)
{
	s->is_solved = player_has_solved(s->player);
	s->lacks_solution = s->is_solved && !exercise_is_solved(player_exercise(s->player));
}

bool session_lacks_solution(const struct session *s)
{
	return s->lacks_solution;
}

void session_keep_solution(struct session *s)
{
	if (s->is_solved != player_has_solved(s->player)) {
		if (!s->is_solved && !player_steps(s->player))
			write_solution(s);
		session_note_solved(s);
	}
	session_keep_unfinished(s);
}

void session_keep_opened_solution(struct session *s, bool replaces_failing)
{
	const struct exercise *e = player_exercise(s->player);
	scoped(buf) old = {0};

	if (player_has_solved(s->player) && !player_steps(s->player) &&
	    (!solutions_read(e->name, &old) ||
	     (replaces_failing && passes_with(e, buf_bytes(&old), GRADE_FULLY) < 0)))
		write_solution(s);
	session_note_solved(s);
}

enum restore_result session_restore_solution(struct session *s, const struct exercise *e,
					     struct bytes text)
{
	scoped(buf) old = {0}, stamped = {0}, err = {0};
	int64_t commands = passes_with(e, text, GRADE_FULLY);
	enum restore_result result = RESTORE_FAILS;

	buf_put_bytes(&stamped, text);
	release_stamp(&stamped);
	solutions_read(e->name, &old);
	if (commands >= 0 && old.n && !may_replace(s, e, buf_bytes(&old), commands + 1, &err))
		result = err.n ? RESTORE_FAILS : RESTORE_UNNEEDED;
	else if (commands >= 0 && solutions_write(e->name, buf_bytes(&stamped), &err))
		result = RESTORE_KEPT;
	s->lacks_solution &= result != RESTORE_KEPT || e != player_exercise(s->player);
	s->menu.v.n = 0;
	return result;
}

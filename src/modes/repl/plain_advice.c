#include "modes/repl/plain_advice.h"

#include "session/exercise/notes.h"
#include "session/interactive/course.h"
#include "session/player/forecast.h"
#include "shell/interpreter/spelling.h"
#include "tui/screen/menu.h"

/* --- the place */

static enum lesson_place place_in_attempt(const struct player *p)
{
	const struct attempt *a = player_attempt(p);

	if (player_has_solved(p))
		return PLACE_SOLVED;
	if (attempt_takes_program(a))
		return PLACE_PROGRAM;
	if (a->exercise->kind != EXERCISE_PREDICT)
		return a->state == ATTEMPT_OPEN ? PLACE_GOALS : PLACE_FAILED;
	return attempt_awaits_answer(a) ? PLACE_QUESTION : PLACE_WRONG_PREDICTION;
}

static enum lesson_place place_of(const struct player *p)
{
	if (player_submission(p).is_counterexample)
		return PLACE_COUNTEREXAMPLE;
	if (player_attempt(p)->exercise)
		return place_in_attempt(p);
	if (player_left_lesson(p))
		return player_program_branch(p) ? PLACE_LEFT_COUNTEREXAMPLE : PLACE_LEFT_DEMO;
	if (!player_end_text(p)[0] || player_is_held(p))
		return player_steps(p) ? PLACE_STEPS : PLACE_FREE_PLAY;
	return strcmp(player_branch_name(p), player_branch_at(p, 0)) == 0 ? PLACE_DEMO_END
									  : PLACE_FREE_PLAY;
}

/* --- the next lesson */

/* `demo NAME` would prefer a demo of that name. */
static void put_exercise_command(struct buf *out, const struct exercise *e)
{
	if (e->number)
		buf_printf(out, "exercise %d", e->number);
	else
		buf_printf(out, "exercise %s", e->name);
}

static void put_next_demo(struct buf *out, const struct demo *next)
{
	scoped(buf) argument = {0};

	demos_put_argument(&argument, next);
	buf_printf(out, "Next %s: %s. Type: demo ", next->exercise ? "exercise" : "demo",
		   next->title);
	spelling_put_word(out, buf_bytes(&argument));
}

static void put_next_lesson(struct buf *out, struct session *s)
{
	const struct exercise *practice = session_demo_exercise(s);
	const struct exercise *next = menu_next_exercise(s, player_exercise(session_player(s)));

	if (practice)
		buf_printf(out, "To practise this demo, type: exercise %s\n", practice->name);
	if (session_next_demo(s)) {
		put_next_demo(out, session_next_demo(s));
	} else if (session_course_unit(s)) {
		buf_puts(out, "The course is over. To list all lessons, type: demo list");
	} else if (next && !next->error) {
		buf_printf(out, "Next exercise: %s. Type: ", next->title);
		put_exercise_command(out, next);
	} else {
		buf_puts(out, "To list all lessons, type: demo list");
	}
}

/* --- the advice */

static void put_advice(struct buf *out, const struct plain *t, enum lesson_place place)
{
	switch (place) {
	case PLACE_FREE_PLAY:
		break;
	case PLACE_QUESTION:
		buf_puts(out, "Type `submit WORD`, with your answer in place of WORD.");
		break;
	case PLACE_STEPS:
		buf_puts(out, "ENTER continues.");
		break;
	case PLACE_LEFT_DEMO:
		buf_printf(out, "You have left the demo. To return, type: branch %s",
			   player_lesson_branch(t->p));
		break;
	case PLACE_GOALS:
		buf_puts(out,
			 "Type commands to meet the goals. `undo` takes a command back, and `hint` "
			 "gives a hint.");
		break;
	case PLACE_FAILED:
		buf_puts(out, "To undo the last command, type: undo");
		break;
	case PLACE_PROGRAM:
		buf_puts(out, "Each line that you type is added to your program. `edit N LINE` "
			      "replaces line N, `remove N` removes it, and `hint` gives a hint. To "
			      "test the program, type: submit");
		break;
	case PLACE_COUNTEREXAMPLE:
		buf_printf(out,
			   "You are in the counterexample%s. To return to your program, type: edit",
			   player_end_text(t->p)[0] ? "" : ", and ENTER steps through it");
		break;
	case PLACE_LEFT_COUNTEREXAMPLE:
		buf_printf(out,
			   "You have left the counterexample, and your program is unchanged. To "
			   "return to the program, type: branch %s",
			   player_program_branch(t->p));
		break;
	case PLACE_WRONG_PREDICTION:
		buf_puts(out, "To try again, type: ");
		put_exercise_command(out, player_exercise(t->p));
		break;
	case PLACE_DEMO_END:
	case PLACE_SOLVED:
		put_next_lesson(out, t->session);
		break;
	}
}

void advice_tell(struct advice *a, struct plain *t, bool repeats)
{
	if (!t->prompts)
		return;
	struct advice told = *a;
	scoped(buf) text = {0};

	a->place = place_of(t->p);
	a->loads = session_loads(t->session);
	a->branches = player_branches(t->p);
	bool is_new =
	    a->place != told.place || a->loads != told.loads || a->branches != told.branches;
	bool question_has_advised = a->place == PLACE_STEPS && t->asked;

	if (repeats || (is_new && !question_has_advised))
		put_advice(&text, t, a->place);
	plain_prose(t, "", buf_str(&text));
}

static void tell_par(struct plain *t, const struct exercise *e)
{
	scoped(buf) text = {0};

	exercise_put_count(&text, e, (size_t)e->par);
	buf_putc(&text, '.');
	plain_prose(t, "The target for this exercise is ", buf_str(&text));
}

void advice_introduce_lesson(struct advice *a, struct plain *t)
{
	const struct exercise *e = player_exercise(t->p);

	if (!t->prompts || !(e || player_is_lesson(t->p)))
		return;
	if (!a->has_named_show)
		plain_prose(t, "",
			    "Lessons mention the panes of the screen. `show store` prints the pane "
			    "MVCC STORE.");
	a->has_named_show = true;
	if (e && e->par >= 0)
		tell_par(t, e);
}

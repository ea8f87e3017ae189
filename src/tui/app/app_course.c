/* What SPACE does at the end of a lesson of the course. */
#include "session/interactive/course.h"
#include "session/player/forecast.h"
#include "tui/app/app.h"

static void name_next_lesson(struct app *a)
{
	const struct demo *next = session_course_next(a->session);
	const char *key = a->v.page ? "Next" : "SPACE";
	scoped(buf) text = {0};

	if (next)
		buf_printf(&text, "%s starts lesson %zu of %zu: %s.", key,
			   session_course_position(a->session) + 1, course_length(), next->title);
	else
		buf_printf(&text, "The course is over. %s opens the list of all lessons.", key);
	app_notice(a, buf_str(&text));
	a->has_named_lesson = true;
}

bool app_continue_course(struct app *a)
{
	if (!session_is_at_lesson_end(a->session) || player_is_held(a->p) ||
	    player_forecast(a->p).what)
		return false;
	if (a->has_named_lesson)
		app_run_binding(a, "demos next");
	else
		name_next_lesson(a);
	return true;
}

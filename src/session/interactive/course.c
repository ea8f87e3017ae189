#include "session/interactive/course.h"

#include <stdio.h>

#include "session/interactive/exercises.h"
#include "session/interactive/session_state.h"
#include "session/player/exercises.h"
#include "session/player/live.h"

static const struct course_unit {
	const char *name;
	const char *const *lessons; /* ends with NULL */
} units[] = {
#define UNIT(name, ...) {name, (const char *const[]){__VA_ARGS__, NULL}},
#include "session/interactive/course.def"
};

enum { UNITS = sizeof units / sizeof *units };

struct course_lesson {
	int unit;	/* from 1; 0: there is no such lesson */
	const char *id; /* "2", "i1" or "e4" */
};

/* Positions count from 1. */
static struct course_lesson lesson_at(size_t position)
{
	for (int unit = 0; position && unit < UNITS; unit++)
		for (const char *const *id = units[unit].lessons; *id; id++)
			if (--position == 0)
				return (struct course_lesson){unit + 1, *id};
	return (struct course_lesson){0};
}

/* 0: it is not in the course. */
static size_t position_of(const struct demo *d)
{
	scoped(buf) id = {0};
	size_t position = 1;

	demos_put_argument(&id, d);
	while (lesson_at(position).unit && strcmp(lesson_at(position).id, buf_str(&id)) != 0)
		position++;
	return lesson_at(position).unit && !d->own ? position : 0;
}

const char *course_unit_name(int unit)
{
	return units[unit - 1].name;
}

size_t course_length(void)
{
	size_t n = 0;

	while (lesson_at(n + 1).unit)
		n++;
	return n;
}

/* --- progress */

static void put_setting_name(struct buf *out, struct course_lesson lesson)
{
	buf_printf(out, "played-%s", lesson.id);
}

static bool was_played(const struct session *s, struct course_lesson lesson)
{
	scoped(buf) name = {0};

	put_setting_name(&name, lesson);
	return session_setting(s, name.p) != NULL;
}

/* A work file has the title of its demo, but the steps of its typed commands have bare questions. */
static bool has_played_whole_demo(struct session *s)
{
	size_t demo = session_current_demo(s);

	return demo != SIZE_MAX && player_is_lesson(s->player) && *player_end_text(s->player) &&
	       player_steps(s->player) >= s->demos.v.v[demo].steps &&
	       !player_has_bare_question(s->player);
}

/* Piped input that only runs a demo leaves no mark.  If the settings cannot be written, the mark lasts
 * for this session. */
void session_keep_progress(struct session *s)
{
	struct course_lesson lesson = lesson_at(s->course.position);
	scoped(buf) name = {0}, ignored = {0};

	if (!lesson.unit || !(s->screen || s->course.is_followed) || player_exercise(s->player) ||
	    player_left_script(s->player) || !has_played_whole_demo(s) || was_played(s, lesson))
		return;
	put_setting_name(&name, lesson);
	session_set_setting(s, name.p, "yes", &ignored);
	s->menu.v.n = 0;
}

/* --- the menu's entries */

static struct demo entry_for(const struct session *s, struct demo d, struct course_lesson lesson)
{
	d.unit = lesson.unit;
	if (d.exercise)
		snprintf(d.title, sizeof d.title, "%s", d.exercise->title);
	else
		d.is_solved = was_played(s, lesson);
	return d;
}

/* Appends to a menu of demos and exercises a copy of each that is in the course, with its unit. */
static void add_course(const struct session *s, struct demo_list *menu)
{
	size_t n = menu->v.n;

	for (size_t position = 1; lesson_at(position).unit; position++) {
		size_t i = 0;

		while (i < n && position_of(&menu->v.v[i]) != position)
			i++;
		if (i == n)
			continue;
		struct demo entry = entry_for(s, menu->v.v[i], lesson_at(position));
		vec_push(&menu->v, entry);
	}
}

size_t session_demos(struct session *s, const struct demo **list)
{
	if (!s->looked_for_demos)
		demos_find(&s->demos);
	s->looked_for_demos = true;
	*list = s->demos.v.v;
	return s->demos.v.n;
}

size_t session_menu(struct session *s, const struct demo **list)
{
	const struct exercise *e;

	if (!s->menu.v.n) {
		for (size_t i = 0, n = session_demos(s, list); i < n; i++)
			vec_push(&s->menu.v, (*list)[i]);
		for (size_t i = 0; (e = session_exercise(s, i)); i++)
			vec_push(&s->menu.v, ((struct demo){.exercise = e,
							    .own = !e->number,
							    .is_solved = exercise_is_solved(e)}));
		add_course(s, &s->menu);
	}
	*list = s->menu.v.v;
	return s->menu.v.n;
}

size_t session_current_demo(struct session *s)
{
	const struct demo *list;
	size_t n = s->loads ? session_demos(s, &list) : 0;

	for (size_t i = 0; i < n; i++)
		if (strcmp(list[i].name, s->loaded.title) == 0 &&
		    (!s->loaded.number || list[i].number == s->loaded.number))
			return i;
	return SIZE_MAX;
}

static const struct demo *followed_entry(struct session *s, size_t position)
{
	const struct demo *menu;

	for (size_t i = 0, n = s->course.is_followed ? session_menu(s, &menu) : 0; i < n; i++)
		if (menu[i].unit && position_of(&menu[i]) == position)
			return &menu[i];
	return NULL;
}

const struct demo *session_course_lesson(struct session *s)
{
	return followed_entry(s, s->course.position);
}

size_t session_course_position(const struct session *s)
{
	return s->course.is_followed ? s->course.position : 0;
}

bool session_is_at_lesson_end(const struct session *s)
{
	const struct player *p = s->player;

	if (!session_course_position(s) || !player_is_at_end(p))
		return false;
	if (player_steps(p))
		return strcmp(player_branch_name(p), player_branch_at(p, 0)) == 0;
	return player_has_solved(p) && !player_left_script(p);
}

const char *session_course_unit(const struct session *s)
{
	int unit = lesson_at(session_course_position(s)).unit;

	return unit ? course_unit_name(unit) : NULL;
}

const struct exercise *session_demo_exercise(struct session *s)
{
	const struct exercise *e;

	if (session_course_unit(s) || !s->loaded.number)
		return NULL;
	for (size_t i = 0; (e = session_exercise(s, i)); i++)
		if (e->demo == s->loaded.number && !exercise_is_solved(e))
			return e;
	return NULL;
}

const struct demo *session_course_next(struct session *s)
{
	return followed_entry(s, s->course.position + 1);
}

const struct demo *session_course_resume(struct session *s)
{
	const struct demo *menu, *first = NULL;

	for (size_t i = 0, n = session_menu(s, &menu); i < n; i++) {
		if (menu[i].unit && !menu[i].is_solved)
			return &menu[i];
		if (menu[i].unit && !first)
			first = &menu[i];
	}
	return first;
}

/* --- following it */

void session_follow_course(struct session *s, bool on)
{
	s->course.is_followed = on && s->course.position;
}

static size_t position_of_loaded(struct session *s)
{
	const struct exercise *e = player_first_exercise(s->player);

	if (e)
		return position_of(&(struct demo){.exercise = e, .own = !e->number});
	if (!s->loaded.number && !s->loaded.incident)
		return 0;
	size_t demo = session_current_demo(s);
	return demo == SIZE_MAX ? 0 : position_of(&s->demos.v.v[demo]);
}

void session_locate_in_course(struct session *s)
{
	s->course.position = position_of_loaded(s);
}

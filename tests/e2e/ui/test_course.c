/* The course on the screen: its order, D, and the progress that a later session finds. */
#include "pty.h"

#include <stdio.h>
#include <stdlib.h>

#include "../../suite/assert_text.h"
#include "session/interactive/builtin.h"
#include "session/script/scope.h"

static const char *const lessons[] = {
#define UNIT(name, ...) __VA_ARGS__,
#include "session/interactive/course.def"
};

enum { LESSONS = sizeof lessons / sizeof *lessons };

/* Counts from 1. */
static int position_of(const char *lesson)
{
	for (int i = 0; i < LESSONS; i++)
		if (strcmp(lessons[i], lesson) == 0)
			return i + 1;
	fail_msg("course.def has no lesson %s", lesson);
	return 0;
}

/* Returns a text such as "Lesson 6 of 9", which the next call overwrites. */
static const char *count_text(const char *before, int n, const char *after)
{
	static char text[80];

	snprintf(text, sizeof text, "%s%d of %d%s", before, n, LESSONS, after);
	return text;
}

static void the_course_mixes_demos_and_exercises(void **)
{
	struct seen *s = start(80, 24, (const char *const[]){NULL});

	sync_screen(s);
	press(s, "d");
	assert_shows(s, "►Course◄");
	assert_shows(s, count_text("", 0, " done"));
	press(s, "\rGend\r");
	assert_shows(s, "SPACE next lesson");
	press(s, "DGend\r\r");
	assert_shows(s, "D starts the next exercise: Count the revisions");
	press(s, "D");
	assert_shows(s, "Exercise 1");
	press(s, "\033");
	press(s, "D");
	assert_shows(s, "Demo 3 Compaction");
	press(s, "d");
	assert_shows(s, count_text("", 2, " done"));
	assert_shows(s, " 2√ Revisions");
	assert_shows(s, ">  3  Compaction");
	press(s, "2\rD"); /* a number does not leave the course */
	assert_shows(s, "Exercise 1");
	stop(s);
	s = start(80, 24, (const char *const[]){"demo", "course", NULL});
	sync_screen(s);
	assert_shows(s, "Exercise 1");
	press(s, "3\r3\r4\r1\r4\rd");
	assert_shows(s, count_text("", 3, " done"));
	stop(s);
}

static void another_lesson_does_not_end_the_course(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, " ");
	assert_shows(s, "Writes: Demo 1 ");
	press(s, ":demo 20\rdemo 5\r");
	assert_shows(s, count_text("Lesson ", position_of("5"), "  Demo 5 "));
	press(s, "demos next\r");
	assert_shows(s, "Exercise 3 ");
	stop(s);
}

static void without_the_course_demos_follow_by_number(void **)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "5", NULL});

	sync_screen(s);
	press(s, "D");
	assert_shows(s, "etcdscope  Demo 6 ");
	stop(s);
}

static void space_starts_the_course_during_the_opening_animation(void **)
{
	static const char *const motion[] = {"ETCDSCOPE_MOTION", "on", NULL};
	struct seen *s = start_as("xterm-256color", 80, 24, NULL, motion);

	wait_for(s, "is committed");
	press(s, " ");
	assert_shows(s, "Writes: Demo 1 ");
	stop(s);
}

static void a_final_whatif_table_names_the_key_for_the_next_lesson(void **)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "7", NULL});

	sync_screen(s);
	press(s, "Gend\r");
	assert_shows(s, "WHAT IF");
	assert_shows(s, "D next lesson");
	press(s, "D");
	assert_shows(s, "Demo 8 ");
	stop(s);
}

static void a_whatif_table_keeps_the_header_of_its_lesson(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, " :demo 8\rgoto 11\r");
	assert_shows(s, "Demo 8 Leader crash   step 11 of 12");
	assert_shows(s, count_text("Lesson ", position_of("8"), ""));
	assert_shows(s, "a fault hits `put /registry/pods/default/web-1 v3` and lasts 6 s");
	assert_shows(s, "whether the write took effect");
	assert_lacks(screen_text(s), "etcd 3.4");
	stop(s);
}

static void a_solved_prediction_ticks_every_answer(void **)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "e1", NULL});

	sync_screen(s);
	press(s, "3\r3\r4\r1\r4\r");
	assert_shows(s, "√ A put of an unchanged value");
	assert_shows(s, "√ The version of a recreated key");
	assert_shows(s, "5 of 5 answers are right.");
	stop(s);
}

static void space_does_not_promise_to_replay_an_undone_answer(void **)
{
	struct seen *s = start(100, 30, (const char *const[]){"demo", "e1", NULL});

	sync_screen(s);
	press(s, "3\r4\r\033OD"); /* the left arrow */
	assert_shows(s, "question 2 of");
	assert_lacks(screen_text(s), "SPACE replays");
	assert_lacks(screen_text(s), "SPACE next");
	press(s, "leave\r ");
	assert_shows(s, "> submit ");
	stop(s);
}

static void the_first_help_page_says_how_to_look_up_a_term(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, "?");
	assert_shows(s, "`help TERM`");
	stop(s);
}

static void scrolling_stops_when_the_end_of_a_text_is_visible(void **)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "1", NULL});

	sync_screen(s);
	press(s, ":help quorum\r");
	assert_shows(s, "A quorum is");
	press(s, " jj");
	assert_shows(s, "A quorum is");
	press(s, "\033");
	press(s, ":show limits\r");
	assert_shows(s, "more: PgDn");
	press(s, "\033OF"); /* End */
	assert_lacks(screen_text(s), "more: PgDn");
	press(s, "k");
	assert_shows(s, "more: PgDn");
	stop(s);
}

static struct seen *start_in_course(const char *keys)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "course", NULL});

	sync_screen(s);
	press(s, keys);
	return s;
}

/* Types the reference solution, without the command that opens the exercise. */
static void solve(struct seen *s, long number)
{
	const struct builtin *solution = builtin_solutions;
	struct buf line = {0};
	struct scope script;

	while (strtol(solution->name, NULL, 10) != number)
		solution++;
	assert_true(scope_parse(&script, solution->name,
				(struct bytes){solution->text, solution->length}, &line));
	for (size_t i = 0, commands = 0; i < script.items.n; i++) {
		const struct scope_item *item = &script.items.v[i];

		if (item->kind != ITEM_COMMAND || !commands++)
			continue;
		buf_clear(&line);
		buf_printf(&line, ":%.*s\r", (int)item->text.n, item->text.p);
		press(s, buf_str(&line));
	}
	if (shows(s, "ESC leave")) /* a program is judged only now */
		press(s, "submit\r");
	scope_free(&script);
	buf_free(&line);
}

static void press_space_until(struct seen *s, const char *text)
{
	for (int i = 0; i < 20 && !shows(s, text); i++)
		press(s, " ");
	assert_shows(s, text);
}

static void slow_space_leads_through_the_whole_course(void **)
{
	struct seen *s = start_in_course(":demo 1\rleave\r");

	for (int n = 1; n <= LESSONS; n++) {
		assert_shows(s, count_text("Lesson ", n, ""));
		if (lessons[n - 1][0] == 'e')
			solve(s, strtol(lessons[n - 1] + 1, NULL, 10));
		press_space_until(s, n < LESSONS ? count_text("SPACE starts lesson ", n + 1, ": ")
						 : "The course is over.");
		press(s, " ");
	}
	assert_shows(s, count_text("", LESSONS, " done; the course is over"));
	stop(s);
}

static void space_names_the_next_lesson_before_it_starts_it(void **)
{
	struct seen *s = start_in_course(":demo 3\rgoto end\rleave\r ");

	assert_shows(s, count_text("SPACE starts lesson ", position_of("e2"), ""));
	press(s, "?q "); /* another key came between */
	assert_shows(s, count_text("SPACE starts lesson ", position_of("e2"), ""));
	press(s, " ");
	assert_shows(s, count_text("Lesson ", position_of("e2"), ""));
	assert_shows(s, "Exercise 2");
	press(s, "demo 7\rgoto end\rleave\r \033OB "); /* an arrow of the closing table */
	assert_shows(s, count_text("SPACE starts lesson ", position_of("7") + 1, ""));
	assert_shows(s, "ENTER open this run");
	stop(s);
}

static void space_goes_on_only_at_the_end_of_a_lesson_of_the_course(void **)
{
	struct seen *s = start_in_course(":demo 2\rgoto end\rput a 1\r   ");

	assert_shows(s, "You left the demo");
	press(s, "demo e14\r   ");
	assert_shows(s, "Exercise 14");
	press(s, "demo 7\rgoto end\rwhatif --open=1,1\r:goto end\r   ");
	assert_shows(s, "This is the end of branch b");
	stop(s);
	s = start(80, 24, (const char *const[]){"demo", "2", NULL});
	sync_screen(s);
	press(s, "Gend\r   ");
	assert_shows(s, "Demo 2 ");
	stop(s);
}

static void the_title_names_the_version_once_the_student_types(void **)
{
	static const char *const keys[] = {":demo 4\r", ":demo i1\r", ":demo e25\r", ":demo e4\r"};
	struct seen *s = start_in_course("");

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		press(s, keys[i]);
		assert_lacks(screen_text(s), "etcd 3.6  ");
		press(s, "get /n\r");
		assert_shows(s, "etcd 3.6  ");
	}
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(space_starts_the_course_during_the_opening_animation),
	    cmocka_unit_test(another_lesson_does_not_end_the_course),
	    cmocka_unit_test(the_course_mixes_demos_and_exercises),
	    cmocka_unit_test(without_the_course_demos_follow_by_number),
	    cmocka_unit_test(a_final_whatif_table_names_the_key_for_the_next_lesson),
	    cmocka_unit_test(a_whatif_table_keeps_the_header_of_its_lesson),
	    cmocka_unit_test(a_solved_prediction_ticks_every_answer),
	    cmocka_unit_test(space_does_not_promise_to_replay_an_undone_answer),
	    cmocka_unit_test(the_first_help_page_says_how_to_look_up_a_term),
	    cmocka_unit_test(scrolling_stops_when_the_end_of_a_text_is_visible),
	    cmocka_unit_test(slow_space_leads_through_the_whole_course),
	    cmocka_unit_test(space_names_the_next_lesson_before_it_starts_it),
	    cmocka_unit_test(space_goes_on_only_at_the_end_of_a_lesson_of_the_course),
	    cmocka_unit_test(the_title_names_the_version_once_the_student_types),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

/* The ways back into the course: --restore, a work file, and the advice at quitting. */
#include "pty.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "session/interactive/course.h"

#define ADVICE "`etcdscope demo course`"

static const char *const course[] = {"demo", "course", NULL};

static int clean_up(void **)
{
	return chdir(state_dir) || system("rm -rf ./*");
}

static struct seen *start_with_keys(const char *const *args, const char *keys)
{
	struct seen *s = start(100, 30, args);

	sync_screen(s);
	press(s, keys);
	return s;
}

/* Positions count from 1. */
static void assert_at_lesson(struct seen *s, size_t position)
{
	char text[64];

	snprintf(text, sizeof text, "Lesson %zu of %zu", position, course_length());
	assert_shows(s, text);
}

static void quit(struct seen *s)
{
	type(s, ":quit\r");
	assert_int_equal(ended(s), 0);
}

/* ---- --restore ---- */

/* Types a command and kills the session.  The restored one must be in that lesson, and go on to the next. */
static void assert_restores_into_course(struct seen *s, size_t position)
{
	assert_at_lesson(s, position);
	press(s, ":get /a\r");
	stop(s);
	s = start_with_keys((const char *const[]){"--restore", NULL}, "");
	assert_at_lesson(s, position);
	assert_lacks(screen_text(s), "journal's copy");
	assert_lacks(screen_text(s), "is missing");
	if (position < course_length()) {
		press(s, ":demos next\r");
		assert_at_lesson(s, position + 1);
	}
	stop(s);
	assert_int_equal(clean_up(NULL), 0);
}

static void check_every_start(size_t position)
{
	static const struct {
		const char *const *args;
		const char *keys;
	} starts[] = {{NULL, " "}, {NULL, "d\r"}, {course, ""}, {NULL, ":demo course\r"}};

	for (size_t i = 0; i < sizeof starts / sizeof *starts; i++) {
		struct seen *s = start_with_keys(starts[i].args, starts[i].keys);

		for (size_t n = 1; n < position; n++)
			press(s, ":demos next\r");
		assert_restores_into_course(s, position);
	}
}

static void restore_continues_the_course(void **)
{
	check_every_start(1);
	assert_restores_into_course(start_with_keys(NULL, ":dem  'course' \r"), 1);
}

static void slow_restore_continues_the_course_in_every_lesson(void **)
{
	for (size_t position = 2; position <= course_length(); position++)
		check_every_start(position);
}

static void restore_finds_the_lesson_although_the_course_has_advanced(void **)
{
	struct seen *s = start_with_keys(course, "Gend\rDGend\r");

	quit(s);
	stop(s);
	assert_restores_into_course(start_with_keys(course, ""), 3);
	assert_restores_into_course(start_with_keys(course, "Gend\rDGend\r"), 2);
}

static void restore_does_not_enter_the_course(void **)
{
	struct seen *s = start_with_keys((const char *const[]){"demo", "2", NULL}, ":get /a\r");

	stop(s);
	s = start_with_keys((const char *const[]){"--restore", NULL}, "D");
	assert_shows(s, "etcdscope  Demo 3 ");
	stop(s);
}

/* ---- work files ---- */

static void assert_work_file_leaves_demo_1_unplayed(const char *keys)
{
	struct seen *s = start_with_keys(course, keys);

	quit(s);
	stop(s);
	s = start_with_keys((const char *const[]){"etcdscope/work-1.scope", NULL}, "Gend\r ");
	assert_shows(s, "This is the end");
	quit(s);
	stop(s);
	s = start_with_keys(course, "");
	assert_at_lesson(s, 1);
	stop(s);
	assert_int_equal(clean_up(NULL), 0);
}

static void a_work_file_does_not_mark_its_demo_as_played(void **)
{
	struct buf many = {0};

	assert_work_file_leaves_demo_1_unplayed("  :put a 1\rlesson\r");
	buf_putc(&many, ':');
	for (int i = 0; i < 20; i++) /* each command is a step */
		buf_puts(&many, "put a 1\r");
	assert_work_file_leaves_demo_1_unplayed(many.p);
	buf_puts(&many, "#? And now?\rget a\r");
	assert_work_file_leaves_demo_1_unplayed(many.p);
	buf_free(&many);
}

static bool advises_course(const char *const *args)
{
	struct seen *s = start_with_keys(args, ":put a 1\r");

	quit(s);
	assert_non_null(strstr(buf_str(&s->raw), "Your 1 command is kept"));
	bool advises = strstr(buf_str(&s->raw), ADVICE) != NULL;
	stop(s);
	return advises;
}

static void the_advice_at_quitting_names_the_course_only_in_the_course(void **)
{
	assert_true(advises_course(course));
	assert_false(advises_course((const char *const[]){"demo", "1", NULL}));
	assert_false(advises_course(NULL));
}

/* ---- names ---- */

static void a_directory_does_not_hide_a_lesson(void **)
{
	static const struct {
		const char *directory, *args[4], *keys, *title;
	} cases[] = {
	    {"course", {NULL}, " ", "Lesson 1 of"},
	    {"course", {"demo", "course"}, "", "Lesson 1 of"},
	    {"course", {NULL}, ":demo course\r", "Lesson 1 of"},
	    {"e2", {"demo", "e2"}, "", "Exercise 2 "},
	    {"txn", {"demo", "txn"}, "", "Demo 5 "},
	    {"leader", {"demo", "leader", "crash"}, "", "Demo 8 "},
	    {"list", {NULL}, ":demo list\r", "Write path"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		assert_int_equal(mkdir(cases[i].directory, 0700), 0);
		struct seen *s = start_with_keys(cases[i].args, cases[i].keys);

		assert_shows(s, cases[i].title);
		stop(s);
		assert_int_equal(clean_up(NULL), 0);
	}
	assert_int_equal(mkdir("course", 0700), 0);
	assert_restores_into_course(start_with_keys(NULL, " "), 1);
}

static void a_file_does_not_replace_the_next_exercise_of_the_course(void **)
{
	struct seen *s = start_with_keys(course, "Gend\rDGend\r");

	quit(s);
	stop(s);
	create_file("e1", "put a 1\n");
	s = start_with_keys(course, "");
	assert_at_lesson(s, 3);
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup(restore_continues_the_course, clean_up),
	    cmocka_unit_test_setup(slow_restore_continues_the_course_in_every_lesson, clean_up),
	    cmocka_unit_test_setup(restore_finds_the_lesson_although_the_course_has_advanced,
				   clean_up),
	    cmocka_unit_test_setup(restore_does_not_enter_the_course, clean_up),
	    cmocka_unit_test_setup(a_work_file_does_not_mark_its_demo_as_played, clean_up),
	    cmocka_unit_test_setup(the_advice_at_quitting_names_the_course_only_in_the_course,
				   clean_up),
	    cmocka_unit_test_setup(a_directory_does_not_hide_a_lesson, clean_up),
	    cmocka_unit_test_setup(a_file_does_not_replace_the_next_exercise_of_the_course,
				   clean_up),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

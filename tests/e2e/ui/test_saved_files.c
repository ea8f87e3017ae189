/* The screen names the files that it saves, and opens those that it has kept. */
#include "pty.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define END "\033OF"
#define KEPT_FILE "etcdscope/work-1.scope"

static int enter_state_dir(void **state)
{
	return make_state_dir(state) || chdir(state_dir);
}

static struct seen *start_with(const char *first, const char *second)
{
	struct seen *s = start(80, 24, (const char *const[]){first, second, NULL});

	sync_screen(s);
	return s;
}

static void keep_work_after(const char *exercise)
{
	struct seen *s = start_with("demo", exercise);

	remove(KEPT_FILE);
	press(s, ":new\rput /mine 1\r");
	type(s, "quit\r");
	assert_int_equal(ended(s), 0);
	assert_non_null(strstr(buf_str(&s->raw), KEPT_FILE "` opens them again"));
	stop(s);
}

/* The start screen shows a warning only after the first key. */
static void assert_shows_work(struct seen *s)
{
	assert_shows(s, "> put /mine 1");
	assert_lacks(screen_text(s), "not allowed");
	press(s, END);
	assert_shows(s, "> put /mine 1");
	assert_lacks(screen_text(s), "not allowed");
}

static void work_after_an_exercise_opens_as_it_was_left(void **)
{
	static const char *const one_of_each_kind[] = {"e1", "e4", "e10", "e14"};

	for (size_t i = 0; i < sizeof one_of_each_kind / sizeof *one_of_each_kind; i++) {
		keep_work_after(one_of_each_kind[i]);
		struct seen *s = start_with(KEPT_FILE, NULL);

		assert_shows_work(s);
		stop(s);
		s = start_with("demo", KEPT_FILE);
		assert_shows_work(s);
		stop(s);
	}
}

static void the_exercise_may_be_named_by_its_number(void **)
{
	static const char *const scripts[] = {"exercise 14\n", "exercise e14\n"};

	for (size_t i = 0; i < sizeof scripts / sizeof *scripts; i++) {
		create_file("numbered.scope", scripts[i]);
		keep_work_after("numbered.scope");
		struct seen *s = start_with(KEPT_FILE, NULL);

		assert_shows_work(s);
		stop(s);
	}
}

static void reopened_work_is_restored(void **)
{
	keep_work_after("e14");
	struct seen *s = start_with(KEPT_FILE, NULL);

	press(s, ":get /mine\r");
	kill(s->pid, SIGKILL);
	ended(s);
	stop(s);
	s = start_with("--restore", NULL);
	assert_shows(s, "> get /mine");
	assert_shows(s, "/mine  1");
	assert_lacks(screen_text(s), "not allowed");
	stop(s);
}

static struct seen *start_with_branches(int branches)
{
	struct seen *s = start_with(NULL, NULL);

	press(s, ":put a 1\rput b 1\r");
	for (int i = 1; i < branches; i++)
		press(s, "back\rput b 2\r");
	return s;
}

static void the_notice_names_the_files_of_20_branches(void **)
{
	enum { BRANCHES = 20 };
	struct seen *s = start_with_branches(BRANCHES);
	struct buf text = {0};

	buf_printf(&text, "save %s/talk.scope --all\r", state_dir);
	press(s, text.p);
	buf_clear(&text);
	buf_printf(&text, "! saved 2 commands to %s/talk.scope;", state_dir);
	assert_in_range(shown_row(s, text.p), s->rows / 2, shown_row(s, "talk-main.scope"));
	for (int i = 1; i < BRANCHES - 1; i++) {
		buf_clear(&text);
		buf_printf(&text, "talk-%c.scope", 'a' + i);
		assert_shows(s, text.p);
		assert_int_equal(access(text.p, R_OK), 0);
	}
	stop(s);
	buf_free(&text);
}

#define LONG_STEM "a-lesson-about-stale-reads-in-the-third-week"

static void the_notice_counts_the_files_that_would_fill_the_screen(void **)
{
	enum { BRANCHES = 25 };
	struct seen *s = start_with_branches(BRANCHES);
	int named = 0;

	press(s, "save " LONG_STEM ".scope --all\r");
	assert_true(shown_row(s, "! saved 2 commands to " LONG_STEM ".scope;") >= s->rows / 2);
	assert_shows(s, "S1>");
	for (const char *p = screen_text(s); (p = strstr(p, LONG_STEM "-")); p++)
		named++;
	assert_int_equal(1 + named + (int)shown_number(s, ".scope and "), BRANCHES);
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(work_after_an_exercise_opens_as_it_was_left),
	    cmocka_unit_test(the_exercise_may_be_named_by_its_number),
	    cmocka_unit_test(reopened_work_is_restored),
	    cmocka_unit_test(the_notice_names_the_files_of_20_branches),
	    cmocka_unit_test(the_notice_counts_the_files_that_would_fill_the_screen),
	};

	return cmocka_run_group_tests(tests, enter_state_dir, remove_state_dir);
}

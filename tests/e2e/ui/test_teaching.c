/* Going from demo to demo, and typing inside one. */
#include "pty.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static struct seen *start_demo(const char *which)
{
	struct seen *s = start(80, 24, (const char *[]){"demo", which, NULL});

	sync_screen(s);
	return s;
}

static void quit(struct seen *s)
{
	press(s, "\033");
	type(s, ":quit\r");
	assert_int_equal(ended(s), 0);
	stop(s);
}

static void the_end_offers_the_next_demo(void **)
{
	struct seen *s = start_demo("2");

	press(s, "Gend\r ");
	assert_shows(s, "D starts the next demo: Compaction");
	press(s, "D");
	assert_shows(s, "Demo 3 Compaction");
	press(s, "d");
	assert_shows(s, ">  3  Compaction");
	quit(s);
}

static void expect_title(const char *first_line, const char *title)
{
	char path[] = "/tmp/lesson-XXXXXX";
	int fd = mkstemp(path);

	assert_true(dprintf(fd, "%s\n#? Which revision?\nput a 1\n", first_line) > 0);
	close(fd);
	struct seen *s = start_demo(path);
	unlink(path);
	assert_shows(s, title);
	quit(s);
}

static void a_lesson_takes_its_title_from_its_first_line(void **)
{
	expect_title("# Week 3: revisions", "etcdscope  Week 3: revisions");
	expect_title("# We write a key.", "etcdscope  lesson-");
}

static void the_menu_opens_on_the_current_incident(void **)
{
	struct seen *s = start_demo("i3");

	press(s, "d\r");
	assert_shows(s, "Incident 3");
	quit(s);
}

/* At step 2 the entry is only in S1's memory, so the write must be lost. */
static void typed_commands_run_to_their_end_and_are_restored(void **)
{
	struct seen *s = start_demo("1");

	press(s, "  :kill S9\r");
	assert_shows(s, "step 2 of 10");
	press(s, "kill S1\rwait 3\r");
	assert_shows(s, "clock 3 s");
	assert_shows(s, "(b)");
	assert_shows(s, "revision 1");
	kill(s->pid, SIGTERM);
	ended(s);
	stop(s);

	s = start(80, 24, (const char *[]){"--restore", NULL});
	sync_screen(s);
	assert_shows(s, "clock 3 s");
	press(s, "r ");
	assert_shows(s, "fsync◄");
	quit(s);
}

static void a_foreground_keep_alive_names_the_background(void **)
{
	struct seen *s = start_demo("2");

	press(s, ":lease grant 5\rlease keep-alive 1\r");
	assert_shows(s, "`lease keep-alive ID &`");
	quit(s);
}

/* Plays so many steps of a script without questions, steps back once, and types a command. */
static void expect_way_back(int played, const char *way_back)
{
	char path[256], step[32];

	snprintf(path, sizeof path, "%s/lecture.scope", state_dir);
	create_file(path, "put k1 1\nput k2 2\nput k3 3\nput k4 4\n");
	struct seen *s = start_demo(path);

	for (int i = 0; i < played; i++)
		press(s, " ");
	press(s, "\033OD:get k1\r");
	assert_shows(s, "You left the demo; `lesson` returns to it.");
	press(s, "goto 0\r");
	assert_shows(s, "step 0 of 4");
	assert_shows(s, "You left the demo; `lesson` returns to it.");
	press(s, ":goto end\r");
	press(s, way_back);
	assert_false(shows(s, "You left"));
	assert_false(shows(s, "(b)"));
	press(s, " ");
	snprintf(step, sizeof step, "step %d of 4", played);
	assert_shows(s, step);
	press(s, "Gend\r");
	assert_shows(s, "put k4 4");
	quit(s);
}

static void a_recording_continues_after_a_step_back_and_a_command(void **)
{
	for (int played = 1; played <= 4; played++)
		expect_way_back(played, "lesson\r");
	expect_way_back(3, "\033OR"); /* F3 */
	expect_way_back(3, "put a 1\rput b 1\rundo\rput c 1\rlesson\r");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_end_offers_the_next_demo),
	    cmocka_unit_test(a_lesson_takes_its_title_from_its_first_line),
	    cmocka_unit_test(the_menu_opens_on_the_current_incident),
	    cmocka_unit_test(typed_commands_run_to_their_end_and_are_restored),
	    cmocka_unit_test(a_recording_continues_after_a_step_back_and_a_command),
	    cmocka_unit_test(a_foreground_keep_alive_names_the_background),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

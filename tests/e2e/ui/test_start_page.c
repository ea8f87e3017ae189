/* Which input leaves the start page. */
#include "pty.h"

#define START_PAGE "start or resume the course"

static struct seen *start_and_press(const char *keys)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, keys);
	return s;
}

static void input_that_does_nothing_keeps_the_page(void **)
{
	static const char *const inputs[] = {"\033OA",	 "\033OB", "\033OD", "\033OF",
					     ":hello\r", ":put\r", ":undo\r"};

	for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++) {
		struct seen *s = start_and_press(inputs[i]);

		assert_shows(s, START_PAGE);
		press(s, " ");
		assert_shows(s, "Demo 1");
		stop(s);
	}
}

static void a_command_leaves_the_page(void **)
{
	static const char *const lines[] = {":new\r", ":get a\r", ":stepping on\r",
					    ":kill S1; next\r", ":kill 1; put a 1; play 16\r"};

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		struct seen *s = start_and_press(lines[i]);

		assert_shows(s, "etcdscope  free play");
		stop(s);
	}
}

static void play_after_a_command_does_not_start_the_course(void **)
{
	struct seen *s = start_and_press(":kill S1; play\r");

	assert_shows(s, "etcdscope  free play");
	wait_until(s, shown_number(s, "clock ") > 0);
	stop(s);
	s = start_and_press(":demo 8; play\r");
	assert_shows(s, "Demo 8");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(input_that_does_nothing_keeps_the_page),
	    cmocka_unit_test(a_command_leaves_the_page),
	    cmocka_unit_test(play_after_a_command_does_not_start_the_course),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

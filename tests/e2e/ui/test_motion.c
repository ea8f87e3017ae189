/* SPACE with motion: another way to the same pictures, and nobody waits for it. */
#include "pty.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

static const char *const demo8[] = {"demo", "8", NULL};
static const char *const on[] = {"ETCDSCOPE_MOTION", "on", NULL};
static const char *const off[] = {"ETCDSCOPE_MOTION", "off", NULL};

static void it_ends_where_the_step_ends(void **)
{
	struct seen *moves = start_as("xterm-256color", 120, 40, demo8, on);
	struct seen *stands = start_as("xterm-256color", 120, 40, demo8, off);

	sync_screen(moves);
	sync_screen(stands);
	for (int step = 1; step <= 10; step++) {
		press(stands, " ");
		press(moves, " ");
		press(moves, "\f"); /* a redraw ends it */
		assert_string_equal(screen_text(moves), screen_text(stands));
	}
	stop(moves);
	stop(stands);
}

/* Each key is obeyed at once, from where the step would have led. */
static void any_key_ends_it(void **)
{
	struct seen *moves = start_as("xterm-256color", 80, 24, demo8, on);

	sync_screen(moves);
	press(moves, "    \033[D");
	assert_shows(moves, "step 3 of 12");
	press(moves, " d");
	assert_shows(moves, "Leader crash");
	press(moves, "\033");
	assert_shows(moves, "step 4 of 12");
	stop(moves);
}

static void a_typed_command_moves_and_ends_by_itself(void **)
{
	struct seen *s = start_as("xterm-256color", 80, 24, NULL, on);

	sync_screen(s);
	type(s, ":put /a 1\r");
	wait_for(s, "skips ahead");
	wait_until(s, shows(s, "   OK") && !shows(s, "skips ahead"));
	press(s, "get /a\r\f");
	assert_shows(s, "header.revision 2");
	stop(s);
}

static void a_rejected_line_replaces_the_previous_reply(void **)
{
	struct seen *s = start_as("xterm-256color", 80, 24, NULL, on);

	sync_screen(s);
	press(s, ":put /a 1\rkill S9\r");
	assert_shows(s, "> kill S9");
	assert_shows(s, "(not run)");
	assert_false(shows(s, "asks S1"));
	press(s, "get /a\r\f");
	assert_false(shows(s, "(not run)"));
	assert_shows(s, "asks S1");
	stop(s);
}

static void the_start_page_rests_on_a_write(void **)
{
	static const char *const shown[] = {"─ put ─", "─ w1 PUT ─", "5 of 5 s", "\n\n   SPACE",
					    "version for free play"};
	static const char *const absent[] = {"S1>", "← back", " more", "DOWN"};

	for (int moves = 0; moves <= 1; moves++) {
		struct seen *s = start_as("xterm-256color", 80, 24, NULL, moves ? on : off);

		sync_screen(s);
		press(s, "\f");
		for (size_t i = 0; i < sizeof shown / sizeof *shown; i++)
			assert_shows(s, shown[i]);
		for (size_t i = 0; i < sizeof absent / sizeof *absent; i++)
			assert_false(shows(s, absent[i]));
		press(s, ":put");
		assert_shows(s, "S1> put");
		press(s, "\003\033");
		stop(s);
	}
}

static void a_notice_covers_no_choice_of_the_start_page(void **)
{
	struct seen *s = start_as("xterm-256color", 80, 24, NULL, off);

	sync_screen(s);
	press(s, "v");
	assert_shows(s, " ! ");
	assert_shows(s, "help, quit");
	press(s, ":put a 1\rput a 2\r");
	kill(s->pid, SIGKILL);
	ended(s);
	stop(s);
	s = start_as("xterm-256color", 80, 24, NULL, off);
	sync_screen(s);
	assert_shows(s, "A session was interrupted"); /* it takes two rows */
	assert_shows(s, "help, quit");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(it_ends_where_the_step_ends),
	    cmocka_unit_test(a_typed_command_moves_and_ends_by_itself),
	    cmocka_unit_test(a_rejected_line_replaces_the_previous_reply),
	    cmocka_unit_test(any_key_ends_it),
	    cmocka_unit_test(the_start_page_rests_on_a_write),
	    cmocka_unit_test(a_notice_covers_no_choice_of_the_start_page),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

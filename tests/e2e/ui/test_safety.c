/* At a terminal: a script asks before it replaces a file, and Ctrl-C keeps the session. */
#include <stdlib.h>
#include <unistd.h>

#include "pty.h"

static void answer(struct seen *s, const char *keys, const char *expected)
{
	buf_clear(&s->raw);
	type(s, keys);
	wait_for(s, expected);
}

static int write_lesson(void **)
{
	return chdir(state_dir) || system("echo mine >notes.txt; printf 'put a 1\\nsave notes.txt "
					  "--force\\nput b 2\\n' >l.scope");
}

static bool notes_are_untouched(void)
{
	return system("grep -qx mine notes.txt") == 0;
}

static void the_screen_asks_before_a_script_replaces(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":source l.scope\r");
	assert_shows(s, "Replace notes.txt? (y/N)");
	press(s, "\r");
	assert_shows(s, "l.scope:2: skipped");
	assert_shows(s, "put b 2");
	assert_true(notes_are_untouched());
	press(s, "source l.scope\ry\r");
	assert_shows(s, "l.scope wrote notes.txt");
	assert_false(notes_are_untouched());
	stop(s);
}

static void the_prompt_asks_before_a_script_replaces(void **)
{
	struct seen *s = start(80, 24, (const char *[]){"repl", NULL});

	wait_for(s, "S1> ");
	answer(s, "source l.scope\r", "Replace notes.txt? (y/N)");
	answer(s, "\003", "S1> ");
	answer(s, "y\r", "unknown command");
	assert_true(notes_are_untouched());
	stop(s);
}

static void plain_shows_progress_and_survives_ctrl_c(void **)
{
	struct seen *s = start(80, 24, (const char *[]){"--plain", NULL});

	wait_for(s, "S1> ");
	answer(s, "put a precious\r", "S1> ");
	answer(s, "wait 1000000000\r", "hours left; Ctrl-C stops");
	answer(s, "\003", "Stopped.");
	answer(s, "get a\r", "precious");
	stop(s);
}

/* Stops the typed command once it shows progress, saves before.scope and kills the program. */
static void interrupt_and_save(const char *keys, const char *message)
{
	struct seen *s = start(80, 24, (const char *[]){"repl", NULL});

	wait_for(s, "S1> ");
	answer(s, keys, "still running: cluster time");
	answer(s, "\003", "S1> ");
	wait_for(s, message);
	answer(s, "save before.scope --force; history\r", "  wait");
	stop(s);
}

static void ctrl_c_drops_the_rest_of_the_line(void **)
{
	interrupt_and_save("wait 1000000000; put never 1\r", "interrupted: ");
	assert_int_equal(system("grep -q '^wait' before.scope && ! grep -q never before.scope"), 0);
}

static void an_interrupted_set_up_is_restored(void **)
{
	assert_int_equal(system("printf 'wait 1000000000\\n#? Why?\\n' >slow.scope"), 0);
	interrupt_and_save("demo slow.scope\r", "Stopped.");
	assert_int_equal(system("echo save after.scope | XDG_STATE_HOME=$PWD \"$ETCDSCOPE\" repl "
				"--restore 2>/dev/null "
				"&& cmp before.scope after.scope"),
			 0);
}

static void the_screen_shows_the_progress_of_a_set_up(void **)
{
	struct seen *s = start(80, 24, NULL);

	assert_int_equal(system("printf 'wait 1000000000\\n#? Why?\\n' >slow.scope"), 0);
	sync_screen(s);
	answer(s, ":demo slow.scope\r", "set-up:");
	press(s, "\003");
	assert_shows(s, "Why?");
	stop(s);
}

/* Each command has too few events to report progress by itself. */
static void a_script_of_short_commands_shows_progress(void **)
{
	assert_int_equal(system("yes 'wait 15' | head -n 1000000 >many.scope"), 0);
	struct seen *s = start(80, 24, (const char *[]){"run", "many.scope", NULL});
	wait_for(s, "still running: cluster time");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup(the_screen_asks_before_a_script_replaces, write_lesson),
	    cmocka_unit_test_setup(the_prompt_asks_before_a_script_replaces, write_lesson),
	    cmocka_unit_test(plain_shows_progress_and_survives_ctrl_c),
	    cmocka_unit_test(ctrl_c_drops_the_rest_of_the_line),
	    cmocka_unit_test(an_interrupted_set_up_is_restored),
	    cmocka_unit_test(the_screen_shows_the_progress_of_a_set_up),
	    cmocka_unit_test(a_script_of_short_commands_shows_progress),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

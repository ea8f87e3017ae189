/* What the screen tells the author of a typed lesson, and texts that must not outlive their moment. */
#include "pty.h"

#include <unistd.h>

#include "base/die.h"

#define ESC "\x1b"
#define LEFT "\x1bOD"
#define DOWN "\x1bOB"
#define END "\x1bOF"

static struct seen *start_with(const char *const *args)
{
	assert_int_equal(chdir(state_dir), 0);
	struct seen *s = start(100, 30, args);

	sync_screen(s);
	return s;
}

static struct seen *start_free_play(void)
{
	struct seen *s = start_with((const char *const[]){nullptr});

	press(s, ":");
	return s;
}

static bool file_has(const char *path, const char *text)
{
	scoped(buf) file = {0};

	assert_int_equal(buf_read_file(&file, path), 0);
	return bytes_find(buf_bytes(&file), bytes_of(text));
}

static void a_typed_text_is_confirmed(void **)
{
	struct seen *s = start_free_play();

	press(s, "# Title\r");
	assert_shows(s, "Added: # Title");
	press(s, "#? One?\r");
	assert_shows(s, "Added: #? One?");
	press(s, "#= Yes.\r");
	assert_shows(s, "Added: #= Yes.");
	stop(s);
}

static void only_a_look_that_is_not_saved_gets_a_notice(void **)
{
	struct seen *s = start_free_play();

	press(s, "record r.scope\r");
	press(s, "leader\r");
	assert_false(shows(s, "--keep"));
	press(s, ":#? One?\r");
	press(s, "leader\r");
	assert_false(shows(s, "--keep"));
	assert_true(file_has("r.scope", "leader\n| S1"));
	press(s, "put a 1\r");
	assert_shows(s, "`leader` is no longer saved");
	assert_false(file_has("r.scope", "leader"));
	press(s, "show store\r");
	assert_shows(s, "Not saved: add --keep");
	stop(s);
}

static void time_that_a_key_lets_pass_displaces_a_look(void **)
{
	struct seen *s = start_free_play();

	press(s, "lease grant 5\r");
	press(s, "#? One?\r");
	press(s, "leader\r");
	press(s, ESC);
	press(s, " ");
	wait_until_shown(s, "`leader` is no longer saved");
	stop(s);
}

static void a_move_closes_a_text(void **)
{
	struct seen *s = start_with((const char *const[]){"demo", "8", nullptr});

	press(s, ":goto 3\r");
	press(s, "kill S2\r");
	press(s, "why S2\r");
	assert_shows(s, "ESC closes");
	press(s, ":");
	press(s, LEFT);
	assert_false(shows(s, "ESC closes"));
	stop(s);
}

static void the_menu_stops_at_the_end_of_a_tab(void **)
{
	struct seen *s = start_with((const char *const[]){nullptr});

	press(s, "d");
	press(s, END DOWN DOWN);
	assert_shows(s, "or a demo's number");
	stop(s);
}

static void a_prediction_that_begins_with_a_digit_is_an_answer(void **)
{
	struct seen *s = start_with((const char *const[]){"demo", "e1", nullptr});

	press(s, "3 revisions\r");
	assert_shows(s, "a prediction is one word");
	press(s, "three?!\r");
	assert_shows(s, "expected a number, or `help`");
	assert_false(shows(s, "`hint`"));
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_typed_text_is_confirmed),
	    cmocka_unit_test(only_a_look_that_is_not_saved_gets_a_notice),
	    cmocka_unit_test(time_that_a_key_lets_pass_displaces_a_look),
	    cmocka_unit_test(a_move_closes_a_text),
	    cmocka_unit_test(the_menu_stops_at_the_end_of_a_tab),
	    cmocka_unit_test(a_prediction_that_begins_with_a_digit_is_an_answer),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

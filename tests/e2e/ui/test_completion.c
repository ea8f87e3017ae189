/* TAB completes commands, flags and keys at a terminal, in `repl` and at both prompts of `open`. */
#include "pty.h"

/* Its only key that begins with "key1" is key10: see plain.txt. */
#define SNAPSHOT "tests/fixtures/plain.db"

static void the_repl_completes(void **)
{
	struct seen *s = start(80, 24, (const char *[]){"repl", NULL});

	wait_for(s, "S1> ");
	type(s, "put /colour green\r");
	wait_for(s, "OK");
	buf_clear(&s->raw);
	type(s, "ge\t/col\t--print-v\t\r");
	wait_for(s, "green");
	assert_shows(s, "S1> get /colour --print-value-only");
	type(s, "why lea\t\r");
	wait_for(s, "It has led since");
	stop(s);
}

static void the_plain_prompt_of_open_completes(void **)
{
	struct seen *s = start(80, 24, (const char *[]){"open", "--plain", SNAPSHOT, NULL});

	wait_for(s, "open> ");
	type(s, "ge\tkey1\t--print-v\t\r");
	wait_for(s, "value-100");
	assert_shows(s, "open> get key10 --print-value-only");
	stop(s);
}

static void the_screen_of_open_completes(void **)
{
	struct seen *s = start(80, 24, (const char *[]){"open", SNAPSHOT, NULL});

	wait_until_shown(s, "KEYS 12"); /* TAB offers keys only after the file has been read */
	press(s, ":ge\tkey1\t--print-v\t");
	assert_shows(s, "get key10 --print-value-only");
	press(s, "\025scro\tpaged\t"); /* Ctrl-U, and a command that only the screen has */
	assert_shows(s, "scroll pagedown");
	stop(s);
}

/* The snapshot has a key that begins with "unicode/". */
static void no_key_completes_an_argument_of_a_screen_command(void **)
{
	static const char *const cases[][2] = {
	    {"get u\t", "get unicode/"},
	    {"scroll u\t", "scroll up"},
	    {"details u\t", "details undelete"},
	    {"forward e\t", "forward end"},
	    {"backward c\t", "backward change"},
	    {"tab n\t", "tab next"},
	    {"keys u\t!", "keys u!"},
	};
	struct seen *s = start(80, 24, (const char *[]){"open", SNAPSHOT, NULL});

	wait_until_shown(s, "KEYS 12");
	press(s, ":");
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		press(s, cases[i][0]);
		assert_shows(s, cases[i][1]);
		press(s, "\025");
	}
	stop(s);
}

static void candidates_replace_the_request_for_an_answer(void **)
{
	struct seen *s = start(80, 24, (const char *[]){"demo", "e1", NULL});

	wait_until_shown(s, "type your answer");
	press(s, "\t");
	assert_shows(s, " put  get  del  txn  compaction ");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_repl_completes),
	    cmocka_unit_test(candidates_replace_the_request_for_an_answer),
	    cmocka_unit_test(the_plain_prompt_of_open_completes),
	    cmocka_unit_test(the_screen_of_open_completes),
	    cmocka_unit_test(no_key_completes_an_argument_of_a_screen_command),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

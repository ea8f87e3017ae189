/* What the screen says after an action with several messages, and what an export leaves out. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "pty.h"

#define PASTE(text) "\033[200~" text "\033[201~"
#define UNKNOWN_MEMBER "`kill 1`: Error: unknown member \"1\""

/* A new session in a new directory, which has old.scope, with its prompt open. */
static struct seen *enter(int columns, int rows)
{
	char home[256];

	snprintf(home, sizeof home, "%s/XXXXXX", state_dir);
	assert_non_null(mkdtemp(home));
	assert_int_equal(chdir(home), 0);
	create_file("old.scope", "put z 1\n");
	const char *env[] = {"XDG_STATE_HOME", home, "XDG_CONFIG_HOME", home, NULL};
	struct seen *s = start_as("xterm-256color", columns, rows, NULL, env);

	sync_screen(s);
	press(s, ":");
	return s;
}

/* The list ends with NULL. */
static void assert_in_order(struct seen *s, const char *const *texts)
{
	for (const char *at = screen_text(s); at && *texts; texts++)
		if (!(at = strstr(at, *texts)))
			fail_msg("not in its place: %s\n%s", *texts, screen_text(s));
}

#define ASSERT_ORDER(s, ...) assert_in_order(s, (const char *const[]){__VA_ARGS__, NULL})

static void errors_come_first_and_others_are_counted(void **)
{
	struct seen *s = enter(80, 24);

	press(s, PASTE("put a 1 2\nkill 1\nput d\ngte a\nput a 3 4\nput b 2\n"));
	ASSERT_ORDER(s, "> put b 2", UNKNOWN_MEMBER, "warning: put stores only",
		     "2 more errors and 1 more warning are not shown.");
	press(s, "put c 3\r");
	assert_false(shows(s, "kill 1"));
	stop(s);
}

static void an_error_of_an_earlier_step_is_shown(void **)
{
	static const char *const lines[] = {"get a --rev=9; put b 1\r",
					    PASTE("get a --rev=9\nput b 1\n"), "source f.scope\r",
					    PASTE("get a --rev=9\nptu b 1\n")};
	struct seen *s = enter(80, 24);

	create_file("f.scope", "get a --rev=9\nput b 1\n");
	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		press(s, lines[i]);
		assert_shows(s, "! `get a --rev=9`: Error: etcdserver: mvcc: required revision");
		press(s, "get b; compact 99 && put c 1\r"); /* CLIENT has the last step's error */
		assert_false(shows(s, "`: Error"));
	}
	press(s, "compact 99; kill 1; compact 98; put a 2\r");
	ASSERT_ORDER(s, UNKNOWN_MEMBER, "`compact 99`: Error", "1 more error is not shown.");
	stop(s);
}

static void a_view_after_the_last_step_is_shown(void **)
{
	static const char *const lines[] = {"put a 1; show counters\r", "source f.scope\r",
					    "help; put a 1; show counters; jobs\r"};

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		struct seen *s = enter(80, 24);

		create_file("f.scope", "put a 1\nshow counters\n");
		press(s, lines[i]);
		ASSERT_ORDER(s, "ESC closes", "committed 2 applied 2");
		assert_false(shows(s, "OK"));
		stop(s);
	}
}

static void a_line_that_replaces_a_step_shows_the_new_one(void **)
{
	struct seen *s = enter(80, 24);

	press(s, "put a 1\rundo; put b 2\r");
	assert_shows(s, "> put b 2");
	press(s, "undo; get a --rev=9\r");
	assert_shows(s, "> get a --rev=9");
	assert_false(shows(s, "not run"));
	stop(s);
}

static void a_condition_tests_the_command_before_it(void **)
{
	struct seen *s = enter(80, 24);

	press(s, "put a 1\rget a --rev=9\rback && put b 1\r");
	assert_shows(s, "> put b 1");
	press(s, "get a --rev=9\rsave new.scope || put c 1\r");
	assert_false(shows(s, "> put c 1"));
	stop(s);
}

static void commands_that_an_error_skips_are_mentioned(void **)
{
	struct seen *s = enter(80, 24);

	press(s, "put a 1; save old.scope; save new.scope\r");
	ASSERT_ORDER(s, "old.scope already exists", "The rest of the line was not run.");
	create_file("f.scope", "put a 2\nptu b 2\nsave new.scope\n");
	press(s, "source f.scope\r");
	ASSERT_ORDER(s, "f.scope:2: unknown command", "The rest of the file was not run.");
	assert_int_equal(access("new.scope", F_OK), -1);
	press(s, "kill 1; put a 3; save old.scope\r");
	assert_false(shows(s, "The rest of"));
	stop(s);
}

static void every_file_is_named(void **)
{
	struct seen *s = enter(80, 24);

	press(s, PASTE("put a 1\nkill 1\ndemo 1\nsave old.scope\nexport x.txt --size=1\nnext\n"));
	ASSERT_ORDER(s, UNKNOWN_MEMBER, "old.scope already exists", "`export x.txt --size=1`",
		     "Your 1 command is kept");
	stop(s);

	s = enter(80, 24);
	create_file("f.scope", "kill 1\nrecord a.scope\nput a 1\ndemo 1\nrecord b.scope\nput b 2\n"
			       "demo 2\nsave old.scope\n");
	press(s, "source f.scope\r");
	ASSERT_ORDER(s, UNKNOWN_MEMBER, "f.scope:8: old.scope already exists", "a-1.scope");
	assert_shows(s, "b-1.scope");
	stop(s);
}

static void every_copy_of_an_opened_script_is_named(void **)
{
	struct seen *s = enter(80, 24);

	create_file("one.scope", "# Mine\nput a 1\n");
	create_file("two.scope", "# Mine too\nput b 1\n");
	create_file("three.scope", "# And mine\nput c 1\n");
	press(s, PASTE("kill 1\ndemo one.scope\ndemo two.scope\ndemo three.scope\nnew\n"
		       "save one.scope; export two.scope\nrecord three.scope\nsave old.scope\n"
		       "put d 1\nwhy\n"));
	ASSERT_ORDER(s, UNKNOWN_MEMBER, "old.scope already exists", "one-1.scope", "two-1.scope",
		     "three-1.scope");
	stop(s);
}

static void a_long_report_opens_as_a_page(void **)
{
	struct seen *s = enter(80, 24);

	type(s, "\033[200~");
	for (int i = 0; i < 30; i++)
		type(s, i < 29 ? "save no/a.scope\n" : "save no/last.scope\n");
	press(s, "put a 1\n\033[201~");
	assert_shows(s, "`save no/a.scope`");
	press(s, "\033OF"); /* END */
	assert_shows(s, "`save no/last.scope`");
	stop(s);
}

static void a_later_command_does_not_cover_the_error(void **)
{
	static const char *const lines[] = {"kill 1; put a 1; why\r",
					    "kill 1; why\r",
					    "kill 1; whatif put a 1\r",
					    "kill 1; help\r",
					    "kill 1; demos\r",
					    "kill 1; theme dark\r",
					    "kill 1; put a 1; play 16\r",
					    PASTE("kill 1\nput a 1\nwhy\n"),
					    PASTE("kill 1\nput a 1") "\r",
					    PASTE("kill 1\n$ etcdctl put a 1\nOK\nstray text\n")};

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		struct seen *s = enter(80, 24);

		press(s, lines[i]);
		assert_shows(s, UNKNOWN_MEMBER);
		stop(s);
	}
}

static void errors_of_screen_commands_stay(void **)
{
	struct seen *s = enter(80, 24);

	press(s, "theme nosuch; put a 1\r");
	assert_shows(s, "nosuch");
	press(s, PASTE("entry x\nput a 2\n"));
	assert_shows(s, "Expected the index of an entry");
	stop(s);
}

static void the_report_lasts_through_a_question(void **)
{
	struct seen *s = enter(80, 24);

	create_file("f.scope", "kill 1\nsave old.scope --force\nput b 2\n");
	press(s, "source f.scope\r");
	assert_shows(s, "Replace old.scope?");
	press(s, "n\r");
	ASSERT_ORDER(s, "> put b 2", UNKNOWN_MEMBER, "f.scope:2: skipped");
	stop(s);
}

static void the_report_leaves_the_prompt_free(void **)
{
	struct seen *s = enter(200, 55);

	press(s, "kill 1; kill 2; put a 1\r");
	ASSERT_ORDER(s, UNKNOWN_MEMBER, "1 more error is not shown.", "\nS1>");
	stop(s);
}

static void the_report_quotes_no_password(void **)
{
	struct seen *s = enter(80, 24);

	press(s, PASTE("user add eve --interactive=false --endpoints=S9\nswordfish\nput a 1\n"));
	assert_shows(s, "`user add eve");
	assert_false(shows(s, "swordfish"));
	stop(s);
}

static void a_key_ends_the_report(void **)
{
	struct seen *s = enter(80, 24);

	press(s, "kill 1; whatif put a 1\r");
	assert_shows(s, UNKNOWN_MEMBER);
	press(s, "\033OB"); /* DOWN */
	assert_false(shows(s, UNKNOWN_MEMBER));
	press(s, "\033[<0;5;12M\033[<0;30;13m"); /* a drag, which gives a notice */
	assert_shows(s, "Hold SHIFT");
	assert_false(shows(s, UNKNOWN_MEMBER));
	stop(s);
}

static void the_report_is_printed_after_quit(void **)
{
	struct seen *s = enter(80, 24);

	type(s, "kill 1; quit\r");
	assert_int_equal(ended(s), 0);
	assert_shows(s, UNKNOWN_MEMBER);
	stop(s);
}

/* --- exports */

/* Appends the file that the keys export. */
static void export_after(const char *keys, const char *path, struct buf *text)
{
	struct seen *s = enter(80, 24);

	press(s, keys);
	assert_int_equal(buf_read_file(text, path), 0);
	stop(s);
}

static void assert_same_export(const char *keys, const char *other_keys, const char *path)
{
	struct buf expected = {0}, text = {0};

	export_after(keys, path, &expected);
	export_after(other_keys, path, &text);
	assert_string_equal(buf_str(&text), buf_str(&expected));
	buf_free(&expected);
	buf_free(&text);
}

static void an_export_omits_a_rejected_line(void **)
{
	assert_same_export("put a 1\rexport x.svg\r", "put a 1\rkill 1\rexport x.svg\r", "x.svg");
	assert_same_export("put a 1\rexport x.cast\r", "put a 1\rgte a\rexport x.cast\r", "x.cast");
}

static void the_first_command_ends_the_start_screen(void **)
{
	assert_same_export("put a 1\rexport x.txt\r", "put a 1; export x.txt\r", "x.txt");
	assert_same_export("demo e14\rexport x.txt\r", "demo e14; export x.txt\r", "x.txt");
}

static void only_the_last_frame_has_what_was_said(void **)
{
	struct buf plain = {0}, said = {0};

	export_after("demo 1\rgoto 2\rexport x.cast\r", "x.cast", &plain);
	export_after("demo 1\rgoto 2\rsay Thanks\rask Ready\rexport x.cast\r", "x.cast", &said);
	const char *frame = strstr(buf_str(&said), "Thanks");

	assert_non_null(frame);
	while (frame[-1] != '\n')
		frame--;
	assert_memory_equal(said.p, plain.p, (size_t)(frame - said.p));
	assert_contains(frame, "Ready");
	assert_lacks(strchr(frame, '\n'), "\\u001b[K"); /* no row is drawn after it */
	buf_free(&plain);
	buf_free(&said);
}

static void a_cast_ends_with_a_visible_cursor_on_its_last_row(void **)
{
	struct buf cast = {0};

	export_after("put a 1\rexport x.cast --size=100x30\r", "x.cast", &cast);
	assert_string_equal(strrchr(buf_str(&cast), ','), ", \"\\u001b[30H\\u001b[?25h\"]\n");
	buf_free(&cast);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(errors_come_first_and_others_are_counted),
	    cmocka_unit_test(an_error_of_an_earlier_step_is_shown),
	    cmocka_unit_test(a_view_after_the_last_step_is_shown),
	    cmocka_unit_test(a_line_that_replaces_a_step_shows_the_new_one),
	    cmocka_unit_test(a_condition_tests_the_command_before_it),
	    cmocka_unit_test(commands_that_an_error_skips_are_mentioned),
	    cmocka_unit_test(every_file_is_named),
	    cmocka_unit_test(every_copy_of_an_opened_script_is_named),
	    cmocka_unit_test(a_long_report_opens_as_a_page),
	    cmocka_unit_test(a_later_command_does_not_cover_the_error),
	    cmocka_unit_test(errors_of_screen_commands_stay),
	    cmocka_unit_test(the_report_lasts_through_a_question),
	    cmocka_unit_test(the_report_leaves_the_prompt_free),
	    cmocka_unit_test(the_report_quotes_no_password),
	    cmocka_unit_test(a_key_ends_the_report),
	    cmocka_unit_test(the_report_is_printed_after_quit),
	    cmocka_unit_test(an_export_omits_a_rejected_line),
	    cmocka_unit_test(the_first_command_ends_the_start_screen),
	    cmocka_unit_test(only_the_last_frame_has_what_was_said),
	    cmocka_unit_test(a_cast_ends_with_a_visible_cursor_on_its_last_row),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

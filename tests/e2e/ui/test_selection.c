/* The selection, its menu and the running clock, on a pseudo-terminal. */
#include "pty.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LEFT "\033OD"
#define DOWN "\033OB"
#define PAGE_DOWN "\033[6~"

static struct seen *start_with(int columns, int rows, const char *lines)
{
	struct seen *s = start(columns, rows, NULL);

	sync_screen(s);
	press(s, ":");
	press(s, lines);
	return s;
}

static const char session[] = "put /cfg/color red\rwatch /cfg/ --prefix\rlease grant 30\r"
			      "put /svc/db x --lease=1\rwatch /svc/ --prefix\rput /cfg/color blue\r"
			      "put /svc/db y --lease=1\rwait 35\r";

static void every_pane_answers(void **)
{
	struct seen *s = start_with(100, 30, session);

	press(s, "\033");
	press(s, "\t");
	assert_shows(s, "selected: key /svc/db");
	press(s, LEFT LEFT);
	assert_shows(s, "selected: entry 6");
	assert_shows(s, "> put /svc/db y --lease=1");
	assert_shows(s, "by entry 6 ► (5,0)");
	assert_shows(s, "w2 got the event");
	assert_shows(s, "clock 35 s");
	click_on(s, "lease 1  ");
	assert_shows(s, "selected: lease 1");
	assert_shows(s, "[3 grant] [4 put  ]…[6 put  ] [7 revoke]");
	assert_shows(s, "It expired at 30 s");
	press(s, DOWN);
	assert_shows(s, "selected: key /cfg/color");
	assert_shows(s, "[2 put  ]…[5 put  ]");
	assert_shows(s, "w1 got the event");
	press(s, "\r");
	assert_shows(s, "details");
	click_on(s, "goto 6");
	assert_shows(s, "clock 0 s");
	assert_shows(s, "> put /cfg/color blue");
	assert_false(shows(s, "selected:"));
	stop(s);
}

static void a_watch_with_a_password_has_the_strip_of_a_watch(void **)
{
	struct seen *s = start_with(100, 30,
				    "user add root:x\rrole add root\ruser grant-role root root\r"
				    "auth enable\rwatch a --user=root:x\r");

	assert_shows(s, "WATCH w1  from 2√");
	assert_shows(s, "w1 watches from revision 2 ─");
	stop(s);
}

static void faults_mark_their_members_and_watchers(void **)
{
	struct seen *s = start_with(80, 24,
				    "watch a\rwatch b\rlease grant 9\rput a 1\rput b 1\rput c 1\r"
				    "partition S1\r");

	assert_lacks(screen_text(s), ">S1");
	press(s, "\033");
	press(s, "\t");
	assert_shows(s, ">S1 log");
	assert_shows(s, "▒");
	press(s, "\r\r"); /* the first item changes nothing */
	assert_shows(s, "election timer");
	press(s, "\033");
	press(s, "\033");
	press(s, ":wait 6\r");
	assert_shows(s, "w1 a");
	assert_shows(s, "w2 b");
	press(s, "select member S2\r");
	press(s, ":menu 1x\r");
	assert_shows(s, "The menu has no such line");
	stop(s);
}

static void the_tree_counts_the_keys_without_a_line(void **)
{
	struct seen *s = start_with(80, 24, "");
	char line[32];

	for (int i = 10; i < 40; i++) {
		snprintf(line, sizeof line, "put k%d v\r", i);
		press(s, line);
	}
	press(s, "\033");
	press(s, "4z");
	assert_shows(s, "> k39");
	assert_shows(s, "more keys: 23 above, 0 below");
	stop(s);
}

static void escape_returns_to_the_usual_keys(void **)
{
	struct seen *s = start_with(80, 24, "put a 1\rput a 2\r");
	struct buf before = {0};

	press(s, "\033");
	buf_puts(&before, screen_text(s));
	click_on(s, "[2 a=1");
	assert_shows(s, "replaced at revision 3");
	press(s, "\033");
	assert_string_equal(screen_text(s), buf_str(&before));
	press(s, LEFT);
	assert_false(shows(s, "[3 a=2"));
	buf_free(&before);
	stop(s);
}

/* Two clicks at one place open the menu, even if the first has moved the thing. */
static void choose(struct seen *s, const char *thing, const char *command)
{
	char keys[CLICK_KEYS];

	keys_of_click(keys, s, 0, thing, 0);
	press(s, keys);
	press(s, keys);
	click_on(s, command);
}

static void the_mouse_alone_injects_faults(void **)
{
	struct seen *s = start_with(80, 24, "watch a\rlease grant 5\rput a 1 --lease=1\r");

	choose(s, "w1 a", "drop w1");
	assert_shows(s, "> drop w1");
	assert_shows(s, "CUT");
	choose(s, "lease 1  ", "wait 6");
	assert_shows(s, "EXPIRED at 5 s");
	choose(s, "S1 LEADER", "kill S1");
	assert_shows(s, "S1 DOWN");
	choose(s, "S1 DOWN", "wait leader");
	assert_shows(s, "LEADER");
	choose(s, "S1 DOWN", "restart S1");
	assert_shows(s, "> restart S1");
	stop(s);
}

static void the_menu_quotes_keys(void **)
{
	static const char *const keys[] = {"'a b'", "-- -x", "'$HOME;\"`'", "\"\\x00\\xff\\n\"",
					   "größe"};
	char line[64];

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		snprintf(line, sizeof line, "put %s 1\r", keys[i]);
		struct seen *s = start_with(100, 30, line);

		choose(s, " {2}", "write a value");
		press(s, "second\r");
		choose(s, " {2 3}", "delete it");
		assert_shows(s, "{2 3 4t}");
		stop(s);
	}
}

static void typed_selections_are_exact_and_get_the_keys(void **)
{
	struct seen *s =
	    start_with(100, 30, "put a 1\rput \"a\\x00b\" 2\rselect key \"a\\x00b\"\r");

	assert_shows(s, "select takes no NUL byte");
	assert_false(shows(s, "selected:"));
	press(s, "select key a\r");
	press(s, ":menu\r");
	press(s, DOWN DOWN DOWN "\r");
	assert_shows(s, "> get a");
	stop(s);
}

static void an_entry_keeps_its_command_among_many_requests(void **)
{
	struct seen *s = start_with(100, 30, "net S2 --delay=300ms\rkill S3\rput late 1 &\r");

	for (int i = 0; i < 70; i++)
		press(s, "get z --consistency=s\r");
	press(s, "select entry 2\r");
	assert_shows(s, "> put late 1 &");
	press(s, ":wait 2\r");
	press(s, "select entry 2\r");
	assert_shows(s, "commit√");
	assert_shows(s, "> put late 1 &");
	stop(s);
}

static void one_click_finds_the_writer_among_30_keys(void **)
{
	struct seen *s = start_with(100, 30, "watch /k --prefix\r");
	char line[32];

	for (int i = 0; i < 39; i++) {
		snprintf(line, sizeof line, "put /k%02d v%d\r", i % 30, i);
		press(s, line);
	}
	press(s, "\033");
	press(s, "4z" PAGE_DOWN);
	click_on(s, "/k17");
	press(s, "z");
	assert_shows(s, "> put /k17 v17");
	assert_shows(s, "w1 got the event");
	press(s, "/k23\r");
	assert_shows(s, "> put /k23 v23");
	stop(s);
}

static void an_exercise_offers_only_what_it_allows(void **)
{
	struct seen *s = start(100, 30, (const char *const[]){"demo", "e22", NULL});

	sync_screen(s);
	press(s, ":member list\r");
	assert_shows(s, "127.0.0.1:42380"); /* the task stays */
	click_on(s, "/config {2}");
	press(s, "\r");
	assert_shows(s, "details");
	assert_false(shows(s, "del /config"));
	stop(s);
}

static void a_quiz_hides_the_selection(void **)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "2", NULL});

	sync_screen(s);
	press(s, " Q ");
	assert_shows(s, "revision ?");
	click_on(s, "[2 put");
	assert_shows(s, "revision ?");
	assert_false(shows(s, "selected:"));
	stop(s);
}

static void wait_for_a_virtual_second(struct seen *s)
{
	double before = shown_number(s, "clock ");

	wait_until(s, shown_number(s, "clock ") >= before + 1);
}

static int count_waits(const char *path)
{
	struct buf script = {0};
	int waits = 0;

	assert_int_equal(buf_read_file(&script, path), 0);
	for (const char *at = buf_str(&script); (at = strstr(at, "\nwait ")); at++)
		waits++;
	buf_free(&script);
	return waits;
}

static void the_clock_runs_and_is_recorded(void **)
{
	struct seen *s = start_with(100, 30, "watch a\rlease grant 8\rput a 1 --lease=1\r");
	char path[256], line[512];

	press(s, "\033");
	press(s, "+++a");
	click_on(s, "w1 a");
	wait_until_shown(s, "EXPIRED at 8 s");
	assert_shows(s, "selected: watcher w1");
	press(s, ":put b 2\r");
	assert_shows(s, "playing");
	assert_shows(s, "SPACE pause");
	wait_for_a_virtual_second(s);
	press(s, " ");
	snprintf(path, sizeof path, "%s/clock.scope", state_dir);
	snprintf(line, sizeof line, "save %s\r", path);
	press(s, line);
	stop(s);
	assert_int_equal(count_waits(path), 2);
	s = start(80, 24, (const char *const[]){"run", "--verify=all", path, NULL});
	assert_int_equal(ended(s), 0);
	stop(s);
}

static void the_running_clock_shows_background_output(void **)
{
	static const char *const cases[][2] = {
	    {"kube on\rkubectl get pods -w &\rkubectl run web --image=web:1\r", "1/1 "},
	    {"kill S2 S3\rput a 2 &\r", "Error: context deadline exceeded"},
	    {"lease grant 2\rput m/1 x --lease=1\rlock m &\r", "lock m &: m/2"},
	    {"lease grant 2\rput k v --lease=1\rwatch k &\r", "w1: DELETE k (mod 3)"},
	    {"set watch-output etcdctl\rlease grant 2\rput k v --lease=1\rwatch k -w json &\r",
	     "{\"Header\":"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct seen *s = start_with(120, 50, cases[i][0]);

		press(s, "zoom client\r");
		assert_false(shows(s, cases[i][1]));
		press(s, "play 16\r");
		wait_until_shown(s, cases[i][1]);
		assert_shows(s, "playing");
		stop(s);
	}
}

/* Only the first 40 KB or so of the events are read, so their number is unknown. */
static void the_running_clock_does_not_count_unread_events(void **)
{
	struct seen *s = start_with(80, 24, "lease grant 5\r");
	char line[64];

	for (int i = 0; i < 50; i++) {
		snprintf(line, sizeof line, "put k%d v --lease=1\r", i);
		press(s, line);
	}
	for (int i = 0; i < 50; i++)
		press(s, "watch k --prefix &\r");
	press(s, "zoom client\rplay 16\r");
	wait_until_shown(s, ": DELETE k");
	wait_until_shown(s, "… more");
	stop(s);
}

static void the_running_clock_keeps_a_long_remark(void **)
{
	struct seen *s = start_with(200, 55, "put a 1\rplay 16\r");
	char line[400];

	snprintf(line, sizeof line, "say %0300d Finis.\r", 0);
	press(s, line);
	wait_for_a_virtual_second(s);
	assert_shows(s, "Finis.");
	stop(s);
}

static void a_number_and_z_zoom_the_whole_pane(void **)
{
	struct seen *s =
	    start_with(80, 24, "watch a\rwatch b\rput a one\rput a two\rput b 3\rcompact 3\r");
	struct buf whole = {0};

	press(s, "\033");
	for (const char *pane = "234"; *pane; pane++) {
		press(s, (char[]){'z', *pane, 0});
		buf_clear(&whole);
		buf_puts(&whole, screen_text(s));
		press(s, (char[]){'0', *pane, 'z', 0});
		assert_string_equal(screen_text(s), buf_str(&whole));
		press(s, "0");
	}
	press(s, "4z");
	assert_shows(s, "removed × (2,0)");
	press(s, "04" DOWN "z");
	assert_shows(s, "selected: key b");
	buf_free(&whole);
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(every_pane_answers),
	    cmocka_unit_test(a_watch_with_a_password_has_the_strip_of_a_watch),
	    cmocka_unit_test(faults_mark_their_members_and_watchers),
	    cmocka_unit_test(the_tree_counts_the_keys_without_a_line),
	    cmocka_unit_test(escape_returns_to_the_usual_keys),
	    cmocka_unit_test(the_mouse_alone_injects_faults),
	    cmocka_unit_test(the_menu_quotes_keys),
	    cmocka_unit_test(typed_selections_are_exact_and_get_the_keys),
	    cmocka_unit_test(an_entry_keeps_its_command_among_many_requests),
	    cmocka_unit_test(one_click_finds_the_writer_among_30_keys),
	    cmocka_unit_test(an_exercise_offers_only_what_it_allows),
	    cmocka_unit_test(a_quiz_hides_the_selection),
	    cmocka_unit_test(the_clock_runs_and_is_recorded),
	    cmocka_unit_test(the_running_clock_shows_background_output),
	    cmocka_unit_test(the_running_clock_does_not_count_unread_events),
	    cmocka_unit_test(the_running_clock_keeps_a_long_remark),
	    cmocka_unit_test(a_number_and_z_zoom_the_whole_pane),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

/* A student who starts wrongly, takes the way back that the screen names, and follows the hints. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "pty.h"
#include "session/interactive/exercise_files.h"

#define LEFT "\033OD"
#define SWAP "txn then 'put /primary db2' 'put /standby db1'\r"
#define UNSAFE_COUNTER "get /n\rput /n $((VALUE+1))\rsubmit\r"
#define FRESH_START "If they fail here, `rewind` starts again."
#define OUTSIDE "You are outside your program; `edit` returns to it."

/* Each session has directories of its own, so that no unfinished program comes back. */
static struct seen *open_exercise(const char *name)
{
	char home[256];

	snprintf(home, sizeof home, "%s/XXXXXX", state_dir);
	assert_non_null(mkdtemp(home));
	const char *env[] = {"XDG_STATE_HOME", home, "XDG_DATA_HOME", home, NULL};
	struct seen *s =
	    start_as("xterm-256color", 80, 24, (const char *[]){"demo", name, NULL}, env);

	sync_screen(s);
	return s;
}

/* --- one sitting for each exercise of the course */

struct action {
	const char *keys;
	/* If set, the command is that quotation of that hint, both from 1.  `keys` replaces its "...". */
	unsigned hint, quotation;
	const char *then_shows;
};

/* clang-format off */
#define KEYS(text) {.keys = (text)}
#define EXPECT(text, shown) {.keys = (text), .then_shows = (shown)}
#define QUOTED(h, q, filling) {.keys = (filling), .hint = (h), .quotation = (q)}
/* clang-format on */

static const struct sitting {
	const char *exercise;
	struct action actions[12];
} sittings[] = {
    {"e2",
     {EXPECT("compact 4\r==", FRESH_START), KEYS("rewind\rget /password --rev=2\rcompact 4\r")}},
    {"e3", {EXPECT("put /primary db2\r", "← goes back"), KEYS(LEFT SWAP)}},
    {"e25",
     {EXPECT("as A get /n\ras A put /n 6\r==", FRESH_START),
      KEYS("rewind\ras A get /n\ras B get /n\ras A put /n 6\ras B put /n 6\r")}},
    {"e4",
     {KEYS("put /n 6\r"), QUOTED(1, 1, ""), EXPECT("", "`edit N` changes a line"),
      QUOTED(2, 1, "put /n $((VALUE+1))"), EXPECT("submit\r", "`edit N` changes a line"),
      QUOTED(3, 1, ""), KEYS("submit\r")}},
    {"e6",
     {EXPECT("watch /jobs/ --prefix --rev=4\r=", FRESH_START),
      KEYS("rewind\rwatch /jobs/ --prefix --rev=5\r")}},
    {"e8",
     {KEYS("watch /jobs/\r"), QUOTED(1, 1, ""), EXPECT("", "`edit N` changes a line"),
      QUOTED(2, 1, ""), KEYS("submit\r")}},
    {"e26",
     {EXPECT("lease grant 500\rput /services/web up\r==", FRESH_START), KEYS("rewind\r"),
      QUOTED(1, 1, ""), KEYS("put /services/web up --lease=1\rwait 6\r")}},
    {"e10",
     {EXPECT("lease grant 10\rput /services/web 10.0.0.2 --lease=2\r==", FRESH_START),
      KEYS("rewind\rput /services/web 10.0.0.2 --lease=1\r")}},
    {"e14",
     {EXPECT("put /color blue\r", "none can return red. Go back."), KEYS(LEFT), QUOTED(2, 1, ""),
      KEYS("put /color blue\rget /color --endpoints=S3 --consistency=s\r")}},
    {"e17",
     {EXPECT("kill S2\rput /x new\r==", FRESH_START),
      KEYS("rewind\rpartition S1\rput /x new\rheal\r ")}},
    {"e18",
     {EXPECT("partition S1\rput /x new\r", "Go back."), EXPECT(LEFT "==", FRESH_START),
      KEYS("rewind\rkill S2 S3\rput /x new\rrestart S2\r ")}},
    {"e20",
     {EXPECT("get /n\rtxn if 'mod(\"/n\") = \"$MOD\"' then 'put /n $((VALUE+1))'\r"
	     "retry if $TXN = FAILURE\rsubmit\r",
	     "`edit N` changes a line"),
      KEYS("edit 2 txn if 'mod(\"/n\") = \"$MOD\"' 'create(\"/done\") = \"0\"' "
	   "then 'put /n $((VALUE+1))' 'put /done yes'\rsubmit\r"),
      EXPECT("====", "Read /done"), KEYS("edit 3 get /done\rretry if $VALUE != yes\rsubmit\r")}},
};

static struct bytes quotation_of(const char *hint, unsigned number)
{
	for (unsigned quotes = 2 * number - 1; quotes > 0; quotes--) {
		hint += strcspn(hint, "`");
		assert_int_equal(*hint++, '`');
	}
	return (struct bytes){hint, strcspn(hint, "`")};
}

static void follow_hint(struct seen *s, const struct exercise *e, const struct action *a)
{
	struct buf line = {0};

	assert_true(a->hint <= e->hints.n);
	buf_printf(&line, "Hint %u of", a->hint);
	for (size_t i = 0; i <= e->hints.n && !shows(s, line.p); i++)
		press(s, "=");
	assert_shows(s, line.p);

	struct bytes command = quotation_of(e->hints.v[a->hint - 1], a->quotation);
	const char *gap = bytes_find(command, BYTES("...")), *end = command.p + command.n;

	buf_clear(&line);
	buf_add(&line, command.p, (size_t)((gap ? gap : end) - command.p));
	if (gap)
		buf_printf(&line, "%s%.*s", a->keys, (int)(end - gap - 3), gap + 3);
	buf_putc(&line, '\r');
	press(s, line.p);
	buf_free(&line);
}

static void solve(const struct sitting *sitting, const struct exercise *e)
{
	struct seen *s = open_exercise(sitting->exercise);

	for (const struct action *a = sitting->actions; a->keys; a++) {
		assert_false(shows(s, "GOALS solved"));
		if (a->hint)
			follow_hint(s, e, a);
		else
			press(s, a->keys);
		if (a->then_shows)
			assert_shows(s, a->then_shows);
	}
	assert_shows(s, "GOALS solved");
	stop(s);
}

static void slow_the_hints_solve_the_course_after_a_wrong_start(void **)
{
	static const char *const course[] = {
#define UNIT(name, ...) __VA_ARGS__,
#include "session/interactive/course.def"
	};
	struct catalog all = {.fill = exercises_add_builtin};
	size_t solved = 0, count = sizeof sittings / sizeof *sittings;

	for (size_t i = 0; i < sizeof course / sizeof *course; i++) {
		const struct exercise *e = catalog_named(&all, bytes_of(course[i]));

		if (course[i][0] != 'e' || !e->hints.n)
			continue;
		assert_true(solved < count);
		assert_string_equal(sittings[solved].exercise, course[i]);
		solve(&sittings[solved++], e);
	}
	assert_int_equal(solved, count);
	catalog_free(&all);
}

/* The first action of these sittings is their wrong start. */
static void slow_the_hints_solve_a_program_after_other_wrong_starts(void **)
{
	static const char *const starts[][2] = {
	    {"e4", ""},
	    {"e4", "get /other\rput /other 1\rget /n\r"},
	    {"e4", "put /n 6\rsubmit\r"},
	    {"e4", UNSAFE_COUNTER "get /n\redit\r"},
	    {"e4", "get /n\rput /n 6\r" LEFT},
	    {"e8", ""},
	    {"e8", "put /jobs/x 1\r"},
	    {"e8", "watch /jobs/ --prefix\rget /jobs/ --prefix\rsubmit\r"},
	    {"e8", "get /jobs/\rsubmit\rwatch /jobs/\redit\r"},
	};
	struct catalog all = {.fill = exercises_add_builtin};

	for (size_t i = 0; i < sizeof starts / sizeof *starts; i++) {
		const struct sitting *usual = sittings;

		while (strcmp(usual->exercise, starts[i][0]) != 0)
			usual++;
		struct sitting sitting = *usual;

		sitting.actions[0].keys = starts[i][1];
		solve(&sitting, catalog_named(&all, bytes_of(sitting.exercise)));
	}
	catalog_free(&all);
}

/* --- single faults */

static void expect(const char *exercise, const char *keys, const char *shown)
{
	struct seen *s = open_exercise(exercise);

	press(s, keys);
	assert_shows(s, shown);
	stop(s);
}

static void a_command_after_the_last_goal_arrives_whole(void **)
{
	expect("e3", SWAP "get /primary\r", "> get /primary");
	expect("e3", SWAP "get /primary\r", "GOALS solved");
	expect("e3", SWAP "kill S3\r", "> kill S3");
	expect("e3", SWAP "history /primary\r", "etcdscope  history /primary");
	expect("e3", SWAP "trace", "S1> trace");
	expect("e3", SWAP "theme", "S1> theme");
	expect("e3", SWAP LEFT, "GOALS 0 of 1");
	expect("e3", SWAP "h", "GOALS 0 of 1");
}

static void edit_returns_from_outside_the_program(void **)
{
	expect("e4", UNSAFE_COUNTER "retry if $TXN = FAILURE\r", OUTSIDE);
	expect("e4", UNSAFE_COUNTER "get /n\r", OUTSIDE);
	expect("e4", UNSAFE_COUNTER "get /n\redit\r", "2 lines, par 3");
	expect("e4", UNSAFE_COUNTER "kill S3\rremove 2\r", "1 line, par 3");
	expect("e4", UNSAFE_COUNTER "get /n\rsubmit\redit 2 get /other\r", "2  get /other");
}

static void only_a_lost_attempt_is_told_to_go_back(void **)
{
	expect("e14", "kill S3\rput /color blue\rrestart S3\rwait 3\r", "red. Go back.");
	expect("e14", "put /color blue\rget /color --rev=2\r", "Go back.");
	expect("e18", "put /x new\r", "got OK, and not a timeout. Go back.");
	expect("e18", "kill S1 --at=reply\rput /x new\r", "is not a timeout. Go back.");
	expect("e18", "partition S1\rput /x new\rheal\rwait 1\r", "never commit. Go back.");
	expect("e18", "kill S1 S2 S3\rput /x new\r", "No log has the entry. Go back");
	expect("e18", "kill S2 S3\rput /x new\r", "no leader has committed it yet");
}

static void rewind_follows_the_last_hint_of_a_begun_attempt(void **)
{
	struct seen *s = open_exercise("e21");

	press(s, "==");
	assert_shows(s, "Hint 2 of 2");
	assert_false(shows(s, FRESH_START));
	press(s, "alarm disarm\r==");
	assert_shows(s, "Hint 1 of 2");
	assert_false(shows(s, FRESH_START));
	press(s, "=");
	assert_shows(s, FRESH_START);
	stop(s);
}

static void a_keep_alive_of_the_set_up_counts(void **)
{
	expect("e10", " ", "Nothing happens within a minute. Type a command.");
	expect("e10", "why lease 1\r", "A keep-alive last");
}

static void no_letter_key_is_advised_at_an_open_prompt(void **)
{
	expect("e3", "put /primary db2\r ", "`rewind` starts again");
	expect("e3", SWAP, "par 1  D next");
	expect("e3", SWAP ":get /primary\r", "ESC D next");
	expect("e3", SWAP ":get /primary\r\033D", "Exercise 25");
	expect("e1", "9\r9\r9\r9\r9\r: ", "ESC D opens the next lesson");
	expect("e1", "9\r9\r9\r9\r9\r", "are right. r starts again.");
	expect("e1", "9\r9\r9\r9\r9\r:", "are right. ESC r starts again.");
	expect("3", ":goto end\r ", "ESC D starts the next demo");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(slow_the_hints_solve_the_course_after_a_wrong_start),
	    cmocka_unit_test(slow_the_hints_solve_a_program_after_other_wrong_starts),
	    cmocka_unit_test(a_command_after_the_last_goal_arrives_whole),
	    cmocka_unit_test(edit_returns_from_outside_the_program),
	    cmocka_unit_test(only_a_lost_attempt_is_told_to_go_back),
	    cmocka_unit_test(rewind_follows_the_last_hint_of_a_begun_attempt),
	    cmocka_unit_test(a_keep_alive_of_the_set_up_counts),
	    cmocka_unit_test(no_letter_key_is_advised_at_an_open_prompt),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

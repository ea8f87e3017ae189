/* No command crashes or raises an invariant alarm, in whatever state of a session it is typed.
 *
 * The commands are the examples of the command table and the views of `show`, so a new one needs no
 * entry here.  They are also typed in `serve` and `open`.  The slow suites repeat this test on the build with sanitizers.
 */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/split.h"
#include "commands/whatif/command.h"
#include "commands/simulator/show.h"
#include "modes/open/commands/inspect.h"
#include "libarchive.h"
#include "pty.h"
#include "tui/app/rows.h"

#define LEFT "\033OD"
#define CLOSE ":leave\r" /* closes the output and the prompt */

struct session_state {
	const char *name;
	const char *args[2];
	const char *keys; /* that lead to the state */
	const char *sign; /* text on the screen which proves that they did */
};

static const struct session_state states[] = {
    {"at the start", {NULL}, "", "course"},
    {"with a held command", {NULL}, ":stepping on\rput a 1\r", "waiting for S1"},
    {"after a stepped command", {NULL}, ":stepping on\rput a 1\rstep command\r", "revision 2"},
    {"after going back", {NULL}, ":put a 1\rput a 2\rback\r", "stepped back"},
    {"after going back into a command", {NULL}, ":put a 1\rback event 22\r", "waiting for S1"},
    {"in a demo", {"demo", "8"}, ":goto 6\r", "step 6 of"},
    {"at the end of a demo", {"demo", "1"}, ":goto end\r", "step 10 of 10"},
    {"in an exercise", {"demo", "e17"}, "put a 1\r", "Exercise 17"},
    {"in a cell of whatif", {"--members=1"}, ":whatif --open=1,1 put a 1\r ", "step 1 of"},
    {"in a reopened script", {"saved.scope"}, ":goto end\r", "step 2 of 2"},
    {"in a continued script", {"saved.scope"}, ":goto end\rkill S1\r", "S1 DOWN"},
};

enum { STATES = sizeof states / sizeof *states };

static char last_line[512]; /* and its state, while it may still fail */

static int report_last_line(void **)
{
	if (last_line[0])
		print_error("the last line was %s\n", last_line);
	last_line[0] = 0;
	return 0;
}

/* Each session gets an empty directory, so that no setting or file of an earlier one remains. */
static struct seen *start_in_new_directory(const char *const *args)
{
	char home[256];

	snprintf(home, sizeof home, "%s/XXXXXX", state_dir);
	assert_non_null(mkdtemp(home));
	assert_int_equal(chdir(home), 0);
	FILE *script = fopen("saved.scope", "w");

	assert_non_null(script);
	fputs("put a 1\n| OK\nput b 2\n| OK\n", script);
	fclose(script);
	const char *env[] = {"XDG_STATE_HOME", home, "XDG_CONFIG_HOME", home, NULL};

	return start_as("xterm-256color", 80, 24, args, env);
}

static struct seen *reach(struct seen *s, const struct session_state *state)
{
	sync_screen(s);
	press(s, state->keys);
	assert_shows(s, state->sign);
	return s;
}

static struct seen *enter(const struct session_state *state)
{
	const char *const args[] = {"--check=step", state->args[0], state->args[1], NULL};

	return reach(start_in_new_directory(args), state);
}

static void type_line(struct seen *s, const struct session_state *state, const char *line)
{
	snprintf(last_line, sizeof last_line, "`%s`, %s", line, state->name);
	type(s, ":");
	type(s, line);
	type(s, "\r");
}

/* Fails if the program has died, because it then draws nothing. */
static void expect_no_alarm_after(struct seen *s, const char *keys)
{
	press(s, keys);
	assert_lacks(screen_text(s), "INVARIANT");
	assert_lacks(screen_text(s), " is broken: ");
}

/* --- commands that only look, and therefore share a session */

static bool only_looks(const struct command_row *row)
{
	return row->layer == LAYER_SHELL && row->group == GROUP_LOOKING && row != &cmd_whatif;
}

static void look(struct seen *s, const struct session_state *state, const char *line)
{
	type_line(s, state, line);
	expect_no_alarm_after(s, "");
	expect_no_alarm_after(s, CLOSE);
	last_line[0] = 0;
}

static void show_each_view(struct seen *s, const struct session_state *state)
{
	struct buf names = {0};
	struct bytes rest, name;
	char line[64];

	show_put_view_names(&names);
	buf_puts(&names, "S1\nwal S1\n");
	for (rest = buf_bytes(&names); bytes_split(&rest, '\n', &name);) {
		snprintf(line, sizeof line, "show %.*s", (int)name.n, name.p);
		look(s, state, line);
	}
	buf_free(&names);
}

static void every_view_works_in_every_state(void **)
{
	for (const struct session_state *state = states; state < states + STATES; state++) {
		struct seen *s = enter(state);

		show_each_view(s, state);
		look(s, state, "why");
		for (size_t i = 0; i < command_count(); i++)
			if (only_looks(command_at(i)))
				look(s, state, command_at(i)->example);
		stop(s);
	}
}

/* --- the other commands, each in a session of its own */

static bool may_quit(const struct command_row *row)
{
	return row->layer == LAYER_QUIT || row == &cmd_close;
}

static void try_example(const struct session_state *state, const struct command_row *row)
{
	struct seen *s = enter(state);

	type_line(s, state, row->example);
	if (may_quit(row)) {
		assert_int_equal(ended_by(s, ":quit\r"), 0);
	} else {
		expect_no_alarm_after(s, "");
		expect_no_alarm_after(s, CLOSE " ");
		expect_no_alarm_after(s, LEFT);
	}
	stop(s);
	last_line[0] = 0;
}

static void slow_every_example_works_in_every_state(void **)
{
	for (const struct session_state *state = states; state < states + STATES; state++)
		for (size_t i = 0; i < command_count(); i++)
			if (!only_looks(command_at(i)))
				try_example(state, command_at(i));
}

/* --- serve, whose clients need a history of one branch */

static const struct session_state served_states[] = {
    {"in a paused server", {NULL}, ":pause\rput a 1\rput b 2\r", "revision 3"},
    {"in a server's past", {NULL}, ":pause\rput a 1\rput b 2\rback\r", "Looking back"},
    {"inside a server's past command", {NULL}, ":pause\rput a 1\rback event 5\r", "Looking back"},
};

static struct seen *enter_server(const struct session_state *state)
{
	struct seen *s = start_in_new_directory((const char *[]){"serve", "--listen=0", NULL});

	wait_for(s, "serv");
	if (strstr(buf_str(&s->raw), "built without")) {
		stop(s);
		puts("the program was built without the libraries of `serve`");
		skip();
	}
	return reach(s, state);
}

static void expect_one_branch(struct seen *s)
{
	expect_no_alarm_after(s, CLOSE ":branch b\r");
	assert_shows(s, "unknown branch");
}

/* A change of the past must be repeated.  ENTER would open a run in the table of whatif. */
static void try_in_server(const struct session_state *state, const struct command_row *row)
{
	struct seen *s = enter_server(state);

	type_line(s, state, row->example);
	type_line(s, state, row->example);
	expect_no_alarm_after(s, CLOSE "\r");
	expect_one_branch(s);
	stop(s);
	last_line[0] = 0;
}

static void a_server_opens_no_run_of_whatif(void **)
{
	struct seen *s = enter_server(served_states);

	press(s, "whatif get a\r");
	assert_shows(s, "choose");
	assert_lacks(screen_text(s), "ENTER");
	press(s, "\r");
	assert_shows(s, "cannot be opened");
	expect_one_branch(s);
	stop(s);
}

static void slow_no_example_forks_a_server(void **)
{
	for (size_t k = 0; k < sizeof served_states / sizeof *served_states; k++)
		for (size_t i = 0; i < command_count(); i++)
			if (!may_quit(command_at(i)))
				try_in_server(&served_states[k], command_at(i));
}

/* --- open, which has commands of its own */

static char *fixtures; /* absolute, because each session has its own directory */

static bool collect(void *text, struct bytes more)
{
	buf_put_bytes(text, more);
	return true;
}

/* Appends the lines after "Example: " in the help of each command of `open`. */
static void put_examples_of_open(struct buf *out, const char *path)
{
	const struct bytes mark = BYTES("Example: ");
	struct inspector *in = inspector_new(NULL);
	struct buf names = {0}, line = {0}, help = {0}, ignored = {0};
	struct bytes rest, part;
	size_t start;

	assert_true(inspector_open(in, path, &ignored));
	inspector_complete(in, BYTES(""), 0, &start, &names);
	for (rest = buf_bytes(&names); bytes_split(&rest, '\n', &part); buf_clear(&line)) {
		buf_printf(&line, "help %.*s", (int)part.n, part.p);
		inspector_run(in, buf_bytes(&line), (struct inspector_output){collect, &help},
			      &ignored);
	}
	for (rest = buf_bytes(&help); bytes_split(&rest, '\n', &part);)
		if (bytes_starts(part, mark))
			buf_printf(out, "%.*s\n", (int)(part.n - mark.n), part.p + mark.n);
	assert_non_null(strstr(buf_str(out), "undelete"));
	inspector_free(in);
	buf_free(&names);
	buf_free(&line);
	buf_free(&help);
	buf_free(&ignored);
}

static void type_examples_in_open(const char *file)
{
	const struct session_state state = {.name = file, .keys = "", .sign = "read only"};
	struct buf examples = {0};
	struct bytes rest, example;
	char path[PATH_MAX], line[256];

	snprintf(path, sizeof path, "%s/%s", fixtures, file);
	skip_without_libarchive(path);
	put_examples_of_open(&examples, path);
	for (size_t i = 0; i < command_count(); i++)
		buf_printf(&examples, "%s\n", command_at(i)->example);
	struct seen *s =
	    reach(start_in_new_directory((const char *[]){"open", path, NULL}), &state);

	for (rest = buf_bytes(&examples); bytes_split(&rest, '\n', &example);) {
		if (command_row_of(example) && may_quit(command_row_of(example)))
			continue;
		snprintf(line, sizeof line, "%.*s", (int)example.n, example.p);
		type_line(s, &state, line);
		press(s, ":show keys\r");
		assert_shows(s, "1 KEYS");
	}
	stop(s);
	last_line[0] = 0;
	buf_free(&examples);
}

static void slow_every_example_works_in_open(void **)
{
	type_examples_in_open("history.db");
	type_examples_in_open("single-member.wal");
	type_examples_in_open("recovery/promoted-learner.tar.gz");
}

int main(void)
{
	fixtures = realpath("tests/fixtures", NULL);
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_teardown(every_view_works_in_every_state, report_last_line),
	    cmocka_unit_test_teardown(slow_every_example_works_in_every_state, report_last_line),
	    cmocka_unit_test(a_server_opens_no_run_of_whatif),
	    cmocka_unit_test_teardown(slow_no_example_forks_a_server, report_last_line),
	    cmocka_unit_test_teardown(slow_every_example_works_in_open, report_last_line),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

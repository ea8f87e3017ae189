/* Every front end shows the error that a pipe prints, wherever in an action the command stands.
 *
 * The commands are derived from the command table, so a new one needs no entry here.
 */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "pty.h"
#include "shell/interpreter/syntax/command_line.h"

#define SET_UP "put a 1"
#define OTHER "put b 2"

enum front_end { SCREEN, REPL, PLAIN, FRONT_ENDS };
enum container { TYPED, PASTED, SOURCED };

static const char *const front_end_args[FRONT_ENDS] = {[REPL] = "repl", [PLAIN] = "--plain"};

static const struct way {
	const char *name;
	enum container container;
	const char *before, *after;
} ways[] = {
    {"alone", TYPED, "", "\n"},
    {"first in a line", TYPED, "", "; " OTHER "\n"},
    {"last in a line", TYPED, OTHER "; ", "\n"},
    {"first in a paste", PASTED, "", "\n" OTHER "\n"},
    {"last in a paste", PASTED, OTHER "\n", "\n"},
    {"first in a file", SOURCED, "", "\n" OTHER "\n"},
    {"last in a file", SOURCED, OTHER "\n", "\n"},
};

static size_t missing; /* errors that were not shown */

/* Front ends wrap a text in their own ways, so spaces and frames are ignored. */
static void put_ascii_letters(struct buf *out, const char *text)
{
	for (; *text; text++)
		if (*text > ' ' && *text < 0x7f)
			buf_putc(out, *text);
}

static bool has_text(const char *output, const char *text)
{
	struct buf all = {0}, part = {0};

	put_ascii_letters(&all, output);
	put_ascii_letters(&part, text);
	bool has = strstr(buf_str(&all), buf_str(&part)) != NULL;

	buf_free(&all);
	buf_free(&part);
	return has;
}

/* --- the expected error */

/* Appends what `repl` prints for the lines after the set-up.  Returns whether it has succeeded. */
static bool run_in_pipe(const char *lines, struct buf *output)
{
	struct buf input = {0}, shell = {0}, all = {0};

	buf_printf(&input, SET_UP "\n%s", lines);
	create_file("input", input.p);
	buf_printf(&shell, "XDG_STATE_HOME=$PWD XDG_CONFIG_HOME=$PWD '%s' repl <input >output 2>&1",
		   tested_program());
	int status = system(shell.p);

	assert_int_equal(buf_read_file(&all, "output"), 0);
	assert_contains(buf_str(&all), "OK\n");
	buf_puts(output, strstr(all.p, "OK\n") + strlen("OK\n"));
	buf_free(&input);
	buf_free(&shell);
	buf_free(&all);
	return status == 0;
}

/* Appends the first line that a pipe prints for the command.  Returns false unless that is an error, and
 * the command has not become a step, as it does if the cluster returns the error. */
static bool is_rejected_by_pipe(const char *command, struct buf *error)
{
	struct buf lines = {0}, output = {0}, saved = {0};

	unlink("steps.scope");
	buf_printf(&lines, "%s\nsave steps.scope\n", command);
	bool has_failed =
	    !run_in_pipe(lines.p, &output) || bytes_starts(buf_bytes(&output), BYTES("Error: "));
	bool is_step =
	    buf_read_file(&saved, "steps.scope") == 0 && strstr(buf_str(&saved), command);

	/* A paste says in its own words that nothing was run. */
	const char *text = buf_str(&output), *rest = strstr(text, " (no command of the line");

	buf_add(error, text, rest ? (size_t)(rest - text) : strcspn(text, "\n"));
	buf_free(&lines);
	buf_free(&output);
	buf_free(&saved);
	return has_failed && !is_step;
}

/* --- the front ends */

/* Returns what the front end shows after the keys. */
static const char *shown_after(struct seen *s, enum front_end front, const char *keys)
{
	buf_clear(&s->raw);
	type(s, keys);
	if (front == SCREEN) {
		sync_screen(s);
		return screen_text(s);
	}
	char line[64], mark[32];

	/* The quotes keep the mark out of the echo. */
	snprintf(line, sizeof line, "put m '<'%u'>'; get m\n", ++s->syncs);
	snprintf(mark, sizeof mark, "<%u>", s->syncs);
	type(s, line);
	wait_for(s, mark);
	return buf_str(&s->raw);
}

static void put_keys(struct buf *keys, const struct way *way, const char *command, bool brackets)
{
	struct buf text = {0};

	buf_printf(&text, "%s%s%s", way->before, command, way->after);
	if (way->container == SOURCED) {
		create_file("sourced.scope", text.p);
		buf_puts(keys, "source sourced.scope\n");
	} else if (way->container == PASTED && brackets) {
		buf_printf(keys, "\033[200~%s\033[201~", text.p);
	} else {
		buf_puts(keys, text.p);
	}
	buf_free(&text);
}

/* A way can cause another error: `source` does not nest, and no `;` may follow `edit`. */
static bool pipe_prints(const struct way *way, const char *command, const char *error)
{
	struct buf lines = {0}, output = {0};

	put_keys(&lines, way, command, false);
	run_in_pipe(lines.p, &output);
	bool prints = has_text(buf_str(&output), error);

	buf_free(&lines);
	buf_free(&output);
	return prints;
}

static void try_each_way(enum front_end front, const char *command, const char *error)
{
	struct seen *s = start(80, 24, (const char *const[]){front_end_args[front], NULL});

	if (front == SCREEN)
		sync_screen(s);
	else
		wait_for(s, "S1> ");
	bool brackets = strstr(buf_str(&s->raw), "\033[?2004h") != NULL;

	shown_after(s, front, front == SCREEN ? ":" SET_UP "\n" : SET_UP "\n");
	for (const struct way *way = ways; way < ways + sizeof ways / sizeof *ways; way++) {
		struct buf keys = {0};

		put_keys(&keys, way, command, brackets);
		if (!has_text(shown_after(s, front, keys.p), error) &&
		    pipe_prints(way, command, error)) {
			print_error("%s lacks the error of `%s`, %s: %s\n",
				    front == SCREEN ? "the screen" : front_end_args[front], command,
				    way->name, error);
			missing++;
		}
		if (front == SCREEN) /* so that the next way cannot pass with this one's error */
			assert_false(has_text(
			    shown_after(s, front, "\033[200~" OTHER "\n\033[201~"), error));
		buf_free(&keys);
	}
	stop(s);
}

/* Returns whether the command is one to try. */
static bool try_command(const char *command)
{
	struct buf error = {0};
	bool is_rejected = shell_opens_block(bytes_of(command)) == BLOCK_NONE &&
			   is_rejected_by_pipe(command, &error);

	for (enum front_end front = SCREEN; is_rejected && front < FRONT_ENDS; front++)
		try_each_way(front, command, error.p);
	buf_free(&error);
	return is_rejected;
}

/* Tries the example with an unknown flag, and its command without arguments.  Returns whether one of them
 * is rejected. */
static bool try_row(const struct command_row *row)
{
	struct buf flagged = {0};

	buf_printf(&flagged, "%s --no-such-flag", row->example);
	bool is_flag_rejected = try_command(flagged.p), is_name_rejected = try_command(row->name);

	buf_free(&flagged);
	return is_flag_rejected || is_name_rejected;
}

static int begin(void **)
{
	missing = 0;
	return chdir(state_dir);
}

/* One command that the shell rejects, and one that the session does. */
static void two_errors_are_shown_in_every_way(void **)
{
	assert_true(try_command("kill 1"));
	assert_true(try_command("save"));
	assert_int_equal(missing, 0);
}

/* A pipe does not check the arguments of the screen's commands. */
static void slow_every_error_is_shown_in_every_way(void **)
{
	size_t rows = 0, tried = 0;

	for (size_t i = 0; i < command_count(); i++) {
		const struct command_row *row = command_at(i);

		if (row->layer == LAYER_SCREEN || row->layer == LAYER_QUIT)
			continue;
		rows++;
		if (try_row(row))
			tried++;
		else
			print_message("no rejected form of `%s`\n", row->example);
	}
	print_message("%zu of %zu commands have a rejected form\n", tried, rows);
	assert_int_equal(missing, 0);
	assert_true(tried >= rows * 9 / 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup(two_errors_are_shown_in_every_way, begin),
	    cmocka_unit_test_setup(slow_every_error_is_shown_in_every_way, begin),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

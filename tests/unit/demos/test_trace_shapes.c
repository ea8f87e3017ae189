/* A pattern that is made from a real trace line is accepted, so the table of shapes follows the trace. */
#include <glob.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "demo.h"
#include "session/attempt/pattern.h"
#include "session/exercise/trace_shape.h"
#include "shell/interpreter/shell.h"

/* Checks the pattern that has `star` in place of the line's bytes from `from` to `to`. */
static void check_pattern(struct bytes line, size_t from, size_t to, const char *star)
{
	struct buf pattern = {0}, shapes = {0};

	buf_printf(&pattern, "%.*s%s%.*s", (int)from, line.p, star, (int)(line.n - to),
		   line.p + to);
	if (!trace_shape_fits(buf_bytes(&pattern), &shapes))
		fail_msg("`%s` of `%.*s` does not fit %s", pattern.p, (int)line.n, line.p,
			 shapes.p);
	buf_free(&pattern);
	buf_free(&shapes);
}

/* Replaces each start of the line, each end and each word by a wildcard. */
static void check_line(struct bytes line)
{
	check_pattern(line, line.n, line.n, "");
	for (struct bytes rest = line, word; (word = pattern_next_word(&rest)).n;) {
		size_t from = (size_t)(word.p - line.p), to = from + word.n;

		check_pattern(line, 0, to, "*");
		check_pattern(line, from, line.n, "*");
		check_pattern(line, from, to, "?*");
		check_pattern(line, from + 1, to, "*");
	}
}

/* Returns the kinds of the lines, as bits. */
static unsigned check_trace(const struct trace *t)
{
	struct buf text = {0};
	unsigned kinds = 0;

	for (uint64_t i = t->first; i < t->end; i++) {
		const struct trace_record *r = trace_get(t, i);

		if (r->level != TRACE_STORY)
			continue;
		buf_clear(&text);
		trace_print(&text, r);
		struct bytes line = buf_bytes(&text);

		pattern_next_word(&line); /* the time */
		check_line(line);
		kinds |= 1u << r->kind;
	}
	buf_free(&text);
	return kinds;
}

static void the_lines_of_the_lessons_fit(void **)
{
	unsigned kinds = 0;
	glob_t found;

	assert_int_equal(glob("demos/[0-9]*.scope", 0, NULL, &found), 0);
	assert_int_equal(glob("demos/incidents/[0-9]*.scope", GLOB_APPEND, NULL, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		struct demo_rig d;

		demo_open_file(&d, found.gl_pathv[i]);
		player_goto(d.player, player_steps(d.player), 0);
		kinds |= check_trace(player_trace(d.player));
		demo_close(&d);
	}
	globfree(&found);
	assert_int_equal(kinds, (2u << TRACE_LOG) - 1);
}

/* These requests, faults and errors have the name of a kind among their words. */
static void the_lines_of_rare_commands_fit(void **)
{
	static const char *const commands[] = {"lease grant 5",
					       "lease grant -1",
					       "lease keep-alive 1 --once",
					       "lease timetolive 1",
					       "lease list",
					       "lease revoke 1",
					       "lease revoke 1",
					       "role add r",
					       "role grant-permission r read a",
					       "role get r",
					       "role list",
					       "role revoke-permission r a",
					       "role delete r",
					       "put 'a b' 1",
					       "net client --loss=50",
					       "get a",
					       "get a",
					       "get a",
					       "net client --reset",
					       "disk S1 --full",
					       "put a @repeat(1000000,x)"};
	struct buf ignored = {0};

	for (int kine = 0; kine <= 1; kine++) {
		struct trace *t = trace_new(TRACE_STORY);
		struct config cfg;

		config_init(&cfg);
		cfg.kine = kine;
		struct shell *sh = shell_new(&cfg, t);

		for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
			assert_int_equal(shell_begin(sh, bytes_of(commands[i]), &ignored),
					 SHELL_OK);
			while (shell_busy(sh))
				shell_step(sh);
		}
		assert_true(check_trace(t) & 1u << TRACE_REPLY);
		shell_free(sh);
		trace_free(t);
	}
	buf_free(&ignored);
}

static void the_reply_of_each_error_fits(void **)
{
	struct buf line = {0};

	for (enum error e = ERR_NONE; e < ERR_COUNT; e++) {
		buf_clear(&line);
		buf_printf(&line, "S1 reply r1 %s", error_text(e));
		check_line(buf_bytes(&line));
	}
	buf_free(&line);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_lines_of_the_lessons_fit),
	    cmocka_unit_test(the_lines_of_rare_commands_fit),
	    cmocka_unit_test(the_reply_of_each_error_fits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* The page of `export FILE.html` shows what the terminal shows: every demo, step by step.  The last
 * row alone differs, since a page has no key that quits. */
#include "pty.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { COLUMNS = 120, ROWS = 40 };

static const char engine[] = "build/web/etcdscope.wasm";

/* The screens that node prints, each ended by a form feed. */
static void screens_of(const char *demo, struct buf *out)
{
	char command[512], part[4096];
	size_t n;

	snprintf(command, sizeof command, "node tests/e2e/web/engine.js screens %s %s", engine,
		 demo);
	FILE *pipe = popen(command, "r");
	assert_non_null(pipe);
	while ((n = fread(part, 1, sizeof part, pipe)) > 0)
		buf_add(out, part, n);
	assert_int_equal(pclose(pipe), 0);
}

/* Cuts the next row off the front. */
static struct bytes next_row(struct bytes *rest)
{
	const char *end = memchr(rest->p, '\n', rest->n);
	size_t n = end ? (size_t)(end - rest->p) : rest->n;
	struct bytes row = {rest->p, n};

	*rest = (struct bytes){rest->p + n + (end != NULL), rest->n - n - (end != NULL)};
	return row;
}

static void compare(struct seen *s, const char *demo, int step, struct bytes page)
{
	struct bytes terminal = bytes_of(screen_text(s));

	for (int y = 0; y < ROWS - 1; y++) {
		struct bytes is = next_row(&page), should = next_row(&terminal);
		if (is.n != should.n || memcmp(is.p, should.p, is.n) != 0)
			fail_msg(
			    "%s, step %d, row %d: the terminal shows\n%.*s\nand the page\n%.*s",
			    demo, step, y, (int)should.n, should.p, (int)is.n, is.p);
	}
}

static void compare_demo(const char *demo)
{
	struct buf screens = {0};
	int step = 0;

	screens_of(demo, &screens);
	struct seen *s = start(COLUMNS, ROWS, (const char *const[]){demo, NULL});
	sync_screen(s);
	for (const char *at = buf_str(&screens), *end; (end = strchr(at, '\f')); at = end + 1) {
		compare(s, demo, step++, (struct bytes){at, (size_t)(end - at)});
		press(s, " ");
	}
	assert_true(step > 1);
	type(s, ":quit\r"); /* nothing is left behind that the next one would speak of */
	assert_int_equal(ended(s), 0);
	stop(s);
	buf_free(&screens);
}

static void demos_as_in_the_terminal(void **)
{
	glob_t demos;

	if (access(engine, R_OK) != 0 || system("command -v node >/dev/null") != 0) {
		print_message("`make web` was not run, or node is missing\n");
		skip();
	}
	assert_int_equal(glob("demos/*.scope", 0, NULL, &demos), 0);
	for (size_t i = 0; i < demos.gl_pathc; i++)
		compare_demo(demos.gl_pathv[i]);
	globfree(&demos);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(demos_as_in_the_terminal),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

/* What a key costs on the way to the terminal, which may be at the other end of the world. */
#include "pty.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DEMOS = 8, STEPS_MAX = 16 };

static int compare(const void *a, const void *b)
{
	size_t x = *(const size_t *)a, y = *(const size_t *)b;

	return (x > y) - (x < y);
}

/* Bytes of each step of a demo; returns how many steps there were. */
static size_t steps_of(int demo, int columns, int rows, size_t *bytes)
{
	char number[12];
	const char *const args[] = {"demo", number, NULL};
	size_t n = 0;

	snprintf(number, sizeof number, "%d", demo);
	struct seen *s = start(columns, rows, args);
	sync_screen(s);
	while (n < STEPS_MAX) {
		buf_clear(&s->raw);
		press(s, " ");
		if (shows(s, "This is the end"))
			break;
		bytes[n++] = s->raw.n;
	}
	stop(s);
	return n;
}

static size_t median_step(int columns, int rows)
{
	size_t bytes[DEMOS * STEPS_MAX], n = 0;

	for (int demo = 1; demo <= DEMOS; demo++)
		n += steps_of(demo, columns, rows, bytes + n);
	assert_true(n > DEMOS * 5);
	qsort(bytes, n, sizeof *bytes, compare);
	return bytes[n / 2];
}

static void a_step_is_few_bytes(void **)
{
	size_t small = median_step(80, 24), large = median_step(120, 40);
	print_message("median bytes per step: %zu at 80x24, %zu at 120x40\n", small, large);
	if (small > 1400 || large > 1800)
		fail_msg("a step takes %zu bytes at 80x24 and %zu at 120x40", small, large);
}

/* Characters and looks of the whole screen. */
static void take_cells(struct seen *s, struct buf *out)
{
	buf_clear(out);
	for (int y = 0; y < s->rows; y++)
		for (int x = 0; x < s->columns; x++) {
			VTermScreenCell cell;
			vterm_screen_get_cell(s->screen, (VTermPos){y, x}, &cell);
			uint32_t code = cell.chars[0] ? cell.chars[0] : ' ';
			buf_printf(out, "%d,%d: %x %d%d%d", y, x, code,
				   code != ' ' && cell.attrs.bold, cell.attrs.reverse,
				   cell.attrs.underline);
			if (code != ' ')
				buf_printf(out, " %d", cell.fg.indexed.idx);
			buf_printf(out, " %d\n", cell.bg.indexed.idx);
		}
}

/* The changes alone lead to the same screen as all of it sent anew. */
static void changes_add_up(void **)
{
	static const char *const keys[] = {
	    " ",	" ",	" ",	    " ", "\033[D",
	    "d",	"\033", " ",	    " ", ":put \xe4\xb8\xad\xe6\x96\x87 1",
	    "\003\033", "4z",	"\033\033", "t", "\033",
	    " ",	" "};
	struct buf sent = {0}, anew = {0};

	for (int wide = 0; wide < 2; wide++) {
		const char *const args[] = {"demo", "8", NULL};
		struct seen *s = start(wide ? 120 : 80, wide ? 40 : 24, args);
		for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
			press(s, keys[i]);
			take_cells(s, &sent);
			press(s, "\014");
			take_cells(s, &anew);
			if (strcmp(buf_str(&sent), buf_str(&anew)) != 0)
				fail_msg("after key %zu\n%s", i, screen_text(s));
		}
		stop(s);
	}
	buf_free(&sent);
	buf_free(&anew);
}

/* Whoever holds a key down gets a frame now and then, not one for each press.  While keys wait, one
 * is due every 100 ms, so a slow machine gets more of them. */
static void keys_that_wait_share_a_frame(void **)
{
	enum { FRAME_BYTES = 2500, FRAME_INTERVAL_MS = 100, EXTRA_FRAMES = 4 };
	const char *const args[] = {"demo", "1", NULL};
	struct seen *s = start(120, 40, args);
	struct buf keys = {0};

	sync_screen(s);
	for (int i = 0; i < 60; i++)
		buf_puts(&keys, "  \033[D\033[D ");
	buf_clear(&s->raw);
	int64_t start_ms = monotonic_ms();
	press(s, buf_str(&keys));
	int64_t frames = EXTRA_FRAMES + (monotonic_ms() - start_ms) / FRAME_INTERVAL_MS;
	assert_true((int64_t)s->raw.n < frames * FRAME_BYTES);
	buf_free(&keys);
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_step_is_few_bytes),
	    cmocka_unit_test(changes_add_up),
	    cmocka_unit_test(keys_that_wait_share_a_frame),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

/* The mouse on a pseudo-terminal: whatever can be pressed does what its key does. */
#include "pty.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const demo1[] = {"demo", "1", NULL};

static void press_below(struct seen *s, int button, const char *words, int below)
{
	char keys[CLICK_KEYS];

	keys_of_click(keys, s, button, words, below);
	press(s, keys);
}

static void press_on(struct seen *s, int button, const char *words)
{
	press_below(s, button, words, 0);
}

static void words_and_cells_of_the_pictures(void **)
{
	struct seen *s = start(120, 40, demo1);

	sync_screen(s);
	press(s, "     ");
	press_on(s, 0, ", fsync");
	assert_shows(s, "step 3 of 10");
	assert_shows(s, "║ append 2, fsync");
	press_on(s, 0, "(2 put");
	assert_shows(s, "Entry 2 of term 1 is on 1 disk, and is not committed");
	stop(s);
}

static void words_of_the_key_bar(void **)
{
	struct seen *s = start(100, 24, demo1);

	sync_screen(s);
	press_on(s, 0, "next");
	press_on(s, 0, "SPACE");
	assert_shows(s, "step 2 of 10");
	press_on(s, 0, "← back");
	assert_shows(s, "step 1 of 10");
	press_on(s, 0, "? help");
	assert_shows(s, "legend and first keys");
	press_on(s, 0, "SPACE next page");
	assert_shows(s, "2 of 5");
	press_on(s, 0, "ESC back");
	press_on(s, 0, "S1>");
	assert_true(s->cursor_visible);
	press_on(s, 0, "ESC leave");
	assert_false(s->cursor_visible);
	press(s, "d");
	press_on(s, 0, "Compaction");
	assert_shows(s, "Demo 3 Compaction");
	press(s, "   ");
	press_on(s, 0, "event"); /* ↑ is the left half, ↓ the other one and the word */
	assert_shows(s, "step 4 of 12");
	press_on(s, 0, "↑ ↓");
	assert_shows(s, "> del ");
	type(s, "q");
	assert_int_equal(ended(s), 0);
	assert_restored(s);
	assert_non_null(strstr(buf_str(&s->raw), "\033[?1006;1000l"));
	stop(s);
}

/* Who wants to select text hears how. */
static void dragging_says_how_text_is_selected(void **)
{
	struct seen *s = start(100, 30, demo1);

	sync_screen(s);
	press(s, "\033[<0;5;12M\033[<0;5;12m");
	assert_false(shows(s, "Hold SHIFT"));
	press(s, "\033[<0;5;12M\033[<0;30;13m");
	assert_shows(s, "Hold SHIFT to select text");
	stop(s);
}

static void panes_rows_and_the_timeline(void **)
{
	struct seen *s = start(120, 40, demo1);

	sync_screen(s);
	press(s, "       ");
	assert_shows(s, "step 7 of 10");
	press_on(s, 0, "(2,0)");
	assert_shows(s, "selected: entry 2");
	press_on(s, 0, "web-1 {2}");
	assert_shows(s, "selected: key ");
	press_on(s, 0, "S2 follower");
	assert_shows(s, ">S2 log");
	press_on(s, 0, "S2 follower");
	press_on(s, 0, "details");
	assert_shows(s, "election timer");
	press(s, "\033\033");
	press_on(s, 0, "STORY");
	assert_shows(s, "↑ ↓ scroll");
	stop(s);
}

static void the_wheel_scrolls(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":show limits\r");
	assert_shows(s, "more: PgDn");
	struct buf before = {0};
	buf_puts(&before, screen_text(s));
	press_on(s, 65, "ESC closes");
	assert_string_not_equal(screen_text(s), buf_str(&before));
	press_on(s, 64, "ESC closes");
	assert_string_equal(screen_text(s), buf_str(&before));
	press(s, "\033");
	press_on(s, 65, "S2 follower"); /* nothing to scroll: nothing happens */
	assert_false(shows(s, "selected: "));
	stop(s);
	s = start(120, 40, NULL);
	sync_screen(s);
	press(s, ":informer /registry/pods/\r");
	for (int i = 1; i <= 40; i++) {
		char line[64];
		snprintf(line, sizeof line, ":lease grant %d00\r", i);
		press(s, line);
	}
	assert_false(shows(s, "lease 9  "));
	press_below(s, 64, "WATCH", 1);
	assert_shows(s, "selected: lease ");
	for (int i = 0; i < 9; i++)
		press_below(s, 64, "WATCH", 1);
	assert_shows(s, "lease 9  ");
	buf_free(&before);
	stop(s);
}

/* M gives it back at once, and it stays so. */
/* No key may follow a report, because that would end a blocked read. */
static void unused_buttons_do_not_stop_a_demo(void **)
{
	static const char *const play_and_report[] = {
	    "a\033[<2;40;10M\033[<2;40;10m", /* the right button */
	    "a\033[<1;40;10M\033[<1;40;10m", /* the middle button */
	    "a\033[<18;40;10M",		     /* the right button, held with Ctrl */
	    "a\033[<66;40;10M",		     /* scrolling left */
	};
	enum { REPORTS = sizeof play_and_report / sizeof *play_and_report };
	struct seen *demos[REPORTS];

	for (int i = 0; i < REPORTS; i++) {
		demos[i] = start(80, 24, demo1);
		sync_screen(demos[i]);
		assert_shows(demos[i], "step 0 of");
		type(demos[i], play_and_report[i]);
	}
	for (int i = 0; i < REPORTS; i++) {
		wait_until(demos[i], shown_number(demos[i], "step ") >= 1);
		stop(demos[i]);
	}
}

static void it_can_be_off(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	buf_clear(&s->raw);
	press(s, "M");
	assert_non_null(strstr(buf_str(&s->raw), "\033[?1006;1000l"));
	type(s, "q");
	assert_int_equal(ended(s), 0);
	stop(s);
	s = start(80, 24, demo1);
	sync_screen(s);
	assert_null(strstr(buf_str(&s->raw), "1000h"));
	press(s, ":set mouse on\r");
	assert_non_null(strstr(buf_str(&s->raw), "\033[?1006;1000h"));
	press_on(s, 0, "next");
	assert_shows(s, "step 1 of 10");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(words_and_cells_of_the_pictures),
	    cmocka_unit_test(words_of_the_key_bar),
	    cmocka_unit_test(dragging_says_how_text_is_selected),
	    cmocka_unit_test(panes_rows_and_the_timeline),
	    cmocka_unit_test(the_wheel_scrolls),
	    cmocka_unit_test(unused_buttons_do_not_stop_a_demo),
	    cmocka_unit_test(it_can_be_off),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

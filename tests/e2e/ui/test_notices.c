/* In a lesson, a notice covers neither STORY nor GOALS.  Each screen is compared with the same screen
 * without its notice. */
#include "pty.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/split.h"

#define EXPORT_NOTICE "! exported the screen"
/* Its notice takes two rows at 120 columns. */
#define LONG_FILE                                                                                  \
	"a-picture-with-a-name-that-is-long-enough-to-need-a-second-row-in-each-size-that-is-"     \
	"tested-here-0123456789.txt"

static const char *const lessons[] = {
#define UNIT(name, ...) __VA_ARGS__,
#include "session/interactive/course.def"
};

static int clean_up(void **)
{
	return chdir(state_dir) || system("rm -rf etcdscope *.txt");
}

/* Returns the number of the row after `title` that has the frame's lower edge, or else the prompt. */
static int row_below_panes(struct seen *s, int title)
{
	struct bytes rest = bytes_of(screen_text(s)), line;

	for (int y = 1; bytes_split(&rest, '\n', &line); y++)
		if (y > title && (bytes_starts(line, BYTES("╰")) || bytes_starts(line, BYTES("S"))))
			return y;
	return -1;
}

/* The rows of STORY or GOALS, with the title, counted from 1. */
struct pane_rows {
	int first, end;
};

static struct pane_rows find_lesson_text(struct seen *s)
{
	int title = shown_row(s, shows(s, "─ GOALS ") ? "─ GOALS " : "─ STORY ");
	struct pane_rows rows = {title, row_below_panes(s, title)};

	if (rows.end <= rows.first + 1)
		fail_msg("STORY or GOALS has no rows in:\n%s", screen_text(s));
	return rows;
}

static void put_rows(struct buf *out, struct seen *s, struct pane_rows rows)
{
	struct bytes rest = bytes_of(screen_text(s)), line;

	for (int y = 1; y < rows.end && bytes_split(&rest, '\n', &line); y++)
		if (y >= rows.first)
			buf_printf(out, "%.*s\n", (int)line.n, line.p);
}

/* The keys must lead back to the present screen, with the notice. */
static void assert_notice_hides_nothing(struct seen *s, const char *keys, const char *notice)
{
	struct pane_rows rows = find_lesson_text(s);
	struct buf without = {0}, with = {0};

	assert_lacks(screen_text(s), notice);
	put_rows(&without, s, rows);
	press(s, keys);
	assert_shows(s, notice);
	put_rows(&with, s, rows);
	if (!bytes_eq(buf_bytes(&with), buf_bytes(&without)))
		fail_msg("the notice covers a part of:\n%s\non this screen:\n%s", without.p,
			 screen_text(s));
	buf_free(&without);
	buf_free(&with);
}

static void check_lesson(const char *lesson, int columns, int rows)
{
	struct seen *s = start(columns, rows, (const char *const[]){"demo", "20", NULL});
	struct buf open = {0}, reopen = {0};

	buf_printf(&open, ":demo %s\r", lesson);
	buf_printf(&reopen, "demo 20\rput a 1\rdemo %s\r", lesson);
	sync_screen(s);
	press(s, open.p);
	assert_notice_hides_nothing(s, reopen.p, "! Your 1 command is kept");
	press(s, open.p + 1);
	assert_notice_hides_nothing(s, "export " LONG_FILE " --force\r", EXPORT_NOTICE);
	if (lesson[0] != 'e') {
		press(s, "goto end\r:leave\r");
		assert_notice_hides_nothing(s, " ", "! This is the end");
	}
	stop(s);
	assert_int_equal(clean_up(NULL), 0);
	buf_free(&open);
	buf_free(&reopen);
}

static void a_demo_and_an_exercise_keep_their_text(void **)
{
	check_lesson("2", 80, 24);
	check_lesson("e2", 80, 24);
}

static void slow_every_lesson_of_the_course_keeps_its_text(void **)
{
	static const struct {
		int columns, rows;
	} sizes[] = {{80, 24}, {100, 30}, {120, 35}, {140, 40}};

	for (size_t i = 0; i < sizeof lessons / sizeof *lessons; i++)
		for (size_t k = 0; k < sizeof sizes / sizeof *sizes; k++)
			check_lesson(lessons[i], sizes[k].columns, sizes[k].rows);
}

static void assert_is_near_prompt(const char *keys, const char *notice)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, keys);
	assert_in_range(shown_row(s, notice), s->rows - 5, s->rows - 1);
	stop(s);
	assert_int_equal(clean_up(NULL), 0);
}

static void errors_and_the_notices_of_free_play_stay_at_the_prompt(void **)
{
	assert_is_near_prompt(":demo 2\rkill S7\r", "! ");
	assert_is_near_prompt(":demo e2\rget a --rev=x\r", "! ");
	assert_is_near_prompt(":put a 1\rexport " LONG_FILE "\r", EXPORT_NOTICE);
}

static void a_zoomed_story_keeps_its_text(void **)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "2", NULL});

	sync_screen(s);
	press(s, "5z:export " LONG_FILE "\r");
	assert_int_equal(shown_row(s, " STORY "), 3);
	assert_true(shown_row(s, EXPORT_NOTICE) > shown_row(s, "? "));
	stop(s);
}

static void check_restore(const char *lesson)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", lesson, NULL});
	struct buf before = {0}, after = {0};

	sync_screen(s);
	press(s, "Gend\r");
	put_rows(&before, s, find_lesson_text(s));
	stop(s);
	s = start(80, 24, (const char *const[]){"--restore", NULL});
	sync_screen(s);
	assert_shows(s, "! restored");
	put_rows(&after, s, find_lesson_text(s));
	assert_string_equal(after.p, before.p);
	stop(s);
	assert_int_equal(clean_up(NULL), 0);
	buf_free(&before);
	buf_free(&after);
}

static void a_restored_demo_keeps_its_conclusion(void **)
{
	for (size_t i = 0; i < sizeof lessons / sizeof *lessons; i++)
		if (lessons[i][0] != 'e')
			check_restore(lessons[i]);
}

/* From the third start on, the offer to restore has two lines. */
static void each_notice_of_the_start_has_its_own_row(void **)
{
	for (int starts = 1; starts <= 3; starts++) {
		struct seen *s = start(100, 30, (const char *const[]){"demo", "e4", NULL});

		sync_screen(s);
		if (starts > 1)
			assert_true(shown_row(s, "Your unfinished program") >
				    shown_row(s, "recovers it"));
		press(s, ":get /n\r");
		stop(s);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup(a_demo_and_an_exercise_keep_their_text, clean_up),
	    cmocka_unit_test_setup(slow_every_lesson_of_the_course_keeps_its_text, clean_up),
	    cmocka_unit_test_setup(errors_and_the_notices_of_free_play_stay_at_the_prompt,
				   clean_up),
	    cmocka_unit_test_setup(a_zoomed_story_keeps_its_text, clean_up),
	    cmocka_unit_test_setup(a_restored_demo_keeps_its_conclusion, clean_up),
	    cmocka_unit_test_setup(each_notice_of_the_start_has_its_own_row, clean_up),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

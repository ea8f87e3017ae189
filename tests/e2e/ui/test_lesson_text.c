/* Every step of every lesson shows its whole text, in one column and in two.  Where CLIENT cuts a
 * reply, its title names the keys that show the rest. */
#include "support.h"

#include <ctype.h>
#include <glob.h>
#include <stdio.h>
#include <string.h>

#include "base/split.h"
#include "session/interactive/exercise_files.h"
#include "session/player/exercises.h"
#include "tui/screen/whatif_table.h"

/* The smallest screen of each kind. */
static const struct size {
	int columns, rows;
} sizes[] = {{80, 24}, {132, 30}};

/* Appends the visible ASCII characters, so that line breaks and frames do not affect a search. */
static void append_visible(struct buf *out, struct bytes text)
{
	for (size_t i = 0; i < text.n; i++)
		if (isascii(text.p[i]) && isgraph(text.p[i]))
			buf_putc(out, text.p[i]);
}

/* The same for STORY's column of the screen.  A whatif table has only one column. */
static void append_story_column(struct buf *out, const struct rig *r)
{
	struct rect story = layout_pane_area(&r->s.l, PANE_STORY);
	int columns = shown_whatif(r->p, &r->v) ? r->c.columns : story.x + story.w;

	for (int y = 0; y < r->c.rows; y++)
		for (int x = 0; x < columns; x++) {
			int code = (int)canvas_at(&r->c, x, y)->code;

			if (isascii(code) && isgraph(code))
				buf_putc(out, (char)code);
		}
}

static void assert_shown_whole(struct rig *r, struct bytes text)
{
	struct buf screen = {0}, expected = {0};

	append_story_column(&screen, r);
	append_visible(&expected, text);
	if (!strstr(buf_str(&screen), buf_str(&expected))) {
		fputs(buf_str(&r->picture), stderr); /* fail_msg would cut it */
		fail_msg("cut or missing: %.*s", (int)text.n, text.p);
	}
	buf_free(&screen);
	buf_free(&expected);
}

/* In ascending order.  The arrow before a reply may itself be cut off. */
enum cut { CUT_NOTHING, CUT_COMMAND_OR_REPLY, CUT_REPLY };

/* The rows of earlier steps, which are dimmed, do not count. */
static enum cut cut_of_row(const struct cell *row, int columns)
{
	enum { ELLIPSIS = 0x2026, ARROW = 0x2192, CONTINUED_INDENT = 5 };
	int first = 0, last = columns - 1;

	while (first < last && row[first].code == ' ')
		first++;
	while (last > first && row[last].code == ' ')
		last--;
	if (row[last].code != ELLIPSIS || row[last].style == STYLE_HINT)
		return CUT_NOTHING;
	for (int x = first; x < last; x++)
		if (row[x].code == ARROW)
			return CUT_REPLY;
	return row[first].code == '>' || first >= CONTINUED_INDENT ? CUT_COMMAND_OR_REPLY
								   : CUT_REPLY;
}

static void assert_zoom_named_if_cut(const struct rig *r)
{
	struct rect body = r->s.l.body[PANE_CLIENT];
	enum cut worst = CUT_NOTHING;

	for (int y = body.y; y < body.y + body.h && !shown_whatif(r->p, &r->v); y++) {
		enum cut cut = cut_of_row(canvas_at(&r->c, r->s.l.origin[PANE_CLIENT], y), body.w);

		worst = cut > worst ? cut : worst;
	}
	if (worst == CUT_REPLY)
		assert_contains(buf_str(&r->picture), "… wider (1 z)");
	else if (worst == CUT_NOTHING)
		assert_lacks(buf_str(&r->picture), "… wider (1 z)");
}

/* `below` is the question or answer that follows the text. */
static void check_screens(struct rig *r, struct bytes text, const char *below)
{
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		rig_draw(r, sizes[i].columns, sizes[i].rows);
		assert_shown_whole(r, text);
		assert_shown_whole(r, bytes_of(below));
		assert_zoom_named_if_cut(r);
	}
}

/* A negative number is that of an incident. */
static void check_demo(int number)
{
	struct rig r;

	rig_open_demo(&r, number);
	do {
		struct bytes narration = bytes_of(player_narration(r.p)), title;

		if (player_step_number(r.p) == 0)
			bytes_split(&narration, '\n', &title);
		assert_true(narration.n > 0);
		r.v.quiz = false;
		check_screens(&r, narration, player_next_question(r.p));
		r.v.quiz = true;
		check_screens(&r, narration, player_answer(r.p));
	} while (player_step(r.p));
	rig_close(&r);
}

static void check_exercise(struct catalog *catalog, int number)
{
	struct buf command = {0};
	struct rig r;

	rig_open_bare(&r, 3);
	player_set_catalog(r.p, catalog);
	buf_printf(&command, "exercise %d", number);
	rig_type(&r, buf_str(&command));
	const struct exercise *e = player_exercise(r.p);

	for (size_t i = 0; i < e->tasks.n; i++) {
		if (i > 0)
			rig_type(&r, "submit 1"); /* any answer leads to the next question */
		check_screens(&r, bytes_of(e->tasks.v[i].question), "");
	}
	buf_free(&command);
	rig_close(&r);
}

static int count_files(const char *pattern)
{
	glob_t found;

	assert_int_equal(glob(pattern, 0, NULL, &found), 0);
	int count = (int)found.gl_pathc;

	globfree(&found);
	return count;
}

static void demos_are_shown_whole(void **)
{
	for (int number = count_files("demos/*.scope"); number > 0; number--)
		check_demo(number);
}

/* Most people meet etcd through Kubernetes, so a rewrite of these demos must keep its terms. */
static void core_demos_keep_their_key_phrases(void **)
{
	static const struct {
		int demo;
		size_t step;
		const char *text;
	} phrases[] = {
	    {3, 0, "Kubernetes asks for one every five minutes"},
	    {4, 10, "Kubernetes: 410 Gone"},
	    {5, 2, "Kubernetes calls the resourceVersion"},
	    {5, 7, "Kubernetes: 409 Conflict"},
	    {8, 8, "Retrying is safe if every attempt, even the first, is this txn"},
	    {13, 0, "Only the API server talks to etcd; all the others write through it."},
	};

	for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++) {
		struct rig r;

		rig_open_demo_at(&r, phrases[i].demo, phrases[i].step);
		check_screens(&r, bytes_of(phrases[i].text), "");
		r.v.quiz = true;
		check_screens(&r, bytes_of(phrases[i].text), "");
		rig_close(&r);
	}
}

static void incidents_are_shown_whole(void **)
{
	for (int number = count_files("demos/incidents/*.scope"); number > 0; number--)
		check_demo(-number);
}

static void tasks_are_shown_whole(void **)
{
	struct catalog catalog = {.fill = exercises_add_builtin};

	for (int number = count_files("demos/exercises/*.scope"); number > 0; number--)
		check_exercise(&catalog, number);
	catalog_free(&catalog);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(demos_are_shown_whole),
	    cmocka_unit_test(core_demos_keep_their_key_phrases),
	    cmocka_unit_test(incidents_are_shown_whole),
	    cmocka_unit_test(tasks_are_shown_whole),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

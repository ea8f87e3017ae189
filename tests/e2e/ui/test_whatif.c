/* whatif on the screen: the offer, the table, opening a cell, demos, and the journal. */
#include <signal.h>
#include <stdio.h>

#include "base/split.h"
#include "commands/whatif/script.h"
#include "pty.h"
#include "session/player/whatif.h"
#include "support.h"
#include "tui/screen/whatif_table.h"

#define F4 "\033OS"
#define F3 "\033OR"
#define UP "\033OA"
#define DOWN "\033OB"
#define RIGHT "\033OC"
#define LEFT "\033OD"

static struct seen *start_with(int columns, int rows, const char *first, const char *second)
{
	struct seen *s = start(columns, rows, (const char *const[]){first, second, NULL});

	sync_screen(s);
	return s;
}

static void a_value_keeps_its_case(void **)
{
	struct seen *s = start_with(200, 55, NULL, NULL);

	press(s, ":whatif put k 'a, stored'; get k\r");
	assert_shows(s, "WHAT IF");
	assert_shows(s, "error; \"a, stored\"");
	stop(s);
}

static void f4_shows_the_last_command(void **)
{
	struct seen *s = start_with(80, 24, NULL, NULL);

	press(s, F4);
	assert_shows(s, "! Error: no command has sent a request");
	press(s, ":put k old\rput k new\r");

	press(s, F4);
	assert_shows(s, "what if a fault of 6 s hits  put k new");
	assert_shows(s, "►error, STORED   error, lost     error, STORED");
	assert_shows(s, "S1 is killed after it sends MsgApp 3.");
	assert_shows(s, "No fault of S2 or S3 changes the result.");
	press(s, RIGHT);
	assert_shows(s, "S1 is isolated after it sends MsgApp 3.");
	press(s, "q");
	assert_false(shows(s, "WHAT IF"));
	assert_shows(s, "> put k new");
	stop(s);
}

static void a_table_has_an_answer_and_outlasts_a_side_question(void **)
{
	struct seen *s = start_with(80, 24, "demo", "8");

	press(s, ":goto 11\r");
	press(s, "\033");
	assert_false(shows(s, "= Yes. It gets FAILURE"));
	press(s, "=");
	assert_shows(s, "= Yes. It gets FAILURE");
	press(s, ":why S1\r");
	assert_shows(s, "S1 is a follower");
	press(s, "\033");
	assert_false(shows(s, "S1 is a follower"));
	assert_shows(s, "WHAT IF");
	stop(s);
}

static void a_cell_opens_as_a_branch(void **)
{
	struct seen *s = start_with(100, 30, NULL, NULL);

	press(s, ":put k old\rwhatif put k new\r" RIGHT "\r");
	assert_shows(s, "Branch b replays this run");
	press(s, "   ");
	assert_shows(s, "The write is never committed.");
	assert_shows(s, "get k");
	press(s, F3);
	assert_shows(s, "►error, lost");
	kill(s->pid, SIGKILL);
	ended(s);
	stop(s);
	s = start_with(100, 30, "--restore", NULL);
	press(s, ":branch b\r");
	assert_shows(s, "The write is never committed.");
	stop(s);
}

static void the_table_returns_after_a_zoomed_run(void **)
{
	static const char *const keys[] = {"r", F3};
	struct seen *s = start_with(100, 30, NULL, NULL);

	press(s, ":whatif put k new\r");
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		press(s, "\r");
		press(s, "z");
		assert_lacks(screen_text(s), "WHAT IF");
		press(s, keys[i]);
		assert_shows(s, "WHAT IF");
	}
	stop(s);
}

static void a_cell_of_free_play_is_no_demo(void **)
{
	struct seen *s = start_with(100, 30, NULL, NULL);

	press(s, ":whatif put k new\r\r");
	assert_shows(s, "Branch b replays this run");
	press(s, ":new\rput a 1\r");
	assert_shows(s, "Entry 2 was committed");
	assert_lacks(screen_text(s), "left the demo");
	stop(s);
}

static void a_click_opens_a_cell(void **)
{
	struct seen *s = start_with(80, 24, NULL, NULL);

	press(s, ":whatif put k v\r");
	press(s, "\033[<0;70;8M\033[<0;70;8m");
	press(s, " ");
	assert_shows(s, "The client's link to S1 is cut.");
	stop(s);
}

static void a_timeout_offers_it(void **)
{
	struct seen *s = start_with(100, 30, NULL, NULL);

	press(s, ":partition S1\rput k v --endpoints=S1\r");
	assert_shows(s, "`whatif` shows");
	stop(s);
}

static void a_second_command_does_not_run(void **)
{
	struct seen *s = start_with(100, 30, NULL, NULL);

	press(s, ":put a kept\rwhatif put b 1; del a\r");
	assert_shows(s, "then `del a`: the result of each command");
	press(s, "q:whatif put b 1 && del a\r");
	assert_shows(s, "whatif takes one command");
	press(s, "\025get a --print-value-only\r");
	assert_shows(s, "revision 2");
	assert_false(shows(s, "revision 3"));
	stop(s);
}

static void a_large_table_scrolls(void **)
{
	struct seen *s = start_with(60, 16, NULL, NULL);

	press(s, ":whatif put k v --endpoints=S2\r" RIGHT RIGHT RIGHT RIGHT RIGHT);
	press(s, DOWN DOWN DOWN DOWN DOWN DOWN DOWN);
	assert_shows(s, "row 7 (last: 7), column ");
	assert_shows(s, "cut client");
	assert_shows(s, "►OK, stored");
	stop(s);
}

static void a_row_of_a_long_wait_opens(void **)
{
	struct seen *s = start_with(80, 24, NULL, NULL);

	press(s, ":lease grant 300\rwhatif wait 301\r" DOWN "\r");
	press(s, " ");
	assert_shows(s, "wait 30");
	stop(s);
}

static void a_script_shows_it_in_its_step(void **)
{
	struct buf path = {0};

	buf_printf(&path, "%s/whatif.scope", state_dir);
	FILE *f = fopen(path.p, "w");
	assert_non_null(f);
	fputs("#? One?\nput k v\n#? Two?\n# Errors are ambiguous.\nwhatif\n", f);
	fclose(f);
	struct seen *s = start_with(80, 24, "demo", path.p);
	press(s, "  ");
	assert_shows(s, "WHAT IF  a fault hits `put k v` and lasts 6 s");
	assert_shows(s, "Errors are ambiguous. No fault of S2 or S3 changes the result.");
	press(s, "\r" F3);
	assert_shows(s, "WHAT IF");
	press(s, LEFT);
	assert_shows(s, "? Two?");
	press(s, " :whatif get k\r");
	assert_shows(s, "In these runs");
	assert_false(shows(s, "Errors are ambiguous."));
	stop(s);
	buf_free(&path);
}

static void press_until(struct seen *s, size_t from, size_t to, const char *less, const char *more)
{
	for (; from > to; from--)
		press(s, less);
	for (; from < to; from++)
		press(s, more);
}

/* Steps through the opened run, which must have the cell's narration, and goes back to its start. */
static void assert_replays(struct seen *s, const struct whatif *w, const struct whatif_run *cell)
{
	struct buf script = {0};
	struct bytes line;
	char narration[80];
	size_t steps = 0;

	whatif_put_steps(&script, w, cell);
	assert_lacks(screen_text(s), "WHAT IF");
	for (struct bytes rest = buf_bytes(&script); bytes_split(&rest, '\n', &line);) {
		if (bytes_starts(line, BYTES("#?"))) {
			press(s, " ");
			steps++;
		} else if (bytes_starts(line, BYTES("# "))) {
			snprintf(narration, sizeof narration, "%.*s", (int)line.n - 2, line.p + 2);
			assert_shows(s, narration);
		}
	}
	assert_int_equal(steps, 3);
	press(s, LEFT LEFT LEFT);
	assert_lacks(screen_text(s), "WHAT IF");
	buf_free(&script);
}

/* Opens the first cells of the table in r's lesson, which `name` opens on the screen.  Closes r. */
static void check_cells(struct rig *r, const char *name, size_t cells)
{
	struct seen *s = start_with(100, 30, "demo", name);

	while (!player_whatif(r->p)) {
		assert_true(player_step(r->p));
		press(s, " ");
	}
	const struct whatif *w = player_whatif(r->p);
	struct whatif_place selected = whatif_place_of(r->p, &r->v);

	for (size_t i = 0; i < cells && i < w->rows.n * w->columns.n; i++) {
		size_t row = i / w->columns.n, column = i % w->columns.n;

		press_until(s, selected.row, row, UP, DOWN);
		press_until(s, selected.column, column, LEFT, RIGHT);
		press(s, "\r");
		assert_replays(s, w, whatif_cell(w, row, column));
		press(s, "r");
		assert_shows(s, "WHAT IF");
	}
	stop(s);
	rig_close(r);
}

static void a_cell_of_a_users_demo_opens(void **)
{
	static const char demo[] =
	    "#? One?\nput k a\n#? Two?\nwhatif put k b\n\n#? Three?\nget k\n";
	struct buf path = {0};
	struct rig r;

	buf_printf(&path, "%s/cells.scope", state_dir);
	create_file(path.p, demo);
	rig_open_script(&r, demo);
	check_cells(&r, path.p, 2);
	buf_free(&path);
}

static void slow_every_cell_of_the_lessons_opens(void **)
{
	for (int demo = 6; demo <= 8; demo++) {
		struct rig r;

		rig_open_demo(&r, demo);
		check_cells(&r, (const char[]){(char)('0' + demo), 0}, SIZE_MAX);
	}
}

static void a_demo_says_which_faults_have_no_column(void **)
{
	static const struct {
		int demo;
		const char *ending;
	} cases[] = {{6, "the client."}, {8, "the result."}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		rig_open_demo(&r, cases[i].demo);
		while (!player_whatif(r.p))
			assert_true(player_step(r.p));
		rig_draw(&r, 80, 24);
		assert_true(rig_shows(&r, cases[i].ending));
		rig_close(&r);
	}
}

static void an_unsolved_exercise_forbids_it(void **)
{
	struct seen *s = start_with(80, 24, "demo", "e14");

	press(s, ":get /color\r");
	assert_false(shows(s, "F4 what if"));
	press(s, F4);
	assert_shows(s, "not allowed until the exercise is solved");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_cell_opens_as_a_branch),
	    cmocka_unit_test(a_table_has_an_answer_and_outlasts_a_side_question),
	    cmocka_unit_test(the_table_returns_after_a_zoomed_run),
	    cmocka_unit_test(f4_shows_the_last_command),
	    cmocka_unit_test(a_value_keeps_its_case),
	    cmocka_unit_test(a_cell_of_free_play_is_no_demo),
	    cmocka_unit_test(a_click_opens_a_cell),
	    cmocka_unit_test(a_timeout_offers_it),
	    cmocka_unit_test(a_second_command_does_not_run),
	    cmocka_unit_test(a_large_table_scrolls),
	    cmocka_unit_test(a_row_of_a_long_wait_opens),
	    cmocka_unit_test(a_script_shows_it_in_its_step),
	    cmocka_unit_test(a_cell_of_a_users_demo_opens),
	    cmocka_unit_test(slow_every_cell_of_the_lessons_opens),
	    cmocka_unit_test(a_demo_says_which_faults_have_no_column),
	    cmocka_unit_test(an_unsolved_exercise_forbids_it),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

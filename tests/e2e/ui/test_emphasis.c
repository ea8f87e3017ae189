/* What a step is about is on the screen, and has the strongest colour. */
#include "pty.h"
#include "support.h"

#include "tui/canvas/theme.h"
#include "tui/screen/stops.h"

static void expect_styled(struct rig *r, const char *text, enum style style)
{
	if (!rig_shows_styled(r, text, style))
		fail_msg("no \"%s\" in style %d:\n%s", text, style, buf_str(&r->picture));
}

static void the_subject_of_a_step_stands_out(void **)
{
	static const struct {
		int demo;
		size_t step;
		const char *text;
		enum style style;
	} cases[] = {
	    {6, 7, "2 of 5 s", STYLE_ACCENT_TEXT},
	    {6, 7, "[2 grant", STYLE_TERM1},
	    {6, 8, "EXPIRED", STYLE_ERROR_TEXT},
	    {6, 8, "WATCH", STYLE_ACCENT_TEXT},
	    {6, 8, "MEMBERS", STYLE_TITLE},
	    {4, 6, "stale", STYLE_ERROR_TEXT},
	    {5, 4, "[FAILURE", STYLE_ERROR},
	    {7, 3, "partition  ", STYLE_ERROR},
	    {7, 5, "stale: the cluster is at revision 3", STYLE_ERROR},
	    {8, 3, "× power off", STYLE_ERROR},
	    {8, 8, "SUCCESS", STYLE_ACCENT},
	    {10, 4, "alarm NOSPACE", STYLE_ERROR},
	    {12, 1, "WRITE", STYLE_TITLE},
	    {13, 3, "replicaset-controller√ API√ append√ commit√ apply√ ►WATCH◄", STYLE_NORMAL},
	    {16, 2, "×APPEND", STYLE_ERROR}, /* there is no leader */
	    {21, 2, "[4 empty", STYLE_TERM2},
	    {27, 4, "Snapshot saved at backup.db", STYLE_NORMAL},
	    {28, 2, "×APPLY", STYLE_ERROR}, /* the alarm rejects it */
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		rig_open_demo(&r, cases[i].demo);
		player_goto(r.p, cases[i].step, 0);
		rig_draw(&r, 80, 24);
		expect_styled(&r, cases[i].text, cases[i].style);
		rig_draw(&r, 120, 40);
		expect_styled(&r, cases[i].text, cases[i].style);
		rig_close(&r);
	}
}

/* Appends the timeline's highlighted text without its spaces, and then one space. */
static void append_highlight(struct buf *out, const struct rig *r)
{
	struct rect timeline = r->s.l.part[PART_SEQUENCE];

	for (int y = timeline.y; y < timeline.y + timeline.h; y++)
		for (int x = 0; x < r->c.columns; x++) {
			const struct cell *cell = canvas_at(&r->c, x, y);

			if (cell->style == STYLE_ACCENT && cell->code != ' ')
				buf_putc(out, (char)cell->code);
		}
	buf_putc(out, ' ');
}

static void the_timeline_highlights_what_a_demo_narrates(void **)
{
	static const int sizes[][2] = {{80, 24}, {100, 30}, {120, 35}, {200, 55}};
	struct rig r;

	rig_open_demo(&r, 1);
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		struct buf seen = {0};

		for (size_t step = 1; step <= 9; step++) {
			player_goto(r.p, step, 0);
			rig_draw(&r, sizes[i][0], sizes[i][1]);
			append_highlight(&seen, &r);
		}
		assert_string_equal(buf_str(&seen), "put append2 append2,fsync MsgApp2 ack2ack2 "
						    "commit2 apply2:rev2 OK w1PUT ");
		buf_free(&seen);
	}
	rig_close(&r);
}

/* Each case goes through its last command as the down arrow does, until STORY has the sentence. */
static void the_timeline_highlights_the_event_in_story(void **)
{
	static const struct {
		const char *commands, *sentence, *highlight;
	} cases[] = {{"watch a; put a 1", "S1 commits entry 2", "commit2 "},
		     {"watch a; put a 1", "S3 sends S1", "ack2 "},
		     {"put a 1 --endpoints=S2", "forwards the write", "forward "},
		     {"get a", "With S2's response", "ack "},
		     {"kill S1; wait 2", "S3 votes for S2", "yes "},
		     {"lease grant 2; wait 3", "S1 applies entry 3", "apply3 "}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf seen = {0};
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type_each(&r, cases[i].commands);
		player_back(r.p);
		while (!strstr(rig_draw(&r, 80, 24), cases[i].sentence))
			assert_true(stop_next(r.p));
		append_highlight(&seen, &r);
		assert_string_equal(buf_str(&seen), cases[i].highlight);
		buf_free(&seen);
		rig_close(&r);
	}
}

static void expect_highlight(struct rig *r, const char *highlight)
{
	struct buf seen = {0};

	rig_draw(r, 100, 30);
	append_highlight(&seen, r);
	assert_string_equal(buf_str(&seen), highlight);
	buf_free(&seen);
}

static void a_step_highlights_its_replication_or_election(void **)
{
	static const struct {
		int demo;
		size_t step;
		const char *highlight;
	} cases[] = {{7, 8, "MsgApp3 "},
		     {9, 4, "LEADER,term2 "},
		     {11, 4, "snapshot12 "},
		     {12, 3, "MsgApp1..3 "},
		     {18, 2, "MsgApp2 "}};
	struct rig r;

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		rig_open_demo(&r, cases[i].demo);
		player_goto(r.p, cases[i].step, 0);
		expect_highlight(&r, cases[i].highlight);
		rig_close(&r);
	}
}

static void a_stepped_command_ends_on_its_outcome_or_last_event(void **)
{
	static const char *const cases[][2] = {
	    {"kill S3; put a 1; stepping on; restart S3; wait 100ms", "apply2 "},
	    {"stepping on; get a --endpoints=S2", "reply "},
	    {"stepping on; put a 1", "OK "}};
	struct rig r;

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		rig_open_bare(&r, 3);
		rig_type_each(&r, cases[i][0]);
		for (int steps = 0; !player_has_finished_stepping(r.p); steps++) {
			assert_true(steps < 100);
			rig_type(&r, "step");
		}
		expect_highlight(&r, cases[i][1]);
		rig_close(&r);
	}
}

static void blank_and_old_values_can_be_read_without_colour(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "put a v1");
	for (int i = 0; i < 20; i++)
		rig_type(&r, "put c 1");
	rig_type_each(&r, "put b \"  \"; put c 2; put c 3; put c 4");
	assert_contains(rig_draw(&r, 100, 30), "… v1 ━");
	assert_true(rig_shows(&r, " \"  \" ━"));
	rig_close(&r);
}

static void a_current_serializable_read_is_not_called_stale(void **)
{
	struct rig r;

	rig_open_demo(&r, 7);
	player_goto(r.p, 9, 0);
	rig_draw(&r, 80, 24);
	assert_false(rig_shows(&r, "stale:"));
	rig_close(&r);
}

static void a_table_of_four_rows_moves_no_pane_on_a_large_screen(void **)
{
	struct rig r;

	rig_open(&r, 3);
	rig_type(&r, "kube on --nodes=4");
	rig_draw(&r, 120, 40);
	struct layout before = r.s.l;
	rig_type(&r, "kubectl get nodes");
	rig_draw(&r, 120, 40);
	assert_true(rig_shows(&r, "node-4   Ready"));
	assert_memory_equal(before.title, r.s.l.title, sizeof before.title);
	rig_close(&r);
}

static void an_old_theme_with_muted_loads(void **)
{
	struct buf err = {0};
	struct theme t;

	assert_true(theme_builtin(&t, "dark"));
	assert_true(theme_parse(&t, "old.json",
				"{\"muted\": {\"bg\": 235}, \"term1\": {\"bg\": 51}}", &err));
	assert_int_equal(theme_look(&t, STYLE_TERM1, DEPTH_256).bg, 51);
	buf_free(&err);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_subject_of_a_step_stands_out),
	    cmocka_unit_test(the_timeline_highlights_what_a_demo_narrates),
	    cmocka_unit_test(the_timeline_highlights_the_event_in_story),
	    cmocka_unit_test(a_step_highlights_its_replication_or_election),
	    cmocka_unit_test(a_stepped_command_ends_on_its_outcome_or_last_event),
	    cmocka_unit_test(blank_and_old_values_can_be_read_without_colour),
	    cmocka_unit_test(a_current_serializable_read_is_not_called_stale),
	    cmocka_unit_test(a_table_of_four_rows_moves_no_pane_on_a_large_screen),
	    cmocka_unit_test(an_old_theme_with_muted_loads),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

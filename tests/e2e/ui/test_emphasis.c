/* What a step is about is on the screen, and has the strongest colour. */
#include "pty.h"
#include "support.h"

#include "tui/canvas/theme.h"

static void expect_styled(struct rig *r, const char *text, enum style style)
{
	if (!rig_shows_styled(r, text, style))
		fail_msg("no \"%s\" in style %d:\n%s", text, style, buf_str(&r->picture));
}

static void the_subject_of_a_step_stands_out(void **state)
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
	    {10, 4, "alarm NOSPACE", STYLE_ERROR},
	    {12, 1, "WRITE", STYLE_TITLE},
	    {13, 3, "replicaset-controller√ append√ commit√ apply√ ►WATCH◄", STYLE_NORMAL},
	    {16, 2, "×APPEND", STYLE_ERROR}, /* there is no leader */
	    {21, 2, "[4 empty", STYLE_TERM2},
	    {27, 4, "Snapshot saved at backup.db", STYLE_NORMAL},
	    {28, 2, "×APPLY", STYLE_ERROR}, /* the alarm rejects it */
	};

	(void)state;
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

static void a_current_serializable_read_is_not_called_stale(void **state)
{
	struct rig r;

	(void)state;
	rig_open_demo(&r, 7);
	player_goto(r.p, 9, 0);
	rig_draw(&r, 80, 24);
	assert_false(rig_shows(&r, "stale:"));
	rig_close(&r);
}

static void a_table_of_four_rows_moves_no_pane_on_a_large_screen(void **state)
{
	struct rig r;

	(void)state;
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

static void an_old_theme_with_muted_loads(void **state)
{
	struct buf err = {0};
	struct theme t;

	(void)state;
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
	    cmocka_unit_test(a_current_serializable_read_is_not_called_stale),
	    cmocka_unit_test(a_table_of_four_rows_moves_no_pane_on_a_large_screen),
	    cmocka_unit_test(an_old_theme_with_muted_loads),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

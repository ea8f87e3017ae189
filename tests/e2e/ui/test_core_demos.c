/* The screen shows what the narration of Demos 1 to 8 names, and STORY narrates only what has run. */
#include "support.h"

static void the_screen_shows_what_the_narration_names(void **)
{
	static const struct {
		int demo;
		size_t step;
		const char *parts[4];
	} steps[] = {
	    {1, 0, {"clients", "║", "This protocol is Raft."}},
	    {1, 8, {"header.revision 2"}},
	    {2, 2, {"► (3,0)"}},
	    {3, 6, {"{×2 5 6}"}},
	    {3, 11, {"@repeat(100000,x)", "123 kB  ░ 98 kB free pages"}},
	    {3, 12, {"25 kB  123 kB before defrag"}},
	    {4, 10, {"list again√", "from 10√", "synced, seen 9"}},
	    {6, 7, {"> kill node-a", "node-a × stopped", "node-b no renewal"}},
	    {7, 1, {"S1 log  revision 2", "S2 log  revision 1", "S3 log  revision 1"}},
	    {7, 7, {"─ get ─", "ReadIndex", "S3 pre-cand"}},
	    {7, 8, {"─ probe 3 ─", "─ reject ─", "─ MsgApp 3 ─"}},
	    {8, 8, {"─ SUCCESS ─", "header.revision 3"}},
	    {8, 12, {"─ FAILURE ─", "header.revision 3"}},
	};

	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
		struct rig r;

		rig_open_demo_at(&r, steps[i].demo, steps[i].step);
		for (const char *const *part = steps[i].parts; *part; part++) {
			assert_contains(rig_draw(&r, 80, 24), *part);
			assert_contains(rig_draw(&r, 100, 30), *part);
			assert_contains(rig_draw(&r, 200, 55), *part);
		}
		rig_close(&r);
	}
}

static void a_small_screen_shows_the_point_of_a_step(void **)
{
	static const struct {
		int demo;
		size_t step;
		const char *part;
	} steps[] = {{6, 6, " keep-alive ─► lease 1"}, {7, 7, "ReadIndex?▒×"}};

	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
		struct rig r;

		rig_open_demo_at(&r, steps[i].demo, steps[i].step);
		assert_contains(rig_draw(&r, 80, 24), steps[i].part);
		rig_close(&r);
	}
}

static void the_timeline_shows_a_renewal_and_the_crash_of_its_client(void **)
{
	struct rig r;

	rig_open_demo_at(&r, 6, 7);
	assert_contains(rig_draw(&r, 132, 43), "║ lease 1 renewed");
	assert_contains(rig_draw(&r, 132, 43), "│ × node-a killed");
	rig_close(&r);
	rig_open_bare(&r, 3);
	rig_type_each(&r, "new --etcd=3.6; lock m &; lock m &; kill r1 --power; kill r2 --term");
	assert_contains(rig_draw(&r, 80, 55), "│ × r1 killed");
	assert_lacks(rig_draw(&r, 80, 55), "r2 killed");
	rig_close(&r);
}

static void the_timeline_shows_the_pause_of_a_client(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "new --etcd=3.6; as A lock m &; pause A");
	assert_contains(rig_draw(&r, 80, 24), "│ A paused");
	rig_type_each(&r, "wait 1; resume A");
	assert_contains(rig_draw(&r, 80, 24), "│ A resumes");
	rig_close(&r);
}

static void an_answer_keeps_its_question_where_there_is_room(void **)
{
	struct buf story = {0};
	struct rig r;

	rig_open_demo_at(&r, 1, 6);
	assert_contains(rig_draw(&r, 132, 43), "? Entry 2 is committed.");
	assert_true(rig_shows_styled(&r, "? S2's ack arrives first.", STYLE_HINT));
	assert_lacks(rig_draw(&r, 80, 24), "S2's ack arrives first");
	assert_true(screen_picture(r.p, "story", 132, 43, &story));
	assert_true(bytes_starts(buf_bytes(&story), BYTES(" S1 need not wait")));
	buf_free(&story);
	rig_close(&r);
}

/* Demo 8 says so in this step. */
static void committed_entries_have_the_style_of_their_term(void **)
{
	struct rig r;

	rig_open_demo_at(&r, 8, 6);
	assert_contains(rig_draw(&r, 80, 24), "A committed entry's colour");
	assert_true(rig_shows_styled(&r, "2 put  ]", STYLE_TERM1));
	assert_true(rig_shows_styled(&r, "3 empty term 2]", STYLE_TERM2));
	assert_true(rig_shows_styled(&r, "3 put term 1", STYLE_UNCOMMITTED));
	rig_close(&r);
}

#define RENEWED_BY_A "as A lease grant 10; as A lease keep-alive 1 &; "

static void a_lease_is_stopped_only_if_its_own_client_has_ended(void **)
{
	static const struct {
		const char *commands;
		bool is_stopped;
	} cases[] = {
	    {RENEWED_BY_A "kill A", true},
	    {RENEWED_BY_A "interrupt A; wait 6", true},
	    {RENEWED_BY_A "kill A; wait 11", true},
	    {"lease grant 10; lease keep-alive 1 &; kill r2", true},
	    {"as A lock m &; kill A", true},
	    {RENEWED_BY_A "wait 6", false},
	    {RENEWED_BY_A "interrupt A; as A lease keep-alive 1 --once", false},
	    {RENEWED_BY_A "as B lease keep-alive 1 &; kill A", false},
	    {RENEWED_BY_A "kill A; lease revoke 1", false},
	    {"as A lease grant 10; as B lease keep-alive 1 &; kill B", false},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type_each(&r, cases[i].commands);
		assert_contains(rig_draw(&r, 100, 30), "lease 1  ");
		if (rig_shows(&r, "× stopped") != cases[i].is_stopped)
			fail_msg("%s\n%s", cases[i].commands, buf_str(&r.picture));
		rig_close(&r);
	}
}

/* The run that whatif opens leaves the demo before the step's put. */
static void a_step_that_was_cut_short_is_not_narrated(void **)
{
	struct rig r;

	rig_open_demo_at(&r, 9, 3);
	assert_contains(rig_draw(&r, 100, 30), "Entry 4 is on two disks");
	rig_enter_each(&r, "whatif --open=0,1");
	assert_int_equal(player_step_number(r.p), 3);
	assert_lacks(rig_draw(&r, 100, 30), "Entry 4 is on two disks");
	rig_close(&r);
}

static void space_is_not_offered_after_the_last_step_is_undone(void **)
{
	struct rig r;

	rig_open_demo_at(&r, 3, 11);
	assert_contains(rig_draw(&r, 80, 24), "SPACE next");
	player_drop_later_commands(r.p);
	assert_lacks(rig_draw(&r, 80, 24), "SPACE next");
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_screen_shows_what_the_narration_names),
	    cmocka_unit_test(a_small_screen_shows_the_point_of_a_step),
	    cmocka_unit_test(the_timeline_shows_a_renewal_and_the_crash_of_its_client),
	    cmocka_unit_test(the_timeline_shows_the_pause_of_a_client),
	    cmocka_unit_test(an_answer_keeps_its_question_where_there_is_room),
	    cmocka_unit_test(committed_entries_have_the_style_of_their_term),
	    cmocka_unit_test(a_lease_is_stopped_only_if_its_own_client_has_ended),
	    cmocka_unit_test(a_step_that_was_cut_short_is_not_narrated),
	    cmocka_unit_test(space_is_not_offered_after_the_last_step_is_undone),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* What the timeline of free play keeps when it has few rows. */
#include "support.h"

#include "base/minmax.h"
#include "tui/diagrams/sequence.h"
#include "tui/panes/parts.h"
#include "tui/screen/stops.h"

/* At 80x24 this leaves the timeline two rows. */
#define CROWDED "put a 1; put b 1; put c 1; watch a; lease grant 60; "
#define EIGHT_KEYS "put a 1; put b 1; put c 1; put d 1; put e 1; put f 1; put g 1; put h 1; "
#define SLOW_PUT "net --delay=150ms; put a 1; "

enum { PARTS_MAX = 6 };

struct expectation {
	const char *commands;
	const char *parts[PARTS_MAX];
};

static void expect_picture(const struct expectation *e, int columns, int rows)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, e->commands);
	const char *picture = rig_draw(&r, columns, rows);

	for (size_t i = 0; i < PARTS_MAX && e->parts[i]; i++)
		assert_contains(picture, e->parts[i]);
	assert_true(r.s.l.body[PANE_CLIENT].h >= 2);
	assert_true(r.s.l.body[PANE_STORY].h >= 3);
	rig_close(&r);
}

static void a_failed_request_shows_where_it_was_lost(void **)
{
	static const struct expectation cases[] = {
	    {"put a 1; kill S1; put a 2",
	     {"─ put ─", "─ forward ─", "LEADER, term 2", "│ client timeout"}},
	    {"partition S1; put a 1 --endpoints=S1",
	     {"─ put ─", "×▒", "LEADER, term 2", "│ client timeout"}},
	    {"partition S1; get a --endpoints=S1",
	     {"─ get ─", "×▒", "LEADER, term 2", "│ client timeout"}},
	    {"kill S2 S3; put a 1",
	     {"─ put ─", "─ MsgApp 2 ─", "│ steps down", "│ client timeout"}},
	    {"kill S1; get a", {"─ get ─", "ReadIndex?", "LEADER, term 2", "─ reply ─"}}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		expect_picture(&cases[i], 80, 24);
		expect_picture(&cases[i], 100, 30);
		expect_picture(&cases[i], 120, 40);
	}
}

static void two_rows_summarize_the_command(void **)
{
	static const struct expectation cases[] = {
	    {CROWDED "kill S1; wait leader",
	     {"─ vote? ─", "─ yes ─", "w1 a", "lease 1", "b {3}", "c {4}"}},
	    {CROWDED "put a 2", {"─ MsgApp 6 ─", "─ ack 6 ─", "a {2 5}", "[PUT"}},
	    {CROWDED "kill S1; put a 2", {"─ forward ─", "│ client timeout"}},
	    {CROWDED "kill S3; get a --rev=9", {"─ get ─", "─ error ─"}},
	    {CROWDED "wait 61", {"║ lease 1 expired"}},
	    {"as A lock j &; as B lock j &; as C lock j &",
	     {"─ MsgApp 7 ─", "A holds j", "C watches B"}}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		expect_picture(&cases[i], 80, 24);
}

static void a_probe_is_not_labelled_as_a_commit(void **)
{
	static const struct expectation cases[] = {
	    {"partition S3; put a 1; heal; wait 1", {"─ probe 2 ─", "─ reject ─", "─ MsgApp 2 ─"}},
	    {"cut S1 S2; put a 1; put a 2; heal; wait 1",
	     {"─ probe 3 ─", "─ MsgApp 2..3 ─", "append 2..3"}},
	    {"put a 1", {"─ commit 2 ─"}}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		expect_picture(&cases[i], 200, 55);
}

static void spare_rows_go_to_a_gap_and_to_an_election(void **)
{
	static const int sizes[][2] = {{120, 41}, {80, 41}, {120, 42}, {140, 33}, {160, 30}};
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "put /a 1; watch /a; put /a 2; kill S1; wait 1");
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		assert_contains(rig_draw(&r, sizes[i][0], sizes[i][1]), " value  ");
		assert_false(rig_shows(&r, " more"));
		assert_null(strstr(rig_row(&r, r.s.l.part[PART_LOGS].y - 1), "║"));
		assert_true(r.s.l.body[PANE_STORE].h >= 4);
	}
	rig_close(&r);
}

static int count_drawn_keys(const struct rig *r)
{
	struct rect store = r->s.l.body[PANE_STORE];
	int keys = 0;

	for (int y = store.y; y < store.y + store.h; y++)
		keys += strstr(rig_row(r, y), " {") != NULL;
	return keys;
}

/* The store may give rows to WATCH's details, but only those that no key needs. */
static void assert_nothing_shrinks(struct rig *r, int columns, int keys)
{
	int timeline = 0, store = 0, drawn = 0;

	for (int rows = 30; rows <= 70; rows++) {
		const char *picture = rig_draw(r, columns, rows);
		const struct layout *l = &r->s.l;

		if (l->part[PART_SEQUENCE].h < timeline || l->body[PANE_STORE].h < store ||
		    count_drawn_keys(r) < drawn)
			fail_msg("%dx%d shows less than a lower screen:\n%s", columns, rows,
				 picture);
		timeline = l->part[PART_SEQUENCE].h;
		store = min_int(l->body[PANE_STORE].h, keys);
		drawn = count_drawn_keys(r);
	}
	assert_true(drawn >= 8);
}

static void a_taller_screen_shrinks_neither_the_store_nor_the_timeline(void **)
{
	static const struct {
		const char *commands;
		int keys;
	} sessions[] = {
	    {EIGHT_KEYS, 8},
	    {EIGHT_KEYS "watch a; lease grant 60; kill S1; wait 1", 8},
	    {"watch a; watch b; lease grant 60; lease grant 60; " EIGHT_KEYS "get a", 8},
	    {EIGHT_KEYS "put i 1; put j 1; put k 1; put l 1; put m 1; put n 1; put o 1; put p 1",
	     16}};

	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type_each(&r, sessions[i].commands);
		for (int columns = 80; columns <= 160; columns += 40)
			assert_nothing_shrinks(&r, columns, sessions[i].keys);
		rig_close(&r);
	}
}

static void keys_come_before_blank_rows_of_watch(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "lease grant 2; lease grant 2");
	rig_draw(&r, 120, 35);
	rig_type(&r, "wait 5");
	rig_draw(&r, 120, 35);
	assert_int_equal(r.s.l.body[PANE_WATCH].h, 2);
	rig_type_each(&r, EIGHT_KEYS);
	rig_draw(&r, 120, 35);
	assert_int_equal(count_drawn_keys(&r), 8);
	rig_close(&r);
}

static void keys_a_watcher_and_a_lease_take_only_the_rows_that_were_lent(void **)
{
	for (int rows = 33; rows <= 44; rows++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_draw(&r, 120, rows);
		int height = r.s.l.part[PART_SEQUENCE].h;

		rig_type_each(&r, "watch a; lease grant 5; put a 1; put b 1; put c 1; put d 1; "
				  "put e 1; put f 1; wait 6; get a; put g 1; put h 1");
		for (size_t step = 1, end = player_step_number(r.p); step <= end; step++) {
			player_goto(r.p, step, 0);
			rig_draw(&r, 120, rows);
			assert_in_range(r.s.l.part[PART_SEQUENCE].h,
					min_int(7 + (rows - 33) / 2, 11), height);
			height = r.s.l.part[PART_SEQUENCE].h;
			assert_true(r.s.l.body[PANE_STORE].h >= 4);
		}
		rig_close(&r);
	}
}

static void the_store_lends_rows_that_it_does_not_need(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "put k a; kill S1; wait leader");
	assert_lacks(rig_draw(&r, 120, 36), " more");
	assert_contains(rig_draw(&r, 120, 36), "(2,0)");
	rig_type_each(&r, "put k b; put k c");
	assert_contains(rig_draw(&r, 120, 36), "(2,0)");
	assert_contains(rig_draw(&r, 120, 36), "(4,0)");
	rig_close(&r);
}

static void a_lesson_on_leases_leaves_rows_to_the_timeline_and_the_store(void **)
{
	struct rig r;

	rig_open_demo_at(&r, 6, 8);
	assert_contains(rig_draw(&r, 120, 36), "║ lease 1 expired");
	assert_contains(rig_draw(&r, 120, 36), "─ w2 DELETE ─");
	player_goto(r.p, 4, 0);
	for (int rows = 24; rows <= 50; rows++) {
		rig_draw(&r, 120, rows);
		struct rect store = r.s.l.body[PANE_STORE];
		int competitors = 0;

		for (int y = store.y; y < store.y + store.h; y++)
			competitors += strstr(rig_row(&r, y), "[SUCCESS") ||
				       strstr(rig_row(&r, y), "[FAILURE");
		assert_int_not_equal(competitors, 1);
	}
	rig_close(&r);
	rig_open_demo_at(&r, 17, 6);
	assert_contains(rig_draw(&r, 100, 30), "/data/x    {5}");
	rig_close(&r);
}

static void the_timeline_returns_after_a_large_change(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, CROWDED "put d 1; del a --from-key");
	assert_contains(rig_draw(&r, 80, 24), "timeline (t)");
	rig_type(&r, "put a 2");
	assert_contains(rig_draw(&r, 80, 24), "─ MsgApp 8 ─");
	rig_close(&r);
}

static void selecting_a_member_keeps_the_timeline(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, CROWDED "kill S1; wait leader");
	selection_keep(&r.v.selected, (struct selection){.kind = SELECT_MEMBER, .id = 2});
	assert_contains(rig_draw(&r, 80, 24), "─ vote? ─");
	rig_close(&r);
}

static void assert_newest_moment_is_drawn(struct rig *r)
{
	struct sequence q;
	bool is_drawn = false;

	rig_draw(r, 80, 24);
	members_read_sequence(&r->s, &q);
	const struct moment *last = &q.m.list.v[q.m.list.n - 1];
	size_t newest = last->kind == MOMENT_ARRIVAL ? last->other : q.m.list.n - 1;

	for (size_t i = 0; i < q.items.n; i++)
		if (q.items.v[i].moment == newest)
			is_drawn = q.rows.v[q.items.v[i].row].y >= 0;
	if (!is_drawn)
		fail_msg("\"%s\" is not drawn:\n%s", last->text, buf_str(&r->picture));
	sequence_free(&q);
}

static void background_requests_do_not_hide_a_failure(void **)
{
	static const struct expectation cases[] = {
	    {"lease grant 6; lease keep-alive 1 &; kill S1; put a 2",
	     {"─ forward ─", "5 s │ client timeout"}},
	    {"lock m --ttl=3 --endpoints=S3 &; lock m --endpoints=S2 &; watch a --endpoints=S3; "
	     "partition S3; put a 1 --endpoints=S3",
	     {"▒◄forward", "5 s │ client timeout"}},
	    {"lock m --ttl=3 &; partition S3; get a --endpoints=S3",
	     {"─ get ─", "ReadIndex?▒×", "5 s │ client timeout"}}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		expect_picture(&cases[i], 80, 24);
}

/* The trace is cut at every 32nd step, which may fall among the presses. */
static void a_stepped_failure_ends_with_its_whole_timeline(void **)
{
	for (int earlier = 0; earlier < 40; earlier += 5) {
		struct rig r;

		rig_open_bare(&r, 3);
		for (int i = 0; i < earlier; i++)
			rig_type(&r, "get a");
		rig_type_each(&r, "kill S1; stepping on; put a 2");
		while (stop_next(r.p))
			continue;
		const char *picture = rig_draw(&r, 80, 24);

		assert_contains(picture, "×FORWARD");
		assert_contains(picture, "─ put ─");
		assert_contains(picture, "─ forward ─");
		assert_contains(picture, "LEADER, term 2");
		assert_contains(picture, "│ client timeout");
		rig_close(&r);
	}
}

static void many_single_steps_keep_the_timeline(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "kill S1; stepping on; put a 2");
	for (int i = 0; i < 130; i++)
		rig_type(&r, "step");
	rig_type(&r, "step command");
	assert_contains(rig_draw(&r, 80, 24), "×FORWARD");
	assert_contains(rig_draw(&r, 80, 24), "─ forward ─");
	rig_close(&r);
}

static void a_stepped_command_shows_its_own_result(void **)
{
	static const struct expectation cases[] = {
	    {"lease grant 6; lease keep-alive 1 &; kill S1; stepping on; put a 2; step command",
	     {"   Error: context deadline exceeded"}},
	    {"put a result; lease grant 2; lease keep-alive 1 &; net S2 --delay=450ms; kill S3; "
	     "stepping on; get a; step command",
	     {"   a  result"}},
	    {"lease grant 6; lease keep-alive 1 &; kill S1; stepping on; lease grant 9; step "
	     "command",
	     {"   Error: "}},
	    {"kill S3; stepping on; endpoint health --cluster; step command",
	     {"│ client timeout"}}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		expect_picture(&cases[i], 80, 24);
}

static void a_quiet_wait_shows_its_keep_alives(void **)
{
	static const struct expectation cases[] = {
	    {"lease grant 9; lease keep-alive 1 &; wait 15", {"lease 1 renewed"}},
	    {"lease grant 9; lease keep-alive 1 &; wait 1", {"lease 1 renewed"}},
	    {"lock m --ttl=6 &; wait 5", {"lease 1 renewed"}},
	    {"lease grant 3; lease keep-alive 1 &; stepping on; wait 15; step command; stepping "
	     "off",
	     {" clients "}},
	    {"lease grant 9; lease keep-alive 1 &; kill S1; wait 15", {"LEADER, term 2"}}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		expect_picture(&cases[i], 80, 24);
}

static void stepping_shows_the_newest_event(void **)
{
	struct rig r;
	int events = 0;

	rig_open_bare(&r, 3);
	rig_type_each(&r, CROWDED);
	struct player_position start = player_at(r.p);

	rig_type_each(&r, "put a 2 --endpoints=S2; get a --endpoints=S3; kill S1; put a 3; "
			  "restart S1; wait 1");
	size_t end = player_at(r.p).input;

	for (player_seek(r.p, start); player_at(r.p).input < end; player_step_event(r.p)) {
		if (!player_at(r.p).event)
			continue;
		assert_newest_moment_is_drawn(&r);
		assert_int_equal(r.s.l.part[PART_SEQUENCE].h, 3);
		events++;
	}
	assert_true(events > 50);
	rig_close(&r);
}

static void the_gap_takes_no_row_from_a_put(void **)
{
	static const char *const sessions[] = {
	    "new --members=5; put a 1", "new --members=4; watch b; watch c; watch d; put a 1",
	    "watch a; watch b; lease grant 60; lease grant 60; put a 1"};
	static const struct expectation crowded = {
	    "new --members=5; watch a; watch b; watch c; watch d; watch e; watch f; put a 1",
	    {"─ OK ─", "apply 2"}};

	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++)
		for (int rows = 32; rows <= 36; rows++)
			expect_picture(
			    &(struct expectation){sessions[i], {"─ put ─", "─ OK ─", "apply "}},
			    120, rows);
	expect_picture(&crowded, 120, 33);
}

static void keys_that_give_way_are_named_with_the_way_to_see_them(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, EIGHT_KEYS "put i 1; put j 1");
	assert_contains(rig_draw(&r, 120, 35), "… a, b, c (4 z)");
	for (char put[] = "put a-key 1"; put[4] <= 'z'; put[4]++)
		rig_type(&r, put);
	for (int columns = 100; columns <= 120; columns++)
		assert_contains(rig_draw(&r, columns, 35), " more (4 z)");
	rig_close(&r);
}

struct heartbeats {
	int in_flight, delivered;
	int64_t longest_ms;
};

static bool network_has(const struct world *w, const struct trace_record *sent)
{
	for (size_t i = w->net_head; i < w->net.n; i++) {
		const struct flight *f = &w->net.v[i];

		if (f->to == sent->peer && f->m.type == MSG_HEARTBEAT &&
		    f->m.term == sent->msg.term && f->m.commit == sent->msg.commit)
			return true;
	}
	return false;
}

static struct heartbeats heartbeats_to_s3(const char *commands)
{
	struct heartbeats count = {0};
	struct moments all;
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, commands);
	rig_draw(&r, 100, 30);
	moments_of_scene(&all, &r.s, MOMENTS_LOOK_BACK, false);
	for (size_t i = 0; i < all.list.n; i++) {
		const struct moment *m = &all.list.v[i];

		if (m->other != NO_MOMENT)
			assert_int_equal(all.list.v[m->other].other, i);
		if (m->kind != MOMENT_MESSAGE || m->to != 3 || strcmp(m->text, "heartbeat") != 0)
			continue;
		if (m->other == NO_MOMENT)
			assert_true(network_has(player_world(r.p),
						trace_get(player_trace(r.p), m->record)));
		count.in_flight += m->other == NO_MOMENT;
		count.delivered += m->other != NO_MOMENT && !m->lost;
		if (m->other != NO_MOMENT && all.list.v[m->other].ms - m->ms > count.longest_ms)
			count.longest_ms = all.list.v[m->other].ms - m->ms;
	}
	moments_free(&all);
	rig_close(&r);
	return count;
}

static void a_heartbeat_is_in_flight_only_while_the_network_has_it(void **)
{
	assert_int_equal(heartbeats_to_s3(SLOW_PUT "wait 120ms").in_flight, 1);
	assert_int_equal(
	    heartbeats_to_s3(SLOW_PUT "wait 120ms; pause-member S3; wait 200ms").in_flight, 1);
	assert_int_equal(heartbeats_to_s3(SLOW_PUT "wait 3").in_flight, 0);
	assert_int_equal(heartbeats_to_s3(SLOW_PUT "wait 3; net --delay=5s").in_flight, 0);
	/* One has arrived early, and a later one with another commit index is due within its longest delay. */
	assert_int_equal(
	    heartbeats_to_s3(
		"net --delay=20-300ms; put a 1; wait 120ms; move-leader S2; move-leader S1")
		.in_flight,
	    2);
}

static void a_heartbeat_of_unknown_fate_is_not_drawn(void **)
{
	struct heartbeats cut_off = heartbeats_to_s3(SLOW_PUT "wait 120ms; partition S3; wait 1");

	assert_int_equal(cut_off.in_flight, 0);
	assert_int_equal(cut_off.delivered, 0);
	cut_off = heartbeats_to_s3(
	    SLOW_PUT "wait 120ms; partition S3; wait 500ms; heal; wait 1; net --delay=2s");
	assert_int_equal(cut_off.delivered, 0);
	assert_int_not_equal(heartbeats_to_s3(SLOW_PUT "get a; wait 3").delivered, 0);
}

static void a_dropped_heartbeat_does_not_arrive_after_the_repair(void **)
{
	static const char *const sessions[] = {
	    SLOW_PUT "wait 120ms; partition S3; wait 500ms; heal; wait 1",
	    SLOW_PUT "wait 120ms; cut S1 S3; wait 300ms; heal; wait 1",
	    SLOW_PUT "wait 120ms; partition S3; wait 500ms; heal; partition S2; wait 1",
	    SLOW_PUT "wait 120ms; kill S3; wait 3; restart S3; wait 1",
	};

	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++)
		assert_int_equal(heartbeats_to_s3(sessions[i]).longest_ms, 150);
	struct heartbeats varying = heartbeats_to_s3(
	    "net --delay=20-300ms; put a 1; wait 120ms; partition S3; wait 200ms; heal; wait 1");

	assert_in_range(varying.longest_ms, 20, 300);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_failed_request_shows_where_it_was_lost),
	    cmocka_unit_test(two_rows_summarize_the_command),
	    cmocka_unit_test(a_probe_is_not_labelled_as_a_commit),
	    cmocka_unit_test(spare_rows_go_to_a_gap_and_to_an_election),
	    cmocka_unit_test(a_taller_screen_shrinks_neither_the_store_nor_the_timeline),
	    cmocka_unit_test(keys_come_before_blank_rows_of_watch),
	    cmocka_unit_test(keys_a_watcher_and_a_lease_take_only_the_rows_that_were_lent),
	    cmocka_unit_test(the_store_lends_rows_that_it_does_not_need),
	    cmocka_unit_test(a_lesson_on_leases_leaves_rows_to_the_timeline_and_the_store),
	    cmocka_unit_test(the_timeline_returns_after_a_large_change),
	    cmocka_unit_test(selecting_a_member_keeps_the_timeline),
	    cmocka_unit_test(background_requests_do_not_hide_a_failure),
	    cmocka_unit_test(a_stepped_failure_ends_with_its_whole_timeline),
	    cmocka_unit_test(many_single_steps_keep_the_timeline),
	    cmocka_unit_test(a_stepped_command_shows_its_own_result),
	    cmocka_unit_test(a_quiet_wait_shows_its_keep_alives),
	    cmocka_unit_test(stepping_shows_the_newest_event),
	    cmocka_unit_test(the_gap_takes_no_row_from_a_put),
	    cmocka_unit_test(keys_that_give_way_are_named_with_the_way_to_see_them),
	    cmocka_unit_test(a_heartbeat_is_in_flight_only_while_the_network_has_it),
	    cmocka_unit_test(a_heartbeat_of_unknown_fate_is_not_drawn),
	    cmocka_unit_test(a_dropped_heartbeat_does_not_arrive_after_the_repair),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* The frame, the members and the transcript: where they are, and that they agree with the
 * simulation. */
#include "support.h"

#include <stdio.h>

static void expect(struct rig *r, const char *text)
{
	if (!rig_shows(r, text))
		fail_msg("no \"%s\" in\n%s", text, buf_str(&r->picture));
}

static void type_all(struct rig *r, const char *const *commands)
{
	while (*commands)
		rig_type(r, *commands++);
}

static void no_title_moves_within_a_demo(void **)
{
	static const int sizes[][2] = {{80, 24}, {120, 40}, {200, 55}};
	static const int demos[] = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 13, 17, 20, 25, 34};

	for (size_t d = 0; d < sizeof demos / sizeof *demos; d++) {
		struct layout first[3];
		struct rig r;

		rig_open_demo(&r, demos[d]);
		if (demos[d] <= 8) /* their introductions take rows from the empty panes */
			player_step(r.p);
		size_t first_step = player_step_number(r.p);

		do
			for (size_t i = 0; i < 3; i++) {
				rig_draw(&r, sizes[i][0], sizes[i][1]);
				if (player_step_number(r.p) == first_step)
					first[i] = r.s.l;
				if (memcmp(first[i].title, r.s.l.title, sizeof r.s.l.title) != 0 ||
				    first[i].columns != r.s.l.columns)
					fail_msg("a title has moved:\n%s", buf_str(&r.picture));
			}
		while (player_step(r.p));
		rig_close(&r);
	}
}

static void the_subject_has_more_rows_than_healthy_members(void **)
{
	static const struct {
		int demo;
		enum pane_number subject;
	} demos[] = {{2, PANE_STORE}, {3, PANE_STORE}, {4, PANE_WATCH}, {6, PANE_WATCH}};
	/* On larger screens the subject has all that it can use, and the timeline gets the rest. */
	static const int sizes[][2] = {{100, 30}, {120, 40}};

	for (size_t d = 0; d < sizeof demos / sizeof *demos; d++) {
		struct rig r;

		rig_open_demo(&r, demos[d].demo);
		for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
			rig_draw(&r, sizes[i][0], sizes[i][1]);
			if (r.s.l.body[demos[d].subject].h < r.s.l.body[PANE_MEMBERS].h)
				fail_msg("MEMBERS is larger:\n%s", buf_str(&r.picture));
		}
		rig_close(&r);
	}
}

static void keys_stay_whole_where_a_command_can_be_wrapped(void **)
{
	struct rig r;

	rig_open_demo(&r, 6);
	player_goto(r.p, 8, 0);
	rig_draw(&r, 200, 55);
	expect(&r, "'put /election/leader node-a");
	assert_false(rig_shows(&r, "put …/"));
	rig_close(&r);
}

static void the_first_of_many_pre_votes_stays_in_the_diagram(void **)
{
	struct rig r;

	rig_open_demo(&r, 20);
	player_goto(r.p, 4, 0);
	rig_draw(&r, 120, 40);
	expect(&r, "pre-candidate");
	rig_close(&r);
}

static void panes_never_overlap(void **)
{
	struct rig r;

	rig_open(&r, 5);
	rig_type(&r, "put /a 1");
	for (int columns = 98; columns <= 210; columns += 7)
		for (int rows = 28; rows <= 60; rows += 3) {
			rig_draw(&r, columns, rows);
			for (enum pane_number p = PANE_CLIENT; p <= PANE_STORY; p++) {
				struct rect a = layout_pane_area(&r.s.l, p);

				assert_true(a.h > 1 && a.x + a.w <= columns &&
					    a.y + a.h <= r.s.l.prompt);
				for (enum pane_number q = PANE_CLIENT; q < p; q++) {
					struct rect b = layout_pane_area(&r.s.l, q);

					assert_true(a.x >= b.x + b.w || b.x >= a.x + a.w ||
						    a.y >= b.y + b.h || b.y >= a.y + a.h);
				}
			}
		}
	rig_close(&r);
}

static void a_member_that_is_cut_off_is_behind(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	type_all(&r, (const char *[]){"put k old", "partition S3", "put k new", NULL});
	rig_draw(&r, 200, 55);
	assert_true(r.s.l.two_columns);
	expect(&r, "S2 log  revision 3");
	expect(&r, "S3 log  rev 2, 1 behind");
	expect(&r, "×▒");
	rig_close(&r);
}

static void a_partition_of_five_is_drawn(void **)
{
	struct rig r;

	rig_open_bare(&r, 5);
	rig_type(&r, "partition S1,S2");
	rig_draw(&r, 80, 24);
	expect(&r, "partition S1 S2 | S3 S4 S5");
	expect(&r, "revision 1");
	rig_draw(&r, 200, 55);
	expect(&r, "▒");
	rig_close(&r);
}

static void each_command_of_a_step_has_its_own_reply(void **)
{
	struct rig r;

	rig_open_demo(&r, 20);
	player_goto(r.p, 4, 0);
	rig_draw(&r, 80, 24);
	expect(&r, "--consistency=s → v1");
	expect(&r, "get web-1 --endpoints=S1\n   Error: context deadline");
	rig_draw(&r, 200, 55);
	expect(&r, "put …/web-1 x --endpoints=S1 &: Error: context");
	rig_close(&r);
}

static void a_watch_event_hides_no_later_command(void **)
{
	struct rig r;

	rig_open_demo(&r, 9);
	player_goto(r.p, 4, 0);
	rig_draw(&r, 120, 40);
	expect(&r, "> get /registry/pods/default/web-1");
	expect(&r, "LEADER, term"); /* and the diagram has the election, not only its last read */
	rig_close(&r);
}

static void a_waiting_lock_and_a_removed_member_say_so(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "lock m &");
	rig_draw(&r, 80, 24);
	assert_false(rig_shows(&r, "waiting for the lock"));
	assert_false(rig_shows(&r, "not a member"));
	rig_type(&r, "lock m &");
	rig_draw(&r, 80, 24);
	expect(&r, "> lock m &\n   waiting for the lock");
	rig_type(&r, "member remove S3");
	rig_draw(&r, 80, 24);
	expect(&r, "not a member");
	rig_close(&r);
}

/* etcdctl prints this line and exits with 0, although its last request has timed out. */
static void client_shows_what_the_command_printed(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	type_all(&r, (const char *[]){"lease grant 4", "lease keep-alive 1 &", "wait 1",
				      "kill S2 S3", "wait 9", NULL});
	rig_draw(&r, 120, 40);
	expect(&r, "expired or revoked.");
	assert_false(rig_shows(&r, "exit 1"));
	rig_close(&r);
}

static void a_table_is_whole_or_cut_at_the_edge(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "member list -w table");
	for (int columns = 80; columns <= 200; columns += 40) {
		int borders = 0;

		rig_draw(&r, columns, 40);
		for (int y = 0; y < r.c.rows; y++)
			borders += strstr(rig_row(&r, y), " +--") != NULL;
		assert_int_equal(borders, 3);
		assert_int_equal(rig_shows(&r, "IS LEARNER |"), columns >= 120);
	}
	rig_close(&r);
}

/* The web page has the demos without their output. */
static void a_lesson_without_recorded_output_shows_its_table(void **)
{
	struct buf err = {0};
	struct rig r;

	rig_open_bare(&r, 3);
	assert_true(scope_parse(&r.scope, "lesson",
				BYTES("#? Who?\nmember list -w table\n# Three.\n"), &err));
	assert_true(player_load(r.p, &r.scope, &err));
	player_step(r.p);
	rig_draw(&r, 200, 55);
	expect(&r, "IS LEARNER |");
	rig_close(&r);
}

static void a_removed_member_is_not_called_down(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	type_all(&r, (const char *[]){"kill S3", "wait 6", "member remove S3", NULL});
	rig_draw(&r, 80, 24);
	expect(&r, "S3 REMOVED");
	rig_close(&r);
}

static void the_store_marks_previous_rows_and_late_writes(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	type_all(&r, (const char *[]){"put a 1", "put a 2 --prev-kv", NULL});
	rig_draw(&r, 120, 40);
	expect(&r, "--prev-kv ► (2,0)");
	rig_close(&r);
	rig_open_demo(&r, -19);
	player_goto(r.p, 3, 0);
	rig_draw(&r, 120, 40);
	expect(&r, "after its error ► (6,0)");
	expect(&r, "commit√  apply√  ×REPLY");
	rig_close(&r);
}

/* Loads a demo of two steps whose last command is given, and returns its layout. */
static struct layout layout_of_demo(const char *last)
{
	struct buf text = {0}, err = {0};
	struct rig r;

	rig_open_bare(&r, 3);
	buf_printf(&text, "#? q\nget a\n#? r\n%s\n", last);
	assert_true(scope_parse(&r.scope, "lesson", buf_bytes(&text), &err) &&
		    player_load(r.p, &r.scope, &err));
	rig_draw(&r, 120, 40);
	struct layout l = r.s.l;

	rig_close(&r);
	buf_free(&text);
	return l;
}

static void spelling_does_not_change_the_layout(void **)
{
	static const char *const same[][2] = {{"partition S3", "part S3"},
					      {"put b 1", "put b \"use --lease here\""},
					      {"put b 1 --lease=1", "etcdctl put --lease 1 b 1"},
					      {"compact 1", "compaction 1"}};
	static const char *const faults[] = {"kill S1",
					     "cut S1 S2",
					     "timeout S2",
					     "net S1 S3 --loss=100%",
					     "disk S1 --delay=1s",
					     "pause-member S1",
					     "clock S1 --skew=1%"};

	for (size_t i = 0; i < sizeof same / sizeof *same; i++) {
		struct layout a = layout_of_demo(same[i][0]), b = layout_of_demo(same[i][1]);

		assert_memory_equal(a.title, b.title, sizeof a.title);
	}
	for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
		assert_true(layout_of_demo(faults[i]).part[PART_SEQUENCE].h > 7);
}

static void in_free_play_a_pane_does_not_jump_back(void **)
{
	static const char *const commands[] = {
	    "put a 1",	     "get a",	      "watch a",	   "put a 2",
	    "get a --rev=2", "lease grant 5", "put b 1 --lease=1", "get b",
	    "wait 6",	     "compact 3",     "drop w1",	   "put a 3",
	    "resume w1",     "kill S2",	      "put a 4",	   "restart S2",
	    "get a",	     "del a"};
	static const int sizes[][2] = {{80, 24}, {100, 30}, {120, 40}, {200, 55}};

	for (size_t z = 0; z < sizeof sizes / sizeof *sizes; z++) {
		struct layout seen[8];
		size_t n = 0;
		struct rig r;

		rig_open_bare(&r, 3);
		for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
			rig_type(&r, commands[i]);
			rig_draw(&r, sizes[z][0], sizes[z][1]);
			if (n && memcmp(seen[n - 1].title, r.s.l.title, sizeof r.s.l.title) == 0)
				continue;
			for (size_t k = 0; k < n; k++)
				assert_memory_not_equal(seen[k].title, r.s.l.title,
							sizeof r.s.l.title);
			assert_true(n < (z ? 3 : 5));
			seen[n++] = r.s.l;
		}
		rig_close(&r);
	}
}

static void the_diagram_appears_whenever_it_fits(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	type_all(&r, (const char *[]){"put a 1", "get a", "put a 2", NULL});
	rig_draw(&r, 100, 30);
	expect(&r, "MsgApp 3");
	rig_close(&r);
}

static void only_a_message_on_a_cut_link_ends_at_a_wall(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	type_all(&r, (const char *[]){"partition S2", "put a 1", NULL});
	rig_draw(&r, 120, 40);
	expect(&r, "×▒");
	assert_false(rig_shows(&r, "×▒─")); /* the message to S3 has a row of its own */
	type_all(&r, (const char *[]){"new", "partition S2", "kill S3", "put a 1 &", NULL});
	rig_draw(&r, 120, 40);
	expect(&r, "×▒");
	expect(&r, "×·");
	rig_type(&r, "cut client S2");
	rig_draw(&r, 120, 40);
	expect(&r, "cut client-S2");
	type_all(&r, (const char *[]){"new", "cut S2 S1 --oneway", NULL});
	rig_draw(&r, 120, 40);
	expect(&r, "cut S2→S1");
	rig_close(&r);
}

static void a_txn_is_tied_only_to_a_key_that_it_compares(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	type_all(&r, (const char *[]){"put a 1", "put b 1", "as A get a", "as B get b",
				      "as A txn if 'value(\"b\") = \"9\"' then 'put b 3'",
				      "as B txn if 'value(\"b\") = \"9\"' then 'put b 3'", NULL});
	rig_draw(&r, 120, 50);
	expect(&r, "B read mod 3");
	assert_false(rig_shows(&r, "A read mod"));
	rig_close(&r);
}

static void the_store_names_the_rows_that_it_omits(void **)
{
	struct rig r;

	rig_open_demo(&r, 3);
	player_goto(r.p, 5, 0);
	rig_draw(&r, 80, 24);
	expect(&r, "… (2,0) (3,0)  ");
	player_step(r.p);
	rig_draw(&r, 80, 24);
	expect(&r, "… (6,0) ×(2,0)");
	rig_close(&r);
}

static void a_watcher_of_all_keys_says_so(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "watch '' --prefix");
	rig_draw(&r, 80, 24);
	expect(&r, "w1 all keys");
	rig_close(&r);
}

static void the_title_of_members_has_the_direction_of_a_cut(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "cut S2 S1 --oneway; cut S2 S3 --oneway");
	rig_draw(&r, 120, 40);
	assert_contains(rig_row(&r, r.s.l.title[PANE_MEMBERS]), "cut S2→S1 S2→S3");
	rig_close(&r);
}

static void the_title_of_client_has_the_exit_status(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "put a 1; put a 2; compact 3; watch a --rev=2");
	rig_draw(&r, 120, 40);
	assert_contains(rig_row(&r, r.s.l.title[PANE_CLIENT]), " exit 5 ");
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(no_title_moves_within_a_demo),
	    cmocka_unit_test(the_subject_has_more_rows_than_healthy_members),
	    cmocka_unit_test(keys_stay_whole_where_a_command_can_be_wrapped),
	    cmocka_unit_test(the_first_of_many_pre_votes_stays_in_the_diagram),
	    cmocka_unit_test(panes_never_overlap),
	    cmocka_unit_test(a_member_that_is_cut_off_is_behind),
	    cmocka_unit_test(a_partition_of_five_is_drawn),
	    cmocka_unit_test(each_command_of_a_step_has_its_own_reply),
	    cmocka_unit_test(a_watch_event_hides_no_later_command),
	    cmocka_unit_test(a_waiting_lock_and_a_removed_member_say_so),
	    cmocka_unit_test(client_shows_what_the_command_printed),
	    cmocka_unit_test(a_table_is_whole_or_cut_at_the_edge),
	    cmocka_unit_test(a_lesson_without_recorded_output_shows_its_table),
	    cmocka_unit_test(a_removed_member_is_not_called_down),
	    cmocka_unit_test(the_store_marks_previous_rows_and_late_writes),
	    cmocka_unit_test(spelling_does_not_change_the_layout),
	    cmocka_unit_test(in_free_play_a_pane_does_not_jump_back),
	    cmocka_unit_test(the_diagram_appears_whenever_it_fits),
	    cmocka_unit_test(only_a_message_on_a_cut_link_ends_at_a_wall),
	    cmocka_unit_test(a_txn_is_tied_only_to_a_key_that_it_compares),
	    cmocka_unit_test(the_store_names_the_rows_that_it_omits),
	    cmocka_unit_test(a_watcher_of_all_keys_says_so),
	    cmocka_unit_test(the_title_of_members_has_the_direction_of_a_cut),
	    cmocka_unit_test(the_title_of_client_has_the_exit_status),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

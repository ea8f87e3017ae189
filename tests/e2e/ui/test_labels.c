/* What the panes and STORY say about snapshots, learners and a selected entry. */
#include "support.h"

#define LEARNER "member add S4 --learner --peer-urls=http://127.0.0.1:42380; start S4; "

static const char *play(struct rig *r, const char *commands)
{
	rig_open_bare(r, 3);
	rig_type(r, "new --etcd=3.6 --snapshot-catchup-entries=2");
	rig_type_each(r, commands);
	return rig_draw(r, 130, 40);
}

static const char *choose(struct rig *r, enum selection_kind kind, int64_t id)
{
	selection_keep(&r->v.selected, (struct selection){.kind = kind, .id = id});
	return rig_draw(r, 130, 40);
}

static void demo_11_draws_the_snapshot_of_its_answer(void **)
{
	struct rig r;

	rig_open_demo(&r, 11);
	player_goto(r.p, 3, 0);
	assert_contains(player_next_answer(r.p), "12");
	assert_contains(rig_draw(&r, 80, 24), "snapshot 12 [11 put");
	rig_close(&r);
}

/* etcd 3.6 takes a snapshot in memory once it has applied more than 100 entries. */
static void a_snapshot_in_memory_has_its_own_index(void **)
{
	struct rig r;

	play(&r, "kill S3");
	for (int i = 0; i < 100; i++)
		rig_type(&r, "put a 1");
	assert_contains(rig_draw(&r, 130, 40), "snapshot 101 [100");
	rig_type_each(&r, "disk S3 --delay=5s; restart S3; wait 1");
	assert_int_equal(server_first_index(world_member(player_world(r.p), 3)), 102);
	rig_draw(&r, 130, 40);
	assert_contains(rig_row(&r, r.s.l.part[PART_LOGS].y + 2), "snapshot 101");
	rig_close(&r);
}

static void a_learner_is_one_from_its_start(void **)
{
	struct rig r;

	assert_contains(play(&r, LEARNER), "◌S4 learner");
	assert_contains(choose(&r, SELECT_MEMBER, 4), "S4 is a learner");
	rig_close(&r);
}

static void a_learner_does_not_count_towards_a_quorum(void **)
{
	struct rig r;

	play(&r, LEARNER "wait 1; kill S2 S3; put a 1");
	assert_contains(rig_draw(&r, 100, 40), "on S1 (1 of 3 voters, quorum 2)");
	assert_contains(choose(&r, SELECT_ENTRY, 3), "fsync 1 of 3");
	assert_contains(r.picture.p, "is on 2 disks (1 of 3 voters)");
	rig_type_each(&r, "kill S1; disk S1 --wipe; why");
	assert_non_null(bytes_find(player_output(r.p), BYTES("voter's disk")));
	rig_close(&r);
}

static void the_strip_counts_no_learner(void **)
{
	struct rig r;

	assert_contains(play(&r, LEARNER "kill S2 S3; get a"), "1 of 3");
	assert_false(rig_shows(&r, "majority√"));
	rig_close(&r);
	play(&r, "new --etcd=3.6 --members=5; member add S6 --learner "
		 "--peer-urls=http://127.0.0.1:62380; start S6; wait 1; "
		 "disk S4 --delay=200ms; kill S1 S5; wait 1.3");
	assert_contains(rig_draw(&r, 130, 40), "ACK 2 of 5");
	rig_close(&r);
}

/* The command began at 0 s, and the server appended these entries later. */
static void an_entry_is_not_dated_by_its_command(void **)
{
	static const char *const sessions[] = {"lease grant 5; wait 10",
					       "put a 1; kill S1; wait 3"};

	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++) {
		struct rig r;

		play(&r, sessions[i]);
		assert_contains(choose(&r, SELECT_ENTRY, 3), "by the server, during step");
		assert_false(rig_shows(&r, ", at 0 s"));
		rig_close(&r);
	}
}

static void a_stale_value_is_only_its_members_newest(void **)
{
	struct rig r;

	play(&r, "put a 1; partition S3; put a 2; get a --endpoints=S3 --consistency=s");
	assert_contains(choose(&r, SELECT_ENTRY, 2), "It is S3's newest value.");
	rig_close(&r);
}

static void the_label_of_t_names_the_next_mode(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "put k a");
	r.v.focus = PANE_TRACE;
	r.v.trace = TRACE_PANE_LIST;
	assert_contains(rig_draw(&r, 80, 24), "t close");
	r.v.trace = TRACE_PANE_LADDER;
	assert_contains(rig_draw(&r, 80, 24), "t list");
	r.v.find[0] = 'k'; /* a search draws a list, but keeps the mode */
	assert_contains(rig_draw(&r, 80, 24), "t list");
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(demo_11_draws_the_snapshot_of_its_answer),
	    cmocka_unit_test(a_snapshot_in_memory_has_its_own_index),
	    cmocka_unit_test(a_learner_is_one_from_its_start),
	    cmocka_unit_test(a_learner_does_not_count_towards_a_quorum),
	    cmocka_unit_test(the_strip_counts_no_learner),
	    cmocka_unit_test(an_entry_is_not_dated_by_its_command),
	    cmocka_unit_test(a_stale_value_is_only_its_members_newest),
	    cmocka_unit_test(the_label_of_t_names_the_next_mode),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

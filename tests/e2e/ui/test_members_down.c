/* What CLIENT and STORY show while members are down. */
#include "support.h"

static void assert_every_member(struct rig *r, int columns, int rows)
{
	const char *picture = rig_draw(r, columns, rows);

	assert_contains(picture, ":2379");
	assert_contains(picture, ":22379");
	assert_contains(picture, ":32379");
}

static void endpoint_commands_show_every_member(void **)
{
	static const char *const inputs[] = {
	    "set etcd 3.6; endpoint health --cluster", "kill S3; endpoint health --cluster",
	    "endpoint status --cluster", "endpoint hashkv --cluster -w table"};
	struct rig r;

	rig_open_bare(&r, 3);
	for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++) {
		rig_type_each(&r, inputs[i]);
		assert_every_member(&r, 80, 24);
		assert_every_member(&r, 100, 30);
	}
	rig_close(&r);
}

static void an_exported_step_shows_every_member(void **)
{
	struct rig r;

	rig_open_script(&r, "# Failover\nset etcd 3.6\n\n# Look at the column IS LEADER.\n"
			    "kill S1\nwait 3\nendpoint status --cluster -w table\n");
	player_seek(r.p, player_end(r.p));
	r.v.live = false;
	assert_every_member(&r, 80, 24);
	assert_every_member(&r, 120, 40);
	rig_close(&r);
}

static void other_failures_keep_the_timeline(void **)
{
	static const char *const inputs[] = {
	    "lease grant 5; lease keep-alive 1",
	    "lease grant 3; lease keep-alive 1 &; partition S3; get a --endpoints=S3",
	    "kill S2 S3; put a 1"};

	for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type(&r, "set etcd 3.6");
		rig_type_each(&r, inputs[i]);
		rig_draw(&r, 80, 24);
		assert_true(r.s.l.part[PART_SEQUENCE].h >= SEQUENCE_ROWS_OF_A_PUT);
		rig_close(&r);
	}
}

static void an_expired_lock_blocks_nobody(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "set etcd 3.6; lock m --ttl=5 &; kill r1; partition S3; wait 1");
	assert_contains(rig_draw(&r, 120, 40), "contenders");
	rig_type_each(&r, "wait 8; kill S1 S2; wait 1"); /* S3 has missed the expiry */
	assert_lacks(rig_draw(&r, 120, 40), "contenders");
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(endpoint_commands_show_every_member),
	    cmocka_unit_test(an_exported_step_shows_every_member),
	    cmocka_unit_test(other_failures_keep_the_timeline),
	    cmocka_unit_test(an_expired_lock_blocks_nobody),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

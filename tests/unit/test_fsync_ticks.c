/* Raft's timers while a member waits for its disk.
 *
 * The expected results are those of three members of etcd 3.4.23 and 3.5.16, with pre-vote and delayed
 * fsyncs.  Their times are known to the nearest second. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "shell_help.h"

enum { POLL_MS = 100, PATIENCE_MS = 30000 };

typedef bool world_test(const struct world *w);

static int start_cluster(void **state)
{
	const char *version_setting = *state;
	struct shell *s = shell_with(3);

	assert_string_equal(say(s, version_setting), "");
	*state = s;
	return 0;
}

static int stop_cluster(void **state)
{
	shell_free(*state);
	return 0;
}

static enum raft_state role_of(const struct world *w, unsigned member)
{
	return raft_role(world_member(w, member)->raft);
}

static bool s1_has_stepped_down(const struct world *w)
{
	return role_of(w, 1) != STATE_LEADER;
}

static bool s2_or_s3_campaigns(const struct world *w)
{
	return role_of(w, 2) != STATE_FOLLOWER || role_of(w, 3) != STATE_FOLLOWER;
}

static bool has_leader(const struct world *w)
{
	return world_leader(w) != 0;
}

static bool s2_has_applied_entry_2(const struct world *w)
{
	return world_member(w, 2)->applied >= 2;
}

/* Returns the time until the test passes, to the nearest second.  `load` is typed every 100 ms, unless it is NULL. */
static int64_t seconds_until(struct shell *s, world_test *test, const char *load)
{
	int64_t waited_ms = 0;

	for (; !test(s->w) && waited_ms < PATIENCE_MS; waited_ms += POLL_MS) {
		if (load)
			say(s, load);
		say(s, "wait 100ms");
	}
	return (waited_ms + 500) / 1000;
}

static void a_slow_leader_with_one_follower_keeps_leading(void **state)
{
	struct shell *s = *state;

	say(s, "kill S3");
	say(s, "disk S1 --delay=3s");
	assert_string_equal(say(s, "put a 1"), "OK\n");
	say(s, "wait 8");
	assert_string_equal(say(s, "put b 1"), "OK\n");
	assert_string_equal(say(s, "leader"), "S1 is the leader in term 1\n");
}

static void a_lock_outlasts_a_slow_leader_with_one_follower(void **state)
{
	struct shell *s = *state;

	say(s, "lock L &");
	say(s, "disk S1 --delay=3s");
	say(s, "put a 1 &");
	say(s, "kill S3");
	say(s, "wait 6");
	say(s, "restart S3");
	say(s, "wait 9");
	assert_string_equal(say(s, "get L --prefix --keys-only"), "L/1\n\n");
}

static void an_isolated_leader_that_is_always_busy_steps_down(void **state)
{
	struct shell *s = *state;

	say(s, "disk S1 --delay=600ms");
	say(s, "partition S1");
	assert_in_range(seconds_until(s, s1_has_stepped_down, "put a 1 --endpoints=S1 &"), 7, 13);
}

static void an_isolated_leader_steps_down_only_after_its_fsync(void **state)
{
	struct shell *s = *state;

	say(s, "disk S1 --delay=6s");
	say(s, "put a 1 &");
	say(s, "partition S1");
	assert_int_equal(seconds_until(s, s1_has_stepped_down, NULL), 8);
}

static void followers_campaign_only_after_their_fsync(void **state)
{
	struct shell *s = *state;

	say(s, "disk S2 S3 --delay=4s");
	say(s, "put a 1 &");
	say(s, "kill S1");
	assert_in_range(seconds_until(s, s2_or_s3_campaigns, NULL), 5, 6);
}

/* S2 campaigns first.  It writes its vote, and then its first entry. */
static void a_slow_candidate_serves_after_two_fsyncs(void **state)
{
	struct shell *s = *state;

	say(s, "disk S2 --delay=5s");
	say(s, "kill S1");
	assert_int_equal(seconds_until(s, has_leader, NULL), 6);
	assert_int_equal(6 + seconds_until(s, s2_has_applied_entry_2, NULL), 11);
}

/* S2 campaigns first, and gives up each round before S3 has written its vote. */
static void a_slow_voter_prevents_an_election(void **state)
{
	struct shell *s = *state;

	say(s, "disk S3 --delay=5s");
	say(s, "kill S1");
	assert_true(seconds_until(s, has_leader, NULL) > 25);
}

#define ON_VERSION(test, version)                                                                  \
	cmocka_unit_test_prestate_setup_teardown(test, start_cluster, stop_cluster,                \
						 (char[]){"set etcd " version})
#define ON_EACH_VERSION(test)                                                                      \
	ON_VERSION(test, "3.4"), ON_VERSION(test, "3.5"), ON_VERSION(test, "3.6")

int main(void)
{
	const struct CMUnitTest tests[] = {
	    ON_EACH_VERSION(a_slow_leader_with_one_follower_keeps_leading),
	    ON_EACH_VERSION(a_lock_outlasts_a_slow_leader_with_one_follower),
	    ON_EACH_VERSION(an_isolated_leader_that_is_always_busy_steps_down),
	    ON_EACH_VERSION(an_isolated_leader_steps_down_only_after_its_fsync),
	    ON_EACH_VERSION(followers_campaign_only_after_their_fsync),
	    ON_EACH_VERSION(a_slow_candidate_serves_after_two_fsyncs),
	    ON_EACH_VERSION(a_slow_voter_prevents_an_election),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

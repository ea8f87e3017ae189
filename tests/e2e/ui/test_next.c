/* What SPACE and the other keys do at the end of free play. */
#include "pty.h"
#include "support.h"

#include <unistd.h>

#include "../../suite/seed.h"
#include "base/prng.h"
#include "session/player/forecast.h"

#define RIGHT "\033OC"
#define DOWN "\033OB"

static struct seen *start_with(const char *lines)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":");
	press(s, lines);
	return s;
}

static void space_runs_to_the_election_and_the_catch_up(void **)
{
	struct seen *s = start_with("put a 1\rkill S1\r");

	assert_shows(s, "SPACE election");
	press(s, " ");
	assert_shows(s, "S2 LEADER");
	assert_shows(s, "> wait 1");
	press(s, " ");
	assert_shows(s, "`restart S1`");
	assert_shows(s, "S2 became the leader");
	assert_shows(s, "clock 1 s");
	press(s, "put a 2\rrestart S1\r ");
	assert_shows(s, "S1 follower");
	assert_false(shows(s, "behind"));
	stop(s);
}

static void space_runs_to_an_expiry_or_names_the_wait(void **)
{
	struct seen *s = start_with("lease grant 60\rlease grant 600\rput a 1 --lease=1\r");

	assert_shows(s, "SPACE expiry");
	press(s, " ");
	assert_shows(s, "EXPIRED at 60 s");
	press(s, " ");
	assert_shows(s, "`wait 541`");
	assert_shows(s, "clock 60 s");
	stop(s);
}

static void space_runs_to_a_step_down(void **)
{
	struct seen *s = start_with("kill S2 S3\r");

	assert_shows(s, "SPACE step-down");
	press(s, " ");
	assert_shows(s, "S1 is no longer the leader");
	stop(s);
}

static void stepping_goes_through_an_election(void **)
{
	struct seen *s = start_with("kill S1\rstepping on\r" RIGHT RIGHT RIGHT);

	assert_shows(s, "clock 0 s");
	press(s, " ");
	assert_shows(s, "S2's election timer runs out");
	press(s, " ");
	assert_shows(s, "(a pre-vote)");
	press(s, "step command\r");
	assert_shows(s, "S2 LEADER");
	press(s, "put a 1\r ");
	assert_shows(s, "waiting for S2");
	press(s, "   ");
	assert_shows(s, "S3 sends S2 an acknowledgement");
	stop(s);
}

static void enter_and_right_do_not_move_the_clock(void **)
{
	struct seen *s = start_with("kill S1\r" RIGHT "\033");

	press(s, "\r" RIGHT "]");
	assert_shows(s, "> kill S1");
	assert_shows(s, "clock 0 s");
	press(s, DOWN);
	assert_shows(s, "clock 1 s");
	stop(s);
}

/* Who leads, and how far each member has committed. */
static uint64_t digest_of_members(const struct world *w)
{
	uint64_t digest = 0;

	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);

		digest = digest * 1000 + m->applied * 2 + (member_role(m) == ROLE_LEADER);
	}
	return digest;
}

/* The forecast changes nothing.  Nothing happens until the tick before its time, and then what it names
 * does.  Returns false if it names nothing. */
static bool check_forecast(struct rig *r)
{
	const struct world *w = player_world(r->p);
	uint64_t events = w->events, members = digest_of_members(w);
	struct forecast next = player_forecast(r->p);
	int64_t quiet_ms = next.what ? next.in_ms - w->cfg.heartbeat_ms - 1 : FORECAST_MS;

	assert_int_equal(w->events, events);
	if (quiet_ms > 0) {
		player_wait(r->p, quiet_ms);
		assert_int_equal(happening_of_command(player_shell(r->p)), HAPPENS_NOTHING);
		assert_int_equal(digest_of_members(player_world(r->p)), members);
	}
	if (!next.what)
		return false;
	player_wait(r->p, quiet_ms > 0 ? next.in_ms - quiet_ms : next.in_ms);
	assert_int_equal(happening_of_command(player_shell(r->p)), next.what);
	return true;
}

static void a_forecast_comes_true(void **)
{
	enum { SESSIONS = 6, COMMANDS = 8 };
	static const char *const commands[] = {"kill S1",
					       "restart S1",
					       "partition S2",
					       "partition S1",
					       "heal",
					       "put a 1 &",
					       "lease grant 7",
					       "watch a",
					       "as A lock j --ttl=5 &",
					       "disk S3 --delay=300ms",
					       "kill S3",
					       "restart S3"};
	unsigned forecasts = 0;

	for (uint64_t seed = 1; seed <= SESSIONS; seed++) {
		struct prng prng = {test_seed(seed)};
		struct rig r;

		rig_open_bare(&r, 3);
		for (int i = 0; i < COMMANDS; i++) {
			rig_type(&r,
				 commands[prng_below(&prng, sizeof commands / sizeof *commands)]);
			forecasts += check_forecast(&r);
		}
		rig_close(&r);
	}
	if (test_seed_is_default())
		assert_true(forecasts >= SESSIONS);
}

/* Saves two puts, opens that script, and goes to its end. */
static struct seen *reopen(void)
{
	assert_int_equal(chdir(state_dir), 0);
	stop(start_with("put a 1\r# the second key\rput b 2\rsave saved.scope --force\r"));
	struct seen *s = start(80, 24, (const char *const[]){"saved.scope", NULL});

	sync_screen(s);
	press(s, ":goto end\r");
	return s;
}

static void a_continued_script_runs_to_the_election(void **)
{
	struct seen *s = reopen();

	press(s, " ");
	assert_shows(s, "This is the end.");
	assert_shows(s, "the second key");
	press(s, "kill S1\r");
	assert_shows(s, "SPACE election");
	press(s, " ");
	assert_shows(s, "S2 became the leader");
	assert_shows(s, "step 2 of 2");
	stop(s);
	s = start(80, 24, (const char *const[]){"--restore", NULL});
	sync_screen(s);
	assert_shows(s, "S2 LEADER");
	press(s, ":lease grant 5\r");
	assert_shows(s, "SPACE expiry");
	stop(s);
}

static void a_continued_script_goes_through_a_stepped_command(void **)
{
	struct seen *s = reopen();

	press(s, "stepping on\rput c 3\rleave\r");
	assert_shows(s, "SPACE next");
	for (int i = 0; i < 20 && !shows(s, "header.revision 4"); i++) {
		press(s, i % 2 ? DOWN : " ");
		assert_lacks(screen_text(s), "This is the end");
	}
	assert_shows(s, "header.revision 4");
	stop(s);
}

static void the_clock_runs_in_a_continued_script(void **)
{
	struct seen *s = reopen();

	press(s, "kill S1\rplay 4\r");
	wait_until_shown(s, "S2 LEADER");
	assert_shows(s, "step 2 of 2");
	press(s, "pause\rsave continued.scope\r");
	stop(s);
	s = start(80, 24, (const char *const[]){"continued.scope", NULL});
	sync_screen(s);
	press(s, ":goto end\r");
	assert_shows(s, "S2 LEADER");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(space_runs_to_the_election_and_the_catch_up),
	    cmocka_unit_test(space_runs_to_an_expiry_or_names_the_wait),
	    cmocka_unit_test(space_runs_to_a_step_down),
	    cmocka_unit_test(stepping_goes_through_an_election),
	    cmocka_unit_test(enter_and_right_do_not_move_the_clock),
	    cmocka_unit_test(a_forecast_comes_true),
	    cmocka_unit_test(a_continued_script_runs_to_the_election),
	    cmocka_unit_test(a_continued_script_goes_through_a_stepped_command),
	    cmocka_unit_test(the_clock_runs_in_a_continued_script),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

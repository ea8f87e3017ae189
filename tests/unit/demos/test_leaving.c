/* A command that is typed anywhere in a demo begins a branch, and leaves the demo unchanged. */
#include <glob.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "demo.h"

/* From this event of a command on, the player finishes the command instead of repeating its events
 * in the new branch. */
enum { LATE_EVENT = 1001 };

/* The commands that were typed at LATE_EVENT. */
struct late_commands {
	size_t in_earlier_step, in_last_step;
};

static void type_put(struct player *p)
{
	struct command_line l = {0};
	struct buf out = {0}, err = {0};

	assert_true(command_line_read(&l, BYTES("put /typed 1"), &err));
	assert_int_equal(player_line(p, &l, &out, &err), SHELL_OK);
	command_line_free(&l);
	buf_free(&out);
	buf_free(&err);
}

static void leave_and_return(struct player *p)
{
	struct player_position at = player_at(p);
	size_t steps = player_steps(p), inputs = player_end(p).input;

	type_put(p);
	if (!player_back_to_script(p))
		fail_msg("%s: no branch at event %d of input %zu", player_title(p), (int)at.event,
			 at.input);
	assert_int_equal(player_steps(p), steps);
	assert_int_equal(player_end(p).input, inputs);
	if (at.event < LATE_EVENT)
		assert_true(player_seek(p, at));
}

/* Released journals and pipes rely on this exception. */
static void continue_last_step(struct player *p)
{
	size_t branches = player_branches(p);

	type_put(p);
	assert_int_equal(player_branches(p), branches);
	assert_string_equal(player_branch_name(p), "main");
}

/* It moves only forward, because a command before steps that have run begins a branch in any case. */
static void leave_in_every_command(const char *path, struct late_commands *late)
{
	struct demo_rig d;

	demo_open_file(&d, path);
	struct player *p = d.player;

	player_keep_lessons(p, true);
	do {
		uint64_t event = player_at(p).event;

		if (event == LATE_EVENT && player_step_number(p) == player_steps(p)) {
			continue_last_step(p);
			late->in_last_step++;
			break;
		}
		if (event <= 1 || event == LATE_EVENT)
			leave_and_return(p);
		late->in_earlier_step += event == LATE_EVENT;
	} while (position_cmp(player_at(p), player_end(p)) < 0 && player_step_event(p));
	demo_close(&d);
}

static struct late_commands leave_each(const char *pattern)
{
	struct late_commands late = {0};
	glob_t found;

	assert_int_equal(glob(pattern, 0, NULL, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++)
		leave_in_every_command(found.gl_pathv[i], &late);
	globfree(&found);
	return late;
}

static void a_demo_with_a_long_step(void **)
{
	assert_true(leave_each("demos/21-*.scope").in_earlier_step > 0);
}

static void slow_every_demo_and_incident(void **)
{
	struct late_commands late = leave_each("demos/*.scope");

	assert_true(late.in_earlier_step > 0 && late.in_last_step > 0);
	assert_true(leave_each("demos/incidents/*.scope").in_earlier_step > 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_demo_with_a_long_step),
					   cmocka_unit_test(slow_every_demo_and_incident)};

	return cmocka_run_group_tests_name("leaving", tests, NULL, NULL);
}

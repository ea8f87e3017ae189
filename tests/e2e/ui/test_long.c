/* A long script on the screen: it opens before it has been read, and a jump through it shows that it
 * goes on and can be stopped. */
#include <stdio.h>

#include "pty.h"

enum { PUTS = 20000 };

/* Opens a script of many puts with these lines around them. */
static struct seen *open_script(const char *first, const char *last)
{
	char path[300];

	snprintf(path, sizeof path, "%s/long.scope", state_dir);
	FILE *f = fopen(path, "w");
	assert_non_null(f);
	fputs(first, f);
	for (int i = 0; i < PUTS; i++)
		fprintf(f, "put /key/%d value\n", i);
	fputs(last, f);
	fclose(f);
	return start(120, 40, (const char *const[]){path, NULL});
}

static void the_first_frame_comes_before_the_rest(void **)
{
	struct seen *s = open_script("", "");

	wait_for(s, "+: ");
	press(s, "  ");
	assert_shows(s, "step 2 of 20000");
	stop(s);
}

static void a_jump_shows_its_way_and_stops(void **)
{
	struct seen *s = open_script("put a 1\nwait 100000h\n", "");

	sync_screen(s);
	type(s, "\033OF");
	wait_for(s, "Ctrl-C stops");
	type(s, "\003");
	wait_for(s, "continues");
	sync_screen(s);
	assert_shows(s, "Stopped");
	assert_shows(s, "step 2 of 20002");
	stop(s);
}

static void a_late_mistake_ends_the_program(void **)
{
	struct seen *s = open_script("", "nonsense\n");

	wait_for(s, "long.scope:20001: ");
	assert_int_equal(ended(s), 2);
	assert_restored(s);
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_first_frame_comes_before_the_rest),
	    cmocka_unit_test(a_jump_shows_its_way_and_stops),
	    cmocka_unit_test(a_late_mistake_ends_the_program),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

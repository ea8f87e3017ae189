/* What the program learns from the terminal's responses: its background, and the link's speed. */
#include "pty.h"

#include <string.h>
#include <unistd.h>

static const char *const demo1[] = {"demo", "1", NULL};
static const char identity_query[] = "\033[c", identity[] = "\033[?62;22c";

/* The program waits only briefly for the response, so a busy machine may need another attempt. */
static bool chooses_light_theme(const char *response)
{
	bool is_light = false;

	for (int attempt = 0; attempt < 3 && !is_light; attempt++) {
		struct seen *s = start(80, 24, demo1);
		wait_for(s, "\033]11;?");
		type(s, response);
		press(s, ":theme auto\r");
		is_light = shows(s, "Theme light");
		assert_true(is_light || shows(s, "Theme dark"));
		assert_false(shows(s, "rgb"));
		stop(s);
	}
	return is_light;
}

static void the_auto_theme_follows_the_background(void **)
{
	assert_true(chooses_light_theme("\033]11;rgb:ffff/ffff/ffff\033\\"));
	assert_true(chooses_light_theme("\033]11;rgb:fd/f6/e3\a"));
	assert_false(chooses_light_theme("\033]11;rgb:0000/2b2b/3636\033\\"));
	assert_false(chooses_light_theme("\033]11;rgb:ffff/\a"));
	assert_false(chooses_light_theme(identity));
}

/* Returns once the program has sent its first frame, and the query that follows it. */
static struct seen *start_measuring(const char *motion)
{
	const char *const env[] = {"ETCDSCOPE_TEST", "0", "ETCDSCOPE_MOTION", motion, NULL};
	struct seen *s = start_as("xterm-256color", 80, 24, demo1, env);

	wait_for(s, identity_query);
	buf_clear(&s->raw);
	type(s, identity);
	wait_for(s, identity_query);
	return s;
}

static size_t bytes_of_three_steps(const char *motion, unsigned delay_ms)
{
	struct seen *s = start_measuring(motion);

	usleep(delay_ms * 1000);
	type(s, identity);
	buf_clear(&s->raw);
	for (int step = 0; step < 3; step++) {
		type(s, " ");
		assert_true(pump(s, PATIENCE_MS));
		wait_for_silence(s, 300);
	}
	type(s, "q");
	assert_int_equal(ended(s), 0);
	size_t n = s->raw.n;
	stop(s);
	return n;
}

static void a_slow_link_turns_motion_off(void **)
{
	size_t still = bytes_of_three_steps("off", 0);

	assert_int_equal(bytes_of_three_steps("auto", 1200), still);
	assert_true(bytes_of_three_steps("auto", 0) > still);
	assert_true(bytes_of_three_steps("on", 1200) > still);
}

static void the_shell_gets_no_response(void **)
{
	struct seen *s = start_measuring("off");
	struct termios modes;
	char left;

	type(s, "q");
	usleep(100000);
	type(s, identity);
	assert_int_equal(ended(s), 0);
	assert_int_equal(tcgetattr(s->keep, &modes), 0);
	cfmakeraw(&modes);
	modes.c_cc[VMIN] = 0;
	assert_int_equal(tcsetattr(s->keep, TCSANOW, &modes), 0);
	assert_int_equal(read(s->keep, &left, 1), 0);
	stop(s);
}

static void the_locale_name_of_macos_means_utf8(void **)
{
	static const char *const env[] = {"LC_ALL", "", "LC_CTYPE", "UTF-8", NULL};
	struct seen *s = start_as("xterm-256color", 80, 24, demo1, env);

	sync_screen(s);
	assert_shows(s, "─");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_auto_theme_follows_the_background),
	    cmocka_unit_test(a_slow_link_turns_motion_off),
	    cmocka_unit_test(the_shell_gets_no_response),
	    cmocka_unit_test(the_locale_name_of_macos_means_utf8),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

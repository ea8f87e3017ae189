/* Input during an animation.  The slow suites repeat these tests under the sanitizers.
 *
 * usage: test_interruptions [SESSIONS]
 */
#include "pty.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "../../suite/seed.h"
#include "base/prng.h"
#include "base/text.h"
#include "base/vec.h"
#include "tui/layout/pane.h"
#include "tui/screen/keys.h"

static const char *const motion_on[] = {"ETCDSCOPE_MOTION", "on", NULL};
static const char *const demo4[] = {"demo", "4", NULL};
static unsigned long sessions = 6;

struct input {
	char bytes[32];
};

static VEC(struct input) inputs;

/* What an xterm sends for a key that is not a character; NULL for a character. */
static const char *sequence_of(uint32_t key)
{
	static const char *const sequences[] = {
	    [K_UP - K_UP] = "\033OA",	    [K_DOWN - K_UP] = "\033OB",
	    [K_LEFT - K_UP] = "\033OD",	    [K_RIGHT - K_UP] = "\033OC",
	    [K_HOME - K_UP] = "\033OH",	    [K_END - K_UP] = "\033OF",
	    [K_PAGE_UP - K_UP] = "\033[5~", [K_PAGE_DOWN - K_UP] = "\033[6~",
	    [K_DELETE - K_UP] = "\033[3~",  [K_BACKSPACE - K_UP] = "\177",
	    [K_BACK_TAB - K_UP] = "\033[Z", [K_F1 - K_UP] = "\033OP",
	    [K_F1 + 1 - K_UP] = "\033OQ",   [K_F1 + 2 - K_UP] = "\033OR",
	    [K_F1 + 3 - K_UP] = "\033OS",   [K_F5 - K_UP] = "\033[15~",
	    [K_F10 - K_UP] = "\033[21~"};

	if (key < KEY_CODE_FIRST)
		return NULL;
	assert_true(key - K_UP < sizeof sequences / sizeof *sequences);
	assert_non_null(sequences[key - K_UP]);
	return sequences[key - K_UP];
}

static void add_input(const char *bytes)
{
	struct input in;

	for (size_t i = 0; i < inputs.n; i++)
		if (strcmp(inputs.v[i].bytes, bytes) == 0)
			return;
	snprintf(in.bytes, sizeof in.bytes, "%s", bytes);
	vec_push(&inputs, in);
}

/* These end or stop the program, so they have a test of their own. */
static bool leaves(uint32_t key)
{
	return key == 'q' || key == K_F10 || key == ('C' & 0x1f) || key == ('D' & 0x1f) ||
	       key == ('Z' & 0x1f);
}

static void add_key(uint32_t key)
{
	char utf8[8] = "";

	if (!key || leaves(key))
		return;
	if (!sequence_of(key))
		utf8_encode(utf8, key);
	add_input(sequence_of(key) ? sequence_of(key) : utf8);
}

/* A click, a drag and both directions of the wheel. */
static void add_mouse(int x, int y)
{
	char bytes[64];

	for (int drag = 0; drag < 2; drag++) {
		snprintf(bytes, sizeof bytes, "\033[<0;%d;%dM\033[<0;%d;%dm", x, y, x + 9 * drag,
			 y);
		add_input(bytes);
		snprintf(bytes, sizeof bytes, "\033[<%d;%d;%dM", 64 + drag, x, y);
		add_input(bytes);
	}
}

static int list_inputs(void **state)
{
	for (size_t i = 0; i < key_count(); i++)
		for (int k = 0; k < KEYS_PER_BINDING; k++)
			add_key(key_table[i].key[k]);
	for (uint32_t pane = PANE_CLIENT; pane < PANE_COUNT; pane++)
		add_key('0' + pane);
	for (int y = 4; y < 30; y += 4)
		add_mouse(50, y);
	add_input("\033[200~put a 1\nget a\n\033[201~");
	return make_state_dir(state);
}

static bool is_moving(struct seen *s)
{
	return shows(s, " skips ");
}

/* Undoes whatever the last input opened or chose, and starts a put with that focus. */
static void start_animation(struct seen *s, enum pane_number focus)
{
	char keys[32];

	for (int i = 0; i < 4; i++)
		press(s, "\033");
	press(s, ":demo 4\r");
	press(s, "\033");
	snprintf(keys, sizeof keys, focus ? "%d " : " ", focus);
	press(s, keys);
}

static void slow_every_input_with_every_focus(void **)
{
	for (enum pane_number focus = PANE_STAGE; focus < PANE_COUNT; focus++) {
		struct seen *s = NULL;
		size_t interrupted = 0;

		for (size_t i = 0; i < inputs.n; i++) {
			if (!s) {
				s = start_as("xterm-256color", 100, 30, demo4, motion_on);
				sync_screen(s);
			}
			start_animation(s, focus);
			if (!is_moving(s) &&
			    focus != PANE_TRACE) { /* a key has turned motion off */
				stop(s);
				s = start_as("xterm-256color", 100, 30, demo4, motion_on);
				sync_screen(s);
				start_animation(s, focus);
			}
			interrupted += is_moving(s);
			press(s, inputs.v[i].bytes);
		}
		stop(s);
		/* The trace covers STORY's hint.  A busy machine can end an animation early. */
		assert_true(focus == PANE_TRACE || interrupted > inputs.n * 9 / 10);
	}
}

static void quitting_during_an_animation(void **)
{
	static const char *const keys[] = {"q", "\033[21~"};

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		struct seen *s = start_as("xterm-256color", 100, 30, demo4, motion_on);

		sync_screen(s);
		press(s, " ");
		type(s, keys[i]);
		assert_int_equal(ended(s), 0);
		assert_restored(s);
		stop(s);
	}
}

static void a_crash_names_restore(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":put a 1\r");
	kill(s->pid, SIGABRT);
	assert_int_equal(ended(s), 256 + SIGABRT);
	assert_shows(s, "etcdscope --restore");
	stop(s);
	s = start(80, 24, (const char *const[]){"--restore", NULL});
	sync_screen(s);
	assert_shows(s, "put a 1");
	stop(s);
}

static void random_session(unsigned long seed)
{
	static const char *const commands[] = {
	    ":put a 1\r",	":watch a\r",	":lease grant 3\r", ":put b 1 --lease=1\r",
	    ":wait 4\r",	":kill S1\r",	":restart S1\r",    ":partition S3\r",
	    ":heal\r",		":compact 2\r", ":get a --rev=2\r", ":new --members=5\r",
	    ":member add S4\r", ":drop w1\r",	":resume w1\r"};
	/* In none of them does a click hit `quit` in the key bar. */
	static const int sizes[][2] = {{80, 24}, {100, 30}, {120, 40}, {200, 55}, {50, 17}};
	struct prng r = {test_seed(seed)};
	const int *size = sizes[prng_below(&r, sizeof sizes / sizeof *sizes)];
	char demo[16];

	snprintf(demo, sizeof demo, "%d", 1 + (int)prng_below(&r, 12));
	const char *const args[] = {"demo", demo, NULL};
	struct seen *s =
	    start_as("xterm-256color", size[0], size[1], seed % 3 ? args : NULL, motion_on);

	sync_screen(s);
	for (int i = 0; i < 12; i++) {
		press(s, "\033");
		press(s, prng_below(&r, 3)
			     ? " "
			     : commands[prng_below(&r, sizeof commands / sizeof *commands)]);
		for (uint64_t frames = prng_below(&r, 4); frames > 0; frames--)
			pump(s, 40);
		press(s, inputs.v[prng_below(&r, inputs.n)].bytes);
	}
	stop(s);
}

static void random_input_at_random_moments(void **)
{
	for (unsigned long seed = 1; seed <= sessions; seed++) {
		print_message("seed %lu\n", seed);
		random_session(seed);
	}
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(slow_every_input_with_every_focus),
	    cmocka_unit_test(quitting_during_an_animation),
	    cmocka_unit_test(a_crash_names_restore),
	    cmocka_unit_test(random_input_at_random_moments),
	};

	if (argc > 1) {
		sessions = strtoul(argv[1], NULL, 10);
		cmocka_set_test_filter("random_*");
	}
	return cmocka_run_group_tests(tests, list_inputs, remove_state_dir);
}

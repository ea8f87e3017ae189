/* A word typed without `:` does only what it says, and the line is edited as in a shell. */
#include "pty.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "shell/interpreter/table.h"

#define CLEAR_LINE "\025"
#define CTRL_LEFT "\033[1;5D"
#define CTRL_RIGHT "\033[1;5C"
#define ALT_BACKSPACE "\033\177"

static bool is_first_with_its_word(size_t at)
{
	size_t n = strcspn(command_at(at)->name, " ");

	for (size_t i = 0; i < at; i++)
		if (strcspn(command_at(i)->name, " ") == n &&
		    !strncmp(command_at(i)->name, command_at(at)->name, n))
			return false;
	return true;
}

/* Returns the screen with the keys typed, which the caller frees, and leaves the prompt. */
static char *screen_after(struct seen *s, const char *prefix, const char *name)
{
	char keys[64];

	snprintf(keys, sizeof keys, "%s%s", prefix, name);
	press(s, keys);
	char *screen = strdup(screen_text(s));

	press(s, CLEAR_LINE "\033");
	return screen;
}

static void expect_same_screen(const char *name, const char *got, const char *expected)
{
	size_t row = 0;

	for (size_t i = 0; got[i] && got[i] == expected[i]; i++)
		row = got[i] == '\n' ? i + 1 : row;
	if (strcmp(got, expected) != 0)
		fail_msg("%s without a colon:\n%.300s\nexpected:\n%.300s", name, got + row,
			 expected + row);
}

static void expect_only_words(const char *const *args, const char *keys)
{
	struct seen *s = start(80, 24, args);

	sync_screen(s);
	press(s, keys);
	free(screen_after(s, ":", "x"));
	char *before = strdup(screen_text(s));

	for (size_t i = 0; i < command_count(); i++) {
		const char *name = command_at(i)->name;

		if (!is_first_with_its_word(i))
			continue;
		char *expected = screen_after(s, ":", name), *got = screen_after(s, "", name);

		expect_same_screen(name, got, expected);
		expect_same_screen(name, screen_text(s), before);
		free(expected);
		free(got);
	}
	free(before);
	stop(s);
}

static void every_name_on_the_start_page(void **)
{
	char settings[256];

	expect_only_words((const char *[]){"--motion=off", NULL}, "");
	snprintf(settings, sizeof settings, "%s/etcdscope/settings.json", state_dir);
	assert_int_not_equal(access(settings, F_OK), 0);
}

static void every_name_in_free_play(void **)
{
	expect_only_words((const char *[]){"--motion=off", NULL}, ":lease grant 5\rput a 1\r\033");
}

static void every_name_in_a_demo(void **)
{
	expect_only_words((const char *[]){"demo", "2", "--motion=off", NULL}, "  ");
}

static void every_name_in_an_exercise(void **)
{
	expect_only_words((const char *[]){"demo", "e5", "--motion=off", NULL}, ":put a 1\r\033");
}

static void a_lone_letter_is_still_a_key(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	buf_clear(&s->raw);
	type(s, "l"); /* no key follows, so it acts when the wait is over */
	wait_for(s, "Write path");
	stop(s);
}

static void editing_follows_the_shell(void **)
{
	static const struct {
		const char *keys, *line;
	} cases[] = {
	    {"put one two" ALT_BACKSPACE "three", "put one three"},
	    {"put" ALT_BACKSPACE ALT_BACKSPACE ALT_BACKSPACE "get x", "get x"},
	    {"put one two" CTRL_LEFT CTRL_LEFT "X", "put Xone two"},
	    {"put one two\001" CTRL_RIGHT "X", "putX one two"},
	    {"get a /b/c/d\027z", "get a z"},
	    {"put one two" CTRL_LEFT CLEAR_LINE "get ", "get two"},
	};
	static const char *const screen[] = {NULL}, *const repl[] = {"repl", NULL};
	char expected[64];

	for (int in_repl = 0; in_repl < 2; in_repl++) {
		struct seen *s = start(80, 24, in_repl ? repl : screen);

		wait_for(s, in_repl ? "S1> " : "etcdscope");
		type(s, in_repl ? "" : ":");
		for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
			type(s, cases[i].keys);
			snprintf(expected, sizeof expected, "S1> %s", cases[i].line);
			wait_until_shown(s, expected);
			type(s, "\005" CLEAR_LINE);
		}
		stop(s);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(every_name_on_the_start_page),
					   cmocka_unit_test(every_name_in_free_play),
					   cmocka_unit_test(every_name_in_a_demo),
					   cmocka_unit_test(every_name_in_an_exercise),
					   cmocka_unit_test(a_lone_letter_is_still_a_key),
					   cmocka_unit_test(editing_follows_the_shell)};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

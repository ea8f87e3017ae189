/* What terminals, shells and slow lines do that one terminal alone does not show. */
#include "pty.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static const char *const demo1[] = {"demo", "1", NULL};
static const char *const repl[] = {"repl", NULL};

static void pasting_is_asked_for_everywhere(void **)
{
	static const char *const terms[] = {"screen-256color", "rxvt", "tmux-256color"};

	for (size_t i = 0; i < sizeof terms / sizeof *terms; i++) {
		struct seen *s = start_as(terms[i], 80, 24, demo1, NULL);
		sync_screen(s);
		assert_non_null(strstr(buf_str(&s->raw), "\033[?2004h"));
		press(s, "\033[200~put /quick q\r\033[201~");
		assert_shows(s, "> put /quick q");
		assert_false(shows(s, "ZOOMED"));
		press(s, "\033");
		type(s, "q");
		assert_int_equal(ended(s), 0);
		assert_non_null(strstr(buf_str(&s->raw), "\033[?2004l"));
		stop(s);
	}
}

/* Bytes that are no UTF-8 are letters all the same, and cost nothing of what follows. */
static void a_paste_with_latin_1(void **)
{
	struct seen *s = start(100, 30, NULL);
	struct buf text = {0};

	sync_screen(s);
	buf_puts(&text, "\033[200~# caf\351\r");
	for (int i = 1; i <= 12; i++)
		buf_printf(&text, "put /k%d a value that makes the text longer\r", i);
	buf_puts(&text, "get / --prefix --keys-only\r\033[201~");
	press(s, buf_str(&text));
	assert_shows(s, "header.revision 13");
	press(s, ":put /caf\351 one\r");
	assert_shows(s, "a byte in an unknown encoding");
	press(s, "\025get / --prefix\r");
	assert_shows(s, "header.revision 13");
	buf_free(&text);
	stop(s);
}

/* Keys that a terminal's entry adds are numbered by ncurses; none of them begins a paste. */
static void keys_of_the_terminal_are_no_paste(void **)
{
	struct seen *s = start_as("rxvt", 80, 24, demo1, NULL);

	sync_screen(s);
	press(s, "\033Ob  "); /* Ctrl-Down */
	assert_shows(s, "step 2 of 10");
	stop(s);
}

/* On a slow line the bytes of a character come one by one. */
static void characters_in_pieces(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":put b");
	type(s, "\xc3");
	wait_for_silence(s, 60);
	press(s, "\xa4r");
	assert_shows(s, "S1> put b\xc3\xa4r");
	press(s, "\xe4\xb8"); /* never whole */
	press(s, "x");
	assert_shows(s, "S1> put b\xc3\xa4rx");
	stop(s);
}

/* Where the locale says nothing, is one that the machine lacks, or another than the terminal's. */
static void letters_survive_any_locale(void **)
{
	static const struct {
		const char *env[3], *typed;
	} cases[] = {{{"LC_ALL", "C", NULL}, "put /schl\xc3\xbcssel w\xc3\xa4rme"},
		     {{"LC_ALL", "de_XX.UTF-8", NULL}, "put /schl\xc3\xbcssel w\xc3\xa4rme"},
		     {{"LC_ALL", "de_XX.ISO-8859-1", NULL}, "put /schl\xfcssel w\xe4rme"}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct seen *s = start_as("xterm-256color", 80, 24, repl, cases[i].env);
		wait_for(s, "S1> ");
		type(s, cases[i].typed);
		type(s, "\rget /schl --prefix --write-out=json\r");
		wait_for(s, "L3NjaGzDvHNzZWw"); /* base64 of /schlüssel in UTF-8 */
		wait_for(s, "d8Okcm1l");
		stop(s);
	}
	struct seen *s = start_as("xterm-256color", 80, 24, NULL, cases[0].env);
	sync_screen(s);
	press(s, ":");
	for (const char *c = cases[0].typed; *c; c++) { /* one by one, as on a slow line */
		type(s, (char[]){*c, 0});
		wait_for_silence(s, 20);
	}
	press(s, "\r");
	assert_shows(s, "> put /schl\xc3\xbcssel w\xc3\xa4rme");
	stop(s);
}

/* The terminal answers a question of the program before. */
static void late_answers_are_not_typed(void **)
{
	static const char answer[] = "\033]11;rgb:ffff/ffff/ffff\007",
			  other[] = "\033P1+r436f=38\033\\";
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, answer);
	press(s, other);
	assert_false(s->cursor_visible);
	assert_shows(s, "step 0 of 10");
	press(s, " ");
	assert_shows(s, "step 1 of 10");
	stop(s);
	s = start(80, 24, repl);
	wait_for(s, "S1> ");
	type(s, answer);
	type(s, other);
	type(s, "put a 1\r");
	wait_for(s, "OK");
	assert_shows(s, "S1> put a 1\nOK\n");
	stop(s);
}

static void the_window_has_the_say(void **)
{
	static const char *const env[] = {"LINES", "10", "COLUMNS", "40", NULL};
	struct seen *s = start_as("xterm-256color", 80, 24, demo1, env);

	sync_screen(s);
	assert_shows(s, "q quit\n"); /* its last row */
	assert_shows(s, "STORE of S1");
	stop(s);
}

/* Korean as macOS writes the names of files: vowels and final consonants apart. */
static void korean_in_parts(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":put /k \xe1\x84\x92\xe1\x85\xa1\xe1\x86\xab!\r");
	assert_shows(s, "> put /k \xe1\x84\x92\xe1\x85\xa1\xe1\x86\xab!");
	stop(s);
}

/* ---- colours ---- */

static bool writes(const char *term, const char *const *args, const char *const *env,
		   const char *colour)
{
	struct seen *s = start_as(term, 80, 24, args, env);

	sync_screen(s);
	press(s, "      ");
	bool yes = strstr(buf_str(&s->raw), colour) != NULL;
	stop(s);
	return yes;
}

/* An entry for a terminal with all colours, as ncurses-term has it.  Some builds of tic name its
 * directory 78, the code of x, whereas the program's ncurses may read only x. */
static bool add_direct_entry(const char *folder)
{
	char command[256];
	FILE *f;

	snprintf(command, sizeof command,
		 "cd %s && mkdir -p terminfo/x && ln -s x terminfo/78 && "
		 "tic -x -o terminfo - 2>/dev/null",
		 folder);
	f = popen(command, "w");
	if (!f)
		return false;
	fputs("xterm-direct|all colours, RGB, colors#0x1000000, pairs#0x7FFFF,\n"
	      "\tsetab=\\E[%?%p1%{8}%<%t4%p1%d%e48\\:2\\:\\:%p1%{65536}%/%d\\:%p1%{256}%/"
	      "%{255}%&%d\\:%p1%{255}%&%d%;m,\n"
	      "\tsetaf=\\E[%?%p1%{8}%<%t3%p1%d%e38\\:2\\:\\:%p1%{65536}%/%d\\:%p1%{256}%/"
	      "%{255}%&%d\\:%p1%{255}%&%d%;m,\n"
	      "\tsetb@, setf@, ccc@, initc@, use=xterm-256color,\n",
	      f);
	return pclose(f) == 0;
}

static void as_many_colours_as_asked_for(void **)
{
	static const char *const c256[] = {"--color=256", "demo", "1", NULL},
				 *const c16[] = {"--color=16", "demo", "1", NULL},
				 *const ctrue[] = {"--color=true", "demo", "1", NULL};

	assert_false(writes("xterm", demo1, NULL, "48;5;24m"));
	assert_true(writes("xterm", c256, NULL, "48;5;24m")); /* term 1 */
	assert_true(writes("xterm", ctrue, NULL, "48;5;24m"));
	assert_false(writes("xterm-256color", c16, NULL, "48;5;24m"));
}

static void only_a_theme_with_rgb_colours_gets_direct_colour(void **)
{
	char folder[256], theme[256];
	const char *const own[] = {"--theme", theme, "demo", "1", NULL};
	const char *env[] = {"TERMINFO", folder, "COLORTERM", "truecolor", NULL};

	if (!add_direct_entry(state_dir)) {
		print_message("tic is not installed\n");
		skip();
	}
	snprintf(folder, sizeof folder, "%s/terminfo", state_dir);
	snprintf(theme, sizeof theme, "%s/rgb.json", state_dir);
	FILE *f = fopen(theme, "w");

	assert_non_null(f);
	fputs("{\"term1\": {\"fg\": \"white\", \"bg\": \"#123456\"}}\n", f);
	fclose(f);
	assert_true(writes("xterm-256color", demo1, env, "48;5;24m"));
	assert_true(writes("xterm-256color", own, env, "48:2::18:52:86m"));
	assert_true(writes("xterm-direct", demo1, env, "48:2::0:95:135m"));
}

static void the_numeric_keypad_types(void **)
{
	static const char *const terms[] = {"xterm-256color", "screen-256color"};

	for (size_t i = 0; i < sizeof terms / sizeof *terms; i++) {
		struct seen *s = start_as(terms[i], 80, 24, NULL, NULL);

		sync_screen(s);
		press(s, ":wait \033Oq\033Op\033On\033Ou\033OM");
		assert_shows(s, "> wait 10.5");
		assert_shows(s, "clock 10.5 s");
		stop(s);
	}
}

/* ---- signals ---- */

/* Ctrl-Z, then `kill %1`: the program ends without touching the terminal, which is the shell's. */
static void a_stopped_program_can_be_ended(void **)
{
	static const char *const *const programs[] = {demo1, repl};

	for (size_t i = 0; i < 2; i++) {
		struct seen *s = start_as("xterm-256color", 80, 24, programs[i], as_killed_job);
		wait_for(s, "\033[?2004h");
		if (i == 0)
			sync_screen(s);
		type(s, "\032");
		assert_int_equal(ended(s), 128 + SIGTERM);
		stop(s);
	}
}

/* nohup(1) hands SIGHUP over ignored. */
static void what_was_ignored_stays_ignored(void **)
{
	static const char *const *const programs[] = {demo1, repl};

	for (size_t i = 0; i < 2; i++) {
		signal(SIGHUP, SIG_IGN);
		struct seen *s = start(80, 24, programs[i]);
		signal(SIGHUP, SIG_DFL);
		wait_for(s, "\033[?2004h");
		kill(s->pid, SIGHUP);
		if (i == 0) {
			press(s, " ");
			assert_shows(s, "step 1 of 10");
		} else {
			type(s, "put a 1\r");
			wait_for(s, "OK");
		}
		stop(s);
	}
}

/* Ctrl-S, or a window that hangs: no byte can be written any more. */
static void a_frozen_terminal_keeps_nobody_alive(void **)
{
	static const char *const *const programs[] = {demo1, repl};

	for (size_t i = 0; i < 2; i++) {
		struct seen *s = start(80, 24, programs[i]);
		struct termios now;
		wait_for(s, "\033[?2004h");
		if (i == 0)
			sync_screen(s);
		assert_int_equal(tcflow(s->keep, TCOOFF), 0);
		type(s, i == 0 ? " " : "p");
		usleep(200000); /* it writes, and waits */
		kill(s->pid, SIGTERM);
		assert_int_equal(ended(s), 256 + SIGTERM);
		assert_int_equal(tcgetattr(s->keep, &now), 0);
		assert_int_equal(now.c_lflag, s->before.c_lflag);
		stop(s);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(pasting_is_asked_for_everywhere),
	    cmocka_unit_test(a_paste_with_latin_1),
	    cmocka_unit_test(keys_of_the_terminal_are_no_paste),
	    cmocka_unit_test(characters_in_pieces),
	    cmocka_unit_test(letters_survive_any_locale),
	    cmocka_unit_test(late_answers_are_not_typed),
	    cmocka_unit_test(the_window_has_the_say),
	    cmocka_unit_test(korean_in_parts),
	    cmocka_unit_test(as_many_colours_as_asked_for),
	    cmocka_unit_test(only_a_theme_with_rgb_colours_gets_direct_colour),
	    cmocka_unit_test(the_numeric_keypad_types),
	    cmocka_unit_test(a_stopped_program_can_be_ended),
	    cmocka_unit_test(what_was_ignored_stays_ignored),
	    cmocka_unit_test(a_frozen_terminal_keeps_nobody_alive),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

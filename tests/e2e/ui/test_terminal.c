/* The program on a pseudo-terminal (pty.h). */
#include "pty.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static const char *const demo1[] = {"demo", "1", NULL};

/* ---- tests ---- */

static void steps_and_leaves(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	assert_shows(s, "Demo 1 Write path");
	press(s, "      ");
	assert_shows(s, "step 6 of 10");
	assert_shows(s, "►COMMIT◄");
	press(s, "\033[D"); /* left */
	assert_shows(s, "step 5 of 10");
	press(s, "\033[6~\033[5~\033[5~"); /* PgDn PgUp PgUp */
	assert_shows(s, "step 4 of 10");
	press(s, "g");
	press(s, "\033OF"); /* END */
	assert_shows(s, "step 10 of 10");
	type(s, "q");
	assert_int_equal(ended(s), 0);
	assert_restored(s);
	stop(s);
}

static void types_commands(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	assert_shows(s, "start or resume the course");
	assert_false(s->cursor_visible);
	press(s, ":put /a 1\r");
	assert_shows(s, "header.revision 2 ─");
	assert_true(s->cursor_visible); /* for the next command */
	press(s, "get /a\r");
	assert_shows(s, "   /a  1\n");
	press(s, "pit 3\r");
	assert_shows(s, " ! ");
	press(s, "\033[A\033[A"); /* up twice: the get */
	assert_true(s->cursor_visible);
	assert_false(shows(s, ": to type"));
	assert_shows(s, "S1> get /a ");
	press(s, "\003put b\xc3\xa4r \xe4\xb8\xad\r");
	assert_shows(s, "> put b\xc3\xa4r \xe4\xb8\xad");
	assert_shows(s, "header.revision 3");
	press(s, ":par\t");
	assert_shows(s, "S1> partition ");
	press(s, "\003\033");
	assert_false(s->cursor_visible);
	type(s, "q");
	assert_int_equal(ended(s), 0);
	stop(s);
	/* the history is there the next time */
	s = start(80, 24, NULL);
	sync_screen(s);
	press(s, ":\033[A\033[A\033[A");
	assert_shows(s, "S1> get /a ");
	press(s, "\003\x12r \xe4\xb8\xad");
	assert_shows(s, "i-search");
	press(s, "\r");
	assert_shows(s, "> put b\xc3\xa4r \xe4\xb8\xad");
	stop(s);
}

static void the_line_survives_sizes(void **)
{
	static const int sizes[][2] = {{200, 60}, {20, 5},   {1, 1},  {40, 10},
				       {3, 2},	  {120, 40}, {80, 24}};
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, "   :put /x a long value that is typed while the window changes");
	buf_clear(&s->raw);
	struct buf before = {0};
	buf_puts(&before, screen_text(s));
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		resize_emulator(s, sizes[i][0], sizes[i][1]);
		report_size(s);
	}
	assert_string_equal(screen_text(s), buf_str(&before));
	buf_free(&before);
	stop(s);
}

/* In a page and a long reply n and N go round what was found; the store shows only matches. */
static void finds_in_what_has_the_focus(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":show limits\r/lease\r");
	assert_shows(s, "ESC closes\n minimum lease TTL");
	press(s, "n");
	assert_shows(s, "ESC closes\n maximum lease TTL");
	press(s, "N");
	assert_shows(s, "ESC closes\n minimum lease TTL");
	press(s, "N"); /* round: the last one */
	assert_false(shows(s, "ESC closes\n minimum lease TTL"));
	assert_false(shows(s, "ESC closes\n maximum lease TTL"));
	press(s, "n");
	assert_shows(s, "ESC closes\n minimum lease TTL");
	press(s, "/xyzzy\r");
	assert_shows(s, "! Not found: xyzzy");
	assert_shows(s, "ESC closes\n minimum lease TTL");
	press(s, "\033");
	for (int i = 1; i <= 9; i++) {
		char line[32];
		snprintf(line, sizeof line, ":put k%d v%d\r", i, i);
		press(s, line);
	}
	press(s, ":get k --prefix\r\0331");
	assert_false(shows(s, "\n   v7"));
	press(s, ":find v7\r");
	assert_shows(s, "\n   v7");
	press(s, "\0334/k7\r");
	assert_shows(s, "selected: key k7");
	assert_shows(s, ">k7");
	press(s, "\033?/in flight, lost\r"); /* the page that has it, not the store */
	assert_shows(s, "legend and first keys");
	press(s, "\033:help put\r");
	assert_shows(s, "ESC closes\n Usage: put");
	assert_shows(s, "Example: put");
	stop(s);
}

/* A terminal may leave anything on the screen when its size changes: here every cell says E. */
static void a_new_size_erases(void **)
{
	static const char *const demo8[] = {"demo", "8", NULL};
	static const int sizes[][2] = {{60, 20}, {40, 10}, {120, 40}, {80, 24}};
	struct seen *s = start(80, 24, demo8);
	struct buf before = {0};

	sync_screen(s);
	press(s, "       ");
	buf_puts(&before, screen_text(s));
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		resize_emulator(s, sizes[i][0], sizes[i][1]);
		vterm_input_write(s->vt, "\0337\033#8\0338", 7);
		assert_non_null(strstr(screen_text(s), "EEEEEEEEEEEE"));
		report_size(s);
		assert_null(strstr(screen_text(s), "EE"));
	}
	assert_string_equal(screen_text(s), buf_str(&before));
	buf_free(&before);
	stop(s);
}

/* The next command follows the first one; letters are text, and one key too many does nothing. */
static void the_line_stays_open(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":put a 1\rdel a\r");
	assert_shows(s, " > del a\n   1\n");
	press(s, "put quota 1\r\r\177\177get quota\r");
	assert_shows(s, "   quota  1\n");
	assert_shows(s, "ESC leave");
	press(s, "\033[A");
	assert_shows(s, "S1> get quota");
	press(s, "\033\033[A\033[A"); /* its last events */
	assert_false(s->cursor_visible);
	assert_shows(s, " > get quota");
	stop(s);
}

/* Keys that mean nothing begin a command or say how. */
static void letters_begin_a_command(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, "put a 1\r");
	assert_shows(s, " > put a 1\n   OK\n");
	press(s, "\033");
	press(s, ";");
	assert_shows(s, ": types a command");
	press(s, "get a\r"); /* g alone goes to the start, d alone lists the demos */
	assert_shows(s, " > get a\n   a  1\n");
	press(s, "\033");
	press(s, "del a\r");
	assert_shows(s, " > del a\n   1\n");
	stop(s);
}

/* a, l, r, t, x and n are keys, and begin commands too. */
static void words_of_keys_are_commands(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, ":stepping off\rkill S3\r\033");
	press(s, "restart S3\r"); /* r alone leaves the branch in which S3 is down */
	assert_shows(s, " > restart S3\n");
	press(s, "\033");
	press(s, "alarm list\r");
	assert_shows(s, " > alarm list\n");
	press(s, "\033");
	press(s, "lease list\r");
	assert_shows(s, "found 0 leases");
	assert_shows(s, "(b)");
	press(s, "\033");
	press(s, "txn\r");
	assert_shows(s, "compares:");
	stop(s);
}

static void a_slip_leaves_the_line_open(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, "   :kill S9\r");
	assert_shows(s, "! Error: unknown member");
	assert_shows(s, "MEMBERS");
	press(s, "stepping on\rput a 1\r");
	assert_shows(s, "! Stepping is on");
	stop(s);
}

/* q closes one thing after the other; what was typed is kept before the program ends. */
static void q_closes_what_lies_on_top(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":put a 1\r\033?q");
	assert_shows(s, "MEMBERS");
	press(s, "dqBq:help put\rq4z");
	assert_shows(s, "ZOOMED");
	assert_shows(s, "q close");
	press(s, "q");
	assert_false(shows(s, "ZOOMED"));
	assert_shows(s, "q quit");
	type(s, "q");
	assert_int_equal(ended(s), 0);
	wait_for_silence(s, 100);
	assert_non_null(strstr(buf_str(&s->raw), "Your 1 command is kept: `etcdscope /"));
	assert_restored(s);
	stop(s);
}

/* SPACE after a command is the next step, on the empty line too; a block keeps the keys. */
static void the_stage_comes_back(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, ":theme light\r");
	assert_shows(s, "! Theme light.");
	press(s, " ");
	assert_shows(s, "step 1 of 10");
	press(s, ": ");
	assert_shows(s, "step 2 of 10");
	assert_true(s->cursor_visible);
	press(s, "txn\r");
	assert_shows(s, "compares:");
	assert_true(s->cursor_visible);
	press(s, "\003\033");
	press(s, " ");
	assert_shows(s, "step 3 of 10");
	stop(s);
}

static void an_unfinished_command_is_shown(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":txn\r");
	press(s, "version(\"a\") = \"0\"\r");
	press(s, "\r");
	press(s, "put a first\r");
	assert_shows(s, "version(\"a\") = \"0\"");
	assert_shows(s, "put a first");
	press(s, "\r");
	press(s, "\r");
	assert_shows(s, "SUCCESS");
	assert_lacks(screen_text(s), "typed so far");
	press(s, "user add bob\r");
	press(s, "secret");
	assert_shows(s, "password (shown and saved): secret");
	press(s, "\r");
	assert_shows(s, "password, again:");
	press(s, "secret\r");
	stop(s);
}

/* What was chosen is chosen at the next start, too. */
static void theme_and_layout_are_kept(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":theme light\r");
	assert_shows(s, "! Theme light.");
	press(s, ":layout lease\r");
	assert_shows(s, "! Layout lease.");
	stop(s);
	s = start(80, 24, NULL);
	sync_screen(s);
	press(s, ":lease grant 5\r");
	assert_shows(s, "granted at 0 s by entry 2");
	assert_false(shows(s, "clients")); /* auto would draw the sequence diagram */
	press(s, "layout kinds\r");
	assert_shows(s, "! Layout kinds.");
	press(s, ":layout\r");
	assert_shows(s, "! Layout raft.");
	press(s, ":layout auto\r");
	press(s, "\033T"); /* the one behind light */
	assert_shows(s, "! Theme contrast.");
	press(s, ":theme auto\r");
	stop(s);
}

/* Commands of the screen may be shortened and quoted like all others. */
static void screen_commands_are_commands(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, ":foc watch\r");
	assert_shows(s, "selected: watcher w1");
	press(s, ":say 'watch the  revision'\r");
	assert_shows(s, "\n watch the  revision\n");
	press(s, ":zoom 2\r");
	assert_shows(s, "─ MEMBERS  term 1  quorum 2 of 3  ZOOMED");
	press(s, ":focus nothing\r");
	assert_shows(s, "Unknown pane: expected client, members, watch, store, story, trace");
	stop(s);
}

static void playing_has_speeds(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, ":play 5\r");
	assert_shows(s, "play [0.25 | 0.5");
	press(s, ":play 0.5\r");
	assert_shows(s, "1/2x");
	press(s, ":play 4\r");
	assert_shows(s, "4x");
	stop(s);
}

static void overlays_open_and_close(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, "?");
	assert_shows(s, "Help   1 of 5");
	press(s, "\033[6~");
	assert_shows(s, "Help   2 of 5");
	press(s, "\033[6~\033[6~\033[6~\033[6~");
	assert_shows(s, "Help   5 of 5");
	assert_shows(s, "tombstone         the database record of a deletion");
	press(s, "\033");
	assert_shows(s, "S3 follower");
	press(s, "d");
	assert_shows(s, "↑ ↓ or a demo's number, then ENTER");
	press(s, "3\r");
	assert_shows(s, "Demo 3 Compaction");
	press(s, " ");
	press(s, "4z");
	assert_shows(s, "ZOOMED");
	press(s, "\033\033");
	assert_false(shows(s, "ZOOMED"));
	press(s, ":help get\r");
	assert_shows(s, "Reads a key or a range");
	assert_shows(s, "SPACE next page");
	/* a page over a line that is being typed: ESC closes the page first, then it leaves the
	 * line */
	press(s, ":q");
	assert_shows(s, "Reads a key or a range");
	press(s, "\033");
	assert_false(shows(s, "Reads a key or a range"));
	assert_shows(s, "S1> q");
	assert_false(shows(s, "q quit")); /* q is a letter here */
	press(s, "\033");
	assert_false(shows(s, "S1> q"));
	assert_false(s->cursor_visible);
	press(s, ":pit 3\r"); /* a message ends with the next key */
	assert_shows(s, "did you mean put?");
	press(s, "\033");
	assert_false(shows(s, "did you mean put?"));
	press(s, ":why\r");
	assert_shows(s, "There is no error from the cluster to explain, and nothing is held up.");
	assert_false(shows(s, "next page"));
	press(s, "\033");
	press(s, ".");
	const char *text = screen_text(s);
	assert_int_equal(strspn(text, " \n"), strlen(text));
	press(s, "x");
	assert_shows(s, "MEMBERS");
	stop(s);
}

static void a_rejected_line_has_no_story_of_another_command(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":lease grant 500\r");
	press(s, "put a 1 --lease=1\r");
	assert_shows(s, "Entry 3 was committed");
	press(s, "pt\r");
	assert_shows(s, "This line was not run");
	press(s, "\033");
	press(s, "a"); /* starts the clock */
	assert_false(shows(s, "Entry 3 was committed"));
	press(s, ":why\r");
	assert_shows(s, "There is no error from the cluster to explain");
	stop(s);
}

static void a_rejected_line_keeps_the_narration(void **)
{
	struct seen *s = start(80, 24, demo1);
	char narration[64];

	sync_screen(s);
	press(s, " ");
	assert_shows(s, "STORY");
	assert_int_equal(sscanf(strstr(screen_text(s), "STORY"), "%*[^\n] %63[^\n]", narration), 1);
	press(s, ":pt\r");
	assert_shows(s, "did you mean put?");
	assert_shows(s, narration);
	assert_false(shows(s, "This line was not run"));
	stop(s);
}

/* Arrow keys are never taken for ESC and letters, however they come in. */
static void arrows_in_pieces(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, "    ?");
	type(s, "\033");
	type(s, "[");
	type(s, "B");
	sync_screen(s);
	assert_shows(s, "Help   2 of 5");
	press(s, "\033[99;1X"); /* no key at all */
	assert_shows(s, "Help   2 of 5");
	stop(s);
}

/* One's own command leaves the lesson, whose text would speak of another state; r goes back. */
static void a_touched_lesson_stays_true(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, "    :kill S1\r");
	assert_shows(s, "free play  (b)");
	assert_shows(s, "You left the demo; `lesson` returns to it.");
	press(s, "    ");
	assert_false(shows(s, "\n ? "));
	press(s, "\033OR"); /* F3, with the line still open */
	assert_shows(s, "step 4 of 10");
	assert_shows(s, "S1 LEADER");
	press(s, "      ");
	assert_shows(s, "step 10 of 10");
	assert_shows(s, "\n   OK\n");
	stop(s);
}

static void branch_after_stepping_back(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, "      hhh:put /other 1\r\033");
	assert_shows(s, "(b)");
	press(s, "B");
	assert_shows(s, "> b   (you are here)");
	assert_shows(s, "the original steps are\n  kept.\n");
	assert_shows(s, "ENTER switch");
	press(s, "\033[A\r");
	assert_false(shows(s, "(b)"));
	press(s, "\033[4~");
	stop(s);
}

static bool title_shows_stepping(struct seen *s)
{
	const char *text = screen_text(s), *word = strstr(text, "stepping");

	return word && word < strchr(text, '\n');
}

static void implied_stepping_ends_with_its_command(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":put a 1\r\033");
	press(s, "\033[A");
	press(s, ":put b 2\r");
	assert_shows(s, "which creates \"b\"");
	assert_false(title_shows_stepping(s));
	press(s, "\033");
	press(s, "\033[A\033[A\033[A");
	press(s, ":step\r");
	assert_true(title_shows_stepping(s));
	press(s, "put c 3\r");
	assert_shows(s, "which creates \"c\"");
	assert_false(title_shows_stepping(s));
	press(s, "stepping on\rput d 4\rput e 5\r");
	assert_true(title_shows_stepping(s));
	stop(s);
}

/* x explains a rule that was broken, though no command has failed. */
static void a_broken_rule_is_explained(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":bug commit-half\r:put /a 1\r\033x");
	assert_shows(s, "Committed Is Durable is broken: S1 commits entry 2");
	assert_shows(s, "The bug commit-half is enabled:");
	assert_shows(s, "From here on the cluster");
	stop(s);
}

/* m shows another store, and the answer stays. */
static void another_store_hides_no_answer(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":put /a 1\r\033m");
	assert_shows(s, "STORE of S2");
	assert_shows(s, " > put /a 1\n   OK\n");
	press(s, "mm");
	assert_shows(s, "STORE of S1");
	press(s, "m:set view S3\r"); /* the world's own view, when it is another */
	assert_shows(s, "STORE of S3");
	stop(s);
}

/* 1 may be the beginning of 12: the menu waits for what follows. */
static void demos_by_number(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, "d\t");
	assert_shows(s, "19  Lost response               retrying a write that succeeded");
	press(s, "1");
	assert_shows(s, "1_  ENTER, or one more digit");
	press(s, "2");
	assert_shows(s, "> 12  ");
	press(s, "\r");
	assert_shows(s, "Demo 12 ");
	press(s, "d20\r");
	assert_shows(s, "Demo 20 ");
	assert_shows(s, "step 0 of");
	press(s, "d32\r");
	assert_shows(s, "Demo 32 ");
	press(s, "d3\r");
	assert_shows(s, "Demo 3 ");
	press(s, "d8 ");
	assert_shows(s, "Demo 8 Leader crash   step 0 of");
	press(s, "d\t19\r");
	assert_shows(s, "Incident 19 ");
	press(s, "di1\033[B4\r"); /* an arrow drops the first digit */
	assert_shows(s, "Demo 4 ");
	stop(s);
}

/* One's own commands are not thrown away by SPACE or a demo. */
static void own_work_is_kept(void **)
{
	static const char *const restore[] = {"--restore", NULL};
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	assert_shows(s, "start or resume the course");
	press(s, ":put /keep 1\r:put /keep 2\r");
	kill(s->pid, SIGTERM);
	ended(s);
	stop(s);
	s = start(80, 24, restore);
	sync_screen(s);
	assert_shows(s, "restored 2 commands");
	assert_false(shows(s, "go through it"));
	press(s, " ");
	assert_shows(s, "free play");
	assert_shows(s, "/keep");
	press(s, "d");
	assert_shows(s, "Your commands are saved to a file first.");
	press(s, "\t\r");
	assert_shows(s, "Demo 1 ");
	assert_shows(s, "Your 2 commands are kept:");
	stop(s);
}

static void restored_text_replaces_the_start_page(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":# Mine.\r");
	kill(s->pid, SIGTERM);
	ended(s);
	stop(s);
	s = start(80, 24, (const char *const[]){"--restore", NULL});
	sync_screen(s);
	assert_shows(s, "restored the session");
	type(s, ":quit\r");
	assert_int_equal(ended(s), 0);
	stop(s);
}

static int after_signal(int sig)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	press(s, ":put half");
	kill(s->pid, sig);
	int status = ended(s);
	assert_restored(s);
	stop(s);
	return status;
}

static void signals_leave_the_terminal_as_it_was(void **)
{
	assert_int_equal(after_signal(SIGTERM), 128 + SIGTERM);
	assert_int_equal(after_signal(SIGHUP), 128 + SIGHUP);
	assert_int_equal(after_signal(SIGABRT), 256 + SIGABRT);
	assert_int_equal(after_signal(SIGSEGV), 256 + SIGSEGV);
}

static void suspend_and_resume(struct seen *s)
{
	struct termios now;
	int status;

	sync_screen(s);
	press(s, "  ");
	type(s, "\032");
	wait_for(s, "STOPPED");
	wait_until(s, waitpid(s->pid, &status, WUNTRACED | WNOHANG) == s->pid);
	assert_true(WIFSTOPPED(status));
	assert_int_equal(tcgetattr(s->keep, &now), 0);
	assert_int_equal(now.c_lflag, s->before.c_lflag);
	assert_true(s->cursor_visible);
	kill(s->pid, SIGCONT);
	sync_screen(s);
	assert_shows(s, "step 2 of 10");
	press(s, " ");
	assert_shows(s, "step 3 of 10");
	type(s, "q");
	assert_int_equal(ended(s), 0);
}

static void suspends_and_comes_back(void **)
{
	struct seen *s = start_as("xterm-256color", 80, 24, demo1, as_job);

	suspend_and_resume(s);
	assert_restored(s);
	stop(s);
}

/* Its terminfo entry has kspd=^Z, so ncurses reports Ctrl-Z as KEY_SUSPEND. */
static void suspends_on_the_linux_console(void **)
{
	/* ncurses loads libgpm here, and unloads it with memory still allocated. */
	setenv("LSAN_OPTIONS", "detect_leaks=0", 1);
	struct seen *s = start_as("linux", 80, 24, demo1, as_job);

	unsetenv("LSAN_OPTIONS");
	suspend_and_resume(s);
	assert_modes_restored(s);
	stop(s);
}

/* Parameters of a colour: 3x, 4x, 9x, 10x, 38, 48 in an SGR sequence. */
static bool has_color(const struct buf *raw)
{
	const char *p = buf_str(raw);

	while ((p = strstr(p, "\033[")) != NULL) {
		const char *end = p += 2;
		while ((*end >= '0' && *end <= '9') || *end == ';')
			end++;
		if (*end != 'm')
			continue;
		for (; p < end; p += strcspn(p, ";m") + 1) {
			int v = atoi(p);
			if ((v >= 30 && v <= 38) || (v >= 40 && v <= 48) || (v >= 90 && v <= 107))
				return true;
		}
	}
	return false;
}

static void without_color(void **)
{
	static const char *const none[] = {"NO_COLOR", "1", NULL}, *const demo8[] = {"demo", "8",
										     NULL};
	static const char *const never[] = {"--color=never", "demo", "8", NULL};
	struct seen *s = start_as("xterm-256color", 80, 24, demo8, none);

	sync_screen(s);
	press(s, "         ");
	assert_shows(s, "(3 put term 1");
	assert_false(has_color(&s->raw));
	stop(s);
	s = start(80, 24, never);
	sync_screen(s);
	press(s, "         ");
	assert_false(has_color(&s->raw));
	stop(s);
	s = start_as("vt100", 80, 24, demo8, NULL);
	sync_screen(s);
	press(s, "         ");
	assert_shows(s, "S2 LEADER");
	assert_false(has_color(&s->raw));
	stop(s);
	s = start(80, 24, demo8); /* the test can fail */
	sync_screen(s);
	press(s, "         ");
	assert_true(has_color(&s->raw));
	stop(s);
}

static void other_locales_and_terminals(void **)
{
	static const char *const c[] = {"LC_ALL", "C", NULL};
	static const char *const terms[] = {"xterm", "tmux-256color", "screen-256color", "linux",
					    "vt100"};
	struct seen *s = start_as("xterm-256color", 80, 24, demo1, c);

	sync_screen(s);
	press(s, "      ");
	assert_shows(s, ">COMMIT<");
	for (const char *p = screen_text(s); *p; p++)
		assert_in_range((unsigned char)*p, '\n', 0x7e);
	stop(s);
	for (size_t i = 0; i < sizeof terms / sizeof *terms; i++) {
		s = start_as(terms[i], 80, 24, demo1, NULL);
		sync_screen(s);
		press(s, "      ");
		assert_shows(s, "step 6 of 10");
		assert_shows(s, "[2 put  ]");
		stop(s);
	}
}

/* A terminal that this machine does not know is taken for an xterm; nothing is left behind, which
 * the sanitizers see. */
static void unknown_terminal(void **)
{
	struct seen *s = start_as("terminal-of-tomorrow", 80, 24, demo1, NULL);

	sync_screen(s);
	assert_shows(s, "Demo 1 Write path");
	type(s, "q");
	assert_int_equal(ended(s), 0);
	assert_restored(s);
	stop(s);
}

/* A key's frame is few bytes, and while nothing happens nothing is sent and no time is used. */
static void is_frugal(void **)
{
	struct seen *s = start(120, 40, NULL);

	sync_screen(s);
	press(s, ":");
	buf_clear(&s->raw);
	press(s, "x");
	assert_true(s->raw.n < 300);
	press(s, "\003put /registry/pods/default/web-1 v1\r");
	wait_for_silence(s, 0);
	buf_clear(&s->raw);
	assert_false(pump(s, 300));
	assert_int_equal(s->raw.n, 0);
	stop(s);
}

static void paste_is_text(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, "\033[200~put /p 1\rq\033[201~");
	assert_shows(s, "> put /p 1");
	assert_shows(s, "header.revision 2");
	assert_shows(s, "S1> q");
	press(s, "\003");
	stop(s);
}

static void each_pasted_line_is_a_line(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, "\033[200~put /p 1\r\ntxn\r\rput /p 2\r\r\rend\rget /p\033[201~");
	assert_shows(s, "SUCCESS");
	assert_shows(s, "header.revision 3");
	assert_shows(s, "S1> get /p");
	press(s, "\r");
	assert_shows(s, "   /p  2\n");
	stop(s);
}

static void what_does_not_fit_is_refused(void **)
{
	struct seen *s = start(120, 24, NULL);
	struct buf keys = {0};

	sync_screen(s);
	buf_puts(&keys, "\033[200~put /p 1\rput /q ");
	for (int i = 0; i < 1000; i++)
		buf_putc(&keys, 'x');
	buf_puts(&keys, "\033[201~");
	press(s, buf_str(&keys));
	assert_shows(s, "pasted line has 1007 characters and the limit is 1000: use source FILE");
	assert_non_null(strchr(buf_str(&s->raw), '\a'));
	press(s, ":");
	assert_false(shows(s, "S1> put"));
	buf_clear(&keys);
	for (int i = 0; i < 1001; i++)
		buf_putc(&keys, 'x');
	press(s, buf_str(&keys));
	assert_shows(s, "Line too long: the limit is 1000 characters.");
	press(s, "\r");
	assert_shows(s, "The line has 1001 characters and the limit is 1000: nothing was run.");
	buf_free(&keys);
	stop(s);
}

/* Returns once the command shows its progress. */
static struct seen *at_work(const char *keys)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	type(s, keys);
	wait_until_shown(s, "Ctrl-C stops here");
	assert_shows(s, "clock");
	return s;
}

static void ctrl_c_stops_a_command(void **)
{
	struct seen *s = at_work("\033[200~put /p 1\rwait 1000000000\rput /p 2\r\033[201~");

	type(s, "\003");
	wait_for(s, "Stopped");
	press(s, ":get /p\r\033");
	assert_shows(s, "   /p  1\n");
	type(s, "q");
	assert_int_equal(ended(s), 0);
	assert_restored(s);
	stop(s);
}

static void signals_end_a_command(void **)
{
	static const int ends[] = {SIGTERM, SIGHUP, SIGQUIT};

	for (size_t i = 0; i < sizeof ends / sizeof *ends; i++) {
		struct seen *s = at_work(":wait 1000000000\r");
		kill(s->pid, ends[i]);
		assert_int_equal(ended(s), 256 + ends[i]);
		assert_restored(s);
		stop(s);
	}
}

/* The terminal goes away: the program ends by itself. */
static void hang_up(void **)
{
	struct seen *s = start(80, 24, demo1);

	sync_screen(s);
	close(s->fd);
	close(s->keep);
	s->fd = s->keep = -1;
	ended(s);
	stop(s);
}

static void key_actions_can_be_typed(void **)
{
	struct seen *s = start(80, 24, (const char *[]){"demo", "1", NULL});

	sync_screen(s);
	press(s, ":goto end\rnext\r");
	assert_shows(s, "This is the end.");
	press(s, "rewind\rprevious\r");
	assert_shows(s, "This is the start.");
	press(s, "faster 3\r");
	assert_shows(s, "invalid arguments: expected `faster`");
	press(s, "type goto\r99\r");
	assert_shows(s, "there is no step 99");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(steps_and_leaves),
	    cmocka_unit_test(types_commands),
	    cmocka_unit_test(the_line_survives_sizes),
	    cmocka_unit_test(finds_in_what_has_the_focus),
	    cmocka_unit_test(a_new_size_erases),
	    cmocka_unit_test(the_stage_comes_back),
	    cmocka_unit_test(an_unfinished_command_is_shown),
	    cmocka_unit_test(theme_and_layout_are_kept),
	    cmocka_unit_test(screen_commands_are_commands),
	    cmocka_unit_test(playing_has_speeds),
	    cmocka_unit_test(key_actions_can_be_typed),
	    cmocka_unit_test(overlays_open_and_close),
	    cmocka_unit_test(arrows_in_pieces),
	    cmocka_unit_test(branch_after_stepping_back),
	    cmocka_unit_test(implied_stepping_ends_with_its_command),
	    cmocka_unit_test(a_touched_lesson_stays_true),
	    cmocka_unit_test(a_broken_rule_is_explained),
	    cmocka_unit_test(another_store_hides_no_answer),
	    cmocka_unit_test(demos_by_number),
	    cmocka_unit_test(own_work_is_kept),
	    cmocka_unit_test(restored_text_replaces_the_start_page),
	    cmocka_unit_test(signals_leave_the_terminal_as_it_was),
	    cmocka_unit_test(suspends_and_comes_back),
	    cmocka_unit_test(suspends_on_the_linux_console),
	    cmocka_unit_test(without_color),
	    cmocka_unit_test(other_locales_and_terminals),
	    cmocka_unit_test(unknown_terminal),
	    cmocka_unit_test(is_frugal),
	    cmocka_unit_test(paste_is_text),
	    cmocka_unit_test(each_pasted_line_is_a_line),
	    cmocka_unit_test(what_does_not_fit_is_refused),
	    cmocka_unit_test(ctrl_c_stops_a_command),
	    cmocka_unit_test(signals_end_a_command),
	    cmocka_unit_test(the_line_stays_open),
	    cmocka_unit_test(letters_begin_a_command),
	    cmocka_unit_test(words_of_keys_are_commands),
	    cmocka_unit_test(a_slip_leaves_the_line_open),
	    cmocka_unit_test(q_closes_what_lies_on_top),
	    cmocka_unit_test(a_rejected_line_has_no_story_of_another_command),
	    cmocka_unit_test(a_rejected_line_keeps_the_narration),
	    cmocka_unit_test(hang_up),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

/* The prompt alone on a pseudo-terminal: what is pasted, what stops a command, what ends it. */
#include "pty.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "../../suite/assert_text.h"

#define PASTE "\033[200~"
#define PASTED "\033[201~"
#define WAITS "\033[?2004h" /* written before a key is waited for */

static const char *const repl[] = {"repl", NULL};

static struct seen *begin(void)
{
	struct seen *s = start(80, 24, repl);

	wait_for(s, WAITS);
	return s;
}

/* Types what makes the program read another line, and waits until it does. */
static void enter(struct seen *s, const char *keys)
{
	buf_clear(&s->raw);
	type(s, keys);
	wait_for(s, WAITS);
}

static void leave(struct seen *s)
{
	type(s, "\003\004");
	assert_int_equal(ended_by(s, "\004"), 0);
	assert_modes_restored(s);
	stop(s);
}

static void each_pasted_line_is_a_line(void **)
{
	struct seen *s = begin();

	enter(s, PASTE "put a 1\rput b 2\rtxn\r\rput c 3\r\r\rend\rget" PASTED);
	assert_shows(s, "S1> put a 1\nOK\nS1> put b 2\nOK\nS1> txn\n"
			"compares: (an empty line ends them)\n"
			"success requests (get, put, del): (an empty line ends them) put c 3\n"
			"success requests (get, put, del): (an empty line ends them)\n"
			"failure requests (get, put, del): (an empty line runs it all)\n"
			"SUCCESS\n\nOK\nS1> end\nS1> get");
	enter(s, " c\r");
	assert_shows(s, "S1> get c\nc\n3\n");
	leave(s);
}

/* Lines that commands read end as in etcdctl, or are dropped. */
static void a_transaction_ends_or_is_dropped(void **)
{
	struct seen *s = begin();

	enter(s, "txn -i\r");
	enter(s, "\r");
	enter(s, "put a 1\r");
	enter(s, "\r");
	enter(s, "\r");
	assert_shows(s, "\nSUCCESS\n\nOK\nS1>");
	enter(s, "txn\r");
	enter(s, "\003");
	enter(s, "get a\r");
	assert_shows(s, "S1> get a\na\n1\nS1>");
	enter(s, "watch -i\r");
	enter(s, "watch a\r");
	enter(s, "\004");
	assert_shows(s, "watch w1 created\nS1>");
	leave(s);
}

/* Of a pasted page only the commands run; a text that cannot be understood does not run in part. */
static void a_pasted_page(void **)
{
	struct seen *s = begin();

	enter(s, PASTE "$ etcdctl put a 1\rOK\r$ etcdctl get a\ra\r1\r" PASTED);
	assert_shows(s, "S1> $ etcdctl put a 1\nOK\nS1> $ etcdctl get a\na\n1\nS1>");
	enter(s, PASTE "$ etcdctl put b 1\rOK\retcdctl put c 2\r" PASTED);
	assert_shows(s, "S1> $ etcdctl put b 1\nOK\nS1> etcdctl put c 2\nOK\n"
			"pasted text: note: ran line 3, which has no prompt\nS1>");
	enter(s, PASTE "$ etcdctl put b 1\rOK\rput c \"x\rdel a\r\"\r" PASTED);
	wait_for(s, "put c \"x");
	type(s, PASTE "put a 2\rtest -f x || exit 1\rput a 3\r" PASTED);
	wait_for(s, "The pasted text was not run: line 2: unknown command \"test\"");
	enter(s, "get a\r");
	assert_shows(s, "S1> get a\na\n1\nS1>");
	leave(s);
}

static void a_pasted_user_add_loses_no_command(void **)
{
	struct seen *s = begin();

	type(s, PASTE "$ etcdctl user add al\rPassword of al:\rType password of al again:\r"
		      "$ etcdctl put a 1\r$ etcdctl user add bo\r$ etcdctl put b 2\r"
		      "$ etcdctl user add cy\rsecret\rsecret\r" PASTED);
	wait_for(s, "a password is missing below line 5");
	assert_shows(s, "User cy created");
	type(s, "get a c\r");
	wait_for(s, "a\r\n1\r\nb\r\n2");
	leave(s);
}

static void a_pasted_exit_ends_only_the_paste(void **)
{
	struct seen *s = begin();

	type(s, PASTE "$ etcdctl put a 1\r$ exit\r$ etcdctl put a 2\r" PASTED);
	wait_for(s, "any lines after line 2 did not run");
	type(s, "get a\r");
	wait_for(s, "a\r\n1");
	type(s, "exit\r");
	assert_int_equal(ended(s), 0);
	stop(s);
}

/* The screen drops empty lines and indentation before the session sees them. */
static void a_pasted_exit_keeps_the_screen(void **)
{
	struct seen *s = start(120, 30, NULL);

	sync_screen(s);
	press(s, ":" PASTE "etcdctl put a kept\r\r  exit\r\retcdctl put a changed\r" PASTED);
	assert_shows(s, "any lines after line 3 did not run");
	press(s, "get a\r");
	assert_lacks(screen_text(s), "a changed");
	type(s, "exit\r");
	assert_int_equal(ended(s), 0);
	stop(s);
}

/* The simulator saves passwords, so a hidden prompt would promise too much. */
static void the_prompt_says_that_a_password_is_saved(void **)
{
	struct seen *s = begin();

	enter(s, "user add bob\r");
	enter(s, "geheim\r");
	enter(s, "geheim\r");
	assert_shows(s, "password (shown and saved): geheim\npassword, again: geheim\n");
	assert_shows(s, "User bob created");
	leave(s);
}

static void what_does_not_fit_is_refused(void **)
{
	struct seen *s = begin();
	struct buf paste = {0};

	buf_puts(&paste, PASTE "put a ");
	for (int i = 0; i < 1100; i++)
		buf_putc(&paste, 'x');
	buf_puts(&paste, "\rput b 1\r" PASTED);
	type(s, buf_str(&paste));
	wait_for(s, "pasted line has 1106 characters and the limit is 1000: use source FILE");
	wait_for(s, "\a");
	enter(s, "get b\r");
	assert_shows(s, "S1> get b\nS1>");
	buf_free(&paste);
	leave(s);
}

static size_t count(const struct buf *raw, const char *text)
{
	size_t n = 0;

	for (const char *p = buf_str(raw); (p = strstr(p, text)); p++)
		n++;
	return n;
}

/* Drawing looks at each character once: a thousand keys take no time. */
static void a_full_line_says_so_once(void **)
{
	struct seen *s = begin();
	char keys[1011];

	memset(keys, 'x', sizeof keys);
	keys[sizeof keys - 1] = 0;
	type(s, keys);
	type(s, "\003");
	wait_for(s, "Ctrl-D exits");
	assert_int_equal(count(&s->raw, "\a"), 10);
	assert_int_equal(count(&s->raw, "Line too long: the limit is 1000 characters."), 1);
	leave(s);
}

/* A terminal that forgets the end of a paste does not make the prompt deaf. */
static void a_paste_without_end(void **)
{
	struct seen *s = begin();

	type(s, PASTE "put a 1");
	wait_for(s, "put a 1");
	enter(s, "\r");
	assert_shows(s, "S1> put a 1\nOK\nS1>");
	type(s, PASTE "put b 1\rput c 1\r\003"); /* Ctrl-C leaves it: nothing has been inserted */
	enter(s, "get b\r");
	assert_shows(s, "OK\nS1> get b\nS1>");
	leave(s);
}

/* While a command runs the terminal is as it was found: Ctrl-C is a signal. */
static void wait_until_it_works(struct seen *s)
{
	struct termios now;

	wait_until(s, tcgetattr(s->keep, &now) == 0 && (now.c_lflag & ISIG));
}

static void ctrl_c_stops_a_command(void **)
{
	struct seen *s = begin();

	type(s, PASTE "put a 1\rwait 1000000000\rput a 2\r" PASTED);
	wait_for(s, "wait 1000000000");
	wait_until_it_works(s);
	enter(s, "\003");
	enter(s, "get a\r");
	assert_shows(s, "S1> get a\na\n1\n");
	leave(s);
}

static int after_signal(int sig, bool working)
{
	struct seen *s = begin();

	type(s, working ? "wait 1000000000\r" : "half");
	wait_for(s, working ? "wait 1000000000" : "half");
	if (working)
		wait_until_it_works(s);
	kill(s->pid, sig);
	int status = ended(s);
	assert_modes_restored(s);
	stop(s);
	return status;
}

static void whatever_ends_it_restores_the_terminal(void **)
{
	static const int ends[] = {SIGTERM, SIGHUP, SIGQUIT, SIGSEGV, SIGABRT, SIGBUS,
				   SIGFPE,  SIGILL, SIGPIPE, SIGALRM, SIGUSR1};

	for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
		assert_int_equal(after_signal(ends[i], false), 256 + ends[i]);
	for (size_t i = 0; i < 4; i++)
		assert_int_equal(after_signal(ends[i], true), 256 + ends[i]);
}

static void a_long_line_stays_whole(void **)
{
	struct seen *s = begin();

	enter(s, "put /first 0123456789012345678901234567890123456789012345678901234567890123456789"
		 "last\r");
	assert_shows(s, "S1> put /first 01234567890123456789012345678901234567890123456789"
			"012345678901234\n56789last\nOK\n");
	leave(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_pasted_line_is_a_line),
	    cmocka_unit_test(a_transaction_ends_or_is_dropped),
	    cmocka_unit_test(a_pasted_user_add_loses_no_command),
	    cmocka_unit_test(a_pasted_exit_ends_only_the_paste),
	    cmocka_unit_test(a_pasted_exit_keeps_the_screen),
	    cmocka_unit_test(the_prompt_says_that_a_password_is_saved),
	    cmocka_unit_test(a_pasted_page),
	    cmocka_unit_test(what_does_not_fit_is_refused),
	    cmocka_unit_test(a_full_line_says_so_once),
	    cmocka_unit_test(a_long_line_stays_whole),
	    cmocka_unit_test(a_paste_without_end),
	    cmocka_unit_test(ctrl_c_stops_a_command),
	    cmocka_unit_test(whatever_ends_it_restores_the_terminal),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}

/* Signals (signals.h).  The handlers only set flags, write a byte, or put the terminal right and
 * die. */
#include "base/os/signals.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/select.h>
#include <unistd.h>

#include "base/die.h"

enum {
	PATIENCE_S =
	    2, /* for a program that was told to end and does not, since a write of it waits */
	TERMINAL_WAIT_S = 1 /* for a terminal that takes no output, before it is left as it is */
};

/* ---- what is caught ---- */

static void on_end(int sig);
static void on_interrupt(int sig);
static void on_resize(int sig);
static void on_stop(int sig);
static void on_late(int sig);
static void on_fatal(int sig);

enum { FATAL = SA_ONSTACK | SA_NODEFER | (int)SA_RESETHAND };

/* What nobody expects to be sent is there too: without a handler it would end us just as well. */
static const struct caught {
	int sig;
	void (*handler)(int);
	int flags;
	bool of_screen; /* the prompt alone leaves it as it is */
} caught[] = {
    {SIGTERM, on_end, 0, false},	 {SIGHUP, on_end, 0, false},
    {SIGQUIT, on_end, 0, false},	 {SIGINT, on_interrupt, 0, false},
    {SIGALRM, on_late, 0, false},	 {SIGWINCH, on_resize, 0, true},
    {SIGTSTP, on_stop, 0, true},	 {SIGSEGV, on_fatal, FATAL, false},
    {SIGBUS, on_fatal, FATAL, false},	 {SIGFPE, on_fatal, FATAL, false},
    {SIGILL, on_fatal, FATAL, false},	 {SIGABRT, on_fatal, FATAL, false},
    {SIGSYS, on_fatal, FATAL, false},	 {SIGPIPE, on_fatal, FATAL, false},
    {SIGUSR1, on_fatal, FATAL, false},	 {SIGUSR2, on_fatal, FATAL, false},
    {SIGVTALRM, on_fatal, FATAL, false}, {SIGPROF, on_fatal, FATAL, false},
    {SIGXCPU, on_fatal, FATAL, false},
};

enum { CAUGHT = sizeof caught / sizeof *caught };

/* Handlers get no argument: this is the one place of the program that has variables of its own. */
static struct {
	int pipe[2];
	volatile sig_atomic_t ending, resized, stopping, restore, working, interrupted;
	bool screen, is_piped;
	struct sigaction found[CAUGHT]; /* before signals_begin */
	char bytes[512];
	size_t n;
	struct termios modes;
	void *stack;
	const char *crash_note;
} state = {.pipe = {-1, -1}};

/* ---- handlers: only what signal-safety(7) lists ---- */

/* Does the terminal take output within a second? */
static bool terminal_takes_output(void)
{
	struct timeval most = {.tv_sec = TERMINAL_WAIT_S};
	fd_set out;

	FD_ZERO(&out);
	FD_SET(STDOUT_FILENO, &out);
	return select(STDOUT_FILENO + 1, NULL, &out, NULL, &most) > 0;
}

/* The modes come first: a terminal that is frozen (Ctrl-S) or that nobody reads takes them all the
 * same. */
static void restore_terminal(void)
{
	int flags = fcntl(STDOUT_FILENO, F_GETFL);

	if (!state.restore)
		return;
	state.restore = 0;
	tcsetattr(STDIN_FILENO, TCSANOW, &state.modes);
	fcntl(STDOUT_FILENO, F_SETFL, flags | O_NONBLOCK);
	for (size_t at = 0; at < state.n;) {
		ssize_t n = write(STDOUT_FILENO, state.bytes + at, state.n - at);
		if (n > 0)
			at += (size_t)n;
		else if (errno != EAGAIN || !terminal_takes_output())
			break;
	}
	fcntl(STDOUT_FILENO, F_SETFL, flags);
}

static bool is_crash(int sig)
{
	return sig == SIGSEGV || sig == SIGBUS || sig == SIGFPE || sig == SIGILL || sig == SIGABRT;
}

static void on_fatal(int sig)
{
	sigset_t only;

	restore_terminal();
	if (state.crash_note && is_crash(sig) && terminal_takes_output())
		(void)!write(STDERR_FILENO, state.crash_note, strlen(state.crash_note));
	signal(sig, SIG_DFL);
	raise(sig);
	sigemptyset(&only); /* in a handler of this signal it waits until it is let through */
	sigaddset(&only, sig);
	sigprocmask(SIG_UNBLOCK, &only, NULL);
}

static void wake_up(void)
{
	(void)!write(state.pipe[1], "", 1);
}

static void end_by(int sig)
{
	state.ending = sig;
	alarm(PATIENCE_S);
	wake_up();
}

static void on_end(int sig)
{
	if (state.working)
		on_fatal(sig);
	end_by(sig);
}

static void on_late(int sig)
{
	on_fatal(state.ending ? state.ending : sig);
}

static void on_interrupt(int sig)
{
	if (state.is_piped || (state.screen && !state.working)) {
		on_end(sig);
		return;
	}
	state.interrupted = 1;
	wake_up();
}

static void on_resize(int sig)
{
	(void)sig;
	state.resized = 1;
	wake_up();
}

static void on_stop(int sig)
{
	(void)sig;
	state.stopping = 1;
	wake_up();
}

/* ---- begin and end ---- */

/* What our parent has ignored stays ignored: nohup(1), and `&` in a script, ask for that. */
static bool is_ignored(int i)
{
	return !(state.found[i].sa_flags & SA_SIGINFO) && state.found[i].sa_handler == SIG_IGN;
}

void signals_again(void)
{
	for (int i = 0; i < CAUGHT; i++) {
		struct sigaction sa = {.sa_handler = caught[i].handler,
				       .sa_flags = caught[i].flags};
		sigemptyset(&sa.sa_mask);
		if (!is_ignored(i) && (state.screen || !caught[i].of_screen))
			sigaction(caught[i].sig, &sa, NULL);
	}
}

static void open_pipe(void)
{
	check_that(pipe(state.pipe) == 0);
	for (int i = 0; i < 2; i++) {
		fcntl(state.pipe[i], F_SETFD, FD_CLOEXEC);
		fcntl(state.pipe[i], F_SETFL, O_NONBLOCK);
	}
}

void signals_begin(bool screen)
{
	size_t size = 65536; /* a stack overflow has to be reported on another stack */
	stack_t stack = {.ss_sp = state.stack = xmalloc(size), .ss_size = size};

	open_pipe();
	state.ending = state.resized = state.stopping = state.working = state.interrupted = 0;
	state.screen = screen;
	sigaltstack(&stack, NULL);
	for (int i = 0; i < CAUGHT; i++)
		sigaction(caught[i].sig, NULL, &state.found[i]);
	signals_again();
	die_set_hook(restore_terminal);
}

void signals_set_piped(bool is_piped)
{
	state.is_piped = is_piped;
}

void signals_end(void)
{
	stack_t none = {.ss_flags = SS_DISABLE};

	alarm(0);
	for (int i = 0; i < CAUGHT; i++)
		sigaction(caught[i].sig, &state.found[i], NULL);
	sigaltstack(&none, NULL);
	free(state.stack);
	close(state.pipe[0]);
	close(state.pipe[1]);
	state.stack = NULL;
	state.pipe[0] = state.pipe[1] = -1;
}

/* ---- what the program asks ---- */

bool signals_stopping(void)
{
	return state.stopping;
}

void signals_stop(void)
{
	int i = 0;

	while (caught[i].sig != SIGTSTP)
		i++;
	if (!is_ignored(i)) { /* else nobody could let us go on */
		sigaction(SIGTSTP, &state.found[i], NULL);
		kill(0, SIGTSTP);
		if (state.ending) /* `kill %1`: the terminal is another's now, and must not be
				     touched */
			on_fatal(state.ending);
		signals_again();
	}
	state.stopping = 0;
	state.resized = 1; /* the window may be another one now */
}

static void drain(void)
{
	char bytes[64];

	while (read(state.pipe[0], bytes, sizeof bytes) > 0)
		;
}

enum signals_news signals_wait(int ms)
{
	struct timeval most = {.tv_sec = ms / 1000, .tv_usec = ms % 1000 * 1000};
	fd_set in;

	FD_ZERO(&in);
	FD_SET(STDIN_FILENO, &in);
	FD_SET(state.pipe[0], &in);
	int n = select(state.pipe[0] + 1, &in, NULL, NULL, ms < 0 ? NULL : &most);
	if (n == 0)
		return NEWS_NONE;
	if (n < 0)
		return errno == EINTR ? NEWS_SIGNAL
				      : NEWS_INPUT; /* reading tells what is wrong with it */
	if (!FD_ISSET(state.pipe[0], &in))
		return NEWS_INPUT;
	drain();
	return NEWS_SIGNAL;
}

int signals_ending(void)
{
	return state.ending;
}

void signals_working(bool on)
{
	state.working = on;
	if (on && state.ending)
		on_fatal(state.ending);
}

volatile sig_atomic_t *signals_interrupt(void)
{
	return &state.interrupted;
}

bool signals_resized(void)
{
	if (!state.resized) /* clearing it here could erase a signal that has just arrived */
		return false;
	state.resized = 0;
	return true;
}

void signals_set_restore(const char *bytes, size_t n, const struct termios *modes)
{
	state.restore = 0;
	state.n = n < sizeof state.bytes ? n : sizeof state.bytes;
	if (state.n) {
		memcpy(state.bytes, bytes, state.n);
		state.modes = *modes;
		state.restore = 1;
	}
}

void signals_set_crash_note(const char *line)
{
	state.crash_note = line;
}

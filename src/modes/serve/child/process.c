#include "modes/serve/child/process.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { STATUS_SIGNAL_BASE = 128 }; /* as in a shell */

static const int forwarded[] = {SIGTERM, SIGHUP, SIGINT, SIGQUIT};

enum { FORWARDED = sizeof forwarded / sizeof *forwarded };

/* The handlers' state.  They block each other, so none sends a signal to a process that was reaped. */
static struct {
	pid_t pid;
	int end_pipe[2];
	sigset_t original_mask;
	volatile sig_atomic_t has_ended, wait_status, interrupt;
} child;

/* ---- signals ---- */

static bool is_from_process(const siginfo_t *info)
{
#ifdef SI_KERNEL
	return info->si_code != SI_KERNEL; /* si_pid is 0 for a sender outside our container */
#else
	return info->si_pid != 0;
#endif
}

/* The terminal sends the signals of Ctrl-C and Ctrl-\ to the child too. */
static void forward(int sig, siginfo_t *info, void *)
{
	int saved = errno;

	if (!child.has_ended && (sig == SIGTERM || sig == SIGHUP || is_from_process(info)))
		kill(child.pid, sig);
	errno = saved;
}

static void reap(int)
{
	int saved = errno, status;

	if (!child.has_ended && waitpid(child.pid, &status, WNOHANG) == child.pid) {
		child.wait_status = status;
		child.has_ended = child.interrupt = true;
		close(child.end_pipe[1]);
	}
	errno = saved;
}

static sigset_t handled_signals(void)
{
	sigset_t set;

	sigemptyset(&set);
	sigaddset(&set, SIGCHLD);
	for (size_t i = 0; i < FORWARDED; i++)
		sigaddset(&set, forwarded[i]);
	return set;
}

void child_hold_signals(void)
{
	sigset_t set = handled_signals();

	sigprocmask(SIG_BLOCK, &set, &child.original_mask);
}

/* It runs after the fork, so a signal that nohup(1) ignores is still ignored in the child. */
static void begin_forwarding(void)
{
	struct sigaction action = {.sa_flags = SA_SIGINFO | SA_RESTART,
				   .sa_mask = handled_signals()};

	action.sa_sigaction = forward;
	for (size_t i = 0; i < FORWARDED; i++)
		sigaction(forwarded[i], &action, NULL);
	sigprocmask(SIG_UNBLOCK, &action.sa_mask, NULL);
}

/* It runs before the fork: if serve's parent ignored SIGCHLD, the child's status would be lost. */
static void begin_reaping(void)
{
	struct sigaction action = {.sa_flags = SA_NOCLDSTOP | SA_RESTART,
				   .sa_mask = handled_signals()};

	action.sa_handler = reap;
	sigaction(SIGCHLD, &action, NULL);
}

/* ---- the start ---- */

struct inheritance child_read_inheritance(void)
{
	struct inheritance found = {.umask = umask(0)};

	umask(found.umask);
	getrlimit(RLIMIT_NOFILE, &found.files);
	sigaction(SIGPIPE, NULL, &found.broken_pipe);
	return found;
}

[[noreturn]] static void execute(char *const *argv, const struct inheritance *found, int error_pipe)
{
	umask(found->umask);
	setrlimit(RLIMIT_NOFILE, &found->files);
	sigaction(SIGPIPE, &found->broken_pipe, NULL);
	signal(SIGXFSZ, SIG_DFL); /* main ignores it */
	sigprocmask(SIG_SETMASK, &child.original_mask, NULL);
	execvp(argv[0], argv);
	int error = errno;

	(void)!write(error_pipe, &error, sizeof error);
	_exit(EXIT_FAILURE);
}

static bool open_pipe(int ends[static 2])
{
	return pipe(ends) == 0 && fcntl(ends[0], F_SETFD, FD_CLOEXEC) == 0 &&
	       fcntl(ends[1], F_SETFD, FD_CLOEXEC) == 0;
}

/* Returns 0, or the errno of fork or exec.  A successful exec closes the pipe without a write. */
static int spawn(char *const *argv, const struct inheritance *found)
{
	int error_pipe[2], error = 0;

	if (!open_pipe(error_pipe))
		return errno;
	child.pid = fork();
	if (child.pid == 0)
		execute(argv, found, error_pipe[1]);
	if (child.pid < 0)
		error = errno;
	close(error_pipe[1]);
	(void)!read(error_pipe[0], &error, sizeof error);
	close(error_pipe[0]);
	return error;
}

int child_start(char *const *argv, const struct inheritance *found)
{
	if (!open_pipe(child.end_pipe))
		return -1;
	begin_reaping();
	errno = spawn(argv, found);
	if (errno)
		return -1;
	begin_forwarding();
	return child.end_pipe[0];
}

/* ---- the end ---- */

bool child_has_ended(void)
{
	return child.has_ended;
}

volatile sig_atomic_t *child_interrupt(void)
{
	child.interrupt = false; /* two steps, because the child may end between them */
	if (child.has_ended)
		child.interrupt = true;
	return &child.interrupt;
}

int child_status(void)
{
	int status = child.wait_status;

	return WIFSIGNALED(status) ? STATUS_SIGNAL_BASE + WTERMSIG(status) : WEXITSTATUS(status);
}

void child_repeat_interrupt(void)
{
	int status = child.wait_status;

	if (!WIFSIGNALED(status) || WTERMSIG(status) != SIGINT)
		return;
	signal(SIGINT, SIG_DFL);
	raise(SIGINT);
}

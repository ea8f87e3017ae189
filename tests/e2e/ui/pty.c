#include "pty.h"

#include <errno.h>
#include <fcntl.h>
#include <locale.h>
#include <poll.h>
#if defined(__APPLE__) || defined(__OpenBSD__) || defined(__NetBSD__)
#include <util.h>
#elif defined(__FreeBSD__)
#include <libutil.h>
#else
#include <pty.h>
#endif
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utmp.h>

#include "base/text.h"

char state_dir[] = "/tmp/etcdscope-test-XXXXXX";

int make_state_dir(void **)
{
	setlocale(LC_ALL, "C.UTF-8");
	return mkdtemp(state_dir) ? 0 : -1;
}

int remove_state_dir(void **)
{
	char command[128];

	snprintf(command, sizeof command, "rm -rf %s", state_dir);
	return system(command);
}

void create_file(const char *path, const char *text)
{
	FILE *f = fopen(path, "w");

	assert_non_null(f);
	fputs(text, f);
	fclose(f);
}

static int on_prop(VTermProp p, VTermValue *v, void *user)
{
	struct seen *s = user;

	if (p == VTERM_PROP_CURSORVISIBLE)
		s->cursor_visible = v->boolean;
	return 1;
}

static int on_cursor(VTermPos pos, VTermPos, int, void *user)
{
	((struct seen *)user)->cursor = pos;
	return 1;
}

static const VTermScreenCallbacks callbacks = {.settermprop = on_prop, .movecursor = on_cursor};

const char *tested_program(void)
{
	static char path[4096];
	const char *named = getenv("ETCDSCOPE");
	ssize_t n;

	if (named)
		return named;
	n = readlink("/proc/self/exe", path,
		     sizeof path - 32); /* BUILD/tests/e2e/ui/test_terminal */
	assert_true(n > 0);
	path[n] = 0;
	for (int i = 0; i < 4; i++)
		*strrchr(path, '/') = 0;
	strcat(path, "/etcdscope");
	return path;
}

static void run_child(const char *term, const char *const *args, const char *const *env)
{
	const char *argv[16] = {tested_program()};

	signal(SIGPIPE, SIG_DFL); /* GitHub's runners ignore it, and BSD's env cannot reset it */
	setenv("TERM", term, 1);
	setenv("LC_ALL", "C.UTF-8", 1);
	setenv("ETCDSCOPE_TEST", "1", 1);
	setenv("XDG_STATE_HOME", state_dir, 1);
	setenv("XDG_CONFIG_HOME", state_dir, 1);
	setenv("XDG_DATA_HOME", state_dir, 1);
	unsetenv("NO_COLOR");
	unsetenv("COLORFGBG");
	unsetenv("COLORTERM");
	unsetenv("ETCDSCOPE_THEME");
	for (int i = 0; env && env[i]; i += 2)
		setenv(env[i], env[i + 1], 1);
	for (int i = 0; args && args[i] && i < 14; i++)
		argv[i + 1] = args[i];
	execv(argv[0], (char *const *)(uintptr_t)argv);
	_exit(127);
}

/* Says STOPPED, and lets the job go on when told to go on itself. */
static void put_in_foreground(pid_t job)
{
	(void)!write(1, "STOPPED", 7);
	raise(SIGSTOP);
	tcsetpgrp(0, job);
	kill(-job, SIGCONT);
}

/* `kill %1`, while the shell has the terminal.  A job that stops again would stay for ever. */
static void end_stopped(pid_t job)
{
	static bool before;

	if (before)
		_exit(98);
	before = true;
	tcsetpgrp(0, getpgrp());
	kill(-job, SIGTERM);
	kill(-job, SIGCONT);
}

/* What a shell does for a job: the program in a process group of its own in the foreground; on_stop
 * is called when it stops. */
static void run_job(const char *term, const char *const *args, void (*on_stop)(pid_t))
{
	int status = 0;
	pid_t job;

	signal(SIGTTOU, SIG_IGN);
	job = fork();
	if (job == 0) {
		setpgid(0, 0);
		tcsetpgrp(0, getpid());
		signal(SIGTTOU, SIG_DFL);
		run_child(term, args, NULL);
	}
	setpgid(job, job);
	while (waitpid(job, &status, WUNTRACED) == job && WIFSTOPPED(status))
		on_stop(job);
	_exit(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
}

const char *const as_job[] = {"job", NULL};
const char *const as_killed_job[] = {"job", NULL};

struct seen *start_as(const char *term, int columns, int rows, const char *const *args,
		      const char *const *env)
{
	struct seen *s = calloc(1, sizeof *s);
	struct winsize size = {.ws_row = (unsigned short)rows, .ws_col = (unsigned short)columns};
	int slave;

	assert_non_null(s);
	s->rows = rows, s->columns = columns;
	s->cursor_visible = true;
	assert_int_equal(openpty(&s->fd, &slave, NULL, NULL, &size), 0);
	assert_int_equal(tcgetattr(slave, &s->before), 0);
	assert_int_equal(fcntl(s->fd, F_SETFL, O_NONBLOCK), 0);
	s->keep = slave;
	fflush(NULL);
	s->pid = fork();
	if (s->pid == 0) {
		close(s->fd);
		login_tty(dup(slave));
		close(slave);
		if (env == as_job)
			run_job(term, args, put_in_foreground);
		if (env == as_killed_job)
			run_job(term, args, end_stopped);
		run_child(term, args, env);
	}
	s->vt = vterm_new(rows, columns);
	vterm_set_utf8(s->vt, 1);
	s->screen = vterm_obtain_screen(s->vt);
	vterm_screen_set_callbacks(s->screen, &callbacks, s);
	vterm_screen_enable_altscreen(s->screen, 1);
	vterm_screen_reset(s->screen, 1);
	return s;
}

struct seen *start(int columns, int rows, const char *const *args)
{
	return start_as("xterm-256color", columns, rows, args, NULL);
}

static bool receive(struct seen *s, int ms)
{
	struct pollfd p = {.fd = s->fd, .events = POLLIN};
	char bytes[65536];
	ssize_t n;

	if (poll(&p, 1, ms) <= 0)
		return false;
	n = read(s->fd, bytes, sizeof bytes);
	if (n <= 0)
		return false;
	buf_add(&s->pending, bytes, (size_t)n);
	return true;
}

/* Stops after a BEL, which ends a title, so that sync_screen shows no part of a later frame. */
bool pump(struct seen *s, int ms)
{
	if (!s->pending.n && !receive(s, ms))
		return false;
	char *bytes = s->pending.p, *bell = memchr(bytes, '\a', s->pending.n);
	size_t n = bell ? (size_t)(bell - bytes) + 1 : s->pending.n;

	buf_add(&s->raw, bytes, n);
	vterm_input_write(s->vt, bytes, n);
	s->pending.n -= n;
	memmove(bytes, bytes + n, s->pending.n);
	return true;
}

static void check_deadline(struct seen *s, int64_t start_ms, const char *awaited)
{
	if (monotonic_ms() - start_ms <= PATIENCE_MS)
		return;
	fputs(screen_text(s), stderr); /* cmocka would truncate it */
	fail_msg("timed out waiting for %s", awaited);
}

void keep_waiting(struct seen *s, int64_t start_ms, const char *awaited)
{
	check_deadline(s, start_ms, awaited);
	pump(s, 10);
}

void wait_until_shown(struct seen *s, const char *text)
{
	for (int64_t start_ms = monotonic_ms(); !shows(s, text);)
		keep_waiting(s, start_ms, text);
}

void wait_for_silence(struct seen *s, int ms)
{
	for (int64_t start_ms = monotonic_ms(); pump(s, ms);)
		check_deadline(s, start_ms, "silence");
}

void wait_for(struct seen *s, const char *text)
{
	for (int64_t start_ms = monotonic_ms(); !strstr(buf_str(&s->raw), text);)
		keep_waiting(s, start_ms, text);
}

/* Writes as many keys as the terminal takes, and advances *keys.  Returns whether none is left. */
static bool write_keys(struct seen *s, const char **keys)
{
	ssize_t n = write(s->fd, *keys, strlen(*keys));

	assert_true(n >= 0 || errno == EAGAIN);
	if (n > 0)
		*keys += n;
	return !**keys;
}

void type(struct seen *s, const char *keys)
{
	wait_until(s, write_keys(s, &keys));
}

/* Searches the bytes, because libvterm can miss a title that arrives in pieces. */
void sync_screen(struct seen *s)
{
	char title[32];
	size_t length = (size_t)snprintf(title, sizeof title, "sync:%u\a", ++s->syncs);
	size_t from = s->raw.n;

	type(s, "\033[24~"); /* F12 */
	wait_until(s, memmem(buf_str(&s->raw) + from, s->raw.n - from, title, length));
}

void press(struct seen *s, const char *keys)
{
	type(s, keys);
	sync_screen(s);
}

void resize_emulator(struct seen *s, int columns, int rows)
{
	s->columns = columns;
	s->rows = rows;
	vterm_set_size(s->vt, rows, columns);
}

/* The program checks for SIGWINCH before it reads a key.  If the signal and F12 both arrive between
 * the check and the read, the first frame still has the old size.  The second never has. */
void report_size(struct seen *s)
{
	struct winsize size = {.ws_row = (unsigned short)s->rows,
			       .ws_col = (unsigned short)s->columns};

	assert_int_equal(ioctl(s->fd, TIOCSWINSZ, &size), 0);
	sync_screen(s);
	sync_screen(s);
}

const char *screen_text(struct seen *s)
{
	char utf8[8];

	buf_clear(&s->text);
	for (int y = 0; y < s->rows; y++) {
		size_t end = s->text.n;
		for (int x = 0; x < s->columns; x++) {
			VTermScreenCell cell;
			vterm_screen_get_cell(s->screen, (VTermPos){y, x}, &cell);
			if (cell.chars[0] == (uint32_t)-1)
				continue;
			for (int i = 0; i < VTERM_MAX_CHARS_PER_CELL && cell.chars[i]; i++)
				buf_add(&s->text, utf8, (size_t)utf8_encode(utf8, cell.chars[i]));
			if (cell.chars[0] && cell.chars[0] != ' ')
				end = s->text.n;
			else if (!cell.chars[0])
				buf_putc(&s->text, ' ');
		}
		s->text.n = end;
		buf_putc(&s->text, '\n');
	}
	return buf_str(&s->text);
}

bool shows(struct seen *s, const char *text)
{
	return strstr(screen_text(s), text) != NULL;
}

int shown_row(struct seen *s, const char *text)
{
	int row = 1;

	assert_shows(s, text);
	for (const char *p = screen_text(s), *end = strstr(p, text); p < end; p++)
		row += *p == '\n';
	return row;
}

double shown_number(struct seen *s, const char *label)
{
	const char *at = strstr(screen_text(s), label);

	return at ? strtod(at + strlen(label), NULL) : 0;
}

/* Returns the status of waitpid. */
static int wait_for_end(struct seen *s, const char *again)
{
	int status, idle = 0;

	for (int64_t start_ms = monotonic_ms(); waitpid(s->pid, &status, WNOHANG) == 0;) {
		check_deadline(s, start_ms, "the end of the program");
		if (!pump(s, 50) && again && ++idle % 10 == 0)
			type(s, again);
	}
	return status;
}

int ended(struct seen *s)
{
	return ended_by(s, NULL);
}

int ended_by(struct seen *s, const char *again)
{
	int status = wait_for_end(s, again);

	wait_for_silence(s, 0);
	s->pid = 0;
	return WIFEXITED(status) ? WEXITSTATUS(status) : 256 + WTERMSIG(status);
}

/* What was switched on last is off. */
static bool is_off(const struct buf *raw, const char *on, const char *off)
{
	const char *p = buf_str(raw), *last_on = NULL, *last_off = NULL;

	for (const char *q = p; (q = strstr(q, on)); q++)
		last_on = q;
	for (const char *q = p; (q = strstr(q, off)); q++)
		last_off = q;
	return last_on && last_off && last_off > last_on;
}

void assert_modes_restored(struct seen *s)
{
	struct termios now;

	assert_int_equal(tcgetattr(s->keep, &now), 0);
	assert_int_equal(now.c_lflag, s->before.c_lflag);
	assert_int_equal(now.c_iflag, s->before.c_iflag);
	assert_int_equal(now.c_oflag, s->before.c_oflag);
	assert_true(is_off(&s->raw, "\033[?2004h", "\033[?2004l"));
}

void assert_restored(struct seen *s)
{
	assert_modes_restored(s);
	assert_true(s->cursor_visible);
	assert_non_null(strstr(buf_str(&s->raw), "\033[?1049l"));
}

void stop(struct seen *s)
{
	if (s->pid) {
		kill(s->pid, SIGKILL);
		waitpid(s->pid, NULL, 0);
	}
	close(s->fd);
	close(s->keep);
	vterm_free(s->vt);
	buf_free(&s->pending);
	buf_free(&s->raw);
	buf_free(&s->text);
	free(s);
}

void keys_of_click(char keys[CLICK_KEYS], struct seen *s, int button, const char *words, int below)
{
	const char *text = screen_text(s), *at = strstr(text, words), *line = text;
	int row = 1 + below;

	if (!at)
		fail_msg("not on the screen: %s\n%s", words, text);
	for (const char *p = text; p < at; p++)
		if (*p == '\n')
			row++, line = p + 1;
	int column = text_columns((struct bytes){line, (size_t)(at - line)}) + 1;
	int n = snprintf(keys, CLICK_KEYS, "\033[<%d;%d;%dM", button, column, row);

	if (button == 0) /* the wheel is not let go */
		snprintf(keys + n, CLICK_KEYS - (size_t)n, "\033[<%d;%d;%dm", button, column, row);
}

void click_on(struct seen *s, const char *words)
{
	char keys[CLICK_KEYS];

	keys_of_click(keys, s, 0, words, 0);
	press(s, keys);
}

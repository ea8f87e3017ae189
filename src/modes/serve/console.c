/* Serving without the screen: lines of standard input are commands, and answers are lines.  The end
 * of a file or pipe ends nothing, since a server's input is often /dev/null. */
#include <errno.h>
#include <unistd.h>

#include "base/os/echo.h"
#include "base/os/message.h"
#include "base/os/signals.h"
#include "session/run/sink.h"
#include "modes/serve/serving.h"
#include "session/run/progress.h"

struct console {
	struct serving *sv;
	struct sink out;
	struct fifo in;
	bool ended, quit;
};

static void tell(struct console *c)
{
	sink_put(&c->out, buf_bytes(&c->sv->told));
	buf_clear(&c->sv->told);
	sink_flush(&c->out);
}

static void run_line(struct console *c, struct bytes line)
{
	struct session *s = c->sv->session;
	struct player *p = session_player(s);
	scoped(buf) out = {0}, err = {0};
	struct progress_report progress = {0};
	bool ran = serving_runs(c->sv);

	player_interrupt_on(p, signals_interrupt());
	progress_follow(&progress, p);
	enum session_result result = session_exec(s, line, &out, &err);
	player_on_the_way(p, NULL, NULL);
	player_interrupt_on(p, NULL);
	if (result == SESSION_SCREEN)
		buf_put_on_new_line(
		    &err,
		    BYTES("That command needs the screen; `show PANE` prints a pane as text."));
	if (ran && !serving_runs(c->sv))
		buf_puts(&out, PAUSED_NOTICE);
	if (session_notice(s)[0])
		buf_printf(&out, "%s\n", session_notice(s));
	if (c->out.terminal)
		buf_puts(&out, session_asks(s));
	sink_put(&c->out, buf_bytes(&out));
	tell(c);
	if (err.n)
		message_put(buf_bytes(&err));
	echo_hide(session_asks_secret(s));
	c->quit = result == SESSION_QUIT;
}

static void read_lines(struct console *c)
{
	char bytes[4 * KIB];
	ssize_t n = read(STDIN_FILENO, bytes, sizeof bytes);

	if (n < 0 && (errno == EINTR || errno == EAGAIN))
		return;
	c->ended = n <= 0;
	struct bytes got = c->ended ? BYTES("\n") : (struct bytes){bytes, (size_t)n};
	buf_put_bytes(&c->in.buf, got);
	while (!c->quit && memchr(got.p, '\n', got.n)) {
		struct bytes in = fifo_bytes(&c->in);
		const char *end = memchr(in.p, '\n', in.n);
		if (!end)
			break;
		run_line(c, bytes_between(in.p, end));
		fifo_take(&c->in, (size_t)(end + 1 - in.p));
	}
	c->quit |= n == 0 && isatty(STDIN_FILENO);
}

/* A job in the background that reads its terminal is stopped. */
static bool may_read(const struct console *c)
{
	pid_t foreground = tcgetpgrp(STDIN_FILENO);

	return !c->ended && (foreground < 0 || foreground == getpgrp());
}

void serve_console(struct serving *sv, bool narrate)
{
	struct console c = {.sv = sv};

	sv->activity.printed = narrate ? &sv->told : NULL;
	signals_begin(false);
	sink_init(&c.out, STDOUT_FILENO);
	status_put_start(sv, &sv->told);
	if (c.out.terminal && isatty(STDIN_FILENO) && may_read(&c))
		buf_puts(
		    &sv->told,
		    "Type commands: pause, step, continue, kill S1, show clients, help, quit.\n");
	for (tell(&c); !c.quit && !signals_ending() && !*signals_interrupt(); tell(&c))
		if (loop_serve(sv, may_read(&c) ? STDIN_FILENO : -1, -1) == LOOP_INPUT &&
		    may_read(&c))
			read_lines(&c);
	sink_end(&c.out);
	signals_end();
	buf_free(&c.in.buf);
}

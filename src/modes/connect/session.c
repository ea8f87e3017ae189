/* `etcdscope connect`: hosts a session on the screen, or on standard input and output. */
#include <errno.h>
#include <unistd.h>

#include "base/os/echo.h"
#include "base/os/message.h"
#include "base/os/signals.h"
#include "modes/connect/client/cluster.h"
#include "modes/connect/connect.h"
#include "modes/connect/typed.h"
#include "session/player/player.h"
#include "shell/interpreter/command.h"
#include "tui/app/ui.h"
#include "tui/panes/observed/observed.h"
#include "tui/panes/pane.h"
#include "tui/screen/export.h"
#include "tui/screen/picture.h"

enum { IDLE_TURN_MS = 100, FRAME_MS = 200, READ_BYTES = 64 << 10, LINE_BYTES_MAX = 16 << 20 };

/* ---- the screen ---- */

static bool serve(void *live, int timeout_ms)
{
	struct live *lv = live;

	*signals_interrupt() = 0; /* by now the screen has dropped any pasted lines */
	while (!live_turn_with_input(lv, timeout_ms < 0 ? IDLE_TURN_MS : 0) && timeout_ms < 0 &&
	       lv->remote.now_ms - lv->drawn_ms < FRAME_MS)
		;
	lv->drawn_ms = lv->remote.now_ms;
	live_show(lv);
	return true;
}

static struct host_status screen_status(void *live)
{
	struct live *lv = live;

	return (struct host_status){.running = !live_show(lv)->held,
				    .ended = lv->remote.fatal.n > 0,
				    .story = "",
				    .notice = ""};
}

/* ---- without the screen ---- */

static void print_prompt(struct live *lv)
{
	const char *question = session_asks(lv->session);

	echo_hide(session_asks_secret(lv->session));
	if (lv->console->terminal && isatty(STDIN_FILENO)) {
		sink_put(lv->console,
			 bytes_of(*question ? question : lv->observer.story.now.access));
		sink_put(lv->console, bytes_of(*question ? "" : "> "));
	}
	sink_flush(lv->console);
}

/* Includes requests in the background, and those whose status a later command has replaced. */
static int pipe_status(const struct live *lv)
{
	if (!lv->status && (lv->bridge.lost_request || lv->bridge.failed_write))
		return PROGRAM_FAILED;
	return lv->status;
}

/* A later write may depend on the line that failed. */
static bool must_stop_pipe(const struct live *lv)
{
	return pipe_status(lv) && lv->remote.options->allow != ACCESS_READ && !isatty(STDIN_FILENO);
}

/* A line with p NULL ends an open block.  Returns false if the session is over. */
static bool run_line(struct live *lv, struct bytes line)
{
	struct session *s = lv->session;
	scoped(buf) out = {0}, err = {0};

	if (must_stop_pipe(lv)) {
		message_put(BYTES("a command failed; the remaining lines were not run"));
		return false;
	}
	if (line.n >= COOKED_MAX && lv->reads_terminal) {
		message_printf("line too long: the terminal's limit is %d characters, so nothing "
			       "was sent; use a pipe or a script",
			       COOKED_MAX);
		session_cancel_block(s);
		return true;
	}
	enum session_result result =
	    line.p ? session_exec(s, line, &out, &err) : session_end_block(s, &out, &err);
	/* The following lines may depend on a shell construct that was not understood. */
	bool abandons = result == SESSION_ERROR && session_misread(s) && !isatty(STDIN_FILENO);

	if (result == SESSION_ERROR)
		lv->status = PROGRAM_USAGE;
	else if (player_shell(session_player(s))->exit_status && !lv->status)
		lv->status = PROGRAM_FAILED;
	if (abandons)
		buf_puts(&err, "; the remaining lines were not run");
	buf_put_on_new_line(&err, bytes_of(session_notice(s)));
	sink_put(lv->console, buf_bytes(&out));
	sink_flush(lv->console);
	if (err.n)
		message_put(buf_bytes(&err));
	return result != SESSION_QUIT && !abandons && !live_is_interrupted(lv);
}

/* Returns false if the session is over. */
static bool read_lines(struct live *lv, struct buf *line)
{
	char data[READ_BYTES];
	ssize_t n = read(STDIN_FILENO, data, sizeof data);

	for (ssize_t i = 0; i < n; i++) {
		if (data[i] != '\n') {
			buf_putc(line, data[i]);
			continue;
		}
		if (!run_line(lv, (struct bytes){buf_str(line), line->n}))
			return false;
		buf_clear(line);
		print_prompt(lv);
	}
	if (line->n > LINE_BYTES_MAX)
		buf_printf(&lv->remote.fatal, "a line is longer than %d bytes", LINE_BYTES_MAX);
	if (n == 0 && lv->reads_terminal) /* ENTER was not pressed */
		buf_clear(line);
	if (n == 0 && (!line->n || run_line(lv, buf_bytes(line))) && *session_asks(lv->session))
		run_line(lv, (struct bytes){0});
	return n > 0 || (n < 0 && (errno == EINTR || errno == EAGAIN));
}

/* At a terminal, Ctrl-C ends only the command or the line.  Returns true if it was pressed. */
static bool resume_after_interrupt(struct live *lv, struct buf *line)
{
	if (!*signals_interrupt() || !isatty(STDIN_FILENO))
		return false;
	*signals_interrupt() = 0;
	buf_clear(line);
	buf_clear(&lv->unconfirmed);
	session_cancel_block(lv->session);
	sink_put(lv->console, BYTES("\n"));
	print_prompt(lv);
	return true;
}

static int run_console(struct live *lv)
{
	struct sink out;
	struct buf line = {0};

	signals_begin(false);
	sink_init(&out, STDOUT_FILENO);
	lv->console = &out;
	live_turn(lv);
	print_prompt(lv);
	while (!live_is_interrupted(lv) && !out.error) {
		bool over = live_turn_with_input(lv, IDLE_TURN_MS) && !read_lines(lv, &line);
		if (!resume_after_interrupt(lv, &line) && over)
			break;
	}
	while (lv->bridge.calls.n && !live_is_interrupted(lv)) /* those of `COMMAND &` */
		live_turn(lv);
	if (!isatty(STDIN_FILENO) && !pipe_status(lv) && !out.error)
		remote_require_login(&lv->remote, live_wait, lv);
	bridge_take_output(&lv->bridge, &lv->log);
	sink_put(&out, buf_bytes(&lv->log));
	lv->console = NULL;
	buf_free(&line);
	int error = sink_end(&out), signal = *signals_interrupt() ? SIGINT : signals_ending();
	echo_hide(false);
	signals_end();
	if (signal)
		return 128 + signal;
	if (error && !lv->remote.fatal.n)
		buf_printf(&lv->remote.fatal, "standard output cannot be written: %s",
			   strerror(error));
	return isatty(STDIN_FILENO) ? PROGRAM_FINE : pipe_status(lv);
}

/* ---- both ---- */

static struct session *new_session(unsigned version, const char *theme, struct buf *warning)
{
	struct session_options options = {
	    .picture = screen_picture_hook, .theme = theme, .journal = false};

	config_init(&options.cfg);
	options.cfg.members = 1;
	options.cfg.check = CHECK_OFF;
	config_set_version(&options.cfg, version);
	struct session *s = session_new(&options, warning);
	session_on_export(s, screen_export, session_player(s));
	return s;
}

static int host_session(struct live *lv, const struct options *common, struct buf *err)
{
	const struct session_host host = {.arg = lv,
					  .run = live_run_command,
					  .line_ended = live_end_line,
					  .serve = serve,
					  .status = screen_status};
	const struct ui_options ui = {.theme = common->theme,
				      .color = common->color,
				      .ascii = common->ascii,
				      .motion = "off",
				      .said = "",
				      .no_history_file = true,
				      .screen = &lv->screen};
	const char *prefix = lv->remote.options->prefix;
	bool draws = !common->plain && ui_can_draw();
	bool narrates = common->plain || (!draws && isatty(STDIN_FILENO));

	command_set_mode(IN_CONNECT);
	pane_use_rows(observed_panes);
	bridge_init(&lv->bridge, &lv->remote);
	observer_init(&lv->observer, &lv->remote,
		      command_prefix(lv->bridge.shell, bytes_of(prefix ? prefix : "")),
		      narrates ? &lv->log : NULL);
	lv->observer.browser.wait = live_fetch_shown;
	lv->observer.browser.arg = lv;
	lv->session = new_session(lv->remote.version, common->theme, err);
	session_set_host(lv->session, &host);
	live_show(lv);
	int status = draws ? ui_run(lv->session, &ui) : UI_NO_SCREEN;
	if (status == UI_NO_SCREEN)
		status = run_console(lv);
	status = session_exit_status(lv->session, status);
	session_free(lv->session);
	observer_close(&lv->observer);
	bridge_free(&lv->bridge);
	buf_put_bytes(err, buf_bytes(&lv->remote.fatal));
	return lv->remote.fatal.n ? PROGRAM_FAILED : status;
}

int connect_run_session(const struct options *common, const struct connect_options *o,
			struct buf *err)
{
	struct live lv = {.reads_terminal = isatty(STDIN_FILENO)};
	int status = remote_open(&lv.remote, o, err);

	if (status == PROGRAM_FINE)
		status = host_session(&lv, common, err);
	remote_close(&lv.remote);
	buf_free(&lv.log);
	buf_free(&lv.unconfirmed);
	buf_free(&lv.unread_error);
	return status;
}

#include "modes/repl/prompt_loop.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/os/echo.h"
#include "base/os/message.h"
#include "base/os/signals.h"
#include "base/text_form.h"
#include "session/run/run.h"
#include "session/script/gather.h"

void prompt_loop_init(struct prompt_loop *r, struct terminal *terminal)
{
	*r = (struct prompt_loop){.terminal = terminal, .interactive = isatty(STDIN_FILENO)};
	sink_init(&r->out, STDOUT_FILENO);
	signals_set_piped(!r->interactive);
}

void prompt_loop_say(struct prompt_loop *r, struct bytes text)
{
	sink_flush(&r->out);
	message_put(text);
}

/* Returns a line of a file or pipe, without a byte order mark.  Rejects all but UTF-8. */
static struct bytes check_encoding(struct prompt_loop *r, struct bytes line)
{
	size_t mark = r->lines_read ? 0 : text_form_of(line).mark_length;

	if (text_invalid_line(line)) {
		sink_flush(&r->out);
		message_printf("line %zu of standard input has an invalid encoding: expected UTF-8",
			       r->lines_read + 1);
		r->refused = r->is_misencoded = true;
	}
	return bytes_from(line, mark);
}

static void complain_of_input(struct prompt_loop *r)
{
	message_printf("standard input cannot be read: %s", strerror(errno));
	r->refused = true;
}

static enum line_result too_long(struct buf *line)
{
	buf_clear(line);
	buf_printf(line,
		   "Line too long: the terminal's limit is %d characters, so nothing was run. Use "
		   "source FILE.",
		   COOKED_MAX);
	return LINE_TOO_LONG;
}

static enum line_result read_unedited(struct prompt_loop *r, bool secret, struct buf *line)
{
	char *text = NULL;
	size_t size = 0;

	echo_hide(secret);
	errno = 0;
	ssize_t n = getline(&text, &size, stdin);
	bool interrupted = errno == EINTR;
	if (n < 0 && ferror(stdin) && !interrupted)
		complain_of_input(r);
	echo_hide(false);
	if (n > 0) {
		struct bytes got = {text, (size_t)(n - (text[n - 1] == '\n'))};
		buf_put_bytes(line, r->interactive ? got : check_encoding(r, got));
		r->lines_read++;
	}
	free(text);
	if (n < 0) {
		clearerr(stdin);
		return interrupted && !signals_ending() ? LINE_CANCELLED : LINE_ENDED;
	}
	return line->n >= COOKED_MAX && r->interactive ? too_long(line) : LINE_READ;
}

static enum line_result read_line(struct prompt_loop *r, const char *prompt, bool secret,
				  struct buf *line)
{
	buf_clear(line);
	if (r->piped && gather_reread(r->piped, line))
		return LINE_READ;
	if (r->piped) /* a mode may keep lines, such as empty ones, to itself */
		r->piped->line = r->lines_read;
	if (r->terminal)
		return terminal_read(r->terminal, prompt, secret, line);
	if (r->interactive && r->out.terminal)
		sink_put(&r->out, bytes_of(prompt));
	sink_flush(&r->out);
	if (r->interactive && !r->out.terminal && isatty(STDERR_FILENO))
		fputs(prompt, stderr);
	return read_unedited(r, secret, line);
}

void prompt_loop_run(struct prompt_loop *r, const struct prompt_ops *ops, void *arg)
{
	scoped(buf) prompt = {0}, line = {0};

	for (bool on = true; on && !signals_ending() && !r->out.error; buf_clear(&prompt)) {
		bool secret = ops->prompt(arg, &prompt);
		enum line_result got = read_line(r, buf_str(&prompt), secret, &line);
		if (r->is_misencoded) {
			on = false;
		} else if (got == LINE_READ) {
			on = ops->run(arg, (struct bytes){buf_str(&line), line.n});
		} else if (got == LINE_ENDED) {
			on = ops->end_of_input && ops->end_of_input(arg);
		} else {
			*signals_interrupt() = 0;
			if (ops->discard)
				ops->discard(arg);
			r->refused = r->refused || got == LINE_TOO_LONG;
			prompt_loop_say(r, got == LINE_TOO_LONG ? buf_bytes(&line)
								: BYTES("`quit` or Ctrl-D exits."));
		}
	}
}

bool prompt_loop_abandons(struct prompt_loop *r, const struct session *s)
{
	if (r->interactive || !session_misread(s))
		return false;
	prompt_loop_say(
	    r, BYTES("The remaining input was not run, because it may depend on that line."));
	return true;
}

int prompt_loop_status(const struct prompt_loop *r)
{
	if (r->out.error)
		return PROGRAM_FAILED;
	return r->refused && !r->interactive ? PROGRAM_USAGE : PROGRAM_FINE;
}

int prompt_loop_end(struct prompt_loop *r)
{
	int error = sink_end(&r->out);

	terminal_close(r->terminal);
	if (signals_ending())
		return signals_ending();
	if (r->interactive && !isatty(STDIN_FILENO))
		return SIGHUP; /* the terminal has gone, and the signal is pending */
	if (error == EINTR)    /* Ctrl-C, while nobody read the output */
		return SIGINT;
	if (error)
		message_printf("standard output cannot be written: %s", strerror(error));
	return 0;
}

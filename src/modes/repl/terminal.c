/* A line of input on a plain terminal.
 *
 * The terminal is raw only while a key is waited for; while a command runs it is as it was found,
 * so that Ctrl-C is a signal then.
 */
#include "modes/repl/terminal_private.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/die.h"
#include "shell/interpreter/table.h"
#include "tui/app/common.h"

/* --- what the editor asks for */

static int read_key(void *arg, wchar_t *c)
{
	struct terminal *t = arg;

	terminal_list_candidates(t);
	return terminal_key(t, c);
}

static void complete(void *arg, struct bytes line, size_t cursor, size_t *start, struct buf *out)
{
	struct terminal *t = arg;

	t->owner.complete(t->owner.arg, line, cursor, start, out);
}

static void full(void *arg, bool first)
{
	terminal_refuse(arg, first ? "Line too long: the limit is 1000 characters. Use source FILE."
				   : NULL);
}

/* --- front door */

static bool pasted(void *arg, struct bytes text, struct buf *out, struct buf *why)
{
	struct terminal *t = arg;

	return t->owner.pasted(t->owner.arg, text, out, why);
}

struct terminal *terminal_open_with(const struct line_calls *owner)
{
	const char *term = getenv("TERM");
	struct termios found;

	if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO) || !term || !*term ||
	    strcmp(term, "dumb") == 0 || tcgetattr(STDIN_FILENO, &found) < 0)
		return NULL;
	struct terminal *t = xcalloc(1, sizeof *t);
	struct line_calls calls = {.key = read_key,
				   .complete = complete,
				   .full = full,
				   .pasted = owner->pasted ? pasted : NULL,
				   .arg = t};
	charset_init(&t->charset);
	t->owner = *owner;
	t->found = t->raw_modes = found;
	t->raw_modes.c_lflag &= ~(tcflag_t)(ICANON | ECHO | ISIG | IEXTEN);
	t->raw_modes.c_iflag &= ~(tcflag_t)(ICRNL | IXON | ISTRIP);
	t->line = line_open(&calls, &found);
	if (!t->line) {
		free(t);
		return NULL;
	}
	return t;
}

static void complete_in_session(void *session, struct bytes line, size_t cursor, size_t *start,
				struct buf *out)
{
	command_complete(player_shell(session_player(session)), line, cursor, start, out);
}

static bool paste_in_session(void *session, struct bytes text, struct buf *out, struct buf *why)
{
	return session_paste(session, text, out, why);
}

struct terminal *terminal_open(struct session *s)
{
	struct terminal *t = terminal_open_with(&(struct line_calls){
	    .complete = complete_in_session, .pasted = paste_in_session, .arg = s});

	if (t)
		ui_load_history(t->line);
	return t;
}

enum line_result terminal_read(struct terminal *t, const char *prompt, bool secret,
			       struct buf *line)
{
	t->prompt = prompt;
	t->secret = secret;
	enum line_result result = line_read(t->line, line);
	if (result == LINE_READ && !secret)
		terminal_draw_whole(t, buf_bytes(line));
	buf_puts(&t->row, "\r\n");
	terminal_put(t);
	terminal_set_modes(t, false);
	if (result == LINE_READ && !secret && line->n && line->p[0] != ' ')
		line_history_add(t->line, buf_str(line));
	return result;
}

void terminal_drop_pasted(struct terminal *t)
{
	if (t)
		line_drop_pasted(t->line);
}

void terminal_close(struct terminal *t)
{
	if (!t)
		return;
	line_close(t->line);
	vec_free(&t->pasted);
	buf_free(&t->row);
	buf_free(&t->safe);
	free(t);
}

/* Text that is pasted at once: a session from a manual, with its prompts and what it printed.
 *
 * Only here the whole text is at hand before anything of it runs.  So a text that holds something
 * that cannot be understood is refused as a whole: what stood before it may have been its
 * condition.
 */
#include "session/interactive/session_state.h"
#include "session/interactive/unfinished.h"
#include "session/script/mistyped.h"
#include "session/script/password_lines.h"
#include "session/script/script_file.h"

struct pasting {
	struct bytes rest;
	size_t line;	    /* number of the one that was cut last */
	bool prompts;	    /* the text is a transcript: what is not a command is its output */
	bool has_host;	    /* the commands go to `serve` or `connect` */
	bool asks_password; /* the user must type the password of the last command */
	struct line_reader reader; /* finds the output; its variables are as they will be then */
	struct paste_progress *paste;
	struct pasted_commands commands;
	struct buf *out;
};

static bool has_prompts(struct bytes text)
{
	struct bytes line;

	while (scope_next_line(&text, &line))
		if (pasted_prompt(line))
			return true;
	return false;
}

static void put_line(struct buf *out, struct bytes line)
{
	buf_put_bytes(out, line);
	buf_putc(out, '\n');
}

/* --- the lines of a transaction */

static bool ends_txn(struct bytes line)
{
	return pasted_prompt(line) || bytes_is(line, "SUCCESS") || bytes_is(line, "FAILURE") ||
	       (scope_line_kind(line) == LINE_COMMAND && !pasted_is_own(line));
}

/* Writes the parts, each with the empty line that ends it.  Where the text ends before them they
 * are left open, and the prompt asks for the rest. */
static void take_txn(struct pasting *p)
{
	struct buf parts[PASTED_TXN_PARTS] = {{0}};
	int part = 0;
	bool headed = false;

	while (part < PASTED_TXN_PARTS && p->rest.n) {
		struct bytes rest = p->rest, line;
		scope_next_line(&rest, &line);
		if (ends_txn(line))
			break;
		p->rest = rest;
		p->line++;
		int named = pasted_heading(&line);
		if (named >= 0)
			part = named;
		headed = headed || named >= 0;
		if (bytes_is(line, "end"))
			part = PASTED_TXN_PARTS;
		else if (scope_line_kind(line) != LINE_BLANK)
			put_line(&parts[part], line);
		else if (named < 0)
			part++;
	}
	if (headed && part == PASTED_TXN_PARTS - 1)
		part = PASTED_TXN_PARTS;
	for (int i = 0; i < PASTED_TXN_PARTS; i++) {
		buf_put_bytes(p->out, buf_bytes(&parts[i]));
		if (i < part)
			buf_putc(p->out, '\n');
		buf_free(&parts[i]);
	}
}

/* --- commands */

/* False: err says what cannot be understood. */
static bool understand(struct pasting *p, struct bytes text, struct buf *err)
{
	scoped(command_line) l = {0};
	struct pasted_commands *c = &p->commands;
	bool ok = pasted_read(&p->reader.pasted, text, c, err);
	bool has_block = pasted_block(text) != BLOCK_NONE;

	for (size_t i = 0; ok && i < c->v.n; i++) {
		scoped(buf) what = {0};
		bool lone = c->v.n == 1 && !p->reader.pasted.fronted;
		if (!has_block && !command_line_read(&l, pasted_command(c, i), &what) && !lone) {
			buf_put_bytes(err, buf_bytes(&what));
			ok = false;
		}
	}
	echo_expect(&p->reader.echo, &l, p->reader.pasted.prompted);
	return ok;
}

/* The lines of a manifest are no commands: they go on as they are, up to `end`. */
static void take_manifest(struct pasting *p)
{
	struct bytes line = BYTES("");

	while (!bytes_is(line, "end") && scope_next_line(&p->rest, &line)) {
		buf_add(p->out, line.p, (size_t)(p->rest.p - line.p));
		p->line++;
	}
}

/* Passwords stay verbatim, as in a script.  With a host, a transcript's output must not become one. */
static void take_passwords(struct pasting *p, struct bytes command)
{
	struct extent extent = {0};
	struct bytes rest = p->rest, line;

	p->asks_password = p->has_host && p->prompts;
	while (!p->asks_password && rest.n && extent_wants_more(&extent, command)) {
		scope_next_line(&rest, &line);
		if (password_ends_before(&extent, command, line))
			return;
		buf_add(p->out, line.p, (size_t)(rest.p - line.p));
		command.n = (size_t)(line.p + line.n - command.p);
		p->rest = rest;
		p->line++;
	}
}

/* A command with all its lines.  False: it is refused. */
static bool take_command(struct pasting *p, struct buf *err)
{
	bool open = false;
	size_t n = pasted_line(p->rest, &open);
	struct bytes text = {p->rest.p, n};

	if (p->asks_password) {
		buf_puts(err,
			 "the command before it asks for a password: paste the two separately");
		return false;
	}
	for (size_t i = 0; i < n; i++)
		p->line += text.p[i] == '\n';
	n += n < p->rest.n;
	p->rest = bytes_from(p->rest, n);
	if (open) { /* the prompt asks for the rest */
		buf_put_bytes(p->out, text);
		return true;
	}
	if (!line_reader_check_doubt(&p->reader, text, err) || !understand(p, text, err))
		return false;
	buf_put_bytes(p->out, text);
	if (text.n < n)
		buf_putc(p->out, '\n');
	if (text.n < n && pasted_block(text) == BLOCK_TXN)
		take_txn(p);
	else if (text.n < n && pasted_block(text) == BLOCK_MANIFEST)
		take_manifest(p);
	else if (text.n < n && pasted_block(text) >= BLOCK_PASSWORD)
		take_passwords(p, text);
	return true;
}

/* Among lines with prompts, one without is a command if it reads as one, as in a script.  With a host it
 * is not: the output of another cluster must never be sent to a real one. */
static bool is_plain_command(const struct session *s, struct bytes line)
{
	const struct command_row *row = command_row_of(line);

	return !s->host && (row ? row->group != GROUP_KEYS : line_is_unfinished_command(line));
}

static void mark(struct pasting *p, struct bytes skipped)
{
	vec_push(&p->paste->marks, (struct paste_mark){p->line, p->out->n, skipped});
}

static bool is_command(const struct session *s, const struct pasting *p, struct bytes line)
{
	if (p->prompts && !s->host && line_is_other_program(line) && !pasted_is_open(line))
		return false;
	return !p->prompts || pasted_prompt(line) || pasted_is_shells(line) ||
	       is_plain_command(s, line) || line_is_mistyped(line);
}

static bool has_root_prompt(struct bytes comment)
{
	return line_is_etcdctl_command(bytes_from(comment, 1));
}

/* Takes the next line, or the command that it begins.  False: it is refused. */
static bool take_item(const struct session *s, struct pasting *p, struct buf *err)
{
	struct bytes rest = p->rest, line;

	scope_next_line(&rest, &line);
	p->line++;
	enum line_kind kind = scope_line_kind(line);
	bool is_text = kind == LINE_COMMAND || kind == LINE_WRONG;

	if (is_text)
		line_reader_at(&p->reader, p->line);
	bool is_output = is_text && line_reader_skip_output(&p->reader, line);

	if (!is_output && kind == LINE_COMMAND && is_command(s, p, line)) {
		mark(p, BYTES(""));
		return take_command(p, err);
	}
	if (kind == LINE_NARRATION && has_root_prompt(line))
		mark(p, line);
	if (!is_output && !p->prompts)
		buf_add(p->out, line.p, (size_t)(rest.p - line.p));
	else if (is_text)
		mark(p, line);
	p->rest = rest;
	return true;
}

bool session_paste(struct session *s, struct bytes text, struct buf *out, struct buf *err)
{
	struct pasting p = {.prompts = has_prompts(text),
			    .has_host = s->host != NULL,
			    .paste = &s->paste,
			    .out = &s->paste.typed};
	scoped(buf) why = {0};
	bool ok = true;

	paste_forget(&s->paste);
	transcript_note_free(&s->reader.note);
	buf_put_bytes(&s->paste.text, text);
	if (session_asks(s)[0]) {
		buf_put_bytes(p.out, text);
		buf_put_bytes(out, text);
		return true;
	}
	script_unindent(&s->paste.text);
	p.rest = buf_bytes(&s->paste.text);
	session_inherit_variables(s);
	variables_copy(&p.reader.pasted.variables, &s->reader.pasted.variables);
	line_reader_look_ahead(&p.reader, p.rest);
	while (ok && p.rest.n)
		ok = take_item(s, &p, &why);
	if (ok && !p.out->n) { /* no line will be typed that could end with the note */
		paste_end_command(&s->paste, &s->reader, err);
		ok = !err->n;
	} else if (ok) {
		buf_put_bytes(out, buf_bytes(p.out));
		session_expect_programs(s, buf_bytes(out));
	} else {
		buf_printf(err, "The pasted text was not run: line %zu: %s", p.line, buf_str(&why));
		paste_forget(&s->paste);
	}
	line_reader_free(&p.reader);
	pasted_commands_free(&p.commands);
	return ok;
}

/* The script format: see scope.h for the grammar.
 *
 * A recorded line belongs to the last command before it, whatever stands in between; so a recording
 * may be explained line by line and still be compared.
 */
#include "session/script/scope.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#include "base/text.h"
#include "session/script/open_watch.h"
#include "session/script/password_lines.h"
#include "session/script/unclosed.h"
#include "session/script/release.h"
#include "shell/interpreter/syntax/command_line.h"
#include "base/split.h"

const char scope_cr[] = "unexpected carriage return: save the file with LF line endings";

bool scope_next_line(struct bytes *rest, struct bytes *line)
{
	return bytes_split(rest, '\n', line);
}

bool scope_item_is_say(const struct scope_item *it)
{
	const struct command_row *row = it->kind == ITEM_COMMAND ? command_row_of(it->text) : NULL;

	return row && row->annotates && strcmp(row->annotates, "#") == 0;
}

struct bytes scope_shown(struct bytes text)
{
	struct extent extent = {0};

	extent_wants_more(&extent, text);
	return extent.block >= BLOCK_PASSWORD ? (struct bytes){text.p, extent.head} : text;
}

void scope_error(struct buf *err, const char *name, size_t line, const char *text)
{
	buf_printf(err, "%s:%zu: %s", name, line, text);
}

/* --- parsing */

struct parser {
	struct scope *s;
	struct bytes rest;
	size_t line;	/* number of the line that was cut last */
	size_t command; /* index of the item that recorded lines belong to, plus 1 */
	struct quotations quotations;
	struct unclosed_lines unclosed;
	struct buf *err;
};

static bool wrong(struct parser *p, size_t line, const char *text)
{
	scope_error(p->err, p->s->name, line, text);
	p->s->error_line = line;
	p->s->error_reason_at = p->err->n - strlen(text);
	return false;
}

static struct bytes without_mark(struct bytes line, size_t mark)
{
	if (line.n > mark && line.p[mark] == ' ')
		mark++;
	return (struct bytes){line.p + mark, line.n - mark};
}

static void add_item(struct parser *p, enum item_kind kind, struct bytes text)
{
	vec_push(&p->s->items, (struct scope_item){.kind = kind, .line = p->line, .text = text});
}

/* Extends a command by its further lines.  Returns false after an error. */
static bool find_end(struct parser *p, struct scope_item *it, struct extent *extent)
{
	struct bytes first = it->text, behind = p->rest;

	for (;;) {
		if (!extent_wants_more(extent, it->text))
			return true;
		if (extent->block == BLOCK_WATCH && open_watch_ends(extent, it->text, p->rest))
			return true;
		if (unclosed_is_dead_end(&p->unclosed, it->line, extent))
			break;
		struct bytes rest = p->rest, next = BYTES("~ ");
		bool more = scope_next_line(&rest, &next);
		enum line_kind kind = scope_line_kind(next);
		bool ends = !more || scope_ends_command(extent, next);
		if (ends && extent->only_continued)
			return true;
		if (password_ends_before(extent, it->text, next))
			return true;
		p->rest = rest;
		p->line += more;
		if (kind == LINE_CR)
			return wrong(p, p->line, scope_cr);
		if (kind == LINE_TRACE && extent_may_end(extent))
			return true;
		if (ends)
			break;
		it->text.n = (size_t)(next.p + next.n - it->text.p);
	}
	if (!unclosed_add(&p->unclosed, it->text))
		return wrong(p, it->line, unclosed_error(&p->unclosed, extent));
	it->text = first;
	p->rest = behind;
	p->line = it->line;
	return true;
}

/* A command with all its lines.  It points into the text, since they follow each other there. */
static bool parse_command(struct parser *p, struct bytes line)
{
	struct scope_item it = {.kind = ITEM_COMMAND, .line = p->line, .text = line};

	if (!scope_is_quotation(&p->quotations, line, p->rest)) {
		struct extent extent = extent_begin(line, p->rest);

		if (!find_end(p, &it, &extent))
			return false;
		scope_note_command(&p->quotations, &extent, line);
	}
	vec_push(&p->s->items, it);
	p->command = p->s->items.n;
	return true;
}

static void extend(struct bytes *region, struct bytes line)
{
	if (!region->n)
		region->p = line.p;
	region->n = (size_t)(line.p + line.n - region->p);
}

static bool parse_record(struct parser *p, struct bytes line, enum line_kind kind)
{
	if (!p->command)
		return wrong(p, p->line,
			     "a recorded line without a command: output must follow its command");
	struct scope_item *it = &p->s->items.v[p->command - 1];

	extend(kind == LINE_OUTPUT ? &it->output : &it->trace, line);
	if (kind == LINE_OUTPUT)
		p->s->has_output = true;
	else
		p->s->has_trace = true;
	return true;
}

static bool parse_line(struct parser *p, struct bytes line)
{
	enum line_kind kind = scope_line_kind(line);

	switch (kind) {
	case LINE_BLANK:
		add_item(p, ITEM_BLANK, line);
		return true;
	case LINE_NARRATION:
		if (release_is_line(line)) {
			p->s->release = release_version(line);
			p->s->of_this_release = bytes_is(line, RELEASE_LINE);
		} else {
			add_item(p, ITEM_NARRATION, without_mark(line, 1));
		}
		return true;
	case LINE_QUESTION:
		add_item(p, ITEM_QUESTION, without_mark(line, 2));
		return true;
	case LINE_ANSWER:
		add_item(p, ITEM_ANSWER, without_mark(line, 2));
		return true;
	case LINE_COMMAND:
		return parse_command(p, line);
	case LINE_CR:
		return wrong(p, p->line, scope_cr);
	case LINE_WRONG:
		return wrong(p, p->line,
			     "invalid line: expected a command, or a recorded line that starts "
			     "with `| ` or `~ `");
	default:
		return parse_record(p, line, kind);
	}
}

static size_t count_leading_settings(const struct scope *s)
{
	size_t n = 0;

	for (size_t i = 0; s->release.n && i < s->items.n; i++) {
		if (s->items.v[i].kind != ITEM_COMMAND)
			continue;
		const struct command_row *row = command_row_of(s->items.v[i].text);

		if (!row || !row->sets || s->items.v[i].output.n)
			return n;
		n++;
	}
	return 0;
}

static void count_steps(struct scope *s)
{
	size_t questions = 0, commands = 0;

	for (size_t i = 0; i < s->items.n; i++) {
		questions += s->items.v[i].kind == ITEM_QUESTION;
		commands += s->items.v[i].kind == ITEM_COMMAND;
	}
	s->has_questions = questions > 0;
	s->settings = questions ? 0 : count_leading_settings(s);
	s->steps = questions ? questions : commands - s->settings;
}

bool scope_parse(struct scope *s, const char *name, struct bytes text, struct buf *err)
{
	struct parser p = {.s = s, .rest = text, .err = err};
	struct bytes line;
	bool ok = true;

	*s = (struct scope){.name = name, .text = text};
	while (ok && scope_next_line(&p.rest, &line)) {
		p.line++;
		ok = parse_line(&p, line);
		if (!ok)
			s->text.n = (size_t)(line.p - text.p);
	}
	unclosed_free(&p.unclosed);
	count_steps(s);
	return ok;
}

void scope_free(struct scope *s)
{
	vec_free(&s->items);
}

bool scope_has_extension(const char *name)
{
	const char *dot = strrchr(name, '.');

	return dot && strcasecmp(dot, ".scope") == 0;
}

struct bytes scope_first_command(const struct scope *s)
{
	for (size_t i = 0; i < s->items.n; i++)
		if (s->items.v[i].kind == ITEM_COMMAND)
			return s->items.v[i].text;
	return BYTES("");
}

struct bytes scope_following(const struct scope *s, struct bytes text)
{
	return (struct bytes){text.p + text.n, (size_t)(s->text.p + s->text.n - text.p) - text.n};
}

/* --- writing */

static bool plain_byte(unsigned char c)
{
	return (c >= 0x20 && c != 0x7f) || c == '\t' || c == '\n';
}

/* The length of the character with which s begins; 0 if it must be escaped. */
static size_t plain_length(struct bytes s)
{
	uint32_t code = (unsigned char)s.p[0];

	if (code < 0x80)
		return plain_byte((unsigned char)code);
	int n = utf8_decode(s.p, s.n, &code);

	return n > 0 && !text_is_unsafe(code) ? (size_t)n : 0;
}

bool scope_is_plain(struct bytes text)
{
	for (size_t i = 0, n; i < text.n; i += n)
		if (!(n = plain_length((struct bytes){text.p + i, text.n - i})))
			return false;
	return true;
}

/* One byte or character of a line that needs quotes; returns how many bytes it took. */
static size_t put_quoted(struct buf *out, struct bytes s)
{
	unsigned char c = (unsigned char)s.p[0];
	size_t n = plain_length(s);

	if (n > 1) {
		buf_add(out, s.p, n);
		return n;
	}
	if (c == '"' || c == '\\')
		buf_putc(out, '\\');
	if (c == '\t')
		buf_puts(out, "\\t");
	else if (c == '\r')
		buf_puts(out, "\\r");
	else if (c < 0x20 || c >= 0x7f)
		buf_printf(out, "\\x%02x", c);
	else
		buf_putc(out, (char)c);
	return 1;
}

void scope_put_output(struct buf *out, struct bytes line)
{
	if (line.n == 0) {
		buf_puts(out, "|\n");
		return;
	}
	if (scope_is_plain(line)) {
		buf_add(out, "| ", 2);
		buf_put_bytes(out, line);
		buf_putc(out, '\n');
		return;
	}
	buf_puts(out, "|\"");
	for (size_t i = 0; i < line.n;)
		i += put_quoted(out, (struct bytes){line.p + i, line.n - i});
	buf_puts(out, "\"\n");
}

void scope_put_outputs(struct buf *out, struct bytes text)
{
	struct bytes line;

	while (scope_next_line(&text, &line))
		scope_put_output(out, line);
}

#include "session/script/gather.h"

#include <ctype.h>

#include "base/blanks.h"
#include "session/script/open_watch.h"
#include "session/script/password_lines.h"
#include "session/script/scope.h"

void gather_free(struct gathered *g)
{
	buf_free(&g->text);
	buf_free(&g->unread);
	unclosed_free(&g->unclosed);
}

/* --- lines that are read again */

static struct bytes cut_last_line(struct buf *lines)
{
	const char *newline = bytes_last(buf_bytes(lines), '\n');
	struct bytes line = {newline + 1, (size_t)(lines->p + lines->n - newline) - 1};

	lines->n -= line.n + 1;
	return line;
}

static void unread(struct gathered *g, struct bytes line)
{
	buf_putc(&g->unread, '\n');
	buf_put_bytes(&g->unread, line);
	g->unread_line = g->line--;
}

bool gather_reread(struct gathered *g, struct buf *line)
{
	if (!g->unread.n)
		return false;
	buf_put_bytes(line, cut_last_line(&g->unread));
	g->line = g->unread_line++ - 1; /* the caller may have kept the previous line to itself */
	return true;
}

static void keep_up_to(struct gathered *g, size_t last_line)
{
	while (g->line > last_line)
		unread(g, cut_last_line(&g->text));
}

bool gather_give_up(struct gathered *g)
{
	if (g->after_watch) {
		keep_up_to(g, g->after_watch - 1);
		g->after_watch = 0;
		return true;
	}
	if (!g->may_stand_alone || g->extent.stage != EXTENT_SHELL || g->extent.only_continued ||
	    !unclosed_add(&g->unclosed, buf_bytes(&g->text)))
		return false;
	keep_up_to(g, g->first_line);
	return true;
}

/* --- gathering */

static enum gather_result add_line(struct gathered *g, struct bytes line)
{
	buf_put_bytes(&g->text, line);
	if (!extent_wants_more(&g->extent, buf_bytes(&g->text)))
		return GATHER_COMPLETE;
	if (g->may_stand_alone && unclosed_is_dead_end(&g->unclosed, g->first_line, &g->extent) &&
	    gather_give_up(g))
		return GATHER_COMPLETE;
	if (g->extent.blank_lines != PASTED_TXN_PARTS)
		return GATHER_MORE;
	g->may_end = true;
	buf_puts(&g->text, "\nend");
	return GATHER_COMPLETE;
}

/* `... <<EOF` or `... \`, as opposed to the text `a << b` or `C:\`. */
static bool announces_more(const struct gathered *g, struct bytes line)
{
	struct pasted_state state = pasted_scan_state(&g->extent.scan);
	unsigned char last = (unsigned char)line.p[line.n - 1];

	if (state.phase == PASTED_HERE_DOCUMENT)
		return isupper(last) || last == '\'' || last == '"';
	return line.n > 1 && last == '\\' && line.p[line.n - 2] == ' ';
}

/* If the first line of a command were skipped, its other lines would run as commands.  So a command is
 * read whole before it is judged, unless that line belongs to the output of the command above. */
static bool skip_first_line(const struct gathered *g, struct line_reader *reader, struct bytes line,
			    bool wants_more)
{
	if (!wants_more ||
	    (g->extent.block && pasted_has_bare_prompt(line) && reader->pasted.has_shell_lines))
		return line_reader_skip_output(reader, line);
	if (g->extent.block || (announces_more(g, line) && !reader->echo.expects_value))
		return line_reader_skip_answer(reader, line);
	return line_reader_skip_expected(reader, line);
}

static enum gather_result begin(struct gathered *g, struct line_reader *reader, struct bytes line)
{
	g->extent = (struct extent){0};
	g->first_line = g->line;
	g->after_watch = 0;
	if (!reader->is_typed)
		line_reader_at(reader, g->line);
	g->may_stand_alone = !reader->is_typed && reader->has_fronted;
	enum gather_result result = add_line(g, line);

	if (skip_first_line(g, reader, line, result == GATHER_MORE)) {
		buf_clear(&g->text);
		return GATHER_SKIPPED;
	}
	g->is_prose = result == GATHER_MORE &&
		      (g->extent.first_line != OPEN_LINE_COMMAND || pasted_is_prose(line) ||
		       pasted_is_foreign_answer(&reader->pasted, line));
	return result;
}

/* Prose ends where it does in a script.  In a command's quotes a recorded line is text. */
static enum gather_result go_on(struct gathered *g, struct bytes line)
{
	if (g->is_prose && scope_ends_command(&g->extent, line)) {
		unread(g, line);
		if (gather_give_up(g))
			return GATHER_COMPLETE;
		cut_last_line(&g->unread);
		g->line = g->unread_line++;
	}
	buf_putc(&g->text, '\n');
	return add_line(g, line);
}

static enum gather_result go_on_in_piped_watch(struct gathered *g, struct bytes line)
{
	if (!g->after_watch && open_watch_may_end(&g->extent, line))
		g->after_watch = g->line;
	enum gather_result result = go_on(g, line);

	if (result == GATHER_MORE && open_watch_search_stops(&g->extent, line) && gather_give_up(g))
		return GATHER_COMPLETE;
	return result;
}

struct bytes gather_without_cr(struct bytes line)
{
	line.n -= line.n && memchr(line.p, '\r', line.n) == line.p + line.n - 1;
	return line;
}

enum gather_result gather_line(struct gathered *g, struct line_reader *reader, struct bytes line)
{
	g->line++;
	if (g->text.n && g->extent.block == BLOCK_WATCH && !reader->is_typed)
		return go_on_in_piped_watch(g, line);
	if (g->text.n && !reader->is_typed &&
	    password_ends_before(&g->extent, buf_bytes(&g->text), line)) {
		unread(g, line);
		return GATHER_COMPLETE;
	}
	if (g->text.n)
		return go_on(g, line);
	enum line_kind kind = scope_line_kind(line);
	bool is_end = g->may_end && bytes_is(without_outer_blanks(line), "end");

	if (kind == LINE_NARRATION && !reader->is_typed)
		transcript_note_comment(&reader->note, g->line, bytes_from(line, 1));
	if (kind != LINE_COMMAND && kind != LINE_WRONG && kind != LINE_CR)
		return GATHER_SKIPPED;
	g->may_end = false;
	return is_end ? GATHER_SKIPPED : begin(g, reader, line);
}

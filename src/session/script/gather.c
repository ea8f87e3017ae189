#include "session/script/gather.h"

#include <ctype.h>

#include "session/script/scope.h"

/* An apostrophe in a transcript's prose opens no quote. */
static bool is_sentence(struct line_reader *reader, struct bytes line)
{
	return !memchr(line.p, ';', line.n) && pasted_is_prose(line) &&
	       line_reader_may_excuse(reader, line, BYTES(""));
}

static enum gather_result add_line(struct gathered *g, struct bytes line)
{
	buf_put_bytes(&g->text, line);
	if (!extent_wants_more(&g->extent, buf_bytes(&g->text)))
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

/* If the first line of a block were skipped, its other lines would run as commands.  So a block is read
 * whole before it is judged, unless that line continues the output of the command above. */
static enum gather_result begin(struct gathered *g, struct line_reader *reader, struct bytes line)
{
	g->extent = (struct extent){0};
	enum gather_result result = add_line(g, line);
	bool opens_block =
	    result == GATHER_MORE &&
	    (g->extent.block || (announces_more(g, line) && !reader->echo.expects_value));

	if (opens_block ? line_reader_skip_answer(reader, line)
			: line_reader_skip_output(reader, line)) {
		buf_clear(&g->text);
		return GATHER_SKIPPED;
	}
	return result == GATHER_MORE && !opens_block && is_sentence(reader, line) ? GATHER_COMPLETE
										  : result;
}

enum gather_result gather_line(struct gathered *g, struct line_reader *reader, struct bytes line)
{
	if (g->text.n) {
		buf_putc(&g->text, '\n');
		return add_line(g, line);
	}
	enum line_kind kind = scope_line_kind(line);
	bool is_end = g->may_end && bytes_is(line, "end");

	buf_clear(&reader->note);
	if (kind != LINE_COMMAND && kind != LINE_WRONG) {
		line_reader_pass_gap(reader);
		return GATHER_SKIPPED;
	}
	g->may_end = false;
	return is_end ? GATHER_SKIPPED : begin(g, reader, line);
}

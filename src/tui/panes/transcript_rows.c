#include "tui/panes/transcript_rows.h"

#include <string.h>

#include "base/split.h"
#include "base/table_size.h"
#include "tui/panes/condense.h"
#include "tui/panes/reply.h"

enum { EARLIER_REPLY_ROWS = 6, COMMAND_ROWS = 3, CONTINUED_INDENT = 2 };

static void add_row(struct transcript_rows *rows, enum row_kind kind, struct bytes text)
{
	vec_push(&rows->list,
		 ((struct transcript_row){.kind = kind, .at = rows->text.n, .length = text.n}));
	buf_put_bytes(&rows->text, text);
}

static bool fits(const struct transcript_rows *rows, struct bytes text)
{
	return canvas_width(rows->measure, text) <= rows->columns;
}

static void add_reply_line(struct transcript_rows *rows, struct bytes line)
{
	struct buf whole = {0}, brief = {0};

	buf_put_bytes(&whole, line);
	const char *text = buf_str(&whole);
	if (reply_is_watch_line(line)) {
		if (!condense(&brief, CONDENSE_RESPONSE, text, rows->columns))
			condense_keys(&brief, text);
		text = buf_str(&brief);
	}
	for (size_t next; *text; text += next)
		add_row(
		    rows, ROW_OF_REPLY,
		    (struct bytes){text, line_break(rows->measure, text, rows->columns, &next)});
	buf_free(&whole);
	buf_free(&brief);
}

void rows_add_reply(struct transcript_rows *rows, const char *reply, bool tight)
{
	int table = text_table_size(bytes_of(reply)).columns;

	for (struct bytes rest = bytes_of(reply), line; bytes_split(&rest, '\n', &line);) {
		if (!line.n && tight)
			continue;
		if (table > rows->columns)
			add_row(rows, ROW_OF_WIDE_TABLE, line);
		else if (fits(rows, line))
			add_row(rows, ROW_OF_REPLY, line);
		else
			add_reply_line(rows, line);
	}
}

/* The last row takes all that remains, and is cut when it is drawn. */
static void add_command(struct transcript_rows *rows, const char *command)
{
	enum { WORD = 12 }; /* about what a line break wastes */
	int wrapped = COMMAND_ROWS * (rows->columns - CONTINUED_INDENT) - (COMMAND_ROWS - 1) * WORD;
	struct buf line = {0};

	if (!strchr(command, '\n') && fits(rows, bytes_of(command)))
		buf_puts(&line, command);
	else if (rows->shortens_keys || !condense(&line, CONDENSE_RESPONSE, command, wrapped))
		condense_keys(&line, command);
	const char *text = buf_str(&line);
	for (size_t i = 0, next; i < COMMAND_ROWS && *text; i++, text += next) {
		size_t n = line_break(rows->measure, text,
				      rows->columns - (i ? CONTINUED_INDENT : 0), &next);

		add_row(rows, i ? ROW_OF_COMMAND_CONTINUED : ROW_OF_COMMAND,
			(struct bytes){text, i + 1 < COMMAND_ROWS ? n : strlen(text)});
	}
	buf_free(&line);
}

void rows_add_exchanges(struct transcript_rows *rows, const struct transcript *t, size_t first,
			size_t n)
{
	for (size_t i = first + n; i-- > first;) {
		size_t start = rows->list.n;

		add_command(rows, buf_str(&t->list.v[i].command));
		size_t limit = rows->list.n + EARLIER_REPLY_ROWS;
		rows_add_reply(rows, buf_str(&t->list.v[i].reply), true);
		if (i < t->current)
			continue;
		if (rows->list.n > limit) {
			rows->list.n = limit - 1;
			add_row(rows, ROW_OF_REPLY, BYTES("…"));
		}
		while (start < rows->list.n)
			rows->list.v[start++].earlier = true;
	}
}

/* "get /a → 1": a line that only repeats the command's key is left out. */
static void put_inline(struct buf *out, const struct exchange *e, size_t lines)
{
	struct bytes rest = buf_bytes(&e->reply), line;
	const char *separator = " → ";

	buf_put_bytes(out, buf_bytes(&e->command));
	while (lines && bytes_split(&rest, '\n', &line)) {
		if (!line.n ||
		    (rest.n && line.p[0] == '/' && bytes_find(buf_bytes(&e->command), line)))
			continue;
		buf_puts(out, separator);
		buf_put_bytes(out, line);
		separator = "\n";
		lines--;
	}
}

/* Packs the n newest exchanges, the newest with that many lines of its reply.  Returns false if the newest had to be cut. */
static bool pack(struct transcript_rows *rows, const struct transcript *t, size_t n,
		 size_t newest_lines)
{
	struct buf line = {0}, condensed = {0}, shown = {0};
	bool whole = true;

	rows->list.n = 0;
	for (size_t i = n; i-- > 0;) {
		bool joins = line.n > 0;

		buf_puts(&line, joins ? "; " : n < t->current && i + 1 == n ? "..; " : "");
		put_inline(&line, &t->list.v[i], i ? SIZE_MAX : newest_lines);
		whole = condense(&condensed, CONDENSE_COMMAND, buf_str(&line), rows->columns);
		if (!whole && joins) {
			add_row(rows, ROW_OF_COMMAND, buf_bytes(&shown));
			buf_clear(&line);
			put_inline(&line, &t->list.v[i], i ? SIZE_MAX : newest_lines);
			whole =
			    condense(&condensed, CONDENSE_COMMAND, buf_str(&line), rows->columns);
		}
		buf_clear(&shown);
		buf_put_bytes(&shown, buf_bytes(&condensed));
	}
	add_row(rows, ROW_OF_COMMAND, buf_bytes(&shown));
	buf_free(&line);
	buf_free(&condensed);
	buf_free(&shown);
	return whole;
}

bool rows_pack_step(struct transcript_rows *rows, const struct transcript *t, int h)
{
	enum { EXCHANGES_A_ROW = 4 };
	bool has_reply = t->list.v[0].reply.n > 0;
	int table_rows = (int)text_table_size(buf_bytes(&t->list.v[0].reply)).rows;
	int reply_rows = table_rows && table_rows < h ? table_rows : has_reply;
	bool inlines = has_reply && !table_rows;
	size_t n = t->current, most = (size_t)h * EXCHANGES_A_ROW;

	for (n = n < most ? n : most; n > 1; n--) {
		pack(rows, t, n, 0);
		if ((int)rows->list.n + reply_rows <= h)
			return true;
		if (inlines && pack(rows, t, n, 1) && (int)rows->list.n <= h) {
			pack(rows, t, n, SIZE_MAX);
			if ((int)rows->list.n > h) {
				pack(rows, t, n, 1);
				buf_puts(&rows->text, " ..");
				rows->list.v[rows->list.n - 1].length += strlen(" ..");
			}
			return false;
		}
	}
	pack(rows, t, 1, 0);
	return true;
}

bool rows_wrap_command(struct transcript_rows *rows, const struct transcript *t, int h)
{
	const char *reply = buf_str(&t->list.v[0].reply);
	struct buf line = {0};

	rows->list.n = 0;
	rows_add_reply(rows, reply, true);
	bool joined = t->current == 1 && (int)rows->list.n >= h &&
		      condense(&line, CONDENSE_RESPONSE, reply, rows->columns - 1);

	buf_free(&line);
	rows->list.n = 0;
	rows->shortens_keys = false;
	add_command(rows, buf_str(&t->list.v[0].command));
	return joined && (int)rows->list.n < h;
}

void rows_free(struct transcript_rows *rows)
{
	vec_free(&rows->list);
	buf_free(&rows->text);
}

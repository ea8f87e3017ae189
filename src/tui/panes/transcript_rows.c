#include "tui/panes/transcript_rows.h"

#include <string.h>

#include "base/minmax.h"
#include "base/table_size.h"
#include "base/text.h"
#include "tui/panes/boxed_table.h"
#include "tui/panes/condense.h"

enum { EARLIER_REPLY_ROWS = 6, COMMAND_ROWS = 3, CONTINUED_INDENT = 2 };
enum { WIDE_TABLE_GAIN = 2 }; /* the columns that a ROW_OF_WIDE_TABLE takes from the indent */

static void add_output_row(struct transcript_rows *rows, enum row_kind kind, struct output row)
{
	vec_push(&rows->list,
		 ((struct transcript_row){.kind = kind, .at = rows->text.n, .length = row.text.n}));
	output_append(&rows->text, &rows->parts, row);
}

static void add_row(struct transcript_rows *rows, enum row_kind kind, struct bytes text)
{
	add_output_row(rows, kind, (struct output){.text = text});
}

static bool fits(const struct transcript_rows *rows, struct bytes text)
{
	return canvas_width(rows->measure, text) <= rows->columns;
}

static struct transcript_row *last_row(struct transcript_rows *rows)
{
	return &rows->list.v[rows->list.n - 1];
}

static void add_wide_table_line(struct transcript_rows *rows, struct output line)
{
	add_output_row(rows, ROW_OF_WIDE_TABLE, line);
	last_row(rows)->cuts_reply =
	    canvas_width(rows->measure, line.text) > rows->columns + WIDE_TABLE_GAIN;
}

static void add_wrapped_line(struct transcript_rows *rows, struct output line)
{
	scoped(buf) whole = {0}, brief = {0};

	buf_put_bytes(&whole, line.text);
	line.text = buf_bytes(&whole);
	if (output_first_kind(line) == OUTPUT_EVENT && !rows->is_zoomed) {
		if (!condense(&brief, NULL, line, rows->columns))
			condense_keys(&brief, line);
		line = (struct output){.text = buf_bytes(&brief)};
	}
	for (size_t at = 0, next; line.text.p[at]; at += next)
		add_output_row(rows, ROW_OF_REPLY,
			       output_slice(line, at,
					    line_break(rows->measure, line.text.p + at,
						       rows->columns, &next)));
}

static void add_reply_line(struct transcript_rows *rows, struct output line)
{
	if (fits(rows, line.text))
		add_output_row(rows, ROW_OF_REPLY, line);
	else
		add_wrapped_line(rows, line);
}

static void add_boxed_table(struct transcript_rows *rows, const struct boxed_table *table)
{
	for (size_t left = 0, right; left + 1 < table->columns; left = right) {
		right = boxed_table_right_border(table, left, rows->columns);
		for (struct output rest = table->lines, line; output_next_line(&rest, &line);)
			add_reply_line(rows, boxed_table_part(table, line, left, right));
	}
}

/* Adds the boxed table with which *reply begins, and removes it there.  Returns false if there is none. */
static bool take_boxed_table(struct transcript_rows *rows, struct output *reply)
{
	struct boxed_table table = boxed_table_at(*reply);

	if (!table.lines.text.n)
		return false;
	add_boxed_table(rows, &table);
	*reply = output_slice(*reply, table.lines.text.n, SIZE_MAX);
	return true;
}

/* Whether a line of a table that is wider than rows->columns becomes a ROW_OF_WIDE_TABLE. */
static bool stays_whole(const struct transcript_rows *rows, struct bytes line, int table_columns)
{
	int widest = max_int(table_columns, canvas_width(rows->measure, line));

	return !rows->is_zoomed || widest <= rows->columns + WIDE_TABLE_GAIN;
}

void rows_add_reply(struct transcript_rows *rows, struct output reply, bool tight)
{
	int table = text_table_size(reply.text).columns;
	bool folds = rows->is_zoomed && table > rows->columns + WIDE_TABLE_GAIN;

	while (reply.text.n) {
		struct output line;

		if (folds && take_boxed_table(rows, &reply))
			continue;
		output_next_line(&reply, &line);
		if (!line.text.n && tight)
			continue;
		if (table > rows->columns && stays_whole(rows, line.text, table))
			add_wide_table_line(rows, line);
		else
			add_reply_line(rows, line);
	}
}

/* The last row takes all that remains, and is cut when it is drawn. */
static void add_command(struct transcript_rows *rows, struct output command)
{
	enum { WORD = 12 }; /* about what a line break wastes */
	int wrapped = COMMAND_ROWS * (rows->columns - CONTINUED_INDENT) - (COMMAND_ROWS - 1) * WORD;
	scoped(buf) line = {0};

	if (!memchr(command.text.p, '\n', command.text.n) && fits(rows, command.text))
		buf_put_bytes(&line, command.text);
	else if (rows->shortens_keys || !condense(&line, NULL, command, wrapped))
		condense_keys(&line, command);
	const char *text = buf_str(&line);
	for (size_t i = 0, next; i < COMMAND_ROWS && *text; i++, text += next) {
		size_t n = line_break(rows->measure, text,
				      rows->columns - (i ? CONTINUED_INDENT : 0), &next);

		add_row(rows, i ? ROW_OF_COMMAND_CONTINUED : ROW_OF_COMMAND,
			(struct bytes){text, i + 1 < COMMAND_ROWS ? n : strlen(text)});
	}
}

void rows_add_exchanges(struct transcript_rows *rows, const struct transcript *t, size_t first,
			size_t n)
{
	bool is_zoomed = rows->is_zoomed;

	for (size_t i = first + n; i-- > first;) {
		size_t start = rows->list.n;

		/* The first rows of a folded table would look like a table of fewer columns. */
		rows->is_zoomed = is_zoomed && i < t->current;
		add_command(rows, exchange_command(&t->list.v[i]));
		size_t limit = rows->list.n + EARLIER_REPLY_ROWS;
		rows_add_reply(rows, exchange_reply(&t->list.v[i]), !rows->scrolls);
		if (i < t->current)
			continue;
		if (rows->list.n > limit) {
			rows->list.n = limit - 1;
			add_row(rows, ROW_OF_REPLY, BYTES("…"));
		}
		while (start < rows->list.n)
			rows->list.v[start++].earlier = true;
	}
	rows->is_zoomed = is_zoomed;
}

/* Is the line a key that the command names? */
static bool repeats_key(struct output command, struct output line)
{
	if (output_part_at(line, 0).field != OUTPUT_KEY)
		return false;
	for (struct output field; output_next_field(&command, &field);)
		if (output_part_at(field, 0).field == OUTPUT_KEY && bytes_eq(field.text, line.text))
			return true;
	return false;
}

/* "get /a → 1", from at most so many lines of the reply.  The lines of a value count as one. */
static void put_inline(struct buf *out, struct output_parts *parts, const struct exchange *e,
		       size_t lines)
{
	struct output reply = exchange_reply(e), rest = reply, line;
	const char *separator = " → ";

	output_append(out, parts, exchange_command(e));
	while (lines && output_next_line(&rest, &line)) {
		bool value_continues =
		    rest.text.n && output_part_at(line, line.text.n).field == OUTPUT_VALUE;

		if ((!line.text.n && !value_continues) ||
		    (rest.text.n && repeats_key(exchange_command(e), line)))
			continue;
		buf_puts(out, separator);
		output_append(out, parts,
			      output_slice(reply, line.offset, line.text.n + value_continues));
		separator = value_continues ? "" : "\n";
		lines -= !value_continues;
	}
}

static void add_packed_row(struct transcript_rows *rows, struct output row, bool cuts_reply)
{
	add_output_row(rows, ROW_OF_COMMAND, row);
	last_row(rows)->cuts_reply = cuts_reply;
}

/* "snapshot save a.db → Snapshot saved at a.db …" */
static void put_packed(struct buf *out, struct output_parts *parts, const struct exchange *e,
		       size_t lines, bool marks_rest)
{
	struct output rest = exchange_reply(e), line;

	put_inline(out, parts, e, lines);
	while (lines && output_next_line(&rest, &line))
		lines--;
	if (marks_rest && rest.text.n)
		buf_puts(out, " …");
}

/* Packs the n newest exchanges, with so many lines of each reply.  Returns false if the newest had to be cut. */
static bool pack_replies(struct transcript_rows *rows, const struct transcript *t, size_t n,
			 size_t newest_lines, size_t earlier_lines)
{
	scoped(buf) line = {0}, condensed = {0}, shown = {0};
	struct output_parts of_line = {0}, of_condensed = {0}, of_shown = {0};
	bool whole = true, cuts_reply = false;

	rows->list.n = 0;
	for (size_t i = n; i-- > 0;) {
		if (line.n && !rows->joins_commands) {
			add_packed_row(rows, output_of(&shown, &of_shown), cuts_reply);
			buf_clear(&line);
		}
		size_t lines = i ? earlier_lines : newest_lines;
		bool joins = line.n > 0;

		buf_puts(&line, joins ? "; " : n < t->current && i + 1 == n ? "…; " : "");
		put_packed(&line, &of_line, &t->list.v[i], lines, i > 0);
		whole =
		    condense(&condensed, &of_condensed, output_of(&line, &of_line), rows->columns);
		if (!whole && joins) {
			add_packed_row(rows, output_of(&shown, &of_shown), cuts_reply);
			buf_clear(&line);
			put_packed(&line, &of_line, &t->list.v[i], lines, i > 0);
			whole = condense(&condensed, &of_condensed, output_of(&line, &of_line),
					 rows->columns);
		}
		buf_clear(&shown);
		output_append(&shown, &of_shown, output_of(&condensed, &of_condensed));
		cuts_reply = !whole && lines && t->list.v[i].reply.n;
	}
	add_packed_row(rows, output_of(&shown, &of_shown), cuts_reply);
	vec_free(&of_line);
	vec_free(&of_condensed);
	vec_free(&of_shown);
	return whole;
}

static bool pack(struct transcript_rows *rows, const struct transcript *t, size_t n,
		 size_t newest_lines)
{
	return pack_replies(rows, t, n, newest_lines, SIZE_MAX);
}

/* Replaces the rows with those of a text that ends in NUL, and returns their number. */
static int wrap(struct transcript_rows *rows, struct output line)
{
	int columns = max_int(rows->columns - CONTINUED_INDENT, 1);

	rows->list.n = 0;
	for (size_t at = 0, next; line.text.p[at]; at += next) {
		size_t n = line_break(rows->measure, line.text.p + at, columns, &next);

		add_output_row(rows, at ? ROW_OF_COMMAND_CONTINUED : ROW_OF_COMMAND,
			       output_slice(line, at, n));
	}
	return (int)rows->list.n;
}

/* Wraps the newest command and its reply as one text, condensed until h rows hold it.  Returns false
 * if they never do. */
static bool wrap_inline(struct transcript_rows *rows, const struct transcript *t, int h)
{
	scoped(buf) line = {0}, brief = {0};
	struct output_parts of_line = {0}, of_brief = {0};
	int width = h * rows->columns;
	bool whole = false;

	buf_puts(&line, t->current > 1 ? "…; " : "");
	put_inline(&line, &of_line, &t->list.v[0], SIZE_MAX);
	while (!whole && condense(&brief, &of_brief, output_of(&line, &of_line), width)) {
		whole = wrap(rows, output_of(&brief, &of_brief)) <= h;
		width = text_columns(buf_bytes(&brief)) - 1;
	}
	vec_free(&of_line);
	vec_free(&of_brief);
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

	rows->joins_commands = (int)n + reply_rows > h;
	for (n = n < most ? n : most; n > 1; n--) {
		pack(rows, t, n, 0);
		if ((int)rows->list.n + reply_rows <= h)
			return true;
		if (inlines && pack(rows, t, n, 1) && (int)rows->list.n <= h) {
			pack(rows, t, n, SIZE_MAX);
			if ((int)rows->list.n > h) {
				pack(rows, t, n, 1);
				buf_puts(&rows->text, " …");
				last_row(rows)->length += strlen(" …");
				last_row(rows)->cuts_reply = true;
			}
			return false;
		}
		pack_replies(rows, t, n, 0, 1);
		if ((int)rows->list.n + reply_rows <= h)
			return true;
	}
	if (inlines && !pack(rows, t, 1, 0) && wrap_inline(rows, t, h))
		return false;
	pack(rows, t, 1, 0);
	return true;
}

bool rows_wrap_command(struct transcript_rows *rows, const struct transcript *t, int h)
{
	struct output reply = exchange_reply(&t->list.v[0]);
	struct output_parts parts = {0};
	scoped(buf) line = {0};

	rows->list.n = 0;
	rows_add_reply(rows, reply, true);
	bool joined = t->current == 1 && (int)rows->list.n >= h &&
		      condense(&line, &parts, reply, rows->columns - 1);

	vec_free(&parts);
	rows->list.n = 0;
	rows->shortens_keys = false;
	add_command(rows, exchange_command(&t->list.v[0]));
	return joined && (int)rows->list.n < h;
}

void rows_free(struct transcript_rows *rows)
{
	vec_free(&rows->list);
	buf_free(&rows->text);
	vec_free(&rows->parts);
}

#include "commands/whatif/print.h"

#include <inttypes.h>

#include "base/go/quote.h"
#include "base/text.h"
#include "base/wrap.h"
#include "commands/whatif/script.h"
#include "commands/why/why.h"

enum { TITLE_BYTES = 48, GAP = 2, LINE_COLUMNS = 80 };

void whatif_put_title(struct buf *out, const struct whatif *w, size_t index, size_t bytes)
{
	const struct buf *command = &w->commands[index].text;
	struct bytes line = {command->p, strcspn(buf_str(command), "\n")};
	struct bytes title = text_prefix(line, bytes);

	text_safe(out, title, false);
	buf_puts(out, title.n < command->n ? "..." : "");
}

void whatif_put_address(struct buf *out, const struct whatif *w, size_t row, size_t column)
{
	buf_printf(out, "%s,%zu", buf_str(&w->rows.v[row].name), w->columns.v[column].number);
}

const char *whatif_row_heading(const struct whatif *w)
{
	size_t times = 0;

	for (size_t row = 0; row < w->rows.n; row++)
		times += w->moments.v[w->rows.v[row].moment].is_time;
	if (times == w->rows.n)
		return "the fault comes at";
	return times ? "the fault comes at or after" : "the fault comes after";
}

static void put_sentence(struct buf *out, const char *text)
{
	say_wrapped(out, text, 0);
}

static void put_introduction(struct buf *out, const struct whatif *w)
{
	scoped(buf) text = {0};

	buf_puts(&text, "A fault hits `");
	whatif_put_title(&text, w, WHATIF_FIRST, TITLE_BYTES);
	buf_puts(&text, "` and lasts ");
	time_put_clock(&text, w->fault_ms);
	if (whatif_has_second(w)) {
		buf_puts(&text, ". After ");
		time_put_clock(&text, w->second_ms);
		buf_puts(&text, " of it, `");
		whatif_put_title(&text, w, WHATIF_SECOND, TITLE_BYTES);
		buf_puts(&text, "` starts");
	}
	buf_printf(&text, ". A cell says %s.", buf_str(&w->subject));
	put_sentence(out, buf_str(&text));
}

static void put_closing(struct buf *out, const struct whatif *w)
{
	if (w->unchanged.n)
		put_sentence(out, buf_str(&w->unchanged));
	put_sentence(out, buf_str(&w->conclusion));
}

/* --- the table */

/* The columns from `first` to end - 1, which fit into a line together. */
struct block {
	const struct whatif *w;
	int name_width, label_width;
	int widths[WHATIF_COLUMNS_MAX];
	size_t first, end;
};

static int wider(int width, const struct buf *text)
{
	int columns = text_columns(buf_bytes(text));

	return columns > width ? columns : width;
}

static int column_width(const struct whatif *w, size_t column)
{
	const struct whatif_column *c = &w->columns.v[column];
	int number_width = c->number < 10 ? 2 : 3;
	int width =
	    wider(wider(wider(0, &c->header[0]) + number_width, &c->header[1]), &c->header[2]);

	for (size_t row = 0; row < w->rows.n; row++)
		width = wider(width, &whatif_cell(w, row, column)->text);
	return width;
}

static struct block measure(const struct whatif *w)
{
	struct block b = {
	    .w = w, .name_width = 2, .label_width = (int)strlen(whatif_row_heading(w))};

	for (size_t row = 0; row < w->rows.n; row++) {
		b.name_width = wider(b.name_width, &w->rows.v[row].name);
		b.label_width = wider(b.label_width, &w->rows.v[row].label);
	}
	for (size_t column = 0; column < w->columns.n; column++)
		b.widths[column] = column_width(w, column);
	return b;
}

/* Takes the next columns, at least one.  False: none is left. */
static bool next_block(struct block *b)
{
	int width = b->name_width + 1 + b->label_width;

	for (b->first = b->end; b->end < b->w->columns.n; b->end++) {
		width += GAP + b->widths[b->end];
		if (width > LINE_COLUMNS && b->end > b->first)
			break;
	}
	return b->end > b->first;
}

static void put_padded(struct buf *out, const char *text, int width)
{
	int padding = width - text_columns(bytes_of(text));

	buf_printf(out, "%s%*s", text, (padding > 0 ? padding : 0) + GAP, "");
}

static void put_header_line(struct buf *out, const struct block *b, size_t line)
{
	bool has_text = false;

	for (size_t column = b->first; column < b->end; column++)
		has_text |= b->w->columns.v[column].header[line].n > 0;
	if (!has_text)
		return;
	buf_printf(out, "%*s", b->name_width + 1, "");
	put_padded(out, line == 1 ? whatif_row_heading(b->w) : "", b->label_width);
	for (size_t column = b->first; column < b->end; column++) {
		const struct whatif_column *c = &b->w->columns.v[column];
		size_t before = out->n;

		if (line == 0)
			buf_printf(out, "%zu ", c->number);
		put_padded(out, buf_str(&c->header[line]),
			   b->widths[column] - (int)(out->n - before));
	}
	why_end_line(out);
}

static void put_row(struct buf *out, const struct block *b, size_t row)
{
	buf_printf(out, "%-*s ", b->name_width, buf_str(&b->w->rows.v[row].name));
	put_padded(out, buf_str(&b->w->rows.v[row].label), b->label_width);
	for (size_t column = b->first; column < b->end; column++)
		put_padded(out, buf_str(&whatif_cell(b->w, row, column)->text), b->widths[column]);
	why_end_line(out);
}

void whatif_put_table(struct buf *out, const struct whatif *w)
{
	put_introduction(out, w);
	for (struct block b = measure(w); next_block(&b);) {
		buf_puts(out, b.first ? "\n" : "");
		for (size_t line = 0; line < WHATIF_HEADER_LINES; line++)
			put_header_line(out, &b, line);
		for (size_t row = 0; row < w->rows.n; row++)
			put_row(out, &b, row);
	}
	put_closing(out, w);
}

void whatif_put_list(struct buf *out, const struct whatif *w)
{
	put_introduction(out, w);
	for (size_t row = 0; row < w->rows.n; row++) {
		const struct whatif_row *r = &w->rows.v[row];

		buf_printf(out, "Row %s, %s %s.\n", buf_str(&r->name),
			   w->moments.v[r->moment].is_time ? "at" : "after", buf_str(&r->label));
		for (size_t column = 0; column < w->columns.n; column++) {
			const struct buf *header = w->columns.v[column].header;

			buf_printf(out, "Column %zu, %s%s%s, %s: %s.\n",
				   w->columns.v[column].number, buf_str(&header[1]),
				   header[2].n ? " " : "", buf_str(&header[2]), buf_str(&header[0]),
				   buf_str(&whatif_cell(w, row, column)->text));
		}
	}
	put_closing(out, w);
}

/* --- JSON */

static void put_json_result(struct buf *out, const struct whatif_run *run, size_t index)
{
	static const char *const responses[] = {"ok", "error", "waiting"};
	static const char *const effects[] = {"none", "stored", "lost"};

	buf_printf(out, "\"response\":\"%s\",\"effect\":\"%s\"", responses[run->response[index]],
		   effects[run->effect[index]]);
}

static void put_json_run(struct buf *out, const struct whatif *w, const struct whatif_run *run)
{
	scoped(buf) script = {0};

	buf_printf(out, "{\"after\":%" PRIu64 ",\"fault\":\"", run->fault.after_events);
	injected_put_command(out, run->fault);
	buf_puts(out, "\",");
	put_json_result(out, run, WHATIF_FIRST);
	if (whatif_has_second(w)) {
		buf_puts(out, ",\"second\":{");
		put_json_result(out, run, WHATIF_SECOND);
		buf_putc(out, '}');
	}
	buf_puts(out, ",\"cell\":");
	go_put_json_string(out, buf_bytes(&run->text));
	buf_puts(out, ",\"script\":");
	whatif_put_script(&script, w, run);
	go_put_json_string(out, buf_bytes(&script));
	buf_putc(out, '}');
}

void whatif_put_json(struct buf *out, const struct whatif *w)
{
	for (size_t i = 0; i < w->runs.n; i++) {
		buf_putc(out, i ? ',' : '[');
		put_json_run(out, w, &w->runs.v[i]);
	}
	buf_puts(out, "]\n");
}

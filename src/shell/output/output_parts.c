#include "shell/output/output_parts.h"

#include "base/go/quote.h"
#include "base/split.h"
#include "base/text.h"

void output_cut(struct output_parts *parts, size_t offset)
{
	while (parts->n && parts->v[parts->n - 1].begin >= offset)
		parts->n--;
	if (parts->n && parts->v[parts->n - 1].end > offset)
		parts->v[parts->n - 1].end = offset;
}

void output_mark(struct output_parts *parts, struct output_part part)
{
	output_cut(parts, part.begin);
	struct output_part *last = parts->n ? &parts->v[parts->n - 1] : NULL;

	if (last && last->end == part.begin && last->kind == part.kind &&
	    last->request == part.request && last->is_late == part.is_late &&
	    last->command == part.command && last->field == part.field &&
	    last->label_length == part.label_length)
		last->end = part.end;
	else if (part.begin < part.end)
		vec_push(parts, part);
}

void output_mark_field(struct output_marker *marker, size_t end, enum output_field field)
{
	enum { BYTES_WITH_FIELDS = 8 << 10 };

	if (!marker)
		return;
	struct output_part *part = &marker->next;

	part->end = end;
	part->field = part->begin < BYTES_WITH_FIELDS ? field : OUTPUT_PLAIN;
	if (part->field || part->kind != OUTPUT_RESPONSE || part->is_late || part->command)
		output_mark(marker->parts, *part);
	part->begin = end;
}

/* The index of the first part that ends after byte i of the range. */
static size_t first_after(struct output o, size_t i)
{
	size_t low = 0, high = o.nparts;

	while (low < high) {
		size_t middle = (low + high) / 2;

		if (o.parts[middle].end <= o.offset + i)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static bool has_part(struct output o, size_t k)
{
	return k < o.nparts && o.parts[k].begin < o.offset + o.text.n;
}

/* Part k, cut to the range and counted from its start. */
static struct output_part part_within(struct output o, size_t k)
{
	struct output_part part = o.parts[k];

	part.begin = part.begin > o.offset ? part.begin - o.offset : 0;
	part.end = part.end - o.offset < o.text.n ? part.end - o.offset : o.text.n;
	return part;
}

void output_append(struct buf *text, struct output_parts *parts, struct output more)
{
	output_cut(parts, text->n);
	for (size_t k = first_after(more, 0); has_part(more, k); k++) {
		struct output_part part = part_within(more, k);

		part.begin += text->n;
		part.end += text->n;
		output_mark(parts, part);
	}
	buf_put_bytes(text, more.text);
}

struct output output_of(const struct buf *text, const struct output_parts *parts)
{
	return (struct output){.text = buf_bytes(text), .parts = parts->v, .nparts = parts->n};
}

struct output output_slice(struct output o, size_t from, size_t n)
{
	from = from < o.text.n ? from : o.text.n;
	o.text.p = from ? o.text.p + from : o.text.p;
	o.text.n = n < o.text.n - from ? n : o.text.n - from;
	o.offset += from;
	return o;
}

bool output_next_line(struct output *rest, struct output *line)
{
	*line = *rest;
	if (!bytes_split(&rest->text, '\n', &line->text))
		return false;
	rest->offset += line->text.n + 1;
	return true;
}

struct output output_before_late(struct output o)
{
	for (size_t k = first_after(o, 0); has_part(o, k); k++)
		if (o.parts[k].is_late)
			return output_slice(o, 0, part_within(o, k).begin);
	return o;
}

struct output_part output_part_at(struct output o, size_t i)
{
	size_t k = first_after(o, i);

	return k < o.nparts && o.parts[k].begin <= o.offset + i ? o.parts[k]
								: (struct output_part){0};
}

bool output_next_field(struct output *rest, struct output *field)
{
	size_t k = first_after(*rest, 0), n = rest->text.n;

	if (has_part(*rest, k)) {
		struct output_part part = part_within(*rest, k);

		n = part.begin ? part.begin : part.end;
	}
	*field = output_slice(*rest, 0, n);
	*rest = output_slice(*rest, n, SIZE_MAX);
	return n > 0;
}

/* Requotes the start of a quoted word.  The screen reads no more than that of a long line. */
static void put_cut_word(struct buf *out, struct bytes text)
{
	scoped(buf) closed = {0}, word = {0};
	size_t used;

	buf_put_bytes(&closed, text);
	buf_puts(&closed, " \""); /* the space ends a cut escape, at which go_unquote stops */
	go_unquote(buf_bytes(&closed), &used, &word);
	go_quote(out, buf_bytes(&word));
	out->p[--out->n] = 0; /* the closing quote */
}

/* A word that does not begin with a quote is stored data, even if it looks like an escape. */
static void put_requoted(struct buf *out, struct bytes text)
{
	scoped(buf) word = {0};

	for (size_t i = 0, used = 0; i < text.n; i += used) {
		struct bytes rest = {text.p + i, text.n - i};
		bool is_quoted = *rest.p == '"' && (i == 0 || text.p[i - 1] == ' ');

		if (is_quoted && go_unquote(rest, &used, &word)) {
			go_quote(out, buf_bytes(&word));
		} else if (is_quoted && !used && !memchr(rest.p, '\n', rest.n)) {
			put_cut_word(out, rest);
			used = rest.n;
		} else {
			buf_putc(out, *rest.p);
			used = 1;
		}
		buf_clear(&word);
	}
}

void output_put_readable(struct buf *out, struct output text)
{
	for (struct output field; output_next_field(&text, &field);)
		if (output_first_kind(field) == OUTPUT_EVENT)
			put_requoted(out, field.text);
		else
			buf_put_bytes(out, field.text);
}

/* Escapes text, but fills up to the next tab stop for each tab.  The line begins at `line_start` of out. */
static void put_expanded(struct buf *out, size_t line_start, struct bytes text)
{
	enum { TAB_COLUMNS = 8 };
	size_t measured = line_start;

	for (const char *tab; (tab = memchr(text.p, '\t', text.n));) {
		size_t before = (size_t)(tab - text.p);

		text_safe(out, (struct bytes){text.p, before}, false);
		int columns = text_columns(bytes_from(buf_bytes(out), measured));

		buf_printf(out, "%*s", TAB_COLUMNS - columns % TAB_COLUMNS, "");
		measured = out->n;
		text = (struct bytes){tab + 1, text.n - before - 1};
	}
	text_safe(out, text, false);
}

static void put_for_display(struct buf *out, size_t line_start, struct output field)
{
	scoped(buf) readable = {0};

	output_put_readable(&readable, field);
	if (output_part_at(field, 0).field == OUTPUT_PLAIN)
		put_expanded(out, line_start, buf_bytes(&readable));
	else
		text_safe(out, buf_bytes(&readable), false);
}

void output_put_line(struct buf *text, struct output_marker *marker, struct output line,
		     bool escapes)
{
	bool value_continues = output_part_at(line, line.text.n).field == OUTPUT_VALUE;
	size_t start = text->n;

	output_mark_field(marker, text->n, OUTPUT_PLAIN);
	for (struct output field; output_next_field(&line, &field);) {
		if (escapes)
			put_for_display(text, start, field);
		else
			buf_put_bytes(text, field.text);
		output_mark_field(marker, text->n, output_part_at(field, 0).field);
	}
	buf_putc(text, '\n');
	output_mark_field(marker, text->n, value_continues ? OUTPUT_VALUE : OUTPUT_PLAIN);
}

struct output output_find_error(struct output o, size_t *from)
{
	for (size_t k = first_after(o, 0); has_part(o, k); k++) {
		struct output_part part = part_within(o, k);

		if (output_is_error(part.kind)) {
			*from = part.begin;
			return output_slice(o, part.begin, part.end - part.begin);
		}
	}
	*from = o.text.n;
	return output_slice(o, o.text.n, 0);
}

size_t output_label_length(struct output line)
{
	size_t length = output_part_at(line, 0).label_length;

	return length < line.text.n ? length : line.text.n;
}

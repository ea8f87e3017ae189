#include "tui/panes/condense.h"

#include "base/text.h"
#include "shell/interpreter/command_fields.h"
#include "tui/layout/labels.h"

enum { BYTES_READ = 2048, PREFIX_MIN = 4 };

static bool is_path(struct output field)
{
	return output_part_at(field, 0).field == OUTPUT_KEY && field.text.p[0] == '/';
}

/* The length of the prefix that all keys in the text share; 0 if it is not worth removing. */
static size_t common_prefix(struct output text)
{
	struct bytes common = {0};

	for (struct output field; output_next_field(&text, &field);) {
		if (!is_path(field))
			continue;
		struct bytes own = key_prefix(field.text);

		if (!common.p)
			common = own;
		while (!bytes_starts(own, common))
			common = key_prefix(common);
	}
	return common.n >= PREFIX_MIN ? common.n : 0;
}

static struct bytes without(struct bytes text, struct bytes start)
{
	return bytes_starts(text, start) ? bytes_from(text, start.n) : text;
}

/* Appends the label of "Error: etcdserver: mvcc: CAUSE", and returns the cause. */
static struct bytes put_error_label(struct buf *out, struct bytes error)
{
	struct bytes cause = without(error, BYTES("Error: "));

	buf_add(out, error.p, error.n - cause.n);
	return without(without(cause, BYTES("etcdserver: ")), BYTES("mvcc: "));
}

/* is_last: nothing follows the text. */
static void put_joined(struct buf *out, struct bytes text, bool is_value, bool is_last)
{
	for (size_t i = 0; i < text.n; i++) {
		bool ends_text = i + 1 == text.n;

		if (text.p[i] != '\n')
			buf_putc(out, text.p[i]);
		else if (is_value)
			buf_puts(out, "\\n");
		else if (ends_text ? !is_last : text.p[i + 1] != '\n')
			buf_puts(out, "  ");
	}
}

static void put_level(struct buf *out, struct output_parts *parts, struct output text,
		      enum condense_level level)
{
	text = output_slice(text, 0, BYTES_READ);
	size_t prefix = level >= CONDENSE_PREFIX ? common_prefix(text) : 0;

	buf_clear(out);
	if (parts)
		parts->n = 0;
	for (struct output field; output_next_field(&text, &field);) {
		struct output_part part = output_part_at(field, 0);

		if ((part.field == OUTPUT_DETAIL && level >= CONDENSE_NUMBERS) ||
		    (part.field == OUTPUT_QUOTE && level >= CONDENSE_QUOTES))
			continue;
		part.begin = out->n;
		if (prefix && is_path(field)) {
			buf_puts(out, level < CONDENSE_BARE ? "…/" : "");
			field = output_slice(field, prefix, SIZE_MAX);
		} else if (part.kind == OUTPUT_ERROR && level >= CONDENSE_QUOTES) {
			field.text = put_error_label(out, field.text);
		}
		put_joined(out, field.text, part.field == OUTPUT_VALUE, !text.text.n);
		part.end = out->n;
		if (parts)
			output_mark(parts, part);
	}
}

struct output condense_joinable(struct output text)
{
	struct output rest = output_slice(text, 0, BYTES_READ), last = {0};

	for (struct output line; output_next_line(&rest, &line);) {
		if (!line.text.n)
			continue;
		if (last.text.n && output_part_at(last, last.text.n - 1).command !=
				       output_part_at(line, 0).command)
			return output_slice(text, 0, line.offset - 1 - text.offset);
		last = line;
	}
	return text;
}

bool condense(struct buf *out, struct output_parts *parts, struct output text, int columns)
{
	struct output joined = condense_joinable(text);
	bool is_cut = joined.text.n > BYTES_READ;

	for (enum condense_level level = is_cut ? CONDENSE_BARE : CONDENSE_JOIN;
	     level < CONDENSE_LEVELS; level++) {
		put_level(out, parts, joined, level);
		if (!is_cut && text_columns(buf_bytes(out)) <= columns)
			return joined.text.n == text.text.n;
	}
	return false;
}

bool condense_command(struct buf *out, struct bytes command, int columns)
{
	struct output_parts parts = {0};

	command_find_fields(&parts, command);
	bool fits = condense(
	    out, NULL, (struct output){command, .parts = parts.v, .nparts = parts.n}, columns);

	vec_free(&parts);
	return fits;
}

void condense_keys(struct buf *out, struct output text)
{
	put_level(out, NULL, text, CONDENSE_PREFIX);
}

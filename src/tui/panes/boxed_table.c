#include "tui/panes/boxed_table.h"

#include "base/text.h"

/* Each part reads all lines again, so their number is limited. */
enum { RULE_COLUMNS_MAX = 2000 };

/* Removes the first character of *text, which must not be empty.  Returns U+FFFD for a bad byte. */
static uint32_t take_character(struct bytes *text)
{
	uint32_t code;
	int length = utf8_decode(text->p, text->n, &code);

	*text = bytes_from(*text, length > 0 ? (size_t)length : 1);
	return length > 0 ? code : U'\ufffd';
}

static bool is_horizontal(uint32_t code)
{
	return code == '-' || code == U'─';
}

/* A corner or a crossing. */
static bool is_joint(uint32_t code)
{
	return code == '+' || (code >= U'┌' && code <= U'┼');
}

/* Returns the columns of a horizontal rule, or 0 for any other line. */
static size_t rule_columns(struct bytes line)
{
	size_t columns = 0;
	bool at_joint = false;

	for (; line.n && columns < RULE_COLUMNS_MAX; columns++) {
		uint32_t code = take_character(&line);

		at_joint = is_joint(code);
		if (!at_joint && (columns == 0 || !is_horizontal(code)))
			return 0;
	}
	return at_joint && !line.n && columns > 1 ? columns : 0;
}

static bool has_cells(struct bytes line)
{
	return bytes_starts(line, BYTES("|")) || bytes_starts(line, BYTES("│"));
}

struct boxed_table boxed_table_at(struct output text)
{
	struct output rest = text, rule, line;
	size_t columns = output_next_line(&rest, &rule) ? rule_columns(rule.text) : 0;

	if (!columns)
		return (struct boxed_table){0};
	size_t length = text.text.n - rest.text.n;

	while (output_next_line(&rest, &line) &&
	       (has_cells(line.text) || rule_columns(line.text) == columns))
		length = text.text.n - rest.text.n;
	return (struct boxed_table){output_slice(text, 0, length), rule.text, columns};
}

size_t boxed_table_right_border(const struct boxed_table *t, size_t left, int width)
{
	struct bytes rest = t->rule;
	size_t right = left;

	for (size_t x = 0; rest.n && (right == left || (int)(x - left) < width); x++)
		if (is_joint(take_character(&rest)) && x > left)
			right = x;
	return right;
}

/* The offset of the first character that does not end before that column. */
static size_t offset_of_column(struct bytes line, size_t column)
{
	size_t at = 0;

	for (size_t x = 0; at < line.n;) {
		uint32_t code;
		int length = utf8_decode(line.p + at, line.n - at, &code);
		struct bytes character = {line.p + at, length > 0 ? (size_t)length : 1};

		x += (size_t)text_columns(character);
		if (x > column)
			break;
		at += character.n;
	}
	return at;
}

struct output boxed_table_part(const struct boxed_table *t, struct output line, size_t left,
			       size_t right)
{
	size_t begin = offset_of_column(line.text, left);
	size_t end = right + 1 < t->columns ? offset_of_column(line.text, right + 1) : line.text.n;

	return output_slice(line, begin, end - begin);
}

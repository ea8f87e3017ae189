#include "tui/panes/boxed_table.h"

#include "base/text.h"

/* Each part reads all lines again, so their number is limited. */
enum { RULE_COLUMNS_MAX = 2000 };

static bool is_rule(struct bytes line)
{
	if (line.n > RULE_COLUMNS_MAX || !bytes_starts(line, BYTES("+-")))
		return false;
	for (size_t i = 0; i < line.n; i++)
		if (line.p[i] != '+' && line.p[i] != '-')
			return false;
	return line.p[line.n - 1] == '+';
}

struct boxed_table boxed_table_at(struct output text)
{
	struct output rest = text, rule, line;

	if (!output_next_line(&rest, &rule) || !is_rule(rule.text))
		return (struct boxed_table){0};
	size_t length = text.text.n - rest.text.n;

	while (output_next_line(&rest, &line) &&
	       (bytes_starts(line.text, BYTES("|")) || bytes_eq(line.text, rule.text)))
		length = text.text.n - rest.text.n;
	return (struct boxed_table){output_slice(text, 0, length), rule.text};
}

size_t boxed_table_right_border(const struct boxed_table *t, size_t left, int width)
{
	size_t right = left;

	for (size_t x = left + 1; x < t->rule.n && (right == left || (int)(x - left) < width); x++)
		if (t->rule.p[x] == '+')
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
	size_t end = right + 1 < t->rule.n ? offset_of_column(line.text, right + 1) : line.text.n;

	return output_slice(line, begin, end - begin);
}

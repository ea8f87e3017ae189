#include "shell/interpreter/syntax/block.h"

#include <string.h>

#include "base/blanks.h"
#include "shell/interpreter/syntax/command_line.h"

enum shell_block block_opens(const struct command_row *row, const struct bytes *words, size_t n)
{
	return row->block ? row->block(row, words, n) : BLOCK_NONE;
}

/* A word that begins at p: short for txn, user or kubectl, or -i. */
static bool may_be_word(const char *p, const char *end)
{
	static const char *const names[] = {"txn", "user", "kubectl"};
	size_t dashes = end - p > 1 && p[1] == '-' ? 2 : 1;

	if (*p == '-')
		return p + dashes < end && p[dashes] == 'i';
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		size_t n = 0;
		while (names[i][n] && p + n < end && p[n] == names[i][n])
			n++;
		if (n && (p + n == end || strchr(" \t\r\n", p[n])))
			return true;
	}
	return false;
}

bool block_may_open(struct bytes line)
{
	for (size_t i = 0; i < line.n; i++) {
		const char *p = line.p + i;
		bool kube = *p == 'k' && i + 1 < line.n && p[1] == 'u';
		if ((*p == 't' || *p == 'u' || *p == '-' || kube) &&
		    may_be_word(p, line.p + line.n))
			return true;
		while (i < line.n && (unsigned char)line.p[i] > ' ')
			i++;
	}
	return false;
}

static size_t lines_of(enum shell_block kind)
{
	return kind == BLOCK_PASSWORD ? 1 : kind == BLOCK_PASSWORD_TWICE ? 2 : 0;
}

static bool ends_with_end(struct bytes rest)
{
	return bytes_ends(without_trailing_blanks(rest), BYTES("\nend"));
}

bool shell_block_goes_on(enum shell_block kind, struct bytes rest)
{
	size_t lines = lines_of(kind);

	if (!lines)
		return kind && !ends_with_end(rest);
	for (size_t i = 0; lines && i < rest.n; i++)
		lines -= rest.p[i] == '\n';
	return lines > 0;
}

/* A line that is not there is an empty one, as at the end of etcdctl's input. */
static bool take_lines(struct bytes *block, struct bytes rest, size_t lines, struct buf *err)
{
	size_t end = rest.n > 0; /* behind the newline of the command's own line */

	for (*block = (struct bytes){rest.p + end, 0}; lines && end < rest.n; end++)
		lines -= rest.p[end] == '\n';
	block->n = end - (rest.n > 0);
	for (; end < rest.n; end++)
		if (!strchr(" \t\r\n", rest.p[end])) {
			buf_puts(err, "unexpected lines after the password");
			return false;
		}
	return true;
}

bool block_take(struct bytes *block, struct bytes rest, enum shell_block kind, struct buf *err)
{
	if (lines_of(kind))
		return take_lines(block, rest, lines_of(kind), err);
	while (rest.n && rest.p[rest.n - 1] == '\n')
		rest.n--;
	if (!ends_with_end(rest)) {
		buf_puts(err, kind == BLOCK_TXN
				  ? "unterminated transaction: expected a line `end`, or one line "
				    "such as `txn if mod(\"a\") = \"0\" then put a 1`"
			      : kind == BLOCK_MANIFEST
				  ? "unterminated manifest: expected a line `end`"
				  : "unterminated watch -i: expected a line `end`");
		return false;
	}
	/* From behind the first newline to the one before `end`, that one included. */
	*block = (struct bytes){rest.p + 1, without_trailing_blanks(rest).n - 4};
	return true;
}

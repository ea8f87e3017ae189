#include "session/script/escape.h"

#include <ctype.h>

#include "base/go/quote.h"
#include "base/split.h"
#include "base/text.h"
#include "base/text_form.h"
#include "commands/simulator/rows.h"
#include "session/script/scope.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/paste.h"

static struct bytes cut(struct bytes *rest, size_t n)
{
	struct bytes front = {rest->p, n};

	*rest = bytes_from(*rest, n);
	return front;
}

/* --- the command line, whose syntax is that of words.h */

static void escape_word(struct buf *out, struct bytes word)
{
	scoped(buf) text = {0};

	if (words_unquote(&text, word))
		words_put_quoted(out, buf_bytes(&text));
	else
		buf_put_bytes(out, word);
}

static void escape_head(struct buf *out, struct bytes head)
{
	while (head.n) {
		struct bytes word = cut(&head, words_raw_length(head));

		if (scope_is_plain(word))
			buf_put_bytes(out, word);
		else
			escape_word(out, word);
	}
}

/* --- the lines of txn and watch -i, whose syntax is etcdctl's */

/* In a comparison only the quoted strings are words. */
static void escape_block_line(struct buf *out, struct bytes line, bool is_comparison)
{
	scoped(buf) value = {0};

	for (size_t used; line.n; buf_clear(&value)) {
		bool is_quoted = *line.p == '"' || *line.p == (is_comparison ? '`' : '\'');
		size_t n = is_quoted ? words_quoted_length(line) : 1;

		while (!is_quoted && !is_comparison && n < line.n &&
		       !isspace((unsigned char)*line.p) && !isspace((unsigned char)line.p[n]))
			n++;
		struct bytes word = cut(&line, n);

		if (scope_is_plain(word) || (is_comparison && !is_quoted))
			buf_put_bytes(out, word);
		else if (isspace((unsigned char)*word.p))
			buf_putc(out, ' ');
		else if (!is_quoted)
			text_quote(out, word);
		else if (*word.p == '\'' && word.p[n - 1] == '\'')
			text_quote(out, (struct bytes){word.p + 1, n - 2});
		else if (go_unquote(word, &used, &value))
			text_quote(out, buf_bytes(&value));
		else
			buf_put_bytes(out, word);
	}
}

static bool is_margin(char c)
{
	return !c || isspace((unsigned char)c);
}

/* txn ignores white space and NUL at both ends of a line, but would not ignore their escapes. */
static struct bytes without_margins(struct bytes line)
{
	while (line.n && is_margin(line.p[0]))
		cut(&line, 1);
	while (line.n && is_margin(line.p[line.n - 1]))
		line.n--;
	return line;
}

/* block begins with the newline that ends the command line. */
static void escape_block(struct buf *out, struct bytes block, enum shell_block kind)
{
	bool in_comparisons = kind == BLOCK_TXN;

	cut(&block, block.n > 0);
	for (struct bytes line; bytes_split(&block, '\n', &line);) {
		buf_putc(out, '\n');
		if (kind == BLOCK_TXN && memchr(line.p, 0, line.n))
			line = without_margins(line);
		escape_block_line(out, line, in_comparisons);
		in_comparisons = in_comparisons && !pasted_is_blank(line);
	}
}

void escape_command(struct buf *out, struct bytes text)
{
	scoped(command_line) l = {0};

	if (scope_is_plain(text) || !command_line_peek(&l, text) ||
	    (l.row == &cmd_why && !text_invalid_line(text))) {
		buf_put_bytes(out, text);
	} else if (l.row == &cmd_why) {
		text_safe(out, text, true);
	} else {
		struct bytes head = cut(&text, text.n - l.cut.rest.n);
		enum shell_block kind = shell_opens_block(head);

		escape_head(out, head);
		if (kind == BLOCK_TXN || kind == BLOCK_WATCH)
			escape_block(out, text, kind);
		else
			buf_put_bytes(out, text);
	}
}

bool escape_check(struct bytes text, struct buf *err)
{
	scoped(buf) escaped = {0};

	escape_command(&escaped, text);
	bool is_valid = !text_invalid_line(buf_bytes(&escaped));

	if (!is_valid)
		buf_puts(err, "a line below the command has a byte that a script cannot hold: "
			      "expected UTF-8 without NUL");
	return is_valid;
}

void escape_comments(struct buf *out, struct bytes lines)
{
	while (lines.n) {
		const char *newline = memchr(lines.p, '\n', lines.n);
		struct bytes line =
		    cut(&lines, newline ? (size_t)(newline - lines.p) + 1 : lines.n);

		if (bytes_starts(line, BYTES("#!")) && !text_invalid_line(line))
			buf_put_bytes(out, line);
		else
			text_safe(out, line, true);
	}
}

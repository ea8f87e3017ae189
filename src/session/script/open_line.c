#include "session/script/open_line.h"

#include <ctype.h>

#include "session/script/mistyped.h"
#include "shell/interpreter/table.h"
#include "shell/paste/paste.h"
#include "shell/paste/quotes.h"

static struct bytes first_word(struct bytes line)
{
	size_t n = 0;

	while (line.n && isblank((unsigned char)line.p[0]))
		line = bytes_from(line, 1);
	while (n < line.n && !isblank((unsigned char)line.p[n]))
		n++;
	return (struct bytes){line.p, n};
}

bool line_begins_loop_body(struct bytes line)
{
	return bytes_is(first_word(line), "do") || bytes_is(first_word(line), "then");
}

static bool is_loop_head(struct bytes line)
{
	static const char *const heads[] = {"for", "while", "until", "if", "select"};

	for (size_t i = 0; i < sizeof heads / sizeof *heads; i++)
		if (bytes_is(first_word(line), heads[i]))
			return true;
	return bytes_is(first_word(line), "case") && !bytes_find(line, BYTES(" in"));
}

/* Whether a command's name begins with this whole word, in any case. */
static bool is_command_name(struct bytes word)
{
	for (size_t i = 0; i < command_count(); i++) {
		struct bytes name = first_word(bytes_of(command_at(i)->name));
		size_t n = 0;

		while (n < name.n && n < word.n && tolower((unsigned char)word.p[n]) == name.p[n])
			n++;
		if (n == name.n && n == word.n && command_at(i)->group != GROUP_KEYS)
			return true;
	}
	return false;
}

/* A word in lower case, a path, or the bracket of a group. */
static bool may_name_program(struct bytes word)
{
	if (bytes_is(word, "{") || bytes_is(word, "(") || bytes_find(word, BYTES("()")))
		return true;
	return islower((unsigned char)word.p[0]) || strchr("./~", word.p[0]) ||
	       is_command_name(word);
}

/* <<EOF or <<'eof', as opposed to a << b. */
static bool has_usual_here_document(struct bytes line)
{
	const char *at = bytes_find(line, BYTES("<<"));

	if (!at)
		return false;
	struct bytes rest = {at + 2, (size_t)(line.p + line.n - at) - 2}, mark = first_word(rest);

	return mark.n && (mark.p == rest.p ? !isdigit((unsigned char)mark.p[0])
					   : strchr("'\"", mark.p[0]) ||
						 (mark.n > 1 && isupper((unsigned char)mark.p[1])));
}

/* The line is no command of ours, and has no apostrophes. */
static enum open_line judge_words(struct bytes line, struct line_quotes q)
{
	struct bytes first = first_word(line);

	if (!pasted_is_open(line) || strchr(":,", first.p[first.n - 1]))
		return OPEN_LINE_PROSE;
	if (!q.open && has_usual_here_document(line))
		return OPEN_LINE_COMMAND;
	if (!q.open && is_loop_head(line))
		return OPEN_LINE_LOOP;
	if (q.has_option || q.is_bare ||
	    (islower((unsigned char)first.p[0]) && is_command_name(first)))
		return OPEN_LINE_COMMAND;
	return may_name_program(first) ? OPEN_LINE_DOUBTFUL : OPEN_LINE_PROSE;
}

enum open_line open_line_judge(struct bytes line)
{
	scoped(buf) words = {0};

	if (pasted_prompt(line) || !(pasted_is_own(line) || pasted_only_looks_compound(line)) ||
	    memchr(line.p, '\n', line.n) || bytes_find(line, BYTES("&&")) ||
	    bytes_find(line, BYTES("||")) || line_is_unfinished_command(line) ||
	    line_is_mistyped(line))
		return OPEN_LINE_COMMAND;
	struct line_quotes q = pasted_drop_apostrophes(line, &words);
	return judge_words(buf_bytes(&words), q);
}

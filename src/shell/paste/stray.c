#include "shell/paste/stray.h"

#include "base/minmax.h"
#include "base/text.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/private.h"

static struct bytes after(struct bytes s, size_t n)
{
	return (struct bytes){s.p + n, s.n - n};
}

/* Whether a word ends at an operator, or continues with something that the operator could run. */
static bool separates_commands(struct bytes from_operator)
{
	static const char *const filters[] = {
	    "auger",   "awk", "base64",	 "cat",	 "cut",	  "etcdctl", "grep", "head",
	    "hexdump", "jq",  "kubectl", "less", "more",  "sed",     "sort", "tail",
	    "tee",     "tr",  "uniq",	 "wc",	 "xargs", "xxd",     "yq",   NULL};
	struct bytes name = pasted_raw_word(after(from_operator, 1));

	if (from_operator.n == 1)
		return true;
	return from_operator.p[0] == '|' ? pasted_is_one_of(name, filters)
					 : pasted_is_full_name(name) || bytes_is(name, "sleep");
}

static bool begins_substitution(struct bytes s, bool is_program)
{
	return s.p[0] == '`' ||
	       (bytes_starts(s, BYTES("$(")) && !(is_program && bytes_starts(s, BYTES("$(("))));
}

static bool has_substitution(struct bytes quoted, bool is_program)
{
	for (size_t i = 0; i < quoted.n; i += quoted.p[i] == '\\' ? 2 : 1)
		if (begins_substitution(after(quoted, i), is_program))
			return true;
	return false;
}

/* Judges the quoted part, or the single character, with which `rest` begins. */
static const char *judge_part(struct bytes rest, size_t n, bool is_program)
{
	char c = rest.p[0];
	bool is_doubled = rest.n > 1 && rest.p[1] == c;

	if (c == '"' ? has_substitution((struct bytes){rest.p, n}, is_program)
		     : begins_substitution(rest, is_program))
		return "has a command substitution, but no host program is run: type its result";
	if (bytes_starts(rest, BYTES("$'")))
		return "uses $'...', which only follows the word etcdctl: write \"...\"";
	if ((c == '&' || c == '|' || c == ';') &&
	    ((is_doubled && c != ';') || separates_commands(rest)))
		return "contains an operator: put spaces around it";
	return NULL;
}

/* Returns the reason why the word is rejected, or NULL.  A < with a later > is markup, as in <b>x</b>. */
static const char *judge_word(struct bytes word, bool is_program)
{
	static const char redirects[] =
	    "contains a redirection, but no host file is read or written: remove it";
	/* A lone < or > is a comparison: pasted_read has taken any other as a redirection. */
	static const char *const accepted[] = {"<", ">", "&", "2>&1", "2>/dev/null", NULL};
	const char *reason = NULL;
	bool is_in_tag = false;

	if (pasted_is_one_of(word, accepted) ||
	    (bytes_starts(word, BYTES("@repeat(")) && word.p[word.n - 1] == ')'))
		return NULL;
	if (pasted_has_false_dash(word))
		return "is not a flag: retype its dash";
	if (bytes_is(word, "\\") || bytes_starts(word, BYTES("\\-")))
		return "continues a line only at its end: remove the backslash";
	for (size_t i = word.p[0] == '|', n; i < word.n && !reason; i += n) {
		char c = word.p[i];

		n = c == '"' || c == '\'' ? words_quoted_length(after(word, i)) : 1;
		reason = c == (is_in_tag ? '<' : '>') ? redirects
						      : judge_part(after(word, i), n, is_program);
		is_in_tag = c == '<' || (is_in_tag && c != '>');
	}
	return is_in_tag && !reason ? redirects : reason;
}

/* As in `partition S1| S2`. */
static bool ends_group(struct bytes command, struct bytes word)
{
	const struct command_row *row = word.p[word.n - 1] == '|' ? command_row_of(command) : NULL;

	return row && row->group == GROUP_FAULTS;
}

struct stray stray_find(struct bytes command, size_t from, bool is_program)
{
	for (struct bytes rest = after(command, from); rest.n && rest.p[0] != '\n';) {
		size_t joined = pasted_continuation(rest);
		struct bytes word = {rest.p, joined ? joined : words_raw_length(rest)};

		rest = after(rest, word.n);
		if (joined || (!rest.n && bytes_is(word, "\\")))
			continue;
		const char *reason = judge_word(word, is_program);

		if (reason && pasted_takes_text(command))
			break;
		if (reason && !ends_group(command, word))
			return (struct stray){word, reason};
	}
	return (struct stray){0};
}

void stray_put_error(struct buf *err, struct stray stray, bool may_be_password)
{
	enum { SHOWN_BYTES = 60 };

	if (may_be_password) {
		buf_puts(err, "a word");
	} else {
		buf_puts(err, "the word ");
		text_safe(err, (struct bytes){stray.word.p, min_size(stray.word.n, SHOWN_BYTES)},
			  false);
		buf_puts(err, stray.word.n > SHOWN_BYTES ? "..." : "");
	}
	buf_printf(err, " %s, or put the word in single quotes if it is text", stray.reason);
}

#include "shell/paste/quotes.h"

#include <ctype.h>

#include "shell/paste/paste.h"

static bool is_letter(char c)
{
	return isalpha((unsigned char)c) || (unsigned char)c >= 0x80;
}

static bool is_digit(char c)
{
	return isdigit((unsigned char)c);
}

static bool is_decade(struct bytes s)
{
	return s.n > 3 && s.p[0] == '\'' && is_digit(s.p[1]) && is_digit(s.p[2]) && s.p[3] == 's';
}

/* rest begins with a quote, which follows the character `before`. */
static bool is_apostrophe(char before, struct bytes rest, bool has_option)
{
	if (rest.n > 1 && rest.p[0] == '\'' && is_letter(before) && is_letter(rest.p[1]))
		return true;
	return !has_option &&
	       (is_decade(rest) || (rest.n > 1 && (is_letter(before) || is_digit(before))));
}

/* The length of the quoted string with which s begins; 0 if it is not closed. */
static size_t closed_length(struct bytes s)
{
	for (size_t i = 1; i < s.n; i++) {
		if (s.p[i] == s.p[0])
			return i + 1;
		i += s.p[0] == '"' && s.p[i] == '\\';
	}
	return 0;
}

struct line_quotes pasted_drop_apostrophes(struct bytes line, struct buf *out)
{
	struct line_quotes q = {0};
	bool in_option = false;
	char before = ' ';

	for (size_t n; line.n; line = bytes_from(line, n)) {
		char c = line.p[0];
		bool is_quote = c == '"' || c == '\'', begins_word = before == ' ';

		if (begins_word)
			in_option =
			    c == '-' && line.n > 1 && (line.p[1] == '-' || is_letter(line.p[1]));
		in_option = in_option || (c == '=' && !begins_word);
		q.has_option = q.has_option || in_option;
		n = 1;
		if (is_quote && !in_option && is_apostrophe(before, line, q.has_option))
			continue;
		if (is_quote)
			n = closed_length(line);
		if (!n) {
			n = line.n;
			q.open = c;
			q.is_bare =
			    begins_word && pasted_is_blank((struct bytes){line.p + 1, n - 1});
		}
		buf_add(out, line.p, n);
		before = (char)(c == '\t' ? ' ' : c);
	}
	return q;
}

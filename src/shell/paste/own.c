/* A command of the program's own: it is copied as it stands, by the rules of scripts; only
 * variables that have been set are put in. */
#include "base/blanks.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/private.h"

/* What ends it, at the beginning of a word: ; && || & and a comment. */
static bool ends_own(struct bytes s)
{
	char next = s.n > 1 ? s.p[1] : '\n';

	if (bytes_starts(s, BYTES("&&")) || bytes_starts(s, BYTES("||")))
		return true;
	return (s.p[0] == ';' || s.p[0] == '#') && strchr(" \t\n;", next);
}

/* `red;get a`: a semicolon inside a word ends the command if a command follows. */
static bool command_follows(struct bytes s)
{
	while (s.n && strchr("; \t", s.p[0]))
		s = bytes_from(s, 1);
	struct bytes w = pasted_raw_word(s);

	return s.n == 0 || (pasted_is_full_name(w) && !command_is_group(w));
}

/* Whether the operator with which s begins ends a prose.  In `S1's log; S2's` it is between two quotes. */
static bool ends_prose(struct bytes s, bool follows_quote)
{
	size_t n = strchr("&|", s.p[0]) ? 2 : 0;

	return !follows_quote || !words_have_open_quote(pasted_line_start(s)) ||
	       command_follows(bytes_from(s, n));
}

/* The text of submit and grpc consists of words. */
static bool takes_prose(struct bytes name)
{
	const struct command_row *row = command_row_of(name);

	return row && row->takes_text && (row->layer == LAYER_SCREEN || bytes_is(name, "why"));
}

/* Returns the first word of a command, after any assignments and `as NAME`. */
static struct bytes name_of(struct bytes s)
{
	struct bytes w = pasted_next_word(&s);

	while (pasted_is_assignment(w))
		w = pasted_next_word(&s);
	return bytes_is(w, "as") && pasted_next_word(&s).n ? pasted_next_word(&s) : w;
}

/* Whether s runs etcdctl, or begins with put, del or txn, which may be abbreviated. */
static bool may_write(struct bytes s)
{
	struct bytes w = name_of(s);

	return pasted_is_shells(s) ||
	       (w.n && (bytes_starts(BYTES("put"), w) || bytes_starts(BYTES("del"), w) ||
			bytes_starts(BYTES("txn"), w)));
}

/* Whether a command follows a semicolon.  Other abbreviations do not count: `the` is one, of theme. */
static bool names_command_in_full(struct bytes s)
{
	struct bytes w = name_of(s);
	enum beginning how = pasted_beginning(s);

	return !w.n || (how != OWN && how != COMPOUND) || may_write(s) || command_named(w) ||
	       command_is_group(w) || bytes_is(w, "sleep") || bytes_starts(w, BYTES("--"));
}

/* Whether the text of say, ask or find ends at the start of s.  `ends_others`: other commands end there. */
static bool ends_narration(struct bytes s, bool ends_others, bool may_be_background)
{
	struct bytes next = {s.p + 1, s.n - 1};

	if (ends_others)
		return *s.p != ';' || names_command_in_full(next);
	return *s.p == '&' && may_be_background && may_write(next);
}

struct bytes pasted_prose(struct bytes s)
{
	struct bytes name = pasted_next_word(&s), text = without_leading_blanks(s);
	struct bytes first_line = pasted_line_start(text);
	bool has_quote = false, is_comment = false, is_why = bytes_is(name, "why");
	bool is_unquoted = !pasted_has_any(first_line, "\"'");
	size_t n = 0;

	if (!text.n || text.p[0] == '"' || text.p[0] == '\'' ||
	    !pasted_has_any(first_line, "\"';&|#") || !takes_prose(name))
		return BYTES("");
	while (n < text.n && text.p[n] != '\n') {
		struct bytes rest = {text.p + n, text.n - n};
		bool starts_word = !n || strchr(" \t", text.p[n - 1]);
		bool is_quote = *rest.p == '"' || *rest.p == '\'';
		struct bytes line = is_quote && starts_word ? pasted_line_start(rest) : BYTES("");
		const char *closing = line.n ? memchr(line.p + 1, *line.p, line.n - 1) : NULL;
		bool ends = ((starts_word || *rest.p == ';') && ends_own(rest) &&
			     ends_prose(rest, has_quote)) ||
			    (*rest.p == ';' && !starts_word && (is_why || !has_quote) &&
			     command_follows(rest));

		is_comment |= ends && *rest.p == '#'; /* nothing after it may run */
		if (is_why ? ends
			   : !is_comment && ends_narration(rest, ends, starts_word && is_unquoted))
			break;
		has_quote |= is_quote;
		n += closing ? (size_t)(closing - rest.p) + 1 : 1;
	}
	text = without_trailing_blanks((struct bytes){text.p, n});
	if (!has_quote && (is_why || words_continue(text) || bytes_starts(text, BYTES("--help"))))
		return BYTES("");
	return text;
}

/* A variable that has been set; others are text, as in scripts. */
static bool put_known(struct reading *r, struct buf *out, char quote)
{
	struct bytes s = r->s;
	bool braces = s.n > 1 && s.p[1] == '{';
	struct bytes name = {s.p + 1 + braces, 0};

	if (s.n > 1u + braces)
		name.n = pasted_name((struct bytes){name.p, s.n - 1 - braces});
	const char *value = quote == '\'' || !name.n ? NULL : pasted_value(r, name);
	struct bytes rest = {name.p + name.n, value ? s.n - 1 - braces - name.n : 0};
	/* Of ${NAME:-VALUE}, only the name counts. */
	const char *end = bytes_starts(rest, BYTES(":-")) && value[0]
			      ? bytes_find(pasted_line_start(rest), BYTES("}"))
			      : rest.p;

	if (!value || (braces && (!rest.n || !end || *end != '}' ||
				  pasted_has_any(bytes_between(rest.p, end), "$`'\"\\"))))
		return false;
	if (quote)
		buf_putc(out, quote);
	if (value[0] || quote)
		pasted_put_word(out, bytes_of(value));
	if (quote)
		buf_putc(out, quote);
	pasted_skip(r, braces ? (size_t)(end + 1 - s.p) : 1 + name.n);
	return true;
}

/* A quote may go on in the next line; the language of scripts writes that as \n. */
static void put_newline(struct buf *out, char quote)
{
	buf_puts(out, quote == '"' ? "\\n" : "'\"\\n\"'");
}

/* Copies one quoted part. */
static bool put_quoted(struct reading *r, struct buf *out)
{
	char quote = r->s.p[0];

	buf_putc(out, quote);
	for (pasted_skip(r, 1); r->s.n && r->s.p[0] != quote;) {
		if (r->s.p[0] == '$' && put_known(r, out, quote))
			continue;
		if (r->s.p[0] == '\\' && quote == '"' && r->s.n > 1) {
			buf_putc(out, '\\');
			pasted_skip(r, 1);
		}
		if (r->s.p[0] == '\n')
			put_newline(out, quote);
		else
			buf_putc(out, r->s.p[0]);
		pasted_skip(r, 1);
	}
	if (!r->s.n)
		return pasted_refuse(r, "unterminated quote: expected a closing %c", quote);
	buf_putc(out, quote);
	pasted_skip(r, 1);
	return true;
}

/* Copies a command up to the end of its prose, which becomes one quoted word.  `why` needs no quotes. */
static void put_prose(struct reading *r, struct buf *out, struct bytes prose, bool is_why)
{
	size_t n = (size_t)(prose.p - r->s.p) + (is_why ? prose.n : 0);

	buf_add(out, r->s.p, n);
	pasted_skip(r, n);
	if (is_why)
		return;
	buf_putc(out, '"');
	while (r->s.p < prose.p + prose.n) {
		if (r->s.p[0] == '$' && put_known(r, out, '"'))
			continue;
		buf_puts(out, strchr("\"\\$`", r->s.p[0]) ? "\\" : "");
		buf_putc(out, r->s.p[0]);
		pasted_skip(r, 1);
	}
	buf_putc(out, '"');
}

/* < > << as words of their own are the shell's.  Scripts have 2>&1 and 2>/dev/null themselves. */
static bool is_redirection(struct bytes s)
{
	enum { TOO_LONG = sizeof "&>/dev/null" };
	struct bytes w = s;

	for (w.n = 0; w.n < s.n && w.n < TOO_LONG && !strchr(" \t\n;", s.p[w.n]);)
		w.n++;
	return bytes_is(w, "<") || bytes_is(w, ">") || bytes_is(w, ">>") ||
	       bytes_is(w, ">/dev/null") || bytes_is(w, "&>/dev/null") ||
	       bytes_starts(w, BYTES("<<"));
}

/* Whether the text ends like `txn if mod("a") `, so that < and > are comparisons. */
static bool expects_operator(struct bytes text)
{
	while (text.n && text.p[text.n - 1] == ' ')
		text.n--;
	return text.n && text.p[text.n - 1] == ')' && bytes_find(text, BYTES(" if "));
}

/* `s` follows the text of say, ask or find.  Only && and || are sure not to be part of a sentence. */
static enum pasted_doubt doubt_after_narration(struct bytes s)
{
	s = without_leading_blanks(s);
	if (s.n < 2 || !strchr(";&", s.p[0]) || s.p[1] == '&' || !name_of(bytes_from(s, 1)).n)
		return DOUBT_NONE;
	return s.p[0] == ';' ? DOUBT_SEMICOLON : DOUBT_AMPERSAND;
}

static bool copy_own(struct reading *r, struct buf *out, size_t from, bool *shell)
{
	struct bytes prose = pasted_prose(r->s);
	bool is_why = bytes_starts(r->s, BYTES("why "));
	bool start = !prose.n || is_why, in_program = pasted_in_program(r);

	if (prose.n)
		put_prose(r, out, prose, is_why);
	if (prose.n && !is_why)
		r->doubt = doubt_after_narration(r->s);
	while (r->s.n && r->s.p[0] != '\n') {
		char c = r->s.p[0];
		bool background = start && c == '&' && !bytes_starts(r->s, BYTES("&&"));
		if (start && is_redirection(r->s) && !expects_operator(buf_bytes(out)) &&
		    (!in_program || bytes_starts(r->s, BYTES("<<"))) &&
		    !pasted_takes_text(bytes_from(buf_bytes(out), from)))
			return *shell = true;
		if ((start || c == ';' || (in_program && c != '#')) && ends_own(r->s))
			return true;
		if (c == ';' && (in_program || (!start && command_follows(r->s))))
			return true;
		if (background)
			return true;
		if (c == '\\' && start && pasted_continuation(r->s)) {
			buf_puts(out, "\\\n"); /* scripts have that too */
			pasted_skip(r, pasted_continuation(r->s));
			continue;
		}
		r->filtered = r->filtered || (start && c == '|');
		start = c == ' ' || c == '\t';
		if (c == '$' && put_known(r, out, 0))
			continue;
		if (c == '"' || c == '\'') {
			if (!put_quoted(r, out))
				return false;
			continue;
		}
		buf_putc(out, c);
		pasted_skip(r, 1);
	}
	return true;
}

/* Exported variables count for the program's own commands too: they are etcdctl's. */
static bool add_environment(struct reading *r, struct buf *out, size_t from)
{
	scoped(buf) copy = {0}, flags = {0}, ignored = {0};
	scoped(command_line) l = {0};
	bool ok = true;

	buf_add(&copy, buf_str(out) + from, out->n - from);
	if (r->p && r->p->variables.n && words_cut(&l.cut, buf_bytes(&copy), &ignored) &&
	    l.cut.words.n) {
		size_t used = 0;
		const struct bytes *w = l.cut.words.v;
		const struct command_row *row = command_find(w, l.cut.words.n, &used, &ignored);
		const char *end = row ? w[used - 1].p + w[used - 1].n : NULL;
		if (row && row->group == GROUP_ETCDCTL && end >= copy.p && end <= copy.p + copy.n) {
			ok =
			    pasted_put_environment(r, r->p, w + used, l.cut.words.n - used, &flags);
			out->n = from;
			buf_add(out, copy.p, (size_t)(end - copy.p));
			buf_put_bytes(out, buf_bytes(&flags));
			buf_add(out, end, (size_t)(copy.p + copy.n - end));
		}
	}
	return ok;
}

/* Whether the shell's words in r->words differ from those that `command` would have without its
 * redirections. */
static bool redirection_changes_words(const struct reading *r, struct bytes command)
{
	scoped(buf) copy = {0}, ignored = {0};
	struct reading own = {.p = r->p, .s = command, .err = &ignored};
	scoped(words) cut = {.keeps_repeats = true};

	for (bool is_redirected = false; copy_own(&own, &copy, 0, &is_redirected) && is_redirected;
	     is_redirected = false) {
		while (own.s.n && strchr("<>&", own.s.p[0]))
			pasted_skip(&own, 1);
		pasted_next_word(&own.s);
	}
	bool is_valid = words_cut(&cut, buf_bytes(&copy), &ignored);
	bool differs = is_valid && cut.words.n != r->words.n;

	for (size_t i = 0; is_valid && !differs && i < r->words.n; i++)
		differs = !bytes_eq(cut.words.v[i], pasted_word(r, i));
	return differs;
}

/* Reads a command with a redirection again, by the rules of a shell. */
static bool read_redirected(struct reading *r, struct buf *out)
{
	struct bytes all = r->s;

	if (!pasted_cut_words(r))
		return false;
	if (!pasted_in_program(r) &&
	    redirection_changes_words(r, (struct bytes){all.p, all.n - r->s.n}))
		r->doubt = DOUBT_QUOTING;
	return pasted_put_command(r, r->p, r->words.n && pasted_is_etcdctl(pasted_word(r, 0)), out);
}

bool pasted_read_own(struct reading *r, struct pasted_commands *out, size_t from)
{
	bool shell = false;

	while (!pasted_in_program(r) &&
	       pasted_is_assignment(
		   pasted_raw_word(r->s))) { /* in front of a command they are for it alone */
		pasted_skip(r, pasted_raw_word(r->s).n);
		pasted_skip_blanks(r);
	}
	struct bytes all = r->s;
	if (!copy_own(r, &out->text, from, &shell))
		return false;
	struct bytes copied = {buf_str(&out->text) + from, out->text.n - from};
	if (out->expansion_limit && words_expanded_size(copied) > out->expansion_limit)
		return pasted_refuse(r, "the words are too large: expected at most %zu bytes",
				     out->expansion_limit);
	if (shell) {
		r->s = all;
		out->text.n = from;
	}
	if (shell ? !read_redirected(r, &out->text) : !add_environment(r, &out->text, from))
		return false;
	while (!shell && out->text.n > from && strchr(" \t", out->text.p[out->text.n - 1]))
		out->text.p[--out->text.n] = 0;
	r->source = without_trailing_blanks((struct bytes){all.p, all.n - r->s.n});
	return true;
}

/* Where a pasted command ends: quotes, operators, loops and lines behind << make it longer than a line. */
#include "shell/paste/end.h"

#include "base/sum/hash.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/private.h"

static struct bytes word_at(const struct pasted_scan *c)
{
	size_t n = 0;

	while (c->at + n < c->s.n && !strchr(" \t\n;&|<>", c->s.p[c->at + n]))
		n++;
	return (struct bytes){c->s.p + c->at, n};
}

static void count_compound(struct pasted_scan *c, struct bytes w)
{
	static const char *const opens[] = {"if",   "for",    "while", "until",
					    "case", "select", "{",     NULL};
	static const char *const closes[] = {"fi", "done", "esac", "}", ")", NULL};

	c->depth += pasted_is_one_of(w, opens) - pasted_is_one_of(w, closes);
}

/* Looks at the first words of a command. */
static void begin_command(struct pasted_scan *c, struct bytes rest)
{
	static const char *const leads[] = {"then", "do", "else", NULL};
	enum beginning how = pasted_beginning(rest);
	struct bytes line = how == COMPOUND ? pasted_line_start(rest) : BYTES("");
	struct bytes w = word_at(c);

	c->commands++;
	c->own = c->own && how == OWN;
	if (pasted_is_one_of(w, leads)) {
		pasted_next_word(&rest);
		w = pasted_next_word(&rest);
	}
	if (how == COMPOUND && w.n && w.p[0] == '(')
		c->depth += !pasted_has_any(line, ")");
	else if (how == COMPOUND && (bytes_is(w, "function") || bytes_find(line, BYTES("()"))))
		c->depth += pasted_has_any(line, "{");
	else if (how != OWN || !bytes_is(word_at(c), "select")) /* select members 2 */
		count_compound(c, w);
}

/* The word behind <<; `<<<` is none. */
static void read_mark(struct pasted_scan *c)
{
	size_t i = c->at + 2;

	i += i < c->s.n && c->s.p[i] == '-';
	while (i < c->s.n && strchr(" \t'\"\\", c->s.p[i]))
		i++;
	size_t n = 0;
	while (i + n < c->s.n && !strchr(" \t\n'\";&|<>", c->s.p[i + n]))
		n++;
	c->mark_at = i;
	c->mark_length = n;
	c->at = i + n;
	if (c->at < c->s.n && strchr("'\"", c->s.p[c->at]) && c->s.p[c->at] == c->s.p[i - 1])
		c->at++;
}

static bool is_final_backslash(struct bytes rest)
{
	size_t n = 1;

	if (rest.p[0] != '\\')
		return false;
	while (n < rest.n && (rest.p[n] == ' ' || rest.p[n] == '\t'))
		n++;
	return n == rest.n;
}

/* Goes over one character, or a word, outside of quotes.  begins: at the beginning of a command. */
static void scan_on(struct pasted_scan *c, bool start, bool begins)
{
	char ch = c->s.p[c->at];
	struct bytes rest = {c->s.p + c->at, c->s.n - c->at};
	bool blank_behind = rest.n < 2 || strchr(" \t\n", rest.p[1]);

	if (begins)
		begin_command(c, rest);
	struct bytes prose = begins ? pasted_prose(rest) : BYTES("");

	if (prose.n) {
		c->at = (size_t)(prose.p + prose.n - c->s.p);
		c->chained = false;
		return;
	}
	if (start && ch == '#' && (!c->own || blank_behind)) {
		while (c->at < c->s.n && c->s.p[c->at] != '\n')
			c->at++;
		return;
	}
	if (start && pasted_continuation(rest)) {
		c->at += pasted_continuation(rest);
		return;
	}
	c->continued = c->continued || (start && is_final_backslash(rest));
	start = start || !c->own; /* a shell needs no blank in front of an operator */
	if (start && bytes_starts(rest, BYTES("<<")) && !bytes_starts(rest, BYTES("<<<"))) {
		read_mark(c);
		return;
	}
	if (bytes_starts(rest, BYTES("<<<"))) {
		c->at += 3;
		return;
	}
	if (start && (bytes_starts(rest, BYTES("&&")) || bytes_starts(rest, BYTES("||")))) {
		c->chained = true;
		c->at += 2;
		return;
	}
	if (!strchr(" \t\n", ch))
		c->chained = ch == '|' && !c->own;
	if (ch == '"' || ch == '\'') {
		c->quote = ch;
		c->escapes = ch == '"' || (!c->own && c->at && c->s.p[c->at - 1] == '$');
	}
	if (ch == '\\' && c->at + 1 < c->s.n && (!c->own || c->s.p[c->at + 1] == '\n'))
		c->at++;
	c->at++;
}

/* Scans the command itself up to offset `stop`, or to the newline that ends it. */
static void scan_command(struct pasted_scan *c, size_t stop)
{
	while (c->at < stop) {
		char ch = c->s.p[c->at];
		if (c->quote) {
			c->at += ch == '\\' && c->escapes && c->at + 1 < c->s.n;
			c->quote = ch == c->quote ? 0 : c->quote;
			c->at++;
			c->at_word = c->at_command = false;
			continue;
		}
		if (ch == '\n' && !c->chained && c->depth <= 0)
			return;
		size_t before = c->at;
		int depth = c->depth;
		scan_on(c, c->at_word, c->at_command && !strchr(" \t\n", ch));
		c->at_word = strchr(" \t\n;&|", ch) || (c->at_word && c->s.p[c->at - 1] == '\n');
		c->at_command =
		    strchr("\n;&|", ch) || (c->at_command && strchr(" \t", ch)) || c->depth > depth;
		if (c->depth > 0 && c->at > before && !c->at_word)
			c->at_command = false;
	}
}

struct bytes pasted_delimiter(struct bytes line, bool prompted)
{
	size_t from = prompted ? pasted_second_prompt(line) : 0;

	while (from < line.n && line.p[from] == '\t')
		from++;
	return bytes_from(line, from);
}

static struct bytes mark_of(const struct pasted_scan *c)
{
	return (struct bytes){c->s.p + c->mark_at, c->mark_length};
}

/* Moves from a newline to the end of the next line, which may be the delimiter. */
static void scan_here_line(struct pasted_scan *c)
{
	size_t from = ++c->at;

	c->in_here_document = true;
	while (c->at < c->s.n && c->s.p[c->at] != '\n')
		c->at++;
	struct bytes line = {c->s.p + from, c->at - from};
	if (bytes_eq(pasted_delimiter(line, c->prompted), mark_of(c)))
		c->mark_length = 0;
}

static void scan_to(struct pasted_scan *c, size_t stop)
{
	scan_command(c, stop);
	while (c->mark_length && c->at < stop)
		scan_here_line(c);
}

static bool is_open(const struct pasted_scan *c)
{
	return c->quote || c->chained || c->depth > 0 || c->mark_length;
}

static struct pasted_scan scan_new(struct bytes text)
{
	size_t prompt = pasted_prompt(text);

	return (struct pasted_scan){.s = text,
				    .at = prompt,
				    .prompted = prompt > 0,
				    .own = pasted_is_own(text),
				    .at_word = true,
				    .at_command = true};
}

size_t pasted_line(struct bytes text, bool *open)
{
	struct pasted_scan c = scan_new(text);

	scan_to(&c, text.n);
	*open = is_open(&c);
	return c.at;
}

bool pasted_is_open(struct bytes text)
{
	bool open;

	pasted_line(text, &open);
	return open;
}

bool pasted_is_list(struct bytes text)
{
	struct pasted_scan c = scan_new(text);

	scan_command(&c, text.n);
	return c.commands > 1;
}

/* Advances *c to the last line, and returns the state at the end of the text.  That state is not
 * kept, because a newline changes the meaning of a final backslash. */
static struct pasted_scan scan_new_lines(struct pasted_scan *c, struct bytes text)
{
	const char *newline = bytes_last(text, '\n');

	c->s = text;
	if (newline)
		scan_to(c, (size_t)(newline - text.p) + 1);
	struct pasted_scan end = *c;
	scan_to(&end, text.n);
	return end;
}

size_t pasted_line_resume(struct pasted_scan *c, struct bytes text, bool *open)
{
	bool is_first = c->s.n == 0;

	if (is_first)
		*c = scan_new(text);
	struct pasted_scan end = scan_new_lines(c, text);
	if (is_first) {
		c->provisional = end.quote != 0;
	} else if (c->provisional && !end.quote) {
		*c = scan_new(text);
		end = scan_new_lines(c, text);
	}
	*open = is_open(&end) || (end.continued && shell_continues(text));
	return end.at;
}

static bool ends_with_backslash(struct bytes s)
{
	while (s.n && (s.p[s.n - 1] == ' ' || s.p[s.n - 1] == '\t'))
		s.n--;
	return s.n && s.p[s.n - 1] == '\\';
}

static unsigned code_of(const struct pasted_scan *c)
{
	const bool flags[] = {c->quote == '"', c->quote == '\'', c->quote && c->escapes, c->own,
			      c->chained,      c->at_word,	 c->at_command};
	unsigned code = 1;

	for (size_t i = 0; i < sizeof flags / sizeof *flags; i++)
		code = code << 1 | flags[i];
	return code;
}

/* A final backslash is not understood yet, so the flags are then those from the start of the line. */
struct pasted_state pasted_scan_state(const struct pasted_scan *c)
{
	struct pasted_scan end = *c;

	scan_to(&end, end.s.n);
	bool may_join = !end.in_here_document && ends_with_backslash(end.s),
	     unfinished = end.quote || end.chained;
	if (end.mark_length && !unfinished && end.depth <= 0)
		return (struct pasted_state){.phase = PASTED_HERE_DOCUMENT,
					     .delimiter_hash =
						 may_join ? 0 : bytes_hash(mark_of(&end))};
	return (struct pasted_state){.phase = end.provisional ? PASTED_FIRST_QUOTE : PASTED_COMMAND,
				     .code = code_of(may_join ? c : &end),
				     .depth = end.depth,
				     .depends_on_depth = !unfinished && end.depth > 0,
				     .only_continued = !is_open(&end)};
}

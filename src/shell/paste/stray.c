#include "shell/paste/stray.h"

#include "base/minmax.h"
#include "base/text.h"
#include "shell/interpreter/help/usage.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/interpreter/syntax/parse.h"
#include "shell/paste/private.h"
#include "shell/interpreter/syntax/own_shell.h"

struct comments {
	VEC(const char *) starts; /* in the order of the line */
	size_t next;		  /* the first that the search has not passed */
};

/* What the rules depend on, besides the word itself. */
struct context {
	enum stray_rules rules;
	bool is_program;
	bool is_strictest; /* the command has not been parsed yet */
	bool is_range;	   /* the word names keys, so no name after an operator is safe */
	bool is_condition; /* of a txn, which explains its own mistakes with < and > */
	struct comments *comments;
};

static const char substitutes[] =
    "has a command substitution, but no host program is run: type its result";

/* Whether a word ends at an operator, or continues with something that the operator could run. */
static bool separates_commands(struct bytes from_operator)
{
	struct bytes name = pasted_raw_word(bytes_from(from_operator, 1));

	if (from_operator.n == 1)
		return true;
	if (from_operator.p[0] != '|')
		return pasted_is_full_name(name) || bytes_is(name, "sleep");
	return words_is_usual_filter(name) || bytes_is(name, "etcdctl") ||
	       bytes_is(name, "kubectl");
}

static bool begins_substitution(struct bytes s, bool is_program)
{
	return s.p[0] == '`' ||
	       (bytes_starts(s, BYTES("$(")) && !(is_program && bytes_starts(s, BYTES("$(("))));
}

static bool has_substitution(struct bytes quoted, bool is_program)
{
	for (size_t i = 0; i < quoted.n; i += quoted.p[i] == '\\' ? 2 : 1)
		if (begins_substitution(bytes_from(quoted, i), is_program))
			return true;
	return false;
}

/* Judges the quoted part, or the single character, with which `rest` begins. */
static const char *judge_part(struct bytes rest, size_t n, struct context in)
{
	char c = rest.p[0];
	bool is_doubled = rest.n > 1 && rest.p[1] == c;

	if (c == '"' ? has_substitution((struct bytes){rest.p, n}, in.is_program)
		     : begins_substitution(rest, in.is_program))
		return substitutes;
	if (bytes_starts(rest, BYTES("$'")))
		return "uses $'...', which only follows the word etcdctl: write \"...\"";
	if ((c == '&' || c == '|' || c == ';') &&
	    (in.is_range || (is_doubled && c != ';') || separates_commands(rest)))
		return "contains an operator: put spaces around it";
	return NULL;
}

/* Returns the reason why the word is rejected, or NULL.  Markup such as <b>x</b>, and a->b, are text. */
static const char *judge_word(struct bytes word, struct context in)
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
		bool is_arrow = i > 1 && (word.p[i - 1] == '-' || word.p[i - 1] == '=');

		n = c == '"' || c == '\'' ? words_quoted_length(bytes_from(word, i)) : 1;
		if (in.is_condition || (c != '<' && c != '>'))
			reason = judge_part(bytes_from(word, i), n, in);
		else if (c == '<' ? is_in_tag : !is_in_tag && !is_arrow)
			reason = redirects;
		else
			is_in_tag = c == '<';
	}
	return is_in_tag && !reason ? redirects : reason;
}

static bool deletes_range(const struct command_line *l)
{
	size_t operands = 0;

	for (size_t i = 0; i < l->nargs; i++)
		operands += !bytes_starts(l->args[i], BYTES("-"));
	return l->row->deletes_range && operands > 1;
}

/* Finds each bare word such as #old that is not a required operand of the command or of one within it, as
 * in `lock L put k #fff`.  The line would also be valid with it as a comment. */
static void find_comments(const struct command_line *l, struct comments *found)
{
	const struct command_row *row = l->row;
	size_t due = usage_needs(row).operands, used;
	scoped(buf) ignored = {0};

	/* put warns of the words that it ignores. */
	for (size_t i = 0; i < l->nargs && !l->row->warn; i += used) {
		struct bytes w = l->args[i];

		used = flag_width(row, l->args + i, l->nargs - i);
		if (used)
			continue;
		used = 1;
		if (due || !w.n) {
			due -= due > 0;
		} else if (w.p[0] == '#') {
			if (i && w.p >= l->text.p && w.p < l->text.p + l->text.n)
				vec_push(&found->starts, w.p);
		} else {
			const struct command_row *inner =
			    command_find(l->args + i, l->nargs - i, &used, &ignored);

			used = inner ? used : 1;
			row = inner ? inner : row;
			due = inner && pasted_is_full_name(w)
				  ? usage_needs(inner).operands
				  : strchr("=<>", w.p[w.n - 1]) != NULL; /* a comparison */
		}
	}
}

/* Returns true if the word begins at one of the starts.  It skips the earlier ones, so words must come in order. */
static bool is_among(struct comments *c, struct bytes word)
{
	while (c->next < c->starts.n && c->starts.v[c->next] < word.p)
		c->next++;
	return c->next < c->starts.n && c->starts.v[c->next] == word.p;
}

/* find_comments cannot see a word with quotes, as in `del a #Bob's and Al's`. */
static bool may_be_comment(struct bytes word, struct context in)
{
	return word.p[0] == '#' &&
	       (in.is_strictest || is_among(in.comments, word) || pasted_has_any(word, "'\""));
}

/* Follows the commands within a line, as in `txn then put a 1 del b`.  Call it with each word.  *is_key
 * says that the word belongs to get, del or watch.  *is_name says that the next word cannot be a command's name. */
static void follow_commands(struct bytes word, bool *is_name, bool *is_key)
{
	scoped(buf) ignored = {0};
	size_t used;
	const struct command_row *row = *is_name ? NULL : command_find(&word, 1, &used, &ignored);

	*is_name = row && row->group == GROUP_ETCDCTL;
	if (bytes_is(word, "as"))
		*is_name = true;
	else if (*is_name)
		*is_key = row->deletes_range || row->decodes || row->subject == SUBJECT_WATCH;
	else if (word.p[0] == '|')
		*is_key = false;
}

/* The reason is NULL if the word is accepted. */
static struct stray judge(struct bytes word, struct context in, bool is_key)
{
	const char *reason = may_be_comment(word, in) ? "may be a comment: put a space after its #"
						      : judge_word(word, in);

	if (reason || !is_key)
		return (struct stray){.word = word, .reason = reason};
	in.is_range = true;
	return (struct stray){.word = word, .reason = judge_word(word, in), .is_valid_value = true};
}

static void search(struct strays *found, struct bytes command, const struct command_row *row,
		   struct context in)
{
	bool is_name = false, is_key = false;

	for (struct bytes rest = command; rest.n && rest.p[0] != '\n';) {
		size_t joined = pasted_continuation(rest);
		struct bytes word = {rest.p, joined ? joined : words_raw_length(rest)};

		rest = bytes_from(rest, word.n);
		if (row && row->has_clauses && (bytes_is(word, "if") || bytes_is(word, "then")))
			in.is_condition = bytes_is(word, "if");
		if (joined || (!rest.n && bytes_is(word, "\\")))
			continue;
		if (bytes_is(word, "2>") && in.rules != STRAY_MIGRATED && !in.is_program &&
		    words_error_route_length((struct bytes){word.p, word.n + rest.n}))
			continue;
		if (row && !pasted_is_blank(word))
			follow_commands(word, &is_name, &is_key);
		struct stray stray = judge(word, in, is_key && word.p[0] != '-');
		/* As in `partition S1| S2`. */
		bool ends_group = row && row->group == GROUP_FAULTS && word.p[word.n - 1] == '|';

		if (stray.reason && !ends_group)
			vec_push(found, stray);
	}
}

struct strays stray_find(struct bytes command, bool is_program, enum stray_rules rules)
{
	struct strays found = {0};

	search(
	    &found, command, NULL,
	    (struct context){
		.rules = rules, .is_program = is_program, .is_strictest = true, .is_range = true});
	if (!found.n) /* few commands fail the strictest rules, so few are parsed here */
		return found;

	scoped(command_line) l = {0};
	struct comments comments = {0};
	const struct command_row *row = command_line_peek(&l, command) ? l.row : NULL;

	found.n = 0;
	if (row && memchr(command.p, '#', command.n))
		find_comments(&l, &comments);
	if (!row || !row->takes_text)
		search(&found, command, row,
		       (struct context){.rules = rules,
					.is_program = is_program,
					.is_range = row && deletes_range(&l),
					.comments = &comments});
	vec_free(&comments.starts);
	return found;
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
	buf_printf(err, " %s, or put the word in single quotes if it is text%s", stray.reason,
		   stray.reason == substitutes ? own_shell_pointer() : "");
}

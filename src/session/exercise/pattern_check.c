#include "session/exercise/pattern_check.h"

#include <ctype.h>

#include "base/blanks.h"
#include "base/decimal.h"
#include "commands/etcdctl/rows.h"
#include "etcd/api/version.h"
#include "session/attempt/pattern.h"
#include "session/exercise/trace_shape.h"
#include "session/exercise/typography.h"
#include "shell/interpreter/help/usage.h"
#include "shell/interpreter/shell.h"
#include "shell/interpreter/spelling.h"
#include "shell/interpreter/syntax/parse.h"
#include "sim/cluster/client/address.h"

static bool is_flag(struct bytes word)
{
	return word.n > 1 && word.p[0] == '-' &&
	       (word.p[1] == '-' || isalpha((unsigned char)word.p[1]));
}

/* Runs the line on a new cluster. */
static bool version_rejects(unsigned version, struct bytes line)
{
	scoped(buf) ignored = {0};
	struct config cfg;

	config_init(&cfg);
	cfg.etcd_version = version;
	struct shell *sh = shell_new(&cfg, NULL);

	shell_begin(sh, line, &ignored);
	bool rejects = sh->rejections > 0;

	shell_free(sh);
	return rejects;
}

static bool is_rejected(struct bytes line)
{
	return version_rejects(ETCD_NEWEST, line) && version_rejects(ETCD_OLDEST, line);
}

/* Returns true if the line is rejected, but not with `valid` in place of its bytes from `at` on. */
static bool has_invalid_end(struct buf *line, size_t at, struct bytes valid)
{
	if (!is_rejected(buf_bytes(line)))
		return false;
	line->n = at;
	spelling_put_word(line, valid);
	return !is_rejected(buf_bytes(line));
}

/* Only the command knows the values that it takes.  Those of the simulator's commands may depend on the
 * cluster, unless they are keywords. */
static bool rejects_value(const struct command_row *row, const struct flag_row *f,
			  struct bytes value)
{
	struct bytes valid = bytes_of(flag_default(f));
	scoped(buf) line = {0};

	if (flag_has_keyword_values(f))
		valid = (struct bytes){f->values, strcspn(f->values, "|")};
	else if (f->type != FLAG_STRING || row->group != GROUP_ETCDCTL)
		return false;
	buf_printf(&line, "%s --%s=", row->example, f->name);
	size_t at = line.n;

	spelling_put_word(&line, value);
	return has_invalid_end(&line, at, valid);
}

/* Returns true if etcdctl rejects the arguments up to the first flag or wildcard, but takes a single
 * number.  Which members there are depends on the cluster. */
static bool rejects_arguments(const struct command_row *row, struct bytes words)
{
	scoped(buf) line = {0};

	if (row->group != GROUP_ETCDCTL || row->is_program || row == &cmd_lock ||
	    row_takes(row, "@member"))
		return false;
	buf_printf(&line, "%s -- ", row->name);
	size_t at = line.n;

	for (struct bytes word; (word = pattern_next_word(&words)).n && !is_flag(word) &&
				pattern_is_literal(word) &&
				pattern_literal_start(word).n == word.n;) {
		spelling_put_word(&line, word);
		buf_putc(&line, ' ');
	}
	return line.n > at && has_invalid_end(&line, at, BYTES("1"));
}

/* Replaces `out` with the spelling of one flag as it is typed; empty if the command rejects it. */
static void spell_flag(struct buf *out, const struct command_row *row, struct bytes word)
{
	scoped(parsed) p = {.etcd_version = ETCD_NEWEST};
	bool ok = parse_flags(&p, row, &word, 1, out);

	if (p.other_version) {
		p.etcd_version = ETCD_OLDEST;
		ok = parse_flags(&p, row, &word, 1, out);
	}
	for (size_t i = 0; ok && i < row->nflags; i++)
		ok = !p.own[i].set || !rejects_value(row, &row->flags[i], p.own[i].text);
	buf_clear(out);
	if (ok)
		spelling_put_flags(out, &p);
}

/* Returns true if a flag's spelling can begin with these bytes. */
static bool can_begin_flag(struct bytes start, const struct flag_row *f)
{
	bool is_bool = f->type == FLAG_BOOL;
	scoped(buf) flag = {0};

	buf_printf(&flag, "--%s%s", f->name, !is_bool ? "=" : f->fallback ? "=false" : "");
	bool can = bytes_starts(buf_bytes(&flag), start) ||
		   (!is_bool && bytes_starts(start, buf_bytes(&flag)));

	return can && !f->chooses_format;
}

/* A flag without wildcards must be its own spelling.  Otherwise `spelled` gets that, if it has one. */
static bool can_match_flag(const struct command_row *row, struct bytes word, struct buf *spelled)
{
	struct bytes start = pattern_literal_start(word);
	bool can = false;

	if (start.n == word.n) {
		spell_flag(spelled, row, word);
		return pattern_matches(word, buf_bytes(spelled), BYTES(""));
	}
	for (size_t i = 0; i < row->nflags; i++)
		can |= can_begin_flag(start, &row->flags[i]);
	for (size_t i = 0; i < global_flag_count(); i++)
		can |= (row->group == GROUP_ETCDCTL || row->group == GROUP_WATCHERS) &&
		       can_begin_flag(start, &global_flags[i]);
	return can;
}

/* Returns true if one of the flags can take the place of the command's last operand. */
static bool replaces_operand(const struct command_row *row, struct bytes flags)
{
	const char *name = row == &cmd_put     ? "--ignore-value"
			   : row == &cmd_watch ? "--interactive"
			   : row == &cmd_elect ? "--listen"
					       : NULL;

	for (struct bytes word; name && (word = pattern_next_word(&flags)).n;) {
		if (pattern_matches(word, bytes_of(name), BYTES("")))
			return true;
		if (bytes_cmp(pattern_literal_start(word), bytes_of(name)) > 0)
			break; /* flags are sorted, so no later wildcard can match it */
	}
	return false;
}

/* Appends an error if the pattern has too few words for the command, or operands where it takes none. */
static void check_operand_count(const struct command_row *row, struct bytes words, struct buf *err)
{
	struct usage_needs needs = usage_needs(row);
	struct bytes flags = words;
	size_t operands = 0;
	bool is_open = false; /* a word may stand for several */

	for (struct bytes rest = words, word; (word = pattern_next_word(&rest)).n && !is_flag(word);
	     flags = rest) {
		is_open |= bytes_is(word, "*") || memchr(word.p, '$', word.n);
		needs.has_flag &=
		    !bytes_starts(BYTES("--"), pattern_literal_start(word)); /* as *loss* */
		operands++;
	}
	if (is_open || row->is_program || row->has_clauses)
		return;
	int n = (int)(words.n - flags.n);

	needs.operands += row == &cmd_elect; /* its proposal is optional only with --listen */
	if (operands + replaces_operand(row, flags) < needs.operands ||
	    (needs.has_flag && !flags.n))
		buf_printf(err, "%s can never match with so few arguments: expected `%s%.*s *%.*s`",
			   row->name, row->name, n, words.p, (int)flags.n, flags.p);
	else if (operands && command_is_own(row) && strcmp(row->usage, row->name) == 0)
		buf_printf(err, "%s can never match with arguments: expected `%s`", row->name,
			   row->name);
}

/* Returns what is expected instead of a word, possibly in `spelled`; NULL if it can match. */
static const char *check_word(const struct command_row *row, struct bytes word,
			      struct bytes previous_flag, struct buf *spelled)
{
	buf_clear(spelled);
	if (is_flag(word) && !row->is_program && !can_match_flag(row, word, spelled))
		return spelled->n ? spelled->p + strlen(" ")
				  : "a flag of the command, as --name or --name=value with a valid "
				    "value, and no output format";
	if (spelled->n && bytes_eq(pattern_flag_name(word), pattern_flag_name(previous_flag)))
		return "each flag once";
	/* A fault has no output to filter, and `partition` separates its groups with bars. */
	if ((bytes_is(word, "|") && row->group != GROUP_FAULTS) || bytes_is(word, "&"))
		return "no filter and no &";
	if (bytes_is(word, "=>") || bytes_is(word, "⇒"))
		return "-> before an output; put \\ before a literal word";
	if ((word.p[0] == '"' || word.p[0] == '\'') && !bytes_is(word, "\"\""))
		return "a word without quotes, or \\ before a literal one";
	if (is_flag(word) || !pattern_literal_start(word).n || row->is_program)
		return NULL;
	if (row->has_clauses)
		return "only flags, since patterns do not see the clauses";
	return previous_flag.n ? "arguments before flags, as in `del / --prefix`" : NULL;
}

/* An abbreviation such as `k` does not count, since patterns have full names. */
static bool begins_with_command(struct bytes words)
{
	struct bytes word = pattern_next_word(&words);
	const struct command_row *row = command_row_of(word);

	return command_is_group(word) || (row && bytes_is(word, row->name));
}

/* `words` follow the name, or begin with a `*` that stands for a part of it. */
static bool check_words(const struct command_row *row, struct bytes words, bool name_suffices,
			struct buf *err)
{
	const struct bytes all = words;
	struct bytes word = pattern_next_word(&words);
	bool allows_any_arguments = name_suffices && !word.n;
	scoped(buf) spelled = {0};

	buf_clear(err);
	for (struct bytes flag = BYTES(""); word.n && !err->n; word = pattern_next_word(&words)) {
		const char *expected = check_word(row, word, flag, &spelled);

		if (!expected && strchr(";&|", word.p[word.n - 1]) && begins_with_command(words))
			expected = "one command: put the next on a `then` line";
		if (expected)
			buf_printf(err, "\"%.*s\" can never match: expected %s", (int)word.n,
				   word.p, expected);
		if ((row == &cmd_lock || row == &cmd_watch) && begins_with_command(word))
			break; /* the rest may be the command that it runs */
		flag = is_flag(word) ? word : flag;
	}
	if (!err->n && !allows_any_arguments && row->layer == LAYER_SHELL)
		check_operand_count(row, all, err);
	if (!err->n && rejects_arguments(row, all))
		buf_printf(err, "%s can never match with these arguments: expected `%s`", row->name,
			   row->usage);
	if (row->layer != LAYER_SHELL && !name_suffices && !err->n)
		buf_printf(err, "%s can never match: expected a command that acts on the cluster",
			   row->name);
	return !err->n;
}

/* Removes the words that match the name from the pattern, up to any `*`.  False: they differ. */
static bool take_name(struct bytes *pattern, struct bytes name)
{
	for (struct bytes word; (word = pattern_next_word(&name)).n;) {
		struct bytes rest = *pattern, wanted = pattern_next_word(&rest);

		if (bytes_is(wanted, "*") || bytes_starts(wanted, BYTES("$")))
			break;
		if (!pattern_matches(wanted, word, BYTES("")))
			return false;
		*pattern = rest;
	}
	return true;
}

bool pattern_check_command(struct bytes pattern, bool name_suffices, struct buf *err)
{
	buf_clear(err);
	buf_printf(
	    err,
	    "unknown command \"%.*s\": expected a full name, such as compaction or lease grant",
	    (int)pattern.n, pattern.p);
	for (size_t i = 0; i < command_count(); i++) {
		const struct command_row *row = command_at(i);
		struct bytes words = pattern;

		if (!take_name(&words, bytes_of(row->name)))
			continue;
		if (row->with_arguments && row->with_arguments->group == GROUP_FAULTS &&
		    without_outer_whitespace(words).n)
			row = row->with_arguments;
		if (check_words(row, words, name_suffices, err))
			return true;
	}
	return false;
}

/* Returns false, and invalidates the exercise, unless the word can match one of the names. */
static bool check_choice(struct exercise *e, struct bytes word, const struct buf *names,
			 size_t line)
{
	struct bytes rest = buf_bytes(names);

	for (struct bytes name; (name = pattern_next_word(&rest)).n;)
		if (pattern_matches(word, name, name) || memchr(word.p, '$', word.n))
			return true;
	return exercise_slip(e, line, "\"%.*s\" can never match: expected one of%s", (int)word.n,
			     word.p, names->p);
}

bool pattern_check_trace(struct exercise *e, struct bytes pattern, size_t line)
{
	struct bytes rest = pattern, place = pattern_next_word(&rest),
		     kind = pattern_next_word(&rest);
	scoped(buf) places = {0}, kinds = {0}, shapes = {0};

	for (unsigned i = 0; i < ADDRESS_REAL; i++)
		buf_printf(&places, " %s", link_end_name(i));
	for (enum trace_kind k = 0; k <= TRACE_LOG; k++)
		buf_printf(&kinds, " %s", trace_kind_name(k));
	if (!bytes_is(place, "*") && check_choice(e, place, &places, line))
		check_choice(e, kind, &kinds, line);
	if (!trace_shape_fits(pattern, &shapes))
		exercise_slip(e, line, "this trace line can never match: expected %s", shapes.p);
	return !e->error;
}

static bool is_in_set_up(const struct exercise *e, struct bytes word)
{
	for (size_t i = 0; i < e->set_up.n; i++)
		if (bytes_find(e->commands.v[e->set_up.first + i].text, word))
			return true;
	return false;
}

/* A value may have the character too, if a command or the task shows it. */
static bool mentions_number_sign(const struct exercise *e)
{
	bool mentions = e->tasks.n && strchr(e->tasks.v[e->tasks.n - 1].question, '#');

	for (size_t i = 0; i < e->commands.n; i++)
		mentions |= bytes_find(e->commands.v[i].text, BYTES("#")) != NULL;
	return mentions;
}

bool pattern_check_comment(struct exercise *e, struct bytes pattern, size_t line)
{
	for (struct bytes word; (word = pattern_next_word(&pattern)).n;)
		if (bytes_is(word, "#") && !mentions_number_sign(e))
			return exercise_slip(
			    e, line,
			    "a pattern has no comment: remove it, or write \\# for the character");
	return !e->error;
}

/* Whether the word is a comparison other than >=N, alone or with the next word.  Outputs have a
 * lone =, and => is taken for an arrow. */
static bool is_comparison(const struct exercise *e, struct bytes word, struct bytes next)
{
	size_t from = is_flag(word) ? pattern_flag_name(word).n + 1 : 0, end = from;

	while (end < word.n && strchr("<>!=", word.p[end]))
		end++;
	struct bytes operand = end < word.n ? bytes_from(word, end) : next;
	bool is_variable = bytes_starts(operand, BYTES("$"));

	if (end == strlen(">=") && end < word.n && bytes_starts(word, BYTES(">=")) &&
	    (is_variable ? e->kind == EXERCISE_SAFE : decimal_read(operand, &(struct decimal){0})))
		return false;
	return end > from && !bytes_is(word, "=") && !bytes_is(word, "=>") &&
	       (is_variable || decimal_is_quantity(operand));
}

static bool begins_condition(const struct exercise *e, struct bytes words)
{
	struct bytes kind = pattern_next_word(&words);

	if (bytes_is(kind, "not"))
		kind = pattern_next_word(&words);
	struct bytes rest = words, first = pattern_next_word(&rest),
		     second = pattern_next_word(&rest);

	if (bytes_is(kind, "trace"))
		return second.n && (bytes_is(first, "client") || strchr("*SPEK", first.p[0]));
	if (bytes_is(kind, "response") || bytes_is(kind, "probe"))
		return begins_with_command(words) ||
		       ((bytes_is(first, "*") || bytes_is(first, "as")) && second.n);
	return e->kind == EXERCISE_PREDICT ? bytes_is(kind, "answer") && first.n && !second.n
					   : bytes_is(kind, "undisturbed") && !first.n;
}

bool pattern_check_operators(struct exercise *e, struct bytes pattern, size_t line)
{
	for (struct bytes word; (word = pattern_next_word(&pattern)).n;) {
		struct bytes rest = pattern;
		bool is_link =
		    bytes_is(word, "or") || bytes_is(word, "and") || bytes_is(word, "then");
		const char *expected = is_link && begins_condition(e, pattern)
					   ? "each condition on a `#!` line of its own"
				       : is_comparison(e, word, pattern_next_word(&rest))
					   ? "the only comparison, a word such as >=10"
					   : NULL;

		if (expected)
			exercise_slip(
			    e, line,
			    "\"%.*s\" is only text here: expected %s, or \\ before a literal word",
			    (int)word.n, word.p, expected);
	}
	return !e->error;
}

bool pattern_check_typography(struct exercise *e, struct bytes text, size_t line)
{
	scoped(buf) plain = {0};

	for (struct bytes word; (word = pattern_next_word(&text)).n; buf_clear(&plain)) {
		typography_put_plain(&plain, word);
		if (!bytes_eq(buf_bytes(&plain), word) && !bytes_is(buf_bytes(&plain), "->") &&
		    word.p[0] != '\\' && !is_in_set_up(e, word))
			exercise_slip(e, line,
				      "\"%.*s\" has a typographic dash, quote or space: expected "
				      "ASCII, or \\ before the word",
				      (int)word.n, word.p);
	}
	return !e->error;
}

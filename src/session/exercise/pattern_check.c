#include "session/exercise/pattern_check.h"

#include <ctype.h>

#include "commands/etcdctl/rows.h"
#include "session/attempt/pattern.h"
#include "session/exercise/typography.h"
#include "shell/interpreter/syntax/command_line.h"

/* The word up to its first wildcard or variable. */
static struct bytes literal_start(struct bytes word)
{
	size_t n = 0;

	while (n < word.n && !strchr("*?[\\$", word.p[n]))
		n++;
	return (struct bytes){word.p, n};
}

static bool is_flag(struct bytes word)
{
	return word.n > 1 && word.p[0] == '-' &&
	       (word.p[1] == '-' || isalpha((unsigned char)word.p[1]));
}

static bool can_match_flag(struct bytes word, const struct flag_row *f)
{
	struct bytes start = literal_start(word);
	bool is_bool = f->type == FLAG_BOOL, has_value = memchr(word.p, '=', word.n);
	struct buf spelled = {0};

	buf_printf(&spelled, "--%s%s", f->name,
		   !is_bool		      ? "="
		   : f->fallback && has_value ? "=false"
					      : "");
	struct bytes flag = buf_bytes(&spelled);
	bool can = (is_bool ? bytes_eq(word, flag) : bytes_starts(word, flag)) ||
		   (start.n < word.n && bytes_starts(flag, start));

	buf_free(&spelled);
	return can && !f->chooses_format;
}

static bool has_flag(const struct command_row *row, struct bytes word)
{
	bool has = false;

	for (size_t i = 0; i < row->nflags; i++)
		has |= can_match_flag(word, &row->flags[i]);
	for (size_t i = 0; i < global_flag_count(); i++)
		has |= (row->group == GROUP_ETCDCTL || row->group == GROUP_WATCHERS) &&
		       can_match_flag(word, &global_flags[i]);
	return has;
}

/* etcdctl's usage has a required argument in angle brackets, outside square ones. */
static bool needs_argument(const struct command_row *row)
{
	const char *c = row->usage;

	for (int depth = 0; *c && (depth || *c != '<'); c++)
		depth += (*c == '[') - (*c == ']');
	return *c && row->group == GROUP_ETCDCTL && !row->is_program && !row->has_clauses;
}

/* Returns what is expected instead of a word; NULL if it can match. */
static const char *check_word(const struct command_row *row, struct bytes word, bool follows_flag)
{
	if (is_flag(word) && !row->is_program && !has_flag(row, word))
		return "a flag of the command, as --name or --name=value, and no output format";
	/* A fault has no output to filter, and `partition` separates its groups with bars. */
	if ((bytes_is(word, "|") && row->group != GROUP_FAULTS) || bytes_is(word, "&"))
		return "no filter and no &";
	if (bytes_is(word, "#") || bytes_is(word, "=>") || bytes_is(word, "⇒"))
		return "no comment, and -> before an output; put \\ before a literal word";
	if ((word.p[0] == '"' || word.p[0] == '\'') && !bytes_is(word, "\"\""))
		return "a word without quotes, or \\ before a literal one";
	if (is_flag(word) || !literal_start(word).n || row->is_program)
		return NULL;
	if (row->has_clauses)
		return "only flags, since patterns do not see the clauses";
	return follows_flag ? "arguments before flags, as in `del / --prefix`" : NULL;
}

/* An abbreviation such as `k` does not count, since patterns have full names. */
static bool names_command(struct bytes word)
{
	const struct command_row *row = command_row_of(word);

	return command_is_group(word) || (row && bytes_is(word, row->name));
}

/* `words` follow the name, or begin with a `*` that stands for a part of it. */
static bool check_words(const struct command_row *row, struct bytes words, bool name_suffices,
			struct buf *err)
{
	struct bytes word = pattern_next_word(&words);
	bool lacks_argument = needs_argument(row) && (word.n ? is_flag(word) : !name_suffices);

	buf_clear(err);
	for (bool follows_flag = false; word.n; word = pattern_next_word(&words)) {
		const char *expected = check_word(row, word, follows_flag);

		if (expected) {
			buf_printf(err, "\"%.*s\" can never match: expected %s", (int)word.n,
				   word.p, expected);
			return false;
		}
		if ((row == &cmd_lock || row == &cmd_watch) && names_command(word))
			break; /* the rest may be the command that it runs */
		follows_flag |= is_flag(word);
	}
	if (lacks_argument)
		buf_printf(err, "%s without an argument can never match: expected `%s *`",
			   row->name, row->name);
	return !lacks_argument;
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
		struct bytes words = pattern;

		if (take_name(&words, bytes_of(command_at(i)->name)) &&
		    check_words(command_at(i), words, name_suffices, err))
			return true;
	}
	return false;
}

static bool is_in_set_up(const struct exercise *e, struct bytes word)
{
	for (size_t i = 0; i < e->set_up.n; i++)
		if (bytes_find(e->commands.v[e->set_up.first + i].text, word))
			return true;
	return false;
}

bool pattern_check_typography(struct exercise *e, struct bytes text, size_t line)
{
	struct buf plain = {0};

	for (struct bytes word; (word = pattern_next_word(&text)).n; buf_clear(&plain)) {
		typography_put_plain(&plain, word);
		if (!bytes_eq(buf_bytes(&plain), word) && !bytes_is(buf_bytes(&plain), "->") &&
		    word.p[0] != '\\' && !is_in_set_up(e, word))
			exercise_fail(e, line,
				      "\"%.*s\" has a typographic dash, quote or space: expected "
				      "ASCII, or \\ before the word",
				      (int)word.n, word.p);
	}
	buf_free(&plain);
	return !e->error;
}

#include "session/script/migrate.h"

#include <ctype.h>

#include "base/blanks.h"
#include "base/minmax.h"
#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "session/script/line_reader.h"
#include "session/script/release.h"
#include "session/script/rows.h"
#include "session/script/scope.h"
#include "session/script/served.h"
#include "shell/paste/stray.h"

/* A student's file is migrated too, so the bytes that variables and @repeat may add are limited. */
enum { MIGRATED_EXPANSION_MAX = 64 << 20 };

struct migration {
	struct buf out;
	struct bytes rest;    /* the text that has not been copied yet */
	const char *line_end; /* of the command that is being migrated */
	struct line_reader transcript;
	bool is_program;
	bool has_all_output; /* so far, every stored write has recorded output */
};

static void copy_to(struct migration *m, const char *end, size_t skipped)
{
	size_t n = (size_t)(end - m->rest.p);

	buf_add(&m->out, m->rest.p, n);
	m->rest = (struct bytes){end + skipped, m->rest.n - n - skipped};
}

static bool is_boundary(char c)
{
	return c == ' ' || c == '\t' || c == '\n' || c == ';';
}

/* Copies the line up to the next `words` outside quotes, and skips them.  False: the line lacks them. */
static bool take_out(struct migration *m, struct bytes words)
{
	for (const char *at = m->rest.p; at < m->line_end;) {
		struct bytes rest = {at, (size_t)(m->line_end - at)};

		if (bytes_starts(rest, words) &&
		    (at == m->rest.p || is_boundary(at[-1]) || is_boundary(*at)) &&
		    (rest.n == words.n || is_boundary(at[words.n]) ||
		     is_boundary(at[words.n - 1]))) {
			copy_to(m, at, words.n);
			return true;
		}
		at += *at == '"' || *at == '\'' ? words_quoted_length(rest) : 1;
	}
	return false;
}

/* Returns the length of the quoted part, $NAME or ${NAME} with which s begins, or 0. */
static size_t special_length(struct bytes s)
{
	size_t braces = bytes_starts(s, BYTES("${")), at = 1 + braces;
	size_t name = s.p[0] == '$' ? pasted_name((struct bytes){s.p + at, s.n - at}) : 0;

	if (s.p[0] == '"' || s.p[0] == '\'')
		return words_quoted_length(s);
	at += name;
	return name && (!braces || (at < s.n && s.p[at] == '}')) ? at + braces : 0;
}

static void escape_substitutions(struct buf *out, struct bytes quoted)
{
	for (size_t i = 0; i < quoted.n; i++) {
		if (quoted.p[i] == '`' || (quoted.p[i] == '$' && quoted.p[i + 1] == '('))
			buf_putc(out, '\\');
		else if (quoted.p[i] == '\\')
			buf_putc(out, quoted.p[i++]);
		buf_putc(out, quoted.p[i]);
	}
}

/* Appends the word with its bare parts in single quotes.  Variables stay outside, since the script may set them. */
static void put_as_text(struct buf *out, struct bytes word)
{
	bool is_open = false;

	for (size_t n; word.n; word = (struct bytes){word.p + n, word.n - n}) {
		n = special_length(word);
		if (is_open == (n > 0)) {
			buf_putc(out, '\'');
			is_open = !is_open;
		}
		n += is_open;
		if (word.p[0] == '"')
			escape_substitutions(out, (struct bytes){word.p, n});
		else
			buf_add(out, word.p, n);
	}
	buf_puts(out, is_open ? "'" : "");
}

static bool have_same_value(struct bytes a, struct bytes b)
{
	struct buf x = {0}, y = {0};
	bool is_same =
	    words_unquote(&x, a) && words_unquote(&y, b) && bytes_eq(buf_bytes(&x), buf_bytes(&y));

	buf_free(&x);
	buf_free(&y);
	return is_same;
}

/* pasted_read may change a word's quotes.  Returns the next word of the line with the same value, or else `word`. */
static struct bytes as_written(const struct migration *m, struct bytes word)
{
	for (const char *at = m->rest.p; at < m->line_end;) {
		struct bytes other = {at, 0};

		while (at < m->line_end && !is_boundary(*at))
			at += max_size(
			    special_length((struct bytes){at, (size_t)(m->line_end - at)}), 1);
		other.n = (size_t)(at++ - other.p);
		if (other.n && have_same_value(other, word))
			return other;
	}
	return word;
}

static void quote_words(struct migration *m, struct bytes command)
{
	struct strays strays = stray_find(command, m->is_program, STRAY_MIGRATED);

	for (size_t i = 0; i < strays.n; i++) {
		struct bytes word = strays.v[i].word;

		if (word.p[0] != '|' &&
		    (take_out(m, word) || take_out(m, word = as_written(m, word))))
			put_as_text(&m->out, word);
	}
	vec_free(&strays);
}

/* Returns the command's filters, with the space before them, if they are now rejected or end it. */
static struct bytes rejected_filters(struct command_line *l, struct bytes command)
{
	struct buf ignored = {0};

	l->cut.filters = BYTES("");
	bool is_rejected =
	    command_line_peek(l, command)
		? !command_line_check_filters(l, &ignored) || command_line_is_ended_by_head(l)
		: bytes_starts(l->cut.filters, BYTES("|")) &&
		      bytes_find(l->cut.filters, BYTES("grep "));
	struct bytes filters = without_trailing_blanks(l->cut.filters);

	buf_free(&ignored);
	if (!is_rejected)
		return (struct bytes){command.p + command.n, 0};
	filters.n -= l->cut.background;
	return without_trailing_blanks((struct bytes){filters.p - 1, filters.n + 1});
}

/* Returns the first of these characters outside quotes, or the end of the line. */
static const char *find_bare(const struct migration *m, const char *characters)
{
	const char *at = m->rest.p;

	while (at < m->line_end && !strchr(characters, *at))
		at += max_size(special_length((struct bytes){at, (size_t)(m->line_end - at)}), 1);
	return at;
}

/* After etcdctl, the line's own quotes and spaces may differ from those of the parsed filters. */
static void drop_filters(struct migration *m)
{
	if (!take_out(m, BYTES(" |")))
		copy_to(m, find_bare(m, "|"), 0);
	size_t n = (size_t)(find_bare(m, ";&#\n") - m->rest.p);
	copy_to(m, m->rest.p, without_trailing_blanks((struct bytes){m->rest.p, n}).n);
}

/* Appends a pattern as -E used to read it: \d was d, and [:alpha:] a set of characters. */
static void put_old_expression(struct buf *out, struct bytes s)
{
	for (size_t i = 0; i < s.n; i++) {
		int next = i + 1 < s.n ? (unsigned char)s.p[i + 1] : ' ';

		if (s.p[i] != '\\' || !isalpha(next) || strchr("wWsS", next))
			buf_putc(out, s.p[i]);
		i += s.p[i] == '[' && next == ':' && i && s.p[i - 1] != '[';
	}
}

/* Appends `| FILTER` as it used to be read: grep was literal.  Returns false if it has never been valid. */
static bool put_old_filter(struct buf *command, struct bytes filter)
{
	static const char *const flags[] = {"", " -F", " -F --", NULL};
	const char *grep = bytes_find(filter, BYTES("grep "));
	size_t from = command->n, n = grep ? (size_t)(grep - filter.p) + strlen("grep") : filter.n;

	for (size_t i = 0; i < sizeof flags / sizeof *flags; i++) {
		command->n = from;
		buf_printf(command, " %.*s%s", (int)n, filter.p, flags[i] ? flags[i] : "");
		(flags[i] ? buf_put_bytes : put_old_expression)(
		    command, (struct bytes){filter.p + n, filter.n - n});
		if (command_row_of(buf_bytes(command)))
			return true;
	}
	return false;
}

/* Drops the filters that the release ignored, and rewrites those that it applied. */
static void migrate_filters(struct migration *m, struct bytes filters, bool were_applied)
{
	const char *at = memchr(filters.p, '|', filters.n), *end = filters.p + filters.n;
	struct buf valid = {0};
	bool was_valid = at != NULL;

	buf_puts(&valid, "get");
	for (const char *bar = at; was_valid && bar < end; bar = at) {
		for (at++; at < end && *at != '|';)
			at += words_raw_length((struct bytes){at, (size_t)(end - at)});
		was_valid = put_old_filter(
		    &valid, without_trailing_blanks((struct bytes){bar, (size_t)(at - bar)}));
	}
	if (was_valid && !take_out(m, filters))
		drop_filters(m);
	if (was_valid && were_applied)
		buf_puts(&m->out, valid.p + strlen("get"));
	buf_free(&valid);
}

static void join_numbers(struct migration *m, struct bytes first, struct bytes second)
{
	if (!second.n || !first.n || isalpha((unsigned char)first.p[first.n - 1]) ||
	    isalpha((unsigned char)second.p[0]) || !take_out(m, first))
		return;
	buf_put_bytes(&m->out, first);
	m->rest = without_leading_blanks(m->rest);
}

/* A stage's command is `new`, `exercise`, or an edit of a program. */
static void follow_stage(struct migration *m, const struct command_row *row)
{
	if (row && row->layer == LAYER_STAGE)
		m->is_program = row != &cmd_new;
}

static void migrate_command(struct migration *m, const struct pasted_commands *c, size_t i)
{
	struct command_line l = {0};
	struct bytes command = pasted_command(c, i), filters = rejected_filters(&l, command);
	struct bytes name = {command.p, words_raw_length(command)};

	command.n = (size_t)(filters.p - command.p);
	if (command_line_peek(&l, command)) { /* else it is prose, or output */
		follow_stage(m, l.row);
		if (i && take_out(m, name))
			buf_put_bytes(&m->out, name);
		if (script_status_is_invalid_exit(&l))
			take_out(m, (struct bytes){name.p + name.n, command.n - name.n});
		else
			quote_words(m, command);
		if (l.row == &cmd_wait && l.nargs == 2)
			join_numbers(m, l.args[0], l.args[1]);
		migrate_filters(m, filters,
				l.row->layer == LAYER_SHELL && (!l.row->stream || l.row->holds));
		if (line_splits_txn(c, i) && (take_out(m, BYTES("; ")) || take_out(m, BYTES(";"))))
			buf_puts(&m->out, " || true; ");
	}
	command_line_free(&l);
}

/* Whether the line is one of our commands, followed by `>/dev/null | FILTER`. */
static bool filters_discarded_output(struct bytes line)
{
	return bytes_find(line, BYTES(" >/dev/null | ")) &&
	       (command_row_of(line) || pasted_calls_etcdctl(line));
}

/* The text of say or ask was one word between any two quotes, as in `say S1's log; watch S2's`. */
static void quote_text(struct migration *m, struct bytes line)
{
	struct bytes name = {line.p, words_raw_length(line)};
	struct bytes text =
	    without_leading_blanks((struct bytes){line.p + name.n, line.n - name.n});

	copy_to(m, text.p, 0);
	text.n = (size_t)(find_bare(m, ";&|") - text.p);
	text = without_trailing_blanks(text);
	copy_to(m, text.p, text.n);
	words_put_quoted(&m->out, text);
}

/* Whether the commands print if they run.  After stepping, an exercise or quit, not even a write need do so. */
static bool must_print(struct migration *m, const struct pasted_commands *c)
{
	struct command_line l = {0};
	bool prints = false;

	for (size_t i = 0; m->has_all_output && i < c->v.n; i++) {
		if (!command_line_peek(&l, pasted_command(c, i)))
			continue;
		if (l.row->sets || l.row == &cmd_new)
			m->has_all_output = !bytes_find(l.text, BYTES("stepping"));
		else if (l.row == &cmd_stepping || l.row == &cmd_quit ||
			 l.row->layer == LAYER_STAGE)
			m->has_all_output = false;
		prints |= (l.row == &cmd_put || l.row == &cmd_del || l.row == &cmd_txn) &&
			  c->v.v[i].when == PASTED_ALWAYS && !l.cut.npipes && !l.cut.background;
	}
	command_line_free(&l);
	return prints && m->has_all_output;
}

static void migrate_line(struct migration *m, struct bytes line, bool has_output)
{
	struct pasted_commands commands = {0};
	struct buf ignored = {0};

	copy_to(m, line.p, 0);
	m->line_end = line.p + line.n;
	bool is_why = bytes_starts(line, BYTES("why "));

	if (pasted_is_plain(line) && (is_why || pasted_takes_text(line))) {
		struct bytes separator = line_separator_after_why(line);
		struct words cut = {0};

		if (is_why && !words_cut(&cut, line, &ignored) &&
		    (!separator.n || cut.filters.p < separator.p))
			separator = cut.filters;
		if (separator.n) /* what follows it never ran */
			copy_to(m, separator.p, (size_t)(m->line_end - separator.p));
		words_free(&cut);
	} else if (pasted_read(NULL, line, &commands, &ignored)) {
		bool is_added = must_print(m, &commands) && !has_output;

		for (size_t i = 0; i < commands.v.n && !is_added; i++)
			migrate_command(m, &commands, i);
	} else if (filters_discarded_output(line)) {
		drop_filters(m);
	} else if (!is_why && pasted_takes_text(line) && !words_have_open_quote(line)) {
		quote_text(m, line);
	}
	pasted_commands_free(&commands);
	buf_free(&ignored);
}

/* Takes the commands of the line that the reader has read, and tells it their recorded output. */
static void finish_reading(struct line_reader *r, const struct scope_item *it)
{
	struct buf output = {0};

	while (line_reader_next_any(r))
		;
	for (struct bytes rest = it->output, line; scope_next_line(&rest, &line);)
		if (bytes_starts(line, BYTES("| ")))
			buf_printf(&output, "%.*s\n", (int)line.n - 2, line.p + 2);
	line_reader_printed(r, buf_bytes(&output));
	buf_free(&output);
}

/* A word that may be a value of the output above it ran as a command.  With `;` it still does. */
static void mark_doubtful_word(struct migration *m, const struct scope *s,
			       const struct scope_item *it)
{
	struct line_reader *r = &m->transcript;
	struct bytes following = scope_following(s, it->text);
	struct buf text = {0};

	if (!r->has_fronted && pasted_is_plain(it->text))
		return;
	line_reader_at(r, it->line);
	bool is_read = line_reader_read(r, it->text, following, false, &text) ||
		       line_reader_excuse(r, it->text, following, &text);

	if (!is_read && !line_reader_check_doubt(r, it->text, &text)) {
		copy_to(m, m->line_end, 0);
		buf_putc(&m->out, ';');
		pasted_ran_plain(&r->pasted);
	}
	finish_reading(r, it);
	buf_free(&text);
}

static void migrate_item(struct migration *m, const struct scope *s, const struct scope_item *it)
{
	m->has_all_output &= s->has_output;
	migrate_line(m, it->text, it->output.n > 0);
	mark_doubtful_word(m, s, it);
}

/* Whether the parser rejects the timeout at `kept`.  The line's others become `time`, which it accepts. */
static bool is_rejected_timeout(struct bytes line, const char *kept)
{
	struct pasted_commands commands = {0};
	struct buf changed = {0}, err = {0};

	for (const char *at; (at = bytes_find(line, BYTES("timeout")));) {
		size_t n = (size_t)(at - line.p) + strlen("timeout");

		buf_add(&changed, line.p, at == kept ? n : n - strlen("out"));
		line = (struct bytes){line.p + n, line.n - n};
	}
	buf_put_bytes(&changed, line);
	bool is_rejected = !pasted_read(NULL, buf_bytes(&changed), &commands, &err) &&
			   bytes_is(buf_bytes(&err), PASTED_TIMEOUT_ERROR);

	pasted_commands_free(&commands);
	buf_free(&changed);
	buf_free(&err);
	return is_rejected;
}

/* Returns what follows the options and the duration with which s begins. */
static struct bytes after_duration(struct bytes s)
{
	for (bool is_value = false, is_done = false;;) {
		s = without_leading_blanks(s);
		struct bytes w = {s.p, s.n ? words_raw_length(s) : 0};

		if (is_done || !w.n || w.p[0] == '\\' || bytes_find(w, BYTES("etcd")))
			return s;
		is_done = !is_value && w.p[0] != '-';
		is_value = bytes_is(w, "-s") || bytes_is(w, "--signal") || bytes_is(w, "-k") ||
			   bytes_is(w, "--kill-after");
		s = (struct bytes){s.p + w.n, s.n - w.n};
	}
}

/* `timeout -s INT 5` before etcdctl was ignored.  The parser decides which words are that program. */
static void drop_timeouts(struct migration *m, const struct scope *, const struct scope_item *it)
{
	enum { MOST_TRIALS = 64 };
	struct bytes rest = it->text;
	const char *at;

	for (int i = 0; i < MOST_TRIALS && (at = bytes_find(rest, BYTES("timeout"))); i++) {
		const char *start = rest.p;
		size_t n = (size_t)(at - rest.p) + strlen("timeout");

		rest = (struct bytes){rest.p + n, rest.n - n};
		if (is_rejected_timeout(it->text, at)) {
			while (at > start && !strchr(" \t\n;&|\"'", at[-1]))
				at--; /* its path */
			rest = after_duration(rest);
			copy_to(m, at, (size_t)(rest.p - at));
			/* A line that begins with ~ is a recorded one. */
			buf_puts(&m->out, bytes_starts(rest, BYTES("~")) ? "env " : "");
		}
	}
}

/* Replaces the line's first `exit` or `quit` that has no condition, and its operand, with `quit`. */
static void put_quit(struct migration *m, struct bytes line)
{
	m->line_end = line.p + line.n;
	for (const char *at = line.p + pasted_prompt(line); at < m->line_end;) {
		struct bytes rest =
		    without_leading_blanks((struct bytes){at, (size_t)(m->line_end - at)});

		copy_to(m, rest.p, 0);
		if (bytes_starts(rest, BYTES("exit")) || bytes_starts(rest, BYTES("quit"))) {
			rest.n = (size_t)(find_bare(m, ";&|#") - rest.p);
			copy_to(m, rest.p, without_trailing_blanks(rest).n);
			buf_puts(&m->out, "quit");
			return;
		}
		at = find_bare(m, ";") + 1;
	}
}

/* Releases up to 1.0.23 opened a script whose `exit` would pass on the status of a filter. */
static void replace_filtered_exit(struct migration *m, const struct scope *s,
				  const struct scope_item *it)
{
	struct line_reader *r = &m->transcript;
	struct buf ignored = {0};
	bool is_rejected = false;

	line_reader_at(r, it->line);
	if (line_reader_read(r, it->text, scope_following(s, it->text), false, &ignored))
		while (!is_rejected && line_reader_next(r, true))
			is_rejected = !line_reader_check_exit(r, &ignored);
	if (is_rejected)
		put_quit(m, it->text);
	buf_free(&ignored);
}

/* --- doubtful syntax, which files could have up to 1.0.23 */

static void quote_narration(struct migration *line, struct bytes source)
{
	size_t name = words_raw_length(source);
	struct bytes text =
	    without_leading_blanks((struct bytes){source.p + name, source.n - name});

	copy_to(line, text.p, text.n);
	buf_putc(&line->out, '"');
	for (size_t i = 0; i < text.n; i++) {
		if (text.p[i] == '"' || text.p[i] == '\\')
			buf_putc(&line->out, '\\');
		buf_putc(&line->out, text.p[i]);
	}
	buf_putc(&line->out, '"');
}

static struct bytes without_suffix(struct bytes text, struct bytes suffix)
{
	return (struct bytes){text.p, text.n - (bytes_ends(text, suffix) ? suffix.n : 0)};
}

/* Appends command i as `save` would write it, without its `&`.  A filter cannot be a condition, so the one that
 * stands for >/dev/null becomes that again. */
static void put_parsed(struct buf *out, const struct pasted_commands *c, size_t i)
{
	struct bytes command = without_suffix(pasted_command(c, i), BYTES(" &"));
	bool is_condition = i + 1 < c->v.n && c->v.v[i + 1].when != PASTED_ALWAYS;
	struct bytes words = is_condition ? without_suffix(command, BYTES(" | head -0")) : command;

	buf_put_bytes(out, words);
	buf_puts(out, words.n < command.n ? " >/dev/null" : "");
}

/* Only etcdctl's own commands can follow its name. */
static void keep_shell_quoting(struct migration *line, const struct pasted_commands *c, size_t i)
{
	struct bytes source = c->v.v[i].source, command = pasted_command(c, i);
	struct bytes name = {source.p, words_raw_length(source)};
	const struct command_row *row = command_row_of(command);

	if (row && row->group == GROUP_ETCDCTL && !bytes_is(name, "as")) {
		copy_to(line, source.p, 0);
		buf_puts(&line->out, "etcdctl ");
	} else if (!bytes_find(command, BYTES("\n"))) {
		copy_to(line, source.p, source.n);
		put_parsed(&line->out, c, i);
	}
}

static void quote_keys(struct migration *line, struct bytes source)
{
	struct strays strays = stray_find(source, line->is_program, STRAY_CURRENT);

	for (const struct stray *s = strays.v; strays.n && s < strays.v + strays.n; s++) {
		if (!s->is_valid_value)
			continue;
		copy_to(line, s->word.p, s->word.n);
		put_as_text(&line->out, s->word);
	}
	vec_free(&strays);
}

/* Returns the text, from which the reader has just failed to read its commands, without their doubtful
 * syntax.  The caller frees it. */
static struct buf without_doubts(const struct migration *m, struct bytes text)
{
	const struct pasted_commands *c = &m->transcript.commands;
	struct migration line = {.rest = text, .is_program = m->is_program};

	for (size_t i = 0; i < c->v.n; i++) {
		struct bytes source = c->v.v[i].source;

		if (!source.n || source.p < text.p || source.p >= text.p + text.n)
			continue;
		if (c->v.v[i].doubt == DOUBT_QUOTING)
			keep_shell_quoting(&line, c, i);
		else if (c->v.v[i].doubt != DOUBT_NONE)
			quote_narration(&line, source);
		else
			quote_keys(&line, source);
	}
	buf_put_bytes(&line.out, line.rest);
	return line.out;
}

/* Only the exercise knows whether its lines are a program. */
static bool may_be_valid_program(const struct migration *m, struct bytes text)
{
	struct line_reader r = {.commands.expansion_limit = MIGRATED_EXPANSION_MAX};
	struct buf ignored = {0};
	bool is_valid = m->is_program && line_reader_read(&r, text, BYTES(""), true, &ignored);

	line_reader_free(&r);
	buf_free(&ignored);
	return is_valid;
}

/* Rewrites the line that the reader has just rejected, if that makes it valid.  Returns whether it does. */
static bool repair_line(struct migration *m, struct bytes text, struct bytes following,
			struct buf *repaired)
{
	struct line_reader *r = &m->transcript;
	struct buf ignored = {0};

	*repaired = without_doubts(m, text);
	if (bytes_eq(buf_bytes(repaired), text) || may_be_valid_program(m, text))
		return false;
	r->pasted.fronted = r->was_fronted;
	r->pasted.prompted = r->was_prompted;
	bool is_valid = line_reader_read(r, buf_bytes(repaired), following, false, &ignored) ||
			may_be_valid_program(m, buf_bytes(repaired));

	if (is_valid) {
		copy_to(m, text.p, text.n);
		buf_put_bytes(&m->out, buf_bytes(repaired));
	}
	buf_free(&ignored);
	return is_valid;
}

/* Follows the script through the item.  Returns false for a write that was added to the recording. */
static bool was_stored(struct migration *m, const struct scope *s, const struct scope_item *it)
{
	struct pasted_commands commands = {0};
	struct buf ignored = {0};
	bool is_split = pasted_read(NULL, it->text, &commands, &ignored);

	m->has_all_output &= s->has_output;
	bool is_added = is_split && must_print(m, &commands) && !it->output.n;

	for (size_t i = 0; is_split && i < commands.v.n; i++)
		follow_stage(m, command_row_of(pasted_command(&commands, i)));
	pasted_commands_free(&commands);
	buf_free(&ignored);
	return !is_added;
}

/* The reader sees the whole script, so that it knows the variables and the pasted output. */
static void remove_doubts(struct migration *m, const struct scope *s, const struct scope_item *it)
{
	struct line_reader *r = &m->transcript;
	struct bytes following = scope_following(s, it->text);
	struct buf repaired = {0}, ignored = {0};
	bool may_repair = was_stored(m, s, it);

	if (!r->has_fronted && pasted_is_plain(it->text))
		return;
	line_reader_at(r, it->line);
	if (!line_reader_read(r, it->text, following, false, &ignored) &&
	    !(may_repair && repair_line(m, it->text, following, &repaired)))
		line_reader_excuse(r, it->text, following, &ignored);
	finish_reading(r, it);
	buf_free(&repaired);
	buf_free(&ignored);
}

/* --- whole texts */

typedef void item_rewriter(struct migration *m, const struct scope *s, const struct scope_item *it);

static bool rewrite(struct buf *text, bool is_recording, item_rewriter *change)
{
	struct migration m = {.rest = buf_bytes(text),
			      .transcript.commands.expansion_limit = MIGRATED_EXPANSION_MAX,
			      .has_all_output = is_recording};
	struct buf ignored = {0};
	struct scope s;

	scope_parse(&s, "", m.rest, &ignored);
	for (size_t i = 0; i < s.items.n; i++)
		if (s.items.v[i].kind == ITEM_COMMAND)
			change(&m, &s, &s.items.v[i]);
	buf_put_bytes(&m.out, m.rest);
	bool has_changed = !bytes_eq(buf_bytes(&m.out), buf_bytes(text));

	line_reader_free(&m.transcript);
	scope_free(&s);
	buf_free(&ignored);
	buf_free(text);
	*text = m.out;
	return has_changed;
}

static bool migrate_exit(struct buf *text)
{
	struct bytes all = buf_bytes(text);

	return (bytes_find(all, BYTES("exit")) || bytes_find(all, BYTES("$?"))) &&
	       rewrite(text, false, replace_filtered_exit);
}

static bool migrate_old(struct buf *text, bool is_recording)
{
	if (!text->n || command_mode() == IN_CONNECT)
		return false;
	/* This pass comes first, since a rejected line opens no block. */
	bool has_changed =
	    bytes_find(buf_bytes(text), BYTES("timeout")) && rewrite(text, false, drop_timeouts);

	return rewrite(text, is_recording, migrate_item) || has_changed;
}

/* Most texts have no command with an operator or a redirection. */
static bool may_have_doubts(struct bytes text)
{
	for (struct bytes line; scope_next_line(&text, &line);)
		for (size_t i = scope_line_kind(line) == LINE_COMMAND ? 0 : line.n; i < line.n; i++)
			if (strchr(";&|<>", line.p[i]))
				return true;
	return false;
}

static bool migrate_lenient(struct buf *text, bool is_recording)
{
	if (!text->n || command_mode() == IN_CONNECT)
		return false;
	bool has_changed =
	    may_have_doubts(buf_bytes(text)) && rewrite(text, is_recording, remove_doubts);

	return migrate_exit(text) || has_changed;
}

void migrate_lines(struct buf *text, bool is_old)
{
	if (is_old)
		migrate_old(text, false);
	migrate_lenient(text, false);
}

bool migrate_file(struct buf *text)
{
	struct bytes all = buf_bytes(text);
	bool is_stored = bytes_starts(all, BYTES(RECORDING_TITLE)) ||
			 bytes_starts(all, BYTES(SOLUTIONS_HEADING));
	bool is_old = release_is_old(all, is_stored);

	if (!is_old && !release_is_lenient(release_of(all)))
		return false;
	bool has_changed = is_old && migrate_old(text, !is_stored);

	return migrate_lenient(text, !is_stored) || has_changed;
}

void migrate_solution(struct buf *text)
{
	migrate_lines(text, release_is_old(buf_bytes(text), true));
}

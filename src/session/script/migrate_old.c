/* Migrates the lines that had another meaning up to 1.0.20.  migrate.h lists them. */
#include <ctype.h>

#include "base/blanks.h"
#include "base/minmax.h"
#include "commands/simulator/rows.h"
#include "session/script/migration.h"
#include "shell/paste/stray.h"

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
			migration_copy_to(m, at, words.n);
			return true;
		}
		at += *at == '"' || *at == '\'' ? words_quoted_length(rest) : 1;
	}
	return false;
}

static bool have_same_value(struct bytes a, struct bytes b)
{
	scoped(buf) x = {0}, y = {0};

	return words_unquote(&x, a) && words_unquote(&y, b) &&
	       bytes_eq(buf_bytes(&x), buf_bytes(&y));
}

/* pasted_read may change a word's quotes.  Returns the next word of the line with the same value, or else `word`. */
static struct bytes as_written(const struct migration *m, struct bytes word)
{
	for (const char *at = m->rest.p; at < m->line_end;) {
		struct bytes other = {at, 0};

		while (at < m->line_end && !is_boundary(*at))
			at += max_size(migration_special_length(bytes_between(at, m->line_end)), 1);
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
			migration_put_as_text(&m->out, word);
	}
	vec_free(&strays);
}

/* Returns the command's filters, with the space before them, if they are now rejected or end it. */
static struct bytes rejected_filters(struct command_line *l, struct bytes command)
{
	scoped(buf) ignored = {0};

	l->cut.filters = BYTES("");
	bool is_rejected =
	    command_line_peek(l, command)
		? !command_line_check_filters(l, &ignored) || command_line_is_ended_by_head(l)
		: bytes_starts(l->cut.filters, BYTES("|")) &&
		      bytes_find(l->cut.filters, BYTES("grep "));
	struct bytes filters = without_trailing_blanks(l->cut.filters);

	if (!is_rejected)
		return (struct bytes){command.p + command.n, 0};
	filters.n -= l->cut.background;
	return without_trailing_blanks((struct bytes){filters.p - 1, filters.n + 1});
}

/* After etcdctl, the line's own quotes and spaces may differ from those of the parsed filters. */
static void drop_filters(struct migration *m)
{
	if (!take_out(m, BYTES(" |")))
		migration_copy_to(m, migration_find_bare(m, "|"), 0);
	size_t n = (size_t)(migration_find_bare(m, ";&#\n") - m->rest.p);
	migration_copy_to(m, m->rest.p, without_trailing_blanks((struct bytes){m->rest.p, n}).n);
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
		(flags[i] ? buf_put_bytes : put_old_expression)(command, bytes_from(filter, n));
		if (command_row_of(buf_bytes(command)))
			return true;
	}
	return false;
}

/* Drops the filters that the release ignored, and rewrites those that it applied. */
static void migrate_filters(struct migration *m, struct bytes filters, bool were_applied)
{
	const char *at = memchr(filters.p, '|', filters.n), *end = filters.p + filters.n;
	scoped(buf) valid = {0};
	bool was_valid = at != NULL;

	buf_puts(&valid, "get");
	for (const char *bar = at; was_valid && bar < end; bar = at) {
		for (at++; at < end && *at != '|';)
			at += words_raw_length(bytes_between(at, end));
		was_valid = put_old_filter(&valid, without_trailing_blanks(bytes_between(bar, at)));
	}
	if (was_valid && !take_out(m, filters))
		drop_filters(m);
	if (was_valid && were_applied)
		buf_puts(&m->out, valid.p + strlen("get"));
}

static void join_numbers(struct migration *m, struct bytes first, struct bytes second)
{
	if (!second.n || !first.n || isalpha((unsigned char)first.p[first.n - 1]) ||
	    isalpha((unsigned char)second.p[0]) || !take_out(m, first))
		return;
	buf_put_bytes(&m->out, first);
	m->rest = without_leading_blanks(m->rest);
}

static void migrate_command(struct migration *m, const struct pasted_commands *c, size_t i)
{
	scoped(command_line) l = {0};
	struct bytes command = pasted_command(c, i), filters = rejected_filters(&l, command);
	struct bytes name = {command.p, words_raw_length(command)};

	command.n = (size_t)(filters.p - command.p);
	if (command_line_peek(&l, command)) { /* else it is prose, or output */
		migration_follow_stage(m, l.row);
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
	struct bytes text = without_leading_blanks(bytes_from(line, name.n));

	migration_copy_to(m, text.p, 0);
	text.n = (size_t)(migration_find_bare(m, ";&|") - text.p);
	text = without_trailing_blanks(text);
	migration_copy_to(m, text.p, text.n);
	words_put_quoted(&m->out, text);
}

static void migrate_line(struct migration *m, struct bytes line, bool has_output)
{
	scoped(pasted_commands) commands = {0};
	scoped(buf) ignored = {0};

	migration_copy_to(m, line.p, 0);
	m->line_end = line.p + line.n;
	bool is_why = bytes_starts(line, BYTES("why "));

	if (pasted_is_plain(line) && (is_why || pasted_takes_text(line))) {
		struct bytes separator = line_separator_after_why(line);
		scoped(words) cut = {0};

		if (is_why && !words_cut(&cut, line, &ignored) &&
		    (!separator.n || cut.filters.p < separator.p))
			separator = cut.filters;
		if (separator.n) /* what follows it never ran */
			migration_copy_to(m, separator.p, (size_t)(m->line_end - separator.p));
	} else if (pasted_read(NULL, line, &commands, &ignored)) {
		bool is_added = migration_must_print(m, &commands) && !has_output;

		for (size_t i = 0; i < commands.v.n && !is_added; i++)
			migrate_command(m, &commands, i);
	} else if (filters_discarded_output(line)) {
		drop_filters(m);
	} else if (!is_why && pasted_takes_text(line) && !words_have_open_quote(line)) {
		quote_text(m, line);
	}
}

/* A word that may be a value of the output above it ran as a command.  With `;` it still does. */
static void mark_doubtful_word(struct migration *m, const struct scope *s,
			       const struct scope_item *it)
{
	struct line_reader *r = &m->transcript;
	struct bytes following = scope_following(s, it->text);
	scoped(buf) text = {0};

	if (!r->has_fronted && pasted_is_plain(it->text))
		return;
	line_reader_at(r, it->line);
	bool is_read = line_reader_read(r, it->text, following, false, &text) ||
		       line_reader_excuse(r, it->text, following, &text);

	if (!is_read && !line_reader_check_doubt(r, it->text, &text)) {
		migration_copy_to(m, m->line_end, 0);
		buf_putc(&m->out, ';');
		pasted_ran_plain(&r->pasted);
	}
	migration_finish_reading(r, it);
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
	scoped(pasted_commands) commands = {0};
	scoped(buf) changed = {0}, err = {0};

	for (const char *at; (at = bytes_find(line, BYTES("timeout")));) {
		size_t n = (size_t)(at - line.p) + strlen("timeout");

		buf_add(&changed, line.p, at == kept ? n : n - strlen("out"));
		line = bytes_from(line, n);
	}
	buf_put_bytes(&changed, line);
	return !pasted_read(NULL, buf_bytes(&changed), &commands, &err) &&
	       bytes_is(buf_bytes(&err), PASTED_TIMEOUT_ERROR);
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
		s = bytes_from(s, w.n);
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

		rest = bytes_from(rest, n);
		if (is_rejected_timeout(it->text, at)) {
			while (at > start && !strchr(" \t\n;&|\"'", at[-1]))
				at--; /* its path */
			rest = after_duration(rest);
			migration_copy_to(m, at, (size_t)(rest.p - at));
			/* A line that begins with ~ is a recorded one. */
			buf_puts(&m->out, bytes_starts(rest, BYTES("~")) ? "env " : "");
		}
	}
}

bool migrate_old(struct buf *text, bool is_recording)
{
	if (!text->n || command_mode() == IN_CONNECT)
		return false;
	/* This pass comes first, since a rejected line opens no block. */
	bool has_changed = bytes_find(buf_bytes(text), BYTES("timeout")) &&
			   migration_rewrite(text, false, drop_timeouts);

	return migration_rewrite(text, is_recording, migrate_item) || has_changed;
}

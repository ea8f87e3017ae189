/* Migrates the doubtful syntax that files could have up to 1.0.23.  migrate.h lists it. */
#include "base/blanks.h"
#include "session/script/migration.h"
#include "shell/paste/stray.h"

/* Replaces the line's first `exit` or `quit` that has no condition, and its operand, with `quit`. */
static void put_quit(struct migration *m, struct bytes line)
{
	m->line_end = line.p + line.n;
	for (const char *at = line.p + pasted_prompt(line); at < m->line_end;) {
		struct bytes rest = without_leading_blanks(bytes_between(at, m->line_end));

		migration_copy_to(m, rest.p, 0);
		if (bytes_starts(rest, BYTES("exit")) || bytes_starts(rest, BYTES("quit"))) {
			rest.n = (size_t)(migration_find_bare(m, ";&|#") - rest.p);
			migration_copy_to(m, rest.p, without_trailing_blanks(rest).n);
			buf_puts(&m->out, "quit");
			return;
		}
		at = migration_find_bare(m, ";") + 1;
	}
}

/* Releases up to 1.0.23 opened a script whose `exit` would pass on the status of a filter. */
static void replace_filtered_exit(struct migration *m, const struct scope *s,
				  const struct scope_item *it)
{
	struct line_reader *r = &m->transcript;
	scoped(buf) ignored = {0};

	line_reader_at(r, it->line);
	line_reader_read(r, it->text, scope_following(s, it->text), false, &ignored);
	while (line_reader_next(r, true))
		;
	if (r->has_filtered_exit)
		put_quit(m, it->text);
}

static void quote_narration(struct migration *line, struct bytes source)
{
	size_t name = words_raw_length(source);
	struct bytes text = without_leading_blanks(bytes_from(source, name));

	migration_copy_to(line, text.p, text.n);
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
		migration_copy_to(line, source.p, 0);
		buf_puts(&line->out, "etcdctl ");
	} else if (!bytes_find(command, BYTES("\n"))) {
		migration_copy_to(line, source.p, source.n);
		put_parsed(&line->out, c, i);
	}
}

static void quote_keys(struct migration *line, struct bytes source)
{
	struct strays strays = stray_find(source, line->is_program, STRAY_CURRENT);

	for (const struct stray *s = strays.v; strays.n && s < strays.v + strays.n; s++) {
		if (!s->is_valid_value)
			continue;
		migration_copy_to(line, s->word.p, s->word.n);
		migration_put_as_text(&line->out, s->word);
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
	scoped(line_reader) r = {.commands.expansion_limit = MIGRATED_EXPANSION_MAX,
				 .pasted.allows_deviations = true};
	scoped(buf) ignored = {0};

	return m->is_program && line_reader_read(&r, text, BYTES(""), true, &ignored);
}

/* Rewrites the line that the reader has just rejected, if that makes it valid.  Returns whether it does. */
static bool repair_line(struct migration *m, struct bytes text, struct bytes following,
			struct buf *repaired)
{
	struct line_reader *r = &m->transcript;
	scoped(buf) ignored = {0};

	*repaired = without_doubts(m, text);
	if (bytes_eq(buf_bytes(repaired), text) || may_be_valid_program(m, text))
		return false;
	r->pasted.fronted = r->was_fronted;
	r->pasted.prompted = r->was_prompted;
	bool is_valid = line_reader_read(r, buf_bytes(repaired), following, false, &ignored) ||
			r->has_filtered_exit || may_be_valid_program(m, buf_bytes(repaired));

	if (is_valid) {
		migration_copy_to(m, text.p, text.n);
		buf_put_bytes(&m->out, buf_bytes(repaired));
	}
	return is_valid;
}

/* Follows the script through the item.  Returns false for a write that was added to the recording. */
static bool was_stored(struct migration *m, const struct scope *s, const struct scope_item *it)
{
	scoped(pasted_commands) commands = {0};
	scoped(buf) ignored = {0};
	bool is_split = pasted_read(NULL, it->text, &commands, &ignored);

	m->has_all_output &= s->has_output;
	bool is_added = is_split && migration_must_print(m, &commands) && !it->output.n;

	for (size_t i = 0; is_split && i < commands.v.n; i++)
		migration_follow_stage(m, command_row_of(pasted_command(&commands, i)));
	return !is_added;
}

/* The reader sees the whole script, so that it knows the variables and the pasted output. */
static void remove_doubts(struct migration *m, const struct scope *s, const struct scope_item *it)
{
	struct line_reader *r = &m->transcript;
	struct bytes following = scope_following(s, it->text);
	scoped(buf) repaired = {0}, ignored = {0};
	bool may_repair = was_stored(m, s, it);

	if (!r->has_fronted && pasted_is_plain(it->text))
		return;
	line_reader_at(r, it->line);
	if (!line_reader_read(r, it->text, following, false, &ignored) &&
	    !(may_repair && repair_line(m, it->text, following, &repaired)))
		line_reader_excuse(r, it->text, following, &ignored);
	migration_finish_reading(r, it);
}

static bool migrate_exit(struct buf *text)
{
	struct bytes all = buf_bytes(text);

	return (bytes_find(all, BYTES("exit")) || bytes_find(all, BYTES("$?"))) &&
	       migration_rewrite(text, false, replace_filtered_exit);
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

bool migrate_lenient(struct buf *text, bool is_recording)
{
	if (!text->n || command_mode() == IN_CONNECT)
		return false;
	bool has_changed = may_have_doubts(buf_bytes(text)) &&
			   migration_rewrite(text, is_recording, remove_doubts);

	return migrate_exit(text) || has_changed;
}

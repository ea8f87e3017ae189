#include "session/script/migration.h"

#include "base/minmax.h"
#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "session/script/rows.h"

void migration_copy_to(struct migration *m, const char *end, size_t skipped)
{
	size_t n = (size_t)(end - m->rest.p);

	buf_add(&m->out, m->rest.p, n);
	m->rest = (struct bytes){end + skipped, m->rest.n - n - skipped};
}

size_t migration_special_length(struct bytes s)
{
	size_t braces = bytes_starts(s, BYTES("${")), at = 1 + braces;
	size_t name = s.p[0] == '$' ? pasted_name(bytes_from(s, at)) : 0;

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

void migration_put_as_text(struct buf *out, struct bytes word)
{
	bool is_open = false;

	for (size_t n; word.n; word = bytes_from(word, n)) {
		n = migration_special_length(word);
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

const char *migration_find_bare(const struct migration *m, const char *characters)
{
	const char *at = m->rest.p;

	while (at < m->line_end && !strchr(characters, *at))
		at += max_size(migration_special_length(bytes_between(at, m->line_end)), 1);
	return at;
}

void migration_follow_stage(struct migration *m, const struct command_row *row)
{
	if (row && row->layer == LAYER_STAGE)
		m->is_program = row != &cmd_new;
}

bool migration_must_print(struct migration *m, const struct pasted_commands *c)
{
	scoped(command_line) l = {0};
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
	return prints && m->has_all_output;
}

void migration_finish_reading(struct line_reader *r, const struct scope_item *it)
{
	scoped(buf) output = {0};

	while (line_reader_next_any(r))
		;
	for (struct bytes rest = it->output, line; scope_next_line(&rest, &line);)
		if (bytes_starts(line, BYTES("| ")))
			buf_printf(&output, "%.*s\n", (int)line.n - 2, line.p + 2);
	line_reader_printed(r, buf_bytes(&output));
}

bool migration_finish(struct migration *m, struct buf *text)
{
	buf_put_bytes(&m->out, m->rest);
	bool has_changed = !bytes_eq(buf_bytes(&m->out), buf_bytes(text));

	line_reader_free(&m->transcript);
	buf_free(text);
	*text = m->out;
	return has_changed;
}

bool migration_rewrite(struct buf *text, bool is_recording, item_rewriter *change)
{
	struct migration m = {.rest = buf_bytes(text),
			      .transcript.commands.expansion_limit = MIGRATED_EXPANSION_MAX,
			      .transcript.pasted.allows_deviations = true,
			      .has_all_output = is_recording};
	scoped(buf) ignored = {0};
	scoped(scope) s = {0};

	scope_parse(&s, "", m.rest, &ignored);
	for (size_t i = 0; i < s.items.n; i++)
		if (s.items.v[i].kind == ITEM_COMMAND)
			change(&m, &s, &s.items.v[i]);
	return migration_finish(&m, text);
}

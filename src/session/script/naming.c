#include "session/script/naming.h"

#include "base/blanks.h"
#include "etcd/api/version.h"
#include "session/script/migration.h"
#include "session/script/rows.h"

unsigned version_set_by(const struct command_line *l)
{
	if (!l->row || !l->row->sets || l->nargs != 2 || !bytes_is(l->args[0], "etcd"))
		return 0;
	for (unsigned version = ETCD_OLDEST; version <= ETCD_NEWEST; version++)
		if (bytes_is(l->args[1], etcd_release(version)->name))
			return version;
	return 0;
}

bool command_lacks_version(const struct command_line *l)
{
	for (size_t i = 0; i < l->nargs; i++)
		if (bytes_is(l->args[i], "--etcd") || bytes_starts(l->args[i], BYTES("--etcd=")))
			return false;
	return l->row && l->row->starts_cluster;
}

bool script_lacks_version(const struct scope *s)
{
	scoped(pasted_commands) commands = {0};
	scoped(command_line) l = {0};
	scoped(buf) ignored = {0};

	for (size_t i = 0; i < s->items.n; i++) {
		const struct scope_item *it = &s->items.v[i];

		if (it->kind != ITEM_COMMAND || !pasted_read(NULL, it->text, &commands, &ignored))
			continue;
		for (size_t k = 0; k < commands.v.n; k++) {
			if (!command_line_peek(&l, pasted_command(&commands, k)))
				continue;
			if (version_set_by(&l) || l.row->starts_cluster)
				return false;
			if (!l.row->sets)
				return true;
		}
	}
	return scope_first_command(s).n > 0;
}

/* --- rewriting */

struct naming {
	struct migration copy;
	const char *version;
	bool needs_setting; /* `set etcd` has yet to be added */
};

/* `at` is in the line before which it goes.  In a transcript, a line without the prompt would get a note. */
static void add_setting(struct naming *n, const char *at, struct bytes prompt)
{
	if (!n->needs_setting)
		return;
	while (at > n->copy.rest.p && at[-1] != '\n')
		at--;
	migration_copy_to(&n->copy, at, 0);
	buf_printf(&n->copy.out, "%.*sset etcd %s\n", (int)prompt.n, prompt.p, n->version);
	n->needs_setting = false;
}

static struct bytes after_word(struct bytes text)
{
	text = without_leading_blanks(text);
	return bytes_from(text, words_raw_length(text));
}

/* The flag follows the word `new`, or the exercise's name. */
static void add_flag(struct naming *n, struct bytes command)
{
	scoped(command_line) l = {0};

	if (!command_line_peek(&l, command) || !command_lacks_version(&l))
		return;
	struct bytes rest = after_word(l.command);

	migration_copy_to(&n->copy, l.row == &cmd_new ? rest.p : after_word(rest).p, 0);
	buf_printf(&n->copy.out, " --etcd=%s", n->version);
}

static void add_flags(struct naming *n, struct bytes line)
{
	struct migration *m = &n->copy;

	m->line_end = line.p + line.n;
	for (const char *at = line.p + pasted_prompt(line); at < m->line_end;) {
		migration_copy_to(m, at, 0);
		const char *end = migration_find_bare(m, ";&|#");

		add_flag(n, without_outer_whitespace(bytes_between(at, end)));
		at = end < m->line_end && *end != '#' ? end + 1 : m->line_end;
	}
}

/* What the reader finds in a line. */
struct line_content {
	bool has_command, lacks_version;
};

/* Only the reader can tell a command from the prose and the output of a transcript. */
static struct line_content read_line(struct line_reader *r, const struct scope *s,
				     const struct scope_item *it)
{
	struct bytes following = scope_following(s, it->text);
	struct line_content content = {0};
	scoped(buf) ignored = {0};

	line_reader_at(r, it->line);
	if (line_reader_read(r, it->text, following, false, &ignored))
		while (line_reader_next_any(r)) {
			content.has_command = true;
			content.lacks_version |= command_lacks_version(&r->command);
		}
	else
		line_reader_excuse(r, it->text, following, &ignored);
	migration_finish_reading(r, it);
	return content;
}

static void name_in_item(struct naming *n, const struct scope *s, const struct scope_item *it)
{
	if (it->kind == ITEM_QUESTION)
		add_setting(n, it->text.p, BYTES(""));
	if (it->kind != ITEM_COMMAND)
		return;
	struct line_content content = read_line(&n->copy.transcript, s, it);

	if (content.has_command)
		add_setting(n, it->text.p, (struct bytes){it->text.p, pasted_prompt(it->text)});
	if (content.lacks_version)
		add_flags(n, it->text);
}

static bool rewrite(struct buf *script, unsigned version, bool may_add_line)
{
	if (!script->n)
		return false;
	struct naming n = {.copy = {.rest = buf_bytes(script),
				    .transcript.commands.expansion_limit = MIGRATED_EXPANSION_MAX,
				    .transcript.pasted.allows_deviations = true},
			   .version = etcd_release(version)->name};
	scoped(buf) ignored = {0};
	scoped(scope) s = {0};

	scope_parse(&s, "", n.copy.rest, &ignored);
	n.needs_setting = may_add_line && script_lacks_version(&s);
	for (size_t i = 0; i < s.items.n; i++)
		name_in_item(&n, &s, &s.items.v[i]);
	return migration_finish(&n.copy, script);
}

void name_version_in_commands(struct buf *script, unsigned version)
{
	rewrite(script, version, false);
}

bool name_version(struct buf *script, unsigned version)
{
	return rewrite(script, version, true);
}

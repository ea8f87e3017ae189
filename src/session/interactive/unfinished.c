#include "session/interactive/unfinished.h"

#include <unistd.h>

#include "base/os/replace.h"
#include "session/interactive/files.h"
#include "session/interactive/replaced.h"
#include "session/interactive/session_state.h"
#include "session/attempt/allow.h"
#include "session/exercise/open.h"
#include "session/script/migrate.h"

/* --- pasted programs */

static bool is_program_line(const struct command_line *l)
{
	return !l->row ||
	       (l->row->layer == LAYER_SHELL && l->row != &cmd_submit && !allow_only_looks(l));
}

void session_expect_programs(struct session *s, struct bytes lines)
{
	const struct exercise *opened = NULL;
	scoped(buf) ignored = {0};

	s->unfinished.pasted.n = 0;
	for (struct bytes line; scope_next_line(&lines, &line);) {
		struct command_line l = {0};
		size_t prompt = pasted_prompt(line);

		if (scope_line_kind(line) != LINE_COMMAND)
			continue;
		command_line_peek(&l, bytes_from(line, prompt));
		if (l.row == &cmd_open_exercise) {
			opened = exercise_named_by(&s->exercises, &l, &ignored);
		} else if (opened && is_program_line(&l)) {
			vec_push(&s->unfinished.pasted, opened);
			opened = NULL;
		}
		command_line_free(&l);
	}
}

/* Whether a paste brings a program for the exercise, which is then no longer expected. */
static bool take_pasted(struct session *s, const struct exercise *e)
{
	for (size_t i = 0; i < s->unfinished.pasted.n; i++)
		if (s->unfinished.pasted.v[i] == e) {
			vec_remove(&s->unfinished.pasted, i);
			return true;
		}
	return false;
}

/* --- the file */

static void type_again(struct session *s, const char *path, struct bytes text)
{
	scoped(buf) output = {0}, err = {0};
	scoped(command_line) l = {0};
	scoped(scope) script = {0};

	scope_parse(&script, path, text, &err);
	for (size_t i = 0; i < script.items.n && !err.n; i++) {
		const struct scope_item *it = &script.items.v[i];

		if (it->kind != ITEM_COMMAND || !command_line_read(&l, it->text, &err) ||
		    (l.row && l.row->layer != LAYER_SHELL))
			continue;
		journal_begin(s->journal, it->text, &s->warning);
		bool failed = player_line(s->player, &l, &output, &err) != SHELL_OK;
		journal_end(s->journal, failed, &s->warning);
		session_remember_place(s);
	}
	if (err.n) {
		buf_printf(session_warning(s), "%s is restored only in part: %s", path, err.p);
	} else {
		buf_puts(session_warning(s), "Your unfinished program is back: `edit` lists it, "
					     "and `remove all` removes it.");
		s->unfinished.stamp = files_stamp(path);
	}
}

static void give_up(struct session *s, const char *path)
{
	buf_printf(session_warning(s), "cannot write %s: type `save FILE`", path);
	s->unfinished.has_failed = true;
}

/* Copies the file's text, unless the open program continues it.  False: the file must stay. */
static bool may_replace(struct session *s, const char *path, struct bytes kept)
{
	scoped(buf) copy = {0};

	if (!kept.n || files_unchanged(path, s->unfinished.stamp))
		return true;
	bool ok = replaced_keep(player_attempt(s->player)->exercise->name, kept, &copy);
	if (ok)
		buf_printf(session_warning(s), "Your earlier program is now %s", copy.p);
	else
		give_up(s, copy.p);
	return ok;
}

static void write_changes(struct session *s, const char *directory, const char *path,
			  struct bytes kept)
{
	scoped(buf) script = {0}, err = {0};

	attempt_put_script(&script, player_attempt(s->player));
	if (!bytes_eq(buf_bytes(&script), kept) && may_replace(s, path, kept) &&
	    (files_make_folder(directory) < 0 || !replace_file(path, buf_bytes(&script), &err)))
		give_up(s, path);
	s->unfinished.stamp = files_stamp(path);
}

void session_keep_unfinished(struct session *s)
{
	const struct attempt *a = player_attempt(s->player);
	bool is_new = s->unfinished.loads != s->loads;
	bool is_pasted = is_new && take_pasted(s, a->exercise);
	struct buf directory = {0}, path = {0}, kept = {0};

	s->unfinished.loads = s->loads;
	if (is_new)
		s->unfinished.stamp = (struct file_stamp){.size = -1};
	/* Only a user's session remembers its version.  The web page keeps whole lessons instead. */
	if (!s->remembers_version || !s->keeps_work || s->sourcing || s->unfinished.has_failed ||
	    !attempt_takes_program(a) || !files_state(&directory))
		return;
	buf_puts(&directory, "/unfinished");
	buf_printf(&path, "%s/%s.scope", directory.p, a->exercise->name);
	buf_read_file(&kept, path.p);
	migrate_lines(&kept, true); /* no line that a program may have today changes */
	if (is_new && !is_pasted && kept.n &&
	    player_end(s->player).input == player_inputs_begun(s->player) && !a->nlines &&
	    !a->edits) {
		type_again(s, path.p, buf_bytes(&kept));
	} else if (player_has_solved(s->player) || (!a->nlines && a->edits)) {
		if (may_replace(s, path.p, buf_bytes(&kept)))
			unlink(path.p);
	} else if (a->nlines && player_has_typed(s->player)) {
		write_changes(s, directory.p, path.p, buf_bytes(&kept));
	}
	buf_free(&directory);
	buf_free(&path);
	buf_free(&kept);
}

/* Replays the journal of an interrupted session to its end, by the rules of this release.
 *
 * Another release may have had other results.  A missing position then becomes the end of the branch,
 * and a command that cannot run becomes a comment.  If that command would have replaced the cluster,
 * so do the commands that were typed on its cluster.
 *
 * Scripts and demos are restored from the journal's copy; the notice says if the last has changed.
 */
#include "base/os/program.h"
#include "base/text.h"
#include "commands/simulator/rows.h"
#include "etcd/api/version.h"
#include "session/interactive/files.h"
#include "session/interactive/rows.h"
#include "session/interactive/session_state.h"
#include "session/player/long_runs.h"
#include "session/player/typed_steps.h"
#include "session/run/progress.h"
#include "session/script/escape.h"
#include "session/script/migrate.h"
#include "session/script/release.h"
#include "session/script/rows.h"
#include "session/script/script_file.h"
#include "session/interactive/write/passwords.h"
#include "session/interactive/write/recording.h"
#include "shell/interpreter/keep.h"

#include <string.h>
#include <sys/stat.h>

static bool is_start_setting(const struct record *r)
{
	return r->kind == RECORD_SETTING && !bytes_is(r->name, JOURNAL_RESET_STEPPING) &&
	       !bytes_is(r->name, JOURNAL_KEEP_UNPLAYED);
}

bool session_take_settings(struct session_options *o, const struct left_journal *l,
			   struct buf *notice)
{
	struct buf name = {0}, why = {0};
	bool ok = true;

	o->keeps_lessons = false;
	if (!l->writer.n || release_is_up_to_1_0_24(l->writer))
		config_set_version(&o->cfg, ETCD_OLD_DEFAULT);
	for (size_t i = 0; ok && i < l->records.n; i++) {
		const struct record *r = &l->records.v[i];
		if (!is_start_setting(r))
			continue;
		buf_clear(&name);
		buf_put_bytes(&name, r->name);
		if (bytes_is(r->name, "branches"))
			o->keeps_lessons = true;
		else if (bytes_is(r->name, "informer"))
			o->informer = true;
		else if (bytes_is(r->name, JOURNAL_START_VERSION) &&
			 etcd_version_named(buf_str(&r->text)))
			o->chosen_version = etcd_version_named(buf_str(&r->text));
		else if (bytes_is(r->name, "write-out"))
			o->format = buf_str(&r->text);
		else
			ok = config_set(&o->cfg, buf_str(&name), buf_str(&r->text), &why);
		if (!ok)
			buf_printf(
			    notice,
			    "cannot restore %s, which is left unchanged: invalid setting %s %s: %s",
			    journal_name(l), buf_str(&name), buf_str(&r->text), buf_str(&why));
	}
	buf_free(&name);
	buf_free(&why);
	return ok;
}

struct restoring {
	struct session *s;
	const struct left_journal *l;
	size_t commands;
	const struct record *unended; /* it was running when the session ended */
	bool lacks_cluster;	      /* the last load or `new` has failed */
	const char *rules;	      /* see use_rules_of */
	size_t errors;
	struct buf first_error;
	struct buf aside;   /* a recording that does not go on */
	struct buf changed; /* how the last script differs from its file */
};

/* Older releases left an empty last line out of the journal. */
static bool lacks_empty_password(struct bytes text)
{
	struct extent extent = {0};

	return extent_wants_more(&extent, text) &&
	       (extent.block == BLOCK_PASSWORD || extent.block == BLOCK_PASSWORD_TWICE);
}

static void set_variable(struct session *s, const struct record *r)
{
	struct variables *all = &s->reader.pasted.variables;

	session_inherit_variables(s);
	if (r->is_inherited)
		variables_inherit(all, r->name, bytes_of(buf_str(&r->text)), r->exported);
	else
		variables_unset(all, r->name);
	if (!r->unset && !r->is_inherited) {
		variables_commit(all); /* so that the journal gets only the assignment */
		variables_set(all, r->name, bytes_of(buf_str(&r->text)), r->exported);
	}
	variables_commit(all);
	session_journal_variables(s);
}

/* An interrupted input ends a seek early, and may add inputs. */
static bool seek_exactly(struct player *p, struct player_position at)
{
	for (;;) {
		uint64_t interrupts = player_interrupts(p);
		bool exists = player_seek(p, at);
		if (!exists)
			player_seek(p, player_end(p));
		if (player_interrupts(p) == interrupts)
			return exists;
	}
}

static bool switch_branch(struct player *p, struct bytes name, struct buf *err)
{
	struct buf branch = {0};

	buf_put_bytes(&branch, name);
	bool exists = player_switch(p, buf_str(&branch));
	if (!exists)
		buf_printf(err, "branch %s does not exist", buf_str(&branch));
	buf_free(&branch);
	return exists;
}

static bool go_to_place(struct player *p, const struct record *r, struct buf *err)
{
	if (!switch_branch(p, r->name, err))
		seek_exactly(p, player_end(p));
	else if (!seek_exactly(p, r->at))
		buf_printf(err, "position %zu does not exist in branch %s", r->at.input,
			   player_branch_name(p));
	return !err->n;
}

/* An input of a script is interrupted as soon as it runs: at once, or by the command that comes
 * now. */
static bool interrupt_input(struct player *p, const struct record *r, struct buf *err)
{
	if (switch_branch(p, r->name, err) && !player_interrupt_at(p, r->at))
		buf_printf(err, "no command to interrupt at position %zu of branch %s", r->at.input,
			   player_branch_name(p));
	return !err->n;
}

static bool pass_time(struct session *s, struct bytes command, struct buf *err)
{
	if (player_at(s->player).event)
		seek_exactly(s->player, player_end(s->player));
	session_note_step(s, command);
	return player_pass_time(s->player, command, err) == SHELL_OK;
}

static void migrate(const struct restoring *g, struct buf *text)
{
	if (!g->l->writer.n || release_is_lenient(g->l->writer))
		migrate_lines(text, !g->l->writer.n);
}

static bool run_command(const struct restoring *g, const struct record *r, struct buf *err)
{
	struct session *s = g->s;
	struct buf command = {0}, out = {0};

	buf_put_bytes(&command, buf_bytes(&r->text));
	if (lacks_empty_password(buf_bytes(&r->text)))
		buf_putc(&command, '\n');
	migrate(g, &command);
	player_interrupt_typed(s->player, r->stop);
	s->was_rejected = false;
	bool ok = escape_check(buf_bytes(&command), err) &&
		  session_run(s, buf_bytes(&command), &out, err) != SESSION_ERROR &&
		  !s->was_rejected;
	player_interrupt_typed(s->player, UINT64_MAX);

	size_t at;
	struct output error = output_find_error(session_output(s, &out), &at), line;
	if (!ok && !err->n && output_next_line(&error, &line))
		buf_put_bytes(err, line.text);
	buf_free(&command);
	buf_free(&out);
	return ok;
}

/* --- scripts that somebody has edited since */

enum { QUOTED_MAX = 40 };

static void quote_line(struct buf *out, struct bytes line)
{
	size_t n = text_prefix(line, QUOTED_MAX).n;

	buf_putc(out, '`');
	buf_add(out, line.p, n);
	buf_puts(out, n < line.n ? "...`" : "`");
}

/* "; lesson.scope has changed since: line 1 was `put a 1`, now it is `put a 2`" */
static void tell_change(struct buf *out, const char *name, struct bytes then, struct bytes now)
{
	struct bytes a = {0}, b = {0};
	bool more_then, more_now;
	size_t line = 0;

	do {
		more_then = scope_next_line(&then, &a);
		more_now = scope_next_line(&now, &b);
		line++;
	} while (more_then && more_now && a.n == b.n && memcmp(a.p, b.p, a.n) == 0);
	if (!more_then && !more_now)
		return;
	buf_printf(out, "; %s has changed, so the journal's copy is used: line %zu", name, line);
	if (more_then) {
		buf_puts(out, " was ");
		quote_line(out, a);
	}
	if (more_now) {
		buf_puts(out, more_then ? ", now it is " : " is new: ");
		quote_line(out, b);
	} else {
		buf_puts(out, ", now it is gone");
	}
}

/* Appends the file or the demo that a `demo` command names now.  Returns false if it cannot be read. */
static bool read_lesson(struct session *s, const char *which, struct buf *text)
{
	scoped(buf) argument = {0}, ignored = {0};

	session_resolve_lesson(s, which, &argument, &ignored);
	if (demos_means_file(&s->demos, buf_str(&argument)))
		return script_read_file(text, buf_str(&argument)) == 0;
	const struct demo *d = demos_named(&s->demos, buf_str(&argument), &ignored);

	return d && demos_read(d, text, &ignored);
}

/* Compares a script's text with what its file, or the demo, holds now. */
static void compare_script(struct restoring *g, const struct record *r)
{
	scoped(buf) now = {0};
	const char *name = buf_str(&r->text);
	char *which = NULL;

	if (r->kind == RECORD_COMMAND) {
		struct command_line l = {0};

		command_line_peek(&l, buf_bytes(&r->text));
		which = demos_operand(&l);
		command_line_free(&l);
		if (g->s->course.position && strcmp(which, "course") == 0) {
			free(which);
			return; /* the record does not name its lesson */
		}
		if (demos_means_file(&g->s->demos, which))
			name = which;
	}
	if (which ? read_lesson(g->s, which, &now) : script_read_file(&now, name) == 0) {
		migrate(g, &now);
		tell_change(&g->changed, name, g->s->script_then, buf_bytes(&now));
	} else {
		buf_printf(&g->changed, "; %s is missing, so the journal's copy is used", name);
	}
	free(which);
}

/* An older journal has a script's name alone: was the file written after the session had ended? */
static void doubt_script(struct restoring *g, const struct record *r)
{
	struct stat st;

	if (stat(buf_str(&r->text), &st) == 0 && files_later(files_written(&st), g->l->changed))
		buf_printf(&g->changed, "; %s was modified after that session and may differ",
			   buf_str(&r->text));
}

/* Any interrupt but that of a set-up is followed by a position, or by the command that moved. */
static bool precedes_load(const struct left_journal *l, const struct record *r)
{
	return r + 1 < l->records.v + l->records.n && r[1].script.n;
}

static const struct command_row *row_of(const struct record *r)
{
	return r->kind == RECORD_COMMAND ? command_row_of(buf_bytes(&r->text)) : NULL;
}

static bool replaces_cluster(const struct record *r)
{
	return r->kind == RECORD_LOAD || r->script.n || row_of(r) == &cmd_new;
}

/* Older releases had other words for turning reset-stepping on. */
static bool apply_setting(struct session *s, const struct record *r, struct buf *err)
{
	bool on = !bytes_is(buf_bytes(&r->text), "off");

	if (bytes_is(r->name, JOURNAL_RESET_STEPPING))
		session_reset_stepping(s, on);
	if (!bytes_is(r->name, JOURNAL_KEEP_UNPLAYED))
		return true;
	if (on && !bytes_is(buf_bytes(&r->text), "on"))
		buf_puts(err, "invalid value of " JOURNAL_KEEP_UNPLAYED ": expected on or off");
	session_keep_unplayed(s, on);
	return !err->n;
}

static bool replay(struct restoring *g, const struct record *r, struct buf *err)
{
	struct session *s = g->s;

	switch (r->kind) {
	case RECORD_SETTING:
		return apply_setting(s, r, err);
	case RECORD_POSITION:
		return g->lacks_cluster || go_to_place(s->player, r, err);
	case RECORD_INTERRUPT:
		if (!precedes_load(g->l, r))
			return g->lacks_cluster || interrupt_input(s->player, r, err);
		player_interrupt_set_up(s->player, r->at);
		break;
	case RECORD_LOAD:
		return session_load_file(s, buf_str(&r->text), err);
	case RECORD_VARIABLE:
		set_variable(s, r);
		break;
	case RECORD_ANNOTATION:
		session_annotate(s, buf_bytes(&r->text));
		break;
	case RECORD_UNDO_ANNOTATION:
		session_remove_annotation(s, NULL);
		break;
	case RECORD_DAMAGED:
		buf_put_bytes(err, buf_bytes(&r->text));
		return false;
	case RECORD_UNDO:
		if (!g->lacks_cluster)
			session_drop_later_commands(s);
		break;
	case RECORD_COMMAND:
		if (g->lacks_cluster && !replaces_cluster(r))
			return false;
		if (r->untyped && (row_of(r) == &cmd_wait || row_of(r) == &cmd_step))
			return pass_time(s, buf_bytes(&r->text), err);
		return run_command(g, r, err);
	}
	return true;
}

/* Appends a record's command.  Comments and notices are shared without a warning, so they omit the
 * arguments of a command with a password. */
static void put_command(struct buf *out, const struct record *r)
{
	const struct command_row *row = row_of(r);

	if (r->kind == RECORD_LOAD)
		buf_puts(out, "demo ");
	if (row && command_has_password(buf_bytes(&r->text)))
		buf_printf(out, "%s ...", row->name);
	else if (r->kind != RECORD_SETTING && r->kind != RECORD_DAMAGED)
		buf_put_bytes(out, buf_bytes(&r->text));
}

static void recover(struct restoring *g, const struct record *r, const char *why)
{
	const struct command_row *row = row_of(r);
	struct buf command = {0};

	put_command(&command, r);
	if (!g->errors++)
		buf_printf(&g->first_error, command.n ? "cannot run `%s`: %s" : "%s%s",
			   buf_str(&command), why);
	if (!row || row->layer != LAYER_PLAYER)
		session_annotate_lines(g->s, "# not run:", buf_bytes(&command));
	else if (row != &cmd_back && !g->lacks_cluster)
		seek_exactly(g->s->player, player_end(g->s->player));
	buf_free(&command);
}

#define LAST_WITH_OLD_BRANCHES "1.0.21"
#define LAST_REQUIRING_KEEP "1.0.24"

/* Records name branches and count inputs, so the new journal must say by which rules these were made. */
static void use_rules_of(struct restoring *g, struct bytes release)
{
	bool has_old_branches = !release_is_after(release, BYTES(LAST_WITH_OLD_BRANCHES));
	bool requires_keep = !release_is_after(release, BYTES(LAST_REQUIRING_KEEP));
	const char *rules = has_old_branches ? LAST_WITH_OLD_BRANCHES
			    : requires_keep  ? LAST_REQUIRING_KEEP
					     : PROGRAM_VERSION;

	if (strcmp(rules, g->rules) == 0)
		return;
	g->rules = rules;
	player_reuse_empty_branches(g->s->player, has_old_branches);
	player_require_keep(g->s->player, requires_keep);
	journal_release(g->s->journal, rules, &g->s->warning);
}

/* Only `show`, `leader` and `jobs` had --keep.  Another command with that word did nothing, but is not
 * marked as rejected. */
static bool has_unknown_keep(const struct record *r)
{
	scoped(command_line) l = {0};

	return r->kind == RECORD_COMMAND &&
	       !release_is_after(r->release, BYTES(LAST_REQUIRING_KEEP)) &&
	       command_line_peek(&l, buf_bytes(&r->text)) && line_has_keep(&l) &&
	       l.row != &cmd_show && l.row != &cmd_leader && l.row != &cmd_jobs;
}

static void restore_record(struct restoring *g, const struct record *r)
{
	struct buf why = {0}, script = {0};

	use_rules_of(g, r->release);
	buf_put_bytes(&script, buf_bytes(&r->script));
	migrate(g, &script);
	migrate_version(&script); /* as in its file, with which it is compared */
	g->s->script_then = buf_bytes(&script);
	bool ok = replay(g, r, &why);

	if (replaces_cluster(r))
		g->lacks_cluster = !ok;
	if (ok && (r->script.n || r->kind == RECORD_LOAD))
		buf_clear(&g->changed); /* this load has replaced the earlier scripts */
	g->commands += ok && r->kind == RECORD_COMMAND;
	if (!ok)
		recover(g, r, buf_str(&why));
	else if (!r->script.n && r->kind == RECORD_LOAD)
		doubt_script(g, r);
	/* The catalog now has the journal's copy of an exercise, so there is none to compare. */
	else if (r->script.n &&
		 (r->kind == RECORD_LOAD || !exercise_is_text(buf_bytes(&r->script))))
		compare_script(g, r);
	g->s->script_then = (struct bytes){0};
	buf_free(&script);
	buf_free(&why);
}

static void tell(const struct restoring *g)
{
	const struct left_journal *l = g->l;
	struct buf *b = &g->s->notice;

	buf_clear(b);
	buf_puts(b, "restored ");
	if (g->commands || g->errors || g->unended)
		buf_printf(b, "%zu command%s of ", g->commands, g->commands == 1 ? "" : "s");
	buf_printf(b, "the session %s", journal_name(l));
	if (g->errors)
		buf_puts(b, ", whose journal is kept; ");
	if (g->errors > 1)
		buf_printf(b, "first of %zu errors: ", g->errors);
	buf_put_bytes(b, buf_bytes(&g->first_error));
	if (g->unended) {
		buf_puts(b, "; stopped before `");
		put_command(b, g->unended);
		buf_puts(b, "`, which never ended");
	}
	if (g->aside.n)
		buf_printf(b, "; nothing is being recorded: %s", buf_str(&g->aside));
	buf_put_bytes(b, buf_bytes(&g->changed));
	if (l->others.n)
		buf_printf(b, "; other sessions, for --restore=NAME: %s", buf_str(&l->others));
}

/* Choosing a version restarts free play.  Returns the number of records before the last choice. */
static size_t records_before_restart(const struct left_journal *l)
{
	for (size_t i = l->records.n; i-- > 0;)
		if (l->records.v[i].kind == RECORD_SETTING &&
		    bytes_is(l->records.v[i].name, JOURNAL_START_VERSION))
			return i;
	return 0;
}

static bool survives_restart(const struct record *r)
{
	return r->kind == RECORD_VARIABLE || r->kind == RECORD_ANNOTATION ||
	       r->kind == RECORD_UNDO_ANNOTATION || row_of(r) == &cmd_record;
}

bool session_bring_back(struct session *s, const struct left_journal *l)
{
	struct restoring g = {.s = s, .l = l, .rules = PROGRAM_VERSION};
	size_t restart = records_before_restart(l);
	struct progress_report progress = {0};

	progress_follow(&progress, s->player);
	player_batch_progress(s->player, true);
	s->restoring = true;
	for (size_t i = 0; i < l->records.n; i++) {
		const struct record *r = &l->records.v[i];

		player_show_progress(s->player);
		if (r->kind == RECORD_COMMAND && !r->ended)
			g.unended = r;
		else if (r->kind == RECORD_DAMAGED || (!r->refused && !has_unknown_keep(r) &&
						       (i >= restart || survives_restart(r))))
			restore_record(&g, r);
	}
	session_report_failures(s);
	use_rules_of(&g, BYTES(PROGRAM_VERSION));
	s->restoring = false;
	player_batch_progress(s->player, false);
	player_on_the_way(s->player, NULL, NULL);
	session_write_place(s);
	session_resume_recording(s, &g.aside);
	tell(&g);
	buf_free(&g.first_error);
	buf_free(&g.aside);
	buf_free(&g.changed);
	return !g.errors;
}

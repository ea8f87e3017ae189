/* A journal that was left behind is run again, as it was typed.
 *
 * Scripts and demos come back with the text that they had then, whatever has become of their files;
 * the notice says which have changed.
 *
 * What cannot be done again (a script that is gone, a command that this version does not know) ends
 * the restoring: whatever followed would run in another world.  Only a recording whose file cannot
 * be written is passed over, since it changes nothing.
 */
#include "etcd/api/version.h"
#include "session/exercise/edit.h"
#include "session/interactive/files.h"
#include "session/interactive/rows.h"
#include "session/interactive/session_state.h"
#include "session/player/long_runs.h"
#include "session/player/whatif.h"
#include "session/run/progress.h"
#include "session/script/script_file.h"
#include "session/interactive/write/recording.h"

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

	o->informer = false;
	o->keeps_lessons = false;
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
	unsigned rules;		      /* see journal_rules; 0: those of 0.2.0 */
	const struct record *stopped; /* it was not done */
	struct buf why;		      /* empty: it never ended */
	struct buf aside;	      /* a recording that does not go on */
	struct buf changed;	      /* scripts that are not what they were */
};

/* Older releases left an empty last line out of the journal. */
static bool lacks_empty_password(struct bytes text)
{
	struct extent extent = {0};

	return extent_wants_more(&extent, text) &&
	       (extent.block == BLOCK_PASSWORD || extent.block == BLOCK_PASSWORD_TWICE);
}

static bool run_again(struct session *s, struct bytes text, struct buf *err)
{
	struct buf command = {0}, out = {0};

	buf_put_bytes(&command, text);
	if (lacks_empty_password(text))
		buf_putc(&command, '\n');
	enum session_result result = session_run(s, buf_bytes(&command), &out, err);
	buf_free(&command);
	buf_free(&out);
	return result != SESSION_ERROR;
}

static void set_variable(struct session *s, const struct record *r)
{
	struct variables *all = &s->reader.pasted.variables;

	variables_unset(all, r->name);
	if (!r->unset)
		variables_set(all, r->name, bytes_of(buf_str(&r->text)), r->exported);
	variables_commit(all);
	journal_variable(s->journal, r->name, variables_get(all, r->name), r->exported,
			 &s->warning);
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

static bool go_to_place(struct session *s, const struct record *r, struct buf *err)
{
	struct buf branch = {0};

	buf_put_bytes(&branch, r->name);
	bool ok = player_switch(s->player, buf_str(&branch)) && seek_exactly(s->player, r->at);
	if (!ok)
		buf_printf(err, "position %zu does not exist in branch %s", r->at.input,
			   buf_str(&branch));
	buf_free(&branch);
	return ok;
}

/* An input of a script is interrupted as soon as it runs: at once, or by the command that comes
 * now. */
static bool interrupt_input(struct session *s, const struct record *r, struct buf *err)
{
	struct buf branch = {0};

	buf_put_bytes(&branch, r->name);
	bool ok =
	    player_switch(s->player, buf_str(&branch)) && player_interrupt_at(s->player, r->at);
	if (!ok)
		buf_printf(err, "no command to interrupt at position %zu of branch %s", r->at.input,
			   buf_str(&branch));
	buf_free(&branch);
	return ok;
}

static bool pass_time(struct restoring *g, struct bytes command)
{
	if (player_at(g->s->player).event) {
		buf_puts(&g->why, "the command before it has not ended");
		return false;
	}
	g->commands++;
	session_note_step(g->s, command);
	return player_pass_time(g->s->player, command, &g->why) == SHELL_OK;
}

/* A journal has a refused edit only if the player got it, as in releases up to 0.5.0.  The player may
 * have begun a branch for it, on which the later records depend. */
static void repeat_refused_edit(struct session *s, struct bytes text)
{
	struct buf ignored = {0};

	if (command_edits_program(command_row_of(text)))
		run_again(s, text, &ignored);
	buf_free(&ignored);
}

static bool run_command(struct restoring *g, const struct record *r)
{
	if (r->untyped)
		return pass_time(g, buf_bytes(&r->text));
	if (r->refused)
		repeat_refused_edit(g->s, buf_bytes(&r->text));
	player_interrupt_typed(g->s->player, r->stop);
	bool ok = r->refused || run_again(g->s, buf_bytes(&r->text), &g->why);
	player_interrupt_typed(g->s->player, UINT64_MAX);

	g->commands += ok && !r->refused;
	return ok;
}

/* --- scripts that somebody has edited since */

enum { QUOTED_MAX = 40 };

static void quote_line(struct buf *out, struct bytes line)
{
	size_t n = line.n;

	while (n > QUOTED_MAX || (n && n < line.n && (line.p[n] & 0xc0) == 0x80))
		n = n > QUOTED_MAX ? QUOTED_MAX : n - 1; /* not inside a character */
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

/* Compares a script's text with what its file, or the demo, holds now. */
static void compare_script(struct restoring *g, const struct record *r)
{
	struct buf now = {0}, ignored = {0};
	const struct demo *list, *d = NULL;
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
		session_demos(g->s, &list);
		if (demos_means_file(&g->s->demos, which))
			name = which;
		else
			d = demos_named(&g->s->demos, which, &ignored);
	}
	if (d ? demos_read(d, &now, &ignored) : script_read_file(&now, name) == 0)
		tell_change(&g->changed, name, buf_bytes(&r->script), buf_bytes(&now));
	else
		buf_printf(&g->changed, "; %s is missing, so the journal's copy is used", name);
	free(which);
	buf_free(&now);
	buf_free(&ignored);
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
	return r->counted && r + 1 < l->records.v + l->records.n && r[1].script.n;
}

static void use_rules(struct restoring *g, unsigned rules)
{
	if (rules != g->rules)
		journal_rules(g->s->journal, rules, &g->s->warning);
	g->rules = rules;
	g->s->reads_commands_as_passwords = rules < JOURNAL_RULES_0_7;
	player_use_legacy_history(g->s->player, false);
}

static bool keep_unplayed(struct restoring *g, struct bytes value)
{
	if (!bytes_is(value, "on") && !bytes_is(value, "off")) {
		buf_puts(&g->why, "invalid value of " JOURNAL_KEEP_UNPLAYED ": expected on or off");
		return false;
	}
	session_keep_unplayed(g->s, bytes_is(value, "on"));
	return true;
}

static bool bring_back(struct restoring *g, const struct record *r)
{
	buf_clear(&g->why);
	if (r->kind == RECORD_INTERRUPT || r->stop != UINT64_MAX)
		player_use_legacy_interrupts(g->s->player, !r->counted);
	switch (r->kind) {
	case RECORD_SETTING:
		if (bytes_is(r->name, JOURNAL_RESET_STEPPING))
			session_reset_stepping(g->s, buf_bytes(&r->text));
		return !bytes_is(r->name, JOURNAL_KEEP_UNPLAYED) ||
		       keep_unplayed(g, buf_bytes(&r->text));
	case RECORD_POSITION:
		return go_to_place(g->s, r, &g->why);
	case RECORD_INTERRUPT:
		if (!precedes_load(g->l, r))
			return interrupt_input(g->s, r, &g->why);
		player_interrupt_set_up(g->s->player, r->at);
		return true;
	case RECORD_LOAD:
		return session_load_file(g->s, buf_str(&r->text), &g->why);
	case RECORD_VARIABLE:
		set_variable(g->s, r);
		return true;
	case RECORD_ANNOTATION:
		session_annotate(g->s, buf_bytes(&r->text));
		return true;
	case RECORD_RULES:
		use_rules(g, r->rules);
		return true;
	case RECORD_COMMAND:
		return r->ended && run_command(g, r);
	}
	return true;
}

static void tell(const struct restoring *g)
{
	const struct left_journal *l = g->l;
	struct buf *b = &g->s->notice;

	buf_clear(b);
	buf_puts(b, "restored ");
	if (g->commands || g->stopped)
		buf_printf(b, "%zu command%s of ", g->commands, g->commands == 1 ? "" : "s");
	buf_printf(b, "the session %s", journal_name(l));
	if (g->stopped && g->why.n) {
		buf_puts(b, ", whose journal is kept; stopped");
		if (g->stopped->text.n)
			buf_printf(b, " at `%s`", buf_str(&g->stopped->text));
		buf_printf(b, ": %s", buf_str(&g->why));
	} else if (g->stopped)
		buf_printf(b, "; stopped before `%s`, which never ended",
			   buf_str(&g->stopped->text));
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
	       r->kind == RECORD_RULES ||
	       (r->kind == RECORD_COMMAND && command_row_of(buf_bytes(&r->text)) == &cmd_record);
}

bool session_bring_back(struct session *s, const struct left_journal *l)
{
	struct restoring g = {.s = s, .l = l};
	size_t restart = records_before_restart(l);
	struct progress_report progress = {0};

	progress_follow(&progress, s->player);
	player_batch_progress(s->player, true);
	s->restoring = true;
	s->reads_commands_as_passwords = true;
	player_open_any_whatif_run(s->player, true);
	player_use_legacy_history(s->player, true);
	for (size_t i = 0; i < l->records.n && !g.stopped; i++) {
		const struct record *r = &l->records.v[i];
		if (i < restart && !survives_restart(r))
			continue;
		player_show_progress(s->player);
		s->script_then = buf_bytes(&r->script);
		if (!bring_back(&g, r))
			g.stopped = r;
		else if (r->kind == RECORD_COMMAND && exercise_is_text(buf_bytes(&r->script)))
			continue; /* the catalog now has the journal's copy, so there is none to compare */
		else if (r->script.n)
			compare_script(&g, r);
		else if (r->kind == RECORD_LOAD)
			doubt_script(&g, r);
	}
	s->script_then = (struct bytes){0};
	s->restoring = false;
	player_open_any_whatif_run(s->player, false);
	use_rules(&g, JOURNAL_RULES_NOW);
	player_use_legacy_interrupts(s->player, false);
	player_batch_progress(s->player, false);
	player_on_the_way(s->player, NULL, NULL);
	session_write_place(s);
	session_resume_recording(s, &g.aside);
	tell(&g);
	bool all = g.why.n == 0 || !g.stopped;
	buf_free(&g.why);
	buf_free(&g.aside);
	buf_free(&g.changed);
	return all;
}

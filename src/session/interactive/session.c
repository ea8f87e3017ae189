/* The beginning and the end of a session: its player, its settings, and a journal so that nothing is lost. */
#include "session/interactive/session.h"

#include <stdlib.h>

#include "base/die.h"
#include "base/os/message.h"
#include "etcd/api/version.h"
#include "session/interactive/look_notes.h"
#include "session/script/stage.h"
#include "session/interactive/exercise_files.h"
#include "session/interactive/session_state.h"
#include "session/player/exercises.h"
#include "session/interactive/source.h"
#include "session/player/live.h"
#include "shell/interpreter/rules.h"
#include "sim/invariants/check.h"
#include "session/script/unstruck_faults.h"

/* --- the journal follows */

static void write_settings(struct session *s, const struct session_options *o, struct buf *err)
{
	for (size_t i = 0; i < config_nsettings(); i++) {
		const char *name = config_setting(i)->name;
		scoped(buf) value = {0};

		config_get(&o->cfg, name, &value);
		if (!config_is_default(&o->cfg, name))
			journal_setting(s->journal, name, buf_str(&value), err);
	}
	if (o->format && strcmp(o->format, "simple") != 0)
		journal_setting(s->journal, "write-out", o->format, err);
	if (o->chosen_version)
		journal_setting(s->journal, JOURNAL_START_VERSION,
				etcd_release(o->chosen_version)->name, err);
	if (o->informer)
		journal_setting(s->journal, "informer", "on", err);
}

/* --- birth and death */

/* A step of time that a key made. */
static void write_step_of_time(void *arg, struct bytes command)
{
	struct session *s = arg;

	look_notes_before_wait(s);
	if (!s->executing)
		session_note_step(s, command);
}

/* A command in the journal repeats its own moves. */
static void write_departure(void *arg)
{
	struct session *s = arg;

	if (!s->executing)
		session_write_place(s);
}

static void write_interrupt(void *arg, bool typed, struct player_position at)
{
	struct session *s = arg;
	const char *branch = typed && s->executing ? NULL : player_branch_name(s->player);

	journal_interrupt(s->journal, branch, at, &s->warning);
}

static void begin_player(struct session *s, const struct session_options *o)
{
	s->members = o->cfg.members;
	s->informer = o->informer;
	s->theme = o->theme;
	s->remembers_version = o->remembers_version;
	s->chosen_version = o->chosen_version;
	s->player = player_new(&o->cfg);
	s->exercises = (struct catalog){.fill = exercises_add_all, .draw = o->draw_shell};
	player_set_catalog(s->player, &s->exercises);
	s->format = xstrdup(o->format ? o->format : "simple");
	s->reader.is_typed = true;
	player_set_hooks(s->player, (struct shell_hooks){.picture = o->picture, .arg = s->player},
			 s->format);
	session_set_up(s);
	player_on_step_of_time(s->player, write_step_of_time, s);
	player_on_leave(s->player, write_departure, s);
	player_on_interrupt(s->player, write_interrupt, s);
}

struct session *session_new(const struct session_options *options, struct buf *err)
{
	struct session *s = xcalloc(1, sizeof *s);
	struct session_options o = *options;
	struct left_journal left = {.fd = -1};
	struct buf problem = {0};
	bool restore = o.restore && journal_find(&left, o.journal_name, err);

	o.cfg.history = true;
	s->restored = restore;
	s->restore_failed = o.restore;
	if (!settings_load(&s->settings, &problem))
		buf_printf(err, "%s%s", err->n ? "; " : "", problem.p);
	buf_free(&problem);
	if (o.remembers_version && !restore)
		o.chosen_version = session_start_version(s);
	if (o.offer && !o.restore)
		journal_offer(err);
	bool known = !restore || session_take_settings(&o, &left, &s->notice);
	s->keeps_work = o.journal;
	if (o.journal)
		s->journal = journal_open(err);
	if (restore)
		journal_hide(s->journal, left.path.p);
	write_settings(s, &o, err);
	begin_player(s, &o);
	if (o.keeps_lessons)
		session_keep_lessons(s);
	if (restore) {
		s->joined = !o.keeps_lessons;
		bool all = known && session_bring_back(s, &left);
		journal_publish(s->journal, all ? left.path.p : NULL, err);
		journal_forget(&left);
		s->restore_failed = !all;
	}
	return s;
}

bool session_was_restored(const struct session *s)
{
	return s->restored;
}

bool session_restore_failed(const struct session *s)
{
	return s->restore_failed;
}

/* Returns false if the recording, or the file with the typed work, could not be written. */
static bool end(struct session *s, bool keep_journal)
{
	struct buf err = {0};
	bool is_written = !s->journal_stays;

	buf_clear(&s->warning);
	if (!session_end_recording(s, &err)) {
		is_written = false;
		journal_put_recovery(s->journal, &err);
		message_printf("%s", buf_str(&err));
	}
	if (s->warning.n) /* about the recording */
		message_put(buf_bytes(&s->warning));
	journal_close(s->journal, keep_journal || !is_written);
	player_free(s->player);
	catalog_free(&s->exercises);
	settings_free(&s->settings);
	vec_free(&s->demos.v);
	vec_free(&s->menu.v);
	vec_free(&s->unfinished.pasted);
	session_free_own_files(s);
	gather_free(&s->lines);
	line_reader_free(&s->reader);
	variables_free(&s->script_variables);
	paste_forget(&s->paste);
	recording_free(&s->recording);
	buf_free(&s->warning);
	buf_free(&s->open_file);
	sourced_drop(s);
	free(s->format);
	buf_free(&s->notice);
	report_free(&s->report);
	buf_free(&err);
	free(s);
	return is_written;
}

void session_free(struct session *s)
{
	if (s)
		end(s, false);
}

int session_exit_status(const struct session *s, int status)
{
	return s->reader.status.exit ? s->reader.status.exit : status;
}

/* As `run` does after a script's last line.  Returns false, and names the invariant, if one is violated. */
static bool holds_at_end(struct session *s)
{
	struct shell *sh = player_mutable_shell(s->player);
	struct buf text = {0};
	struct violation v;

	if (shell_violation(sh) || shell_check_end(sh, &v)) /* an earlier one has been reported */
		return true;
	rules_put(&text, &v);
	message_put((struct bytes){text.p, text.n - 1});
	buf_free(&text);
	return false;
}

int session_finish(struct session *s, bool is_piped, int status)
{
	struct script_status lines = s->reader.status;

	lines.rejections = is_piped ? lines.rejections + session_restore_failed(s) : 0;
	if (is_piped && !lines.exit && (!status || status == SCRIPT_STATUS_REJECTED))
		lines.exit = s->script_exit;
	if (lines.exit || !status)
		status = script_status_of(&lines);
	if (is_piped)
		unstruck_faults_tell(player_shell(s->player), NULL);
	if (is_piped && !holds_at_end(s))
		s->has_violation = true;
	if (!status && is_piped && s->has_violation)
		status = EXIT_FAILURE;
	if (!is_piped || s->restored)
		session_tell_kept(s);
	return end(s, false) || status ? status : EXIT_FAILURE;
}

void session_abandon(struct session *s)
{
	if (s)
		end(s, true);
}

void session_on_export(struct session *s, session_export *draw, void *arg)
{
	s->export = draw;
	s->export_arg = arg;
}

void session_keep_lessons(struct session *s)
{
	struct buf ignored = {0};

	if (s->joined) /* the places in its journal are those of lessons with what was typed */
		return;
	player_keep_lessons(s->player, true);
	journal_branches(s->journal, &ignored);
	buf_free(&ignored);
}

void session_set_screen(struct session *s, struct app *screen)
{
	session_keep_lessons(s);
	s->screen = screen;
}

/* Starts each mode with the parsed command line. */
#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/os/signals.h"
#include "base/path.h"
#include "modes/cli/cli.h"
#include "modes/connect/connect.h"
#include "modes/grade/grade.h"
#include "modes/open/loop.h"
#include "modes/open/prompt.h"
#include "modes/open/screen/browse.h"
#include "modes/repl/plain.h"
#include "modes/repl/repl.h"
#include "modes/sim/explore.h"
#include "session/interactive/demos.h"
#include "session/interactive/exercise_files.h"
#include "session/interactive/files.h"
#include "session/interactive/opening.h"
#include "session/run/progress.h"
#include "explain/explain.h"
#include "tui/app/ui.h"
#include "tui/screen/export.h"
#include "tui/screen/picture.h"
#include "tui/screen/shell_picture.h"

static int message(const struct buf *text, int status)
{
	message_printf("%s", buf_str(text));
	return status;
}

/* said: what there was to tell of on the way, a line each. */
static struct session *new_session(const struct arguments *a, struct buf *said)
{
	const struct options *o = &a->common;
	struct session_options so = ui_session_options(o->ascii);

	so.cfg = o->run.cfg;
	so.format = o->run.format;
	so.theme = o->theme;
	so.restore = o->restore;
	so.journal_name = o->journal;
	so.offer = isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
	so.remembers_version = isatty(STDIN_FILENO);
	so.journal = true;
	struct session *s = session_new(&so, said);
	if (said->n)
		message(said, 0);
	if (session_notice(s)[0])
		message_printf("%s", session_notice(s));
	session_on_export(s, o->ascii ? screen_ascii_export : screen_export, session_player(s));
	if (!session_lacks_journal(s))
		signals_set_crash_note(
		    "etcdscope has crashed. `etcdscope --restore` recovers the session.\n");
	return s;
}

/* Keeps the load's message in `err`, unless the step does not exist. */
static bool go_to_step(struct session *s, const char *step, struct buf *err)
{
	scoped(buf) command = {0}, out = {0}, message = {0};

	buf_printf(&command, "goto %s", step);
	if (session_exec_binding(s, command.p, &out, &message) != SESSION_ERROR)
		return true;
	buf_put_on_new_line(err, buf_bytes(&message));
	return false;
}

/* What the screen is to begin with.  Without a name `demo` shows the first one. */
static bool load(struct session *s, const struct arguments *a, struct buf *err)
{
	const struct options *o = &a->common;
	struct progress_report progress = {0};

	progress_follow(&progress, session_player(s));
	bool ok = a->mode == MODE_DEMO ? session_load_demo(s, o->nwords ? o->words[0] : "1", err)
				       : o->nwords == 0 || session_load_file(s, o->words[0], err);
	ok = ok && (!a->step || go_to_step(s, a->step, err));
	player_on_the_way(session_player(s), NULL, NULL);
	if (ok && player_exercise(session_player(s)))
		session_sync(s, err); /* brings back an unfinished program */
	return ok;
}

/* Prints and frees the error, ends the session, and returns the exit status. */
static int fail_to_load(struct session *s, struct buf *err)
{
	message(err, 0);
	if (session_was_restored(s)) {
		message_printf("The restored session is kept: `etcdscope --restore` recovers it");
		session_abandon(s);
	} else {
		session_free(s);
	}
	buf_free(err);
	return PROGRAM_USAGE;
}

int start_screen(struct arguments *a, struct buf *err)
{
	const struct options *o = &a->common;
	scoped(buf) said = {0}, notices = {0};
	struct session *s = new_session(a, &said);
	struct ui_options uo = {
	    .theme = o->theme, .color = o->color, .motion = o->motion, .ascii = o->ascii};
	int status;

	uo.mistake = err;
	bool draws = !o->plain && ui_can_draw();
	if (draws && a->mode == MODE_SCREEN && o->nwords && !o->restore)
		uo.opening = opening_begin(s, o->words[0]);
	if (!uo.opening && !load(s, a, err))
		return fail_to_load(s, err);
	/* Only the first line of `said` fits the start page.  All of it was printed on standard error. */
	buf_add(&notices, buf_str(&said), strcspn(buf_str(&said), "\n"));
	buf_put_on_new_line(&notices, buf_bytes(err));
	uo.said = buf_str(&notices);
	if (!draws && err->n)
		message(err, 0);
	buf_free(err);
	status = draws ? ui_run(s, &uo) : UI_NO_SCREEN;
	if (status == UI_NO_SCREEN)
		status = plain_run(s);
	opening_free(uo.opening);
	if (err->n)
		status = message(err, PROGRAM_USAGE);
	buf_free(err);
	/* 128 + n: a signal ended it, so there is something to restore. */
	if (status > 128) {
		session_abandon(s);
		return status;
	}
	return session_finish(s, !isatty(STDIN_FILENO), status);
}

/* Returns true if the operand asks for the list.  Its session has no journal, and restores none. */
static bool print_lesson_list(const struct options *o)
{
	scoped(buf) ignored = {0}, text = {0};
	struct session *s = session_new(&(struct session_options){.cfg = o->run.cfg}, &ignored);
	bool is_list = session_means_lesson_list(s, o->words[0]);

	if (is_list)
		session_put_lessons(s, &text);
	fputs(buf_str(&text), stdout);
	session_free(s);
	return is_list;
}

int start_demo(struct arguments *a, struct buf *err)
{
	return a->common.nwords && print_lesson_list(&a->common) ? PROGRAM_FINE
								 : start_screen(a, err);
}

int start_repl(struct arguments *a, struct buf *err)
{
	scoped(buf) said = {0};
	struct session *s = new_session(a, &said);

	if (a->common.nwords && !load(s, a, err))
		return fail_to_load(s, err);
	if (err->n)
		message(err, 0);
	buf_free(err);
	return repl_run(s, a->common.nwords > 0);
}

/* Adds the exercises of --exercises.  False: err names the first problem. */
static bool add_exercises(struct catalog *c, const char *directory, struct buf *err)
{
	size_t first = catalog_count(c);

	exercises_add_directory(c, directory, err);
	for (size_t i = first; i < c->all.n && !err->n; i++) {
		const struct exercise *e = c->all.v[i], *last = catalog_find(c, bytes_of(e->name));

		if (e->error)
			buf_puts(err, e->error);
		else if (last != e)
			buf_printf(err, "%s:2: %s is also the name of %s: expected a unique name",
				   last->path, e->name, e->path);
	}
	return !err->n;
}

typedef VEC(char *) owned_paths;

static void add_scripts(owned_paths *paths, const char *path);

/* A link to a directory is not followed, because it may lead to one of its own parents. */
static void add_entry(owned_paths *paths, const char *path)
{
	struct stat st;

	if (lstat(path, &st) < 0 || S_ISDIR(st.st_mode))
		add_scripts(paths, path);
	else if (files_is_directory(path))
		message_printf("%s: note: this link to a directory was skipped; name it as an "
			       "operand to run its scripts",
			       path);
	else if (scope_has_extension(base_name(path)) &&
		 (stat(path, &st) < 0 || S_ISREG(st.st_mode)))
		add_scripts(paths, path);
}

/* Appends the scripts below a directory, in byte order.  Any other path is appended itself, so that
 * running it reports why it cannot be read. */
static void add_scripts(owned_paths *paths, const char *path)
{
	struct dirent **entries = NULL;
	scoped(buf) child = {0};
	int n = strcmp(path, "-") == 0 ? -1 : scandir(path, &entries, NULL, alphasort);

	if (n < 0)
		vec_push(paths, xstrdup(path));
	for (int i = 0; i < n; i++) {
		const char *name = entries[i]->d_name;

		buf_clear(&child);
		buf_printf(&child, "%s%s%s", path, *base_name(path) ? "/" : "", name);
		if (name[0] != '.')
			add_entry(paths, child.p);
		free(entries[i]);
	}
	free(entries);
}

/* --verify and --update also take directories. */
static int run_operands(const struct options *o, struct buf *err)
{
	owned_paths paths = {0};

	if (o->run.mode != RUN_VERIFY && o->run.mode != RUN_UPDATE)
		return run_files(&o->run, o->words, o->nwords);
	for (size_t i = 0, before = 0; i < o->nwords && !err->n; i++, before = paths.n) {
		add_scripts(&paths, o->words[i]);
		if (paths.n == before)
			buf_printf(err, "%s has no scripts: expected files named *.scope",
				   o->words[i]);
	}
	int status = err->n ? PROGRAM_USAGE : run_files(&o->run, paths.v, paths.n);

	for (size_t i = 0; i < paths.n; i++)
		free(paths.v[i]);
	vec_free(&paths);
	return status;
}

/* Grading does not depend on the files of whoever runs it. */
int start_run(struct arguments *a, struct buf *err)
{
	struct options *o = &a->common;
	scoped(catalog) exercises = {.fill = o->grade ? exercises_add_builtin : exercises_add_all,
				     .draw = shell_picture};
	struct grade_options grading = {o->grade, o->assigned, o->nassigned, o->bom,
					o->student_ids};
	int status = PROGRAM_USAGE;

	o->run.picture = screen_picture;
	o->run.exercises = &exercises;
	if (!o->exercises || add_exercises(&exercises, o->exercises, err))
		status = o->grade ? grade_paths(&exercises, grading, o->words, o->nwords)
				  : run_operands(o, err);
	return status;
}

/* What was read of a file needs no journal: the file is still there. */
int start_open(struct arguments *a, struct buf *err)
{
	const struct options *o = &a->common;
	struct ui_options uo = {.theme = o->theme, .color = o->color, .ascii = o->ascii};
	struct inspector *in = inspector_new(o->run.format);
	scoped(buf) command = {0};
	size_t npaths = open_split_words(o->words, o->nwords, &command);
	int status = -1;

	in->picture = browser_picture;
	if (!open_load_files(in, &a->open, o->words, npaths, err))
		status = PROGRAM_USAGE;
	if (status < 0 && command.n)
		status = open_run_line(in, buf_bytes(&command));
	if (status < 0 && !o->plain && strcmp(o->run.format, "simple") == 0 && ui_can_draw())
		status = open_screen_run(in, &uo);
	if (status < 0)
		status = open_run(in);
	inspector_free(in);
	return status;
}

/* The recording stands in for a journal.  A signal is a server's ordinary end. */
int start_serve(struct arguments *a, struct buf *err)
{
	const struct options *o = &a->common;
	struct session *s =
	    session_new(&(struct session_options){.cfg = o->run.cfg, .theme = o->theme}, err);
	struct shell_hooks hooks = {.picture =
					o->ascii ? screen_ascii_picture_hook : screen_picture_hook,
				    .arg = session_player(s)};
	struct ui_options uo = {.theme = o->theme,
				.color = o->color,
				.ascii = o->ascii,
				.said = "",
				.no_history_file = true};
	int status = PROGRAM_USAGE;

	if (err->n)
		message(err, 0);
	buf_clear(err);
	session_on_export(s, o->ascii ? screen_ascii_export : screen_export, session_player(s));
	a->serve.script = o->nwords ? o->words[0] : NULL;
	struct serving *sv = serve_open(s, hooks, &a->serve, err);
	if (sv && a->serve.command) {
		status = serve_command(sv, o->plain, err);
	} else if (sv) {
		pid_t foreground = tcgetpgrp(STDIN_FILENO);
		bool behind = foreground > 0 && foreground != getpgrp(); /* started with & */
		if (o->plain || behind || !ui_can_draw() || ui_run(s, &uo) == UI_NO_SCREEN)
			serve_console(sv, o->plain ||
					      (foreground == getpgrp() && isatty(STDOUT_FILENO)));
		status = serve_close(sv) ? session_exit_status(s, 0) : PROGRAM_FAILED;
	}
	session_free(s);
	return status;
}

int start_connect(struct arguments *a, struct buf *err)
{
	return connect_run_session(&a->common, &a->connect, err);
}

int start_real_run(struct arguments *a, struct buf *err)
{
	return connect_run_script(&a->common, &a->connect, err);
}

int start_ctl(struct arguments *a, struct buf *)
{
	return ctl_send(&a->ctl, a->common.words, (int)a->common.nwords);
}

int start_sim(struct arguments *a, struct buf *)
{
	return explore_seeds(a->sim);
}

int start_theme(struct arguments *a, struct buf *)
{
	return ui_theme_check(a->common.words[0]);
}

int start_why(struct arguments *a, struct buf *)
{
	return why_main((int)a->common.nwords, a->common.words);
}

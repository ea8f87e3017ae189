/* The commands of a session that write files: save, record, export. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/go/quote.h"
#include "base/path.h"
#include "session/interactive/files.h"
#include "session/interactive/hand_in.h"
#include "session/interactive/lesson.h"
#include "session/interactive/ready_page.h"
#include "session/interactive/rows.h"
#include "session/interactive/session_state.h"
#include "session/player/excerpt.h"
#include "session/player/exercises.h"
#include "session/player/whatif.h"
#include "session/script/from.h"
#include "session/interactive/typed.h"
#include "session/interactive/write/commands.h"
#include "session/interactive/write/passwords.h"
#include "session/interactive/write/policy.h"
#include "session/interactive/write/typed_lesson.h"
#include "shell/interpreter/help/usage.h"
#include "shell/interpreter/screen_setting.h"

bool typed_wrong(const struct typed *t)
{
	return usage_reject(t->err, t->l->row, t->l->nargs);
}

char *typed_word(const struct typed *t, size_t i)
{
	char *p = xmalloc(t->l->args[i].n + 1);

	if (t->l->args[i].n)
		memcpy(p, t->l->args[i].p, t->l->args[i].n);
	p[t->l->args[i].n] = 0;
	return p;
}

char *typed_path(const struct typed *t, size_t i)
{
	char *word = typed_word(t, i), *path = path_expand_home(word);

	free(word);
	return path;
}

/* What `export FILE.html` writes instead of the complete page. */
enum handout { HANDOUT_NONE, HANDOUT_WORKSHEET, HANDOUT_KEY, HANDOUT_PAGE, HANDOUT_COUNT };

static const char *const handout_flags[HANDOUT_COUNT] = {[HANDOUT_WORKSHEET] = "--worksheet",
							 [HANDOUT_KEY] = "--answer-key",
							 [HANDOUT_PAGE] = "--no-answers"};

static enum handout handout_of(struct bytes flag)
{
	for (enum handout h = HANDOUT_WORKSHEET; h < HANDOUT_COUNT; h++)
		if (bytes_is(flag, handout_flags[h]))
			return h;
	return HANDOUT_NONE;
}

/* The words of a command that writes a file. */
struct to_write {
	char *path; /* NULL: none was named, or a word is wrong */
	bool force, all, solutions, whole, animated;
	struct bytes size; /* the value of --size; p NULL: there is none */
	enum handout handout;
};

static struct to_write what_to_write(const struct typed *t)
{
	struct to_write w = {0};
	bool wrong = false;

	for (size_t i = 0; i < t->l->nargs; i++) {
		struct bytes a = t->l->args[i];
		if (bytes_is(a, "--force"))
			w.force = true;
		else if (bytes_is(a, "--all") && t->l->row == &cmd_save)
			w.all = true;
		else if (bytes_is(a, "--solutions") && t->l->row == &cmd_save)
			w.solutions = true;
		else if (bytes_is(a, "--whole") && t->l->row == &cmd_export)
			w.whole = true;
		else if (bytes_is(a, "--animate") && t->l->row == &cmd_export)
			w.animated = true;
		else if (bytes_starts(a, BYTES("--size=")) && t->l->row == &cmd_export)
			w.size = bytes_from(a, strlen("--size="));
		else if (bytes_is(a, "--size") && i + 1 < t->l->nargs && t->l->row == &cmd_export)
			w.size = t->l->args[++i];
		else if (handout_of(a) && !w.handout && t->l->row == &cmd_export)
			w.handout = handout_of(a);
		else if (!w.path && a.n && a.p[0] != '-')
			w.path = typed_path(t, i);
		else
			wrong = true;
	}
	if (w.solutions && !w.path)
		w.path = xstrdup("solutions.scope");
	if (wrong || (w.handout != HANDOUT_NONE) + w.whole + w.animated + w.all + w.solutions > 1) {
		free(w.path);
		w.path = NULL;
	}
	return w;
}

static bool may_write(const struct session *s, const struct typed *t, const struct to_write *w,
		      const char *path)
{
	return w->force || session_may_write(s, path, w->solutions, t->err);
}

/* --- save, record */

static bool write_branch(struct session *s, const char *path, struct buf *err)
{
	bool is_recording = session_recording(s) && files_unchanged(path, s->recording.stamp);
	bool ok = session_write_branch(s, path, err);

	if (ok) {
		if (is_recording) /* this write is not a user's edit */
			s->recording.stamp = files_stamp(path);
		session_wrote_file(s, path);
		if (branch_has_password(s->player, 0))
			session_warn_of_password(s, path, "contains");
	}
	return ok;
}

/* dir/FILE.scope and branch b: dir/FILE-b.scope. */
static void branch_path(struct buf *out, const char *path, const char *branch)
{
	const char *slash = strrchr(path, '/'), *dot = strrchr(path, '.');
	size_t n =
	    dot && (!slash || dot > slash + 1) && dot != path ? (size_t)(dot - path) : strlen(path);

	buf_add(out, path, n);
	buf_printf(out, "-%s.scope", branch);
}

/* Saves the other branches, and lists their files in the notice.  A long list ends with "and N more". */
static bool save_others(struct session *s, const struct typed *t, const struct to_write *w)
{
	enum { NOTICE_BYTES = 5 * 80 };
	scoped(buf) here = {0}, other = {0};
	size_t named = 0, unnamed = 0;
	bool ok = true;

	buf_puts(&here, player_branch_name(s->player));
	for (size_t i = 0; ok && i < player_branches(s->player); i++) {
		const char *name = player_branch_at(s->player, i);
		if (strcmp(name, buf_str(&here)) == 0)
			continue;
		buf_clear(&other);
		branch_path(&other, w->path, name);
		player_switch(s->player, name);
		if (player_is_in_empty_branch(s->player)) /* its parent has all of it */
			continue;
		ok =
		    may_write(s, t, w, buf_str(&other)) && write_branch(s, buf_str(&other), t->err);
		if (ok && named && s->notice.n >= NOTICE_BYTES)
			unnamed++;
		else if (ok)
			buf_printf(&s->notice, "%s%s",
				   named++ ? ", " : "; other branches in the same directory: ",
				   base_name(buf_str(&other)));
	}
	if (unnamed)
		buf_printf(&s->notice, " and %zu more", unnamed);
	player_switch(s->player, buf_str(&here));
	return ok;
}

static void warn_of_missing_extension(struct session *s, const char *path)
{
	if (!strchr(base_name(path), '.'))
		buf_printf(
		    session_warning(s),
		    "warning: %s has no extension, and `etcdscope run DIR` reads only *.scope",
		    path);
}

static bool save_script(struct session *s, const struct typed *t, const struct to_write *w)
{
	if (!write_branch(s, w->path, t->err))
		return false;
	size_t n = player_commands(s->player);

	buf_clear(&s->notice);
	buf_printf(&s->notice, "saved %zu command%s to %s", n, n == 1 ? "" : "s", w->path);
	session_warn_of_difference(s, w->path);
	warn_of_missing_extension(s, w->path);
	return !w->all || save_others(s, t, w);
}

static bool save_solutions(struct session *s, const char *path, struct buf *err)
{
	if (!session_hand_in(s, path, err))
		return false;
	session_wrote_file(s, path);
	session_owns_hand_in(s, path);
	return true;
}

static bool run_save(struct session *s, const struct typed *t)
{
	struct to_write w = what_to_write(t);

	if (!w.path)
		return typed_wrong(t);
	bool ok = may_write(s, t, &w, w.path);
	if (ok && w.solutions)
		ok = save_solutions(s, w.path, t->err);
	else if (ok)
		ok = save_script(s, t, &w);
	free(w.path);
	return ok;
}

static void note_recording(struct session *s)
{
	scoped(buf) command = {0}, whole = {0};

	buf_puts(&command, "record ");
	files_absolute(&whole, buf_str(&s->recording.path));
	if (s->recording.path.n)
		go_quote(&command, buf_bytes(&whole));
	else
		buf_puts(&command, "off");
	session_note(s, buf_bytes(&command));
}

static bool end_recording(struct session *s, const struct typed *t)
{
	if (!s->recording.path.n) {
		buf_puts(t->err, "nothing is being recorded: `record FILE` starts a recording");
		return false;
	}
	char *path = xstrdup(session_recording(s));
	bool ok = session_end_recording(s, t->err);
	if (ok) {
		buf_printf(&s->notice, "recorded %zu commands in %s", s->recording.commands, path);
		note_recording(s);
	}
	free(path);
	return ok;
}

static bool begin_recording(struct session *s, const char *path, struct buf *err)
{
	if (!session_begin_recording(s, path, err))
		return false;
	buf_clear(&s->notice);
	buf_printf(&s->notice, "recording to %s: `record off` ends it", path);
	note_recording(s);
	return true;
}

static bool ends_recording(const struct session *s, const struct command_line *l)
{
	struct bytes word = l->nargs == 1 ? l->args[0] : BYTES("");
	bool stops = session_recording(s) && (bytes_is(word, "stop") || bytes_is(word, "end"));

	return l->nargs == 0 || bytes_is(word, "off") || stops;
}

static bool run_record(struct session *s, const struct typed *t)
{
	if (ends_recording(s, t->l))
		return end_recording(s, t);
	struct to_write w = what_to_write(t);
	if (!w.path)
		return typed_wrong(t);
	bool ok = may_write(s, t, &w, w.path) && begin_recording(s, w.path, t->err);
	if (ok && choice_index("on|start|stop|end", bytes_of(w.path)) >= 0)
		buf_printf(session_warning(s),
			   "warning: recording to a file named %s; `record off` ends a recording",
			   w.path);
	else if (ok)
		warn_of_missing_extension(s, w.path);
	free(w.path);
	return ok;
}

/* --- export */

/* Takes a number of at most three digits off the front; 0 if there is none. */
static int take_dimension(struct bytes *text)
{
	int n = 0;

	for (int digits = 0; digits < 3 && text->n && text->p[0] >= '0' && text->p[0] <= '9';
	     digits++) {
		n = n * 10 + text->p[0] - '0';
		*text = bytes_from(*text, 1);
	}
	return n;
}

static bool read_size(struct bytes size, struct export_request *request, struct buf *err)
{
	enum { COLUMNS_MIN = 40, ROWS_MIN = 10, COLUMNS_MAX = 400, ROWS_MAX = 200 };
	struct bytes rest = size;

	request->columns = take_dimension(&rest);
	if (bytes_starts(rest, BYTES("x"))) {
		rest = bytes_from(rest, 1);
		request->rows = take_dimension(&rest);
	}
	if (!rest.n && request->columns >= COLUMNS_MIN && request->columns <= COLUMNS_MAX &&
	    request->rows >= ROWS_MIN && request->rows <= ROWS_MAX)
		return true;
	buf_printf(err,
		   "invalid --size \"%.*s\": expected columns and rows from %dx%d to %dx%d, such "
		   "as 120x40",
		   (int)size.n, size.p, COLUMNS_MIN, ROWS_MIN, COLUMNS_MAX, ROWS_MAX);
	return false;
}

/* Rejects --size and --animate where they would have no effect. */
static bool flags_suit_format(const struct to_write *w, const char *form, struct buf *err)
{
	if (w->animated && strcmp(form, "svg") != 0 && strcmp(form, "cast") != 0)
		buf_puts(err, "invalid format for --animate: expected .svg or .cast");
	else if (w->size.p && (strcmp(form, "html") == 0 || strcmp(form, "scope") == 0))
		buf_puts(err, "invalid format for --size: expected .txt, .ans, .svg or .cast");
	else
		return true;
	return false;
}

static bool export_picture(struct session *s, const struct to_write *w, const char *form,
			   struct buf *err)
{
	const char *path = w->path;
	scoped(buf) text = {0};
	struct export_request request = {
	    .form = form, .whole = w->whole, .animated = w->animated, .theme = s->theme};

	if (w->size.p && !read_size(w->size, &request, err))
		return false;
	if (w->whole && strcmp(form, "cast") == 0) {
		buf_puts(err, "invalid format for --whole: expected .txt, .ans or .svg");
		return false;
	}
	uint64_t interrupts = player_interrupts(s->player);
	bool ok = s->export && s->export(s->export_arg, &request, &text);
	bool stopped = player_interrupts(s->player) != interrupts;

	if (!ok)
		buf_puts(err, "cannot export a picture: this session has no screen");
	else if (stopped)
		buf_printf(session_interruption(s, err), "%s was not written", path);
	ok = ok && !stopped && session_replace_file(s, path, buf_bytes(&text), err);
	if (ok) {
		session_wrote_file(s, path);
		if (branch_has_password(s->player, 0))
			session_warn_of_password(s, path, "may show");
		buf_printf(&s->notice, "exported %s to %s",
			   w->whole ? "the whole timeline" : "the screen", path);
	}
	return ok;
}

static bool can_hand_out(const struct player *p, const struct to_write *w, const char *form,
			 struct buf *err)
{
	const char *flag = handout_flags[w->handout];

	if (strcmp(form, "html") != 0)
		buf_printf(err, "%s writes HTML: expected a file name that ends in .html", flag);
	else if (w->handout == HANDOUT_PAGE && player_first_exercise(p))
		return true;
	else if ((player_left_script(p) && !typed_lesson_exists(p)) ||
		 (w->handout == HANDOUT_PAGE && player_replays_whatif_run(p)))
		buf_printf(err,
			   "%s needs a demo, and this branch has left it. To include your "
			   "commands, type `save FILE`, then `demo FILE` (in a browser, press "
			   "Open). To omit them, type `branch main`",
			   flag);
	else if (!player_is_lesson(p) && player_exercise(p))
		buf_printf(err, "%s is not for exercises: hand one out with --no-answers", flag);
	else if (!player_is_lesson(p) && !typed_lesson_exists(p))
		buf_printf(err,
			   "%s needs questions: type a line such as `#? What happens?` before a "
			   "step's commands, or open a demo with `demo N`",
			   flag);
	else
		return true;
	return false;
}

static bool export_worksheet(struct session *s, const struct player *lesson,
			     const struct to_write *w, struct buf *err)
{
	const char *form = w->handout == HANDOUT_KEY ? "answer key" : "worksheet";
	scoped(buf) text = {0};
	struct export_request request = {.form = form, .lesson = lesson};
	bool ok = s->export && s->export(s->export_arg, &request, &text);

	if (!ok)
		buf_printf(err, "the %s was not written: the script did not run to its end", form);
	ok = ok && session_replace_file(s, w->path, buf_bytes(&text), err);
	if (ok) {
		session_wrote_file(s, w->path);
		if (branch_has_password(s->player, 0))
			session_warn_of_password(s, w->path, "may show");
		buf_printf(&s->notice, "exported the %s to %s: print it from a browser", form,
			   w->path);
	}
	return ok;
}

/* A page must not give away the user's attempt, but a loaded file may be a worked solution. */
static enum lesson_content page_content(const struct session *s)
{
	return player_has_attempt(s->player, false) ? LESSON_LOADED_SCRIPT : LESSON_CURRENT;
}

static void tell_of_attempt(struct session *s, const char *path, enum lesson_content content)
{
	if (content == LESSON_LOADED_SCRIPT)
		buf_printf(session_warning(s),
			   "note: %s omits your attempt: `save FILE` writes it as a script", path);
	else if (content == LESSON_CURRENT && player_has_attempt(s->player, true))
		buf_printf(session_warning(s),
			   "note: %s contains the loaded attempt: --no-answers omits it", path);
}

static bool export_page(struct session *s, struct player *lesson, const char *path,
			enum lesson_content content, struct buf *err)
{
	scoped(buf) page = {0}, text = {0};

	if (player_excerpt_has(s->player, from_is_in)) {
		buf_puts(err, "a page cannot read the file of `new --from`: use `save FILE`, or "
			      "export a picture or a worksheet");
		return false;
	}
	bool ok = ready_page(&page, err);

	if (ok)
		lesson_put_page(lesson, buf_bytes(&page), content, &text);
	ok = ok && session_replace_file(s, path, buf_bytes(&text), err);
	if (ok) {
		session_wrote_file(s, path);
		if (player_excerpt_has(s->player, command_has_password))
			session_warn_of_password(s, path, "contains");
		tell_of_attempt(s, path, content);
		buf_printf(&s->notice,
			   "exported a page to %s: a browser opens it, and needs no network", path);
	}
	return ok;
}

/* Returns false, with a message, if the file would lack a typed question. */
static bool can_export_questions(const struct player *p, struct buf *err)
{
	if (typed_lesson_follows_exercise(p))
		buf_puts(err, "this branch begins with an exercise, so the file would lack your "
			      "questions. Type `save FILE`, delete its lines above `new`, and "
			      "export it after `demo FILE` (in a browser, press Open)");
	else if (typed_lesson_put_loss(err, p, "this branch"))
		buf_puts(err, ". To export it as it is, type `save FILE`, then `demo FILE` (in a "
			      "browser, press Open)");
	else
		return true;
	return false;
}

static bool export_html(struct session *s, const struct to_write *w, struct buf *err)
{
	if (!can_export_questions(s->player, err))
		return false;
	bool is_typed = typed_lesson_exists(s->player);
	struct player *lesson = is_typed ? typed_lesson_open(s->player, w->path) : s->player;

	if (!lesson) {
		buf_printf(err, "%s was not written: the script did not run to its end", w->path);
		return false;
	}
	bool is_printed = w->handout == HANDOUT_WORKSHEET || w->handout == HANDOUT_KEY;
	enum lesson_content content = w->handout ? LESSON_WITHOUT_ANSWERS : page_content(s);
	bool ok = is_printed ? export_worksheet(s, lesson, w, err)
			     : export_page(s, lesson, w->path, content, err);

	if (is_typed)
		player_free(lesson);
	return ok;
}

static bool run_export(struct session *s, const struct typed *t)
{
	struct to_write w = what_to_write(t);
	const char *form = w.path ? export_format_of(w.path) : NULL;
	bool ok = form != NULL;

	if (!w.path)
		return typed_wrong(t);
	if (!form)
		buf_printf(t->err,
			   "unknown export format for %s: expected .txt, .ans, .svg, .cast, .scope "
			   "or .html",
			   w.path);
	ok = ok && flags_suit_format(&w, form, t->err) &&
	     (!w.handout || can_hand_out(s->player, &w, form, t->err)) &&
	     may_write(s, t, &w, w.path);
	if (ok && strcmp(form, "scope") == 0)
		ok = save_script(s, t, &w);
	else if (ok && strcmp(form, "html") == 0)
		ok = export_html(s, &w, t->err);
	else if (ok)
		ok = export_picture(s, &w, form, t->err);
	free(w.path);
	return ok;
}

/* --- */

bool session_write_targets(const struct session *s, const struct command_line *l, struct buf *paths)
{
	if (l->row != &cmd_save && l->row != &cmd_export &&
	    (l->row != &cmd_record || ends_recording(s, l)))
		return false;
	struct to_write w = what_to_write(&(struct typed){.l = l});
	if (!w.path)
		return false;
	buf_add(paths, w.path, strlen(w.path) + 1);
	for (size_t i = 0; w.all && i < player_branches(s->player); i++) {
		const char *name = player_branch_at(s->player, i);
		if (strcmp(name, player_branch_name(s->player)) == 0)
			continue;
		branch_path(paths, w.path, name);
		buf_putc(paths, 0);
	}
	free(w.path);
	return w.force;
}

#define FORCE                                                                                      \
	{.name = "force",                                                                          \
	 .type = FLAG_BOOL,                                                                        \
	 .help = "overwrite a file that this session did not create"}

static const struct flag_row force[] = {FORCE};
static const struct flag_row save_flags[] = {
    FORCE,
    {.name = "all",
     .type = FLAG_BOOL,
     .help = "also save each of the session's other branches, as FILE-BRANCH.scope"},
    {.name = "solutions",
     .type = FLAG_BOOL,
     .help = "save all solved exercises instead, by default to solutions.scope"},
};

static const struct flag_row export_flags[] = {
    FORCE,
    {.name = "whole",
     .type = FLAG_BOOL,
     .help = "export the whole timeline (the message diagram) instead of the screen"},
    {.name = "animate",
     .type = FLAG_BOOL,
     .help = "export an animation of all steps up to this one (.svg)"},
    {.name = "size",
     .type = FLAG_STRING,
     .help = "draw at this size instead of the screen's, as in --size=120x40"},
    {.name = "worksheet",
     .type = FLAG_BOOL,
     .help = "write a printable handout with the demo's pictures and questions (.html)"},
    {.name = "answer-key",
     .type = FLAG_BOOL,
     .help = "write a printable handout that includes the answers (.html)"},
    {.name = "no-answers",
     .type = FLAG_BOOL,
     .help = "omit the answers from the interactive page (.html)"},
};

const struct command_row cmd_record = {
    .name = "record",
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .unnoted = true,
    .usage = "record <file> [--force] | record off",
    .summary = "Writes the session to a script, and updates the file after each command",
    .description = "A command that only displays something is written if it has --keep, as in "
		   "`show locks --keep`, or if it is the first command after a typed question, "
		   "unless a command such as get, put or wait follows in that step. "
		   "`etcdscope run --verify` checks the script.",
    .example = "record lesson.scope",
    .arguments = "@file",
    .flags = force,
    .nflags = 1,
    .on_session = run_record,
};

const struct command_row cmd_save = {
    .name = "save",
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .unnoted = true,
    .usage = "save <file> [--all | --solutions] [--force]",
    .summary = "Saves the session's commands and their output as a script (current branch only; "
	       "see `help branch`)",
    .description = "Commands that you have stepped back over are saved too; `undo` takes them out.",
    .example = "save lesson.scope",
    .arguments = "@file",
    .flags = save_flags,
    .nflags = sizeof save_flags / sizeof *save_flags,
    .on_session = run_save,
};

const struct command_row cmd_export = {
    .name = "export",
    .modes = IN_ANY_MODE,
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .unnoted = true,
    .usage = "export <file> [--whole | --animate | --worksheet | --answer-key | --no-answers] "
	     "[--size=WxH] [--force]",
    .summary = "Exports the screen or the session to a file",
    .description = "The file name's extension selects the format. A .txt, .ans or .svg file is a "
		   "picture of the screen, a .cast file is an asciinema recording, and a .scope "
		   "file is a script of the session. An .html file is an interactive web page, or "
		   "a printable handout if you give --worksheet or --answer-key.",
    .example = "export screen.txt",
    .arguments = "@file",
    .flags = export_flags,
    .nflags = sizeof export_flags / sizeof *export_flags,
    .on_session = run_export,
};

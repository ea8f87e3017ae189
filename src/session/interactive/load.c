/* A script or a demo takes the place of what the player shows; the journal gets its text. */
#include <ctype.h>
#include <errno.h>
#include <stdio.h>

#include "base/decimal.h"
#include "base/path.h"
#include "base/text.h"
#include "session/interactive/course.h"
#include "session/interactive/exercises.h"
#include "session/interactive/lesson_search.h"
#include "session/exercise/grade.h"
#include "session/exercise/open.h"
#include "session/player/exercises.h"
#include "session/player/loader.h"
#include "session/script/naming.h"
#include "session/script/rows.h"
#include "session/interactive/files.h"
#include "session/interactive/session_state.h"
#include "session/player/long_runs.h"
#include "session/script/script_file.h"
#include "shell/interpreter/spelling.h"

static void set_title(struct session *s, int number, const char *title)
{
	scoped(buf) text = {0};

	demos_put_title(&text, number, title);
	player_set_title(s->player, buf_str(&text));
}

static void take_lesson_title(struct session *s, struct bytes line)
{
	scoped(buf) title = {0};

	buf_put_bytes(&title, demos_plain_title(line));
	if (title.n && player_is_lesson(s->player))
		player_set_title(s->player, title.p);
}

static void run_set_up(struct session *s, const struct scope *scope)
{
	player_batch_progress(s->player, true);
	player_load_checked(s->player, scope);
	player_batch_progress(s->player, false);
}

static bool names_host_file(struct bytes command)
{
	scoped(command_line) l = {0};
	bool names = false;

	command_line_peek(&l, command);
	for (size_t i = 0; i < l.nargs; i++)
		names = names || bytes_starts(l.args[i], BYTES("--to-host"));
	return names;
}

/* The step still prints "Snapshot saved", for the simulated file. */
static void warn_of_host_snapshot(struct session *s, const struct scope *scope)
{
	for (size_t i = 0; i < scope->items.n; i++) {
		const struct scope_item *it = &scope->items.v[i];
		if (it->row && it->row->writes_to_host && names_host_file(it->text)) {
			scope_error(session_warning(s), scope->name, it->line,
				    "stepping through a script writes no --to-host file: use "
				    "source or `etcdscope run`");
			return;
		}
	}
}

static void put_unknown_exercise(struct buf *out, struct bytes name, const char *script_path)
{
	buf_puts(out, "unknown exercise ");
	text_quote(out, name);
	buf_puts(out, ": `exercise` lists the known ones. For another, open its file with `demo "
		      "FILE`, then type `demo ");
	spelling_put_word(out, bytes_of(script_path));
	buf_putc(out, '`');
}

/* A first line `exercise NAME` must name a valid exercise. */
static bool check_exercise(struct session *s, const struct scope *scope, struct buf *err)
{
	scoped(command_line) first = {0};
	scoped(buf) why = {0};
	bool ok = !command_line_peek(&first, scope_first_command(scope)) ||
		  first.row != &cmd_open_exercise || exercise_named_by(&s->exercises, &first, &why);

	if (!ok && first.nargs && !catalog_named(&s->exercises, first.args[0])) {
		buf_clear(&why);
		put_unknown_exercise(&why, first.args[0], scope->name);
	}
	if (!ok)
		scope_error(err, scope->name, line_at(scope->text.p, first.text.p), why.p);
	return ok;
}

/* The player passes over a command that the exercise does not allow. */
static void warn_of_rejection(struct session *s, const char *name, struct bytes text)
{
	scoped(grade) g = grade_submission(&s->exercises, text, GRADE_WITHOUT_SEARCH);

	if (g.verdict == VERDICT_REJECTED && g.line > 0)
		scope_error(session_warning(s), name, (size_t)g.line, buf_str(&g.message));
}

/* A solved exercise has told of its solution's file, and nobody returns to wrong answers. */
static bool is_worth_returning_to(const struct session *s)
{
	const struct exercise *e = player_exercise(s->player);

	return !s->is_solved && !(e && e->kind == EXERCISE_PREDICT);
}

static bool load_script(struct session *s, const char *name, struct bytes text, struct buf *err)
{
	struct scope scope;
	struct player_loader loader;
	struct demo d = {0};
	struct buf kept = {0};
	bool tells_of_kept = is_worth_returning_to(s);
	bool ok = scope_parse(&scope, name, text, err);

	ok = ok && check_exercise(s, &scope, err);
	player_loader_init(&loader, s->player, &scope);
	/* A journal has only scripts that its writer accepted. */
	if (s->script_then.n)
		line_reader_trust(&loader.resolver.reader);
	ok = ok && player_loader_read(&loader, SIZE_MAX, err);
	ok = ok && session_keep_typed(s, &kept, err) && session_copy_recording(s, err);
	scope_free(&scope);
	if (ok) {
		run_set_up(s, &loader.resolver.script);
		session_keep_script_variables(s, &loader.resolver.reader.pasted.variables);
		warn_of_host_snapshot(s, &loader.resolver.script);
		resolver_put_note(&s->warning, &loader.resolver);
		if (player_exercise(s->player) && !s->restoring)
			warn_of_rejection(s, name, text);
	}
	player_loader_free(&loader);
	if (ok && (tells_of_kept || s->work_at_risk))
		buf_put_bytes(err, buf_bytes(&kept));
	buf_free(&kept);
	if (!ok)
		return false;
	struct bytes heading = BYTES("");
	scope_next_line(&text, &heading);
	demos_describe(&d, heading);
	s->loads++;
	s->has_reloaded = false;
	buf_clear(&s->open_file);
	s->work_at_risk = 0;
	s->has_annotations = false;
	set_title(s, d.number, d.title[0] ? d.title : base_name(name));
	if (!d.title[0]) {
		take_lesson_title(s, heading);
		snprintf(d.title, sizeof d.title, "%s", base_name(name));
	}
	s->loaded = d;
	s->noted.exercise = NULL;
	s->menu.v.n = 0;
	session_note_solved(s); /* opening a solution is not solving */
	session_locate_in_course(s);
	return true;
}

/* `version` is the etcd version for an exercise. */
static bool load_text(struct session *s, const char *name, struct bytes text, unsigned version,
		      struct buf *err)
{
	scoped(buf) line = {0};

	if (!exercise_is_text(text))
		return load_script(s, name, text, err);
	struct exercise *e =
	    s->script_then.n ? exercise_load_stored(name, text) : exercise_load(name, text);
	if (e->error || s->host) {
		buf_puts(err,
			 e->error ? e->error : "exercises are not available while serving clients");
		exercise_free(e);
		return false;
	}
	buf_printf(&line, "exercise %s\n", catalog_add(&s->exercises, e)->name);
	if (version != player_default_version(s->player))
		name_version_in_commands(&line, version);
	return load_script(s, name, buf_bytes(&line), err);
}

bool session_load_text(struct session *s, const char *name, struct bytes text, struct buf *err)
{
	return load_text(s, name, text, player_default_version(s->player), err);
}

static bool file_has_text(const char *path, struct bytes text)
{
	scoped(buf) file = {0};

	return files_stamp(path).size > 0 && script_read_file(&file, path) == 0 &&
	       bytes_eq(buf_bytes(&file), text);
}

/* A lesson that is opened by name may come from a file of the user, or be built in. */
static void own_lesson_file(struct session *s, const char *path, struct bytes text)
{
	if (files_is_file(path))
		files_absolute(&s->open_file, path);
	if (file_has_text(path, text))
		session_owns_authored(s, path);
}

void session_wrote_load(struct session *s, const char *path, struct bytes text, struct buf *err)
{
	scoped(buf) whole = {0};

	files_absolute(&whole, path);
	buf_put_bytes(&s->open_file, buf_bytes(&whole));
	if (!s->executing)
		journal_load(s->journal, buf_str(&whole), err);
	journal_script(s->journal, text, err);
	if (!s->executing)
		journal_end(s->journal, false, err);
	if (!s->script_then.n || file_has_text(path, text))
		session_owns_authored(s, path);
	session_remember_place(s);
}

/* The text that a script had when its session broke off; its file may be another one now. */
static bool was_then(const struct session *s, struct buf *text)
{
	buf_put_bytes(text, s->script_then);
	return s->script_then.n > 0;
}

bool session_load_file(struct session *s, const char *path, struct buf *err)
{
	scoped(buf) text = {0};
	bool ok = was_then(s, &text) || script_read_file(&text, path) == 0;

	if (!ok) {
		int error = errno;

		script_put_read_error(err, path, error, buf_bytes(&text));
		if (error == ENOENT)
			buf_puts(err, *files_advice_if_missing ? files_advice_if_missing
							       : ": see `etcdscope --help`");
	}
	ok = ok && session_load_text(s, path, buf_bytes(&text), err);
	if (ok)
		session_wrote_load(s, path, buf_bytes(&text), err);
	return ok;
}

unsigned session_loads(const struct session *s)
{
	return s->loads;
}

const struct demo *session_next_demo(struct session *s)
{
	size_t current = session_current_demo(s);

	if (session_course_unit(s))
		return session_course_next(s);
	return current != SIZE_MAX && current + 1 < s->demos.v.n ? &s->demos.v.v[current + 1]
								 : NULL;
}

/* The program's demos tell of three members where they name no number, whatever --members says. */
enum { DEMO_MEMBERS = 3 };

static void name_members(struct buf *text)
{
	struct bytes rest = buf_bytes(text), line;
	struct buf out = {0};
	bool begun = false;

	while (scope_next_line(&rest, &line)) {
		enum line_kind kind = scope_line_kind(line);
		bool is_new = kind == LINE_COMMAND && command_row_of(line) == &cmd_new;
		bool begins = kind == LINE_COMMAND || kind == LINE_QUESTION;
		if (begins && !begun && !is_new)
			buf_printf(&out, "new --members=%d\n", DEMO_MEMBERS);
		begun = begun || begins;
		buf_put_bytes(&out, line);
		if (is_new && !bytes_find(line, BYTES("--members")))
			buf_printf(&out, " --members=%d", DEMO_MEMBERS);
		buf_putc(&out, '\n');
	}
	buf_free(text);
	*text = out;
}

/* In the course, the command is `demo course`, so that --restore follows the course too.  The text decides
 * which lesson it restores. */
static void journal_loaded(struct session *s, const char *command, const char *which,
			   struct bytes text, struct buf *err)
{
	scoped(buf) line = {0};

	if (session_course_position(s))
		buf_puts(&line, "demo course");
	else
		buf_printf(&line, "%s %s", command, which);
	if (!s->executing)
		journal_begin(s->journal, buf_bytes(&line), err);
	journal_script(s->journal, text, err);
	if (!s->executing)
		journal_end(s->journal, false, err);
	session_remember_place(s);
}

bool session_load_exercise_on(struct session *s, const char *which, unsigned version,
			      struct buf *err)
{
	const struct exercise *e = session_exercise_named(s, which);

	if (!e && !s->script_then.n) {
		buf_printf(err,
			   "unknown exercise \"%s\": `exercise` lists them, and `demo FILE` "
			   "opens a file",
			   which);
		return false;
	}
	struct bytes text = s->script_then.n ? s->script_then : e->source;
	bool ok = load_text(s, e ? e->path : which, text, version, err);
	if (ok && e)
		own_lesson_file(s, e->path, text);
	if (ok)
		journal_loaded(s, "exercise", which, text, err);
	return ok;
}

bool session_load_exercise(struct session *s, const char *which, struct buf *err)
{
	return session_load_exercise_on(s, which, player_default_version(s->player), err);
}

/* NULL: no demo has that name. */
static const struct demo *find_demo(const struct session *s, const char *which)
{
	scoped(buf) ignored = {0};

	return demos_named(&s->demos, which, &ignored);
}

/* A name that means a demo or a file keeps that meaning. */
static bool means_exercise(struct session *s, const char *which)
{
	return !find_demo(s, which) && !isdigit((unsigned char)which[0]) &&
	       session_exercise_named(s, which);
}

bool session_means_lesson_list(struct session *s, const char *which)
{
	const struct demo *list;

	if (strcmp(which, "list") != 0)
		return false;
	session_demos(s, &list);
	return !find_demo(s, which) && !demos_means_file(&s->demos, which) &&
	       !means_exercise(s, which);
}

bool session_load_in_course(struct session *s, const char *id, struct buf *err)
{
	bool was_followed = s->course.is_followed;

	s->course.is_followed = true; /* before the load, which writes the journal */
	bool ok = id[0] == 'e' ? session_load_exercise(s, id, err) : session_load_demo(s, id, err);
	s->course.is_followed = ok || was_followed;
	return ok;
}

static bool load_course(struct session *s, struct buf *err)
{
	scoped(buf) which = {0};

	demos_put_argument(&which, session_course_resume(s));
	return session_load_in_course(s, which.p, err);
}

bool session_resolve_lesson(struct session *s, const char *which, struct buf *argument,
			    struct buf *err)
{
	const struct demo *list;
	scoped(buf) candidates = {0};

	session_demos(s, &list);
	bool is_name = find_demo(s, which) || demos_means_file(&s->demos, which) ||
		       means_exercise(s, which) || strcmp(which, "course") == 0 ||
		       decimal_is_integer(bytes_of(which));

	if (!is_name && demos_of_topic(which))
		buf_puts(argument, demos_of_topic(which));
	else if (!is_name)
		lesson_find_by_title(s, which, argument, &candidates);
	if (!argument->n)
		buf_puts(argument, which);
	buf_put_bytes(err, buf_bytes(&candidates));
	return !candidates.n;
}

static bool load_lesson(struct session *s, const char *which, struct buf *err)
{
	scoped(buf) text = {0};

	if (demos_means_file(&s->demos, which))
		return session_load_file(s, which, err);
	if (means_exercise(s, which))
		return session_load_exercise(s, which, err);
	if (strcmp(which, "course") == 0 && !find_demo(s, which) && session_course_resume(s))
		return load_course(s, err);
	bool then = was_then(s, &text);
	const struct demo *d = then ? NULL : demos_named(&s->demos, which, err);
	bool ok = then || (d && demos_read(d, &text, err));
	bool other_size = ok && d && !d->own && s->members != DEMO_MEMBERS;
	if (other_size)
		name_members(&text);
	ok = ok && session_load_text(s, d ? d->path : which, buf_bytes(&text), err);
	if (ok && other_size)
		buf_printf(err, "%sA demo sets its own number of members; `new` gives you %u.",
			   err->n ? " " : "", s->members);
	if (ok && find_demo(s, which))
		own_lesson_file(s, find_demo(s, which)->path, buf_bytes(&text));
	if (ok)
		journal_loaded(s, "demo", which, buf_bytes(&text), err);
	return ok;
}

bool session_load_demo(struct session *s, const char *which, struct buf *err)
{
	scoped(buf) argument = {0}, candidates = {0};

	if (s->host) {
		buf_puts(err, "demos are not available while serving clients: run `etcdscope demo` "
			      "in another terminal");
		return false;
	}
	/* A journal has the lesson's text, whatever its words select now. */
	if (session_resolve_lesson(s, which, &argument, &candidates) || s->script_then.n)
		return load_lesson(s, buf_str(&argument), err);
	buf_put_bytes(err, buf_bytes(&candidates));
	return false;
}

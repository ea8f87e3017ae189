/* `etcdscope run`: scripts without a screen, each in a new world.
 *
 * Printing reads a script as a stream and runs a command at a time; the other modes need the whole
 * file, since they write it again (rerun.c).
 */
#include "session/run/run.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/split.h"
#include "base/text.h"
#include "session/exercise/notes.h"
#include "session/script/migrate.h"
#include "session/script/naming.h"
#include "session/script/password_words.h"
#include "session/script/reader.h"
#include "base/os/replace.h"
#include "session/script/release.h"
#include "session/script/script_file.h"
#include "session/run/rerun.h"
#include "session/run/runner.h"

struct run {
	const struct run_options *o;
	struct sink out;
	struct attempt noted; /* as the notes so far describe it */
	size_t passed, failed;
	int status;
};

static void worse(struct run *r, int status)
{
	if (status > r->status)
		r->status = status;
}

static void complain(struct run *r, struct bytes text, int status)
{
	sink_flush(&r->out);
	message_put(text);
	worse(r, status);
}

static void complain_unreadable(struct run *r, const char *name, int error, struct bytes read)
{
	struct buf text = {0};

	script_put_read_error(&text, name, error, read);
	complain(r, buf_bytes(&text), PROGRAM_USAGE);
	buf_free(&text);
}

static bool is_standard_input(const char *name)
{
	return strcmp(name, "-") == 0;
}

static int open_script(struct run *r, const char *name)
{
	struct stat st;
	int fd = is_standard_input(name) ? STDIN_FILENO : open(name, O_RDONLY | O_CLOEXEC);
	int why = fd < 0 ? errno : fstat(fd, &st) < 0 ? errno : S_ISDIR(st.st_mode) ? EISDIR : 0;

	if (!why && !is_standard_input(name) && text_file_is_too_large(fd))
		why = EFBIG;
	if (!why)
		return fd;
	complain_unreadable(r, name, why, BYTES(""));
	if (fd > STDIN_FILENO)
		close(fd);
	return -1;
}

/* Returns the options with which a script runs. */
static struct run_options options_for(const struct run *r, bool has_old_default)
{
	struct run_options o = *r->o;

	if (has_old_default)
		config_set_version(&o.cfg, ETCD_OLD_DEFAULT);
	return o;
}

/* --- printing */

static void print_exercise_notes(struct run *r, const struct runner *x)
{
	const struct attempt *now = runner_attempt(x);
	struct buf notes = {0};

	notes_put_changes(&notes, &r->noted, now);
	if (x->reader.count && x->reader.command.row == &cmd_submit && attempt_takes_program(now)) {
		struct search *search = search_all(now);
		notes_put_search(&notes, now->exercise, search_result(search));
		search_free(search);
	}
	sink_put(&r->out, buf_bytes(&notes));
	r->noted = *now;
	buf_free(&notes);
}

static void print_command(struct run *r, struct runner *x)
{
	sink_put(&r->out, runner_output(x).text);
	if (runner_attempt(x)->exercise || r->noted.exercise)
		print_exercise_notes(r, x);
	if (x->trace_text.n)
		sink_put(&r->out, buf_bytes(&x->trace_text));
}

static void print_warnings(struct run *r, const char *name, size_t line, struct bytes warnings)
{
	for (struct bytes warning; bytes_split(&warnings, '\n', &warning);) {
		struct buf text = {0};

		scope_error(&text, name, line, "");
		buf_put_bytes(&text, warning);
		complain(r, buf_bytes(&text), 0);
		buf_free(&text);
	}
}

/* Call it when the last line's recorded output has been read, since that may expect the error. */
static void warn_of_rejection(struct run *r, struct runner *x, const char *name)
{
	if (x->reader.status.in_line)
		print_warnings(
		    r, name, x->reader.line,
		    BYTES("warning: this command was rejected, and the script continues"));
	x->reader.status.in_line = 0;
}

static bool print_item(struct run *r, struct runner *x, const char *name,
		       const struct scope_item *it, struct bytes following)
{
	struct buf what = {0}, where = {0};

	warn_of_rejection(r, x, name);
	bool is_question = it->kind == ITEM_QUESTION;
	bool ok =
	    is_question ? runner_check_set_up(x, &what) : runner_command(x, it, following, &what);

	if (ok && is_question) {
		runner_question(x);
	} else if (ok) {
		print_command(r, x);
		buf_put_on_new_line(&what, buf_bytes(&x->warnings));
		print_warnings(r, name, it->line, buf_bytes(&what));
	} else {
		scope_error(&where, name, it->line, buf_str(&what));
		complain(r, buf_bytes(&where), PROGRAM_USAGE);
	}
	buf_free(&what);
	buf_free(&where);
	return ok;
}

/* Printing reads a file as it goes.  One that was written anew meanwhile may end in the midst of a
 * line. */
static bool has_shrunk(int fd)
{
	struct stat st;

	return fstat(fd, &st) == 0 && S_ISREG(st.st_mode) && st.st_size < lseek(fd, 0, SEEK_CUR);
}

static void print_script(struct run *r, const char *name, int fd)
{
	struct reader in;
	struct runner x;
	struct scope_item it;
	struct buf err = {0};

	r->noted.exercise = NULL;
	reader_init(&in, name, fd);
	int got = reader_find_question(&in, &err);
	struct run_options o = options_for(r, in.has_old_default);

	runner_init(&x, &o, name, got == 0, r->o->trace != TRACE_NONE);
	line_reader_set_release(&x.reader, buf_bytes(&in.release));
	in.note = &x.reader.note;
	in.status = &x.reader.status;
	for (bool continues = got >= 0; continues;) {
		if (r->out.terminal || !reader_has_line(&in))
			sink_flush(&r->out);
		got = reader_next(&in, &it, &err);
		continues = got > 0 && print_item(r, &x, name, &it, reader_following(&in)) &&
			    !x.reader.has_quit && !x.violated && !r->out.error;
	}
	warn_of_rejection(r, &x, name);
	if (got == 0 && has_shrunk(fd)) {
		buf_printf(&err, "%s:%zu: the file became shorter while it ran: run it again", name,
			   in.line);
		got = -1;
	}
	if (got < 0)
		complain(r, buf_bytes(&err), PROGRAM_USAGE);
	buf_clear(&err);
	buf_printf(&err, "%s: ", name);
	sink_flush(&r->out); /* before the transcript's note */
	if (!runner_end(&x, &err))
		complain(r, buf_bytes(&err), PROGRAM_FAILED);
	worse(r, script_status_of(&x.reader.status));
	buf_free(&err);
	runner_free(&x);
	reader_free(&in);
}

/* --- on a target */

static void print_scope(struct run *r, const struct scope *scope)
{
	struct runner x;
	bool ok = true;

	runner_init(&x, r->o, scope->name, !scope->has_questions, false);
	for (size_t i = 0; ok && i < scope->items.n && !x.reader.has_quit && !r->out.error; i++) {
		const struct scope_item *it = &scope->items.v[i];
		if (it->kind == ITEM_COMMAND || it->kind == ITEM_QUESTION)
			ok = print_item(r, &x, scope->name, it, scope_following(scope, it->text));
		sink_flush(&r->out);
	}
	warn_of_rejection(r, &x, scope->name);
	worse(r, script_status_of(&x.reader.status));
	runner_free(&x);
}

/* Has the target check the script, and runs it for RUN_PRINT.  Returns whether it is still to run. */
static bool begin_on_target(struct run *r, const char *name, struct bytes text)
{
	const struct run_target *target = r->o->target;
	struct buf err = {0};
	struct scope scope = {0};
	int status = scope_parse(&scope, name, text, &err)
			 ? target->prepare(target->arg, &scope, &err)
			 : PROGRAM_USAGE;

	if (status != PROGRAM_FINE) {
		complain(r, buf_bytes(&err), status);
		r->failed++;
	} else if (r->o->mode == RUN_PRINT) {
		print_scope(r, &scope);
	}
	scope_free(&scope);
	buf_free(&err);
	return status == PROGRAM_FINE && r->o->mode != RUN_PRINT;
}

/* --- running again */

/* replace_file needs only the directory's permission. */
static bool is_writable(const char *name, struct buf *err)
{
	struct stat st;

	if (stat(name, &st) != 0 || st.st_mode & (S_IWUSR | S_IWGRP | S_IWOTH))
		return true;
	buf_printf(err, "%s is read-only and was not updated: make it writable with chmod u+w",
		   name);
	return false;
}

static void count(struct run *r, const char *name, enum rerun_result result, struct buf *out,
		  const struct script_form *form)
{
	bool bad = result == RERUN_BROKEN || result == RERUN_VIOLATED ||
		   (r->o->mode == RUN_VERIFY && result == RERUN_DIFFERS);

	r->passed += !bad;
	r->failed += bad;
	if (bad)
		worse(r, PROGRAM_FAILED);
	if (r->o->mode == RUN_UPDATE && result == RERUN_DIFFERS) {
		struct buf err = {0}, file = {0};
		release_stamp(out);
		script_encode(&file, buf_bytes(out), form);
		if (!is_writable(name, &err) || !replace_file(name, buf_bytes(&file), &err))
			complain(r, buf_bytes(&err), PROGRAM_USAGE);
		buf_free(&file);
		buf_free(&err);
	}
	if (r->o->mode == RUN_VERIFY)
		sink_put(&r->out, buf_bytes(out));
}

static int status_of_message(enum rerun_result result)
{
	if (result == RERUN_BROKEN)
		return PROGRAM_USAGE;
	return result == RERUN_VIOLATED ? PROGRAM_FAILED : PROGRAM_FINE;
}

/* The migration adds and removes no line. */
static void note_migration(struct run *r, const char *name, struct bytes before, struct bytes after)
{
	struct buf note = {0};
	struct bytes old, new;

	for (size_t n = 1; bytes_split(&before, '\n', &old) && bytes_split(&after, '\n', &new);
	     n++) {
		if (bytes_eq(old, new))
			continue;
		buf_clear(&note);
		buf_printf(
		    &note,
		    "%s:%zu: note: the line is rewritten to keep its meaning; it was: ", name, n);
		text_safe(&note,
			  command_has_password(old) ? BYTES("a command with a password") : old,
			  false);
		complain(r, buf_bytes(&note), PROGRAM_FINE);
	}
	buf_free(&note);
}

static bool migrate(struct run *r, const char *name, struct buf *text)
{
	struct buf before = {0};

	if (r->o->mode == RUN_UPDATE)
		buf_put_bytes(&before, buf_bytes(text));
	bool has_changed = migrate_file(text);

	if (has_changed && before.n)
		note_migration(r, name, buf_bytes(&before), buf_bytes(text));
	buf_free(&before);
	return has_changed;
}

/* Names the version in the updated script.  Returns whether that has changed it. */
static bool name_updated(const struct run_options *o, const char *name, struct buf *script)
{
	scoped(buf) again = {0}, ignored = {0};

	if (!name_version(script, o->cfg.etcd_version))
		return false;
	/* Pictures of the screen show the script's commands. */
	if (rerun(o, name, buf_bytes(script), &again, NULL, &(int){0}, &ignored) == RERUN_DIFFERS) {
		buf_clear(script);
		buf_put_bytes(script, buf_bytes(&again));
	}
	return true;
}

static void rerun_text(struct run *r, const char *name, struct buf *text)
{
	struct script_form form = script_decode(text);
	bool is_migrated = !r->o->target && !is_standard_input(name) && migrate(r, name, text);
	struct buf out = {0}, err = {0};
	bool flow = r->o->mode == RUN_TRANSCRIPT;

	if (text_invalid_line(buf_bytes(text))) {
		complain_unreadable(r, name, EILSEQ, buf_bytes(text));
		r->failed++;
		return;
	}
	if (r->o->target && !begin_on_target(r, name, buf_bytes(text)))
		return;
	int status = PROGRAM_FINE;
	struct run_options o = options_for(r, script_has_old_default(buf_bytes(text)));
	enum rerun_result result =
	    rerun(&o, name, buf_bytes(text), &out, flow ? &r->out : NULL, &status, &err);

	if (flow) {
		sink_put(&r->out, buf_bytes(&out));
		worse(r, status);
	}
	if (o.mode == RUN_UPDATE && (result == RERUN_SAME || result == RERUN_DIFFERS)) {
		bool is_named = !o.target && name_updated(&o, name, &out);

		if (is_migrated || is_named)
			result = RERUN_DIFFERS;
	}
	count(r, name, result, &out, &form);
	if (err.n)
		complain(r, buf_bytes(&err), status_of_message(result));
	buf_free(&out);
	buf_free(&err);
}

/* The whole script is read first: an editor may write the file while it runs. */
static void rerun_script(struct run *r, const char *name, int fd)
{
	struct buf text = {0};

	if (text_read_raw(&text, fd) == 0) {
		rerun_text(r, name, &text);
	} else {
		complain_unreadable(r, name, errno, BYTES(""));
		r->failed++;
	}
	buf_free(&text);
}

static void run_script(struct run *r, const char *name)
{
	int fd = open_script(r, name);

	if (fd < 0) {
		r->failed++;
		return;
	}
	if (r->o->mode == RUN_PRINT && !r->o->target)
		print_script(r, name, fd);
	else
		rerun_script(r, name, fd);
	if (!is_standard_input(name))
		close(fd);
}

int run_files(const struct run_options *o, char *const *files, size_t n)
{
	struct run r = {.o = o};
	struct buf last = {0};

	sink_init(&r.out, STDOUT_FILENO);
	for (size_t i = 0; i < n && !r.out.error; i++)
		run_script(&r, files[i]);
	if (o->mode == RUN_VERIFY) {
		buf_printf(&last, "%zu passed, %zu failed\n", r.passed, r.failed);
		sink_put(&r.out, buf_bytes(&last));
		buf_free(&last);
	}
	int error = sink_end(&r.out);
	if (error) {
		message_printf("standard output cannot be written: %s", strerror(error));
		worse(&r, PROGRAM_FAILED);
	}
	return r.status;
}

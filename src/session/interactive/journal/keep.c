/* Nothing that a person typed is silently lost, either by loading a script or by leaving.
 *
 * A script replaces all that the player holds.  Whatever was typed before goes into files in the
 * state directory first.  The latest work is in work-1.scope, or the first such number that is free.
 * Each other branch in which something was typed is beside it, as in work-1-main.scope.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/path.h"
#include "session/interactive/builtin.h"
#include "session/interactive/course.h"
#include "session/interactive/files.h"
#include "session/interactive/session_state.h"
#include "session/player/exercises.h"
#include "session/script/release.h"
#include "shell/interpreter/spelling.h"

/* --- the files */

struct kept {
	struct buf stem; /* DIRECTORY/work-N */
	struct buf path; /* of the latest work */
	size_t latest;	 /* its branch */
	size_t commands; /* the number of typed commands in that file */
};

static void kept_free(struct kept *k)
{
	buf_free(&k->stem);
	buf_free(&k->path);
}

/* Comments alone count only at a terminal, and after a restore, which deletes their journal.  A piped
 * script would otherwise leave a file at each load. */
static bool needs_file(const struct session *s, size_t i)
{
	bool keeps_text = s->remembers_version || s->restored;

	return player_branch_typed(s->player, i) ||
	       (keeps_text && player_branch_is_annotated(s->player, i));
}

/* The present branch, even after `undo`, or its nearest ancestor with a typed command, or else the newest branch that
 * needs a file.  There must be one. */
static size_t latest_branch(const struct session *s)
{
	const struct player *p = s->player;
	size_t i = 0;

	while (strcmp(player_branch_at(p, i), player_branch_name(p)) != 0)
		i++;
	if (player_is_in_empty_branch(p) && player_typed_with_shared(p))
		return i;
	for (; i != SIZE_MAX; i = player_branch_line(p, i).parent)
		if (player_branch_typed(p, i))
			return i;
	for (i = player_branches(p) - 1; !needs_file(s, i);)
		i--;
	return i;
}

/* If branch i needs a file beside that of the latest work, sets its path and returns true. */
static bool other_path(struct buf *path, const struct kept *k, const struct session *s, size_t i)
{
	if (i == k->latest || !needs_file(s, i))
		return false;
	buf_clear(path);
	buf_printf(path, "%s-%s.scope", k->stem.p, player_branch_at(s->player, i));
	return true;
}

/* The other branches of an earlier session stay if the user moves its work-N.scope away. */
static bool is_other_path_taken(const struct kept *k, const struct session *s)
{
	struct buf path = {0};
	bool is_taken = false;

	for (size_t i = 0; !is_taken && i < player_branches(s->player); i++)
		is_taken = other_path(&path, k, s, i) && access(path.p, F_OK) == 0;
	buf_free(&path);
	return is_taken;
}

/* Creates the file, so that a session that ends at the same instant takes another name. */
static bool is_taken(const char *path)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

	if (fd < 0)
		return errno == EEXIST;
	close(fd);
	return false;
}

static void choose_names(struct kept *k, const struct session *s, const char *directory)
{
	for (unsigned number = 1;; number++) {
		buf_clear(&k->stem);
		buf_printf(&k->stem, "%s/work-%u", directory, number);
		buf_clear(&k->path);
		buf_printf(&k->path, "%s.scope", k->stem.p);
		if (!is_other_path_taken(k, s) && !is_taken(k->path.p))
			return;
	}
}

static bool write_branch(struct session *s, size_t i, const char *path, struct buf *err)
{
	player_switch(s->player, player_branch_at(s->player, i));
	return session_write_branch(s, path, err);
}

static bool write_in(struct session *s, const char *directory, struct kept *k, struct buf *err)
{
	struct buf path = {0};

	if (err->n) /* another directory has failed */
		buf_puts(err, "; ");
	choose_names(k, s, directory);
	bool ok = write_branch(s, k->latest, k->path.p, err);
	if (files_stamp(k->path.p).size == 0) /* only its name was reserved */
		unlink(k->path.p);
	k->commands = player_typed_with_shared(s->player);
	for (size_t i = 0; ok && i < player_branches(s->player); i++)
		if (other_path(&path, k, s, i))
			ok = write_branch(s, i, path.p, err);
	buf_free(&path);
	return ok;
}

static bool write_in_state(struct session *s, struct kept *k, struct buf *err)
{
	struct buf directory = {0};
	bool ok = files_state(&directory);

	if (ok) {
		files_make_folder(directory.p); /* a failure shows when the file is written */
		ok = write_in(s, directory.p, k, err);
	}
	buf_free(&directory);
	return ok;
}

/* Uses a new directory in $TMPDIR. */
static bool write_in_temporary(struct session *s, struct kept *k, struct buf *err)
{
	const char *tmp = getenv("TMPDIR");
	struct buf directory = {0};

	buf_printf(&directory, "%s/etcdscope-XXXXXX", tmp && *tmp ? tmp : "/tmp");
	bool is_made = mkdtemp(directory.p) != NULL;
	bool ok = is_made && write_in(s, directory.p, k, err);
	if (!ok && is_made)
		rmdir(directory.p);
	buf_free(&directory);
	return ok;
}

/* Writes the files in the first directory that takes them.  False: `err` has each one's reason. */
static bool keep(struct session *s, struct kept *k, struct buf *err)
{
	struct buf here = {0};
	mode_t mask = umask(077); /* there may be passwords among them */

	buf_puts(&here, player_branch_name(s->player));
	k->latest = latest_branch(s);
	bool ok =
	    write_in_state(s, k, err) || write_in_temporary(s, k, err) || write_in(s, ".", k, err);
	player_switch(s->player, here.p);
	umask(mask);
	buf_free(&here);
	return ok;
}

/* --- the messages */

/* Work without a command consists of narration and questions. */
static void put_work(struct buf *out, size_t commands)
{
	if (commands)
		buf_printf(out, "%zu command%s", commands, commands == 1 ? "" : "s");
	else
		buf_puts(out, "text");
}

static void put_subject(struct buf *out, size_t commands)
{
	buf_puts(out, "Your ");
	put_work(out, commands);
	buf_puts(out, commands > 1 ? " are " : " is ");
}

static const char *pronoun(size_t commands)
{
	return commands > 1 ? "them" : "it";
}

static void put_other_branches(struct buf *out, const struct kept *k, const struct session *s)
{
	struct buf path = {0};
	size_t n = 0;

	for (size_t i = 0; i < player_branches(s->player); i++)
		n += other_path(&path, k, s, i);
	if (n == 1)
		buf_printf(out, "; 1 other branch is in %s in the same directory",
			   base_name(path.p));
	else if (n)
		buf_printf(out, "; %zu other branches are in %s-*.scope in the same directory", n,
			   base_name(k->stem.p));
	buf_free(&path);
}

static bool has_work(const struct session *s)
{
	for (size_t i = 0; i < player_branches(s->player); i++)
		if (needs_file(s, i))
			return s->keeps_work && !s->restoring;
	return false;
}

/* Returns true if each branch that needs a file is in one, as `save` would write it now. */
static bool is_all_saved(struct session *s)
{
	struct buf here = {0}, script = {0};
	bool is_saved = s->own_files.n > 0;

	buf_puts(&here, player_branch_name(s->player));
	for (size_t i = 0; is_saved && i < player_branches(s->player); i++) {
		if (!needs_file(s, i))
			continue;
		player_switch(s->player, player_branch_at(s->player, i));
		buf_clear(&script);
		player_write_all(s->player, &script);
		release_stamp(&script);
		is_saved = session_has_file_with(s, buf_bytes(&script));
	}
	player_switch(s->player, buf_str(&here));
	buf_free(&here);
	buf_free(&script);
	return is_saved;
}

static bool is_all_recorded(const struct session *s)
{
	return session_recording(s) && !session_unsaved(s) && player_branches(s->player) == 1;
}

/* No directory takes the commands.  A person gets one chance to save them; a pipe or a script cannot
 * react, and continues.  False: the load is rejected, and `err` says how to continue. */
static bool may_discard(struct session *s, const char *reasons, struct buf *told, struct buf *err)
{
	size_t n = player_typed(s->player);
	bool is_warned = s->work_at_risk == n + 1;

	s->work_at_risk = n + 1;
	if (s->remembers_version && !s->sourcing && !is_warned) {
		buf_puts(err, "loading would discard your ");
		put_work(err, n);
		buf_printf(err,
			   ": type `save FILE%s` with a file on another disk, or load again to "
			   "discard %s; %s",
			   player_branches(s->player) > 1 ? " --all" : "", pronoun(n), reasons);
		return false;
	}
	put_subject(told, n);
	buf_printf(told, "discarded: %s", reasons);
	return true;
}

bool session_keep_typed(struct session *s, struct buf *told, struct buf *err)
{
	struct kept k = {0};
	struct buf reasons = {0};
	bool ok = true;

	if (!has_work(s))
		return true;
	if (keep(s, &k, &reasons)) {
		put_subject(told, k.commands);
		/* After `new`, a title and the first question would no longer begin the script. */
		buf_printf(told, "kept: to return to %s, type `%s ", pronoun(k.commands),
			   s->has_annotations ? "demo" : "new`, then `source");
		spelling_put_word(told, buf_bytes(&k.path));
		buf_puts(told, s->has_annotations ? "`, then `goto end`" : "`");
		put_other_branches(told, &k, s);
	} else if (!is_all_recorded(s) && !is_all_saved(s)) {
		ok = may_discard(s, reasons.p, told, err);
	}
	kept_free(&k);
	buf_free(&reasons);
	return ok;
}

/* An earlier release's text of a built-in exercise has no number, but keeps the name of the built-in file. */
static bool is_built_in(const struct exercise *e)
{
	return e->number || (builtin_solution(e->path) && !files_is_file(e->path));
}

/* The file only names its exercise, which the next session may not know unless it is built in. */
static void put_how_to_reopen(struct buf *out, const struct kept *k, const struct player *p)
{
	const struct exercise *e = player_first_exercise(p);

	if (!e || is_built_in(e)) {
		buf_puts(out, "`etcdscope ");
		path_put_for_shell(out, k->path.p);
		buf_printf(out, "` opens %s again", pronoun(k->commands));
		return;
	}
	struct buf file = {0};

	files_absolute(&file, e->path);
	buf_puts(out, "run `etcdscope demo ");
	path_put_for_shell(out, buf_str(&file));
	buf_free(&file);
	buf_puts(out, "`, then type `demo ");
	spelling_put_word(out, buf_bytes(&k->path));
	buf_putc(out, '`');
}

void session_tell_kept(struct session *s)
{
	struct kept k = {0};
	struct buf told = {0}, reasons = {0};

	if (!has_work(s) || is_all_recorded(s) || is_all_saved(s))
		return;
	if (keep(s, &k, &reasons)) {
		put_subject(&told, k.commands);
		buf_puts(&told, "kept: ");
		put_how_to_reopen(&told, &k, s->player);
		put_other_branches(&told, &k, s);
		if (session_course_position(s))
			buf_puts(&told,
				 "\nTo continue the course instead, run `etcdscope demo course`");
	} else {
		put_subject(&told, player_typed(s->player));
		buf_printf(&told, "not written: %s", reasons.p);
		s->journal_stays = true;
		journal_put_recovery(s->journal, &told);
	}
	message_put(buf_bytes(&told));
	kept_free(&k);
	buf_free(&told);
	buf_free(&reasons);
}

/* Nothing that a person typed is thrown away: not by loading a script or demo, not by leaving.
 *
 * A script replaces all that the player holds.  Whatever was typed before goes into files in the
 * state directory first.  The latest work is in work-1.scope, or the first such number that is free.
 * Each other branch in which something was typed is beside it, as in work-1-main.scope.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/path.h"
#include "session/interactive/files.h"
#include "session/interactive/session_state.h"
#include "session/script/release.h"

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

/* The present branch, or its nearest ancestor in which something was typed, or else the newest such
 * branch.  There must be one. */
static size_t latest_branch(const struct player *p)
{
	size_t i = 0;

	while (strcmp(player_branch_at(p, i), player_branch_name(p)) != 0)
		i++;
	for (; i != SIZE_MAX; i = player_branch_line(p, i).parent)
		if (player_branch_typed(p, i))
			return i;
	for (i = player_branches(p) - 1; !player_branch_typed(p, i);)
		i--;
	return i;
}

/* If branch i needs a file beside that of the latest work, sets its path and returns true. */
static bool other_path(struct buf *path, const struct kept *k, const struct player *p, size_t i)
{
	if (i == k->latest || !player_branch_typed(p, i))
		return false;
	buf_clear(path);
	buf_printf(path, "%s-%s.scope", k->stem.p, player_branch_at(p, i));
	return true;
}

/* The other branches of an earlier session stay if the user moves its work-N.scope away. */
static bool is_other_path_taken(const struct kept *k, const struct player *p)
{
	struct buf path = {0};
	bool is_taken = false;

	for (size_t i = 0; !is_taken && i < player_branches(p); i++)
		is_taken = other_path(&path, k, p, i) && access(path.p, F_OK) == 0;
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

static void choose_names(struct kept *k, const struct player *p, const char *directory)
{
	for (unsigned number = 1;; number++) {
		buf_clear(&k->stem);
		buf_printf(&k->stem, "%s/work-%u", directory, number);
		buf_clear(&k->path);
		buf_printf(&k->path, "%s.scope", k->stem.p);
		if (!is_other_path_taken(k, p) && !is_taken(k->path.p))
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

	choose_names(k, s->player, directory);
	bool ok = write_branch(s, k->latest, k->path.p, err);
	if (files_stamp(k->path.p).size == 0) /* only its name was reserved */
		unlink(k->path.p);
	k->commands = player_typed_with_shared(s->player);
	for (size_t i = 0; ok && i < player_branches(s->player); i++)
		if (other_path(&path, k, s->player, i))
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

/* Uses a new directory in $TMPDIR, or the working directory if none can be made there. */
static bool write_in_temporary(struct session *s, struct kept *k, struct buf *err)
{
	const char *tmp = getenv("TMPDIR");
	struct buf directory = {0};

	buf_printf(&directory, "%s/etcdscope-XXXXXX", tmp && *tmp ? tmp : "/tmp");
	bool is_made = mkdtemp(directory.p) != NULL;
	if (err->n)
		buf_puts(err, "; ");
	bool ok = write_in(s, is_made ? directory.p : ".", k, err);
	if (!ok && is_made)
		rmdir(directory.p);
	buf_free(&directory);
	return ok;
}

/* --- the messages */

static void put_subject(struct buf *out, size_t commands)
{
	buf_printf(out, "Your %zu %s ", commands, commands == 1 ? "command is" : "commands are");
}

static const char *pronoun(size_t commands)
{
	return commands == 1 ? "it" : "them";
}

static void put_other_branches(struct buf *out, const struct kept *k, const struct player *p)
{
	struct buf path = {0};
	size_t n = 0;

	for (size_t i = 0; i < player_branches(p); i++)
		n += other_path(&path, k, p, i);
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
	return s->keeps_work && !s->restoring && player_typed(s->player);
}

/* Writes the files, and appends "Your 2 commands are kept: ".  On failure returns false, and appends
 * the reason instead. */
static bool keep(struct session *s, struct kept *k, struct buf *told)
{
	struct buf here = {0}, err = {0};
	mode_t mask = umask(077); /* there may be passwords among them */

	buf_puts(&here, player_branch_name(s->player));
	k->latest = latest_branch(s->player);
	bool ok = write_in_state(s, k, &err) || write_in_temporary(s, k, &err);
	player_switch(s->player, here.p);
	umask(mask);
	put_subject(told, ok ? k->commands : player_typed(s->player));
	if (ok)
		buf_puts(told, "kept: ");
	else
		buf_printf(told, "not written: %s", err.p);
	buf_free(&here);
	buf_free(&err);
	return ok;
}

bool session_keep_typed(struct session *s, struct buf *told)
{
	struct kept k = {0};

	if (!has_work(s))
		return true;
	bool ok = keep(s, &k, told);
	if (ok) {
		buf_printf(told, "to return to %s, type `new`, then `source %s`",
			   pronoun(k.commands), k.path.p);
		put_other_branches(told, &k, s->player);
	} else if (journal_sync(s->journal)) { /* --restore would repeat the load as well */
		s->journal_stays = true;
		buf_printf(told, "; copy %s from the journal %s", pronoun(player_typed(s->player)),
			   journal_path(s->journal));
	}
	kept_free(&k);
	return ok;
}

/* Returns true if each branch with typed commands is in a file, as `save` would write it now. */
static bool is_all_saved(struct session *s)
{
	struct buf here = {0}, script = {0};
	bool is_saved = s->own_files.n > 0;

	buf_puts(&here, player_branch_name(s->player));
	for (size_t i = 0; is_saved && i < player_branches(s->player); i++) {
		if (!player_branch_typed(s->player, i))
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

void session_tell_kept(struct session *s)
{
	struct kept k = {0};
	struct buf told = {0};

	if (session_recording(s) && !session_unsaved(s) && player_branches(s->player) == 1)
		return;
	if (!has_work(s) || is_all_saved(s))
		return;
	if (keep(s, &k, &told)) {
		buf_printf(&told, "`etcdscope %s` opens %s again", k.path.p, pronoun(k.commands));
		put_other_branches(&told, &k, s->player);
	} else {
		s->journal_stays = true;
		journal_put_recovery(s->journal, &told);
	}
	message_put(buf_bytes(&told));
	kept_free(&k);
	buf_free(&told);
}

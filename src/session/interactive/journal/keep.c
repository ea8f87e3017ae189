/* Nothing that a person typed is thrown away: not by loading a script or demo, not by leaving.
 *
 * A script takes the place of all that the player holds.  Whatever was typed before goes into files
 * beside the journal first: work-1.scope, or the first such number that is free, with a file for
 * each branch in which something was typed (work-1-b.scope).
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/message.h"
#include "session/interactive/files.h"
#include "session/interactive/session_state.h"
#include "session/script/release.h"

enum { KEPT_MAX = 10000 };

/* Creates the file, so that a session that ends at the same instant takes another name. */
static bool is_taken(const char *path)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

	if (fd < 0)
		return errno == EEXIST;
	close(fd);
	return false;
}

/* "FOLDER/work-2": no session has kept anything there. */
static void free_name(struct buf *out, const char *folder)
{
	struct buf path = {0};

	for (int i = 1; i <= KEPT_MAX; i++) {
		buf_clear(&path);
		buf_printf(&path, "%s/work-%d.scope", folder, i);
		buf_clear(out);
		buf_printf(out, "%s/work-%d", folder, i);
		if (!is_taken(path.p))
			break;
	}
	buf_free(&path);
}

/* The branches in which something was typed; the first takes the plain name, *first. */
static bool write_branches(struct session *s, const char *stem, struct buf *first, struct buf *err)
{
	struct buf here = {0}, path = {0};
	bool ok = true;

	buf_puts(&here, player_branch_name(s->player));
	for (size_t i = 0; ok && i < player_branches(s->player); i++) {
		if (!player_branch_typed(s->player, i))
			continue;
		const char *name = player_branch_at(s->player, i);
		buf_clear(&path);
		if (first->n)
			buf_printf(&path, "%s-%s.scope", stem, name);
		else
			buf_printf(&path, "%s.scope", stem);
		if (!first->n)
			buf_put_bytes(first, buf_bytes(&path));
		player_switch(s->player, name);
		ok = session_write_branch(s, buf_str(&path), err);
	}
	player_switch(s->player, buf_str(&here));
	buf_free(&here);
	buf_free(&path);
	return ok;
}

/* Where the journal cannot be written (a home that is read-only or full), a new folder among the temporary files takes the work.  If that cannot be made either, the present folder does. */
static void choose_folder(const struct session *s, struct buf *folder)
{
	const char *tmp = getenv("TMPDIR");

	if (s->journal && journal_works(s->journal) && files_state(folder))
		return;
	buf_clear(folder);
	buf_printf(folder, "%s/etcdscope-XXXXXX", tmp && *tmp ? tmp : "/tmp");
	if (!mkdtemp(folder->p)) {
		buf_clear(folder);
		buf_puts(folder, ".");
	}
}

/* Writes what was typed; *what gets "Your 2 commands are ", *first the file.  False: there is
 * nothing to keep, or *what says why it could not be written. */
static bool keep(struct session *s, struct buf *what, struct buf *first)
{
	struct buf folder = {0}, stem = {0}, err = {0};
	size_t n = player_typed(s->player);
	bool kept = false;

	if (n && !s->restoring && s->keeps_work) {
		choose_folder(s, &folder);
		free_name(&stem, buf_str(&folder));
		buf_printf(what, "Your %zu %s ", n, n == 1 ? "command is" : "commands are");
		mode_t was = umask(077); /* there may be passwords among them */
		kept = write_branches(s, buf_str(&stem), first, &err);
		umask(was);
		if (!kept)
			buf_printf(what, "not written: %s", buf_str(&err));
		if (files_stamp(buf_str(first)).size == 0) /* only its name was reserved */
			unlink(buf_str(first));
	}
	buf_free(&folder);
	buf_free(&stem);
	buf_free(&err);
	return kept;
}

static const char *pronoun(const struct session *s)
{
	return player_typed(s->player) == 1 ? "it" : "them";
}

void session_keep_typed(struct session *s, struct buf *told)
{
	struct buf first = {0};

	if (keep(s, told, &first))
		buf_printf(told, "kept: to return to %s, type `new`, then `source %s`", pronoun(s),
			   buf_str(&first));
	buf_free(&first);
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
	struct buf first = {0}, told = {0};

	if (session_recording(s) && !session_unsaved(s) && player_branches(s->player) == 1)
		return;
	if (is_all_saved(s))
		return;
	if (keep(s, &told, &first)) {
		buf_printf(&told, "kept: `etcdscope %s` opens %s again", buf_str(&first),
			   pronoun(s));
	} else if (told.n && journal_works(s->journal)) {
		s->journal_stays = true;
		buf_printf(&told, "; `etcdscope --restore` recovers %s", pronoun(s));
	}
	if (told.n)
		message_put(buf_bytes(&told));
	buf_free(&first);
	buf_free(&told);
}

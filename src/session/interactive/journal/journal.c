/* Every command of a session, written down before it runs.
 *
 * Records go out with one write(2) each: when the process dies, what was written is in the kernel's
 * hands.  For the case that the machine dies, an end of a command asks for the disk too, at most
 * once a second, so that a thousand pasted lines do not wait a thousand times.
 *
 * Records stay in memory until they are synced.  After a failed write or sync, the end of each command
 * writes them again, so the journal resumes without a gap.
 */
#include "session/interactive/journal/journal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/go/quote.h"
#include "base/os/file_lock.h"
#include "base/os/program.h"
#include "base/os/write_all.h"
#include "base/split.h"
#include "session/interactive/files.h"

struct journal {
	int fd;
	int error;	/* the errno of the last write or sync; 0: the file has all records */
	bool is_lost;	/* --restore cannot find the file */
	bool used;	/* it holds something to bring back */
	time_t durable; /* when the disk was asked for last */
	size_t commands;
	size_t synced_commands; /* as of the last successful fsync */
	off_t synced_size;	/* likewise */
	struct buf unsynced;	/* the records after that */
	struct buf path, line;
	struct buf hidden_path; /* where it is during a restore; else empty */
};

static void cannot(struct buf *err, const char *path, int why)
{
	buf_printf(err, "%sthe journal %s cannot be written (%s): a crash would lose this session",
		   err->n ? "; " : "", path, strerror(why));
}

/* --- writing */

/* NFS can accept a write, and report a full disk only here.  False: errno says why. */
static bool sync_commands(struct journal *j)
{
	if (fsync(j->fd) != 0 && errno != EINVAL) /* EINVAL: the file system has no fsync */
		return false;
	j->synced_commands = j->commands;
	j->synced_size += (off_t)j->unsynced.n;
	buf_clear(&j->unsynced);
	return true;
}

static void suspend(struct journal *j, int why, struct buf *err)
{
	j->error = why;
	cannot(err, buf_str(&j->path), why);
	buf_printf(err, " after its first %zu commands", j->synced_commands);
}

static void put(struct journal *j, struct buf *err)
{
	if (!j || j->is_lost)
		return;
	if (!j->error && !write_all_bytes(j->fd, buf_bytes(&j->line))) {
		int why = errno;

		sync_commands(j); /* earlier writes may be lost too */
		suspend(j, why, err);
	}
	buf_put_bytes(&j->unsynced, buf_bytes(&j->line));
}

/* Writes to a deleted file still succeed. */
static void check_not_deleted(struct journal *j, struct buf *err)
{
	struct stat st;

	if (j->is_lost || fstat(j->fd, &st) != 0 || st.st_nlink > 0)
		return;
	j->is_lost = true;
	buf_printf(
	    err,
	    "%sthe journal %s was deleted, so a crash would lose this session: `record FILE` "
	    "keeps it",
	    err->n ? "; " : "", buf_str(&j->path));
}

static void sync_once_a_second(struct journal *j, struct buf *err)
{
	struct timespec now;

	if (!journal_works(j) || clock_gettime(CLOCK_MONOTONIC, &now) != 0 ||
	    now.tv_sec == j->durable)
		return;
	j->durable = now.tv_sec;
	if (!sync_commands(j))
		suspend(j, errno, err);
}

bool journal_sync(struct journal *j)
{
	if (!j || j->is_lost)
		return false;
	bool is_written = !j->error || (lseek(j->fd, j->synced_size, SEEK_SET) >= 0 &&
					write_all_bytes(j->fd, buf_bytes(&j->unsynced)));

	j->error = is_written && sync_commands(j) ? 0 : errno;
	return !j->error;
}

static struct buf *fresh_line(struct journal *j)
{
	buf_clear(&j->line);
	return &j->line;
}

void journal_setting(struct journal *j, const char *name, const char *value, struct buf *err)
{
	if (j)
		buf_printf(fresh_line(j), "= %s %s\n", name, value);
	put(j, err);
}

void journal_release(struct journal *j, const char *version, struct buf *err)
{
	if (j)
		buf_printf(fresh_line(j), "w %s\n", version);
	put(j, err);
}

/* No setting: older programs pass over the line, but would not restore with one that they lack. */
void journal_branches(struct journal *j, struct buf *err)
{
	if (j)
		buf_puts(fresh_line(j), "* branches\n");
	put(j, err);
}

void journal_undo(struct journal *j, struct buf *err)
{
	if (j)
		buf_puts(fresh_line(j), "u\n");
	put(j, err);
}

void journal_annotation(struct journal *j, struct bytes line, struct buf *err)
{
	if (!j)
		return;
	j->used = true;
	buf_put_bytes(fresh_line(j), line);
	buf_putc(&j->line, '\n');
	put(j, err);
}

void journal_position(struct journal *j, const char *branch, struct player_position at,
		      struct buf *err)
{
	if (j)
		buf_printf(fresh_line(j), "@ %s %zu %llu\n", branch, at.input,
			   (unsigned long long)at.event);
	put(j, err);
}

void journal_interrupt(struct journal *j, const char *branch, struct player_position at,
		       struct buf *err)
{
	unsigned long long input = at.input, events = at.event;

	if (j && branch)
		buf_printf(fresh_line(j), "^ %s %llu %llu\n", branch, input, events);
	else if (j)
		buf_printf(fresh_line(j), "%% %llu\n", events);
	put(j, err);
}

/* Writes a record whose text may have several lines. */
static void put_text(struct journal *j, const char *mark, struct bytes text, struct buf *err)
{
	if (!j)
		return;
	j->used = true;
	buf_puts(fresh_line(j), mark);
	for (const char *newline; text.n && (newline = memchr(text.p, '\n', text.n));) {
		size_t n = (size_t)(newline + 1 - text.p);
		buf_add(&j->line, text.p, n);
		buf_puts(&j->line, "+ ");
		text = (struct bytes){text.p + n, text.n - n};
	}
	buf_put_bytes(&j->line, text);
	buf_putc(&j->line, '\n');
	put(j, err);
}

void journal_begin(struct journal *j, struct bytes text, struct buf *err)
{
	put_text(j, "> ", text, err);
}

void journal_variable(struct journal *j, struct bytes name, const struct shell_variable *v,
		      struct buf *err)
{
	if (!j)
		return;
	buf_printf(fresh_line(j), "$ %.*s", (int)name.n, name.p);
	if (v->value) {
		buf_puts(&j->line, v->exported ? " " JOURNAL_EXPORTED " " : " set ");
		go_quote(&j->line, bytes_of(v->value));
		buf_puts(&j->line, v->is_inherited ? JOURNAL_INHERITED : "");
	}
	buf_putc(&j->line, '\n');
	put(j, err);
}

void journal_untyped(struct journal *j, struct buf *err)
{
	if (j)
		buf_puts(fresh_line(j), "~\n");
	put(j, err);
}

void journal_load(struct journal *j, const char *path, struct buf *err)
{
	put_text(j, "< ", bytes_of(path), err);
}

void journal_script(struct journal *j, struct bytes text, struct buf *err)
{
	if (!j)
		return;
	fresh_line(j);
	for (struct bytes rest = text, line; bytes_split(&rest, '\n', &line);) {
		bool is_complete = line.p + line.n < text.p + text.n;
		buf_puts(&j->line, is_complete ? "| " : "\\ ");
		buf_put_bytes(&j->line, line);
		buf_putc(&j->line, '\n');
	}
	put(j, err);
}

void journal_end(struct journal *j, bool refused, struct buf *err)
{
	if (!j)
		return;
	buf_puts(fresh_line(j), refused ? "!\n" : ".\n");
	put(j, err);
	j->commands += !refused;
	check_not_deleted(j, err);
	if (j->error && journal_sync(j))
		buf_printf(err, "%sthe journal %s is complete again", err->n ? "; " : "",
			   j->path.p);
	sync_once_a_second(j, err);
}

/* --- beginning and ending */

/* A name that no other file has: a journal that was left behind by a process of the same number
 * stays. */
static int create(struct journal *j, const char *folder)
{
	for (int i = 0; i < 100; i++) {
		buf_clear(&j->path);
		buf_printf(&j->path, "%s/journal-%ld", folder, (long)getpid());
		if (i)
			buf_printf(&j->path, "-%d", i);
		j->fd = open(buf_str(&j->path), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
		if (j->fd >= 0 || errno != EEXIST)
			break;
	}
	return j->fd;
}

/* A session that restores takes every journal that it can lock for one that was left behind: one
 * that cannot be locked (a network file system without locks) is not begun. */
static bool begin(struct journal *j, const char *folder)
{
	if (files_make_folder(folder) < 0 || create(j, folder) < 0)
		return false;
	if (file_lock(j->fd)) /* whoever looks for journals may have it for a moment */
		return true;
	int why = errno;
	unlink(buf_str(&j->path));
	close(j->fd);
	errno = why;
	return false;
}

static void journal_free(struct journal *j)
{
	buf_free(&j->path);
	buf_free(&j->line);
	buf_free(&j->unsynced);
	buf_free(&j->hidden_path);
	free(j);
}

struct journal *journal_open(struct buf *err)
{
	struct journal *j = xcalloc(1, sizeof *j);
	struct buf folder = {0};
	bool known = files_state(&folder);

	if (!known || !begin(j, buf_str(&folder))) {
		cannot(err,
		       j->path.n ? buf_str(&j->path)
		       : known	 ? buf_str(&folder)
				 : "file",
		       known ? errno : ENOENT);
		journal_free(j);
		j = NULL;
	} else {
		buf_puts(fresh_line(j), JOURNAL_FIRST_LINE "\nw " PROGRAM_VERSION "\n");
		put(j, err);
	}
	buf_free(&folder);
	return j;
}

bool journal_works(const struct journal *j)
{
	return j && !j->error && !j->is_lost;
}

void journal_put_recovery(struct journal *j, struct buf *message)
{
	if (journal_sync(j))
		buf_printf(message,
			   "; the session is kept in %s: `etcdscope --restore` recovers it",
			   j->path.p);
	else if (j && !j->is_lost && j->synced_commands)
		buf_printf(message,
			   "; %s holds only the first %zu commands: `etcdscope --restore` "
			   "recovers those",
			   j->path.p, j->synced_commands);
}

/* The name depends only on old_path, so it replaces what an interrupted restore has left. */
void journal_hide(struct journal *j, const char *old_path)
{
	const char *name = strrchr(old_path, '/') + 1;

	if (!j)
		return;
	buf_printf(&j->hidden_path, "%.*srestoring-%s", (int)(name - old_path), old_path, name);
	if (rename(j->path.p, j->hidden_path.p) != 0)
		buf_clear(&j->hidden_path);
}

void journal_publish(struct journal *j, const char *replaced_path, struct buf *err)
{
	if (!j || !j->hidden_path.n)
		return;
	const char *from = j->hidden_path.p;
	bool was_working = journal_works(j);

	if (!journal_sync(j)) { /* it would hide the complete one, which is older */
		unlink(from);
		j->is_lost = true;
	} else {
		if (replaced_path && rename(from, replaced_path) == 0)
			from = replaced_path;
		j->is_lost = rename(from, j->path.p) != 0;
	}
	if (j->is_lost && was_working)
		cannot(err, j->path.p, j->error ? j->error : errno);
}

void journal_close(struct journal *j, bool keep)
{
	if (!j)
		return;
	if (!keep || !j->used)
		unlink(buf_str(&j->path));
	close(j->fd);
	journal_free(j);
}

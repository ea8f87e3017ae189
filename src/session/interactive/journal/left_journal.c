/* Finds the journals that were left behind and reads them.
 *
 * A session holds the lock of its journal, so one that can be locked belongs to nobody.  A power
 * cut leaves files that are empty, or end anywhere: what holds nothing is passed over, and never
 * hides another.
 */
#include "session/interactive/journal/left_journal.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/go/quote.h"
#include "base/os/file_lock.h"
#include "base/path.h"
#include "base/split.h"
#include "base/text_form.h"
#include "session/interactive/files.h"

/* --- records */

static struct record *add_record(struct left_journal *l, enum record_kind kind)
{
	vec_push(&l->records,
		 ((struct record){.kind = kind, .release = l->writer, .stop = UINT64_MAX}));
	return &l->records.v[l->records.n - 1];
}

static uint64_t number_of(struct bytes word)
{
	uint64_t n = 0;

	for (size_t i = 0; i < word.n && word.p[i] >= '0' && word.p[i] <= '9'; i++)
		n = n * 10 + (uint64_t)(word.p[i] - '0');
	return n;
}

static void read_position(struct left_journal *l, enum record_kind kind, struct bytes rest)
{
	struct record *r = add_record(l, kind);

	r->name = bytes_take(&rest, ' ');
	r->at.input = number_of(bytes_take(&rest, ' '));
	r->at.event = number_of(rest);
}

/* A script's input that was interrupted while a command (goto) ran: before the command. */
static void read_interrupt(struct left_journal *l, struct bytes rest)
{
	struct record *r;

	read_position(l, RECORD_INTERRUPT, rest);
	r = &l->records.v[l->records.n - 1];
	if (l->records.n > 1 && r[-1].kind == RECORD_COMMAND && !r[-1].ended) {
		struct record command = r[-1];
		r[-1] = *r;
		*r = command;
	}
}

static void read_variable(struct left_journal *l, struct bytes rest)
{
	struct record *r = add_record(l, RECORD_VARIABLE);
	size_t used;

	r->name = bytes_take(&rest, ' ');
	r->exported = bytes_is(bytes_take(&rest, ' '), JOURNAL_EXPORTED);
	r->unset = !rest.n || !go_unquote(rest, &used, &r->text);
	r->is_inherited = !r->unset && bytes_is(bytes_from(rest, used), JOURNAL_INHERITED);
}

/* Applies a line that continues or qualifies the record `last`. */
static void amend_record(struct record *last, char mark, struct bytes rest)
{
	switch (mark) {
	case '%':
		last->stop = number_of(rest);
		break;
	case '~':
		last->untyped = true;
		break;
	case '+':
		if (last->kind == RECORD_COMMAND || last->kind == RECORD_LOAD) {
			buf_putc(&last->text, '\n');
			buf_put_bytes(&last->text, rest);
		}
		break;
	case '|':
	case '\\':
		buf_put_bytes(&last->script, rest);
		if (mark == '|')
			buf_putc(&last->script, '\n');
		break;
	case '.':
	case '!':
		last->ended = true;
		last->refused = mark == '!';
	}
}

static void read_record(struct left_journal *l, struct bytes line, size_t number)
{
	bool has_mark = line.n < 2 || line.p[1] == ' ' || line.p[0] == '#';
	struct bytes rest = line.n > 2 ? bytes_from(line, 2) : (struct bytes){"", 0};

	switch (has_mark ? line.p[0] : 0) {
	case '=':
		add_record(l, RECORD_SETTING)->name = bytes_take(&rest, ' ');
		buf_put_bytes(&l->records.v[l->records.n - 1].text, rest);
		break;
	case '*':
		add_record(l, RECORD_SETTING)->name = bytes_take(&rest, ' ');
		break;
	case '@':
		read_position(l, RECORD_POSITION, rest);
		break;
	case '^':
		read_interrupt(l, rest);
		break;
	case '$':
		read_variable(l, rest);
		break;
	case '#':
		buf_put_bytes(&add_record(l, RECORD_ANNOTATION)->text, line);
		break;
	case 'u':
		add_record(l, RECORD_UNDO);
		break;
	case '-':
		add_record(l, RECORD_UNDO_ANNOTATION);
		break;
	case 'w':
		l->writer = rest;
		break;
	case '>':
		buf_put_bytes(&add_record(l, RECORD_COMMAND)->text, rest);
		break;
	case '<':
		buf_put_bytes(&add_record(l, RECORD_LOAD)->text, rest);
		break;
	case '%':
	case '~':
	case '+':
	case '|':
	case '\\':
	case '.':
	case '!':
		if (l->records.n)
			amend_record(&l->records.v[l->records.n - 1], line.p[0], rest);
		break;
	case 'v': /* older releases chose their rules with it */
		break;
	default:
		buf_printf(&add_record(l, RECORD_DAMAGED)->text,
			   "line %zu of the journal is damaged", number);
	}
}

/* What can be done again, and what was begun and may be why the session is gone. */
static size_t held(const struct left_journal *l)
{
	size_t n = 0;

	for (size_t i = 0; i < l->records.n; i++) {
		const struct record *r = &l->records.v[i];
		n += r->kind == RECORD_LOAD || (r->kind == RECORD_COMMAND && !r->refused);
	}
	return n;
}

/* Typed commands that act on the cluster: none if a demo was only viewed. */
static size_t cluster_commands(const struct left_journal *l)
{
	size_t n = 0;

	for (size_t i = 0; i < l->records.n; i++) {
		const struct record *r = &l->records.v[i];
		if (r->kind != RECORD_COMMAND || r->refused || r->untyped)
			continue;
		const struct command_row *row = command_row_of(buf_bytes(&r->text));
		n += row && (row->layer == LAYER_SHELL || row->layer == LAYER_STAGE);
	}
	return n;
}

static bool has_text(const struct left_journal *l)
{
	for (size_t i = 0; i < l->records.n; i++)
		if (l->records.v[i].kind == RECORD_ANNOTATION)
			return true;
	return false;
}

/* A command that another follows has ended, even if its mark is missing or damaged. */
static void end_earlier_commands(struct left_journal *l)
{
	bool is_followed = false;

	for (size_t i = l->records.n; i-- > 0;) {
		l->records.v[i].ended |= is_followed;
		is_followed |= l->records.v[i].kind == RECORD_COMMAND;
	}
}

/* Returns NULL, or why it cannot be restored. */
static const char *read_journal(struct left_journal *l)
{
	struct bytes rest, line;

	if (buf_read_fd(&l->text, l->fd) < 0)
		return strerror(errno);
	/* An editor may have converted it.  In an unconverted journal a CR is data. */
	if (!bytes_starts(buf_bytes(&l->text), BYTES(JOURNAL_FIRST_LINE "\n")))
		text_decode(&l->text);
	/* A last line without its newline was cut off by the crash. */
	while (l->text.n && l->text.p[l->text.n - 1] != '\n')
		l->text.n--;
	rest = buf_bytes(&l->text);
	if (!scope_next_line(&rest, &line) || !bytes_is(line, JOURNAL_FIRST_LINE))
		return "unknown format: expected \"" JOURNAL_FIRST_LINE "\" on line 1";
	for (size_t number = 2; scope_next_line(&rest, &line); number++)
		if (line.n)
			read_record(l, line, number);
	end_earlier_commands(l);
	struct record *last = l->records.n ? &l->records.v[l->records.n - 1] : NULL;
	if (last && last->kind == RECORD_LOAD && !last->ended)
		buf_clear(&last->script); /* a power cut may have taken the rest of it */
	return held(l) || has_text(l) ? NULL : "it contains no commands";
}

/* --- files */

const char *journal_name(const struct left_journal *l)
{
	return base_name(buf_str(&l->path));
}

/* Locks and reads a journal.  Returns NULL, or why it cannot be restored.  The caller frees *l. */
static const char *open_left(struct left_journal *l, const char *folder, const char *name)
{
	struct stat st;

	*l = (struct left_journal){0};
	buf_printf(&l->path, "%s/%s", folder, name);
	l->fd = open(buf_str(&l->path), O_RDWR | O_CLOEXEC | O_NONBLOCK);
	if (l->fd < 0) /* only NFS needs write access for the lock */
		l->fd = open(buf_str(&l->path), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (l->fd < 0 || fstat(l->fd, &st) != 0)
		return strerror(errno);
	if (!S_ISREG(st.st_mode))
		return "not a regular file";
	if (!file_try_lock(l->fd))
		return "its session is still running";
	l->changed = files_written(&st);
	return read_journal(l);
}

enum { NAMED_MAX = 4 };

struct found {
	char name[64];
	size_t commands;
	struct timespec changed;
};

typedef VEC(struct found) found_list;

static int newest_first(const void *a, const void *b)
{
	const struct found *x = a, *y = b;

	return files_later(x->changed, y->changed)   ? -1
	       : files_later(y->changed, x->changed) ? 1
						     : strcmp(x->name, y->name);
}

/* The names of all but the one that was taken. */
static void name_others(struct left_journal *taken, found_list *found)
{
	size_t named = 0;

	if (found->n)
		qsort(found->v, found->n, sizeof *found->v, newest_first);
	for (size_t i = 0; i < found->n && named < NAMED_MAX; i++)
		if (strcmp(found->v[i].name, journal_name(taken)) != 0) {
			buf_printf(&taken->others, "%s%s (%zu typed command%s)", named ? ", " : "",
				   found->v[i].name, found->v[i].commands,
				   found->v[i].commands == 1 ? "" : "s");
			named++;
		}
	if (found->n > NAMED_MAX + 1)
		buf_printf(&taken->others, " and %zu more", found->n - NAMED_MAX - 1);
}

/* Keeps the newer of two journals in *best, and the other in *l. */
static void choose(struct left_journal *best, struct left_journal *l, found_list *found)
{
	struct found f = {.commands = cluster_commands(l), .changed = l->changed};

	snprintf(f.name, sizeof f.name, "%s", journal_name(l));
	vec_push(found, f);
	if (!best->path.n || files_later(l->changed, best->changed)) {
		struct left_journal older = *best;
		*best = *l;
		*l = older;
	}
}

/* There is none of that name: which are there? */
static void tell_names(const char *name, struct buf *err)
{
	struct left_journal l;
	scoped(buf) none = {0};

	buf_printf(err, "cannot restore %s: no such journal; ", name);
	if (journal_find(&l, NULL, &none))
		buf_printf(err, "available: %s (the newest)%s%s", journal_name(&l),
			   l.others.n ? ", " : "", buf_str(&l.others));
	else
		buf_puts(err, "no interrupted session was found");
	journal_forget(&l);
}

static void explain_failure(const char *name, const struct buf *rejected, bool unreadable,
			    struct buf *err)
{
	if (name && !rejected->n)
		tell_names(name, err);
	else if (rejected->n && (name || unreadable))
		buf_printf(err, "cannot restore %s", rejected->p);
	else
		buf_printf(err, "nothing to restore: %s",
			   rejected->n ? rejected->p : "no interrupted session was found");
}

/* only_typed: a journal in which a script was only viewed is passed over. */
static bool find(struct left_journal *best, const char *name, bool only_typed, struct buf *err)
{
	scoped(buf) folder = {0}, rejected = {0};
	DIR *d = files_state(&folder) ? opendir(buf_str(&folder)) : NULL;
	struct left_journal l;
	found_list found = {0};
	bool unreadable = false;

	*best = (struct left_journal){.fd = -1};
	for (struct dirent *e = d ? readdir(d) : NULL; e; e = readdir(d)) {
		if (strncmp(e->d_name, "journal-", 8) != 0 ||
		    (name && strcmp(e->d_name, name) != 0))
			continue;
		const char *problem = open_left(&l, buf_str(&folder), e->d_name);
		if (!problem && (!only_typed || cluster_commands(&l) || has_text(&l))) {
			choose(best, &l, &found);
		} else if (problem && !rejected.n) {
			unreadable = l.fd < 0;
			buf_printf(&rejected, "%s: %s", unreadable ? l.path.p : e->d_name, problem);
		}
		journal_forget(&l);
	}
	if (d)
		closedir(d);
	name_others(best, &found);
	for (size_t i = 0; i < found.n; i++)
		buf_printf(&best->stamps, "%s %lld.%09ld\n", found.v[i].name,
			   (long long)found.v[i].changed.tv_sec, found.v[i].changed.tv_nsec);
	vec_free(&found);
	if (!best->path.n)
		explain_failure(name, &rejected, unreadable, err);
	return best->path.n > 0;
}

bool journal_find(struct left_journal *l, const char *name, struct buf *err)
{
	return find(l, name, false, err);
}

void journal_forget(struct left_journal *l)
{
	if (l->fd >= 0)
		close(l->fd);
	for (size_t i = 0; i < l->records.n; i++) {
		buf_free(&l->records.v[i].text);
		buf_free(&l->records.v[i].script);
	}
	vec_free(&l->records);
	buf_free(&l->path);
	buf_free(&l->text);
	buf_free(&l->others);
	buf_free(&l->stamps);
	l->fd = -1;
}

/* Whether `--restore` without a name would take this journal. */
static bool is_newest(const struct left_journal *l)
{
	struct left_journal other;
	scoped(buf) ignored = {0};
	bool newest =
	    !journal_find(&other, NULL, &ignored) || files_later(l->changed, other.changed);

	journal_forget(&other);
	return newest;
}

/* Whether one of the journals is not yet in the file `reported`, which then gets them all. */
static bool take_news(struct bytes stamps)
{
	scoped(buf) path = {0}, reported = {0};
	struct bytes rest = stamps, line;
	bool is_new = false;

	files_state(&path);
	buf_puts(&path, "/reported");
	int fd = open(path.p, O_RDWR | O_CREAT | O_CLOEXEC | O_NONBLOCK | O_NOFOLLOW, 0600);

	if (fd >= 0)
		buf_read_fd(&reported, fd);
	while (scope_next_line(&rest, &line))
		is_new |= !bytes_find(buf_bytes(&reported), line);
	/* If the file cannot be written, the next start reports them again. */
	if (fd >= 0 && is_new && ftruncate(fd, 0) == 0)
		(void)!pwrite(fd, stamps.p, stamps.n, 0);
	if (fd >= 0)
		close(fd);
	return is_new;
}

void journal_offer(struct buf *out)
{
	struct left_journal l;
	scoped(buf) ignored = {0};

	if (find(&l, NULL, true, &ignored) && take_news(buf_bytes(&l.stamps))) {
		size_t n = held(&l);
		if (out->n)
			buf_putc(out, '\n');
		buf_puts(out, "A session was interrupted");
		if (n)
			buf_printf(out, " after %zu command%s", n, n == 1 ? "" : "s");
		buf_printf(out, ": `etcdscope --restore%s%s` recovers it", is_newest(&l) ? "" : "=",
			   is_newest(&l) ? "" : journal_name(&l));
		if (l.others.n)
			buf_printf(out, "\nOther sessions, for `etcdscope --restore=NAME`: %s",
				   buf_str(&l.others));
	}
	journal_forget(&l);
}

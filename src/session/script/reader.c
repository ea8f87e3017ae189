/* A script read from a descriptor, an item at a time.
 *
 * The lines of an item lie next to each other in the buffer, from `start` on; only what is before
 * `start` may be thrown away when more is read.
 */
#include "session/script/reader.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/die.h"
#include "session/script/migrate.h"
#include "session/script/open_watch.h"
#include "session/script/password_lines.h"
#include "session/script/release.h"
#include "session/script/script_file.h"
#include "session/script/served.h"

enum { READ_SIZE = 256 << 10, READ_MAX = 16 << 20 };

void reader_init(struct reader *r, const char *name, int fd)
{
	*r = (struct reader){.name = name, .fd = fd};
}

void reader_free(struct reader *r)
{
	unclosed_free(&r->unclosed);
	buf_free(&r->release);
	free(r->buf);
	r->buf = NULL;
}

bool reader_has_line(const struct reader *r)
{
	return r->eof || (r->at < r->end && memchr(r->buf + r->at, '\n', r->end - r->at));
}

struct bytes reader_following(const struct reader *r)
{
	return (struct bytes){r->buf + r->at, r->end - r->at};
}

/* Makes room behind `end`: moves what is kept to the front, or grows. */
static void make_room(struct reader *r)
{
	if (r->start) {
		memmove(r->buf, r->buf + r->start, r->end - r->start);
		r->at -= r->start;
		r->end -= r->start;
		r->start = 0;
	}
	if (r->cap - r->end >= READ_SIZE)
		return;
	r->cap = r->cap ? 2 * r->cap : 2 * READ_SIZE;
	r->buf = xrealloc(r->buf, r->cap);
}

static bool is_regular_file(int fd)
{
	struct stat st;

	return fstat(fd, &st) == 0 && S_ISREG(st.st_mode);
}

static bool file_has_mark(int fd, struct bytes mark)
{
	char part[64 << 10];
	size_t kept = 0;
	ssize_t n;

	for (off_t at = 0; (n = pread(fd, part + kept, sizeof part - kept, at)) > 0; at += n) {
		size_t all = kept + (size_t)n;
		if (bytes_find((struct bytes){part, all}, mark))
			return true;
		kept = all < mark.n ? all : mark.n - 1;
		memmove(part, part + all - kept, kept);
	}
	return false;
}

/* Its lines may need migrate_file. */
static bool is_of_other_release(int fd)
{
	return file_has_mark(fd, BYTES(RELEASE_PREFIX)) && !file_has_mark(fd, BYTES(RELEASE_LINE));
}

/* Whether a script that begins so is converted in one piece.  UTF-16 is what editors of Windows write,
 * not what programs do, so even a pipe can be read to its end. */
static bool needs_whole_text(const struct reader *r, struct bytes begin)
{
	return text_form_of(begin).code != TEXT_UTF8 || served_is_old(begin) ||
	       (begin.n && is_regular_file(r->fd) &&
		(begin.n <= SCRIPT_INDENTED_MAX || is_of_other_release(r->fd)));
}

static int take_over(struct reader *r)
{
	struct buf text = {0};

	buf_add(&text, r->buf, r->end);
	r->eof = true;
	if (text_read_raw(&text, r->fd) < 0) {
		buf_free(&text);
		return -1;
	}
	script_decode(&text);
	r->has_old_default = script_has_old_default(buf_bytes(&text));
	if (is_regular_file(r->fd)) {
		buf_put_bytes(&r->release, release_of(buf_bytes(&text)));
		migrate_file(&text);
	}
	free(r->buf);
	r->buf = text.p;
	r->end = text.n;
	r->cap = text.cap;
	return 0;
}

/* 0, or -1 with errno; at the end of the input sets eof. */
static int fill(struct reader *r)
{
	if (r->end - r->start > TEXT_FILE_MAX) {
		errno = EFBIG;
		return -1;
	}
	make_room(r);
	size_t from = r->end ? r->end - 1 : 0; /* a CR may have been the last byte */
	ssize_t n =
	    read(r->fd, r->buf + r->end, r->cap - r->end < READ_MAX ? r->cap - r->end : READ_MAX);

	if (n < 0)
		return errno == EINTR ? 0 : -1;
	r->eof = n == 0;
	r->end += (size_t)n;
	struct bytes begin = {r->buf, r->begun ? 0 : r->end};
	r->begun = r->begun || r->end > 2;
	if (needs_whole_text(r, begin))
		return take_over(r);
	if (bytes_starts(begin, BYTES(RECORDING_TITLE))) /* its release line comes next */
		r->has_old_default = script_has_old_default(begin);
	if (text_form_of(begin).mark_length)
		r->start = r->at = text_form_of(begin).mark_length;
	r->end = from + text_drop_cr(r->buf + from, r->end - from);
	return 0;
}

/* Moves `at` behind the next line; *line is its place counted from `start`, since the buffer may
 * move. */
static int next_line(struct reader *r, size_t *begin, size_t *length)
{
	size_t seen = 0;

	for (;;) {
		size_t left = r->end - r->at;
		char *nl = left > seen ? memchr(r->buf + r->at + seen, '\n', left - seen) : NULL;
		if (nl || (r->eof && left)) {
			*begin = r->at - r->start;
			*length = nl ? (size_t)(nl - (r->buf + r->at)) : left;
			if (text_invalid_line((struct bytes){r->buf + r->at, *length})) {
				errno = EILSEQ;
				return -1;
			}
			r->at += *length + (nl != NULL);
			r->line++;
			return 1;
		}
		if (r->eof)
			return 0;
		seen = left;
		if (fill(r) < 0)
			return -1;
	}
}

static struct bytes line_from(const struct reader *r, size_t begin, size_t length)
{
	return (struct bytes){r->buf + r->start + begin, length};
}

static int wrong(struct reader *r, size_t line, const char *text, struct buf *err)
{
	scope_error(err, r->name, line, text);
	return -1;
}

static int unreadable(struct reader *r, struct buf *err)
{
	buf_printf(err, "%s:%zu: cannot be read: %s", r->name, r->line + 1, text_read_error(errno));
	return -1;
}

/* Call it after the first fill of a file. */
static bool has_mark(const struct reader *r, struct bytes mark)
{
	return r->eof ? bytes_find(reader_following(r), mark) != NULL : file_has_mark(r->fd, mark);
}

int reader_find_question(struct reader *r, struct buf *err)
{
	if (fill(r) < 0)
		return unreadable(r, err);
	if (!is_regular_file(r->fd))
		return 0;
	return bytes_starts(reader_following(r), BYTES("#?")) || has_mark(r, BYTES("\n#?"));
}

/* Reads on until it is known whether a manifest follows the line, so that the answer does not depend on
 * how the input is cut.  A person at a terminal is not kept waiting.  0, or -1 with errno. */
static int look_ahead(struct reader *r, struct scope_item *it, struct extent *extent)
{
	for (*extent = extent_begin(it->text, BYTES("")); extent->stage == EXTENT_UNDECIDED;) {
		struct bytes lines = {r->buf + r->at, r->end - r->at};

		while (!r->eof && lines.n && lines.p[lines.n - 1] != '\n')
			lines.n--;
		*extent = extent_begin(it->text, lines);
		if (extent->stage != EXTENT_UNDECIDED || r->eof || isatty(r->fd))
			break;
		if (fill(r) < 0)
			return -1;
		it->text.p = r->buf + r->start;
	}
	return 0;
}

/* Reads ahead as far as open_watch_ends needs.  Returns its result, or -1 with errno. */
static int ends_open_watch(struct reader *r, struct scope_item *it, struct extent *extent)
{
	size_t at = r->at - r->start, number = r->line, begin = 0, length = 0;
	int got = next_line(r, &begin, &length);

	if (got > 0 && open_watch_may_end(extent, line_from(r, begin, length)))
		while (got > 0 && !open_watch_search_stops(extent, line_from(r, begin, length)))
			got = next_line(r, &begin, &length);
	r->at = r->start + at;
	r->line = number;
	it->text.p = r->buf + r->start;
	return got < 0 ? -1 : open_watch_ends(extent, it->text, reader_following(r));
}

/* The further lines of a command that began with it->text. */
static int read_command(struct reader *r, struct scope_item *it, struct buf *err)
{
	size_t behind = r->at - r->start, first = it->text.n;
	struct extent extent;

	if (look_ahead(r, it, &extent) < 0)
		return unreadable(r, err);
	while (extent_wants_more(&extent, it->text)) {
		int is_complete = extent.block == BLOCK_WATCH ? ends_open_watch(r, it, &extent) : 0;
		if (is_complete < 0)
			return unreadable(r, err);
		if (is_complete)
			break;
		size_t begin = 0, length = 0;
		bool dead_end = unclosed_is_dead_end(&r->unclosed, it->line, &extent);
		int got = dead_end ? 0 : next_line(r, &begin, &length);
		if (got < 0)
			return unreadable(r, err);
		struct bytes line = line_from(r, begin, got ? length : 0);
		enum line_kind kind = got ? scope_line_kind(line) : LINE_TRACE;
		if (kind == LINE_CR)
			return wrong(r, r->line, scope_cr, err);
		bool ends = !got || scope_ends_command(&extent, line);
		it->text.p = r->buf + r->start;
		if (password_ends_before(&extent, it->text, line)) {
			r->at = r->start + begin;
			r->line--;
			break;
		}
		if ((ends && extent.only_continued) ||
		    (!got && !dead_end && extent_may_end(&extent)))
			break;
		if (ends && unclosed_add(&r->unclosed, it->text)) {
			it->text.n = first;
			r->at = r->start + behind;
			r->line = it->line;
			break;
		}
		if (ends)
			return wrong(r, it->line, unclosed_error(&r->unclosed, &extent), err);
		it->text = (struct bytes){r->buf + r->start, begin + length};
	}
	scope_note_command(&r->quotations, &extent, line_from(r, 0, first));
	r->has_command = true;
	return 1;
}

/* 1: *it is an item to hand out; 0: the line is one to pass over; -1: it is wrong. */
static int take_line(struct reader *r, struct bytes line, struct scope_item *it, struct buf *err)
{
	enum line_kind kind = scope_line_kind(line);

	*it = (struct scope_item){.kind = ITEM_QUESTION, .line = r->line, .text = line};
	if (kind == LINE_QUESTION)
		return 1;
	if (kind == LINE_CR)
		return wrong(r, r->line, scope_cr, err);
	if (kind == LINE_WRONG)
		return wrong(r, r->line,
			     "invalid line: expected a command, or a recorded line that starts "
			     "with `| ` or `~ `",
			     err);
	if ((kind == LINE_OUTPUT || kind == LINE_TRACE) && !r->has_command)
		return wrong(r, r->line,
			     "a recorded line without a command: output must follow its command",
			     err);
	if (kind == LINE_NARRATION && r->note)
		transcript_note_comment(r->note, r->line, (struct bytes){line.p + 1, line.n - 1});
	if (kind == LINE_OUTPUT && r->status)
		script_status_recorded(r->status, line);
	if (kind != LINE_COMMAND)
		return 0;
	it->kind = ITEM_COMMAND;
	if (scope_is_quotation(&r->quotations, line, reader_following(r)))
		return 1;
	return read_command(r, it, err);
}

int reader_next(struct reader *r, struct scope_item *it, struct buf *err)
{
	for (;;) {
		size_t begin, length;
		r->start = r->at;
		int got = next_line(r, &begin, &length);
		if (got < 0)
			return unreadable(r, err);
		if (got == 0)
			return 0;
		got = take_line(r, line_from(r, begin, length), it, err);
		if (got)
			return got;
	}
}

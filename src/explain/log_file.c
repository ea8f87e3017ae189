#include "explain/log_file.h"

#include <errno.h>

#include "base/text.h"
#include "base/text_form.h"
#include "datadir/file/file_format.h"
#include "datadir/recovery/archive.h"
#include "explain/error_log.h"

/* A line is cut once it exceeds LINE_BYTES_MAX, so that memory stays bounded for any input. */
enum { BLOCK_BYTES = 64 << 10, LINE_BYTES_MAX = 4 << 20 };

static const char program[] = "etcdscope ";

struct input {
	struct pattern_index *index;
	FILE *file; /* NULL: entry is read */
	const struct mapping *entry;
	size_t offset;	  /* in entry */
	struct buf block; /* full unless it is the last; empty at the end */
	struct buf *err;
};

static void next_block(struct input *in)
{
	char bytes[BLOCK_BYTES];

	buf_clear(&in->block);
	if (in->file) {
		if (!feof(in->file) && !ferror(in->file))
			buf_add(&in->block, bytes, fread(bytes, 1, sizeof bytes, in->file));
		if (ferror(in->file) && !in->err->n)
			buf_puts(in->err, strerror(errno));
		return;
	}
	size_t left = in->entry->bytes.n - in->offset, n = left < BLOCK_BYTES ? left : BLOCK_BYTES;
	if (n && !mapping_copy(in->entry, in->offset, n, &in->block))
		buf_puts(in->err, "the temporary file is unreadable");
	in->offset += n;
}

/* ---- text ---- */

static char line_separator(struct bytes head)
{
	return !bytes_find(head, BYTES("\n")) && bytes_find(head, BYTES("\r")) ? '\r' : '\n';
}

static void end_line(struct error_log *log, struct buf *line)
{
	error_log_line(
	    log, (struct bytes){line->p, line->n - (line->n && line->p[line->n - 1] == '\r')});
	buf_clear(line);
}

/* line: the incomplete line before the text, and then that at its end. */
static void split_lines(struct error_log *log, struct buf *line, struct bytes text, char separator)
{
	while (text.n) {
		const char *newline = memchr(text.p, separator, text.n);
		size_t n = newline ? (size_t)(newline - text.p) : text.n;
		buf_add(line, text.p, n);
		if (newline || line->n > LINE_BYTES_MAX)
			end_line(log, line);
		n += newline != NULL;
		text = bytes_from(text, n);
	}
}

/* text: the first block, decoded. */
static bool explain_lines(struct input *in, struct buf *text, struct text_form form,
			  struct buf *out)
{
	struct error_log *log = error_log_new(in->index);
	scoped(buf) line = {0};
	char separator = line_separator(buf_bytes(text));

	while (in->block.n) {
		split_lines(log, &line, buf_bytes(text), separator);
		next_block(in);
		buf_clear(text);
		text_convert(text, TEXT_UTF8, buf_bytes(&in->block), form.code);
	}
	if (line.n)
		end_line(log, &line);
	bool known = !in->err->n && error_log_explain(log, out, program);
	error_log_free(log);
	return known;
}

static bool explain_text(struct input *in, struct buf *out)
{
	scoped(buf) text = {0};

	buf_put_bytes(&text, buf_bytes(&in->block));
	struct text_form form = text_decode(&text);
	struct bytes body = buf_bytes(&text);
	while (body.n && body.p[body.n - 1] == '\n')
		body.n--;
	bool is_binary = body.n && memchr(body.p, 0, body.n);
	bool is_message = body.n && !is_binary && in->block.n < BLOCK_BYTES &&
			  !memchr(body.p, line_separator(body), body.n);
	bool known = is_message ? error_text_explain_with(in->index, body, out, program)
				: explain_lines(in, &text, form, out);
	if (is_binary && !known)
		buf_puts(
		    out,
		    "note: the input is not text. Convert a log to UTF-8 first; `etcdscope open` "
		    "reads etcd's files.\n");
	return known;
}

/* Such files hold plain strings too, which must not be taken for log lines. */
static bool describe_other_format(struct bytes head, struct buf *out)
{
	if (file_is_database(head))
		buf_puts(out, "not read: it is a database: use `etcdscope open FILE verify`\n");
	else if (bytes_starts(head, BYTES("LPKSHHRH")))
		buf_puts(out, "not read: it is a systemd journal: use `journalctl --file=FILE | "
			      "etcdscope why`\n");
	else if (file_format_of(head) && !strchr("{<", head.p[0]) && memchr(head.p, 0, head.n))
		buf_printf(out, "not read: it is %s: extract the log first\n",
			   file_format_of(head)->name);
	else
		return false;
	return true;
}

/* ---- archives ---- */

struct archive_report {
	struct pattern_index *index;
	struct buf *out, *err;
	bool known;
};

void log_file_heading(struct buf *out, const char *name)
{
	buf_puts(out, out->n ? "\n==> " : "==> ");
	text_safe(out, bytes_of(name), false);
	buf_puts(out, " <==\n");
}

static void explain_entry(void *report, const char *name, struct mapping content)
{
	struct archive_report *r = report;
	struct input in = {.index = r->index, .entry = &content, .err = r->err};

	if (*name && !content.bytes.n)
		return;
	if (*name)
		log_file_heading(r->out, name);
	next_block(&in);
	if (!describe_other_format(buf_bytes(&in.block), r->out) && explain_text(&in, r->out))
		r->known = true;
	buf_free(&in.block);
	mapping_close(&content);
}

static ssize_t read_input(void *input, void *to, size_t size, struct buf *err)
{
	struct input *in = input;
	size_t n = in->block.n < size ? in->block.n : size;

	memcpy(to, in->block.p, n);
	in->block.n -= n;
	memmove(in->block.p, in->block.p + n, in->block.n);
	if (!in->block.n)
		next_block(in);
	return err->n ? -1 : (ssize_t)n;
}

/* The input is copied first, because it may be a pipe. */
static bool explain_archive(struct input *in, struct buf *out)
{
	struct archive_report report = {.index = in->index, .out = out, .err = in->err};
	struct mapping packed = {0};
	struct spool spool;
	size_t before = out->n;

	if (spool_begin(&spool, in->err) &&
	    spool_copy(&spool, (struct stream){read_input, in}, &packed) &&
	    archive_extract(&packed, &spool,
			    (struct archive_visitor){.visit = explain_entry, .arg = &report}) &&
	    out->n == before)
		buf_puts(out, "not known: the archive holds no log\n");
	spool_end(&spool);
	mapping_close(&packed);
	return report.known;
}

bool log_file_explain(struct pattern_index *index, FILE *in, struct buf *out, struct buf *err)
{
	struct input input = {.index = index, .file = in, .err = err};
	bool known = false;

	next_block(&input);
	if (file_is_packed(buf_bytes(&input.block)))
		known = explain_archive(&input, out);
	else if (!describe_other_format(buf_bytes(&input.block), out))
		known = explain_text(&input, out);
	buf_free(&input.block);
	return known;
}

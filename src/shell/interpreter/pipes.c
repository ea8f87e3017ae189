#include "shell/interpreter/pipes.h"

#include <inttypes.h>

#include "base/go/quote.h"
#include "base/split.h"

enum { HEXDUMP_WIDTH = 16 };

static void put_hexdump_line(struct buf *out, size_t offset, struct bytes line)
{
	buf_printf(out, "%08zx", offset);
	for (size_t i = 0; i < HEXDUMP_WIDTH; i++) {
		buf_puts(out, i % (HEXDUMP_WIDTH / 2) ? " " : "  ");
		if (i < line.n)
			buf_printf(out, "%02x", (unsigned char)line.p[i]);
		else
			buf_puts(out, "  ");
	}
	buf_puts(out, "  |");
	for (size_t i = 0; i < line.n; i++)
		buf_add(out, line.p[i] >= ' ' && line.p[i] <= '~' ? line.p + i : ".", 1);
	buf_puts(out, "|\n");
}

/* As hexdump -C, which prints one * for repeated lines. */
static void put_hexdump(struct buf *out, struct bytes in)
{
	struct bytes previous = {0};
	size_t repeats = 0;

	for (size_t at = 0; at < in.n; at += HEXDUMP_WIDTH) {
		struct bytes line = {in.p + at,
				     in.n - at < HEXDUMP_WIDTH ? in.n - at : HEXDUMP_WIDTH};
		repeats = bytes_eq(line, previous) ? repeats + 1 : 0;
		if (repeats == 0)
			put_hexdump_line(out, at, line);
		else if (repeats == 1)
			buf_puts(out, "*\n");
		previous = line;
	}
	if (in.n)
		buf_printf(out, "%08zx\n", in.n);
}

static void put_head(struct buf *out, struct pipe *p, struct bytes in)
{
	struct bytes rest = in, line;

	while (p->lines < p->count && bytes_split(&rest, '\n', &line))
		p->lines += line.p + line.n < in.p + in.n;
	buf_add(out, in.p, in.n - rest.n);
}

/* Returns the offset of the last n lines. */
static size_t find_tail(struct bytes in, uint64_t n)
{
	for (; n && in.n; n--) {
		const char *newline = bytes_last((struct bytes){in.p, in.n - 1}, '\n');

		in.n = newline ? (size_t)(newline + 1 - in.p) : 0;
	}
	return in.n;
}

static void put_line_count(struct buf *out, struct pipe *p, struct bytes in, bool ends)
{
	for (size_t i = 0; i < in.n; i++)
		p->lines += in.p[i] == '\n';
	if (ends)
		buf_printf(out, "%" PRIu64 "\n", p->lines);
}

/* Appends a filter's output for `in`, and returns the number of bytes that it has consumed. */
static size_t run_filter(struct buf *out, struct buf *errors, struct pipe *p, struct bytes in,
			 bool ends)
{
	size_t tail = p->kind == PIPE_TAIL ? find_tail(in, p->count) : 0;

	if (p->kind == PIPE_GREP)
		return grep_run(out, &p->grep, p->text, in, ends);
	if (!ends && (p->kind == PIPE_TAIL || p->kind == PIPE_HEXDUMP || p->kind == PIPE_BASE64))
		return tail;
	if (p->kind == PIPE_HEAD) {
		put_head(out, p, in);
	} else if (p->kind == PIPE_COUNT) {
		put_line_count(out, p, in, ends);
	} else if (p->kind == PIPE_HEXDUMP) {
		put_hexdump(out, in);
	} else if (p->kind != PIPE_BASE64) {
		buf_add(out, in.p + tail, in.n - tail);
	} else if (!go_read_base64(out, in, NULL)) {
		buf_clear(out);
		buf_puts(errors, "base64: invalid input\n");
	}
	return in.n;
}

/* Returns the filter's output for the next piece of its input.  The caller frees it. */
static struct buf feed(struct bytes in, struct buf *errors, struct pipe *p, bool ends)
{
	struct buf out = {0}, joined = p->unread;

	if (joined.n || !in.n) {
		buf_put_bytes(&joined, in);
		in = (struct bytes){buf_str(&joined), joined.n};
	}
	p->unread = (struct buf){0};
	size_t used = run_filter(&out, errors, p, in, ends);
	if (used < in.n)
		buf_add(&p->unread, in.p + used, in.n - used);
	buf_free(&joined);
	return out;
}

bool pipes_are_broken_by(const struct pipe *pipes, size_t n, struct bytes text)
{
	struct pipe copies[PIPES_MAX];
	struct buf passed = {0}, ignored = {0};
	bool is_broken = false;

	while (n && !pipe_can_break(&pipes[n - 1]))
		n--;
	pipes_copy(copies, pipes, n);
	for (size_t i = 0; i < n; i++) {
		struct buf next = feed(text, &ignored, &copies[i], false);

		is_broken |= pipe_can_break(&pipes[i]) && next.n < text.n;
		buf_free(&passed);
		passed = next;
		text = buf_bytes(&passed);
	}
	pipes_free(copies, n);
	buf_free(&passed);
	buf_free(&ignored);
	return is_broken;
}

/* Appends the result, whose lines get the kinds of the input's equal lines. */
static void put_with_kinds(struct buf *b, struct output_parts *parts, struct bytes result,
			   struct output in)
{
	struct output_part first = output_part_at(in, 0);
	struct output_marker marker = {
	    parts, {.begin = b->n, .command = first.command, .is_late = first.is_late}};
	struct output old;

	buf_put_bytes(b, result);
	for (struct bytes line; in.nparts && bytes_split(&result, '\n', &line);) {
		bool found = false;

		while (!found && output_next_line(&in, &old))
			found = bytes_eq(old.text, line);
		marker.next.kind = found ? output_first_kind(old) : OUTPUT_RESPONSE;
		output_mark_field(&marker, b->n - result.n, OUTPUT_PLAIN);
	}
}

static void put_filtered(struct buf *b, struct output_parts *parts, struct output in,
			 struct pipe *pipes, size_t n, bool ends)
{
	struct buf text = {0}, errors = {0};

	for (size_t i = 0; i < n; i++) {
		struct buf next = feed(i ? buf_bytes(&text) : in.text, &errors, &pipes[i], ends);

		buf_free(&text);
		text = next;
	}
	output_mark(parts, (struct output_part){
			       .begin = b->n, .end = b->n + errors.n, .kind = OUTPUT_DIAGNOSTIC});
	buf_put_bytes(b, buf_bytes(&errors));
	put_with_kinds(b, parts, buf_bytes(&text), in);
	buf_free(&text);
	buf_free(&errors);
}

/* The simulator's own errors and notices are like those of a shell, which 2>/dev/null does not hide. */
static enum error_route route_of(enum output_kind kind, enum error_route errors)
{
	if (kind == OUTPUT_USAGE_ERROR || kind == OUTPUT_NOTICE)
		return errors == ERRORS_PIPED ? errors : ERRORS_SHOWN;
	return output_is_message(kind) ? errors : ERRORS_PIPED;
}

void pipes_filter(struct buf *b, struct output_parts *parts, size_t from, struct pipe *pipes,
		  size_t n, bool ends)
{
	if (!n)
		return;
	struct buf text = {0};
	struct output_parts text_parts = {0};

	output_append(&text, &text_parts, output_slice(output_of(b, parts), from, SIZE_MAX));
	if (from < b->n)
		b->p[b->n = from] = 0;
	struct output piped = output_of(&text, &text_parts);
	for (struct output rest = piped, field; output_next_field(&rest, &field);) {
		enum error_route route = route_of(output_first_kind(field), pipes->errors);

		if (route == ERRORS_PIPED)
			continue;
		put_filtered(b, parts, output_slice(piped, 0, field.offset - piped.offset), pipes,
			     n, false);
		if (route == ERRORS_SHOWN)
			output_append(b, parts, field);
		piped = rest;
	}
	put_filtered(b, parts, piped, pipes, n, ends);
	buf_free(&text);
	vec_free(&text_parts);
}

void pipes_filter_all(struct buf *b, struct output_parts *parts, size_t from,
		      const struct words *line)
{
	struct pipe pipes[PIPES_MAX];
	struct output_parts ignored = {0};

	pipes_copy(pipes, line->pipes, line->npipes);
	pipes_filter(b, parts ? parts : &ignored, from, pipes, line->npipes, true);
	pipes_free(pipes, line->npipes);
	vec_free(&ignored);
}

void pipes_copy(struct pipe *to, const struct pipe *from, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		to[i] = from[i];
		to[i].unread = (struct buf){0};
		if (from[i].unread.n)
			buf_put_bytes(&to[i].unread, buf_bytes(&from[i].unread));
	}
}

void pipes_free(struct pipe *pipes, size_t n)
{
	for (size_t i = 0; i < n; i++)
		buf_free(&pipes[i].unread);
}

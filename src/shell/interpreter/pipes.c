#include "shell/interpreter/pipes.h"

#include <stdint.h>

#include "base/go/quote.h"
#include "base/split.h"

static size_t count_lines(struct bytes s)
{
	size_t n = 0;

	for (size_t i = 0; i < s.n; i++)
		n += s.p[i] == '\n';
	return n + (s.n > 0 && s.p[s.n - 1] != '\n');
}

static bool keeps(const struct pipe *p, uint64_t i, uint64_t n)
{
	switch (p->kind) {
	case PIPE_HEAD:
		return i < p->count;
	case PIPE_TAIL:
		return p->count >= n - i;
	default:
		return true;
	}
}

/* What is no base64 stays as it is: it may be the command's error. */
static void decode_base64(struct buf *b, size_t from)
{
	struct buf raw = {0};

	if (go_read_base64(&raw, (struct bytes){b->p + from, b->n - from}, NULL)) {
		b->n = from;
		buf_put_bytes(b, buf_bytes(&raw));
	} else {
		buf_printf(b, "%sbase64: invalid input\n", b->p[b->n - 1] == '\n' ? "" : "\n");
	}
	buf_free(&raw);
}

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

/* For the filters whose output can be longer than their input. */
static void apply_to_copy(struct buf *b, size_t from, const struct pipe *p)
{
	struct bytes in = {b->p + from, b->n - from};
	struct buf out = {0};

	if (p->kind != PIPE_HEXDUMP)
		grep_run(&out, &p->grep, p->text, in);
	else
		put_hexdump(&out, in);
	b->n = from;
	buf_add(b, buf_str(&out), out.n);
	buf_free(&out);
}

static void apply_one(struct buf *b, size_t from, const struct pipe *p)
{
	struct bytes in = {b->p + from, b->n - from};
	uint64_t n = count_lines(in), i = 0;
	size_t to = from;

	if (p->kind == PIPE_GREP || p->kind == PIPE_HEXDUMP) {
		apply_to_copy(b, from, p);
		return;
	}
	if (p->kind == PIPE_BASE64) {
		decode_base64(b, from);
		return;
	}
	if (p->kind == PIPE_COUNT) {
		b->n = from;
		buf_put_u64(b, n);
		buf_putc(b, '\n');
		return;
	}
	while (in.n) {
		const char *nl = memchr(in.p, '\n', in.n);
		size_t len = nl ? (size_t)(nl - in.p) + 1 : in.n;
		if (keeps(p, i++, n)) {
			memmove(b->p + to, in.p, len);
			to += len;
		}
		in = (struct bytes){in.p + len, in.n - len};
	}
	b->n = to;
	b->p[to] = 0;
}

/* Finds the lines of the result among those of the input, in order, and gives them their kinds. */
static void carry_parts(struct output in, struct bytes result, struct output_parts *parts)
{
	struct bytes rest = result, line;
	struct output old;

	while (bytes_split(&rest, '\n', &line)) {
		do
			if (!output_next_line(&in, &old))
				return;
		while (!bytes_eq(old.text, line));
		size_t begin = (size_t)(line.p - result.p);
		output_mark(parts, (struct output_part){.begin = begin,
							.end = result.n - rest.n,
							.kind = output_first_kind(old)});
	}
}

static void apply_with_parts(struct buf *b, struct output_parts *parts, const struct pipe *p)
{
	struct buf text = {0};
	struct output_parts old = *parts;

	buf_put_bytes(&text, buf_bytes(b));
	*parts = (struct output_parts){0};
	struct output in = output_of(&text, &old), skipped;
	bool keeps_note = p->kind == PIPE_HEXDUMP && output_first_kind(in) == OUTPUT_NOTE;
	apply_one(b, keeps_note ? output_part_at(in, 0).end : 0, p);
	for (size_t n = p->kind == PIPE_TAIL ? count_lines(in.text) : 0; n > p->count; n--)
		output_next_line(&in, &skipped);
	carry_parts(in, buf_bytes(b), parts);
	vec_free(&old);
	buf_free(&text);
}

void pipes_filter(struct buf *b, struct output_parts *parts, const struct pipe *pipes, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (parts->n)
			apply_with_parts(b, parts, &pipes[i]);
		else
			pipes_apply(b, 0, &pipes[i], 1);
}

void pipes_apply(struct buf *b, size_t from, const struct pipe *pipes, size_t n)
{
	if (n == 0)
		return;
	buf_puts(b, ""); /* now there is text, if only an empty one */
	for (size_t i = 0; i < n; i++)
		apply_one(b, from, &pipes[i]);
}

void pipes_warn(const struct pipe *pipes, size_t n, struct buf *out)
{
	static const char warning[] =
	    "warning: grep took its pattern literally: use -E for an extended regular expression "
	    "('a|b', not 'a\\|b'), or -F for literal text";

	for (size_t i = 0; i < n; i++) {
		bool is_grep = pipes[i].kind == PIPE_GREP;

		if (is_grep && grep_ignores_expression(&pipes[i].grep, pipes[i].text)) {
			buf_put_on_new_line(out, bytes_of(warning));
			return;
		}
	}
}

#include "shell/interpreter/syntax/filter_words.h"

#include "base/go/number.h"
#include "shell/interpreter/syntax/own_shell.h"

/* What follows `auger`, with its flag in any of the usual spellings. */
static bool read_auger(struct pipe *p, const struct bytes *w, size_t n, struct buf *err)
{
	static const char *const flags[] = {"-o", "-o=", "--output", "--output="};
	struct bytes form = n == 1 ? BYTES("yaml") : BYTES("");

	for (size_t i = 0; n > 1 && i < sizeof flags / sizeof *flags; i++) {
		struct bytes flag = bytes_of(flags[i]);

		if (n == 3 && bytes_eq(w[1], flag))
			form = w[2];
		if (n == 2 && bytes_starts(w[1], flag))
			form = bytes_from(w[1], flag.n);
	}
	p->kind = bytes_is(form, "json") ? PIPE_JSON : PIPE_YAML;
	p->sees_only_value = true;
	if ((bytes_is(form, "json") || bytes_is(form, "yaml")) && bytes_is(w[0], "decode"))
		return true;
	buf_puts(err, "unsupported auger command: expected `auger decode [-o yaml|json]`");
	return false;
}

/* The arguments of head or tail: N, -N, -nN or -n N. */
static bool read_line_count(struct pipe *p, const struct bytes *w, size_t n, struct buf *err)
{
	const char *name = p->kind == PIPE_HEAD ? "head" : "tail";
	struct bytes number = n == 1 || (n == 2 && bytes_is(w[0], "-n")) ? w[n - 1] : BYTES("");

	if (n == 1 && number.n > 1 && number.p[0] == '-') {
		size_t flag = number.p[1] == 'n' ? 2 : 1;

		number = bytes_from(number, flag);
	}
	if (go_parse_uint(number, 10, &p->count, NULL))
		return true;
	buf_printf(err, "invalid argument for %s: expected 0 to 2^64-1 lines, as in `%s -5`", name,
		   name);
	return false;
}

static struct pipe kubectl_pipe(struct words *l, const struct bytes *w, size_t n)
{
	buf_clear(&l->piped);
	for (size_t i = 0; i < n; i++) {
		buf_put_bytes(&l->piped, w[i]);
		buf_putc(&l->piped, 0);
	}
	return (struct pipe){.kind = PIPE_KUBECTL, .text = buf_bytes(&l->piped)};
}

bool filter_words_read(struct words *l, const struct bytes *w, size_t n, struct buf *err)
{
	struct pipe p = {.count = 10};

	if (n == 0) {
		buf_puts(err, "missing filter after |: expected head, tail, grep, wc -l or cat");
		return false;
	}
	bool head = bytes_is(w[0], "head");
	if (head || bytes_is(w[0], "tail")) {
		p.kind = head ? PIPE_HEAD : PIPE_TAIL;
		if (n > 1 && !read_line_count(&p, w + 1, n - 1, err))
			return false;
	} else if (bytes_is(w[0], "grep") || bytes_is(w[0], "egrep")) {
		if (!grep_parse(&p.grep, &p.text, w, n, err))
			return false;
		p.kind = PIPE_GREP;
	} else if (bytes_is(w[0], "hexdump") && n == 2 && bytes_is(w[1], "-C")) {
		p.kind = PIPE_HEXDUMP;
	} else if (bytes_is(w[0], "wc") && n == 2 && bytes_is(w[1], "-l")) {
		p.kind = PIPE_COUNT;
	} else if (bytes_is(w[0], "cat") && n == 1) {
		p.kind = PIPE_CAT;
	} else if (bytes_is(w[0], "base64") && n == 2 &&
		   (bytes_is(w[1], "-d") || bytes_is(w[1], "--decode"))) {
		p.kind = PIPE_BASE64;
	} else if (bytes_is(w[0], "kubectl")) {
		p = kubectl_pipe(l, w + 1, n - 1);
	} else if (bytes_is(w[0], "auger")) {
		if (!read_auger(&p, w + 1, n - 1, err))
			return false;
	} else {
		buf_printf(err,
			   "cannot pipe into \"%.*s\": no host program is run; head [-N], tail "
			   "[-N], grep [-v] TEXT, wc -l, cat, base64 -d, hexdump -C and auger "
			   "decode are built in%s",
			   (int)w[0].n, w[0].p, own_shell_pointer());
		return false;
	}
	if (l->npipes == PIPES_MAX) {
		buf_printf(err, "too many filters: at most %d", PIPES_MAX);
		return false;
	}
	l->pipes[l->npipes++] = p;
	return true;
}

/* A command by the rules of a shell: what it reads and where it writes, the variables that count
 * for it, and its words in the language of scripts. */
#include "shell/interpreter/syntax/command_line.h"
#include "shell/interpreter/syntax/parse.h"
#include "shell/paste/private.h"

/* --- < << > */

/* Behind a mark without quotes, variables and backslashes have their meaning (POSIX, 2.7.4). */
static bool put_here_line(struct reading *r, struct bytes line, bool expands)
{
	for (size_t i = 0, used = 1; i < line.n; i += used, used = 1) {
		char c = expands ? line.p[i] : ' ';
		if (c == '`')
			return pasted_refuse_program(r);
		if (c == '\\' && i + 1 == line.n)
			return true;
		if (c == '\\' && strchr("$`\\", line.p[i + 1]))
			i++;
		if (c != '$')
			buf_putc(&r->input, line.p[i]);
		else if (!pasted_expand(r, bytes_from(line, i), &used, &r->input))
			return false;
	}
	buf_putc(&r->input, '\n');
	return true;
}

/* The lines up to MARK, which begin behind the line that is being read. */
static bool read_here(struct reading *r, struct bytes mark, bool tabs, bool expands)
{
	const char *end = r->s.p + r->s.n;
	const char *at = r->here ? r->here : memchr(r->s.p, '\n', r->s.n);

	for (at = at && !r->here ? at + 1 : at; at && at < end;) {
		const char *nl = memchr(at, '\n', (size_t)(end - at));
		struct bytes line = {at, (size_t)((nl ? nl : end) - at)};
		while (tabs && line.n && line.p[0] == '\t')
			line = bytes_from(line, 1);
		at = nl ? nl + 1 : end;
		if (bytes_eq(line, mark)) {
			r->here = at;
			return true;
		}
		if (!put_here_line(r, line, expands))
			return false;
	}
	return pasted_refuse(r, "unterminated here-document <<%.*s: expected a line %.*s",
			     (int)mark.n, mark.p, (int)mark.n, mark.p);
}

/* The word behind a redirection, taken off the command's words. */
static bool take_target(struct reading *r, struct bytes *target)
{
	size_t n = r->words.n;

	pasted_skip_blanks(r);
	if (!r->s.n || strchr("\n;&|<>()", r->s.p[0]) || !pasted_cut_word(r) || r->words.n != n + 1)
		return pasted_refuse(r, "expected a word after < or >");
	*target = pasted_word(r, n);
	r->words.n = n;
	return true;
}

static bool read_input(struct reading *r)
{
	struct bytes target = {0};
	bool text = bytes_starts(r->s, BYTES("<<<"));
	bool lines = !text && bytes_starts(r->s, BYTES("<<"));
	bool tabs = lines && bytes_starts(r->s, BYTES("<<-"));

	pasted_skip(r, text || tabs ? 3 : lines ? 2 : 1);
	pasted_skip_blanks(r);
	bool quoted = r->s.n && strchr("'\"\\", r->s.p[0]);
	if (!take_target(r, &target))
		return false;
	if (!text && !lines)
		return pasted_refuse(
		    r,
		    "< %.*s is not supported, because it reads a host file: type the value instead",
		    (int)target.n, target.p);
	r->has_input = true;
	buf_clear(&r->input);
	if (lines)
		return read_here(r, target, tabs, !quoted);
	buf_put_bytes(&r->input, target);
	buf_putc(&r->input, '\n');
	return true;
}

static bool is_at_pipe(const struct reading *r)
{
	return r->s.n > 1 && r->s.p[0] == '|' && r->s.p[1] != '|';
}

/* digit: 2 of 2>&1. */
static bool read_output(struct reading *r, char digit)
{
	struct bytes target;

	pasted_skip(r, r->s.n > 1 && r->s.p[1] == '>' ? 2 : 1);
	if (r->s.n > 1 && r->s.p[0] == '&' && strchr("12", r->s.p[1])) {
		bool to_errors = r->s.p[1] == '2';

		pasted_skip(r, 2);
		if (digit == '2' && !to_errors)
			r->errors = r->silent ? ERRORS_DROPPED : ERRORS_PIPED;
		pasted_skip_blanks(r);
		return digit == '2' || !to_errors || !is_at_pipe(r) ||
		       pasted_refuse(r,
				     ">&2 before | leaves nothing to filter: remove one of them");
	}
	if (!take_target(r, &target))
		return false;
	if (!bytes_is(target, "/dev/null"))
		return pasted_refuse(r,
				     "> %.*s is not supported, because it writes a host file: "
				     "redirect the output of etcdscope itself",
				     (int)target.n, target.p);
	r->silent = r->silent || digit != '2';
	if (digit == '2' || digit == '&')
		r->errors = ERRORS_DROPPED;
	return true;
}

/* --- a command by the shell's rules */

static bool ends_command(struct bytes s)
{
	return s.n == 0 || (strchr("\n;&|)", s.p[0]) && !bytes_starts(s, BYTES("&>")));
}

/* All words of a command, and what it reads. */
bool pasted_cut_words(struct reading *r)
{
	r->words.n = 0;
	buf_clear(&r->words_text);
	for (pasted_skip_blanks(r); !ends_command(r->s); pasted_skip_blanks(r)) {
		bool digit = r->s.n > 1 && strchr("12&", r->s.p[0]) && r->s.p[1] == '>';
		char first = r->s.p[0];
		if (digit)
			pasted_skip(r, 1);
		if (first == '#') {
			const char *nl = memchr(r->s.p, '\n', r->s.n);
			pasted_skip(r, nl ? (size_t)(nl - r->s.p) : r->s.n);
		} else if (first == '(') {
			return pasted_refuse(r, "subshells are not supported: quote the ( or type "
						"the commands one by one");
		} else if (digit || first == '>') {
			if (!read_output(r, first))
				return false;
		} else if (first == '<' ? !read_input(r) : !pasted_cut_word(r)) {
			return false;
		}
	}
	return true;
}

/* Variables in front of a command, or all there is. */
size_t pasted_take_variables(struct reading *r, struct pasted *p, size_t i, bool exported)
{
	for (; i < r->words.n && pasted_is_assignment(pasted_word(r, i)); i++)
		variables_assign(&p->variables, pasted_word(r, i), exported);
	return i;
}

/* export NAME=VALUE NAME, unset NAME, NAME=VALUE */
bool pasted_set_variables(struct reading *r, bool exported)
{
	size_t i = pasted_take_variables(r, r->p, 0, exported);

	if (i == r->words.n)
		return true;
	bool removes = bytes_is(pasted_word(r, i), "unset");
	for (i++; i < r->words.n; i++) {
		struct bytes w = pasted_word(r, i);
		if (removes)
			variables_unset(&r->p->variables, w);
		else if (pasted_is_assignment(w))
			variables_assign(&r->p->variables, w, true);
		else
			variables_set(&r->p->variables, w, (struct bytes){0}, true);
	}
	return true;
}

static bool has_flag(const struct bytes *words, size_t n, const struct flag_row *f)
{
	size_t k = strlen(f->name);

	for (size_t i = 0; i < n && !bytes_is(words[i], "--"); i++) {
		struct bytes w = words[i];
		if (w.n >= 2 + k && w.p[0] == '-' && w.p[1] == '-' &&
		    !memcmp(w.p + 2, f->name, k) && (w.n == 2 + k || w.p[2 + k] == '='))
			return true;
		if (f->shorthand && w.n >= 2 && w.p[0] == '-' && w.p[1] == f->shorthand)
			return true;
	}
	return false;
}

/* Exported variables of etcdctl, as flags behind the command's name. */
bool pasted_put_environment(struct reading *r, const struct pasted *p, const struct bytes *words,
			    size_t n, struct buf *out)
{
	for (size_t i = 0; p && !p->is_program && i < p->variables.of_etcdctl.n; i++) {
		const struct shell_variable *v =
		    &p->variables.by_name.v[p->variables.of_etcdctl.v[i]];
		struct bytes name = names_at(&p->variables.names, v->name);
		const struct flag_row *f = variables_flag(name);
		scoped(buf) flag = {0};
		if (!v->exported || !v->value[0]) /* etcdctl treats an empty one as unset */
			continue;
		if (bytes_is(name, "ETCDCTL_API") && strcmp(v->value, "3") != 0)
			return pasted_refuse(r, "ETCDCTL_API=%s is not supported: expected 3",
					     v->value);
		if (!f)
			continue;
		if (has_flag(words, n, f)) /* etcdctl's own words */
			return pasted_refuse(
			    r,
			    "conflicting environment variable \"%.*s\" is shadowed by "
			    "corresponding command-line flag (either unset environment "
			    "variable or disable flag)",
			    (int)name.n, name.p);
		buf_printf(&flag, "--%s=%s", f->name, v->value);
		buf_putc(out, ' ');
		pasted_put_word(out, buf_bytes(&flag));
	}
	return true;
}

/* Appends a shell's word in the syntax of scripts.  The shell has removed its quotes, but in two cases it
 * matters whether it had any:
 *
 * - A quoted @repeat(...) is literal text.  Empty quotes before it prevent its expansion.
 * - An unquoted word that begins with a typographic dash is a mistyped flag.  Its beginning is written
 *   without quotes, so that stray_find rejects it. */
static void put_argument(struct buf *out, struct bytes word, const struct shell_word *typed)
{
	size_t bare = typed->has_false_dash ? pasted_plain_length(word) : 0;

	if (typed->quoted && bytes_starts(word, BYTES("@repeat(")))
		buf_puts(out, "''");
	buf_add(out, word.p, bare);
	if (!bare || bare < word.n)
		pasted_put_word(out, bytes_from(word, bare));
}

/* The words of a command in our language: its name, flags of the environment, the rest. */
static bool put_command(struct reading *r, const struct pasted *p, const struct bytes *words,
			size_t n, struct buf *out)
{
	struct buf ignored = {0};
	size_t front = pasted_leading_flags(words, n), used = 0;
	const struct command_row *row =
	    front < n ? command_find(words + front, n - front, &used, &ignored) : NULL;
	buf_free(&ignored);
	if (!row)
		front = used = 0; /* what is wrong is told when it is read */
	for (size_t i = front; i < front + used; i++) {
		if (i > front)
			buf_putc(out, ' ');
		pasted_put_word(out, words[i]);
	}
	if (row && row->group == GROUP_ETCDCTL && !pasted_put_environment(r, p, words, n, out))
		return false;
	for (size_t i = 0; i < n; i++) {
		if (i >= front && i < front + used)
			continue;
		if (i || used)
			buf_putc(out, ' ');
		put_argument(out, words[i], &r->words.v[r->words.n - n + i]);
	}
	return true;
}

size_t pasted_leading_flags(const struct bytes *words, size_t n)
{
	size_t at = 0;

	while (at < n) {
		size_t width = flag_width(NULL, words + at, n - at);
		if (!width)
			break;
		at += width;
	}
	return at;
}

bool pasted_put_filters(struct reading *r, struct buf *out)
{
	if (r->errors == ERRORS_DROPPED)
		buf_puts(out, " 2>/dev/null");
	else if (r->errors == ERRORS_PIPED && is_at_pipe(r))
		buf_puts(out, " 2>&1");
	while (is_at_pipe(r)) {
		if (r->silent)
			return pasted_refuse(
			    r, ">/dev/null before | leaves nothing to filter: remove one of them");
		pasted_skip_bar(r);
		r->filtered = true;
		if (!pasted_cut_words(r))
			return false;
		buf_puts(out, " |");
		for (size_t i = 0; i < r->words.n; i++) {
			buf_putc(out, ' ');
			pasted_put_word(out, pasted_word(r, i));
		}
	}
	if (r->silent)
		buf_puts(out, " | head -0");
	return true;
}

/* Up to the line that ends a transaction's third part, which `end` stands for.  etcdctl says EOF
 * where the input ends before it. */
static void put_txn(struct buf *out, struct bytes input)
{
	int parts = 0;

	for (size_t i = 0; i < input.n; i++) {
		if (input.p[i] != '\n' || (i && input.p[i - 1] != '\n'))
			continue;
		if (++parts < PASTED_TXN_PARTS)
			continue;
		buf_add(out, input.p, i);
		buf_puts(out, "end");
		return;
	}
	buf_puts(out, "end");
}

static bool has_dashes(const struct reading *r, size_t first)
{
	while (first < r->words.n && !bytes_is(pasted_word(r, first), "--"))
		first++;
	return first < r->words.n;
}

/* The filters behind a command, and its input: the lines of its block, or the value of a put. */
static bool put_rest(struct reading *r, size_t first, struct buf *out, size_t from)
{
	struct bytes command = {buf_str(out) + from, out->n - from};
	enum shell_block kind = r->has_input ? shell_opens_block(command) : BLOCK_NONE;

	if (r->has_input && !kind && command.n && !command_row_of(command))
		return true; /* the parser will reject its name */
	if (r->has_input && !kind && !bytes_starts(command, BYTES("put ")))
		return pasted_refuse(r, "%.*s reads no input: remove the < or |",
				     (int)pasted_raw_word(command).n, command.p);
	if (r->has_input && !kind) {
		buf_puts(out, has_dashes(r, first) ? " " : " -- ");
		put_argument(out, buf_bytes(&r->input), &(struct shell_word){.quoted = true});
	}
	if (!pasted_put_filters(r, out))
		return false;
	if (kind)
		buf_putc(out, '\n');
	if (kind == BLOCK_TXN) {
		put_txn(out, buf_bytes(&r->input));
	} else if (kind) {
		buf_put_bytes(out, buf_bytes(&r->input));
		if (kind == BLOCK_MANIFEST && out->p[out->n - 1] != '\n')
			buf_putc(out, '\n');
		buf_puts(out, kind < BLOCK_PASSWORD ? "end" : "");
	}
	return true;
}

bool pasted_put_command(struct reading *r, const struct pasted *p, size_t first, struct buf *out)
{
	VEC(struct bytes) words = {0};
	size_t from = out->n;

	for (size_t i = first; i < r->words.n; i++)
		vec_push(&words, pasted_word(r, i));
	bool ok = put_command(r, p, words.v, words.n, out) && put_rest(r, first, out, from);
	vec_free(&words);
	return ok;
}

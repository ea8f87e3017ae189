/* Lines of a shell become commands of the program (paste.h).
 *
 * A line is a list of commands between ; && || and &.  How each is read depends on how it begins:
 *
 *   sudo NAME=VALUE ./etcdctl ...   by the shell's rules; what stands before etcdctl is understood
 *   put a "b c"                     as it stands, by the rules of scripts; only variables that have
 *                                   been set are put in
 */
#include "shell/paste/paste.h"

#include <ctype.h>
#include <inttypes.h>

#include "base/blanks.h"
#include "base/go/number.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/interpreter/syntax/parse.h"
#include "shell/paste/private.h"
#include "shell/interpreter/syntax/own_shell.h"

void pasted_free(struct pasted *p)
{
	variables_free(&p->variables);
	buf_free(&p->answer);
}

void pasted_commands_free(struct pasted_commands *c)
{
	vec_free(&c->v);
	buf_free(&c->text);
}

struct bytes pasted_command(const struct pasted_commands *c, size_t i)
{
	return (struct bytes){buf_str(&c->text) + c->v.v[i].at, c->v.v[i].n};
}

bool pasted_next(const struct pasted_commands *c, size_t *next, bool succeeded,
		 struct bytes *command)
{
	while (*next < c->v.n &&
	       c->v.v[*next].when == (succeeded ? PASTED_IF_FAILED : PASTED_IF_OK))
		++*next;
	if (*next == c->v.n)
		return false;
	*command = pasted_command(c, (*next)++);
	return true;
}

static void reading_free(struct reading *r)
{
	vec_free(&r->words);
	buf_free(&r->words_text);
	buf_free(&r->input);
}

/* --- a list */

static bool read_list(struct reading *r, struct pasted_commands *out);

/* Notes whether the commands from n on, which are those of sh -c "...", need a shell of their own. */
static void note_inner_deviation(struct reading *r, const struct pasted_commands *out, size_t n)
{
	for (size_t i = n; i < out->v.n; i++) {
		const struct command_row *row = command_row_of(pasted_command(out, i));

		if (row && row->layer == LAYER_QUIT)
			r->deviation = DEVIATION_EXIT;
		else if (r->stops_on_error && i > n && out->v.v[i].when == PASTED_ALWAYS)
			r->deviation = DEVIATION_ERREXIT;
	}
}

/* The text of sh -c "..." is read the same way, and its first command reads what sh would. */
static bool read_inner(struct reading *r, struct pasted *p, struct bytes text,
		       struct pasted_commands *out)
{
	enum { DEEPEST = 8 };
	scoped(reading) inner = {.p = r->p ? p : NULL,
				 .err = r->err,
				 .s = text,
				 .has_input = r->has_input,
				 .is_copy = true,
				 .depth = r->depth + 1};
	bool ok = r->depth < DEEPEST ||
		  pasted_refuse(r, "shells are nested too deeply: the limit is %d", DEEPEST);

	size_t n = out->v.n;

	buf_put_bytes(&inner.input, buf_bytes(&r->input));
	while (ok && inner.s.n) {
		ok = read_list(&inner, out);
		if (ok && inner.s.n)
			pasted_skip(&inner, inner.here && inner.here > inner.s.p
						? (size_t)(inner.here - inner.s.p)
						: 1);
		inner.here = NULL;
	}
	r->filtered = inner.filtered;
	if (inner.deviation)
		r->deviation = inner.deviation;
	else if (ok)
		note_inner_deviation(r, out, n);
	return ok;
}

/* Filters behind sh -c "...", whose commands are those from n on. */
static bool filter_inner(struct reading *r, struct pasted_commands *out, size_t n)
{
	size_t end =
	    out->v.n > n ? out->v.v[out->v.n - 1].at + out->v.v[out->v.n - 1].n : out->text.n;
	bool single = out->v.n == n + 1 && !pasted_has_any(pasted_command(out, n), "\n");

	out->text.n = end;
	if (!pasted_put_filters(r, &out->text))
		return false;
	return single || out->text.n == end ||
	       pasted_refuse(
		   r,
		   "| and > are not supported after several shell commands: type them one by one");
}

/* After the word etcdctl, a name that only the simulator knows is etcdctl's error. */
static bool check_etcdctl_name(struct reading *r, size_t first)
{
	VEC(struct bytes) words = {0};
	scoped(buf) ignored = {0};
	size_t used;

	for (size_t i = first; i < r->words.n; i++)
		vec_push(&words, pasted_word(r, i));
	size_t at = pasted_leading_flags(words.v, words.n);
	const struct command_row *row =
	    at < words.n ? command_find(words.v + at, words.n - at, &used, &ignored) : NULL;
	struct bytes name = row ? words.v[at] : BYTES("");
	vec_free(&words);
	if (!row || row->group == GROUP_ETCDCTL || bytes_starts(BYTES("help"), name) ||
	    bytes_starts(BYTES("check"), name))
		return true;
	return pasted_refuse(r, "unknown command \"%.*s\" for \"etcdctl\"", (int)name.n, name.p);
}

/* etcdctl's name is dropped; etcdutl's is kept, without its path. */
static bool put_program(struct reading *r, const struct pasted *variables, size_t at,
			struct buf *out)
{
	struct bytes program = pasted_word(r, at), etcdutl = BYTES("etcdutl");

	if (!pasted_is_etcdctl(program))
		return pasted_put_command(r, variables, at, out);
	if (memcmp(program.p + program.n - etcdutl.n, etcdutl.p, etcdutl.n) != 0)
		return check_etcdctl_name(r, at + 1) &&
		       pasted_put_command(r, variables, at + 1, out);
	buf_puts(out, "etcdutl ");
	return pasted_put_command(r, NULL, at + 1, out);
}

/* A command with etcdctl somewhere among its words. */
static bool read_fronted(struct reading *r, struct pasted_commands *out)
{
	struct pasted none = {0}, *p = r->p ? r->p : &none;
	scoped(buf) script = {0};
	size_t at = 0, n = out->v.n;
	size_t savepoint = variables_savepoint(&p->variables);

	bool ok = pasted_find_etcdctl(r, p, &at, &script);
	if (ok && script.n)
		ok = read_inner(r, p, buf_bytes(&script), out) && filter_inner(r, out, n);
	else if (ok)
		ok = put_program(r, p, at, &out->text);
	variables_undo(&p->variables, savepoint);
	pasted_free(&none);
	return ok;
}

/* Replaces the durations in the `wait` that begins at `from` by their sum, if there are several. */
static void add_durations(struct buf *out, size_t from)
{
	struct bytes rest = {out->p + from, out->n - from};
	scoped(buf) joined = {0};
	size_t count = 0;
	int64_t ms;

	pasted_next_word(&rest);
	for (struct bytes w; (w = pasted_next_word(&rest)).n; count++) {
		buf_put_bytes(&joined, w);
		buf_puts(&joined, isalpha((unsigned char)w.p[w.n - 1]) ? "" : "s");
	}
	if (count > 1 && !rest.n && go_parse_duration(buf_bytes(&joined), &ms, NULL)) {
		out->n = from;
		buf_printf(out, "wait %" PRId64 "ms", ms);
	}
}

/* NAME=VALUE in front of a command counts for it alone. */
static bool read_own(struct reading *r, struct pasted_commands *out)
{
	size_t savepoint = r->p ? variables_savepoint(&r->p->variables) : 0;
	struct bytes rest = r->s;
	size_t from = out->text.n;
	bool ok = true, sleeps = bytes_starts(rest, BYTES("sleep "));

	if (pasted_is_assignment(rest) && r->p && !r->p->is_program) {
		ok = pasted_cut_words(r);
		if (ok)
			pasted_take_variables(r, r->p, 0, true);
		r->s = rest;
		r->here = NULL;
	} else if (sleeps) { /* time passes for the cluster */
		pasted_next_word(&r->s);
		buf_puts(&out->text, "wait");
	}
	ok = ok && pasted_read_own(r, out, from);
	if (ok && sleeps)
		add_durations(&out->text, from);
	if (r->p)
		variables_undo(&r->p->variables, savepoint);
	return ok;
}

static bool is_at_ampersand(const struct reading *r)
{
	struct bytes rest = without_leading_blanks(r->s);

	return bytes_starts(rest, BYTES("&")) && !bytes_starts(rest, BYTES("&&"));
}

static bool read_variables(struct reading *r, enum pasted_when when)
{
	struct bytes powershell = BYTES("$env:");
	bool exported = bytes_starts(r->s, powershell);

	if (when != PASTED_ALWAYS)
		return pasted_refuse(
		    r, "cannot set a variable after && or ||: set it on its own line");
	if (exported)
		pasted_skip(r, powershell.n);
	if (exported && !pasted_is_assignment(r->s))
		return pasted_refuse(r,
				     "invalid assignment: expected $env:NAME=VALUE without spaces");
	if (!pasted_cut_words(r))
		return false;
	if (is_at_ampersand(r))
		r->deviation = DEVIATION_ASSIGNMENT;
	return !r->p || pasted_set_variables(r, exported);
}

static bool refuse_compound(struct reading *r)
{
	struct bytes rest = r->s;

	if (bytes_is(pasted_next_word(&rest), "set"))
		return pasted_refuse(
		    r, "shell options are not supported: remove the `set`, and append "
		       "`|| exit` to each command whose failure must end the script");
	return pasted_refuse(r, "%.*s is unsupported shell syntax: type the commands one by one%s",
			     (int)(rest.p - r->s.p), r->s.p, own_shell_pointer());
}

/* A program's assignments are commands, and its words have the quotes of scripts even after etcdctl. */
static enum beginning beginning_in_program(struct reading *r)
{
	enum beginning how = pasted_beginning(r->s);
	struct bytes rest = r->s;

	if (how == VARIABLES && bytes_is(pasted_next_word(&rest), "export")) {
		r->s = rest;
		pasted_skip_blanks(r);
	}
	return how == SOURCE || how == STARTER ? how : OWN;
}

static bool read_by_beginning(struct reading *r, struct pasted_commands *out, enum pasted_when when)
{
	if (bytes_is(pasted_raw_word(r->s), "true")) {
		pasted_next_word(&r->s);
		return true;
	}
	switch (pasted_in_program(r) ? beginning_in_program(r) : pasted_beginning(r->s)) {
	case COMPOUND:
		return refuse_compound(r);
	case OWN:
		return read_own(r, out);
	case VARIABLES:
		return read_variables(r, when);
	case SOURCE:
		return pasted_cut_words(r) && pasted_take_source(r) && pasted_cut_words(r) &&
		       read_fronted(r, out);
	default:
		return pasted_cut_words(r) && read_fronted(r, out);
	}
}

static bool read_command(struct reading *r, struct pasted_commands *out, enum pasted_when when)
{
	size_t from = out->text.n, n = out->v.n, expanded = r->expanded;

	bool follows_exec = r->has_exec;

	r->silent = r->filtered = r->has_host = r->stops_on_error = false;
	r->errors = ERRORS_SHOWN;
	r->doubt = DOUBT_NONE;
	r->source = BYTES("");
	bool ok = read_by_beginning(r, out, when);
	r->has_input = false;
	out->expanded += r->expanded - expanded;
	if (ok && out->expansion_limit && out->expanded > out->expansion_limit)
		return pasted_refuse(r, "the variables are too long: expected at most %zu bytes",
				     out->expansion_limit);
	if (ok && r->expanded > EXPANDED_MAX)
		return pasted_refuse(
		    r,
		    "the variables in this line are too long: expected at most %d bytes in total",
		    EXPANDED_MAX);
	if (!ok || out->text.n == from)
		return ok;
	if (r->depth ? follows_exec : r->has_exec) /* the text of sh -c may end with it */
		r->deviation = DEVIATION_EXEC;
	if (out->v.n == n) /* else sh -c has added its own */
		vec_push(&out->v,
			 (struct pasted_span){.when = when,
					      .at = from,
					      .doubt = r->doubt,
					      .source = r->is_copy ? BYTES("") : r->source});
	for (size_t i = n; i < out->v.n; i++)
		out->v.v[i].has_host |= r->has_host;
	if (when != PASTED_ALWAYS && out->v.n > n + 1)
		return pasted_refuse(r, "&& and || are not supported before several shell "
					"commands: type them one by one");
	out->v.v[n].when = when;
	return true;
}

/* Blanks, line ends and comments may stand between && and its command. */
static void skip_to_command(struct reading *r)
{
	for (bool comment = false; r->s.n && (comment || strchr(" \t\n#", r->s.p[0]));
	     pasted_skip(r, 1))
		comment = r->s.p[0] == '#' || (comment && r->s.p[0] != '\n');
}

/* What stands between two commands. */
static bool read_operator(struct reading *r, struct pasted_commands *out, enum pasted_when *when)
{
	pasted_skip_blanks(r);
	*when = PASTED_ALWAYS;
	if (!r->s.n)
		return true;
	if (bytes_starts(r->s, BYTES("&&")) || bytes_starts(r->s, BYTES("||"))) {
		if (pasted_in_program(r))
			return pasted_refuse(
			    r, "&& and || are not allowed here: write one command on each line");
		*when = r->s.p[0] == '&' ? PASTED_IF_OK : PASTED_IF_FAILED;
		pasted_skip(r, 2);
		skip_to_command(r);
		if (r->filtered && !bytes_is(pasted_raw_word(r->s), "true"))
			return pasted_refuse(r, "a filter such as grep cannot be the condition of "
						"&& or ||: use txn if ... then ...");
		return r->s.n || pasted_refuse(r, "a command is missing at the end of the line");
	}
	if (r->s.p[0] == '&')
		buf_puts(&out->text, " &");
	else if (r->s.p[0] == '#')
		while (r->s.n && r->s.p[0] != '\n')
			pasted_skip(r, 1);
	else if (!strchr(";\n", r->s.p[0]))
		return pasted_refuse(
		    r, "unexpected %c: expected a command, or ; && || between commands", r->s.p[0]);
	if (r->s.n && r->s.p[0] != '\n')
		pasted_skip(r, 1);
	return true;
}

/* Commands up to the end of the line; what follows are lines that the last one reads. */
static bool read_list(struct reading *r, struct pasted_commands *out)
{
	bool is_chained = false; /* && or || precedes the command */

	for (enum pasted_when when = PASTED_ALWAYS, next;; when = next) {
		pasted_skip_blanks(r);
		if (!r->s.n || r->s.p[0] == '\n')
			return true;
		size_t n = out->v.n;
		if (!read_command(r, out, when))
			return false;
		if (is_at_ampersand(r) && (is_chained || out->v.n > n + 1))
			r->deviation = DEVIATION_BACKGROUND;
		if (!read_operator(r, out, &next))
			return false;
		is_chained = next != PASTED_ALWAYS;
		if (out->v.n > n)
			out->v.v[out->v.n - 1].n = out->text.n - out->v.v[out->v.n - 1].at;
		else if (when == PASTED_ALWAYS && next == PASTED_IF_OK)
			next = PASTED_ALWAYS; /* NAME=VALUE always goes well */
		else if (next != PASTED_ALWAYS)
			return pasted_refuse(r, "expected an etcdctl command before && or ||");
		else if (when == PASTED_IF_FAILED && n)
			out->v.v[n - 1].precedes_or_true = true;
		buf_putc(&out->text, '\n');
	}
}

/* --- front door */

/* Copies a program's text to room without the spaces in $((A + 1)), which would divide the word. */
static struct bytes without_spaces_in_sums(struct bytes text, struct buf *room)
{
	const char *sum_end = text.p;

	for (size_t i = 0; i < text.n; i++) {
		struct bytes rest = {text.p + i, text.n - i};

		if (sum_end && rest.p >= sum_end && bytes_starts(rest, BYTES("$((")))
			sum_end = bytes_find(rest, BYTES("))"));
		bool is_in_sum = sum_end && rest.p < sum_end;
		if (*rest.p != ' ' || !is_in_sum ||
		    (isalnum((unsigned char)rest.p[-1]) && isalnum((unsigned char)rest.p[1])))
			buf_putc(room, *rest.p);
	}
	return buf_bytes(room);
}

static bool check_doubt(struct reading *r, enum pasted_doubt doubt)
{
	if (doubt == DOUBT_NONE)
		return true;
	if (doubt == DOUBT_QUOTING)
		return pasted_refuse(
		    r, "a redirection selects shell quoting, which changes this command's "
		       "words: remove it, or begin the command with `etcdctl`");
	return pasted_refuse(
	    r,
	    "the words after `%c` may be text or a command: put the text in double "
	    "quotes, or the command on a line of its own",
	    doubt == DOUBT_SEMICOLON ? ';' : '&');
}

static const char *deviation_error(enum deviation deviation)
{
	switch (deviation) {
	case DEVIATION_BACKGROUND:
		return "only a single command can run in the background: remove the `&`, or give "
		       "each command its own";
	case DEVIATION_ASSIGNMENT:
		return "a shell sets no variable in the background: remove the `&`";
	case DEVIATION_EXEC:
		return "exec would replace the shell, which is not simulated: remove it";
	case DEVIATION_OPTION:
		return "options of env and command are not supported: remove them; `unset NAME` "
		       "removes a variable";
	case DEVIATION_ERREXIT:
		return "a shell's -e is not supported: remove it, and join the commands with &&";
	case DEVIATION_EXIT:
		return "exit is not supported inside another shell: remove it, or move it out of "
		       "the quotes";
	case DEVIATION_NONE:
		break;
	}
	return NULL;
}

static bool check_deviation(struct reading *r, struct pasted_commands *out)
{
	out->deviates = r->deviation && r->p && !r->p->allows_deviations;
	return !out->deviates || pasted_refuse(r, "%s", deviation_error(r->deviation));
}

bool pasted_read(struct pasted *p, struct bytes text, struct pasted_commands *out, struct buf *err)
{
	scoped(buf) bare = {0}, joined = {0};
	bool prompt = pasted_prompt(text) > 0;
	bool is_bare = pasted_has_bare_prompt(text);

	text = pasted_without_page(text, &bare);
	if (p && p->is_program)
		text = without_spaces_in_sums(text, &joined);
	scoped(reading) r = {
	    .p = p, .err = err, .s = text, .is_copy = text.p == bare.p || text.p == joined.p};
	out->v.n = 0;
	out->deviates = false;
	buf_clear(&out->text);
	bool ok = read_list(&r, out);
	struct bytes rest = r.s;
	if (ok && r.here)
		rest = bytes_between(r.here, text.p + text.n);
	if (ok && out->v.n && rest.n) { /* the lines of a block */
		size_t last = out->v.n - 1, at = out->v.v[last].at;
		out->text.n = at + out->v.v[last].n;
		if (!pasted_has_heading(rest))
			buf_put_bytes(&out->text, rest);
		else
			pasted_txn_put(&out->text, rest);
		out->v.v[last].n = out->text.n - at;
	}
	for (size_t i = 0; ok && p && i < out->v.n; i++)
		ok = check_doubt(&r, out->v.v[i].doubt);
	ok = ok && check_deviation(&r, out);
	ok = ok && (!p || p->is_program || out->expansion_limit || pasted_attach_files(out, err));
	if (ok && p && (text.n || prompt)) { /* a fence of Markdown does not end a transcript */
		variables_commit(&p->variables);
		p->prompted = prompt;
		enum beginning how = pasted_beginning(text);
		p->fronted = prompt || (how != OWN && !(p->is_program && how == VARIABLES));
		p->has_shell_lines = p->has_shell_lines || (p->fronted && !is_bare);
	} else if (p) {
		variables_undo(&p->variables, 0);
	}
	return ok;
}

enum shell_block pasted_block(struct bytes text)
{
	scoped(pasted_commands) c = {0};
	scoped(buf) ignored = {0};
	enum shell_block kind = BLOCK_NONE;

	if (pasted_read(NULL, text, &c, &ignored) && c.v.n) {
		struct bytes last = pasted_command(&c, c.v.n - 1);
		const char *nl = memchr(last.p, '\n', last.n);
		if (!nl || (nl > last.p && nl[-1] == '\\'))
			kind = shell_opens_block(last);
	}
	return kind;
}

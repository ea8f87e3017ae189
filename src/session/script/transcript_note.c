#include "session/script/transcript_note.h"

#include <inttypes.h>

#include "base/blanks.h"
#include "base/os/message.h"
#include "base/split.h"
#include "base/text.h"
#include "session/script/mistyped.h"
#include "shell/paste/paste.h"

void transcript_note_free(struct transcript_note *n)
{
	buf_free(&n->example);
	buf_free(&n->output);
	buf_free(&n->lookalike);
	*n = (struct transcript_note){0};
}

/* --- collecting */

void line_list_add(struct line_list *l, size_t line)
{
	l->lines++;
	if (l->nranges && l->ranges[l->nranges - 1].last + 1 == line)
		l->ranges[l->nranges - 1].last = line;
	else if (l->nranges < LINE_RANGES_MAX)
		l->ranges[l->nranges++] = (struct line_range){line, line};
	else
		l->unlisted++;
}

void transcript_note_run(struct transcript_note *n, size_t line, enum line_prompt prompt)
{
	if (n->running)
		line_list_add(&n->unprompted, n->running);
	if (prompt == PROMPT_BARE)
		line_list_add(&n->bare, line);
	n->running = prompt == PROMPT_NONE ? line : 0;
	n->has_prompts = n->has_prompts || prompt != PROMPT_NONE;
	n->has_shell_prompts = n->has_shell_prompts || prompt == PROMPT_SHELL;
}

void transcript_note_reject(struct transcript_note *n, size_t line)
{
	if (n->running == line)
		n->running = 0;
	if (n->ignored_hosts.ranges[0].last == line)
		n->ignored_hosts = (struct line_list){0};
}

void transcript_note_output(struct transcript_note *n, struct bytes output)
{
	buf_clear(&n->output);
	buf_put_bytes(&n->output, output);
	n->matched = 0;
}

static bool repeats_output(struct transcript_note *n, struct bytes text)
{
	struct bytes rest = {buf_str(&n->output) + n->matched, n->output.n - n->matched}, line;

	while (bytes_split(&rest, '\n', &line))
		if (bytes_eq(without_outer_blanks(line), text)) {
			n->matched = n->output.n - rest.n;
			return true;
		}
	return false;
}

static void put_example(struct buf *out, struct bytes line)
{
	enum { EXAMPLE_MAX = 30 }; /* bytes */
	size_t n = line.n < EXAMPLE_MAX ? line.n : EXAMPLE_MAX;

	while (n && n < line.n && (line.p[n] & 0xc0) == 0x80) /* inside a character */
		n--;
	buf_puts(out, " (`");
	text_safe(out, (struct bytes){line.p, n}, false);
	buf_puts(out, n < line.n ? "...`)" : "`)");
}

void transcript_note_skip(struct transcript_note *n, size_t line, struct bytes text)
{
	text = without_outer_blanks(text);
	if (bytes_starts(text, BYTES("```")) || repeats_output(n, text))
		return;
	for (struct bytes part; bytes_split(&text, '\n', &part); line++) {
		if (!n->skipped.lines)
			put_example(&n->example, part);
		line_list_add(&n->skipped, line);
	}
}

void transcript_note_comment(struct transcript_note *n, size_t line, struct bytes text)
{
	scoped(buf) comment = {0};

	text = without_leading_blanks(text);
	if (!line_is_etcdctl_command(text))
		return;
	buf_puts(&comment, "# ");
	buf_put_bytes(&comment, text);
	transcript_note_skip(n, line, buf_bytes(&comment));
}

void transcript_note_lookalikes(struct transcript_note *n, size_t line, struct bytes text)
{
	scoped(buf) warning = {0};

	pasted_lookalikes(text, &warning);
	if (warning.n)
		line_list_add(&n->lookalikes, line);
	if (!n->lookalike.n)
		buf_put_bytes(&n->lookalike, buf_bytes(&warning));
}

/* --- writing */

/* "lines 2 (`PUT`), 5-7 and 90 more" */
static void put_lines(struct buf *out, const struct line_list *l, const char *after_first)
{
	buf_puts(out, l->lines == 1 ? "line " : "lines ");
	for (size_t i = 0; i < l->nranges; i++) {
		buf_printf(out, "%s%zu", i ? ", " : "", l->ranges[i].first);
		if (l->ranges[i].last > l->ranges[i].first)
			buf_printf(out, "-%zu", l->ranges[i].last);
		buf_puts(out, i ? "" : after_first);
	}
	if (l->unlisted)
		buf_printf(out, " and %zu more", l->unlisted);
}

static void begin_clause(struct buf *out)
{
	buf_puts(out, out->n ? "; " : "");
}

/* Appends a clause about the lines, if there are any. */
static void add_clause(struct buf *out, const char *before, const struct line_list *l,
		       const char *after)
{
	if (!l->lines)
		return;
	begin_clause(out);
	buf_puts(out, before);
	put_lines(out, l, "");
	buf_puts(out, after);
}

static void add_doubtful_lines(struct buf *out, const struct transcript_note *n)
{
	struct line_list unprompted = n->unprompted;

	if (n->running)
		line_list_add(&unprompted, n->running);
	if (n->has_prompts)
		add_clause(out, "ran ", &unprompted,
			   unprompted.lines == 1 ? ", which has no prompt"
						 : ", which have no prompt");
	if (n->has_shell_prompts)
		add_clause(out, "ran ", &n->bare, ", where `>` may mark a quotation");
	add_clause(out, "the container or host in ", &n->ignored_hosts,
		   " is ignored: --endpoints chooses a member");
	add_clause(out, "a password is missing below ", &n->without_password, "");
	if (n->lost_commands == 1)
		add_clause(out, "a command below ", &n->command_as_password,
			   " was read as a password");
	else
		add_clause(out, "commands below ", &n->command_as_password,
			   " were read as passwords");
	add_clause(out, "replace etcdctl's prompts below ", &n->prompts_as_password,
		   " with the password");
}

/* `out` must be empty. */
static void write_clauses(struct buf *out, const struct transcript_note *n)
{
	if (n->skipped.lines) {
		buf_puts(out, "skipped ");
		put_lines(out, &n->skipped, buf_str(&n->example));
	}
	add_doubtful_lines(out, n);
	if (n->lease) {
		begin_clause(out);
		buf_printf(out,
			   "the lease in line %zu was not found: add `set next-lease %" PRIx64
			   "` before its grant",
			   n->lease_line, (uint64_t)n->lease);
	}
	if (n->exit_line) {
		begin_clause(out);
		buf_printf(out, "stopped at `exit`: any lines after line %zu did not run",
			   n->exit_line);
	}
	add_clause(out, "check ", &n->lookalikes, ". ");
	buf_put_bytes(out, buf_bytes(&n->lookalike));
}

void transcript_note_put(struct buf *out, const struct transcript_note *n, const char *name)
{
	scoped(buf) clauses = {0};

	write_clauses(&clauses, n);
	if (clauses.n) {
		begin_clause(out);
		if (name)
			buf_printf(out, "%s: ", name);
		buf_printf(out, "note: %s", buf_str(&clauses));
	}
}

void transcript_note_tell(const struct transcript_note *n, const char *name)
{
	scoped(buf) text = {0};

	transcript_note_put(&text, n, name);
	if (text.n)
		message_put(buf_bytes(&text));
}

#include "session/script/script_file.h"

#include <errno.h>
#include <string.h>

#include "base/blanks.h"
#include "session/script/migrate.h"
#include "session/script/open_watch.h"
#include "session/script/release.h"
#include "session/script/scope.h"
#include "session/script/served.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/paste.h"

static bool next_nonblank_line(struct bytes *rest, struct bytes *line)
{
	while (scope_next_line(rest, line))
		if (without_leading_blanks(*line).n)
			return true;
	return false;
}

static size_t common_prefix_length(struct bytes a, struct bytes b)
{
	size_t n = 0;

	while (n < a.n && n < b.n && a.p[n] == b.p[n])
		n++;
	return n;
}

/* The spaces and tabs that begin every line.  The first line and blank ones need not have them. */
static struct bytes common_margin(struct bytes text)
{
	struct bytes first, line;

	if (!next_nonblank_line(&text, &first) || !next_nonblank_line(&text, &line))
		return BYTES("");
	struct bytes margin = {line.p, count_leading_blanks(line)};

	while (margin.n && next_nonblank_line(&text, &line))
		margin.n = common_prefix_length(margin, line);
	return margin.n <= SCRIPT_MARGIN_MAX ? margin : BYTES("");
}

/* What shows that an indented text is not meant to be read with its margin. */
struct evidence {
	bool has_marks;	     /* or prompts `> `, which are read like them */
	bool has_early_mark; /* one comes before any etcdctl command, whose output it might be */
	bool has_open_block, has_release;
	bool has_shell_command, has_quit;
};

static void examine_command(struct evidence *e, struct bytes text)
{
	const struct command_row *row = command_row_of(text);

	e->has_release |= release_is_line(without_leading_blanks(text));
	if (e->has_quit)
		return;
	e->has_quit = row && row->layer == LAYER_QUIT;
	e->has_open_block |= is_open_watch(text);
	if (scope_has_indented_mark(text) || pasted_has_bare_prompt(text)) {
		e->has_marks = true;
		e->has_early_mark |= !e->has_shell_command;
	} else if (scope_is_shell_command(text)) {
		e->has_shell_command = true;
		e->has_open_block |= pasted_is_open(text) && !shell_continues(text);
	}
}

/* A transcript skips what is not a command, so only its release line shows that it is a recording. */
static bool is_misread_with_margin(struct bytes text)
{
	scoped(scope) scope = {0};
	scoped(buf) ignored = {0};
	struct evidence e = {0};
	bool is_valid = scope_parse(&scope, "", text, &ignored);

	for (size_t i = 0; i < scope.items.n; i++)
		if (scope.items.v[i].kind == ITEM_COMMAND)
			examine_command(&e, scope.items.v[i].text);
	return (!is_valid && !e.has_quit) || e.has_open_block || (e.has_marks && e.has_release) ||
	       (e.has_early_mark && !scope_has_shell_prompt(text));
}

static void remove_margin(struct buf *text, size_t width)
{
	struct bytes rest = buf_bytes(text), line;
	size_t used = 0;

	while (scope_next_line(&rest, &line)) {
		size_t blanks = count_leading_blanks(line);
		const char *from = line.p + (blanks < width ? blanks : width);
		size_t length = (size_t)(rest.p - from);

		memmove(text->p + used, from, length);
		used += length;
	}
	text->n = used;
	text->p[used] = 0;
}

static void unindent(struct buf *text, struct script_form *form)
{
	struct bytes margin = common_margin(buf_bytes(text));

	if (!margin.n || text->n > SCRIPT_INDENTED_MAX || !is_misread_with_margin(buf_bytes(text)))
		return;
	memcpy(form->margin, margin.p, margin.n);
	remove_margin(text, margin.n);
}

void script_unindent(struct buf *text)
{
	unindent(text, &(struct script_form){0});
}

struct script_form script_decode(struct buf *file)
{
	struct script_form form = {.text = text_decode(file)};

	unindent(file, &form);
	served_migrate(file);
	return form;
}

void script_encode(struct buf *out, struct bytes text, const struct script_form *form)
{
	scoped(buf) indented = {0};

	for (struct bytes rest = text, line; scope_next_line(&rest, &line);) {
		buf_puts(&indented, line.n ? form->margin : "");
		buf_add(&indented, line.p, (size_t)(rest.p - line.p));
	}
	text_give_back(out, indented.n <= SCRIPT_INDENTED_MAX ? buf_bytes(&indented) : text,
		       &form->text);
}

int script_read_file(struct buf *text, const char *path)
{
	if (text_read_path(text, path) < 0)
		return -1;
	script_decode(text);
	migrate_file(text);
	migrate_version(text);
	errno = EILSEQ;
	return text_invalid_line(buf_bytes(text)) ? -1 : 0;
}

void script_put_read_error(struct buf *err, const char *path, int error, struct bytes text)
{
	buf_puts(err, path);
	if (error == EILSEQ)
		buf_printf(err, ":%zu", text_invalid_line(text));
	buf_puts(err, error == EACCES ? ":" : ": the script"); /* it may be a directory */
	buf_printf(err, " cannot be read (%s)", text_read_error(error));
}

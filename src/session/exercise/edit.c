/* The commands edit, insert and remove.  Each opens the exercise again and runs the changed program
 * once, so an edit is an ordinary input that a script can hold and a step back undoes. */
#include "session/exercise/edit.h"

#include "base/blanks.h"
#include "base/go/number.h"
#include "session/exercise/open.h"
#include "session/attempt/pattern.h"

bool command_edits_program(const struct command_row *row)
{
	return row == &cmd_edit || row == &cmd_insert || row == &cmd_remove;
}

struct edited_program {
	VEC(struct bytes) lines;
	size_t changed_line; /* from 1; 0: none */
};

/* Only the changed line may be rejected for its arguments: the others stay, with their errors. */
static bool run_line(struct stage *d, struct bytes text, bool is_new, struct buf *err)
{
	scoped(command_line) l = {0};
	size_t before = d->attempt.nlines;
	enum stage_result result = STAGE_MALFORMED;

	if (command_line_read(&l, text, err) && (!l.row || l.row->layer == LAYER_SHELL))
		result = is_new ? stage_try(d, &l, err) : stage_begin(d, &l, err);
	if (result == STAGE_REJECTED)
		buf_add(err, d->sh->out.p, strcspn(buf_str(&d->sh->out), "\n"));
	while (shell_busy(d->sh))
		stage_step(d);
	if (!err->n && d->attempt.nlines == before)
		buf_puts(err, "expected a request, an assignment, retry or stop");
	return !err->n;
}

/* The events of the earlier versions count towards the attempt's limit.  False: err has the line. */
static bool run_program(struct stage *d, struct attempt old, const struct edited_program *p,
			struct buf *err)
{
	scoped(buf) why = {0};
	size_t line = 0;

	exercise_open(d, old.exercise, old.etcd_version);
	d->attempt.judge.events = old.judge.events;
	while (line < p->lines.n && !why.n) {
		line++;
		if (!run_line(d, p->lines.v[line - 1], line == p->changed_line, &why))
			buf_printf(err, "line %zu: %s", line, why.p);
	}
	d->attempt.edits = old.edits + 1;
	d->attempt.changed_line = p->changed_line;
	shell_clear_output(d->sh);
	d->sh->exit_status = 0;
	return !why.n;
}

/* Reads the first argument, which must be from 1 to `last`. */
static bool read_line_number(const struct command_line *l, size_t last, size_t *line,
			     struct buf *err)
{
	uint64_t number = 0;
	size_t before = err->n;

	if (!l->nargs || (l->row == &cmd_remove) != (l->nargs == 1))
		buf_printf(err, "expected `%s`, as in `%s`", l->row->usage, l->row->example);
	else if (!last)
		buf_puts(err, "the program has no lines yet");
	else if (!go_parse_uint(l->args[0], 10, &number, NULL) || !number || number > last)
		buf_printf(err, "invalid line \"%.*s\": expected 1 to %zu", (int)l->args[0].n,
			   l->args[0].p, last);
	*line = (size_t)number;
	return err->n == before;
}

/* The text after the line number, as it was typed. */
static struct bytes new_text(const struct command_line *l)
{
	struct bytes rest = l->command;

	pattern_next_word(&rest);
	pattern_next_word(&rest);
	return without_outer_whitespace(rest);
}

static bool change_lines(struct edited_program *p, const struct command_line *l, struct buf *err)
{
	size_t line;

	if (l->row == &cmd_remove && l->nargs == 1 && bytes_is(l->args[0], "all")) {
		p->lines.n = 0;
		return true;
	}
	if (!read_line_number(l, p->lines.n + (l->row == &cmd_insert), &line, err))
		return false;
	if (l->row != &cmd_insert)
		vec_remove(&p->lines, line - 1);
	if (l->row != &cmd_remove) {
		vec_insert(&p->lines, line - 1, new_text(l));
		p->changed_line = line;
	}
	return true;
}

/* Opens the attempt's exercise on the stage, and runs the changed program there. */
static bool run_edit(struct stage *d, struct attempt old, const struct command_line *l,
		     struct buf *err)
{
	struct heap *arena = heap_new(); /* the lines outlive their cluster */
	struct edited_program p = {0};

	vec_reserve(&p.lines, PROGRAM_LINES_MAX + 1);
	for (size_t i = 0; i < old.nlines; i++)
		vec_push(&p.lines, old.lines[i]);
	bool ok = change_lines(&p, l, err);
	for (size_t i = 0; i < p.lines.n; i++)
		p.lines.v[i].p = heap_dup_bytes(arena, p.lines.v[i].p, p.lines.v[i].n);
	ok = ok && run_program(d, old, &p, err);
	vec_free(&p.lines);
	heap_free(arena);
	return ok;
}

bool edit_is_valid(const struct stage *d, const struct command_line *l, struct buf *err)
{
	struct stage trial;

	if (!attempt_takes_program(&d->attempt)) {
		buf_printf(err, "%s works only on the program of a safe exercise", l->row->name);
		return false;
	}
	stage_init(&trial, &d->base, NULL, false);
	bool ok = run_edit(&trial, d->attempt, l, err);
	stage_free(&trial);
	return ok;
}

static bool edit_program(struct stage *d, const struct command_line *l, struct buf *err)
{
	return edit_is_valid(d, l, err) && run_edit(d, d->attempt, l, err);
}

const struct command_row cmd_edit = {
    .name = "edit",
    .shortest = NO_ABBREVIATION,
    .hidden = true,
    .group = GROUP_SESSION,
    .layer = LAYER_STAGE,
    .usage = "edit [number [line]]",
    .takes_line = true,
    .summary = "Replaces a line of a safe exercise's program",
    .description = "Without a new line, the screen puts the old one into the prompt, and the REPL "
		   "lists the program.",
    .example = "edit 2 put /n $((VALUE+1))",
    .on_stage = edit_program,
};

const struct command_row cmd_insert = {
    .name = "insert",
    .shortest = NO_ABBREVIATION,
    .hidden = true,
    .group = GROUP_SESSION,
    .layer = LAYER_STAGE,
    .usage = "insert <number> <line>",
    .takes_line = true,
    .summary = "Inserts a line before that line of a safe exercise's program",
    .example = "insert 1 get /done",
    .on_stage = edit_program,
};

const struct command_row cmd_remove = {
    .name = "remove",
    .shortest = NO_ABBREVIATION,
    .hidden = true,
    .group = GROUP_SESSION,
    .layer = LAYER_STAGE,
    .usage = "remove <number | all>",
    .summary = "Removes a line of a safe exercise's program, or all of them",
    .example = "remove 3",
    .on_stage = edit_program,
};

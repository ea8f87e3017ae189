#include "shell/interpreter/command_fields.h"

#include "base/split.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/interpreter/syntax/parse.h"

struct finder {
	struct output_parts *parts;
	struct bytes command;
};

/* A word that had quotes or escapes does not point into the command, and is left unmarked. */
static void mark(const struct finder *f, struct bytes range, enum output_field field)
{
	uintptr_t begin = (uintptr_t)range.p - (uintptr_t)f->command.p;

	if (begin < f->command.n)
		output_mark(f->parts, (struct output_part){
					  .begin = begin, .end = begin + range.n, .field = field});
}

/* The row's completion says which arguments are keys. */
static void mark_arguments(const struct finder *f, const struct command_line *l)
{
	struct bytes kinds = bytes_of(l->row->arguments ? l->row->arguments : ""), kind;

	for (size_t i = 0, flag; i < l->nargs && !bytes_is(l->args[i], "--");
	     i += flag ? flag : 1) {
		flag = flag_width(l->row, l->args + i, l->nargs - i);
		if (!flag && bytes_split(&kinds, ' ', &kind) && bytes_is(kind, "@key"))
			mark(f, l->args[i], OUTPUT_KEY);
	}
}

/* Takes the next text in quotes off the front, and returns what is inside; p NULL: there is none. */
static struct bytes next_quoted(struct bytes *rest)
{
	size_t start = 0;

	while (start < rest->n && rest->p[start] != '"' && rest->p[start] != '\'')
		start++;
	struct bytes quoted = {rest->p + start, rest->n - start};
	size_t n = quoted.n ? words_quoted_length(quoted) : 0;

	*rest = bytes_from(quoted, n);
	if (n < 2 || quoted.p[n - 1] != quoted.p[0])
		return (struct bytes){0};
	return (struct bytes){quoted.p + 1, n - 2};
}

/* value("KEY") = "OPERAND" */
static void mark_comparison(const struct finder *f, struct bytes rest)
{
	enum output_field field = OUTPUT_KEY;

	for (struct bytes inside; (inside = next_quoted(&rest)).n; field = OUTPUT_VALUE) {
		mark(f, (struct bytes){inside.p - 1, 1}, OUTPUT_QUOTE);
		mark(f, inside, field);
		mark(f, (struct bytes){inside.p + inside.n, 1}, OUTPUT_QUOTE);
	}
}

static void mark_clause(const struct finder *f, struct bytes clause)
{
	const char *bracket = memchr(clause.p, '(', clause.n),
		   *space = memchr(clause.p, ' ', clause.n);
	scoped(command_line) l = {0};

	if (bracket && (!space || bracket < space))
		mark_comparison(f, clause);
	else if (command_line_peek(&l, clause))
		mark_arguments(f, &l);
}

/* The clauses are in quotes in the first line, or are the lines of a block. */
static void mark_clauses(const struct finder *f)
{
	struct bytes rest = f->command, line = BYTES("");

	bytes_split(&rest, '\n', &line);
	for (struct bytes clause; (clause = next_quoted(&line)).p;) {
		if (clause.p[-1] != '\'') /* inside double quotes, the clause has escapes */
			continue;
		mark(f, (struct bytes){clause.p - 1, 1}, OUTPUT_QUOTE);
		mark_clause(f, clause);
		mark(f, (struct bytes){clause.p + clause.n, 1}, OUTPUT_QUOTE);
	}
	while (bytes_split(&rest, '\n', &line))
		mark_clause(f, line);
}

void command_find_fields(struct output_parts *parts, struct bytes command)
{
	struct finder f = {parts, command};
	scoped(command_line) l = {0};

	parts->n = 0;
	if (command_line_peek(&l, command) && l.row->has_clauses)
		mark_clauses(&f);
	else if (l.row)
		mark_arguments(&f, &l);
}

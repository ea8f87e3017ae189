#include "shell/interpreter/keep.h"

#include <string.h>

#include "shell/interpreter/syntax/parse.h"

const struct flag_row keep_flags[1] = {KEEP_FLAG};

bool row_takes_keep(const struct command_row *row)
{
	return row->nflags && strcmp(row->flags[row->nflags - 1].name, keep_flags->name) == 0;
}

bool line_has_keep(const struct command_line *l)
{
	if (!l->row || !row_takes_keep(l->row))
		return false;
	scoped(parsed) p = {0};
	scoped(buf) ignored = {0};

	return parse_flags(&p, l->row, l->args, l->nargs, &ignored) && !p.help &&
	       flag_bool(&p, l->row->nflags - 1);
}

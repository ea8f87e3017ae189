#include "session/interactive/builtin.h"

#include <string.h>

const struct builtin *builtin_demo(size_t i)
{
	return i < builtin_ndemos ? &builtin_demos[i] : NULL;
}

const struct builtin *builtin_solution(const char *name)
{
	for (size_t i = 0; i < builtin_nsolutions; i++)
		if (strcmp(builtin_solutions[i].name, name) == 0)
			return &builtin_solutions[i];
	return NULL;
}

void builtin_put_manual_headings(struct buf *out)
{
	buf_puts(out, builtin_manual_headings);
}

/* Any bytes are a pattern or a message that says why not.  Matches lie inside the line.
 * An input is a byte of options, the pattern, a newline, and the line to search. */
#include <stdlib.h>

#include "base/die.h"
#include "base/regexp.h"
#include "base/split.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void search(struct regexp *re, struct bytes line)
{
	size_t *lengths = xcalloc(line.n + 1, sizeof *lengths);
	bool has_match = regexp_search(re, line, lengths);

	check_that(regexp_search(re, line, NULL) == has_match);
	for (size_t at = 0; at <= line.n; at++)
		check_that(lengths[at] <= (has_match ? line.n - at : 0));
	free(lengths);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const enum regexp_syntax syntaxes[] = {REGEXP_BASIC, REGEXP_EXTENDED, REGEXP_FIXED};

	if (size == 0)
		return 0;
	struct bytes line = {.p = (const char *)data + 1, .n = size - 1};
	struct bytes pattern = bytes_take(&line, '\n');
	struct buf err = {0};
	struct regexp *re = regexp_new(pattern, syntaxes[data[0] % 3], data[0] / 3 % 2, &err);

	check_that(!re == (err.n > 0));
	if (re)
		search(re, line);
	regexp_free(re);
	buf_free(&err);
	return 0;
}

/* Any bytes are explained as a log and as a message, and none of their escapes reach the terminal. */
#include <stdint.h>

#include "base/die.h"
#include "explain/error_log.h"
#include "explain/log_file.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct pattern_index *index;
	struct buf input = {0}, out = {0}, err = {0};

	if (!size)
		return 0;
	if (!index)
		index = pattern_index_new();
	buf_add(&input, (const char *)data, size);
	FILE *file = fmemopen(input.p, input.n, "r");
	check_that(file);
	log_file_explain(index, file, &out, &err);
	fclose(file);
	error_text_explain_with(index, buf_bytes(&input), &out, "");
	check_that(!memchr(out.p, '\033', out.n));
	buf_free(&input);
	buf_free(&out);
	buf_free(&err);
	return 0;
}

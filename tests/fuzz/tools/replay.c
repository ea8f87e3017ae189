/* Runs a fuzzer on given inputs, without libFuzzer: fuzz-replay NAME FILE...
 *
 * All fuzzers are linked into this program, each with its entry point renamed to fuzz_NAME.
 */
#include <dlfcn.h>
#include <stdio.h>

#include "base/buf.h"

typedef int fuzzer(const uint8_t *data, size_t size);

static fuzzer *find_fuzzer(const char *name)
{
	char symbol[64];

	snprintf(symbol, sizeof symbol, "fuzz_%s", name);
	return (fuzzer *)dlsym(RTLD_DEFAULT, symbol);
}

static bool replay(fuzzer *run, const char *path)
{
	struct buf input = {0};

	if (buf_read_file(&input, path) != 0)
		return false;
	/* A block of the exact size, so that a sanitizer detects reads past its end. */
	uint8_t *data = memcpy(xmalloc(input.n), buf_str(&input), input.n);
	run(data, input.n);
	free(data);
	buf_free(&input);
	return true;
}

int main(int argc, char **argv)
{
	fuzzer *run = argc > 2 ? find_fuzzer(argv[1]) : NULL;

	if (!run) {
		fputs("usage: fuzz-replay NAME FILE..., where tests/fuzz/NAME.c is a fuzzer\n",
		      stderr);
		return 2;
	}
	for (int i = 2; i < argc; i++) {
		fprintf(stderr, "%s\n", argv[i]);
		if (!replay(run, argv[i])) {
			fputs("the file cannot be read\n", stderr);
			return 2;
		}
	}
	return 0;
}

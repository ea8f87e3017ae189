/* Runs the suite by whose name the program was started: BUILD/tests/unit/test_NAME is a symbolic
 * link to BUILD/tests/unit/suites.  TEST_ONLY and TEST_EXCEPT are patterns that select its cases. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "seed.h"
#include "suite.h"

static struct suite *suites;
static uint64_t sample; /* the value of TEST_SEED */

void suite_register(struct suite *suite)
{
	suite->next = suites;
	suites = suite;
}

uint64_t test_seed(uint64_t n)
{
	return (sample << 32) + n;
}

bool test_seed_is_default(void)
{
	return sample == 0;
}

/* Prints an error and returns false if TEST_SEED is invalid.  A simulation's seed has 63 bits. */
static bool read_sample(void)
{
	const char *text = getenv("TEST_SEED");

	if (!text)
		return true;
	sample = strtoull(text, NULL, 10);
	if (strspn(text, "0123456789") == strlen(text) && sample <= INT32_MAX)
		return true;
	fprintf(stderr, "invalid TEST_SEED \"%s\": expected an integer from 0 to 2147483647\n",
		text);
	return false;
}

int main(int argc, char **argv)
{
	const char *slash = strrchr(argv[0], '/');
	const char *name = slash ? slash + 1 : argv[0];

	if (!read_sample())
		return 2;
	cmocka_set_test_filter(getenv("TEST_ONLY"));
	cmocka_set_skip_filter(getenv("TEST_EXCEPT"));
	for (const struct suite *suite = suites; suite; suite = suite->next)
		if (strcmp(suite->name, name) == 0)
			return suite->run(argc, argv);
	fprintf(stderr, "no suite is named %s: run one of the links test_NAME instead\n", name);
	return 2;
}

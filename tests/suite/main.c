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

#include "suite.h"

static struct suite *suites;

void suite_register(struct suite *suite)
{
	suite->next = suites;
	suites = suite;
}

int main(int argc, char **argv)
{
	const char *slash = strrchr(argv[0], '/');
	const char *name = slash ? slash + 1 : argv[0];

	cmocka_set_test_filter(getenv("TEST_ONLY"));
	cmocka_set_skip_filter(getenv("TEST_EXCEPT"));
	for (const struct suite *suite = suites; suite; suite = suite->next)
		if (strcmp(suite->name, name) == 0)
			return suite->run(argc, argv);
	fprintf(stderr, "no suite is named %s: run one of the links test_NAME instead\n", name);
	return 2;
}

/* Linked into every cmocka test.  tests/run uses these patterns to leave a file's long cases to the
 * slow suite. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

__attribute__((constructor)) static void filter_cases(void)
{
	cmocka_set_test_filter(getenv("TEST_ONLY"));
	cmocka_set_skip_filter(getenv("TEST_EXCEPT"));
}

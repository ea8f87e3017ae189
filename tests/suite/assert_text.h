/* Assertions about text.  A failure prints the actual text, and the line of the assertion. */
#ifndef TESTS_SUITE_ASSERT_TEXT_H
#define TESTS_SUITE_ASSERT_TEXT_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* Both fail if the text is NULL. */
#define assert_contains(text, part) assert_text(text, part, true, __FILE__, __LINE__)
#define assert_lacks(text, part) assert_text(text, part, false, __FILE__, __LINE__)

static inline void assert_text(const char *text, const char *part, bool is_expected,
			       const char *file, int line)
{
	if (text && (strstr(text, part) != NULL) == is_expected)
		return;
	/* cmocka's own messages are too short for a screen. */
	fprintf(stderr, "%s:%d: %s \"%s\" in:\n%s\n", file, line,
		is_expected ? "expected" : "did not expect", part, text ? text : "(NULL)");
	fail();
}

#endif

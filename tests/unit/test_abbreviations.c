/* A new command must not take over an abbreviation of a release: see `shortest` in table.h. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "shell/interpreter/syntax/command_line.h"

static bool resolves_to(const char *spelling, const char *name)
{
	const struct command_row *row = command_row_of(bytes_of(spelling));

	if (row && strcmp(row->name, name) == 0)
		return true;
	print_error("`%s` was %s and is now %s\n", spelling, name, row ? row->name : "rejected");
	return false;
}

static void released_abbreviations_keep_their_meaning(void **)
{
	FILE *list = fopen("tests/fixtures/abbreviations-4b10b4f.txt", "r");
	size_t size = 0, checked = 0, changed = 0;
	char *line = NULL;

	assert_non_null(list);
	while (getline(&line, &size, list) > 0) {
		if (line[0] == '#')
			continue;
		const char *name = strtok(line, ":");
		for (const char *spelling; (spelling = strtok(NULL, ",\n")); checked++)
			changed += !resolves_to(spelling, name);
	}
	free(line);
	fclose(list);
	assert_true(checked > 1000);
	assert_int_equal(changed, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(released_abbreviations_keep_their_meaning),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

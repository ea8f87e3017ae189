/* Names select the demos that `demo list` shows. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/path.h"
#include "session/interactive/demos.h"

static void expect_selection(const struct demo_list *list, const char *name, const char *file)
{
	struct buf err = {0};
	const struct demo *d = demos_named(list, name, &err);

	if (!d || !strstr(d->path, file))
		fail_msg("`demo %s` selects %s instead of %s", name, d ? d->path : "nothing", file);
	buf_free(&err);
}

static void each_title_and_file_name_selects_its_demo(void **)
{
	struct demo_list list = {0};

	demos_find(&list);
	assert_true(list.v.n > 0);
	for (size_t i = 0; i < list.v.n; i++) {
		const struct demo *d = &list.v.v[i];

		expect_selection(&list, d->title, d->path);
		expect_selection(&list, base_name(d->path), d->path);
	}
	vec_free(&list.v);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_title_and_file_name_selects_its_demo),
	};

	setenv("XDG_DATA_HOME", "/nonexistent", 1); /* without the user's own demos */
	return cmocka_run_group_tests(tests, NULL, NULL);
}

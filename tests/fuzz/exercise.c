/* Any bytes are an exercise, or a submission with a verdict, or a message that says why not. */
#include "session/interactive/exercise_files.h"
#include "session/exercise/grade.h"
#include "session/exercise/open.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void grade(struct catalog *c, struct bytes text)
{
	struct grade g = grade_submission(c, text, GRADE_WITHOUT_SEARCH);

	check_that((g.verdict == VERDICT_PASS) == (g.message.n == 0));
	grade_free(&g);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct bytes text = {.p = (const char *)data, .n = size};
	struct catalog c = {.fill = exercises_add_builtin};
	struct buf attempt = {0};

	if (exercise_is_text(text) && !bytes_find(text, BYTES("--from"))) {
		const struct exercise *e = catalog_add(&c, exercise_load("fuzz", text));
		check_that(e->error || e->goals.n);
		buf_printf(&attempt, "exercise %s\n%s\n", e->name,
			   e->kind == EXERCISE_PREDICT ? "submit 1" : "get /a");
	}
	grade(&c, attempt.n ? buf_bytes(&attempt) : text);
	catalog_free(&c);
	buf_free(&attempt);
	return 0;
}

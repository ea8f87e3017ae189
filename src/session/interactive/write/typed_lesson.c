#include "session/interactive/write/typed_lesson.h"

#include <string.h>

#include "base/path.h"
#include "session/interactive/demos.h"
#include "session/player/exercises.h"
#include "session/player/lessons.h"
#include "session/script/scope.h"

static bool has_questions(const struct player *p)
{
	scoped(buf) script = {0}, ignored = {0};
	scoped(scope) scope = {0};

	player_write(p, &script, false);
	return scope_parse(&scope, "", buf_bytes(&script), &ignored) && scope.has_questions;
}

bool typed_lesson_exists(const struct player *p)
{
	bool is_detour = player_left_script(p) && player_has_script_from(p, 0);

	return !player_is_lesson(p) && !is_detour && !player_first_exercise(p) && has_questions(p);
}

static void put_title(struct buf *out, const struct player *p, const char *path)
{
	const char *name = base_name(path), *extension = strrchr(name, '.');
	scoped(buf) script = {0};
	struct demo d = {0};

	player_write(p, &script, false);
	demos_describe(&d, buf_bytes(&script));
	if (d.title[0])
		buf_puts(out, d.title);
	else
		buf_printf(out, "%.*s.scope",
			   (int)(extension ? (size_t)(extension - name) : strlen(name)), name);
}

struct player *typed_lesson_open(const struct player *p, const char *path)
{
	struct player *lesson = player_copy_script(p);
	scoped(buf) title = {0};

	if (!lesson || player_interrupts(lesson)) {
		player_free(lesson);
		return NULL;
	}
	put_title(&title, p, path);
	player_set_title(lesson, buf_str(&title));
	return lesson;
}

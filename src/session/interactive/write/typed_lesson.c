#include "session/interactive/write/typed_lesson.h"

#include <string.h>

#include "base/path.h"
#include "session/interactive/demos.h"
#include "session/player/lessons.h"
#include "session/player/typed_steps.h"
#include "session/player/whatif.h"

bool typed_lesson_exists(const struct player *p)
{
	bool is_detour = player_left_script(p) && player_omitted_steps(p);
	bool has_run = (player_replays_whatif_run(p) || player_left_whatif_run(p)) &&
		       player_has_script_from(p, 0);

	return !is_detour && !has_run && player_has_typed_question(p);
}

bool typed_lesson_follows_exercise(const struct player *p)
{
	return player_has_left_exercise(p) && player_typed_questions(p);
}

/* Appends nothing if the script has no title. */
static void put_title_of(struct buf *out, struct bytes script)
{
	struct demo d = {0};

	demos_describe(&d, script);
	demos_put_title(out, d.number, d.title);
}

void typed_lesson_put_title(struct buf *out, const struct player *p)
{
	scoped(buf) script = {0};

	if (!player_has_typed_question(p))
		return;
	buf_put_bytes(&script, player_first_annotation(p));
	buf_puts(&script, "\n#?\n"); /* only a script with questions has a title */
	put_title_of(out, buf_bytes(&script));
}

static void put_title(struct buf *out, const struct player *p, const char *path)
{
	const char *name = base_name(path), *extension = strrchr(name, '.');
	scoped(buf) script = {0};

	player_write(p, &script, false);
	put_title_of(out, buf_bytes(&script));
	if (!out->n)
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

bool typed_lesson_put_loss(struct buf *out, const struct player *p, const char *subject)
{
	struct lost_question lost = player_lost_question(p);

	if (lost.branch)
		buf_printf(out, "%s lacks `%.*s`, to which `branch %s` returns", subject,
			   (int)lost.line.n, lost.line.p, lost.branch);
	return lost.branch != nullptr;
}

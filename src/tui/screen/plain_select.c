/* `select` without a screen: the selection's commands, rows and story, as lines (plain_words.h). */
#include "tui/panes/story/selection_story.h"
#include "tui/screen/plain_facts.h"
#include "tui/screen/plain_words.h"
#include "tui/screen/screen.h"

static void say_commands(struct plain *t, const struct scene *s)
{
	scoped(buf) line = {0};

	for (size_t i = s->ninputs; i-- > 0;) {
		buf_clear(&line);
		buf_printf(&line, "Step %zu: ", player_step_of_input(s->p, s->inputs[i]));
		buf_put_bytes(&line,
			      scope_shown(bytes_of(player_input_at(s->p, s->inputs[i]).text)));
		plain_prose(t, "", buf_str(&line));
	}
}

const char *plain_select(struct plain *t, struct bytes arguments)
{
	struct view v = {0};
	scoped(buf) story = {0};
	struct scene s;

	selection_keep(&v.selected, selection_parse(arguments));
	scene_init(&s, t->p, &v, NULL);
	if (s.selection.kind) {
		say_commands(t, &s);
		if (s.selection.kind != SELECT_MEMBER)
			plain_put_rows(&t->out, &s);
		selection_put_story(&story, &s);
		plain_prose(t, "", buf_str(&story));
	}
	buf_free(&v.selected.key);
	return s.selection.kind ? NULL : selection_missing_text(v.selected.kind);
}

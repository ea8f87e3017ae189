#include "session/interactive/look_notes.h"

#include "session/interactive/session_state.h"
#include "session/player/typed_steps.h"

static bool is_for_author(const struct session *s)
{
	return s->has_annotations && session_is_typed_at_terminal(s);
}

static void tell_displaced(struct session *s, const char *look)
{
	if (look)
		buf_printf(session_warning(s),
			   "`%s` is no longer saved: before another command, it needs --keep.",
			   look);
}

void look_notes_after_line(struct session *s, const struct command_line *l, size_t before)
{
	const struct player *p = s->player;
	bool is_input = player_inputs_begun(p) > before;

	if (!is_for_author(s))
		return;
	if (is_input && before && player_is_displaced(p, before - 1))
		tell_displaced(s, player_displaceable_look(p, before - 1));
	if (!is_input && player_line_status(p) == 0 && line_is_plain_look(l) &&
	    player_has_typed_question(p))
		buf_puts(session_warning(s),
			 "Not saved: add --keep to make it part of the lesson.");
}

void look_notes_before_wait(struct session *s)
{
	size_t begun = player_inputs_begun(s->player);

	if (is_for_author(s) && begun)
		tell_displaced(s, player_displaceable_look(s->player, begun - 1));
}

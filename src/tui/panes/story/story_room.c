#include "tui/panes/story/story_room.h"

#include "commands/why/story/narrative.h"

/* For a scene without a layout, and for an exercise, whose goals share the pane. */
enum { DEFAULT_COLUMNS = 80, DEFAULT_ROWS = 3 };
enum { MARGIN_COLUMNS = 2 };

struct story_room {
	const char *before, *after;
	int columns, rows;
};

static bool fits(const void *context, const char *narrative)
{
	const struct story_room *room = context;
	struct canvas measure = {.ascii = false};
	scoped(buf) text = {0};

	buf_printf(&text, "%s%s%s", room->before, narrative, room->after);
	int rows = text_rows(&measure, buf_str(&text), room->columns - MARGIN_COLUMNS);

	return rows <= room->rows;
}

bool story_offers_space(const struct scene *s)
{
	return s->v->at_present && s->v->next_happening && !s->v->clients && !scene_is_phone(s);
}

static struct story_room room_of(const struct scene *s, const char *before, const char *after)
{
	struct rect body = s->l.body[PANE_STORY];

	if (body.w <= MARGIN_COLUMNS || body.h <= 0 || player_exercise(s->p))
		body = (struct rect){.w = DEFAULT_COLUMNS, .h = DEFAULT_ROWS};
	return (struct story_room){
	    .before = before, .after = after, .columns = body.w, .rows = body.h};
}

bool story_has_room(const struct scene *s, const char *text, const char *hint)
{
	struct story_room room = room_of(s, text, hint);

	return fits(&room, "");
}

bool story_write_narrative(const struct scene *s, struct buf *out, const char *hint)
{
	struct story_room room = room_of(s, buf_str(out), hint);
	struct narrative_display display = {.fits = s->v->focus == PANE_STORY ? NULL : fits,
					    .context = &room,
					    .offers_space = story_offers_space(s)};

	return narrative_put(out, player_shell(s->p), &display);
}

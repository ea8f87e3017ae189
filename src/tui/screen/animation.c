#include "tui/screen/animation.h"

#include <string.h>

#include "tui/panes/parts.h"
#include "tui/screen/screen.h"

enum { EVENTS_MAX = 20000 };

/* True if the same cluster has only run on since `start`. */
static bool has_run_on(struct player *p, const struct animation_start *start)
{
	struct animation_start now = animation_start_here(p);
	bool later = now.at.input != start->at.input ? now.at.input > start->at.input
						     : now.at.event > start->at.event;

	return later && now.world == start->world && now.members == start->members &&
	       now.ms >= start->ms && now.record >= start->record && !player_is_resting(p) &&
	       player_events_since(p, start->at) <= EVENTS_MAX;
}

static bool has_reached(const struct player *p, const struct frame_state *state)
{
	const struct world *w = player_world(p);

	return w->events >= state->events && w->now_ms >= state->ms &&
	       player_trace(p)->end >= state->records;
}

static bool is_before_end(const struct animation *a)
{
	struct player_position at = player_at(a->p);

	return at.input != a->end.input ? at.input < a->end.input : at.event < a->end.event;
}

/* A command begins before its first event is due, so that its request can be shown on its way. */
static void run_to_frame(struct animation *a)
{
	const struct frame *frame = &a->frames.list.v[a->frame];

	while (is_before_end(a) && !has_reached(a->p, &frame->state)) {
		if (player_inputs_begun(a->p) > player_at(a->p).input)
			player_step_event(a->p);
		else
			player_begin_command(a->p);
		a->panes_are_current = false;
	}
	if (frame->begins_command && is_before_end(a) &&
	    player_inputs_begun(a->p) == player_at(a->p).input) {
		player_begin_command(a->p);
		a->panes_are_current = false;
	}
	const char *caption = a->frames.captions.p + frame->caption;

	if (caption != a->moving.caption || frame->told != a->moving.told ||
	    frame->beat.kind != a->moving.beat.kind)
		a->panes_are_current = false;
	a->moving.told = frame->told;
	a->moving.beat = frame->beat;
	a->moving.tokens = frame->ntokens ? a->frames.tokens.v + frame->first_token : NULL;
	a->moving.ntokens = frame->ntokens;
	a->moving.caption = caption;
}

bool animation_begin(struct animation *a, struct player *p, const struct animation_start *start,
		     const struct scene *end, const struct canvas *screen, struct view *v)
{
	struct sequence q;
	struct frames frames;

	if (end->l.micro || !has_run_on(p, start) || !player_events_since(p, start->at))
		return false;
	members_read_sequence(end, &q);
	frames_plan(&frames, end, &q, start->record, start->ms);
	if (!frames.list.n) {
		frames_free(&frames);
		sequence_free(&q);
		return false;
	}
	*a = (struct animation){.p = p,
				.v = v,
				.end = player_at(p),
				.moving = {.columns = screen->columns,
					   .layout = end->l,
					   .sequence = q,
					   .first_record = start->record,
					   .caption = ""},
				.frames = frames};
	v->moving = &a->moving;
	player_seek(p, start->at);
	player_begin_command(p); /* until then the player is in the previous step */
	run_to_frame(a);
	return true;
}

bool animation_advance(struct animation *a)
{
	a->frame++;
	if (a->frame == a->frames.list.n) {
		animation_end(a);
		return false;
	}
	run_to_frame(a);
	return true;
}

void animation_end(struct animation *a)
{
	if (!a->p)
		return;
	a->v->moving = NULL;
	player_seek(a->p, a->end);
	sequence_free(&a->moving.sequence);
	frames_free(&a->frames);
	canvas_free(&a->panes);
	a->p = NULL;
}

/* The pane in which something moves; PANE_STAGE: none. */
static enum pane_number moving_pane(const struct moving *m)
{
	if (m->beat.kind == BEAT_EVENT || m->beat.kind == BEAT_KEEP_ALIVE)
		return PANE_WATCH;
	if (m->beat.kind == BEAT_NONE || m->beat.kind == BEAT_MESSAGES)
		return m->ntokens ? PANE_MEMBERS : PANE_STAGE;
	return PANE_STORE;
}

void animation_draw(struct animation *a, struct player *shown, struct session *session,
		    struct canvas *c)
{
	enum pane_number pane = moving_pane(&a->moving);
	struct scene s;

	scene_init(&s, shown, a->v, session);
	scene_arrange(&s, c->columns, c->rows);
	if (!a->panes_are_current || a->panes.columns != c->columns || a->panes.rows != c->rows ||
	    (pane && shown != a->p)) {
		a->panes.ascii = c->ascii;
		a->panes.letters = c->letters;
		canvas_reset(&a->panes, c->columns, c->rows);
		scene_draw_stage(&s, &a->panes);
		a->panes_are_current = true;
	} else if (pane && s.l.body[pane].h > 0) {
		canvas_fill(&a->panes, layout_pane_area(&s.l, pane), STYLE_NORMAL, ' ');
		scene_draw_pane(&s, &a->panes, pane);
	}
	canvas_copy(c, &a->panes);
	scene_draw_line(&s, c);
}

int reading_time_ms(const struct player *p)
{
	enum { LEAST_MS = 1000, CHARACTER_MS = 35, CHARACTERS_MAX = 600 };
	size_t n = strlen(player_narration(p)) + strlen(player_next_question(p));

	return LEAST_MS + CHARACTER_MS * (int)(n < CHARACTERS_MAX ? n : CHARACTERS_MAX);
}

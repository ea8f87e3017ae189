/* The main view has three bars: for stepping, for a selection and for the prompt. */
#include "tui/screen/key_bar.h"

#include "session/interactive/builtin.h"
#include "session/player/forecast.h"
#include "session/player/live.h"
#include "tui/model/observation.h"
#include "tui/panes/pane.h"
#include "tui/screen/keys.h"
#include "tui/screen/whatif_table.h"

enum { CTRL_D = 4 };

static void add_item(struct key_bar *bar, struct bar_item item)
{
	check_that(bar->n < BAR_ITEMS_MAX);
	if (item.word)
		bar->items[bar->n++] = item;
}

static void add_pair(struct key_bar *bar, const char *keys, const char *word, uint32_t first,
		     uint32_t second)
{
	add_item(bar, (struct bar_item){keys, word, {first, second}});
}

/* Adds nothing if word is NULL. */
static void add(struct key_bar *bar, const char *key, const char *word, uint32_t press)
{
	add_pair(bar, key, word, press, 0);
}

/* A web page cannot quit. */
static void add_help_and_quit(struct key_bar *bar, const struct view *v)
{
	add(bar, "?", "help", '?');
	if (v->typing)
		add(bar, "Ctrl-D", v->page ? NULL : "quit", CTRL_D);
	else
		add(bar, "q", v->zoom ? "close" : v->page ? NULL : "quit", 'q');
}

/* What SPACE does once nothing else is left; NULL except at the end of a lesson of the course. */
static const char *meaning_at_end(const struct scene *s)
{
	if (!s->is_at_lesson_end)
		return NULL;
	return s->lesson < s->lessons ? "next lesson" : "end the course";
}

/* NULL if SPACE has nothing to do. */
static const char *meaning_of_space(const struct scene *s)
{
	const struct view *v = s->v;
	const struct attempt *attempt = player_attempt(s->p);

	if (v->playing)
		return "pause";
	if (v->clients || observation_of(s->w))
		return "resume";
	if (v->welcome && !player_steps(s->p))
		return "course";
	if (v->asks)
		return "step and answer";
	if (v->at_present)
		return v->next_happening ? v->next_happening : meaning_at_end(s);
	if (attempt_awaits_answer(attempt) && !attempt->is_running)
		return NULL;
	if (!attempt_lets_time_pass(attempt) && !player_next_text(s->p)[0])
		return meaning_at_end(s);
	if (player_is_at_end(s->p) && !player_is_held(s->p))
		return meaning_at_end(s);
	return v->quiz && !player_is_inside_step(s->p) ? "next question" : "next";
}

static bool has_finished_lesson(const struct scene *s)
{
	const struct exercise *e = player_exercise(s->p);

	if (e && e->kind == EXERCISE_PREDICT)
		return !attempt_awaits_answer(player_attempt(s->p));
	return e ? player_has_solved(s->p) : s->has_next_lesson;
}

static void add_steps(struct key_bar *bar, const struct scene *s)
{
	const struct exercise *e = player_exercise(s->p);

	add(bar, "SPACE", meaning_of_space(s), ' ');
	if (!observation_of(s->w))
		add(bar, "←", "back", K_LEFT);
	if (e && e->hints.n && !has_finished_lesson(s))
		add(bar, "=", "hint", '=');
}

static bool has_clock(const struct scene *s)
{
	return !s->v->clients && attempt_lets_time_pass(player_attempt(s->p));
}

static void add_stage_keys(struct key_bar *bar, const struct scene *s)
{
	bool is_observed = observation_of(s->w) != NULL;

	add(bar, "D", has_finished_lesson(s) && !s->is_at_lesson_end ? "next lesson" : NULL, 'D');
	add_steps(bar, s);
	if (player_exercise(s->p))
		add(bar, "r",
		    player_submission(s->p).is_counterexample ? "your program" : "start again",
		    'r');
	if (is_observed) {
		add_pair(bar, "↑ ↓", "1 s", K_UP, K_DOWN);
		add_pair(bar, "[ ]", "10 s", '[', ']');
	} else if (s->v->playing) {
		add_pair(bar, "+ -", "speed", '+', '-');
	}
	add(bar, ":", "type", ':');
	add(bar, "TAB", is_observed ? "pane" : "select", K_TAB);
	add(bar, "a", has_clock(s) && !s->v->playing ? "play" : NULL, 'a');
	add(bar, "d", s->v->clients || !builtin_demo(0) ? NULL : "demos", 'd');
	add_pair(bar, "↑ ↓", is_observed ? NULL : "event", K_UP, K_DOWN);
	add(bar, "z", "zoom", 'z');
	add(bar, "t", is_observed ? NULL : "trace", 't');
	add(bar, "Q", s->v->quiz ? "quiz off" : NULL, 'Q');
	add_help_and_quit(bar, s->v);
}

static void add_selection_keys(struct key_bar *bar, const struct scene *s)
{
	enum pane_moves moves = pane_row(s->v->focus)->moves;
	bool selects = moves == MOVES_SELECTION;

	add_pair(bar, "↑ ↓", moves == MOVES_TEXT ? "scroll" : "select", K_UP, K_DOWN);
	if (s->v->menu_line) {
		add(bar, "ENTER", "run", K_ENTER);
		add(bar, "ESC", "back", K_ESC);
		return;
	}
	add_pair(bar, "← →", selects ? "entry" : NULL, K_LEFT, K_RIGHT);
	add(bar, "ENTER", selects ? "commands" : NULL, K_ENTER);
	add(bar, "ESC", "back", K_ESC);
	add(bar, "z", "zoom", 'z');
	add(bar, "TAB", "pane", K_TAB);
	add(bar, "/", "find", '/');
	add_help_and_quit(bar, s->v);
}

/* On an empty line some keys keep their meaning. */
static void add_prompt_keys(struct key_bar *bar, const struct scene *s)
{
	const struct view *v = s->v;
	bool is_empty = v->prompt_text && !v->prompt_text[0] && !(v->prompt && v->prompt[0]);

	if (is_empty) {
		add_steps(bar, s);
		if (player_attempt(s->p)->exercise && has_clock(s) && !v->playing)
			add(bar, "ESC a", "clock", K_F5);
	} else {
		add(bar, "ENTER", "run", K_ENTER);
		add(bar, "TAB", "complete", K_TAB);
	}
	add(bar, "ESC", "leave", K_ESC);
	add(bar, "↑", "history", K_UP);
	add(bar, "TAB", is_empty ? "commands" : NULL, K_TAB);
	if (is_empty)
		add_help_and_quit(bar, v);
}

static void add_overlay_keys(struct key_bar *bar, enum overlay overlay, bool has_more_pages)
{
	if (overlay == OVERLAY_MENU || overlay == OVERLAY_BRANCHES) {
		add(bar, "ENTER", overlay == OVERLAY_MENU ? "start" : "switch", K_ENTER);
		add_pair(bar, "↑ ↓", "select", K_UP, K_DOWN);
	} else if (has_more_pages) {
		add(bar, "SPACE", "next page", ' ');
		add_pair(bar, "↑ ↓", "scroll", K_UP, K_DOWN);
		add(bar, "/", "find", '/');
	}
	add(bar, "ESC", "back", K_ESC);
	add(bar, "q", "close", 'q');
}

static void add_whatif_keys(struct key_bar *bar, const struct scene *s)
{
	add(bar, "D", s->has_next_lesson && !s->is_at_lesson_end ? "next lesson" : NULL, 'D');
	add(bar, "SPACE",
	    player_step_number(s->p) < player_steps(s->p) ? "next" : meaning_at_end(s), ' ');
	add_item(bar, (struct bar_item){"← ↑ → ↓", "choose", {K_LEFT, K_UP, K_RIGHT, K_DOWN}});
	add(bar, "ENTER", s->v->clients ? NULL : "open this run", K_ENTER);
	add(bar, "ESC", "close", K_ESC);
	add(bar, "?", "help", '?');
}

struct key_bar key_bar_of(const struct scene *s, bool has_more_pages)
{
	struct key_bar bar = {0};

	if (s->v->typing)
		add_prompt_keys(&bar, s);
	else if (s->v->overlay != OVERLAY_NONE)
		add_overlay_keys(&bar, s->v->overlay, has_more_pages);
	else if (shown_whatif(s->p, s->v))
		add_whatif_keys(&bar, s);
	else if (s->v->focus != PANE_STAGE)
		add_selection_keys(&bar, s);
	else
		add_stage_keys(&bar, s);
	return bar;
}

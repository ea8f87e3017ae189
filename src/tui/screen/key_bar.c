/* The keys that the last row names, in each place where a person can be. */
#include "tui/screen/keys.h"

#include "session/player/view.h"
#include "tui/layout/view.h"
#include "tui/panes/pane.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))

/* clang-format off */
static const struct bar_item stage[] = {
    {"SPACE", "next", {' '}}, {"←", "back", {K_LEFT}}, {"↑ ↓", "event", {K_UP, K_DOWN}},
    {":", "type", {':'}}, {"d", "demos", {'d'}}, {"TAB", "select", {K_TAB}},
    {"a", "play", {'a'}}, {"L", "layout", {'L'}}, {"z", "zoom", {'z'}},
    {"[ ]", "command", {'[', ']'}}, {"x", "explain", {'x'}}, {"t", "trace", {'t'}},
    {"+ -", "speed", {'+', '-'}}, {"T", "theme", {'T'}}, {"Q", "quiz", {'Q'}},
    {"E", "export", {'E'}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item ended[] = {
    {"D", "next lesson", {'D'}}, {"←", "back", {K_LEFT}}, {"↑ ↓", "event", {K_UP, K_DOWN}},
    {":", "type", {':'}}, {"L", "layout", {'L'}}, {"d", "demos", {'d'}},
    {"TAB", "pane", {K_TAB}}, {"z", "zoom", {'z'}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item serves[] = {
    {"SPACE", "pause", {' '}}, {"←", "step back", {K_LEFT}}, {"+ -", "speed", {'+', '-'}},
    {":", "type", {':'}}, {"TAB", "pane", {K_TAB}}, {"z", "zoom", {'z'}},
    {"↓", "event", {K_DOWN}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item holds[] = {
    {"SPACE", "next", {' '}}, {"↑ ↓", "event", {K_UP, K_DOWN}},
    {"[ ]", "command", {'[', ']'}}, {"←", "back", {K_LEFT}}, {":", "type", {':'}},
    {"TAB", "pane", {K_TAB}}, {"z", "zoom", {'z'}}, {"?", "help", {'?'}},
    {"q", "quit", {'q'}}};
static const struct bar_item observes[] = {
    {"SPACE", "pause", {' '}}, {"↑ ↓", "1 s", {K_UP, K_DOWN}}, {"[ ]", "10 s", {'[', ']'}},
    {":", "type", {':'}}, {"TAB", "pane", {K_TAB}}, {"z", "zoom", {'z'}},
    {"E", "export", {'E'}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item asks[] = {
    {"SPACE", "step and answer", {' '}}, {"←", "back", {K_LEFT}}, {"=", "answer", {'='}},
    {"Q", "quiz off", {'Q'}}, {":", "type", {':'}}, {"?", "help", {'?'}},
    {"q", "quit", {'q'}}};
static const struct bar_item quiz[] = {
    {"SPACE", "next question", {' '}}, {"←", "back", {K_LEFT}}, {"Q", "quiz off", {'Q'}},
    {":", "type", {':'}}, {"TAB", "pane", {K_TAB}}, {"?", "help", {'?'}},
    {"q", "quit", {'q'}}};
static const struct bar_item exercise[] = {
    {":", "type", {':'}}, {"←", "undo", {K_LEFT}}, {"=", "hint", {'='}},
    {"r", "start again", {'r'}}, {"d", "exercises", {'d'}}, {"↑ ↓", "event", {K_UP, K_DOWN}},
    {"TAB", "pane", {K_TAB}}, {"z", "zoom", {'z'}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item prediction[] = {
    {"SPACE", "answer", {' '}}, {"←", "undo", {K_LEFT}}, {"r", "start again", {'r'}},
    {"d", "exercises", {'d'}}, {"↑ ↓", "event", {K_UP, K_DOWN}}, {"TAB", "pane", {K_TAB}},
    {"z", "zoom", {'z'}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item solved[] = {
    {"D", "next lesson", {'D'}}, {"←", "undo", {K_LEFT}}, {"r", "start again", {'r'}},
    {"d", "exercises", {'d'}}, {":", "type", {':'}}, {"↑ ↓", "event", {K_UP, K_DOWN}},
    {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item counterexample[] = {
    {"SPACE", "next", {' '}}, {"←", "back", {K_LEFT}}, {"r", "your program", {'r'}},
    {"↑ ↓", "event", {K_UP, K_DOWN}}, {"=", "hint", {'='}}, {"TAB", "pane", {K_TAB}},
    {"z", "zoom", {'z'}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item exercise_line[] = {
    {"←", "undo", {K_LEFT}}, {"=", "hint", {'='}}, {"↑", "history", {K_UP}},
    {"ESC", "leave", {K_ESC}}, {"F2", "exercises", {K_F2}},
    {"F1", "help", {K_F1}}, {"F10", "quit", {K_F10}}};
static const struct bar_item pane[] = {
    {"↑↓", "move", {K_UP, K_DOWN}}, {"SPACE", "next", {' '}}, {"z", "zoom", {'z'}},
    {"ESC", "back", {K_ESC}}, {"TAB", "pane", {K_TAB}}, {":", "type", {':'}},
    {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item list[] = {
    {"↑↓", "move", {K_UP, K_DOWN}}, {"/", "find", {'/'}}, {"z", "zoom", {'z'}},
    {"ESC", "back", {K_ESC}}, {"f", "follow", {'f'}}, {"m", "member", {'m'}},
    {"TAB", "pane", {K_TAB}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item selects[] = {
    {"← →", "entry", {K_LEFT, K_RIGHT}}, {"↑ ↓", "row", {K_UP, K_DOWN}},
    {"ENTER", "commands", {K_ENTER}}, {"ESC", "back", {K_ESC}}, {"z", "zoom", {'z'}},
    {"TAB", "pane", {K_TAB}}, {"/", "find key", {'/'}}, {"a", "play", {'a'}},
    {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item offers[] = {
    {"↑ ↓", "choose", {K_UP, K_DOWN}}, {"ENTER", "run", {K_ENTER}}, {"ESC", "back", {K_ESC}}};
static const struct bar_item clock_runs[] = {
    {"SPACE", "pause", {' '}}, {"+ -", "speed", {'+', '-'}}, {":", "type", {':'}},
    {"TAB", "select", {K_TAB}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
static const struct bar_item pages[] = {
    {"PgDn", "next page", {K_PAGE_DOWN}}, {"/", "find", {'/'}},
    {"↑↓", "move", {K_UP, K_DOWN}}, {"ESC", "back", {K_ESC}}, {"q", "close", {'q'}}};
static const struct bar_item one_page[] = {
    {"ESC", "back", {K_ESC}}, {"q", "close", {'q'}}};
static const struct bar_item branches[] = {
    {"ENTER", "switch", {K_ENTER}}, {"↑↓", "move", {K_UP, K_DOWN}},
    {"ESC", "back", {K_ESC}}, {"q", "close", {'q'}}};
static const struct bar_item menu[] = {
    {"ENTER", "start", {K_ENTER}}, {"↑↓", "move", {K_UP, K_DOWN}},
    {"?", "help", {'?'}}, {"q", "close", {'q'}}};
static const struct bar_item empty_line[] = {
    {"SPACE", "next", {' '}}, {"←", "back", {K_LEFT}}, {"↑", "history", {K_UP}},
    {"ESC", "leave", {K_ESC}}, {"ESC ↑", "events", {K_ESC}},
    {"ESC TAB", "select", {K_ESC}}, {"F5", "play", {K_F5}},
    {"F1", "help", {K_F1}}, {"F10", "quit", {K_F10}}};
static const struct bar_item typing[] = {
    {"ENTER", "run", {K_ENTER}}, {"TAB", "complete", {K_TAB}}, {"ESC", "leave", {K_ESC}},
    {"↑↓", "history", {K_UP, K_DOWN}}, {"Ctrl-R", "search", {18}},
    {"F1", "help", {K_F1}}, {"F10", "quit", {K_F10}}}; /* ? and q can be typed */
/* clang-format on */

const struct bar_item *key_bar_observing(size_t *n)
{
	*n = COUNT(observes);
	return observes;
}

const struct bar_item *key_bar_demo_ended(size_t *n)
{
	*n = COUNT(ended);
	return ended;
}

const struct bar_item *key_bar_exercise(const struct player *p, unsigned where, size_t *n)
{
	if (where & ON_EMPTY_LINE)
		return *n = COUNT(exercise_line), exercise_line;
	if (player_submission(p).is_counterexample)
		return *n = COUNT(counterexample), counterexample;
	if (player_has_solved(p))
		return *n = COUNT(solved), solved;
	if (attempt_awaits_answer(player_attempt(p)))
		return *n = COUNT(prediction), prediction;
	if (player_exercise(p)->kind == EXERCISE_PREDICT)
		return *n = COUNT(solved), solved;
	return *n = COUNT(exercise), exercise;
}

const struct bar_item *key_bar(unsigned where, const struct view *v, bool whole, size_t *n)
{
	if (where & ON_EMPTY_LINE)
		return *n = COUNT(empty_line), empty_line;
	if (where & WHILE_TYPING)
		return *n = COUNT(typing), typing;
	if (where & IN_PAGES && v->overlay == OVERLAY_BRANCHES)
		return *n = COUNT(branches), branches;
	if (where & IN_PAGES)
		return whole ? (*n = COUNT(one_page), one_page) : (*n = COUNT(pages), pages);
	if (where & IN_MENU)
		return *n = COUNT(menu), menu;
	if (v->focus != PANE_STAGE && pane_row(v->focus)->moves == MOVES_LIST)
		return *n = COUNT(list), list;
	if (v->menu_line)
		return *n = COUNT(offers), offers;
	if (v->focus != PANE_STAGE && pane_row(v->focus)->moves == MOVES_SELECTION)
		return *n = COUNT(selects), selects;
	if (v->focus != PANE_STAGE)
		return *n = COUNT(pane), pane;
	if (v->clients)
		return v->playing ? (*n = COUNT(serves), serves) : (*n = COUNT(holds), holds);
	if (v->clock_runs)
		return *n = COUNT(clock_runs), clock_runs;
	if (v->asks)
		return *n = COUNT(asks), asks;
	return v->quiz ? (*n = COUNT(quiz), quiz) : (*n = COUNT(stage), stage);
}

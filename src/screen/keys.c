/* The table of keys (keys.h). */
#include "screen/keys.h"

#include "scene/pane.h"

const struct binding key_table[] = {
    /* page 1: the stage */
    {.key = {' ', K_RIGHT, 'l', K_ENTER, K_PAGE_DOWN},
     .where = ON_STAGE,
     .command = "continue",
     .label = "SPACE → l ENTER PgDn",
     .help = "next step",
     .page = 1,
     .heading = "Steps"},
    {.key = {K_LEFT, 'h', K_BACKSPACE, K_PAGE_UP},
     .where = ON_STAGE,
     .command = "back",
     .label = "← h BACKSPACE PgUp",
     .help = "step back",
     .page = 1},
    {.key = {K_DOWN, 'j'},
     .where = ON_STAGE,
     .command = "step",
     .label = "↓ j",
     .help = "one event on",
     .page = 1},
    {.key = {K_UP, 'k'},
     .where = ON_STAGE,
     .command = "back event",
     .label = "↑ k",
     .help = "one event back",
     .page = 1},
    {.key = {']'},
     .where = ON_SCREEN,
     .command = "step command",
     .label = "]",
     .help = "next command",
     .page = 1},
    {.key = {'['},
     .where = ON_SCREEN,
     .command = "back command",
     .label = "[",
     .help = "previous command",
     .page = 1},
    {.key = {'G'},
     .where = ON_SCREEN,
     .command = "type goto ",
     .label = "G",
     .help = "to a step, asks",
     .page = 1},
    {.key = {'g', K_HOME},
     .where = ON_STAGE,
     .command = "goto 0",
     .label = "g HOME",
     .help = "first step",
     .page = 1},
    {.key = {K_END},
     .where = ON_STAGE,
     .command = "goto end",
     .label = "END",
     .help = "last step",
     .page = 1},
    {.key = {'a', K_F5},
     .where = ON_SCREEN,
     .command = "play",
     .label = "a F5",
     .help = "play, pause",
     .page = 1},
    {.key = {'+'},
     .where = ON_SCREEN,
     .command = "faster",
     .label = "+ -",
     .help = "faster, slower",
     .page = 1},
    {.key = {'-'}, .where = ON_SCREEN, .command = "slower"},
    {.key = {'d', K_F2},
     .where = ON_SCREEN,
     .command = "demos",
     .label = "d F2",
     .help = "choose a demo",
     .page = 1},
    {.key = {'r'},
     .where = ON_SCREEN,
     .command = "restart demo",
     .label = "r F3",
     .help = "the lesson again",
     .page = 1},
    {.key = {K_F3}, .where = ON_SCREEN | WHILE_TYPING, .command = "lesson"},
    {.key = {'='},
     .where = ON_SCREEN,
     .command = "reveal",
     .label = "=",
     .help = "the answer",
     .page = 1},
    {.key = {'Q'},
     .where = ON_SCREEN,
     .command = "quiz",
     .label = "Q",
     .help = "quiz: asks first",
     .page = 1,
     .heading = "Class"},
    {.key = {'O'},
     .where = ON_SCREEN,
     .command = "notes",
     .label = "O",
     .help = "notes: the answers",
     .page = 1},
    {.key = {K_TAB},
     .where = ON_SCREEN,
     .command = "focus next",
     .label = "TAB",
     .help = "next pane",
     .page = 1,
     .column = 1,
     .heading = "Panes"},
    {.key = {K_BACK_TAB},
     .where = ON_SCREEN,
     .command = "focus previous",
     .label = "Shift-TAB",
     .help = "previous pane",
     .page = 1,
     .column = 1},
    {.key = {0}, .panes = true, .page = 1, .column = 1},
    {.key = {'z'},
     .where = ON_SCREEN,
     .command = "zoom",
     .label = "z",
     .help = "zoom, and back",
     .page = 1,
     .column = 1},
    {.key = {'0', K_ESC},
     .where = ON_SCREEN | IN_PAGES | IN_MENU,
     .command = "stage",
     .label = "0 ESC",
     .help = "back to the stage",
     .page = 1,
     .column = 1},
    {.key = {'L'},
     .where = ON_SCREEN,
     .command = "layout next",
     .label = "L",
     .help = "layout",
     .page = 1,
     .column = 1,
     .heading = "Screen"},
    {.key = {'T'},
     .where = ON_SCREEN,
     .command = "theme next",
     .label = "T",
     .help = "theme",
     .page = 1,
     .column = 1},
    {.key = {'M'},
     .where = ON_SCREEN,
     .command = "mouse",
     .terminal = true,
     .label = "M",
     .help = "mouse on, off",
     .page = 1,
     .column = 1},
    {.key = {'.'},
     .where = ON_SCREEN,
     .command = "blank",
     .label = ".",
     .help = "blank until a key",
     .page = 1,
     .column = 1},
    {.key = {'t'},
     .where = ON_SCREEN,
     .command = "trace next",
     .label = "t",
     .help = "trace: pages, list",
     .page = 1,
     .column = 1},
    {.key = {'x'},
     .where = ON_SCREEN,
     .command = "why",
     .label = "x",
     .help = "explain the last error",
     .page = 1,
     .column = 1},
    {.key = {'B'},
     .where = ON_SCREEN,
     .command = "branches",
     .label = "B",
     .help = "branches",
     .page = 1,
     .column = 1},
    {.key = {'E'},
     .where = ON_SCREEN,
     .command = "type export ",
     .label = "E",
     .help = "export, asks for a file",
     .page = 1,
     .column = 1},
    {.key = {'?', K_F1},
     .where = ON_SCREEN | IN_MENU,
     .command = "keys",
     .label = "? F1",
     .help = "help",
     .page = 1,
     .column = 1},
    {.key = {'q'},
     .where = ON_SCREEN | IN_PAGES | IN_MENU,
     .command = "close",
     .label = "q",
     .help = "close, or quit",
     .page = 1,
     .column = 1},
    {.key = {K_F10}, .where = ON_SCREEN | IN_PAGES | IN_MENU, .command = "quit", .terminal = true},
    /* page 2: a pane that has the focus, the command line */
    {.key = {K_UP, 'k'},
     .where = IN_PANE,
     .command = "move up",
     .label = "↑ ↓ j k",
     .help = "move in the pane",
     .page = 2,
     .heading = "In a focused pane"},
    {.key = {K_DOWN, 'j'}, .where = IN_PANE, .command = "move down"},
    {.key = {K_PAGE_UP},
     .where = IN_PANE,
     .command = "move pageup",
     .label = "PgUp PgDn",
     .help = "by a page",
     .page = 2},
    {.key = {K_PAGE_DOWN}, .where = IN_PANE, .command = "move pagedown"},
    {.key = {K_HOME, 'g'},
     .where = IN_PANE,
     .command = "move home",
     .label = "HOME END",
     .help = "first, last line",
     .page = 2},
    {.key = {K_END}, .where = IN_PANE, .command = "move end"},
    {.key = {K_LEFT}, .where = IN_PANE, .command = "move left"},
    {.key = {K_RIGHT}, .where = IN_PANE, .command = "move right"},
    {.key = {K_ENTER},
     .where = IN_PANE,
     .command = "details",
     .label = "ENTER",
     .help = "details of the line",
     .page = 2},
    {.key = {' ', 'l'},
     .where = IN_PANE,
     .command = "continue",
     .label = "SPACE",
     .help = "next step, as ever",
     .page = 2},
    {.key = {'h', K_BACKSPACE},
     .where = IN_PANE,
     .command = "back",
     .label = "BACKSPACE",
     .help = "step back",
     .page = 2},
    {.key = {'/'},
     .where = ON_SCREEN | IN_PAGES,
     .command = "type find ",
     .label = "/",
     .help = "find",
     .page = 2},
    {.key = {'n'},
     .where = ON_SCREEN | IN_PAGES,
     .command = "find next",
     .label = "n N",
     .help = "next, previous found",
     .page = 2},
    {.key = {'N'}, .where = ON_SCREEN | IN_PAGES, .command = "find previous"},
    {.key = {'f'},
     .where = ON_SCREEN,
     .command = "follow",
     .label = "f",
     .help = "follow what changes",
     .page = 2},
    {.key = {'c'},
     .where = IN_PANE,
     .command = "cells",
     .label = "c",
     .help = "store: when keys changed",
     .page = 2},
    {.key = {'F'},
     .where = ON_SCREEN,
     .command = "fold",
     .label = "F",
     .help = "Kubernetes: fold routine",
     .page = 2},
    {.key = {'m'},
     .where = ON_SCREEN,
     .command = "view next",
     .label = "m",
     .help = "whose store is shown",
     .page = 2},
    {.key = {':'},
     .where = ON_SCREEN,
     .command = "type ",
     .label = ":",
     .help = "type a command",
     .page = 2,
     .column = 1,
     .heading = "Command line"},
    {.key = {K_ESC},
     .where = WHILE_TYPING,
     .command = "leave",
     .label = "ESC",
     .help = "leave the line",
     .page = 2,
     .column = 1},
    {.key = {0}, .label = "ENTER", .help = "run it", .page = 2, .column = 1},
    {.key = {0}, .label = "TAB", .help = "complete, or list", .page = 2, .column = 1},
    {.key = {0}, .label = "↑ ↓ Ctrl-R", .help = "history, search in it", .page = 2, .column = 1},
    {.key = {' ', K_RIGHT},
     .where = ON_EMPTY_LINE,
     .command = "continue",
     .label = "SPACE →",
     .help = "empty line: next step",
     .page = 2,
     .column = 1},
    {.key = {K_LEFT},
     .where = ON_EMPTY_LINE,
     .command = "back",
     .label = "←",
     .help = "empty line: step back",
     .page = 2,
     .column = 1},
    {.key = {'?', K_F1}, .where = ON_EMPTY_LINE, .command = "keys"},
    {.key = {':'}, .where = ON_EMPTY_LINE, .command = "none"},
    {.key = {K_BACKSPACE}, .where = ON_EMPTY_LINE, .command = "rub out"},
    {.key = {0}, .label = "help put", .help = "about put", .page = 2, .column = 1},
    {.key = {3},
     .where = ON_SCREEN | IN_PAGES | IN_MENU | ON_EMPTY_LINE,
     .command = "interrupt",
     .label = "Ctrl-C",
     .help = "stop what is going on",
     .page = 2,
     .column = 1,
     .heading = "Everywhere"},
    {.key = {12},
     .where = ANYWHERE,
     .command = "redraw",
     .terminal = true,
     .label = "Ctrl-L",
     .help = "draw again",
     .page = 2,
     .column = 1},
    {.key = {26},
     .where = ANYWHERE,
     .command = "suspend",
     .terminal = true,
     .label = "Ctrl-Z",
     .help = "suspend; fg comes back",
     .page = 2,
     .column = 1},
    {.key = {K_F2}, .where = WHILE_TYPING, .command = "demos"},
    {.key = {K_F5}, .where = WHILE_TYPING, .command = "play"},
    {.key = {K_F1}, .where = WHILE_TYPING, .command = "keys"},
    {.key = {K_F10}, .where = WHILE_TYPING, .command = "quit", .terminal = true},
    {.key = {K_PAGE_DOWN}, .where = WHILE_TYPING, .command = "continue"},
    {.key = {K_PAGE_UP}, .where = WHILE_TYPING, .command = "back"},
    /* pages of text, the menu */
    {.key = {K_UP, 'k'}, .where = IN_PAGES | IN_MENU, .command = "move up"},
    {.key = {K_DOWN, 'j'}, .where = IN_PAGES | IN_MENU, .command = "move down"},
    {.key = {K_PAGE_UP, K_LEFT}, .where = IN_PAGES | IN_MENU, .command = "move pageup"},
    {.key = {K_PAGE_DOWN, K_RIGHT}, .where = IN_PAGES | IN_MENU, .command = "move pagedown"},
    {.key = {' '}, .where = IN_PAGES, .command = "move pagedown"},
    {.key = {K_HOME}, .where = IN_PAGES | IN_MENU, .command = "move home"},
    {.key = {K_END}, .where = IN_PAGES | IN_MENU, .command = "move end"},
    {.key = {K_TAB, K_BACK_TAB, 'i'}, .where = IN_MENU, .command = "shelf"},
    {.key = {K_ENTER, ' '}, .where = IN_MENU, .command = "choose"},
    {.key = {K_ENTER}, .where = IN_PAGES, .command = "choose"},
    {.key = {':'}, .where = IN_PAGES | IN_MENU, .command = "type "},
    {.key = {'?', K_F1}, .where = IN_PAGES, .command = "stage"},
    {.key = {'d', K_F2}, .where = IN_MENU | IN_PAGES, .command = "demos"},
    {.key = {'a', K_F5}, .where = IN_MENU | IN_PAGES, .command = "play"},
};

size_t key_count(void)
{
	return sizeof key_table / sizeof *key_table;
}

/* Each number key gives the focus to the pane of that number. */
static const char *pane_command(uint32_t key)
{
	static const char *const focus[] = {"focus 1", "focus 2", "focus 3", "focus 4", "focus 5",
					    "focus 6", "focus 7", "focus 8", "focus 9"};

	return key > '0' && key < '0' + PANE_COUNT ? focus[key - '1'] : NULL;
}

void binding_put_label(struct buf *out, const struct binding *b)
{
	if (b->panes)
		buf_printf(out, "1 to %d", PANE_COUNT - 1);
	else
		buf_puts(out, b->label ? b->label : "");
}

void binding_put_help(struct buf *out, const struct binding *b)
{
	if (b->panes)
		pane_put_names(out);
	else
		buf_puts(out, b->help ? b->help : "");
}

const char *key_command(uint32_t key, unsigned where)
{
	if (where & ON_SCREEN && pane_command(key))
		return pane_command(key);
	for (size_t i = 0; i < key_count(); i++)
		for (int k = 0; k < KEYS_PER_BINDING && key_table[i].key[k]; k++)
			if (key_table[i].key[k] == key && key_table[i].where & where)
				return key_table[i].command;
	return NULL;
}

#define COUNT(a) (sizeof(a) / sizeof *(a))

const struct bar_item *key_bar(unsigned where, const struct view *v, bool whole, size_t *n)
{
	/* clang-format off */
	static const struct bar_item stage[] = {
	    {"SPACE", "next", {' '}}, {"←", "back", {K_LEFT}}, {":", "type", {':'}},
	    {"TAB", "pane", {K_TAB}}, {"z", "zoom", {'z'}}, {"[ ]", "command", {'[', ']'}},
	    {"d", "demos", {'d'}}, {"↑ ↓", "event", {K_UP, K_DOWN}}, {"a", "play", {'a'}},
	    {"x", "explain", {'x'}}, {"t", "trace", {'t'}}, {"+ -", "speed", {'+', '-'}},
	    {"L", "layout", {'L'}}, {"T", "theme", {'T'}}, {"Q", "quiz", {'Q'}},
	    {"E", "export", {'E'}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
	static const struct bar_item serves[] = {
	    {"SPACE", "pause", {' '}}, {"←", "look back", {K_LEFT}}, {"+ -", "speed", {'+', '-'}},
	    {":", "type", {':'}}, {"TAB", "pane", {K_TAB}}, {"z", "zoom", {'z'}},
	    {"↓", "event", {K_DOWN}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
	static const struct bar_item holds[] = {
	    {"SPACE", "go on", {' '}}, {"↑ ↓", "event", {K_UP, K_DOWN}},
	    {"[ ]", "command", {'[', ']'}}, {"←", "back", {K_LEFT}}, {":", "type", {':'}},
	    {"TAB", "pane", {K_TAB}}, {"z", "zoom", {'z'}}, {"?", "help", {'?'}},
	    {"q", "quit", {'q'}}};
	static const struct bar_item asks[] = {
	    {"SPACE", "step and answer", {' '}}, {"←", "back", {K_LEFT}}, {"=", "answer", {'='}},
	    {"Q", "quiz off", {'Q'}}, {":", "type", {':'}}, {"?", "help", {'?'}},
	    {"q", "quit", {'q'}}};
	static const struct bar_item quiz[] = {
	    {"SPACE", "next question", {' '}}, {"←", "back", {K_LEFT}}, {"Q", "quiz off", {'Q'}},
	    {":", "type", {':'}}, {"TAB", "pane", {K_TAB}}, {"?", "help", {'?'}},
	    {"q", "quit", {'q'}}};
	static const struct bar_item pane[] = {
	    {"↑↓", "move", {K_UP, K_DOWN}}, {"SPACE", "next", {' '}}, {"z", "zoom", {'z'}},
	    {"ESC", "back", {K_ESC}}, {"TAB", "pane", {K_TAB}}, {":", "type", {':'}},
	    {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
	static const struct bar_item list[] = {
	    {"↑↓", "move", {K_UP, K_DOWN}}, {"/", "find", {'/'}}, {"z", "zoom", {'z'}},
	    {"ESC", "back", {K_ESC}}, {"f", "follow", {'f'}}, {"m", "member", {'m'}},
	    {"TAB", "pane", {K_TAB}}, {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
	static const struct bar_item details[] = {
	    {"↑↓", "move", {K_UP, K_DOWN}}, {"ENTER", "details", {K_ENTER}},
	    {"z", "zoom", {'z'}}, {"ESC", "back", {K_ESC}}, {"TAB", "pane", {K_TAB}},
	    {"?", "help", {'?'}}, {"q", "quit", {'q'}}};
	static const struct bar_item pages[] = {
	    {"PgDn", "next page", {K_PAGE_DOWN}}, {"/", "find", {'/'}},
	    {"↑↓", "move", {K_UP, K_DOWN}}, {"ESC", "back", {K_ESC}}, {"q", "close", {'q'}}};
	static const struct bar_item one_page[] = {
	    {"ESC", "back", {K_ESC}}, {"q", "close", {'q'}}};
	static const struct bar_item branches[] = {
	    {"ENTER", "go there", {K_ENTER}}, {"↑↓", "move", {K_UP, K_DOWN}},
	    {"ESC", "back", {K_ESC}}, {"q", "close", {'q'}}};
	static const struct bar_item menu[] = {
	    {"ENTER", "start", {K_ENTER}}, {"↑↓", "move", {K_UP, K_DOWN}},
	    {"?", "help", {'?'}}, {"q", "close", {'q'}}};
	static const struct bar_item empty_line[] = {
	    {"SPACE", "next", {' '}}, {"←", "back", {K_LEFT}}, {"↑", "history", {K_UP}},
	    {"ESC", "stage", {K_ESC}}, {"ESC ↑", "events", {K_ESC}},
	    {"F1", "help", {K_F1}}, {"F10", "quit", {K_F10}}};
	static const struct bar_item typing[] = {
	    {"ENTER", "run", {K_ENTER}}, {"TAB", "complete", {K_TAB}}, {"ESC", "stage", {K_ESC}},
	    {"↑↓", "history", {K_UP, K_DOWN}}, {"Ctrl-R", "search", {18}},
	    {"F1", "help", {K_F1}}, {"F10", "quit", {K_F10}}}; /* ? and q can be typed */
	/* clang-format on */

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
	if (v->focus != PANE_STAGE && pane_row(v->focus)->has_details)
		return *n = COUNT(details), details;
	if (v->focus != PANE_STAGE)
		return *n = COUNT(pane), pane;
	if (v->clients)
		return v->playing ? (*n = COUNT(serves), serves) : (*n = COUNT(holds), holds);
	if (v->asks)
		return *n = COUNT(asks), asks;
	return v->quiz ? (*n = COUNT(quiz), quiz) : (*n = COUNT(stage), stage);
}

/* What one key does, wherever it comes from (app.h). */
#include <stdio.h>
#include <string.h>
#include <wctype.h>

#include "base/os/monotonic.h"
#include "base/text.h"
#include "session/script/rows.h"
#include "shell/interpreter/table.h"
#include "tui/app/app.h"
#include "tui/app/rows.h"
#include "tui/screen/menu.h"
#include "tui/screen/screen.h"
#include "session/interactive/host.h"

enum {
	LINES_A_NOTCH = 3, /* of the wheel */
	SURELY_A_WORD = 3, /* letters of a command's name, though each is a key */
	WORD_MS = 700,	   /* letters that follow each other faster are a word */
	QUICK_MS = 250	   /* the same after q and r, which should not seem slow */
};

/* ---- the line under edit ---- */

static unsigned where(const struct app *a)
{
	if (a->v.typing)
		return WHILE_TYPING |
		       (a->v.prompt_text && !a->v.prompt_text[0] && session_asks(a->session)[0] == 0
			    ? ON_EMPTY_LINE
			    : 0u);
	if (a->v.overlay == OVERLAY_MENU)
		return IN_MENU;
	if (a->v.overlay != OVERLAY_NONE)
		return IN_PAGES;
	return a->v.focus == PANE_STAGE ? ON_STAGE : IN_PANE;
}

/* Selects the lesson with the typed number, which the next digit may extend.  Returns false if no
 * lesson's number begins like that. */
static bool menu_digit(struct app *a, uint32_t key)
{
	const struct demo *demos;
	size_t n = session_menu(a->session, &demos);
	int number = a->v.menu_number * 10 + (int)(key - '0');
	enum shelf shelf =
	    a->v.over.selected < n ? menu_shelf(&demos[a->v.over.selected]) : SHELF_DEMOS;
	bool there = false, longer = false;

	if (shelf == SHELF_COURSE) /* its numbers are ambiguous */
		shelf = SHELF_DEMOS;
	a->v.menu_number = 0;
	for (size_t i = 0; i < n; i++) {
		int its = menu_shelf(&demos[i]) == shelf ? menu_number(&demos[i]) : 0;
		longer = longer || its / 10 == number;
		if (its != number || there) /* one's own has the number too */
			continue;
		a->v.over.selected = i;
		there = true;
	}
	if (longer)
		a->v.menu_number = number;
	return there || longer;
}

static bool is_menu_digit(const struct app *a, uint32_t key)
{
	return a->v.overlay == OVERLAY_MENU && !a->v.typing && key <= '9' &&
	       key >= (a->v.menu_number ? '0' : '1');
}

/* Pasted text goes to the command line, even while the stage has the keys. */
static void paste(struct app *a)
{
	if (event_loop_paste(&a->loop) && !a->v.typing)
		app_type(a, "");
}

/* How many letters were taken for keys just now. */
static size_t recent_letters(const struct app *a)
{
	return monotonic_ms() - a->letters.ms < WORD_MS ? strlen(a->letters.text) : 0;
}

static bool begins_name(const char *letters, size_t n, uint32_t key)
{
	for (size_t i = 0; key >= 'a' && i < command_count(); i++) {
		const char *name = command_at(i)->name;
		if (strncmp(name, letters, n) == 0 && (unsigned char)name[n] == key)
			return true;
	}
	return false;
}

/* Do the recent letters and this key begin the name of a command? */
static bool continues_name(const struct app *a, uint32_t key)
{
	return recent_letters(a) && begins_name(a->letters.text, recent_letters(a), key);
}

/* Remembers how things were before letters are taken for keys. */
static void remember_letter(struct app *a, uint32_t key)
{
	size_t n = a->loop.line && continues_name(a, key) ? strlen(a->letters.text) : 0;

	a->letters.text[n] = !a->v.typing && key >= 'a' && key <= 'z' ? (char)key : 0;
	a->letters.text[n + 1] = 0;
	a->letters.ms = monotonic_ms();
	if (n)
		return;
	snprintf(a->letters.branch, sizeof a->letters.branch, "%s", player_branch_name(a->p));
	a->letters.at = player_at(a->p);
	a->letters.end = player_end(a->p);
	a->letters.v = a->v;
	selection_keep(&a->letters.selected, selection_kept(&a->v.selected));
}

/* `get` on the stage: g went to the start, and e means nothing.  What the first letters did is taken
 * back, since somebody types a word. */
static void take_letters_back(struct app *a)
{
	const struct view *was = &a->letters.v;

	app_stop_clock(a);
	if (strcmp(player_branch_name(a->p), a->letters.branch) != 0)
		player_switch(a->p, a->letters.branch);
	/* Time that has gone on in free play stays: a command before it would begin a branch. */
	if (was->clock_runs)
		player_seek(a->p, player_end(a->p));
	else if (player_end(a->p).input == a->letters.end.input)
		player_seek(a->p, a->letters.at);
	if (was->playing && session_host(a->session)) /* real clients go on */
		app_run_binding(a, "continue");
	buf_clear(&a->v.notice);
	a->v.reveal = was->reveal;
	a->v.asks = was->asks;
	memcpy(a->v.rejected, was->rejected, sizeof was->rejected);
	memcpy(a->v.said, was->said, sizeof was->said);
	memcpy(a->v.asked, was->asked, sizeof was->asked);
	app_select(a, selection_kept(&a->letters.selected));
	a->v.clock_runs = was->clock_runs;
	a->v.overlay = was->overlay;
	a->v.focus = was->focus;
	a->v.zoom = was->zoom;
	a->v.trace = was->trace;
	a->v.playing = was->playing;
	a->v.place[was->focus].follow = was->place[was->focus].follow;
	a->v.member = was->member;
	a->v.member_over = was->member_over;
}

/* A key that means nothing where it was pressed: a letter begins a command, others say how. */
static void begin_command(struct app *a, uint32_t key)
{
	char text[sizeof a->letters.text] = "";

	if (a->loop.line && key < KEY_CODE_FIRST && iswalpha((wint_t)key)) {
		size_t n = recent_letters(a);
		if (n)
			take_letters_back(a);
		memcpy(text, a->letters.text, n);
		utf8_encode(text + n, key);
		a->letters.text[0] = 0;
		app_type(a, text);
		a->opened = false;
	} else {
		tty_beep(a->loop.tty);
		app_notice(a, "This key does nothing here. : types a command, ? shows the keys.");
	}
}

/* Going back in an exercise may reach a place that waits for the student. */
static bool reopens_prompt(const struct app *a, const struct command_row *row)
{
	bool goes_back = row == &cmd_rewind || row == &cmd_previous || row == &cmd_goto;

	return goes_back && player_exercise(a->p) && !a->has_left_prompt;
}

/* Whether a key that is bound to `command` is part of a word instead. */
static bool is_in_word(const struct app *a, uint32_t key, const char *command)
{
	if (a->v.typing || !continues_name(a, key))
		return false;
	return recent_letters(a) + 1 >= SURELY_A_WORD ||
	       reopens_prompt(a, command_row_of(bytes_of(command)));
}

/* Whether the key's command may do what take_letters_back cannot undo: leave the start page, save a
 * setting, let time pass, open the prompt, or quit. */
static bool is_final(const struct app *a, const struct command_row *row)
{
	bool moves_on = row == &cmd_next || row == &cmd_play;

	if (a->v.overlay != OVERLAY_NONE || row == &cmd_demos)
		return false;
	return a->v.welcome || row == &cmd_close || row == &cmd_etcd_version ||
	       reopens_prompt(a, row) ||
	       (moves_on && (player_exercise(a->p) || !player_next_text(a->p)[0]));
}

int app_key_delay_ms(const struct app *a, uint32_t key)
{
	const char *command = key >= 'a' && key <= 'z' ? key_command(key, where(a)) : NULL;

	if (!command || !a->loop.line || a->opening || session_host(a->session) ||
	    continues_name(a, key) || !begins_name("", 0, key))
		return 0;
	const struct command_row *row = command_row_of(bytes_of(command));

	return !is_final(a, row) ? 0 : row == &cmd_close || row == &cmd_rewind ? QUICK_MS : WORD_MS;
}

bool app_begin_word(struct app *a, uint32_t first, uint32_t second)
{
	const char text[] = {(char)first, (char)second, 0};

	if (second < 'a' || second > 'z' ||
	    (key_command(second, where(a)) && !begins_name(text, 1, second)))
		return false;
	app_end_motion(a);
	a->panes = PANES_CHANGED;
	a->letters.text[0] = 0;
	app_type(a, text);
	a->opened = false;
	return true;
}

static void mouse(struct app *a, uint32_t key);

bool app_key_means(const struct app *a, uint32_t key)
{
	return key_command(key, where(a)) != NULL;
}

/* The picture of the last thing that happened must not be replaced before it has been seen.  The start
 * page's animation has its own player, and does not count. */
static bool only_ends_motion(const struct app *a, uint32_t key)
{
	return key == ' ' && a->animation.p == a->p && a->v.at_present && !a->v.next_happening &&
	       app_key_means(a, key);
}

void app_key(struct app *a, uint32_t key)
{
	bool is_used_up = only_ends_motion(a, key);

	app_end_motion(a);
	enum panes before = a->panes;

	a->panes = PANES_CHANGED;
	buf_clear(&a->report);
	if (is_used_up)
		return;
	if (key == (KEY_ALT | K_BACKSPACE) && where(a) & ON_EMPTY_LINE)
		return; /* one word too many was deleted */
	if (key & KEY_ALT && (!a->v.typing || where(a) & ON_EMPTY_LINE)) {
		/* Nothing there is bound to Alt: it was ESC, and a key typed fast. */
		app_key(a, K_ESC);
		app_key(a, key & ~(uint32_t)KEY_ALT);
		return;
	}
	if (a->v.overlay == OVERLAY_BLANK) {
		a->v.overlay = OVERLAY_NONE;
		return;
	}
	if (key == K_DRAG) { /* somebody wants to select text, which the terminal does no longer */
		app_notice(a, "Hold SHIFT to select text, or type `set mouse off`.");
		return;
	}
	if (key == K_CLICK || key == K_WHEEL_UP || key == K_WHEEL_DOWN) {
		mouse(a, key);
		return;
	}
	a->selecting_click.x = -1;
	if (key != 'q' && key != K_F10)
		a->v.quit_asked = false;
	if (key != 'r')
		a->asked_to_discard = false;
	if (key == ' ' && a->v.menu_line)
		key = K_ESC;
	if (is_menu_digit(a, key)) {
		a->letters.text[0] = 0;
		if (!menu_digit(a, key))
			tty_beep(a->loop.tty);
		return;
	}
	a->v.menu_number = 0;
	if (app_whatif_key(a, key))
		return;
	bool own_escape =
	    key == K_ESC && a->v.typing && a->loop.line && line_wants_escape(a->loop.line);
	bool turns_page = key == K_ESC || key == K_PAGE_UP || key == K_PAGE_DOWN;
	bool steps = a->v.pgdn_steps && (key == K_PAGE_UP || key == K_PAGE_DOWN);
	unsigned at = steps && where(a) == IN_PANE				  ? ON_STAGE
		      : a->v.typing && a->v.overlay != OVERLAY_NONE && turns_page ? IN_PAGES
										  : where(a);
	const char *command = own_escape ? NULL : key_command(key, at);
	if (command && !is_in_word(a, key, command)) {
		remember_letter(a, key);
		tty_work(a->loop.tty);
		buf_clear(&a->v.notice); /* it has been read, or it is said again */
		app_run_binding(a, command);
	} else if (key == K_PASTE && a->loop.line) {
		paste(a);
	} else if (a->v.typing) {
		a->opened = false;
		event_loop_edit(&a->loop, key);
		a->panes = before;
	} else {
		begin_command(a, key);
	}
}

/* A selection changes the columns and the rows, so a second click at the same place need not hit it. */
static bool is_second_click(const struct app *a, int x, int y)
{
	return a->v.selected.kind && !a->v.menu_line && a->v.overlay == OVERLAY_NONE &&
	       a->selecting_click.x == x && a->selecting_click.y == y;
}

/* Runs what a click means.  The screen is drawn once more to learn what lies at that place. */
static void click(struct app *a, int x, int y)
{
	scoped(spots) spots = {0};
	struct scene s = app_scene(a);
	unsigned key;

	s.spots = &spots;
	canvas_reset(&a->canvas, a->canvas.columns, a->canvas.rows);
	scene_draw(&s, &a->canvas);
	const char *command = is_second_click(a, x, y) ? cmd_menu.name : spots_at(&spots, x, y);
	bool selects = command_row_of(bytes_of(command)) == &cmd_select && app_can_select(a);

	a->selecting_click.x = selects ? x : -1;
	a->selecting_click.y = y;
	if (selects && where(a) & ON_EMPTY_LINE)
		app_leave_line(a);
	tty_work(a->loop.tty);
	buf_clear(&a->v.notice);
	if (sscanf(command, "press %u", &key) == 1)
		app_key(a, key);
	else if (command[0])
		app_run_binding(a, command);
}

/* The wheel moves what lies under it. */
static void wheel(struct app *a, int x, int y, const char *how)
{
	struct layout l = app_scene(a).l;

	if (a->v.overlay == OVERLAY_NONE)
		for (int p = PANE_CLIENT; p < PANE_COUNT; p++) {
			struct rect r = layout_pane_area(&l, (enum pane_number)p);
			if (x >= r.x && x < r.x + r.w && y >= r.y && y < r.y + r.h)
				app_scroll(a, (enum pane_number)p, how);
		}
	else
		app_move(a, how);
}

static void mouse(struct app *a, uint32_t key)
{
	int x, y;

	tty_mouse_at(a->loop.tty, &x, &y);
	if (key == K_CLICK)
		click(a, x, y);
	for (int i = 0; key != K_CLICK && i < LINES_A_NOTCH; i++)
		wheel(a, x, y, key == K_WHEEL_UP ? "up" : "down");
}

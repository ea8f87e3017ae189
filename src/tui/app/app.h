/* The running screen: what app.c (the loop), app_key.c (one key) and the files of its commands
 * share. */
#ifndef UI_APP_H
#define UI_APP_H

#include "tui/screen/animation.h"
#include "tui/screen/example.h"
#include "tui/layout/scene.h"
#include "tui/model/observation.h"
#include "session/interactive/exercises.h"
#include "session/interactive/opening.h"
#include "tui/app/ui.h"
#include "tui/layout/pane.h"
#include "tui/app/common.h"
#include "tui/app/event_loop.h"

/* What was done since the last frame, for the panes. */
enum panes {
	PANES_CHANGED, /* they may show something else */
	PANES_SHOWN,   /* nothing; they are in the last frame */
	PANES_KEPT     /* nothing; they are in `stage` as well */
};

struct app {
	struct opening *opening; /* of a long script; not owned; NULL: all is read */
	struct buf *mistake;	 /* that it has found, which ends the screen */
	struct session *session;
	struct player *p; /* the session's */
	struct event_loop loop;
	struct view v;
	struct theme theme;
	struct canvas canvas; /* the last frame */
	struct canvas stage;  /* its panes alone, while a line is typed */
	enum panes panes;
	struct layout stage_layout;
	struct buf prompt, hint; /* what the view points to */
	struct buf report;	 /* lines with which every notice begins, until the next key */
	char question[256];	 /* the editor's own */
	bool asked;  /* a key opened the line with the beginning of a command: `/`, G, E */
	bool opened; /* just now: BACKSPACE leaves it again */
	struct {     /* letters that were taken for keys, and what was before them (app_key.c) */
		char
		    text[16]; /* a command's name begins with them, if they are several; "": none */
		char branch[24];
		int64_t ms; /* of the last one */
		struct player_position at, end;
		struct view v; /* without its buffers, which are not the copy's */
		struct kept_selection selected;
	} letters;
	uint32_t next_key;     /* it ended the wait after a letter, and is handled next; 0: none */
	bool asked_to_discard; /* r was the last key, and a second one removes the program */
	bool has_named_lesson; /* SPACE has named the next lesson, and a second one starts it */
	bool awaited_student;  /* after the last input; see app_exercise.c */
	bool has_quit_in_line; /* a typed or pasted line has ended the screen */
	bool has_left_prompt;  /* by ESC, while the exercise waits */
	/* 1 + the world's events when the view got its forecast; 0: it needs one */
	uint64_t forecast_event;
	struct {
		size_t input;
		uint32_t world;
		unsigned loads;
	} pictured;		   /* where the player was at the last app_update_view */
	const char *motion_option; /* --motion, until `set motion`; NULL: none */
	bool ascii, mouse;
	int64_t due_ms;		      /* next step while playing */
	struct {		      /* see app_clock.c */
		int64_t simulated_ms; /* that is due */
		int64_t real_ms;      /* at which it was */
		int64_t began_ms;     /* real time, of this stretch */
	} clock;
	struct {
		int x, y;
	} selecting_click;	   /* the click that made the selection; x is -1 after a key */
	bool is_selection_implied; /* a pane's number has made it, and the user has not moved it */
	struct example example;
	struct animation animation; /* of a step, also of the start page's script */
	bool opening_plays;	    /* the start page's script has not come to rest */
	int64_t frame_due_ms;	    /* or the next step of that script */
	int late_frames;	    /* in a row */
	bool slow;		    /* the terminal did not keep up with motion */
};

/* Opens the terminal and the event loop for an app that has its session and player.  False: as
 * event_loop_open. */
bool app_open(struct app *a, const struct ui_options *o);
/* The scene at the player's present position, arranged for the terminal.  It points into the
 * simulation, which any move of the player can free.  The app therefore stores no scene: a handler
 * takes a new one, and drops it before it moves the player. */
struct scene app_scene(const struct app *a);
/* Shows what is there now. */
void app_draw(struct app *a);
/* What one key does; what belongs to the line under edit goes to the editor. */
void app_key(struct app *a, uint32_t key);
/* A letter may begin a word.  If what it does as a key cannot be taken back, this returns how long to
 * wait for a second letter first; else 0. */
int app_key_delay_ms(const struct app *a, uint32_t key);
/* Opens the prompt with such a letter and the key after it.  False: they do not begin a word. */
bool app_begin_word(struct app *a, uint32_t first, uint32_t second);
/* Does the key do more there than to write into the line under edit? */
bool app_key_means(const struct app *a, uint32_t key);
/* Runs the command that a key or click is bound to. */
void app_run_binding(struct app *a, const char *command);
/* Ends the screen; if work would be lost, only when called a second time. */
void app_quit(struct app *a);
/* The pane that has the focus; NULL: none has. */
const struct pane *app_focused(const struct app *a);
bool app_focus_moves(const struct app *a, enum pane_moves how);
/* Runs a line through the session, shows what it printed. */
void app_execute(struct app *a, const char *line);
/* Ctrl-D behind the lines that a command reads. */
void app_end_block(struct app *a);
/* The theme of a has been chosen: terminal and help show it. */
void app_show_theme(struct app *a);
/* False: there is no layout of that name (NULL: none). */
bool app_choose_layout(struct app *a, const char *name);
/* Shows the first line of the text as the notice, below the report. */
void app_notice(struct app *a, const char *text);
/* The same, but it keeps what the notice already says. */
void app_add_notice(struct app *a, const char *text);
/* Shows the error of a screen command, so that a later command of the same action does not hide it. */
void app_fail(struct app *a, const char *text);
/* Puts the session's report above the notice.  One that would cover half the screen opens as a page. */
void app_show_report(struct app *a);
/* Shows a text instead of the story, until the cluster moves. */
void app_say(struct app *a, const char *text);
/* In place of the question before the next step. */
void app_ask(struct app *a, const char *text);
void app_type(struct app *a, const char *text);
void app_leave_line(struct app *a);
/* Moves in what has the focus or lies over the panes; how: "up", "down", "pageup", "pagedown",
 * "home", "end". */
void app_move(struct app *a, const char *how);
/* The same in the pane under the mouse; it gets the focus, if there is anything to scroll. */
void app_scroll(struct app *a, enum pane_number p, const char *how);
/* Gives the focus to a pane that has lines of its own, and chooses one, counted from 0. */
void app_select_line(struct app *a, enum pane_number p, size_t line);
/* How long play mode stays at the present step. */
int app_play_interval_ms(const struct app *a);
/* Returns true if the session has no steps, no typed commands and no exercise, open or closed. */
bool app_is_unused(const struct app *a);
/* Returns true if STORY asks the next step's question, so that `reveal` shows its answer. */
bool app_shows_next_question(const struct app *a);
/* Clears the revealed answer and the notice, but not the report, since the cluster has moved.  The start
 * page stays while the session is unused. */
void app_moved(struct app *a);
/* Call it after each input: drops a focus that has no selection, and follows the exercise. */
void app_settle(struct app *a);
/* Call it before a picture: finds what SPACE would run to, and lets the panes choose their heights again
 * after a step back and in another cluster. */
void app_update_view(struct app *a);
/* Does the next step while the script plays by itself, in a quiz first its question; false: it has
 * ended. */
bool app_play_step(struct app *a);
/* Animates the way from `start` to where the player stands now, if motion is on. */
void app_begin_motion(struct app *a, const struct animation_start *start);
/* Plays the start page's script, which has just been loaded; or shows its resting step at once, if
 * `plays` is false or motion is off. */
void app_play_opening(struct app *a, bool plays);
/* Milliseconds until the next frame or the next step of play mode; -1 if neither will come. */
int app_next_due_ms(const struct app *a);
/* The next frame, if it is due. */
void app_move_on(struct app *a);
/* Goes at once to the picture to which the animation, or the start page's script, leads. */
void app_end_motion(struct app *a);
void app_start_demo(struct app *a, const char *which);
void app_start_in_course(struct app *a, const char *id);
void app_start_exercise(struct app *a, const struct exercise *e);
/* Opens a page of text over the panes. */
void app_show_text(struct app *a, const char *title, struct bytes text);

/* app_select.c */
/* False where a real cluster is observed, whose panes have their own lines. */
static inline bool app_can_select(const struct app *a)
{
	return !observation_of(player_world(a->p));
}
/* Selects the thing, whose key is copied, and gives its pane the focus.  SELECT_NONE clears the selection. */
void app_select(struct app *a, struct selection thing);
/* As app_move.  stays: it does not leave the focused pane.  False: the pane scrolls its own text. */
bool app_move_selection(struct app *a, const char *how, bool stays);
/* Selects a key that contains the text of `find`: the first (0), the next (1) or the previous one (-1). */
void app_find_key(struct app *a, int direction);
/* The thing in a line of panes 2 to 4, counted from 1; SELECT_NONE if there is no such line. */
struct selection app_row_of_pane(const struct scene *s, enum pane_number pane, uint64_t line);
/* The position in a list of n lines after a move of app_move. */
size_t app_shifted(size_t at, const char *how, size_t page, size_t n);
/* The lines that a page of the overlay or the focused pane has. */
size_t app_page_rows(const struct app *a);

/* Selects the pane's marked row, or else its first.  False: it has no rows. */
bool app_select_in_pane(struct app *a, enum pane_number pane);
/* The pane whose row the last command changed; MEMBERS if it changed none. */
enum pane_number app_changed_pane(const struct app *a);

/* app_exercise.c */
/* Opens the prompt while an exercise waits for the student, and closes it when the exercise ends. */
void app_follow_exercise(struct app *a);
/* Appends the line to run for a typed one: in a prediction, a word that is no command is the answer. */
void app_put_meant_line(const struct app *a, const char *line, struct buf *out);
/* Returns false, with a message in err, if the line submits a word where a prediction expects a number. */
[[nodiscard]] bool app_accepts_answer(const struct app *a, const char *line, struct buf *err);

/* app_course.c */
/* At the end of a lesson of the course, names the next lesson, or starts it if it has just been named.
 * Returns false, and does nothing, elsewhere and while the simulation still has something to show. */
bool app_continue_course(struct app *a);

/* app_clock.c */
/* Lets the clock run as far as is due.  False: play mode steps through commands instead. */
bool app_run_clock(struct app *a);
/* Ends the present stretch of time, as is necessary before the player moves.  Play mode stays on. */
void app_stop_clock(struct app *a);

/* app_serve.c: real clients, if the session has any. */
/* As tty_key; they are served meanwhile. */
uint32_t app_wait_for_key(struct app *a, int timeout_ms);
/* Brings the view up to date with them. */
void app_look_at_clients(struct app *a);
/* True: their host objects to quitting, and the notice says why. */
bool app_host_holds_quit(struct app *a);

/* app_opening.c: tty_key, but a long script is read on while no key comes. */
uint32_t app_key_while_opening(struct app *a, int timeout_ms, void (*draw)(struct app *));

/* app_whatif.c */
/* Handles a key of whatif's table.  False: no table is shown, or the key is not one of its own. */
bool app_whatif_key(struct app *a, uint32_t key);

#endif

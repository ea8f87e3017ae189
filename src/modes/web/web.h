/* The program as a page uses it: keys and text in; cells, words and messages out.
 *
 * Texts go in through web_room, several with a NUL between them, and come out as UTF-8 that ends with a
 * NUL and is valid until the next call.
 */
#ifndef WEB_WEB_H
#define WEB_WEB_H

#include <stddef.h>
#include <stdint.h>

/* Room for n bytes of text, with a NUL behind them. */
char *web_room(size_t n);
/* Begins free play.  Call it once, after the demos and the settings file have been added. */
void web_begin(void);

/* ---- files.c.  The room has a name and a text, which are copied. */

void web_add_demo(void);
/* The name is the exercise's. */
void web_add_solution(void);
/* A file that commands can then read.  An empty name means the settings. */
void web_add_file(void);
/* The room has only the page itself: `export FILE.html` makes the next one of it. */
void web_page(void);
/* While this is on, no solution that is kept gets replaced. */
void web_protect_solutions(int on);

/* The oldest message for the page (outbox.h); its kind is "" if there is none. */
const char *web_outbox_kind(void);
const char *web_outbox_name(void);
const char *web_outbox_text(void);
size_t web_outbox_size(void);
void web_outbox_next(void);

/* ---- lessons.c.  The first four return false if they fail, and web_error then says why. */

/* Opens the lesson (session/interactive/lesson.h) in the room.  It fails if that takes more than
 * limit_s seconds; 0: no limit.  After a failure, a part of it may be open. */
int web_open_lesson(int limit_s);
/* Opens what the room names, as `demo` does. */
int web_open_demo(void);
/* Opens the file (web_add_file) that the room names, and restores the solutions that it has. */
int web_open_file(void);
/* In the lesson's own branch. */
int web_go_to_step(int step);
const char *web_error(void);
/* If `new` has closed the lesson's exercise, goes back to the position before that command. */
void web_return_to_exercise(void);
/* Stores the attempt that has just been opened, if it is solved (see session_keep_opened_solution),
 * and adds the result to the message on the screen. */
void web_keep_solution(int replaces_failing);
/* The open lesson with all branches, or as `export FILE.html` would hand it out.  The first may
 * be asked for while the program is busy, and lacks the unfinished command. */
const char *web_lesson(int all_branches);
/* A text that is the same whenever this lesson has just been opened.  For a built-in exercise it is
 * "exercise NAME". */
const char *web_lesson_identity(void);
/* Has it just been opened, with no commands of the user's in it or about to be pasted? */
int web_lesson_is_untouched(void);
/* Has the user typed a command, a question or narration? */
int web_has_typed(void);
/* Would a link contain an attempt at the open exercise? */
int web_has_attempt(void);
/* A sentence without its period, if a link would lack a typed question; else "". */
const char *web_link_loss(void);
int web_has_password(void);
int web_has_unsaved_recording(void);
int web_follows_course(void);
void web_follow_course(int on);

/* ---- variables.c */

/* The prompt's variables, and those that it will inherit from the open script, as ASCII text. */
const char *web_variables(void);
/* Sets those of such a text in the room.  What is damaged is ignored. */
void web_restore_variables(void);

/* ---- input.c.  Input waits in a queue while the program is busy. */

/* The room names a key: "a", "ArrowUp", "Ctrl-d".  False: the key is the browser's or the input field's. */
int web_takes_key(void);
void web_key(void);
/* Pastes the text in the room. */
void web_paste(void);
void web_click(int x, int y);
void web_wheel(int x, int y, int down);
/* Does something scroll that has the focus or lies over the panes? */
int web_scrolls(void);
/* Does one page, pane or table fill the screen? */
int web_is_covered(void);

/* The column in which the prompt's text begins; -1: the prompt is closed. */
int web_line_column(void);
int web_line_row(void);
const char *web_line_text(void);
/* In bytes. */
size_t web_line_cursor(void);
/* The input field has the text in the room, and its cursor after so many bytes. */
void web_line_edit(size_t cursor);
/* Adds the line in the room to those that ↑ recalls. */
void web_add_history(void);

/* A long command or paste runs for a moment at a time.  While it is busy, call web_go_on. */
int web_is_busy(void);
/* Milliseconds until web_go_on has something to do; -1: never. */
int web_due(void);
void web_go_on(void);
/* Interrupts it, and drops the input that waits.  The command has ended when this returns. */
void web_stop(void);

/* ---- buttons.c.  The room has a button's name. */

/* Its label, a tab and its command, which is empty if it is disabled; "": it is hidden. */
const char *web_button(void);
void web_press(void);

/* ---- web.c */

/* Draws, and returns the cells, row by row (struct cell). */
const void *web_draw(int columns, int rows);
/* Style rules for the page's colours, for the classes s0, s1 ... (enum style), and s0r ... for the
 * same reversed.  `dark` is the system's wish, which counts until a theme is chosen. */
const char *web_styles(int dark);
/* A line for each sign: style, sign and meaning, separated by tabs. */
const char *web_legend(void);
/* What has changed since the last call, as sentences for those who listen. */
const char *web_words(void);
/* Shows the text in the room as a message. */
void web_notice(void);
/* Is an animation or the clock running, which web_lesson would cut short? */
int web_is_moving(void);
/* Motion is off until the page turns it on. */
void web_motion(int on);

/* For tests: runs the script in the room as `etcdscope run --verify` does; "": it prints what
 * stands in it.  all: explanatory output is compared too. */
const char *web_run(int all);

#endif

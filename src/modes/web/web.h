/* The program as a page uses it: keys and text in; cells, words and files out.
 *
 * Nothing here knows what a page is.  Texts go in through web_room, several with a NUL between
 * them, and come out as UTF-8 that ends with a NUL and is valid until the next call.
 */
#ifndef WEB_WEB_H
#define WEB_WEB_H

#include <stddef.h>
#include <stdint.h>

/* Room for n bytes of text, with a NUL behind them. */
char *web_room(size_t n);

/* Adds a demo, before web_begin: its file name and its text are in the room. */
void web_add_demo(void);
/* The same for a solution that the browser has kept: the exercise's name, and the script. */
void web_add_solution(void);
/* Begins from a lesson (session/interactive/lesson.h): its text is in the room; "": free play.  False: it could
 * not be understood, web_words says why, and free play has begun. */
int web_begin(int dark);
/* The lesson that would begin here. */
const char *web_lesson(void);

/* The name of a key, as a page has it ("a", "ArrowUp"), is in the room.  Does it do anything here
 * but to write? */
int web_means(void);
void web_key(void);
/* Which buttons stand for keys now: ESC, =, F3, D. */
int web_can_close(void);
int web_has_answer(void);
int web_left_lesson(void);
int web_has_next_demo(void);
/* In an exercise those buttons have other labels. */
int web_in_exercise(void);
/* The command for the button named in the room (buttons.h); "": it has none now. */
const char *web_button_command(void);
/* Runs the command in the room as if it were typed. */
void web_execute(void);
void web_click(int x, int y);
void web_wheel(int x, int y, int down);

/* Is the line open, and which column does it begin in?  -1: it is closed. */
int web_line_column(void);
int web_line_row(void);
/* What the program has written into the line. */
const char *web_line_text(void);
/* A person has changed it: the text is in the room, the cursor behind so many bytes of it. */
void web_line_edit(size_t cursor);
/* Completes the word at the cursor; false: there was nothing to add or to list. */
int web_line_complete(void);
void web_line_enter(void);
/* The lines to be typed for a pasted text in the room; "": it is refused, and the screen says why. */
const char *web_paste(void);
/* Shows the text in the room as a message. */
void web_notice(void);
int web_line_is_secret(void);

/* A long command runs for a moment at a time.  Goes on with it; false: nothing is under way. */
int web_go_on(void);
int web_is_busy(void);
void web_stop(void);
/* Is an animation running?  Is play mode on? */
int web_is_moving(void);
int web_is_playing(void);
/* Motion is off until the page turns it on. */
void web_motion(int on);
/* Milliseconds until web_play has a frame or a step to show; -1: it has none. */
int web_due(void);
void web_play(void);

/* Draws, and returns the cells, row by row (struct cell). */
const void *web_draw(int columns, int rows);
/* Style rules for the classes s0, s1 ... (enum style), and s0r ... for the same reversed. */
const char *web_styles(void);
/* A line for each sign: style, sign and meaning, separated by tabs. */
const char *web_legend(void);
void web_dark(int dark);
/* What has changed since the last call, as sentences for those who listen. */
const char *web_words(void);

/* The page itself is in the room: `export FILE.html` makes the next one of it. */
void web_page(void);
/* The name of a file that a command has written, and what is in it; "": none.  web_file_taken goes
 * on to the next. */
const char *web_file_name(void);
const char *web_file(void);
size_t web_file_size(void);
void web_file_taken(void);

/* For tests: runs the script in the room as `etcdscope run --verify` does; "": it prints what
 * stands in it.  all: explanatory output is compared too. */
const char *web_run(int all);

#endif

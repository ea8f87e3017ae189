/* The program on a pseudo-terminal, its output read back by a terminal emulator (libvterm).
 *
 * Nothing waits for time to pass: F12 makes the program set the window's title after it has drawn,
 * so when the title is there everything before it is on the screen.  Each wait fails the test after
 * PATIENCE_MS of real time, even if the program keeps drawing.
 */
#ifndef TESTS_UI_PTY_H
#define TESTS_UI_PTY_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>
#include <termios.h>

#include <cmocka.h>
#include <vterm.h>
#undef stop /* a macro of cmocka 2 */

#include "../../suite/assert_text.h"
#include "base/buf.h"
#include "base/os/monotonic.h"

enum { PATIENCE_MS = 60000 };

struct seen {
	VTerm *vt;
	VTermScreen *screen;
	int fd, rows, columns;
	pid_t pid;
	int status;
	unsigned syncs; /* sent */
	VTermPos cursor;
	bool cursor_visible;
	struct buf raw;	    /* everything the program wrote */
	struct buf pending; /* read, but not yet in raw or on the screen */
	struct buf text;
	struct termios before;
	int keep; /* our own end of the terminal: its modes can be read when the program is gone */
};

extern char state_dir[]; /* of the program; a template for mkdtemp at first */
/* Before and after all tests of a file: a folder of its own for what the program keeps. */
int make_state_dir(void **state);
int remove_state_dir(void **state);
/* Creates or replaces a file, or fails the test. */
void create_file(const char *path, const char *text);
/* Returns the path of the program under test, in static memory. */
const char *tested_program(void);

/* As env: the program is a job of a shell, which can be stopped. */
extern const char *const as_job[];
/* The same, and when it has been stopped it is told to end (kill %1). */
extern const char *const as_killed_job[];
struct seen *start_as(const char *term, int columns, int rows, const char *const *args,
		      const char *const *env);
struct seen *start(int columns, int rows, const char *const *args);
void stop(struct seen *s);

/* Reads some output, waiting at most ms; false: nothing came. */
bool pump(struct seen *s, int ms);
/* Reads once, as a step of a wait that began at start_ms of monotonic_ms().  If the wait has lasted too
 * long, fails the test with `awaited` and the screen. */
void keep_waiting(struct seen *s, int64_t start_ms, const char *awaited);
/* Reads until the condition holds.  One read may bring several frames, so it must then stay true. */
#define wait_until(s, condition)                                                                   \
	do {                                                                                       \
		for (int64_t wait_start_ms = monotonic_ms(); !(condition);)                        \
			keep_waiting(s, wait_start_ms, #condition);                                \
	} while (0)
/* Reads until the text is on the screen.  The rest of its frame may not have arrived. */
void wait_until_shown(struct seen *s, const char *text);
/* Reads until nothing has come for ms. */
void wait_for_silence(struct seen *s, int ms);
/* Reads until the program has written the text since buf_clear(&s->raw). */
void wait_for(struct seen *s, const char *text);
void type(struct seen *s, const char *keys);
/* Waits until everything typed so far has been drawn. */
void sync_screen(struct seen *s);
void press(struct seen *s, const char *keys);
/* Changes the size of the terminal emulator.  The program learns of it only from report_size. */
void resize_emulator(struct seen *s, int columns, int rows);
/* Sets the pseudo-terminal to the emulator's size, and waits until the program has redrawn. */
void report_size(struct seen *s);

enum { CLICK_KEYS = 64 };
/* What the terminal sends for a button (0: left, 64 and 65: wheel) on the first cell of words that are
 * shown, or so many rows below. */
void keys_of_click(char keys[CLICK_KEYS], struct seen *s, int button, const char *words, int below);
void click_on(struct seen *s, const char *words);

const char *screen_text(struct seen *s);
bool shows(struct seen *s, const char *text);
/* Returns the first row that contains the text, counted from 1.  Fails the test if none does. */
int shown_row(struct seen *s, const char *text);
/* Returns the number after the first such label on the screen, or 0 if there is none. */
double shown_number(struct seen *s, const char *label);
#define assert_shows(s, words)                                                                     \
	do {                                                                                       \
		if (!shows(s, words))                                                              \
			fail_msg("not on the screen: %s\n%s", words, buf_str(&(s)->text));         \
	} while (0)

/* Waits for the end of the program; its exit status, or 256 + signal. */
int ended(struct seen *s);
/* The same for a program that ends by these keys: they are typed again now and then, since a
 * terminal that turns Ctrl-C into a signal throws away what was typed behind it. */
int ended_by(struct seen *s, const char *again);
/* The modes are as before, the cursor can be seen, the other screen is left, paste mode is off. */
void assert_restored(struct seen *s);
/* The same of a program that has no screen of its own. */
void assert_modes_restored(struct seen *s);

#endif

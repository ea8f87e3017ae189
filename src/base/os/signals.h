/* Signals of a program that has changed its terminal.
 *
 * While it waits for keys, a signal is a flag and a byte in a pipe.  While it works (a command may
 * run for hours of cluster time) Ctrl-C is a flag for what runs, and what wants the program to end
 * ends it at once.  Whatever ends it leaves the terminal as it was found.
 */
#ifndef BASE_OS_SIGNALS_H
#define BASE_OS_SIGNALS_H

#include <signal.h>
#include <stddef.h>
#include <termios.h>

/* Catches what ends a program until signals_end, but for signals that its parent had ignored.
 * screen: SIGTSTP and SIGWINCH too, and SIGINT ends the program while it waits.  A program that
 * does not end within two seconds, because nobody takes its output, is ended. */
void signals_begin(bool screen);
/* While the commands come from a pipe or a file, SIGINT ends the program, as SIGTERM does. */
void signals_set_piped(bool is_piped);
/* Once more, after curses has put handlers of its own. */
void signals_again(void);
/* Every signal is handled as before signals_begin. */
void signals_end(void);

enum signals_news { NEWS_NONE, NEWS_INPUT, NEWS_SIGNAL };
/* Waits for standard input to be readable or at its end, or for a signal, at most ms milliseconds
 * (-1: without limit). By select(): poll() knows no terminals on macOS. */
enum signals_news signals_wait(int ms);
/* The signal that wants the program to end; 0: none. */
int signals_ending(void);
/* Was the program told to stop (SIGTSTP from elsewhere)? */
bool signals_stopping(void);
/* Stops the whole job, as Ctrl-Z would; returns when it goes on, unless it was told to end
 * meanwhile.  The caller has given the terminal back before. */
void signals_stop(void);
/* Has the window changed its size since the last call? */
bool signals_resized(void);

/* Between on and off the program does not look at keys or signals: SIGTERM, SIGHUP and SIGQUIT end
 * it, one that has come shortly before too. */
void signals_working(bool on);
/* Set by SIGINT, cleared by whoever obeys it. */
volatile sig_atomic_t *signals_interrupt(void);

/* What puts the terminal right, written by whatever ends the program unasked; NULL: nothing is to
 * be done. */
void signals_set_restore(const char *bytes, size_t n, const struct termios *modes);
/* The line that a crash prints on standard error, once the terminal is restored.  The text must be
 * static; NULL: none. */
void signals_set_crash_note(const char *line);

#endif

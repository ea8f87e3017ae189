/* Hides passwords that are typed at a terminal in canonical (cooked) mode. */
#ifndef BASE_OS_ECHO_H
#define BASE_OS_ECHO_H

/* Turns the echo of standard input off if `on` is true; otherwise restores it and prints a newline.
 * Does nothing without a terminal.  The program restores the echo however it ends. */
void echo_hide(bool on);

/* The longest line that a terminal in canonical mode passes on; it drops further characters. */
enum { COOKED_MAX = 4095 };

#endif

/* A terminal that edits lines by itself also shows them: not while a password is typed. */
#ifndef BASE_OS_ECHO_H
#define BASE_OS_ECHO_H

#include <stdbool.h>

/* Of the terminal that is standard input; nothing if it is none.  Whatever ends the program puts it
 * right. */
void echo_hide(bool on);

#endif

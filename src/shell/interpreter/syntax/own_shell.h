/* The end of an error about syntax that only a real shell has: it points to `serve -- COMMAND`. */
#ifndef SHELL_INTERPRETER_SYNTAX_OWN_SHELL_H
#define SHELL_INTERPRETER_SYNTAX_OWN_SHELL_H

/* Call it at start-up if the process simulates a cluster on a host that has a shell.  The web page
 * does not call it, nor do the modes for real clusters and their files. */
void own_shell_offer(void);
/* Returns the static text to append to such an error; "" without own_shell_offer. */
const char *own_shell_pointer(void);

#endif

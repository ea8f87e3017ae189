/* Warns of timed faults that are still pending when a script ends: such a test has tested nothing. */
#ifndef SESSION_SCRIPT_UNSTRUCK_FAULTS_H
#define SESSION_SCRIPT_UNSTRUCK_FAULTS_H

#include "shell/interpreter/shell.h"

/* Prints the warning on standard error, if there is one.  `script` is the file's name, or NULL. */
void unstruck_faults_tell(const struct shell *sh, const char *script);

#endif

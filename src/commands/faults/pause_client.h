/* SIGSTOP and SIGCONT for a background command or a watcher.  Each function fails the job `j` if it rejects
 * the name. */
#ifndef COMMANDS_FAULTS_PAUSE_CLIENT_H
#define COMMANDS_FAULTS_PAUSE_CLIENT_H

#include "shell/interpreter/job.h"

/* Returns true if the word has the form r2 or w1, or is the name of a running client or a watcher. */
bool names_client(const struct shell *s, struct bytes word);
/* Pauses the command, or stalls the watcher, that has the name. */
void pause_client(struct shell *s, struct job *j, struct bytes name);
/* Continues the paused command that has the name.  Also ends the stall of a watcher, or reconnects it.
 * Returns true only if it has continued a command. */
bool resume_client(struct shell *s, struct job *j, struct bytes name);
/* Ends the pause of a command that has just been killed.  Does nothing if it was not paused. */
void end_pause_of_killed(struct shell *s, uint32_t command);

#endif

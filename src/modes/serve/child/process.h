/* The process of `serve -- COMMAND`, and the signals that serve passes on to it.  There is at most
 * one, because signal handlers must reach it. */
#ifndef SERVE_CHILD_PROCESS_H
#define SERVE_CHILD_PROCESS_H

#include <signal.h>
#include <sys/resource.h>
#include <sys/types.h>

/* What serve changes in its own process, and the child must get as serve found it. */
struct inheritance {
	mode_t umask;
	struct rlimit files;
	struct sigaction broken_pipe;
};

struct inheritance child_read_inheritance(void);

/* Delays the signals that child_start will forward, so that none ends serve before it can clean up. */
void child_hold_signals(void);
/* Starts argv, searching PATH, with the environment of this process.  Call child_hold_signals first.
 * Returns a descriptor that becomes readable when the child has ended, and that this module owns; -1
 * with errno if argv cannot be run. */
[[nodiscard]] int child_start(char *const *argv, const struct inheritance *found);
bool child_has_ended(void);
/* Returns a flag for player_interrupt_on, which is set if the child has ended, or when it ends.  Otherwise
 * it is clear, whoever set it before. */
volatile sig_atomic_t *child_interrupt(void);
/* Returns the exit status of the child, which must have ended: 128 + N if signal N killed it. */
int child_status(void);
/* Kills this process with SIGINT if that killed the child, so that a shell's loop around serve ends. */
void child_repeat_interrupt(void);

#endif

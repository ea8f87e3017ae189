/* Faults and repairs with --after.
 *
 * Such a command becomes a background job.  When its time has come, and nothing else is left to do in that
 * instant, the shell runs its text without the flag.  So `F --after=T; wait T` equals `wait T; F`.
 */
#ifndef SHELL_INTERPRETER_TIMED_FAULT_H
#define SHELL_INTERPRETER_TIMED_FAULT_H

#include "shell/interpreter/job.h"

/* The flag's row.  It must be the last of its command. */
#define TIMED_FAULT_FLAG                                                                           \
	{.name = "after",                                                                          \
	 .type = FLAG_DURATION,                                                                    \
	 .range = "1ms to 1h",                                                                     \
	 .help =                                                                                   \
	     "take effect after this much virtual time, and wait in the background until then"}

/* The flags of a command that has no others. */
extern const struct flag_row timed_fault_flags[1];

/* Returns false if the line has no --after.  Otherwise it makes j a timed fault, or fails it if the fault
 * would be rejected at that time. */
bool timed_fault_schedule(struct shell *s, struct job *j, const struct parsed *p);
/* Runs the command of a timed fault, which then has ended.  It must have left s->bg. */
void timed_fault_strike(struct shell *s, struct job *j);

static inline bool job_is_timed_fault(const struct job *j)
{
	return j->wait == WAIT_TO_STRIKE;
}
/* Returns the virtual time of the next timed fault, in milliseconds; INT64_MAX if none is pending. */
static inline int64_t timed_fault_next_ms(const struct shell *s)
{
	return agenda_first(&s->sleepers.timed_faults).at;
}
/* Returns the next timed fault; NULL if none is pending. */
const struct job *timed_fault_next(const struct shell *s);
/* Appends the command without its flag, in backquotes, safe for a terminal. */
void timed_fault_put_command(struct buf *out, const struct job *j);
/* Appends a line for each pending fault, which says that it never took effect.  For the end of a run. */
void timed_faults_put_unstruck(struct buf *out, const struct shell *s);

#endif

/* The streams that a job keeps open for itself: for the renewals of a lease, and for a watch.  They are
 * closed when the job ends.  world_watch(w, j->relay) and w->lease_streams show where they are. */
#ifndef CMD_STREAMS_H
#define CMD_STREAMS_H

#include "shell/interpreter/command.h"

/* Returns a stream for command_call_on_stream, to be kept in the job; 0 if the cluster is real. */
uint32_t command_open_lease_stream(struct shell *s, const struct job *j, int64_t lease);
/* Closes one of a job's lease streams, unless it is 0, and sets it to 0. */
void command_close_lease_stream(struct shell *s, uint32_t *stream);

/* Replaces j->relay by a watch from that revision.  Like a Go client's, it does not require a leader.
 * The job waits, and `resume` is called for each note, which it must take with sim_take_note. */
void command_watch(struct shell *s, struct job *j, struct key_range range, int64_t revision,
		   void (*resume)(struct shell *, struct job *));
/* Closes the job's watch, if it has one. */
void command_unwatch(struct shell *s, struct job *j);

#endif

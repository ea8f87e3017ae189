/* The streams that a job keeps open for itself: one for a lease's renewals, and one watch.  They are
 * closed when the job ends.  world_watch(w, j->relay) and w->lease_streams show where they are. */
#ifndef CMD_STREAMS_H
#define CMD_STREAMS_H

#include "shell/interpreter/command.h"

/* Sets j->lease_stream, for command_call_on_stream.  It stays 0 if the cluster is real. */
void command_open_lease_stream(struct shell *s, struct job *j, int64_t lease);
/* Does nothing if the job has none. */
void command_close_lease_stream(struct shell *s, struct job *j);

/* Replaces j->relay by a watch from that revision.  Like a Go client's, it does not require a leader.
 * The job waits, and `resume` is called for each note, which it must take with sim_take_note. */
void command_watch(struct shell *s, struct job *j, struct key_range range, int64_t revision,
		   void (*resume)(struct shell *, struct job *));
/* Does nothing if the job has no watch. */
void command_unwatch(struct shell *s, struct job *j);

#endif

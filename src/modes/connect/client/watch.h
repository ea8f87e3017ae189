/* A watch that moves to another member when its own fails, and resumes after its last event. */
#ifndef CONNECT_WATCH_H
#define CONNECT_WATCH_H

#include "etcd/grpc/streams.h"
#include "modes/connect/client/remote.h"

/* To begin one, zero it and set `spec` and any of the next two fields. */
struct remote_watch {
	struct watch_create
	    spec; /* spec.revision advances with events and progress notifications */
	member_set members;
	const char *token; /* NULL: that of --user */

	const struct remote_member *member; /* that serves it; NULL: none */
	struct channel_stream *stream;
	int64_t retry_ms, heard_ms;  /* heard_ms: when it was opened or last got any bytes */
	size_t buffered;	     /* bytes of an incomplete response, at the last poll */
	const struct event *partial; /* of a revision that the next fragment may continue */
	size_t npartial;
	unsigned login;
	bool created, renewed, wants_fragments;
};

/* Advances the watch.  True: *answer is its next response, in the heap.  Only the first is
 * `created`.  After a `canceled` one, close the watch. */
bool remote_watch_poll(struct remote *r, struct remote_watch *w, struct watch_answer *answer);
/* Does the member send a requested progress notification only after all earlier events?  NULL: no. */
bool remote_has_safe_progress(const struct remote_member *m);
void remote_watch_request_progress(struct remote_watch *w);
/* Closes its stream, so that the next poll opens another with `spec`. */
void remote_watch_restart(struct remote_watch *w);
void remote_watch_close(struct remote_watch *w);

#endif

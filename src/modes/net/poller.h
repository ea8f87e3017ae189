/* Waits for descriptors.  libev selects the system call, so on Linux idle connections cost nothing.
 *
 * Waiting only queues the sources that are ready.  The caller dispatches them one by one and may
 * stop when its time is up; the rest keep their place in the queue.
 */
#ifndef NET_POLLER_H
#define NET_POLLER_H

#include <ev.h>

#include "modes/net/list.h"

enum { POLLER_READ = EV_READ, POLLER_WRITE = EV_WRITE };

/* The owner zeroes it and sets the first three fields.  It must not move while it is watched. */
struct poll_source {
	int fd;
	void (*ready)(void *arg);
	void *arg;

	int events;
	ev_io io;
	struct list_link in_queue;
};

struct poller {
	struct ev_loop *loop;
	struct list queue;
};

/* The poller must not move until poller_free. */
void poller_init(struct poller *p);
void poller_free(struct poller *p);
/* Sets the events to wait for, level-triggered.  0 removes the source, also from the queue; do that
 * before closing its descriptor. */
void poller_watch(struct poller *p, struct poll_source *s, int events);
/* Waits until a source is ready, for at most timeout_ms (at least 0).  Returns false if it woke
 * early with no source ready, as it does for a signal. */
bool poller_wait(struct poller *p, int timeout_ms);
/* Calls `ready` of the first queued source.  Returns false if the queue is empty. */
bool poller_dispatch(struct poller *p);
/* Removes one source from the queue without calling it.  Returns whether it was ready. */
bool poller_take(struct poller *p, struct poll_source *s);

#endif

/* What a browser and the page's scripts do for the page's C code (modes/web/web.h), in a native
 * process.  Its clock is simulated, so that a session repeats exactly.  A process has one page. */
#ifndef TESTS_WEB_HOST_H
#define TESTS_WEB_HOST_H

#include "base/buf.h"

struct host {
	int columns, rows;
	/* What outlives a reload: records of a kind, a name and a text, each ended by a NUL. */
	struct buf storage;
};

/* Puts the text in the page's room. */
void host_put(struct bytes text);
/* Puts a name and a text in the room, as web_add_file and its relatives expect them. */
void host_put_named(const char *name, struct bytes text);

/* Starts the page with what h->storage holds.  Add the demos first.  Aborts unless the stored work
 * opens with the same commands. */
void host_start(struct host *h);
/* Call after each input.  Lets a command run for a while, and then presses Stop if it still runs.
 * Reads everything that the page would show. */
void host_update(struct host *h);
/* Lets time pass, in which an animation or the clock may run. */
void host_wait(struct host *h, int ms);
/* Adds the open lesson to h->storage, as leaving the page does. */
void host_store_work(struct host *h);

#endif

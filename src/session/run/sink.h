/* Where results go: a descriptor with a large buffer before it.
 *
 * On a terminal everything is made safe, so that no byte of a value acts on it; to a file or pipe
 * the bytes go as they are.  Ctrl-C, or a signal that ends the program, ends a write that waits for
 * a reader.  The first error is kept; ask once at the end. */
#ifndef SESSION_RUN_SINK_H
#define SESSION_RUN_SINK_H

#include "base/buf.h"

struct sink {
	int fd;
	bool terminal;
	int error; /* errno of the first write that failed, EINTR of one that a signal has ended; 0:
		      none */
	struct buf buf;
};

void sink_init(struct sink *s, int fd);
void sink_put(struct sink *s, struct bytes text);
void sink_flush(struct sink *s);
/* Flushes and frees; returns error. */
int sink_end(struct sink *s);

#endif

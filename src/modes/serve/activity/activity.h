/* What clients did and were told, one line each.
 *
 * With --plain every line is printed.  The notable ones are also kept, for the screen,
 * `show activity` and `why`.  A filter selects the lines of one client or key prefix.
 */
#ifndef SERVE_ACTIVITY_ACTIVITY_H
#define SERVE_ACTIVITY_ACTIVITY_H

#include "etcd/grpc/follow.h"
#include "modes/serve/transport/traffic.h"

enum activity_kind {
	ACTIVITY_ROUTINE, /* a request, an event, a connection: kept only if a filter selects it */
	ACTIVITY_NOTABLE, /* an election, a lock's new holder, a fault */
	ACTIVITY_EXPIRY,  /* of a lease */
	ACTIVITY_FAILURE  /* an error that a client received */
};

/* What a line is about.  With neither client nor keys it concerns everybody. */
struct activity_subject {
	const char *client; /* may be NULL */
	struct key_range keys;
};

struct activity_line {
	enum activity_kind kind;
	int64_t ms; /* cluster time */
	char client[NAME_SIZE];
	struct buf key, end;
	struct buf text; /* safe for a terminal */
	unsigned count;	 /* how often it has occurred in a row */
};

/* A watcher that has ended, and that its client may open again at another member. */
struct ended_watcher {
	uint64_t keys_hash;
	int64_t ms;
	uint32_t number; /* 0: the slot is free */
	unsigned member;
};

enum { ACTIVITY_KEPT = 256, ACTIVITY_ENDED_WATCHERS = 8 };

/* Starts zeroed. */
struct activity {
	struct buf *printed; /* where every line goes; NULL: nowhere */
	struct buf filter;   /* empty: none */
	int64_t now_ms;
	struct activity_line ring[ACTIVITY_KEPT];
	uint64_t total; /* lines ever kept */
	struct ended_watcher ended[ACTIVITY_ENDED_WATCHERS];
	struct buf failure; /* the latest one, unless the simulator's `why` knows a later one */
	const char
	    *reason; /* its static text, if the line also quotes a client's keys; else NULL */
};

void activity_free(struct activity *a);
void activity_add(struct activity *a, enum activity_kind kind, struct activity_subject about,
		  const char *format, ...) __attribute__((format(printf, 4, 5)));
/* The n-th newest kept line that the filter selects, from 0; NULL if there is none. */
const struct activity_line *activity_newest(const struct activity *a, size_t n);
/* Appends "12.500 s  text (3 times)" and a newline. */
void activity_put_line(struct buf *out, const struct activity_line *line);

/* Are routine lines worth composing? */
static inline bool activity_is_verbose(const struct activity *a)
{
	return a->printed || a->filter.n;
}

/* explain.c: appends the failure with its cause and fix.  Returns true if the client gave up waiting. */
bool activity_explain(const struct activity *a, struct buf *out);

#endif

/* A stream that has entered the cluster: its request under way, and its watchers.
 *
 * An exchange does one thing at a time.  While it waits for an answer, or for a watcher to be
 * created, the next messages of its stream wait too; so answers come in the order of the questions.
 */
#ifndef SERVE_EXCHANGE_H
#define SERVE_EXCHANGE_H

#include "etcd/grpc/streams.h"
#include "modes/serve/serving.h"

#define INVALID_TOKEN "etcdserver: invalid auth token"

struct exchange;
/* Gets an answer that is no error; an error ends the stream. */
typedef void exchange_step(struct exchange *x, const struct response *r);

/* A watcher of the cluster that belongs to an exchange. */
struct subscription {
	struct exchange *exchange;
	uint32_t number; /* wN */
	int64_t id;	 /* in its stream */
	bool fragment, progress_notify;
	bool asked; /* it owes an answer to a request for progress */
};

/* What a kind of method does.  All functions but the first may be NULL. */
struct service {
	void (*message)(struct exchange *x, struct bytes message);
	/* A watcher's notes: the events of one response, or one note of another kind. */
	void (*notes)(struct exchange *x, struct subscription *w, const struct watch_note *notes,
		      size_t n);
	/* The stream is open and was woken: it may have room again. */
	void (*woken)(struct exchange *x);
	/* The stream is over; the last chance to undo something in the cluster. */
	void (*leave)(struct exchange *x);
	bool many; /* it takes more than one message */
};
extern const struct service unary_service, keep_alive_service, snapshot_service,
    range_stream_service, watch_service, recipe_service, health_service;

struct exchange {
	struct serving *sv;
	struct stream *stream;
	const struct service *service;
	struct sender from;
	bool bad_token;
	uint64_t messages; /* taken so far */

	uint64_t call; /* rN that is under way; 0: none */
	exchange_step *then;
	struct buf brief; /* of that request, if it is narrated */
	bool in_followed_prefix;

	id_index watchers;	       /* id: its subscription */
	struct subscription *creating; /* NULL: none */
	bool stalled;

	struct buf name;  /* of the user who logs in; of the lock or election, with its slash */
	struct fifo file; /* of a snapshot: what is still to be sent */
	struct {
		struct idmap compacted; /* IDs that stay in use until the client cancels them */
		int64_t next_id, first_number;
		size_t asked;	  /* watchers that owe their progress */
		int64_t progress; /* the lowest that the others have told */
	} watch;
	struct {
		struct buf key, value;
		int64_t lease, revision;
		bool in_line; /* its key has to go if the client leaves */
	} recipe;
};

struct exchange *exchange_new(struct serving *sv, struct stream *s, const struct service *service);
/* Tells the cluster nothing, and releases the stream. */
void exchange_free(struct exchange *x);
/* Finds out who is logged in, before each message. */
void exchange_identify(struct exchange *x);
/* Reads a message into sv->scratch; false: it is damaged, and the stream has ended. */
bool exchange_decode(struct exchange *x, const struct schema *s, struct bytes message, void *to);

/* Sends a request into the cluster, or ends the stream with the reason why not. */
void exchange_call(struct exchange *x, const struct request *r, exchange_step *then);
/* The same for a watcher; NULL: the stream has ended. */
struct subscription *exchange_watch(struct exchange *x, const struct watch_create *w, int64_t id);
/* Ends the watcher in the cluster too, and frees the subscription. */
void exchange_unwatch(struct exchange *x, struct subscription *w);
/* Stalls its watchers while the client does not read, and lets them go on when it does. */
void exchange_pace(struct exchange *x);

void exchange_send(struct exchange *x, const struct schema *s, const void *message);
/* The last message, and the status OK. */
void exchange_finish(struct exchange *x, const struct schema *s, const void *message);
/* Ends the stream with the status that this etcd version has for the error. */
void exchange_fail(struct exchange *x, enum error e);
/* Its member's header, with that revision (0: the store's). */
struct response_header exchange_header(const struct exchange *x, int64_t revision);

static inline const struct member *exchange_member(const struct exchange *x)
{
	return world_member(serving_world(x->sv), x->from.member);
}

#endif

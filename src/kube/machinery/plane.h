/* The control plane as a value: its processes, and what is under way between them.
 *
 * A process acts only when something is delivered to it: a request, a reply, a change, a timer.  Each
 * delivery is one event of the world.  What is for a paused process waits; what is for an earlier
 * life of a process is dropped.  All that the structs here point to, but for VECs and `state`, is
 * constant or immutable in the world's heap.
 */
#ifndef MACHINERY_PLANE_H
#define MACHINERY_PLANE_H

#include "kube/machinery/condition.h"
#include "kube/machinery/meta.h"
#include "sim/cluster/actor.h"

struct process;
struct mail;
struct exchange;
struct sync;
struct step;

/* A reply, with what clients inside the plane would decode from it. */
struct answer {
	struct kube_reply reply;
	const struct object *object;
	const struct object *old;  /* in a stream; either is NULL if the object comes or goes */
	const struct map *objects; /* of a list; in a stream: all of the kind after the change */
	uint32_t cluster;	   /* of a list: the etcd cluster that its objects were read from */
	bool unwatched;		   /* of a create: the watch cache was already past its revision */
};

/* A kind of actor: one file of src/kube/components, and one row. */
struct program {
	const char *name;      /* as `kill` takes it */
	const char *writer;    /* as an audit log has it; NULL: the name */
	const char *component; /* the source of its Events; NULL: the name */
	const char *manager;   /* in managedFields; NULL: kube-controller-manager */
	unsigned watches;      /* a bit for each kind that it has an informer for */
	/* Its field selector; NULL: it hears of all objects of these kinds. */
	bool (*selects)(const struct process *p, const struct object *o);
	/* The i-th text under which its index lists an object; NULL behind the last.  May be NULL. */
	const char *(*topic)(const struct object *o, int i);
	/* An informer's handler.  `o` is the newest version; `old` is NULL if it is new. */
	void (*changed)(struct process *p, const struct object *o, const struct object *old,
			bool gone);
	/* Its informers have listed, and work can begin.  May be NULL, as all that follow. */
	void (*start)(struct process *p);
	void (*stop)(struct process *p);
	void (*terminate)(struct process *p); /* it ends itself, in good order */
	const char *lease; /* in kube-system, by which its replicas elect a leader */
	bool releases;	   /* it gives that back when it ends in good order */
	void (*lead)(struct process *p);
	void (*serve)(struct process *p, const struct exchange *x); /* an API server's */
	size_t size; /* of its state, which outlives the process */
	void (*copy)(void *state), (*release)(void *state); /* as in struct actor_kind */
};

struct mail_kind {
	const char *what; /* "a reply reaches" */
	void (*deliver)(struct process *p, const struct mail *m);
	/* Has it lost its purpose, so that it needs no event?  May be NULL. */
	bool (*is_void)(struct process *p, const struct mail *m);
};

struct mail {
	const struct mail_kind *kind;
	uint64_t id;
	const void *data;
	bool routine; /* `wait quiet` does not wait for it */
	/* plane_post fills these in. */
	uint32_t to, life;
	int64_t due_ms;
	uint64_t order;
};

/* A request whose client waits (http.h). */
struct exchange {
	uint64_t id;
	const struct kube_request *request;
	void (*then)(struct process *p, const struct exchange *x, const struct answer *a);
	const void *data; /* the client's own, as is `number` */
	uint64_t number;
	bool stream; /* a watch that stays open, with an answer for each change */
	uint32_t client, server;
	int64_t deadline_ms;
	const struct answer *answer; /* without `then` it waits here */
};

struct informer {
	const struct map *cache;
	int64_t revision; /* 0: it has not listed yet */
	uint32_t cluster; /* the etcd cluster that its list came from */
};

typedef void sync_function(struct sync *s);

/* An entry of a work queue (queue.h). */
struct task {
	struct bytes key;
	sync_function *sync;
	int64_t due_ms;		  /* INT64_MAX: it is not to run again */
	const struct step *steps; /* not yet sent */
	uint32_t unanswered, failures;
	bool failed;
};

struct election {
	const char *identity;
	bool leads, ending;
	const struct object *seen; /* the Lease, and when it was last seen to change */
	int64_t seen_ms;
	int64_t deadline_ms; /* of the renewal under way; 0: none is */
};

struct process {
	struct plane *plane;
	const struct program *program;
	const char *name, *writer, *host;
	uint32_t index;	 /* in the plane */
	uint32_t number; /* among the replicas of its program, from 1 */
	uint32_t parent; /* the index of a controller's manager; else 0 */
	uint32_t life;
	enum kube_condition condition;
	bool connecting;  /* an API server that does not listen yet */
	bool leaving;	  /* it has been told to end in good order */
	const char *exit; /* why it has ended by itself; else NULL */
	struct informer informers[CACHED_KINDS];
	const struct map *indexes[CACHED_KINDS];
	struct election election;
	const struct map *notes;
	VEC(struct task) tasks; /* by key */
	VEC(struct mail) held;	/* what came while it was paused */
	void *state;
};

struct plane {
	struct world *w; /* set at each entry from outside, because worlds are copied */
	uint32_t actor;
	struct prng prng;
	VEC(struct process) processes; /* kubectl, the API servers, the rest; never grows later */
	uint32_t nservers;
	VEC(struct mail) mail;		/* a binary heap, the next one first */
	VEC(struct exchange) exchanges; /* by id */
	uint64_t serial;		/* the last id or order given out */
	struct pvec calls, writes;	/* see audit.h */
	const struct map *summaries;	/* by key: what its old writes share (audit.c) */
	uint64_t last_counted_call;	/* the highest of the writes that have lost their details */
	uint32_t cluster;   /* of the etcd member that last responded to an API server */
	bool rewound;	    /* etcd has reused a revision, as after a restore */
	bool kubelets_only; /* the other components are real ones */
	int64_t epoch_ms;   /* the date at cluster time 0, since 1970 */
};

static inline struct heap *heap_of(const struct process *p)
{
	return p->plane->w->heap;
}

static inline int64_t now_ms(const struct process *p)
{
	return p->plane->w->now_ms;
}

#define DEFAULT_EPOCH_MS INT64_C(1767225600000) /* 2026-01-01T00:00:00Z */

/* Converts cluster time to microseconds since 1970.  `plane` may be NULL. */
static inline int64_t date_at(const struct plane *plane, int64_t ms)
{
	return ((plane ? plane->epoch_ms : DEFAULT_EPOCH_MS) + ms) * 1000;
}

static inline int64_t now_us(const struct process *p)
{
	return date_at(p->plane, now_ms(p));
}

static inline const struct map *cache_of(const struct process *p, enum kind kind)
{
	return p->informers[kind].cache;
}

/* A controller is paused with its manager. */
enum kube_condition plane_condition(const struct process *p);

void plane_post(struct process *to, int64_t delay_ms, struct mail m);
/* What came during a pause is due again, in its old order. */
void plane_release_held(struct process *p);
/* Is anything but routine under way? */
bool plane_has_work(const struct plane *plane);
/* Delivers the first mail. */
void plane_deliver(struct plane *plane);
/* Sees to it that the first mail is one to deliver; to be called before the plane is left. */
void plane_settle(struct plane *plane);

/* A copy of a struct in the heap. */
void *plane_keep(const struct process *p, const void *data, size_t size);
/* Texts in the heap: formatted; a random UUID; a prefix with five random characters. */
const char *plane_text(const struct process *p, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
const char *plane_uid(struct process *p);
const char *plane_generate_name(struct process *p, const char *prefix);

/* What a process remembers about a key under a topic, until it ends.  NULL and 0: nothing. */
const void *note_get(const struct process *p, const char *topic, const char *key);
void note_set(struct process *p, const char *topic, const char *key, const void *value);
int64_t note_number(const struct process *p, const char *topic, const char *key);
void note_set_number(struct process *p, const char *topic, const char *key, int64_t number);

#endif

/* The world as a value: configuration, clock, generator, members, network, clients, watchers,
 * requests.
 *
 * sim.h steps it; everybody else reads it through const.  What does not change lives in the heap
 * and is shared between a world and its past states.
 */
#ifndef SIM_WORLD_H
#define SIM_WORLD_H

#include "etcd/api/entry.h"
#include "etcd/api/request.h"
#include "base/heap.h"
#include "base/prng.h"
#include "base/vec.h"
#include "etcd/lease/lessor.h"
#include "etcd/mvcc/mvcc.h"
#include "etcd/raft/raft.h"
#include "etcd/server/server.h"
#include "sim/cluster/client/address.h"
#include "sim/cluster/config.h"
#include "sim/cluster/logs/logs.h"
#include "sim/cluster/trace/call_progress.h"
#include "sim/cluster/trace/trace.h"
#include "etcd/watch/watchable.h"

/* The ends of links: numbers of members, and one for all clients. */
enum { LINK_CLIENT = 0, LINK_ENDS = MEMBERS_MAX + 1 };

/* How a link carries what is sent over it, in one direction; all 0: at once, and all of it. */
struct link {
	int32_t delay_ms, delay_max_ms; /* drawn from this range; two equal numbers: always that */
	uint8_t loss;			/* percent that never arrive */
	uint8_t duplicate;		/* percent that arrive twice */
	uint8_t reorder;		/* percent that overtake what is under way */
};
bool link_is_set(const struct link *l);

/* A message under way between members. */
struct flight {
	struct message m;
	uint8_t from, to; /* 1..9 */
	bool copy;	  /* it was sent once and arrives twice: the second one */
	int64_t due_ms;
	bool again; /* it was lost at lost_ms, and TCP sends it again to that life of `to` */
	uint32_t life;
	int64_t lost_ms;
	uint64_t number; /* in order of sending */
};

/* What a member has forwarded to the leader, or the answer, on its way. */
struct forward {
	uint64_t call;
	unsigned from, to;	       /* the member that asks, the leader */
	uint32_t life;		       /* of the one that asks */
	const struct response *answer; /* NULL: on its way to the leader */
};

/* A reply on its way to its client. */
struct reply {
	uint64_t call;
	const struct response *response;
	unsigned from;
};

/* A watch response on its way to its client. */
struct delivery {
	struct watch_response r; /* r.watcher holds the id of the stream */
	enum error refused;
	unsigned from;
};

/* The name of a client that has none of its own. */
#define DEFAULT_CLIENT "etcdctl"

enum call_state { CALL_OPEN, CALL_DONE };

struct world;
struct call;
/* What a client does when its call has ended. */
typedef void call_end(struct world *w, const struct call *c);

/* A request of a client and what became of it. */
struct call {
	uint64_t id;	    /* unique in the world */
	uint64_t number;    /* rN; 0: it takes no number (set-up, an informer's list) */
	const char *client; /* DEFAULT_CLIENT, "node-a"; in the heap */
	const struct request *req;
	uint8_t asked[MEMBERS_MAX], nasked; /* endpoints, in the order tried; at least one */
	uint8_t at;			    /* the member that has it now; 0: an endpoint has */
	uint8_t endpoint;		    /* the address of that endpoint; 0: a member has it */
	enum call_state state;
	bool follows_leader; /* no endpoint was given: the client finds the leader */
	bool outside;	     /* a real client made it, and decides itself whether to try again */
	bool via_api_server; /* an API server made it; `client` names the component that asked */
	bool arrived;	     /* it has reached a member */
	bool parked;	     /* no member that it may ask is up */
	bool under_way;	     /* the request is */
	bool replied;	     /* the reply is under way */
	uint32_t sent_life;  /* of its member, when the latest attempt was sent */
	int64_t due_ms;	     /* when the request that is under way arrives */
	int64_t gives_up_ms; /* request or reply is lost: when the client notices the silence of its
				connection; 0: nothing is lost */
	int64_t parked_ms;   /* since when no member is up */
	int64_t lost_ms;     /* when what TCP sends again was first lost */
	uint32_t lost_life;  /* of its member then */
	uint32_t tries;	     /* that have failed and may be repeated */
	const struct response *lost_reply; /* NULL: it is the request */
	int64_t again_ms;		   /* when the next one is due; 0: none is */
	int64_t start_ms, deadline_ms;	   /* of the client; INT64_MAX: none */
	int64_t end_ms;
	int64_t rev_before; /* the revision that the request found, for `why` */
	uint64_t term;	    /* that it found, then that of the response */
	/* The end of the leader's log at its first arrival, and at its reply; 0: not yet, or without a trace. */
	uint64_t log_before, log_after;
	struct call_progress progress;
	uint64_t done_event;		 /* event number at which it ended */
	const struct response *response; /* set when done; error inside */
	enum call_ending ending;
	struct obstacle obstacle;      /* what held it when it failed */
	struct obstacle forward;       /* its latest forwarded proposal; kind: what lost it */
	uint32_t command;	       /* the shell command that made it; 0: none did */
	uint32_t lease_stream;	       /* that carries this renewal; 0: none */
	call_end *answered;	       /* NULL: nobody in the world waits for it */
	uint32_t actor;		       /* whose it is; 0: no actor's */
	uint32_t connection;	       /* see sim_disconnect */
	uint64_t forwarded;	       /* the call that its endpoint made for it; 0: none */
	const struct response *unread; /* a result that came while its client was paused; or NULL */
};

/* A background command whose process is frozen (client/paused.c). */
struct paused_client {
	uint64_t command; /* its number in the shell */
	const char *name; /* by which it was paused, as it can be typed: "A", "r1"; in the heap */
	int64_t since_ms;
};

/* The latest writes that have left w->calls, except those whose command or real client got the result: a failed one can
 * still be applied, and the screen shows those of actors.  Kept only with a trace. */
enum { PAST_WRITES = 128 };
struct past_writes {
	const struct call *v[PAST_WRITES]; /* a ring; in the heap; NULL: unused */
	uint64_t count;			   /* ever added */
};

/* One end of the connection between two members (peer_connections.c). */
struct peer_connection {
	int64_t opened_ms;    /* NOT_CONNECTED: it is closed */
	int64_t silent_ms;    /* since when nothing arrives; INT64_MAX: it is not silent */
	bool peer_has_exited; /* it closes as soon as the peer's machine can respond */
};

/* The latest time that a stream was opened again at another address. */
struct stream_move {
	uint8_t from; /* 0: it has never moved */
	uint64_t event;
};

/* The connection of a watch or a lease stream, as its client sees it (client/connection.c). */
struct client_connection {
	bool open;     /* it stays so for a while after its member has fallen silent */
	uint32_t life; /* of the member's process */
	int64_t opened_ms;
	int64_t heard_ms; /* when a response last arrived */
	struct stream_move moved;
};

/* The stream of a client's keep-alives for one lease. */
struct lease_stream {
	uint32_t number;  /* its place in w->lease_streams, from 1; 0: the place is unused */
	uint32_t command; /* the shell command that opened it; 0: none did */
	int64_t lease;
	uint8_t asked[MEMBERS_MAX], nasked; /* endpoints; none: it opens at the default one */
	uint8_t address; /* where it is open, or was last; 0: it has never been */
	struct client_connection connection;
	bool is_stranded; /* it is closed, and none of its endpoints accepts a connection */
	/* When and why it was last closed.  ENDED_BY_RESPONSE: by an error such as "no leader". */
	int64_t closed_ms;
	enum call_ending ending;
	uint32_t relay;	  /* a watcher of the same client; 0: none */
	uint64_t renewal; /* its latest call; 0: none */
};

/* What a watcher's client would print, in order of arrival; the command layer empties it. */
enum watch_note_kind {
	NOTE_CREATED,
	NOTE_EVENT,
	NOTE_CANCELED,
	NOTE_LISTED,
	NOTE_PROGRESS,
	NOTE_FRAGMENT
};
struct watch_note {
	uint32_t watcher;
	enum watch_note_kind kind;
	struct event event;
	enum error reason;
	int64_t revision; /* NOTE_CANCELED: compact revision; NOTE_LISTED: of the list;
			     NOTE_PROGRESS: complete up to it */
	int64_t header;	  /* created, event: the revision in the header of its response */
	uint64_t count;	  /* NOTE_LISTED: of keys; NOTE_FRAGMENT: of events */
	bool unsure;	  /* NOTE_PROGRESS: see struct watch_response */
	bool continues;	  /* NOTE_EVENT: it is in the same response as the note before it */
};

enum watch_state { WATCH_LIVE, WATCH_REPLAYING, WATCH_IS_CUT, WATCH_IS_CANCELED, WATCH_WAITING };

/* A watcher as its client sees it. */
struct watch_client {
	uint32_t number; /* w1, w2, ... */
	const char *client;
	const char *name; /* watcher --name; NULL: none */
	bool informer;
	/* a real client's: it stays at a member without a leader; nothing prints it */
	bool outside;
	bool leader_optional; /* it stays at a member without a leader, and is not canceled */
	uint32_t actor;	      /* whose it is; 0: no actor's */
	uint32_t command;     /* the shell command that started it; 0: none did */
	bool gone;	      /* unwatched: keeps its number */
	struct key_range range;
	struct bytes user;  /* who has logged in; n == 0: nobody */
	struct bytes shown; /* the key or prefix as typed */
	bool prev_kv, no_put, no_delete, fragment, progress_notify;
	bool stalled;	  /* its client does not read */
	uint32_t session; /* watchers of one stream (watch -i): the number of the first; 0: alone */
	int64_t asked_rev; /* --rev; 0: none */
	int64_t from;	   /* revision of its present connection's start */
	/* It was told of the last revision, at its beginning or by an unsure progress, and takes it
	 * for the next one: when it connects again it gets that one again (clientv3: watch.go,
	 * serveSubstream). */
	bool repeats;
	bool resumed; /* the application has named the next revision itself: nothing is repeated */
	/* etcd's bugs that it has met: it got the last change from before its start, a change before
	 * its --rev, a change twice, a change after its progress notification, or not at all. */
	bool got_old, got_early, got_twice, got_late, missed_delete;
	/* The latest delete that it missed and had yet to see; all 0 if there is none. */
	struct {
		int64_t revision;
		uint64_t event; /* the simulation event at which it was first missed */
	} lost_delete;
	int64_t first_seen; /* revision of its first event; 0: it has had none */
	int64_t seen;	    /* last revision received */
	int64_t last_event; /* revision of its last event, or else at its creation; 0: none */
	uint64_t nevents;   /* received since it began */
	uint64_t nprogress; /* reports of progress likewise */
	enum watch_state state;
	enum error cancel_reason;
	int64_t cancel_compact;		    /* revision told with the cancellation; 0: none */
	uint8_t asked[MEMBERS_MAX], nasked; /* --endpoints; none: it connects to the leader */
	uint8_t confined_to;   /* the member that `set endpoint` named at its start; 0: none */
	uint8_t at;	       /* member that serves it; 0: none */
	uint8_t endpoint;      /* the address that serves it instead; 0: none */
	uint64_t listed_count; /* informer: of its newest list */
	int64_t listed_rev;
	uint32_t nlists;
	uint64_t list_call; /* informer: the list under way; 0: none */
	uint64_t stream;    /* of its present connection, unique in the world; 0: none */
	struct client_connection connection;
	int64_t retry_ms;      /* when its client makes a new connection; 0: no need */
	int64_t alone_ms;      /* since when none of its endpoints is there; -1: one is */
	int64_t dial_ms;       /* not before that it tries its member again, which is back */
	bool waits_for_leader; /* its member has started and is not ready yet, or is a learner */
	bool told_created;     /* its client has been told that it exists */
	/* of a response whose last fragment is still to come */
	VEC(const struct event *) parts;
	VEC(const struct delivery *) unread; /* by a stalled client: see watch_client_read_unread */
	VEC(const struct row *) cache;	     /* informer: existing objects in order of key */
	VEC(struct watch_note) inbox;	     /* a command's relay: see sim_take_note */
};

/* A relay is a watcher that works for something else: an actor passes its responses on to other
 * watchers, or a command such as `lock` waits for them.  Relays are numbered apart from w1, w2, ...,
 * and appear neither in the trace nor in w->notes. */
enum { FIRST_RELAY = 1 << 30 };

static inline bool watch_is_relay(const struct watch_client *c)
{
	return c->number >= FIRST_RELAY;
}

static inline bool watch_requires_leader(const struct watch_client *c)
{
	return !c->outside && !c->leader_optional;
}

/* Returns the member or endpoint that serves the watcher; 0 if none does. */
static inline unsigned watch_address(const struct watch_client *c)
{
	return c->endpoint ? c->endpoint : c->at;
}

/* Returns the first revision that the client has not received; 0 if its watch has not begun. */
static inline int64_t watch_next_revision(const struct watch_client *c)
{
	return c->from > c->seen || !c->seen ? c->from : c->seen + 1;
}

/* Returns the member or endpoint that has the call. */
static inline unsigned call_address(const struct call *c)
{
	return c->endpoint ? c->endpoint : c->at;
}

/* Whether the call's entry was first applied after the call had ended. */
static inline bool call_is_applied_late(const struct call *c)
{
	return c->state == CALL_DONE && c->progress.events[STAGE_APPLY] > c->done_event;
}

/* A program that acts by itself (sim/cluster/actor.h). */
struct actor {
	const struct actor_kind *kind; /* NULL: it has been killed */
	uint32_t number;	       /* from 1 on; it stays its own */
	void *state;		       /* of the kind's size; owned */
};

/* A server that is not a member (sim/cluster/client/endpoint.h). */
struct endpoint {
	const struct endpoint_kind *kind; /* NULL: nothing was started at this address */
	uint32_t actor;			  /* holds its state */
	bool up;
};

/* A file on the world's own disk: the snapshot of a database. */
struct world_file {
	const char *name; /* in the heap */
	const struct store_image *image;
	const struct store_image *written; /* what its digest was made of; not the same: damaged */
	uint64_t event;			   /* the world's event at which it was written */
	uint32_t cluster;		   /* that it was taken from */
};

/* The newest store of a cluster that a wipe or a restore has destroyed.  Nothing in the simulation
 * reads it; it lets the screen name the writes that a restore lost.  In the heap. */
struct former_store {
	uint32_t cluster;
	struct mvcc store;
	const struct former_store *earlier; /* of another cluster */
};

/* A data directory, made by restoring a snapshot. */
struct data_dir {
	const char *name; /* in the heap, as all strings here */
	uint64_t id;	  /* of the member that it makes */
	const char *member_name, *peer_url;
	const struct origin *origin; /* the cluster that it belongs to; in the heap */
	const struct store_image *image;
	int64_t backup_revision; /* the store's revision before --bump-revision */
	uint32_t batch;		 /* directories that were made together */
	uint32_t cluster;	 /* of the member that has started from it; 0: none has */
	bool unfinished;	 /* restoring has failed when the database was there, and no log */
	bool differs;		 /* its database is not the one with which its cluster began */
};

/* Finds the calls and watchers that an event concerns, so that the others cost nothing.  All of it
 * follows from the calls and watchers themselves. */
struct client_index {
	struct agenda limits;	     /* open calls, by their next limit */
	struct agenda retries;	     /* watchers, by retry_ms */
	struct agenda lease_streams; /* by the time at which they time out, or open again */
	id_list unused_lease_streams, unused_relays; /* numbers that may be given out again */
	struct idmap streams;			     /* from a stream to its watcher */
	id_list replaying;			     /* watchers that are, or were a moment ago */
	bool awaited[MEMBERS_MAX + 1]; /* by member: a watcher there may wait for a leader */
};

struct world {
	struct heap *heap;   /* shared by the family */
	struct trace *trace; /* shared; NULL: nobody looks */
	struct config cfg;
	struct server_settings settings; /* what members read of it */
	struct prng prng;
	int64_t now_ms;
	uint64_t events; /* events stepped since the start */
	uint64_t ntrace; /* trace records made since the start */
	uint32_t nmembers;
	struct member *members[MEMBERS_MAX]; /* S1 is members[0]; owned */
	/* false until a link is first cut or set; until then links are not looked at */
	bool faulty;
	bool cut[LINK_ENDS][LINK_ENDS];		    /* [from][to] */
	int64_t cut_ms[LINK_ENDS][LINK_ENDS];	    /* when the cut began */
	bool unreachable[LINK_ENDS];		    /* a client has timed out on its cut link */
	struct link link[LINK_ENDS][LINK_ENDS];	    /* [from][to] */
	int64_t link_last_ms[LINK_ENDS][LINK_ENDS]; /* when the last thing sent arrives */
	struct origin origin;			    /* what a member that is added begins with */
	struct peer peers[MEMBERS_MAX];		    /* who S1, S2, ... are */
	struct peer_connection peer_connections[MEMBERS_MAX][MEMBERS_MAX]; /* [own end][peer] */

	/* One instant: first ticks, lessors, limits; then local work; then messages. */
	struct {
		uint8_t stage;	/* enum instant_stage (sim.c) */
		uint8_t member; /* next member of the stage */
	} instant;
	int64_t next_tick_ms, next_lessor_ms; /* of members whose clock is right */
	uint32_t npaused, nskewed;	      /* members that stand still; whose clock is wrong */
	/* NULL-terminated; may be NULL */
	const struct actor_kind *const *actor_kinds;
	VEC(struct actor) actors;    /* in order of their numbers */
	VEC(struct watch_note) news; /* what their watchers got last; checks read it too */
	size_t news_heard;	     /* so much of it the actors have been told */
	struct work_list work;	     /* local work due now, oldest first, from work_head on */
	size_t work_head;
	/* work that takes time: due at a later instant; by time, then in order of causing */
	QUEUE(struct work) later;
	struct work_list aside; /* work of members that stand still, in order of causing */
	VEC(struct flight) net; /* messages in order of arrival, from net_head on */
	size_t net_head;
	/* The first n messages wait for members that stand still, so no search needs to read them. */
	struct held_flights {
		size_t n;
		uint32_t on_link[MEMBERS_MAX][MEMBERS_MAX]; /* [from - 1][to - 1] */
	} held;
	uint64_t nflights; /* sent since the start; the latest has this number */

	uint64_t next_call, next_number, next_stream;
	struct latest_ids calls_ended;
	/* The latest list of several endpoints that a client was given, and the address in it that failed
	 * last; 0: none has. */
	uint8_t endpoint_list[MEMBERS_MAX], failed_endpoint;
	int64_t next_lease;	/* id that the next granted lease gets */
	bool numbering;		/* client requests take numbers now (not in set-up) */
	VEC(struct call) calls; /* open ones and the latest finished ones, oldest first */
	struct past_writes past_writes;
	struct call_progress expiry;	  /* of the revoke for the lease that expired last */
	VEC(struct watch_client) watches; /* w1 is watches.v[0] */
	VEC(struct watch_note) notes;
	struct client_index index;
	struct latest_ids watches_changed; /* numbers of those that connect, leave or receive */
	VEC(struct world_file) files;	   /* in the order of their beginnings, as these: */
	VEC(struct data_dir) dirs;
	const struct former_store *former_stores;
	uint32_t cluster;   /* the one that lives now: the newest */
	uint32_t nclusters; /* how many have begun after the first */
	uint32_t booted;    /* the one that wiped members have begun last; 0: none */
	uint32_t lossy;	    /* the newest that lost revisions without a restore; 0: none */
	bool publish;	    /* members that come now publish their names through the log */

	struct endpoint endpoints[ENDPOINTS_MAX];
	uint8_t sole_endpoint; /* the address that replaces the members and Raft; 0: none */
	VEC(struct watch_client) relays;  /* numbered from FIRST_RELAY */
	struct latest_ids inboxes_filled; /* numbers of relays */
	VEC(struct lease_stream) lease_streams;
	VEC(struct paused_client) paused_clients; /* in order of their commands */
	struct member_logs logs;
};

/* Looking. */
static inline struct member *world_member(const struct world *w, unsigned number)
{
	return w->members[number - 1];
}
/* The member that leads in the highest term; 0: none. */
unsigned world_leader(const struct world *w);
/* The member whose numbers the counters show: the leader, else the one with the highest commit
 * index. */
unsigned world_counters_member(const struct world *w);
/* Returns the member of m's cluster, up or down, that has the highest revision; m if none is ahead of it. */
const struct member *world_newest_peer(const struct world *w, const struct member *m);
/* Return the highest revision of any member, up or down, or of a member of one cluster; 0 if there is none. */
int64_t world_newest_revision(const struct world *w);
int64_t world_cluster_revision(const struct world *w, uint32_t cluster);
/* Returns a set in which bit i means that the link between members i and i + 1 is cut, in either direction. */
uint16_t world_cut_neighbours(const struct world *w);
/* The member that the next request without --endpoints goes to. */
unsigned world_default_endpoint(const struct world *w);
/* The same, or the endpoint that replaces the members. */
static inline unsigned world_default_address(const struct world *w)
{
	return w->sole_endpoint ? w->sole_endpoint : world_default_endpoint(w);
}
/* 1..9 for "S1".."S9", a member's name, its id in hexadecimal, or its client URL; 0: no such
 * member. */
unsigned world_member_named(const struct world *w, struct bytes name);
/* Returns the number of the member with that ID; 0 if there is none.  Restores can give members of
 * several clusters the same ID, and then the one in `cluster` is preferred. */
unsigned world_member_in_cluster(const struct world *w, uint32_t cluster, uint64_t id);
/* The same, for the newest cluster. */
unsigned world_member_with_id(const struct world *w, uint64_t id);
/* Returns a directory with the database from which the cluster began; NULL if no restore began it. */
const struct data_dir *world_restored_from(const struct world *w, uint32_t cluster);
/* Whether a restore began a cluster after the older of these two, and not after the newer.  Their
 * members then share no log, which is not so after --force-new-cluster. */
bool world_restored_between(const struct world *w, uint32_t a, uint32_t b);
/* Whether a restore has replaced the member's cluster. */
static inline bool world_is_left_behind(const struct world *w, const struct member *m)
{
	return world_restored_between(w, m->cluster, w->cluster);
}
const struct call *world_call(const struct world *w, uint64_t id);
/* The same, or else the call in w->past_writes; NULL if neither has it. */
const struct call *world_recall(const struct world *w, uint64_t id);
/* What holds an open call now; OBSTACLE_NONE if nothing does. */
struct obstacle call_obstacle(const struct world *w, const struct call *c);
/* What keeps a member from completing writes and linearizable reads now.  A latency counts only if
 * it could explain a wait of waited_ms. */
struct obstacle member_obstacle(const struct world *w, unsigned member, int64_t waited_ms);
/* Returns whether the client's link carries the call's write to a process that can still receive it.  The
 * client may have given up. */
bool write_is_on_client_link(const struct world *w, uint64_t call);
/* Returns true if a response of the stream is in flight to the client. */
bool watch_client_is_under_way(const struct world *w, uint64_t stream);
/* May a client make the request again without harm, if it does not know what became of it? */
bool retry_is_safe(const struct request *req);
/* Returns the pause of a shell command; NULL if it is not paused.  Valid until the next pause or resume. */
const struct paused_client *world_paused_client(const struct world *w, uint64_t command);
/* Returns the pause of a client that renews the lease; NULL if there is none, or a running client renews it too. */
const struct paused_client *world_paused_renewer(const struct world *w, int64_t lease);
/* Returns the watcher or relay; NULL if there is none of that number. */
const struct watch_client *world_watch(const struct world *w, uint32_t number);

/* The configuration as the member that the counters show has applied it. */
const struct conf_state *world_conf(const struct world *w);
/* How many voters make a majority now ("2 of 3": world_quorum of world_conf(w)->nvoters). */
unsigned world_quorum(const struct world *w);

#endif

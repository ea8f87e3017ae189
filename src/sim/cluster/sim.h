/* Stepping the world.  Nothing else changes it.
 *
 * One event at a time: one message delivered, one write synced, one entry applied, one tick, one
 * reply.  The order inside an instant is in README.md.  All functions are deterministic.
 */
#ifndef SIM_SIM_H
#define SIM_SIM_H

#include "sim/cluster/world.h"

/* A world in its start state (README.md, "Initial state"); trace may be NULL.  Free with
 * world_free, which frees the heap only if it was the last of its family (family: copies made with
 * world_copy).  kinds is a static, NULL-terminated list of the actors that settings may start, or NULL. */
struct world *world_new(const struct config *cfg, struct trace *trace,
			const struct actor_kind *const *kinds);
/* The same without trace and actors, in the heap of another world, which may point to its rows. */
struct world *world_new_beside(struct world *other, const struct config *cfg);
/* A checkpoint: independent from now on, sharing what is immutable. */
struct world *world_copy(struct world *w);
void world_free(struct world *w);

/* Runs the next event of this instant.  False: nothing more can happen before the clock moves. */
bool sim_step(struct world *w);
/* Whether sim_step would do something. */
bool sim_pending(const struct world *w);
/* The next time at which something happens by itself (a tick, a limit, a delayed delivery). */
int64_t sim_next_ms(const struct world *w);
/* Moves the clock, to sim_next_ms at most, and begins that instant.  Only if nothing is pending. */
void sim_advance(struct world *w, int64_t ms);

/* What the next event will be, for the screen's "next" and the bold message; false if nothing is
 * pending. */
bool sim_describe_next(const struct world *w, struct buf *out);

/* Clients. */
struct call_options {
	const char *client;			    /* NULL: DEFAULT_CLIENT */
	uint8_t endpoints[MEMBERS_MAX], nendpoints; /* 0: the default endpoint */
	int64_t timeout_ms;			    /* INT64_MAX: none */
	bool numbered;				    /* takes an rN, if the world numbers now */
	bool outside;				    /* see struct call */
	bool via_api_server;			    /* see struct call */
	call_end *answered;			    /* is told of its end; may be NULL */
	uint32_t command;			    /* see struct call */
	uint32_t actor;				    /* see actor_call */
	uint32_t connection;			    /* see sim_disconnect; 0: none */
	uint32_t lease_stream;			    /* carries a keep-alive; 0: none */
};
/* Starts a request (in the heap, immutable); returns the call's id.  The next event brings it to
 * its member. */
uint64_t sim_call(struct world *w, const struct request *req, const struct call_options *o);
/* The number of a request that is never made. */
uint64_t sim_take_number(struct world *w);
/* The client gives up (Ctrl-C): the call ends with ERR_CANCELED. */
void sim_call_cancel(struct world *w, uint64_t call);
/* The client whose calls carried this number closes its connection.  Only endpoints notice. */
void sim_disconnect(struct world *w, uint64_t connection);
/* SIGSTOP for a command that is not paused: its calls send nothing new and leave their responses unread,
 * but their deadlines run on. */
void sim_pause_client(struct world *w, struct paused_client client);
/* SIGCONT for a paused command: its calls read their responses, or send their requests. */
void sim_resume_client(struct world *w, uint64_t command);
/* The same without a trace record, for a paused command that has been killed. */
void sim_end_client_pause(struct world *w, uint64_t command);

/* The pause before a client opens a lease stream again. */
enum { LEASE_STREAM_REOPEN_MS = 500 };
/* Opens a stream for the renewals of a lease, with the endpoints and the command of `o`.  Returns its
 * number, which is valid until sim_close_lease_stream.  It carries one call at a time. */
uint32_t sim_open_lease_stream(struct world *w, int64_t lease, const struct call_options *o);
/* A renewal that has not been sent, or has been lost, is canceled. */
void sim_close_lease_stream(struct world *w, uint32_t stream);
/* Names the relay, or 0, that shares the stream's connection while both are on one member. */
void sim_share_lease_stream(struct world *w, uint32_t stream, uint32_t relay);

struct watch_options {
	const char *client;
	struct bytes name; /* n == 0: none */
	struct key_range range;
	struct bytes user; /* who has logged in; n == 0: nobody */
	struct bytes shown;
	int64_t rev; /* 0: from now */
	bool prev_kv, no_put, no_delete, informer;
	bool fragment; /* a large response may come in parts */
	bool progress_notify;
	bool outside, leader_optional; /* see struct watch_client */
	bool relay;		       /* see FIRST_RELAY */
	uint32_t actor;		       /* see actor_watch */
	uint32_t command;	       /* see struct watch_client */
	uint32_t session; /* a watcher whose stream it shares; 0: it has one of its own */
	uint8_t endpoints[MEMBERS_MAX], nendpoints; /* 0: it connects to the leader */
};
/* Starts a watcher; returns its number.  Its notes tell what it gets. */
uint32_t sim_watch(struct world *w, const struct watch_options *o);
/* The number of a relay without an actor is invalid afterwards. */
void sim_unwatch(struct world *w, uint32_t watcher);
/* Takes the oldest event or cancellation that a relay without an actor has received.  There must be
 * one in its inbox. */
struct watch_note sim_take_note(struct world *w, uint32_t relay);
void sim_drop(struct world *w, uint32_t watcher);
/* Ends a stall.  Reconnects the watcher, unless it was stalled and has been neither dropped nor canceled. */
void sim_resume(struct world *w, uint32_t watcher);
/* Its client stops reading, or reads on. */
void sim_stall(struct world *w, uint32_t watcher, bool stalled);
/* Asks how far the watchers of its stream are. */
void sim_progress(struct world *w, uint32_t watcher);

/* Faults.  The command layer has checked the arguments. */
enum kill_how {
	KILL_PROCESS,
	KILL_POWER,
	KILL_TERM,
	KILL_REMOVED,
	KILL_FATAL /* it ends by itself: failure of the member says why */
};
enum kill_point {
	KILL_NOW,
	KILL_APPEND,
	KILL_FSYNC,
	KILL_SEND,
	KILL_COMMIT,
	KILL_APPLY,
	KILL_REPLY,
	KILL_NEVER /* only as a word of `kill --at` */
};
/* Ends the member's process, now or at the kill point.  A successor (sim_has_successor) then
 * replaces the member, and pointers to the old one become invalid.  An event or sim_resume_member
 * that ends the process does the same. */
void sim_kill(struct world *w, unsigned member, enum kill_how how, enum kill_point at);
/* Cancels a kill that waits for its kill point.  Returns false if the member has none. */
bool sim_disarm_kill(struct world *w, unsigned member);
/* "fsync"; "" for KILL_NOW. */
const char *kill_point_name(enum kill_point at);
/* A member that has been removed for good does not come back; one whose disk it cannot use stays
 * down, and its failure says why. */
void sim_restart(struct world *w, unsigned member);
/* The same where the data directory is empty, for a process that was told that its cluster exists
 * already (etcd: --initial-cluster-state=existing): it joins with nothing in its log. */
void sim_restart_existing(struct world *w, unsigned member);
/* "all", "none", "part" for an enum lose_unsynced. */
extern const char *const lose_names[];
/* The same with --force-new-cluster: it goes on alone, as another cluster. */
void sim_restart_alone(struct world *w, unsigned member);
/* Starts a member, which is not running, from a directory of this world of which nobody has made
 * use yet. */
void sim_start_from(struct world *w, unsigned member, const struct data_dir *d);
/* What may be done to a disk; what is not asked for stays as it is. */
struct disk_change {
	bool reset; /* delay, full and lose first go back to what they are at the start */
	bool set_delay, set_full, set_lose, full;
	uint32_t delay_ms, delay_most_ms; /* an fsync takes a time from here to there */
	enum lose_unsynced lose;
	bool flip_wal, flip_db; /* a bit of the newest entry; the last byte of the newest value */
	uint32_t zero_tail,
	    cut_tail; /* so many bytes at the end of the log become zero, or are gone */
	bool wipe;    /* the data directory is emptied */
};
/* Why it cannot be done to a member in this condition (constant); NULL: it can. */
const char *sim_disk_why_not(const struct world *w, unsigned member, const struct disk_change *c);
/* Does it; false: it cannot be done, and *why says why.  One damage at a time. */
bool sim_disk(struct world *w, unsigned member, const struct disk_change *c, const char **why);
/* Whether a restored cluster has added a member at this one's peer URL, which gets the number when
 * this one's process has ended. */
bool sim_has_successor(const struct world *w, unsigned member);
/* Starts a member that was added; false: it has been started before, or there is none of that
 * number. */
bool sim_start(struct world *w, unsigned member);
/* group[i]: which part member i+1 is in; members of different parts do not hear each other. */
void sim_partition(struct world *w, const uint8_t group[MEMBERS_MAX]);
/* From and to: members' numbers, or LINK_CLIENT. */
void sim_cut(struct world *w, unsigned from, unsigned to, bool oneway);
/* Undoes partitions and cuts; what sim_set_link has done stays. */
void sim_heal(struct world *w);
/* Loses the oldest message in flight from one member to another, and returns its description, which is in
 * the world's heap.  Returns NULL if there is none; one that has reached a paused member does not count. */
const char *sim_drop_message(struct world *w, unsigned from, unsigned to);
/* Other values for links.  LINK_MEMBERS stands for every member, those added later too. */
enum { LINK_MEMBERS = LINK_ENDS };
enum { LINK_DELAY = 1, LINK_LOSS = 2, LINK_DUPLICATE = 4, LINK_REORDER = 8, LINK_ALL = 15 };
struct link_change {
	uint8_t from, to; /* LINK_CLIENT, a member's number, LINK_MEMBERS */
	bool oneway;	  /* else the other direction too */
	uint8_t fields;	  /* LINK_DELAY | ...: which of them change */
	struct link link;
};
void sim_set_link(struct world *w, const struct link_change *c);
/* " delay 20-80ms loss 5%": the fields that are named. */
void link_print(struct buf *out, const struct link *l, unsigned fields);
void sim_timeout(struct world *w, unsigned member);
/* SIGSTOP: the process of a running member stands still, and keeps its memory and its connections.
 * SIGCONT: it goes on with what it was doing, then with what has come meanwhile. */
void sim_pause_member(struct world *w, unsigned member);
void sim_resume_member(struct world *w, unsigned member);
/* The member's clock runs at that rate from now on, in parts in a million (CLOCK_RIGHT: right); of
 * 100000 to 10000000. */
void sim_skew(struct world *w, unsigned member, int64_t rate_ppm);
/* A world that has just begun gets the content of a database, which lives in its heap: every member
 * is as `snapshot restore` would have made it, and S1 leads. */
void sim_begin_with(struct world *w, const struct store_image *image);
/* Returns true if the settings from which the members are created are equal. */
bool sim_starts_alike(const struct config *a, const struct config *b);
/* Settings take effect (config_set has been done on a copy).  Those of the start only while nothing
 * has happened yet: then the cluster begins anew. */
void sim_configure(struct world *w, const struct config *cfg);

/* `wait quiet`: is anything but heartbeats under way? */
bool sim_quiet(const struct world *w);
/* Is anything on its way, or at work, that arrives or ends at a later instant? Heartbeats do not
 * count. */
bool sim_under_way(const struct world *w);
/* Has a leader committed an entry of its own term? */
bool sim_has_leader(const struct world *w);
/* Returns true if there is such a leader, and it still reaches a quorum or `fault-model` is simple. */
bool sim_leader_has_quorum(const struct world *w);

#endif

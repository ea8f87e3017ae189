/* What the files of this folder share. */
#ifndef SIM_PRIVATE_H
#define SIM_PRIVATE_H

#include "etcd/api/version.h"
#include "sim/cluster/client/client.h"
#include "sim/cluster/sim.h"
#include "sim/cluster/trace/observe.h"
#include "sim/cluster/trace/stages.h"

enum instant_stage { STAGE_TICKS, STAGE_LESSORS, STAGE_LIMITS, STAGE_ACTORS, STAGE_REST };

/* KILL_TERM of a leader: it dies when it has handed its leadership over; of one that stands still:
 * it learns of it when it goes on. */
enum { KILL_WHEN_FOLLOWER = 100, KILL_WHEN_RESUMED };

/* How long a silent connection between peers lasts.  etcd 3.4 limits each read and write to 5 s.  Later
 * versions do not, so only TCP's keep-alive ends it (pkg/transport). */
static inline int64_t peer_notice_ms(const struct world *w)
{
	return etcd_has(w->cfg.etcd_version, ETCD_PEER_STREAMS_KEEP_ALIVE) ? 30000 + 9 * 15000
									   : 5000;
}

enum { RETRANSMIT_MS = 210 }; /* TCP's first timeout */

/* When TCP next sends what was first lost at lost_ms: each pause is twice the last. */
static inline int64_t link_resend_ms(const struct world *w, int64_t lost_ms)
{
	return w->now_ms + (w->now_ms - lost_ms) + RETRANSMIT_MS;
}

/* How long TCP goes on sending on a link whose other direction is cut: its first retransmission
 * timeout, and a heartbeat. */
enum { STALL_MS = 300 };

/* A client pings after CLIENT_PING_MS without data (gRPC's minimum), and closes the connection if the
 * ping or any other data is not acknowledged in CLIENT_ACK_MS (etcdctl's --keepalive-timeout). */
enum {
	CLIENT_PING_MS = 10000,
	CLIENT_ACK_MS = 6000,
	CLIENT_NOTICE_MS = CLIENT_PING_MS + CLIENT_ACK_MS,
	CLIENT_UNACKED_MS = RETRANSMIT_MS + CLIENT_ACK_MS /* Linux counts from the retransmission */
};

/* Its process runs. */
static inline bool member_up(const struct member *m)
{
	return m->condition == MEMBER_UP;
}

/* There is a process, if only one that stands still: its connections are open. */
static inline bool member_alive(const struct member *m)
{
	return m->condition == MEMBER_UP || m->condition == MEMBER_PAUSED;
}

/* The surroundings of a member, for one event. */
static inline struct server_env sim_env(struct world *w)
{
	return (struct server_env){.now_ms = w->now_ms,
				   .set = &w->settings,
				   .next_lease = &w->next_lease,
				   .prng = &w->prng,
				   .npeers = w->nmembers,
				   .peers = w->peers,
				   .work = &w->work};
}

/* Queues work for its instant.  Member 0 means "in transit": it stays queued when a member dies. */
void sim_queue(struct world *w, struct work k);
/* The same for a member's work that is about a number. */
void sim_cause_at(struct world *w, enum work_kind kind, unsigned member, uint64_t arg,
		  int64_t due_ms);
struct raft_config sim_raft_config(const struct world *w, unsigned number);

/* net.c */
/* Index of the first flight that is not held. */
static inline size_t net_first(const struct world *w)
{
	return w->net_head + w->held.n;
}
void net_send_ready(struct world *w, struct member *m);
bool net_pending(const struct world *w);
/* Index of the next flight that can be delivered; SIZE_MAX: none. */
size_t net_next(const struct world *w);
void net_deliver(struct world *w, size_t flight);
/* A member goes on: of what has waited for it, forwarded proposals come last. */
void net_take_proposals_last(struct world *w, const struct member *m);
/* Drops the proposals that a machine without power was retransmitting over cut links.  If only the
 * process ends, its kernel continues to retransmit them. */
void net_stop_retransmissions(struct world *w, const struct member *m);
/* A member that has started connects to the others. */
void net_introduce(struct world *w, struct member *m);
void net_send_snapshot(struct world *w, struct member *m);
void net_report_snapshot(struct world *w, struct member *sender, uint64_t to, bool ok);

/* pause.c */
/* Its work does not go on, and messages to it wait. */
static inline bool stands_still(const struct world *w, unsigned member)
{
	return member && w->npaused && world_member(w, member)->condition == MEMBER_PAUSED;
}
/* Keeps work of a member that stands still until it goes on. */
void pause_put_aside(struct world *w, const struct work *k);
/* The process stands still: its work of this instant that has not begun is put aside. */
void pause_begin(struct world *w, struct member *m);
/* The process goes on, or is gone: what was put aside is work again, or void. */
void pause_end(struct world *w, struct member *m);
/* Counts a message among the held ones. */
void pause_hold(struct world *w, const struct flight *f);
/* Holds the messages that have come to the front of the network for members that stand still. */
void pause_hold_arrivals(struct world *w);
/* Has the sender as many messages waiting for it as it keeps? */
bool pause_is_full(const struct world *w, unsigned from, unsigned to);
/* When clients notice next that a member does not answer; INT64_MAX: never. */
int64_t pause_next_notice(const struct world *w);
/* When clients notice that this one does not answer; INT64_MAX: it does, or they have. */
int64_t pause_notice_ms(const struct member *m);

/* clock.c */
/* When the member's next tick, and its lessor's next look, are due. */
int64_t clock_next_tick(const struct world *w, const struct member *m);
int64_t clock_next_look(const struct world *w, const struct member *m);
/* What wrong clocks had to do at this instant is done, or missed. */
void clock_end_instant(struct world *w);

/* link.c: ends are numbers of members, or LINK_CLIENT */
bool net_connected(const struct world *w, unsigned a, unsigned b);
bool link_hears_no_more(const struct world *w, unsigned from, unsigned to);
static inline bool link_is_cut(const struct world *w, unsigned from, unsigned to)
{
	return w->faulty && link_hears_no_more(w, from, to);
}
static inline bool link_loses_all(const struct world *w, unsigned a, unsigned b)
{
	return a != b && (w->link[a][b].loss == 100 || w->link[b][a].loss == 100);
}
/* Is nothing set, in either direction? */
bool link_is_plain(const struct world *w, unsigned a, unsigned b);
/* Has no client given its connections to the member up, because of a cut? */
static inline bool link_client_reaches(const struct world *w, unsigned member)
{
	return !w->faulty || net_connected(w, LINK_CLIENT, member) ||
	       (!w->unreachable[member] &&
		w->now_ms < w->cut_ms[LINK_CLIENT][member] + CLIENT_NOTICE_MS);
}
/* Does a member or endpoint run there, as far as clients know? */
static inline bool client_can_connect(const struct world *w, unsigned address)
{
	if (address_is_endpoint(address))
		return w->endpoints[address - ADDRESS_FIRST_ENDPOINT].up;
	return member_up(world_member(w, address)) && link_client_reaches(w, address);
}
void link_set(struct world *w, const struct link_change *c);
/* What becomes of something that is sent now. */
struct fate {
	bool lost;
	bool ahead; /* it overtakes what is under way */
	bool twice;
	int64_t due_ms, copy_ms;
};
struct fate link_fate(struct world *w, unsigned from, unsigned to);
static inline struct fate link_send(struct world *w, unsigned from, unsigned to)
{
	return w->faulty ? link_fate(w, from, to) : (struct fate){.due_ms = w->now_ms};
}

/* limits.c */
int64_t limits_next(const struct world *w);
void limits_run(struct world *w);

/* compactor.c */
int64_t compactors_next_ms(const struct world *w);
/* The first one that is due takes its turn. */
void compactors_run(struct world *w);
/* Settings have changed, or the member has started. */
void compactor_configure(const struct world *w, struct member *m);

/* actor.c */
/* Hands what their watchers have got to actors. */
void actors_hear(struct world *w);

/* actors.c */
void actor_release(struct actor *a);
int64_t actors_next_ms(const struct world *w);
/* The first one that is due acts. */
void actors_run(struct world *w);
/* What that will be; one must be due. */
void actors_describe(const struct world *w, struct buf *out);
bool actors_busy(const struct world *w);
void actors_applied(struct world *w, const struct member *m, const struct entry *e);
/* was: the settings until now; NULL: a cluster has begun. */
void actors_configure(struct world *w, const struct config *was);
void actors_copy(struct world *dst, const struct world *src);
void actors_free(struct world *w);

/* roster.c */
/* Has `peer` applied the removal of m? */
bool roster_has_removed(const struct world *w, const struct member *peer, const struct member *m);
/* Has anybody applied its removal? */
bool roster_is_removed(const struct world *w, const struct member *m);
/* What every process of this world is given. */
void roster_configure(const struct world *w, struct member *m);
/* The member's number at a place in the order of ids. */
unsigned roster_in_order_of_id(const struct world *w, unsigned place);
/* Returns the number of members at the start.  kine has one, which only holds its store. */
unsigned roster_initial_size(const struct world *w);
/* What each member of a new cluster begins with: the same entries, which add all of them. */
struct beginning {
	const struct entry *first[MEMBERS_MAX];
	struct conf_state conf;
};
struct beginning roster_beginning(struct world *w);
/* The surroundings of a member for an event that may ask for its connections. */
struct server_env roster_env(struct world *w, unsigned member, int64_t active[MEMBERS_MAX]);
/* Puts another occupant on the machine of that number: a new member, or the same one with other
 * data. */
enum successor { OTHER_MEMBER, SAME_MEMBER };
void roster_replace(struct world *w, struct member *m, enum successor who);
/* There are numbers up to this one now. */
void roster_reach(struct world *w, unsigned number);
/* An entry has been applied: it may have added a member. */
void roster_learn(struct world *w, const struct member *m, const struct entry *e);
/* Replaces each member that has a successor and whose process has ended.  Pointers to those members
 * become invalid. */
void roster_admit_successors(struct world *w);
int64_t roster_next_stop(const struct world *w);
/* Keeps the member's store in w->former_stores if a backup exists and no newer store is kept. */
void roster_remember_store(struct world *w, const struct member *m);
/* The member's data directory is emptied, while it is down. */
void roster_wipe(struct world *w, struct member *m);
/* It boots as all members of the start once did: nobody tells it that they have. */
void roster_boot_again(struct world *w, unsigned member);
/* Gives a wiped member its leader's names and client URLs of the first members.  etcd's log has them,
 * but the default initial state omits those entries. */
void roster_learn_client_urls(struct world *w, struct member *m, const struct member *leader);
/* Was it one of the cluster's first members? */
bool roster_is_first(const struct world *w, unsigned member);

/* process.c */
/* FIRST_START: it has not run before.  FORCED_RESTART: with --force-new-cluster. */
enum start_kind { FIRST_START, RESTART, FORCED_RESTART };
void process_start(struct world *w, unsigned member, enum start_kind kind);
void process_die(struct world *w, struct member *m, enum kill_how how);
/* Ends a process that cannot go on.  True: it has. */
bool process_ends(struct world *w, struct member *m);
/* SIGTERM: a leader hands its leadership over first. */
void process_terminate(struct world *w, struct member *m);
/* A member stops that has been removed, or was asked to. */
void process_run_stop(struct world *w);
/* Does the member die just before it would do this? Then it is done. */
bool process_strikes(struct world *w, struct member *m, enum kill_point point);

/* peer_connections.c */
/* The time at which the connections of a settled cluster were opened. */
#define LONG_AGO (INT64_MIN / 2)
/* Connects the initial members with each other. */
void peer_connections_init(struct world *w, int64_t opened_ms);
/* Opens and closes connections.  Call it after each cut, heal, start, exit, pause and resume. */
void peer_connections_review(struct world *w);
/* Writes the changes of a running member's connections to its log. */
void peer_connections_log(struct world *w, const struct member *m);
/* The same at a tick, because a silent connection ends without an event. */
void peer_connections_tick(struct world *w, const struct member *m);
/* Closes the connection between two members, and opens a new one if they can reach each other. */
void peer_connections_reopen(struct world *w, unsigned a, unsigned b);
/* Closes the others' connections to a member whose number goes to a new member. */
void peer_connections_forget(struct world *w, unsigned member);
/* Returns when `from` opened its connection to `to`, in ms; NOT_CONNECTED if it has none. */
int64_t peer_connected_since(const struct world *w, unsigned from, unsigned to);

/* disk.c */
/* May a process start from this disk?  What has to be repaired is.  False: it has a failure. */
bool disk_lets_start(struct world *w, struct member *m);
/* The same with --force-new-cluster. */
bool disk_lets_force_new_cluster(struct world *w, struct member *m);
/* The same of one with nothing on it, for a process that takes its cluster to be new, or to exist.
 * A new one may be made anew. */
bool disk_lets_join(struct world *w, struct member *m, bool existing);

/* corrupt_check.c: runs the corruption check of a running member if it is due. */
void corrupt_check_tick(struct world *w, struct member *m);

#endif

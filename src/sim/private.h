/* What the files of this folder share. */
#ifndef SIM_PRIVATE_H
#define SIM_PRIVATE_H

#include "sim/sim.h"

enum instant_stage { STAGE_TICKS, STAGE_LESSORS, STAGE_LIMITS, STAGE_ACTORS, STAGE_REST };

/* KILL_TERM of a leader: it dies when it has handed its leadership over; of one that stands still:
 * it learns of it when it goes on. */
enum { KILL_WHEN_FOLLOWER = 100, KILL_WHEN_RESUMED };

/* etcd's limit for reading from a peer and writing to it; a silent connection is lost then. */
enum { NOTICE_MS = 5000 };

/* When TCP next sends what was first lost at lost_ms: after 210 ms, and each pause is twice the last. */
static inline int64_t link_resend_ms(const struct world *w, int64_t lost_ms)
{
	return w->now_ms + (w->now_ms - lost_ms) + 210;
}

/* How long TCP goes on sending on a link whose other direction is cut: its first retransmission
 * timeout, and a heartbeat. */
enum { STALL_MS = 300 };

/* How long a client waits for a sign of life (gRPC's smallest time between pings, and etcdctl's
 * --keepalive-timeout): then it closes the connection and looks for another member. */
enum { CLIENT_NOTICE_MS = 10000 + 6000 };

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
struct server_env sim_env(struct world *w);
/* Queues work for its instant.  Member 0 means "in transit": it stays queued when a member dies. */
void sim_queue(struct world *w, struct work k);
/* The same for a member's work that is about a number. */
void sim_cause_at(struct world *w, enum work_kind kind, unsigned member, uint64_t arg,
		  int64_t due_ms);
struct raft_config sim_raft_config(const struct world *w, unsigned number);
struct raft_logger sim_logger(struct world *w, unsigned number);

/* net.c */
void net_send_ready(struct world *w, struct member *m);
bool net_pending(const struct world *w);
/* Index of the next flight that can be delivered; SIZE_MAX: none. */
size_t net_next(const struct world *w);
void net_deliver(struct world *w, size_t flight);
/* A member goes on: of what has waited for it, forwarded proposals come last. */
void net_take_proposals_last(struct world *w, const struct member *m);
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
/* Is nothing set, in either direction? */
bool link_is_plain(const struct world *w, unsigned a, unsigned b);
/* When a client gives its connection to the member up, because the link is cut; INT64_MAX: it is
 * not. */
int64_t link_client_notices_ms(const struct world *w, unsigned member);
/* Has no client given its connections to the member up, because of a cut? */
static inline bool link_client_reaches(const struct world *w, unsigned member)
{
	return !w->faulty || link_client_notices_ms(w, member) > w->now_ms;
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

/* forward.c */
void client_answer_leases(struct world *w, struct member *m);
/* What a member has forwarded to the leader arrives there, or the answer comes back. */
void forward_arrive(struct world *w, const struct forward *f);

/* retry.c */
/* The call has failed: after which pause it is tried again; -1: it is not.  Pauses come each time
 * that a majority of the endpoints has been asked. */
int64_t retry_pause_ms(const struct world *w, struct call *c, enum error e);
/* When a client that has found no member since alone_ms next tries to connect, now or later. */
int64_t retry_dial_ms(int64_t alone_ms, int64_t now_ms);

/* client.c */
struct call *client_call(struct world *w, uint64_t id);
/* The request reaches a member. */
void client_arrive(struct world *w, unsigned member, uint64_t call);
/* The member answers. */
void client_reply(struct world *w, struct member *m, uint64_t call);
/* The reply reaches the client. */
void client_reply_arrives(struct world *w, const struct reply *r);
/* Its member has gone: reads try another, writes end with the Unavailable text. */
void client_member_died(struct world *w, unsigned member);
/* It stops in good order: what it has taken is not answered, and the client waits for its own limit
 * (tests/cluster/m5-remove-a-follower.scope). */
void client_member_removed(struct world *w, unsigned member);
/* Calls that found no member to ask look for one again. */
void client_ask_again(struct world *w);
/* The member no longer answers, so clients close their connections. Its requests end or move on, as
 * after its death. */
void client_member_silent(struct world *w, unsigned member);
/* When a client gives up a call next. */
int64_t client_next_limit(const struct world *w);
/* Ends the first call whose time is over; false: there is none. */
bool client_run_limit(struct world *w);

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

/* watch_client.c */
struct watch_client *watch_client_named(struct world *w, uint32_t number);
/* NULL: the connection has been given up meanwhile. */
struct watch_client *watch_client_of_stream(struct world *w, uint64_t stream);
/* Must follow each change of its connection, of waits_for_leader, and of what it has received. */
void watch_client_changed(struct world *w, const struct watch_client *c);
/* 0: it has no connection. */
void watch_client_set_stream(struct world *w, struct watch_client *c, uint64_t stream);
void watch_client_tell(struct world *w, struct watch_note n);
/* The member to connect to: the first of its endpoints that is up, without any the member that
 * requests go to. */
uint8_t watch_client_choose(const struct world *w, const struct watch_client *c);
/* Watchers whose member is gone or has no leader move to the leader, if there is one. */
void watch_client_move_all(struct world *w);
/* Its member has gone: it waits for that one, or for another. */
void watch_client_is_alone(struct world *w, struct watch_client *c);
void watch_client_member_died(struct world *w, unsigned member);
void watch_client_member_started(struct world *w, unsigned member);
/* Its clients have closed their connections and try to come back. */
void watch_client_member_silent(struct world *w, unsigned member);
/* A member that has had no leader for three election timeouts cancels its watchers
 * (tests/cluster/v2-watcher-without-a-leader.scope); those that were not bound to it look for
 * another one. */
void watch_client_check_leader(struct world *w, struct member *m);

/* watch_connection.c */
void watch_client_connect(struct world *w, struct watch_client *c);
bool watch_client_is_connected(const struct watch_client *c);
/* Something of the stream is lost: no event may be missing, so the connection is closed, and there
 * will be another one.  Over a link that is cut, when the silence is noticed. */
void watch_client_break(struct world *w, struct watch_client *c);
/* The client closes its connection, and waits for no list any more. */
void watch_client_leave(struct world *w, struct watch_client *c);
/* Last seen + 1; one that has seen nothing yet still begins where it was asked to, or (0) now. */
int64_t watch_client_resumes_from(const struct world *w, const struct watch_client *c);
/* From there on, where requests go now. */
void watch_client_reconnect(struct world *w, struct watch_client *c);
/* A client that is bound to no member has no connection until a member leads, and goes on there. */
void watch_client_wait_for_leader(struct world *w, struct watch_client *c);
/* Broken connections are made again when their time has come. */
static inline int64_t watch_client_next_retry(const struct world *w)
{
	return agenda_first(&w->index.retries).at;
}
void watch_client_retry(struct world *w);
void watch_client_links_changed(struct world *w);

/* informer.c */
/* Asks for all objects; the watch begins when they are there. */
void informer_list(struct world *w, struct watch_client *c);
void informer_update_cache(struct watch_client *c, const struct row *row);
/* The watch is over; an informer lists again if its history is gone. */
void watch_client_cancel(struct world *w, struct watch_client *c, enum error reason,
			 int64_t compact);

/* watch_receive.c: what a response means to the client. */
void watch_client_take(struct world *w, struct watch_client *c, struct member *m,
		       const struct watch_response *r);
/* Watchers that had nothing to replay are live at once. */
void watch_client_synced(struct world *w, struct member *m);

/* watch_stream.c */
/* The member ends it with an error. */
void watch_client_refuse(struct world *w, struct watch_client *c, enum error reason);
/* Is a response of the stream on its way to the client? */
bool watch_client_is_under_way(const struct world *w, uint64_t stream);
/* The request of a connection arrives; void if the watcher has another one by now. */
void watch_client_arrive(struct world *w, uint64_t stream);
/* The client asks its member how far it is. */
void watch_client_send_question(struct world *w, struct watch_client *c);
/* The member sends its oldest watch response. */
void watch_client_send(struct world *w, struct member *m);
/* A watch response reaches the client. */
void watch_client_receive(struct world *w, const struct delivery *d);
/* A client's question arrives. */
void watch_client_ask_progress(struct world *w, struct member *m, uint64_t stream);

/* roster.c */
/* Has anybody applied its removal? */
bool roster_is_removed(const struct world *w, const struct member *m);
/* Since when members that began together are connected. */
#define LONG_AGO (INT64_MIN / 2)
/* What every process of this world is given. */
void roster_configure(const struct world *w, struct member *m);
/* The member's number at a place in the order of ids. */
unsigned roster_in_order_of_id(const struct world *w, unsigned place);
/* What each member of a new cluster begins with: the same entries, which add all of them. */
struct beginning {
	const struct entry *first[MEMBERS_MAX];
	struct conf_state conf;
};
struct beginning roster_beginning(struct world *w);
/* The surroundings of a member for an event that may ask for its connections. */
struct server_env roster_env(struct world *w, unsigned member, int64_t active[MEMBERS_MAX]);
/* Since when `from` has its connection to `to`; NOT_CONNECTED: it has none. */
int64_t roster_active_since(const struct world *w, unsigned from, unsigned to);
void roster_connect_all(struct world *w, unsigned member);
/* Before the link is cut, or all are healed. */
void roster_cut(struct world *w, unsigned a, unsigned b);
void roster_heal(struct world *w);
/* A member goes on that had stood still: whoever had given it up is connected anew. */
void roster_resume(struct world *w, const struct member *m);
/* Puts another occupant on the machine of that number: a new member, or the same one with other
 * data. */
enum successor { OTHER_MEMBER, SAME_MEMBER };
void roster_replace(struct world *w, struct member *m, enum successor who);
/* There are numbers up to this one now. */
void roster_reach(struct world *w, unsigned number);
/* An entry has been applied: it may have added a member. */
void roster_learn(struct world *w, const struct member *m, const struct entry *e);
int64_t roster_next_stop(const struct world *w);
/* The member's data directory is emptied, while it is down. */
void roster_wipe(struct world *w, struct member *m);
/* It boots as all members of the start once did: nobody tells it that they have. */
void roster_boot_again(struct world *w, unsigned member);
/* Was it one of the cluster's first members? */
bool roster_is_first(const struct world *w, unsigned member);

/* process.c */
/* again: it has run before. */
void process_start(struct world *w, unsigned member, bool again);
void process_die(struct world *w, struct member *m, enum kill_how how);
/* Ends a process that cannot go on.  True: it has. */
bool process_ends(struct world *w, struct member *m);
/* SIGTERM: a leader hands its leadership over first. */
void process_terminate(struct world *w, struct member *m);
/* A member stops that has been removed, or was asked to. */
void process_run_stop(struct world *w);
/* Does the member die just before it would do this? Then it is done. */
bool process_strikes(struct world *w, struct member *m, enum kill_point point);

/* disk.c */
/* May a process start from this disk?  What has to be repaired is.  False: it has a failure. */
bool disk_lets_start(struct world *w, struct member *m);
/* The same of one with nothing on it, for a process that takes its cluster to be new, or to exist.
 * A new one may be made anew. */
bool disk_lets_join(struct world *w, struct member *m, bool existing);

/* observe.c: what has happened becomes trace records. */
struct observed {
	struct raft_view raft;
	uint32_t life;
};
struct observed observe_before(const struct member *m);
/* True if the member's role, term or leader is another. */
bool observe_after(struct world *w, struct member *m, const struct observed *before);
void observe_request(struct world *w, const struct call *c, unsigned member);
void observe_append(struct world *w, struct member *m);
void observe_fsync(struct world *w, struct member *m);
void observe_message(struct world *w, enum trace_kind kind, unsigned member, unsigned peer,
		     const struct message *m);
void observe_apply(struct world *w, struct member *m, const struct entry *e, int64_t rev_before);
void observe_install(struct world *w, struct member *m, const struct snapshot *s,
		     int64_t rev_before);
/* A line of the server's own log. */
void observe_log(struct world *w, const struct member *m, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
void observe_reply(struct world *w, const struct call *c);
void observe_event(struct world *w, const struct watch_client *c, const struct event *e);
void observe_stall(struct world *w, const struct watch_client *c);
void observe_progress(struct world *w, const struct watch_client *c, int64_t rev);
void observe_watch(struct world *w, const struct watch_client *c, enum watch_news news,
		   int64_t rev);
void observe_lease(struct world *w, unsigned member, int64_t id, enum lease_news news,
		   int64_t seconds);
void observe_truncate(struct world *w, struct member *m, const struct message *msg);
void observe_fault(struct world *w, const struct fault_kind *f, unsigned member, unsigned peer);
/* text: in the heap, or constant; NULL: none.  What the kind's print takes if it has one. */
void observe_fault_text(struct world *w, const struct fault_kind *f, unsigned member,
			const void *text);
void observe_fault_numbers(struct world *w, const struct fault_kind *f, unsigned member, uint64_t b,
			   uint64_t c);
/* Links between members were cut or mended (struct fault_kind). */
void observe_cut(struct world *w, const struct fault_kind *f, unsigned member, unsigned peer,
		 uint64_t after, uint64_t before);
void observe_tick(struct world *w, unsigned member);
/* What no line tells. */
void observe_step(struct world *w, enum trace_step step, unsigned member, const void *p);

#endif

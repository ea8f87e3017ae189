/* One member: raft, WAL, store, lessor and watchable store put together in etcd's order of work
 * (etcd: server/etcdserver/raft.go, server.go, v3_server.go, apply.go).
 *
 * A member does nothing by itself.  It is handed requests, messages and ticks, and leaves work to
 * be done in order; the simulation runs that work as events and carries what comes out.
 */
#ifndef SERVER_SERVER_H
#define SERVER_SERVER_H

#include "etcd/api/bug.h"
#include "etcd/api/entry.h"
#include "etcd/api/request.h"
#include "base/heap.h"
#include "base/prng.h"
#include "base/vec.h"
#include "etcd/lease/lessor.h"
#include "etcd/mvcc/compaction_hash.h"
#include "etcd/mvcc/mvcc.h"
#include "etcd/raft/raft.h"
#include "etcd/server/alarm.h"
#include "etcd/server/auth/auth.h"
#include "etcd/server/batch.h"
#include "etcd/server/clock.h"
#include "etcd/server/compactor.h"
#include "etcd/server/disk.h"
#include "etcd/server/refusal.h"
#include "etcd/server/cluster/identity.h"
#include "etcd/server/cluster/membership.h"
#include "etcd/server/stats.h"
#include "etcd/server/leader_send.h"
#include "etcd/wal/wal.h"
#include "etcd/watch/watchable.h"

/* The payload of an entry: a client's request, or one of the server's own. */
struct proposal {
	uint64_t call;	 /* the waiting call; 0: the server's own (an expired lease) */
	uint64_t member; /* id of the member at which it waits */
	uint64_t id;	 /* that member's, for this one alone: a client may make a call again */
	const struct request *req;
	const char *client;	/* name of the call's client; NULL: the server's own */
	int64_t made_ms;	/* of the server's own */
	uint64_t auth_revision; /* of the member that took it, when it did */
	/* an alarm's: the call that is refused as soon as it is applied; 0: none */
	uint64_t refused;
	struct row_memo *memo; /* left by the first member that applies it */
};

/* Local work.  A world runs it in the order in which it was caused. */
enum work_kind {
	WORK_REQUEST, /* a client's call arrives: arg is the call */
	WORK_PROPOSE, /* hand a proposal to raft, and to the WAL if no other Ready is under way: arg
			 is the proposal */
	WORK_APPEND,  /* hand the Ready's entries to the WAL */
	WORK_FSYNC,
	WORK_SEND,	      /* send the messages of the Ready */
	WORK_APPLY,	      /* apply the next committed entry */
	WORK_INSTALL,	      /* put the store of a received snapshot in place of the own one */
	WORK_SNAPSHOT,	      /* send the store as a snapshot */
	WORK_REPLY,	      /* arg is the call */
	WORK_WATCH,	      /* a watch request arrives: arg is the watcher's stream */
	WORK_SYNC,	      /* serve the unsynced watchers once */
	WORK_EVENT,	      /* the next watch response leaves for its client; where it takes time,
				 it arrives later: arg is what arrives */
	WORK_VICTIMS,	      /* look after those whose channel was full */
	WORK_ASK_PROGRESS,    /* a client asks how far its watchers are: arg is the stream of one */
	WORK_PROGRESS,	      /* a watcher's report is due: arg is the watcher */
	WORK_SNAPSHOT_REPORT, /* that a snapshot has arrived comes back to its sender: arg is to
				 whom it was sent */
	WORK_BACKEND_COMMIT,  /* the batch timer: arg is the index after which the batch opened */
	WORK_LATE_FSYNC,      /* the bug reply-before-fsync: the fsync that nobody waited for */
	WORK_FORWARD /* what a member has forwarded to the leader, or the answer, arrives */
};

struct work {
	enum work_kind kind;
	uint8_t member; /* 1..9; 0: the client's side */
	uint32_t life;	/* of the member when it was caused: a restart makes older work void */
	union {
		uint64_t arg; /* the number of a call, a stream or a member */
		const struct proposal *proposal;
		/* between members and clients (sim/cluster/world.h) */
		const struct reply *reply;
		const struct delivery *delivery;
		const struct forward *forward;
	};
	int64_t due_ms;
};

/* Local work that was caused, oldest first. */
struct work_list {
	struct work *v;
	size_t n, cap;
};

/* A process of the world, whether it belongs to the cluster or not. */
struct peer {
	uint64_t id;				  /* 0: there is none */
	const char *name, *peer_url, *client_url; /* constant or in the heap */
	bool started;				  /* it has run at least once */
	bool publishes; /* its name goes through the log; else it is known once it has started */
	/* A restored cluster has added a member at this peer URL, which gets the place when this
	 * process has ended.  The request is in the heap; NULL: there is none. */
	const struct request *successor;
	uint32_t successor_cluster;
};

/* Whether the member that this cluster has at the peer's place has run at least once. */
static inline bool peer_has_started(const struct peer *p, uint32_t cluster)
{
	return p->started && !(p->successor && p->successor_cluster == cluster);
}

/* How long a member tries to answer a request (etcd: ServerConfig.ReqTimeout). */
static inline int64_t server_request_timeout_ms(int64_t election_ms)
{
	return 5000 + 2 * election_ms;
}

enum { PEERS_MAX = 9 };
#define NOT_CONNECTED INT64_MAX

/* The settings that members read. */
struct server_settings {
	int64_t heartbeat_ms, election_ms;
	int64_t max_request_bytes, quota_bytes;
	uint64_t snapshot_count, snapshot_catchup;
	int64_t backend_batch_ms; /* 0: every entry is committed as it is applied */
	uint32_t max_txn_ops;
	uint32_t watch_channel; /* responses that the channel of a watcher holds */
	uint32_t watch_batch;	/* revisions that a watcher which is behind gets in a round */
	uint32_t etcd_version;	/* etcd/api/version.h */
	enum leader_send leader_send;
	bool member_lease_ids; /* the member makes the id of a lease granted without one */
	bool lease_checkpoint; /* the leader writes down how much time leases have left */
};

/* The world around a member, as far as it needs to know it; filled in anew for every event. */
struct server_env {
	int64_t now_ms;
	const struct server_settings *set;
	int64_t *next_lease; /* id for the next lease granted without one */
	struct prng *prng;
	unsigned npeers;
	const struct peer *peers; /* S1 is peers[0] */
	/* Since when this member's connection to each of them is up, or NOT_CONNECTED; NULL where
	 * nobody asks. */
	const int64_t *active_since;
	struct work_list *work; /* what is caused is added here */
};

enum member_condition {
	MEMBER_UP,
	MEMBER_DOWN,
	MEMBER_PAUSED,	  /* its process stands still (SIGSTOP) */
	MEMBER_REMOVED,	  /* its process has stopped for good */
	MEMBER_UNSTARTED, /* it belongs to the cluster, but has not been started yet */
	MEMBER_ABSENT	  /* no such member; the place of a number that is not used */
};

/* The state with which a cluster begins; empty with new --boot=etcd. */
struct origin {
	uint64_t cluster_id; /* 0: that of the start state */
	struct conf_state conf;
	struct membership membership;
};

struct lease_image {
	int64_t id, ttl;
	int64_t remaining_ttl; /* seconds, from a stored checkpoint; 0: none */
};

/* The store as one snapshot carries it; immutable.  A key's lease is in its rows. */
struct store_image {
	struct mvcc store;
	struct membership membership;
	struct alarm_list alarms;
	struct auth auth;
	const struct lease_image *leases;
	size_t nleases;
	int64_t file_size;
	bool damaged; /* a value was changed on the disk that it comes from */
	bool split;   /* it went another way than the others (disk.h) */
	/* The log's position, as the database file has it. */
	uint64_t consistent_index, term;
	struct conf_state conf;
	/* The numbers of a real file, counted over its rows; NULL: summed up from these here. */
	const struct database_status *counted;
};

/* What a call waits for at its member. */
enum waiting_phase {
	AWAITS_READY,	/* the member has not caught up since its start: it serves nobody yet */
	AWAITS_PROPOSE, /* a write: in the queue of proposals, or held until there is a leader */
	AWAITS_APPLY,	/* a write: handed to raft; the reply is made when this member applies it */
	AWAITS_READ_NEXT, /* a linearizable read that came while a ReadIndex was under way: the next
			   one is its */
	AWAITS_READ,	  /* a linearizable read: its ReadIndex is under way */
	AWAITS_APPLIED,	  /* a read: applied must reach read_index */
	AWAITS_LEASE,	  /* keep-alive or time-to-live: the leader is to answer */
	AWAITS_PROMOTE,	  /* member promote: the leader is to look how far the learner is */
	AWAITS_TRANSFER,  /* move-leader: until the target leads */
	AWAITS_REPLY	  /* the response is made and on its way */
};

/* A call that waits at this member. */
struct waiting {
	uint64_t arrival; /* how many came to the member before it */
	uint64_t call;
	const struct request *req;
	const char *client;
	int64_t start_ms;
	int64_t limit_ms; /* the server's own limit */
	uint64_t read_index;
	uint64_t proposal;   /* id of the one that answers it; 0: there is none */
	bool no_space;	     /* refused: it waits for the alarm that it has raised */
	bool forwarded;	     /* it is on its way to the leader, or the answer back */
	uint8_t asked;	     /* the leader that has been asked; 0: none */
	uint32_t asked_life; /* of that member */
	enum waiting_phase phase;
	const struct response *response; /* AWAITS_REPLY */
};

/* The Ready under way, as far as it is still to be carried out. */
struct ready_cycle {
	bool busy;
	bool must_sync, has_hard_state, sent, synced;
	bool has_ticked; /* Raft has had a tick since this Ready was taken */
	/* Set if the leader sends before it writes; the observer clears it. */
	bool append_is_unrecorded;
	int64_t began_ms;
	uint32_t fsync_ms;   /* that its write takes */
	size_t apply_after;  /* entries of the Ready that are applied only once it is written */
	uint64_t wait_apply; /* nothing is sent before this index is applied; 0: no such thing */
	const struct snapshot *snapshot; /* to write; NULL: none */
	struct hard_state hard_state;
	VEC(const struct entry *) entries;
	VEC(struct message) messages;
};

/* A snapshot that was sent: raft wants to know what became of it. */
struct snapshot_report {
	uint64_t to;
	int64_t fail_ms; /* silence until then means that it was lost */
};

/* A live lease that a deposed leader revoked (etcd issue 15247). */
struct lost_lease {
	int64_t id;
	uint64_t revoked_by;	/* member id */
	struct bytes first_key; /* empty: it had none */
};

/* Why a process has ended by itself. */
enum failure_kind : uint8_t { FAILURE_OF_RAFT, FAILURE_TO_COMMIT, FAILURE_TO_SAVE_SNAPSHOT };

enum { LOCK_CHANGES = 16 };

struct member {
	unsigned number; /* 1..9: S1.. */
	uint64_t id, cluster_id;
	/* Which of the world's clusters it belongs to, in the order of their beginnings: a restored
	 * snapshot and --force-new-cluster begin another one. */
	uint32_t cluster;
	enum member_condition condition;
	bool silent; /* down without its connections closing (lost power) */
	/* grows with every event here: a checker skips members that have the same */
	uint64_t touched;
	uint32_t life;	  /* grows with every restart */
	int64_t since_ms; /* when the condition last changed */
	int64_t still_ms; /* when it fell silent, paused or without power */
	bool given_up;	  /* paused for so long that clients have closed their connections */
	struct clock clock;
	struct heap *heap;
	/* Responses are made here: in the world's heap or, while this member applies an entry whose
	 * client waits elsewhere, in unheard, which is emptied after each; NULL: not made yet. */
	struct heap *answers;
	struct heap *unheard;
	uint32_t bugs; /* mistakes that it makes (etcd/api/bug.h) */
	uint32_t etcd_version;

	/* durable */
	struct disk disk;
	struct wal wal;
	const struct wal_replay *replayed; /* see server_remember_wal; in the heap; may be NULL */
	struct mvcc store;		   /* durable, except for an open batch */
	struct lessor lessor;		   /* leases are durable, their expiries are not */
	uint64_t applied, applied_term;	   /* last entry applied to the store */
	uint64_t consistent_index;	   /* the entry that last wrote to the file; 0: none did */
	int64_t file_size;		   /* of the database file: only defrag shrinks it */
	struct membership membership;
	struct alarm_list alarms;
	struct auth auth;
	uint64_t snap_index; /* of the newest snapshot, taken or received; 0: none */
	bool must_join; /* it has started, but has yet to create its WAL (sim/cluster/join.h) */

	/* in memory */
	/* When its late join ends at the latest, or when it has ended; 0: this process was not late. */
	int64_t join_ms;
	/* After --force-new-cluster the store still has entries that the log lost (ahead).  Members
	 * that join replay the log only, so their stores lack them (behind).  store_behind is also
	 * set if the store comes from another backup than the one with which its cluster began. */
	bool store_ahead, store_behind;
	/* The NOSPACE alarm was raised while this process ran: as in etcd, permissions are not
	 * checked until it restarts (apply.c). */
	bool unguarded;
	struct storage storage; /* what the WAL holds, as raft reads it; snapshot.conf: the
				   configuration as applied */
	struct raft *raft;	/* NULL while down */
	struct watchable watchable;
	size_t events_caused; /* of watchable.queue, those that have their WORK_EVENT */
	bool victims_due;     /* there is a WORK_VICTIMS */
	uint64_t lead_seen;   /* as the last Ready told it */
	enum raft_state role_seen;
	struct ready_cycle cycle;
	VEC(const struct entry *) to_apply; /* from apply_head on */
	size_t apply_head;
	const struct snapshot *install; /* written, its store not yet in place; NULL: none */
	/* MsgSnap that wait until all that is committed has been applied */
	VEC(struct message) snapshots;
	VEC(struct snapshot_report) reports; /* snapshots under way to others */
	int64_t compact_pause_ms;	     /* the log is not compacted before */
	int64_t elected_ms; /* when it was last elected itself; INT64_MIN: it was not */
	int64_t publish_ms; /* when it asked for its name to be published; INT64_MIN: not yet */
	bool published;
	int64_t started_ms;	       /* when the process began: its ids count from there */
	uint64_t ids;		       /* how many requests it has given one */
	int64_t stop_ms;	       /* when the process stops by itself; INT64_MAX: not */
	QUEUE(struct waiting) waiting; /* in order of arrival */
	struct idmap arrivals;	       /* from a call to that, unless it found the queue empty */
	uint64_t narrivals;
	/* False: none waits for the leader's answer; none is in AWAITS_APPLIED.  Who looks through the
	 * queue and finds none clears it. */
	bool asks_leader, reads_wait;
	bool
	    reads_moved; /* one, or a move-leader, may have got its index or response; the observer clears it */
	VEC(const struct proposal *) held; /* proposals that wait for a leader */
	uint64_t read_context;		   /* of the ReadIndex under way; 0: none */
	uint64_t first_context;		   /* of the first ReadIndex for the same reads */
	uint64_t next_context;
	int64_t read_asked_ms;
	int64_t read_until_ms;	     /* when it is given up; INT64_MAX: no read waits for one */
	int64_t leaderless_since_ms; /* INT64_MAX: it knows a leader */
	bool was_ready;		     /* has caught up since its start: serves clients */
	/* Until then: its latest leader's term, and last index at their first contact; 0: none. */
	uint64_t catch_up_term, catch_up_index;
	VEC(struct compaction_hash) hashes; /* since 3.5: of the latest compactions */
	const struct lock_change *lock_changes[LOCK_CHANGES]; /* newest first (locks.h) */
	struct compactor compactor;
	struct backend_batch batch;
	struct member_stats stats;
	QUEUE(struct own_proposal)
	own_proposals;		    /* those that are pending, oldest first; for /metrics */
	int64_t corrupt_checked_ms; /* when the corruption check was last due */
	const struct lost_lease *lost_lease; /* the latest that it saw as leader; NULL: none */
	const char *failure; /* why the process ends or ended by itself, or refuses to start, in
				etcd's words; in the heap; NULL: it does not */
	enum failure_kind failure_kind; /* of the latest that was not a refusal */
	enum start_refusal refusal;	/* of its last start */
	uint8_t kill_at, kill_how; /* enum kill_point, kill_how of sim.h: it dies just before it
				      would next do that */
};

/* A new member with the start state's entry 1 of term 1 in WAL and storage, applied. */
struct member *server_new(unsigned number, uint64_t id, struct heap *h,
			  const struct origin *origin);
/* A member that was added to a cluster and has not been started: its log is empty. */
struct member *server_new_added(unsigned number, uint64_t id, struct heap *h,
				const struct origin *origin);
/* An entry of term 1 that adds a member, as etcd's bootstrap makes them; in the heap of m. */
const struct entry *server_first_entry(struct member *m, const struct request *add, uint64_t index);
/* A member of a fresh cluster as etcd boots it: the first entries, of term 1, add the members and
 * are committed. */
struct member *server_new_booted(unsigned number, uint64_t id, struct heap *h,
				 const struct entry *const *first, size_t n);
/* A member whose data directory was restored from a snapshot, of the cluster that origin describes:
 * its log begins with the entries that add the members. */
struct member *server_new_restored(unsigned number, uint64_t id, struct heap *h,
				   const struct origin *origin, const struct store_image *image);
/* Why --force-new-cluster would leave this member's cluster without a voter; REFUSAL_NONE if it
 * would not. */
enum start_refusal server_force_new_cluster_refusal(const struct member *m);
/* --force-new-cluster: a member that is down throws away the entries that its log does not know to
 * be committed, and removes all others.  Returns how many entries it threw away. */
uint64_t server_force_new_cluster(struct member *m);
struct member *server_copy(const struct member *m);
void server_free(struct member *m);
/* Starts raft; leader: of the settled start state; 0: from what is durable (restart). */
void server_start(struct member *m, const struct raft_config *cfg, struct raft_logger logger,
		  uint64_t leader, int64_t now_ms, int64_t extend_ms);
/* The mistakes that it makes from now on, and its parts. */
void server_set_bugs(struct member *m, uint32_t bugs);
/* The process dies: only the durable part is left, and of the WAL's unsynced tail as much as the
 * disk's setting keeps. */
void server_crash(struct member *m, struct prng *prng);
/* Replays the WAL's synced records now, so that a crash of any copy of the member replays only the later
 * ones.  It changes no result.  Afterwards the disk must not be damaged or wiped. */
void server_remember_wal(struct member *m);
/* Reads the WAL as a starting process does.  What is torn at its end is repaired; refused: *why is
 * etcd's word for what was found. */
enum wal_verdict { WAL_READ, WAL_REPAIRED, WAL_REFUSED };
enum wal_verdict server_open_wal(struct member *m, const char **why);
/* Damage from outside: of the newest record, or entry if a bit is flipped; false: there is none.  n
 * is as in struct wal_damage. */
bool server_damage_wal(struct member *m, enum wal_damage_kind kind, uint32_t n);
/* The newest row with a value gets another last byte; false: there is none. */
bool server_damage_store(struct member *m);
/* A copy with such damage; NULL: there is no value in it. */
const struct store_image *server_damage_image(const struct store_image *image, struct heap *heap);
/* Bytes of the WAL that have been written; costs as much as there is. */
int64_t server_wal_size(const struct member *m);

/* Events.  Each ends by taking the next Ready if there is one and none is under way. */
void server_tick(struct member *m, struct server_env *env);
/* A message arrives; it may be the end of the process: then the member has a failure. */
enum raft_error server_step(struct member *m, struct server_env *env, const struct message *msg);
/* Tells a member that is not ready where the log of the leader of `term` ends.  It must apply that far
 * before it serves clients.  Only the first call for a term counts. */
void server_note_leader_log(struct member *m, uint64_t term, uint64_t last_index);
void server_campaign(struct member *m, struct server_env *env);
/* Takes the next Ready, if there is one and none is under way, and queues what is to be done of it;
 * called after raft was told something directly (an unreachable peer, a transfer). */
void server_poll(struct member *m, struct server_env *env);
/* A call arrives.  A refusal or a local answer is queued as WORK_REPLY at once. */
void server_request(struct member *m, struct server_env *env, uint64_t call, const char *client,
		    const struct request *req);
/* Hands a proposal to raft, or holds it if there is no leader or this member is a removed leader.
 * False: it was held or dropped.  If no other Ready is under way its entries are written to the WAL in
 * the same event. */
bool server_propose(struct member *m, struct server_env *env, const struct proposal *p);
void server_append(struct member *m, struct server_env *env);
void server_fsync(struct member *m, struct server_env *env);
/* Takes the messages to send, filtered as etcd does; the caller sends them before the next call. */
size_t server_send(struct member *m);
/* After the messages were taken: goes on with the cycle. */
void server_sent(struct member *m, struct server_env *env);
enum apply_result {
	APPLY_SKIPPED, /* the store had the entry already, or it has no client's request */
	APPLY_ACCEPTED,
	APPLY_REJECTED /* the request's result is an error */
};
/* Applies the next committed entry; returns it, and sets *result.  NULL: the process has failed (failure of the
 * member says why) and has not applied it. */
const struct entry *server_apply(struct member *m, struct server_env *env,
				 enum apply_result *result);
/* Makes everything that was applied durable in the database file. */
void server_commit_batch(struct member *m);
/* Runs a WORK_BACKEND_COMMIT; false if that batch was committed earlier. */
bool server_batch_timer(struct member *m, uint64_t opened_after);
/* Compares the leader's store with its peers' and proposes the CORRUPT alarm for the first that
 * differs.  Returns etcd's log message (static), or NULL if none differs. */
const char *server_check_corruption(struct member *m, struct server_env *env,
				    const struct member *const *peers, size_t npeers);
/* Puts the store of the snapshot that was received and written in place; returns the snapshot,
 * NULL: there is none. */
const struct snapshot *server_install(struct member *m, struct server_env *env);
/* Takes the oldest MsgSnap that waits, with the store as applied now; false: there is none.  What
 * becomes of it must be reported. */
bool server_take_snapshot(struct member *m, struct server_env *env, struct message *out);
void server_report_snapshot(struct member *m, struct server_env *env, uint64_t to, bool ok);
/* May this user (n == 0: nobody has logged in) watch the range here, from that revision? */
enum error server_check_watch(const struct member *m, struct bytes user, struct key_range range,
			      int64_t start_rev);
/* A watch request arrives (its checks are done). */
void server_watch(struct member *m, struct server_env *env, const struct watcher *spec);
/* Serves the unsynced watchers once. */
void server_sync_watchers(struct member *m, struct server_env *env);
/* Takes the oldest watch response, or a fragment of it; false if there is none. */
bool server_take_event(struct member *m, struct server_env *env, struct watch_response *out);
/* A client that did not read its responses reads on. */
void server_read_on(struct member *m, struct server_env *env, uint64_t watcher);
void server_retry_victims(struct member *m, struct server_env *env);
/* Progress is asked for: told to all watchers of a stream, and only if all of them are synced. */
void server_progress(struct member *m, struct server_env *env, const uint64_t *watchers, size_t n);
/* A watcher's report is due; so will be the next one. */
void server_report_progress(struct member *m, struct server_env *env, uint64_t watcher);
/* The response to a call, ready to be delivered; forgets the call. */
const struct response *server_take_reply(struct member *m, uint64_t call);
void server_forget(struct member *m, uint64_t call);
/* The request of a call at this member; NULL: none waits. */
struct waiting *server_waiting(struct member *m, uint64_t call);
/* The server's own time limits: replies with a timeout to those whose limit has passed. */
void server_check_limits(struct member *m, struct server_env *env);
int64_t server_next_limit(const struct member *m);
enum { EXPIRED_A_ROUND = 500 };
/* The lessor's look, twice a second, at the primary: proposes to revoke what has run out, and to
 * write down the time left of what has long to go.  Returns how many ids it has put, of leases
 * that have run out. */
size_t server_lease_look(struct member *m, struct server_env *env, int64_t ids[EXPIRED_A_ROUND]);
/* The compactor begins anew with these settings, if they are others than before
 * (etcd/server/compactor.h). */
void server_configure_compactor(struct member *m, const struct compactor_settings *s,
				int64_t now_ms);
/* The compactor is due: it remembers the revision and, at the leader, may propose to compact. */
void server_run_compactor(struct member *m, struct server_env *env);
/* The leader answers a keep-alive or time-to-live that `from` forwards (over HTTP in etcd); NULL:
 * not now. */
const struct response *server_lease_answer(struct member *m, struct server_env *env,
					   const struct request *req, uint64_t for_member);
/* Does a request here wait for the leader's lessor?  Then the simulation forwards it. */
bool server_wants_lease_answer(const struct member *m);
/* Whether a ReadIndex with this context was asked for the reads that are in AWAITS_READ now. */
bool server_awaits_read_index(const struct member *m, struct bytes context);
/* member promote arrives at the leader, from this member or (over HTTP in etcd) another one:
 * proposes the change, or refuses it.  False: this member does not lead. */
bool server_promote(struct member *leader, struct server_env *env, struct member *from,
		    struct server_env *from_env, uint64_t call);
void server_answer(struct member *m, struct server_env *env, uint64_t call,
		   const struct response *r);

/* Looking. */
/* The member's own clock, by which its leases run out. */
static inline int64_t server_clock_ms(const struct member *m, int64_t now_ms)
{
	return clock_own_ms(&m->clock, now_ms);
}
/* Whether a fault may have made the member's store differ from the others' at the same entry. */
static inline bool server_has_bad_store(const struct member *m)
{
	return m->disk.store_damaged || m->disk.store_split || m->store_behind;
}
/* Has the member taken a Ready that is not on its disk yet? */
static inline bool server_awaits_fsync(const struct member *m)
{
	return m->cycle.busy && !m->cycle.synced;
}
/* Is it in an fsync that takes time?  A Ready that has only messages needs none. */
static inline bool server_awaits_slow_fsync(const struct member *m)
{
	return server_awaits_fsync(m) && m->cycle.fsync_ms;
}
/* Has the member proposed its publish entry, and not yet applied it? */
bool server_awaits_publish(const struct member *m);
/* Has the member applied its own removal? */
bool server_is_removed(const struct member *m);
bool server_is_learner(const struct member *m);
/* The configuration as this member has applied it. */
const struct conf_state *server_conf(const struct member *m);
/* Returns the index of the first change of the configuration that it has not applied, or 0 if its log
 * has none up to the index `last`. */
uint64_t server_pending_conf(const struct member *m, uint64_t last);
/* First and last index in its log: first > last if it is empty.  The entry before the first was
 * compacted or is what a snapshot ended with (0: nothing was ever dropped). */
uint64_t server_first_index(const struct member *m);
uint64_t server_last_index(const struct member *m);
/* The entry at an index of its log; NULL if it has none there. */
const struct entry *server_entry(const struct member *m, uint64_t index);
/* Returns message i, from 0, of those that its Raft has made and the server has yet to send; NULL after the last. */
const struct message *server_unsent_message(const struct member *m, size_t i);
/* Its term and commit index: from Raft while it runs, otherwise from the hard state on its disk. */
uint64_t server_term(const struct member *m);
uint64_t server_commit_index(const struct member *m);
/* The last entry that it knows to be committed.  The hard state of a member that is down may lag
 * behind what it has applied. */
uint64_t server_committed(const struct member *m);
/* Returns the commit index as of the last Ready (etcd: getCommittedIndex).  Raft's own may be higher,
 * because Raft handles messages while the server waits for an fsync. */
uint64_t server_commit_seen(const struct member *m);

/* Bytes of a database file that holds rows of this many bytes.  An estimate: an empty bbolt file,
 * and a page for each 4096 of rows. */
int64_t server_file_size(int64_t row_bytes);
/* Bytes that the request may add to the file, as etcd estimates them; 0: it writes nothing. */
int64_t server_cost(const struct member *m, const struct request *req);
/* Returns the error with which one of m's alarms rejects a request in the log, or ERR_NONE. */
enum error server_alarm_error(const struct member *m, const struct request *req);
struct response_header server_header(const struct member *m);

#endif

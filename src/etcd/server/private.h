/* What the files of this folder share. */
#ifndef SERVER_PRIVATE_H
#define SERVER_PRIVATE_H

#include "etcd/server/server.h"

#define EPOCH_S 1767225600 /* 2026-01-01T00:00:00Z, when the clock of every world begins */

/* Adds local work of this member, due now. */
void server_cause(const struct member *m, struct server_env *env, enum work_kind kind,
		  uint64_t arg);
void server_cause_at(const struct member *m, struct server_env *env, enum work_kind kind,
		     uint64_t arg, int64_t due_ms);
void server_cause_proposal(const struct member *m, struct server_env *env,
			   const struct proposal *p);

/* A WORK_EVENT for every watch response that has none yet. */
void server_cause_events(struct member *m, struct server_env *env);

/* fragment.c: is the response too large for one message?  Then *part, a copy of it, is cut to what
 * one holds, and *r is the rest. */
bool server_split(const struct member *m, const struct server_env *env, struct watch_response *r,
		  struct watch_response *part);

/* The answer of a waiting call: queued as WORK_REPLY. */
void server_reply(struct member *m, struct server_env *env, struct waiting *w,
		  const struct response *r);
void server_reply_error(struct member *m, struct server_env *env, struct waiting *w, enum error e);

/* A response of this member with its header filled in, in the heap. */
struct response *server_response(const struct member *m, enum request_kind kind);

/* Refuses malformed requests before anything else looks at them (etcd: api/v3rpc/key.go). */
enum error server_check_request(const struct request *req, const struct server_env *env);

/* Carrying out requests (etcd: etcdserver/apply.go).  Ranges and read-only transactions change
 * nothing. */
struct response *server_execute(struct member *m, struct server_env *env, const struct request *req,
				struct row_memo *memo);
struct response *server_apply_range(struct member *m, const struct range_request *r,
				    int64_t header_rev);
struct response *server_apply_txn(struct member *m, const struct txn_request *t,
				  struct row_memo *memo);
/* Why a transaction that writes is refused by a member at which nobody waits for it. */
enum error server_refuse_txn(struct member *m, const struct txn_request *t);
/* Whether a client of this member waits for the response to the request that is being executed.
 * If none does, etcd skips the reads of a transaction that writes.  Without
 * ETCD_ALL_CHECK_TXN_READS it does not check them either.  A read that fails then aborts the
 * transaction only on the client's member, whose store differs from the others' afterwards
 * (etcd: apply.go, removeNeedlessRangeReqs; etcd issue 18667). */
static inline bool server_is_heard(const struct member *m)
{
	return m->answers == m->heap;
}
/* One put or delete inside an open transaction. */
struct response *server_txn_put(struct member *m, struct mvcc_txn *t, const struct put_request *p);
struct response *server_txn_delete(struct member *m, struct mvcc_txn *t,
				   const struct delete_request *d);
enum error server_check_put(const struct member *m, const struct put_request *p);
/* Ends a write transaction: watchers are told, the file grows. */
void server_end_write(struct member *m, struct mvcc_txn *t);

/* Reads. */
void server_read_states(struct member *m, struct server_env *env, const struct ready *rd);
/* Asks, or asks again; nothing happens if no read waits. */
void server_ask_read_index(struct member *m, struct server_env *env);
/* The question under way has no answer: what rides on it fails. */
void server_end_reads(struct member *m, struct server_env *env, enum error e);
/* Applied has moved, or a read index has come: answers the reads that can be answered. */
void server_serve_reads(struct member *m, struct server_env *env);

/* allowed.c: what a user may do (etcd: apply_auth.go, v3_server.go). */
/* Before raft: requests for administrators only, and those that do not go through the log. */
enum error server_check_user(const struct member *m, const struct request *req);
/* lease timetolive --keys: since 3.5 only for who may read all of them (checkLeaseTimeToLive). */
enum error server_check_lease_keys(const struct member *m, const struct server_env *env,
				   const struct request *req);
/* When an entry is applied. */
enum error server_check_entry(const struct member *m, const struct proposal *p, bool heard);
struct response *server_apply_auth(struct member *m, const struct request *req);
/* A read that has what it needs is answered; a login goes on through the log. */
void server_answer_read(struct member *m, struct server_env *env, struct waiting *w);

/* batch.c */
bool server_is_key_write(const struct entry *e);
/* Called before an entry is applied: opens a batch for it, or commits the open one. */
void server_batch_entry(struct member *m, struct server_env *env, const struct entry *e);
/* A crash: the store returns to the last commit. */
void server_lose_batch(struct member *m);

/* downgrade.c */
/* The cluster version, or the member's own while none is set. */
unsigned server_cluster_version(const struct member *m);
static inline unsigned server_wanted_version(const struct member *m)
{
	return m->membership.downgrade_to ? m->membership.downgrade_to : m->etcd_version;
}
/* Continues a REQ_DOWNGRADE after its linearizable read. */
void server_downgrade(struct member *m, struct server_env *env, struct waiting *w);
struct response *server_apply_downgrade(struct member *m, const struct request *req);
/* Called on each tick while the cluster version is not the wanted one. */
void server_monitor_version(struct member *m, struct server_env *env);

/* quota.c */
/* The quota in bytes, with etcd's default for 0. */
int64_t server_quota(const struct server_env *env);
/* Are the pages of the file enough for what the request may write?  If the disk is full it gets no
 * more. */
bool server_fits_file(const struct member *m, const struct request *req);
bool server_has_room(const struct member *m, const struct server_env *env,
		     const struct request *req);
/* Is the NOSPACE alarm on, whoever raised it? */
bool server_is_capped(const struct member *m);
/* Raises the alarm; the call (NULL: none) is refused when it has been applied. */
void server_raise_no_space(struct member *m, struct server_env *env, struct waiting *w);
struct response *server_apply_alarm(struct member *m, const struct request *req);
/* The errors that this member reports in its status. */
void server_errors(struct member *m, struct member_status *out);

/* member.c */
/* Committed entries of term 1 that are durable before the process first runs. */
void server_write_first(struct member *m, const struct entry *const *e, size_t n);

/* snapshot.c */
/* The store as it is now, frozen: a member that receives it shares its trees. */
const struct store_image *server_image(struct member *m);
/* Takes a snapshot if enough has been applied since the last one, and compacts the log. */
void server_maybe_snapshot(struct member *m, struct server_env *env);
/* Puts a snapshot's store in place, without telling anybody. */
void server_load_image(struct member *m, const struct snapshot *s);
/* The part of it that is the store: keys, leases, alarms, users. */
void server_load_store(struct member *m, const struct store_image *image);
/* Snapshots that were sent and lost without a word. */
void server_check_reports(struct member *m, struct server_env *env);
/* A MsgSnap of the Ready: it waits for the applier. */
void server_hold_snapshot(struct member *m, struct server_env *env, const struct message *msg);
/* All committed entries have been applied: sends the snapshots that waited for that. */
void server_applied_all(struct member *m, struct server_env *env);

/* ready.c */
/* The process cannot go on: the world ends it after this event. */
void server_fail(struct member *m, enum failure_kind kind, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* An entry or a snapshot has been applied, for which sending may wait. */
void server_go_on(struct member *m, struct server_env *env);

/* reconfigure.c */
void server_change_members(struct member *m, struct server_env *env, struct waiting *w);
void server_move_leader(struct member *m, struct server_env *env, struct waiting *w);
void server_transferred(struct member *m, struct server_env *env);
/* Whether Raft still has a voter after this configuration change.  If not, etcd panics. */
bool server_keeps_a_voter(const struct member *m, const struct entry *e);
const struct response *server_apply_conf_change(struct member *m, struct server_env *env,
						const struct entry *e);
/* The members, as `member list` tells them. */
struct response *server_member_list(struct member *m, const struct server_env *env,
				    enum request_kind kind);
/* Its name and client URL, if it is one that publishes them, and the cluster's version, through
 * the log. */
void server_publish(struct member *m, struct server_env *env);
void server_propose_version(struct member *m, struct server_env *env);
/* Has the connection to a member been up since ms? */
bool server_connected_since(const struct member *m, const struct server_env *env, uint64_t id,
			    int64_t ms);
bool server_connected_to_quorum_since(const struct member *m, const struct server_env *env,
				      int64_t ms);

/* startup.c: has a running member applied all that it must before it serves clients? */
bool server_has_caught_up(const struct member *m);
/* member.c: storage and hard state are what the WAL holds. */
void server_read_wal(struct member *m);
/* disk.c: what a crash leaves of what was not synced. */
void server_lose_unsynced(struct member *m, struct prng *prng);

/* propose.c */
/* If a member that is not ready has caught up, makes it ready and takes up the calls that wait. */
void server_check_ready(struct member *m, struct server_env *env);
void server_begin_write(struct member *m, struct server_env *env, struct waiting *w);
struct proposal *server_proposal(struct member *m, uint64_t call, const struct request *req);
/* Something of the server's own: nobody waits for it. */
void server_propose_own(struct member *m, struct server_env *env, const struct request *req);
/* For the metrics: such a proposal has been applied, with the result `e`. */
void server_note_own_applied(struct member *m, const struct proposal *p, enum error e);
/* For the metrics: counts those as failed that have been pending for the request timeout. */
void server_time_out_own_proposals(struct member *m, int64_t now_ms);

/* lease.c */
/* Since 3.5: has this leader waited for its disk so long that it may have been replaced? */
bool server_doubts_leadership(const struct member *m, const struct server_env *env);
/* Called before a stuck leader's revocation is applied: records it if the lease is still live. */
void server_note_lost_lease(struct member *m, const struct server_env *env,
			    const struct proposal *p);
/* The read with which a keep-alive made sure of that has ended. */
void server_leadership_checked(struct member *m, struct server_env *env, struct waiting *w,
			       bool read);
/* The mistake lease-by-follower: renews in its own lessor, whoever leads. */
void server_renew_alone(struct member *m, struct server_env *env, struct waiting *w);
void server_apply_checkpoint(struct member *m, const struct server_env *env,
			     const struct request *req);

#endif

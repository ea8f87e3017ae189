/* The parts of `why`.  Each explains one kind of result from the causes that the engine recorded
 * (shell/account/account.h) and from the members' state at that moment.
 *
 * An explanation is one or two sentences with the numbers and names behind the result, then what to
 * do.  STORY shows it too, so it is short.  A sentence may end with a space.
 */
#ifndef COMMANDS_WHY_WHY_H
#define COMMANDS_WHY_WHY_H

#include "shell/interpreter/shell.h"
#include "base/text.h"

#define RESUMES_EARLY "Until its first event, etcd's client resumes one revision early."

/* A request to explain, with the state that explains it.  Valid until the next event. */
struct question {
	const struct account *account;
	const struct world *w;
	const struct call *c;	/* the request that got the error */
	const struct member *m; /* the member that responded, or whose store is shown */
	enum error error;
	/* How the client's own call ended, even if an endpoint forwarded it. */
	enum call_ending ending;
};

/* Returns the question about a call.  If an endpoint has forwarded the call, it is about the
 * forwarded one. */
struct question why_question(const struct shell *s, const struct call *c);
/* Returns the member of q->m's cluster that has the highest revision. */
const struct member *why_newest_member(const struct question *q);

/* Returns the call as the world has it now, else as the account kept it; NULL if both have
 * forgotten it. */
const struct call *why_find_call(const struct shell *s, uint64_t id);

/* Each of these appends the cause of q->error, or nothing if the error is not of its kind. */
void why_no_answer(struct buf *out, const struct question *q); /* timeouts, members, links */
void why_refused(struct buf *out, const struct question *q);   /* keys, revisions, space, limits */
void why_lease(struct buf *out, const struct question *q);
void why_not_allowed(struct buf *out, const struct question *q); /* users and roles */
void why_member(struct buf *out, const struct question *q);	 /* changes of the membership */

/* These two return false, and append nothing, unless the cause is a proxy, the etcd for Events (E1)
 * or kine (K1). */
/* Appends why a call to such an endpoint failed. */
bool why_endpoint(struct buf *out, const struct world *w, const struct call *c);
/* Appends that a proxy served a successful read from a stale cache. */
bool why_cached(struct buf *out, const struct world *w, const struct call *c);

/* Whether an endpoint was started at the address, and is down now. */
bool why_endpoint_is_down(const struct world *w, unsigned address);
/* Explains that the separate etcd for Kubernetes' events has reached its quota. */
void why_put_full_events_etcd(struct buf *out);

/* As request_is_write, without the reads that etcd sends through the log, such as `alarm list`. */
bool why_changes_state(const struct request *r);
/* Whether the request got no result: it timed out, was interrupted or lost its connection. */
bool why_is_unanswered(const struct question *q);
/* Whether the request got no result, or was rejected for the lack of a leader or of members. */
bool why_is_outage(const struct question *q);
/* Whether a member that serves clients held the call for the lack of a leader or of a quorum. */
bool why_lacked_quorum(const struct call *c);
/* Whether it is an unanswered write that may have reached a member. */
bool why_is_in_doubt(const struct question *q);
/* Appends whether a write that is in doubt has taken effect by now; nothing for another request. */
void why_put_write_outcome(struct buf *out, const struct question *q);

/* advice.c.  Each appends sentences about a finished request, or nothing. */
/* Appends what to do after an outage.  c is NULL if the command made no request. */
void why_put_next_step(struct buf *out, const struct shell *s, const struct call *c);
/* Advises another endpoint if the member has been removed.  Returns false, and appends nothing, if it
 * has not, or if `member` is 0. */
bool why_put_removed_endpoint(struct buf *out, const struct world *w, unsigned member);
/* Returns the seconds in which any join ends, and a leader is elected. */
int why_recovery_seconds(const struct world *w);
/* Appends how long to wait for a member that is joining; nothing if none is. */
void why_put_join_wait(struct buf *out, const struct shell *s);
/* Begins a sentence with the commands that bring a leader back: "After `heal` and `wait 3`, ".
 * Requires active_faults_are_simple. */
void why_put_recovery(struct buf *out, const struct shell *s);
/* Whether the outage of a failed request is over, because its member has a leader again. */
bool why_has_leader_again(const struct shell *s, const struct call *c);
/* Appends when a retry is safe, if the request is a put, delete or txn that is in doubt. */
void why_put_retry_rule(struct buf *out, const struct question *q);
/* Suggests a command that shows the state behind the result, or a `wait` for a new learner.  `failed` is
 * the command of the shell's last error, or NULL. */
void why_put_check(struct buf *out, const struct question *q, const struct command_row *failed);
/* Names the demo that teaches the subject of the result. */
void why_put_demo(struct buf *out, const struct question *q);

/* Appends which members have the uncommitted entry of a write, where its retry waits, or why it will
 * never be committed.  c->progress.index must not be 0. */
void why_put_entry(struct buf *out, const struct world *w, const struct call *c);
/* Whether another entry has been committed at the index of a write's entry, and no retry is pending. */
bool why_write_is_lost(const struct world *w, const struct call *c);
/* Returns true if the entry of a write is committed, or if its index has been applied and compacted
 * out of the logs. */
bool why_entry_is_done(const struct world *w, const struct call *c);

/* Appends the first compare of a txn that failed and, if `advises`, what that means for the
 * client. */
void why_failed_compare(struct buf *out, const struct question *q, bool advises);
/* Whether q's call is a serializable read that lacks a change in its range which some member, up or
 * down, had applied when the read was served.  `read` is its response, which may still be in flight. */
bool why_is_stale(const struct question *q, const struct response *read);
/* Appends that a serializable read was stale, and a newer change that it missed.  Returns false,
 * and appends nothing, if it finds no such change. */
bool why_stale(struct buf *out, const struct question *q);
/* Suggests --rev if the end of the range looks like a revision, as in `get a 2`.  Returns whether
 * it did. */
bool why_put_meant_revision(struct buf *out, struct key_range r);
/* For a range that matched nothing, appends that its end does not sort after its key, or that a * in
 * the key is no wildcard.  Returns false, and appends nothing, if neither applies. */
bool why_put_range_mistake(struct buf *out, struct key_range r);
/* Whether a key exists in the range; only its first keys are searched. */
bool why_range_has_keys(const struct mvcc *store, struct key_range r);
/* For a single key that does not exist, appends how many keys have it as a prefix, and "--prefix
 * VERB them".  Returns false, and appends nothing, if there are none or r is not a single key. */
bool why_put_longer_keys(struct buf *out, const struct mvcc *store, struct key_range r,
			 const char *verb);
/* Appends the last change of a key in q->m's store; q->c is not used.  Returns false, and appends nothing, if
 * the store has no row of the key. */
bool why_put_last_change(struct buf *out, const struct question *q, struct bytes key);
/* Appends why a read found no key, or nothing if the read filters by revisions.  `verb` says what --prefix
 * would do in the user's command: "reads" or "deletes".  A read without a response must name its revision.
 * Returns the lease whose end it has told; 0 if there is none. */
int64_t why_nothing(struct buf *out, const struct question *q, const char *verb);

enum tense { PRESENT, PAST };
/* Appends a sentence on what blocks a request, such as "S2 is down".  Returns false, and appends
 * nothing, for OBSTACLE_NONE.  If w is NULL, a voter that never started is called down. */
bool why_put_obstacle(struct buf *out, const struct world *w, struct obstacle o, enum tense tense);
/* Appends "In force: `disk S1 --delay=2s`. ", without the faults that `named` states; nothing if
 * none is left. */
void why_put_faults(struct buf *out, const struct account *a, struct obstacle named);
/* Appends that sentence as a line, for an answer that explains no failure.  It omits a log that has been
 * repaired, and appends nothing if no fault is left. */
void why_put_fault_line(struct buf *out, const struct account *a);
/* Appends "Undo the faults with `disk S1 --reset`. "; nothing if no fault can be undone. */
void why_put_undo(struct buf *out, const struct shell *s);

/* Appends "revisions below 5 were compacted by etcdctl at 2 s. ".  The client and the time are
 * known only for the latest compaction. */
void why_put_compaction(struct buf *out, const struct account *a, int64_t revision);
/* Appends when and how a lease ended; see lease_history_end.  Returns false if that is not
 * known. */
bool why_put_lease_end(struct buf *out, const struct account *a, int64_t lease, int64_t revision);
/* Completes a sentence whose subject is an expired lease: " was never renewed after its grant at 0 s. ".
 * More sentences may follow.  end->renewal must not be NULL.
 * Returns true if a fault held a keep-alive. */
bool why_put_expiry_cause(struct buf *out, const struct account *a, const struct lease_end *end);
/* Answers `why lease ID`: the time that the lease has left, or how it ended. */
void why_put_lease_state(struct buf *out, const struct shell *s, int64_t id);
/* Says what a new leader does with the countdown of each lease. */
void why_put_lease_restart(struct buf *out, const struct world *w);
/* Returns the first lease that q's request names and the cluster lacks; request_lease if it lacks none. */
int64_t why_missing_lease(const struct question *q);
/* For a response that reports a missing lease, appends that the lease exists and that a former leader
 * responded.  Returns false, and appends nothing, if that is not so. */
bool why_put_former_leader(struct buf *out, const struct question *q);
/* Says that no lease can expire, if no running member leads or counts leases down.  Otherwise appends
 * nothing. */
void why_put_expiry_needs_leader(struct buf *out, const struct world *w);
/* Returns the latest keep-alive that renewed a lease since its grant; NULL if there is none. */
const struct lease_change *why_last_keep_alive(const struct account *a, int64_t lease);
/* Follows "5 s left" for a lease of the leader: " on S1's skewed clock, or 10 s of `wait`".  Appends nothing,
 * and returns false, if that clock is right. */
bool why_put_skewed_expiry(struct buf *out, const struct world *w, const struct lease *lease);
/* For a lease that its client has given up, appends what blocked the keep-alives, the faults in
 * force, and, if the lease remains, how to keep it.  `command` is the client's; 0: any that renewed the lease. */
void why_put_unrenewed_lease(struct buf *out, const struct shell *s, int64_t lease,
			     uint32_t command);

/* Appends the state of a watcher: what it watches and whether it is synced, or why it gets no
 * events. */
void why_watcher(struct buf *out, const struct shell *s, const struct watch_client *k);
/* Appends why_put_range_mistake for the newest watcher to which it applies, and which has had no event
 * and matches no key.  A stopped watcher counts only if the last command started it with an empty range. */
void why_put_mistaken_watcher(struct buf *out, const struct shell *s);
/* Appends why a watcher gets no events.  Returns false, and appends nothing, if it finds no
 * reason. */
bool why_watcher_is_silent(struct buf *out, const struct shell *s, const struct watch_client *k);
/* The same, for one watch of an API server from which a fault keeps an event. */
bool why_put_held_api_server(struct buf *out, const struct shell *s);
/* Appends the state of a watcher that is disconnected or waits for a connection.  Returns false, and
 * appends nothing, for any other watcher. */
bool why_put_lost_connection(struct buf *out, const struct shell *s, const struct watch_client *k);
/* For such a watcher, appends what prevents a new connection, or what will make one. */
void why_put_reconnection(struct buf *out, const struct shell *s, const struct watch_client *k);
/* Completes a sentence whose subject is a canceled watcher: " needed revision 2, and ...". */
void why_put_cancel_cause(struct buf *out, const struct shell *s, const struct watch_client *k);
/* Returns true if the watcher was last canceled by "no leader", or because an informer's list could not be served. */
bool why_watch_met_outage(const struct watch_client *k);
/* Appends how to watch again after a compaction or the lack of a leader has canceled k; else nothing.
 * with_undo: it may begin with why_put_undo. */
void why_put_watch_advice(struct buf *out, const struct shell *s, const struct watch_client *k,
			  bool with_undo);
/* For a synced watcher that has had no event, appends why existing keys were not sent; else
 * nothing. */
void why_put_unsent_keys(struct buf *out, const struct world *w, const struct watch_client *k);

/* Appends "r2", or "B (r2)" for a named client, whom the panes label with that name.  client may be
 * NULL. */
void why_put_request_name(struct buf *out, const char *client, uint64_t number);
/* Appends a job's name in the same way, or its command's name if it has no number. */
void why_put_job_name(struct buf *out, const struct job *j);
/* Appends that nobody has renewed c's lease since c was ended.  Returns false, and appends nothing,
 * if another client has renewed it, or if the lease or the lock's key is gone. */
bool why_put_ended_client(struct buf *out, const struct shell *s, const struct ended_client *c);
/* Whether a background command renews the lease. */
bool why_lease_is_renewed(const struct shell *s, int64_t lease);
/* Appends that the latest keep-alive of a running command was denied by authentication.  Returns
 * false, and appends nothing, if it was not. */
bool why_keep_alive_is_denied(struct buf *out, const struct shell *s, const struct job *j);
/* Appends what holds the keep-alive of a running `lock` or `elect`.  Returns false, and appends
 * nothing, if none is held, if the lease is gone, or if events of this instant are pending. */
bool why_keep_alive_is_held(struct buf *out, const struct shell *s, const struct job *j);
/* Returns the request for whose response a command waits; NULL if there is none. */
const struct call *why_open_call(const struct shell *s, const struct job *j);
/* Returns what holds the open request of a command; OBSTACLE_NONE if nothing does, or none is open. */
struct obstacle why_job_obstacle(const struct shell *s, const struct job *j);
/* Appends what blocks a running command.  Returns false if it finds nothing. */
bool why_job_waits(struct buf *out, const struct shell *s, const struct job *j);
/* Appends which key a `lock` or `elect` waits for, that its own key is gone, or that its watcher is
 * cut or stalled.  Returns false if none applies. */
bool why_lock_waits(struct buf *out, const struct shell *s, const struct job *j);
/* Whether a `lock` or `elect` waits for a key that is gone already. */
bool why_misses_release(const struct shell *s, const struct job *j);
/* Appends whether an interrupted `lock` or `elect` in the foreground was waiting or was the holder.
 * Returns false for another command. */
bool why_interrupted_lock(struct buf *out, const struct shell *s, const struct command_error *e);
/* Appends why `lock` or `elect` has lost the lease of its session.  Returns whether an outage may
 * be the cause, which is false if a client revoked the lease. */
bool why_session_ended(struct buf *out, const struct shell *s, int64_t lease);
/* Appends the fatal error of a member that has exited by itself, without a final newline.  Returns false,
 * and appends nothing, for any other member. */
bool why_put_own_exit(struct buf *out, const struct member *m);
/* Appends a line for each member that has exited by itself, for a lease that its client has given
 * up, and for the newest blocked background commands and watchers.  Returns false if there is
 * none. */
bool why_pending(struct buf *out, const struct shell *s);

/* Replaces trailing spaces by a newline. */
void why_end_line(struct buf *out);

/* Appends the cause of an error of kubectl.  Returns whether it is an outage. */
bool why_kubectl(struct buf *out, const struct shell *s, const struct error_cause *cause);
/* Appends the cause of an error that no response explains, such as an invalid flag or a member that
 * failed to start. */
void why_typed(struct buf *out, const struct command_error *e);

/* Appends a key or value in quotes, escaped for a terminal and shortened to about 60 bytes. */
void why_put_key(struct buf *out, struct bytes key);
/* Returns true if the range is the one that --prefix makes of its key. */
bool why_is_prefix(struct key_range r);
/* Appends a range in words, such as `"a"` or `keys with the prefix "a/"`. */
void why_put_range(struct buf *out, struct key_range r);

#endif

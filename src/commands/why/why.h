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

/* A request to explain, with the state that explains it.  Valid until the next event. */
struct question {
	const struct account *account;
	const struct world *w;
	const struct call *c;	/* the request that got the error */
	const struct member *m; /* who answered, or whose store is shown */
	enum error error;
	enum call_ending ending; /* of the client's own call, even if an endpoint forwarded it */
};

/* If an endpoint has forwarded the call, the question is about the forwarded one. */
struct question why_question(const struct shell *s, const struct call *c);
/* The member of q->m's cluster that has the highest revision. */
const struct member *why_newest_member(const struct question *q);

/* The call as the world has it now, else as the account kept it; NULL if both have forgotten it. */
const struct call *why_find_call(const struct shell *s, uint64_t id);

/* Each appends its explanation; nothing if the error is not of its kind. */
void why_no_answer(struct buf *out, const struct question *q); /* timeouts, members, links */
void why_refused(struct buf *out, const struct question *q);   /* keys, revisions, space, limits */
void why_lease(struct buf *out, const struct question *q);
void why_not_allowed(struct buf *out, const struct question *q); /* users and roles */
void why_member(struct buf *out, const struct question *q);	 /* changes of the membership */

/* These return false, and append nothing, if P1, E1 or K1 is not the cause. */
/* A failed call to an endpoint. */
bool why_endpoint(struct buf *out, const struct world *w, const struct call *c);
/* A successful read. */
bool why_cached(struct buf *out, const struct world *w, const struct call *c);

/* Explains that the separate etcd for Kubernetes' events has reached its quota. */
void why_put_full_events_etcd(struct buf *out);

/* As request_is_write, without the reads that etcd sends through the log, such as `alarm list`. */
bool why_changes_state(const struct request *r);
/* Whether the request got no result: it timed out, was interrupted or lost its connection. */
bool why_is_unanswered(const struct question *q);
/* Whether the request got no result, or was rejected for the lack of a leader or of members. */
bool why_is_outage(const struct question *q);
/* Whether it is an unanswered write that may have reached a member. */
bool why_is_in_doubt(const struct question *q);
/* Whether such a write has taken effect by now; nothing for another request. */
void why_put_write_outcome(struct buf *out, const struct question *q);

/* advice.c.  Each appends sentences about a finished request, or nothing. */
/* What to do after an outage.  c is NULL if the command made no request. */
void why_put_next_step(struct buf *out, const struct shell *s, const struct call *c);
/* Begins a sentence with the commands that bring a leader back: "After `heal` and `wait 3`, ".
 * Requires active_faults_are_simple. */
void why_put_recovery(struct buf *out, const struct shell *s);
/* Whether a failed request only has to be sent again, because its member has a leader again. */
bool why_can_succeed_now(const struct shell *s, const struct call *c);
/* For a write whose outcome its client cannot know: when a retry is safe. */
void why_put_retry_rule(struct buf *out, const struct question *q);
/* A command that shows the state behind the result. */
void why_put_check(struct buf *out, const struct question *q);
/* The demo that teaches the subject of the result. */
void why_put_demo(struct buf *out, const struct question *q);

/* Where the uncommitted entry of a write is.  c->progress.index is not 0. */
void why_put_entry(struct buf *out, const struct world *w, const struct call *c);
/* Whether another entry has been committed at the index of a write's entry. */
bool why_entry_is_lost(const struct world *w, const struct call *c);
/* Is the entry of a write committed, or so old that no log can tell? */
bool why_entry_is_done(const struct world *w, const struct call *c);

/* The first compare of a transaction that was false, and optionally what that means for a client. */
void why_failed_compare(struct buf *out, const struct question *q, bool advises);
/* A read that a member answered from its own store, and a newer change of the range that it did not
 * know.  False: there is none, and nothing is said. */
bool why_stale(struct buf *out, const struct question *q);
/* Asks about a range whose end looks like a revision, as in `get a 2`.  False: it does not. */
bool why_put_meant_revision(struct buf *out, struct key_range r);
/* Whether a key exists in the range; only its first keys are searched. */
bool why_range_has_keys(const struct mvcc *store, struct key_range r);
/* For a single key that does not exist: that others begin with it, and that "--prefix VERB them".
 * False: there are none, and nothing is said. */
bool why_put_longer_keys(struct buf *out, const struct mvcc *store, struct key_range r,
			 const char *verb);
/* Why a read of a range came back empty. */
void why_nothing(struct buf *out, const struct question *q);

enum tense { PRESENT, PAST };
/* Appends a sentence, or nothing and returns false.  If w is NULL, a voter that never started is
 * called down. */
bool why_put_obstacle(struct buf *out, const struct world *w, struct obstacle o, enum tense tense);
/* "In force: `disk S1 --delay=2s`. ", without the faults that `named` states; nothing if none is left. */
void why_put_faults(struct buf *out, const struct account *a, struct obstacle named);
/* "Undo the faults with `disk S1 --reset`. "; nothing if no fault can be undone. */
void why_put_undo(struct buf *out, const struct shell *s);

/* "revisions below 5 were compacted by etcdctl at 2 s (entry 6). " */
void why_put_compaction(struct buf *out, const struct account *a, int64_t revision);
/* When and how a lease ended; see lease_history_end.  Returns false if that is not known. */
bool why_put_lease_end(struct buf *out, const struct account *a, int64_t lease, int64_t revision);
/* Completes a sentence whose subject is an expired lease: " was never renewed after its grant at 0 s. ".
 * More sentences may follow.  end->renewal must not be NULL. */
void why_put_expiry_cause(struct buf *out, const struct account *a, const struct lease_end *end);
/* Answers `why lease ID`: the time that the lease has left, or how it ended. */
void why_put_lease_state(struct buf *out, const struct shell *s, int64_t id);
/* Follows "5 s left" for a lease of the leader: " on S1's skewed clock, or 10 s of `wait`".  Appends nothing,
 * and returns false, if that clock is right. */
bool why_put_skewed_expiry(struct buf *out, const struct world *w, const struct lease *lease);
/* For a lease that its client has given up; it names the faults in force. */
void why_put_unrenewed_lease(struct buf *out, const struct shell *s, int64_t lease);

/* The state of a watcher.  The second appends nothing, and returns false, if it gets its events. */
void why_watcher(struct buf *out, const struct shell *s, const struct watch_client *k);
bool why_watcher_is_silent(struct buf *out, const struct shell *s, const struct watch_client *k);
/* Completes a sentence whose subject is a canceled watcher: " needed revision 2, and ...". */
void why_put_cancel_cause(struct buf *out, const struct shell *s, const struct watch_client *k);
/* Appends how to watch again after a compaction or the lack of a leader has canceled k; else nothing. */
void why_put_watch_advice(struct buf *out, const struct shell *s, const struct watch_client *k);
/* For a synced watcher that has had no event: the existing keys that its user may have expected. */
void why_put_unsent_keys(struct buf *out, const struct world *w, const struct watch_client *k);

/* "r2", or "B (r2)" for a named client, whom the panes label with that name.  client may be NULL. */
void why_put_request_name(struct buf *out, const char *client, uint64_t number);
/* The same, or its command's name. */
void why_put_job_name(struct buf *out, const struct job *j);
/* That nobody renews the lease any more.  False: somebody does, or it no longer matters. */
bool why_put_ended_client(struct buf *out, const struct shell *s, const struct ended_client *c);
/* Whether a background command renews the lease. */
bool why_lease_is_renewed(const struct shell *s, int64_t lease);
/* What holds a running command; the second only for `lock` and `elect`.  False: nothing does. */
bool why_job_waits(struct buf *out, const struct shell *s, const struct job *j);
bool why_lock_waits(struct buf *out, const struct shell *s, const struct job *j);
/* Whether a `lock` or `elect` waits for a key that is gone already. */
bool why_misses_release(const struct shell *s, const struct job *j);
/* What a `lock` or `elect` in the foreground had reached when it was interrupted.  False: the
 * command is another one. */
bool why_interrupted_lock(struct buf *out, const struct shell *s, const struct command_error *e);
/* Why `lock` or `elect` has lost the lease of its session.  Returns false if it was revoked. */
bool why_session_ended(struct buf *out, const struct shell *s, int64_t lease);
/* A line for each member that has exited by itself, and each background command and watcher that
 * is held up.  False: there is none. */
bool why_pending(struct buf *out, const struct shell *s);

/* Replaces trailing spaces by a newline. */
void why_end_line(struct buf *out);

/* An error of kubectl.  Returns whether it is an outage. */
bool why_kubectl(struct buf *out, const struct shell *s, const struct error_cause *cause);
/* What was typed wrongly, before any request was made. */
void why_typed(struct buf *out, const struct command_error *e);

/* The bytes of a key in quotes, and a range in words: "a", keys that begin with "a/". */
void why_put_key(struct buf *out, struct bytes key);
bool why_is_prefix(struct key_range r); /* is it what --prefix makes of its key? */
void why_put_range(struct buf *out, struct key_range r);

#endif

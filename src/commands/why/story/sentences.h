/* The parts of the narrative (narrative.h).  Each tell_ function appends whole sentences that end with a
 * space to the narrator's `out`, or nothing if it has nothing to say. */
#ifndef COMMANDS_WHY_STORY_SENTENCES_H
#define COMMANDS_WHY_STORY_SENTENCES_H

#include "base/plural.h"
#include "commands/why/story/narrative.h"
#include "commands/why/why.h"

/* What the sentences so far have said, so that later ones do not repeat it. */
struct told {
	int64_t revision;	 /* the latest revision whose content is explained; 0: none */
	int64_t lease;		 /* the lease whose end is explained; 0: none */
	unsigned exited;	 /* the member whose exit ended the command; 0: none */
	uint32_t silent_watcher; /* the watcher whose lack of events is explained; 0: none */
	/* Whether the watch events, the state of a lock and the new leader have been told. */
	bool events, lock, leader;
	bool outage; /* a lease is not renewed, or not revoked, because of the faults in force */
	/* A failed request for which advice is still due; NULL: none. */
	const struct call *failure;
	/* The only client_result or lease_change that the last sentence names, so that "It" can refer to it. */
	const void *subject;
};

struct narrator {
	const struct shell *sh;
	const struct world *w;
	const struct account *account;
	const struct narrative_display *display;
	/* The text is for `why`, which itself explains the last error, and what is waiting or has
	 * exited */
	bool is_for_why;
	struct buf *out;      /* the draft: sentences that are not yet accepted */
	struct told told;     /* what has been said, including the draft */
	struct buf text;      /* the accepted sentences, escaped for a terminal */
	struct told accepted; /* what has been said, without the draft */
};

/* The most clients or leases that a sentence names; more are only counted. */
enum { NAMED_RESULTS = 3 };
/* The most watchers, leases or jobs that a costly search reads, to bound the time of a frame. */
enum { CLIENTS_READ = 32 };

/* narrator.c */
/* Moves the draft to n->text. */
void narrator_accept(struct narrator *n);
/* Accepts the draft if the display has room for it, or if it is the first text.  Otherwise discards
 * it and returns false. */
bool narrator_offer(struct narrator *n);
/* Whether the display has room for n->text. */
bool narrator_has_room(const struct narrator *n);

/* clients.c */
/* Returns the latest change of a lock during the command; NULL if there is none, its outcome tells it,
 * or the key that blocked the lock is gone. */
const struct lock_change *new_lock_change(const struct narrator *n);
/* Accepts a sentence for each kind of result that watchers and background commands have had. */
void tell_client_results(struct narrator *n);
/* Offers the causes of those results, one client at a time. */
void tell_client_causes(struct narrator *n);
/* Tells what to type after the latest cancellation of a watcher. */
void tell_watch_advice(struct narrator *n);

/* expiries.c */
/* Accepts a sentence for the leases that expired, and one for those whose revoke was not applied. */
void tell_expiries(struct narrator *n);
/* Offers what they deleted and why they expired, or what holds the revoke. */
void tell_expiry_causes(struct narrator *n);

/* results.c */
/* Tells what a successful request did. */
void tell_result(struct narrator *n, const struct call *c);
/* Completes a sentence that ends in a revision, as with `, which is version 2 of "a".`, and tells
 * which watchers got its events.  If the store lacks the revision's rows, the sentence just
 * ends. */
void tell_revision_content(struct narrator *n, const struct mvcc *store, int64_t revision);
/* Appends the watchers that received events: "w1 and w2" */
void put_watchers(struct buf *out, const struct deliveries *d);

/* phrases.c */
/* Appends a set of members as "S1", "S1 and S2", "S1, S2 and S3"; bit i is S(i). */
void put_member_list(struct buf *out, unsigned members);
/* Returns what precedes item i, from 0, in a list of `count` items: nothing, ", " or " and ". */
const char *list_separator(size_t i, size_t count);
/* Appends "Entry 3 was committed", or "The write was accepted by K1" for a call without a log
 * entry. */
void put_commit(struct buf *out, const struct call *c);
/* administration.c */
/* Tells what a successful request on members, users, roles or alarms, or `lease list`, changed or
 * found.  Returns false if it has no sentence for the request. */
bool tell_administration(struct narrator *n, const struct call *c);
/* Tells what `endpoint status`, `health` or `hashkv` found.  Returns false for another command, if
 * no member has responded, or if a request is still open. */
bool tell_endpoint_survey(struct narrator *n);

/* no_request.c */
/* Tells what a command did that sends no request, such as `timeout` or `snapshot restore`. */
void tell_without_request(struct narrator *n);

/* watchers.c */
/* Accepts a sentence for the watchers that missed a delete at the compacted revision. */
void tell_missed_deletes(struct narrator *n);
/* Tells which other watcher has connected again. */
void tell_resume(struct narrator *n);
/* Tells the events that watchers got, unless they were told with their revision. */
void tell_events(struct narrator *n);
/* Tells of a watcher that the command's write did not reach. */
void tell_missed_events(struct narrator *n);
/* API servers, `lock` and `elect` have watches that the user did not start.  If a fault is delaying
 * an event for any of these, tells that for the first one. */
void tell_held_watches(struct narrator *n);

/* timed_faults.c */
void tell_struck_faults(struct narrator *n);
/* Tells the next one, and how many there are.  `why` lists them itself. */
void tell_pending_faults(struct narrator *n);

/* unchanged.c.  These tell something only after a `wait` or a fault. */
/* Tells which leases keep-alives have renewed. */
void tell_renewed_leases(struct narrator *n);
/* Tells that no lease can expire, if no leader is running. */
void tell_stopped_countdown(struct narrator *n);
/* Tells which watchers have no connection. */
void tell_lost_connections(struct narrator *n);

/* effects.c */
/* Tells the faults that began or ended, and a change of the leader. */
void tell_cluster_changes(struct narrator *n);
/* Offers the causes of the results, the other effects and the advice, in order of importance. */
void tell_details(struct narrator *n);

#endif

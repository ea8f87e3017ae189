/* etcd's Raft: a message or a tick goes in, a Ready comes out (etcd-io/raft: raft.go, rawnode.go,
 * node.go).
 *
 * No I/O, no clock, no randomness but the generator inside.  The caller ticks, steps messages,
 * takes a Ready when there is one, does what it says in the order that its mode asks for, and says
 * so.  The rules are those of etcd-io/raft 3.6/3.7, message for message and log line for log line.
 */
#ifndef RAFT_RAFT_H
#define RAFT_RAFT_H

#include <stdint.h>

#include "etcd/api/entry.h"
#include "base/buf.h"
#include "base/heap.h"
#include "base/prng.h"
#include "base/pvec.h"
#include "base/vec.h"

enum raft_state { STATE_FOLLOWER, STATE_CANDIDATE, STATE_LEADER, STATE_PRE_CANDIDATE };

/* "StateFollower" and so on. */
const char *raft_state_name(enum raft_state s);

enum raft_error { RAFT_OK, RAFT_PROPOSAL_DROPPED, RAFT_PEER_NOT_FOUND, RAFT_LOCAL_MESSAGE };
const char *raft_error_text(enum raft_error e);

enum read_only_option { READ_ONLY_SAFE, READ_ONLY_LEASE_BASED };

#define RAFT_APPEND_THREAD UINT64_MAX
#define RAFT_APPLY_THREAD (UINT64_MAX - 1)

/* Where log lines go: raft's own words, which the trace and the suite show.  NULL: nobody looks,
 * and then nothing is formatted. */
enum log_level { LOG_DEBUG, LOG_INFO, LOG_WARN, LOG_ERROR, LOG_FATAL, LOG_NONE };
struct raft_logger {
	enum log_level level; /* lines below it are not made */
	void (*line)(void *arg, enum log_level level, const char *text);
	void *arg;
};

struct raft_config {
	uint64_t id;
	uint32_t election_tick, heartbeat_tick;
	/* Ticks until an election; 0: election_tick + [0, election_tick), drawn from seed and id at
	 * every reset. */
	uint32_t fixed_election_timeout;
	/* After a failed election the timeout is drawn all the same, until there is a leader again. */
	bool draws_after_failure;
	uint64_t seed;
	uint64_t applied;	   /* last applied index of a restarted member; 0: unknown */
	uint64_t max_size_per_msg; /* bytes; UINT64_MAX: no limit */
	uint64_t max_committed_size_per_ready; /* bytes; 0: as max_size_per_msg */
	uint64_t max_uncommitted_size;	       /* bytes; 0: no limit */
	uint32_t max_inflight_msgs;
	uint64_t max_inflight_bytes; /* 0: no limit */
	bool check_quorum, pre_vote, async_storage_writes;
	bool disable_proposal_forwarding, disable_conf_change_validation, step_down_on_removal;
	enum read_only_option read_only;
	/* Configuration to start from; NULL: storage.snapshot.conf, also if its index is 0. */
	const struct conf_state *conf;
};

/* What is durable: raft.MemoryStorage of etcd.  The server writes it, raft reads it. */
struct hard_state {
	uint64_t term, vote, commit;
};

struct storage {
	struct hard_state hard_state;
	struct snapshot snapshot;	  /* index 0: none */
	uint64_t dummy_index, dummy_term; /* the position before the first entry */
	struct pvec entries;		  /* struct entry *; position = index */
	/* what a leader hands out when it needs a snapshot; index 0: .snapshot */
	struct snapshot to_send;
};

enum storage_error { STORAGE_OK, STORAGE_COMPACTED, STORAGE_UNAVAILABLE, STORAGE_SNAP_OUT_OF_DATE };

void storage_init(struct storage *s);
static inline uint64_t storage_first_index(const struct storage *s)
{
	return s->dummy_index + 1;
}
static inline uint64_t storage_last_index(const struct storage *s)
{
	return s->dummy_index + pvec_len(&s->entries);
}
static inline const struct entry *storage_last_entry(const struct storage *s)
{
	return pvec_len(&s->entries) ? pvec_get(&s->entries, s->entries.end - 1) : NULL;
}
enum storage_error storage_term(const struct storage *s, uint64_t i, uint64_t *term);
/* Entries at or below the dummy are ignored; the rest replaces all from its first index on. */
void storage_append(struct storage *s, struct heap *h, const struct entry *const *e, size_t n);
enum storage_error storage_apply_snapshot(struct storage *s, const struct snapshot *snap);
/* Drops entries up to and including i (raft log compaction). */
enum storage_error storage_compact(struct storage *s, uint64_t i);

struct soft_state {
	uint64_t lead;
	enum raft_state state;
};

struct read_state {
	uint64_t index;
	struct bytes context; /* the data of the request's entry */
};

/* What is to be done.  The lists stay valid until raft_advance (synchronous mode) or the next
 * raft_ready, also while messages and ticks are stepped in between; what they point to lives in the
 * heap. */
struct ready {
	bool has_soft_state, has_hard_state, must_sync;
	struct soft_state soft_state;
	struct hard_state hard_state;
	const struct read_state *read_states;
	size_t nread_states;
	const struct entry *const *entries; /* to write */
	size_t nentries;
	const struct snapshot *snapshot;      /* to write; NULL: none */
	const struct entry *const *committed; /* to apply */
	size_t ncommitted;
	const struct message *messages; /* to send, after what the mode says is durable */
	size_t nmessages;
};

enum progress_state { PROGRESS_PROBE, PROGRESS_REPLICATE, PROGRESS_SNAPSHOT };
const char *progress_state_name(enum progress_state s);

/* A peer as its leader sees it, for those who look (status, panes, checkers). */
struct progress_view {
	uint64_t id, match, next, pending_snapshot;
	enum progress_state state;
	bool recent_active, paused, is_learner;
	uint32_t inflight;
};

/* A ReadIndex that a leader has not yet confirmed. */
struct read_view {
	uint64_t from; /* the member that asked */
	struct bytes context;
	uint64_t index;
	uint64_t round; /* heartbeats with at least this context confirm it */
};

struct raft;

/* Starts an instance on a storage, which must outlive it and not move; h is where entries and
 * messages live. Prints the lines of a start.  The caller frees with raft_free. */
struct raft *raft_new(const struct raft_config *cfg, struct storage *storage, struct heap *h,
		      struct raft_logger logger);
void raft_free(struct raft *r);
/* A copy that goes on independently, reading the given copy of the storage; what is in the heap is
 * shared (call heap_freeze once for the whole world). */
struct raft *raft_copy(const struct raft *r, struct storage *storage);
/* Sends the log lines elsewhere; a copy begins with the logger of its original. */
void raft_set_logger(struct raft *r, struct raft_logger logger);
/* Mistakes that it makes from now on (etcd/api/bug.h); none at first. */
void raft_set_bugs(struct raft *r, uint32_t bugs);

/* The settled state in which a world begins: leader or follower of term 1, entry 1 (already in the
 * storage) committed and applied everywhere, all progress replicating and recently active, all
 * clocks 0. */
void raft_start_settled(struct raft *r, uint64_t leader);

void raft_tick(struct raft *r);
/* Steps a message that came from outside (a response from an unknown peer and a local message are
 * refused); the message and its entries may die after the call, the entries themselves live in the
 * heap. */
enum raft_error raft_step(struct raft *r, const struct message *m);

/* The local messages. */
enum raft_error raft_campaign(struct raft *r);
enum raft_error raft_propose(struct raft *r, const struct entry *e);
/* Asks for a read index; context identifies the request in the read state. */
void raft_read_index(struct raft *r, struct bytes context);
void raft_transfer_leader(struct raft *r, uint64_t to);
void raft_report_unreachable(struct raft *r, uint64_t peer);
void raft_report_snapshot(struct raft *r, uint64_t peer, bool ok);

bool raft_has_ready(const struct raft *r);
/* Takes and accepts the Ready.  Only one may be under way (synchronous mode) until raft_advance. */
void raft_ready(struct raft *r, struct ready *rd);
/* Synchronous mode: everything of the last Ready has been done.  Messages and ticks may have been
 * stepped since; what is acknowledged is what the Ready held. */
void raft_advance(struct raft *r);

/* A configuration change that is being applied; returns the new configuration.  See confchange.h
 * for the encoding of the entry's data. */
struct conf_change;
struct conf_state raft_apply_conf_change(struct raft *r, const struct conf_change *cc);

/* Looking. */
/* The server compares two views to see whether an event has changed anything that it tells. */
struct raft_view {
	uint64_t term, lead, commit;
	enum raft_state role;
};
struct raft_view raft_view(const struct raft *r);
/* Would raft_view still return the same? */
bool raft_view_holds(const struct raft *r, const struct raft_view *v);
/* The newest entry; NULL: none is kept. */
const struct entry *raft_last_entry(const struct raft *r);
enum raft_state raft_role(const struct raft *r);
uint64_t raft_term(const struct raft *r);
uint64_t raft_vote(const struct raft *r);
uint64_t raft_lead(const struct raft *r);
/* Why a member starts no election when its election timeout expires. */
enum campaign_obstacle {
	CAMPAIGN_ALLOWED,
	NO_CAMPAIGN_AS_LEADER,
	NO_CAMPAIGN_AS_LEARNER,
	NO_CAMPAIGN_AS_NON_VOTER,	/* its own configuration does not list it */
	NO_CAMPAIGN_SNAPSHOT_PENDING,	/* a received snapshot is not yet stored */
	NO_CAMPAIGN_CONF_CHANGE_PENDING /* a committed change is not yet applied */
};
/* Returns why raft_campaign would do nothing. */
enum campaign_obstacle raft_campaign_obstacle(const struct raft *r);
/* Why a member does not grant a vote or a pre-vote. */
enum vote_denial {
	VOTE_NOT_DENIED,
	VOTE_DENIED_BY_LEASE, /* check-quorum: it leads, or has recently heard from a leader */
	VOTE_DENIED_BY_TERM,  /* it is in a later term than the request */
	VOTE_DENIED_BY_VOTE,  /* it has voted for another in that term, or knows its leader */
	VOTE_DENIED_BY_LOG,   /* its log is more up to date than the candidate's */
	VOTE_DENIAL_COUNT
};
/* Returns why raft_step would ignore or reject m, which is a MsgVote or a MsgPreVote. */
enum vote_denial raft_vote_denial(const struct raft *r, const struct message *m);
uint64_t raft_transferee(const struct raft *r); /* of a leadership transfer; 0: there is none */
uint64_t raft_commit(const struct raft *r);
uint64_t raft_applied(const struct raft *r);
uint64_t raft_first_index(const struct raft *r);
uint64_t raft_last_index(const struct raft *r);	  /* unstable entries included */
uint64_t raft_stable_index(const struct raft *r); /* last index that is acknowledged as written */
const struct entry *raft_entry(const struct raft *r,
			       uint64_t index);			/* NULL if compacted or beyond */
uint64_t raft_entry_term(const struct raft *r, uint64_t index); /* 0 if unknown */
uint32_t raft_election_elapsed(const struct raft *r);
uint32_t raft_randomized_timeout(const struct raft *r);
const struct conf_state *raft_conf(const struct raft *r);
/* Returns message i of those that the next Ready may send at once; NULL after the last. */
const struct message *raft_queued_message(const struct raft *r, size_t i);
size_t raft_nprogress(const struct raft *r);
struct progress_view raft_progress(const struct raft *r, size_t i);
/* The unconfirmed reads, oldest first. */
size_t raft_nreads(const struct raft *r);
struct read_view raft_read(const struct raft *r, size_t i);

/* "voters=(1 2)&&(1 2 3) learners=(4)", as in log lines */
void raft_print_conf(struct buf *out, const struct conf_state *c);
/* "transition:ConfChangeTransitionAuto changes:{type:ConfChangeAddNode node_id:3}", as logs */
void raft_print_conf_change(struct buf *out, const struct conf_change *cc);

#endif

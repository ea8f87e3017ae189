/* The one stream of records of everything that happens.
 *
 * Records are small and hold numbers and pointers to immutable things; text is made only when
 * somebody looks (trace_print).  Scripts print them as `~ ` lines, the screen draws from them,
 * checkers read them.
 */
#ifndef SIM_TRACE_TRACE_H
#define SIM_TRACE_TRACE_H

#include <stdint.h>

#include "etcd/api/entry.h"
#include "etcd/api/error.h"
#include "base/buf.h"
#include "base/heap.h"
#include "base/vec.h"
#include "etcd/raft/raft.h"
#include "sim/cluster/trace/cause.h"
#include "sim/cluster/trace/fault_kind.h"

/* Each kind names the member of trace_record's union that holds its fields. */
enum trace_kind {
	/* level story */
	TRACE_REQUEST,	/* request: a call arrives at a member or endpoint */
	TRACE_APPEND,	/* entries: they are added to the log */
	TRACE_FSYNC,	/* fsync: the WAL is durable */
	TRACE_SEND,	/* msg: to peer */
	TRACE_RECV,	/* msg: from peer */
	TRACE_LOST,	/* msg: to peer; the network lost it, or the peer did not take it */
	TRACE_COMMIT,	/* commit */
	TRACE_APPLY,	/* apply */
	TRACE_REPLY,	/* reply: a call ends */
	TRACE_EVENT,	/* delivery: a watcher receives an event */
	TRACE_ROLE,	/* role: a member's role, term or leader changes */
	TRACE_LEASE,	/* lease */
	TRACE_TRUNCATE, /* entries: a follower discards them */
	TRACE_WATCH,	/* watch */
	TRACE_FAULT,	/* fault: peer is the other member, or 0 */
	/* level raft */
	TRACE_LOG, /* log_line */
	/* level all */
	TRACE_TICK,
	TRACE_HARD_STATE, /* hard_state: it is written to the WAL */
	/* Made with the story, but never printed. */
	TRACE_WATCH_REQUEST, /* watch: a client asks to watch from `revision` (0: from now) */
	TRACE_COMPACTION,    /* compaction: a member has compacted its store */
	TRACE_NO_CAMPAIGN,   /* obstacle: a forced election timeout has started no election */
	TRACE_WAL_WRITE,     /* a leader writes the entries that it has already sent */
	TRACE_READ_QUORUM    /* peer's heartbeat response completes the quorum of a ReadIndex */
};

enum trace_level { TRACE_NONE, TRACE_STORY, TRACE_RAFT, TRACE_ALL, TRACE_UNTOLD };

enum lease_news { LEASE_GRANTED, LEASE_RENEWED, LEASE_EXPIRED, LEASE_REVOKED, LEASE_PROMOTED };
enum watch_news {
	WATCH_CREATED,
	WATCH_CANCELED,
	WATCH_CUT,
	WATCH_RESUMED,
	WATCH_MOVED,
	WATCH_SYNCED,
	WATCH_TOLD_PROGRESS, /* level raft */
	WATCH_STALLED,	     /* the client does not read */
	WATCH_READS	     /* it does again */
};

enum endpoint_news {
	ENDPOINT_STARTED,
	ENDPOINT_KILLED,
	ENDPOINT_CACHE_HIT,
	ENDPOINT_CACHE_MISS,
	ENDPOINT_SHARED_WATCH,
	ENDPOINT_RELAYED_EVENTS,
	ENDPOINT_INSERTED
};

struct compaction_sample;
struct event;
struct request;
struct response;

/* Why a receiver took no message. */
enum peer_absence : uint8_t { PEER_PRESENT, PEER_DOWN, PEER_JOINING };

/* What a message record keeps of its message. */
struct trace_msg {
	uint8_t type; /* enum message_type */
	bool reject, has_context;
	bool repairs : 1;    /* sent by a leader that has committed the entries already */
	bool is_awaited : 1; /* TRACE_RECV of a heartbeat response: a pending read counts it */
	bool link_is_cut;
	enum peer_absence absence; /* TRACE_LOST only */
	bool sender_is_removed;	   /* TRACE_LOST only: by the membership that the peer knows */
	uint8_t denial;		   /* enum vote_denial; set in the TRACE_RECV of a vote request */
	uint64_t term, index, log_term, commit, hint;
	uint64_t first, last; /* entries; first > last: none */
};

/* A call is one request of a client, with its retries. */
struct trace_request {
	uint64_t call, number; /* number: rN; 0: none */
	const struct request *req;
	const char *client;
	uint32_t command;    /* the shell command that made the call; 0: none did */
	bool abandoned;	     /* the client has given up already */
	bool via_api_server; /* see struct call */
};

struct trace_reply {
	uint64_t call, number;
	const struct request *req;
	const struct response *response;
	const char *client;
	uint32_t command;
	uint8_t ending;	     /* enum call_ending */
	bool via_api_server; /* see struct call */
};

struct trace_entries {
	uint64_t first, last;
	uint64_t term;		   /* of the last one appended, or the first one discarded */
	const struct entry *entry; /* the first; NULL if discarded */
};

struct trace_fsync {
	uint64_t index; /* of the last entry or the snapshot; 0: only the hard state was written */
	uint64_t term, vote;
	bool snapshot;
};

struct trace_apply {
	uint64_t index;
	const struct entry *entry; /* NULL: a snapshot up to index */
	int64_t revision_before, revision_after;
	uint32_t command;    /* the shell command that made its call; 0: none did */
	bool changed_leases; /* it added or removed one */
};

struct trace_delivery {
	uint32_t watcher;
	bool replayed; /* from stored rows, not by the write itself */
	int64_t revision;
	const struct event *event;
};

struct trace_role {
	enum raft_state state, state_before;
	uint64_t term, leader_id, log_end;
};

struct trace_lease {
	int64_t id; /* 0 with LEASE_PROMOTED, which concerns all leases */
	enum lease_news news;
	bool expired;	   /* LEASE_REVOKED: by the lessor, not by a client */
	int64_t ttl_s;	   /* LEASE_GRANTED, LEASE_RENEWED */
	int64_t skewed_ms; /* the latest time at which the member's clock was skewed; 0: never */
};

struct trace_watch {
	uint32_t watcher;
	enum watch_news news;
	/* Created, resumed, moved: where it starts.  Cut, progress: how far it has got.  Canceled: the
	 * compaction revision, or 0. */
	int64_t revision;
	uint8_t moved_from; /* WATCH_MOVED: the member that it left */
	bool is_early; /* WATCH_RESUMED: it has had no event, and starts one revision too early */
	enum error reason; /* WATCH_CANCELED: the error that its client got */
};

struct trace_fault {
	enum fault_kind kind;
	uint32_t command; /* of a client's fault: the number of the shell command that it hits */
	struct {
		uint16_t before, after; /* bit i: S(i) is cut off from S(i + 1) */
	} cuts;
	/* FAULT_PARTITION: the members on the side of this record's member, and the rest.  Bit i is S(i). */
	uint16_t side, other_sides;
	const char
	    *text; /* follows the kind's word and the peer; constant or in the heap; may be NULL */
	/* A leader's exit: what was already keeping it from its followers.  In the heap; NULL: nothing was. */
	const struct obstacle *silence;
};

struct trace_record {
	int64_t ms;
	uint64_t event; /* number of the event during which it was made */
	uint8_t kind;	/* enum trace_kind */
	uint8_t level;	/* enum trace_level */
	uint8_t member; /* 1..9; 0: the client's side */
	uint8_t peer;
	uint8_t endpoint; /* with member 0: the address of the endpoint where it happens, or 0 */
	bool leads;	  /* the member is the leader */
	/* TRACE_ROLE: the size of a quorum; 0: the role is the same, or nobody hears it. */
	uint8_t quorum;
	union {
		struct trace_request request;
		struct trace_reply reply;
		struct trace_entries entries;
		struct trace_fsync fsync;
		struct {
			uint64_t index;
			uint16_t voters; /* whose copies a leader has counted; bit i is S(i) */
		} commit;
		struct trace_apply apply;
		struct trace_delivery delivery;
		struct trace_role role;
		struct trace_lease lease;
		struct trace_watch watch;
		struct trace_fault fault;
		struct {
			const char *log_line;		  /* in the heap */
			enum endpoint_news endpoint_news; /* what an endpoint's line reports */
		};
		struct hard_state hard_state;
		const struct compaction_sample *compaction;
		struct trace_msg msg;
		enum campaign_obstacle obstacle;
	};
};

static_assert(sizeof(struct trace_record) <= 88, "every event writes records: keep them small");

enum { TRACE_RING = 1 << 16 };

/* The newest TRACE_RING records.  It is not part of a world (records are made again by replay); the
 * world only counts them. */
struct trace {
	enum trace_level level; /* records above it are not made */
	int64_t now_ms;		/* of the event under way: set by the simulation */
	uint64_t event;
	struct heap *heap;   /* of its world */
	uint64_t first, end; /* numbers of the records kept: first .. end - 1 */
	VEC(struct trace_record) ring;
};

struct trace *trace_new(enum trace_level level);
void trace_free(struct trace *t);
/* Does somebody look that closely?  t may be NULL: nobody looks at all. */
static inline bool trace_wants(const struct trace *t, unsigned level)
{
	return t && level <= t->level;
}
/* Adds a record, if somebody wants it; time and event are those of the trace. */
void trace_add(struct trace *t, const struct trace_record *r);
/* Only for trace_next: doubles the ring. */
void trace_grow(struct trace *t);

/* Room for one more record, to be filled in by the caller. */
static inline struct trace_record *trace_next(struct trace *t)
{
	if (t->end - t->first == t->ring.n) {
		if (t->ring.n < TRACE_RING)
			trace_grow(t);
		else
			t->first++;
	}
	/* The ring is larger than the cache. */
	const char *ahead = (const char *)&t->ring.v[(t->end + 16) & (t->ring.n - 1)];
	__builtin_prefetch(ahead, 1);
	__builtin_prefetch(ahead + 64, 1);
	return &t->ring.v[t->end++ & (t->ring.n - 1)];
}

static inline const struct trace_record *trace_get(const struct trace *t, uint64_t i)
{
	check_that(i >= t->first && i < t->end);
	return &t->ring.v[i & (t->ring.n - 1)];
}

/* Going back: forgets the records from end on. */
void trace_truncate(struct trace *t, uint64_t end);

/* Does a line tell the record?  Those that do not are there for readers only. */
static inline bool trace_is_told(const struct trace_record *r)
{
	return r->level != TRACE_UNTOLD;
}
/* The text of a record without the leading "~ ": "1.000 S2 commit 2". */
void trace_print(struct buf *out, const struct trace_record *r);
/* Does the recording begin with the record's line, "~ " and newline included?
 * Returns the length of that line, or 0.  empty: room to work in, empty before and after. */
size_t trace_match(struct bytes recorded, const struct trace_record *r, struct buf *empty);
/* "append", "send" ... */
const char *trace_kind_name(enum trace_kind k);
/* "story", "raft", "all" to a level; -1 if it is none. */
int trace_level_of(const char *name);
/* What an entry holds in a word or two: "put /a", "empty", "compact 5", "lease grant 1". */
void trace_print_entry(struct buf *out, const struct entry *e);

#endif

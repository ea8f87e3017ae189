/* A snapshot of what the client has seen of a real cluster.  It can be copied by value: its strings
 * and rows are immutable and live in a garbage-collected heap.  The panes get it with
 * observation_of. */
#ifndef TUI_MODEL_OBSERVATION_H
#define TUI_MODEL_OBSERVATION_H

#include "sim/cluster/world.h"
#include "tui/model/key_browser.h"
#include "tui/model/key_tree.h"

enum { OBSERVED_SECONDS = 120, OBSERVED_LEASES = 8, OBSERVED_STORY = 100 };

enum observed_role : uint8_t {
	OBSERVED_NOT_DIALED,
	OBSERVED_SILENT,
	OBSERVED_NO_RAFT, /* its Status has no member ID, as that of kine */
	OBSERVED_LEADERLESS,
	OBSERVED_HAS_LEADER, /* or is the leader: only Status would tell */
	OBSERVED_LEARNER,
	OBSERVED_FOLLOWER,
	OBSERVED_LEADER
};

struct member_sample {
	enum observed_role role;
	bool lagging;
};

struct observed_member {
	const char *name, *url; /* url: NULL if it is not dialed */
	const char *failure;	/* may be NULL */
	uint64_t id;		/* 0: unknown */
	bool listed;		/* in the member list; else it is only an endpoint */
	bool started, is_learner;
	bool is_stalled;      /* it responds and names a leader, but serves no linearizable read */
	bool too_old;	      /* its Status lacks the applied index and the alarms */
	const char *peer_url; /* may be NULL */
	enum observed_role role;
	const struct member_status *status; /* its last Status response, or NULL */
	uint64_t term;
	int64_t revision, latency_ms;
	int64_t silent_ms; /* the time since its last response; -1 if there was none */
	uint64_t lag; /* entries that were committed a second earlier and are not applied here */
	bool behind;  /* its revision is lower than another member's at the same applied index */
	bool may_be_behind; /* all comparisons with some member say so, and one is recent */
	/* After a divergence, its revision at an index common to all members; 0 if unknown. */
	int64_t compared_revision;
	struct member_sample samples[OBSERVED_SECONDS]; /* newest first */
};

struct observed_lease {
	int64_t id;
	int64_t granted_s; /* the granted TTL; 0 if not yet known */
	/* The TTL left at polled_ms; negative if the lease has expired and is not yet revoked. */
	int64_t left_s;
	int64_t polled_ms;
	bool renewed;	  /* it was renewed between the last two polls */
	bool ended;	  /* the cluster no longer has it */
	struct bytes key; /* one of its keys in the store; empty: none */
	size_t nkeys;
};

struct observation {
	int64_t now_ms;
	char clock[sizeof "23:59:59"];
	const char *endpoint; /* the first that was given, as HOST:PORT */
	bool login_blocked;   /* the login is blocked by a member that has no leader */
	const char *access;   /* "read-only", "WRITE" or "ADMIN" */
	bool writable;
	bool held;	/* this is a past observation */
	int64_t age_ms; /* how old a past observation is */

	struct observed_member members[MEMBERS_MAX];
	unsigned nmembers;
	/* The URLs of the given endpoints that do not respond and stand for no listed member. */
	const char *silent_endpoints[MEMBERS_MAX];
	unsigned nsilent_endpoints;
	/* If the endpoints do not respond as one cluster: a clause that says how, and sentences with two
	 * of their responses.  Otherwise both are NULL.  Names are not escaped. */
	const char *conflict, *conflict_facts;

	struct mvcc store;	 /* the observed keys; changes are known after its compact_rev */
	int64_t listed_revision; /* rows up to this one were listed, and have no values */
	struct key_tree keys;
	struct key_browser *browser; /* shared by all observations */
	const char *prefix;	     /* only keys with this prefix are observed */
	int64_t replay_end;	     /* with --rev, the revision to reach; 0: nothing is awaited */
	const char *store_problem;   /* why there is no store; else NULL */
	const char *watched_member;  /* NULL: the watch is not live */
	int64_t previous_revision;   /* the store's revision at the previous sample */
	uint64_t changes;
	unsigned gaps;

	struct observed_lease leases[OBSERVED_LEASES];
	size_t nleases, total_leases;
	bool leases_known;

	const char *command, *output; /* the last typed command and its output, or NULL */
	/* The lines of STORY, newest first; unused ones are NULL. */
	const char *story[OBSERVED_STORY];
};

/* Makes a world show a copy of the observation; S1 gets its store.  That world must never run. */
void observation_show(struct world *w, const struct observation *o);
/* Returns the observation that the world shows, or NULL for a simulated world. */
const struct observation *observation_of(const struct world *w);
/* Returns the member that the responding member with the highest term names as its leader; NULL if
 * there is none.  The leader may have no `status`. */
const struct observed_member *observed_leader(const struct observation *o);
/* Of two members that have diverged, returns true for the one with the lower revision. */
static inline bool observed_has_diverged(const struct observed_member *m)
{
	return m->behind;
}
/* Returns true if an MVCC row of the store or the tree holds its value.  Listed rows do not. */
static inline bool observation_has_value(const struct observation *o, const struct row *row)
{
	return row->main > o->listed_revision;
}
/* Returns the lease of the key that a row of the store deletes; 0: none is known, or it is a put. */
int64_t observation_deleted_lease(const struct observation *o, const struct row *row);
/* Appends the number of keys and the observed prefix: "3 keys", or "312 of 100000 keys" if `known`
 * differs from the total.  Without a store it appends "keys not loaded". */
void observation_put_keys(struct buf *out, const struct observation *o, int64_t known);
/* Appends a row as "8408 PUT /app/mode blue". */
void observation_put_change(struct buf *out, const struct row *row);

#endif

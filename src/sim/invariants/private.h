/* What the files of this folder share. */
#ifndef CHECK_PRIVATE_H
#define CHECK_PRIVATE_H

#include "sim/invariants/check.h"
#include "sim/invariants/model.h"

/* An entry that was seen in some log.  Index and term name it (Log Matching). */
struct seen_entry {
	const struct entry *entry;
	uint64_t prev_term;
	const struct seen_entry *next; /* another one at this index, of another term */
};

/* A committed entry, and what the model made of it. */
struct fact {
	const struct entry *entry;
	uint64_t commit_term; /* the term of the member that committed it first */
	struct outcome out;
};

/* A member as it was after the event before. */
struct seen_member {
	uint64_t id;
	uint32_t wiped; /* how often its disk was emptied */
	bool up;
	uint32_t life;
	struct raft_view raft;
	uint64_t applied;
	int64_t rev;
	/* const struct entry *, by index: as raft has it, or the disk of a dead member */
	struct pvec log;
	const struct entry *last; /* of log; NULL: it is empty */
	struct pvec disk;	  /* the same, of what is durable */
	uint64_t wal_read;	  /* records of the WAL that went into disk */
	uint64_t disk_term, disk_vote;
	int64_t term_ms;    /* when that term was written */
	int64_t elected_ms; /* when it last became leader */
	int64_t lost_rev;   /* the highest revision of a batch that a crash has lost */
};

/* A request of a client that has no answer yet. */
struct open_call {
	uint64_t id;
	int64_t floor_rev; /* the newest revision that anybody had seen when it began */
	uint64_t index;	   /* of its entry; 0: none is committed */
};

/* A member's clock, from the moment at which its rate was set. */
struct wrong_clock {
	unsigned member;
	struct clock clock;
};

/* A watcher's connection, and how far its events have come. */
struct seen_watch {
	uint64_t stream, nevents, nprogress;
	uint32_t nlists;
	bool placed;	  /* the revision from which the connection begins is known */
	bool started;	  /* next_rev is known */
	bool elsewhere;	  /* what it has is of a cluster that is no more */
	bool repeated;	  /* at the last check, the client would have resumed a revision early */
	int64_t next_rev; /* what it has is complete below this revision */
	int64_t told_rev; /* that it is complete up to here it was told last; 0: never */
	uint64_t pos;	  /* place in the model's changes from which on the next event must be */
};

struct checker {
	struct heap *heap;		    /* shared by copies */
	uint32_t cluster;		    /* the world's cluster that is watched: the newest */
	struct violation violation, damage; /* damage: the first that is known */
	bool broken;
	uint16_t bad_stores;	       /* members whose stores were changed on purpose, as bits */
	bool lost_logs;		       /* some member has lost some of its log, or all */
	uint64_t touched[MEMBERS_MAX]; /* as each member counted it when it was looked at */
	struct seen_member members[MEMBERS_MAX];
	VEC(uint8_t) leaders; /* by term; 0: nobody was seen to lead in it */
	int64_t deposed_ms;   /* when a member last ceased to lead */
	/* By member number: from this time on, it has not taken a deposed leader for the leader. */
	int64_t misled_before_ms[MEMBERS_MAX + 1];
	int64_t emptied_ms;  /* when an empty entry was last committed that began no term */
	struct pvec entries; /* struct seen_entry *, by index */
	struct pvec facts;   /* struct fact *, by index */
	uint64_t window, forget_above; /* numbers of facts (forget.c) */
	uint32_t largest_entry;	       /* bytes, of all that were committed */
	uint64_t new_bytes; /* of the entries committed since facts were last forgotten */
	struct model model;
	int64_t now_ms;			 /* of this look */
	uint64_t nflights;		 /* messages sent, as seen last */
	uint64_t next_call, calls_ended; /* of the world, as seen last */
	int64_t known_rev;		 /* the newest revision that a client has seen */
	uint64_t rest_event,
	    rest_mark; /* when the world was last looked at at rest, and how far it was */
	VEC(struct wrong_clock) clocks; /* in order of time */
	QUEUE(struct open_call) open;	/* by id */
	VEC(struct seen_watch) watches;
	uint64_t watches_changed; /* of the world, as seen last */
	id_list news;		  /* room for one look */
};

/* The only member may count an entry as committed once it is written, as etcd's did before 3.6:
 * nobody relies on that before the response. */
static inline bool is_only_member(const struct member *m)
{
	return m->membership.n == 1 && m->membership.members[0].id == m->id;
}

static inline bool has_lost_log(const struct member *m)
{
	return m->disk.log_damaged || m->disk.wiped;
}

/* Notes that a rule is broken, if none was before.  members: bits; ends the look, unless it is
 * known damage of a store. */
void check_break(struct checker *c, const char *rule, unsigned members, const char *fmt, ...)
    __attribute__((cold, format(printf, 4, 5)));

/* A key for a message: escaped, and cut if it is long. */
struct key_text {
	char text[64];
};
struct key_text check_key_text(struct bytes key);

static inline unsigned member_bit(unsigned number)
{
	return 1u << (number - 1);
}

/* Members of a cluster that another has taken the place of are none of the checker's business. */
static inline bool is_watched(const struct checker *c, const struct member *m)
{
	return m->cluster == c->cluster;
}

static inline const struct fact *fact_at(const struct checker *c, uint64_t index)
{
	if (index < c->facts.first || index >= c->facts.end)
		return NULL;
	return pvec_get(&c->facts, index);
}

/* raft.c: what has become durable; then a member after an event, by the rules of the Raft paper. */
void check_disk(struct checker *c, const struct world *w, unsigned number);
void check_raft(struct checker *c, const struct world *w, unsigned number);
/* An entry is committed, in this term. */
void check_new_fact(struct checker *c, const struct world *w, uint64_t term, const struct entry *e);
/* Messages that have been sent promise nothing that is not durable. */
void check_messages(struct checker *c, const struct world *w);

/* store.c: the member has applied an entry; its store must be what the model was after it. */
void check_store(struct checker *c, const struct world *w, unsigned number);
/* The applied index fell: returns true if a crash returned the store to its last commit. */
bool check_lost_batch(struct checker *c, const struct member *m, struct seen_member *s);
/* Everything that is in the store, at rest. */
void check_store_end(struct checker *c, const struct member *m);

/* linear.c: requests begin, take effect, end. */
void check_calls_begin(struct checker *c, const struct world *w);
void check_calls(struct checker *c, const struct world *w);
/* The entry of a request has been committed. */
void check_call_committed(struct checker *c, const struct fact *f);
/* Nobody may learn later of less than this. */
void check_seen_rev(struct checker *c, int64_t rev);

/* forget.c: to be called for each entry that has become a fact. */
void check_forget(struct checker *c, const struct world *w, const struct entry *newest);

/* lease.c */
/* A member to which something was done: its clock may have been set. */
void check_clock(struct checker *c, const struct member *m);
/* Before the model carries out a revocation. */
void check_lease_committed(struct checker *c, const struct world *w, const struct entry *e);
void check_lease_checkpoints(struct checker *c, const struct world *w, const struct entry *e);
/* Since 3.5 a leader that has waited three ticks for its disk proposes no revocation. */
void check_stuck_leader(struct checker *c, const struct world *w, unsigned number);
void check_lease_reply(struct checker *c, const struct world *w, const struct call *call);
void check_leases(struct checker *c, const struct member *m, const struct fact *f);

/* watch.c */
/* Checks the watchers that have changed since the last look, or all. */
void check_watches(struct checker *c, const struct world *w, bool all);
void check_watches_end(struct checker *c, const struct world *w);

#endif

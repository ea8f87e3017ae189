/* Random schedules for `etcdscope sim`.  A schedule is a list of actions (requests, watches and
 * faults), each of which can be printed as a command.
 *
 * The whole schedule is generated before the run, and no action depends on the simulation's state.
 * Removing some actions therefore leaves the others unchanged, which is how a failure is minimised.
 */
#ifndef FAULTS_SCHEDULE_H
#define FAULTS_SCHEDULE_H

#include "base/buf.h"
#include "base/prng.h"
#include "base/vec.h"
#include "sim/cluster/sim.h"

enum action_kind {
	ACT_NOTHING, /* only runs its `events` */
	ACT_PUT,
	ACT_GET,
	ACT_DELETE,
	ACT_TXN,
	ACT_COMPACT,
	ACT_GRANT,
	ACT_REVOKE,
	ACT_KEEP_ALIVE,
	ACT_TIME_TO_LIVE,
	ACT_WATCH,
	ACT_INFORMER,
	ACT_DROP,
	ACT_RESUME,
	ACT_UNWATCH,
	ACT_STALL,
	ACT_READ_ON,
	ACT_PROGRESS,
	ACT_INTERRUPT,
	ACT_PAUSE_CLIENT,
	ACT_RESUME_CLIENT,
	ACT_AUTH, /* a user, a role, turning authentication on and off */
	ACT_DEFRAG,
	ACT_DISARM,
	ACT_MOVE_LEADER,
	ACT_MEMBER_ADD,
	ACT_MEMBER_REMOVE,
	ACT_MEMBER_PROMOTE,
#define FAULT(NAME, name) ACT_##NAME,
#include "commands/faults/faults.def"
	ACT_KINDS
};

enum { ACT_KEYS = 6, ACT_RANGES = 4, ACT_GROUPS = 3 };

/* The users: none, root, and one with limited permissions.  Their passwords are their names. */
enum action_user : uint8_t { ACT_NOBODY, ACT_ROOT, ACT_USER, ACT_USERS };

/* Which links an ACT_NET is about. */
enum { LINK_AT_ALL, LINK_AT_MEMBER, LINK_AT_PAIR, LINK_AT_CLIENT };

struct action {
	enum action_kind kind;
	uint32_t events;   /* the simulation steps that run before it, each of at most one event */
	uint8_t key, key2; /* numbers of keys */
	uint8_t range;	   /* 0: one key; else a prefix */
	uint8_t member;	   /* the endpoint or the fault's target; 0: the current leader */
	uint8_t peer;	   /* a second member; for ACT_PARTITION, the possible number of members */
	uint8_t group[MEMBERS_MAX];
	uint8_t how, at; /* enum kill_how, kill_point */
	enum action_user user;
	bool flag, flag2; /* options that depend on the kind: serializable, prev_kv, one-way */
	uint32_t value;	  /* the number in the value to write: 17 for "v17" */
	bool twice;	  /* ACT_TXN: it first deletes from its key on, so the key changes twice */
	int64_t number;	  /* a revision, a TTL, a watcher's number */
	int64_t lease;
	int64_t limit;
	union {
		struct {
			uint8_t fields; /* LINK_DELAY ...; 0: --reset */
			struct link link;
		} net;
		struct disk_change disk;
	};
};

typedef VEC(struct action) action_list;

/* The classes of faults that --faults selects. */
enum fault_class : uint8_t {
	CLASS_ALWAYS, /* not a fault, or a repair */
#define CLASS(NAME, word) CLASS_##NAME,
#include "commands/faults/faults.def"
	CLASSES
};
enum { CLASSES_NONE = 1 << CLASS_ALWAYS, CLASSES_ALL = (1 << CLASSES) - 1 };

/* What a schedule may contain. */
struct plan {
	uint64_t events;  /* the number of simulation events in the whole run */
	unsigned allowed; /* a bit for each allowed enum fault_class */
	unsigned usual;	  /* the allowed classes that the weighted choices use */
	bool membership;  /* members are added and removed */
	bool contest;	  /* the leader changes often */
	bool auth;	  /* there are users */
	bool quota;	  /* the storage quota is small */
	bool long_leases; /* leases last long enough for checkpoints */
	uint32_t members;
};

/* Actions that often follow another one, because they matter only in combination. */
struct sequel {
	enum action_kind kinds[12]; /* ends with ACT_KINDS */
	uint32_t least, below;	    /* these bound the random number of events before each action */
	uint32_t first; /* the fewest events before the first action; 0: as for the others */
};

/* The state of a schedule's generator, with counts of the objects that later actions may refer
 * to. */
struct drawing {
	struct prng *g;
	const struct plan *plan;
	unsigned members; /* the number of members, with those that may have been added */
	uint32_t nwrites, nleases, nwatches, nauth;
	const struct sequel *sequel; /* the sequel being generated, or NULL */
	unsigned place;		     /* the index in sequel->kinds */
	uint8_t stalled;	     /* the watcher that was stalled last */
	uint8_t pinned, struck;	     /* the members of the latest watch and fault; 0: unknown */
};

struct weight {
	enum action_kind kind;
	unsigned weight;
	enum fault_class class; /* the weight counts only if it is in plan.usual */
};

static inline unsigned draw_below(struct drawing *d, unsigned n)
{
	return (unsigned)prng_below(d->g, n);
}

static inline uint8_t draw_member(struct drawing *d)
{
	return (uint8_t)(1 + draw_below(d, d->members));
}

/* Chooses a random range of delays, in milliseconds. */
void draw_delay(struct drawing *d, uint32_t *least, uint32_t *most);
/* Returns one of n kinds at random, by weight, or ACT_NOTHING if none of their classes is usual in
 * this plan. */
enum action_kind draw_weighted(struct drawing *d, const struct weight *w, size_t n);

#endif

/* The faults in force, each with the command that made it.
 *
 * The list is read from the simulation's state, so a fault leaves it however it has ended.
 */
#ifndef SHELL_ACCOUNT_ACTIVE_FAULTS_H
#define SHELL_ACCOUNT_ACTIVE_FAULTS_H

#include "sim/cluster/world.h"

/* In the order in which they are undone: a disk is repaired before its member starts. */
enum active_kind {
	ACTIVE_DAMAGE,
	ACTIVE_FULL_DISK,
	ACTIVE_SLOW_DISK,
	ACTIVE_SKEW,
	ACTIVE_CRASH, /* also a deferred kill */
	ACTIVE_UNSTARTED,
	ACTIVE_PAUSE,
	ACTIVE_CUT,
	ACTIVE_MEMBER_LINK, /* what `net` sets */
	ACTIVE_CLIENT_LINK,
	ACTIVE_KIND_COUNT
};

struct active_fault {
	enum active_kind kind;
	uint8_t address, peer; /* a link leads from address to peer */
	bool is_remainder;     /* another fault of its command has ended or been replaced */
	bool is_obsolete;      /* a restore has made its member irrelevant */
	bool is_repaired; /* its member has started since, and cut off the damaged end of its log */
	uint64_t setting; /* changes when the fault is replaced by another of its kind */
	const char *command; /* its text, in the world's heap; NULL: no command made it */
};

/* A background command that renewed a lease until another command ended it, or paused it for too long. */
struct ended_client {
	const char *command; /* "kill r1", in the world's heap */
	const char *name;    /* of its client, such as "A" after `as A` */
	int64_t lease, ms;   /* its lease (0: the slot is unused), and when it was ended */
	uint64_t event;	     /* the last simulation event before that */
	struct bytes key;    /* the key of a `lock` or `elect`, in the world's heap; else empty */
};

enum { ENDED_CLIENTS = 4, NAMED_PAUSES = 5 };

/* A zeroed list is empty.  It owns nothing, so assignment copies it. */
struct active_faults {
	const struct active_fault *v; /* immutable, in the world's heap; sorted by kind */
	size_t n;
	struct ended_client clients[ENDED_CLIENTS]; /* newest first */
	const char *paused_clients[NAMED_PAUSES];   /* the names of the first few; then NULL */
};

/* Reads the faults from the world.  New ones get `command`, which is in its heap or NULL. */
void active_faults_update(struct active_faults *faults, const struct world *w, const char *command);
/* Adds an ended client as the newest.  Only the last ENDED_CLIENTS are kept. */
void active_faults_add_client(struct active_faults *faults, struct ended_client client);

/* Returns true if the fault lets an fsync take 10 ms or more.  A healthy disk stays below that. */
bool active_fault_is_slow_disk(const struct active_fault *f);
/* Returns true if all faults are cut links or kills that `restart` can undo, and a voter has applied
 * every removal.  The links and the running members alone then decide what the cluster can do, and only
 * then may an explanation promise success. */
bool active_faults_are_simple(const struct active_faults *faults, const struct world *w);
/* Appends the commands that undo the faults in force, as in "`restart S2 S3`, `heal`", and returns
 * the number of commands.  A member whose restored directory would join the newest cluster gets
 * `start`.  It skips corruption, crashes that `restart` cannot undo, a paused member that has a
 * successor, and the members of a cluster that a restore has replaced and of which nothing runs. */
size_t active_faults_put_undo(struct buf *out, const struct active_faults *faults,
			      const struct world *w);

#endif

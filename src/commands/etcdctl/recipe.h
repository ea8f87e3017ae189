/* What lock and elect share (etcd: clientv3/concurrency): a session, which is a lease that is kept
 * alive, a key under a prefix with the lease's number in its name, and waiting until it is the
 * oldest one there.
 *
 *   grant a lease
 *   txn: put the key if it is not there
 *   is there an older key?  watch the next older one until it is deleted, and ask again
 */
#ifndef ETCDCTL_RECIPE_H
#define ETCDCTL_RECIPE_H

#include "shell/interpreter/command.h"

/* The state of such a job. */
struct recipe {
	void (*next)(struct shell *s, struct job *j); /* when the step under way is done */
	bool is_lock;				      /* else an election */
	bool keeps_alive;     /* this job only renews the lease of another one's session */
	uint64_t holder;      /* the turn of that other job, once it is known */
	int64_t lease;	      /* of the session; 0: none yet */
	int64_t rev;	      /* create_revision of the key; 0: it is not there */
	enum error error;     /* that ended its wait, and is reported once its key is deleted */
	struct bytes prefix;  /* "NAME/" */
	struct bytes key;     /* "NAME/LEASEHEX" */
	struct bytes value;   /* of an election: the proposal */
	struct bytes before;  /* the key that must go first */
	struct bytes command; /* what is run while the lock is held */
};

/* NULL until recipe_open. */
struct recipe *recipe(const struct job *j);

/* Opens a session with a lease of ttl seconds, then calls opened.  The job's name is that of the
 * lock or election. */
void recipe_open(struct shell *s, struct job *j, struct bytes name, int64_t ttl,
		 void (*opened)(struct shell *, struct job *));
/* Puts the key and waits until no older one is left; then asks for it, and calls won with the
 * answer. */
void recipe_acquire(struct shell *s, struct job *j, void (*won)(struct shell *, struct job *));
/* Asks for the oldest key under the prefix. */
void recipe_ask_oldest(struct shell *s, struct job *j,
		       void (*resume)(struct shell *, struct job *));
/* Deletes the key.  The job ends with that, and fails if the deletion does. */
void recipe_release(struct shell *s, struct job *j);

#endif

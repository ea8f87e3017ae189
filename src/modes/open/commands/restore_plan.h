/* Which version of each key `undelete` restores, and which objects it leaves out.
 *
 * A script gets only plain keys, and manifests only Kubernetes objects.  An object that is put into
 * etcd bypasses the API server's encryption and allocators, and can keep that server from starting. */
#ifndef INSPECT_RESTORE_PLAN_H
#define INSPECT_RESTORE_PLAN_H

#include "commands/history/store.h"
#include "kube/object/tree.h"

/* In the order in which kubectl must create them. */
enum restore_stage : uint8_t {
	STAGE_NAMESPACE,
	STAGE_DEFINITION,
	STAGE_CLAIM, /* before the workloads, which would otherwise get empty ones */
	STAGE_DATA,
	STAGE_WORKLOAD,
	STAGE_TOKEN /* Kubernetes deletes a token Secret whose ServiceAccount is missing */
};

/* A plain key has only the first two fields. */
struct restore_item {
	struct change_head last;    /* the change by which the key was selected */
	const struct change *value; /* NULL: it is compacted */
	int64_t intact_at;    /* the last revision before its deletion, or its namespace's, began */
	cJSON *identity;      /* uid and ownerReferences; NULL: not a readable object */
	const char *left_out; /* why it must not be restored; else NULL */
	bool generated;	      /* it stays deleted, and is left to its controller */
	enum restore_stage stage;
};

enum restore_format { RESTORE_SCRIPT, RESTORE_MANIFESTS };

/* Set the first four fields, and zero the rest. */
struct restore_plan {
	const struct store *store;
	const struct store *target; /* the store that gets the items, as far as it is known */
	int64_t revision; /* at which the items existed; 0: they are selected by their deletions */
	enum restore_format format;
	bool replaces; /* the manifest is for an object that an open file still has */
	VEC(struct restore_item) items;
	VEC(struct bytes) other_keys; /* the selected keys that need the other format */
	struct buf warnings;	      /* a line each, safe for a terminal */
	size_t leased; /* keys that the script writes without the lease that they had */
};

/* Adds a key by its deletion, or by a put. */
void restore_plan_add(struct restore_plan *plan, const struct change *c);
/* Sorts the items into the order in which they are written. */
void restore_plan_order(struct restore_plan *plan);
void restore_plan_warn(struct restore_plan *plan, struct bytes key, const char *text);
/* Warns if the item's key had an earlier life, and names the --rev that selects it. */
void restore_plan_warn_of_earlier_copy(struct restore_plan *plan, const struct restore_item *item);
/* Warns of the first item whose earlier life ended at revision `since` or later, without naming a --rev, and
 * counts the others. */
void restore_plan_warn_of_earlier_copies(struct restore_plan *plan, int64_t since);
/* Warns if c puts or deletes a claim that the target has too, but without the same volume. */
void restore_plan_warn_of_new_claim(struct restore_plan *plan, const struct change *c);
/* Appends a comment line on the origin of the item's value, and warns if that value is in doubt. */
void restore_plan_put_comment(struct buf *out, struct restore_plan *plan,
			      const struct restore_item *item);
void restore_plan_free(struct restore_plan *plan);

/* The change with which a deleted namespace began to terminate; NULL: that is not known. */
const struct change *restore_termination_start(const struct store *s,
					       const struct change *deletion);
/* Did change a happen before change b? */
bool restore_precedes(const struct store *s, const struct change *a, const struct change *b);
/* The caller frees the object.  NULL: c is NULL, or its value is not a readable object. */
cJSON *restore_read_object(const struct store *s, const struct change *c);
/* Returns true if c is the put of a readable object that has a deletionTimestamp.  c may be NULL. */
bool restore_is_terminating(const struct store *s, const struct change *c);
/* Returns true if the key is that of a PersistentVolumeClaim. */
bool restore_is_claim(struct bytes key);
/* Is `claim`, the object at `key`, the claim of a Pod's ephemeral volume?  False for NULL. */
bool restore_is_ephemeral(struct bytes key, const cJSON *claim);
/* Appends the key of the namespace of an object. */
void restore_put_namespace_key(struct buf *out, struct bytes key);

/* restore_owners.c */

/* Decides from their owners and claims which objects are generated or left out.  Call it after the
 * last restore_plan_add. */
void restore_plan_follow_owners(struct restore_plan *plan);

#endif

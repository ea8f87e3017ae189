/* Which version of each key `undelete` writes, and in which order it and `diff --script` write
 * objects, so that Kubernetes keeps them. */
#ifndef HISTORY_RESTORE_PLAN_H
#define HISTORY_RESTORE_PLAN_H

#include "commands/history/store.h"
#include "kube/object/tree.h"

/* Controllers create these from their owners. */
#define GENERATED_KINDS BYTES("po,rs,job,endpointslices,controllerrevisions")

enum owner_state { OWNER_NONE, OWNER_EXISTS, OWNER_RESTORED, OWNER_MISSING };

/* In the order in which a script writes them; restore_order.c gives the reasons. */
enum restore_stage {
	STAGE_DEFINITION,
	STAGE_CLAIM,
	STAGE_ACCOUNT,
	STAGE_DATA,
	STAGE_WORKLOAD,
	STAGE_REFERRER, /* a PersistentVolume, or the token Secret of a ServiceAccount */
	STAGE_NAMESPACE
};

struct restore_item {
	struct change_head last;       /* the change by which the key was selected */
	const struct change *value;    /* NULL: it is compacted */
	const struct change *replaced; /* the put that the script overwrites; NULL: none */
	cJSON *identity;  /* uid and ownerReferences; NULL: it is not a readable object */
	bool terminating; /* no version without a deletionTimestamp is left */
	bool encrypted;
	bool owns_claims;     /* a StatefulSet whose deletion deletes its claims */
	bool retained;	      /* it is written with the policy Retain */
	bool detached;	      /* the script writes it without its ownerReferences */
	const char *left_out; /* why it must not be restored; else NULL */
	enum owner_state owner;
	enum restore_stage stage;
	/* A family is an object and the dependents that the script writes with it or after it. */
	struct family {
		struct bytes key; /* of that object */
		enum restore_stage stage;
		int generation; /* 0: that object; 1: it owns this one; ... */
	} family;
};

enum restore_format { RESTORE_SCRIPT, RESTORE_MANIFESTS };

/* Begin with {.store = ...}. */
struct restore_plan {
	const struct store *store;
	int64_t revision; /* that `diff` restores; 0: the items are from several */
	VEC(struct restore_item) items;
	struct buf warnings; /* a line each, safe for a terminal */
	size_t leased;	     /* keys that the script writes without the lease that they had */
};

/* Adds a key by its deletion, or by a put. */
void restore_plan_add(struct restore_plan *plan, const struct change *c);
/* Adds a put that is written as it is, in place of the target's put `replaced`, which may be NULL. */
void restore_plan_add_put(struct restore_plan *plan, const struct change *put,
			  const struct change *replaced);
/* Warns of missing namespaces and CRDs.  `target` is the store that the items will be written to, as
 * far as it is known. */
void restore_plan_check(struct restore_plan *plan, const struct store *target);
void restore_plan_warn(struct restore_plan *plan, struct bytes key, const char *text);
/* Warns if some values are encrypted, so that their owners are unknown. */
void restore_plan_warn_of_unread(struct restore_plan *plan);
void restore_plan_free(struct restore_plan *plan);

/* The change with which a deleted namespace began to terminate; NULL: that is not known. */
const struct change *restore_termination_start(const struct store *s,
					       const struct change *deletion);
/* Did change a happen before change b? */
bool restore_precedes(const struct store *s, const struct change *a, const struct change *b);
/* The caller frees the object.  NULL: c is NULL, or its value is not a readable object. */
cJSON *restore_read_object(const struct store *s, const struct change *c);
/* Returns the item's value as a script writes it: `value`, or an edited copy in the empty `edited`. */
struct bytes restore_edit_value(const struct restore_item *item, struct bytes value,
				struct buf *edited);
/* Appends the key of the namespace of an object. */
void restore_put_namespace_key(struct buf *out, struct bytes key);

/* restore_claims.c */

/* Leaves out the items that could make Kubernetes delete live data and cannot be edited, and reports
 * those that get the policy Retain.  Each item's `owner` must be set. */
void restore_plan_protect_data(struct restore_plan *plan, const struct store *target,
			       enum restore_format format);

/* restore_order.c */

/* Finds the owners, calls restore_plan_protect_data, and sorts the items. */
void restore_plan_order(struct restore_plan *plan, const struct store *target,
			enum restore_format format);
/* Returns true if the value is neither a Kubernetes object nor encrypted, so it has no family. */
static inline bool restore_is_plain(const struct restore_item *item)
{
	return !item->identity && !item->encrypted;
}

/* The items that a script writes in one transaction.  Begins zeroed. */
struct restore_group {
	const struct restore_item *first; /* NULL: it is empty */
	size_t compares, bytes;
};

/* Adds an item that needs so many compares and bytes.  Returns false, and leaves the group unchanged,
 * if the item must begin another one.  An empty group takes any item. */
bool restore_group_add(struct restore_group *group, const struct restore_item *item,
		       size_t compares, size_t bytes);

#endif

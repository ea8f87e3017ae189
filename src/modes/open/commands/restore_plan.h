/* Which version of each key `undelete` writes, which objects it leaves out, and in which order it
 * writes the others, so that Kubernetes keeps them. */
#ifndef INSPECT_RESTORE_PLAN_H
#define INSPECT_RESTORE_PLAN_H

#include "commands/history/store.h"
#include "kube/object/tree.h"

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
	struct change_head last;    /* the change by which the key was selected */
	const struct change *value; /* NULL: it is compacted */
	int64_t intact_at; /* the last revision before its deletion, or its namespace's, began */
	cJSON *identity;   /* apiVersion, uid and ownerReferences; NULL: not a readable object */
	bool terminating;  /* no version without a deletionTimestamp is left */
	bool encrypted;
	bool detached;		 /* a claim that is written without its ownerReferences */
	const char *retained;	 /* the names of the policies that become Retain; NULL: none */
	bool generated;		 /* it stays deleted, and is left to its controller */
	const char *left_out;	 /* why it must not be restored; else NULL */
	const char *claims_lost; /* why it would lack a claim that it needs; else NULL */
	/* If not empty, the key of an owner that the same run of the script must create. */
	struct bytes new_owner;
	/* The script fails if it has not created that owner, and the item is absent. */
	bool required;
	enum restore_stage stage;
	/* A family is an object and the dependents that the script writes with it or after it. */
	struct family {
		struct bytes key; /* of that object */
		enum restore_stage stage;
		int generation; /* 0: that object; 1: it owns this one; ... */
	} family;
};

enum restore_format { RESTORE_SCRIPT, RESTORE_MANIFESTS };

/* Set the first three fields, and zero the rest. */
struct restore_plan {
	const struct store *store;
	int64_t revision; /* at which the items existed; 0: they are selected by their deletions */
	enum restore_format format;
	bool replaces; /* the manifest is for an object that an open file still has */
	VEC(struct restore_item) items;
	struct buf warnings; /* a line each, safe for a terminal */
	size_t leased;	     /* keys that the script writes without the lease that they had */
};

/* Adds a key by its deletion, or by a put. */
void restore_plan_add(struct restore_plan *plan, const struct change *c);
/* Warns of missing namespaces and CRDs, and leaves the objects of terminating ones out of a script.
 * `target` is the store that the items will be written to, as far as it is known.  Call it before
 * restore_plan_follow_owners. */
void restore_plan_check(struct restore_plan *plan, const struct store *target);
/* Leaves out the custom resources whose version their CRD in `target` lacks.  Call it before
 * restore_plan_follow_owners, and only for a script. */
void restore_plan_check_versions(struct restore_plan *plan, const struct store *target);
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
/* Returns true if c is the put of a readable object that has a deletionTimestamp.  c may be NULL. */
bool restore_is_terminating(const struct store *s, const struct change *c);
/* Returns true if the key is that of a PersistentVolumeClaim. */
bool restore_is_claim(struct bytes key);

/* Returns true if the value is neither a readable object nor encrypted, so it has no family. */
static inline bool restore_is_plain(const struct restore_item *item)
{
	return !item->identity && !item->encrypted;
}

/* restore_owners.c */

/* Decides from their owners which items are generated or left out, and sets the families.  Call it
 * after the last restore_plan_add. */
void restore_plan_follow_owners(struct restore_plan *plan, const struct store *target);

/* restore_order.c */

/* Sorts the items, whose families must be set, into the order in which they are written. */
void restore_plan_order(struct restore_plan *plan);

/* The items that a script writes in one transaction.  Begins zeroed. */
struct restore_group {
	const struct restore_item *first; /* NULL: it is empty */
	size_t keys, bytes;
};

/* Adds an item that needs so many bytes.  Returns false, and leaves the group unchanged, if the item
 * must begin another one.  An empty group takes any item. */
bool restore_group_add(struct restore_group *group, const struct restore_item *item, size_t bytes);

#endif

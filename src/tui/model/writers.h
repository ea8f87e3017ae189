/* Who has written to etcd through Kubernetes: one lane for each writer, one cell for each run of
 * similar writes.  The data is that of `show writes`, with the state of each program. */
#ifndef TUI_MODEL_WRITERS_H
#define TUI_MODEL_WRITERS_H

#include "kube/components/view.h"

enum { WRITER_LANES_MAX = 16, WRITER_CELLS_MAX = 48 };

/* Lanes are listed in this order, which is the order in which a Pod passes through them. */
enum writer_class {
	WRITER_USER,
	WRITER_API_SERVER,
	WRITER_MANAGER,
	WRITER_CONTROLLER,
	WRITER_SCHEDULER,
	WRITER_KUBELET,
	WRITER_OTHERS /* etcd itself, and the writers for which there is no lane */
};

struct writer_lane {
	char name[48];
	enum writer_class class;
	enum kube_condition condition;
	bool elects, leads; /* as in struct kube_actor_view */
	int64_t first;	    /* the oldest revision in its cells; INT64_MAX: it has none */
};

enum writer_change { WRITER_CREATES, WRITER_UPDATES, WRITER_DELETES };

struct writer_cell {
	int lane;
	struct bytes kind; /* "Pod"; for other keys, the last part of the key */
	enum writer_change change;
	unsigned count;	  /* the number of writes in the cell */
	int64_t revision; /* the revision of its first write */
	bool is_new;	  /* the current step made these writes */
};

/* Owns nothing; valid until the world changes. */
struct writers {
	struct writer_lane lanes[WRITER_LANES_MAX];
	int nlanes;
	struct writer_cell cells[WRITER_CELLS_MAX]; /* by revision */
	int ncells;
	bool only_creations; /* the step wrote nothing, so the cells tell who created what */
};

struct writers_query {
	int64_t last;	     /* the store's revision */
	int64_t before_step; /* later revisions are new */
	struct bytes keys;   /* the filter of `set keys` (subject_keys); may be empty */
	bool unfolded;	     /* include heartbeats and Events */
	int lanes;	     /* the maximum number of lanes, at least 2 */
};

/* Fills `out` from the recent writes.  Programs that are down or paused get lanes first, and then
 * the latest writers. */
void writers_read(struct writers *out, const struct world *w, const struct writers_query *q);
/* Joins the equal cells of each lane even if others lie between them, to save space. */
void writers_join(struct writers *ws);

#endif

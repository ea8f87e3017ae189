/* Keeps the observation's store: counts the keys, lists them without values at that revision if
 * they are few enough, and watches from the next one.  A hidden value is masked before it is stored. */
#ifndef CONNECT_MIRROR_H
#define CONNECT_MIRROR_H

#include "modes/connect/client/watch.h"
#include "modes/connect/observe/story.h"

enum mirror_phase { MIRROR_COUNTING, MIRROR_LISTING, MIRROR_WATCHING, MIRROR_STOPPED };

struct mirror {
	struct remote *remote;
	struct story *story;
	struct key_range range;
	enum mirror_phase phase;
	struct request request;
	struct remote_call call;
	int64_t retry_ms;
	VEC(const struct row *) listed;
	size_t listed_bytes;
	int64_t count;	     /* of the keys, when the listing began */
	bool may_be_intact;  /* the watch ended only because a quiet prefix was compacted */
	int64_t progress_ms; /* when progress was last requested */
	int64_t in_step_ms;  /* when the watch was last known to have all events */
	struct remote_watch watch;
	bool is_widened; /* the watch covers all keys instead of `range`, to find the past's end */

	uint64_t loaded_bytes;	/* since the start */
	uint64_t trimmed_bytes; /* loaded_bytes at the last trim */
	int64_t trimmed_revision;
	int64_t checked_ms, checked_revision; /* for noticing a restore */
	bool hid_secret, skipped_keys;	      /* at any time */
};

/* The range must outlive the mirror. */
void mirror_init(struct mirror *m, struct remote *r, struct story *story, struct key_range range);
void mirror_free(struct mirror *m);
/* Returns how many keys a page should have.  A member reads their values, though it sends none. */
int64_t mirror_page_keys(const struct mirror *m);
/* Are the keys ascending and inside the range?  Otherwise a listing might never end. */
bool range_fits_request(const struct range_response *page, const struct range_request *request);
/* Is the first count pending, whose response sets the revision at which the store begins? */
bool mirror_awaits_first_revision(const struct mirror *m);
/* Returns a static sentence, after a space, on what --rev needs from this server; "" if nothing. */
const char *mirror_replay_needs(const struct mirror *m);
/* Call after remote_turn. */
void mirror_turn(struct mirror *m);

#endif

/* Finds out what a command would send, by running it against an endpoint without a network. */
#ifndef CONNECT_DRY_RUN_H
#define CONNECT_DRY_RUN_H

#include "modes/connect/client/remote.h"
#include "shell/interpreter/shell.h"
#include "sim/cluster/client/endpoint.h"

struct dry_run {
	struct heap *heap;	     /* set by the caller; gets the keys of `deletes` */
	const struct remote *remote; /* may be set by the caller, to resolve members */
	enum access needed;
	struct request last;	 /* that is not a read; its pointers are invalid */
	member_set members;	 /* that such requests are addressed to */
	const char *usage_error; /* in the heap, if every version of etcdctl rejects the line */
	bool valid;		 /* in some version */
	bool sends;		 /* any request */
	VEC(struct key_range) deletes; /* ranges, in any branch; the caller frees the vector */
};

/* Adds what the line would do to *d.  False: it exceeds `allow`, or is a write that looks
 * mistyped, and err says so. */
bool dry_run_check(struct dry_run *d, const struct command_line *l, enum access allow,
		   struct buf *err);
/* Tells a shell the IDs of the members, for commands that take a member's name. */
void shell_set_member_ids(struct shell *shell, const struct remote *r);
/* Converts the addresses of a call. */
member_set members_at(const uint8_t *addresses, size_t n);
/* Returns a shell whose requests all go to an endpoint of this kind.  The endpoint's state is the
 * pointer `owner`.  Free with shell_free. */
struct shell *shell_for_endpoint(const struct endpoint_kind *kind, void *owner, unsigned version);

#endif

/* P1, E1 and K1 as arguments of the fault commands. */
#ifndef SIMULATOR_ENDPOINTS_TARGETS_H
#define SIMULATOR_ENDPOINTS_TARGETS_H

#include "shell/interpreter/command.h"

struct endpoint_targets {
	bool named[ADDRESS_END];
	unsigned count;
	struct parsed rest; /* the command line without them; it owns no memory */
};

/* Separates the endpoints among a command's arguments from the other names. */
struct endpoint_targets endpoint_targets_read(struct shell *s, const struct parsed *p);
/* Fails the job and returns false unless all named endpoints are up, or all are down if `up` is
 * false. */
bool endpoint_targets_are(struct shell *s, struct job *j, const struct endpoint_targets *t,
			  bool up);
/* Fails the job and returns false if a flag that only members take is given with an endpoint.
 * `flag` is its index in j->row->flags. */
bool endpoint_targets_lack(struct shell *s, struct job *j, const struct endpoint_targets *t,
			   size_t flag);
/* Kills the named endpoints, which must be up. */
void endpoint_targets_kill(struct shell *s, const struct endpoint_targets *t);
/* Starts the named endpoints, and fails the job if one does not start. */
void endpoint_targets_restart(struct shell *s, struct job *j, const struct endpoint_targets *t);

#endif

/* The members' roles at the start of a step, for code that reads the trace from there. */
#ifndef SESSION_PLAYER_ROLES_H
#define SESSION_PLAYER_ROLES_H

#include <stddef.h>
#include <stdint.h>

struct player;

/* Bit i stands for member i.  During a partition, several members may consider themselves leader. */
struct member_roles {
	uint16_t leaders, down, paused;
};

/* Returns the roles at the start of step k, which must have begun.  Step 0 has those of a new
 * cluster. */
struct member_roles player_step_roles(const struct player *p, size_t k);

#endif

/* The roles of the members where a step began, for those who read the trace from there on. */
#ifndef SESSION_PLAYER_ROLES_H
#define SESSION_PLAYER_ROLES_H

#include <stddef.h>
#include <stdint.h>

struct player;

/* Bit i stands for member i.  During a partition, several members may consider themselves leader. */
struct member_roles {
	uint16_t leaders, down;
};

/* Step k must have begun.  For step 0, the roles with which a cluster starts. */
struct member_roles player_step_roles(const struct player *p, size_t k);

#endif

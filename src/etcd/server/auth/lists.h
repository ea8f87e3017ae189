/* Changes the lists of users and roles, for auth.c.  These functions validate nothing, and do not
 * advance the auth revision. */
#ifndef SERVER_AUTH_LISTS_H
#define SERVER_AUTH_LISTS_H

#include "etcd/server/auth/auth.h"

/* These store a shallow copy of the user or role under `name`, or delete the name if given NULL. */
void auth_set_user(struct auth *a, struct heap *h, struct bytes name, const struct auth_user *u);
void auth_set_role(struct auth *a, struct heap *h, struct bytes name, const struct auth_role *r);
/* Gives the user a role, which the user must not have yet, and stores the user. */
void auth_grant(struct auth *a, struct heap *h, struct auth_user u, struct bytes role);
/* Removes a role, which the user must have, and stores the user. */
void auth_revoke(struct auth *a, struct heap *h, struct auth_user u, struct bytes role);
void auth_revoke_from_all(struct auth *a, struct heap *h, struct bytes role);
/* These change the caller's copy of a role; store it afterwards with auth_set_role.  The second
 * removes all permissions for exactly this range. */
void auth_add_permission(struct heap *h, struct auth_role *r, const struct permission *add);
void auth_drop_permissions(struct heap *h, struct auth_role *r, struct key_range range);

#endif

/* Users, roles and what they may touch, as one member has applied them (etcd: auth/store.go,
 * range_perm_cache.go).
 *
 * A value: copying the struct after heap_freeze() copies it (base/heap.h).  Every change moves the
 * auth revision on; a request that was taken under an older one is refused when applied.
 */
#ifndef SERVER_AUTH_AUTH_H
#define SERVER_AUTH_AUTH_H

#include "etcd/api/range_tree.h"
#include "etcd/api/request.h"
#include "base/heap.h"

/* An array may change in place in the epoch in which it was made; all 0: it may not. */
struct auth_room {
	uint32_t epoch, cap;
};

struct auth_user {
	struct bytes name;
	struct bytes password;
	bool no_password;
	const struct bytes *roles; /* in order */
	size_t nroles;
	struct auth_room room;
};

struct auth_role {
	struct bytes name;
	const struct permission *permissions; /* by key */
	size_t npermissions;
	struct auth_room room;
};

struct auth {
	bool enabled;
	uint64_t revision;		/* counts from 1 */
	struct range_tree users, roles; /* by name */
	size_t nusers, nroles;
	struct range_tree grants; /* by role: the users who have it, or had */
	uint64_t ngrants;	  /* ever made */
};

/* The user or role of a name; NULL: none.  Valid until the next change. */
const struct auth_user *auth_find_user(const struct auth *a, struct bytes name);
const struct auth_role *auth_find_role(const struct auth *a, struct bytes name);
/* The i-th by name, from 0 to nusers - 1 or nroles - 1. */
const struct auth_user *auth_user_at(const struct auth *a, size_t i);
const struct auth_role *auth_role_at(const struct auth *a, size_t i);
bool auth_has_role(const struct auth_user *u, struct bytes role);
/* Adds one that was found elsewhere.  Its names and keys must live as long as the heap. */
void auth_load_user(struct auth *a, struct heap *h, struct auth_user u);
void auth_load_role(struct auth *a, struct heap *h, struct auth_role r);

/* Carries out a request that is about authentication; out->auth gets what was asked for. */
enum error auth_apply(struct auth *a, struct heap *h, const struct request *req,
		      unsigned etcd_version, struct response *out);
/* Returns the error with which that version rejects the request before auth_apply, or ERR_NONE. */
enum error auth_check_arguments(const struct request *req, unsigned etcd_version);
/* Is it the user's password? */
enum error auth_check_password(const struct auth *a, struct bytes user, struct bytes password);

/* These return why the user is refused; ERR_NONE while authentication is off. */
enum error auth_check_admin(const struct auth *a, struct bytes user);
/* Checks an entry as it is applied: most changes of users and roles are for administrators. */
enum error auth_check_admin_entry(const struct auth *a, const struct request *req,
				  unsigned etcd_version);
/* The keys that a put, delete, range or transaction touches.  revision: of the member that took it;
 * checks_reads: also check a transaction's ranges (see server_is_heard). */
enum error auth_check_keys(const struct auth *a, const struct request *req, uint64_t revision,
			   bool checks_reads);
/* Writing one key, reading a range. */
enum error auth_check_key(const struct auth *a, struct bytes user, uint64_t revision,
			  struct bytes key);
enum error auth_check_range(const struct auth *a, struct bytes user, uint64_t revision,
			    struct key_range r);

#endif

/* Tokens of logins, as etcd's simple ones (etcd: auth/simple_token.go).
 *
 * They live at the edge: the cluster and the recording only learn who was logged in.  A token ends
 * ttl_ms after its last use, with its user's password, and at a member that has restarted.
 * The client then hears "invalid auth token" and logs in again.
 */
#ifndef SERVE_TOKENS_H
#define SERVE_TOKENS_H

#include "modes/serve/transport/traffic.h"
#include "sim/cluster/world.h"

struct token {
	char text[TOKEN_SIZE];	   /* random digits, a dot, its place */
	struct buf user, password; /* copies: a step back can free the world's heap */
	int64_t used_ms;
	uint32_t life[MEMBERS_MAX];
};

struct tokens {
	VEC(struct token) ring;
	size_t issued;
	int64_t ttl_ms;
};

/* A token for a user whom that member has just let in; valid until the next call. */
const char *tokens_issue(struct tokens *t, const struct world *w, unsigned member,
			 struct bytes user);
/* The user of a token at that member, until the next call; p NULL: it is not valid there. */
struct bytes tokens_user(struct tokens *t, const struct world *w, unsigned member,
			 const char *text);
/* Ends all tokens and frees their memory. */
void tokens_clear(struct tokens *t);

#endif

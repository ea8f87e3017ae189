/* Tokens (tokens.h). */
#include "modes/serve/tokens.h"

#include <stdio.h>

#include "modes/net/openssl.h"
#include "modes/serve/passwords.h"

enum { TOKENS_MAX = 65536, DIGITS = 32 };
/* A member that does not run now learns of the login when it catches up. */
#define NEXT_LIFE UINT32_MAX

static void token_free(struct token *k)
{
	buf_free(&k->user);
	buf_free(&k->password);
}

const char *tokens_issue(struct tokens *t, const struct world *w, unsigned member,
			 struct bytes user)
{
	const struct auth_user *u = auth_find_user(&world_member(w, member)->auth, user);
	size_t place = t->issued++ % TOKENS_MAX;
	struct token fresh = {.used_ms = w->now_ms};

	if (u) { /* else the user was deleted while the answer was under way */
		buf_put_bytes(&fresh.user, u->name);
		buf_put_bytes(&fresh.password, u->password);
	}
	random_hex(fresh.text, DIGITS + 1);
	snprintf(fresh.text + DIGITS, sizeof fresh.text - DIGITS, ".%zu", place);
	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		fresh.life[i] =
		    i < w->nmembers && w->members[i]->raft ? w->members[i]->life : NEXT_LIFE;
	if (place == t->ring.n)
		vec_push(&t->ring, (struct token){0});
	token_free(&t->ring.v[place]);
	t->ring.v[place] = fresh;
	return t->ring.v[place].text;
}

struct bytes tokens_user(struct tokens *t, const struct world *w, unsigned member, const char *text)
{
	size_t place = strlen(text) > DIGITS ? strtoul(text + DIGITS + 1, NULL, 10) : SIZE_MAX;
	const struct member *m = world_member(w, member);

	if (place >= t->ring.n || openssl.CRYPTO_memcmp(text, t->ring.v[place].text, DIGITS) != 0)
		return (struct bytes){0};
	struct token *k = &t->ring.v[place];
	const struct auth_user *u = auth_find_user(&m->auth, buf_bytes(&k->user));
	if (k->life[member - 1] == NEXT_LIFE)
		k->life[member - 1] = m->life;
	if (!u || !bytes_eq(u->password, buf_bytes(&k->password)) ||
	    k->life[member - 1] != m->life || w->now_ms - k->used_ms > t->ttl_ms)
		return (struct bytes){0};
	k->used_ms = w->now_ms;
	return buf_bytes(&k->user);
}

void tokens_clear(struct tokens *t)
{
	for (size_t i = 0; i < t->ring.n; i++)
		token_free(&t->ring.v[i]);
	vec_free(&t->ring);
	t->issued = 0;
}

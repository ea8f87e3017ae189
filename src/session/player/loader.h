/* Prepares a script for a player, in parts if it is long.  Mistakes are reported now, not when they
 * are reached.  player_load does all of it at once. */
#ifndef SESSION_PLAYER_LOADER_H
#define SESSION_PLAYER_LOADER_H

#include "session/player/player.h"
#include "session/script/resolver.h"

/* It must not move.  Once the resolver is done, resolver.script is for player_load_checked. */
struct player_loader {
	struct resolver resolver;
	const struct player *player;
	struct player *rehearsal; /* owned; NULL until it is needed */
};

void player_loader_init(struct player_loader *l, const struct player *p, const struct scope *s);
/* Like resolver_read.  An empty script is an error. */
bool player_loader_read(struct player_loader *l, size_t items, struct buf *err);
void player_loader_free(struct player_loader *l);

#endif

/* Prepares a script for a player, in parts if it is long.  Mistakes are reported now, not when they
 * are reached.  player_load does all of it at once. */
#ifndef SESSION_PLAYER_LOADER_H
#define SESSION_PLAYER_LOADER_H

#include "session/player/player.h"
#include "session/script/resolver.h"

/* The struct's address must not change.  Once the resolver is done, pass resolver.script to
 * player_load_checked. */
struct player_loader {
	struct resolver resolver;
	const struct player *player;
	struct player *rehearsal; /* owned; NULL until it is needed */
};

/* Begins to load the script `s` for p.  Both must stay valid until the resolver is done.  Free the
 * loader with player_loader_free. */
void player_loader_init(struct player_loader *l, const struct player *p, const struct scope *s);
/* Reads up to `items` further items.  Returns false, with a message in `err`, if the script is
 * invalid or empty. */
bool player_loader_read(struct player_loader *l, size_t items, struct buf *err);
void player_loader_free(struct player_loader *l);

#endif

/* The commands for which `etcdscope run` would fail.  A move prints no output, so they are collected. */
#ifndef SESSION_PLAYER_FAILURES_H
#define SESSION_PLAYER_FAILURES_H

#include "session/player/player.h"

struct player_failures {
	struct buf messages; /* "NAME:LINE: ..." for each line of a loaded script among them */
	size_t rejections;   /* of those lines */
	int exit;	     /* the status of its `exit` */
	bool has_violation;  /* any command has violated an invariant */
};

/* Returns the failures since the last call.  The caller frees their messages. */
struct player_failures player_take_failures(struct player *p);

#endif

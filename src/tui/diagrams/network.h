/* The network below the members' cards: who can reach whom, and the messages on their way.
 *
 *     ╰────┬────╯      ╰────┬────╯      ╰────┬────╯
 *          ├╌╌ MsgApp 3 ╌╌╌►│            × cut off
 *          ╰────────────────╯
 */
#ifndef TUI_DIAGRAMS_NETWORK_H
#define TUI_DIAGRAMS_NETWORK_H

#include "tui/layout/scene.h"

/* The groups of members that no message can pass between. */
struct sides {
	unsigned count; /* 1: there is no partition */
	unsigned
	    of[MEMBERS_MAX + 1]; /* by member number: from 0, in order of their first members */
};

struct sides network_sides(const struct world *w);
/* Appends "S1 S2 | S3 S4 S5". */
void sides_put(struct buf *out, const struct sides *sides, unsigned members);

/* The column at which a member's card joins the network. */
int network_column(const struct members_layout *l, unsigned member, unsigned members);
void draw_network(const struct world *w, struct canvas *c, const struct members_layout *l);

/* How far along its way a message is drawn while the simulation stands still. */
enum { RESTING_PERCENT = 35 };

struct network_message {
	unsigned from, to;
	const char *text;
	enum style style;
	int lane;    /* messages of different lanes get different rows, as far as there are rows */
	int percent; /* of its way */
};

void draw_network_message(struct canvas *c, const struct members_layout *l, unsigned members,
			  const struct network_message *m);

#endif

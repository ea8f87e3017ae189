/* Named clients that compete for a key, below its values: what each has read, and whose txn won.
 *
 *     A  read mod 2      ▲────────[SUCCESS]
 *     B  read mod 2      ▲──────────────────[FAILURE]
 */
#ifndef TUI_PANES_STORE_CLIENTS_H
#define TUI_PANES_STORE_CLIENTS_H

#include "tui/layout/scene.h"

enum { STORE_CLIENTS_MAX = 3 };

/* Owns nothing; valid until the player moves. */
struct store_clients {
	struct store_client {
		const char *name;
		const struct row *read; /* the last row that it got; NULL: none */
		/* The row that it had read before its last txn, if that txn compares its key; else
		 * NULL. */
		const struct row *relied;
		uint64_t entry; /* the log index of that txn; 0 if there is none */
		bool succeeded; /* that txn's comparisons held */
		uint64_t event; /* the simulation event of that txn's response */
	} v[STORE_CLIENTS_MAX];
	int n; /* 0 unless the commands name at least two */
};

/* Fills `clients` from the recent gets and txns of the clients that are named with `as`. */
void store_clients_read(struct store_clients *clients, const struct scene *s);
/* Draws the first r.h clients, one per row. */
void draw_store_clients(const struct store_clients *clients, const struct scene *s,
			struct canvas *c, struct rect r);

#endif

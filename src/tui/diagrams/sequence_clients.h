/* Gives the clients that are named with `as` lines of their own in the sequence diagram.
 *
 *      others      A         B          ▲S1 LEADER
 *         │        ├─────────┼─── txn ─────►║
 *         │     paused       │              ║
 *         │        ┊         │◄─ SUCCESS ───║
 *
 * These lines divide lane 0, so they change no moment's row.  All other clients share the first line.
 */
#ifndef TUI_DIAGRAMS_SEQUENCE_CLIENTS_H
#define TUI_DIAGRAMS_SEQUENCE_CLIENTS_H

#include "tui/diagrams/sequence.h"

/* Chooses the newest clients of q's moments that fit in `spare` columns, moves their moments to their
 * lines, and moves q->left to the last of these. */
void sequence_add_clients(struct sequence *q, const struct scene *s, int spare);

#endif

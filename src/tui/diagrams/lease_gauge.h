/* A lease as a gauge between its owner and its keys.
 *
 *     node-a ── keep-alive ─► lease 1  ██████░░░░░░░░░ 2 of 5 s ──────► /election/leader
 *                                      granted at 0 s by entry 2; ends at 5 s
 *     B waits, watches A ───► lease 3  █████████░░░░░░ 3 of 5 s ──────► /locks/job/3
 */
#ifndef TUI_DIAGRAMS_LEASE_GAUGE_H
#define TUI_DIAGRAMS_LEASE_GAUGE_H

#include "tui/layout/scene.h"
#include "tui/model/lease_life.h"
#include "tui/model/lock_role.h"

/* What the gauges of a pane share. */
struct gauge_scale {
	int64_t ttl;   /* the longest TTL in seconds, which gets the widest gauge */
	size_t key;    /* the longest list of keys, in bytes */
	bool touching; /* gauges are in neighbouring rows, so they leave a gap between them */
	const struct lock_list *locks;
};

/* Returns the length in bytes of the list of keys beside the lease's gauge, for gauge_scale.key. */
size_t gauge_keys_length(const struct lease_life *life);
/* Draws the gauge in row y.  If `rows` is more than 1, the lease's details follow in the next
 * row. */
void draw_lease_gauge(const struct scene *s, struct canvas *c, int y, int rows,
		      const struct lease_life *life, const struct gauge_scale *scale);

#endif

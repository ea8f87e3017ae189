/* Bars below the store's rows: the file against the quota, a backup, and the watch caches.
 *
 *     file       ██████████████░░░···  524 of 600 kB quota  ░ 102 kB free
 *     backup.db  ███████████████·····  up to revision 3  not in it: web-3
 */
#ifndef TUI_PANES_STORE_GAUGES_H
#define TUI_PANES_STORE_GAUGES_H

#include "tui/layout/scene.h"

/* Returns the number of bars that apply to the scene; each takes one screen row. */
int store_gauge_count(const struct scene *s);
/* Draws the first r.h of them, the most important first. */
void store_draw_gauges(const struct scene *s, struct canvas *c, struct rect r);

#endif

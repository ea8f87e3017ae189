/* WATCH and LEASES: locks, watchers and leases. */
#include <stdio.h>

#include "tui/diagrams/sheet.h"
#include "tui/layout/pane.h"
#include "tui/panes/kube/kubernetes.h"
#include "tui/panes/watch_overview.h"

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	char more[32] = "";

	if (s->kube && s->v->focus != PANE_WATCH) {
		draw_kube_watches(s, c, &watch_pane, r);
		return;
	}
	struct rect before = canvas_clip(c, r);
	size_t hidden = draw_watch_overview(s, c, r);

	canvas_clip(c, before);
	if (hidden)
		snprintf(more, sizeof more, MARK_OMITTED " %zu more", hidden);
	int end = draw_title(s, c, &watch_pane, r.x, r.w, r.h || hidden ? more : "none", "");

	if (titled)
		sheet_revisions(s, c, s->l.title[PANE_WATCH], end - 1, STYLE_NORMAL);
}

const struct pane watch_pane = {
    .number = PANE_WATCH,
    .name = "watch",
    .alias = "leases",
    .title = "WATCH and LEASES",
    .draw = draw,
    .moves = MOVES_SELECTION,
};

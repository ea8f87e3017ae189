/* A member's store.  store.h lists its forms.
 *
 * The pane asks for the rows it draws and no more, so a hundred thousand keys cost what twenty do.
 */
#include <stdio.h>
#include <string.h>

#include "tui/panes/kube/kubernetes.h"
#include "tui/panes/storage/storage.h"
#include "tui/panes/store/store.h"
#include "tui/layout/pane.h"
#include "tui/panes/endpoints/endpoints.h"
#include "sim/cluster/client/address.h"

/* With Kubernetes the pane lists objects, unless an etcdctl command read or compacted rows, or the
 * subject is the stored bytes of the named keys. */
static bool shows_objects(const struct scene *s)
{
	if ((s->keys.n && s->subject == SUBJECT_STORE) || s->v->zoom)
		return false;
	return s->kube && !(s->call && (s->call->req->kind == REQ_RANGE ||
					s->call->req->kind == REQ_COMPACTION));
}

static void draw_tree(const struct scene *s, struct canvas *c, struct rect r)
{
	struct rect before = canvas_clip(c, r);
	char member[16];

	store_draw_tree(s, c, (struct rect){r.x + 1, r.y, r.w - 1, r.h});
	canvas_clip(c, before);
	snprintf(member, sizeof member, "of %s", scene_store_name(s));
	draw_title(s, c, &store_pane, r.x, r.w, member, "← → fold   c bars");
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	(void)titled;
	if (store_shows_tree(s))
		draw_tree(s, c, r);
	else if (s->store_endpoint == ADDRESS_K1)
		draw_kine_table(s, c, store_pane, r);
	else if (s->selection.kind && s->selection.kind != SELECT_MEMBER)
		store_draw_overview(s, c, &store_pane, r);
	else if (s->subject == SUBJECT_DISK && !s->store_endpoint)
		draw_durability(s, c, r);
	else if (s->subject == SUBJECT_LATENCY && !s->store_endpoint)
		draw_latency(s, c, r);
	else if (shows_objects(s) && !s->store_endpoint)
		draw_objects(s, c, &store_pane, r);
	else
		store_draw_overview(s, c, &store_pane, r);
}

const struct pane store_pane = {
    .number = PANE_STORE,
    .name = "store",
    .title = "MVCC STORE",
    .draw = draw,
    .moves = MOVES_SELECTION,
};

/* A member's store.  store.h lists its forms.
 *
 * The pane asks for the rows it draws and no more, so a hundred thousand keys cost what twenty do.
 */
#include <stdio.h>
#include <string.h>

#include "shell/interpreter/screen_setting.h"
#include "tui/panes/kubernetes.h"
#include "tui/panes/storage/storage.h"
#include "tui/panes/store/store.h"
#include "tui/layout/pane.h"
#include "tui/panes/endpoints/endpoints.h"
#include "sim/endpoints/events/events.h"

static bool is_open(const struct scene *s)
{
	return s->v->focus == PANE_STORE && s->v->zoom;
}

/* With Kubernetes the pane lists objects, unless an etcdctl command read or compacted rows, or the
 * subject is the stored bytes of the named keys. */
static bool shows_objects(const struct scene *s)
{
	if (s->keys.n && s->subject == SUBJECT_STORE)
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
	draw_title(s, c, &store_pane, r.x, r.w, member, "← → fold   c cells   ENTER value");
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	(void)titled;
	if (is_open(s))
		draw_tree(s, c, r);
	else if (s->store_endpoint == ADDRESS_K1)
		draw_kine_table(s, c, store_pane, r);
	else if (s->subject == SUBJECT_DISK && !s->store_endpoint)
		draw_durability(s, c, r);
	else if (s->subject == SUBJECT_LATENCY && !s->store_endpoint)
		draw_latency(s, c, r);
	else if (shows_objects(s) && !s->store_endpoint)
		draw_objects(s, c, &store_pane, r);
	else
		store_draw_overview(s, c, &store_pane, r);
}

static void print(const struct scene *s, struct canvas *c, struct rect r)
{
	store_draw_tables(s, c, (struct rect){r.x + 1, r.y, r.w - 1, r.h}, store_of(s));
}

/* ---- the row ---- */

enum { BESIDE_TEXTS = 56 };

/* Room for the newest rows, and for all keys and rows with their heads. */
static void whole(const struct world *w, int *columns, int *rows)
{
	w = endpoint_backend(w, w->cfg.view);
	const struct mvcc *m = &world_member(w, world_view(w))->store;
	uint64_t n = mvcc_row_count(m), all = n + (uint64_t)mvcc_index_count(m) + 4;
	size_t key = 0, value = 0;

	for (uint64_t i = n > PICTURE_ROWS ? n - PICTURE_ROWS : 0; i < n; i++) {
		const struct row *row = mvcc_row(m, i);
		key = row_key(row).n > key ? row_key(row).n : key;
		value = row_value(row).n > value ? row_value(row).n : value;
	}
	size_t wide = key + value + BESIDE_TEXTS;
	if (wide > (size_t)*columns)
		*columns = wide < PICTURE_COLUMNS ? (int)wide : PICTURE_COLUMNS;
	*rows = all < PICTURE_ROWS ? (int)all : PICTURE_ROWS;
}

const struct pane store_pane = {
    .number = PANE_STORE,
    .name = "store",
    .title = "MVCC STORE",
    .draw = draw,
    .print = print,
    .whole = whole,
    .moves = MOVES_LIST,
    .lines = store_lines,
    .move = store_move,
    .open = store_open,
};

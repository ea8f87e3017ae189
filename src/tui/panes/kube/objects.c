/* The objects that were written last, in the order of their making, each with its writers
 * (kubernetes.h).
 *
 *   Deployment web      a user (kubectl)         deployment-controller
 *   ReplicaSet web-5d4  deployment-controller    replicaset-controller
 *   3 Pods web-5d4-*    replicaset-controller    kubelets
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "kube/components/view.h"
#include "kube/machinery/audit.h"
#include "kube/object/object.h"
#include "tui/layout/columns.h"
#include "tui/layout/marks.h"
#include "tui/panes/kube/kubernetes.h"
#include "tui/panes/store/gauges.h"
#include "tui/panes/store/index.h"
#include "tui/panes/store/store.h"

/* A picture waits for no more than so many rows and objects. */
enum { ROWS_READ = 20000, OBJECTS_MAX = 96 };

/* One object, or several that are alike. */
struct listed {
	const struct row *row;	/* the newest that passes is_shown; may be a tombstone */
	const struct row *live; /* the newest with a value; `row` if compaction has left none */
	const char *maker;
	struct bytes changer; /* the writer of `row` */
	struct bytes name;    /* of several: what their names begin with */
	unsigned count;
	int rank;
	bool made; /* in this step */
};

struct listing {
	struct listed v[OBJECTS_MAX]; /* the newest first */
	size_t n, hidden;
	bool grew;	 /* this step has made one of them */
	unsigned folded; /* writes of this step */
	/* A limit was reached, so `hidden` or `folded` may be too low. */
	bool has_unread_objects, has_unread_writes;
};

/* --- who wrote */

static const char *writer_at(const struct scene *s, int64_t revision)
{
	const struct audit_write *write = kube_write_at(s->w, revision);

	if (write && write->client)
		return write->client;
	return write && write->writer ? write->writer : "";
}

static bool is_person(const char *writer)
{
	return strcmp(writer, "kubectl") == 0;
}

/* A Lease that changes hands is news, though its renewals are not. */
static bool is_shown(const struct scene *s, const struct row *row)
{
	const struct row *before = !s->keys.n && kube_noise_of_key(row_key(row)) == KUBE_ELECTION
				       ? mvcc_row_before(store_of(s), row)
				       : NULL;

	return store_key_is_shown(s, row_key(row)) ||
	       (before && strcmp(writer_at(s, before->main), writer_at(s, row->main)) != 0);
}

static struct bytes writer_name(const char *writer)
{
	return is_person(writer) ? BYTES("a user (kubectl)") : kube_short_name(writer);
}

/* --- which objects */

/* The key up to its last slash: kind and namespace. */
static struct bytes folder_of(const struct row *row)
{
	struct bytes key = row_key(row);

	while (key.n && key.p[key.n - 1] != '/')
		key.n--;
	return key;
}

static void add_item(const struct scene *s, struct listing *l, const struct row *row)
{
	const struct row *before = row_is_tombstone(row) ? mvcc_row_before(store_of(s), row) : NULL;
	struct listed it = {
	    .row = row, .live = before ? before : row, .name = row_key(row), .count = 1};

	for (size_t i = 0; i < l->n; i++)
		if (bytes_eq(row_key(l->v[i].row), it.name))
			return;
	if (l->n == OBJECTS_MAX) {
		l->has_unread_objects = true;
		return;
	}
	if (object_head(row_value(it.live)).form != OBJECT_NONE || kube_kind_of_key(it.name))
		it.name = bytes_from(it.name, folder_of(row).n);
	it.maker = writer_at(s, row_create(it.live));
	it.changer = writer_name(writer_at(s, row->main));
	if (kube_write_at(s->w, row->main) && kube_write_at(s->w, row->main)->by_etcd)
		it.changer = BYTES("etcd: lease expired");
	it.made = row_create(it.live) > s->mark.rev;
	l->grew |= it.made;
	l->v[l->n++] = it;
}

/* What the cluster made for itself before a person came is left out, once there is something else. */
static void collect(const struct scene *s, struct listing *l)
{
	uint64_t n = mvcc_row_count(store_of(s));

	for (uint64_t i = n; i > 0 && n - i < ROWS_READ; i--) {
		const struct row *row = mvcc_row(store_of(s), i - 1);
		if (!is_shown(s, row))
			l->folded += store_is_new(s, row);
		else if (!l->has_unread_objects)
			add_item(s, l, row);
	}
	if (n > ROWS_READ) {
		l->has_unread_objects = true;
		l->has_unread_writes = store_is_new(s, mvcc_row(store_of(s), n - ROWS_READ - 1));
	}
	int64_t since = INT64_MAX;
	for (size_t i = 0; i < l->n && !s->keys.n; i++)
		if (is_person(l->v[i].maker) && row_create(l->v[i].live) < since)
			since = row_create(l->v[i].live);
	while (since != INT64_MAX && l->v[l->n - 1].row->main < since)
		l->n--;
}

static void take_out(struct listing *l, size_t i)
{
	l->n--;
	memmove(l->v + i, l->v + i + 1, (l->n - i) * sizeof *l->v);
}

static bool is_kubelet(struct bytes writer)
{
	return bytes_starts(writer, BYTES("kubelet"));
}

static bool are_alike(const struct listed *a, const struct listed *b)
{
	return bytes_eq(folder_of(a->row), folder_of(b->row)) && strcmp(a->maker, b->maker) == 0 &&
	       a->made == b->made && row_lease(a->row) == row_lease(b->row) &&
	       row_is_tombstone(a->row) == row_is_tombstone(b->row) &&
	       (a->row->version > 1) == (b->row->version > 1) &&
	       (bytes_eq(a->changer, b->changer) ||
		(is_kubelet(a->changer) && is_kubelet(b->changer)));
}

static void join_alike(struct listing *l, size_t i)
{
	struct listed *a = &l->v[i];

	for (size_t k = l->n - 1; k > i; k--) {
		if (!are_alike(a, &l->v[k]))
			continue;
		while (!bytes_starts(l->v[k].name, a->name))
			a->name.n--;
		if (!bytes_eq(a->changer, l->v[k].changer))
			a->changer = BYTES("kubelets");
		a->count += l->v[k].count;
		take_out(l, k);
	}
}

/* Lower is more important: what the step changed, then the order in which the demo names keys, or
 * else what a user created. */
static int rank_of(const struct scene *s, const struct listed *it)
{
	bool changed =
	    store_is_new(s, it->row) && kube_noise_of_key(row_key(it->row)) != KUBE_HEARTBEAT;

	if (s->keys.n && !s->v->unfolded)
		return subject_names_key(s->keys, row_key(it->row)) + (changed ? 0 : OBJECTS_MAX);
	if (changed)
		return it->made || it->count > 1 ? 0 : is_person(it->maker) ? 1 : 2;
	return is_person(it->maker) ? 3 : 4;
}

/* Objects that are alike share a row; then the least important go, the oldest of them first. */
static void fit(const struct scene *s, struct listing *l, size_t rows)
{
	for (size_t i = 0; i < l->n && l->n > rows; i++)
		join_alike(l, i);
	for (size_t i = 0; i < l->n; i++)
		l->v[i].rank = rank_of(s, &l->v[i]);
	while (l->n > rows) {
		size_t worst = 0;

		for (size_t i = 1; i < l->n; i++)
			worst = l->v[i].rank >= l->v[worst].rank ? i : worst;
		l->hidden += l->v[worst].count;
		take_out(l, worst);
	}
}

static int by_making(const void *a, const void *b)
{
	const struct listed *x = a, *y = b;

	if (row_create(x->live) != row_create(y->live))
		return row_create(x->live) < row_create(y->live) ? -1 : 1;
	return bytes_cmp(row_key(x->row), row_key(y->row));
}

/* --- the picture */

struct object_row {
	const struct scene *s;
	const struct listing *listing;
	const struct listed *it;
	const struct row *newest; /* it->row, or a later renewal of that Lease */
	bool wide;		  /* there is room for both the state and the creator */
};

/* Objects of one name in several namespaces need theirs. */
static bool has_namesake(const struct listing *l, const struct listed *it)
{
	const char *kind = kube_kind_of_key(row_key(it->row));

	for (size_t i = 0; i < l->n; i++)
		if (&l->v[i] != it && it->count == 1 && bytes_eq(l->v[i].name, it->name) &&
		    kube_kind_of_key(row_key(l->v[i].row)) == kind)
			return true;
	return false;
}

static void put_name(struct table_cell *cell, const void *item)
{
	const struct listed *it = ((const struct object_row *)item)->it;
	const char *kind = kube_kind_of_key(row_key(it->row));
	struct buf *out = cell->text;

	if (it->count > 1)
		buf_printf(out, "%u ", it->count);
	if (kind)
		buf_puts(out, kind);
	if (kind || object_put_kind(out, row_value(it->live)))
		buf_puts(out, it->count > 1 && !strchr("s)", out->p[out->n - 1]) ? "s " : " ");
	if (has_namesake(((const struct object_row *)item)->listing, it))
		buf_put_bytes(out, key_last_part(folder_of(it->row)));
	buf_put_bytes(out, it->name);
	buf_puts(out, it->count > 1 && it->name.n ? "*" : "");
	if (it->made)
		cell->style = STYLE_ACCENT;
}

/* A demo that names keys is about their state; others are about who creates what. */
static bool shows_state(const struct object_row *item)
{
	return item->wide || item->s->keys.n;
}

static void put_state(struct table_cell *cell, const void *arg)
{
	const struct object_row *item = arg;
	size_t start = cell->text->n;

	if (!shows_state(item))
		return;
	if (row_is_tombstone(item->newest)) {
		buf_puts(cell->text, "deleted");
		cell->style = STYLE_ERROR_TEXT;
	} else if (item->it->count == 1) {
		put_object_state(cell->text, item->s->w, item->newest);
	}
	if (row_lease(item->newest)) {
		buf_puts(cell->text, cell->text->n > start ? ", etcd lease " : "etcd lease ");
		put_lease_id(cell->text, row_lease(item->newest));
	}
}

static void put_maker(struct table_cell *cell, const void *arg)
{
	const struct object_row *item = arg;
	const struct listed *it = item->it;
	const struct audit_write *origin = kube_write_at(item->s->w, row_create(it->live));

	if (!item->wide && shows_state(item))
		return;
	cell->style = is_person(it->maker) ? STYLE_KEY : it->made ? STYLE_CHANGED : STYLE_NORMAL;
	if (it->maker[0]) {
		buf_put_bytes(cell->text, writer_name(it->maker));
	} else if (origin && origin->request) {
		buf_puts(cell->text, "a direct etcd client");
	} else {
		buf_puts(cell->text, item->s->w->dirs.n ? "before the restore" : "not recorded");
		cell->style = STYLE_HINT;
	}
}

/* The accent goes to what this step has created, or else to those who changed something. */
static void put_changer(struct table_cell *cell, const void *arg)
{
	const struct object_row *item = arg;
	const struct listed *it = item->it;

	if (row_is_tombstone(it->row) && !shows_state(item))
		buf_puts(cell->text, it->changer.n ? "deleted: " : "deleted");
	if (item->newest->version != 1 || (!item->wide && shows_state(item)))
		buf_put_bytes(cell->text, it->changer);
	if (cell->style == STYLE_CHANGED && !item->listing->grew)
		cell->style = STYLE_ACCENT;
}

static void put_revision(struct table_cell *cell, const void *arg)
{
	const struct object_row *item = arg;

	if (item->wide)
		buf_put_i64(cell->text, item->newest->main);
	cell->style = STYLE_HINT;
}

static void put_size(struct table_cell *cell, const void *arg)
{
	const struct object_row *item = arg;

	if (item->wide && item->it->count == 1 && !row_is_tombstone(item->newest))
		buf_printf(cell->text, "%zu B", row_value(item->newest).n);
	cell->style = STYLE_HINT;
}

static const struct column columns[] = {
    {.heading = "", .least = 27, .share = 1, .put = put_name},
    {.heading = "state",
     .least = 22,
     .share = 1,
     .priority = 4,
     .optional = true,
     .put = put_state},
    {.heading = "created by",
     .least = 21,
     .share = 1,
     .priority = 5,
     .optional = true,
     .put = put_maker},
    {.heading = "last writer", .least = 21, .share = 1, .priority = 3, .put = put_changer},
    {.heading = "mod", .priority = 2, .right = true, .optional = true, .put = put_revision},
    {.heading = "size",
     .least = 7,
     .priority = 1,
     .right = true,
     .optional = true,
     .put = put_size},
};

/* The title has the headings of the columns. */
static void draw_headings(const struct scene *s, struct canvas *c, const struct pane *pane,
			  const struct table *t, const struct listing *l)
{
	int y = s->l.title[PANE_STORE];
	bool beside_name = c->columns >= COLUMNS_WIDE;
	char left[48], more[32] = "";

	if (l->has_unread_objects)
		snprintf(more, sizeof more, MARK_OMITTED " more");
	else if (l->hidden)
		snprintf(more, sizeof more, MARK_OMITTED " %zu more", l->hidden);
	snprintf(left, sizeof left, more[0] && beside_name ? "of S%u  %s" : "of S%u",
		 scene_member(s), more);
	int end = draw_title(s, c, pane, 0, c->columns, left, beside_name ? "" : more);

	for (int i = 1; i < t->ncolumns; i++) {
		const char *heading = table_heading(t, i);
		int x = t->x[i] + (t->columns[i].right ? t->width[i] - (int)strlen(heading) : 0);

		if (t->width[i] && x >= end)
			canvas_printf(c, x - 1, y, STYLE_NORMAL, " %s ", heading);
	}
}

static void draw_hidden_writes(const struct scene *s, struct canvas *c, struct rect r,
			       const struct listing *l)
{
	if (r.h <= 0 || (!l->folded && !s->v->unfolded))
		return;
	if (s->v->unfolded)
		canvas_puts(c, r.x + 1, r.y, STYLE_HINT,
			    s->v->live ? "F hides heartbeats and Events" : "");
	else
		canvas_printf(c, r.x + 1, r.y, STYLE_HINT, "%s%u%s more write%s: %s",
			      s->v->live ? "F shows " : "", l->folded,
			      l->has_unread_writes ? "+" : "", l->folded == 1 ? "" : "s",
			      s->keys.n ? "other keys" : "heartbeats and Events");
}

void draw_objects(const struct scene *s, struct canvas *c, const struct pane *pane, struct rect r)
{
	struct rect before = canvas_clip(c, r);
	int gauges = clamp_int(store_gauge_count(s), 0, r.h - 1);
	struct column fitted[sizeof columns / sizeof *columns];
	struct listing l = {0};
	scoped(table) t = {0};

	r.h -= gauges;
	store_draw_gauges(s, c, (struct rect){r.x, r.y + r.h, r.w, gauges});
	collect(s, &l);
	r.h -= draw_reasons(s, c, r);
	fit(s, &l, (size_t)r.h);
	qsort(l.v, l.n, sizeof *l.v, by_making);
	memcpy(fitted, columns, sizeof columns);
	if (r.w < COLUMNS_STANDARD) /* two columns still fit */
		fitted[0].least = r.w / 2 - 4;
	table_init(&t, fitted, sizeof columns / sizeof *columns);
	for (size_t i = 0; i < l.n; i++)
		table_add(&t, c, store_is_new(s, l.v[i].row) ? STYLE_CHANGED : STYLE_NORMAL,
			  &(struct object_row){s, &l, &l.v[i], store_newest_of_key(s, l.v[i].row),
					       r.w >= COLUMNS_WIDE});
	table_fit(&t, r.x + 1, r.w - (r.w >= COLUMNS_WIDE ? 3 : 2));
	for (int i = 0; i < (int)l.n; i++, r.y++, r.h--) {
		table_draw_row(&t, c, r.y, i);
		select_on_click(s, (struct rect){r.x, r.y, r.w, 1},
				(struct selection){.kind = SELECT_KEY, .key = row_key(l.v[i].row)});
	}
	if (!l.n && s->keys.n && !l.folded && !l.has_unread_objects)
		canvas_puts(c, r.x + 1, r.y, STYLE_HINT, "no key matches `set keys` yet");
	int used = draw_transactions(s, c, r);

	draw_hidden_writes(s, c, (struct rect){r.x, r.y + used, r.w, r.h - used}, &l);
	canvas_clip(c, before);
	if (s->l.title[PANE_STORE] >= 0)
		draw_headings(s, c, pane, &t, &l);
}

#include "tui/panes/store/rows.h"

#include <inttypes.h>

#include "kube/components/view.h"
#include "kube/object/object.h"
#include "session/player/view.h"
#include "tui/diagrams/sheet.h"
#include "tui/layout/columns.h"
#include "tui/model/observation.h"
#include "tui/panes/store/store.h"

/* ---- selection ---- */

static void insert(struct store_rows *rows, const struct row *row)
{
	int at = 0;

	while (at < rows->n && revision_cmp(row_revision(rows->v[at]), row_revision(row)) < 0)
		at++;
	if (at < rows->n && revision_cmp(row_revision(rows->v[at]), row_revision(row)) == 0)
		return;
	memmove(rows->v + at + 1, rows->v + at, (size_t)(rows->n++ - at) * sizeof *rows->v);
	rows->v[at] = row;
}

static struct bytes common_prefix(const struct store_rows *rows, int key_columns)
{
	struct bytes prefix = rows->n ? key_prefix(row_key(rows->v[0])) : BYTES("");
	bool needed = false;

	for (int i = 0; i < rows->n; i++) {
		needed = needed || row_key(rows->v[i]).n > (size_t)key_columns;
		while (!bytes_starts(key_prefix(row_key(rows->v[i])), prefix))
			prefix = key_prefix(prefix);
	}
	return needed && prefix.n > 1 ? prefix : BYTES("");
}

bool store_key_is_shown(const struct scene *s, struct bytes key)
{
	if (s->v->unfolded)
		return true;
	return s->keys.n ? subject_names_key(s->keys, key)
			 : kube_noise_of_key(key) == KUBE_NO_NOISE;
}

/* With Kubernetes most rows are heartbeats.  They appear only if the step read them.  E1 has
 * nothing but Events, so it shows all its rows. */
static bool is_relevant(const struct scene *s, const struct row *row)
{
	return !s->kube || s->store_endpoint == ADDRESS_E1 || store_key_is_shown(s, row_key(row));
}

/* A compaction keeps the only row of most keys, which teaches nothing. */
static bool is_plainly_kept(const struct touched_row *mark)
{
	return mark->kind == TOUCH_KEPT && !row_prev(mark->row);
}

/* With Kubernetes a step writes many rows that are not shown. */
static bool is_shown_for_its_mark(const struct scene *s, const struct touched_row *mark)
{
	return !is_plainly_kept(mark) &&
	       (mark->kind == TOUCH_READ || mark->kind == TOUCH_SELECTED ||
		is_relevant(s, mark->row));
}

static void select_touched(struct store_rows *rows, const struct scene *s, int most)
{
	const struct touch *t = &s->touch;

	for (size_t i = 0; i < t->nrows && rows->n < most; i++)
		if (is_shown_for_its_mark(s, &t->rows[i]))
			insert(rows, t->rows[i].row);
}

static void select_newest(struct store_rows *rows, const struct scene *s, int most)
{
	enum { ROWS_READ = 20000 };
	uint64_t count = mvcc_row_count(store_of(s));

	for (uint64_t i = count; i > 0 && count - i < ROWS_READ && rows->n < most; i--)
		if (is_relevant(s, mvcc_row(store_of(s), i - 1)))
			insert(rows, mvcc_row(store_of(s), i - 1));
}

/* A lease lesson needs the row that attached the key, even if newer rows exist. */
static void select_leased(struct store_rows *rows, const struct scene *s, int most)
{
	enum { ROWS_READ = 64 };
	uint64_t count = mvcc_row_count(store_of(s));

	for (uint64_t i = count; i > 0 && count - i < ROWS_READ && rows->n < most; i--) {
		const struct row *row = mvcc_row(store_of(s), i - 1);

		if (row_lease(row) && lessor_find(&scene_store_member(s)->lessor, row_lease(row))) {
			insert(rows, row);
			return;
		}
	}
}

void store_rows_select(struct store_rows *rows, const struct scene *s, int most,
		       struct bytes prefix)
{
	*rows = (struct store_rows){0};
	most = min_int(most, STORE_ROWS_MAX);
	select_touched(rows, s, most);
	if (s->subject == SUBJECT_LEASE && s->outline.has_fixed_layout && !s->kube &&
	    !s->selection.kind && rows->n)
		select_leased(rows, s, most);
	if (!s->selection.kind || !rows->n || s->v->zoom)
		select_newest(rows, s, most);
	for (int i = 0; i < rows->n; i++)
		if (!bytes_starts(row_key(rows->v[i]), prefix))
			prefix = BYTES("");
	rows->prefix = prefix;
}

static void add_key(struct store_rows *keys, const struct row *row)
{
	for (int i = 0; i < keys->n; i++)
		if (bytes_eq(row_key(keys->v[i]), row_key(row)))
			return;
	keys->v[keys->n++] = row;
}

/* The keys that an exercise's probes read decide its verdict. */
static void add_probed_keys(struct store_rows *keys, const struct scene *s, int most)
{
	const struct exercise *e = player_exercise(s->p);
	scoped(command_line) l = {0};

	for (size_t i = 0; e && i < e->conditions.n && keys->n < most; i++) {
		const struct exercise_condition *c = &e->conditions.v[i];

		if (!c->only_reads ||
		    !command_line_peek(&l, e->commands.v[c->commands.first].text) || !l.nargs)
			continue;
		const struct row *newest = store_index_find(&store_of(s)->index, l.args[0]);
		if (newest)
			add_key(keys, newest);
	}
}

/* The nearest first, so that the arrows scroll the list. */
static void add_neighbours(struct store_rows *keys, const struct scene *s, int most)
{
	uint64_t rank = scene_key_rank(s, s->selection.key);

	for (uint64_t distance = 1; distance < STORE_ROWS_MAX; distance++) {
		if (keys->n < most && scene_key_at(s, rank + distance))
			add_key(keys, scene_key_at(s, rank + distance));
		if (keys->n < most && distance <= rank)
			add_key(keys, scene_key_at(s, rank - distance));
	}
}

void store_rows_select_keys(struct store_rows *keys, const struct scene *s, int most,
			    int key_columns)
{
	enum { ROWS_READ = 2000 };
	const struct mvcc *store = store_of(s);
	const struct touch *t = &s->touch;
	uint64_t count = mvcc_row_count(store), indexed = mvcc_index_count(store);

	*keys = (struct store_rows){0};
	most = min_int(most, STORE_ROWS_MAX);
	for (size_t i = 0; i < t->nrows && keys->n < most; i++)
		if (is_shown_for_its_mark(s, &t->rows[i]))
			add_key(keys, t->rows[i].row);
	keys->marked = keys->n;
	if (s->selection.kind == SELECT_KEY)
		add_neighbours(keys, s, most);
	add_probed_keys(keys, s, most);
	for (uint64_t i = count; i > 0 && count - i < ROWS_READ && keys->n < most; i--)
		if (is_relevant(s, mvcc_row(store, i - 1)))
			add_key(keys, mvcc_row(store, i - 1));
	for (uint64_t i = 0; !s->kube && i < indexed && keys->n < most; i++) /* written long ago */
		add_key(keys, scene_key_at(s, i));
	keys->hidden = indexed > (uint64_t)keys->n ? indexed - (uint64_t)keys->n : 0;
	keys->prefix = common_prefix(keys, key_columns);
}

void store_put_fields(struct buf *out, const struct row *row)
{
	if (row_is_tombstone(row)) {
		buf_puts(out, "tombstone");
		return;
	}
	buf_printf(out, "create %" PRId64 " mod %" PRId64 " version %u", row_create(row), row->main,
		   row->version);
	if (row_lease(row)) {
		buf_puts(out, " lease ");
		put_lease_id(out, row_lease(row));
	}
}

void store_rows_of_key(struct store_rows *rows, const struct scene *s, struct bytes key, int most)
{
	const struct mvcc *store = store_of(s);
	const struct row *row = store_index_find(&store->index, key);

	*rows = (struct store_rows){0};
	if (!row)
		return;
	for (; row && rows->n < min_int(most, STORE_ROWS_MAX); row = mvcc_row_before(store, row))
		insert(rows, row);
	rows->prefix = key_prefix(key);
}

struct bytes store_rows_key(const struct store_rows *rows, const struct row *row)
{
	struct bytes key = row_key(row);

	return bytes_from(key, rows->prefix.n);
}

void select_entry_on_click(const struct scene *s, struct rect r, const struct row *row)
{
	uint64_t index = s->spots ? sheet_revision_entry(s, row->main) : 0;

	if (entry_at(s->w, index))
		select_on_click(s, r,
				(struct selection){.kind = SELECT_ENTRY, .id = (int64_t)index});
	else
		select_on_click(s, r, (struct selection){.kind = SELECT_KEY, .key = row_key(row)});
}

/* ---- the table ---- */

struct shown_row {
	const struct scene *s;
	const struct row *row;
	struct bytes key; /* without the common prefix */
};

/* etcd's API does not report the sub revision, so an observed cluster has none. */
static void put_revision(struct table_cell *cell, const void *item)
{
	const struct shown_row *it = item;

	if (observation_of(it->s->w))
		buf_put_i64(cell->text, it->row->main);
	else
		buf_printf(cell->text, "(%" PRId64 ",%u)", it->row->main, row_sub(it->row));
}

static void put_key(struct table_cell *cell, const void *item)
{
	buf_put_bytes(cell->text, ((const struct shown_row *)item)->key);
}

enum { VALUE_BYTES = 256, STORED_BYTES = 30 };

/* What `strings` would find: the start of ciphertext, or the end of an object, where its data is. */
static void put_stored_bytes(struct buf *out, struct bytes value)
{
	bool start = object_head(value).form == OBJECT_ENCRYPTED;
	size_t n = value.n < STORED_BYTES ? value.n : STORED_BYTES;
	const char *p = start ? value.p : value.p + value.n - n;

	for (size_t i = 0; i < n; i++)
		if (p[i] >= ' ' && p[i] <= '~' && p[i] != '\\')
			buf_putc(out, p[i]);
		else
			buf_puts(out, "·");
}

static bool shows_stored_bytes(const struct shown_row *it)
{
	return it->s->kube && subject_names_key(it->s->keys, row_key(it->row)) &&
	       object_head(row_value(it->row)).form != OBJECT_NONE;
}

static void put_value(struct table_cell *cell, const void *item)
{
	const struct shown_row *it = item;
	struct bytes value = row_value(it->row);

	if (row_is_tombstone(it->row))
		buf_puts(cell->text, "tombstone");
	else if (!shows_stored_bytes(it) && !object_put_summary(cell->text, value))
		buf_add(cell->text, value.p, value.n < VALUE_BYTES ? value.n : VALUE_BYTES);
}

static void put_stored(struct table_cell *cell, const void *item)
{
	if (shows_stored_bytes(item))
		put_stored_bytes(cell->text, row_value(((const struct shown_row *)item)->row));
}

static void put_writer(struct table_cell *cell, const void *item)
{
	const struct shown_row *it = item;
	const char *writer = kube_writer(it->s->w, it->row);

	if (writer)
		buf_put_bytes(cell->text, kube_short_name(writer));
}

/* A tombstone has no fields. */
static void put_field(struct table_cell *cell, const struct row *row, int64_t number)
{
	if (!row_is_tombstone(row))
		buf_put_i64(cell->text, number);
}

static void put_create(struct table_cell *cell, const void *item)
{
	const struct row *row = ((const struct shown_row *)item)->row;

	put_field(cell, row, row_create(row));
}

static void put_mod(struct table_cell *cell, const void *item)
{
	const struct row *row = ((const struct shown_row *)item)->row;

	put_field(cell, row, row->main);
}

static void put_version(struct table_cell *cell, const void *item)
{
	const struct row *row = ((const struct shown_row *)item)->row;

	put_field(cell, row, row->version);
}

static void put_lease(struct table_cell *cell, const void *item)
{
	const struct row *row = ((const struct shown_row *)item)->row;

	if (!row_is_tombstone(row))
		put_lease_id(cell->text, row_lease(row));
}

static const struct column columns[] = {
    {.heading = "bbolt", .put = put_revision},
    {.heading = "key", .least = 8, .is_key = true, .put = put_key},
    {.heading = "stored bytes", .least = STORED_BYTES, .optional = true, .put = put_stored},
    {.heading = "value", .least = 6, .share = 1, .priority = 6, .optional = true, .put = put_value},
    {.heading = "written by", .least = 18, .priority = 1, .optional = true, .put = put_writer},
    {.heading = "create", .priority = 2, .right = true, .put = put_create},
    {.heading = "mod", .priority = 5, .right = true, .put = put_mod},
    {.heading = "version", .priority = 4, .right = true, .put = put_version},
    {.heading = "lease", .priority = 3, .right = true, .put = put_lease},
};

/* Only the step's main action has the accent: a transaction's writes, not its comparison. */
static enum style row_style(const struct scene *s, const struct touched_row *mark)
{
	if (!mark || is_plainly_kept(mark))
		return STYLE_NORMAL;
	if (mark->kind == TOUCH_REMOVED)
		return STYLE_ERROR_TEXT;
	return mark->kind == s->touch.rows->kind || mark->kind == TOUCH_KEPT ? STYLE_ACCENT_TEXT
									     : STYLE_CHANGED;
}

void store_rows_draw(const struct store_rows *rows, const struct scene *s, struct canvas *c,
		     struct rect r)
{
	enum { WIDEST = 72 };
	scoped(table) t = {0};

	table_init(&t, columns, sizeof columns / sizeof *columns);
	for (int i = 0; i < rows->n; i++) {
		const struct row *row = rows->v[i];

		table_add(&t, c,
			  i >= rows->n - rows->lost ? STYLE_ERROR_TEXT
						    : row_style(s, touch_find(&s->touch, row)),
			  &(struct shown_row){s, row, store_rows_key(rows, row)});
	}
	table_fit(&t, r.x, min_int(r.w, WIDEST));
	table_draw_headings(&t, c, r.y);
	if (observation_of(s->w))
		canvas_puts(c, r.x, r.y, STYLE_HINT, "rev  ");
	for (int i = 0; i < rows->n; i++) {
		table_draw_row(&t, c, r.y + 1 + i, i);
		if (!observation_of(s->w))
			select_entry_on_click(s, (struct rect){r.x, r.y + 1 + i, r.w, 1},
					      rows->v[i]);
	}
}

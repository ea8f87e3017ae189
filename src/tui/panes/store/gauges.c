#include "tui/panes/store/gauges.h"

#include <inttypes.h>

#include "base/go/number.h"
#include "kube/components/view.h"
#include "tui/model/backup.h"
#include "tui/model/observation.h"
#include "tui/panes/store/store.h"

enum { LABEL_COLUMNS = 11, PARTS = 3, NOTES = 3, GAUGES_MAX = 4, CALLS_READ = 64 };

struct gauge {
	const char *label;
	struct part {
		int64_t amount;
		const char *glyph;
		enum style style;
	} parts[PARTS];
	struct note {
		struct buf text;
		enum style style;
	} notes[NOTES];
};

static int bar_columns(int width)
{
	return clamp_int(width / 4 - 2, 6, 40);
}

/* Every part that is not empty gets at least one column. */
static int draw_bar(struct canvas *c, int x, int y, int columns, const struct part *parts)
{
	double rest = 0;
	int later = 0;

	for (int i = 0; i < PARTS; i++) {
		rest += parts[i].amount > 0 ? (double)parts[i].amount : 0;
		later += parts[i].amount > 0;
	}
	for (int i = 0; i < PARTS; i++) {
		if (parts[i].amount <= 0)
			continue;
		int n = clamp_int((int)(columns * (double)parts[i].amount / rest + 0.5), 1,
				  columns - --later);

		rest -= (double)parts[i].amount;
		for (columns -= n; n > 0; n--)
			x = canvas_puts(c, x, y, parts[i].style, parts[i].glyph);
	}
	return x;
}

/* Frees the gauge's notes. */
static void draw_gauge(struct canvas *c, struct rect r, struct gauge *g)
{
	int x = r.x + 1 + LABEL_COLUMNS;

	draw_bytes(c, r.x + 1, r.y, LABEL_COLUMNS - 1, STYLE_KEY, bytes_of(g->label), false);
	x = draw_bar(c, x, r.y, bar_columns(r.w), g->parts) - 1;
	for (struct note *n = g->notes; n < g->notes + NOTES; n++) {
		int room = r.x + r.w - x - 3;

		if (n->text.n && (room > 16 || room >= (int)n->text.n))
			x = draw_bytes(c, x + 2, r.y, room + 1, n->style, buf_bytes(&n->text),
				       false);
		buf_free(&n->text);
	}
}

/* ---- the database file ---- */

/* The size of the member's file before this step defragmented it; 0 if the step did not. */
static int64_t size_before_defrag(const struct scene *s, const struct member *m)
{
	for (size_t i = s->w->calls.n; i > 0 && s->w->calls.n - i < CALLS_READ; i--) {
		const struct call *call = &s->w->calls.v[i - 1];

		if (call->req->kind == REQ_DEFRAGMENT && call->at == m->number && call->response &&
		    !call->response->error && scene_is_new(s, call->done_event))
			return call->response->size_before_defrag;
	}
	return 0;
}

static bool has_space_alarm(const struct member *m)
{
	for (size_t i = 0; i < m->alarms.n; i++)
		if (m->alarms.v[i].kind == ALARM_NO_SPACE)
			return true;
	return false;
}

/* Not above 0: the default of 2 GiB, or no quota. */
static int64_t quota_of(const struct scene *s)
{
	return s->w->cfg.quota_bytes;
}

/* A small quota is shown from the start, so that one sees the file grow towards it. */
static bool quota_matters(const struct scene *s, const struct member *m)
{
	enum { SMALL = 16 << 20 };

	return quota_of(s) > 0 &&
	       (quota_of(s) <= SMALL || m->file_size > quota_of(s) / 2 || has_space_alarm(m));
}

static int64_t free_bytes(const struct member *m)
{
	int64_t used = server_file_size(m->store.size);

	return m->file_size > used ? m->file_size - used : 0;
}

/* Kubernetes compacts as a routine, so its compactions do not bring up the gauge. */
static bool shows_file(const struct scene *s)
{
	const struct member *m = scene_store_member(s);
	bool has_freed_pages = !s->kube && s->touch.removed && free_bytes(m);

	return !m->disk.empty &&
	       (quota_matters(s, m) || has_freed_pages || size_before_defrag(s, m));
}

static void describe_file(const struct scene *s, struct gauge *g)
{
	const struct member *m = scene_store_member(s);
	int64_t before = size_before_defrag(s, m), free = free_bytes(m);
	bool quota = quota_matters(s, m);
	enum style style = has_space_alarm(m) ? STYLE_ERROR_TEXT : STYLE_NORMAL;

	*g = (struct gauge){
	    .label = "db file",
	    .parts = {{m->file_size - free, "█", style},
		      {free, "░", style},
		      {(quota ? quota_of(s) : before) - m->file_size, "·", STYLE_HINT}}};
	g->notes[0].style = style;
	print_size(&g->notes[0].text, m->file_size);
	if (quota) {
		buf_puts(&g->notes[0].text, " of quota ");
		print_size(&g->notes[0].text, quota_of(s));
	}
	if (before) {
		g->notes[1].style = STYLE_ACCENT;
		print_size(&g->notes[1].text, before);
		buf_puts(&g->notes[1].text, " before defrag");
	}
	if (free) {
		buf_puts(&g->notes[2].text, "░ ");
		print_size(&g->notes[2].text, free);
		buf_puts(&g->notes[2].text, " free pages");
	}
}

/* ---- a backup ---- */

/* A key's name alone says that the backup lacks the key. */
static const char *change_of(const struct backup_gap *b, const struct row *row)
{
	if (row_is_tombstone(row))
		return "deletion of ";
	return mvcc_get(b->store, row_key(row), 0) ? "update of " : "";
}

static void put_newer_keys(struct buf *out, const struct scene *s, const struct backup_gap *b)
{
	const char *separator = "";

	for (int i = b->nrows; i-- > 0; separator = ", ") {
		const char *kind = s->kube ? kube_kind_of_key(row_key(b->rows[i])) : NULL;

		buf_printf(out, "%s%s%s%s", separator, change_of(b, b->rows[i]), kind ? kind : "",
			   kind ? " " : "");
		buf_put_bytes(out, key_last_part(row_key(b->rows[i])));
	}
	if (!b->nrows)
		buf_printf(out, "%" PRId64 " revision%s", b->newer, b->newer == 1 ? "" : "s");
	buf_puts(out, b->more_rows ? ", …" : "");
}

static void describe_backup(const struct scene *s, const struct backup_gap *b, struct gauge *g)
{
	*g = (struct gauge){.label = "restored",
			    .parts = {{b->revision, "█", STYLE_NORMAL},
				      {b->newer, b->restored ? MARK_LOST : "·",
				       b->restored ? STYLE_ERROR : STYLE_HINT}}};
	if (!b->restored)
		g->label = b->file;
	buf_printf(&g->notes[0].text, "up to revision %" PRId64, b->revision);
	if (b->newer) {
		g->notes[1].style = b->restored ? STYLE_ERROR : STYLE_CHANGED;
		buf_puts(&g->notes[1].text, b->restored ? "LOST: " : "not in it: ");
		put_newer_keys(&g->notes[1].text, s, b);
	} else if (scene_store_member(s)->disk.empty) {
		g->notes[1].style = STYLE_ERROR;
		buf_printf(&g->notes[1].text, "%s's disk is empty", scene_store_name(s));
	}
}

/* ---- the history that watches can start from ---- */

/* The cache of a kind that the demo names, once etcd has compacted. */
static bool find_named_cache(const struct scene *s, struct kube_cache_view *cache)
{
	scoped(buf) key = {0};
	bool found = false;

	if (!s->keys.n || store_of(s)->compact_rev <= 0 || s->subject != SUBJECT_WATCH)
		return false;
	for (size_t i = 0; !found && kube_cache_at(s->w, i, cache); i++) {
		buf_clear(&key);
		buf_printf(&key, "/registry/%s/", cache->folder);
		found = cache->oldest && subject_names_key(s->keys, buf_bytes(&key));
	}
	return found;
}

static void describe_history(const struct scene *s, int64_t first, struct gauge *g)
{
	int64_t last = store_of(s)->current_rev;

	g->parts[0] = (struct part){first - 1, "·", STYLE_HINT};
	g->parts[1] = (struct part){last - first + 1, "█", STYLE_NORMAL};
	buf_printf(&g->notes[0].text, "a watch can start at %" PRId64 " to %" PRId64, first, last);
}

static void describe_histories(const struct scene *s, const struct kube_cache_view *cache,
			       struct gauge g[2])
{
	g[0] = (struct gauge){.label = "etcd"};
	describe_history(s, store_of(s)->compact_rev, &g[0]);
	buf_puts(&g[0].notes[1].text, "· compacted");
	g[1] = (struct gauge){.label = "API cache"};
	describe_history(s, cache->oldest, &g[1]);
	buf_printf(&g[1].notes[1].text, "for %ss", cache->kind);
}

/* ---- all of them ---- */

static bool has_gauges(const struct scene *s)
{
	return !s->store_endpoint && !observation_of(s->w) && !s->v->asks;
}

int store_gauge_count(const struct scene *s)
{
	struct kube_cache_view cache;

	if (!has_gauges(s))
		return 0;
	return shows_file(s) + backup_exists(s->w) + (find_named_cache(s, &cache) ? 2 : 0);
}

void store_draw_gauges(const struct scene *s, struct canvas *c, struct rect r)
{
	struct gauge gauges[GAUGES_MAX];
	struct kube_cache_view cache;
	struct backup_gap backup;
	int n = 0;

	if (r.h <= 0 || !has_gauges(s))
		return;
	if (shows_file(s))
		describe_file(s, &gauges[n++]);
	if (backup_gap_read(&backup, s->w, scene_store_member(s)))
		describe_backup(s, &backup, &gauges[n++]);
	if (find_named_cache(s, &cache)) {
		describe_histories(s, &cache, &gauges[n]);
		n += 2;
	}
	struct rect before = canvas_clip(c, r);

	for (int i = 0; i < n; i++)
		draw_gauge(c, (struct rect){r.x, r.y + i, r.w, 1}, &gauges[i]);
	canvas_clip(c, before);
}

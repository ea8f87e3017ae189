#include "tui/diagrams/sheet.h"

#include <stdio.h>
#include <string.h>

#include "etcd/api/request.h"
#include "etcd/raft/raft.h"
#include "sim/cluster/trace/trace.h"

enum { BRACKETS_AND_GAP = 3 }; /* columns */

/* --- which entries, and what they did */

static bool is_disputed(const struct world *w, const struct entry *e)
{
	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct entry *other = server_entry(w->members[i], e->index);
		if (other && other->term != e->term)
			return true;
	}
	return false;
}

static bool is_printable(struct bytes text)
{
	for (size_t i = 0; i < text.n; i++)
		if (text.p[i] <= ' ' || text.p[i] > '~')
			return false;
	return true;
}

/* Appends "k=a" for a put if that fits in `room` columns, and else the entry's kind. */
static void put_entry_word(struct buf *out, const struct entry *e, int room)
{
	const struct request *q = entry_request(e);
	const struct put_request *put = q && q->kind == REQ_PUT ? &q->put : nullptr;

	if (!put || put->ignore_value || put->key.n + 1 + put->value.n > (size_t)room ||
	    !is_printable(put->key) || !is_printable(put->value)) {
		buf_puts(out, entry_kind(e));
		return;
	}
	buf_put_bytes(out, put->key);
	buf_putc(out, '=');
	buf_put_bytes(out, put->value);
}

/* "3 put" or "3 k=a"; where the logs conflict, "3 put term 2". */
static void put_cell_text(struct buf *out, const struct world *w, const struct entry *e, bool wide,
			  int usual, bool synced)
{
	buf_put_u64(out, e->index);
	if (!synced || wide)
		buf_putc(out, synced ? ' ' : MARK_UNSYNCED[0]);
	if (wide)
		put_entry_word(out, e, usual - BRACKETS_AND_GAP - (int)out->n);
	if (is_disputed(w, e))
		buf_printf(out, wide ? " term %llu" : " t%llu", (unsigned long long)e->term);
}

/* The columns of an entry's cell and its gap: at least `usual`, and enough for every member's copy. */
static int column_width(const struct world *w, uint64_t index, bool wide, int usual)
{
	const struct entry *measured = NULL;
	struct buf text = {0};
	int width = usual;

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct entry *e = server_entry(w->members[i], index);

		if (!e || (measured && measured->term == e->term))
			continue;
		measured = e;
		buf_clear(&text);
		put_cell_text(&text, w, e, wide, usual, false);
		width = max_int(width, (int)text.n + BRACKETS_AND_GAP);
	}
	buf_free(&text);
	return width;
}

/* The entry that must be in sight, however old: the selected one, or the one whose revision the step
 * reads.  0: none. */
static uint64_t entry_of_interest(const struct scene *s)
{
	const struct request *q = s->call ? s->call->req : NULL;

	if (q && q->kind == REQ_RANGE && q->range.revision > 0)
		return recent_entry_of_revision(player_recent(s->p), q->range.revision);
	return (uint64_t)scene_selected(s, SELECT_ENTRY);
}

/* Places the entries h->index[0 .. n - 1] from the left, as far as they fit; at least one. */
static void place_columns(struct log_columns *h, const struct world *w, int n, int usual, int room)
{
	for (h->n = 0; h->n < n; h->n++) {
		h->x[h->n + 1] = h->x[h->n] + column_width(w, h->index[h->n], h->wide, usual);
		if (h->n && h->x[h->n + 1] - h->x[0] > room)
			break;
	}
}

static int usual_width(const struct scene *s, bool wide, int room)
{
	enum { NARROW = 5, WIDE = 9, WIDEST = 11, WIDEST_FROM = 80 };
	int digits = decimal_digits(members_newest_index(s->w));

	if (!wide)
		return digits + NARROW;
	return digits + (room >= WIDEST_FROM ? WIDEST : WIDE);
}

/* How many of the entries fit, which are given newest first. */
static int count_fitting(const struct scene *s, const uint64_t *entries, int n, bool wide, int room)
{
	int usual = usual_width(s, wide, room), fit = 0, used = 0;

	while (fit < n && (used += column_width(s->w, entries[fit], wide, usual)) <= room)
		fit++;
	return clamp_int(fit, n > 0, n);
}

/* Only the selection's entries.  The cells lose their words if more entries fit that way. */
static void choose_selected_columns(struct log_columns *h, const struct scene *s, int room)
{
	int all = min_int((int)s->touch.nentries, LOG_COLUMNS_MAX);

	h->is_of_selection = true;
	h->wide = h->wide && count_fitting(s, s->touch.entries, all, true, room) == all;
	int n = count_fitting(s, s->touch.entries, all, h->wide, room);

	for (int i = 0; i < n; i++)
		h->index[i] = s->touch.entries[n - 1 - i];
	place_columns(h, s->w, n, usual_width(s, h->wide, room), room);
}

static void choose_newest_columns(struct log_columns *h, const struct scene *s, int room)
{
	uint64_t oldest = members_oldest_index(s->w), last = members_newest_index(s->w);
	uint64_t wanted = entry_of_interest(s), newest[LOG_COLUMNS_MAX];
	int n = 0;

	for (; n < LOG_COLUMNS_MAX && last >= oldest + (uint64_t)n; n++)
		newest[n] = last - (uint64_t)n;
	uint64_t first = last + 1 - (uint64_t)count_fitting(s, newest, n, h->wide, room);

	if (wanted >= oldest && wanted && wanted < first) /* a selected entry keeps a neighbour */
		first = wanted - (s->selection.kind && wanted > oldest && last - first > 1);
	for (n = 0; n < LOG_COLUMNS_MAX && first + (uint64_t)n <= last; n++)
		h->index[n] = first + (uint64_t)n;
	place_columns(h, s->w, n, usual_width(s, h->wide, room), room);
}

/* Returns the columns for cells that begin in column x. */
static int room_from(const struct scene *s, int x)
{
	enum { MEMBER_NAME = 2 };

	return s->l.columns - x - MEMBER_NAME - s->l.framed;
}

struct log_columns sheet_columns(const struct scene *s, int x)
{
	enum { WIDE_FROM = 44 };
	int room = room_from(s, x);
	struct log_columns h = {.x = {x}, .wide = room >= WIDE_FROM};

	if (s->touch.nentries && s->selection.kind != SELECT_ENTRY)
		choose_selected_columns(&h, s, room);
	else
		choose_newest_columns(&h, s, room);
	return h;
}

int sheet_column_of(const struct log_columns *h, uint64_t index)
{
	for (int i = 0; i < h->n; i++)
		if (h->index[i] == index)
			return i;
	return -1;
}

int sheet_revision_x(const struct scene *s, int64_t revision)
{
	const struct log_columns *h = &s->l.log;
	const struct recent *recent = player_recent(s->p);
	int x = REVISION_IS_OLDER;

	for (int i = 0; i < h->n && !s->store_endpoint; i++) {
		const struct made *made = recent_entry(recent, h->index[i]);

		if (made && revision > made->after)
			x = REVISION_IS_NEWER;
		else if (made && (revision > made->before || x == REVISION_IS_NEWER))
			return h->x[i];
	}
	return x;
}

uint64_t sheet_revision_entry(const struct scene *s, int64_t revision)
{
	return s->store_endpoint ? 0 : recent_entry_of_revision(player_recent(s->p), revision);
}

/* --- cells */

void sheet_put_cell(struct canvas *c, struct rect r, bool done, const char *text, enum style st)
{
	int room = r.w - 2;

	canvas_printf(c, r.x, r.y, st, "%c%-*.*s%c", done ? '[' : '(', room, room, text,
		      done ? ']' : ')');
}

/* --- members */

/* The snapshot also covers the entries that the log keeps for slow followers.  One that the member has
 * just received replaces its log before it is stored. */
static uint64_t newest_snapshot_index(const struct member *m)
{
	return max_u64(m->storage.to_send.index, server_first_index(m) - 1);
}

/* What precedes a member's cells: older entries, or a snapshot. */
static void draw_older(const struct log_columns *h, struct canvas *c, int y, const struct member *m)
{
	unsigned long long snapshot = newest_snapshot_index(m), last = server_last_index(m);
	int covered = 0;
	char text[40];

	while (covered < h->n && h->index[covered] < server_first_index(m))
		covered++;
	if (last && (!h->n || last < h->index[0])) {
		canvas_printf(c, h->x[0], y, STYLE_HINT, "log ends at %llu", last);
	} else if (covered) {
		int end = h->x[covered] - 1;
		bool fits = snprintf(text, sizeof text, "snapshot %llu", snapshot) <= end - h->x[0];
		canvas_puts_right(c, end, y, STYLE_NORMAL, fits ? text : "snap");
	} else if (last && h->index[0] > 1) {
		canvas_puts(c, h->x[0] - 1, y, STYLE_HINT, c->ascii ? "<" : MARK_OMITTED);
	}
}

static bool is_new_entry(const struct scene *s, const struct entry *e)
{
	const struct made *made = recent_entry(player_recent(s->p), e->index);

	return made && scene_is_new(s, made->at);
}

static void draw_entry(const struct scene *s, struct canvas *c, struct rect cell,
		       const struct member *m, const struct entry *e)
{
	bool done = e->index <= server_committed(m), synced = e->index <= m->wal.durable;
	enum style pending = synced ? STYLE_UNCOMMITTED : STYLE_UNSYNCED;
	struct selection entry = {.kind = SELECT_ENTRY, .id = (int64_t)e->index};
	int usual = usual_width(s, s->l.log.wide, room_from(s, s->l.log.x[0]));
	struct buf text = {0};

	put_cell_text(&text, s->w, e, s->l.log.wide, usual, synced);
	sheet_put_cell(c, cell, done, buf_str(&text), done ? term_style(e->term) : pending);
	if (selection_equals(s->selection, entry))
		canvas_restyle_attr(c, cell, ATTR_REVERSE);
	else if (s->is_free_play && !s->selection.kind && done && is_new_entry(s, e)) {
		canvas_restyle(c, (struct rect){cell.x, cell.y, 1, 1}, STYLE_ACCENT, 0);
		canvas_restyle(c, (struct rect){cell.x + cell.w - 1, cell.y, 1, 1}, STYLE_ACCENT,
			       0);
	}
	select_on_click(s, cell, entry);
	buf_free(&text);
}

int sheet_member(const struct scene *s, struct canvas *c, int y, const struct member *m)
{
	const struct log_columns *h = &s->l.log;
	uint64_t last = server_last_index(m);
	int end = h->x[0];

	draw_older(h, c, y, m);
	for (int i = 0; i < h->n; i++) {
		const struct entry *e = server_entry(m, h->index[i]);

		if (!e)
			continue;
		draw_entry(s, c, sheet_cell(h, i, y), m, e);
		if (i && h->index[i] > h->index[i - 1] + 1)
			canvas_puts(c, h->x[i] - 1, y, STYLE_HINT, c->ascii ? "." : MARK_OMITTED);
		end = h->x[i + 1] - 1;
	}
	if (s->v->asks && sheet_column_of(h, last) >= 0) /* what the step adds is the question */
		return canvas_puts(c, end + 1, y, STYLE_NORMAL, "?");
	if (h->n && last > h->index[h->n - 1] && !s->v->moving)
		return canvas_puts(c, end, y, STYLE_HINT, MARK_OMITTED);
	return end;
}

/* How many voters have the entry on disk, as far as the leader knows; 0: nobody leads. */
static unsigned disks_known(const struct world *w, uint64_t index, unsigned *voters)
{
	unsigned leader = world_leader(w), n = 0;
	const struct member *m = leader ? world_member(w, leader) : NULL;

	*voters = 0;
	for (size_t i = 0; m && m->raft && i < raft_nprogress(m->raft); i++) {
		struct progress_view p = raft_progress(m->raft, i);
		if (p.is_learner)
			continue;
		++*voters;
		n += (p.id == m->id ? m->wal.durable : p.match) >= index;
	}
	return n;
}

void sheet_put_acks(struct buf *out, const struct world *w)
{
	const struct member *leader = world_leader(w) ? world_member(w, world_leader(w)) : NULL;
	unsigned voters;

	if (!leader || server_committed(leader) >= server_last_index(leader))
		return;
	unsigned disks = disks_known(w, server_last_index(leader), &voters);

	buf_printf(out, "%u of %u confirmed", disks, voters);
}

void sheet_revisions(const struct scene *s, struct canvas *c, int y, int from, enum style st)
{
	const struct log_columns *h = &s->l.log;
	const struct recent *recent = player_recent(s->p);

	for (int i = 0; i < h->n; i++) {
		const struct made *made = recent_entry(recent, h->index[i]);

		if (made && made->after > made->before && h->x[i] >= from)
			canvas_printf(c, h->x[i], y, st, h->wide ? " rev %lld " : " r%lld ",
				      (long long)made->after);
	}
}

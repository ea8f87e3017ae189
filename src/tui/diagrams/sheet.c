#include "tui/diagrams/sheet.h"

#include <stdio.h>
#include <string.h>

#include "etcd/api/request.h"
#include "etcd/raft/raft.h"
#include "sim/cluster/trace/trace.h"

/* --- which entries, and what they did */

const struct request *sheet_request_of(const struct entry *e)
{
	return e && e->payload ? e->payload->req : NULL;
}

const struct entry *sheet_entry_shown(const struct world *w, uint64_t i)
{
	const struct entry *found = NULL;

	for (unsigned k = 0; k < w->nmembers; k++) {
		const struct entry *e = server_entry(w->members[k], i);
		if (e && i <= server_committed(w->members[k]))
			return e;
		if (e && (!found || e->term > found->term))
			found = e;
	}
	return found;
}

/* Digits of the largest index or revision, and at least two. */
static int number_width(const struct world *w, uint64_t last)
{
	int digits = max_int(decimal_digits(last), 2);

	for (unsigned i = 0; i < w->nmembers; i++)
		digits =
		    max_int(digits, decimal_digits((uint64_t)w->members[i]->store.current_rev));
	return digits;
}

/* Selects the entries that fit into `room` columns. */
static void select_entries(struct sheet *h, int room)
{
	uint64_t oldest = members_oldest_index(h->s->w), last = members_newest_index(h->s->w);
	uint64_t fit = (uint64_t)max_int(room / h->width, 1), selected = scene_entry(h->s);

	h->first = oldest;
	h->last = last;
	if (last >= oldest + fit) {
		/* A long row scrolls by a third, so that its cells usually stay in place. */
		uint64_t block = fit > 6 ? fit / 3 : 1;
		h->first += (last - oldest - fit + block) / block * block;
	}
	if (selected && selected < h->first) {
		h->first = selected;
		h->last = selected + fit - 1 < last ? selected + fit - 1 : last;
	}
}

/* The cell width at which no selected entry's kind is cut. */
static int uncut_width(const struct sheet *h)
{
	int width = h->width;

	for (uint64_t i = h->first; h->wide && i <= h->last; i++) {
		const struct entry *e = sheet_entry_shown(h->s->w, i);
		if (e)
			width =
			    max_int(width, decimal_digits(i) +
					       (int)(strlen("[ ]") + strlen(sheet_entry_kind(e))));
	}
	return width;
}

void sheet_cut(struct sheet *h, const struct scene *s, int x)
{
	enum { WIDE_FROM = 44, WIDEST_FROM = 70 }; /* columns for all cells */
	int room = s->l.columns - x - 1;
	int beside_number = room >= WIDEST_FROM ? 10 : room >= WIDE_FROM ? 8 : 3;

	*h = (struct sheet){.s = s,
			    .x = x,
			    .width = number_width(s->w, members_newest_index(s->w)) + beside_number,
			    .wide = room >= WIDE_FROM};
	select_entries(h, room);
	for (int width; (width = uncut_width(h)) > h->width;) {
		h->width = width;
		select_entries(h, room);
	}
}

/* --- one of them */

/* What an entry holds, in a word. */
const char *sheet_entry_kind(const struct entry *e)
{
	static const struct {
		uint8_t kind;
		const char *name;
	} names[] = {
	    {REQ_PUT, "put"},
	    {REQ_DELETE_RANGE, "del"},
	    {REQ_TXN, "txn"},
	    {REQ_COMPACTION, "compact"},
	    {REQ_LEASE_GRANT, "grant"},
	    {REQ_LEASE_REVOKE, "revoke"},
	    {REQ_LEASE_CHECKPOINT, "checkpoint"},
	    {REQ_ALARM_LIST, "alarm"},
	    {REQ_ALARM_ACTIVATE, "alarm"},
	    {REQ_ALARM_DEACTIVATE, "alarm"},
	    {REQ_PUBLISH, "publish"},
	    {REQ_CLUSTER_VERSION, "version"},
	};
	const struct request *q = sheet_request_of(e);

	for (size_t i = 0; q && i < sizeof names / sizeof *names; i++)
		if (names[i].kind == q->kind)
			return names[i].name;
	if (e->type != ENTRY_NORMAL)
		return "member";
	return !q ? "empty" : request_is_auth(q) ? "auth" : "other";
}

int sheet_cell_x(const struct sheet *h, uint64_t index)
{
	return h->x + (int)(index - h->first) * h->width;
}

uint64_t scene_entry(const struct scene *s)
{
	uint64_t oldest = members_oldest_index(s->w), last = members_newest_index(s->w),
		 i = s->v->entry;

	if (!i || s->v->focus != PANE_MEMBERS)
		return 0;
	return i < oldest ? oldest : i > last ? last : i;
}

uint64_t sheet_entry_beside(const struct scene *s, bool right)
{
	uint64_t oldest = members_oldest_index(s->w), last = members_newest_index(s->w),
		 i = scene_entry(s);

	if (!i)
		return last;
	return right ? i + (i < last) : i - (i > oldest);
}

static bool belongs(const struct member *m)
{
	return m->condition != MEMBER_REMOVED && m->condition != MEMBER_ABSENT;
}

static unsigned count_members(const struct world *w)
{
	unsigned n = 0;

	for (unsigned i = 0; i < w->nmembers; i++)
		n += belongs(w->members[i]);
	return n;
}

/* Members that have this very entry on disk. */
static unsigned disks_of(const struct world *w, const struct entry *e)
{
	unsigned n = 0;

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct entry *own = server_entry(w->members[i], e->index);
		n += belongs(w->members[i]) && own && own->term == e->term &&
		     e->index <= w->members[i]->wal.durable;
	}
	return n;
}

void sheet_tell_entry(const struct scene *s, uint64_t index, struct buf *out)
{
	const struct entry *e = sheet_entry_shown(s->w, index);
	const struct made *made = recent_entry(player_recent(s->p), index);

	if (!e)
		return;
	buf_printf(out, "Entry %llu of term %llu: %s", (unsigned long long)index,
		   (unsigned long long)e->term, sheet_entry_kind(e));
	if (made && made->request)
		buf_printf(out, " of request %llu", (unsigned long long)made->request);
	buf_printf(out, ", on %u of %u disks", disks_of(s->w, e), count_members(s->w));
	if (made && made->after > made->before)
		buf_printf(out, ", revision %lld", (long long)made->after);
	else if (made)
		buf_puts(out, ", no revision");
	else if (index > world_member(s->w, world_counters_member(s->w))->applied)
		buf_puts(out, ", not applied");
	buf_puts(out, ".");
}

void sheet_mark_entry(const struct sheet *h, struct canvas *c, int y, int rows)
{
	uint64_t i = scene_entry(h->s);

	if (i >= h->first && i <= h->last)
		canvas_restyle_attr(c, (struct rect){sheet_cell_x(h, i), y, h->width, rows},
				    ATTR_REVERSE);
}

/* --- cells */

void sheet_put_cell(const struct sheet *h, struct canvas *c, int y, uint64_t index, bool done,
		    const char *text, enum style st)
{
	char cell[40];
	size_t room = (size_t)h->width - 2, n = strlen(text);

	memset(cell, ' ', sizeof cell);
	memcpy(cell + 1, text, n < room ? n : room);
	if (n > room)
		cell[room] = '.';
	cell[0] = done ? '[' : '(';
	cell[room + 1] = done ? ']' : ')';
	canvas_text(c, sheet_cell_x(h, index), y, st, 0, (struct bytes){cell, room + 2});
}

/* --- members */

/* What precedes a member's cells: older entries, or a snapshot. */
static void draw_older(const struct sheet *h, struct canvas *c, int y, const struct member *m)
{
	unsigned long long snapshot = server_first_index(m) - 1, last = server_last_index(m);
	char text[40];

	if (last && last < h->first) {
		canvas_printf(c, h->x, y, STYLE_HINT, "log ends at %llu", last);
	} else if (snapshot >= h->first && snapshot <= h->last) {
		int end = sheet_cell_x(h, snapshot + 1) - 1;
		bool fits = snprintf(text, sizeof text, "snapshot %llu", snapshot) <= end - h->x;
		canvas_puts_right(c, end, y, STYLE_NORMAL, fits ? text : "snap");
	} else if (last && h->first > 1) {
		canvas_puts(c, h->x - 1, y, STYLE_HINT, c->ascii ? "<" : "…");
	}
}

static bool is_disputed(const struct world *w, const struct entry *e)
{
	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct entry *other = server_entry(w->members[i], e->index);
		if (other && other->term != e->term)
			return true;
	}
	return false;
}

static void put_cell_text(struct buf *out, const struct sheet *h, const struct entry *e,
			  bool synced)
{
	if (!h->wide && e->index < 10)
		buf_putc(out, ' ');
	buf_put_u64(out, e->index);
	if (!synced || h->wide)
		buf_putc(out, synced ? ' ' : '~');
	if (h->wide && is_disputed(h->s->w, e))
		buf_printf(out, "term%s%llu",
			   (int)out->n + decimal_digits(e->term) + 7 <= h->width ? " " : "",
			   (unsigned long long)e->term);
	else if (h->wide)
		buf_puts(out, sheet_entry_kind(e));
}

void sheet_member(const struct sheet *h, struct canvas *c, int y, const struct member *m)
{
	struct buf text = {0};

	draw_older(h, c, y, m);
	if (h->s->v->asks &&
	    server_last_index(m) >= h->first) /* what the step adds is the question */
		canvas_puts(c, sheet_cell_x(h, server_last_index(m) + 1), y, STYLE_NORMAL, "?");
	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct entry *e = server_entry(m, i);
		if (!e)
			continue;
		bool done = i <= server_committed(m), synced = i <= m->wal.durable;
		enum style pending = synced ? STYLE_UNCOMMITTED : STYLE_UNSYNCED;

		buf_clear(&text);
		put_cell_text(&text, h, e, synced);
		sheet_put_cell(h, c, y, i, done, buf_str(&text),
			       done ? term_style(e->term) : pending);
		spots_add(h->s->spots, (struct rect){sheet_cell_x(h, i), y, h->width, 1},
			  "entry %llu", (unsigned long long)i);
	}
	buf_free(&text);
}

void sheet_conflicts(const struct sheet *h, struct canvas *c, int y, const struct member *m)
{
	int used = 0;

	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct entry *e = server_entry(m, i);
		if (e && is_disputed(h->s->w, e) && sheet_cell_x(h, i) > used)
			used = canvas_printf(c, sheet_cell_x(h, i), y, STYLE_CHANGED, "term %llu",
					     (unsigned long long)e->term);
	}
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

void sheet_acks(const struct sheet *h, struct canvas *c, int y)
{
	const struct world *w = h->s->w;
	unsigned voters;

	if (!world_leader(w))
		return;
	const struct member *leader = world_member(w, world_leader(w));
	uint64_t index = server_committed(leader) + 1;
	if (index < h->first || index > h->last || index > server_last_index(leader))
		return;
	unsigned disks = disks_known(w, index, &voters);
	int x = min_int(sheet_cell_x(h, index), c->columns - (int)sizeof "1 of 3 confirmed");
	canvas_printf(c, x, y, STYLE_CHANGED, "%u of %u confirmed", disks, voters);
}

void sheet_revisions(const struct sheet *h, struct canvas *c, int y, int from)
{
	const struct recent *recent = player_recent(h->s->p);
	bool labelled = h->wide;

	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct made *made = recent_entry(recent, i);
		int x = sheet_cell_x(h, i) + !h->wide;

		if (!made || made->after == made->before || x - (labelled ? 0 : 3) < from)
			continue;
		if (!labelled)
			canvas_puts_right(c, x, y, STYLE_NORMAL, " rev");
		labelled = true;
		canvas_printf(c, x, y, STYLE_NORMAL, " %s%lld ", h->wide ? "rev " : "",
			      (long long)made->after);
	}
}

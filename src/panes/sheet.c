/* The rows of the log sheet (sheet.h). */
#include "panes/sheet.h"

#include <stdio.h>
#include <string.h>

#include "api/request.h"
#include "raft/raft.h"
#include "sim/trace.h"

/* --- which entries, and what they did */

static uint64_t newest_index(const struct world *w)
{
	uint64_t last = 0;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (member_last(w->members[i]) > last)
			last = member_last(w->members[i]);
	return last;
}

/* The oldest entry that any member still has. */
static uint64_t oldest_index(const struct world *w)
{
	uint64_t first = UINT64_MAX;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (member_first(w->members[i]) < first)
			first = member_first(w->members[i]);
	return first;
}

/* A full sheet moves on by a third of its columns, so that its cells stand still meanwhile. */
static uint64_t first_that_fits(uint64_t oldest, uint64_t last, uint64_t fit)
{
	uint64_t block = fit > 3 ? fit / 3 : 1;

	if (last - oldest < fit)
		return oldest;
	uint64_t first = last - fit + 2; /* one column says that there is more */
	return (first - oldest + block - 1) / block * block + oldest;
}

/* An entry's own request, by which the records of its way are known. */
static const struct request *request_of(const struct entry *e)
{
	return e && e->payload ? e->payload->req : NULL;
}

/* The newest version of an entry that some member has committed; else any. */
static const struct entry *entry_shown(const struct world *w, uint64_t i)
{
	const struct entry *found = NULL;

	for (unsigned k = 0; k < w->nmembers; k++) {
		const struct entry *e = member_entry(w->members[k], i);
		if (e && i <= member_committed(w->members[k]))
			return e;
		if (e && (!found || e->term > found->term))
			found = e;
	}
	return found;
}

static void read_entries(struct sheet *h)
{
	const struct recent *r = player_recent(h->s->p);

	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct made *m = recent_entry(r, i);
		if (m)
			h->column[i - h->first] = (struct column){m->before, m->after, m->request};
	}
}

/* No number is cut: a cell holds the largest index with its `~`, the largest revision with its `r`. */
static int narrow_width(const struct world *w, uint64_t last)
{
	uint64_t most = last;
	int width = SHEET_NARROW;

	for (unsigned i = 0; i < w->nmembers; i++)
		if ((uint64_t)w->members[i]->store.current_rev > most)
			most = (uint64_t)w->members[i]->store.current_rev;
	for (; most >= 100; most /= 10)
		width++;
	return width;
}

void sheet_cut(struct sheet *h, const struct scene *s, int x, int w)
{
	uint64_t oldest = oldest_index(s->w), last = newest_index(s->w), have = last - oldest + 1;

	*h = (struct sheet){.s = s, .x = x, .width = narrow_width(s->w, last), .last = last};
	h->wide =
	    h->width == SHEET_NARROW && have * SHEET_WIDE <= (uint64_t)w && w >= 6 * SHEET_WIDE;
	if (h->wide)
		h->width = SHEET_WIDE;
	uint64_t fit = (uint64_t)(w / h->width);
	if (fit < 2) {
		h->first = last + 1;
		return;
	}
	h->first = first_that_fits(oldest, last, fit < SHEET_COLUMNS ? fit : SHEET_COLUMNS);
	uint64_t chosen = scene_entry(s);
	if (chosen && chosen < h->first) {
		h->first = chosen;
		h->last = chosen + (fit < SHEET_COLUMNS ? fit : SHEET_COLUMNS) - 2;
	}
	h->older = h->first > 1;
	if (h->older && h->first > oldest)
		h->x += h->width;
	else if (h->older && have < fit)
		h->x += h->width; /* a log that begins behind a snapshot says so */
	read_entries(h);
}

/* --- one of them */

/* What an entry holds, in five letters. */
static void put_kind(char out[8], const struct entry *e)
{
	static const struct {
		uint8_t kind;
		const char *name;
	} names[] = {
	    {REQ_PUT, "put"},
	    {REQ_DELETE_RANGE, "del"},
	    {REQ_TXN, "txn"},
	    {REQ_COMPACTION, "comp"},
	    {REQ_LEASE_GRANT, "grant"},
	    {REQ_LEASE_REVOKE, "revok"},
	    {REQ_LEASE_CHECKPOINT, "check"},
	    {REQ_ALARM_LIST, "alarm"},
	    {REQ_ALARM_ACTIVATE, "alarm"},
	    {REQ_ALARM_DEACTIVATE, "alarm"},
	    {REQ_PUBLISH, "name"},
	    {REQ_CLUSTER_VERSION, "vers"},
	};
	const struct request *q = request_of(e);

	snprintf(out, 8, "%s", e->type != ENTRY_NORMAL ? "conf" : q ? "auth" : "empty");
	for (size_t i = 0; q && i < sizeof names / sizeof *names; i++)
		if (names[i].kind == q->kind)
			snprintf(out, 8, "%s", names[i].name);
}

static int cell_x(const struct sheet *h, uint64_t i)
{
	return h->x + (int)(i - h->first) * h->width;
}

uint64_t scene_entry(const struct scene *s)
{
	uint64_t oldest = oldest_index(s->w), last = newest_index(s->w), i = s->v->entry;

	if (!i || s->v->focus != PANE_MEMBERS)
		return 0;
	return i < oldest ? oldest : i > last ? last : i;
}

uint64_t sheet_entry_beside(const struct scene *s, bool right)
{
	uint64_t oldest = oldest_index(s->w), last = newest_index(s->w), i = scene_entry(s);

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
		const struct entry *own = member_entry(w->members[i], e->index);
		n += belongs(w->members[i]) && own && own->term == e->term &&
		     e->index <= member_stable(w->members[i]);
	}
	return n;
}

void sheet_tell_entry(const struct scene *s, uint64_t index, struct buf *out)
{
	const struct entry *e = entry_shown(s->w, index);
	const struct made *made = recent_entry(player_recent(s->p), index);
	char kind[8];

	if (!e)
		return;
	put_kind(kind, e);
	buf_printf(out, "Entry %llu of term %llu: %s", (unsigned long long)index,
		   (unsigned long long)e->term, kind);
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
		canvas_restyle_attr(c, (struct rect){cell_x(h, i), y, h->width, rows},
				    ATTR_REVERSE);
}

/* --- cells */

/* "[put]", "( r2     )" */
static void put_cell(const struct sheet *h, struct canvas *c, int y, uint64_t i, bool done,
		     const char *text, enum style st)
{
	char cell[32];
	int room = h->width - 2 - h->wide;

	snprintf(cell, sizeof cell, "%c%s%-*.*s%c", done ? '[' : '(', h->wide ? " " : "", room,
		 room, text, done ? ']' : ')');
	canvas_puts(c, cell_x(h, i), y, st, cell);
}

/* Words in the column of an entry, without brackets. */
static void put_plain(const struct sheet *h, struct canvas *c, int y, uint64_t i, const char *text)
{
	int w = canvas_width(c, bytes_of(text)), left = (h->width - w + 1) / 2;

	canvas_puts(c, cell_x(h, i) + (left > 0 ? left : 0), y, STYLE_NORMAL, text);
}

static void put_line(const struct sheet *h, struct canvas *c, int y, uint64_t i)
{
	canvas_fill(c, (struct rect){cell_x(h, i), y, h->width, 1}, STYLE_NORMAL, 0x2500);
}

/* Filled in the colour of the column: the term of its committed entry. */
static enum style column_style(const struct sheet *h, uint64_t i)
{
	const struct entry *e = entry_shown(h->s->w, i);

	return e ? term_style(e->term) : STYLE_NORMAL;
}

/* --- members */

static void draw_older(const struct sheet *h, struct canvas *c, int y, const struct member *m)
{
	uint64_t snap = member_first(m) - 1;
	char text[24];

	if (!h->older)
		return;
	if (snap + 1 >= h->first && snap)
		snprintf(text, sizeof text, h->wide ? "snap %llu" : "s%llu",
			 (unsigned long long)snap);
	else
		snprintf(text, sizeof text, "…");
	int x = cell_x(h, snap + 1 > h->first && snap < h->last ? snap + 1 : h->first) - 1;
	canvas_puts_right(c, x, y, STYLE_NORMAL, text);
}

void sheet_member(const struct sheet *h, struct canvas *c, int y, const struct member *m)
{
	draw_older(h, c, y, m);
	if (h->s->v->asks) /* what the step will add is the question */
		canvas_puts(c, cell_x(h, member_last(m) + 1) + 1, y, STYLE_NORMAL, "?");
	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct entry *e = member_entry(m, i);
		char text[32], kind[8];
		if (!e)
			continue;
		bool done = i <= member_committed(m), synced = i <= member_stable(m);
		unsigned long long n = i;
		const char *tilde = synced ? "" : "~";
		put_kind(kind, e);
		if (h->wide)
			snprintf(text, sizeof text, "%llu%s %s", n, tilde, kind);
		else
			snprintf(text, sizeof text, i < 10 ? " %llu%s" : "%llu%s", n, tilde);
		enum style st = done	 ? term_style(e->term)
				: synced ? STYLE_UNCOMMITTED
					 : STYLE_UNSYNCED;
		put_cell(h, c, y, i, done, text, st);
		spots_add(h->s->spots, (struct rect){cell_x(h, i), y, h->width, 1}, "entry %llu",
			  n);
	}
}

static bool is_disputed(const struct world *w, const struct entry *e)
{
	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct entry *other = member_entry(w->members[i], e->index);
		if (other && other->term != e->term)
			return true;
	}
	return false;
}

void sheet_member_notes(const struct sheet *h, struct canvas *c, int y, const struct member *m)
{
	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct entry *e = member_entry(m, i);
		char text[24];
		if (e && h->s->v->kinds)
			put_kind(text, e);
		else if (e && is_disputed(h->s->w, e))
			snprintf(text, sizeof text, "t%llu", (unsigned long long)e->term);
		else
			continue;
		put_plain(h, c, y, i, text);
	}
}

/* The key that an entry is about, for those who have the room. */
void sheet_member_keys(const struct sheet *h, struct canvas *c, int y, const struct member *m)
{
	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct entry *e = member_entry(m, i);
		const struct request *q = e ? request_of(e) : NULL;
		struct bytes key = !q				 ? (struct bytes){"", 0}
				   : q->kind == REQ_PUT		 ? q->put.key
				   : q->kind == REQ_DELETE_RANGE ? q->del.range.key
								 : (struct bytes){"", 0};
		if (key.n)
			draw_bytes(c, cell_x(h, i) + 1, y, h->width - 1, STYLE_HINT, key, true);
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
		n += (p.id == m->id ? member_stable(m) : p.match) >= index;
	}
	return n;
}

void sheet_disks(const struct sheet *h, struct canvas *c, int y)
{
	const struct world *w = h->s->w;
	unsigned leader = world_leader(w), voters;

	for (uint64_t i = h->first; leader && i <= h->last; i++) {
		const struct member *m = world_member(w, leader);
		unsigned n = disks_known(w, i, &voters);
		char text[16];
		if (!member_entry(m, i) || (i < member_last(m) && i <= member_committed(m)))
			continue;
		bool enough = n > voters / 2;
		snprintf(text, sizeof text, "%u/%u", n, voters);
		put_cell(h, c, y, i, enough, text, enough ? column_style(h, i) : STYLE_UNCOMMITTED);
	}
}

void sheet_askers(const struct sheet *h, struct canvas *c, int y)
{
	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct entry *e = entry_shown(h->s->w, i);
		const struct request *q = request_of(e);
		const struct call *call =
		    q && e->payload->call ? world_call(h->s->w, e->payload->call) : NULL;
		uint64_t number = call ? call->number : h->column[i - h->first].request;
		char text[32] = "";
		if (!e)
			continue;
		if (!h->wide)
			put_kind(text, e);
		else if (number)
			snprintf(text, sizeof text, "request %llu", (unsigned long long)number);
		else if (q && q->kind == REQ_LEASE_REVOKE && !e->payload->call)
			snprintf(text, sizeof text, "expiry");
		else if (!q && e->type == ENTRY_NORMAL)
			snprintf(text, sizeof text, "leader");
		put_plain(h, c, y, i, text);
	}
}

/* --- the store */

/* What no record says any more can still be told of an entry that never makes a revision. */
static bool makes_none(const struct sheet *h, uint64_t i)
{
	const struct entry *e = entry_shown(h->s->w, i);

	return e && !request_of(e) &&
	       i <= member_committed(world_member(h->s->w, world_counters_member(h->s->w)));
}

void sheet_revisions(const struct sheet *h, struct canvas *c, int y, enum style rule)
{
	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct column *k = &h->column[i - h->first];
		char text[24] = "-";
		bool made = k->after > k->before;
		if (!k->after && !makes_none(h, i))
			continue;
		canvas_fill(c, (struct rect){cell_x(h, i), y, h->width, 1}, rule, ' ');
		if (!made) {
			put_plain(h, c, y, i, text);
			continue;
		}
		snprintf(text, sizeof text, h->wide ? " rev %lld " : "r%lld", (long long)k->after);
		int w = (int)strlen(text),
		    x = cell_x(h, i) + (h->wide ? (h->width - w + 1) / 2 : 1);
		canvas_puts(c, x, y, column_style(h, i), text);
	}
}

/* The last change of a key until a revision; 0: none is known. */
static int64_t last_change(const struct key_index_view *v, int64_t rev, bool *dead)
{
	for (size_t g = v->ngenerations; g > 0; g--) {
		const struct generation *gen = &v->generations[g - 1];
		for (uint32_t i = gen->nrevs; i > 0; i--) {
			if (gen->revs[i - 1].main > rev)
				continue;
			*dead = i == gen->nrevs && g < v->ngenerations;
			return gen->revs[i - 1].main;
		}
	}
	return 0;
}

/* The key that an entry has changed for certain, as its request says.  What a transaction or the
 * delete of a range did only its rows tell: behind a compaction such a cell is blank. */
static bool sure_change(const struct sheet *h, uint64_t i, struct bytes *key, bool *deleted)
{
	const struct request *q = request_of(entry_shown(h->s->w, i));
	const struct column *col = &h->column[i - h->first];

	if (!q || col->after <= col->before)
		return false;
	*deleted = q->kind == REQ_DELETE_RANGE && !q->del.range.end.n;
	if (!*deleted && q->kind != REQ_PUT)
		return false;
	*key = *deleted ? q->del.range.key : q->put.key;
	return true;
}

/* Up to where a compaction of this step has taken rows away; 0: there was none. */
static int64_t compacted_now(const struct sheet *h)
{
	for (uint64_t i = h->last; i >= h->first && i > h->s->mark.applied; i--) {
		const struct request *q = request_of(entry_shown(h->s->w, i));
		if (q && q->kind == REQ_COMPACTION && h->column[i - h->first].after)
			return q->compaction.revision;
	}
	return 0;
}

/* Rows that a compaction has taken away are dim until its step ends. */
static void put_gone_cells(const struct sheet *h, struct canvas *c, int y, struct bytes key)
{
	int64_t upto = compacted_now(h);
	struct bytes changed;
	bool deleted;

	for (uint64_t i = h->first; upto && i <= h->last; i++)
		if (h->column[i - h->first].after <= upto &&
		    sure_change(h, i, &changed, &deleted) && bytes_eq(changed, key))
			put_cell(h, c, y, i, true, deleted ? "del" : "put", STYLE_HINT);
}

void sheet_key(const struct sheet *h, struct canvas *c, int y, const struct mvcc *store,
	       struct bytes key)
{
	struct key_index_view v;
	bool lives = false, dead = false;

	put_gone_cells(h, c, y, key);
	if (!mvcc_index_seek(store, key, &v) || !bytes_eq(v.key, key))
		return;
	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct column *k = &h->column[i - h->first];
		int64_t changed = last_change(&v, k->after, &dead);
		if (k->after > store->current_rev)
			break; /* this member's store is not so far */
		if (k->after && changed > k->before)
			put_cell(h, c, y, i, true, dead ? "del" : "put", column_style(h, i));
		else if (k->after ? changed && !dead : lives)
			put_line(h, c, y, i);
		lives = k->after ? changed && !dead : lives;
	}
}

void sheet_value(const struct sheet *h, struct canvas *c, int y, const struct row *row)
{
	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct column *k = &h->column[i - h->first];
		if (row->main <= k->before || row->main > k->after)
			continue;
		if (row_is_tombstone(row))
			put_plain(h, c, y, i, h->wide ? "deleted" : "del");
		else if (h->wide || row_value(row).n < SHEET_NARROW)
			draw_value(c, cell_x(h, i) + 1, y, h->width - 1, STYLE_NORMAL, row);
	}
}

/* --- watchers and leases */

static bool wants(const struct watch_client *k, struct bytes key, bool deleted)
{
	return key_range_has(k->range, key) && !(deleted ? k->no_delete : k->no_put);
}

/* Has the entry written something that the watcher wants to hear of? */
static bool concerns(const struct sheet *h, uint64_t i, const struct watch_client *k)
{
	const struct mvcc *store = &world_member(h->s->w, world_counters_member(h->s->w))->store;
	const struct column *col = &h->column[i - h->first];
	uint64_t at = mvcc_row_at_or_after(store, (struct revision){.main = col->before + 1});
	struct bytes key;
	bool deleted;

	if (sure_change(h, i, &key, &deleted))
		return wants(k, key, deleted);
	for (; at < mvcc_row_count(store) && mvcc_row(store, at)->main <= col->after; at++)
		if (wants(k, row_key(mvcc_row(store, at)), row_is_tombstone(mvcc_row(store, at))))
			return true;
	return false;
}

/* Is an event of the column among the watcher's newest? */
static bool got(const struct recent *r, const struct column *col, uint32_t watcher)
{
	const struct got_event *last[RECENT_EVENTS];

	for (size_t i = recent_events(r, watcher, last, RECENT_EVENTS); i-- > 0;)
		if (last[i]->e.row->main > col->before && last[i]->e.row->main <= col->after)
			return true;
	return false;
}

void sheet_watcher(const struct sheet *h, struct canvas *c, int y, const struct watch_client *k)
{
	const struct world *w = h->s->w;
	int64_t compacted = world_member(w, world_counters_member(w))->store.compact_rev;
	const struct recent *recent = player_recent(h->s->p);
	int64_t from = recent_watched_from(recent, k->number);

	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct column *col = &h->column[i - h->first];
		char text[24];
		if (col->after < from || !(concerns(h, i, k) || got(recent, col, k->number)))
			continue;
		/* An informer that has listed again has jumped over what it had not got. */
		bool jumped =
		    k->nlists > 1 && col->after <= k->listed_rev && !got(recent, col, k->number);
		bool told = col->after <= k->seen,
		     lost = jumped || (!told && col->after < compacted);
		snprintf(text, sizeof text, lost ? "-r%lld-" : "r%lld", (long long)col->after);
		if (lost)
			put_plain(h, c, y, i, text);
		else
			put_cell(h, c, y, i, told, text,
				 told ? column_style(h, i) : STYLE_UNCOMMITTED);
	}
}

void sheet_lease(const struct sheet *h, struct canvas *c, int y, int64_t id)
{
	const struct world *w = h->s->w;
	bool ended = false;

	for (uint64_t i = h->first; i <= h->last; i++) {
		const struct entry *e = entry_shown(w, i);
		const struct request *q = e ? request_of(e) : NULL;
		char text[24];
		if (q && q->kind == REQ_LEASE_GRANT && q->grant.id == id) {
			for (uint64_t k = h->first; k < i; k++) /* it did not live before */
				canvas_fill(c, (struct rect){cell_x(h, k), y, h->width, 1},
					    STYLE_NORMAL, ' ');
			snprintf(text, sizeof text,
				 h->wide || q->grant.ttl < 10 ? "%lld s" : "%llds",
				 (long long)q->grant.ttl);
			bool fits = (int)strlen(text) <= h->width - 2 - h->wide;
			put_cell(h, c, y, i, true, fits ? text : "new", column_style(h, i));
		} else if (q && q->kind == REQ_LEASE_REVOKE && q->revoke.id == id) {
			ended = h->column[i - h->first].after != 0;
			put_cell(h, c, y, i, ended, "end",
				 ended ? column_style(h, i) : STYLE_UNCOMMITTED);
		} else if (!ended) {
			put_line(h, c, y, i);
		}
	}
}

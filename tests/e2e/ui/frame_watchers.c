/* Checks the watchers in WATCH and LEASES (frame.h). */
#include "frame.h"

enum { ARROW_HEAD = 0x25c4, CROSS = 0xd7, SPAN_START = 0x2514, SPAN_END = 0x2518 };

/* A watcher's rows.  Only the wire always exists; the others may have no cells. */
struct drawn_watcher {
	const struct watch_client *k;
	struct frame_row captions, wire, below;
};

/* The events of one revision. */
struct events {
	unsigned n, deletes;
	bool is_replayed;
	const struct row *row; /* one of them, if they come from a store */
};

static const struct mvcc *newest_store(const struct frame *f)
{
	return &world_member(f->w, world_counters_member(f->w))->store;
}

static int64_t next_revision(const struct watch_client *k)
{
	return k->seen && k->seen >= k->from ? k->seen + 1 : k->from;
}

static bool is_connected(const struct watch_client *k)
{
	return k->state == WATCH_LIVE || k->state == WATCH_REPLAYING;
}

static struct events received_at(const struct frame *f, const struct watch_client *k,
				 int64_t revision)
{
	struct events found = {0};

	for (size_t i = 0; i < f->facts->events.n; i++) {
		const struct received_event *e = &f->facts->events.v[i];

		if (e->watcher != k->number || e->revision != revision)
			continue;
		found.is_replayed = found.n ? found.is_replayed : e->is_replayed;
		found.n++;
		found.deletes += e->is_delete;
	}
	return found;
}

static struct events stored_between(const struct frame *f, const struct watch_client *k,
				    int64_t first, int64_t last)
{
	const struct mvcc *store = newest_store(f);
	struct events found = {0};

	for (uint64_t i = 0; i < mvcc_row_count(store); i++) {
		const struct row *row = mvcc_row(store, i);

		if (row->main < first || row->main > last || !key_range_has(k->range, row_key(row)))
			continue;
		found.n++;
		found.deletes += row_is_tombstone(row);
		found.row = row;
	}
	return found;
}

/* Where there is little room, the cross of a broken wire replaces its arrow. */
int frame_wire_x(const struct frame *f, struct frame_row row)
{
	int last = f->rig->s.l.log.x[0] - 1;

	return row.cells[last].code == CROSS && row_find(row, ARROW_HEAD) < 0
		   ? last
		   : row_find(row, ARROW_HEAD);
}

/* ---- the status ---- */

static const char *phase_of(const struct frame *f, const struct watch_client *k)
{
	if (!is_connected(k))
		return k->state == WATCH_IS_CUT	   ? "CUT"
		       : k->state == WATCH_WAITING ? "waiting"
						   : "CANCELED";
	const struct watcher *served =
	    watchable_find(&world_member(f->w, k->at)->watchable, k->stream);

	if (!served) /* its member has crashed or canceled it, and the client does not know yet */
		return "";
	if (served->group == WATCHER_UNSYNCED || k->state == WATCH_REPLAYING)
		return "UNSYNCED";
	bool is_silent =
	    world_member(f->w, k->at)->condition == MEMBER_PAUSED || f->w->cut[k->at][LINK_CLIENT];

	return is_silent ? "waiting" : " synced";
}

static void check_status(const struct frame *f, const struct drawn_watcher *d)
{
	const struct watch_client *k = d->k;
	struct frame_text status =
	    text_format(" %s", row_text(d->wire, 0, frame_wire_x(f, d->wire)).s);
	struct frame_text member = row_text(d->wire, d->wire.columns - 3, d->wire.columns);
	int64_t seen = number_after(status.s, "seen "), needs = number_after(status.s, "needs ");
	unsigned behind = stored_between(f, k, next_revision(k), INT64_MAX).n;

	frame_expect(f, WATCHER_PHASE, strstr(status.s, phase_of(f, k)));
	/* The wire of a waiting watcher is broken, and reaches no member. */
	frame_expect(f, WATCHER_MEMBER,
		     number_after(member.s, "S") ==
			 (is_connected(k) && !strstr(status.s, " waiting") ? k->at : -1));
	if (seen >= 0)
		frame_expect(f, WATCHER_SEEN, seen == k->seen);
	if (needs >= 0)
		frame_expect(f, WATCHER_NEEDS,
			     needs == next_revision(k) && needs < newest_store(f)->compact_rev);
	if (strstr(status.s, " behind"))
		frame_expect(f, WATCHER_BEHIND,
			     strstr(status.s, text_format(", %u behind", behind).s));
}

/* ---- the events ---- */

/* A narrow cell has less than "DEL x2" or "2 mixed". */
static bool names(const char *cell, struct events e, bool is_wide)
{
	const char *word = e.deletes ? "DEL" : "PUT";

	if (e.deletes && e.deletes < e.n)
		return number_after(cell, "") == e.n;
	if (e.n > 1 && is_wide)
		return text_begins(cell, text_format("%s x%u", word, e.n).s);
	return text_begins(cell, word) && (e.n > 1 || !strchr(cell, 'x'));
}

static void check_caption(const struct frame *f, const struct drawn_watcher *d, int i,
			  struct events e)
{
	const struct log_columns *log = &f->rig->s.l.log;
	int64_t revision = frame_column_revision(f, i);
	const struct row *row = stored_between(f, d->k, revision, revision).row;

	if (!d->captions.cells || !log->wide || !row)
		return;
	struct frame_text drawn = row_text(d->captions, log->x[i], log->x[i + 1]);
	struct bytes key = row_key(row), value = row_value(row);
	struct frame_text one =
	    text_format("%.*s%s%.*s", (int)key.n, key.p, value.n ? " " : "", (int)value.n, value.p);

	frame_expect(f, EVENT_CAPTION,
		     e.n > 1 ? number_after(drawn.s, "+") == e.n - 1 : strcmp(drawn.s, one.s) == 0);
}

/* The label under a received event: "└ sent live ┘" or "└ replayed ┘". */
static void check_span(const struct frame *f, struct frame_row row, int x, bool is_replayed)
{
	int from = x, to = x;

	while (row.cells && from > 0 && row.cells[from].code != SPAN_START &&
	       row.cells[from].code != SPAN_END)
		from--;
	if (!row.cells || row.cells[from].code != SPAN_START)
		return;
	while (to < row.columns && row.cells[to].code != SPAN_END)
		to++;
	frame_expect(f, EVENT_SPAN,
		     strstr(row_text(row, from, to).s, is_replayed ? "replayed" : "live"));
}

/* "× gone" is left out: it is guessed from the request, which is rarely and harmlessly wrong. */
static void check_missed(const struct frame *f, const struct drawn_watcher *d, int i)
{
	const struct log_columns *log = &f->rig->s.l.log;
	int64_t revision = frame_column_revision(f, i);
	struct events stored = stored_between(f, d->k, revision, revision);
	bool is_below = d->below.cells && d->below.cells[log->x[i]].code == '(';
	struct frame_text cell = row_text(is_below ? d->below : d->wire, log->x[i], log->x[i + 1]);
	bool is_due = d->k->from && revision >= next_revision(d->k) &&
		      revision >= newest_store(f)->compact_rev;

	if (cell.s[0] == '(')
		frame_expect(f, MISSED_EVENT, stored.n && names(cell.s + 1, stored, log->wide));
	else if (is_due && stored.n)
		frame_expect(f, MISSED_EVENT,
			     d->k->cancel_compact); /* its rejection takes the row */
}

static void check_column(const struct frame *f, const struct drawn_watcher *d, int i)
{
	const struct log_columns *log = &f->rig->s.l.log;
	struct frame_text cell = row_text(d->wire, log->x[i], log->x[i + 1]);
	struct events got = received_at(f, d->k, frame_column_revision(f, i));

	frame_expect(f, RECEIVED_EVENT, (cell.s[0] == '[') == (got.n > 0));
	if (!got.n) {
		check_missed(f, d, i);
		return;
	}
	if (got.n > 1)
		frame_expect(f, SEVERAL_EVENTS, names(cell.s + 1, got, log->wide));
	else
		frame_expect(f, RECEIVED_EVENT, names(cell.s + 1, got, log->wide));
	check_caption(f, d, i, got);
	check_span(f, d->below, log->x[i], got.is_replayed);
}

/* ---- the pane ---- */

/* "w1 ..." or "╭ w1 ..."; -1 if the row begins no watcher. */
static int64_t watcher_of_row(struct frame_row row)
{
	enum { NAME_COLUMNS = 7 };

	return number_after(row_text(row, 0, NAME_COLUMNS).s, "w");
}

static struct drawn_watcher find_rows(const struct frame *f, int y, int end)
{
	struct frame_row first = frame_row(f, PANE_WATCH, y);
	struct drawn_watcher d = {.k = world_watch(f->w, (uint32_t)watcher_of_row(first)),
				  .wire = first};

	if (frame_wire_x(f, first) >= 0)
		return d;
	d.captions = first;
	d.wire = frame_row(f, PANE_WATCH, y + 1);
	if (y + 2 < end && watcher_of_row(frame_row(f, PANE_WATCH, y + 2)) < 0)
		d.below = frame_row(f, PANE_WATCH, y + 2);
	return d;
}

void frame_check_watchers(const struct frame *f)
{
	struct rect body = f->rig->s.l.body[PANE_WATCH];

	for (int y = body.y; y < body.y + body.h; y++) {
		struct frame_row row = frame_row(f, PANE_WATCH, y);

		if (watcher_of_row(row) < 0 || text_begins(row_text(row, 0, 2).s, "…"))
			continue;
		struct drawn_watcher d = find_rows(f, y, body.y + body.h);

		check_status(f, &d);
		for (int i = 0; i < f->rig->s.l.log.n; i++)
			check_column(f, &d, i);
	}
}

/* Where each entry is: in the WAL, in memory, in the database file.
 *
 *     member/wal      fsynced 4  [2 put   ][3 put   ][4 put   ]
 *     memory          applied 4  [a=1     ](b=2     )(c=3     )
 *     member/snap/db             [a=1     ]
 *                                 ▲ consistent index 2
 */
#include "tui/panes/storage/storage.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/go/number.h"
#include "etcd/api/version.h"
#include "tui/diagrams/sheet.h"

enum { ROW_WAL, ROW_MEMORY, ROW_FILE, ROW_INDEX, ROW_STATE, ROW_PAGES, ROW_SNAPSHOT };
enum { NUMBER_COLUMN = 13, PAGE_BYTES = 4096, PAGE_BAR_COLUMNS = 16, RECORDS_SEARCHED = 4096 };

struct durability {
	const struct scene *s;
	const struct member *m;
	struct committed_backend file;
	uint64_t applied_before, in_file_before; /* when the step began */
	struct log_columns sheet;
	struct canvas *c;
	int y;
};

static struct rect cell_area(const struct durability *d, int y, uint64_t index)
{
	return sheet_cell(&d->sheet, sheet_column_of(&d->sheet, index), y);
}

static struct committed_backend file_of(const struct member *m)
{
	if (m->batch.committed)
		return *m->batch.committed;
	return (struct committed_backend){.store = m->store,
					  .applied = m->applied,
					  .consistent_index = m->consistent_index,
					  .file_size = m->file_size};
}

/* The member's applied index before the trace records from first_record on that are later than after_ms. */
static uint64_t applied_before(const struct scene *s, const struct member *m, uint64_t first_record,
			       int64_t after_ms)
{
	const struct trace *t = player_trace(s->p);
	uint64_t applied = m->applied;

	if (!t)
		return applied;
	for (uint64_t i = t->end; i > t->first && i > first_record; i--) {
		const struct trace_record *r = trace_get(t, i - 1);
		if (r->ms <= after_ms || t->end - i == RECORDS_SEARCHED)
			break;
		if (r->kind == TRACE_APPLY && r->member == m->number)
			applied = r->apply.index - 1;
	}
	return applied;
}

/* While the clock moves, what was applied up to one batch interval earlier reaches the file. */
static void find_step_start(struct durability *d)
{
	const struct scene *s = d->s;
	int64_t interval_ms = s->w->cfg.backend_batch_ms;

	d->applied_before = d->in_file_before = applied_before(s, d->m, s->mark.ntrace, -1);
	if (interval_ms && s->w->now_ms > s->mark.ms)
		d->in_file_before = applied_before(s, d->m, 0, s->mark.ms - interval_ms);
}

/* "a=1" or "del a", inside a cell. */
static void draw_write(const struct durability *d, int y, uint64_t index, const struct row *row,
		       enum style style)
{
	enum { VALUE_BYTES = 32 };
	struct bytes value = row_value(row);
	scoped(buf) text = {0};

	buf_puts(&text, row_is_tombstone(row) ? "del " : "");
	buf_put_bytes(&text, key_last_part(row_key(row)));
	if (!row_is_tombstone(row)) {
		buf_putc(&text, '=');
		buf_add(&text, value.p, value.n < VALUE_BYTES ? value.n : VALUE_BYTES);
	}
	sheet_put_cell(d->c, cell_area(d, y, index), index <= d->file.applied, "", style);
	draw_bytes(d->c, cell_area(d, y, index).x + 1, y, cell_area(d, y, index).w - 2, style,
		   buf_bytes(&text), false);
}

static void draw_applied(const struct durability *d, int y, uint64_t index, bool is_new)
{
	const struct entry *e = server_entry(d->m, index);
	const struct row_memo *memo = e && e->payload ? e->payload->memo : NULL;

	if (!memo || !memo->rev)
		return;
	const struct row *row = mvcc_row_of_memo(&d->m->store, memo);
	if (row)
		draw_write(d, y, index, row, is_new ? STYLE_ACCENT : STYLE_NORMAL);
	else if (memo->rev > d->m->store.compact_rev) /* else a compaction removed it */
		sheet_put_cell(d->c, cell_area(d, y, index), true, "MISSING", STYLE_ERROR);
}

static void draw_column(const struct durability *d, uint64_t index)
{
	const struct member *m = d->m;
	const struct entry *e = server_entry(m, index);
	bool synced = index <= m->wal.durable, is_new = index > d->applied_before;
	char text[32];

	if (e && index <= m->wal.last) {
		snprintf(text, sizeof text, "%" PRIu64 " %s", index,
			 d->sheet.wide ? entry_kind(e) : "");
		sheet_put_cell(d->c, cell_area(d, d->y + ROW_WAL, index), synced, text,
			       synced ? STYLE_NORMAL : STYLE_UNSYNCED);
	}
	if (m->raft && index <= m->applied)
		draw_applied(d, d->y + ROW_MEMORY, index, is_new);
	else if (index > m->applied && index <= m->batch.replay_to)
		sheet_put_cell(d->c, cell_area(d, d->y + ROW_MEMORY, index), false,
			       m->raft ? "pending" : "lost", m->raft ? STYLE_NORMAL : STYLE_ERROR);
	if (index <= d->file.applied)
		draw_applied(d, d->y + ROW_FILE, index, index > d->in_file_before);
}

static void draw_consistent_index(const struct durability *d)
{
	bool every_entry = etcd_has(d->m->etcd_version, ETCD_INDEXES_EVERY_WRITE);
	uint64_t index = every_entry ? d->file.applied : d->file.consistent_index;
	int y = d->y + ROW_INDEX;

	canvas_printf(d->c, 3, y, STYLE_NORMAL, "consistent index %" PRIu64, index);
	if (sheet_column_of(&d->sheet, index) >= 0)
		canvas_puts(d->c, cell_area(d, y, index).x + 1, y, STYLE_TITLE, arrow_up(d->c));
}

static void put_entries(struct buf *out, const char *label, uint64_t after, uint64_t last)
{
	if (after + 1 == last)
		buf_printf(out, "%s: entry %" PRIu64, label, last);
	else
		buf_printf(out, "%s: entries %" PRIu64 " to %" PRIu64, label, after + 1, last);
}

static void put_state(struct buf *out, const struct durability *d)
{
	const struct member *m = d->m;
	const struct backend_batch *batch = &m->batch;

	if (m->wal.durable < batch->replay_to)
		put_entries(out, "applied, but lost from the WAL", m->wal.durable,
			    batch->replay_to);
	else if (m->applied < batch->replay_to)
		put_entries(out, "to replay from the WAL", m->applied, batch->replay_to);
	else if (m->wal.durable < m->wal.last)
		put_entries(out, "written to the WAL, not fsynced", m->wal.durable, m->wal.last);
	else if (batch->committed)
		put_entries(out, "open batch, not yet in the file", d->file.applied, m->applied);
	else if (d->s->w->cfg.backend_batch_ms)
		buf_puts(out, "no open batch");
	else
		buf_puts(out, "commits at once; as in etcd: set backend-batch-interval 100ms");
}

static void draw_pages(const struct durability *d)
{
	int64_t pages = d->file.file_size / PAGE_BYTES,
		used = server_file_size(d->file.store.size) / PAGE_BYTES;
	int x = 3, y = d->y + ROW_PAGES;
	scoped(buf) size = {0};

	used = used < pages ? used : pages;
	for (int i = 0; i < PAGE_BAR_COLUMNS; i++)
		x = canvas_puts(d->c, x, y, STYLE_RULE,
				i * pages < used * PAGE_BAR_COLUMNS ? "█" : "░");
	print_size(&size, d->file.file_size);
	canvas_printf(d->c, x + 1, y, STYLE_NORMAL,
		      "about %s: %" PRId64 " pages in use, %" PRId64 " free", buf_str(&size), used,
		      pages - used);
}

/* The Raft snapshot holds no keys.  It tells from which entry on a restart reads the WAL. */
static void put_snapshot(struct buf *out, const struct member *m, bool brief)
{
	uint64_t index = m->snap_index;

	if (!index)
		buf_puts(out, brief ? "no .snap file" : "none yet: a restart reads the whole WAL");
	else if (brief)
		buf_printf(out, ".snap at entry %" PRIu64, index);
	else
		buf_printf(out, "entry %" PRIu64 ": a restart reads the WAL after it", index);
}

static void draw_snapshot(const struct durability *d, int x)
{
	scoped(buf) text = {0};

	put_snapshot(&text, d->m, false);
	canvas_puts(d->c, 1, d->y + ROW_SNAPSHOT, STYLE_TITLE, "member/snap/*.snap");
	canvas_puts(d->c, x, d->y + ROW_SNAPSHOT, STYLE_NORMAL, buf_str(&text));
}

static void draw_labels(const struct durability *d)
{
	canvas_puts(d->c, 1, d->y + ROW_WAL, STYLE_TITLE, "member/wal");
	canvas_printf(d->c, NUMBER_COLUMN, d->y + ROW_WAL, STYLE_NORMAL, "fsynced %" PRIu64,
		      d->m->wal.durable);
	canvas_puts(d->c, 1, d->y + ROW_MEMORY, STYLE_TITLE, "memory");
	if (d->m->raft)
		canvas_printf(d->c, NUMBER_COLUMN, d->y + ROW_MEMORY, STYLE_NORMAL,
			      "applied %" PRIu64, d->m->applied);
	else
		canvas_puts(d->c, NUMBER_COLUMN, d->y + ROW_MEMORY, STYLE_NORMAL, "down");
	canvas_puts(d->c, 1, d->y + ROW_FILE, STYLE_TITLE, "member/snap/db");
}

void draw_durability(const struct scene *s, struct canvas *c, struct rect r)
{
	static const struct pane heading = {.number = PANE_STORE, .title = "DISK"};
	const struct member *m = world_member(s->w, scene_member(s));
	struct durability d = {.s = s,
			       .m = m,
			       .file = file_of(m),

			       .c = c,
			       .y = r.y};
	scoped(buf) text = {0};

	buf_printf(&text, "of S%u", m->number);
	if (r.h <= ROW_SNAPSHOT && r.w >= COLUMNS_STANDARD) {
		buf_puts(&text, "  ");
		put_snapshot(&text, m, true);
	}
	if (r.y)
		draw_title(s, c, &heading, r.x, r.w, buf_str(&text), "[on disk] (only in memory)");
	struct rect before = canvas_clip(c, r);
	d.sheet = s->l.log;
	find_step_start(&d);
	draw_labels(&d);
	for (int i = 0; i < d.sheet.n; i++)
		draw_column(&d, d.sheet.index[i]);
	draw_consistent_index(&d);
	buf_clear(&text);
	put_state(&text, &d);
	canvas_puts(c, 3, r.y + ROW_STATE, STYLE_NORMAL, buf_str(&text));
	draw_pages(&d);
	draw_snapshot(&d, layout_right_column(r.w));
	canvas_clip(c, before);
}

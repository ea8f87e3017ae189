/* Checks the keys in MVCC STORE: their index, their bars, and the markers across them (frame.h). */
#include "frame.h"

#include <inttypes.h>
#include <stdlib.h>

enum {
	HEAVY_RULE = 0x2501,
	COMPACTION_LINE = 0x2503,
	READ_POINTER = 0x250a,
	POINTER_HEAD = 0x25b2
};
enum { ROWS_MAX = 64 };

/* A key's row on the screen, and its rows in the store, oldest first. */
struct drawn_key {
	struct frame_row row;
	const struct row *stored[ROWS_MAX];
	int n;
};

static const struct log_columns *columns_of(const struct frame *f)
{
	return &f->rig->s.l.log;
}

/* The column after the bars of current values. */
static int right_edge(struct frame_row row)
{
	return row.columns - 2;
}

/* ---- the index ---- */

/* "2 3t} {4}", from the stored row `first` on. */
static struct frame_text index_from(const struct drawn_key *key, int first)
{
	struct frame_text text = {""};

	for (int i = first; i < key->n; i++) {
		bool ends = row_is_tombstone(key->stored[i]);
		const char *after = i + 1 == key->n ? "}" : ends ? "} {" : " ";

		text = text_format("%s%" PRId64 "%s%s", text.s, key->stored[i]->main,
				   ends ? "t" : "", after);
	}
	return text;
}

/* Returns the text after the revisions that the step's compaction has removed: "×2 ×3t} {". */
static const char *check_removed(const struct frame *f, const struct drawn_key *key,
				 const char *text)
{
	while (text_begins(text, "×")) {
		char *end;
		int64_t revision = strtoll(text + strlen("×"), &end, 10);

		frame_expect(f, REMOVED_REVISION,
			     frame_has_compaction(f) && revision <= frame_store(f)->compact_rev);
		frame_expect(f, REMOVED_REVISION, !key->n || revision < key->stored[0]->main);
		text = end + strspn(end, "t} {");
	}
	return text;
}

/* An index with a gap at its new end, "{2 3…}", must list consecutive revisions. */
static void check_index(const struct frame *f, const struct drawn_key *key, const char *label)
{
	struct frame_text drawn = text_format("%s", strchr(label, '{') + 1);
	bool omits_older = text_begins(drawn.s, "…");
	char *end = strrchr(drawn.s, '}'), *gap = strstr(drawn.s, "…}");
	int first = 0;

	assert_non_null(end);
	end[1] = 0;
	if (gap)
		*gap = 0;
	const char *text = check_removed(f, key, drawn.s + (omits_older ? strlen("…") : 0));

	while (omits_older && first < key->n && key->stored[first]->main < number_after(text, ""))
		first++;
	struct frame_text expected = index_from(key, first);

	frame_expect(f, KEY_INDEX,
		     gap ? text_begins(expected.s, text) : strcmp(expected.s, text) == 0);
	frame_expect(f, KEY_INDEX, !omits_older || first > 0 || frame_has_compaction(f));
}

/* ---- the bars ---- */

static bool is_marker(const struct cell *cell)
{
	return cell->code == GLYPH_SHADE || cell->code == COMPACTION_LINE ||
	       cell->code == READ_POINTER;
}

static bool is_empty(const struct cell *cell)
{
	return cell->code == ' ' && cell->style == STYLE_NORMAL;
}

static bool is_blank_between(struct frame_row row, int from, int to)
{
	while (from < to && (is_empty(&row.cells[from]) || is_marker(&row.cells[from])))
		from++;
	return from >= to;
}

/* Whether the cells from x on have the text, in which a marker may replace a space. */
static bool has_text_at(struct frame_row row, int x, const char *text)
{
	uint32_t code;

	for (int length; *text; text += length, x++) {
		length = utf8_decode(text, strlen(text), &code);
		if (row.cells[x].code != code && !(code == ' ' && is_marker(&row.cells[x])))
			return false;
	}
	return true;
}

static bool continues_bar(const struct cell *cell, bool is_current)
{
	if (is_marker(cell) || cell->style == STYLE_ACCENT)
		return true;
	if (cell->style == STYLE_RULE)
		return cell->code == (is_current ? HEAVY_RULE : GLYPH_RULE);
	return cell->style == (is_current ? STYLE_VALUE : STYLE_OLD_VALUE);
}

/* A stored row and the cells from .. to - 1 that it should have. */
struct bar {
	const struct row *stored;
	int from, to;
	bool is_old;	 /* its entry is left of the columns */
	bool is_current; /* the key has no newer row */
};

static void check_tombstone(const struct frame *f, struct frame_row row, const struct bar *bar)
{
	bool has_word = bar->to - bar->from >= (int)strlen("x deleted");
	const char *text = bar->is_old ? (has_word ? "… deleted" : "… ×")
			   : has_word  ? "× deleted"
				       : "×";

	if (bar->is_old)
		frame_expect(f, OLD_TOMBSTONE, has_text_at(row, bar->from, text));
	else
		frame_expect(f, TOMBSTONE, has_text_at(row, bar->from, text));
	frame_expect(f, TOMBSTONE,
		     is_blank_between(row, bar->from + text_columns(bytes_of(text)), bar->to));
}

static void check_value(const struct frame *f, struct frame_row row, const struct bar *bar)
{
	struct bytes value = row_value(bar->stored).n ? row_value(bar->stored) : BYTES("\"\"");
	struct frame_text text =
	    text_format("%s%.*s", bar->is_old ? "… " : " ", (int)value.n, value.p);
	struct frame_text whole = row_text(row, bar->from, bar->to);
	int64_t lease = number_after(whole.s, ", lease "), attached = row_lease(bar->stored);
	bool has_room = bar->to - bar->from >= (int)(strlen(text.s) + strlen(", lease 1"));

	if (bar->is_old)
		frame_expect(f, OLD_BAR, has_text_at(row, bar->from, text.s));
	else if (row_sub(bar->stored))
		frame_expect(f, SHARED_REVISION, has_text_at(row, bar->from, text.s));
	else
		frame_expect(f, BAR, has_text_at(row, bar->from, text.s));
	if (lease >= 0 || (attached && has_room))
		frame_expect(f, BAR, lease == attached);
	for (int x = bar->from; x < bar->to; x++)
		frame_expect(f, BAR, continues_bar(&row.cells[x], bar->is_current));
	if (bar->to < right_edge(row))
		frame_expect(f, BAR, is_blank_between(row, bar->to, bar->to + 1));
	else
		frame_expect(f, BAR, has_text_at(row, bar->to, bar->is_current ? "►" : "…"));
}

/* From the newest row back to the one that reaches the left edge. */
static void check_bars(const struct frame *f, const struct drawn_key *key)
{
	const struct log_columns *log = columns_of(f);
	int end = right_edge(key->row), left = log->x[0];

	for (int i = key->n; i-- > 0 && end > left;) {
		int column = frame_revision_column(f, key->stored[i]->main);
		struct bar bar = {key->stored[i], log->x[max_int(column, 0)], end, column < 0,
				  i + 1 == key->n};

		if (column == log->n)
			continue;
		if (row_is_tombstone(bar.stored))
			check_tombstone(f, key->row, &bar);
		else
			check_value(f, key->row, &bar);
		end = bar.from - 1;
	}
	if (frame_has_compaction(f))
		return;
	bool is_all_later = end == right_edge(key->row);

	if (is_all_later) {
		end -= (int)strlen("written later");
		frame_expect(f, BAR, has_text_at(key->row, end - 1, "written later ►"));
	}
	frame_expect(f, BAR, is_blank_between(key->row, left, end - is_all_later));
}

/* ---- the markers ---- */

/* The column of the compaction line; -1 if no column is compacted. */
static int line_x(const struct frame *f)
{
	int64_t revision = frame_store(f)->compact_rev;
	int column = revision > 0 ? frame_revision_column(f, revision) : -1;

	return column < 0 ? -1 : columns_of(f)->x[column] - 1;
}

static bool can_be_marked(const struct cell *cell)
{
	return is_empty(cell) || cell->code == GLYPH_RULE || cell->code == HEAVY_RULE;
}

static void check_compaction(const struct frame *f, struct frame_row row)
{
	const struct log_columns *log = columns_of(f);
	int line = line_x(f), drawn = row_find(row, COMPACTION_LINE);

	if (line >= 0 || drawn >= 0)
		frame_expect(f, COMPACTION_LINE,
			     drawn == line || (drawn < 0 && !can_be_marked(&row.cells[line])));
	for (int x = log->x[0]; x < right_edge(row); x++) {
		bool is_true =
		    x < line ? !is_empty(&row.cells[x]) : row.cells[x].code != GLYPH_SHADE;

		if (line == log->x[log->n] - 1)
			frame_expect(f, ALL_COMPACTED, is_true);
		else if (!is_true)
			frame_expect(f, COMPACTION_LINE, is_true);
	}
}

/* The revision that the request in CLIENT has read; 0 if it is no read, or has no response. */
static int64_t revision_read(const struct frame *f)
{
	const struct call *call = f->rig->s.call;
	const struct response *response = call ? call_response(f->w, call) : NULL;

	if (!response || call->req->kind != REQ_RANGE)
		return 0;
	return call->req->range.revision ? call->req->range.revision : response->header.revision;
}

static bool points_at(const struct frame *f, struct frame_row row, int x, int64_t revision)
{
	const struct log_columns *log = columns_of(f);
	int column = frame_revision_column(f, revision);
	bool is_future = revision > frame_store(f)->current_rev;
	bool is_current = revision == frame_store(f)->current_rev;

	if (is_future || column == log->n || (column < 0 && is_current))
		return x == right_edge(row) - 1;
	return column < 0 ? x == log->x[0] - 1 : x >= log->x[column] && x < log->x[column + 1] - 1;
}

static void check_pointer(const struct frame *f, struct frame_row row)
{
	int x = row_find(row, READ_POINTER);

	if (x >= 0)
		frame_expect(f, READ_POINTER,
			     revision_read(f) && points_at(f, row, x, revision_read(f)));
}

/* "◄ reads fail ┃ compacted 4" or "▲ get --rev=3" */
static void check_labels(const struct frame *f, struct frame_row row, const char *text)
{
	int head = row_find(row, POINTER_HEAD);

	if (strstr(text, "reads fail")) {
		frame_expect(f, COMPACTION_LABEL, row_find(row, COMPACTION_LINE) == line_x(f));
		frame_expect(f, COMPACTION_LABEL,
			     !row_text(row, line_x(f) + 1, row.columns).s[0] ||
				 number_after(text, "compacted ") == frame_store(f)->compact_rev);
	}
	if (head >= 0) {
		int64_t revision =
		    number_after(text, strstr(text, "--rev") ? "--rev=" : "at revision ");

		frame_expect(f, READ_LABEL,
			     revision == revision_read(f) && points_at(f, row, head, revision));
	}
}

/* ---- the pane ---- */

static void check_key(const struct frame *f, struct frame_row row, const char *label)
{
	const struct mvcc *store = frame_store(f);
	struct bytes name = {label, strcspn(label, " ")};
	struct drawn_key key = {.row = row};
	int64_t lease = number_after(label, "lease ");

	for (uint64_t i = 0; i < mvcc_row_count(store) && key.n < ROWS_MAX; i++)
		if (bytes_eq(row_key(mvcc_row(store, i)), name))
			key.stored[key.n++] = mvcc_row(store, i);
	frame_expect(f, KEY_INDEX, key.n || frame_has_compaction(f));
	if (lease >= 0)
		frame_expect(f, BAR, key.n && lease == row_lease(key.stored[key.n - 1]));
	check_index(f, &key, label);
	check_bars(f, &key);
	check_compaction(f, row);
	check_pointer(f, row);
}

static void check_title(const struct frame *f)
{
	const struct mvcc *store = frame_store(f);
	struct frame_row row = frame_row(f, PANE_STORE, f->rig->s.l.title[PANE_STORE]);
	struct frame_text title = row_text(row, 0, row.columns);
	const char *label = row.columns < COLUMNS_STANDARD ? "  rev " : "  revision ";

	frame_expect(f, STORE_TITLE, number_after(title.s, label) == store->current_rev);
	frame_expect(f, STORE_TITLE,
		     number_after(title.s, "  compacted ") ==
			 (store->compact_rev > 0 ? store->compact_rev : -1));
}

/* The count of hidden keys is left out in the step of a compaction.  A key that it has removed is still
 * drawn there, and makes the count too low, which is harmless. */
void frame_check_store(const struct frame *f)
{
	struct rect body = f->rig->s.l.body[PANE_STORE];
	int64_t shown = 0, indexed = (int64_t)mvcc_index_count(frame_store(f));

	check_title(f);
	for (int y = body.y; y < body.y + body.h; y++) {
		struct frame_row row = frame_row(f, PANE_STORE, y);
		struct frame_text label = row_text(row, 0, columns_of(f)->x[0] - 1);

		if (strchr(label.s, '{')) {
			check_key(f, row, label.s);
			shown++;
		} else {
			check_labels(f, row, row_text(row, 0, row.columns).s);
		}
	}
	int64_t hidden = frame_hidden_count(f, PANE_STORE);

	if (!frame_has_compaction(f) && (hidden || shown != indexed))
		frame_expect(f, HIDDEN_KEYS, shown + hidden == indexed);
}

/* Reads the cells of a frame, and checks the columns that the panes share (frame.h). */
#include "frame.h"

#include <ctype.h>
#include <stdlib.h>

static const char *const claim_names[] = {
#define X(name) #name,
    FRAME_CLAIMS(X)
#undef X
};

void frame_expect_at(const struct frame *f, enum claim claim, bool holds, const char *condition,
		     const char *file, int line)
{
	f->uses->n[claim]++;
	if (holds)
		return;
	fprintf(stderr, "%s:%d: %s is false: expected %s\nin the session: %s\n%s", file, line,
		claim_names[claim], condition, f->session, buf_str(&f->rig->picture));
	fail();
}

void claims_assert_all_used(const struct claim_uses *uses)
{
	int unused = 0;

	for (int claim = 0; claim < CLAIM_KINDS; claim++) {
		if (!uses->n[claim])
			fprintf(stderr, "no frame has the claim %s\n", claim_names[claim]);
		unused += !uses->n[claim];
	}
	assert_int_equal(unused, 0);
}

/* ---- text ---- */

struct frame_row frame_row(const struct frame *f, enum pane_number pane, int y)
{
	const struct layout *l = &f->rig->s.l;

	return (struct frame_row){canvas_at(&f->rig->c, l->origin[pane], y), l->columns};
}

struct frame_text row_text(struct frame_row row, int from, int to)
{
	struct frame_text text;
	int length = 0;

	to = min_int(to, row.columns);
	while (to > from && row.cells[to - 1].code == ' ')
		to--;
	for (int x = from; x < to; x++)
		if (length || row.cells[x].code != ' ')
			length += utf8_encode(text.s + length, row.cells[x].code);
	text.s[length] = 0;
	return text;
}

int row_find(struct frame_row row, uint32_t code)
{
	for (int x = 0; x < row.columns; x++)
		if (row.cells[x].code == code)
			return x;
	return -1;
}

struct frame_text text_format(const char *fmt, ...)
{
	struct frame_text text;
	va_list args;

	va_start(args, fmt);
	vsnprintf(text.s, sizeof text.s, fmt, args);
	va_end(args);
	return text;
}

bool text_begins(const char *text, const char *start)
{
	return strncmp(text, start, strlen(start)) == 0;
}

int64_t number_after(const char *text, const char *label)
{
	const char *found = strstr(text, label), *digits = found ? found + strlen(label) : "";

	return isdigit((unsigned char)*digits) ? strtoll(digits, NULL, 10) : -1;
}

/* Counts the items of "… a, b, 3 more (4 z)". */
static int64_t count_named(const char *text)
{
	int64_t n = 0;

	for (const char *item = text + strlen("…"); item; item = strchr(item + 1, ',')) {
		char *end;
		int64_t more = strtoll(item + 1, &end, 10);

		n += text_begins(end, " more") ? more : 1;
	}
	return n;
}

int64_t frame_hidden_count(const struct frame *f, enum pane_number pane)
{
	const struct layout *l = &f->rig->s.l;
	struct frame_text title = row_text(frame_row(f, pane, l->title[pane]), 0, l->columns);

	if (strstr(title.s, " more"))
		return number_after(title.s, "… ");
	for (int y = l->body[pane].y; y < l->body[pane].y + l->body[pane].h; y++) {
		struct frame_text text = row_text(frame_row(f, pane, y), 0, l->columns);

		if (text_begins(text.s, "… ") && !strstr(text.s, "bbolt"))
			return count_named(text.s);
	}
	return 0;
}

/* ---- columns ---- */

int64_t frame_column_revision(const struct frame *f, int i)
{
	return f->facts->revisions[f->rig->s.l.log.index[i]];
}

int frame_revision_column(const struct frame *f, int64_t revision)
{
	const struct log_columns *log = &f->rig->s.l.log;
	uint64_t entry = trace_facts_entry(f->facts, revision);

	if (!log->n || entry < log->index[0])
		return -1;
	return min_int((int)(entry - log->index[0]), log->n);
}

static void check_entry(const struct frame *f, int i)
{
	const struct layout *l = &f->rig->s.l;
	struct rect logs = l->part[PART_LOGS];

	for (int y = logs.y; y < logs.y + logs.h; y++) {
		struct frame_text cell =
		    row_text(frame_row(f, PANE_MEMBERS, y), l->log.x[i], l->log.x[i + 1]);

		if (cell.s[0] == '[' || cell.s[0] == '(')
			frame_expect(f, ENTRY_COLUMN,
				     strtoull(cell.s + 1, NULL, 10) == l->log.index[i]);
	}
}

static void check_revision(const struct frame *f, int i)
{
	const struct layout *l = &f->rig->s.l;
	struct frame_row title = frame_row(f, PANE_WATCH, l->title[PANE_WATCH]);
	struct frame_text label = row_text(title, l->log.x[i], l->log.x[i + 1]);
	int64_t drawn = number_after(label.s, l->log.wide ? "rev " : "r");
	bool is_free = title.cells[l->log.x[i] + 1].code == GLYPH_RULE &&
		       title.cells[l->log.x[i] - 1].code == GLYPH_RULE;

	if (drawn >= 0 || is_free) /* else the title's own text is here */
		frame_expect(f, REVISION_COLUMN,
			     drawn ==
				 (frame_column_revision(f, i) ? frame_column_revision(f, i) : -1));
}

void frame_check_columns(const struct frame *f)
{
	const struct layout *l = &f->rig->s.l;

	for (int i = 0; i < l->log.n; i++) {
		check_entry(f, i);
		if (l->title[PANE_WATCH] >= 0)
			check_revision(f, i);
	}
}

/* ---- the store that is shown ---- */

const struct mvcc *frame_store(const struct frame *f)
{
	const struct layout *l = &f->rig->s.l;
	struct frame_row title = frame_row(f, PANE_STORE, l->title[PANE_STORE]);
	int64_t member = number_after(row_text(title, 0, title.columns).s, " of S");

	assert_in_range(member, 1, f->w->nmembers);
	return &world_member(f->w, (unsigned)member)->store;
}

bool frame_has_compaction(const struct frame *f)
{
	return f->facts->compaction_event > player_mark(f->rig->p).events;
}

#include "tui/layout/columns.h"

#include <assert.h>
#include <string.h>

#include "tui/layout/scene.h"

enum { CELL_COLUMNS_MAX = 200 };

void table_init(struct table *t, const struct column *columns, int ncolumns)
{
	assert(ncolumns <= TABLE_COLUMNS_MAX);
	*t = (struct table){.columns = columns, .ncolumns = ncolumns};
}

void table_free(struct table *t)
{
	buf_free(&t->text);
	vec_free(&t->cells);
}

static int escaped_width(const struct canvas *c, struct bytes text)
{
	scoped(buf) escaped = {0};
	size_t plain = 0;

	while (plain < text.n && text.p[plain] >= ' ' && text.p[plain] <= '~' &&
	       text.p[plain] != '\\')
		plain++;
	if (plain == text.n)
		return (int)(plain < CELL_COLUMNS_MAX ? plain : CELL_COLUMNS_MAX);
	put_fitting(c, &escaped, text, CELL_COLUMNS_MAX, false);
	return canvas_width(c, buf_bytes(&escaped));
}

static struct bytes text_of(const struct table *t, const struct stored_cell *cell)
{
	return cell->length ? (struct bytes){t->text.p + cell->start, cell->length} : BYTES("");
}

void table_add(struct table *t, const struct canvas *c, enum style style, const void *item)
{
	for (int i = 0; i < t->ncolumns; i++) {
		struct table_cell cell = {&t->text, style, t->columns[i].is_key};
		struct stored_cell stored = {.start = t->text.n};

		t->columns[i].put(&cell, item);
		stored.length = t->text.n - stored.start;
		stored.width = escaped_width(c, text_of(t, &stored));
		stored.style = cell.style;
		stored.is_key = cell.is_key;
		t->widest[i] = max_int(t->widest[i], stored.width);
		vec_push(&t->cells, stored);
	}
}

const char *table_heading(const struct table *t, int column)
{
	const struct column *k = &t->columns[column];

	return t->short_headings && k->short_heading ? k->short_heading : k->heading;
}

/* ---- fitting ---- */

/* Gives each column its least width. */
static void start_narrow(struct table *t)
{
	for (int i = 0; i < t->ncolumns; i++) {
		const struct column *k = &t->columns[i];
		int cells =
		    k->least && (k->share || k->least < t->widest[i]) ? k->least : t->widest[i];

		t->width[i] =
		    k->optional && !t->widest[i] && (t->cells.n || !k->share)
			? 0
			: max_int(k->width ? k->width : cells, (int)strlen(table_heading(t, i)));
	}
}

static int total_width(const struct table *t, int gap)
{
	int total = -gap;

	for (int i = 0; i < t->ncolumns; i++)
		total += t->width[i] ? t->width[i] + gap : 0;
	return total;
}

/* Returns false if no column may be omitted. */
static bool omit_one(struct table *t)
{
	int least = -1;

	for (int i = 0; i < t->ncolumns; i++)
		if (t->width[i] && t->columns[i].priority &&
		    (least < 0 || t->columns[i].priority < t->columns[least].priority))
			least = i;
	if (least >= 0)
		t->width[least] = 0;
	return least >= 0;
}

static int missing_width(const struct table *t)
{
	enum { WORTH_A_GAP = 12 }; /* a much longer cell is cut in any case */
	int missing = 0;

	for (int i = 0; i < t->ncolumns; i++)
		if (t->width[i])
			missing += clamp_int(t->widest[i] - t->width[i], 0, WORTH_A_GAP);
	return missing;
}

/* The columns whose cells are cut grow in turn.  Returns what remains of `spare`. */
static int widen_cut_columns(struct table *t, int spare)
{
	for (int before = -1; spare > 0 && spare != before;) {
		before = spare;
		for (int i = 0; i < t->ncolumns && spare > 0; i++)
			if (t->width[i] && t->width[i] < t->widest[i]) {
				t->width[i]++;
				spare--;
			}
	}
	return spare;
}

static void share_rest(struct table *t, int spare)
{
	int shares = 0;

	for (int i = 0; i < t->ncolumns; i++)
		shares += t->width[i] ? t->columns[i].share : 0;
	for (int i = 0; i < t->ncolumns && shares > 0 && spare > 0; i++) {
		int share = t->width[i] ? t->columns[i].share : 0, more = spare * share / shares;

		t->width[i] += more;
		spare -= more;
		shares -= share;
	}
}

void table_fit(struct table *t, int x, int width)
{
	start_narrow(t);
	t->short_headings = total_width(t, 1) > width;
	start_narrow(t);
	while (total_width(t, 1) > width)
		if (!omit_one(t))
			break;
	int gap = total_width(t, 2) + missing_width(t) <= width && width > 60 ? 2 : 1;

	share_rest(t, widen_cut_columns(t, width - total_width(t, gap)));
	for (int i = 0; i < t->ncolumns; i++) {
		t->x[i] = x;
		x += t->width[i] ? t->width[i] + gap : 0;
	}
}

/* ---- drawing ---- */

static int text_start(const struct table *t, int column, int width)
{
	return t->x[column] + (t->columns[column].right ? max_int(t->width[column] - width, 0) : 0);
}

void table_draw_headings(const struct table *t, struct canvas *c, int y)
{
	for (int i = 0; i < t->ncolumns; i++)
		if (t->width[i])
			canvas_puts(c, text_start(t, i, (int)strlen(table_heading(t, i))), y,
				    STYLE_HINT, table_heading(t, i));
}

void table_draw_row(const struct table *t, struct canvas *c, int y, int row)
{
	int end = -1; /* where the text of the next cell to the right begins */

	for (int i = t->ncolumns; i-- > 0;) {
		const struct stored_cell *cell = &t->cells.v[row * t->ncolumns + i];
		int x = text_start(t, i, cell->width);

		if (t->width[i] && end < 0)
			end = t->x[i] + t->width[i] + 1;
		if (!t->width[i] || !cell->length)
			continue;
		if (cell->is_key)
			draw_key_name(c, x, y, t->width[i], cell->style, text_of(t, cell));
		else
			draw_bytes(c, x, y, end - 1 - x, cell->style, text_of(t, cell), false);
		end = x;
	}
}

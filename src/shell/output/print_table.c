/* Tables as tablewriter draws them for etcdctl (etcd: printer_table.go). */
#include <inttypes.h>

#include "base/die.h"
#include "base/text.h"
#include "etcd/api/entry.h"
#include "etcd/api/version.h"
#include "shell/output/print.h"

enum { COLUMNS_MAX = 16, WIDTH_MAX = 30, WORDS_MAX = 64 };

/* ---- a cell of many words, in lines ---- */

static size_t split_words(struct bytes cell, struct bytes words[WORDS_MAX])
{
	size_t n = 0, from = 0;

	for (size_t i = 0; i <= cell.n; i++) {
		if (i < cell.n && (cell.p[i] != ' ' || n == WORDS_MAX - 1))
			continue;
		words[n++] = (struct bytes){cell.p + from, i - from};
		from = i + 1;
	}
	return n;
}

/* Words first to last, and what stands between them. */
static struct bytes words_from(const struct bytes *words, size_t first, size_t last)
{
	const char *end = words[last].p + words[last].n;

	return (struct bytes){words[first].p, (size_t)(end - words[first].p)};
}

/* Where each line ends that begins with word i: the squares of what the lines leave free are least
 * in sum, the last line apart. */
static void choose_ends(const struct bytes *words, size_t n, size_t width, size_t ends[WORDS_MAX])
{
	size_t cost[WORDS_MAX];

	for (size_t i = n; i-- > 0;) {
		cost[i] = SIZE_MAX;
		for (size_t j = i + 1; j <= n; j++) {
			size_t used = (size_t)text_columns(words_from(words, i, j - 1));
			size_t left = width - used, c = j == n ? 0 : left * left + cost[j];
			if (used > width || (j < n && c >= cost[i]))
				continue;
			cost[i] = c;
			ends[i] = j;
		}
	}
}

/* A longer word than may be in a line makes the lines longer. */
static size_t line_width(const struct bytes *words, size_t n)
{
	size_t width = WIDTH_MAX;

	for (size_t i = 0; i < n; i++)
		if ((size_t)text_columns(words[i]) > width)
			width = (size_t)text_columns(words[i]);
	return width;
}

/* Returns how many lines there are. */
static size_t wrap(struct bytes cell, struct bytes lines[WORDS_MAX])
{
	struct bytes words[WORDS_MAX];
	size_t ends[WORDS_MAX], n = split_words(cell, words), nlines = 0;

	choose_ends(words, n, line_width(words, n), ends);
	for (size_t i = 0; i < n; i = ends[i])
		lines[nlines++] = words_from(words, i, ends[i] - 1);
	return nlines;
}

/* ---- the grid ---- */

/* The corners and crossings of a horizontal rule. */
struct rule {
	const char *left, *middle, *right;
};

static const struct borders {
	struct rule top, under_titles, bottom;
	const char *horizontal, *vertical;
} borders[] = {
    [TABLE_ASCII] = {{"+", "+", "+"}, {"+", "+", "+"}, {"+", "+", "+"}, "-", "|"},
    [TABLE_UNICODE] = {{"┌", "┬", "┐"}, {"├", "┼", "┤"}, {"└", "┴", "┘"}, "─", "│"},
};

struct grid {
	enum table_style style;
	size_t ncolumns;
	size_t width[COLUMNS_MAX]; /* without padding and borders */
};

static void put_times(struct buf *out, const char *text, size_t n)
{
	for (size_t i = 0; i < n; i++)
		buf_puts(out, text);
}

static void put_rule(struct buf *out, const struct grid *g, const struct rule *rule)
{
	for (size_t i = 0; i < g->ncolumns; i++) {
		buf_puts(out, i ? rule->middle : rule->left);
		put_times(out, borders[g->style].horizontal, g->width[i] + 2);
	}
	buf_printf(out, "%s\n", rule->right);
}

static void put_cells(struct buf *out, const struct grid *g, const struct bytes *cells, bool title)
{
	const char *vertical = borders[g->style].vertical;

	for (size_t i = 0; i < g->ncolumns; i++) {
		size_t used = (size_t)text_columns(cells[i]);
		check_that(used <= g->width[i]);
		size_t gap = g->width[i] - used, left = title ? gap / 2 : gap;
		buf_puts(out, vertical);
		put_times(out, " ", left + 1);
		buf_put_bytes(out, cells[i]);
		put_times(out, " ", gap - left + 1);
	}
	buf_printf(out, "%s\n", vertical);
}

static struct bytes without_trailing_spaces(struct bytes cell)
{
	while (cell.n && cell.p[cell.n - 1] == ' ')
		cell.n--;
	return cell;
}

/* Returns how many lines the cell has. */
static size_t lines_of(enum table_style style, struct bytes cell, struct bytes lines[WORDS_MAX])
{
	if (style == TABLE_ASCII)
		return wrap(cell, lines);
	lines[0] = without_trailing_spaces(cell);
	return 1;
}

/* The column of a cell that is wrapped is as wide as its lines may be, also if none of them is. */
static size_t width_of(enum table_style style, struct bytes cell)
{
	if (style == TABLE_UNICODE)
		return (size_t)text_columns(without_trailing_spaces(cell));
	struct bytes words[WORDS_MAX];
	size_t all = (size_t)text_columns(cell), most = line_width(words, split_words(cell, words));

	return all < most ? all : most;
}

/* Cells of one row, line by line.  Titles are wrapped like other cells, as width_of assumes. */
static void put_row(struct buf *out, const struct grid *g, const struct bytes *cells, bool title)
{
	struct bytes lines[WORDS_MAX], line[COLUMNS_MAX];
	size_t high = 1;

	for (size_t at = 0; at < high; at++) {
		for (size_t i = 0; i < g->ncolumns; i++) {
			size_t nlines = lines_of(g->style, cells[i], lines);
			line[i] = at < nlines ? lines[at] : BYTES("");
			high = nlines > high ? nlines : high;
		}
		put_cells(out, g, line, title);
	}
}

enum table_style table_style_of(unsigned version)
{
	return etcd_has(version, ETCDCTL_UNICODE_TABLES) ? TABLE_UNICODE : TABLE_ASCII;
}

void print_table(struct buf *out, enum table_style style, const struct bytes *cells, size_t ncells,
		 size_t ncolumns)
{
	struct grid g = {.style = style, .ncolumns = ncolumns};

	check_that(ncolumns <= COLUMNS_MAX);
	for (size_t i = 0; i < ncells; i++) {
		size_t width = width_of(style, cells[i]);
		if (width > g.width[i % ncolumns])
			g.width[i % ncolumns] = width;
	}
	put_rule(out, &g, &borders[style].top);
	put_row(out, &g, cells, true);
	if (ncells > ncolumns || style == TABLE_ASCII)
		put_rule(out, &g, &borders[style].under_titles);
	for (size_t i = ncolumns; i < ncells; i += ncolumns)
		put_row(out, &g, cells + i, false);
	put_rule(out, &g, &borders[style].bottom);
}

void print_member_table(struct buf *out, enum table_style style, const struct response *r)
{
	enum { COLUMNS = 6 };
	struct buf ids = {0};
	struct bytes cells[(CONF_MAX + 1) * COLUMNS] = {BYTES("ID"),	       BYTES("STATUS"),
							BYTES("NAME"),	       BYTES("PEER ADDRS"),
							BYTES("CLIENT ADDRS"), BYTES("IS LEARNER")};
	size_t at[CONF_MAX + 1], n = r->member_list.n < CONF_MAX ? r->member_list.n : CONF_MAX;

	for (size_t i = 0; i < n; i++) {
		at[i] = ids.n;
		buf_printf(&ids, "%" PRIx64, r->member_list.members[i].id);
	}
	at[n] = ids.n;
	for (size_t i = 0; i < n; i++) {
		const struct member_info *m = &r->member_list.members[i];
		struct bytes *c = cells + (i + 1) * COLUMNS;
		c[0] = (struct bytes){buf_str(&ids) + at[i], at[i + 1] - at[i]};
		c[1] = bytes_of(*m->name ? "started" : "unstarted");
		c[2] = bytes_of(m->name);
		c[3] = bytes_of(m->peer_url);
		c[4] = bytes_of(m->client_url);
		c[5] = bytes_of(m->is_learner ? "true" : "false");
	}
	print_table(out, style, cells, (n + 1) * COLUMNS, COLUMNS);
	buf_free(&ids);
}

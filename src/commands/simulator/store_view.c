#include "commands/simulator/store_view.h"

#include <inttypes.h>
#include <string.h>

#include "base/minmax.h"
#include "shell/output/text_row.h"
#include "shell/interpreter/screen_setting.h"
#include "sim/cluster/client/endpoint.h"

enum {
	LINES_MAX = 200,
	KEYS_MAX = 64,
	COLUMNS_MAX = 400,
	MARGIN = 1,
	LABEL = 11,	   /* columns of "keyIndex" and "bbolt" */
	LABEL_FROM = 66,   /* columns of the view */
	BESIDE_TEXTS = 56, /* all columns but those of keys and values */
	REVISION = 9,
	/* From the column `create` of bbolt: */
	MOD = 7,
	VERSION = 14,
	LEASE = 23,
	END = 31
};

void store_put_numbers(struct buf *out, const struct mvcc *m, int columns)
{
	enum { LONG_FORM_FROM = 56 };
	int64_t rev = m->current_rev, keys = m->live_keys;
	uint64_t rows = mvcc_row_count(m);
	scoped(buf) b = {0};

	if (columns >= LONG_FORM_FROM)
		buf_printf(&b, "revision %" PRId64 "   keys %" PRId64 "   rows %" PRIu64 "   ", rev,
			   keys, rows);
	else
		buf_printf(&b, "rev %" PRId64 "  keys %" PRId64 "  rows %" PRIu64 "  ", rev, keys,
			   rows);
	if (m->compact_rev > 0)
		buf_printf(&b, "compacted %" PRId64, m->compact_rev);
	else
		buf_puts(&b, "compacted none");
	if ((int)b.n > columns) {
		buf_clear(&b);
		buf_printf(&b, "rev %" PRId64 " keys %" PRId64 " rows %" PRIu64, rev, keys, rows);
	}
	if ((int)b.n > columns)
		buf_printf(out, "rev %" PRId64, rev);
	else
		buf_put_bytes(out, buf_bytes(&b));
}

/* Appends "{2 3 4t} {5}", with as many of the newest revisions as fit in the columns. */
static void store_put_generations(struct buf *out, const struct key_index_view *k, int columns)
{
	size_t first = 0;
	scoped(buf) b = {0};

	for (;; first++) {
		size_t n = 0;
		buf_clear(&b);
		for (size_t g = 0; g < k->ngenerations; g++) {
			const struct generation *gen = &k->generations[g];
			if (n + gen->nrevs < first || (gen->nrevs && n + gen->nrevs <= first)) {
				n += gen->nrevs;
				continue;
			}
			buf_puts(&b, b.n ? " {" : "{");
			for (uint32_t i = 0; i < gen->nrevs; i++, n++)
				if (n >= first)
					buf_printf(&b, "%s%lld%s", b.p[b.n - 1] == '{' ? "" : " ",
						   (long long)gen->revs[i].main,
						   i + 1 == gen->nrevs && g + 1 < k->ngenerations
						       ? "t"
						       : "");
			buf_puts(&b, "}");
		}
		if ((int)b.n + (first ? 2 : 0) <= columns || first > 400)
			break;
	}
	buf_puts(out, first ? ".." : "");
	if ((int)b.n <= columns)
		buf_puts(out, buf_str(&b));
}

struct tables {
	struct buf *out;
	struct buf line;
	int columns, lines_left;
	size_t nkeys, nrows; /* that are listed */
	bool has_key_heads;
	/* Where the columns begin. */
	int x, generations, key_create, key_version;
	int key, value, create;
};

static void end_line(struct tables *t)
{
	if (t->lines_left-- > 0)
		text_row_end(&t->line, t->columns, t->out);
	buf_clear(&t->line);
}

/* Puts the keys of the newest rows into `keys`, sorted, and returns their number. */
static size_t newest_keys(const struct mvcc *m, struct bytes *keys, size_t most)
{
	enum { ROWS_READ = 1000 };
	uint64_t end = mvcc_row_count(m);
	size_t n = 0;

	for (uint64_t i = end; i > 0 && n < most && end - i < ROWS_READ; i--) {
		struct bytes key = row_key(mvcc_row(m, i - 1));
		size_t at = 0;

		while (at < n && bytes_cmp(keys[at], key) < 0)
			at++;
		if (at < n && bytes_eq(keys[at], key))
			continue;
		memmove(keys + at + 1, keys + at, (n - at) * sizeof *keys);
		keys[at] = key;
		n++;
	}
	return n;
}

struct widths {
	int key, value;
};

/* The bytes of the longest key and value of the newest n rows, up to 500. */
static struct widths widths_of(const struct mvcc *m, size_t n)
{
	enum { MOST = 500 };
	uint64_t end = mvcc_row_count(m);
	struct widths w = {0};

	for (uint64_t i = end - min_size(n, end); i < end; i++) {
		int key = (int)min_size(row_key(mvcc_row(m, i)).n, MOST);
		int value = (int)min_size(row_value(mvcc_row(m, i)).n, MOST);

		w.key = key > w.key ? key : w.key;
		w.value = value > w.value ? value : w.value;
	}
	return w;
}

/* The keys get a third of the lines, and those that the rows do not need. */
static void share_lines(struct tables *t, const struct mvcc *m, size_t lines)
{
	enum { KEY_HEADS_FROM = 6 };
	struct bytes keys[KEYS_MAX];
	size_t nkeys = newest_keys(m, keys, min_size(lines, KEYS_MAX));

	t->has_key_heads = lines >= KEY_HEADS_FROM;
	size_t room = lines - t->has_key_heads - 1;

	t->nrows = min_size(mvcc_row_count(m), room - min_size(nkeys, (room + 1) / 3));
	t->nkeys = min_size(nkeys, room - t->nrows);
}

static void place_columns(struct tables *t, struct widths w)
{
	enum {
		KEY_LEAST = 8,
		VALUE_LEAST = 5,
		GAP = 2,
		NUMBER = 8,
		FREE = 5,
		GENERATIONS_LEAST = 16
	};

	t->x = MARGIN + (t->columns >= LABEL_FROM ? LABEL : 0);
	w.key = w.key > KEY_LEAST ? w.key : KEY_LEAST;
	w.value = w.value > VALUE_LEAST ? w.value : VALUE_LEAST;
	t->key_version = t->columns - FREE - NUMBER;
	t->key_create = t->key_version - NUMBER;
	int most = t->key_create - t->x - GENERATIONS_LEAST;
	int room = t->columns - t->x - REVISION - 2 * GAP - END;

	t->generations = t->x + GAP + (w.key < most ? w.key : most);
	if (w.key + w.value > room) {
		w.value = w.value < room / 2 ? w.value : room / 2;
		w.key = room - w.value;
	}
	t->key = t->x + REVISION;
	t->value = t->key + w.key + GAP;
	t->create = t->value + w.value + GAP;
}

static void put_key(struct tables *t, const struct key_index_view *k)
{
	scoped(buf) b = {0};

	store_put_generations(&b, k, t->key_create - t->generations - 1);
	text_row_key(&t->line, t->x, t->generations - t->x - 2, k->key);
	text_row_printf(&t->line, t->generations, "%s", buf_str(&b));
	if (!row_is_tombstone(k->latest)) {
		text_row_printf(&t->line, t->key_create, "%6" PRId64, row_create(k->latest));
		text_row_printf(&t->line, t->key_version, "%7u", k->latest->version);
	}
	end_line(t);
}

/* Returns the number of lines. */
static size_t put_key_index(struct tables *t, const struct mvcc *m)
{
	struct bytes keys[KEYS_MAX];
	size_t n = newest_keys(m, keys, t->nkeys), lines = t->has_key_heads;
	struct key_index_view view;

	if (t->x > MARGIN)
		text_row_printf(&t->line, MARGIN, "keyIndex");
	if (t->has_key_heads) {
		text_row_printf(&t->line, t->x, "key");
		text_row_printf(&t->line, t->generations, "generations");
		text_row_printf(&t->line, t->key_create, "create  version");
		end_line(t);
	}
	for (size_t i = 0; i < n; i++)
		if (mvcc_index_seek(m, keys[i], &view)) {
			put_key(t, &view);
			lines++;
		}
	return lines;
}

static void put_row(struct tables *t, const struct row *row)
{
	struct buf *line = &t->line;
	bool deleted = row_is_tombstone(row);

	text_row_printf(line, t->x, "(%" PRId64 ",%u)%s", row->main, row_sub(row),
			deleted ? "t" : "");
	text_row_key(line, t->key, t->value - t->key - 2, row_key(row));
	if (deleted) {
		text_row_printf(line, t->value, "delete");
	} else {
		text_row_value(line, t->value, t->create - t->value - 2, row);
		text_row_printf(line, t->create, "%6" PRId64, row_create(row));
	}
	text_row_printf(line, t->create + MOD, "%4" PRId64, row->main);
	if (!deleted)
		text_row_printf(line, t->create + VERSION, "%7u", row->version);
	if (row_lease(row))
		text_row_printf(line, t->create + LEASE, "%" PRIx64, (uint64_t)row_lease(row));
	else
		text_row_printf(line, t->create + LEASE, "-");
	end_line(t);
}

static void put_bbolt(struct tables *t, const struct mvcc *m)
{
	if (t->x > MARGIN)
		text_row_printf(&t->line, MARGIN, "bbolt");
	text_row_printf(&t->line, t->x, "revision key");
	text_row_printf(&t->line, t->value, "value");
	text_row_printf(&t->line, t->create, "create  mod   version  lease");
	end_line(t);
	for (uint64_t i = mvcc_row_count(m) - t->nrows; i < mvcc_row_count(m); i++)
		put_row(t, mvcc_row(m, i));
}

static void put_tables(struct tables *t, const struct mvcc *m)
{
	enum { HEADS_AND_GAP = 3 };
	size_t lines =
	    min_size(mvcc_row_count(m) + mvcc_index_count(m) + HEADS_AND_GAP, LINES_MAX - 1);

	share_lines(t, m, lines);
	place_columns(t, widths_of(m, t->nrows));
	size_t used = put_key_index(t, m);
	bool has_gap = t->has_key_heads && used + t->nrows + 2 <= lines;

	if (t->lines_left <= has_gap) /* the text does not end with an empty line */
		return;
	if (has_gap)
		end_line(t);
	put_bbolt(t, m);
}

void print_store_view(struct buf *out, const struct world *w, int columns, int rows)
{
	const struct world *backend = endpoint_backend(w, w->cfg.view);
	const struct mvcc *m = &world_member(backend, world_view(backend))->store;
	struct widths longest = widths_of(m, LINES_MAX);
	int needed = longest.key + longest.value + BESIDE_TEXTS;
	struct tables t = {.out = out, .columns = columns, .lines_left = rows};

	if (needed > columns)
		t.columns = needed < COLUMNS_MAX ? needed : COLUMNS_MAX;
	buf_putc(&t.line, ' ');
	store_put_numbers(&t.line, m, t.columns - MARGIN);
	end_line(&t);
	if (mvcc_row_count(m))
		put_tables(&t, m);
	else
		buf_puts(out, " keyIndex   (empty)\n bbolt      (no rows)\n");
	buf_free(&t.line);
}

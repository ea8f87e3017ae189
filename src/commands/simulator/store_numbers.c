#include "commands/simulator/store_numbers.h"

#include "kube/object/object.h"
#include "shell/output/numbers.h"

static int by_key(const void *a, const void *b)
{
	const struct row *x = *(const struct row *const *)a, *y = *(const struct row *const *)b;
	int c = bytes_cmp(row_key(x), row_key(y));

	return c ? c
		 : revision_cmp((struct revision){x->main, row_sub(x)},
				(struct revision){y->main, row_sub(y)});
}

/* All rows, those of a key one after the other, the newest last. */
static const struct row **sorted_rows(const struct mvcc *m, size_t n)
{
	const struct row **rows = xcalloc(n + 1, sizeof *rows);

	for (size_t i = 0; i < n; i++)
		rows[i] = mvcc_row(m, i);
	qsort(rows, n, sizeof *rows, by_key);
	return rows;
}

static void count_keys(struct numbers *numbers, const struct mvcc *m)
{
	size_t n = mvcc_row_count(m);
	const struct row **rows = sorted_rows(m, n);
	struct share key = {0};
	scoped(buf) kind = {0};

	for (size_t i = 0; i < n; i++) {
		const struct row *r = rows[i];
		bool newest = i + 1 == n || !bytes_eq(row_key(r), row_key(rows[i + 1]));
		key.name = row_key(r);
		share_add_row(&key, r->main, row_value(r).n, newest && !row_is_tombstone(r));
		if (!row_is_tombstone(r)) {
			buf_clear(&kind);
			object_put_kind(&kind, row_value(r));
		}
		if (newest) {
			numbers_add(numbers, &key, buf_bytes(&kind));
			key = (struct share){0};
			buf_clear(&kind);
		}
	}
	free(rows);
}

void store_numbers_put(struct buf *out, const struct mvcc *store, size_t top)
{
	struct numbers n = {.revision = store->current_rev, .top = top};

	count_keys(&n, store);
	numbers_end_text(&n, out);
}

void store_numbers_put_json(struct buf *out, const struct mvcc *store)
{
	struct numbers n = {.revision = store->current_rev, .top = SIZE_MAX};

	count_keys(&n, store);
	buf_putc(out, '{');
	numbers_end_json(&n, out);
	buf_puts(out, "}\n");
}

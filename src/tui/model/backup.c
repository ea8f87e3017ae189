#include "tui/model/backup.h"

#include "kube/components/view.h"

enum { ROWS_READ = 4096 };

bool backup_exists(const struct world *w)
{
	return w->files.n > 0;
}

/* --bump-revision raises the store's revision above that of its last row. */
static int64_t last_row_revision(const struct mvcc *store)
{
	uint64_t count = mvcc_row_count(store);

	return count ? mvcc_row(store, count - 1)->main : 1;
}

static void add_row(struct backup_gap *b, const struct row *row)
{
	for (int i = 0; i < b->nrows; i++)
		if (bytes_eq(row_key(b->rows[i]), row_key(row)))
			return;
	b->more_rows = b->nrows == BACKUP_ROWS_MAX;
	if (!b->more_rows)
		b->rows[b->nrows++] = row;
}

static void add_newer(struct backup_gap *b, const struct mvcc *store)
{
	uint64_t count = mvcc_row_count(store);

	if (store->current_rev > b->revision)
		b->newer += store->current_rev - b->revision;
	for (uint64_t i = count; i > 0 && !b->more_rows; i--) {
		const struct row *row = mvcc_row(store, i - 1);

		if (row->main <= b->revision)
			return;
		if (count - i == ROWS_READ)
			b->more_rows = true;
		else if (kube_noise_of_key(row_key(row)) == KUBE_NO_NOISE)
			add_row(b, row);
	}
}

/* The directory that the present cluster started from; NULL if it was not restored. */
static const struct data_dir *restored_from(const struct world *w)
{
	for (size_t i = 0; i < w->dirs.n; i++)
		if (w->dirs.v[i].cluster && w->dirs.v[i].cluster == w->cluster)
			return &w->dirs.v[i];
	return NULL;
}

bool backup_gap_read(struct backup_gap *b, const struct world *w, const struct mvcc *store)
{
	if (!backup_exists(w))
		return false;
	const struct world_file *file = &w->files.v[0];
	const struct data_dir *dir = restored_from(w);

	for (size_t i = 1; i < w->files.n; i++)
		if (w->files.v[i].event >= file->event)
			file = &w->files.v[i];
	if (!dir || file->cluster == w->cluster) {
		*b = (struct backup_gap){.file = file->name,
					 .revision = file->image->store.current_rev};
		add_newer(b, store);
		return true;
	}
	*b = (struct backup_gap){.restored = true,
				 .revision = last_row_revision(&dir->image->store)};
	for (const struct former_store *f = w->former_stores; f; f = f->earlier)
		if (f->cluster != w->cluster)
			add_newer(b, &f->store);
	return true;
}

#include "tui/model/backup.h"

#include "kube/components/view.h"

enum { ROWS_READ = 4096 };

bool backup_exists(const struct world *w)
{
	return w->files.n > 0;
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

/* A backup of a cluster that was restored later says nothing about m's store. */
static bool is_of_later_cluster(const struct world *w, const struct world_file *file,
				const struct member *m)
{
	return file->cluster > m->cluster && world_restored_between(w, m->cluster, file->cluster);
}

/* NULL if all backups are of later clusters. */
static const struct world_file *newest_backup(const struct world *w, const struct member *m)
{
	const struct world_file *newest = NULL;

	for (size_t i = 0; i < w->files.n; i++) {
		const struct world_file *file = &w->files.v[i];

		if (!is_of_later_cluster(w, file, m) && (!newest || file->event >= newest->event))
			newest = file;
	}
	return newest;
}

/* The directory that m started from, or else that of its cluster; NULL if that was not restored. */
static const struct data_dir *restored_from(const struct world *w, const struct member *m)
{
	for (size_t i = 0; m->cluster && i < w->dirs.n; i++)
		if (w->dirs.v[i].cluster == m->cluster && w->dirs.v[i].id == m->id)
			return &w->dirs.v[i];
	return world_restored_from(w, m->cluster);
}

bool backup_gap_read(struct backup_gap *b, const struct world *w, const struct member *m)
{
	const struct world_file *file = newest_backup(w, m);
	const struct data_dir *dir = restored_from(w, m);

	if (file && (!dir || file->cluster == m->cluster)) {
		*b = (struct backup_gap){.file = file->name,
					 .store = &file->image->store,
					 .revision = file->image->store.current_rev};
		add_newer(b, &m->store);
		return true;
	}
	if (!dir)
		return false;
	*b = (struct backup_gap){
	    .restored = true, .store = &dir->image->store, .revision = dir->backup_revision};
	for (const struct former_store *f = w->former_stores; f; f = f->earlier)
		if (f->cluster < m->cluster)
			add_newer(b, &f->store);
	return true;
}

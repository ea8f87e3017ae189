#include "datadir/member/parting.h"

static bool is_same_cluster(const struct disk_log *a, const struct disk_log *b)
{
	return a->cluster && a->cluster == b->cluster;
}

/* Each member of a cluster writes term 1 itself, with the names in its own --initial-cluster. */
static bool entries_conflict(const struct log_entry *a, const struct log_entry *b,
			     bool same_cluster)
{
	enum { FIRST_ELECTED_TERM = 2 };

	if (same_cluster && a->term < FIRST_ELECTED_TERM && b->term < FIRST_ELECTED_TERM)
		return false;
	return a->term != b->term || a->crc != b->crc;
}

bool logs_conflict_at(struct source *const *sources, size_t n, uint64_t index)
{
	for (size_t i = 0; i < n; i++) {
		for (size_t k = 0; k < i; k++) {
			const struct disk_log *a = &sources[i]->log, *b = &sources[k]->log;
			const struct log_entry *x = log_entries_at(&a->kept, index);
			const struct log_entry *y = log_entries_at(&b->kept, index);

			if (x && y && entries_conflict(x, y, is_same_cluster(a, b)))
				return true;
		}
	}
	return false;
}

/* UINT64_MAX: there is none. */
static uint64_t first_conflict(const struct disk_log *a, const struct disk_log *b, bool *overlap)
{
	for (size_t i = 0, k = 0; i < a->kept.n && k < b->kept.n;) {
		const struct log_entry *x = &a->kept.v[i], *y = &b->kept.v[k];
		*overlap = *overlap || x->index == y->index;
		if (x->index == y->index && entries_conflict(x, y, is_same_cluster(a, b)))
			return x->index;
		i += x->index <= y->index;
		k += y->index <= x->index;
	}
	return UINT64_MAX;
}

struct log_parting logs_part(struct source *const *sources, size_t n)
{
	uint64_t conflict = UINT64_MAX, shortest = UINT64_MAX, longest = 0;
	bool overlap = false;

	for (size_t i = 0; i < n; i++) {
		uint64_t last = disk_log_last(&sources[i]->log);
		if (!source_has_log(sources[i]))
			continue;
		shortest = last < shortest ? last : shortest;
		longest = last > longest ? last : longest;
		for (size_t k = 0; k < i; k++) {
			uint64_t at = first_conflict(&sources[i]->log, &sources[k]->log, &overlap);
			conflict = at < conflict ? at : conflict;
		}
	}
	if (conflict != UINT64_MAX)
		return (struct log_parting){PARTING_CONFLICT, conflict};
	if (!overlap)
		return (struct log_parting){PARTING_APART, 0};
	if (shortest < longest)
		return (struct log_parting){PARTING_SHORTER, shortest + 1};
	return (struct log_parting){PARTING_NONE, 0};
}

/* ---- stores ---- */

/* A row that a running member has compacted meanwhile proves nothing. */
static bool rows_differ(struct index *a, struct index *b, const struct index_row *const rows[2])
{
	struct key_value kv;

	if (!rows[0] || !rows[1])
		return rows[0] != rows[1];
	return index_fetch(a, rows[0], &kv) && index_fetch(b, rows[1], &kv) &&
	       !bytes_eq(buf_bytes(&a->fetched), buf_bytes(&b->fetched));
}

static const struct index_row *next_key(const struct index *x, size_t *place, int64_t rev)
{
	const struct index_row *r = NULL;

	while (!r && *place < x->keys.ends.n)
		r = index_get(x, x->order[(*place)++], rev);
	return r;
}

static bool keys_differ(struct index *a, struct index *b, struct store_parting *p)
{
	size_t i = 0, k = 0;

	do {
		p->rows[0] = next_key(a, &i, p->from);
		p->rows[1] = next_key(b, &k, p->from);
		if (!p->rows[0] || !p->rows[1])
			return p->rows[0] != p->rows[1];
	} while (!rows_differ(a, b, p->rows));
	int order = bytes_cmp(index_key(a, p->rows[0]), index_key(b, p->rows[1]));
	if (order) /* one store lacks the smaller key */
		p->rows[order < 0] = NULL;
	return true;
}

static const struct index_row *row_up_to(const struct index *x, size_t i, int64_t last)
{
	return i < x->rows.n && x->rows.v[i].main <= last ? &x->rows.v[i] : NULL;
}

static bool histories_differ(struct index *a, struct index *b, struct store_parting *p,
			     int64_t last)
{
	size_t i = index_rows_from(a, p->from + 1), k = index_rows_from(b, p->from + 1);

	do {
		p->rows[0] = row_up_to(a, i++, last);
		p->rows[1] = row_up_to(b, k++, last);
		if (!p->rows[0] && !p->rows[1])
			return false;
	} while (!rows_differ(a, b, p->rows));
	if (p->rows[0] && p->rows[1] && p->rows[0]->main != p->rows[1]->main)
		p->rows[p->rows[0]->main < p->rows[1]->main] = NULL;
	p->revision = p->rows[!p->rows[0]]->main;
	return true;
}

struct store_parting stores_part(struct index *a, struct index *b)
{
	int64_t from = index_oldest(a->compacted > b->compacted ? a : b);
	int64_t last = a->revision < b->revision ? a->revision : b->revision;
	struct store_parting p = {.kind = PARTING_CONFLICT, .from = from, .revision = from};

	if (from > last)
		return (struct store_parting){
		    .kind = PARTING_APART, .from = from, .revision = last};
	if (keys_differ(a, b, &p) || histories_differ(a, b, &p, last))
		return p;
	p.kind = a->revision == b->revision ? PARTING_NONE : PARTING_SHORTER;
	p.revision = last;
	return p;
}

/* An entry adds at most one revision, and takes none away. */
static bool is_too_far_ahead(const struct source *a, const struct source *b)
{
	uint64_t entries =
	    source_applied(a) > source_applied(b) ? source_applied(a) - source_applied(b) : 0;

	return source_applied(a) && source_applied(b) && a->index.revision > b->index.revision &&
	       (uint64_t)(a->index.revision - b->index.revision) > entries;
}

/* After --force-new-cluster, one store can be a prefix of the other although the logs conflict. */
static bool committed_entries_differ(const struct source *a, const struct source *b)
{
	bool overlap = false;
	uint64_t index = first_conflict(&a->log, &b->log, &overlap);

	return index <= source_commit(a) && index <= source_commit(b);
}

bool members_have_diverged(const struct source *a, const struct source *b, struct store_parting p)
{
	return a->log.cluster && a->log.cluster == b->log.cluster &&
	       (p.kind == PARTING_CONFLICT || is_too_far_ahead(a, b) || is_too_far_ahead(b, a) ||
		(p.kind != PARTING_NONE && committed_entries_differ(a, b)));
}

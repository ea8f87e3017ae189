#include "datadir/recovery/lost_leases.h"

#include <inttypes.h>
#include <stdlib.h>

#include "datadir/member/leased_keys.h"
#include "etcd/api/schema.h"
#include "etcd/lease/lessor.h"

/* etcd raises a shorter TTL to its own minimum when it starts. */
enum { MIN_TTL_S = 1 };

static int compare_ids(const void *a, const void *b)
{
	int64_t x = ((const struct lease_image *)a)->id, y = ((const struct lease_image *)b)->id;

	return (x > y) - (x < y);
}

typedef VEC(struct lease_image) lease_list;

static void sort_leases(lease_list *list)
{
	if (list->n)
		qsort(list->v, list->n, sizeof *list->v, compare_ids);
}

static bool has_lease(const lease_list *sorted, int64_t id)
{
	return sorted->n && bsearch(&(struct lease_image){.id = id}, sorted->v, sorted->n,
				    sizeof *sorted->v, compare_ids);
}

/* Lists the current rows whose lease is not among `leases`.  The caller frees the list. */
static struct row_list find_orphans(const struct mvcc *store, const lease_list *leases)
{
	struct row_list found = {0};
	size_t kept = 0;

	mvcc_range(store, (struct key_range){.end = BYTES("\0")}, 0, 0, &found);
	for (size_t i = 0; i < found.rows.n; i++)
		if (row_lease(found.rows.v[i]) && !has_lease(leases, row_lease(found.rows.v[i])))
			found.rows.v[kept++] = found.rows.v[i];
	found.rows.n = kept;
	return found;
}

static void read_grants(struct lessor *lessor, struct disk_log *log, uint64_t last)
{
	struct heap *scratch = heap_new();
	struct entry_header header;
	struct request r;
	int64_t granted;

	for (size_t i = 0; i < log->kept.n && log->kept.v[i].index <= last; i++) {
		heap_clear(scratch);
		if (!disk_log_request(log, disk_log_as_applied(log, &log->kept.v[i]), &r, &header,
				      scratch))
			continue;
		if (r.kind == REQ_LEASE_GRANT)
			lessor_grant(lessor, r.grant.id, r.grant.ttl, 0, &granted);
		else if (r.kind == REQ_LEASE_REVOKE)
			lessor_revoke(lessor, r.revoke.id, NULL);
	}
	heap_free(scratch);
}

static void set_leases(struct store_image *image, lease_list *leases, struct heap *h)
{
	struct lease_image *unique = heap_alloc(h, leases->n * sizeof *unique);

	sort_leases(leases);
	image->leases = unique;
	image->nleases = 0;
	for (size_t i = 0; i < leases->n; i++)
		if (!i || leases->v[i].id != leases->v[i - 1].id)
			unique[image->nleases++] = leases->v[i];
}

static void report_left_out(const struct leased_keys *keys, int64_t revision, struct buf *report)
{
	scoped(buf) how = {0};

	buf_printf(&how,
		   "their leases are lost, so the snapshot deletes them at revision %" PRId64
		   ". In it, `deleted --since=%" PRId64 "` lists them, and `undelete KEY` "
		   "restores one without a lease",
		   revision, revision);
	buf_puts(report, "WARNING: ");
	leased_keys_report(keys, how.p, report);
}

/* Appends the leases that the orphans keep, and deletes the other orphans. */
static void settle(struct mvcc *store, const struct row_list *orphans, const struct lessor *logged,
		   lease_list *leases, struct buf *report)
{
	scoped(leased_keys) keys = {0};
	struct mvcc_txn txn;

	mvcc_txn_begin(&txn, store, NULL);
	for (size_t i = 0; i < orphans->rows.n; i++) {
		struct bytes key = row_key(orphans->rows.v[i]);
		const struct lease *lease = lessor_find(logged, row_lease(orphans->rows.v[i]));
		if (leased_keys_decide(&keys, key, lease) == LEASED_KEY_LEFT_OUT)
			mvcc_txn_delete_range(&txn, (struct key_range){.key = key});
		else if (lease)
			vec_push(leases, (struct lease_image){.id = lease->id, .ttl = lease->ttl});
	}
	mvcc_txn_end(&txn);
	mvcc_txn_free(&txn);
	if (leased_keys_left_out(&keys))
		report_left_out(&keys, store->current_rev, report);
}

void lost_leases_settle(struct store_image *image, struct source *s, uint64_t last, struct heap *h,
			struct buf *report)
{
	lease_list leases = {0};

	for (size_t i = 0; i < image->nleases; i++)
		vec_push(&leases, image->leases[i]);
	sort_leases(&leases);
	struct row_list orphans = find_orphans(&image->store, &leases);
	if (orphans.rows.n) {
		scoped(lessor) logged = {0};
		lessor_init(&logged, h, MIN_TTL_S);
		read_grants(&logged, &s->log, last);
		settle(&image->store, &orphans, &logged, &leases, report);
		set_leases(image, &leases, h);
	}
	vec_free(&orphans.rows);
	vec_free(&leases);
}

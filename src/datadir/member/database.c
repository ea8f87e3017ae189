#include "datadir/member/database.h"

#include <inttypes.h>

#include "datadir/member/applier.h"
#include "datadir/member/snapshot.h"

static bool fits_memory(const struct source *s, struct buf *why)
{
	uint64_t mib = (uint64_t)s->backend.file.bytes.n >> 20;

	if (mib > DATABASE_MAX_MIB)
		buf_printf(why, "%s has %" PRIu64 " MiB; a simulated member holds up to %d MiB",
			   s->path, mib, DATABASE_MAX_MIB);
	return mib <= DATABASE_MAX_MIB;
}

static struct source *open_database(const char *path, struct heap *h, struct buf *why)
{
	struct source *s = source_open(path, h, why);

	if (s && !s->has_store)
		buf_printf(why, "%s has a log but no database: `etcdscope open` reads it", path);
	else if (s && fits_memory(s, why))
		return s;
	source_free(s);
	return NULL;
}

bool database_is_there(const char *path, struct buf *why)
{
	struct source *s = open_database(path, NULL, why);
	bool there = s != NULL;

	source_free(s);
	return there;
}

bool database_digest_of(const char *path, struct buf *hex, struct buf *why)
{
	unsigned char digest[SNAPSHOT_DIGEST];
	struct source *s = open_database(path, NULL, why);

	if (!s)
		return false;
	mapping_sha256(&s->backend.file, s->backend.file.bytes.n, digest);
	for (size_t i = 0; i < sizeof digest; i++)
		buf_printf(hex, "%02x", digest[i]);
	source_free(s);
	return true;
}

static void load_row(struct mvcc *store, const struct key_value *kv)
{
	struct row_head head = key_value_head(kv);

	mvcc_load(store, &head, kv->key, kv->value);
}

bool database_image(struct store_image *image, struct source *s, struct heap *h, struct buf *why)
{
	struct mvcc *store = &image->store;
	struct index *x = &s->index;
	struct key_value kv;

	if (!fits_memory(s, why))
		return false;
	*image = s->backend.image;
	mvcc_init(store, h);
	store->compact_rev = s->backend.image.store.compact_rev;
	for (size_t i = 0; i < x->rows.n; i++) {
		if (!index_fetch(x, &x->rows.v[i], &kv)) {
			buf_printf(why, "%s was compacted after it was opened: open it again",
				   s->path);
			return false;
		}
		load_row(store, &kv);
	}
	store->current_rev = x->revision;
	if (x->compacted > store->compact_rev)
		mvcc_compact(store, x->compacted, NULL);
	return true;
}

bool database_load(struct store_image *image, const char *path, struct heap *h, struct buf *notes,
		   struct buf *why)
{
	struct source *s = open_database(path, h, why);

	if (!s)
		return false;
	struct database_status *counted = heap_alloc(h, sizeof *counted);
	source_finish(s);
	bool good = database_image(image, s, h, why);
	*counted = backend_status(&s->backend);
	image->counted = counted;
	buf_put_bytes(notes, buf_bytes(&s->notes.text));
	source_free(s);
	return good;
}

/* ---- the log applied ---- */

static bool can_replay(const struct source *s, uint64_t last, struct buf *why)
{
	uint64_t next = disk_log_continues_to(&s->log, source_applied(s)) + 1;

	if (last < source_applied(s))
		buf_printf(why, "the database has already applied entry %" PRIu64,
			   source_applied(s));
	else if (next <= last)
		buf_printf(why, "the log lacks entry %" PRIu64, next);
	else if (!s->has_store && s->log.restored)
		buf_puts(why, "the log begins after a restored snapshot");
	else
		return true;
	return false;
}

void database_apply_log(struct store_image *image, struct source *s, uint64_t last,
			struct lost_buckets lost, struct heap *h)
{
	const struct log_entry *newest = log_entries_at(&s->log.kept, last);
	struct applier applier = applier_begin(image, s, lost, h);

	for (uint64_t index = image->consistent_index + 1; index <= last; index++)
		applier_apply(&applier,
			      disk_log_as_applied(&s->log, log_entries_at(&s->log.kept, index)));
	applier_end(&applier, image);
	image->consistent_index = last;
	image->term = newest ? newest->term : image->term;
}

/* Frees the image's heap. */
static void replace_store(struct source *s, const struct store_image *image, struct heap *h)
{
	struct buf file = {0};

	snapshot_write(&file, image, image->membership.version);
	heap_free(h);
	check_that(source_set_store(
	    s, (struct mapping){.bytes = {file.p, file.n - SNAPSHOT_DIGEST}}, NULL));
	buf_free(&s->replayed);
	s->replayed = file;
	index_finish(&s->index);
}

void database_add_empty(struct source *s)
{
	struct store_image image = {.auth.revision = 1, .membership.version = s->log.etcd_version};
	struct heap *h = heap_new();

	mvcc_init(&image.store, h);
	replace_store(s, &image, h);
}

void database_remove_empty(struct source *s)
{
	index_free(&s->index);
	s->index = (struct index){0};
	s->backend = (struct backend){0};
	s->has_store = false;
	buf_free(&s->replayed);
}

bool database_replay(struct source *s, uint64_t last, struct buf *why)
{
	struct store_image image = {.auth.revision = 1};

	source_finish(s);
	if (!can_replay(s, last, why))
		return false;
	struct heap *h = heap_new();
	mvcc_init(&image.store, h);
	if (s->has_store && !database_image(&image, s, h, why)) {
		heap_free(h);
		return false;
	}
	if (!s->replayed.n)
		s->replayed_after = source_applied(s);
	database_apply_log(&image, s, last, s->lost, h);
	replace_store(s, &image, h);
	notes_add(&s->notes, "the store was rebuilt in memory from the log up to entry %" PRIu64,
		  last);
	if (last < disk_log_continues_to(&s->log, last))
		notes_add(&s->notes, "`replay %" PRIu64 "` also applies the later entries",
			  disk_log_continues_to(&s->log, last));
	return true;
}

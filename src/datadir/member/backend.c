#include "datadir/member/backend.h"

#include <inttypes.h>

#include "base/sum/crc32c.h"
#include "datadir/file/file_format.h"
#include "datadir/member/buckets.h"
#include "datadir/member/key_value.h"

enum { SECTOR = 512, TRIES = 5 };

void backend_tell_faults(struct backend *b, struct bolt_reach *reach)
{
	for (uint64_t i = 0; i < reach->nfaults && i < BOLT_FAULTS; i++)
		notes_damage(b->notes, "page %" PRIu64 " is corrupt: %s", reach->faults[i].page,
			     reach->faults[i].what);
	if (reach->nfaults > BOLT_FAULTS)
		notes_add(b->notes, "further pages are corrupt");
	if (reach->misordered && !reach->nfaults)
		notes_damage(b->notes,
			     "page %" PRIu64
			     ": keys are out of order, or differ from their branch page",
			     reach->misordered);
	reach->nfaults = reach->misordered = 0;
}

void backend_tell_row(struct backend *b, const struct bolt_row *row, const char *bucket,
		      const char *what)
{
	notes_damage(b->notes, "page %" PRIu64 ", byte %td: a row of bucket %s is skipped: %s",
		     row->page, row->key.p - b->file.bytes.p, bucket, what);
}

static void walk_root(const struct backend *b, struct bolt_walk *w, struct bolt_reach *reach)
{
	bolt_reach_reset(reach, &b->bolt);
	w->depth = 0;
	if (b->bolt.root)
		bolt_walk_root(w, &b->bolt, reach);
}

void backend_walk_keys(const struct backend *b, struct bolt_walk *w, struct bolt_reach *reach,
		       const struct revision *from)
{
	char key[REVISION_BYTES];
	struct bolt_row bucket;

	for (walk_root(b, w, reach); bolt_next(w, &bucket);) {
		if (!bucket.is_bucket || !bytes_is(bucket.key, "key"))
			continue;
		bolt_walk_bucket(w, &b->bolt, reach, &bucket);
		if (from) {
			revision_write(key, *from);
			bolt_seek(w, (struct bytes){key, sizeof key});
		}
		return;
	}
	if (b->is_new)
		return;
	reach->faults[0] = (struct bolt_fault){b->bolt.root, "bucket `key` is unreachable"};
	reach->nfaults = 1;
}

bool backend_moved(struct backend *b)
{
	struct bolt_reach reach = {0};
	scoped(buf) why = {0};

	if (!b->file.is_file || (!mapping_follow(&b->file) && !bolt_has_moved(&b->bolt)))
		return false;
	if (b->file.bytes.n < b->bolt.file.n)
		notes_damage(b->notes, "the file was truncated at byte %zu while it was open",
			     b->file.bytes.n);
	if (!bolt_open(&b->bolt, b->file.bytes, &reach, &why))
		b->bolt = (struct bolt){
		    .file = b->file.bytes, .page_size = b->bolt.page_size, .txid = UINT64_MAX};
	b->moves++;
	bolt_reach_free(&reach);
	return true;
}

/* ---- opening ---- */

static void read_last_revision(struct backend *b)
{
	struct mvcc *store = &b->image.store;
	scoped(bolt_reach) reach = {0};
	struct key_value kv;
	struct bolt_walk w;
	struct bolt_row row;

	for (backend_walk_keys(b, &w, &reach, &(struct revision){.main = INT64_MAX});
	     bolt_next(&w, &row);)
		if (!key_value_read(&kv, row.key, row.value))
			store->current_rev = kv.rev.main;
}

/* False: a page or a row is corrupt. */
static bool read_bucket(struct backend *b, struct buckets *buckets, struct bolt_reach *reach,
			const struct bolt_row *bucket, const char *name)
{
	uint64_t faults = reach->nfaults;
	bool intact = true;
	struct bolt_walk w;
	struct bolt_row row;

	for (bolt_walk_bucket(&w, &b->bolt, reach, bucket); bolt_next(&w, &row);) {
		const char *wrong = buckets_read(buckets, &row);
		if (wrong)
			backend_tell_row(b, &row, name, wrong);
		intact = intact && !wrong;
	}
	return intact && reach->nfaults == faults;
}

static void read_small_buckets(struct backend *b, struct heap *h)
{
	enum { NEW_FILE_PAGES_MAX = 8, NEW_FILE_TXID_MAX = 3 };
	struct buckets *buckets = buckets_begin(&b->image, h);
	bool has_leases = false, has_users = false, has_roles = false, has_auth = false;
	bool has_only_meta = true;
	scoped(bolt_reach) reach = {0};
	struct bolt_row bucket;
	struct bolt_walk root;

	for (walk_root(b, &root, &reach); bolt_next(&root, &bucket);) {
		const char *name = bucket.is_bucket ? buckets_choose(buckets, bucket.key) : NULL;
		has_only_meta &= bytes_is(bucket.key, "meta");
		if (!name || !read_bucket(b, buckets, &reach, &bucket, name))
			continue;
		has_leases |= strcmp(name, "lease") == 0;
		has_users |= strcmp(name, "authUsers") == 0;
		has_roles |= strcmp(name, "authRoles") == 0;
		has_auth |= strcmp(name, "auth") == 0;
	}
	b->lost = (struct lost_buckets){
	    .leases = !has_leases, .users = !has_users || !has_roles, .auth = !has_auth};
	b->is_new = b->bolt.root && has_only_meta && !reach.nfaults && !b->image.consistent_index &&
		    b->bolt.pages <= NEW_FILE_PAGES_MAX && b->bolt.txid <= NEW_FILE_TXID_MAX;
	b->storage_version = buckets_storage_version(buckets);
	b->scheduled_compaction = buckets_end(buckets);
	b->image.file_size = (int64_t)(b->bolt.pages * b->bolt.page_size);
	backend_tell_faults(b, &reach);
}

/* What looks like damage while a member writes is none: its notes are taken back. */
static void read_state(struct backend *b, struct heap *h)
{
	const struct notes before = *b->notes;

	for (int i = 0; i < TRIES; i++) {
		read_small_buckets(b, h);
		read_last_revision(b);
		if (!backend_moved(b))
			return;
		notes_roll_back(b->notes, &before);
	}
	notes_add(b->notes,
		  "the leases, users and last revision may be wrong, because the member changed "
		  "the file during every attempt to read them: `reload` tries again");
}

bool backend_open(struct backend *b, struct mapping file, struct heap *h, struct notes *notes,
		  struct buf *why)
{
	scoped(bolt_reach) reach = {0};
	scoped(buf) what = {0};

	/* Pages are whole sectors: so what is left over is a digest. */
	*b = (struct backend){.file = file, .notes = notes, .storage_version = ""};
	b->digest = file.bytes.n % SECTOR == SNAPSHOT_DIGEST ? DIGEST_UNCHECKED : DIGEST_NONE;
	bool good = bolt_open(&b->bolt, file.bytes, &reach, &what);
	b->is_mangled = file_is_database(file.bytes) && file_has_only_crlf(file.bytes);
	if (b->is_mangled)
		notes_damage(notes, "every LF in the file has become CR LF, as happens when a "
				    "snapshot passes through a terminal (`exec -t`, `ssh -t`)");
	if (!good && bolt_guess(&b->bolt, file.bytes)) {
		notes_damage(notes, "both meta pages are corrupt (%s)", buf_str(&what));
		good = true;
	}
	if (good && !reach.nfaults && !b->digest && file.bytes.n % SECTOR)
		notes_damage(
		    notes,
		    "byte %zu: invalid file size: expected whole pages and an optional SHA-256",
		    file.bytes.n);
	if (good && b->bolt.full_size > file.bytes.n)
		notes_damage(notes, "the file is cut off at %zu of %" PRIu64 " bytes", file.bytes.n,
			     b->bolt.full_size);
	if (good) {
		backend_tell_faults(b, &reach);
		read_state(b, h);
	} else {
		buf_put_bytes(why, buf_bytes(&what));
		backend_close(b);
	}
	return good;
}

void backend_close(struct backend *b)
{
	mapping_close(&b->file);
}

/* ---- the whole file ---- */

/* The CRC is a serial chain, so without this it waits for each cache line in turn. */
static uint32_t hash_row(uint32_t hash, struct bytes row)
{
	enum { CACHE_LINE = 64, PREFETCH_MAX = 4096 };

	for (size_t at = 0; at < row.n && at < PREFETCH_MAX; at += CACHE_LINE)
		__builtin_prefetch(row.p + at);
	return crc32c(hash, row.p, row.n);
}

/* etcdctl sums up the names of the buckets, and their rows as they stand there. */
static struct database_status sum_up(struct backend *b, struct bolt_reach *reach, bool with_hash)
{
	struct database_status s = {.size = (int64_t)(b->bolt.pages * b->bolt.page_size)};
	struct bolt_row bucket, row;
	struct bolt_walk root, w;

	for (walk_root(b, &root, reach); bolt_next(&root, &bucket);) {
		bool has_revisions = bytes_is(bucket.key, "key");
		if (!bucket.is_bucket)
			continue;
		s.hash = crc32c(s.hash, bucket.key.p, bucket.key.n);
		for (bolt_walk_bucket(&w, &b->bolt, reach, &bucket); bolt_next(&w, &row);
		     s.rows++) {
			struct bytes both = {row.key.p, row.key.n + row.value.n};
			mapping_touch(&b->file, both);
			if (!with_hash)
				continue;
			s.hash = hash_row(s.hash, both);
			if (has_revisions && row.key.n >= REVISION_BYTES)
				s.revision = (int64_t)read_be64(row.key.p);
		}
	}
	s.free = (int64_t)(bolt_free_pages(&b->bolt, reach) * b->bolt.page_size);
	return s;
}

static struct database_status read_status(struct backend *b, bool with_hash)
{
	scoped(bolt_reach) reach = {0};
	struct database_status s = {0};
	bool sound = false;

	backend_moved(b);
	for (int i = 0; i < TRIES && !sound; i++) {
		s = sum_up(b, &reach, with_hash);
		sound = !backend_moved(b);
	}
	if (sound)
		backend_tell_faults(b, &reach);
	else
		notes_add(b->notes, "the member writes faster than the whole file can be read, so "
				    "the hash and the number of free pages are not exact: `etcdctl "
				    "snapshot save` makes a consistent copy");
	return s;
}

struct database_status backend_status(struct backend *b)
{
	return read_status(b, true);
}

struct database_status backend_sizes(struct backend *b)
{
	return read_status(b, false);
}

bool backend_digest_step(struct backend *b)
{
	enum { PIECE = 1 << 20 };
	unsigned char digest[SNAPSHOT_DIGEST];

	backend_moved(b);
	if (b->digest != DIGEST_UNCHECKED || b->file.bytes.n < sizeof digest)
		return false;
	size_t n = b->file.bytes.n - sizeof digest;
	if (!b->hashed)
		SHA256Init(&b->sha);
	if (b->hashed < n) {
		struct bytes piece = {b->file.bytes.p + b->hashed,
				      n - b->hashed < PIECE ? n - b->hashed : PIECE};
		SHA256Update(&b->sha, (const uint8_t *)piece.p, piece.n);
		mapping_touch(&b->file, piece);
		b->hashed += piece.n;
		return true;
	}
	SHA256Final(digest, &b->sha);
	b->digest =
	    memcmp(digest, b->file.bytes.p + n, sizeof digest) == 0 ? DIGEST_RIGHT : DIGEST_WRONG;
	if (b->digest == DIGEST_WRONG)
		notes_damage(b->notes,
			     "byte %zu: SHA-256 mismatch: the snapshot was modified or corrupted "
			     "after it was saved",
			     n);
	return false;
}

void backend_check_digest(struct backend *b)
{
	while (backend_digest_step(b))
		;
}

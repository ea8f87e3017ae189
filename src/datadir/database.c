#include "datadir/database.h"

#include <inttypes.h>
#include <sha2.h>

#include "base/crc32c.h"
#include "bolt/bolt.h"
#include "datadir/members.h"

enum { REVISION = 17, TOMBSTONE = 18, SECTOR = 512 };

/* Pages have no checksum.  Nobody reaches such a revision, and etcd grants no longer lease. */
#define REVISION_MAX (INT64_MAX / 2)
#define LEASE_TTL_MAX 9000000000

/* A database that is being read. */
struct load {
	struct database *d;
	struct heap *heap, *scratch; /* scratch: for the row that is being read */
	struct revision last;	     /* of the newest row of the store */
	int64_t scheduled;	     /* a compaction that was asked for */
	uint64_t bad;		     /* rows that cannot be understood */
	struct buf first_bad;	     /* where the first of them is, and what is wrong with it */
	VEC(struct lease_image) leases;
	VEC(struct alarm) alarms;
	VEC(struct member_info) members;
	VEC(uint64_t) removed;
};

static void bad_row(struct load *l, const char *bucket, const char *what)
{
	if (!l->bad++)
		buf_printf(&l->first_bad, "of bucket %s: %s", bucket, what);
}

static uint64_t read_be64(const char *p)
{
	uint64_t v = 0;

	for (int i = 0; i < 8; i++)
		v = v << 8 | (unsigned char)p[i];
	return v;
}

static uint64_t number(struct bytes b)
{
	return b.n == 8 ? read_be64(b.p) : 0;
}

/* 7_0, and a t behind it: main, sub, a deletion. */
static bool read_revision(struct bytes b, struct revision *rev)
{
	if (b.n < REVISION || b.n > TOMBSTONE || b.p[8] != '_' ||
	    (b.n == TOMBSTONE && b.p[REVISION] != 't'))
		return false;
	*rev = (struct revision){(int64_t)read_be64(b.p), (int64_t)read_be64(b.p + 9)};
	return rev->main >= 0 && rev->main < REVISION_MAX && rev->sub >= 0 &&
	       rev->sub <= UINT32_MAX;
}

/* Reads the value of a row by the table; what it points to is in the heap or in the file. */
static bool decode(struct load *l, const char *bucket, const struct schema *s, struct bytes in,
		   void *to, struct heap *h)
{
	struct buf why = {0};
	bool good = schema_decode(s, in, to, h, &why);

	if (!good)
		bad_row(l, bucket, buf_str(&why));
	buf_free(&why);
	return good;
}

static struct bytes keep(struct load *l, struct bytes b)
{
	return (struct bytes){heap_dup(l->heap, b.p, b.n), b.n};
}

/* ---- buckets ---- */

static void read_key(struct load *l, const struct bolt_row *row)
{
	const struct row *kv = NULL;
	struct revision rev;

	if (!read_revision(row->key, &rev)) {
		bad_row(l, "key", "its key is no revision");
		return;
	}
	l->d->status.revision = rev.main;
	if (revision_cmp(rev, l->last) <= 0) {
		bad_row(l, "key", "its revision is not above the one before it");
		return;
	}
	heap_clear(l->scratch);
	if (!decode(l, "key", &schema_row, row->value, &kv, l->scratch))
		return;
	l->last = rev;
	if (!row_key(kv).n) /* a restore has raised the revision: it belongs to no key */
		return;
	struct row head = {.main = rev.main, .sub = (uint32_t)rev.sub, .key_len = ROW_TOMBSTONE};
	bool deleted = row->key.n == TOMBSTONE;
	if (!deleted) {
		head.create = kv->create;
		head.version = kv->version;
		head.lease = kv->lease;
		head.key_len = 0;
	}
	mvcc_load(&l->d->image.store, &head, row_key(kv),
		  deleted ? (struct bytes){0} : row_value(kv));
}

static void read_lease(struct load *l, const struct bolt_row *row)
{
	struct lease_image lease = {0};

	if (!decode(l, "lease", &schema_lease, row->value, &lease, l->heap))
		return;
	if (lease.id && lease.ttl > 0 && lease.ttl <= LEASE_TTL_MAX)
		vec_push(&l->leases, lease);
	else
		bad_row(l, "lease", "it has no id, or a TTL that etcd does not grant");
}

/* The alarm is the key; its value is empty. */
static void read_alarm(struct load *l, const struct bolt_row *row)
{
	struct alarm alarm = {0};

	if (decode(l, "alarm", &schema_alarm, row->key, &alarm, l->heap))
		vec_push(&l->alarms, alarm);
}

static void read_auth(struct load *l, const struct bolt_row *row)
{
	struct auth *a = &l->d->image.auth;

	if (bytes_is(row->key, "authEnabled"))
		a->enabled = row->value.n == 1 && row->value.p[0] == 1;
	else if (bytes_is(row->key, "authRevision"))
		a->revision = number(row->value);
}

static void read_user(struct load *l, const struct bolt_row *row)
{
	struct auth_user user = {0};

	if (decode(l, "authUsers", &schema_user, keep(l, row->value), &user, l->heap))
		auth_load_user(&l->d->image.auth, l->heap, user);
}

static void read_role(struct load *l, const struct bolt_row *row)
{
	struct auth_role role = {0};

	if (decode(l, "authRoles", &schema_role, keep(l, row->value), &role, l->heap))
		auth_load_role(&l->d->image.auth, l->heap, role);
}

static void read_member(struct load *l, const struct bolt_row *row)
{
	struct member_info member;

	if (member_read(&member, row->key, row->value, l->heap))
		vec_push(&l->members, member);
	else
		bad_row(l, "members", "it is no member in JSON");
}

static void read_removed(struct load *l, const struct bolt_row *row)
{
	uint64_t id;

	if (member_id_read(row->key, &id))
		vec_push(&l->removed, id);
	else
		bad_row(l, "members_removed", "its key is no member's id");
}

/* "3.4.0" */
static void read_cluster(struct load *l, const struct bolt_row *row)
{
	struct bytes v = row->value;

	if (bytes_is(row->key, "clusterVersion") && v.n >= 3 && v.p[1] == '.')
		l->d->image.membership.version =
		    (uint32_t)(v.p[0] - '0') * 10 + (uint32_t)(v.p[2] - '0');
}

static void read_meta(struct load *l, const struct bolt_row *row)
{
	struct store_image *image = &l->d->image;
	struct revision rev = {0};

	if (bytes_is(row->key, "consistent_index"))
		image->consistent_index = number(row->value);
	else if (bytes_is(row->key, "term"))
		image->term = number(row->value);
	else if (bytes_is(row->key, "finishedCompactRev") && read_revision(row->value, &rev))
		image->store.compact_rev = rev.main;
	else if (bytes_is(row->key, "scheduledCompactRev") && read_revision(row->value, &rev))
		l->scheduled = rev.main;
}

/* Buckets that later releases may add are counted, and not understood. */
static const struct bucket_kind {
	const char *name;
	void (*read)(struct load *l, const struct bolt_row *row);
} kinds[] = {
    {"alarm", read_alarm},    {"auth", read_auth},	 {"authRoles", read_role},
    {"authUsers", read_user}, {"cluster", read_cluster}, {"key", read_key},
    {"lease", read_lease},    {"members", read_member},	 {"members_removed", read_removed},
    {"meta", read_meta},
};

static const struct bucket_kind *kind_of(struct bytes name)
{
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (bytes_is(name, kinds[i].name))
			return &kinds[i];
	return NULL;
}

/* etcdctl sums up the names of the buckets, and their rows as they stand there. */
static void read_buckets(struct load *l, const struct bolt *b, struct bolt_reach *reach)
{
	struct database_status *s = &l->d->status;
	struct bolt_walk root, w;
	struct bolt_row bucket, row;

	for (bolt_walk_root(&root, b, reach); bolt_next(&root, &bucket);) {
		const struct bucket_kind *kind = kind_of(bucket.key);
		if (!bucket.is_bucket)
			continue;
		s->hash = crc32c(s->hash, bucket.key.p, bucket.key.n);
		for (bolt_walk_bucket(&w, b, reach, &bucket); bolt_next(&w, &row); s->rows++) {
			s->hash = crc32c(s->hash, row.key.p, row.key.n);
			s->hash = crc32c(s->hash, row.value.p, row.value.n);
			if (kind)
				kind->read(l, &row);
		}
	}
}

/* ---- what belongs together ---- */

/* Moves a list into the heap. */
#define KEEP(to, count, list)                                                                      \
	do {                                                                                       \
		size_t size_ = (list).n * sizeof *(list).v;                                        \
		(to) = size_ ? memcpy(heap_alloc(l->heap, size_), (list).v, size_) : NULL;         \
		(count) = (list).n;                                                                \
		vec_free(&(list));                                                                 \
	} while (0)

static void put_together(struct load *l)
{
	struct store_image *i = &l->d->image;

	KEEP(i->leases, i->nleases, l->leases);
	KEEP(i->alarms.v, i->alarms.n, l->alarms);
	KEEP(i->membership.members, i->membership.n, l->members);
	KEEP(i->membership.removed, i->membership.nremoved, l->removed);
}

/* A compaction is told before its rows go: one that a crash has cut short goes on when the member
 * starts. */
static void finish_compaction(struct load *l)
{
	struct mvcc *m = &l->d->image.store;

	if (m->current_rev < m->compact_rev)
		m->current_rev = m->compact_rev;
	if (m->current_rev < l->last.main)
		m->current_rev = l->last.main;
	if (l->scheduled <= 0 || l->scheduled <= m->compact_rev)
		return;
	if (m->current_rev < l->scheduled)
		m->current_rev = l->scheduled;
	mvcc_compact(m, l->scheduled, NULL);
	buf_printf(&l->d->notes,
		   "a compaction to revision %" PRId64 " was cut short: it is shown as done, as a "
		   "member would do it at its next start\n",
		   l->scheduled);
}

static void tell_faults(struct load *l, const struct bolt_reach *r)
{
	struct buf *notes = &l->d->notes;
	uint64_t told = r->nfaults < BOLT_FAULTS ? r->nfaults : BOLT_FAULTS;

	for (uint64_t i = 0; i < told; i++)
		buf_printf(notes, "page %" PRIu64 " is broken: %s\n", r->faults[i].page,
			   r->faults[i].what);
	if (r->nfaults > told)
		buf_printf(notes, "and %" PRIu64 " more places are broken\n", r->nfaults - told);
	if (l->bad)
		buf_printf(notes, "%" PRIu64 " rows cannot be read; the first is one %s\n", l->bad,
			   buf_str(&l->first_bad));
	if (r->nfaults + l->bad)
		buf_puts(notes, "what follows is what could be read of the rest\n");
}

/* ---- the file ---- */

/* Pages are whole sectors: so what is left over is a digest. */
static bool has_digest(struct bytes file)
{
	return file.n % SECTOR == SNAPSHOT_DIGEST;
}

void database_sha256(struct bytes file, unsigned char digest[SNAPSHOT_DIGEST])
{
	SHA2_CTX sha;

	SHA256Init(&sha);
	SHA256Update(&sha, (const unsigned char *)file.p, file.n);
	SHA256Final(digest, &sha);
}

static void check_digest(struct buf *notes, struct bytes file)
{
	unsigned char digest[SNAPSHOT_DIGEST];
	size_t n = file.n - SNAPSHOT_DIGEST;

	database_sha256((struct bytes){file.p, n}, digest);
	if (memcmp(digest, file.p + n, sizeof digest) != 0)
		buf_puts(notes,
			 "the SHA-256 at its end is not that of the database: it was changed "
			 "or damaged after it was saved\n");
}

static void begin(struct load *l, struct database *d, struct heap *h)
{
	*d = (struct database){0};
	*l = (struct load){.d = d, .heap = h, .scratch = heap_new()};
	mvcc_init(&d->image.store, h);
	d->image.auth.revision = 1;
}

bool database_read(struct database *d, struct bytes file, struct heap *h, struct buf *why)
{
	struct bolt_reach reach = {0};
	struct bolt b;
	struct load l;

	begin(&l, d, h);
	if (has_digest(file)) {
		check_digest(&d->notes, file);
		file.n -= SNAPSHOT_DIGEST;
	}
	bool good = bolt_open(&b, file, &reach, why);
	if (good) {
		read_buckets(&l, &b, &reach);
		put_together(&l);
		finish_compaction(&l);
		tell_faults(&l, &reach);
		d->txid = b.txid;
		d->image.file_size = d->status.size = (int64_t)(b.pages * b.page_size);
		d->status.free = (int64_t)(bolt_free_pages(&b, &reach) * b.page_size);
		struct database_status *counted = heap_alloc(h, sizeof *counted);
		*counted = d->status;
		d->image.counted = counted;
	}
	bolt_reach_free(&reach);
	heap_free(l.scratch);
	buf_free(&l.first_bad);
	return good;
}

void database_free(struct database *d)
{
	buf_free(&d->notes);
}

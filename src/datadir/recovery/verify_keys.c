/* Compares the keys of the database, which have no checksums, with the WAL, whose records do.
 *
 * From the oldest row that is known to come from the WAL, each put in the database must be a request
 * in the WAL.  wal_skipped.c checks the other direction.
 */
#include <inttypes.h>

#include "base/text.h"
#include "datadir/recovery/verify.h"
#include "datadir/recovery/wal_history.h"
#include "etcd/api/schema.h"

struct fingerprint {
	uint64_t key, value; /* hashes; value 0: any, for a put with ignore_value */
};

static struct bytes name_of(const struct fingerprint *f)
{
	return (struct bytes){(const char *)f, sizeof *f};
}

static void add_puts(struct names *puts, const struct request *r, size_t n)
{
	for (; n--; r++) {
		if (r->kind == REQ_PUT) {
			struct fingerprint f = {bytes_hash(r->put.key),
						r->put.ignore_value ? 0 : bytes_hash(r->put.value)};
			names_add(puts, name_of(&f), bytes_hash(name_of(&f)));
		} else if (r->kind == REQ_TXN) {
			add_puts(puts, r->txn.success, r->txn.nsuccess);
			add_puts(puts, r->txn.failure, r->txn.nfailure);
		}
	}
}

/* Whether they succeeded or not. */
static void read_puts(struct names *puts, struct disk_log *log)
{
	struct heap *h = heap_new();
	struct entry_header header;
	struct request r;

	for (size_t i = 0; i < log->kept.n; i++) {
		heap_clear(h);
		if (disk_log_request(log, disk_log_as_applied(log, &log->kept.v[i]), &r, &header,
				     h))
			add_puts(puts, &r, 1);
	}
	heap_free(h);
}

static bool has_put(const struct names *puts, const struct key_value *kv)
{
	struct fingerprint exact = {bytes_hash(kv->key), bytes_hash(kv->value)},
			   any = {exact.key, 0};
	uint32_t ignored;

	return names_find(puts, name_of(&exact), &ignored) ||
	       names_find(puts, name_of(&any), &ignored);
}

/* A client that names a key's mod revision does not repeat a put from before that revision. */
static bool has_made_row(const struct wal_change *c, uint64_t after)
{
	return c->hidden && c->revision && !c->deleted && c->entry > after &&
	       (!c->assumed || c->compared);
}

/* The WAL has the requests of all revisions from the result on.  A put that was rejected may repeat
 * an older row, so one put is no proof, and during an alarm none is. */
static int64_t first_logged_revision(const struct wal_history *h, uint64_t after)
{
	enum { PUTS_NEEDED = 3 };
	int64_t revision = 0;

	if (h->is_exact && !after)
		return 1;
	for (size_t i = 0, puts = 0; i < h->changes.n && !h->source->backend.image.alarms.n; i++) {
		const struct wal_change *c = &h->changes.v[i];
		if (!has_made_row(c, after) || c->revision <= revision)
			continue;
		revision = c->revision;
		if (++puts == PUTS_NEEDED)
			return revision;
	}
	return INT64_MAX;
}

static void report_unlogged(struct source *s, struct bytes key, struct revision revision)
{
	scoped(buf) name = {0};

	text_word(&name, key);
	notes_damage(&s->notes,
		     "key %s: no WAL entry has its put at revision %" PRId64
		     ", so the database is corrupt",
		     name.p, revision.main);
	vec_push(&s->corrupt_rows, revision);
	s->lost_rows = true;
}

/* Returns how many puts from that revision on are not in the WAL. */
static size_t check_rows(struct source *s, int64_t first, bool reports)
{
	struct index *x = &s->index;
	scoped(names) puts = {0};
	struct key_value kv;
	size_t n = 0;

	read_puts(&puts, &s->log);
	for (size_t i = index_rows_from(x, first); i < x->rows.n; i++) {
		const struct index_row *row = &x->rows.v[i];
		if (row->deleted || !index_fetch(x, row, &kv) || has_put(&puts, &kv))
			continue;
		n++;
		if (reports)
			report_unlogged(s, kv.key, (struct revision){row->main, row->sub});
	}
	return n;
}

static int64_t count_keys_before(const struct index *x, int64_t revision)
{
	int64_t n = 0;

	for (uint32_t key = 0; key < x->keys.ends.n; key++) {
		const struct index_row *row = index_get(x, key, x->revision);
		n += row && row->main < revision;
	}
	return n;
}

size_t verify_count_contradictions(struct source *s)
{
	struct wal_history *h = wal_history_match(s);
	int64_t first = first_logged_revision(h, h->known_after);
	size_t n = wal_count_skipped(h) + check_rows(s, first, false);

	wal_history_free(h);
	return n;
}

void verify_keys(struct source *s)
{
	struct wal_history *h = wal_history_new(s, disk_log_last(&s->log));
	int64_t first = first_logged_revision(h, h->known_after);

	if (!s->backend.moves) { /* a running member may have compacted rows meanwhile */
		check_rows(s, first, true);
		s->unchecked_keys = count_keys_before(&s->index, first);
	}
	wal_history_free(h);
}

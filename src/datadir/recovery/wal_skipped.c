/* Finds the changes that have certainly happened and that the database lacks, as after a member has
 * skipped entries (etcd issue 13766).
 *
 * From entry 1 every result is computed.  Otherwise the database itself decides a transaction of
 * Kubernetes: if the key is still at revision 7, an applied "if mod(key) = 7" cannot have failed.
 */
#include <inttypes.h>

#include "base/text.h"
#include "datadir/recovery/wal_history.h"

/* The key's mod revision in the database; 0: it does not exist. */
static int64_t stored_revision(const struct index *x, struct bytes key)
{
	struct span found = index_range(x, (struct key_range){.key = key});
	const struct index_row *row =
	    found.first < found.end ? index_get(x, x->order[found.first], x->revision) : NULL;

	return row ? row->main : 0;
}

/* A creation may also have failed because of a key that an unknown lease has since deleted. */
static bool has_happened(const struct wal_history *h, const struct wal_change *c, int64_t stored)
{
	if (c->deleted && !stored)
		return false; /* it would change nothing */
	if (c->only_compared && c->compared == stored &&
	    (stored || c->entry > h->last_blind_revoke))
		return true;
	return c->unconditional || !c->assumed;
}

/* Searches the key's changes after the last one that the database has.  NULL: none has happened. */
static const struct wal_change *find_skipped(const struct wal_history *h, uint32_t key)
{
	struct bytes name = names_at(&h->keys, key);
	const struct wal_change *c = h->newest.v[key] ? &h->changes.v[h->newest.v[key] - 1] : NULL;

	while (c && c->entry > source_applied(h->source))
		c = wal_history_before(h, c);
	int64_t stored = c && c->refuted ? stored_revision(&h->source->index, name) : 0;
	for (; c && c->refuted && c->entry > h->known_after; c = wal_history_before(h, c)) {
		if (has_happened(h, c, stored))
			return c;
		if (c->deleted && !stored)
			break;
	}
	return NULL;
}

/* Permissions that have changed may have denied a request whose result is only inferred. */
static void report_change(const struct wal_history *h, const struct wal_change *c, bool is_certain)
{
	scoped(buf) text = {0};

	buf_puts(&text, "key ");
	text_word(&text, wal_change_key(h, c));
	buf_printf(&text, ": the database lacks its %s in WAL entry %" PRIu64,
		   c->deleted ? "deletion" : "put", c->entry);
	if (is_certain)
		notes_damage(&h->source->notes, "%s, so the database is corrupt", text.p);
	else
		notes_add(&h->source->notes,
			  "WARNING: %s: either etcd denied it, or the database is corrupt", text.p);
}

static bool has_other_revision(const struct wal_history *h)
{
	return h->is_exact && h->exact_revision != h->source->index.revision;
}

size_t wal_count_skipped(const struct wal_history *h)
{
	size_t n = has_other_revision(h);

	for (uint32_t key = 0; key < h->newest.n; key++)
		n += find_skipped(h, key) != NULL;
	return n;
}

bool wal_report_skipped(const struct wal_history *h)
{
	struct source *s = h->source;
	bool is_certain = h->is_exact || !h->changes_auth;
	bool is_damaged = has_other_revision(h);

	if (source_has_lost_data(s) || s->lost_rows || s->backend.moves || s->replayed.n ||
	    source_has_other_term(s))
		return false;
	if (is_damaged)
		notes_damage(
		    &s->notes,
		    "WAL entries 1 to %" PRIu64 " give revision %" PRId64
		    ", but the database has revision %" PRId64 ": the member has %s entries",
		    source_applied(s), h->exact_revision, s->index.revision,
		    h->exact_revision > s->index.revision ? "skipped or lost" : "repeated");
	for (uint32_t key = 0; key < h->newest.n; key++) {
		const struct wal_change *c = find_skipped(h, key);
		if (c)
			report_change(h, c, is_certain);
		if (c && !is_certain)
			break;
		is_damaged |= c != NULL;
	}
	return is_damaged;
}

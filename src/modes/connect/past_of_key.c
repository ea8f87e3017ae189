/* The versions of one key that the cluster still has (past.h).
 *
 * Reading the key just before each version finds all of them back to its creation.  Before that, the
 * key is counted at each earlier revision until it exists again.  A count needs only the member's
 * index, whereas for a watch from the past the member would read every value in its history. */
#include <inttypes.h>

#include "modes/connect/past.h"

enum {
	VERSIONS_MAX = 10000,
	BYTES_MAX = 64 << 20,
	TIMEOUT_MS = 10000,
	COUNTS_MAX = 128, /* etcd's default limit for the operations in a transaction */
	REVISIONS_BY_DEFAULT = 100000,
	REVISIONS_WITHOUT_TXN = 2000,
	FIRST_WRITE = 2
};

struct search {
	struct live *lv;
	struct bytes key;
	VEC(const struct row *) rows; /* newest first */
	int64_t before; /* all versions from this revision on are known; 0: none yet */
	int64_t newest; /* the highest revision that a response has named */
	int64_t since;	/* no earlier revision is counted; 0: `budget` is the limit */
	int64_t budget; /* revisions that may still be counted */
	size_t bytes;
	bool compacted;	     /* the cluster has nothing before */
	const char *failure; /* why it has stopped early; NULL: it has not */
};

static void add(struct search *s, const struct row *row)
{
	bool hidden = !row_is_tombstone(row) && hides_value(s->lv->remote.options, s->key);

	vec_push(&s->rows, hidden ? mask_row(s->lv->remote.heap, row, true) : row);
	s->before = row->main;
	s->bytes += row_value(row).n;
}

static void add_observed(struct search *s, const struct observation *o)
{
	for (const struct row *row = store_index_find(&o->store.index, s->key);
	     row && observation_has_value(o, row); row = mvcc_row_before(&o->store, row)) {
		vec_push(&s->rows, row);
		s->before = row->main;
	}
}

static void take_error(struct search *s, const struct response *response)
{
	s->compacted = response->error == ERR_COMPACTED;
	s->failure = s->compacted ? NULL : response_error_text(response);
}

/* Returns false if the key did not exist before, or the search must end. */
static bool read_previous(struct search *s)
{
	struct request request = {.kind = REQ_RANGE,
				  .range = {.range.key = s->key,
					    .revision = s->before ? s->before - 1 : 0,
					    .serializable = true}};
	const struct response *response =
	    remote_request(&s->lv->remote, &request, TIMEOUT_MS, live_wait, s->lv);

	if (response->error) {
		take_error(s, response);
		return false;
	}
	if (!s->before && response->header.revision < INT64_MAX) {
		s->newest = response->header.revision;
		s->before = s->newest + 1;
	}
	if (!response->range.n || response->range.kvs[0]->main >= s->before)
		return false;
	add(s, response->range.kvs[0]);
	if (s->rows.n >= VERSIONS_MAX || s->bytes >= BYTES_MAX)
		s->failure = "the limit is 10000 versions or 64 MiB";
	return !s->failure && s->before > 1;
}

/* Counts the key at the n revisions below `absent`, newest first.  One count needs no Txn. */
static const struct response *count_below(struct search *s, int64_t absent, size_t n)
{
	struct request *counts = heap_alloc(s->lv->remote.heap, n * sizeof *counts);
	struct request request = {.kind = REQ_TXN, .txn = {.success = counts, .nsuccess = n}};

	for (size_t i = 0; i < n; i++)
		counts[i] = (struct request){.kind = REQ_RANGE,
					     .range = {.range.key = s->key,
						       .revision = absent - 1 - (int64_t)i,
						       .serializable = true,
						       .count_only = true}};
	return remote_request(&s->lv->remote, n == 1 ? counts : &request, TIMEOUT_MS, live_wait,
			      s->lv);
}

/* Moves s->before down by each count of 0.  True: the key was deleted there. */
static bool take_counts(struct search *s, const struct response *response, size_t n)
{
	if (n > 1 && response->txn.n != n)
		s->failure = "invalid response";
	for (size_t i = 0; i < n && !s->failure; i++, s->budget--) {
		struct row_head deletion = {.main = --s->before, .tombstone = true};
		if ((n == 1 ? response : &response->txn.responses[i])->range.count) {
			add(s, row_copy(s->lv->remote.heap, &deletion, s->key, BYTES("")));
			return true;
		}
	}
	return false;
}

static bool has_more_to_count(const struct search *s)
{
	return !s->failure && !s->compacted && s->before - 1 > FIRST_WRITE;
}

static bool may_count(const struct search *s)
{
	return s->since ? s->before > s->since : s->budget > 0;
}

/* The key does not exist at s->before - 1.  Returns whether it has added the deletion before that. */
static bool find_deletion(struct search *s)
{
	size_t most = remote_txn_may_raise_alarm(&s->lv->remote) ? 1 : COUNTS_MAX;

	while (has_more_to_count(s) && may_count(s)) {
		int64_t absent = s->before - 1, left = absent - FIRST_WRITE;
		size_t n = left < (int64_t)most ? (size_t)left : most;
		const struct response *response = count_below(s, absent, n);
		if (!response->error) {
			if (take_counts(s, response, n))
				return true;
		} else if (n > 1 && (response->error == ERR_COMPACTED ||
				     response->error == ERR_TOO_MANY_OPS)) {
			most = n / 2;
		} else {
			take_error(s, response);
		}
	}
	return false;
}

static void put_note(struct buf *note, const struct search *s)
{
	if (s->failure)
		buf_printf(note, "note: earlier versions were not searched: %s", s->failure);
	else if (s->compacted)
		buf_puts(note, "note: earlier revisions are compacted");
	else if (has_more_to_count(s) && !s->since)
		buf_printf(note,
			   "note: revisions before %" PRId64
			   " were not searched; `history KEY --since=1` searches all of them",
			   s->before);
}

struct past past_of_key(struct live *lv, struct bytes key, int64_t since)
{
	const struct observation *o = &lv->observer.story.now;
	struct search s = {.lv = lv, .key = key, .since = since, .budget = REVISIONS_BY_DEFAULT};
	struct past past = {0};

	if (remote_txn_may_raise_alarm(&lv->remote))
		s.budget = REVISIONS_WITHOUT_TXN;
	add_observed(&s, o);
	while (read_previous(&s) || find_deletion(&s))
		;
	mvcc_init(&past.store, lv->remote.heap);
	for (size_t i = s.rows.n; i-- > 0;) {
		struct row_head head = row_head(s.rows.v[i]);
		mvcc_load(&past.store, &head, key, row_value(s.rows.v[i]));
	}
	past.store.current_rev = s.newest > o->store.current_rev ? s.newest : o->store.current_rev;
	bool is_partial = s.failure || s.compacted || has_more_to_count(&s);
	past.store.compact_rev = s.before > 1 && is_partial ? s.before : 1;
	put_note(&past.note, &s);
	vec_free(&s.rows);
	return past;
}

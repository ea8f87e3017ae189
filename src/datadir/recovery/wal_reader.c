/* Reads a WAL in order, and gives wal_outcome.c what is known of the store before each part of it. */
#include "datadir/recovery/wal_reader.h"

static void forget_store(struct wal_reader *r, enum presence presence)
{
	for (uint32_t key = 0; key < r->keys.n; key++) {
		wal_set_state(r, key, (struct key_state){.presence = presence});
		r->keys.v[key].facts = (struct key_facts){0};
	}
	for (size_t i = 0; i < r->leases.n; i++)
		r->leases.v[i].granted = r->leases.v[i].revoked = false;
	r->exact = presence == ABSENT;
	r->logged_revision = r->advances = 0;
}

/* Adds the keys that requests would put to the history's keys. */
static void name_keys(struct wal_reader *r, const struct request *request, size_t n)
{
	for (; n--; request++) {
		if (request->kind == REQ_PUT) {
			wal_key_number(r, request->put.key);
		} else if (request->kind == REQ_TXN) {
			name_keys(r, request->txn.success, request->txn.nsuccess);
			name_keys(r, request->txn.failure, request->txn.nfailure);
		}
	}
}

/* A lower limit for the revision before the WAL: that of the newest put of a key that it never names. */
static int64_t revision_before_log(const struct wal_history *h)
{
	const struct index *x = &h->source->index;
	uint32_t ignored;

	for (size_t i = x->rows.n; i-- > 0;)
		if (!x->rows.v[i].deleted &&
		    !names_find(&h->keys, index_key(x, &x->rows.v[i]), &ignored))
			return x->rows.v[i].main;
	return 1;
}

/* Logins, lists and gets are entries too. */
static bool changes_auth(const struct request *request)
{
	enum request_kind kind = request->kind;

	return request_is_auth(request) && kind != REQ_AUTHENTICATE && kind != REQ_AUTH_STATUS &&
	       kind != REQ_USER_GET && kind != REQ_USER_LIST && kind != REQ_ROLE_GET &&
	       kind != REQ_ROLE_LIST;
}

static void assume_alarm(struct wal_reader *r, enum alarm_kind kind, bool is_raised)
{
	if (kind == ALARM_NO_SPACE || kind == ALARM_CORRUPT)
		r->passes[kind] = is_raised ? UNLIKELY : HOLDS;
}

/* Collects what the inference needs to know of later entries. */
static void survey_log(struct wal_reader *r)
{
	struct source *s = r->h->source;
	struct heap *scratch = heap_new();
	struct entry_header header;
	struct request request;

	for (size_t i = 0; i < s->backend.image.alarms.n; i++)
		assume_alarm(r, s->backend.image.alarms.v[i].kind, true);
	for (size_t i = s->log.kept.n; i-- > 0; heap_clear(scratch)) {
		const struct log_entry *e = disk_log_as_applied(&s->log, &s->log.kept.v[i]);

		if (!disk_log_request(&s->log, e, &request, &header, scratch))
			continue;
		name_keys(r, &request, 1);
		if (request.kind == REQ_AUTH_ENABLE && s->backend.image.auth.enabled &&
		    !r->auth_enabled_at)
			r->auth_enabled_at = e->index;
		if (request.kind == REQ_ALARM_ACTIVATE || request.kind == REQ_ALARM_DEACTIVATE)
			assume_alarm(r, request.alarm.kind, request.kind == REQ_ALARM_DEACTIVATE);
		r->h->changes_auth |= changes_auth(&request);
	}
	heap_free(scratch);
	r->h->revision_before = revision_before_log(r->h);
}

static void read_entries(struct wal_reader *r, uint64_t after, uint64_t last)
{
	struct disk_log *log = &r->h->source->log;
	struct heap *scratch = heap_new();
	struct request request;

	for (size_t i = log_entries_from(&log->kept, after + 1);
	     i < log->kept.n && log->kept.v[i].index <= last; i++, heap_clear(scratch)) {
		r->entry = disk_log_as_applied(log, &log->kept.v[i]);
		if (r->entry->index != after + 1) {
			forget_store(r, UNKNOWN);
			r->auth = NULL;
		}
		after = r->entry->index;
		if (after > r->h->continuous_after)
			wal_raise_revision(r, r->h->revision_before);
		if (disk_log_request(log, r->entry, &request, &r->header, scratch))
			wal_apply_entry(r, &request);
	}
	heap_free(scratch);
}

/* The database is the store before the first entry that it has not applied. */
static void load_database(struct wal_reader *r)
{
	struct index *x = &r->h->source->index;
	const struct store_image *image = &x->backend->image;
	struct key_value kv;

	forget_store(r, ABSENT);
	r->revision = x->revision;
	r->lost_leases = r->h->source->lost.leases;
	for (size_t i = 0; i < image->nleases; i++)
		wal_lease_of(r, image->leases[i].id)->granted = true;
	for (uint32_t key = 0; key < x->keys.ends.n; key++) {
		const struct index_row *row = index_get(x, key, x->revision);
		if (!row || !index_fetch(x, row, &kv))
			continue;
		wal_attach(r, wal_key_number(r, kv.key), kv.lease);
		wal_set_state(r, wal_key_number(r, kv.key),
			      (struct key_state){.presence = PRESENT,
						 .mod = row->main,
						 .create = kv.create,
						 .version = kv.version,
						 .lease = kv.lease,
						 .value_hash = bytes_hash(kv.value)});
	}
}

/* The last entry up to the applied one that the log lacks; 0: it has all. */
static uint64_t last_gap(const struct disk_log *log, uint64_t applied)
{
	while (log_entries_at(&log->kept, applied))
		applied--;
	return applied;
}

static uint64_t last_undecodable(const log_entries *kept, uint64_t after)
{
	for (size_t i = kept->n; i-- > 0 && kept->v[i].index > after;)
		if (kept->v[i].undecodable)
			return kept->v[i].index;
	return after;
}

static void reader_free(struct wal_reader *r)
{
	for (size_t i = 0; i < r->leases.n; i++)
		vec_free(&r->leases.v[i].keys);
	vec_free(&r->leases);
	vec_free(&r->keys);
	vec_free(&r->alarms);
	names_free(&r->lease_ids);
}

/* Reads the entries that the database has not applied, beginning with its keys, users and roles. */
static void read_unapplied(struct wal_reader *r, uint64_t last, struct heap *heap)
{
	struct source *s = r->h->source;
	struct store_image stored = {.auth = s->backend.image.auth,
				     .membership = s->backend.image.membership};

	mvcc_init(&stored.store, heap);
	struct applier auth = applier_begin(&stored, s, (struct lost_buckets){0}, heap);
	if (!r->auth && !s->lost.users)
		r->auth = &auth;
	/* An empty database says nothing about the keys and leases that a restore began with. */
	if (!r->exact && !s->lost_rows && (source_applied(s) || !s->log.restored))
		load_database(r);
	read_entries(r, source_applied(s), last);
	r->auth = NULL;
	applier_end(&auth, &stored);
}

bool wal_outcomes_read(struct wal_history *h, bool from_empty, uint64_t last)
{
	struct source *s = h->source;
	uint64_t applied = source_applied(s);
	struct wal_reader r = {
	    .h = h, .exact = from_empty, .passes = {HOLDS, HOLDS, HOLDS}, .revision = 1};
	struct store_image empty = {.auth.revision = 1, .membership = s->backend.image.membership};
	struct heap *heap = heap_new();

	mvcc_init(&r.possible, heap);
	mvcc_init(&empty.store, heap);
	struct applier auth = applier_begin(&empty, s, (struct lost_buckets){0}, heap);
	r.auth = from_empty ? &auth : NULL;
	h->revision_before = 1;
	h->continuous_after = last_gap(&s->log, applied);
	h->known_after = last_undecodable(&s->log.kept, h->continuous_after);
	if (!from_empty || h->continuous_after)
		survey_log(&r);
	read_entries(&r, 0, applied);
	bool outranks_database = !h->known_after && applied && !s->backend.moves &&
				 !s->replayed.n && !source_has_other_term(s);
	bool holds = !r.exact || r.revision == s->index.revision || outranks_database;
	h->is_exact = r.exact && holds;
	h->exact_revision = r.revision;
	if (holds && source_count_requests(s, applied, last))
		read_unapplied(&r, last, heap);
	h->range_deletions.n = r.compacted_deletions;
	applier_end(&auth, &empty);
	reader_free(&r);
	heap_free(heap);
	return holds;
}

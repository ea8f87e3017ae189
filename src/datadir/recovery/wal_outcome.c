/* Decides which requests of a WAL changed which keys.
 *
 * Every change that may have happened is recorded: an uncertain one as assumed, and an unlikely one
 * also as hidden.  Whatever depends on an uncertain change is uncertain too. */
#include "datadir/recovery/wal_reader.h"

#include "etcd/api/version.h"

/* Stands for the lease that a key had before the WAL begins. */
static const int64_t EARLIER_LEASE = INT64_MIN;

uint32_t wal_key_number(struct wal_reader *r, struct bytes key)
{
	uint32_t number = names_add(&r->h->keys, key, bytes_hash(key));

	if (number == r->keys.n) {
		vec_push(&r->keys, (struct wal_key){.state.presence = r->exact ? ABSENT : UNKNOWN});
		vec_push(&r->h->newest, 0);
	}
	return number;
}

struct lease_state *wal_lease_of(struct wal_reader *r, int64_t id)
{
	struct bytes name = {(const char *)&id, sizeof id};
	uint32_t number = names_add(&r->lease_ids, name, bytes_hash(name));

	if (number == r->leases.n)
		vec_push(&r->leases, (struct lease_state){0});
	return &r->leases.v[number];
}

void wal_attach(struct wal_reader *r, uint32_t key, int64_t id)
{
	if (id && id != r->keys.v[key].attached_to) {
		struct lease_state *lease = wal_lease_of(r, id);

		vec_push(&lease->keys, key);
	}
	r->keys.v[key].attached_to = id;
}

static bool may_exist(const struct key_state *s)
{
	return s->presence == PRESENT || s->assumed;
}

void wal_set_state(struct wal_reader *r, uint32_t key, struct key_state state)
{
	struct bytes name = names_at(&r->h->keys, key);
	struct mvcc_txn txn;

	mvcc_txn_begin(&txn, &r->possible, NULL);
	if (!may_exist(&state))
		mvcc_txn_delete_range(&txn, (struct key_range){.key = name});
	else if (!may_exist(&r->keys.v[key].state))
		mvcc_txn_put(&txn, name, BYTES(""), 0);
	mvcc_txn_end(&txn);
	mvcc_txn_free(&txn);
	r->keys.v[key].state = state;
}

static void doubt_state(struct wal_reader *r, uint32_t key)
{
	struct key_state s = r->keys.v[key].state;

	s.assumed = true;
	wal_set_state(r, key, s);
	r->exact = false;
}

/* ---- reasons for which etcd rejects a whole request ---- */

static const struct auth *current_auth(const struct wal_reader *r)
{
	return r->auth ? &r->auth->member->auth : &r->h->source->backend.image.auth;
}

/* Otherwise only the member that responds rejects a transaction for one of its reads. */
static bool all_check_reads(const struct wal_reader *r)
{
	return etcd_has(source_cluster_version(r->h->source), ETCD_ALL_CHECK_TXN_READS);
}

static enum outcome check_past_read(const struct wal_reader *r, int64_t revision)
{
	if (all_check_reads(r) && r->exact && revision > r->revision)
		return FAILS;
	return ASSUMED; /* it may be compacted */
}

/* Depending on etcd's release, a lease can only be used with write permission on all its keys. */
static enum outcome check_lease_permission(struct wal_reader *r, int64_t id)
{
	const struct auth *auth = current_auth(r);
	struct lease_state *lease = wal_lease_of(r, id);
	uint64_t user_hash = bytes_hash(r->header.user);

	if (!auth->nusers || (r->auth && !auth->enabled) || bytes_is(r->header.user, "root"))
		return HOLDS;
	if (!r->exact || !r->auth)
		return ASSUMED;
	if (lease->user_hash != user_hash || lease->auth_revision != auth->revision)
		lease->permitted = 0;
	lease->user_hash = user_hash;
	lease->auth_revision = auth->revision;
	for (; lease->permitted < lease->keys.n; lease->permitted++) {
		uint32_t key = lease->keys.v[lease->permitted];
		struct request put = {
		    .kind = REQ_PUT, .user = r->header.user, .put.key = names_at(&r->h->keys, key)};
		if (r->keys.v[key].state.lease == id &&
		    auth_check_keys(auth, &put, r->header.auth_revision, false))
			return UNLIKELY;
	}
	return HOLDS;
}

static enum outcome check_lease(struct wal_reader *r, int64_t id)
{
	const struct lease_state *lease = wal_lease_of(r, id);

	if (lease->granted || (r->exact && r->lost_leases && !lease->revoked))
		return check_lease_permission(r, id);
	return lease->revoked || r->exact ? FAILS : ASSUMED;
}

static enum outcome check_put(struct wal_reader *r, const struct put_request *p)
{
	if (!p->key.n)
		return FAILS;
	enum outcome outcome = p->lease ? check_lease(r, p->lease) : HOLDS;
	if (!p->ignore_value && !p->ignore_lease)
		return outcome;
	struct compare exists = {
	    .range.key = p->key, .target = COMPARE_VERSION, .result = COMPARE_GREATER};
	return outcome_of_both(outcome, wal_compare(r, wal_key_number(r, p->key), &exists));
}

static enum outcome check_requests(struct wal_reader *r, const struct request *request, size_t n);

/* It is not known yet which branch a nested transaction takes. */
static enum outcome check_nested(struct wal_reader *r, const struct txn_request *t)
{
	enum outcome success = check_requests(r, t->success, t->nsuccess);
	enum outcome failure = check_requests(r, t->failure, t->nfailure);

	return success == failure ? success : ASSUMED;
}

static enum outcome check_requests(struct wal_reader *r, const struct request *request, size_t n)
{
	enum outcome outcome = HOLDS;

	for (; n--; request++)
		if (request->kind == REQ_PUT)
			outcome = outcome_of_both(outcome, check_put(r, &request->put));
		else if (request->kind == REQ_TXN)
			outcome = outcome_of_both(outcome, check_nested(r, &request->txn));
		else if (request->kind == REQ_RANGE && request->range.revision > 0)
			outcome =
			    outcome_of_both(outcome, check_past_read(r, request->range.revision));
	return outcome;
}

/* ---- requests ---- */

/* What the transactions around a request have established. */
struct guard {
	enum outcome outcome;
	const struct compare *mod; /* a wal_names_revision compare that it requires; may be NULL */
	bool only_mod;		   /* nothing but that compare is uncertain */
};

static bool guards_key(const struct wal_reader *r, struct guard guard, uint32_t key)
{
	return guard.mod && bytes_eq(guard.mod->range.key, names_at(&r->h->keys, key));
}

static void update_facts(struct key_facts *f, const struct wal_change *c, bool is_guarded)
{
	f->replaced += !is_guarded && f->unnamed;
	if (c->deleted) {
		f->exists = false;
		return;
	}
	f->unnamed++;
	f->unnamed_create |= !c->compared;
	f->exists |= !c->assumed || (c->only_compared && !c->compared);
}

static void add_change(struct wal_reader *r, struct wal_change c, struct guard guard)
{
	bool is_guarded = guards_key(r, guard, c.key);

	c.assumed |= guard.outcome != HOLDS;
	c.hidden = guard.outcome == UNLIKELY;
	r->exact &= !c.assumed;
	c.entry = r->entry->index;
	c.revision = r->exact ? r->revision + 1 : 0;
	c.before = r->h->newest.v[c.key];
	c.compared = is_guarded ? guard.mod->number : 0;
	c.only_compared = is_guarded && guard.only_mod;
	if (!r->exact)
		update_facts(&r->keys.v[c.key].facts, &c, is_guarded);
	vec_push(&r->h->changes, c);
	r->h->newest.v[c.key] = (uint32_t)r->h->changes.n;
}

/* Sets where the put's value is.  False: the WAL does not have it. */
static bool locate_value(const struct wal_reader *r, const struct put_request *p,
			 struct wal_change *c)
{
	const struct wal_change *last = wal_last_change(r, c->key);

	if (!p->ignore_value) {
		c->record = r->entry->record;
		c->value_at = p->value.n ? (uint32_t)(p->value.p - r->h->source->log.data.p) : 0;
		c->value_size = (uint32_t)p->value.n;
		return true;
	}
	while (last && (last->hidden || (last->deleted && last->assumed)))
		last = wal_history_before(r->h, last);
	if (!last || last->deleted)
		return false;
	c->record = last->record;
	c->value_at = last->value_at;
	c->value_size = last->value_size;
	c->assumed = last->assumed || r->keys.v[c->key].state.assumed;
	return true;
}

static struct key_state state_after_put(const struct wal_reader *r, struct key_state s,
					const struct put_request *p, const struct wal_change *c)
{
	bool is_new = s.presence == ABSENT && !s.assumed;
	bool is_counted = !s.assumed && (s.version || is_new);

	return (struct key_state){.presence = PRESENT,
				  .assumed = c->assumed || (p->ignore_lease && s.assumed),
				  .mod = c->revision,
				  .create = is_new	? c->revision
					    : s.assumed ? 0
							: s.create,
				  .version = is_counted ? s.version + 1 : 0,
				  .lease = c->lease,
				  .written_after = r->revision,
				  .value_hash =
				      p->ignore_value ? s.value_hash : bytes_hash(p->value)};
}

static void apply_put(struct wal_reader *r, const struct put_request *p, struct guard guard)
{
	uint32_t key = wal_key_number(r, p->key);
	struct key_state s = r->keys.v[key].state;
	struct wal_change c = {.key = key, .lease = p->ignore_lease ? s.lease : p->lease};
	const struct wal_change *last = wal_last_change(r, key);

	c.inherits_lease =
	    p->ignore_lease && !s.lease && !r->exact && (!last || last->inherits_lease);
	r->keys.v[key].uncertain_deletions = 0;
	wal_attach(r, key, c.lease);
	if (p->ignore_lease && (s.presence == UNKNOWN || s.assumed))
		wal_attach(r, key, EARLIER_LEASE);
	if (!locate_value(r, p, &c)) {
		doubt_state(r, key);
		return;
	}
	add_change(r, c, guard);
	if (guard.outcome == UNLIKELY)
		doubt_state(r, key);
	else
		wal_set_state(r, key, state_after_put(r, s, p, wal_last_change(r, key)));
}

static void delete_key(struct wal_reader *r, uint32_t key, struct guard guard)
{
	enum {
		UNCERTAIN_DELETIONS_MAX = 8
	}; /* at most one of them happened, so more add nothing */
	struct wal_key *k = &r->keys.v[key];
	bool existed = k->facts.exists || (k->state.presence == PRESENT && !k->state.assumed);
	bool is_certain = guard.outcome == HOLDS;

	if (k->state.presence == ABSENT && !k->state.assumed)
		return;
	if (!is_certain && k->state.presence == ABSENT &&
	    ++k->uncertain_deletions > UNCERTAIN_DELETIONS_MAX)
		return;
	struct wal_change c = {
	    .key = key, .deleted = true, .assumed = !existed, .unconditional = is_certain};
	add_change(r, c, guard);
	if (guard.outcome == UNLIKELY)
		doubt_state(r, key);
	else
		wal_set_state(r, key,
			      (struct key_state){.presence = ABSENT, .assumed = !is_certain});
}

static void add_range_deletion(struct wal_reader *r, struct key_range range)
{
	struct wal_range_deletion d = {.entry = r->entry->index};

	d.key = names_add(&r->h->bounds, range.key, bytes_hash(range.key));
	d.end = names_add(&r->h->bounds, range.end, bytes_hash(range.end));
	vec_push(&r->h->range_deletions, d);
}

static void apply_delete(struct wal_reader *r, struct key_range range, struct guard guard)
{
	struct row_list found = {0};

	if (range.end.n && !r->exact && !key_range_is_empty(range))
		add_range_deletion(r, range);
	if (range.end.n)
		mvcc_range(&r->possible, range, 0, 0, &found);
	else if (range.key.n)
		delete_key(r, wal_key_number(r, range.key), guard);
	for (size_t i = 0; i < found.rows.n; i++)
		delete_key(r, wal_key_number(r, row_key(found.rows.v[i])), guard);
	vec_free(&found.rows);
}

static void delete_attached(struct wal_reader *r, int64_t id, enum outcome permitted)
{
	const struct lease_state *lease = wal_lease_of(r, id);

	for (size_t i = 0; i < lease->keys.n; i++) {
		uint32_t key = lease->keys.v[i];
		const struct key_state *s = &r->keys.v[key].state;
		const struct wal_change *last = wal_last_change(r, key);
		enum outcome attached = s->lease == id ? (s->assumed ? ASSUMED : HOLDS)
						       : (s->assumed ? UNLIKELY : FAILS);
		if (attached != FAILS && !(last && last->entry == r->entry->index))
			delete_key(r, key,
				   (struct guard){.outcome = outcome_of_both(permitted, attached)});
	}
}

static void apply_revoke(struct wal_reader *r, int64_t id, enum outcome accepted)
{
	enum outcome permitted = outcome_of_both(accepted, check_lease_permission(r, id));

	delete_attached(r, id, permitted);
	if (!r->exact && !wal_lease_of(r, id)->granted && !wal_lease_of(r, id)->revoked) {
		delete_attached(r, EARLIER_LEASE, permitted);
		r->h->last_blind_revoke = r->entry->index;
	}
	struct lease_state *lease = wal_lease_of(r, id);
	lease->granted = false;
	lease->revoked |= permitted == HOLDS;
	r->exact &= permitted == HOLDS;
	if (permitted != HOLDS)
		return;
	for (size_t i = 0; i < lease->keys.n; i++)
		r->keys.v[lease->keys.v[i]].attached_to = 0;
	vec_free(&lease->keys);
	lease->permitted = 0;
}

/* An alarm lasts until it is cleared for every member that has raised it. */
static void apply_alarm(struct wal_reader *r, struct alarm alarm, bool raises)
{
	if (alarm.kind != ALARM_NO_SPACE && alarm.kind != ALARM_CORRUPT)
		return;
	for (size_t i = r->alarms.n; i-- > 0;)
		if (r->alarms.v[i].kind == alarm.kind &&
		    r->alarms.v[i].member_id == alarm.member_id)
			vec_remove(&r->alarms, i);
	if (raises)
		vec_push(&r->alarms, alarm);
	r->passes[alarm.kind] = HOLDS;
	for (size_t i = 0; i < r->alarms.n; i++)
		r->passes[r->alarms.v[i].kind] = FAILS;
}

static void apply(struct wal_reader *r, const struct request *request, struct guard guard);

static void apply_all(struct wal_reader *r, const struct request *requests, size_t n,
		      struct guard guard)
{
	for (size_t i = 0; guard.outcome != FAILS && i < n; i++)
		apply(r, &requests[i], guard);
}

static bool has_write(const struct request *request, size_t n)
{
	for (; n--; request++)
		if (request->kind != REQ_RANGE)
			return true;
	return false;
}

/* A revision that a request names has existed, unless the database contradicts that. */
void wal_raise_revision(struct wal_reader *r, int64_t named)
{
	if (!r->exact && named > r->revision && named <= r->h->source->index.revision)
		r->revision = named;
}

static struct guard evaluate_compares(struct wal_reader *r, const struct txn_request *t)
{
	struct guard guard = {.outcome = HOLDS, .only_mod = t->ncompares == 1};

	for (size_t i = 0; guard.outcome != FAILS && i < t->ncompares; i++) {
		const struct compare *c = &t->compares[i];
		uint32_t key = wal_key_number(r, c->range.key);
		const struct wal_change *last = wal_last_change(r, key);
		/* etcd evaluates nested compares before the entry's first write. */
		bool is_late = last && last->entry == r->entry->index;
		guard.outcome =
		    outcome_of_both(guard.outcome, is_late ? ASSUMED : wal_compare(r, key, c));
		if (wal_names_revision(c))
			guard.mod = c;
	}
	if (guard.mod)
		wal_raise_revision(r, guard.mod->number);
	return guard;
}

static void apply_txn(struct wal_reader *r, const struct txn_request *t, struct guard outer)
{
	static const enum outcome opposite[] = {
	    [FAILS] = HOLDS, [UNLIKELY] = ASSUMED, [ASSUMED] = UNLIKELY, [HOLDS] = FAILS};
	struct guard success = evaluate_compares(r, t);
	struct guard failure = {.outcome = opposite[success.outcome]};
	enum outcome accepted =
	    outcome_of_both(outer.outcome, check_requests(r, t->success, t->nsuccess));

	if (failure.outcome == UNLIKELY && !has_write(t->success, t->nsuccess))
		failure.outcome = ASSUMED;
	success.only_mod &= accepted == HOLDS;
	success.outcome = outcome_of_both(success.outcome, accepted);
	failure.outcome = outcome_of_both(outcome_of_both(failure.outcome, outer.outcome),
					  check_requests(r, t->failure, t->nfailure));
	/* The likelier branch comes last, so that it decides the state. */
	if (failure.outcome <= success.outcome)
		apply_all(r, t->failure, t->nfailure, failure);
	apply_all(r, t->success, t->nsuccess, success);
	if (failure.outcome > success.outcome)
		apply_all(r, t->failure, t->nfailure, failure);
}

static void apply(struct wal_reader *r, const struct request *request, struct guard guard)
{
	switch (request->kind) {
	case REQ_PUT:
		apply_put(r, &request->put, guard);
		break;
	case REQ_DELETE_RANGE:
		apply_delete(r, request->del.range, guard);
		break;
	case REQ_TXN:
		apply_txn(r, &request->txn, guard);
		break;
	case REQ_LEASE_GRANT:
		wal_lease_of(r, request->grant.id)->granted |= guard.outcome == HOLDS;
		break;
	case REQ_LEASE_REVOKE:
		apply_revoke(r, request->revoke.id, guard.outcome);
		break;
	case REQ_COMPACTION:
		if (r->entry->index <= source_applied(r->h->source))
			r->compacted_deletions = r->h->range_deletions.n;
		break;
	case REQ_ALARM_ACTIVATE:
	case REQ_ALARM_DEACTIVATE:
		apply_alarm(r, request->alarm, request->kind == REQ_ALARM_ACTIVATE);
		break;
	default:
		break;
	}
}

/* ---- entries ---- */

/* etcd checks permissions when it applies an entry, so the WAL also holds denied requests.  Unless the
 * log begins at entry 1, only the permissions of the database's auth revision are known, and `auth
 * enable` does not change that. */
static enum outcome check_permission(const struct wal_reader *r, const struct request *request)
{
	const struct source *s = r->h->source;
	const struct auth *auth = current_auth(r);
	struct entry_header header = r->header;
	uint64_t index = r->entry->index;
	bool writes = request->kind == REQ_PUT || request->kind == REQ_DELETE_RANGE ||
		      request->kind == REQ_TXN;
	bool checks_reads = all_check_reads(r);

	if (!auth->nusers || !writes)
		return HOLDS;
	if (r->auth)
		return auth_check_keys(auth, request, header.auth_revision, checks_reads) ? FAILS
											  : HOLDS;
	if (bytes_is(header.user, "root"))
		return HOLDS;
	if (header.auth_revision == auth->revision && index > r->auth_enabled_at && !s->lost.users)
		return auth_check_keys(auth, request, auth->revision, checks_reads) ? FAILS : HOLDS;
	if (!header.user.n && auth->enabled && index > r->auth_enabled_at &&
	    index > r->h->continuous_after && index <= source_applied(s))
		return FAILS;
	return ASSUMED;
}

static bool has_put(const struct request *request, size_t n)
{
	for (; n--; request++)
		if (request->kind == REQ_PUT ||
		    (request->kind == REQ_TXN &&
		     (has_put(request->txn.success, request->txn.nsuccess) ||
		      has_put(request->txn.failure, request->txn.nfailure))))
			return true;
	return false;
}

void wal_apply_entry(struct wal_reader *r, const struct request *request)
{
	struct guard guard = {.outcome = check_permission(r, request)};
	size_t changes = r->h->changes.n;

	if (r->auth && request_is_auth(request))
		applier_apply(r->auth, r->entry);
	if (has_put(request, 1) || request->kind == REQ_LEASE_GRANT)
		guard.outcome = outcome_of_both(guard.outcome, r->passes[ALARM_NO_SPACE]);
	if (request->kind != REQ_ALARM_ACTIVATE && request->kind != REQ_ALARM_DEACTIVATE)
		guard.outcome = outcome_of_both(guard.outcome, r->passes[ALARM_CORRUPT]);
	if (request->kind == REQ_PUT)
		guard.outcome = outcome_of_both(guard.outcome, check_put(r, &request->put));
	apply_all(r, request, 1, guard);
	r->revision += r->exact && r->h->changes.n > changes;
}

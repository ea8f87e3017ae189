#include "tui/panes/story/selection_story.h"

#include <inttypes.h>

#include "commands/why/story/sentences.h"
#include "tui/model/entry.h"
#include "tui/model/lease_life.h"
#include "tui/model/lock_role.h"
#include "tui/model/watch_status.h"
#include "tui/panes/parts.h"

enum { NAME_COLUMNS = 40, WATCHERS_NAMED = 4 };

static void put_name(struct buf *out, struct bytes name)
{
	const struct canvas measure = {.ascii = false};

	buf_putc(out, '"');
	put_fitting(&measure, out, name, NAME_COLUMNS, true);
	buf_putc(out, '"');
}

static void put_time(struct buf *out, const char *before, int64_t ms, const char *after)
{
	buf_puts(out, before);
	time_put_clock(out, ms);
	buf_puts(out, after);
}

static bool has_bbolt(const struct scene *s)
{
	return s->store_endpoint != ADDRESS_K1;
}

/* ---- watchers of a revision ---- */

/* "w1 and w3 got the event. " */
static size_t put_watchers_in(struct buf *out, const struct scene *s, int64_t revision,
			      enum delivery_state state)
{
	static const char *const of_one_and_several[][2] = {
	    [DELIVERY_TOO_EARLY] = {"watches only later revisions", "watch only later revisions"},
	    [DELIVERY_FORGOTTEN] = {"is past it; older events are not kept here",
				    "are past it; older events are not kept here"},
	    [DELIVERY_MISSING] = {"has not received it", "have not received it"},
	    [DELIVERY_REPLAYED] = {"got it later", "got it later"},
	    [DELIVERY_DONE] = {"got the event", "got events"}};
	uint32_t named[WATCHERS_NAMED];
	size_t n = 0;

	for (size_t i = 0; i < s->w->watches.n; i++) {
		const struct watch_client *k = &s->w->watches.v[i];
		bool is_listed = !k->gone || delivery_is_done(state);

		if (!is_listed || delivery_of_revision(s->p, k, &s->touch, revision) != state)
			continue;
		if (n < WATCHERS_NAMED)
			named[n] = k->number;
		n++;
	}
	for (size_t i = 0; i < n && i < WATCHERS_NAMED; i++) {
		const char *separator = i + 1 == n ? " and " : ", ";

		buf_printf(out, "%sw%" PRIu32, i ? separator : "", named[i]);
	}
	if (n > WATCHERS_NAMED)
		buf_printf(out, " and %zu more", n - WATCHERS_NAMED);
	if (n)
		buf_printf(out, " %s%s. ", of_one_and_several[state][n > 1],
			   state == DELIVERY_REPLAYED && has_bbolt(s) ? ", from bbolt" : "");
	return n;
}

static void put_deliveries(struct buf *out, const struct scene *s, int64_t revision)
{
	size_t concerned = 0;

	for (enum delivery_state state = DELIVERY_DONE; state > DELIVERY_TOO_EARLY; state--)
		concerned += put_watchers_in(out, s, revision, state);
	if (!concerned && s->touch.nrows) /* the events of a lock's waiter are not kept */
		buf_puts(out, s->w->relays.n
				  ? "Leaving aside a lock's waiters, no watcher was told. "
				  : "No watcher was told. ");
	put_watchers_in(out, s, revision, DELIVERY_TOO_EARLY);
}

/* ---- rows ---- */

/* ", when lease 1 expired", if the end of a lease made that revision. */
static void put_lease_cause(struct buf *out, const struct scene *s, const struct row *before,
			    int64_t revision)
{
	int64_t lease = before ? row_lease(before) : 0;
	struct lease_end end =
	    lease_history_end(&player_shell(s->p)->account.leases, lease, revision);

	if (lease && end.revoke)
		buf_printf(out, ", when lease %" PRIx64 " %s", (uint64_t)lease,
			   end.revoke->client ? "was revoked" : "expired");
}

/* "created "/a" on lease 1" */
static void put_change(struct buf *out, const struct row *row)
{
	if (row_is_tombstone(row))
		buf_puts(out, "deleted ");
	else if (row->version == 1)
		buf_puts(out, "created ");
	else
		buf_printf(out, "wrote version %u of ", row->version);
	put_name(out, row_key(row));
	if (row_lease(row))
		buf_printf(out, " on lease %" PRIx64, (uint64_t)row_lease(row));
}

static void put_fate(struct buf *out, const struct scene *s, const struct row *row)
{
	enum { VERSIONS_READ = 4096 };
	const struct mvcc *store = &scene_store_member(s)->store;
	const struct row *next = NULL, *later = store_index_find(&store->index, row_key(row));

	for (int n = 0; later && later->main > row->main && n < VERSIONS_READ; n++) {
		next = later;
		later = mvcc_row_before(store, later);
	}
	if (row_is_tombstone(row) || !later || later->main != row->main)
		return;
	if (!next) {
		buf_printf(out, "It is %s's newest value. ", scene_store_name(s));
		return;
	}
	buf_printf(out, "The value was %s at revision %" PRId64,
		   row_is_tombstone(next) ? "deleted" : "replaced", next->main);
	put_lease_cause(out, s, row, next->main);
	buf_puts(out, ". ");
}

/* ---- entries ---- */

static void put_revision(struct buf *out, const struct scene *s, int64_t revision)
{
	const struct mvcc *store = &scene_store_member(s)->store;
	uint64_t rows = mvcc_row_at_or_after(store, (struct revision){.main = revision + 1}) -
			mvcc_row_at_or_after(store, (struct revision){.main = revision});

	buf_printf(out, "It became revision %" PRId64, revision);
	if (!s->touch.nrows) {
		buf_printf(out, ", which %s %s. ", scene_store_name(s),
			   revision > store->current_rev ? "has not reached" : "has compacted");
		put_deliveries(out, s, revision);
		return;
	}
	const struct row *row = s->touch.rows->row;

	buf_puts(out, ", which ");
	put_change(out, row);
	if (rows > 1)
		buf_printf(out, " and changed %" PRIu64 " more key%s", rows - 1,
			   plural((int64_t)rows - 1));
	put_lease_cause(out, s, mvcc_row_before(store, row), revision);
	buf_puts(out, ". ");
	put_deliveries(out, s, revision);
	if (rows == 1)
		put_fate(out, s, row);
}

static void put_rival(struct buf *out, const struct scene *s, const struct entry *e)
{
	struct rival rival = entry_rival(s->w, e->index);

	if (!rival.entry)
		return;
	buf_printf(out, "Entry %" PRIu64 " of term %" PRIu64 " (%s) is on ", e->index,
		   rival.entry->term, entry_kind(rival.entry));
	put_member_list(out, rival.members);
	buf_puts(out, entry_is_committed(s->w, e) ? ", and can never be committed. "
						  : ", and is not committed. ");
}

static void put_entry(struct buf *out, const struct scene *s)
{
	const struct entry *e = entry_at(s->w, (uint64_t)s->selection.id);
	const struct made *made = recent_entry(player_recent(s->p), e->index);
	const struct request *q = entry_request(e);
	struct disk_count disks = entry_disks(s->w, e);

	put_rival(out, s, e);
	buf_printf(out, "Entry %" PRIu64 " of term %" PRIu64 " is on %u disk%s", e->index, e->term,
		   disks.all, plural(disks.all));
	if (disks.voters < disks.all)
		buf_printf(out, " (%u of %u voters)", disks.voters, world_conf(s->w)->nvoters);
	buf_puts(out, entry_is_committed(s->w, e) ? ". " : ", and is not committed. ");
	if (made && made->after > made->before)
		put_revision(out, s, made->after);
	else if (!q && e->type == ENTRY_NORMAL)
		buf_puts(out, "It is empty: a leader begins its term with such an entry. ");
	else if (made)
		buf_printf(out, "This %s entry changed no key, so it has no revision. ",
			   entry_kind(e));
	else if (e->index + RECENT_ENTRIES < members_newest_index(s->w))
		buf_printf(out, "Only the last %d entries keep their commands and revisions. ",
			   RECENT_ENTRIES);
}

/* ---- keys ---- */

static void put_key(struct buf *out, const struct scene *s)
{
	const struct row *row = s->touch.rows->row;
	const struct mvcc *store = &scene_store_member(s)->store;

	if (s->touch.rows->number)
		buf_printf(out, "Entry %" PRId64 " ", s->touch.rows->number);
	else
		buf_printf(out, "%s's last write ", scene_store_name(s));
	put_change(out, row);
	buf_printf(out, " at revision %" PRId64, row->main);
	put_lease_cause(out, s, mvcc_row_before(store, row), row->main);
	buf_puts(out, ". ");
	put_deliveries(out, s, row->main);
	if (s->touch.nrows > 1 && has_bbolt(s))
		buf_printf(out, "bbolt has %s%zu rows of this key. ",
			   s->touch.nrows == TOUCH_ROWS_MAX ? "at least " : "", s->touch.nrows);
}

/* ---- watchers ---- */

static void put_watcher(struct buf *out, const struct scene *s)
{
	const struct watch_client *k = world_watch(s->w, (uint32_t)s->selection.id);
	struct recent_watcher past = recent_watcher(player_recent(s->p), k->number);
	scoped(buf) range = {0};

	watch_put_range(&range, k);
	buf_printf(out, "w%" PRIu32 " watches %s", k->number,
		   watch_is_of_prefix(k) ? "the prefix " : "");
	if (watch_is_of_prefix(k) || !k->range.end.n)
		put_name(out, k->range.key);
	else
		text_safe(out, buf_bytes(&range), false);
	if (past.from)
		buf_printf(out, ", starting at revision %" PRId64, past.from);
	buf_printf(out, ". It has received %u event%s", past.nevents, plural(past.nevents));
	if (past.last)
		buf_printf(out, ", the last of revision %" PRId64, past.last->e.row->main);
	if (past.requested && past.requested < past.from)
		buf_printf(out, ". Its client reconnected from revision %" PRId64, past.requested);
	buf_puts(out, ". Its state is: ");
	watch_put_status(out, s->w, k);
	if (watch_address(k))
		buf_printf(out, ", on %s", address_name(watch_address(k)));
	buf_puts(out, ". ");
	if (past.moved_from) {
		buf_printf(out, "It left S%u", past.moved_from);
		put_time(out, " at ", past.moved_ms, ". ");
	}
}

/* ---- leases ---- */

static void put_lock_role(struct buf *out, const struct scene *s, int64_t id)
{
	struct lock_list locks;

	locks_find(world_member(s->w, world_counters_member(s->w)), &locks);
	struct lock_role role = lock_role_of(&locks, player_shell(s->p), id);

	if (role.lock && !role.own->fixed) {
		buf_puts(out, "Its owner ");
		lock_role_put(out, s->w,
			      (struct lock_role){.lock = role.lock,
						 .own = role.own,
						 .before = role.before,
						 .is_former = role.is_former},
			      2 * NAME_COLUMNS);
		if (role.watch) {
			buf_puts(out, ", and ");
			lock_role_put_details(out, s->w, role);
		}
		buf_puts(out, ". ");
	}
	locks_free(&locks);
}

static void put_lease_end(struct buf *out, const struct scene *s, const struct lease_life *life)
{
	const struct lease_change *end = life->end;
	const struct lease_change *revoke = lease_life_find(life, LEASE_CHANGE_REVOKE);

	put_time(out, end->client ? "A client revoked it at " : "It expired at ", end->ms, ". ");
	if (life->lease)
		buf_puts(out, "Its revoke has not been applied. ");
	if (!revoke || !life->deleted_at)
		return;
	buf_printf(out, "Entry %" PRIu64 " deleted ", revoke->entry);
	if (life->nkeys)
		buf_printf(out, "%zu key%s", life->nkeys, plural((int64_t)life->nkeys));
	else /* their tombstones are compacted */
		buf_puts(out, "its keys");
	buf_printf(out, " at revision %" PRId64 ". ", life->deleted_at);
	if (s->touch.nrows && s->touch.rows->row->main == life->deleted_at)
		put_deliveries(out, s, life->deleted_at);
}

static void put_lease(struct buf *out, const struct scene *s)
{
	struct lease_life life;

	lease_life_read(&life, s->p, s->selection.id);
	const struct lease_change *renewal = lease_life_find(&life, LEASE_CHANGE_KEEP_ALIVE);

	buf_printf(out, "Lease %" PRIx64 " has a TTL of %" PRId64 " s", (uint64_t)life.id,
		   life.ttl);
	if (life.grant) {
		buf_printf(out, "; entry %" PRIu64, life.grant->entry);
		put_time(out, " granted it at ", life.grant->ms, "");
	}
	if (renewal)
		put_time(out, ". It was last renewed at ", renewal->ms, ". ");
	else
		buf_puts(out, lease_life_find(&life, LEASE_CHANGE_GRANT)
				  ? ". It was never renewed. "
				  : ". ");
	if (life.end)
		put_lease_end(out, s, &life);
	else if (life.nkeys)
		buf_printf(out, "Its end will delete %zu key%s. ", life.nkeys,
			   plural((int64_t)life.nkeys));
	if (life.stream && life.stream->address)
		buf_printf(out, "Its keep-alive stream %s %s. ",
			   life.stream->connection.open ? "is on" : "has left",
			   address_name(life.stream->address));
	put_lock_role(out, s, life.id);
}

/* ---- members ---- */

static void put_member(struct buf *out, const struct scene *s)
{
	static const char *const roles[] = {[ROLE_LEADER] = "the leader",
					    [ROLE_FOLLOWER] = "a follower",
					    [ROLE_PRE_CANDIDATE] = "a pre-candidate",
					    [ROLE_CANDIDATE] = "a candidate",
					    [ROLE_LEARNER] = "a learner",
					    [ROLE_DOWN] = "down"};
	const struct member *m = world_member(s->w, (unsigned)s->selection.id);
	unsigned cut = 0;

	if (member_is_removed(s->w, m)) {
		buf_printf(out, "S%u was removed from the cluster. ", m->number);
		return;
	}
	buf_printf(out, "S%u is %s%s", m->number, m->condition == MEMBER_PAUSED ? "paused as " : "",
		   roles[member_role_in_cluster(s->w, m)]);
	if (member_role(m) != ROLE_DOWN)
		buf_printf(out, " in term %" PRIu64, server_term(m));
	buf_printf(out,
		   ". Its log ends at entry %" PRIu64 ", and it has applied entry %" PRIu64
		   ", so its store is at revision %" PRId64 ". ",
		   server_last_index(m), m->applied, m->store.current_rev);
	for (unsigned i = 1; i <= s->w->nmembers; i++)
		cut |= (unsigned)(s->w->cut[m->number][i] || s->w->cut[i][m->number]) << i;
	if (cut) {
		buf_puts(out, "It is cut off from ");
		put_member_list(out, cut);
		buf_puts(out, ". ");
	}
}

void selection_put_story(struct buf *out, const struct scene *s)
{
	static void (*const writers[])(struct buf *,
				       const struct scene *) = {[SELECT_ENTRY] = put_entry,
								[SELECT_MEMBER] = put_member,
								[SELECT_WATCHER] = put_watcher,
								[SELECT_LEASE] = put_lease,
								[SELECT_KEY] = put_key};

	writers[s->selection.kind](out, s);
	out->p[--out->n] = 0; /* each sentence ends with a space */
}

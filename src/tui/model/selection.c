#include "tui/model/selection.h"

#include <ctype.h>
#include <inttypes.h>

#include "base/go/number.h"
#include "base/split.h"
#include "tui/model/entry.h"
#include "tui/model/lease_life.h"
#include "tui/model/watch_status.h"

enum { ROWS_READ = 4096 };

static const struct {
	const char *word, *prefix; /* of the number */
	int base;
} kinds[] = {
    [SELECT_ENTRY] = {"entry", "", 10},	     [SELECT_MEMBER] = {"member", "S", 10},
    [SELECT_WATCHER] = {"watcher", "w", 10}, [SELECT_LEASE] = {"lease", "", 16},
    [SELECT_KEY] = {"key", "", 0},
};

/* ---- values ---- */

void selection_keep(struct kept_selection *kept, struct selection chosen)
{
	struct buf key = {0};

	buf_put_bytes(&key, chosen.key); /* it may point into the old one */
	buf_free(&kept->key);
	*kept = (struct kept_selection){chosen.kind, chosen.id, key};
}

struct selection selection_kept(const struct kept_selection *kept)
{
	return (struct selection){kept->kind, kept->id, buf_bytes(&kept->key)};
}

bool selection_equals(struct selection a, struct selection b)
{
	return a.kind == b.kind && a.id == b.id && bytes_eq(a.key, b.key);
}

/* SELECT_NONE if the text is no number of that kind. */
static struct selection parse_numbered(enum selection_kind kind, struct bytes text)
{
	char prefix = kinds[kind].prefix[0];
	uint64_t id;

	if (prefix && text.n && tolower((unsigned char)text.p[0]) == tolower(prefix))
		text = bytes_from(text, 1);
	if (!go_parse_uint(text, kinds[kind].base, &id, NULL) ||
	    (id > INT64_MAX && kind != SELECT_LEASE))
		return (struct selection){0};
	return (struct selection){.kind = kind, .id = (int64_t)id};
}

struct selection selection_parse(struct bytes text)
{
	struct bytes word = {0};

	bytes_split(&text, ' ', &word);
	for (enum selection_kind kind = SELECT_ENTRY; kind < SELECT_KEY; kind++)
		if (bytes_is(word, kinds[kind].word))
			return parse_numbered(kind, text);
	if (bytes_is(word, kinds[SELECT_KEY].word) && text.n)
		return (struct selection){.kind = SELECT_KEY, .key = text};
	return (struct selection){0};
}

void selection_put_name(struct buf *out, struct selection chosen)
{
	buf_printf(out, "%s %s", kinds[chosen.kind].word, kinds[chosen.kind].prefix);
	if (chosen.kind == SELECT_KEY)
		text_safe(out, chosen.key, false);
	else
		buf_printf(out, chosen.kind == SELECT_LEASE ? "%" PRIx64 : "%" PRIu64,
			   (uint64_t)chosen.id);
}

const char *selection_missing_text(enum selection_kind kind)
{
	static const char *const texts[] = {
	    [SELECT_NONE] = "Expected entry 5, member S2, watcher w1, lease 1 or key KEY.",
	    [SELECT_ENTRY] = "No member's log has that entry.",
	    [SELECT_MEMBER] = "There is no such member: expected a name such as S1.",
	    [SELECT_WATCHER] = "There is no such watcher: expected a name such as w1.",
	    [SELECT_LEASE] = "No lease has that hexadecimal ID.",
	    [SELECT_KEY] = "The store has no such key."};

	return texts[kind];
}

bool selection_exists(struct selection chosen, struct player *p, const struct mvcc *store)
{
	const struct world *w = player_world(p);
	uint64_t id = (uint64_t)chosen.id;

	switch (chosen.kind) {
	case SELECT_ENTRY:
		return id && !w->sole_endpoint && entry_at(w, id);
	case SELECT_MEMBER:
		return id && id <= w->nmembers && !w->sole_endpoint;
	case SELECT_WATCHER:
		return id && id <= w->watches.n && !world_watch(w, (uint32_t)id)->gone;
	case SELECT_LEASE:
		return id &&
		       (lessor_find(lessor_in_charge(w), chosen.id) ||
			lease_history_end(&player_shell(p)->account.leases, chosen.id, 0).revoke);
	case SELECT_KEY:
		return store_index_find(&store->index, chosen.key);
	case SELECT_NONE:
		break;
	}
	return false;
}

/* ---- what it concerns ---- */

struct gatherer {
	struct touch *t;
	struct player *p;
	const struct mvcc *store;
};

/* Keeps the highest indexes, in descending order. */
static void add_entry(struct touch *t, uint64_t index)
{
	size_t at = 0;

	while (at < t->nentries && t->entries[at] > index)
		at++;
	if (!index || at == TOUCH_ROWS_MAX || (at < t->nentries && t->entries[at] == index))
		return;
	t->nentries += t->nentries < TOUCH_ROWS_MAX;
	memmove(t->entries + at + 1, t->entries + at, (t->nentries - 1 - at) * sizeof *t->entries);
	t->entries[at] = index;
}

/* The revisions of another endpoint's store are not those of the members' log. */
static uint64_t entry_of(const struct gatherer *g, int64_t revision)
{
	const struct world *w = player_world(g->p);

	if (g->store != &world_member(w, g->t->member)->store || w->sole_endpoint)
		return 0;
	return recent_entry_of_revision(player_recent(g->p), revision);
}

/* The event is from before a restore, and another write has taken its revision. */
static bool is_of_former_log(struct player *p, const struct got_event *e)
{
	uint64_t index = recent_entry_of_revision(player_recent(p), e->e.row->main);

	return index && !entry_made_by(p, index, e->at);
}

static bool has_room(const struct gatherer *g)
{
	return g->t->nrows < TOUCH_ROWS_MAX;
}

static void add_row(const struct gatherer *g, const struct row *row)
{
	if (!has_room(g) || touch_find(g->t, row))
		return;
	uint64_t index = entry_of(g, row->main);

	g->t->rows[g->t->nrows++] =
	    (struct touched_row){.row = row, .kind = TOUCH_SELECTED, .number = (int64_t)index};
	add_entry(g->t, index);
}

/* The lease that a row attaches its key to, or else the one from which it takes the key. */
static int64_t lease_of_row(const struct mvcc *store, const struct row *row)
{
	const struct row *before = mvcc_row_before(store, row);

	return row_lease(row) || !before ? row_lease(row) : row_lease(before);
}

static void touch_entry(const struct gatherer *g, uint64_t index)
{
	const struct made *made = recent_entry(player_recent(g->p), index);
	const struct request *q = entry_request(entry_at(player_world(g->p), index));

	add_entry(g->t, index);
	for (uint64_t i =
		 made ? mvcc_row_at_or_after(g->store, (struct revision){.main = made->before + 1})
		      : UINT64_MAX;
	     i < mvcc_row_count(g->store) && mvcc_row(g->store, i)->main <= made->after &&
	     has_room(g);
	     i++)
		add_row(g, mvcc_row(g->store, i));
	if (q && q->kind == REQ_LEASE_GRANT)
		g->t->lease = made ? q->grant.id : 0;
	else if (q && q->kind == REQ_LEASE_REVOKE)
		g->t->lease = q->revoke.id;
	else if (g->t->nrows)
		g->t->lease = lease_of_row(g->store, g->t->rows->row);
}

static void touch_key(const struct gatherer *g, struct bytes key)
{
	const struct row *row = store_index_find(&g->store->index, key);

	g->t->lease = row_is_tombstone(row) ? lease_of_row(g->store, row) : row_lease(row);
	for (; row && has_room(g); row = mvcc_row_before(g->store, row))
		add_row(g, row);
}

static void touch_lease(const struct gatherer *g, int64_t id)
{
	uint64_t count = mvcc_row_count(g->store);
	struct lease_life life;

	lease_life_read(&life, g->p, id);
	g->t->lease = id;
	for (uint64_t i = count; i > 0 && count - i < ROWS_READ && has_room(g); i--) {
		const struct row *row = mvcc_row(g->store, i - 1);
		const struct row *before = mvcc_row_before(g->store, row);

		if (row_lease(row) == id || (before && row_lease(before) == id))
			add_row(g, row);
	}
	for (size_t i = 0; life.lease && i < life.lease->keys.n && has_room(g); i++) {
		const struct row *row = mvcc_get(g->store, life.lease->keys.v[i], 0);

		if (row && row_lease(row) == id)
			add_row(g, row);
	}
	for (size_t i = 0; i < life.nchanges; i++)
		if ((life.changes[i]->kind == LEASE_CHANGE_CHECKPOINT ||
		     life.changes[i]->kind == LEASE_CHANGE_REVOKE) &&
		    entry_made_by(g->p, life.changes[i]->entry, life.changes[i]->event))
			add_entry(g->t, life.changes[i]->entry);
	if (life.grant)
		add_entry(g->t, life.grant->entry);
	for (size_t i = 0; life.deleted_at && g->t->nrows && i < life.w->watches.n; i++)
		if (delivery_is_done(delivery_of(g->p, &life.w->watches.v[i], g->t->rows->row)))
			g->t->event_revision = g->t->rows->row->main;
}

static void touch_watcher(const struct gatherer *g, const struct watch_client *k)
{
	struct recent_watcher past = recent_watcher(player_recent(g->p), k->number);
	uint64_t count = mvcc_row_count(g->store);

	g->t->watcher = k->number;
	for (uint64_t i = count; past.from && i > 0 && count - i < ROWS_READ && has_room(g); i--) {
		const struct row *row = mvcc_row(g->store, i - 1);

		if (row->main < past.from)
			break;
		if (watch_wants(k, row_key(row), row_is_tombstone(row)))
			add_row(g, row);
	}
	for (const struct got_event *e = past.last; e && !k->endpoint; e = e->before)
		if (!is_of_former_log(g->p, e)) /* its row may be compacted */
			add_entry(g->t, entry_of(g, e->e.row->main));
}

void selection_touch(struct touch *t, struct selection chosen, struct player *p,
		     const struct mvcc *store)
{
	struct gatherer g = {t, p, store};

	*t = (struct touch){.member = t->member};
	if (chosen.kind == SELECT_ENTRY)
		touch_entry(&g, (uint64_t)chosen.id);
	else if (chosen.kind == SELECT_KEY)
		touch_key(&g, chosen.key);
	else if (chosen.kind == SELECT_LEASE)
		touch_lease(&g, chosen.id);
	else if (chosen.kind == SELECT_WATCHER)
		touch_watcher(&g, world_watch(player_world(p), (uint32_t)chosen.id));
	if (!selection_exists((struct selection){.kind = SELECT_LEASE, .id = t->lease}, p, store))
		t->lease = 0;
}

/* ---- commands ---- */

static size_t find(struct player *p, enum origin_counter counter, uint64_t value)
{
	return player_find_origin(p, (struct origin_query){counter, value}, player_inputs_begun(p));
}

static size_t input_of_proposal(struct player *p, const struct entry *e)
{
	const struct call *c =
	    e && e->payload ? world_recall(player_world(p), e->payload->call) : NULL;

	return c && c->command ? find(p, ORIGIN_COMMAND, c->command) : NO_INPUT;
}

/* The command that asked for an entry, which may have ended long before the entry was applied.  For the
 * server's own entries, the command that ran then. */
static size_t input_of_entry(struct player *p, uint64_t index)
{
	const struct made *made = recent_entry(player_recent(p), index);

	if (!made)
		return input_of_proposal(p, entry_at(player_world(p), index));
	return made->command ? find(p, ORIGIN_COMMAND, made->command)
			     : find(p, ORIGIN_EVENT, made->at);
}

static size_t input_of_watcher(struct player *p, int64_t number)
{
	uint64_t event = recent_watcher(player_recent(p), (uint32_t)number).created_at;

	return event ? find(p, ORIGIN_EVENT, event) : NO_INPUT;
}

/* For a row that is older than the recent entries. */
static size_t input_of_old_row(const struct touch *t, struct player *p)
{
	if (!t->nrows || t->rows->number || t->nentries || player_world(p)->sole_endpoint)
		return NO_INPUT;
	return find(p, ORIGIN_REVISION, (uint64_t)t->rows->row->main);
}

static size_t add_input(size_t *inputs, size_t n, size_t input)
{
	size_t at = 0;

	while (at < n && inputs[at] > input)
		at++;
	if (input == NO_INPUT || n == SELECTION_INPUTS_MAX || (at < n && inputs[at] == input))
		return n;
	memmove(inputs + at + 1, inputs + at, (n - at) * sizeof *inputs);
	inputs[at] = input;
	return n + 1;
}

uint64_t selection_replay_event(struct selection chosen, struct player *p)
{
	const struct got_event *last =
	    chosen.kind == SELECT_WATCHER
		? recent_watcher(player_recent(p), (uint32_t)chosen.id).last
		: NULL;

	return last && last->replayed ? last->at : 0;
}

size_t selection_inputs(size_t inputs[SELECTION_INPUTS_MAX], struct selection chosen,
			const struct touch *t, struct player *p)
{
	size_t n = add_input(inputs, 0, input_of_old_row(t, p));

	if (chosen.kind == SELECT_WATCHER || (chosen.kind != SELECT_LEASE && t->nentries))
		n = add_input(inputs, n, selection_step_input(chosen, t, p));
	if (selection_replay_event(chosen, p))
		n = add_input(inputs, n, find(p, ORIGIN_EVENT, selection_replay_event(chosen, p)));
	if (chosen.kind == SELECT_ENTRY) {
		struct rival rival = entry_rival(player_world(p), (uint64_t)chosen.id);

		n = add_input(inputs, n, input_of_proposal(p, rival.entry));
	}
	for (size_t i = 0; i < t->nentries && n < SELECTION_INPUTS_MAX; i++)
		n = add_input(inputs, n, input_of_entry(p, t->entries[i]));
	return n;
}

size_t selection_step_input(struct selection chosen, const struct touch *t, struct player *p)
{
	if (chosen.kind == SELECT_WATCHER)
		return input_of_watcher(p, chosen.id);
	if (!t->nentries)
		return input_of_old_row(t, p);
	uint64_t index = t->entries[chosen.kind == SELECT_LEASE ? t->nentries - 1 : 0];
	const struct made *made = recent_entry(player_recent(p), index);

	return made ? find(p, ORIGIN_EVENT, made->at) : input_of_entry(p, index);
}

/* ---- watchers ---- */

enum delivery_state delivery_of(struct player *p, const struct watch_client *k,
				const struct row *row)
{
	struct recent_watcher past = recent_watcher(player_recent(p), k->number);

	if (!watch_wants(k, row_key(row), row_is_tombstone(row)))
		return DELIVERY_UNWANTED;
	for (const struct got_event *e = past.last; e; e = e->before)
		if (e->e.row->main == row->main && bytes_eq(row_key(e->e.row), row_key(row)) &&
		    (k->endpoint || !is_of_former_log(p, e)))
			return e->replayed ? DELIVERY_REPLAYED : DELIVERY_DONE;
	if (!past.from || row->main < past.from)
		return DELIVERY_TOO_EARLY;
	return row->main <= k->seen && recent_has_forgotten_events(past) ? DELIVERY_FORGOTTEN
									 : DELIVERY_MISSING;
}

enum delivery_state delivery_of_revision(struct player *p, const struct watch_client *k,
					 const struct touch *t, int64_t revision)
{
	const struct got_event *e = recent_watcher(player_recent(p), k->number).last;
	enum delivery_state state = DELIVERY_UNWANTED;

	for (size_t i = 0; i < t->nrows; i++) {
		enum delivery_state own = t->rows[i].row->main == revision
					      ? delivery_of(p, k, t->rows[i].row)
					      : DELIVERY_UNWANTED;

		state = own > state ? own : state;
	}
	for (; e && !k->endpoint && !t->nrows; e = e->before)
		if (e->e.row->main == revision && !is_of_former_log(p, e))
			return e->replayed ? DELIVERY_REPLAYED : DELIVERY_DONE;
	return state;
}

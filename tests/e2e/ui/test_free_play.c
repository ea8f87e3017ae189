/* Random sessions of free play: what a command changed is drawn, everything else is drawn, named or
 * counted, the timeline stays, everything responds to a click, and the panes keep still.
 *
 * usage: test_free_play [SESSIONS]
 */
#include "support.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "../../suite/seed.h"
#include "base/prng.h"
#include "tui/diagrams/sequence.h"
#include "tui/model/lease_life.h"
#include "tui/panes/pane.h"
#include "tui/panes/parts.h"
#include "tui/screen/offers.h"
#include "tui/screen/screen.h"

enum { COMMANDS = 25, KEYS = 8, THINGS_MAX = 64, NAME = 48 };

static unsigned sessions = 40;

/* A key, watcher or lease, and a number that changes when it does. */
struct thing {
	char name[NAME];
	enum pane_number pane;
	int64_t version;
	bool has_changed;
};

struct things {
	struct thing v[THINGS_MAX];
	int n;
};

/* Counts over all sessions at one size. */
struct tally {
	unsigned commands, moves, moves_up, crowded, timelines, writes, whole_timelines;
};

struct session_under_test {
	int columns, rows;
	struct tally *tally;
	struct rig r;
	struct prng prng;
	struct buf script;
	struct things things;
	struct layout layout; /* after the last command */
	int watchers, leases, locks;
};

static void fail_here(const struct session_under_test *t, const char *what, const char *name)
{
	fprintf(stderr, "%s%s", buf_str(&t->script), buf_str(&t->r.picture));
	fail_msg("%s: %s", what, name);
}

/* ---- commands ---- */

static unsigned pick(struct session_under_test *t, unsigned n)
{
	return (unsigned)prng_below(&t->prng, n);
}

static void put_fault(struct buf *out, struct session_under_test *t)
{
	static const char *const faults[] = {"kill S%u",      "restart S%u", "restart S%u",
					     "partition S%u", "heal",	     "heal",
					     "drop w%u",      "resume w%u"};
	const char *fault = faults[pick(t, sizeof faults / sizeof *faults)];
	size_t words = strcspn(fault, "%");

	buf_add(out, fault, words);
	if (fault[words])
		buf_put_u64(out, 1 + pick(t, 3));
}

static void put_write(struct buf *out, struct session_under_test *t, unsigned key)
{
	const char *endpoints = pick(t, 4) ? "" : " --endpoints=S2";

	buf_printf(out, "put /k%u v%u%s", key, pick(t, 100), endpoints);
}

static void put_command(struct buf *out, struct session_under_test *t)
{
	unsigned key = pick(t, KEYS), kind = pick(t, 16);

	if (kind == 0 && t->watchers++ < 3)
		buf_printf(out, pick(t, 2) ? "watch /k%u" : "watch /k --prefix --endpoints=S%u",
			   1 + key % 3);
	else if (kind == 1 && t->leases++ < 3)
		buf_printf(out, "lease grant %u", 3 + pick(t, 20));
	else if (kind == 2 && t->locks++ < 2)
		buf_printf(out, "as %c lock job --ttl=10 &", 'A' + t->locks);
	else if (kind == 3)
		buf_printf(out, "put /k%u v --lease=%u", key, 1 + pick(t, 3));
	else if (kind == 4)
		buf_printf(out, "del /k%s",
			   pick(t, 4) ? (char[]){(char)('0' + key), 0} : " --prefix");
	else if (kind == 5)
		buf_printf(out, "get /k%u", key);
	else if (kind <= 7)
		buf_printf(out, "wait %u", 1 + pick(t, 12));
	else if (kind <= 9)
		put_fault(out, t);
	else
		put_write(out, t, key);
}

/* ---- what there is, by the engine ---- */

static void add_thing(struct things *now, const struct things *before, struct thing thing)
{
	thing.has_changed = true;
	for (int i = 0; i < before->n; i++)
		if (strcmp(before->v[i].name, thing.name) == 0)
			thing.has_changed = before->v[i].version != thing.version;
	assert_true(now->n < THINGS_MAX);
	now->v[now->n++] = thing;
}

/* The keys are those of the store that is shown; a key has changed if that store wrote it just now. */
static struct things read_things(struct session_under_test *t, int64_t revision_before)
{
	const struct world *w = player_world(t->r.p);
	const struct lessor *lessor = lessor_in_charge(w);
	const struct mvcc *store = &scene_store_member(&t->r.s)->store;
	struct things now = {0};
	struct key_index_view k;

	for (size_t i = 0; i < w->watches.n; i++) {
		struct thing watcher = {.pane = PANE_WATCH,
					.version = (int64_t)w->watches.v[i].nevents};

		snprintf(watcher.name, NAME, "w%zu", i + 1);
		if (!w->watches.v[i].gone)
			add_thing(&now, &t->things, watcher);
	}
	for (size_t i = 0; i < lessor->leases.n; i++) {
		struct thing lease = {.pane = PANE_WATCH};

		snprintf(lease.name, NAME, "lease %" PRIx64, (uint64_t)lessor->leases.v[i]->id);
		add_thing(&now, &t->things, lease);
	}
	for (uint64_t i = 0; mvcc_index_at(store, i, &k); i++) {
		struct thing *key = &now.v[now.n++];

		*key = (struct thing){.pane = PANE_STORE,
				      .has_changed = k.latest->main > revision_before};
		snprintf(key->name, NAME, "%.*s", (int)k.key.n, k.key.p);
	}
	return now;
}

/* ---- what the picture has ---- */

static bool has_word(const char *row, const char *word)
{
	for (const char *at = strstr(row, word); at; at = strstr(at + 1, word))
		if (strchr(" ,", at[strlen(word)]))
			return true;
	return false;
}

static bool is_row_of_names(const char *row)
{
	const char *at = strstr(row, "… ");

	return at && at - row <= (int)sizeof "│" && !strstr(row, "… (") && !strstr(row, "bbolt");
}

enum presence { ABSENT, NAMED, DRAWN };

static enum presence presence_of(struct rig *r, const struct thing *thing)
{
	struct rect body = r->s.l.body[thing->pane];
	enum presence found = ABSENT;

	for (int y = body.y; y < body.y + body.h; y++) {
		const char *row = rig_row(r, y);

		if (has_word(row, thing->name) && is_row_of_names(row))
			found = NAMED;
		else if (has_word(row, thing->name) &&
			 (thing->pane == PANE_WATCH || strstr(row, " {")))
			return DRAWN;
	}
	return found;
}

/* The number before " more" in the pane's title or its row of names; 0 if there is none. */
static int count_in(struct rig *r, enum pane_number pane)
{
	struct rect body = r->s.l.body[pane];

	for (int y = body.y - 1; y < body.y + body.h; y++) {
		const char *row = rig_row(r, y), *at = strstr(row, " more");

		if (!at || (y >= body.y && !is_row_of_names(row)))
			continue;
		while (at[-1] != ' ')
			at--;
		return atoi(at);
	}
	return 0;
}

/* Returns true if something has no row. */
static bool check_pane(struct session_under_test *t, const struct things *things,
		       enum pane_number pane)
{
	const char *hidden_change = NULL;
	int absent = 0, drawn = 0, changed = 0, all = 0;

	for (const struct thing *thing = things->v; thing < things->v + things->n; thing++) {
		enum presence presence = thing->pane == pane ? presence_of(&t->r, thing) : NAMED;

		absent += presence == ABSENT;
		drawn += presence == DRAWN;
		all += thing->pane == pane;
		changed += thing->pane == pane && thing->has_changed;
		if (thing->pane == pane && thing->has_changed && presence != DRAWN)
			hidden_change = thing->name;
	}
	if (absent > count_in(&t->r, pane))
		fail_here(t, "something is neither drawn, named nor counted in",
			  pane_row(pane)->name);
	if (hidden_change && (changed <= 2 || t->r.s.l.part[PART_SEQUENCE].h))
		fail_here(t, "a change is not drawn", hidden_change);
	assert_true(drawn >= (changed > 0));
	return drawn < all;
}

/* ---- the timeline ---- */

static bool shows_message(const struct sequence *q, size_t before, unsigned to, uint64_t index)
{
	for (size_t i = 0; i < before; i++) {
		const struct moment *m = &q->m.list.v[q->items.v[i].moment];

		if (q->rows.v[q->items.v[i].row].y >= 0 && m->kind == MOMENT_MESSAGE &&
		    m->to == to && m->from && !m->lost && m->last_entry >= index)
			return true;
	}
	return false;
}

static bool is_drawn(const struct sequence *q, size_t moment)
{
	for (size_t i = 0; i < q->items.n; i++)
		if (q->items.v[i].moment == moment)
			return q->rows.v[q->items.v[i].row].y >= 0;
	return false;
}

/* Each request and reply of the command is drawn, and so is the MsgApp before each ack that counts.
 * Returns false if there is no such timeline. */
static bool check_timeline(struct session_under_test *t)
{
	const struct trace *trace = player_trace(t->r.p);
	struct sequence q;

	if (!t->r.s.l.part[PART_SEQUENCE].h)
		return false;
	members_read_sequence(&t->r.s, &q);
	if (q.omits_rows) {
		assert_true(q.shown >= 2);
		sequence_free(&q);
		return false;
	}
	assert_in_range(q.shown, 0, t->r.s.l.part[PART_SEQUENCE].h - 1);
	for (size_t i = 0; i < q.m.list.n; i++) {
		const struct trace_record *record = trace_get(trace, q.m.list.v[i].record);

		if (q.m.list.v[i].record >= t->r.s.mark.ntrace && !is_drawn(&q, i) &&
		    (record->kind == TRACE_REQUEST || record->kind == TRACE_REPLY))
			fail_here(t, "the timeline lacks", q.m.list.v[i].text);
	}
	for (size_t i = 0; i < q.items.n; i++) {
		const struct moment *m = &q.m.list.v[q.items.v[i].moment];
		const struct trace_record *record = trace_get(trace, m->record);

		if (q.rows.v[q.items.v[i].row].y >= 0 && record->kind == TRACE_SEND && !m->minor &&
		    record->msg.type == MSG_APP_RESP && !record->msg.reject &&
		    !shows_message(&q, i, m->from, record->msg.index))
			fail_here(t, "the timeline lacks the cause of", m->text);
	}
	sequence_free(&q);
	return true;
}

/* ---- clicks ---- */

static bool is_filled(const struct cell *cell)
{
	return (cell->style >= STYLE_TERM1 && cell->style <= STYLE_UNSYNCED) ||
	       cell->style == STYLE_ACCENT ||
	       (cell->style >= STYLE_EVENT && cell->style <= STYLE_GAUGE);
}

/* Cells, bars, events and gauges are filled; boxes have rounded corners. */
static void check_spots(struct session_under_test *t, const struct spots *spots)
{
	enum { BOX_CORNER = 0x256d };
	const struct layout *l = &t->r.s.l;

	for (int y = l->part[PART_LOGS].y; y < l->body[PANE_STORE].y + l->body[PANE_STORE].h; y++)
		for (int x = l->framed; x < t->r.c.columns - l->framed; x++) {
			const struct cell *cell = canvas_at(&t->r.c, x, y);

			if ((is_filled(cell) || cell->code == BOX_CORNER) &&
			    !bytes_starts(bytes_of(spots_at(spots, x, y)), BYTES("select ")))
				fail_here(t, "a click selects nothing in the row",
					  rig_row(&t->r, y));
		}
}

/* Selects something that a click can select.  It is named, and each line of its menu begins with a command. */
static void check_a_selection(struct session_under_test *t, const struct spots *spots)
{
	const char *command = spots->v.v[pick(t, (unsigned)spots->v.n)].command;
	struct key_index_view k;
	struct offers o;

	if (!bytes_starts(bytes_of(command), BYTES("select ")))
		return;
	struct selection thing = selection_parse(bytes_of(command + strlen("select ")));

	if (!thing.kind) {
		assert_true(mvcc_index_at(&scene_store_member(&t->r.s)->store,
					  strtoull(strrchr(command, ' '), NULL, 10) - 1, &k));
		thing = (struct selection){.kind = SELECT_KEY, .key = k.key};
	}
	selection_keep(&t->r.v.selected, thing);
	t->r.v.menu_line = 1;
	rig_draw(&t->r, t->r.c.columns, t->r.c.rows);
	if (!rig_shows(&t->r, "selected: "))
		fail_here(t, "this selects nothing", command);
	offers_read(&o, &t->r.s);
	for (size_t i = 0; i < o.n; i++)
		assert_non_null(command_row_of(buf_bytes(&o.v[i].line)));
	offers_free(&o);
	t->r.v.menu_line = 0;
	selection_keep(&t->r.v.selected, (struct selection){0});
}

static void check_clicks(struct session_under_test *t)
{
	struct spots spots = {0};

	t->r.s.spots = &spots;
	canvas_reset(&t->r.c, t->r.c.columns, t->r.c.rows);
	scene_draw(&t->r.s, &t->r.c);
	check_spots(t, &spots);
	check_a_selection(t, &spots);
	spots_free(&spots);
}

/* ---- sessions ---- */

static void count_moves(struct tally *tally, const struct layout *before, const struct layout *now)
{
	bool has_moved = false, has_moved_up = false;

	for (enum pane_number p = PANE_CLIENT; p <= PANE_STORY; p++) {
		has_moved = has_moved || now->title[p] != before->title[p];
		has_moved_up = has_moved_up || now->title[p] < before->title[p];
	}
	tally->moves += has_moved;
	tally->moves_up += has_moved_up;
}

static int64_t newest_revision(const struct world *w)
{
	int64_t revision = 0;

	for (unsigned i = 1; i <= w->nmembers; i++)
		if (world_member(w, i)->store.current_rev > revision)
			revision = world_member(w, i)->store.current_rev;
	return revision;
}

static void run_command(struct session_under_test *t, const char *command)
{
	int64_t revision = newest_revision(player_world(t->r.p));
	struct layout before = t->layout;

	buf_printf(&t->script, "%s\n", command);
	rig_type(&t->r, command);
	rig_draw(&t->r, t->columns, t->rows);
	t->layout = t->r.s.l;
	t->things = read_things(t, revision);
	bool hides_watch = check_pane(t, &t->things, PANE_WATCH);
	bool hides_key = check_pane(t, &t->things, PANE_STORE);
	bool is_write = t->r.s.call && request_is_write(t->r.s.call->req);
	bool is_whole = check_timeline(t);

	count_moves(t->tally, &before, &t->layout);
	t->tally->commands++;
	t->tally->crowded += hides_watch || hides_key;
	t->tally->timelines += t->layout.part[PART_SEQUENCE].h > 0;
	t->tally->writes += is_write;
	t->tally->whole_timelines += is_write && is_whole;
	check_clicks(t);
}

static void begin_session(struct session_under_test *t)
{
	rig_open_bare(&t->r, 3);
	rig_draw(&t->r, t->columns, t->rows);
	t->layout = t->r.s.l;
}

static struct tally run_random_sessions(int columns, int rows)
{
	struct tally tally = {0};

	for (unsigned seed = 1; seed <= sessions; seed++) {
		struct session_under_test t = {columns, rows, &tally, .prng = {test_seed(seed)}};

		begin_session(&t);
		for (int i = 0; i < COMMANDS; i++) {
			struct buf command = {0};

			put_command(&command, &t);
			run_command(&t, command.p);
			buf_free(&command);
		}
		buf_free(&t.script);
		rig_close(&t.r);
	}
	return tally;
}

static double percent(unsigned part, unsigned whole)
{
	return 100.0 * part / whole;
}

static void random_sessions(void **)
{
	constexpr int TIMELINES_MIN = 98;
	/* The bounds are percentages that were measured in the default sessions.  Except at 100x30,
	 * the timeline shrinks once in a session, which is 4 % of its commands. */
	static const struct {
		int columns, rows;
		double moves_max, moves_up_max, whole_timelines_min, crowded_max;
	} sizes[] = {{80, 24, 17.3, 5.7, 7.9, 70.0},
		     {100, 30, 13.5, 3.8, 39.2, 50.0},
		     {120, 35, 13.0, 5.3, 89.0, 20.0},
		     {120, 40, 13.0, 7.0, 92.9, 8.0}};

	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		struct tally n = run_random_sessions(sizes[i].columns, sizes[i].rows);

		print_message(
		    "%dx%d: a title moves after %.1f %% of the commands, and up after %.1f %%; "
		    "%.1f %% leave something without a row; %.1f %% have a timeline; "
		    "%.1f %% of the writes have a whole one\n",
		    sizes[i].columns, sizes[i].rows, percent(n.moves, n.commands),
		    percent(n.moves_up, n.commands), percent(n.crowded, n.commands),
		    percent(n.timelines, n.commands), percent(n.whole_timelines, n.writes));
		if (!test_seed_is_default())
			continue;
		assert_true(percent(n.moves_up, n.commands) <= sizes[i].moves_up_max);
		assert_true(percent(n.moves, n.commands) <= sizes[i].moves_max);
		assert_true(percent(n.crowded, n.commands) <= sizes[i].crowded_max);
		assert_true(percent(n.timelines, n.commands) >= TIMELINES_MIN);
		assert_true(percent(n.whole_timelines, n.writes) >= sizes[i].whole_timelines_min);
	}
}

/* The random sessions seldom have more than one row can name. */
static void a_crowded_session(void **)
{
	enum { ROUNDS = 14 };
	struct tally tally = {0};
	struct session_under_test t = {80, 24, &tally, .prng = {test_seed(1)}};
	char put[NAME];

	begin_session(&t);
	for (int i = 0; i < ROUNDS; i++) {
		run_command(&t, "watch /k --prefix");
		run_command(&t, "lease grant 60");
		for (int k = 0; k < 2; k++) {
			snprintf(put, sizeof put, "put /k%d v", 2 * i + k);
			run_command(&t, put);
		}
	}
	buf_free(&t.script);
	rig_close(&t.r);
}

static void the_first_put_has_a_whole_timeline(void **)
{
	static const char *const parts[] = {"─ put ─", "append 2", "MsgApp 2",
					    "ack 2",   "commit 2", "─ OK ─"};
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "put a 1");
	for (int large = 0; large <= 1; large++) {
		rig_draw(&r, large ? 100 : 80, large ? 30 : 24);
		for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
			if (!rig_shows(&r, parts[i]))
				fail_msg("%s is missing:\n%s", parts[i], buf_str(&r.picture));
		assert_false(rig_shows(&r, "more"));
	}
	rig_close(&r);
}

static void an_expiry_comes_before_a_keep_alive(void **)
{
	static const char *const commands[] = {
	    "lease grant 5",	      "put a 1 --lease=1",	"watch a",
	    "as A lock j --ttl=10 &", "as B lock j --ttl=10 &", "wait 8"};
	struct rig r;

	rig_open_bare(&r, 3);
	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
		rig_type(&r, commands[i]);
	rig_draw(&r, 100, 30);
	assert_non_null(strstr(rig_row(&r, 1), "LEASE 1 "));
	assert_true(rig_shows(&r, "EXPIRED at 5 s"));
	assert_true(rig_shows(&r, "A holds j"));
	assert_true(rig_shows(&r, "B waits, watches A"));
	rig_type(&r, "kill S1");
	rig_type(&r, "watch b");
	rig_type(&r, "kill S2 S3");
	rig_type(&r, "restart S1 S2 S3");
	rig_type(&r, "wait 8");
	rig_draw(&r, 100, 30);
	assert_non_null(strstr(rig_row(&r, 1), "ELECTION"));
	rig_close(&r);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(random_sessions),
	    cmocka_unit_test(a_crowded_session),
	    cmocka_unit_test(the_first_put_has_a_whole_timeline),
	    cmocka_unit_test(an_expiry_comes_before_a_keep_alive),
	};

	sessions = argc > 1 ? (unsigned)strtoul(argv[1], NULL, 10) : sessions;
	return cmocka_run_group_tests(tests, NULL, NULL);
}

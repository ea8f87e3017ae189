/* Gives out the rows of the screen (layout.h). */
#include "tui/layout/layout.h"

#include <limits.h>
#include <string.h>

#include "tui/canvas/minmax.h"
#include "tui/layout/card.h"

enum { MICRO_COLUMNS = 40, MICRO_ROWS = 10 };

enum layout_choice layout_for(int columns, int rows)
{
	if (columns >= 160 && rows >= 50)
		return LAYOUT_WALL;
	if (columns >= 100 && rows >= 30)
		return LAYOUT_LARGE;
	return columns >= 80 && rows >= 24 ? LAYOUT_STANDARD : LAYOUT_TINY;
}

static const char *const size_names[LAYOUT_CHOICES] = {"auto", "tiny", "standard", "large", "wall"};

bool layout_choose(struct view *v, const char *name)
{
	enum subject subject = subject_named(bytes_of(name));
	enum layout_choice size = LAYOUT_AUTO;

	if (strcmp(name, "kinds") == 0) /* an older name: this layout's cells name their entries */
		subject = SUBJECT_STORE;
	while (!subject && strcmp(size_names[size], name) != 0)
		if (++size == LAYOUT_CHOICES)
			return false;
	v->subject = subject;
	v->layout = size;
	return true;
}

int layout_right_column(int columns)
{
	return columns >= COLUMNS_WIDE ? 47 : columns >= COLUMNS_STANDARD ? 29 : 24;
}

/* --- the MEMBERS pane */

enum { BADGE = 14, REVISION = 7, TIGHT_FROM = 4 };

/* With Kubernetes the timeline has few arrows between members, and kubectl needs the rows. */
static bool is_tight(int members, bool kube)
{
	return members >= TIGHT_FROM || kube;
}

static int time_height(int members, bool tight, bool clients)
{
	return tight ? members + clients : 2 * (members + clients) - 1;
}

static int stacked_height(int members, bool tight, int columns)
{
	return time_height(members, tight, columns >= COLUMNS_STANDARD) + 1 + members;
}

static int beside_height(int members, bool tight)
{
	return time_height(members, tight, false) + 1;
}

void layout_members(struct members_layout *m, struct rect r, int members, bool kube)
{
	bool tight = is_tight(members, kube) && (kube || r.h < stacked_height(members, false, r.w));

	*m = (struct members_layout){
	    .tight = tight, .log = r.y, .pitch = 1, .notes = -1, .cells = layout_right_column(r.w)};
	if (r.h >= stacked_height(members, tight, r.w)) {
		m->form = MEMBERS_STACKED;
		m->clients = r.w >= COLUMNS_STANDARD;
		m->time = (struct rect){r.x + BADGE + 1, r.y, r.w - BADGE - 2,
					time_height(members, tight, m->clients)};
		m->notes = r.y + m->time.h;
		m->log = m->notes + 1;
	} else if (r.w >= COLUMNS_STANDARD && r.h >= beside_height(members, tight)) {
		m->form = MEMBERS_BESIDE;
		m->cells = r.w - r.w / 4 - 1;
		m->time = (struct rect){r.x + BADGE, r.y,
					m->cells - BADGE - 2 - (m->tight ? REVISION : 0),
					time_height(members, tight, false)};
		m->pitch = m->tight ? 1 : 2;
		m->notes = r.y + m->time.h;
	}
}

/* --- rows */

struct shares {
	int left; /* rows not yet allocated */
	int header, path, hint, keys;
	int lanes_above, lanes_below;
	int cards, network, padding, earlier; /* of MEMBERS, beside its body */
	int writers;			      /* likewise */
	bool no_timeline;
	int title[PANE_COUNT], body[PANE_COUNT], bottom[PANE_COUNT];
};

/* Raises a part to `rows`, or as far as the remaining rows allow. */
static void give(struct shares *s, int *part, int rows)
{
	int more = clamp_int(rows - *part, 0, s->left);

	*part += more;
	s->left -= more;
}

/* A timeline is all or nothing.  `reserve` rows must remain afterwards. */
static void give_timeline(struct shares *s, int rows, int reserve)
{
	if (!s->no_timeline && rows - s->body[PANE_MEMBERS] + reserve <= s->left)
		give(s, &s->body[PANE_MEMBERS], rows);
}

static void give_titled(struct shares *s, enum pane_number pane, int rows)
{
	if (s->left < 2)
		return;
	give(s, &s->title[pane], 1);
	give(s, &s->body[pane], rows);
}

static bool has_one_log(const struct layout_wants *w)
{
	return w->writers && w->one_log && w->zoom == PANE_STAGE;
}

static void share_minimum(struct shares *s, const struct layout_wants *w)
{
	give(s, &s->keys, 1);
	give(s, &s->header, 1);
	give(s, &s->path, !w->kube || w->no_raft);
	give(s, &s->body[PANE_MEMBERS], has_one_log(w) ? 1 : w->members);
	give(s, &s->body[PANE_CLIENT], 2);
	give(s, &s->body[PANE_STORY], 1);
	give(s, &s->title[PANE_MEMBERS], 1);
	give(s, &s->title[PANE_CLIENT], 1);
	give(s, &s->title[PANE_STORY], 1);
	give_titled(s, PANE_STORE, 2);
	give_titled(s, PANE_WATCH, w->kube ? 2 : 1);
	give(s, &s->body[PANE_STORY], max_int(w->story_min_rows, 3));
	give(s, &s->lanes_below, w->lanes_below);
	give(s, &s->lanes_above, w->lanes_above);
	if (w->no_raft)
		give(s, &s->body[PANE_STORE], 6);
}

/* Raises pane 3 or 4, but not beyond what it has to show. */
static void give_content(struct shares *s, const struct layout_wants *w, enum pane_number pane,
			 int rows)
{
	int needed = pane == PANE_WATCH ? w->watch_rows : w->store_rows;

	give(s, &s->body[pane], needed ? min_int(rows, needed) : rows);
}

/* On a small screen the lanes share CLIENT, where a long table covers them. */
static void share_with_writers(struct shares *s, const struct layout *l,
			       const struct layout_wants *w)
{
	enum { LANES = 6, ALL_LANES = 9 };
	bool in_client = l->writers == PANE_CLIENT;

	give(s, &s->body[PANE_CLIENT], in_client ? LANES - 1 : 3);
	give(s, &s->body[PANE_WATCH],
	     w->subject == SUBJECT_LEASE   ? 4
	     : w->subject == SUBJECT_WATCH ? 3
					   : 2);
	give(s, &s->body[PANE_STORE], w->subject == SUBJECT_RAFT ? 3 : 4);
	give(s, in_client ? &s->body[PANE_CLIENT] : &s->writers, LANES);
	give(s, &s->body[PANE_STORE], 6);
	if (!in_client && s->left >= 2 * LANES)
		give(s, &s->writers,
		     l->two_columns && s->left >= 4 * LANES ? ALL_LANES + 3 : ALL_LANES);
}

/* With three members this uses up 80x24. */
static void share_by_subject(struct shares *s, const struct layout *l, const struct layout_wants *w)
{
	static const struct {
		int watch, store;
	} rows[SUBJECT_COUNT] = {
	    [SUBJECT_RAFT] = {1, 3},  [SUBJECT_STORE] = {1, 6}, [SUBJECT_WATCH] = {3, 4},
	    [SUBJECT_LEASE] = {5, 2}, [SUBJECT_DISK] = {1, 6},	[SUBJECT_LATENCY] = {1, 6},
	};

	if (w->subject == SUBJECT_RAFT && !w->kube && l->columns < COLUMNS_STANDARD)
		give_timeline(
		    s, stacked_height(w->members, is_tight(w->members, w->kube), l->columns), 4);
	else if (w->subject == SUBJECT_RAFT && !w->kube && l->kind != LAYOUT_TINY)
		give_timeline(s, beside_height(w->members, is_tight(w->members, w->kube)), 0);
	if (w->subject == SUBJECT_LEASE && w->leases_spare_a_row)
		give(s, &s->body[PANE_STORE], rows[SUBJECT_LEASE].store + 1);
	give(s, &s->body[PANE_WATCH],
	     rows[w->subject].watch + (w->kube && w->subject == SUBJECT_WATCH ? 2 : 0));
	give_content(s, w, PANE_STORE, w->kube ? 8 : rows[w->subject].store);
}

/* The rows in which a large screen shows all of a demo's subject. */
static void share_large_subject(struct shares *s, const struct layout_wants *w)
{
	static const struct {
		int watch, store;
	} rows[SUBJECT_COUNT] = {
	    [SUBJECT_RAFT] = {2, 4},  [SUBJECT_STORE] = {3, 11}, [SUBJECT_WATCH] = {6, 8},
	    [SUBJECT_LEASE] = {9, 5}, [SUBJECT_DISK] = {3, 10},	 [SUBJECT_LATENCY] = {3, 10},
	};

	give_content(s, w, PANE_WATCH, w->kube ? 4 : rows[w->subject].watch);
	give_content(s, w, PANE_STORE, w->kube ? 8 : rows[w->subject].store);
}

enum { CARD_ROWS = 5, NETWORK_ROWS = 2, CARD_MEMBERS_MAX = 5 };

/* Cards and the network come together or not at all. */
static void give_cards(struct shares *s, const struct layout *l, const struct layout_wants *w)
{
	if (!l->framed || w->kube || w->no_raft || w->lanes_above ||
	    w->members > CARD_MEMBERS_MAX || w->members * CARD_MIN_COLUMNS > l->columns ||
	    s->left < CARD_ROWS + NETWORK_ROWS)
		return;
	give(s, &s->cards, CARD_ROWS);
	give(s, &s->network, NETWORK_ROWS);
}

/* In a demo about the store, a watch or a lease, healthy members all do the same.  They get no
 * timeline, and cards only if as many rows remain for the subject. */
static void share_calm_members(struct shares *s, const struct layout *l,
			       const struct layout_wants *w)
{
	enum { LEASE_ROWS = 11 };

	if (w->subject == SUBJECT_LEASE)
		give(s, &s->body[PANE_WATCH], LEASE_ROWS);
	if (!l->two_columns && s->left >= PANE_STORY)
		for (enum pane_number p = PANE_CLIENT; p <= PANE_STORY; p++)
			give(s, &s->bottom[p], 1);
	if (s->left >= 2 * (CARD_ROWS + NETWORK_ROWS))
		give_cards(s, l, w);
}

static void share_members(struct shares *s, const struct layout *l, const struct layout_wants *w)
{
	enum { LEASE_ROWS = 6 };
	bool narrow = l->columns < COLUMNS_STANDARD;
	bool content_known = w->store_rows > 0;

	if (w->subject != SUBJECT_RAFT && !content_known)
		give_cards(s, l, w);
	if (l->kind >= LAYOUT_LARGE || (narrow && !w->kube && w->subject != SUBJECT_LEASE))
		give_timeline(s,
			      stacked_height(w->members, is_tight(w->members, w->kube), l->columns),
			      w->kube ? 2 : 0);
	if (!narrow && !w->kube && l->kind != LAYOUT_TINY && content_known)
		give_timeline(s, beside_height(w->members, is_tight(w->members, w->kube)), 0);
	if (w->has_leases && !w->kube)
		give(s, &s->body[PANE_WATCH], LEASE_ROWS);
	if (!s->cards)
		give_cards(s, l, w);
}

/* What makes a tall screen complete: closed frames, a fuller card, the timeline's previous page. */
static void share_spare(struct shares *s, const struct layout *l, const struct layout_wants *w)
{
	enum { CONTENT_RESERVE = 3 };
	int page = time_height(w->members, false, true) + 1;

	if (l->two_columns && s->left >= 2) {
		give(s, &s->bottom[PANE_MEMBERS], 1);
		give(s, &s->bottom[PANE_WATCH], 1);
	}
	if (w->calm) {
		give(s, &s->padding, s->cards && s->left >= 2 * CARD_ROWS ? 2 : 0);
		if (w->subject != SUBJECT_STORE)
			give(s, &s->body[PANE_WATCH],
			     w->members + s->cards + s->network + s->padding);
		if (w->subject == SUBJECT_LEASE)
			give(s, &s->body[PANE_WATCH], s->body[PANE_WATCH] + s->left / 2);
		return;
	}
	if (s->cards) {
		give(s, &s->network, NETWORK_ROWS + 1);
		give(s, &s->cards, CARD_ROWS + 1);
		give(s, &s->network, clamp_int(w->members, NETWORK_ROWS + 1, 4));
	}
	if (w->subject == SUBJECT_RAFT && !w->kube && !w->lanes_above && !w->start_page) {
		int loose = stacked_height(w->members, false, l->columns);

		give_timeline(s, loose, 0);
		if (s->body[PANE_MEMBERS] >= loose && s->left >= page + CONTENT_RESERVE)
			give(s, &s->earlier, page);
	}
	if (s->cards && s->left >= 2 + CONTENT_RESERVE)
		give(s, &s->padding, 2);
}

static void share_rest(struct shares *s, const struct layout *l, const struct layout_wants *w)
{
	bool narrow = l->columns < COLUMNS_STANDARD;

	give(s, &s->path, 1);
	give(s, &s->body[PANE_STORY], narrow || w->notes ? 6 : 3);
	if (l->kind >= LAYOUT_LARGE) {
		give(s, &s->body[PANE_CLIENT], w->kube ? 6 : max_int(w->client_rows, 3));
		share_large_subject(s, w);
	} else {
		give_content(s, w, PANE_WATCH, w->kube ? 4 : 3);
		give_content(s, w, PANE_STORE, narrow ? 7 : 5);
		give(s, &s->body[PANE_CLIENT], w->kube ? 6 : narrow ? 3 : w->client_rows);
	}
	if (w->calm && l->framed)
		share_calm_members(s, l, w);
	else
		share_members(s, l, w);
	give(s, &s->body[PANE_WATCH], w->subject == SUBJECT_LEASE && !w->kube ? 8 : 3);
	give(s, &s->body[PANE_STORE], w->kube ? 9 : 6);
	give(s, &s->body[PANE_CLIENT], 4);
	give(s, &s->bottom[PANE_STORY], l->framed && !l->two_columns);
	share_spare(s, l, w);
	give(s, &s->hint, 1);
	give(s, &s->body[PANE_STORY], 4);
	give(s, &s->body[PANE_CLIENT], 4 + s->left / 3);
	give(s, &s->body[PANE_WATCH], s->body[PANE_WATCH] + (s->left + 1) / 3);
	give(s, &s->body[PANE_STORE], l->rows);
}

/* Raises a pane to `rows`, as far as the store has more than `kept`. */
static void borrow_from_store(struct shares *s, enum pane_number pane, int rows, int kept)
{
	int borrowed = clamp_int(rows - s->body[pane], 0, max_int(s->body[PANE_STORE] - kept, 0));

	s->body[pane] += borrowed;
	s->body[PANE_STORE] -= borrowed;
}

static void share_start_page(struct shares *s, const struct layout *l, const struct layout_wants *w)
{
	enum { INTRODUCTION = 2, CHOICES = 7, WATCH = 2, STORE = 2 };

	give(s, &s->keys, 1);
	give(s, &s->header, 1);
	give(s, &s->body[PANE_CLIENT], INTRODUCTION);
	give(s, &s->body[PANE_STORY], CHOICES);
	give_titled(s, PANE_MEMBERS, stacked_height(w->members, false, l->columns));
	give(s, &s->body[PANE_CLIENT], INTRODUCTION + 1);
	give(s, &s->bottom[PANE_MEMBERS], l->framed);
	give_cards(s, l, w);
	if (s->left >= WATCH + STORE + 2) {
		give_titled(s, PANE_WATCH, WATCH);
		give_titled(s, PANE_STORE, STORE);
		s->bottom[PANE_STORE] = s->bottom[PANE_MEMBERS];
		s->bottom[PANE_MEMBERS] = 0;
	}
	give(s, &s->body[PANE_STORY], l->rows);
	s->body[PANE_MEMBERS] += s->cards + s->network;
}

/* CLIENT and STORY have a column of their own, so they ask for none of the rows. */
static void exempt_left_column(struct shares *s, const struct layout *l)
{
	s->title[PANE_CLIENT] = s->title[PANE_STORY] = 1;
	s->body[PANE_CLIENT] = s->body[PANE_STORY] = INT_MAX;
	give(s, &s->bottom[PANE_STORE], l->framed);
}

/* MEMBERS has cards or a second row for each member.  The changes and the keys get the rest. */
static void share_observed(struct shares *s, const struct layout *l, const struct layout_wants *w)
{
	enum { WATCH_ROWS = 3, STORE_ROWS = 5, TEXT_ROWS = 4 };
	int more = w->members * CARD_MIN_COLUMNS <= l->columns ? CARD_ROWS + 1 : w->members;

	give(s, &s->body[PANE_WATCH], WATCH_ROWS);
	give(s, &s->body[PANE_STORE], STORE_ROWS);
	give(s, &s->bottom[PANE_STORY], l->framed && !l->two_columns);
	if (s->left >= more)
		give(s, &s->body[PANE_MEMBERS], w->members + more);
	give(s, &s->bottom[PANE_MEMBERS], l->two_columns);
	give(s, &s->bottom[PANE_WATCH], l->two_columns);
	give(s, &s->hint, l->framed);
	give(s, &s->body[PANE_STORY], TEXT_ROWS);
	give(s, &s->body[PANE_CLIENT], TEXT_ROWS);
	give(s, &s->body[PANE_WATCH], s->body[PANE_WATCH] + s->left / 3);
	give(s, &s->body[PANE_STORE], l->rows);
}

static void share(struct shares *s, const struct layout *l, const struct layout_wants *w)
{
	enum { STORE_KEPT_IN_DEMO = 4, CHARTED_LEASE_ROWS = 18 };

	s->left = l->rows - 1; /* the prompt */
	s->no_timeline = w->no_raft || w->writers;
	if (w->start_page && !l->two_columns) {
		share_start_page(s, l, w);
		return;
	}
	if (l->two_columns)
		exempt_left_column(s, l);
	share_minimum(s, w);
	if (w->observed) {
		share_observed(s, l, w);
		return;
	}
	if (w->writers)
		share_with_writers(s, l, w);
	else
		share_by_subject(s, l, w);
	share_rest(s, l, w);
	s->body[PANE_MEMBERS] += s->lanes_above + s->lanes_below + s->cards + s->network +
				 s->padding + s->earlier + s->writers;

	bool store_matters = w->fixed && (w->kube || w->subject != SUBJECT_RAFT);
	if (!l->two_columns)
		borrow_from_store(s, PANE_STORY, w->story_rows,
				  clamp_int(w->store_rows, 2, STORE_KEPT_IN_DEMO));
	borrow_from_store(s, PANE_CLIENT, w->client_rows, store_matters ? STORE_KEPT_IN_DEMO : 1);
	if (s->body[PANE_WATCH])
		borrow_from_store(s, PANE_WATCH, w->watch_rows, w->store_rows);
	if (l->framed && w->has_leases && w->store_rows)
		borrow_from_store(s, PANE_WATCH, CHARTED_LEASE_ROWS, w->store_rows + 1);
}

/* --- columns */

/* The width of the left column with its frame; 0 if there is only one column. */
static int left_columns(int columns, int rows, const struct layout_wants *w)
{
	enum {
		FROM_COLUMNS = 132,
		FROM_ROWS = 30,
		LEFT_MIN = 42,
		LEFT_MAX = 60,
		RIGHT_MIN = 82,
		AROUND_TABLE = 6
	};
	int left = max_int(clamp_int(columns - COLUMNS_WIDE - 2, LEFT_MIN, LEFT_MAX),
			   w->client_columns + AROUND_TABLE);

	return columns >= FROM_COLUMNS && rows >= FROM_ROWS && columns - left >= RIGHT_MIN ? left
											   : 0;
}

static void cut_columns(struct layout *l, int columns, const struct layout_wants *w)
{
	l->framed = l->kind >= LAYOUT_LARGE && w->zoom == PANE_STAGE;
	int left = l->framed ? left_columns(columns, l->rows, w) : 0;

	l->two_columns = left > 0;
	l->columns = columns - left - 2 * l->framed;
	for (int p = PANE_CLIENT; p < PANE_COUNT; p++) {
		bool is_left = left && (p == PANE_CLIENT || p == PANE_STORY);

		l->origin[p] = (is_left ? 0 : left) + l->framed;
		l->body[p].w = is_left ? left - 2 : l->columns;
	}
}

/* --- places */

static int place_row(int rows, int *y)
{
	return rows ? (*y)++ : -1;
}

static void place(struct layout *l, enum pane_number p, int titled, int rows, bool closed, int *y)
{
	l->title[p] = place_row(titled, y);
	l->body[p].y = *y;
	l->body[p].h = rows;
	l->closed[p] = closed;
	*y += rows + closed;
}

static void place_left_column(struct layout *l)
{
	enum { EDGES = 4, STORY_MIN = 10, STORY_MAX = 15 };
	int y = l->header + 1, rows = l->prompt - y - EDGES;
	int story = clamp_int(rows * 2 / 5, STORY_MIN, STORY_MAX);

	place(l, PANE_CLIENT, 1, rows - story, true, &y);
	place(l, PANE_STORY, 1, story, true, &y);
}

/* Takes rows from the top of r. */
static struct rect take_rows(struct rect *r, int rows)
{
	struct rect top = {r->x, r->y, r->w, rows};

	r->y += rows;
	r->h -= rows;
	return top;
}

static void place_members(struct layout *l, const struct shares *s, const struct layout_wants *w)
{
	struct rect r = l->body[PANE_MEMBERS];

	l->lanes_above = s->lanes_above;
	l->lanes_below = s->lanes_below;
	r.h -= s->lanes_below;
	take_rows(&r, s->lanes_above + s->padding / 2);
	struct rect cards = take_rows(&r, s->cards);
	struct rect network = take_rows(&r, s->network);
	take_rows(&r, s->padding / 2);
	struct rect earlier = take_rows(&r, w->zoom == PANE_STAGE ? s->earlier : 0);

	struct rect writers = take_rows(&r, w->zoom == PANE_STAGE ? s->writers : 0);

	layout_members(&l->members, r, w->members, w->kube);
	l->members.writers = writers;
	l->members.one_log = has_one_log(w);
	l->members.cards = cards;
	l->members.network = network;
	l->members.earlier = earlier;
}

static void place_panes(struct layout *l, const struct shares *s, const struct layout_wants *w)
{
	int y = 0;

	l->header = place_row(s->header, &y);
	l->path = place_row(s->path, &y);
	if (w->zoom != PANE_STAGE)
		place(l, w->zoom, 1, max_int(l->prompt - y - 1, 0), false, &y);
	else if (l->two_columns)
		place_left_column(l);
	for (enum pane_number p = PANE_CLIENT; w->zoom == PANE_STAGE && p <= PANE_STORY; p++)
		if (l->title[p] < 0)
			place(l, p, s->title[p], s->body[p], s->bottom[p], &y);
	place_members(l, s, w);
}

static void place_bottom(struct layout *l, const struct shares *s)
{
	int y = l->rows - 1;

	l->keys = s->keys ? y-- : -1;
	l->hint = s->hint ? y-- : -1;
	l->prompt = y;
}

/* Under 40x10: counters, the last reply, the prompt, and what there is room for. */
static void cut_micro(struct layout *l)
{
	l->micro = true;
	l->prompt = l->rows - 1;
	if (l->rows >= 4 && l->columns >= MICRO_COLUMNS)
		l->keys = l->rows - 1, l->prompt--;
	if (l->prompt >= 1)
		l->header = 0;
	if (l->prompt >= 2)
		l->body[PANE_CLIENT] = (struct rect){0, 1, l->columns, 1};
	if (l->prompt >= 3)
		l->body[PANE_STORY] = (struct rect){0, 2, l->columns, l->prompt - 2};
}

void layout_cut(struct layout *l, int columns, int rows, const struct layout_wants *w)
{
	struct shares s = {0};

	*l = (struct layout){.columns = columns, .rows = rows};
	l->header = l->path = l->prompt = l->hint = l->keys = -1;
	for (int p = 0; p < PANE_COUNT; p++)
		l->title[p] = -1;
	l->kind = layout_for(columns, rows);
	if (w->choice != LAYOUT_AUTO && w->choice < l->kind)
		l->kind = w->choice;
	if (columns < MICRO_COLUMNS || rows < MICRO_ROWS) {
		cut_micro(l);
		return;
	}
	cut_columns(l, columns, w);
	if (w->writers && w->zoom == PANE_STAGE)
		l->writers = l->kind >= LAYOUT_LARGE ? PANE_MEMBERS : PANE_CLIENT;
	share(&s, l, w);
	place_bottom(l, &s);
	place_panes(l, &s, w);
}

struct rect layout_pane_area(const struct layout *l, enum pane_number p)
{
	int titled = l->title[p] >= 0;

	return (struct rect){l->origin[p], l->body[p].y - titled, l->body[p].w,
			     l->body[p].h + titled};
}

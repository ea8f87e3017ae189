/* Gives out the rows of the screen (layout.h). */
#include "tui/layout/layout.h"

#include <string.h>

#include "base/minmax.h"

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
	return columns >= 130 ? 36 : columns >= 96 ? 31 : columns >= COLUMNS_STANDARD ? 28 : 21;
}

/* --- rows */

struct shares {
	int left; /* rows not yet allocated */
	int rows[PART_COUNT];
	int titles; /* of MEMBERS, CLIENT and STORY, in that order, as far as there are rows */
	bool has_title[PART_COUNT]; /* of panes 3 and 4 */
};

/* Returns as many of the rows as remain. */
static int take(struct shares *s, int rows)
{
	rows = clamp_int(rows, 0, s->left);
	s->left -= rows;
	return rows;
}

/* Raises a part to `rows`, or as far as the remaining rows allow.  Panes 3 and 4 are never shown
 * without their titles. */
static void give(struct shares *s, const struct layout_wants *w, enum layout_part part, int rows)
{
	int title = !s->has_title[part] && (part == PART_WATCH || part == PART_STORE);

	if (!s->rows[part] && min_int(rows, s->left - title) < max_int(w->rows[part].at_once, 1))
		return;
	if (take(s, title))
		s->has_title[part] = true;
	s->rows[part] += take(s, rows - s->rows[part]);
}

/* The rows without which a pane says nothing. */
static void share_minimum(struct shares *s, const struct layout_wants *w, int titles)
{
	give(s, w, PART_STRIP, w->rows[PART_STRIP].least);
	give(s, w, PART_LOGS, w->rows[PART_LOGS].least);
	give(s, w, PART_CLIENT, min_int(w->rows[PART_CLIENT].least, 2));
	give(s, w, PART_STORY, min_int(w->rows[PART_STORY].least, 1));
	s->titles = take(s, titles);
	if (w->hides_idle_panes) {
		give(s, w, PART_STORY, w->rows[PART_STORY].least);
		give(s, w, PART_CLIENT, w->rows[PART_CLIENT].least);
	}
	give(s, w, PART_STORE, 1);
	if (w->is_free_play && !w->rows[PART_WATCH].least)
		s->has_title[PART_WATCH] = take(s, 1);
	else
		give(s, w, PART_WATCH, 1);
}

enum { LEAST, USEFUL, MOST, LEVELS };
/* In an order, the place of the subject's part.  Each order ends with PART_STRIP, which is 0. */
#define SUBJECT_PART PART_COUNT

static const enum layout_part script_order[LEVELS][PART_COUNT] = {
    [LEAST] = {PART_STORY, PART_PROXIES, PART_EVENTS_STORE, PART_CLIENT, PART_WATCH, PART_STORE,
	       PART_WRITERS, PART_SEQUENCE},
    [USEFUL] = {SUBJECT_PART, PART_CLIENT, PART_STORY, PART_WRITERS, PART_STORE, PART_WATCH,
		PART_LOGS, PART_SEQUENCE},
    [MOST] = {SUBJECT_PART, PART_STORY, PART_WATCH, PART_STORE, PART_WRITERS, PART_HINT,
	      PART_CLIENT, PART_SEQUENCE}};

/* What is marked; a small timeline, two keys, and each watcher and lease; the whole timeline, and the
 * other keys.  The store gets the rest. */
static const enum layout_part free_play_order[LEVELS][PART_COUNT] = {
    [LEAST] = {PART_STORY, PART_PROXIES, PART_EVENTS_STORE, PART_CLIENT, PART_WATCH, PART_STORE,
	       PART_HINT},
    [USEFUL] = {SUBJECT_PART, PART_STORY, PART_SEQUENCE, PART_STORE, PART_WATCH},
    [MOST] = {PART_SEQUENCE, PART_STORE, SUBJECT_PART, PART_WATCH}};

/* In free play a small timeline grows only if it can then hold a put.  Each height in between would move
 * the titles below it once more. */
static bool stays_small(const struct shares *s, const struct layout_wants *w, enum layout_part part)
{
	return w->is_free_play && part == PART_SEQUENCE &&
	       s->rows[part] + s->left < SEQUENCE_ROWS_OF_A_PUT;
}

static void share(struct shares *s, const struct layout_wants *w)
{
	for (int level = LEAST; level < LEVELS; level++)
		for (int i = 0; i < PART_COUNT; i++) {
			enum layout_part part =
			    w->is_free_play ? free_play_order[level][i] : script_order[level][i];

			if (part == SUBJECT_PART) /* a timeline would take every row */
				part = level == MOST && w->subject == PART_SEQUENCE ? PART_STORE
										    : w->subject;
			const struct row_claim *claim = &w->rows[part];

			if (level == MOST && stays_small(s, w, part))
				continue;
			give(s, w, part, (int[]){claim->least, claim->useful, claim->most}[level]);
		}
}

/* --- columns */

/* The width of the left column with both its sides; 0 if there is only one column. */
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
	int left = l->framed && !w->start_page ? left_columns(columns, l->rows, w) : 0;
	int right_origin = left ? left : l->framed;

	l->two_columns = left > 0;
	l->columns = columns - right_origin - l->framed;
	l->frame.w = columns;
	for (int p = PANE_CLIENT; p < PANE_COUNT; p++) {
		bool is_left = left && (p == PANE_CLIENT || p == PANE_STORY);

		l->origin[p] = is_left ? 1 : right_origin;
		l->body[p].w = is_left ? left - 2 : l->columns;
	}
}

/* --- places */

static int place_row(int rows, int *y)
{
	return rows ? (*y)++ : -1;
}

static void place(struct layout *l, enum pane_number p, bool titled, int rows, int *y)
{
	l->title[p] = place_row(titled, y);
	l->body[p].y = *y;
	l->body[p].h = rows;
	*y += rows;
}

static void place_left_column(struct layout *l, int story_least)
{
	enum { EDGES = 3, CLIENT_MIN = 3, STORY_MIN = 10, STORY_USUAL_MAX = 15 };
	int y = l->frame.y, rows = l->frame.h - EDGES;
	int usual = clamp_int(rows * 2 / 5, STORY_MIN, STORY_USUAL_MAX);
	int story = clamp_int(story_least, usual, rows - CLIENT_MIN);

	place(l, PANE_CLIENT, true, rows - story, &y);
	place(l, PANE_STORY, true, story, &y);
}

static void place_members(struct layout *l, const struct shares *s, int *y)
{
	int top = *y + (s->titles > 0), end = top;

	for (enum layout_part part = PART_PROXIES; part <= PART_EVENTS_STORE; part++) {
		l->part[part] = (struct rect){0, end, l->columns, s->rows[part]};
		end += s->rows[part];
	}
	place(l, PANE_MEMBERS, s->titles > 0, end - top, y);
}

static void place_panes(struct layout *l, const struct shares *s, bool start_page, int y)
{
	l->frame.y = y + (start_page ? s->rows[PART_CLIENT] : 0);
	if (!l->two_columns)
		place(l, PANE_CLIENT, s->titles > 1, s->rows[PART_CLIENT], &y);
	place_members(l, s, &y);
	place(l, PANE_WATCH, s->has_title[PART_WATCH], s->rows[PART_WATCH], &y);
	place(l, PANE_STORE, s->has_title[PART_STORE], s->rows[PART_STORE], &y);
	if (!l->two_columns && !start_page)
		place(l, PANE_STORY, s->titles > 2, s->rows[PART_STORY], &y);
	y += l->framed;
	l->frame.h = y - l->frame.y;
	if (start_page)
		place(l, PANE_STORY, false, s->rows[PART_STORY], &y);
}

/* One pane has the screen.  In MEMBERS the sequence diagram takes what the other parts leave. */
static void place_zoomed(struct layout *l, struct shares *s, const struct layout_wants *w, int y)
{
	s->left = l->prompt - y - 1;
	if (w->zoom != PANE_MEMBERS) {
		place(l, w->zoom, true, max_int(s->left, 0), &y);
		return;
	}
	int rows = s->left;

	memset(s->rows, 0, sizeof s->rows);
	s->titles = 1;
	give(s, w, PART_LOGS, w->rows[PART_LOGS].useful);
	give(s, w, PART_PROXIES, w->rows[PART_PROXIES].least);
	give(s, w, PART_EVENTS_STORE, w->rows[PART_EVENTS_STORE].least);
	give(s, w, PART_WRITERS, w->rows[PART_WRITERS].most);
	give(s, w, PART_SEQUENCE, w->rows[PART_SEQUENCE].most);
	place_members(l, s, &y);
	l->body[PANE_MEMBERS].h = max_int(rows, 0);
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

/* In a script, rows that no part has claimed go to the transcript, which has a past to show, or else to
 * the subject.  In free play they go where they move nothing. */
static enum layout_part filler(const struct layout *l, const struct layout_wants *w)
{
	if (!w->is_free_play && !l->two_columns &&
	    w->rows[PART_CLIENT].most > w->rows[PART_CLIENT].least)
		return PART_CLIENT;
	return w->subject == PART_WATCH ? PART_WATCH : PART_STORE;
}

/* The timeline borrows half of the store's rows while the store does not need them.  It returns them all
 * at once, because each change moves a title. */
static void lend_store_rows(struct shares *s, const struct layout_wants *w)
{
	enum { KEPT_MIN = 4, LENT_MIN = 3 };
	int kept = max_int(s->rows[PART_STORE] / 2, KEPT_MIN), lent = s->rows[PART_STORE] - kept;

	if (!w->store_rows || w->store_rows > kept || lent < LENT_MIN || !s->rows[PART_SEQUENCE])
		return;
	s->rows[PART_STORE] = kept;
	s->rows[PART_SEQUENCE] += lent;
}

/* CLIENT and STORY have a column of their own.  In free play, that leaves the timeline room for an election. */
static void claim_for_two_columns(struct layout_wants *w)
{
	struct row_claim *timeline = &w->rows[PART_SEQUENCE];

	w->rows[PART_CLIENT] = w->rows[PART_STORY] = (struct row_claim){0};
	if (w->is_free_play && timeline->most)
		timeline->most = max_int(timeline->most, SEQUENCE_ROWS_OF_AN_ELECTION);
}

static void cut_rows(struct layout *l, struct layout_wants w)
{
	enum { HEADER_AND_PROMPT = 2 };
	int above_keys = l->start_page ? l->rows : l->rows - 1;
	struct shares s = {.left = above_keys - HEADER_AND_PROMPT - l->framed};
	int y = 1;

	if (l->two_columns)
		claim_for_two_columns(&w);
	share_minimum(&s, &w, l->two_columns || w.start_page ? 1 : 3);
	share(&s, &w);
	give(&s, &w, filler(l, &w), l->rows);
	lend_store_rows(&s, &w);
	l->header = 0;
	l->path = place_row(s.rows[PART_STRIP], &y);
	l->keys = l->start_page ? -1 : above_keys;
	l->hint = s.rows[PART_HINT] ? above_keys - 1 : -1;
	l->prompt = above_keys - 1 - s.rows[PART_HINT];
	if (w.zoom == PANE_STAGE)
		place_panes(l, &s, w.start_page, y);
	else
		place_zoomed(l, &s, &w, y);
}

void layout_cut(struct layout *l, int columns, int rows, const struct layout_wants *w)
{
	*l = (struct layout){.columns = columns, .rows = rows, .start_page = w->start_page};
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
	cut_rows(l, *w);
	if (l->two_columns)
		place_left_column(l, w->rows[PART_STORY].least);
}

struct rect layout_pane_area(const struct layout *l, enum pane_number p)
{
	int titled = l->title[p] >= 0;

	return (struct rect){l->origin[p], l->body[p].y - titled, l->body[p].w,
			     l->body[p].h + titled};
}

/* GOALS: as many of an exercise's items (goal_items.h) as fit, chosen by rank and kept in order. */
#include "session/exercise/notes.h"
#include "tui/panes/exercise/exercise.h"
#include "tui/panes/exercise/goal_items.h"

enum { MARK_COLUMNS = 2 };

static int indent_of(const struct goal_item *item)
{
	return item->mark[0] ? MARK_COLUMNS : 0;
}

static int item_rows(const struct goal_item *item, int columns)
{
	const struct canvas measure = {.ascii = false};

	return text_rows(&measure, buf_str(&item->text), columns - indent_of(item));
}

static int count_rows(const struct goal_items *g, int columns, enum item_rank last_rank)
{
	int rows = 0;

	for (size_t i = 0; i < g->list.n; i++)
		rows += g->list.v[i].rank <= last_rank ? item_rows(&g->list.v[i], columns) : 0;
	return rows;
}

static int count_groups(const struct goal_items *g)
{
	int groups = 0;

	for (size_t i = 1; i < g->list.n; i++)
		groups += g->list.v[i].begins_group;
	return groups;
}

/* Sets the rows of each item, and returns those that are left.  Context is shown whole or not at all. */
static int share_rows(const struct goal_items *g, struct rect r, enum item_rank last_rank,
		      int *rows)
{
	for (enum item_rank rank = RANK_ASKED_FOR; rank <= last_rank; rank++)
		for (size_t i = 0; i < g->list.n; i++) {
			if (g->list.v[i].rank != rank)
				continue;
			int wanted = item_rows(&g->list.v[i], r.w);
			rows[i] = wanted <= r.h ? wanted : rank < RANK_CONTEXT ? r.h : 0;
			r.h -= rows[i];
		}
	return r.h;
}

static void draw_items(const struct scene *s, struct canvas *c, struct rect r,
		       const struct goal_items *g, enum item_rank last_rank)
{
	int *rows = xcalloc(g->list.n, sizeof *rows);
	bool is_spaced = share_rows(g, r, last_rank, rows) >= count_groups(g), owes_space = false;

	for (int i = 0, y = r.y; i < (int)g->list.n; i++) {
		const struct goal_item *item = &g->list.v[i];

		owes_space |= item->begins_group && is_spaced && y > r.y;
		if (!rows[i])
			continue;
		y += owes_space;
		owes_space = false;
		canvas_puts(c, r.x, y, item->mark_style, item->mark);
		y += draw_block(
		    c, (struct rect){r.x + indent_of(item), y, r.w - indent_of(item), rows[i]},
		    item->style, item->attr, buf_str(&item->text), omission(s, PANE_STORY, 0).text);
	}
	free(rows);
}

static void draw_goals_title(const struct scene *s, struct canvas *c, struct rect r,
			     const struct goal_items *g)
{
	const struct exercise *e = player_exercise(s->p);
	const struct attempt *a = player_attempt(s->p);
	int room = title_room(c, &goals_pane, buf_str(&g->status));
	const char *next = s->v->page	  ? "press Next lesson"
			   : s->v->typing ? "ESC D next"
					  : "D next";
	const char *hint = s->v->page ? "press Hint" : "= hint";
	scoped(buf) right = {0}, count = {0};

	if (a->exercise && e->kind != EXERCISE_PREDICT)
		exercise_put_count(&count, e, a->commands);
	if (count.n)
		title_add(&right, room, "%s", count.p);
	if (s->v->live && !scene_is_phone(s) && (player_has_solved(s->p) || e->hints.n))
		title_add(&right, room, "%s", player_has_solved(s->p) ? next : hint);
	int end = draw_title(s, c, &goals_pane, r.x, r.w, buf_str(&g->status), buf_str(&right));
	if (player_has_solved(s->p) && !s->v->zoom)
		canvas_restyle(c,
			       (struct rect){end - (int)g->status.n - 2, s->l.title[PANE_STORY],
					     (int)g->status.n + 2, 1},
			       STYLE_LEADER, 0);
}

static int all_rows(const struct goal_items *g, int columns)
{
	return count_rows(g, columns, RANK_ZOOMED) + count_groups(g);
}

/* With the focus the pane has everything, and scrolls. */
static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	struct rect before = canvas_clip(c, r), inside = {r.x + 1, r.y, r.w - 2, r.h};
	bool has_focus = s->v->focus == PANE_STORY;
	scoped(goal_items) g = {0};

	goal_items_read(&g, s);
	if (has_focus) {
		inside.h = all_rows(&g, inside.w);
		inside.y -=
		    clamp_int((int)s->v->place[PANE_STORY].top, 0, max_int(inside.h - r.h, 0));
	}
	draw_items(s, c, inside, &g, has_focus ? RANK_ZOOMED : RANK_CONTEXT);
	canvas_clip(c, before);
	if (titled)
		draw_goals_title(s, c, r, &g);
}

static size_t lines(const struct scene *s, struct rect body)
{
	scoped(goal_items) g = {0};

	goal_items_read(&g, s);
	return lines_to_scroll(all_rows(&g, body.w - 2), body.h);
}

/* The task stays until it is solved; the explanation of a command gives way first. */
void goals_measure(const struct scene *s, int columns, struct layout_wants *w)
{
	enum { USUAL_ROWS = 5, TASK_ROWS_MAX = 8 };
	struct row_claim *claim = &w->rows[PART_STORY];
	scoped(goal_items) g = {0};

	goal_items_read(&g, s);
	if (player_attempt(s->p)->exercise)
		claim->least =
		    clamp_int(count_rows(&g, columns - 2, RANK_TASK), USUAL_ROWS, TASK_ROWS_MAX);
	claim->useful = max_int(count_rows(&g, columns - 2, RANK_STORY), USUAL_ROWS + 1);
	claim->most = count_rows(&g, columns - 2, RANK_CONTEXT);
	if (s->is_free_play) /* an exercise is read, so its text comes before a timeline */
		w->subject = s->v->subject ? w->subject : PART_STORY;
}

const struct pane goals_pane = {
    .number = PANE_STORY,
    .name = "story",
    .title = "GOALS",
    .draw = draw,
    .moves = MOVES_TEXT,
    .lines = lines,
};

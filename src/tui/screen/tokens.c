#include "tui/screen/tokens.h"

#include "tui/diagrams/network.h"

struct point {
	int x, y;
};

static enum pane_number pane_of(enum anchor_kind kind)
{
	static const enum pane_number panes[] = {[ANCHOR_CLIENT] = PANE_CLIENT,
						 [ANCHOR_MEMBER] = PANE_MEMBERS,
						 [ANCHOR_ROW] = PANE_STORE,
						 [ANCHOR_WATCHER] = PANE_WATCH,
						 [ANCHOR_LEASE] = PANE_WATCH};

	return panes[kind];
}

/* What its pane does not draw is taken to be in the pane's first row. */
static struct point locate(const struct layout *l, const struct spots *anchors,
			   struct token_end end)
{
	const struct anchor *a = spots_find_anchor(anchors, end.kind, end.id);
	enum pane_number p = pane_of(end.kind);

	return a ? (struct point){a->x, a->y}
		 : (struct point){l->origin[p] + l->body[p].w / 2, l->body[p].y};
}

static bool has_ended_lost(const struct token *t)
{
	return t->lost && t->percent == 100;
}

static enum style style_of(const struct token *t)
{
	return has_ended_lost(t) ? STYLE_ERROR : t->minor ? STYLE_STAGE : STYLE_ACCENT;
}

/* A lost message gets as far as the edge of its sender's side, or halfway along a cut or lossy link,
 * or all the way to a member that is down. */
static int percent_of_way(const struct world *w, const struct token *t)
{
	int from = (int)t->from.id, to = (int)t->to.id, step = to > from ? 1 : -1, passed = 0;
	struct sides sides = network_sides(w);

	if (!t->lost ||
	    (!w->cut[from][to] && member_role(world_member(w, (unsigned)to)) == ROLE_DOWN))
		return t->percent;
	if (sides.of[from] == sides.of[to])
		return t->percent / 2;
	while (sides.of[from + step * (passed + 1)] == sides.of[from])
		passed++;
	return t->percent * (2 * passed + 1) / (2 * (to - from) * step);
}

static void draw_between(struct canvas *c, struct point from, struct point to, int percent,
			 enum style st, const char *text)
{
	int width = canvas_width(c, bytes_of(text)) + 2, dy = (to.y - from.y) * percent;
	int x = from.x + (to.x - from.x) * percent / 100,
	    y = from.y + (dy + (dy < 0 ? -50 : 50)) / 100;

	canvas_printf(c, clamp_int(x, 0, max_int(c->columns - width, 0)), y, st, " %s ", text);
}

/* Without the network, members are only rows apart.  A message then also crosses the pane, from the
 * sender's name to the receiver's log, and a response comes back. */
static void draw_message(struct canvas *c, const struct layout *l, const struct world *w,
			 const struct spots *anchors, const struct token *t)
{
	struct canvas window = canvas_window(c, l->origin[PANE_MEMBERS], l->columns);
	struct point from = locate(l, anchors, t->from), to = locate(l, anchors, t->to);
	struct buf text = {0};

	buf_printf(&text, "%s%s", has_ended_lost(t) ? "× " : "", t->text);
	if (l->members.network.h) {
		draw_network_message(&window, &l->members, w->nmembers,
				     &(struct network_message){
					 (unsigned)t->from.id, (unsigned)t->to.id, buf_str(&text),
					 style_of(t), t->lane, percent_of_way(w, t)});
	} else if (t->percent < 100 || t->lost) {
		buf_printf(&text, " ►S%u", (unsigned)t->to.id);
		int far = max_int(l->members.cells - (int)text.n, l->columns / 2);

		(t->response ? &from : &to)->x = l->origin[PANE_MEMBERS] + far;
		draw_between(c, from, to, percent_of_way(w, t), style_of(t), buf_str(&text));
	}
	buf_free(&text);
}

void draw_token(struct canvas *c, const struct layout *l, const struct world *w,
		const struct spots *anchors, const struct token *t)
{
	if (l->body[pane_of(t->from.kind)].h <= 0 || l->body[pane_of(t->to.kind)].h <= 0)
		return;
	if (t->from.kind == ANCHOR_MEMBER && t->to.kind == ANCHOR_MEMBER)
		draw_message(c, l, w, anchors, t);
	else
		draw_between(c, locate(l, anchors, t->from), locate(l, anchors, t->to), t->percent,
			     style_of(t), t->text);
}

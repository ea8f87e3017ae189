/* MEMBERS: a card for each member with the network below, the timeline, and the Raft logs, as far
 * as the layout has rows for them. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/cluster/sim.h"
#include "tui/layout/pane.h"
#include "tui/layout/scene.h"
#include "tui/diagrams/network.h"
#include "tui/diagrams/sheet.h"
#include "tui/diagrams/time_picture.h"
#include "tui/diagrams/moving.h"
#include "tui/panes/kubernetes.h"
#include "tui/panes/parts.h"
#include "tui/panes/endpoints/endpoints.h"

enum { BADGE_END = 13 };

/* Says that a change of the members' configuration is under way. */
static void put_configuration(struct buf *out, const struct world *w)
{
	const struct member *m = world_member(w, world_counters_member(w));
	uint64_t pending = server_pending_conf(m);

	if (pending)
		buf_printf(out, ", conf change at entry %llu", (unsigned long long)pending);
	else if (server_conf(m)->noutgoing)
		buf_puts(out, ", joint consensus");
}

static bool is_narrow(const struct canvas *c)
{
	return c->columns < COLUMNS_STANDARD;
}

/* The term of all members; 0 if they differ. */
static uint64_t common_term(const struct world *w)
{
	uint64_t term = server_term(world_member(w, world_counters_member(w)));

	for (unsigned i = 0; i < w->nmembers; i++)
		if (member_has_started(w->members[i]) && server_term(w->members[i]) != term)
			return 0;
	return term;
}

/* What a layout without a timeline would miss: dropped entries and messages in flight. */
static void put_timeline_news(struct buf *out, const struct scene *s, int columns)
{
	const struct trace_record *dropped = s->touch.truncation;
	struct moments m;

	if (dropped) {
		buf_printf(out, "S%u ×drops %" PRIu64, dropped->member, dropped->entries.first);
	} else if (s->w->net_head < s->w->net.n && !s->kube && !s->l.members.network.h) {
		time_read(s, columns, false, TIME_LOOK_BACK, &m);
		moments_put_flying(out, &m, columns);
		moments_free(&m);
	}
}

/* An alarm explains every rejected write, so it replaces the right end of the title. */
static void put_alarm(struct buf *out, const struct world *w)
{
	const struct alarm_list *alarms = &world_member(w, world_counters_member(w))->alarms;

	if (alarms->n)
		buf_printf(out, "alarm %s", alarm_names[alarms->v[alarms->n - 1].kind]);
}

static void draw_members_title(const struct scene *s, struct canvas *c, struct rect r)
{
	unsigned voters, up, quorum = members_quorum(s->w, &voters, &up);
	struct buf left = {0}, right = {0};

	if (common_term(s->w))
		buf_printf(&left, " term %" PRIu64 " ", common_term(s->w));
	buf_printf(&left, " quorum %u of %u", quorum, voters);
	if (up < voters)
		buf_printf(&left, ", up %u%s", up, up < quorum ? ": NO QUORUM" : "");
	put_configuration(&left, s->w);
	put_links(&left, s->w);
	int room = title_room(s, c, &members_pane, buf_str(&left));
	put_alarm(&right, s->w);
	int alarm = (int)right.n;
	if (!alarm && !s->l.members.time.h)
		put_timeline_news(&right, s, title_room(s, c, &members_pane, ""));
	if (canvas_width(c, buf_bytes(&right)) > room)
		buf_clear(&left);
	if (!right.n && s->l.members.one_log && s->w->nmembers > 1 && members_agree(s->w))
		title_add(&right, room, "all Raft logs are equal");
	if (!right.n && !title_add(&right, room, "Raft log: [committed] (pending)"))
		title_add(&right, room, "Raft log");
	draw_title(s, c, &members_pane, r.x, r.w, buf_str(&left), buf_str(&right));
	if (alarm)
		canvas_restyle(
		    c, (struct rect){r.x + r.w - 3 - alarm, s->l.title[PANE_MEMBERS], alarm + 2, 1},
		    STYLE_ERROR, 0);
	buf_free(&left);
	buf_free(&right);
}

/* --- rows */

/* In order of importance, as far as they fit: a fault, a differing term, the revision, and the
 * commit and applied indexes. */
static void draw_numbers(const struct scene *s, struct canvas *c, struct rect r,
			 const struct member *m)
{
	struct buf text = {0};

	if (!member_has_started(m)) {
		if (member_is_learner(s->w, m))
			title_add(&text, r.w, "learner");
		title_add(&text, r.w, "not started");
		canvas_puts(c, r.x, r.y, STYLE_NORMAL, buf_str(&text));
		buf_free(&text);
		return;
	}
	put_member_fault(&text, s->w, m, r.w);
	if (s->subject == SUBJECT_LATENCY) /* there a bare delay is understood */
		shorten_delay(&text,
			      r.w - snprintf(NULL, 0, "  rev %" PRId64, m->store.current_rev));
	if (!common_term(s->w))
		title_add(&text, r.w, "term %" PRIu64, server_term(m));
	size_t public = text.n;
	if (!title_add(&text, r.w, "revision %" PRId64, m->store.current_rev))
		title_add(&text, r.w, "rev %" PRId64, m->store.current_rev);
	if (r.w > 24 && !title_add(&text, r.w, "committed %" PRIu64 "  applied %" PRIu64,
				   server_committed(m), m->applied))
		title_add(&text, r.w, "applied %" PRIu64, m->applied);
	if (text.n)
		hide_numbers(s, text.p + public);
	draw_bytes(c, r.x, r.y, r.w, STYLE_NORMAL, bytes_of(buf_str(&text)), false);
	buf_free(&text);
}

static struct time_shape shape_of(const struct scene *s, const struct members_layout *l)
{
	return (struct time_shape){.members = s->w->nmembers,
				   .clients = l->clients,
				   .tight = l->tight,
				   .dims = !scene_entry(s),
				   .columns = l->time.w};
}

void members_read_timeline(const struct scene *s, const struct members_layout *l,
			   struct time_view *view)
{
	struct time_shape shape = shape_of(s, l);

	time_read(s, shape.columns, shape.clients, TIME_LOOK_BACK, &view->m);
	if (!scene_entry(s))
		moments_summarise(&view->m);
	view->start = l->time.h ? time_page_start(&shape, &view->m) : 0;
	if (!scene_entry(s))
		view->start = time_page_keep_request(&shape, &view->m, view->start);
}

/* In a partition each member has the letter of its side. */
static void draw_badges(const struct scene *s, struct canvas *c, const struct members_layout *l)
{
	struct time_shape shape = shape_of(s, l);
	struct sides sides = network_sides(s->w);

	for (unsigned i = 1; i <= s->w->nmembers; i++) {
		int y = l->time.h ? l->time.y + time_lane_row(&shape, i) : l->log + (int)i - 1;

		if (l->time.h || !l->cards.h)
			draw_badge(c, 0, y, BADGE_END, world_member(s->w, i));
		spots_add(s->spots, (struct rect){0, y, c->columns, l->time.h && !l->tight ? 2 : 1},
			  "select members %u", i);
		if (!l->cards.h)
			spots_anchor(s->spots, ANCHOR_MEMBER, i, BADGE_END, y);
		if (sides.count > 1)
			canvas_printf(c, 0, y, sides.of[i] % 2 ? STYLE_ERROR : STYLE_ERROR_TEXT,
				      "%c", 'A' + sides.of[i]);
		if (s->v->focus == PANE_MEMBERS && s->v->place[PANE_MEMBERS].selected + 1 == i)
			canvas_puts(c, 0, y, STYLE_SELECTED, ">");
	}
}

/* The page before the one that begins with moment `start`. */
static void draw_earlier_page(const struct scene *s, struct canvas *c,
			      const struct members_layout *l, const struct moments *m, size_t start)
{
	struct time_shape shape = shape_of(s, l);
	struct rect r = {l->time.x, l->earlier.y, l->time.w, l->time.h};

	if (!start)
		return;
	canvas_puts(c, 1, r.y, STYLE_HINT, "earlier");
	for (unsigned i = 1; i <= s->w->nmembers; i++)
		canvas_printf(c, 2, r.y + time_lane_row(&shape, i), STYLE_HINT, "S%u", i);
	time_draw_page(s, c, r, &shape, m, time_page_before(&shape, m, start), start, -1);
}

static void draw_timeline(const struct scene *s, struct canvas *c, const struct members_layout *l,
			  const struct time_view *view)
{
	struct time_shape shape = shape_of(s, l);
	struct buf in_flight = {0};
	int x = l->form == MEMBERS_BESIDE ? l->time.x + 1 : 1;

	if (l->clients)
		canvas_puts(c, 1, l->time.y, STYLE_NORMAL, "clients");
	if (l->earlier.h)
		draw_earlier_page(s, c, l, &view->m, view->start);
	time_draw_page(s, c, l->time, &shape, &view->m, view->start,
		       time_view_limit(view, player_trace(s->p)), -1);
	if (!l->network.h && !s->v->moving)
		moments_put_flying(&in_flight, &view->m,
				   (is_narrow(c) ? c->columns : l->cells) - x - 1);
	canvas_puts(c, x, l->notes, STYLE_NORMAL, buf_str(&in_flight));
	buf_free(&in_flight);
}

/* A message of an earlier step does not compete with what this one did. */
static enum style resting_style(const struct scene *s, const struct moment *m)
{
	if (m->record < s->mark.ntrace)
		return STYLE_HINT;
	return m->minor ? STYLE_STAGE : STYLE_ACCENT;
}

/* One row for each message in flight; those that find no row are counted. */
static void draw_resting_messages(const struct scene *s, struct canvas *c,
				  const struct members_layout *l, const struct moments *all)
{
	int lane = 0;

	for (size_t i = 0; i < all->list.n; i++) {
		const struct moment *m = &all->list.v[i];

		if (m->kind != MOMENT_MESSAGE || m->other != NO_MOMENT || lane++ >= l->network.h)
			continue;
		draw_network_message(c, l, s->w->nmembers,
				     &(struct network_message){m->from, m->to, m->text,
							       resting_style(s, m), lane - 1,
							       RESTING_PERCENT});
	}
	if (lane > l->network.h)
		canvas_printf(c, 1, l->network.y + l->network.h - 1, STYLE_NORMAL, "+%d more",
			      lane - l->network.h);
}

static void draw_messages(const struct scene *s, struct canvas *c, const struct members_layout *l)
{
	bool resting = l->network.h && !s->v->moving && s->w->net_head < s->w->net.n;
	const struct time_view *view = s->v->moving ? &s->v->moving->timeline : NULL;
	struct time_view own = {0};

	if (!view && (resting || l->time.h))
		members_read_timeline(s, l, &own);
	if (l->time.h)
		draw_timeline(s, c, l, view ? view : &own);
	if (resting)
		draw_resting_messages(s, c, l, &own.m);
	moments_free(&own.m);
}

static void draw_logs(const struct scene *s, struct canvas *c, const struct members_layout *l)
{
	struct sheet h;

	sheet_cut(&h, s, l->cells);
	for (unsigned i = 1; i <= s->w->nmembers; i++) {
		const struct member *m = world_member(s->w, i);
		int y = l->log + (int)(i - 1) * l->pitch, x = BADGE_END + 1;

		sheet_member(&h, c, y, m);
		if (l->cards.h && l->form != MEMBERS_BESIDE) {
			canvas_printf(c, l->cells - (int)sizeof "log of S1 ", y, STYLE_HINT,
				      "log of S%u", i);
			continue;
		}
		if (l->form == MEMBERS_STACKED)
			x = canvas_printf(c, 2, y, STYLE_NORMAL, "S%u ", i);
		if (l->form != MEMBERS_BESIDE) {
			draw_numbers(s, c, (struct rect){x + 1, y, l->cells - x - 2, 1}, m);
		} else if (l->tight) {
			x = l->time.x + l->time.w + 1;
			draw_numbers(s, c, (struct rect){x, y, l->cells - x - 1, 1}, m);
		} else {
			draw_numbers(s, c, (struct rect){1, y + 1, l->time.x - 1, 1}, m);
			sheet_conflicts(&h, c, y + 1, m);
		}
	}
	if (!is_narrow(c))
		sheet_acks(&h, c, l->notes);
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	const struct place *place = &s->v->place[PANE_MEMBERS];
	struct rect before = canvas_clip(c, r);
	struct members_layout l = s->l.members;

	if (s->w->sole_endpoint || !(s->v->zoom && place->details))
		draw_endpoint_lanes(s, c, r);
	if (s->w->sole_endpoint) {
		canvas_clip(c, before);
		draw_title(s, c, &members_pane, r.x, r.w, " none: no Raft", "SQLite, one file");
		return;
	}
	if (s->v->zoom && place->details) {
		int half = r.h / 2;
		layout_members(&l, (struct rect){r.x, r.y, r.w, half}, (int)s->w->nmembers,
			       s->kube);
		if (l.form == MEMBERS_LOG)
			half = (int)s->w->nmembers;
		draw_member_details(s, c, (struct rect){r.x, r.y + half, r.w, r.h - half},
				    (unsigned)place->selected + 1);
	}
	if (l.cards.h) {
		draw_member_cards(s, c, l.cards);
		draw_network(s->w, c, &l);
	}
	draw_writer_lanes(s, c, l.writers);
	if (l.one_log) {
		draw_shared_log(s, c, l.log, l.cells);
	} else {
		draw_badges(s, c, &l);
		draw_messages(s, c, &l);
		draw_logs(s, c, &l);
	}
	canvas_clip(c, before);
	if (titled)
		draw_members_title(s, c, r);
}

static size_t lines(const struct scene *s, struct rect body)
{
	(void)body;
	return s->w->nmembers;
}

const struct pane members_pane = {
    .number = PANE_MEMBERS,
    .name = "members",
    .title = "MEMBERS",
    .draw = draw,
    .moves = MOVES_CHOICE,
    .lines = lines,
    .has_details = true,
};

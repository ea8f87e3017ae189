/* One lane a member, always in the order S1, S2, ...: what it does in the time picture, and its log
 * as cells of the sheet, beside the picture or below it. */
#include <inttypes.h>
#include <string.h>

#include "sim/cluster/sim.h"
#include "tui/layout/pane.h"
#include "tui/layout/scene.h"
#include "tui/diagrams/sheet.h"
#include "tui/diagrams/time_picture.h"
#include "tui/panes/parts.h"
#include "tui/panes/endpoints/endpoints.h"

enum { BADGE_END = 13 };

/* What is the matter with it, in a word; nothing if all is well. */
static void put_remark(struct buf *out, const struct member *m, int columns)
{
	put_disk_word(out, m);
	if (!out->n)
		put_member_end(out, m, columns);
	if (!out->n && m->condition != MEMBER_UNSTARTED)
		put_member_skew(out, columns > 24 ? "clock " : "", m);
}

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

static bool has_started(const struct member *m)
{
	return m->condition != MEMBER_UNSTARTED && m->condition != MEMBER_ABSENT;
}

/* The term of all members; 0 if they differ. */
static uint64_t common_term(const struct world *w)
{
	uint64_t term = server_term(world_member(w, world_counters_member(w)));

	for (unsigned i = 0; i < w->nmembers; i++)
		if (has_started(w->members[i]) && server_term(w->members[i]) != term)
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
	} else if (s->w->net_head < s->w->net.n && !s->kube) {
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

	if (!has_started(m)) {
		draw_bytes(c, r.x, r.y, r.w, STYLE_NORMAL, BYTES("not started"), false);
		return;
	}
	put_remark(&text, m, r.w);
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

void members_keep_page(const struct scene *s, struct view *v)
{
	struct time_shape shape = shape_of(s, &s->l.members);

	if (s->l.members.time.h)
		time_keep_page(s, &shape, v);
}

static void draw_badges(const struct scene *s, struct canvas *c, const struct members_layout *l)
{
	struct time_shape shape = shape_of(s, l);

	for (unsigned i = 1; i <= s->w->nmembers; i++) {
		int y = l->time.h ? l->time.y + time_lane_row(&shape, i) : l->log + (int)i - 1;

		draw_badge(c, 0, y, BADGE_END, world_member(s->w, i));
		spots_add(s->spots, (struct rect){0, y, c->columns, l->time.h && !l->tight ? 2 : 1},
			  "select members %u", i);
		if (s->v->focus == PANE_MEMBERS && s->v->place[PANE_MEMBERS].selected + 1 == i)
			canvas_puts(c, 0, y, STYLE_SELECTED, ">");
	}
}

static void draw_timeline(const struct scene *s, struct canvas *c, const struct members_layout *l)
{
	struct time_shape shape = shape_of(s, l);
	struct buf in_flight = {0};
	struct moments m;

	if (l->clients)
		canvas_puts(c, 1, l->time.y, STYLE_NORMAL, "clients");
	time_read_summary(s, &shape, &m);
	draw_time(s, c, l->time, &shape, &m);
	int x = l->form == MEMBERS_BESIDE ? l->time.x + 1 : 1;
	moments_put_flying(&in_flight, &m, (is_narrow(c) ? c->columns : l->cells) - x - 1);
	canvas_puts(c, x, l->notes, STYLE_NORMAL, buf_str(&in_flight));
	buf_free(&in_flight);
	moments_free(&m);
}

static void draw_logs(const struct scene *s, struct canvas *c, const struct members_layout *l)
{
	struct sheet h;

	sheet_cut(&h, s, l->cells);
	for (unsigned i = 1; i <= s->w->nmembers; i++) {
		const struct member *m = world_member(s->w, i);
		int y = l->log + (int)(i - 1) * l->pitch, x = BADGE_END + 1;

		sheet_member(&h, c, y, m);
		if (l->form == MEMBERS_STACKED)
			x = canvas_printf(c, 2, y, STYLE_NORMAL, "S%u ", i);
		if (l->form != MEMBERS_BESIDE) {
			draw_numbers(s, c, (struct rect){x + 1, y, l->cells - x - 2, 1}, m);
		} else if (!l->tight) {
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
	draw_badges(s, c, &l);
	if (l.time.h)
		draw_timeline(s, c, &l);
	draw_logs(s, c, &l);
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
    .about = "each member's role, latest message and Raft log",
    .draw = draw,
    .moves = MOVES_CHOICE,
    .lines = lines,
    .has_details = true,
};

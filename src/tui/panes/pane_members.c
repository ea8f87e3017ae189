/* MEMBERS: the sequence diagram, as far as the layout has rows for it, and each member's Raft log. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "commands/why/story/narrative.h"
#include "sim/cluster/sim.h"
#include "tui/diagrams/motion.h"
#include "tui/diagrams/sheet.h"
#include "tui/layout/pane.h"
#include "tui/model/partition.h"
#include "tui/panes/endpoints/endpoints.h"
#include "tui/panes/kube/kubernetes.h"
#include "tui/panes/parts.h"

enum { BADGE_COLUMNS = 12 };

/* Says that a change of the members' configuration is under way. */
static void put_configuration(struct buf *out, const struct world *w)
{
	const struct member *m = world_member(w, world_counters_member(w));
	uint64_t pending = server_pending_conf(m, server_last_index(m));

	if (pending)
		buf_printf(out, ", conf change at entry %llu", (unsigned long long)pending);
	else if (server_conf(m)->noutgoing)
		buf_puts(out, ", joint consensus");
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

/* An alarm explains every rejected write, so the rest of the title makes room for it. */
static void put_alarm(struct buf *out, const struct world *w)
{
	const struct alarm_list *alarms = &world_member(w, world_counters_member(w))->alarms;

	if (alarms->n)
		buf_printf(out, "alarm %s", alarm_names[alarms->v[alarms->n - 1].kind]);
}

/* news: what the pane's body had no room for. */
static void draw_members_title(const struct scene *s, struct canvas *c, struct rect r,
			       const char *news)
{
	unsigned voters, up, quorum = members_quorum(s->w, &voters, &up);
	struct buf left = {0}, shown = {0}, right = {0};

	if (common_term(s->w))
		buf_printf(&left, " term %" PRIu64 " ", common_term(s->w));
	buf_printf(&left, " quorum %u of %u", quorum, voters);
	if (up < voters)
		buf_printf(&left, ", up %u", up);
	if (narrative_lacks_quorum(s->w))
		buf_puts(&left, ": NO QUORUM");
	put_configuration(&left, s->w);
	put_links(&left, s->w);
	put_alarm(&right, s->w);
	int alarm = (int)right.n;

	if (!alarm)
		title_add(&right, title_room(c, &members_pane, buf_str(&left)), "%s", news);
	put_fitting(c, &shown, buf_bytes(&left),
		    alarm ? title_room(c, &members_pane, "") - alarm : r.w, false);
	draw_title(s, c, &members_pane, r.x, r.w, buf_str(&shown), buf_str(&right));
	if (alarm)
		canvas_restyle(
		    c, (struct rect){r.x + r.w - 3 - alarm, s->l.title[PANE_MEMBERS], alarm + 2, 1},
		    STYLE_ERROR, 0);
	buf_free(&left);
	buf_free(&shown);
	buf_free(&right);
}

/* --- the logs */

/* Compares the newest rows of two stores.  Equal stores share their rows, so this is quick. */
static bool have_equal_rows(const struct mvcc *a, const struct mvcc *b)
{
	enum { ROWS_COMPARED = 256 };
	uint64_t count = mvcc_row_count(a);

	for (uint64_t i = count; i > 0 && count - i < ROWS_COMPARED; i--) {
		const struct row *x = mvcc_row(a, i - 1), *y = mvcc_row(b, i - 1);

		if (x != y &&
		    (!bytes_eq(row_key(x), row_key(y)) || !bytes_eq(row_value(x), row_value(y))))
			return false;
	}
	return true;
}

static bool stores_differ(const struct member *a, const struct member *b)
{
	const struct mvcc *x = &a->store, *y = &b->store;

	if (a->applied != b->applied || member_role(a) == ROLE_DOWN || member_role(b) == ROLE_DOWN)
		return false;
	if (x->current_rev != y->current_rev || x->live_keys != y->live_keys)
		return true;
	return x->compact_rev == y->compact_rev &&
	       (mvcc_row_count(x) != mvcc_row_count(y) || !have_equal_rows(x, y));
}

/* Members have applied the same entries, and yet this one's store differs from at least half of them. */
static bool has_diverged(const struct world *w, const struct member *m)
{
	unsigned comparable = 0, differing = 0;

	for (unsigned i = 0; i < w->nmembers; i++) {
		comparable +=
		    w->members[i]->applied == m->applied && member_role(w->members[i]) != ROLE_DOWN;
		differing += stores_differ(m, w->members[i]);
	}
	return differing && 2 * differing >= comparable;
}

/* A follower is always behind for a moment during a write, which is not worth a mark. */
static bool is_behind(const struct scene *s, const struct member *m)
{
	const struct member *leader = world_member(s->w, world_counters_member(s->w));

	return m->store.current_rev < leader->store.current_rev && !s->v->moving &&
	       member_role(m) != ROLE_DOWN && (s->w->faulty || !sim_pending(s->w));
}

/* "revision 2"; "rev 2, 1 behind" or "rev 2 of 3" if it is behind. */
static void add_revision(struct buf *text, int room, const struct world *w, const struct member *m,
			 bool behind)
{
	int64_t own = m->store.current_rev;
	int64_t newest = world_member(w, world_counters_member(w))->store.current_rev;

	if (behind &&
	    (title_add(text, room, "rev %" PRId64 ", %" PRId64 " behind", own, newest - own) ||
	     title_add(text, room, "rev %" PRId64 " of %" PRId64, own, newest)))
		return;
	if (!title_add(text, room, "revision %" PRId64, own))
		title_add(text, room, "rev %" PRId64, own);
}

/* In order of importance, as far as they fit: a differing store, a fault, a differing term, the revision. */
static void draw_numbers(const struct scene *s, struct canvas *c, struct rect r,
			 const struct member *m)
{
	bool differs = !s->v->asks && has_diverged(s->w, m),
	     behind = !s->v->asks && is_behind(s, m);
	struct buf text = {0};

	if (!member_has_started(m)) {
		title_add(&text, r.w, "%s", member_is_learner(s->w, m) ? "learner" : "not started");
		canvas_puts(c, r.x, r.y, STYLE_NORMAL, buf_str(&text));
		buf_free(&text);
		return;
	}
	if (differs && !title_add(&text, r.w, "rev %" PRId64 " differs", m->store.current_rev))
		title_add(&text, r.w, "differs");
	int delay_columns = r.w;

	if (s->subject == SUBJECT_LATENCY) /* there a bare delay is understood */
		delay_columns -= snprintf(NULL, 0, "  rev %" PRId64, m->store.current_rev);
	if (!differs)
		put_member_fault(&text, s->w, m, r.w, delay_columns);
	if (!common_term(s->w))
		title_add(&text, r.w, "term %" PRIu64, server_term(m));
	size_t public = text.n;
	if (!differs)
		add_revision(&text, r.w, s->w, m, behind);
	if (text.n)
		hide_numbers(s, text.p + public);
	draw_bytes(c, r.x, r.y, r.w,
		   differs || behind		 ? STYLE_ERROR_TEXT
		   : member_role(m) == ROLE_DOWN ? STYLE_HINT
						 : STYLE_NORMAL,
		   bytes_of(buf_str(&text)), false);
	buf_free(&text);
}

/* Below the diagram, whose heading has the roles, a log row has only the member's name. */
static void draw_logs(const struct scene *s, struct canvas *c, int y, bool has_diagram,
		      struct buf *news)
{
	struct buf acks = {0};

	sheet_put_acks(&acks, s->w);
	for (unsigned i = 1; i <= s->w->nmembers; i++, y++) {
		const struct member *m = world_member(s->w, i);
		struct selection member = {.kind = SELECT_MEMBER, .id = i};
		int x = has_diagram ? canvas_printf(c, 1, y, name_style(s, member, STYLE_HINT),
						    "S%u log", i) +
					  1
				    : draw_badge(c, 1, y, BADGE_COLUMNS, s->w, m);

		bool has_older = s->l.log.n && s->l.log.index[0] > 1;

		draw_selectable(s, c, (struct rect){0, y, s->l.log.x[0], 1}, member);
		if (!has_diagram && member_is_in_minority(s->w, i))
			canvas_puts(c, x, y, STYLE_ERROR_TEXT, MARK_PARTITION);
		draw_numbers(s, c, (struct rect){x + 1, y, s->l.log.x[0] - x - 2 - has_older, 1},
			     m);
		x = sheet_member(s, c, y, m) + 2;
		if (!acks.n || i != world_leader(s->w) || s->kube)
			continue;
		bool shows_entry = sheet_column_of(&s->l.log, server_last_index(m)) >= 0;

		if (shows_entry && x + (int)acks.n + 2 <= c->columns)
			canvas_printf(c, x, y, STYLE_CHANGED, "◄ %s", acks.p);
		else
			title_add(news, c->columns, "%s", acks.p);
	}
	buf_free(&acks);
}

/* --- the diagram */

/* The time until a follower that hears no leader stands for election. */
static void draw_timer(const struct scene *s, struct canvas *c, struct rect r,
		       const struct member *m)
{
	enum { TEXT = sizeof "1.0 s" - 1, GAUGE_MAX = 10, GLYPH_HEAVY_RULE = 0x2501 };
	enum role role = member_role_in_cluster(s->w, m);

	if (r.w < TEXT - 1 || role == ROLE_DOWN || role == ROLE_LEADER || role == ROLE_LEARNER ||
	    (raft_election_elapsed(m->raft) <= 1 && world_leader(s->w)))
		return;
	int64_t whole = raft_randomized_timeout(m->raft), elapsed = raft_election_elapsed(m->raft);
	int64_t left = whole > elapsed ? whole - elapsed : 0, ms = left * s->w->cfg.heartbeat_ms;
	int gauge = r.w - TEXT - 1 >= 3 ? min_int(r.w - TEXT - 1, GAUGE_MAX) : 0;

	canvas_fill(c, (struct rect){r.x, r.y, gauge, 1}, STYLE_RULE, GLYPH_RULE);
	canvas_fill(c, (struct rect){r.x, r.y, (int)(left * gauge / whole), 1}, STYLE_ACCENT_TEXT,
		    GLYPH_HEAVY_RULE);
	canvas_printf(c, r.x + gauge + !!gauge, r.y, STYLE_NORMAL, "%" PRId64 ".%" PRId64 "%s",
		      ms / 1000, ms % 1000 / 100, r.w < TEXT ? "s" : " s");
}

static void draw_heading(const struct scene *s, struct canvas *c, int y, const struct sequence *q)
{
	int width = q->pitch > BADGE_COLUMNS + 6 ? BADGE_COLUMNS + 1
		    : q->pitch > BADGE_COLUMNS	 ? BADGE_COLUMNS
						 : 3,
	    overhang = width / 3 + 1 - (width == 3);
	int name_x = max_int(q->left - 3, 1) - (q->left == 1), s1_x = sequence_x(q, 1) - overhang;
	const char *clients = s1_x > 12 ? "clients" : "cl.";

	if (!draw_client_names(c, y, q, STYLE_HINT))
		canvas_puts(c, name_x, y, STYLE_HINT,
			    s->kube ? sequence_api_server_name(s, s1_x - name_x) : clients);
	for (unsigned i = 1; i <= q->members; i++) {
		const struct member *m = world_member(s->w, i);
		int x = sequence_x(q, i) - overhang;
		int end = draw_badge(c, x, y, width, s->w, m);

		select_on_click(s, (struct rect){x, y, width, 1},
				(struct selection){.kind = SELECT_MEMBER, .id = i});
		if (member_has_started(m))
			draw_timer(
			    s, c,
			    (struct rect){end + 1, y, q->pitch - width - 1 - (i < q->members), 1},
			    m);
	}
}

/* Without the heading, and without a blank row above the logs if there are rows to spare. */
static int diagram_rows(const struct scene *s)
{
	enum { SPACED_FROM = 9, SPACED_FROM_IF_TALL = 7 };
	int rows = s->l.part[PART_SEQUENCE].h;
	bool has_gap = rows >= (s->l.rows >= ROWS_SPACED ? SPACED_FROM_IF_TALL : SPACED_FROM);

	return max_int(rows - 1 - has_gap, 0);
}

void members_read_sequence(const struct scene *s, struct sequence *q)
{
	sequence_of_step(q, s, s->l.columns, diagram_rows(s));
}

static void draw_diagram(const struct scene *s, struct canvas *c, struct rect r, struct buf *news)
{
	struct sequence own = {0};
	const struct sequence *q = s->v->moving ? &s->v->moving->sequence : &own;

	if (!s->v->moving)
		members_read_sequence(s, &own);
	draw_heading(s, c, r.y, q);
	sequence_draw(q, s, c, (struct rect){r.x, r.y + 1, r.w, diagram_rows(s)}, 0, true);
	if (q->omits_rows && !s->l.start_page)
		buf_printf(news, MARK_OMITTED " more%s", key_hint(s, "t").text);
	sequence_free(&own);
}

/* --- the pane */

/* What the title says in place of the timeline. */
static void put_missing_news(struct buf *news, const struct scene *s)
{
	const struct trace_record *dropped = s->touch.truncation;

	if (dropped)
		buf_printf(news, "S%u × drops %" PRIu64, dropped->member, dropped->entries.first);
	else if (s->w->net_head < s->w->net.n && !s->kube && !s->v->moving)
		buf_printf(news, "Raft messages in flight: %zu", s->w->net.n - s->w->net_head);
	else if (s->is_free_play && s->v->live && !scene_is_phone(s))
		buf_printf(news, "timeline%s", key_hint(s, "t").text);
}

static void draw_parts(const struct scene *s, struct canvas *c, struct buf *news)
{
	struct rect diagram = s->l.part[PART_SEQUENCE], logs = s->l.part[PART_LOGS];

	draw_writer_lanes(s, c, s->l.part[PART_WRITERS]);
	if (diagram.h)
		draw_diagram(s, c, diagram, news);
	else
		put_missing_news(news, s);
	if (s->l.log.is_of_selection) {
		buf_clear(news);
		buf_puts(news, "logs: only the selection's entries");
	}
	if (s->kube && logs.h == 1 && members_share_a_row(s)) {
		draw_shared_log(s, c, logs.y);
		if (s->w->nmembers > 1 && members_agree(s->w) && !news->n)
			buf_puts(news, "all Raft logs are equal");
	} else {
		draw_logs(s, c, logs.y, diagram.h > 0, news);
	}
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	struct rect before = canvas_clip(c, r);
	struct buf news = {0};

	draw_endpoint_lanes(s, c, r);
	if (s->w->sole_endpoint) {
		canvas_clip(c, before);
		draw_title(s, c, &members_pane, r.x, r.w, " none: no Raft", "SQLite, one file");
		return;
	}
	draw_parts(s, c, &news);
	canvas_clip(c, before);
	if (titled)
		draw_members_title(s, c, r, buf_str(&news));
	buf_free(&news);
}

const struct pane members_pane = {
    .number = PANE_MEMBERS,
    .name = "members",
    .title = "MEMBERS",
    .draw = draw,
    .moves = MOVES_SELECTION,
};

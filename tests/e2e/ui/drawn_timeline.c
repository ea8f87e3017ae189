#include "drawn_timeline.h"

#include <stdlib.h>
#include <string.h>

#include "tui/diagrams/sequence.h"
#include "tui/panes/parts.h"
#include "tui/screen/screen.h"

struct glyph {
	uint32_t unicode, ascii;
};

static const struct glyph RIGHT_HEAD = {U'►', '>'}, LEFT_HEAD = {U'◄', '<'}, SHAFT = {U'─', '-'},
			  FLIGHT = {U'╌', '-'}, LINE = {U'│', '|'}, LEADER_LINE = {U'║', 'H'},
			  DEAD_LINE = {U'·', '.'}, PAUSED_LINE = {U'┊', ':'},
			  ELLIPSIS = {U'…', '.'};

/* --- the trace */

static bool is_same_message(const struct trace_msg *a, const struct trace_msg *b)
{
	return a->type == b->type && a->term == b->term && a->index == b->index &&
	       a->commit == b->commit && a->first == b->first && a->last == b->last &&
	       a->reject == b->reject && a->has_context == b->has_context;
}

/* Returns the record of the message's arrival, or 0 if it was lost or is in flight.  Equal messages end in
 * the order in which they were sent, but the trace lacks the ends of some periodic heartbeats. */
static uint64_t arrival_of(const struct trace *t, uint64_t send)
{
	const struct trace_record *sent = trace_get(t, send);
	bool is_periodic = !sent->msg.has_context && (sent->msg.type == MSG_HEARTBEAT ||
						      sent->msg.type == MSG_HEARTBEAT_RESP);
	int ahead = 0;

	for (uint64_t i = t->first; i < t->end; i++) {
		const struct trace_record *r = trace_get(t, i);
		bool is_out = r->member == sent->member && r->peer == sent->peer;
		bool is_in = r->member == sent->peer && r->peer == sent->member;
		bool sends = r->kind == TRACE_SEND && is_out && i <= send;
		bool ends = (r->kind == TRACE_LOST && is_out) || (r->kind == TRACE_RECV && is_in);

		if (!(sends || ends) || !is_same_message(&r->msg, &sent->msg))
			continue;
		ahead = sends ? ahead + 1 : max_int(ahead - 1, 0);
		if (i > send && !ahead)
			return r->kind == TRACE_RECV && (!is_periodic || r->ms == sent->ms) ? i : 0;
	}
	return 0;
}

/* A broadcast has one label.  Returns the nearest record that sends its like to that member, or 0. */
static uint64_t copy_for(const struct trace *t, uint64_t labelled, unsigned member)
{
	const struct trace_record *model = trace_get(t, labelled);

	for (uint64_t distance = 0; distance < t->end - t->first; distance++) {
		const uint64_t sides[] = {labelled + distance, labelled - distance};

		for (size_t k = 0; k < 2; k++) {
			if (sides[k] < t->first || sides[k] >= t->end)
				continue;
			const struct trace_record *r = trace_get(t, sides[k]);

			if (r->kind == TRACE_SEND && r->member == model->member &&
			    r->peer == member && r->msg.type == model->msg.type)
				return sides[k];
		}
	}
	return 0;
}

/* --- the cells */

static bool has_glyph(const struct timeline *t, int x, int y, struct glyph glyph)
{
	const struct canvas *c = &t->rig->c;

	return x < c->columns &&
	       canvas_at(c, x, y)->code == (c->ascii ? glyph.ascii : glyph.unicode);
}

static enum drawn_line drawn_line_at(const struct timeline *t, int x, int y)
{
	if (has_glyph(t, x, y, DEAD_LINE) || has_glyph(t, x, y, PAUSED_LINE))
		return LINE_STOPPED;
	return has_glyph(t, x, y, LEADER_LINE) ? LINE_LEADER : LINE_PLAIN;
}

/* side: 1 if it is right of the line, -1 if it is left of it. */
static void add_sight(struct timeline *t, enum sight_kind kind, uint64_t record, int y, int side)
{
	unsigned member = trace_get(t->trace, record)->member;
	int x = t->line_x[member];

	vec_push(&t->sights, ((struct sight){kind, member, record, y, drawn_line_at(t, x, y),
					     has_glyph(t, x + side, y, ELLIPSIS)}));
}

static bool ends_shaft(const struct timeline *t, int x, int y, int direction)
{
	if (drawn_line_at(t, x, y) == LINE_STOPPED)
		return !has_glyph(t, x + direction, y, SHAFT) &&
		       !has_glyph(t, x + direction, y, FLIGHT);
	return has_glyph(t, x, y, LINE) || has_glyph(t, x, y, LEADER_LINE);
}

/* Follows an arrow from its sender's line, and notes each head. */
static void read_arrow(struct timeline *t, uint64_t send, int y)
{
	const struct trace_record *sent = trace_get(t->trace, send);
	int direction = sent->peer > sent->member ? 1 : -1;

	add_sight(t, SIGHT_SEND, send, y, direction);
	for (int to = sent->member + direction; to >= 1 && to <= (int)t->members; to += direction) {
		int x = t->line_x[to];
		bool has_head =
		    has_glyph(t, x - direction, y, direction > 0 ? RIGHT_HEAD : LEFT_HEAD);
		uint64_t copy = has_head ? copy_for(t->trace, send, (unsigned)to) : 0;
		uint64_t arrival = copy ? arrival_of(t->trace, copy) : 0;

		if (arrival)
			add_sight(t, SIGHT_ARRIVAL, arrival, y, -direction);
		if (ends_shaft(t, x, y, direction))
			return;
	}
}

/* Returns true if the row has an arrow's head just right of a client's line. */
static bool reaches_clients(const struct timeline *t, int y)
{
	for (int x = t->line_x[0] + 1; x > t->rig->s.l.origin[PANE_MEMBERS]; x--)
		if (has_glyph(t, x, y, LEFT_HEAD))
			return true;
	return false;
}

static void read_label(struct timeline *t, uint64_t record, struct rect at)
{
	const struct trace_record *r = trace_get(t->trace, record);
	bool involves_client = r->kind == TRACE_REQUEST || r->kind == TRACE_REPLY ||
			       r->kind == TRACE_EVENT || r->kind == TRACE_WATCH;
	int line = t->line_x[r->member];

	if (!r->member)
		return;
	if (r->kind == TRACE_SEND)
		read_arrow(t, record, at.y);
	else if (!involves_client)
		add_sight(t, SIGHT_WORD, record, at.y, at.x > line ? 1 : -1);
	else if (reaches_clients(t, at.y))
		add_sight(t, SIGHT_REPLY, record, at.y, -1);
	else if (r->kind != TRACE_REPLY && has_glyph(t, line - 1, at.y, RIGHT_HEAD) &&
		 at.x != t->line_x[0] + 2)
		add_sight(t, SIGHT_ARRIVAL, record, at.y, -1);
}

void timeline_read(struct timeline *t)
{
	t->sights.n = 0;
	for (size_t i = 0; i < t->spots.v.n; i++) {
		const struct spot *spot = &t->spots.v.v[i];

		if (bytes_starts(bytes_of(spot->command), BYTES("moment ")))
			read_label(t, strtoull(strrchr(spot->command, ' '), nullptr, 10), spot->r);
	}
}

static void read_diagram(struct timeline *t, struct sequence *q, int origin)
{
	t->members = q->members;
	for (unsigned lane = 0; lane <= q->members; lane++)
		t->line_x[lane] = origin + sequence_x(q, lane);
	sequence_free(q);
	timeline_read(t);
}

struct timeline timeline_of_screen(struct rig *r, int columns, int rows)
{
	struct timeline t = {.rig = r, .trace = player_trace(r->p)};
	struct sequence q;

	canvas_reset(&r->c, columns, rows);
	scene_init(&r->s, r->p, &r->v, nullptr);
	r->s.spots = &t.spots;
	scene_draw(&r->s, &r->c);
	r->s.spots = nullptr;
	t.step_record = r->s.mark.ntrace;
	if (!r->s.l.part[PART_SEQUENCE].h)
		return t;
	members_read_sequence(&r->s, &q);
	read_diagram(&t, &q, r->s.l.origin[PANE_MEMBERS]);
	return t;
}

struct timeline timeline_of_trace(struct rig *r, int columns)
{
	struct timeline t = {.rig = r, .trace = player_trace(r->p)};
	struct sequence q;

	scene_init(&r->s, r->p, &r->v, nullptr);
	sequence_of_trace(&q, &r->s, columns);
	canvas_reset(&r->c, columns, q.shown + 1);
	r->s.spots = &t.spots;
	sequence_draw(&q, &r->s, &r->c, (struct rect){0, 0, columns, q.shown}, 0, false);
	r->s.spots = nullptr;
	read_diagram(&t, &q, 0);
	return t;
}

void timeline_free(struct timeline *t)
{
	spots_free(&t->spots);
	vec_free(&t->sights);
}

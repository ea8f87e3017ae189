/* Places moments in the rows of the sequence diagram (sequence.h). */
#include "tui/diagrams/sequence.h"

#include <stdlib.h>
#include <string.h>

#include "base/die.h"
#include "tui/diagrams/highlight.h"
#include "tui/diagrams/sequence_rank.h"

enum {
	PITCH_MIN = 6,
	PITCH_MAX = 34,
	EARLIER_MOMENTS = 150,
	MOMENTS_MAX = 600,
	TRACE_RECORDS = 16384
};

enum detail {
	DETAIL_ALL,	    /* of the current step; earlier ones never have their minor moments */
	DETAIL_NO_LATE_ACK, /* no acks beyond the quorum */
	DETAIL_NO_MINOR,    /* nor commit notices, nor a follower's apply */
	DETAIL_NO_ROUTINE,  /* nor pre-votes, heartbeats beside an election, or most disk writes */
};

struct placer {
	struct sequence *q;
	enum detail detail;
	bool has_headings, has_election;
	enum moment_rank *ranks;	/* by moment */
	uint64_t step_record;		/* of the current step */
	const struct moment *last;	/* placed or waiting */
	int floor;			/* no later moment goes above this row */
	int lane_row[LANES_MAX];	/* where the last thing happened on each line */
	int below_word[LANES_MAX];	/* the row after each line's last word */
	size_t open_word[LANES_MAX];	/* 1 + the item that the next word may continue; 0: none */
	size_t now;			/* the first moment that has not been read */
	size_t next_on_line[LANES_MAX]; /* caches next_on_line() */
	VEC(size_t) waiting;		/* Raft messages that have no row yet, the oldest first */
	int *row_of;			/* by moment; 0 until it is placed */
};

static const struct moment *moment_of(const struct sequence *q, const struct sequence_item *item)
{
	return &q->m.list.v[item->moment];
}

/* It is of the current step, or an earlier message that is in flight or arrives in it. */
static bool is_current(const struct sequence *q, const struct moment *m, uint64_t step_record)
{
	return m->record >= step_record ||
	       (m->kind == MOMENT_MESSAGE &&
		(m->other == NO_MOMENT || q->m.list.v[m->other].record >= step_record));
}

static bool is_left_out(const struct placer *p, size_t i)
{
	enum { JOINED_PITCH = sizeof " append 2, fsync " };
	const struct moment *m = &p->q->m.list.v[i];

	if (i < p->q->first || m->from > p->q->members || m->to > p->q->members ||
	    m->precedes_append)
		return true;
	if (p->ranks[i] >= RANK_FAILED_REQUEST)
		return false;
	if (m->covered && !m->commits &&
	    (p->q->pitch < JOINED_PITCH || p->detail == DETAIL_NO_ROUTINE))
		return true;
	enum detail least = m->is_ack ? DETAIL_ALL : DETAIL_NO_LATE_ACK;

	if (moment_is_in_flight(m) || (p->detail <= least && is_current(p->q, m, p->step_record)))
		return false;
	return m->minor || (p->detail == DETAIL_NO_ROUTINE && m->routine && p->has_election);
}

static bool is_raft_message(const struct moment *m)
{
	return m->kind == MOMENT_MESSAGE && m->from && m->to;
}

/* --- rows */

static struct sequence_row *row_at_index(struct placer *p, int row, const struct moment *m)
{
	while ((int)p->q->rows.n <= row)
		vec_push(&p->q->rows, ((struct sequence_row){
					  .ms = m->ms, .step = m->step, .record = m->record}));
	return &p->q->rows.v[row];
}

static bool is_free(const struct placer *p, int row, unsigned gaps)
{
	return row >= (int)p->q->rows.n || !(p->q->rows.v[row].gaps & gaps);
}

/* Bits first .. end - 1. */
static unsigned gaps_between(unsigned first, unsigned end)
{
	return (1U << end) - (1U << first);
}

static void add_item(struct placer *p, struct sequence_item item, unsigned gaps)
{
	const struct moment *m = moment_of(p->q, &item);
	struct sequence_row *row = row_at_index(p, item.row, m);

	row->gaps |= gaps;
	row->rank = max_int(row->rank, (int)p->ranks[item.moment]);
	row->has_loss = row->has_loss || m->lost;
	p->lane_row[m->from] = max_int(p->lane_row[m->from], item.row);
	if (m->kind == MOMENT_WORD)
		p->below_word[m->from] = item.row + 1;
	p->row_of[item.moment] = item.row;
	vec_push(&p->q->items, item);
}

/* A new time starts below all earlier rows.  So does a new step, unless it continues a request. */
static void advance_floor(struct placer *p, const struct moment *m)
{
	const struct moment *last = p->last;
	bool new_step = !last || last->step != m->step;
	bool continues = !p->has_headings && (m->stores || m->reply || is_raft_message(m));
	bool begins_current = last && last->record < p->step_record && m->record >= p->step_record;

	if (!last || last->ms != m->ms || m->kind == MOMENT_WALL ||
	    ((new_step || begins_current) && !continues)) {
		p->floor = (int)p->q->rows.n;
		memset(p->open_word, 0, sizeof p->open_word);
	}
	if (new_step && p->has_headings && m->step)
		row_at_index(p, p->floor++, m)->begins_step = true;
	p->last = m;
}

/* --- words */

void sequence_put_word(struct buf *out, const struct sequence *q, const struct sequence_item *item)
{
	const char *text = moment_of(q, item)->text;
	size_t verb = strcspn(text, " ");

	if (item->joined)
		buf_printf(out, ", %.*s%s", (int)verb, text,
			   text + verb + strspn(text + verb, " 0123456789"));
	else
		buf_puts(out, text);
}

static int word_columns(const struct sequence *q, const struct sequence_item *item)
{
	scoped(buf) text = {0};

	sequence_put_word(&text, q, item);
	return text_columns(buf_bytes(&text));
}

/* "append 2" and "fsync 2" become "append 2, fsync", if that fits before the next line. */
static bool join_word(struct placer *p, size_t i)
{
	const struct sequence *q = p->q;
	const struct moment *m = &q->m.list.v[i];
	bool is_range = m->first_entry && m->first_entry < m->last_entry;

	if (!p->open_word[m->from] || !m->stores || !m->last_entry || is_range)
		return false;
	const struct sequence_item *open = &q->items.v[p->open_word[m->from] - 1];
	struct sequence_item item = {
	    .moment = i, .row = open->row, .x = open->x + word_columns(q, open), .joined = true};
	int end = m->from < q->members ? sequence_x(q, m->from + 1u) : q->columns;

	if (moment_of(q, open)->last_entry != m->last_entry || open->row != p->lane_row[m->from] ||
	    item.x + word_columns(q, &item) >= end)
		return false;
	add_item(p, item, 0);
	p->open_word[m->from] = q->items.n;
	return true;
}

/* A word stands right of its line, or left of it if an arrow has taken that space. */
static void place_word(struct placer *p, size_t i)
{
	const struct sequence *q = p->q;
	struct sequence_item item = {.moment = i};
	unsigned lane = q->m.list.v[i].from;
	int width = word_columns(q, &item), x = sequence_x(q, lane);
	unsigned span = (unsigned)((width + 1) / q->pitch + 1);
	bool fits_left = span <= lane, fits_right = x + 2 + width <= q->columns || !fits_left;
	unsigned right = gaps_between(lane, lane + span), left = fits_left ? right >> span : 0;

	if (join_word(p, i))
		return;
	for (item.row = max_int(p->floor, p->lane_row[lane]);; item.row++) {
		bool is_right = fits_right && is_free(p, item.row, right);
		bool after_word = p->open_word[lane] && item.row == p->lane_row[lane];

		if (!is_right && (!fits_left || after_word || (span > 1 && fits_right) ||
				  !is_free(p, item.row, left)))
			continue;
		item.x = is_right ? x + 2 : x - 1 - width;
		add_item(p, item, is_right ? right : left);
		p->open_word[lane] = is_right ? q->items.n : 0;
		return;
	}
}

/* --- messages */

static unsigned gaps_of(const struct moment *m)
{
	return m->from < m->to ? gaps_between(m->from, m->to) : gaps_between(m->to, m->from);
}

static bool is_same_broadcast(const struct moment *a, const struct moment *b)
{
	return a->kind == MOMENT_MESSAGE && a->from == b->from && a->from && a->to && b->to &&
	       a->to != b->to && a->ms == b->ms && a->step == b->step &&
	       strcmp(a->text, b->text) == 0;
}

/* The highest row in which the message can end. */
static int first_row_at_receiver(const struct placer *p, const struct moment *m)
{
	int row = max_int(p->floor, p->lane_row[m->to]);

	return m->to && !m->lost ? max_int(row, p->below_word[m->to]) : row;
}

/* Adds the message to the row of the broadcast that was placed last, if it belongs to that. */
static bool join_broadcast(struct placer *p, size_t i)
{
	struct sequence *q = p->q;
	const struct moment *m = &q->m.list.v[i];
	struct sequence_item item = {.moment = i, .has_label = true}, *labelled = NULL;
	unsigned own = 0;

	for (size_t k = q->items.n; k > 0 && is_same_broadcast(moment_of(q, &q->items.v[k - 1]), m);
	     k--) {
		struct sequence_item *other = &q->items.v[k - 1];

		if (own && other->row != item.row)
			break;
		if (gaps_of(moment_of(q, other)) & gaps_of(m) &&
		    moment_of(q, other)->hits_wall != m->hits_wall)
			return false; /* one would pass the wall at which the other ends */
		item.row = other->row;
		own |= gaps_of(moment_of(q, other));
		if (other->has_label && (moment_of(q, other)->to > m->from) == (m->to > m->from))
			labelled = other;
	}
	int first_row = m->lost ? p->floor : first_row_at_receiver(p, m);

	if (!own || item.row < first_row || !is_free(p, item.row, gaps_of(m) & ~own))
		return false;
	if (labelled) {
		item.has_label = moment_of(q, labelled)->lost && !m->lost;
		labelled->has_label = !item.has_label;
	}
	add_item(p, item, gaps_of(m));
	return true;
}

/* Returns the index after the last message of the broadcast that continues with message i. */
static size_t end_of_broadcast(const struct sequence *q, size_t i)
{
	size_t end = i + 1;

	for (size_t k = end; k < q->m.list.n; k++) {
		const struct moment *next = &q->m.list.v[k];

		if (is_same_broadcast(next, &q->m.list.v[i]))
			end = k + 1;
		else if (next->kind != MOMENT_ARRIVAL || !next->lost)
			break;
	}
	return end;
}

/* It takes a row that also suits the rest of its broadcast. */
static void place_message(struct placer *p, size_t i)
{
	const struct moment *m = &p->q->m.list.v[i];
	const struct moment *end = p->q->m.list.v + end_of_broadcast(p->q, i);
	int row = m->request ? (int)p->q->rows.n : p->lane_row[m->from];
	unsigned gaps = 0;

	if (join_broadcast(p, i))
		return;
	for (const struct moment *copy = m; copy < end; copy++) {
		gaps |= gaps_of(copy);
		if (copy == m || (copy->kind == MOMENT_MESSAGE && !copy->lost))
			row = max_int(row, first_row_at_receiver(p, copy));
	}
	while (!is_free(p, row, gaps))
		row++;
	add_item(p, (struct sequence_item){.moment = i, .row = row, .has_label = true}, gaps_of(m));
}

/* --- the order on a member's line */

/* Whether the moment is drawn on that member's line, other than as the tail of a Raft message. */
static bool is_on_line(const struct placer *p, size_t i, unsigned member)
{
	const struct moment *m = &p->q->m.list.v[i];

	if (m->kind == MOMENT_ARRIVAL)
		return m->to == member && !m->lost && !is_left_out(p, m->other);
	return (m->from == member || m->to == member) && !is_raft_message(m) && !is_left_out(p, i);
}

/* Returns the next such moment, or the number of moments if there is none. */
static size_t next_on_line(struct placer *p, unsigned member)
{
	size_t *next = &p->next_on_line[member];

	while (*next < p->q->m.list.n && (*next < p->now || !is_on_line(p, *next, member)))
		(*next)++;
	return *next;
}

/* Whether something happens on the receiver's line before the message ends, and in the same instant. */
static bool must_wait(struct placer *p, size_t i)
{
	const struct moment *all = p->q->m.list.v;

	if (all[i].kind != MOMENT_MESSAGE)
		return false;
	size_t next = next_on_line(p, all[i].to);

	return next < p->q->m.list.n && next < all[i].other && all[next].ms == all[i].ms;
}

static bool broadcast_must_wait(struct placer *p, size_t i)
{
	size_t end = end_of_broadcast(p->q, i);

	while (i < end && !must_wait(p, i))
		i++;
	return i < end;
}

/* Places the oldest waiting messages, until one must wait longer. */
static void place_waiting(struct placer *p)
{
	while (p->waiting.n && !broadcast_must_wait(p, p->waiting.v[0])) {
		place_message(p, p->waiting.v[0]);
		vec_remove(&p->waiting, 0);
	}
}

/* Places the waiting messages up to `last`, if necessary ahead of older ones or of their broadcast. */
static void place_overdue(struct placer *p, size_t last)
{
	for (size_t k = 0; k < p->waiting.n && p->waiting.v[k] <= last;) {
		if (must_wait(p, p->waiting.v[k])) {
			k++;
			continue;
		}
		place_message(p, p->waiting.v[k]);
		vec_remove(&p->waiting, k);
	}
}

/* What the receiver does next is not above the message. */
static void note_arrival(struct placer *p, size_t message)
{
	unsigned to = p->q->m.list.v[message].to;

	p->lane_row[to] = max_int(p->lane_row[to], p->row_of[message]);
	p->open_word[to] = 0;
}

static void read_moment(struct placer *p, size_t i)
{
	const struct moment *m = &p->q->m.list.v[i];

	if (m->kind == MOMENT_ARRIVAL) {
		if (is_on_line(p, i, m->to)) {
			place_overdue(p, m->other);
			note_arrival(p, m->other);
		}
		return;
	}
	if (is_left_out(p, i))
		return;
	advance_floor(p, m);
	if (m->kind == MOMENT_WALL) {
		add_item(p, (struct sequence_item){.moment = i, .row = p->floor}, ~0U);
	} else if (m->kind == MOMENT_WORD) {
		place_word(p, i);
	} else if (is_raft_message(m)) {
		vec_push(&p->waiting, i);
	} else { /* to or from a client: it arrives at once */
		place_message(p, i);
		note_arrival(p, i);
	}
}

/* No message waits beyond its instant, so none is left at a new time or at the end. */
static void place_moments(struct placer p)
{
	p.q->items.n = p.q->rows.n = 0;
	p.row_of = xcalloc(p.q->m.list.n + 1, sizeof *p.row_of);
	for (p.now = p.q->first; p.now < p.q->m.list.n;) {
		read_moment(&p, p.now);
		p.now++;
		place_waiting(&p);
	}
	vec_free(&p.waiting);
	free(p.row_of);
}

/* --- the rows that are shown */

/* Marks the rows of current moments, and returns their number. */
static int mark_current_rows(struct sequence *q, uint64_t step_record)
{
	int n = 0;

	for (size_t i = 0; i < q->items.n; i++) {
		struct sequence_row *row = &q->rows.v[q->items.v[i].row];

		if (!row->is_current && is_current(q, moment_of(q, &q->items.v[i]), step_record)) {
			row->is_current = true;
			n++;
		}
	}
	return n;
}

/* Leaves out so many of the rows that are, or are not, current: the oldest of the lowest rank first.
 * Returns how many remain to be left out. */
static int leave_out(struct sequence *q, int surplus, bool current, int first)
{
	for (int rank = RANK_MINOR; surplus > 0 && rank <= RANK_NEWEST; rank++)
		for (struct sequence_row *row = q->rows.v + first;
		     surplus > 0 && row < q->rows.v + q->rows.n; row++)
			if (row->is_current == current && row->rank == rank) {
				row->y = -1;
				surplus--;
				q->omits_rows |= current;
			}
	return surplus;
}

/* Keeps the last `rows` rows, unless that would lose a current one. */
static void select_rows(struct sequence *q, int rows)
{
	int n = (int)q->rows.n, first = 0;

	for (; first < n - rows && !q->rows.v[first].is_current; first++)
		q->rows.v[first].y = -1;
	leave_out(q, leave_out(q, n - first - rows, false, first), true, first);
	for (int i = 0; i < n; i++)
		if (q->rows.v[i].y >= 0)
			q->rows.v[i].y = q->shown++;
}

/* Leaves out each earlier step of which a part would be missing. */
static void keep_whole_steps(struct sequence *q, int rows)
{
	int n = (int)q->rows.n, first = max_int(n - rows, 0);
	bool has_room = true;

	for (int i = 0; i < first; i++)
		has_room = has_room && !q->rows.v[i].is_current;
	bool is_cut = first || q->first || q->m.cut;
	size_t cut_step = first ? q->rows.v[first - 1].step : 0;

	if (!first && is_cut && q->m.list.n)
		cut_step = q->m.list.v[q->first - (q->first > 0)].step;
	for (int i = 0; i < n; i++) {
		struct sequence_row *row = &q->rows.v[i];
		bool is_whole = has_room && i >= first && (!is_cut || row->step > cut_step);

		if (row->is_current || is_whole)
			row->y = q->shown++;
		else
			row->y = -1;
	}
}

/* A tall pane has a blank row above each row, while all of them fit. */
static void spread_rows(struct sequence *q, int rows)
{
	enum { TALL_ROWS = 20 };

	if (rows < TALL_ROWS || 2 * q->shown > rows)
		return;
	for (size_t i = 0; i < q->rows.n; i++)
		if (q->rows.v[i].y >= 0)
			q->rows.v[i].y = 2 * q->rows.v[i].y + 1;
	q->shown *= 2;
}

static int pitch_for(unsigned members, int columns, int left)
{
	return min_int((columns - left) / (int)(members + 1), PITCH_MAX);
}

bool sequence_fits(unsigned members, int columns)
{
	return pitch_for(members, columns, 1) >= PITCH_MIN;
}

static void begin(struct sequence *q, const struct scene *s, int columns)
{
	enum { CLOCK_COLUMNS = 8 };
	unsigned members = s->w->nmembers;
	bool has_clock = columns >= COLUMNS_STANDARD;
	int left = has_clock ? CLOCK_COLUMNS : 1;

	*q = (struct sequence){.members = members,
			       .columns = columns,
			       .left = left,
			       .pitch = max_int(pitch_for(members, columns, left), 2)};
}

/* Places the moments with the most detail that fits in `rows`, and returns the rows of the step. */
static int place_fitting(struct placer p, int rows)
{
	for (p.detail = DETAIL_ALL;; p.detail++) {
		place_moments(p);
		int needed = mark_current_rows(p.q, p.step_record);

		if (needed <= rows || p.detail == DETAIL_NO_ROUTINE || p.q->is_all_minor)
			return needed;
	}
}

/* Places the step, after at most so many earlier moments, and returns the rows that it takes. */
static int place_step(struct sequence *q, const struct scene *s, size_t earlier, int rows)
{
	struct record_span span = timeline_span(s);
	struct placer p = {.q = q, .step_record = span.first};
	bool shows_renewals = s->renews || s->is_quiet || (s->is_free_play && scene_is_stepping(s));
	size_t current;

	moments_of_scene(&q->m, s, span.end ? MOMENTS_LOOK_BACK : 0, !shows_renewals);
	moments_end_at(&q->m, span.end);
	moments_highlight(&q->m, s);
	q->step_record = span.first;
	q->is_all_minor = true;
	for (current = q->m.list.n; current && q->m.list.v[current - 1].record >= p.step_record;
	     current--) {
		const struct moment *m = &q->m.list.v[current - 1];

		p.has_election = p.has_election || m->look == LOOK_CANDIDATE;
		q->is_all_minor = q->is_all_minor && (m->minor || m->kind == MOMENT_ARRIVAL);
	}
	q->first = current > earlier ? current - earlier : 0;
	if (q->m.list.n - q->first > MOMENTS_MAX)
		q->first = q->m.list.n - MOMENTS_MAX;
	p.ranks = moments_rank(&q->m, current, s);
	/* Without the minor moments, the newest one could be placed above its cause. */
	int needed = place_fitting(p, scene_tells_one_event(s) ? ANY_ROWS : rows);

	free(p.ranks);
	return needed;
}

/* Whether the step's first moments are older than those that were read or placed. */
static bool lacks_start(const struct sequence *q, const struct scene *s)
{
	return player_trace(s->p)->end - q->step_record > MOMENTS_LOOK_BACK ||
	       (q->first && q->m.list.v[q->first - 1].record >= q->step_record);
}

void sequence_of_step(struct sequence *q, const struct scene *s, int columns, int rows)
{
	enum { MOMENTS_A_ROW = 6 };
	bool is_whole = s->is_free_play && !s->v->zoom && !scene_is_stepping(s);

	begin(q, s, columns);
	int needed =
	    place_step(q, s, is_whole ? EARLIER_MOMENTS : (size_t)rows * MOMENTS_A_ROW, rows);

	/* Without steps, as in `show members`, all rows would count as one earlier step. */
	if (is_whole && player_step_number(s->p) && needed <= rows && !lacks_start(q, s))
		keep_whole_steps(q, rows);
	else
		select_rows(q, rows);
	spread_rows(q, rows);
}

void sequence_of_trace(struct sequence *q, const struct scene *s, int columns)
{
	begin(q, s, columns);
	moments_of_scene(&q->m, s, TRACE_RECORDS, false);
	moments_highlight(&q->m, s);
	enum moment_rank *ranks = moments_rank(&q->m, q->m.list.n, s);

	place_moments((struct placer){.q = q, .has_headings = true, .ranks = ranks});
	free(ranks);
	select_rows(q, (int)q->rows.n);
}

void sequence_free(struct sequence *q)
{
	moments_free(&q->m);
	vec_free(&q->items);
	vec_free(&q->rows);
}

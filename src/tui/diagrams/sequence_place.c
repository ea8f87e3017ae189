#include "tui/diagrams/sequence_place.h"

#include <stdlib.h>
#include <string.h>

#include "base/die.h"

/* What has been placed on one line. */
struct lane {
	int row;	 /* of the last word, arrival or message to a client */
	int process_row; /* of the last crash, start, pause or resume */
	int below_word, below_tails, below_heads; /* the row after the last of each */
	size_t open_word; /* 1 + the item that the next word may continue; 0: none */
	size_t ahead;	  /* no moment between the current one and this is still due on the line */
	size_t changed;	  /* the moment of the line's last change; for lane 0, of the last wall */
};

enum progress : uint8_t { UNPLACED, HAS_START, PLACED };

/* The state of a Raft message. */
struct arrow {
	size_t first_copy, next_copy; /* its broadcast, as a list that ends with NO_MOMENT */
	size_t item;		      /* 1 + the index of its newest item; 0: none */
	int sent_row;		      /* the first copy's: its sender's row when it left */
	enum progress progress;
};

struct placer {
	struct sequence *q;
	struct placement how;
	size_t now;		   /* the moment that is being read */
	const struct moment *last; /* it gives new rows their time and step */
	int floor;		   /* the first row of this instant */
	size_t instant;		   /* the first moment of this instant */
	int commit_row;		   /* of a leader's last commit */
	int current_rows;
	struct lane lanes[LANES_MAX];
	struct arrow *arrows; /* by moment */
};

static const struct moment *moment_at(const struct placer *p, size_t i)
{
	return &p->q->m.list.v[i];
}

/* Returns the moment at which moment i ends, or i if it has no end. */
static size_t end_of(const struct placer *p, size_t i)
{
	const struct moment *m = moment_at(p, i);

	return moment_is_raft_message(m) && !moment_is_in_flight(m) ? m->other : i;
}

static bool is_followed_in_flight(const struct placer *p, size_t i)
{
	return p->q->is_stepping && moment_is_in_flight(moment_at(p, i));
}

static bool is_current(const struct placer *p, size_t i)
{
	return moment_at(p, end_of(p, i))->record >= p->q->step_record ||
	       is_followed_in_flight(p, i);
}

static bool is_left_out(const struct placer *p, size_t i)
{
	enum { JOINED_PITCH = sizeof " append 2, fsync " };
	const struct moment *m = moment_at(p, i);
	enum sequence_detail detail = p->how.detail;

	if (end_of(p, i) < p->q->first || m->from > p->q->members || m->to > p->q->members ||
	    m->precedes_append)
		return true;
	if (p->how.ranks[i] >= RANK_FAILED_REQUEST)
		return false;
	if (m->covered && !m->commits &&
	    (p->q->pitch < JOINED_PITCH || detail == DETAIL_NO_ROUTINE))
		return true;
	enum sequence_detail least = m->is_ack ? DETAIL_ALL : DETAIL_NO_LATE_ACK;

	if (is_followed_in_flight(p, i) || (detail <= least && is_current(p, i)))
		return false;
	return m->minor || (detail == DETAIL_NO_ROUTINE && m->routine && p->how.has_election);
}

/* --- rows */

static struct sequence_row *row_at_index(struct placer *p, int row)
{
	const struct moment *m = p->last;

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

/* Lets the item's row take the gaps, and the importance of the item. */
static void occupy_row(struct placer *p, const struct sequence_item *item, unsigned gaps)
{
	const struct moment *m = moment_at(p, item->moment);
	struct sequence_row *row = row_at_index(p, item->row);
	bool is_start = item->part == ARROW_START;

	row->gaps |= gaps;
	row->rank = max_int(row->rank, is_start ? RANK_MINOR : (int)p->how.ranks[item->moment]);
	row->has_loss = row->has_loss || m->lost;
	if (!row->is_current &&
	    (is_start ? m->record >= p->q->step_record : is_current(p, item->moment))) {
		row->is_current = true;
		p->current_rows++;
	}
}

static void add_item(struct placer *p, struct sequence_item item, unsigned gaps)
{
	occupy_row(p, &item, gaps);
	vec_push(&p->q->items, item);
}

/* --- words */

void sequence_put_word(struct buf *out, const struct sequence *q, const struct sequence_item *item)
{
	const char *text = sequence_moment(q, item)->text;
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

static void add_word(struct placer *p, struct sequence_item item, unsigned gaps)
{
	const struct moment *m = moment_at(p, item.moment);
	struct lane *lane = &p->lanes[m->from];

	add_item(p, item, gaps);
	lane->row = item.row;
	lane->below_word = item.row + 1;
	if (m->change == CHANGE_PROCESS)
		lane->process_row = item.row;
	if (m->commits)
		p->commit_row = item.row;
}

/* "append 2" and "fsync 2" become "append 2, fsync", if that fits before the next line. */
static bool join_word(struct placer *p, size_t i)
{
	const struct sequence *q = p->q;
	const struct moment *m = &q->m.list.v[i];
	bool is_range = m->first_entry && m->first_entry < m->last_entry;

	if (!p->lanes[m->from].open_word || !m->stores || !m->last_entry || is_range)
		return false;
	const struct sequence_item *open = &q->items.v[p->lanes[m->from].open_word - 1];
	struct sequence_item item = {
	    .moment = i, .row = open->row, .x = open->x + word_columns(q, open), .joined = true};
	int end = m->from < q->members ? sequence_x(q, m->from + 1u) : q->columns;

	if (sequence_moment(q, open)->last_entry != m->last_entry ||
	    open->row != p->lanes[m->from].row || item.x + word_columns(q, &item) >= end)
		return false;
	add_word(p, item, 0);
	p->lanes[m->from].open_word = q->items.n;
	return true;
}

/* A change of role is below all that its member has sent.  A crash or pause is also below all that
 * it has received.  A client's word may follow from anything before it. */
static int first_row_of_word(const struct placer *p, const struct moment *m)
{
	const struct lane *lane = &p->lanes[m->from];
	int row = max_int(p->floor, m->from ? lane->row : (int)p->q->rows.n - 1);

	if (m->change != CHANGE_NONE)
		row = max_int(row, lane->below_tails);
	return m->change == CHANGE_PROCESS ? max_int(row, lane->below_heads) : row;
}

/* Right of a named client's line, a word would touch the next one. */
static int x_on_client_line(const struct sequence *q, const struct moment *m, int width)
{
	int x = sequence_client_x(q, m->client_line);

	return m->client_line ? max_int(x - width / 2, q->margin + 1) : x + 2;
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
	for (item.row = first_row_of_word(p, &q->m.list.v[i]);; item.row++) {
		bool is_right = fits_right && is_free(p, item.row, right);
		bool after_word = p->lanes[lane].open_word && item.row == p->lanes[lane].row;

		if (!is_right && (!fits_left || after_word || (span > 1 && fits_right) ||
				  !is_free(p, item.row, left)))
			continue;
		item.x = is_right ? x + 2 : x - 1 - width;
		if (!lane)
			item.x = x_on_client_line(q, &q->m.list.v[i], width);
		add_word(p, item, is_right ? right : left);
		p->lanes[lane].open_word = is_right ? q->items.n : 0;
		return;
	}
}

/* --- one arrow */

static unsigned gaps_of(const struct moment *m)
{
	return m->from < m->to ? gaps_between(m->from, m->to) : gaps_between(m->to, m->from);
}

/* The highest row in which the message can end. */
static int first_row_at_receiver(const struct placer *p, const struct moment *m)
{
	const struct lane *lane = &p->lanes[m->to];

	if (m->lost)
		return max_int(p->floor, lane->process_row);
	return max_int(max_int(p->floor, lane->row), m->to ? lane->below_word : 0);
}

/* What the receiver does next is not above the arrow's head. */
static void note_head(struct placer *p, const struct moment *m, int row)
{
	struct lane *lane = &p->lanes[m->to];

	lane->below_heads = max_int(lane->below_heads, row + 1);
	if (m->lost || moment_is_in_flight(m))
		return;
	lane->row = max_int(lane->row, row);
	lane->open_word = 0;
}

static void add_arrow(struct placer *p, struct sequence_item item)
{
	const struct moment *m = moment_at(p, item.moment);
	struct lane *sender = &p->lanes[m->from];

	add_item(p, item, gaps_of(m));
	sender->below_tails = max_int(sender->below_tails, item.row + 1);
	p->arrows[item.moment].item = p->q->items.n;
	p->arrows[item.moment].progress = item.part == ARROW_START ? HAS_START : PLACED;
	if (item.part != ARROW_START)
		note_head(p, m, item.row);
}

/* The message that tells a follower of a commit may be left out, so a reply looks at the commit itself. */
static void place_client_message(struct placer *p, size_t i)
{
	const struct moment *m = moment_at(p, i);
	struct lane *sender = &p->lanes[m->from];
	int row = m->request ? (int)p->q->rows.n : max_int(sender->row, p->commit_row);

	row = max_int(row, first_row_at_receiver(p, m));
	while (!is_free(p, row, gaps_of(m)))
		row++;
	add_arrow(p, (struct sequence_item){.moment = i, .row = row, .has_label = true});
	sender->row = row;
}

/* --- which copies of a broadcast are due */

static bool is_same_broadcast(const struct moment *a, const struct moment *b)
{
	return a->from == b->from && a->ms == b->ms && a->step == b->step &&
	       strcmp(a->text, b->text) == 0;
}

/* Only losses lie between the copies of a broadcast. */
static void link_broadcasts(struct placer *p)
{
	size_t previous = NO_MOMENT;
	unsigned receivers = 0;

	for (size_t i = 0; i < p->q->m.list.n; i++) {
		const struct moment *m = moment_at(p, i);

		if (m->kind == MOMENT_ARRIVAL && m->lost)
			continue;
		p->arrows[i] = (struct arrow){.first_copy = i, .next_copy = NO_MOMENT};
		if (moment_is_raft_message(m) && previous != NO_MOMENT &&
		    !(receivers >> m->to & 1) && is_same_broadcast(moment_at(p, previous), m)) {
			p->arrows[i].first_copy = p->arrows[previous].first_copy;
			p->arrows[previous].next_copy = i;
		} else {
			receivers = 0;
		}
		receivers |= 1U << m->to;
		previous = moment_is_raft_message(m) ? i : NO_MOMENT;
	}
}

static bool needs_row(const struct placer *p, size_t message)
{
	return p->arrows[message].progress != PLACED && !is_left_out(p, message);
}

/* Whether the moment has yet to be drawn on that member's line, other than as the tail of a Raft message.
 * A wall counts for all lines. */
static bool is_due_on_line(const struct placer *p, size_t i, unsigned member)
{
	const struct moment *m = moment_at(p, i);

	if (m->kind == MOMENT_WALL)
		return true;
	if (m->kind == MOMENT_ARRIVAL)
		return m->to == member && !m->lost && needs_row(p, m->other);
	return (m->from == member || m->to == member) && !moment_is_raft_message(m) &&
	       !is_left_out(p, i);
}

/* Whether something else must be drawn on the receiver's line before the message ends. */
static bool is_preceded(struct placer *p, size_t message)
{
	const struct moment *m = moment_at(p, message);
	size_t *ahead = &p->lanes[m->to].ahead;

	*ahead = max_size(*ahead, p->now);
	while (*ahead < m->other && !is_due_on_line(p, *ahead, m->to))
		++*ahead;
	return *ahead < m->other;
}

enum occasion : uint8_t { AT_END, BEFORE_CHANGE };

static bool is_due(struct placer *p, size_t copy, enum occasion occasion)
{
	size_t end = end_of(p, copy);

	if (!needs_row(p, copy))
		return false;
	if (occasion == BEFORE_CHANGE)
		return p->arrows[copy].progress == UNPLACED;
	return end == copy || end <= p->now ||
	       (moment_at(p, end)->ms == p->last->ms && !is_preceded(p, copy));
}

/* What a copy that is due is drawn as. */
static enum arrow_part part_of(struct placer *p, size_t copy)
{
	const struct moment *m = moment_at(p, copy);

	if (p->arrows[copy].progress == HAS_START)
		return ARROW_END;
	return m->lost || moment_is_in_flight(m) || !is_preceded(p, copy) ? ARROW_WHOLE
									  : ARROW_START;
}

/* --- the rows of a broadcast */

/* Returns nullptr if the message has no item. */
static struct sequence_item *item_of(const struct placer *p, size_t message)
{
	return p->arrows[message].item ? &p->q->items.v[p->arrows[message].item - 1] : nullptr;
}

static int first_row_of_copy(const struct placer *p, size_t copy, enum arrow_part part)
{
	const struct moment *m = moment_at(p, copy);
	int row = part == ARROW_END ? p->lanes[m->from].below_word
				    : p->arrows[p->arrows[copy].first_copy].sent_row;

	return max_int(row, part == ARROW_START ? p->floor : first_row_at_receiver(p, m));
}

/* Adds the item if its row, which has other copies of its broadcast, suits it. */
static bool join_row(struct placer *p, struct sequence_item item)
{
	const struct moment *m = moment_at(p, item.moment);
	struct sequence_item *labelled = nullptr;
	unsigned own = 0;

	for (size_t k = p->arrows[item.moment].first_copy; k != NO_MOMENT;
	     k = p->arrows[k].next_copy) {
		struct sequence_item *other = item_of(p, k);
		const struct moment *copy = moment_at(p, k);

		if (!other || other->row != item.row)
			continue;
		if (gaps_of(copy) & gaps_of(m) && copy->hits_wall != m->hits_wall)
			return false; /* one would pass the wall at which the other ends */
		own |= gaps_of(copy);
		if (other->has_label && (copy->to > m->from) == (m->to > m->from))
			labelled = other;
	}
	if (!is_free(p, item.row, gaps_of(m) & ~own))
		return false;
	item.has_label = !labelled || (moment_at(p, labelled->moment)->lost && !m->lost);
	if (labelled)
		labelled->has_label = !item.has_label;
	add_arrow(p, item);
	return true;
}

static bool join_broadcast(struct placer *p, size_t copy, enum arrow_part part)
{
	int first_row = first_row_of_copy(p, copy, part);

	for (size_t k = p->arrows[copy].first_copy; k != NO_MOMENT; k = p->arrows[k].next_copy) {
		const struct sequence_item *other = item_of(p, k);

		if (other && other->row >= first_row &&
		    join_row(
			p, (struct sequence_item){.moment = copy, .row = other->row, .part = part}))
			return true;
	}
	return false;
}

/* One drawing suffices if all that preceded the message has found room above its start. */
static bool complete_start(struct placer *p, size_t copy)
{
	struct sequence_item *start = item_of(p, copy);

	if (!start || start->row < first_row_at_receiver(p, moment_at(p, copy)))
		return false;
	start->part = ARROW_WHOLE;
	p->arrows[copy].progress = PLACED;
	occupy_row(p, start, 0);
	note_head(p, moment_at(p, copy), start->row);
	return true;
}

/* Returns the first free row that suits this copy and the later ones that are due. */
static int free_row_for(struct placer *p, size_t copy, enum occasion occasion)
{
	unsigned gaps = 0;
	int row = 0;

	for (size_t k = copy; k != NO_MOMENT; k = p->arrows[k].next_copy)
		if (is_due(p, k, occasion)) {
			gaps |= gaps_of(moment_at(p, k));
			row = max_int(row, first_row_of_copy(p, k, part_of(p, k)));
		}
	while (!is_free(p, row, gaps))
		row++;
	return row;
}

/* Places those copies of the message's broadcast that are due. */
static void place_broadcast(struct placer *p, size_t message, enum occasion occasion)
{
	for (size_t k = p->arrows[message].first_copy; k != NO_MOMENT; k = p->arrows[k].next_copy) {
		if (!is_due(p, k, occasion) || complete_start(p, k))
			continue;
		enum arrow_part part = part_of(p, k);

		if (!join_broadcast(p, k, part))
			add_arrow(p, (struct sequence_item){.moment = k,
							    .row = free_row_for(p, k, occasion),
							    .part = part,
							    .has_label = true});
	}
}

/* Whether a copy of the message's broadcast that is not lost has yet to get its row. */
static bool has_surviving_copy(const struct placer *p, size_t message)
{
	for (size_t k = p->arrows[message].first_copy; k != NO_MOMENT; k = p->arrows[k].next_copy)
		if (!moment_at(p, k)->lost && needs_row(p, k))
			return true;
	return false;
}

/* --- reading the moments */

static void place_messages_in_flight(struct placer *p)
{
	for (; p->instant < p->now; p->instant++)
		if (moment_is_in_flight(moment_at(p, p->instant)) && needs_row(p, p->instant))
			place_broadcast(p, p->instant, AT_END);
}

/* Places the lost copies that wait: those to that member or, for lane 0, all. */
static void place_losses(struct placer *p, unsigned lane)
{
	for (size_t i = p->lanes[lane].changed; i < p->now; i++) {
		const struct moment *m = moment_at(p, i);

		if (m->kind == MOMENT_ARRIVAL && m->lost && (!lane || m->to == lane) &&
		    needs_row(p, m->other))
			place_broadcast(p, m->other, AT_END);
	}
}

/* A change that is older than the diagram leaves only the ends of the member's messages. */
static void place_sent_messages(struct placer *p, unsigned member)
{
	for (size_t i = p->lanes[member].changed; i < p->now; i++) {
		const struct moment *m = moment_at(p, i);

		if (!moment_is_raft_message(m) || m->from != member || !needs_row(p, i))
			continue;
		if (p->now < p->q->first)
			p->arrows[i].progress = HAS_START;
		else
			place_broadcast(p, i, BEFORE_CHANGE);
	}
	p->lanes[member].changed = p->now;
}

/* A new time starts below all earlier rows.  So does a new step, unless it continues a request. */
static void advance_floor(struct placer *p, const struct moment *m)
{
	const struct moment *last = p->last;
	uint64_t step_record = p->q->step_record;
	bool new_step = !last || last->step != m->step;
	bool continues =
	    !p->how.has_headings &&
	    (m->stores || m->reply || moment_is_raft_message(m) || m->kind == MOMENT_ARRIVAL);
	bool begins_current = last && last->record < step_record && m->record >= step_record;
	bool new_instant = !last || last->ms != m->ms || m->kind == MOMENT_WALL;

	if (new_instant || ((new_step || begins_current) && !continues)) {
		/* While stepping, a row for them here would move what follows once they arrive. */
		if (new_instant || !p->q->is_stepping || p->how.has_headings)
			place_messages_in_flight(p);
		p->floor = (int)p->q->rows.n;
		for (unsigned i = 0; i < LANES_MAX; i++)
			p->lanes[i].open_word = 0;
	}
	p->last = m;
	if (new_step && p->how.has_headings && m->step)
		row_at_index(p, p->floor++)->begins_step = true;
}

static void read_send(struct placer *p, const struct moment *m)
{
	p->arrows[p->now].sent_row = p->lanes[m->from].row;
	if (moment_is_in_flight(m) && needs_row(p, p->now))
		advance_floor(p, m);
}

static void read_end(struct placer *p, const struct moment *end)
{
	if (!needs_row(p, end->other))
		return;
	advance_floor(p, end);
	if (!end->lost || !has_surviving_copy(p, end->other))
		place_broadcast(p, end->other, AT_END);
}

static void read_wall(struct placer *p, const struct moment *m)
{
	place_losses(p, 0);
	p->lanes[0].changed = p->now;
	advance_floor(p, m);
	add_item(p, (struct sequence_item){.moment = p->now, .row = p->floor}, ~0U);
}

static void read_word(struct placer *p, const struct moment *m)
{
	if (m->change != CHANGE_NONE)
		place_losses(p, m->from);
	advance_floor(p, m);
	if (m->change != CHANGE_NONE)
		place_sent_messages(p, m->from);
	place_word(p, p->now);
}

static void read_moment(struct placer *p)
{
	const struct moment *m = moment_at(p, p->now);

	if (p->now < p->q->first) {
		if (m->change != CHANGE_NONE)
			place_sent_messages(p, m->from);
	} else if (m->kind == MOMENT_ARRIVAL) {
		read_end(p, m);
	} else if (moment_is_raft_message(m)) {
		read_send(p, m);
	} else if (is_left_out(p, p->now)) {
		return;
	} else if (m->kind == MOMENT_WALL) {
		read_wall(p, m);
	} else if (m->kind == MOMENT_WORD) {
		read_word(p, m);
	} else {
		advance_floor(p, m);
		place_client_message(p, p->now);
	}
}

int sequence_place(struct sequence *q, struct placement how)
{
	struct placer p = {
	    .q = q, .how = how, .arrows = xcalloc(q->m.list.n + 1, sizeof *p.arrows)};

	q->items.n = q->rows.n = 0;
	link_broadcasts(&p);
	for (; p.now < q->m.list.n; p.now++)
		read_moment(&p);
	place_messages_in_flight(&p);
	free(p.arrows);
	return p.current_rows;
}

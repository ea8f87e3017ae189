/* Chooses the moments, the level of detail and the rows of the sequence diagram (sequence.h). */
#include "tui/diagrams/sequence.h"

#include <stdlib.h>

#include "base/die.h"
#include "tui/diagrams/highlight.h"
#include "tui/diagrams/sequence_causes.h"
#include "tui/diagrams/sequence_clients.h"
#include "tui/diagrams/sequence_place.h"

enum {
	PITCH_MIN = 6,
	PITCH_MAX = 34,
	EARLIER_MOMENTS = 150,
	MOMENTS_MAX = 600,
	TRACE_RECORDS = 16384
};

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

/* Sets the columns of the lines.  Named clients get what the members do not need for their words. */
static void place_lines(struct sequence *q, const struct scene *s, int columns)
{
	enum { CLOCK_COLUMNS = 8, MEMBER_PITCH = 18 };

	q->members = s->w->nmembers;
	q->columns = columns;
	q->left = q->margin = columns >= COLUMNS_STANDARD ? CLOCK_COLUMNS : 1;
	sequence_add_clients(q, s, columns - q->margin - (int)(q->members + 1) * MEMBER_PITCH);
	q->pitch = max_int(pitch_for(q->members, columns, q->left), 2);
}

/* Places the moments with the most detail that fits in `rows`, and returns the rows of the step. */
static int place_fitting(struct sequence *q, struct placement how, int rows)
{
	for (how.detail = DETAIL_ALL;; how.detail++) {
		int needed = sequence_place(q, how);

		if (needed <= rows || how.detail == DETAIL_NO_ROUTINE || q->is_all_minor)
			return needed;
	}
}

/* Places the step, after at most so many earlier moments, and returns the rows that it takes. */
static int place_step(struct sequence *q, const struct scene *s, size_t earlier, int columns,
		      int rows)
{
	struct record_span span = timeline_span(s);
	struct placement how = {0};
	bool shows_renewals = s->renews || s->is_quiet || (s->is_free_play && scene_is_stepping(s));
	size_t current;

	moments_of_scene(&q->m, s, span.end ? MOMENTS_LOOK_BACK : 0, !shows_renewals);
	moments_end_at(&q->m, span.end);
	moments_highlight(&q->m, s);
	place_lines(q, s, columns);
	q->step_record = span.first;
	q->is_all_minor = true;
	for (current = q->m.list.n; current && q->m.list.v[current - 1].record >= span.first;
	     current--) {
		const struct moment *m = &q->m.list.v[current - 1];

		how.has_election = how.has_election || m->look == LOOK_CANDIDATE;
		q->is_all_minor = q->is_all_minor && (m->minor || m->kind == MOMENT_ARRIVAL);
	}
	q->first = current > earlier ? current - earlier : 0;
	if (q->m.list.n - q->first > MOMENTS_MAX)
		q->first = q->m.list.n - MOMENTS_MAX;
	enum moment_rank *ranks = moments_rank(&q->m, current, s);

	how.ranks = ranks;
	/* Without the minor moments, the newest one could be placed above its cause. */
	int needed = place_fitting(q, how, scene_tells_one_event(s) ? ANY_ROWS : rows);

	free(ranks);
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

	*q = (struct sequence){.is_stepping = scene_follows_flights(s)};
	int needed = place_step(q, s, is_whole ? EARLIER_MOMENTS : (size_t)rows * MOMENTS_A_ROW,
				columns, rows);

	/* Without steps, as in `show members`, all rows would count as one earlier step. */
	if (is_whole && player_step_number(s->p) && needed <= rows && !lacks_start(q, s))
		keep_whole_steps(q, rows);
	else
		select_rows(q, rows);
	spread_rows(q, rows);
	sequence_mark_omissions(q, player_trace(s->p));
}

void sequence_of_trace(struct sequence *q, const struct scene *s, int columns)
{
	*q = (struct sequence){.is_stepping = scene_follows_flights(s)};
	moments_of_scene(&q->m, s, TRACE_RECORDS, false);
	moments_highlight(&q->m, s);
	place_lines(q, s, columns);
	enum moment_rank *ranks = moments_rank(&q->m, q->m.list.n, s);

	sequence_place(q, (struct placement){.has_headings = true, .ranks = ranks});
	free(ranks);
	select_rows(q, (int)q->rows.n);
	sequence_mark_omissions(q, player_trace(s->p));
}

void sequence_free(struct sequence *q)
{
	for (; q->nclients; q->nclients--)
		free(q->clients[q->nclients].name);
	moments_free(&q->m);
	vec_free(&q->items);
	vec_free(&q->rows);
}

#include "tui/screen/free_play_claims.h"

#include "tui/diagrams/sequence.h"
#include "tui/panes/exercise/exercise.h"
#include "tui/panes/parts.h"
#include "tui/panes/store/store.h"
#include "tui/panes/watch_overview.h"

/* A put takes five rows, one that is forwarded or watched six to eight, and an election more. */
static int timeline_rows(int rows)
{
	return rows < 30 ? SEQUENCE_ROWS_OF_A_PUT : max_int(6, 8 + (rows - 40) * 2 / 3);
}

/* The rows in which WATCH may draw boxes and the details of leases. */
static int rich_watch_rows(int rows)
{
	return rows < ROWS_TALL ? 0 : 4 + (rows - 40) / 2;
}

static struct row_claim claim_of_timeline(const struct scene *s, const struct held_rows *held,
					  int rows)
{
	enum { WINDOW = SEQUENCE_ROWS_OF_A_PUT };
	int usual = held ? held->timeline : timeline_rows(rows);

	if (!sequence_is_whole_or_absent(s))
		return (struct row_claim){WINDOW, timeline_rows(rows), 0, WINDOW - 1};
	return (struct row_claim){0, usual, 0, min_int(timeline_rows(rows), WINDOW + 1)};
}

/* Whether the command was typed for its output.  The panes show what a write or a wait prints, and STORY
 * explains an error. */
static bool is_query(const struct scene *s)
{
	if (player_shell(s->p)->exit_status)
		return false;
	return s->call ? !request_is_write(s->call->req) : s->w->events == s->mark.events;
}

static int usual_client_rows(int rows)
{
	return max_int(2, (rows - 32) / 4);
}

static void claim_for_client(struct row_claim *claim, const struct scene *s, int rows)
{
	int needed = is_query(s) || program_listing_rows(s) ? claim->least : 0;

	*claim = (struct row_claim){.least = max_int(usual_client_rows(rows), needed)};
}

void claim_for_free_play(struct layout_wants *w, const struct scene *s, int columns, int rows)
{
	const struct view *v = s->v;
	bool is_held = v->held.columns == columns && v->held.rows == rows && !v->subject;
	const struct held_rows *held = is_held ? &v->held : NULL;
	struct row_claim *watch = &w->rows[PART_WATCH];

	w->is_free_play = true;
	w->subject = v->subject ? w->subject : PART_STRIP;
	*watch = watch_overview_claim(s);
	if (held) /* it keeps the row of one thing that has ended, even if a key lacks one */
		watch->useful += held->watch > watch->useful;
	if (w->subject != PART_WATCH)
		watch->most =
		    max_int(min_int(watch->most, rich_watch_rows(rows)), held ? held->watch : 0);
	if (s->subject != SUBJECT_DISK && s->subject != SUBJECT_LATENCY)
		w->rows[PART_STORE] = store_overview_claim(s);
	if (sequence_fits(s->w->nmembers, columns) && !v->zoom)
		w->rows[PART_SEQUENCE] = claim_of_timeline(s, held, rows);
	if (w->subject == PART_WATCH ||
	    w->subject == PART_STORE) /* the user has chosen that layout */
		w->rows[w->subject].useful = w->rows[w->subject].most;
	w->rows[PART_HINT].least = w->rows[PART_HINT].most && rows >= ROWS_TALL;
	w->rows[PART_STORY].least--; /* a thing may take one of its rows */
	claim_for_client(&w->rows[PART_CLIENT], s, rows);
}

void hold_rows(struct held_rows *held, const struct scene *s)
{
	const struct layout *l = &s->l;
	bool has_lent_rows = !l->two_columns && l->body[PANE_CLIENT].h > usual_client_rows(l->rows);

	if (has_lent_rows || !sequence_is_whole_or_absent(s) || s->selection.kind ||
	    s->v->subject || s->v->welcome || !l->body[PANE_MEMBERS].h)
		return;
	*held = (struct held_rows){.columns = l->frame.w - 2 * l->framed,
				   .rows = l->rows,
				   .timeline = l->part[PART_SEQUENCE].h,
				   .watch = l->body[PANE_WATCH].h};
}

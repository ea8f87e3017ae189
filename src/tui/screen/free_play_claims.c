#include "tui/screen/free_play_claims.h"

#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "tui/diagrams/sequence.h"
#include "tui/panes/exercise/exercise.h"
#include "tui/panes/parts.h"
#include "tui/panes/store/store.h"
#include "tui/panes/watch_overview.h"

enum { ROWS_FRAMED = 30 };
enum { SMALL_TIMELINE_ROWS = 3 }; /* with the members' names */

/* A put takes five rows, one that is forwarded or watched six to eight, and an election more.  The timeline
 * gains the odd rows from 33 to 41, and two of every three from 45 on. */
static int timeline_rows(int rows)
{
	if (rows < ROWS_FRAMED)
		return SEQUENCE_ROWS_OF_A_PUT;
	if (rows < 45)
		return clamp_int(6 + (rows - 31) / 2, 6, SEQUENCE_ROWS_OF_AN_ELECTION);
	return 8 + (rows - 40) * 2 / 3;
}

/* The rows in which WATCH may draw boxes and the details of leases. */
static int rich_watch_rows(int rows)
{
	return rows < ROWS_TALL ? 0 : 4 + (rows - 40) / 2;
}

static struct row_claim claim_of_timeline(int rows)
{
	return (struct row_claim){.useful = SMALL_TIMELINE_ROWS,
				  .most = timeline_rows(rows),
				  .at_once = SMALL_TIMELINE_ROWS};
}

/* In an exercise, and in a layout for another subject, it gets only spare rows. */
static bool is_timeline_optional(const struct scene *s)
{
	if (scene_is_stepping(s))
		return false;
	return s->v->subject ? s->v->subject != SUBJECT_RAFT : player_exercise(s->p) != NULL;
}

/* An empty pane may have only its title.  From ROWS_SPACED on, its blank rows come after the keys.
 * held: its rows in the last picture. */
static struct row_claim claim_of_watch(const struct scene *s, int held, int rows)
{
	struct row_claim claim = watch_overview_claim(s);

	if (!claim.useful && rows < ROWS_SPACED)
		return (struct row_claim){.most = rows >= ROWS_FRAMED};
	claim.least = min_int(claim.least, claim.useful);
	claim.most = max_int(min_int(claim.most, rich_watch_rows(rows)), held);
	if (rows < ROWS_SPACED) /* it keeps the row of one thing that has ended */
		claim.useful += held > claim.useful;
	else /* for the first watcher and lease */
		claim.most = max_int(claim.most, is_timeline_optional(s) ? 1 : 2);
	return claim;
}

static struct row_claim claim_of_store(const struct scene *s, bool is_subject)
{
	struct row_claim claim = store_overview_claim(s);

	if (is_subject)
		claim.most = ANY_ROWS;
	return claim;
}

/* These commands print the results of the other members even if they fail for one. */
static bool reports_on_each_member(const struct command_row *row)
{
	return row == &cmd_endpoint_status || row == &cmd_endpoint_health ||
	       row == &cmd_endpoint_hashkv;
}

/* Whether the command was typed for its output.  The panes show what a write or a wait prints, and STORY
 * explains an error. */
static bool is_query(const struct scene *s)
{
	const struct shell *sh = player_shell(s->p);

	if (reports_on_each_member(player_command_row(s->p)))
		return true;
	if (sh->exit_status || player_command_row(s->p) == &cmd_stepping)
		return false;
	if (player_has_finished_stepping(s->p) && sh->account.command.error.text.n)
		return false;
	return s->call ? !request_is_write(s->call->req) : s->w->events == s->mark.events;
}

/* CLIENT gains a row at 44, 50, 56 and so on, where the timeline gains none. */
static int usual_client_rows(int rows)
{
	return max_int(2, (rows - 26) / 6);
}

int earlier_commands_of_step(const struct player *p)
{
	enum { COUNTED_MAX = 6 };
	size_t end = player_inputs_begun(p);
	int commands = 0;

	for (size_t i = player_step_input(p); i < end && commands <= COUNTED_MAX; i++)
		commands += player_input_at(p, i).text != NULL;
	return max_int(commands - 1, 0);
}

static void claim_for_client(struct layout_wants *w, const struct scene *s, int rows)
{
	enum { COMMAND_AND_TWO_REPLIES = 3 };
	struct row_claim *claim = &w->rows[PART_CLIENT];
	/* After a failure, the timeline needs the row. */
	bool shows_two_replies = w->has_several_replies && !player_shell(s->p)->exit_status;
	int needed = is_query(s) || program_listing_rows(s) ? claim->least
		     : shows_two_replies		    ? COMMAND_AND_TWO_REPLIES
							    : 0;
	bool gains_row =
	    rows >= ROWS_FRAMED && player_is_lesson(s->p) && earlier_commands_of_step(s->p);
	int least = max_int(usual_client_rows(rows) + gains_row, needed);

	*claim = (struct row_claim){.least = least + s->v->extra_client_rows};
}

/* A marked thing may take one of the rows of STORY, unless an author's text needs it. */
static void claim_for_story(struct row_claim *claim, const struct scene *s, int columns)
{
	claim->least--;
	if (player_narration(s->p)[0] || player_next_question(s->p)[0])
		claim->least = clamp_int(story_rows(s, columns), claim->least, claim->most);
}

void claim_for_free_play(struct layout_wants *w, const struct scene *s, int columns, int rows)
{
	const struct view *v = s->v;
	bool is_held = v->held.columns == columns && v->held.rows == rows && !v->subject;
	int held = is_held ? v->held.watch : 0;

	w->is_free_play = true;
	w->subject = v->subject ? w->subject : PART_STRIP;
	w->rows[PART_WATCH] =
	    w->subject == PART_WATCH ? watch_overview_claim(s) : claim_of_watch(s, held, rows);
	if (s->subject != SUBJECT_DISK && s->subject != SUBJECT_LATENCY) {
		w->rows[PART_STORE] = claim_of_store(s, w->subject == PART_STORE);
		w->store_rows = w->subject == PART_STORE ? 0 : store_overview_rows(s);
	}
	if (sequence_fits(s->w->nmembers, columns) && !v->zoom)
		w->rows[PART_SEQUENCE] = claim_of_timeline(rows);
	if (v->subject) /* the user has chosen that layout */
		w->rows[w->subject].useful = w->rows[w->subject].most;
	if (is_timeline_optional(s)) {
		w->rows[PART_SEQUENCE].useful = 0;
		w->rows[PART_STORE].useful = w->rows[PART_STORE].most;
	}
	w->rows[PART_HINT].least = w->rows[PART_HINT].most && rows >= ROWS_TALL;
	claim_for_story(&w->rows[PART_STORY], s, columns);
	claim_for_client(w, s, rows);
}

void hold_rows(struct held_rows *held, const struct scene *s)
{
	const struct layout *l = &s->l;
	bool has_lent_rows = !l->two_columns && l->body[PANE_CLIENT].h > usual_client_rows(l->rows);

	if (has_lent_rows || !s->is_free_play || s->v->zoom || scene_is_stepping(s) ||
	    s->selection.kind || s->v->subject || s->v->welcome || !l->body[PANE_MEMBERS].h)
		return;
	*held = (struct held_rows){
	    .columns = l->frame.w - 2 * l->framed, .rows = l->rows, .watch = l->body[PANE_WATCH].h};
}

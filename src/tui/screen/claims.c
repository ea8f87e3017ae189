#include "tui/screen/claims.h"

#include "tui/diagrams/sequence.h"
#include "tui/model/observation.h"
#include "tui/panes/endpoints/endpoints.h"
#include "tui/panes/exercise/exercise.h"
#include "tui/panes/kube/kubernetes.h"
#include "tui/panes/parts.h"
#include "tui/panes/store/gauges.h"
#include "tui/panes/store/store.h"
#include "tui/panes/watch_overview.h"
#include "tui/screen/free_play_claims.h"

/* What the claims depend on. */
struct occasion {
	const struct scene *s;
	struct outline o;
	int columns;
	bool large; /* the screen has a frame */
	bool kube;
};

/* Real clients and Kubernetes change the counts all the time, so the claims assume usual ones. */
static void assume_counts(struct outline *o, const struct scene *s)
{
	o->keys = o->watchers = 3;
	o->leases = 4;
	o->writes = 6;
	o->gauges = max_int(o->gauges, store_gauge_count(s));
}

static struct row_claim claim_of_store(const struct occasion *n)
{
	enum { HEADING = 1, KEYS_MAX = 8, ROWS_MAX = 12 };
	const struct outline *o = &n->o;
	int keys = clamp_int(o->keys, 1, KEYS_MAX), writes = clamp_int(o->writes, 1, ROWS_MAX);
	int notes = 1 + o->gauges + (o->clients > 1 ? min_int(o->clients, 3) : 0);
	int all = keys + notes + HEADING + writes;
	int most = all + (n->s->subject == SUBJECT_STORE) * keys;

	if (o->subject == SUBJECT_DISK || o->subject == SUBJECT_LATENCY)
		return (struct row_claim){6, 8, 9, 0};
	if (n->kube || n->s->w->sole_endpoint)
		return (struct row_claim){o->subject == SUBJECT_RAFT ? 3 : 4, 8, 14, 0};
	if (o->subject == SUBJECT_STORE)
		return (struct row_claim){4, all, most, 0};
	return (struct row_claim){
	    min_int(keys, 2 + n->large) + (o->subject != SUBJECT_RAFT),
	    min_int(keys, 3) + o->gauges + (o->subject == SUBJECT_RAFT ? 1 : 3), most, 0};
}

static struct row_claim claim_of_watch(const struct occasion *n)
{
	enum { BOX = 4, CHART = 3, LEVELS = 4, ROWS_MAX = 6 };
	const struct outline *o = &n->o;
	int watchers = min_int(o->watchers, ROWS_MAX), leases = min_int(o->leases, ROWS_MAX);
	int cache = o->informers ? min_int(o->keys, 4) : 0;
	int boxes = watchers == 1   ? BOX + max_int(cache - 1, 0)
		    : watchers == 2 ? 2 * BOX
				    : watchers + 2 * !!watchers;
	int chart = o->has_fixed_layout && o->has_faults && leases ? CHART : 0;
	int lines = max_int(watchers + leases, 1), most = boxes + 3 * leases;

	if (n->kube)
		return (struct row_claim){o->subject == SUBJECT_LEASE	? 4
					  : o->subject == SUBJECT_WATCH ? 3
									: 2,
					  4, 8, 0};
	if (o->subject == SUBJECT_WATCH)
		return (struct row_claim){3, boxes + leases, most + 1, 0};
	if (o->subject == SUBJECT_LEASE)
		return (struct row_claim){min_int(lines + chart, 4), lines + leases + chart,
					  most + chart + (chart ? LEVELS : 0), 0};
	if (!o->has_fixed_layout)
		return (struct row_claim){3, lines, most, 0};
	return (struct row_claim){1, min_int(lines, 3), most, 0};
}

/* Where Raft is not the subject, the diagram takes only rows that would stay blank. */
static struct row_claim claim_of_sequence(const struct occasion *n, int rows)
{
	enum { LEAST = 4, USEFUL = 8, SPARE = 10, SPARE_MOST = 14 };
	const struct outline *o = &n->o;
	const struct scene *s = n->s;
	int gap = rows >= ROWS_SPACED;

	if (s->w->sole_endpoint || !sequence_fits(s->w->nmembers, n->columns))
		return (struct row_claim){0};
	if (s->v->zoom && s->v->focus == PANE_MEMBERS)
		return (struct row_claim){0, 0, ANY_ROWS, LEAST};
	if (n->kube && !s->v->clients)
		return (struct row_claim){0};
	if (o->subject == SUBJECT_RAFT || (n->large && !o->has_fixed_layout))
		return (struct row_claim){LEAST, USEFUL + gap, ANY_ROWS, LEAST - 1};
	return o->has_faults ? (struct row_claim){0, USEFUL + gap, ANY_ROWS, LEAST}
			     : (struct row_claim){0, 0, SPARE_MOST, SPARE};
}

/* In a lesson on leases, their charts would take the rows in which the timeline and the store show what
 * an expiry does. */
static void claim_for_lease_lesson(struct layout_wants *w, int rows)
{
	enum { WATCH_ROWS = 8, STORE_ROWS = 4 };
	struct row_claim *watch = &w->rows[PART_WATCH], *timeline = &w->rows[PART_SEQUENCE];
	bool loses_rows = watch->useful > WATCH_ROWS;

	watch->useful = min_int(watch->useful, WATCH_ROWS);
	watch->most = min_int(watch->most, max_int(WATCH_ROWS, (rows - WATCH_ROWS) / 3));
	if (rows >= ROWS_TALL && timeline->most)
		*timeline = (struct row_claim){SEQUENCE_ROWS_OF_A_PUT, timeline->useful, ANY_ROWS,
					       SEQUENCE_ROWS_OF_A_PUT};
	else if (loses_rows)
		w->rows[PART_STORE].least = max_int(w->rows[PART_STORE].least, STORE_ROWS);
}

/* What the user has selected needs rows even where a script's plan has none for it. */
static void claim_for_selection(struct layout_wants *w, const struct occasion *n)
{
	enum { ANSWER_ROWS_MAX = 4 };
	const struct scene *s = n->s;
	int commands = (int)s->ninputs;

	w->rows[PART_CLIENT].least = max_int(
	    w->rows[PART_CLIENT].least, min_int(commands + n->large, ANSWER_ROWS_MAX - !n->large));
	w->rows[PART_WATCH].least =
	    max_int(w->rows[PART_WATCH].least, watch_overview_claim(s).least);
	w->rows[PART_STORE].least =
	    max_int(w->rows[PART_STORE].least, store_overview_claim(s).least);
	w->rows[PART_STORY].least =
	    max_int(w->rows[PART_STORY].least, min_int(story_rows(s, n->columns), ANSWER_ROWS_MAX));
}

/* With Kubernetes the writers have lanes: in MEMBERS, or on a small screen in CLIENT. */
static void claim_for_kubernetes(struct layout_wants *w, const struct occasion *n)
{
	enum { LANES = 6, ALL_LANES = 10, EVENTS_STORE = 2, CLIENT_USEFUL = 4 };
	const struct scene *s = n->s;

	if (!n->large)
		w->rows[PART_STRIP] = (struct row_claim){s->w->sole_endpoint != 0, 0, 1, 0};
	if (s->w->sole_endpoint || s->v->clients)
		return;
	if (n->o.has_events_store && n->o.has_fixed_layout)
		w->rows[PART_EVENTS_STORE].least = EVENTS_STORE;
	if (!s->v->zoom && members_share_a_row(s))
		w->rows[PART_LOGS] = (struct row_claim){1, 1, 1, 0};
	if (n->large) {
		w->rows[PART_CLIENT].least =
		    max_int(w->rows[PART_CLIENT].least, n->o.has_fixed_layout ? 0 : LANES);
		w->rows[PART_CLIENT].useful = min_int(w->rows[PART_CLIENT].useful, CLIENT_USEFUL);
		w->rows[PART_WRITERS] = (struct row_claim){WRITER_LANES_LEAST_ROWS, LANES,
							   ALL_LANES, WRITER_LANES_LEAST_ROWS};
		w->subject = PART_WRITERS;
		return;
	}
	w->rows[PART_CLIENT].least = max_int(w->rows[PART_CLIENT].least, LANES - 1);
	w->rows[PART_CLIENT].useful = max_int(w->rows[PART_CLIENT].useful, LANES);
	w->subject = PART_CLIENT;
}

/* A real cluster has no logs to show.  The keys get the spare rows, unless WATCH has the focus. */
static void claim_for_observed(struct layout_wants *w, const struct occasion *n, int rows)
{
	enum { CARD_ROWS = 6, CARD_COLUMNS = 22 };
	const struct observation *seen = observation_of(n->s->w);
	int members = (int)seen->nmembers;
	int details = members * CARD_COLUMNS <= n->columns ? CARD_ROWS : members;

	w->rows[PART_LOGS] = (struct row_claim){members, members + (n->large ? details : 0), 0, 0};
	w->rows[PART_SEQUENCE] = (struct row_claim){0};
	w->rows[PART_CLIENT] =
	    seen->command ? (struct row_claim){2, 4, 0, 0} : (struct row_claim){1, 1, 0, 0};
	w->rows[PART_STORE] = (struct row_claim){3, 5, ANY_ROWS, 0};
	w->rows[PART_WATCH] = (struct row_claim){3, 5, rows / 3, 0};
	w->subject = n->s->v->focus == PANE_STORE ? PART_STORE : PART_LOGS;
	if (n->s->v->focus == PANE_WATCH)
		w->rows[PART_WATCH].most = ANY_ROWS;
}

/* A counterexample is read whole, so it takes the rows of the other panes. */
static void claim_for_counterexample(struct layout_wants *w, const struct scene *s)
{
	enum { GOALS_ROWS = 3 };
	int all = program_listing_rows(s);

	w->rows[PART_CLIENT] = (struct row_claim){program_listing_least_rows(s), all, all, 0};
	w->rows[PART_STRIP].least = w->rows[PART_SEQUENCE].least = 0;
	w->rows[PART_WATCH].least = w->rows[PART_STORE].least = 1;
	w->rows[PART_STORY].least = GOALS_ROWS;
	w->hides_idle_panes = !s->selection.kind;
	w->subject = PART_CLIENT;
}

/* A lesson's introduction is read whole, and so is its narration with the answer of a quiz. */
static void claim_for_long_story(struct layout_wants *w, const struct scene *s, int columns,
				 int rows)
{
	struct row_claim *claim = &w->rows[PART_STORY];
	struct layout trial; /* gives STORY's width, which does not depend on its height */

	layout_cut(&trial, columns, rows, w);
	if (trial.micro)
		return;
	int needed = story_rows(s, trial.body[PANE_STORY].w);

	claim->least =
	    max_int(claim->least, trial.two_columns ? needed : min_int(needed, rows / 3));
}

static enum layout_part part_of(enum subject subject)
{
	if (subject == SUBJECT_RAFT)
		return PART_SEQUENCE;
	return subject == SUBJECT_WATCH || subject == SUBJECT_LEASE ? PART_WATCH : PART_STORE;
}

struct layout_wants claims_of(const struct scene *s, int columns, int rows)
{
	const struct view *v = s->v;
	struct occasion n = {.s = s, .o = s->outline};
	int members = (int)s->w->nmembers, story = columns < COLUMNS_STANDARD || v->notes ? 6 : 3;

	n.large = layout_for(columns, rows) >= LAYOUT_LARGE &&
		  (v->layout == LAYOUT_AUTO || v->layout >= LAYOUT_LARGE);
	n.columns = columns - 2 * n.large;
	n.kube = s->kube || (n.o.has_kube && n.o.has_fixed_layout && s->w->sole_endpoint);
	if (!n.o.has_fixed_layout)
		assume_counts(&n.o, s);
	if (v->subject)
		n.o.subject = v->subject;

	struct layout_wants w = {.subject = part_of(n.large && !n.o.has_fixed_layout && !v->subject
							? SUBJECT_WATCH
							: n.o.subject),
				 .zoom = v->zoom ? v->focus : PANE_STAGE,
				 .choice = v->layout};

	w.rows[PART_STRIP] = (struct row_claim){1, 1, 1, 0};
	w.rows[PART_PROXIES].least = endpoint_rows_above(s->w);
	w.rows[PART_SEQUENCE] = claim_of_sequence(&n, rows);
	w.rows[PART_LOGS] = (struct row_claim){members, members, members, 0};
	w.rows[PART_EVENTS_STORE].least = endpoint_rows_below(s->w);
	w.rows[PART_WATCH] = claim_of_watch(&n);
	w.rows[PART_STORE] = claim_of_store(&n);
	w.rows[PART_STORY] = (struct row_claim){story, story, story + n.large, 0};
	w.rows[PART_HINT].most = n.large;
	client_measure(s, n.columns, &w);
	if (s->is_free_play)
		claim_for_free_play(&w, s, n.columns, rows);
	else if (n.large && n.o.has_fixed_layout && n.o.subject == SUBJECT_LEASE && !n.kube)
		claim_for_lease_lesson(&w, rows);
	if (s->selection.kind)
		claim_for_selection(&w, &n);
	else if (player_is_lesson(s->p) && (!player_step_number(s->p) || v->quiz))
		claim_for_long_story(&w, s, columns, rows);
	if (player_exercise(s->p))
		goals_measure(s, n.columns, &w);
	if (program_listing_least_rows(s))
		claim_for_counterexample(&w, s);
	if (n.kube)
		claim_for_kubernetes(&w, &n);
	if (observation_of(s->w))
		claim_for_observed(&w, &n, rows);
	return w;
}

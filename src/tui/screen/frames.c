#include "tui/screen/frames.h"

#include <stdlib.h>

#include "base/die.h"
#include "tui/model/caption/caption.h"

/* Durations in frames, at the slowest pace. */
enum {
	TRAVEL = 13,
	MINOR_TRAVEL = 6,
	CLIENT_TRAVEL = 8,
	SUBJECT_BEAT = 16, /* an event, a lookup or a keep-alive that the step is about */
	SIDE_BEAT = 6,	   /* one that it is not about */
	GLANCE = 3,
	HOLD = 6,
	LONG_HOLD = 14,
	CLOCK_MAX = 40
};
/* A pace divides the durations.  From PACE_BRIEF on, minor and routine moments take no time. */
enum { PACE_BRIEF = 2, PACE_MAX = 4 };
enum { TRIPS_MAX = 16, CLOCK_FRAME_MS = 50 };

struct trip {
	struct token token;
	int64_t sent_ms, arrives_ms; /* INT64_MAX: it does not arrive in this step */
};

struct planner {
	struct frames *f;
	const struct scene *end;
	const struct sequence *q;
	const bool *is_drawn; /* by moment */
	bool follows_raft;    /* else a write is only a cell that changes its colour */
	int pace;
	struct frame now;
	struct trip trips[TRIPS_MAX];
	size_t ntrips;
	int64_t delivered; /* the revision whose events have moved last */
};

static const struct moment *moment_at(const struct planner *p, size_t i)
{
	return &p->q->m.list.v[i];
}

static const struct trace_record *record_of(const struct planner *p, size_t i)
{
	return trace_get(player_trace(p->end->p), moment_at(p, i)->record);
}

/* --- frames */

static int duration(const struct planner *p, int frames)
{
	return (frames + p->pace - 1) / p->pace;
}

static void add_frame(struct planner *p)
{
	p->now.first_token = p->f->tokens.n;
	p->now.ntokens = p->ntrips;
	for (size_t i = 0; i < p->ntrips; i++)
		vec_push(&p->f->tokens, p->trips[i].token);
	vec_push(&p->f->list, p->now);
}

static void hold(struct planner *p, int frames)
{
	for (int i = duration(p, frames); i > 0; i--)
		add_frame(p);
}

static void play_beat(struct planner *p, struct beat beat, int frames)
{
	p->now.beat = beat;
	for (int i = 1, n = duration(p, frames); i <= n; i++) {
		p->now.beat.percent = 100 * i / n;
		add_frame(p);
	}
	p->now.beat = (struct beat){0};
}

/* The caller appends the caption's text, and then calls end_caption. */
static struct buf *begin_caption(struct planner *p)
{
	p->now.caption = p->f->captions.n;
	return &p->f->captions;
}

static void end_caption(struct planner *p)
{
	buf_putc(&p->f->captions, 0);
}

static void tell(struct planner *p, size_t moment)
{
	caption_write(begin_caption(p), player_trace(p->end->p), moment_at(p, moment)->record);
	end_caption(p);
}

static void stop_before(struct planner *p, size_t moment)
{
	uint64_t event = record_of(p, moment)->event;

	if (event > p->now.state.events + 1)
		p->now.state.events = event - 1;
}

static void run_through(struct planner *p, size_t moment)
{
	p->now.state.records = p->now.told = moment_at(p, moment)->record + 1;
}

/* --- messages */

static void launch(struct planner *p, size_t i, int percent)
{
	const struct moment *m = moment_at(p, i);

	if (p->ntrips < TRIPS_MAX)
		p->trips[p->ntrips++] =
		    (struct trip){{i, percent},
				  record_of(p, i)->ms,
				  m->other == NO_MOMENT ? INT64_MAX : record_of(p, m->other)->ms};
}

/* Removes the trip of that moment, and the lost ones that have ended. */
static void land(struct planner *p, size_t moment)
{
	size_t kept = 0;

	for (size_t i = 0; i < p->ntrips; i++) {
		struct token t = p->trips[i].token;

		if (t.moment != moment && !(moment_at(p, t.moment)->lost && t.percent == 100))
			p->trips[kept++] = p->trips[i];
	}
	p->ntrips = kept;
}

/* Moves every token to its goal in so many frames. */
static void move(struct planner *p, const int *goal, int frames)
{
	p->now.beat.kind = BEAT_MESSAGES;
	for (int left = duration(p, frames); left > 0; left--) {
		for (size_t i = 0; i < p->ntrips; i++)
			p->trips[i].token.percent += (goal[i] - p->trips[i].token.percent) / left;
		add_frame(p);
	}
	p->now.beat.kind = BEAT_NONE;
}

/* The messages that arrive in this instant travel.  So do those that the step leaves in flight, if
 * it is the step's end.  The caption is that of the first among the slowest. */
static void travel(struct planner *p, bool at_end)
{
	int goal[TRIPS_MAX] = {0}, frames = 0;

	for (size_t i = 0; i < p->ntrips; i++) {
		const struct trip *f = &p->trips[i];
		const struct moment *m = moment_at(p, f->token.moment);

		goal[i] = f->arrives_ms <= p->now.state.ms ? 100
			  : at_end			   ? RESTING_PERCENT
							   : f->token.percent;
		int own = goal[i] <= f->token.percent				  ? 0
			  : m->minor || m->routine * p->pace > 1 || goal[i] < 100 ? MINOR_TRAVEL
										  : TRAVEL;

		if (own > frames)
			tell(p, f->token.moment);
		frames = max_int(frames, own);
	}
	move(p, goal, frames);
	land(p, NO_MOMENT);
}

static void arrive(struct planner *p, size_t arrival)
{
	size_t message = moment_at(p, arrival)->other;

	for (size_t i = 0; i < p->ntrips; i++)
		if (p->trips[i].token.moment == message && p->trips[i].token.percent < 100) {
			stop_before(p, arrival);
			travel(p, false);
			break;
		}
	land(p, message);
}

/* A request, response or event travels while the Raft messages wait. */
static void deliver(struct planner *p, size_t moment)
{
	int goal[TRIPS_MAX];

	launch(p, moment, 0);
	for (size_t i = 0; i < p->ntrips; i++)
		goal[i] = p->trips[i].token.moment == moment ? 100 : p->trips[i].token.percent;
	tell(p, moment);
	move(p, goal, CLIENT_TRAVEL);
	land(p, moment);
}

/* Lets the clock run: timers and leases count down, and messages on slow links move on. */
static void pass_time(struct planner *p, int64_t until)
{
	int64_t from = p->now.state.ms, wanted = (until - from) / CLOCK_FRAME_MS;
	bool shows_time = p->follows_raft || p->end->subject == SUBJECT_LEASE ||
			  p->end->strip.kind == STRIP_LEASE;
	int most = shows_time ? CLOCK_MAX : SIDE_BEAT;
	int frames = duration(p, wanted < most ? (int)wanted : most);

	if (until <= from)
		return;
	travel(p, false);
	if (frames > GLANCE) {
		buf_puts(begin_caption(p), "Time passes.");
		end_caption(p);
	}
	for (int k = 1; k < frames; k++) {
		p->now.state.ms = from + (until - from) / frames * k;
		for (size_t i = 0; i < p->ntrips; i++) {
			struct trip *f = &p->trips[i];

			if (f->arrives_ms != INT64_MAX && f->arrives_ms > p->now.state.ms)
				f->token.percent = max_int(
				    f->token.percent, (int)(100 * (p->now.state.ms - f->sent_ms) /
							    (f->arrives_ms - f->sent_ms)));
		}
		add_frame(p);
	}
	p->now.state.ms = until;
}

/* --- the store, watches and leases */

static int beat_frames(const struct planner *p)
{
	return p->follows_raft ? SIDE_BEAT : SUBJECT_BEAT;
}

/* The events of one revision move to all their watchers together. */
static void plan_watch_event(struct planner *p, size_t i)
{
	struct beat beat = {.kind = BEAT_EVENT, .revision = record_of(p, i)->delivery.revision};
	enum subject subject = p->end->subject;

	if (beat.revision == p->delivered)
		return;
	p->delivered = beat.revision;
	for (size_t k = i; k < p->q->m.list.n && k - i < TRIPS_MAX; k++)
		if (record_of(p, k)->kind == TRACE_EVENT &&
		    record_of(p, k)->delivery.revision == beat.revision)
			beat.watchers |= watcher_bit(record_of(p, k)->delivery.watcher);
	tell(p, i);
	play_beat(p, beat, subject == SUBJECT_STORE ? SIDE_BEAT : SUBJECT_BEAT);
}

static void plan_lookup(struct planner *p, size_t i)
{
	const struct trace_record *reply = record_of(p, i);
	const struct response *response = reply->reply.response;

	if (!response || reply->reply.req->kind != REQ_RANGE || !p->end->call ||
	    p->end->call->id != reply->reply.call || (response->error && !p->end->touch.rejected))
		return;
	tell(p, i);
	play_beat(p, (struct beat){.kind = BEAT_LOOKUP}, beat_frames(p) * 3 / 2);
}

static void plan_client_message(struct planner *p, size_t i)
{
	const struct trace_record *r = record_of(p, i);

	stop_before(p, i);
	p->now.begins_command = r->kind == TRACE_REQUEST && r->request.number;
	if (r->kind == TRACE_EVENT) {
		plan_watch_event(p, i);
	} else if (r->kind == TRACE_REQUEST && r->request.req->kind == REQ_LEASE_KEEP_ALIVE) {
		tell(p, i);
		play_beat(
		    p,
		    (struct beat){.kind = BEAT_KEEP_ALIVE, .lease = r->request.req->keep_alive.id},
		    beat_frames(p));
	} else if (p->end->kube) { /* the writer's lane gets a cell */
		tell(p, i);
		hold(p, HOLD);
	} else {
		if (r->kind == TRACE_REPLY)
			plan_lookup(p, i);
		if (p->follows_raft && p->is_drawn[i])
			deliver(p, i);
	}
	p->now.begins_command = false;
	p->now.told = moment_at(p, i)->record + 1;
}

/* Returns false if it is not an apply that changes the store that is shown. */
static bool plan_apply(struct planner *p, const struct trace_record *r)
{
	const struct entry *e = r->kind == TRACE_APPLY ? r->apply.entry : NULL;
	const struct request *q = e && e->payload ? e->payload->req : NULL;

	if (!q || r->member != scene_member(p->end))
		return false;
	if (q->kind == REQ_COMPACTION && p->end->touch.nrows) {
		play_beat(p, (struct beat){.kind = BEAT_COMPACTION}, 2 * beat_frames(p));
		return true;
	}
	if (r->apply.revision_after == r->apply.revision_before)
		return false;
	play_beat(p, (struct beat){.kind = BEAT_APPLY, .revision = r->apply.revision_after},
		  p->end->subject == SUBJECT_WATCH ? GLANCE : SIDE_BEAT + 2);
	return true;
}

/* The frames for which something that a member does is shown; 0: it takes no time. */
static int frames_of_word(const struct planner *p, size_t i)
{
	const struct moment *m = moment_at(p, i);
	const struct trace_record *r = record_of(p, i);

	if (m->look > LOOK_ENTRY || r->kind == TRACE_LEASE || r->kind == TRACE_WATCH ||
	    r->kind == TRACE_FAULT)
		return LONG_HOLD;
	if (!p->follows_raft)
		return r->leads && (r->kind == TRACE_APPEND || r->kind == TRACE_COMMIT)
			   ? GLANCE + m->commits
			   : 0;
	if (m->commits)
		return LONG_HOLD * 2 / 3;
	return !p->is_drawn[i] && !r->leads	       ? 0
	       : m->minor || (m->covered && !r->leads) ? 1
	       : r->leads			       ? HOLD
						       : GLANCE;
}

static void plan_word(struct planner *p, size_t i)
{
	size_t caption = p->now.caption;

	run_through(p, i);
	tell(p, i);
	if (plan_apply(p, record_of(p, i)))
		return;
	if (frames_of_word(p, i) < GLANCE && caption) /* too short to read */
		p->now.caption = caption;
	hold(p, frames_of_word(p, i));
}

/* --- the plan */

static void plan_moment(struct planner *p, size_t i)
{
	const struct moment *m = moment_at(p, i);
	bool is_skipped =
	    p->pace >= PACE_BRIEF && (m->minor || (m->routine && p->pace == PACE_MAX));

	if (is_skipped && m->kind != MOMENT_ARRIVAL &&
	    (m->kind != MOMENT_MESSAGE || m->other != NO_MOMENT))
		return;
	pass_time(p, record_of(p, i)->ms);
	if (m->kind == MOMENT_ARRIVAL && !m->lost) {
		arrive(p, i);
		p->now.told = m->record + 1;
	} else if (m->kind == MOMENT_ARRIVAL) {
		p->now.told = m->record + 1;
	} else if (m->kind != MOMENT_MESSAGE) {
		plan_word(p, i);
	} else if (!m->from || !m->to) {
		plan_client_message(p, i);
	} else if (p->follows_raft && p->is_drawn[i]) {
		run_through(p, i);
		launch(p, i, 0);
	}
}

static void plan_at_pace(struct planner p, uint64_t first_record)
{
	p.f->list.n = p.f->tokens.n = 0;
	buf_clear(&p.f->captions);
	end_caption(&p);
	for (size_t i = 0; i < p.q->m.list.n; i++) {
		const struct moment *m = moment_at(&p, i);

		if (m->record >= first_record)
			plan_moment(&p, i);
		else if (m->kind == MOMENT_MESSAGE && p.is_drawn[i] &&
			 (m->other == NO_MOMENT || moment_at(&p, m->other)->record >= first_record))
			launch(&p, i, RESTING_PERCENT);
	}
	pass_time(&p, p.end->w->now_ms);
	travel(&p, true);
}

/* Raft's messages move if they are drawn, and the step is about them or changes a member's role. */
static bool is_about_raft(const struct scene *end, const struct sequence *q, uint64_t first_record)
{
	bool is_about = end->subject == SUBJECT_RAFT && end->strip.kind != STRIP_LEASE &&
			end->strip.kind != STRIP_WATCH;

	for (size_t i = q->m.list.n; i > 0 && !is_about; i--) {
		const struct moment *m = &q->m.list.v[i - 1];

		if (m->record < first_record)
			break;
		is_about = m->look == LOOK_CANDIDATE;
	}
	return is_about && end->l.part[PART_SEQUENCE].h > 0;
}

/* Plans at the slowest pace, from p.pace on, that has few enough frames.  Returns that pace. */
static int plan_fitting(struct planner p, uint64_t first_record)
{
	for (;; p.pace++) {
		plan_at_pace(p, first_record);
		if (p.f->list.n <= FRAMES_MAX || p.pace == PACE_MAX)
			return p.pace;
	}
}

/* The pace if every moment were drawn.  A small timeline keeps it, and so takes no longer than a large one. */
static int pace_of_whole_step(struct planner p, uint64_t first_record)
{
	bool *is_drawn = xcalloc(p.q->m.list.n + 1, sizeof *is_drawn);

	for (size_t i = 0; i < p.q->m.list.n; i++)
		is_drawn[i] = true;
	p.is_drawn = is_drawn;
	p.pace = 1;
	int pace = plan_fitting(p, first_record);

	free(is_drawn);
	return pace;
}

void frames_plan(struct frames *f, const struct scene *end, const struct sequence *q,
		 uint64_t first_record, int64_t start_ms)
{
	bool *is_drawn = xcalloc(q->m.list.n + 1, sizeof *is_drawn);
	struct planner p = {.f = f,
			    .end = end,
			    .q = q,
			    .is_drawn = is_drawn,
			    .follows_raft = is_about_raft(end, q, first_record),
			    .now = {.state.ms = start_ms, .told = first_record}};

	*f = (struct frames){0};
	p.pace = end->is_free_play && q->omits_rows ? pace_of_whole_step(p, first_record) : 1;
	for (size_t i = 0; i < q->items.n; i++)
		is_drawn[q->items.v[i].moment] |= q->rows.v[q->items.v[i].row].y >= 0;
	plan_fitting(p, first_record);
	free(is_drawn);
	if (f->list.n <= FRAMES_MAX)
		return;
	for (size_t i = 0; i < FRAMES_MAX; i++)
		f->list.v[i] = f->list.v[i * f->list.n / FRAMES_MAX];
	f->list.n = FRAMES_MAX;
}

void frames_free(struct frames *f)
{
	vec_free(&f->list);
	vec_free(&f->tokens);
	buf_free(&f->captions);
}

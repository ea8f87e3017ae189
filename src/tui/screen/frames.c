#include "tui/screen/frames.h"

#include <stdio.h>

#include "etcd/raft/raft.h"
#include "tui/diagrams/network.h"

/* Durations in frames, at the slowest pace. */
enum {
	TRAVEL = 12,
	MINOR_TRAVEL = 8,
	CLIENT_TRAVEL = 8,
	EVENT_TRAVEL = 12,
	HOLD = 4,
	ROLE_HOLD = 10,
	LOSS_HOLD = 5,
	CLOCK_MAX = 36
};
/* A pace divides the durations.  From PACE_BRIEF on, minor and routine moments are not shown. */
enum { PACE_BRIEF = 2, PACE_MAX = 4 };
enum { TRIPS_MAX = 16, CLOCK_FRAME_MS = 50 };

struct trip {
	struct token token;
	size_t moment;		     /* NO_MOMENT: it is not a Raft message */
	int64_t sent_ms, arrives_ms; /* INT64_MAX: it does not arrive in this step */
};

struct planner {
	struct frames *f;
	const struct frames_source *source;
	int pace;
	struct frame_state state;
	struct trip trips[TRIPS_MAX];
	size_t ntrips;
};

static const struct moment *moment_at(const struct planner *p, size_t i)
{
	return &p->source->moments->list.v[i];
}

static const struct trace_record *record_of(const struct planner *p, size_t i)
{
	return trace_get(p->source->trace, moment_at(p, i)->record);
}

static int duration(const struct planner *p, int frames)
{
	return (frames + p->pace - 1) / p->pace;
}

static void add_frame(struct planner *p)
{
	struct frame frame = {.state = p->state, .first_token = p->f->tokens.n};

	for (size_t i = 0; i < p->ntrips; i++)
		if (p->trips[i].token.percent > 0)
			vec_push(&p->f->tokens, p->trips[i].token);
	frame.ntokens = p->f->tokens.n - frame.first_token;
	vec_push(&p->f->list, frame);
}

static void hold(struct planner *p, int frames)
{
	for (int i = duration(p, frames); i > 0; i--)
		add_frame(p);
}

static void stop_before(struct planner *p, size_t moment)
{
	uint64_t event = record_of(p, moment)->event;

	if (event > p->state.events + 1)
		p->state.events = event - 1;
}

/* --- trips */

static int free_lane(const struct planner *p)
{
	unsigned used = 0;

	for (size_t i = 0; i < p->ntrips; i++)
		used |= 1U << p->trips[i].token.lane;
	return __builtin_ctz(~used);
}

static void launch(struct planner *p, struct trip trip, const char *text)
{
	if (p->ntrips == TRIPS_MAX)
		return;
	trip.token.lane = free_lane(p);
	snprintf(trip.token.text, sizeof trip.token.text, "%s", text);
	p->trips[p->ntrips++] = trip;
}

/* Removes the trips of that moment, and the lost ones that have ended. */
static void land(struct planner *p, size_t moment)
{
	size_t kept = 0;

	for (size_t i = 0; i < p->ntrips; i++) {
		const struct trip *f = &p->trips[i];

		if (f->moment != moment && !(f->token.lost && f->token.percent == 100))
			p->trips[kept++] = *f;
	}
	p->ntrips = kept;
}

static bool is_response(const struct trace_msg *m)
{
	return m->type == MSG_APP_RESP || m->type == MSG_VOTE_RESP ||
	       m->type == MSG_PRE_VOTE_RESP || m->type == MSG_HEARTBEAT_RESP ||
	       m->type == MSG_READ_INDEX_RESP;
}

static void launch_message(struct planner *p, size_t i, int percent)
{
	const struct moment *m = moment_at(p, i);
	const struct trace_record *r = record_of(p, i);

	launch(p,
	       (struct trip){.token = {.from = {ANCHOR_MEMBER, m->from},
				       .to = {ANCHOR_MEMBER, m->to},
				       .percent = percent,
				       .lost = m->lost,
				       .minor = m->minor,
				       .response = is_response(&r->msg)},
			     .moment = i,
			     .sent_ms = r->ms,
			     .arrives_ms =
				 m->other == NO_MOMENT ? INT64_MAX : record_of(p, m->other)->ms},
	       m->text);
}

/* Moves every token to its goal in so many frames. */
static void move(struct planner *p, const int *goal, int frames)
{
	for (int left = duration(p, frames); left > 0; left--) {
		for (size_t i = 0; i < p->ntrips; i++)
			p->trips[i].token.percent += (goal[i] - p->trips[i].token.percent) / left;
		add_frame(p);
	}
}

/* The messages that arrive in this instant travel.  So do those that the step leaves in flight, if
 * it is the step's end. */
static void travel(struct planner *p, bool at_end)
{
	int goal[TRIPS_MAX] = {0}, frames = 0;
	bool loses = false;

	for (size_t i = 0; i < p->ntrips; i++) {
		const struct trip *f = &p->trips[i];

		goal[i] = f->arrives_ms <= p->state.ms ? 100
			  : at_end		       ? RESTING_PERCENT
						       : f->token.percent;
		if (goal[i] > f->token.percent)
			frames = max_int(frames,
					 f->token.minor || goal[i] < 100 ? MINOR_TRAVEL : TRAVEL);
		loses = loses || (f->token.lost && goal[i] == 100);
	}
	move(p, goal, frames);
	hold(p, loses ? LOSS_HOLD : 0);
	land(p, NO_MOMENT);
}

static void arrive(struct planner *p, size_t arrival)
{
	size_t message = moment_at(p, arrival)->other;

	for (size_t i = 0; i < p->ntrips; i++)
		if (p->trips[i].moment == message && p->trips[i].token.percent < 100) {
			stop_before(p, arrival);
			travel(p, false);
			break;
		}
	land(p, message);
}

/* Lets the clock run: timers count down, and messages on slow links move on. */
static void pass_time(struct planner *p, int64_t until)
{
	int64_t from = p->state.ms, wanted = (until - from) / CLOCK_FRAME_MS;
	int frames = duration(p, wanted < CLOCK_MAX ? (int)wanted : CLOCK_MAX);

	if (until <= from)
		return;
	travel(p, false);
	for (int k = 1; k < frames; k++) {
		p->state.ms = from + (until - from) / frames * k;
		for (size_t i = 0; i < p->ntrips; i++) {
			struct trip *f = &p->trips[i];

			if (f->arrives_ms != INT64_MAX && f->arrives_ms > p->state.ms)
				f->token.percent = max_int(f->token.percent,
							   (int)(100 * (p->state.ms - f->sent_ms) /
								 (f->arrives_ms - f->sent_ms)));
		}
		add_frame(p);
	}
	p->state.ms = until;
}

/* --- what is not a Raft message */

static void launch_between(struct planner *p, struct token_end from, struct token_end to,
			   const char *text)
{
	launch(p, (struct trip){.token = {.from = from, .to = to}, .moment = NO_MOMENT}, text);
}

/* Moves what launch_between has added, while the Raft messages wait. */
static void deliver(struct planner *p, size_t moment, int frames)
{
	int goal[TRIPS_MAX];

	for (size_t i = 0; i < p->ntrips; i++)
		goal[i] = p->trips[i].moment == NO_MOMENT ? 100 : p->trips[i].token.percent;
	stop_before(p, moment);
	move(p, goal, frames);
	land(p, NO_MOMENT);
}

/* The watch events of one simulation event move together. */
static void plan_watch_event(struct planner *p, size_t i)
{
	const struct trace_record *r = record_of(p, i);
	const struct trace_record *next =
	    i + 1 < p->source->moments->list.n ? record_of(p, i + 1) : NULL;

	launch_between(p, (struct token_end){ANCHOR_ROW, (uint64_t)r->delivery.revision},
		       (struct token_end){ANCHOR_WATCHER, r->delivery.watcher},
		       moment_at(p, i)->text);
	if (!next || next->kind != TRACE_EVENT || next->event != r->event)
		deliver(p, i, EVENT_TRAVEL);
}

static void plan_client_message(struct planner *p, size_t i)
{
	const struct moment *m = moment_at(p, i);

	launch_between(p, (struct token_end){m->from ? ANCHOR_MEMBER : ANCHOR_CLIENT, m->from},
		       (struct token_end){m->to ? ANCHOR_MEMBER : ANCHOR_CLIENT, m->to}, m->text);
	deliver(p, i, CLIENT_TRAVEL);
}

static void plan_word(struct planner *p, size_t i)
{
	const struct moment *m = moment_at(p, i);
	const struct trace_record *r = record_of(p, i);

	if (r->kind == TRACE_LEASE) {
		struct token_end lease = {ANCHOR_LEASE, (uint64_t)r->lease.id},
				 leader = {ANCHOR_MEMBER, r->member};

		if (r->lease.news == LEASE_RENEWED)
			launch_between(p, leader, lease, "renew");
		else
			launch_between(p, lease, leader, "expired");
		deliver(p, i, EVENT_TRAVEL);
	}
	p->state.records = m->record + 1;
	hold(p, m->look > LOOK_ENTRY ? ROLE_HOLD : m->minor || m->covered ? 1 : HOLD);
}

/* --- the plan */

static void plan_moment(struct planner *p, size_t i)
{
	const struct moment *m = moment_at(p, i);

	if (p->pace >= PACE_BRIEF && (m->minor || (m->routine && p->pace == PACE_MAX)) &&
	    m->kind != MOMENT_ARRIVAL && (m->kind != MOMENT_MESSAGE || m->other != NO_MOMENT))
		return;
	pass_time(p, record_of(p, i)->ms);
	if (m->kind == MOMENT_ARRIVAL) {
		if (!m->lost)
			arrive(p, i);
	} else if (m->kind != MOMENT_MESSAGE) {
		plan_word(p, i);
	} else if (m->from && m->to) {
		p->state.records = m->record + 1;
		launch_message(p, i, 0);
	} else if (record_of(p, i)->kind == TRACE_EVENT) {
		plan_watch_event(p, i);
	} else {
		plan_client_message(p, i);
	}
}

static void plan_at_pace(struct frames *f, const struct frames_source *source, int pace)
{
	struct planner p = {
	    .f = f, .source = source, .pace = pace, .state = {.ms = source->start_ms}};

	f->list.n = f->tokens.n = 0;
	for (size_t i = 0; i < source->moments->list.n; i++) {
		const struct moment *m = moment_at(&p, i);

		if (m->record >= source->first_record)
			plan_moment(&p, i);
		else if (m->kind == MOMENT_MESSAGE &&
			 (m->other == NO_MOMENT ||
			  moment_at(&p, m->other)->record >= source->first_record))
			launch_message(&p, i, RESTING_PERCENT);
	}
	pass_time(&p, source->end_ms);
	travel(&p, true);
}

void frames_plan(struct frames *f, const struct frames_source *source)
{
	*f = (struct frames){0};
	for (int pace = 1; pace <= PACE_MAX && (pace == 1 || f->list.n > FRAMES_MAX); pace++)
		plan_at_pace(f, source, pace);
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
}

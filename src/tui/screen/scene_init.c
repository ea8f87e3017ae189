/* What panes draw from, as a player and a view have it now (screen.h). */
#include "tui/layout/scene.h"

#include "commands/etcdctl/rows.h"
#include "kube/components/api.h"
#include "session/interactive/course.h"
#include "session/interactive/exercises.h"
#include "session/player/forecast.h"
#include "tui/diagrams/motion.h"
#include "tui/model/observation.h"
#include "tui/screen/screen.h"
#include "tui/panes/parts.h"
#include "shell/interpreter/labels.h"
#include "shell/interpreter/screen_setting.h"
#include "sim/cluster/client/endpoint.h"

/* The member chosen with the key m or with `set view`; 0: none. */
static unsigned chosen_member(const struct scene *s)
{
	const struct view *v = s->v;

	if (v->selected.kind == SELECT_MEMBER && v->selected.id <= s->w->nmembers && !v->asks)
		return (unsigned)v->selected.id;
	if (v->member && v->member <= s->w->nmembers && v->member_over == world_view(s->w))
		return v->member;
	return s->w->cfg.view ? world_view(s->w) : 0;
}

static bool shows_events_store(const struct scene *s)
{
	if (s->w->cfg.view)
		return endpoint_at(s->w, s->w->cfg.view) != NULL;
	return s->call && s->call->endpoint == ADDRESS_E1 && !chosen_member(s);
}

static void read_step(struct scene *s)
{
	bool has_run = !s->v->asks && (player_step_number(s->p) || !player_steps(s->p));
	struct touch_query query = {.first_record = s->mark.ntrace,
				    .call = has_run ? s->call : NULL,
				    .renews = s->renews,
				    .member = chosen_member(s)};

	touch_read(&s->touch, s->p, &query);
	s->store_endpoint = shows_events_store(s) ? ADDRESS_E1 : s->w->sole_endpoint;
	if (s->store_endpoint == ADDRESS_E1) /* the touched rows are of the other store */
		s->touch = (struct touch){.member = s->touch.member};
	if (has_run && s->kube)
		strip_of_kube_step(&s->strip, s->p, &s->touch, s->call);
	if (!has_run || s->kube)
		return;
	uint64_t newest = player_recent(s->p)->path.call;
	if (s->v->clients && newest && (!s->call || newest > s->call->id))
		return; /* that request is folded, or not followed */
	strip_of_step(&s->strip, s->p, &s->touch, s->call, s->subject);
	if (scene_beat(s, BEAT_LOOKUP))
		s->touch = (struct touch){.member = s->touch.member};
}

/* A quiz's question hides the answers that a selection would give. */
static void read_selection(struct scene *s)
{
	struct selection chosen = selection_kept(&s->v->selected);
	const struct mvcc *store = &scene_store_member(s)->store;

	if (s->v->asks || s->v->moving || !selection_exists(chosen, s->p, store))
		return;
	s->selection = chosen;
	if (chosen.kind == SELECT_MEMBER)
		return;
	s->call = NULL;
	selection_touch(&s->touch, chosen, s->p, store);
	s->ninputs = selection_inputs(s->inputs, chosen, &s->touch, s->p);
	strip_of_selection(&s->strip, s->p, &s->touch, chosen);
}

static bool step_has_command(const struct player *p, const struct command_row *row)
{
	enum { INPUTS_READ = 64 };
	size_t first = player_step_input(p), end = player_inputs_begun(p);

	for (size_t i = end; i > first && end - i < INPUTS_READ; i--)
		if (player_input_at(p, i - 1).row == row)
			return true;
	return false;
}

/* The request that the step is about.  A background keep-alive is one only if it fails.  In free play, so
 * is the read by which a lock checks its place in the queue: it would hide what the step has changed. */
static const struct call *call_of_step(const struct scene *s)
{
	const struct call *call = client_pane_call(s);

	if (!call || (call->response && call->response->error))
		return call;
	if (call->req->kind == REQ_LEASE_KEEP_ALIVE && !s->renews)
		return NULL;
	bool checks_queue = call->req->kind == REQ_RANGE && call->state == CALL_DONE &&
			    label_of(player_shell(s->p), call)->row->holds;
	bool is_whole = !s->w->cfg.stepping || player_has_finished_stepping(s->p);

	return checks_queue && s->is_free_play && is_whole ? NULL : call;
}

/* Whether one of Kubernetes' own leases had a key is known only from its revoke. */
static bool is_notable_expiry(const struct lease_change *c)
{
	if (c->is_routine)
		return !c->client && !lease_change_is_noise(c);
	return c->kind == LEASE_CHANGE_EXPIRY;
}

/* What time has brought comes before the subject of the newest command that has one. */
static enum subject subject_of_free_play(const struct scene *s)
{
	const struct account *a = &player_shell(s->p)->account;
	const struct lease_change *change = a->leases.newest;

	for (; !s->call && change && scene_is_new(s, change->event); change = change->previous)
		if (is_notable_expiry(change))
			return SUBJECT_LEASE;
	if (!s->call && a->command.step_event >= s->mark.events &&
	    account_effect(a, EFFECT_ELECTION))
		return SUBJECT_RAFT;
	return subject_of_newest_command(s->p);
}

static enum subject subject_of(const struct scene *s)
{
	unsigned leader = world_leader(s->w);

	if (s->v->subject)
		return s->v->subject;
	if (s->v->clients && leader && world_member(s->w, leader)->lock_changes[0])
		return SUBJECT_LEASE; /* real clients type no `lock` that would select it */
	if (s->outline.has_fixed_layout || s->outline.inherits_subject || player_exercise(s->p))
		return s->outline.subject;
	return subject_of_free_play(s);
}

void scene_init(struct scene *s, struct player *p, const struct view *v, struct session *session)
{
	*s = (struct scene){.p = p, .w = player_world(p), .mark = player_mark(p), .v = v};
	s->lacks_solution = session && session_lacks_solution(session);
	s->lacks_journal = session && session_lacks_journal(session);
	s->unit = session ? session_course_unit(session) : NULL;
	if (s->unit) {
		s->lesson = session_course_position(session);
		s->lessons = course_length();
		s->is_at_lesson_end = session_is_at_lesson_end(session);
	}
	s->unfinished_lines = session ? session_unfinished_lines(session) : BYTES("");
	/* These read files, so they are asked for only where they are shown. */
	if (session && v->overlay == OVERLAY_MENU)
		s->ndemos = session_menu(session, &s->demos);
	else if (session && v->welcome)
		s->ndemos = session_demos(session, &s->demos);
	if (session && v->live && player_is_lesson(p) && player_end_text(p)[0]) {
		s->offered = session_demo_exercise(session);
		s->has_next_lesson = session_next_demo(session) != NULL;
	}
	if (v->asks) { /* the step has not run: nothing is new in it */
		s->mark.events = s->w->events;
		s->mark.ntrace = player_trace(p)->end;
		s->mark.rev = INT64_MAX / 2; /* the panes add to it */
	}
	s->kube = kube_is_on(s->w);
	s->keys = s->kube ? subject_keys(p) : BYTES("");
	s->renews = step_has_command(p, &cmd_lease_keep_alive);
	s->outline = outline_of(p);
	s->is_free_play = !s->outline.has_fixed_layout && !s->kube && !v->clients &&
			  !s->w->sole_endpoint && !observation_of(s->w);
	s->call = call_of_step(s);
	s->is_quiet = !s->call && happening_of_command(player_shell(p)) == HAPPENS_NOTHING;
	s->subject = subject_of(s);
	read_step(s);
	read_selection(s);
	if (observation_of(s->w)) {
		s->mark.rev = observation_of(s->w)->previous_revision;
		s->subject = v->subject ? v->subject : SUBJECT_WATCH;
	}
}

/* What panes draw from, as a player and a view have it now (screen.h). */
#include "tui/layout/scene.h"

#include "kube/components/api.h"
#include "session/interactive/demos.h"
#include "session/interactive/exercises.h"
#include "tui/diagrams/motion.h"
#include "tui/model/observation.h"
#include "tui/screen/screen.h"
#include "tui/panes/parts.h"
#include "shell/interpreter/screen_setting.h"
#include "sim/cluster/client/endpoint.h"

/* The member chosen with the key m or with `set view`; 0: none. */
static unsigned chosen_member(const struct scene *s)
{
	const struct view *v = s->v;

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
	strip_rewind(&s->strip, s->v->stations_held);
	if (scene_beat(s, BEAT_LOOKUP) ||
	    (s->v->stations_held && strip_is_before(&s->strip, "keyIndex")))
		s->touch = (struct touch){.member = s->touch.member};
}

void scene_init(struct scene *s, struct player *p, const struct view *v, struct session *session)
{
	*s = (struct scene){.p = p, .w = player_world(p), .mark = player_mark(p), .v = v};
	s->lacks_journal = session && session_lacks_journal(session);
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
	s->call = client_pane_call(s);
	s->outline = outline_of(p);
	s->subject = v->subject					  ? v->subject
		     : s->outline.is_script || player_exercise(p) ? s->outline.subject
								  : subject_of_newest_command(p);
	if (v->clients && !v->subject && world_leader(s->w) &&
	    world_member(s->w, world_leader(s->w))->lock_changes[0])
		s->subject = SUBJECT_LEASE; /* real clients type no `lock` that would select it */
	read_step(s);
	if (observation_of(s->w)) {
		s->mark.rev = observation_of(s->w)->previous_revision;
		s->subject = v->subject ? v->subject : SUBJECT_WATCH;
	}
}

#include "tui/panes/story/commentary.h"

#include <inttypes.h>

#include "kube/components/api.h"
#include "kube/components/view.h"
#include "sim/cluster/sim.h"
#include "tui/model/event_sentence.h"
#include "tui/model/lease_life.h"
#include "tui/panes/parts.h"

/* ---- what the step did ---- */

/* Says who went down in this step, and who leads now if that has changed. */
static void put_changes(const struct scene *s, struct buf *b)
{
	const struct trace *t = player_trace(s->p);
	unsigned leader = world_leader(s->w), gone = 0;

	for (uint64_t i = t ? t->end : 0; i > (t ? t->first : 0) && i > s->mark.ntrace; i--) {
		const struct trace_record *r = trace_get(t, i - 1);
		bool ends = r->kind == TRACE_FAULT && r->fault.kind->effect == FAULT_ENDS;
		if (ends && member_role(world_member(s->w, r->member)) == ROLE_DOWN)
			gone |= 1U << r->member;
	}
	for (unsigned i = 1; i <= s->w->nmembers; i++)
		if (gone & 1U << i)
			buf_printf(b, "S%u went down. ", i);
	if (leader != s->mark.leader && leader)
		buf_printf(b, "S%u leads now, in term %llu. ", leader,
			   (unsigned long long)server_term(world_member(s->w, leader)));
	else if (leader != s->mark.leader)
		buf_printf(b, "S%u is no longer the leader, and none has been elected yet. ",
			   s->mark.leader);
}

bool commentary_put_failure(const struct scene *s, struct buf *out)
{
	struct buf why = {0};

	client_put_explanation(s, &why);
	bool failed = why.n > 0;
	if (failed) {
		buf_puts(out, "! ");
		text_safe(out, buf_bytes(&why), false);
	}
	buf_free(&why);
	return failed;
}

/* The first record of the step's newest event that has a sentence. */
static void put_last_event(const struct scene *s, struct buf *out)
{
	const struct trace *t = player_trace(s->p);
	uint64_t i = t->end;

	while (i > t->first && i > s->mark.ntrace && trace_get(t, i - 1)->event == s->w->events)
		i--;
	while (i < t->end && !event_put_sentence(out, trace_get(t, i)))
		i++;
	if (i < t->end)
		buf_puts(out, ". ");
}

/* Between two events of a command. */
static void put_station(const struct scene *s, struct buf *out)
{
	const char *meaning = strip_meaning(&s->strip);

	if (!s->v->stations_held) /* otherwise the strip is still before that event */
		put_last_event(s, out);
	if (meaning)
		buf_printf(out, "%s ", meaning);
}

/* ---- what the user can do next ---- */

/* Names the work that stops while no running replica of a program leads.  False: one leads. */
static bool put_vacancy(const struct world *w, struct buf *b, const char *program,
			const char *effect)
{
	struct kube_actor_view a;
	bool waits = false;

	for (size_t i = 0; kube_actor_at(w, i, &a); i++) {
		if (!strstr(a.name, program) || a.condition != KUBE_RUNS)
			continue;
		if (a.leads)
			return false;
		waits = true;
	}
	buf_printf(b, "No %s leads, so %s. %s", program, effect,
		   waits ? "Another takes over after the Lease is unchanged for 15 s: `wait 20`."
			 : "None is running: see `show kube`.");
	return true;
}

static bool put_kube_hint(const struct scene *s, struct buf *out)
{
	const struct world *w = s->w;

	if (!kube_has_only_kubelets(w) && sim_has_leader(w) &&
	    (put_vacancy(w, out, "controller-manager", "nobody creates or replaces Pods") ||
	     put_vacancy(w, out, "scheduler", "new Pods stay Pending")))
		return true;
	if (!sim_quiet(w))
		buf_puts(out, "Kubernetes has pending work, but the clock is paused. `wait 3` "
			      "advances it by three seconds, SPACE to the next event.");
	return !sim_quiet(w);
}

/* SPACE advances the clock by one tick, which is too little for a lease. */
static bool put_lease_hint(const struct scene *s, struct buf *out)
{
	int64_t lease = (int64_t)s->strip.id;
	struct lease_life life;

	if (s->strip.kind != STRIP_LEASE)
		return false;
	lease_life_read(&life, s->p, lease);
	if (life.left_ms <= 0)
		return false;
	buf_printf(out,
		   "Lease %" PRIx64 " has %" PRId64 " s left, unless it is renewed. The clock is "
		   "virtual: `wait N` advances it by N seconds.",
		   (uint64_t)lease, lease_life_seconds_at(&life, s->w->now_ms));
	return true;
}

/* The lowest paused member; 0 if there is none. */
static unsigned paused_member(const struct world *w)
{
	for (unsigned i = 1; i <= w->nmembers; i++)
		if (world_member(w, i)->condition == MEMBER_PAUSED)
			return i;
	return 0;
}

static void put_idle_hint(const struct scene *s, struct buf *out)
{
	unsigned paused = paused_member(s->w);

	if (paused)
		buf_printf(out,
			   "Nothing is in flight except messages for S%u, which is paused "
			   "(resume-member S%u). SPACE advances the clock to the next event.",
			   paused, paused);
	else if (commentary_put_fault(s, out) || put_lease_hint(s, out))
		return;
	else if (s->call && s->call->state == CALL_DONE)
		buf_printf(out,
			   "The command is done. %s goes back through it event by event; `stepping "
			   "on` stops the next one at each event.",
			   s->v->typing ? "ESC, then ↑," : "↑");
	else
		buf_puts(out, "Nothing is in flight. SPACE advances the clock to the next event.");
}

/* is_full: side effects or a notice take the rows of the hint for beginners. */
static void put_hint(const struct scene *s, struct buf *out, bool is_full)
{
	if (player_next_text(s->p)[0])
		buf_puts(out, "You have stepped back: SPACE replays your next command, and a new "
			      "command starts a branch.");
	else if (s->kube && put_kube_hint(s, out))
		return;
	else if (sim_under_way(s->w))
		buf_puts(out, "Messages or disk writes are in flight. SPACE advances the clock to "
			      "the next event.");
	else if (!is_full && !scene_is_phone(s))
		put_idle_hint(s, out);
}

void commentary_put(const struct scene *s, struct buf *out)
{
	struct buf next = {0};

	if (player_left_script(s->p))
		buf_puts(out, scene_is_phone(s) ? "You left the demo. "
						: "You left the demo; F3 returns to it. ");
	put_changes(s, out);
	if (commentary_put_failure(s, out))
		return;
	bool has_side_effects = commentary_put_side_effects(s, out);
	bool has_next = sim_describe_next(s->w, &next) && next.n;
	if (!has_side_effects && (has_next || (s->w->cfg.stepping && sim_under_way(s->w))))
		put_station(s, out);
	if (has_next)
		buf_printf(out, "Next: %s.", buf_str(&next));
	else
		put_hint(s, out, has_side_effects || s->v->notice.n);
	buf_free(&next);
}

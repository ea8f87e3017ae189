#include "tui/panes/story/commentary.h"

#include <inttypes.h>

#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "commands/why/last_error.h"
#include "commands/why/vacancy.h"
#include "commands/why/why.h"
#include "kube/components/api.h"
#include "sim/cluster/sim.h"
#include "tui/model/lease_life.h"
#include "tui/model/observation.h"
#include "tui/panes/story/event_story.h"
#include "tui/panes/story/story_room.h"
#include "commands/why/story/narrative.h"

/* ---- what the step did ---- */

bool commentary_put_failure(const struct scene *s, struct buf *out)
{
	scoped(buf) why = {0};
	bool failed = !s->v->asks &&
		      player_shell(s->p)->account.command.start_event >= s->mark.events &&
		      shell_explain_command(player_shell(s->p), &why);

	if (failed) {
		buf_puts(out, "! ");
		text_safe(out, buf_bytes(&why), false);
	}
	return failed;
}

/* ---- what the user can do next ---- */

/* After a wait that wrote no object, only heartbeats are taken to be in flight. */
static bool put_kube_hint(const struct scene *s, struct buf *out)
{
	const struct world *w = s->w;
	bool is_idle = player_command_row(s->p) == &cmd_wait && s->strip.kind == STRIP_NONE &&
		       w->now_ms > player_shell(s->p)->account.command.start_ms;

	if (why_put_vacancy(out, w))
		return true;
	if (!sim_quiet(w) && !is_idle)
		buf_puts(out, "Kubernetes has pending work, but the clock is paused. "
			      "`wait 3` advances it by three seconds.");
	return !sim_quiet(w);
}

/* Under a skewed clock, the gauge does not say how long to wait. */
static bool put_lease_hint(const struct scene *s, struct buf *out)
{
	int64_t lease = (int64_t)s->strip.id;
	struct lease_life life;
	scoped(buf) skew = {0};

	if (s->strip.kind != STRIP_LEASE || player_command_row(s->p) == &cmd_lease_timetolive ||
	    why_lease_is_renewed(player_shell(s->p), lease) ||
	    account_effect(&player_shell(s->p)->account, EFFECT_RENEWAL))
		return false;
	if (player_shell(s->p)->account.faults.clients[0].lease == lease)
		return false; /* the sentence on its ended client gives the time */
	lease_life_read(&life, s->p, lease);
	bool is_skewed = life.left_ms > 0 && why_put_skewed_expiry(&skew, s->w, life.lease);

	if (is_skewed)
		buf_printf(out, "Lease %" PRIx64 " has %" PRId64 " s left%s.", (uint64_t)lease,
			   lease_life_seconds_at(&life, s->w->now_ms), buf_str(&skew));
	return is_skewed;
}

/* Only after the session's first request, and if it fits beside the narrative. */
static void put_key_hint(const struct scene *s, struct buf *out)
{
	enum { NARRATIVE_BESIDE_HINT = 120 }; /* bytes */
	const struct account *a = &player_shell(s->p)->account;

	if (out->n <= NARRATIVE_BESIDE_HINT && !s->w->cfg.stepping && a->command.ordinal == 1 &&
	    !a->command.error.text.n && s->v->live && !scene_is_phone(s) && !player_steps(s->p))
		buf_printf(out,
			   "%s goes back through it event by event; `stepping on` stops the next "
			   "command at each event.",
			   s->v->typing ? "ESC, then ↑," : "↑");
}

/* TCP sends it again for minutes. */
static bool is_proposal_on_cut_link(const struct world *w)
{
	for (size_t i = w->net_head; i < w->net.n; i++)
		if (w->net.v[i].again && w->cut[w->net.v[i].from][w->net.v[i].to])
			return true;
	return false;
}

static void put_hint(const struct scene *s, struct buf *out, bool has_narrative)
{
	bool has_next = player_next_text(s->p)[0];

	if (has_next && player_next_question(s->p)[0]) /* the outlook could answer it */
		return;
	if (has_next && !player_steps(s->p) && s->v->live &&
	    !attempt_awaits_answer(player_attempt(s->p)))
		buf_puts(out, "You have stepped back: SPACE replays your next command, and a new "
			      "command starts a branch.");
	else if ((narrative_lacks_quorum(s->w) &&
		  narrative_put_outlook(out, player_shell(s->p), story_offers_space(s))) ||
		 s->v->clock_runs || (s->kube && put_kube_hint(s, out)))
		return;
	else if (sim_under_way(s->w) && is_proposal_on_cut_link(s->w))
		buf_puts(out,
			 "A forwarded write waits on a cut link, and may arrive after `heal`.");
	else if (!attempt_lets_time_pass(player_attempt(s->p)) ||
		 narrative_put_outlook(out, player_shell(s->p), story_offers_space(s)))
		return;
	else if (sim_under_way(s->w))
		buf_printf(out, "Messages or disk writes are in flight: %s advances the clock.",
			   story_offers_space(s) ? "SPACE" : "`wait 1`");
	else if (put_lease_hint(s, out) || has_next || player_exercise(s->p))
		return;
	else if (has_narrative)
		put_key_hint(s, out);
	else if (s->v->live && !scene_is_phone(s))
		buf_puts(out, "Nothing is in flight. Type a command, such as `put a 1`.");
}

/* Leaves room for a hint about the cluster.  Hints about keys are dropped if the pane is full. */
static bool write_narrative(const struct scene *s, struct buf *out)
{
	struct scene without_keys = *s;
	struct view view = *s->v;
	scoped(buf) hint = {0};

	view.live = false;
	without_keys.v = &view;
	if (!player_shell(s->p)->account.command.error.text.n)
		put_hint(&without_keys, &hint, true);
	narrative_put_separate_clusters(&hint, s->w);
	return story_write_narrative(s, out, buf_str(&hint));
}

/* After a timeout, if it fits beside the explanation. */
static void put_whatif_hint(const struct scene *s, struct buf *out)
{
	static const char hint[] = "`whatif` shows all outcomes.";
	const struct account *a = &player_shell(s->p)->account;
	const struct call *c = account_request(a, s->w);

	if (!s->v->live || !c || !c->response || a->command.start.program || s->v->clients ||
	    observation_of(s->w) || s->w->sole_endpoint || player_exercise(s->p) ||
	    scene_is_phone(s))
		return;
	if ((c->ending == ENDED_BY_DEADLINE || c->response->error == ERR_TIMEOUT) &&
	    story_has_room(s, buf_str(out), hint))
		buf_puts(out, hint);
}

/* True after a `step` that has passed no stop before its last event, and continued no command. */
static bool is_short_step(const struct scene *s)
{
	return player_shell(s->p)->account.command.start.row == &cmd_step &&
	       !client_result_find(player_shell(s->p)->account.command.results, CLIENT_FAILED) &&
	       !event_story_has_passed_stop(s->p);
}

static void write_outcome(const struct scene *s, struct buf *out)
{
	const struct shell *sh = player_shell(s->p);
	bool is_of_step = sh->account.command.step_event >= s->mark.events;
	bool is_unfinished = sh->held || sim_pending(s->w);
	bool is_continued = is_unfinished && account_is_continued(&sh->account);

	if (is_of_step && sh->account.command.error.text.n && !is_continued) {
		buf_puts(out, "! ");
		write_narrative(s, out);
		if (narrative_put_separate_clusters(out, s->w))
			buf_putc(out, ' ');
		put_whatif_hint(s, out);
	} else if (is_unfinished) {
		event_story_write(out, s->p);
	} else if (is_short_step(s)) {
		event_story_write(out, s->p);
		buf_putc(out, ' ');
		put_hint(s, out, false);
	} else {
		bool has_narrative = is_of_step && write_narrative(s, out);

		put_hint(s, out, has_narrative);
		narrative_put_separate_clusters(out, s->w);
	}
}

void commentary_put(const struct scene *s, struct buf *out)
{
	if (player_left_lesson(s->p) && player_program_branch(s->p))
		buf_puts(out, "You are outside your program; `edit` returns to it. ");
	else if (player_left_lesson(s->p) || (s->v->live && player_missing_steps(s->p)))
		buf_puts(out, scene_is_phone(s) ? "You left the demo. "
						: "You left the demo; `lesson` returns to it. ");
	if (player_is_inside_step(s->p))
		event_story_write(out, s->p);
	else
		write_outcome(s, out);
	while (out->n && out->p[out->n - 1] == ' ')
		out->p[--out->n] = 0;
}

/* ---- when nothing would happen ---- */

/* The lease that expires first among those that nobody renews; NULL if there is none. */
static const struct lease *first_unrenewed_lease(const struct shell *sh)
{
	const struct lessor *lessor = lessor_in_charge(sh->w);
	const struct lease *first = NULL;

	for (size_t i = 0; i < lessor->leases.n; i++) {
		const struct lease *l = lessor->leases.v[i];

		if (first && l->expiry_ms >= first->expiry_ms)
			continue;
		if (!why_lease_is_renewed(sh, l->id) || world_paused_renewer(sh->w, l->id))
			first = l;
	}
	return first;
}

static bool put_distant_expiry(struct player *p, struct buf *out)
{
	enum { LONGEST_WAIT_S = 86400 }; /* that is worth advising */
	const struct lease *lease = first_unrenewed_lease(player_shell(p));
	struct lease_life life;

	if (!lease || lease->ttl > LONGEST_WAIT_S)
		return false;
	lease_life_read(&life, p, lease->id);
	if (life.left_ms > 0)
		buf_printf(out, "`wait %" PRId64 "` lets lease %" PRIx64 " expire.",
			   lease_life_wait_seconds(&life), (uint64_t)lease->id);
	return life.left_ms > 0;
}

void commentary_put_standstill(struct player *p, struct buf *out)
{
	const struct shell *sh = player_shell(p);
	bool lacks_quorum = narrative_lacks_quorum(sh->w);
	scoped(buf) undo = {0};

	if (lacks_quorum)
		buf_puts(out, "No member reaches a quorum. ");
	else if (world_leader(sh->w) || sh->w->sole_endpoint)
		buf_puts(out, "Nothing happens within a minute. ");
	else
		buf_puts(out, "No leader is elected within a minute. ");
	if (!lacks_quorum && put_distant_expiry(p, out))
		return;
	if (!player_attempt(p)->exercise &&
	    active_faults_put_undo(&undo, &sh->account.faults, sh->w))
		buf_printf(out, "Try %s.", undo.p);
	else
		buf_puts(out, "Type a command.");
}

/* What is said in place of the screen (plain_words.h). */
#include "tui/screen/plain_words.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "commands/why/last_error.h"
#include "session/interactive/session.h"
#include "session/player/outputs.h"
#include "session/player/whatif.h"
#include "sim/cluster/join.h"
#include "tui/model/caption/caption.h"
#include "commands/why/story/narrative.h"
#include "tui/panes/parts.h"
#include "tui/panes/story/event_story.h"
#include "tui/screen/plain_facts.h"
#include "commands/simulator/endpoints/describe.h"

void plain_begin(struct plain *t, struct session *s)
{
	*t = (struct plain){.session = s, .p = session_player(s)};
	const struct trace *trace = player_trace(t->p);

	t->told = trace ? trace->end : 0;
}

void plain_end(struct plain *t)
{
	buf_free(&t->out);
}

void plain_put(struct plain *t, struct bytes text)
{
	size_t before = t->out.n;

	text_safe(&t->out, text, true);
	if (t->out.n > before && t->out.p[t->out.n - 1] != '\n')
		buf_putc(&t->out, '\n');
}

void plain_say(struct plain *t, const char *line)
{
	buf_puts(&t->out, line);
	buf_putc(&t->out, '\n');
}

/* ---- members ---- */

static struct said look_at(const struct world *w, const struct member *m)
{
	return (struct said){.role = member_role_in_cluster(w, m),
			     .paused = m->condition == MEMBER_PAUSED,
			     .joining = member_is_joining(m),
			     .rate_ppm = m->clock.rate_ppm,
			     .term = server_term(m),
			     .last = server_last_index(m),
			     .committed = server_committed(m),
			     .applied = m->applied,
			     .rev = m->store.current_rev};
}

static bool same(const struct said *a, const struct said *b)
{
	return a->role == b->role && a->paused == b->paused && a->joining == b->joining &&
	       a->rate_ppm == b->rate_ppm && a->term == b->term && a->last == b->last &&
	       a->committed == b->committed && a->applied == b->applied && a->rev == b->rev;
}

static const char *role_name(enum role r)
{
	static const char *const name[] = {[ROLE_LEADER] = "leader",
					   [ROLE_FOLLOWER] = "follower",
					   [ROLE_PRE_CANDIDATE] = "pre-candidate",
					   [ROLE_CANDIDATE] = "candidate",
					   [ROLE_LEARNER] = "learner",
					   [ROLE_DOWN] = "down"};

	return name[r];
}

static void tell_clock(struct plain *t, unsigned number, const struct clock *c)
{
	scoped(buf) b = {0};

	clock_put_skew(&b, c);
	buf_printf(&t->out, "S%u: its clock is skewed, %s.\n", number, buf_str(&b));
}

/* Mistakes that have been switched on or off. */
static void tell_bugs(struct plain *t, uint32_t bugs)
{
	for (int b = 0; b < BUG_COUNT; b++) {
		const struct bug_row *row = bug_row((enum bug)b);
		if (bug_on(bugs, (enum bug)b) && !bug_on(t->bugs, (enum bug)b))
			buf_printf(&t->out, "Bug on: %s. %s\n", row->name, row->what);
		else if (bug_on(t->bugs, (enum bug)b) && !bug_on(bugs, (enum bug)b))
			buf_printf(&t->out, "Bug off: %s.\n", row->name);
	}
	t->bugs = bugs;
}

static void tell_endpoints(struct plain *t, const struct world *w)
{
	for (unsigned address = ADDRESS_FIRST_ENDPOINT; address < ADDRESS_END; address++) {
		if (!endpoint_at(w, address))
			continue;
		buf_printf(&t->out, "%s: %s, ", address_name(address),
			   endpoint_is_up(w, address) ? endpoint_role(w, address) : "down");
		describe_counters(&t->out, w, address);
		buf_puts(&t->out, ".\n");
	}
}

/* Says how the members stand; all of them, or those that changed and what the step touched. */
void plain_members(struct plain *t, bool all)
{
	const struct world *w = player_world(t->p);

	if (t->bugs != w->cfg.bugs)
		tell_bugs(t, w->cfg.bugs);
	for (unsigned i = 0; i < w->nmembers && !w->sole_endpoint; i++) {
		struct said now = look_at(w, w->members[i]);
		if (!all && i < t->nmembers && same(&now, &t->said[i]))
			continue;
		buf_printf(
		    &t->out,
		    "S%u: %s%s, term %llu, last %llu, committed %llu, applied %llu, revision "
		    "%lld.\n",
		    i + 1, now.joining ? "joining" : role_name(now.role),
		    now.paused ? ", paused" : "", (unsigned long long)now.term,
		    (unsigned long long)now.last, (unsigned long long)now.committed,
		    (unsigned long long)now.applied, (long long)now.rev);
		if (now.rate_ppm)
			tell_clock(t, i + 1, &w->members[i]->clock);
		t->said[i] = now;
	}
	t->nmembers = w->nmembers;
	tell_endpoints(t, w);
	if (!all)
		plain_put_facts(&t->out, t->p);
}

/* ---- events ---- */

void plain_events(struct plain *t)
{
	const struct trace *trace = player_trace(t->p);
	scoped(buf) b = {0};

	for (uint64_t i = trace && t->told < trace->first ? trace->first : t->told;
	     trace && i < trace->end; i++) {
		buf_clear(&b);
		if (caption_write(&b, trace, i) >= CAPTION_DETAIL)
			plain_say(t, buf_str(&b));
	}
	t->told = trace ? trace->end : 0;
}

static void tell_flights(struct plain *t)
{
	const struct world *w = player_world(t->p);

	if (w->net_head == w->net.n)
		return;
	buf_puts(&t->out, "In flight:");
	for (size_t i = w->net_head; i < w->net.n; i++)
		buf_printf(&t->out, "%s S%u to S%u, %s", i > w->net_head ? "." : "",
			   w->net.v[i].from, w->net.v[i].to,
			   caption_message_noun(w->net.v[i].m.type));
	buf_puts(&t->out, ".\n");
}

/* ---- steps ---- */

/* Prose: on a terminal its lines end at words. */
void plain_prose(struct plain *t, const char *before, const char *text)
{
	scoped(buf) b = {0}, safe = {0};
	struct canvas measure = {.ascii = false};
	int w = t->columns;

	if (!text[0])
		return;
	buf_printf(&b, "%s%s", before, text);
	text_safe(&safe, buf_bytes(&b), true);
	for (size_t at = 0, n, next; at < safe.n; at += next) {
		n = line_break(&measure, buf_str(&safe) + at, w > 0 ? w : INT_MAX, &next);
		buf_printf(&t->out, "%.*s\n", (int)n, buf_str(&safe) + at);
	}
}

void plain_narrative(struct plain *t)
{
	const struct shell *sh = player_shell(t->p);
	scoped(buf) b = {0};

	if (sh->account.command.step_event < player_mark(t->p).events || sim_pending(sh->w))
		return;
	/* plain_error explains a failure, except after a `step`, which has succeeded itself. */
	if (!sh->account.command.error.text.n || account_is_continued(&sh->account))
		narrative_put(&b, sh, &(struct narrative_display){0});
	else
		narrative_put_rest(&b, sh);
	narrative_put_outlook(&b, sh, false);
	narrative_put_separate_clusters(&b, sh->w);
	while (b.n && b.p[b.n - 1] == ' ')
		b.p[--b.n] = 0;
	plain_prose(t, "", buf_str(&b));
}

/* Asks the question of the next step. */
static void plain_question(struct plain *t)
{
	plain_prose(t, "Question: ", player_next_question(t->p));
	t->asked = player_next_question(t->p)[0] && player_next_answer(t->p)[0];
	if (t->asked && t->prompts)
		plain_say(t, "= shows the answer, ENTER continues.");
}

static void tell_command(struct plain *t, const char *text)
{
	scoped(buf) shown = {0};

	buf_put_bytes(&shown, scope_shown(bytes_of(text)));
	plain_prose(t, "Command: ", buf_str(&shown));
}

static void tell_output(struct plain *t)
{
	scoped(buf) output = {0};

	player_put_listed_output(t->p, &output);
	plain_put(t, buf_bytes(&output));
}

/* Tells the commands that a lesson's step has run before its newest one, with their output. */
static void tell_earlier_commands(struct plain *t)
{
	size_t earlier = SIZE_MAX;

	for (size_t i = player_step_input(t->p); i < player_inputs_begun(t->p); i++) {
		if (!player_input_at(t->p, i).text)
			continue;
		if (earlier != SIZE_MAX) {
			tell_command(t, player_input_at(t->p, earlier).text);
			plain_put(t, player_input_output(t->p, earlier).text);
		}
		earlier = i;
	}
}

static void tell_commands(struct plain *t, bool events)
{
	if (player_is_lesson(t->p))
		tell_earlier_commands(t);
	tell_command(t, player_command_text(t->p));
	if (events)
		plain_events(t);
	tell_output(t);
	if (!player_narration(t->p)[0])
		plain_error(t);
}

void plain_step(struct plain *t, bool events)
{
	struct player *p = t->p;

	if (player_steps(p))
		buf_printf(&t->out, "%s. Step %zu of %zu.\n", player_title(p),
			   player_step_number(p), player_steps(p));
	if (!player_step_has_run_nothing(p))
		tell_commands(t, events);
	plain_members(t, false);
	tell_flights(t);
	t->step = player_step_number(p);
	if (player_is_inside_step(p))
		return;
	plain_prose(t, "", player_narration(p));
	if (!player_narration(p)[0])
		plain_narrative(t);
	plain_question(t);
}

void plain_error(struct plain *t)
{
	scoped(buf) b = {0};

	if (player_shell(t->p)->exit_status != 0 && shell_explain(player_shell(t->p), &b))
		plain_prose(t, "Why: ", buf_str(&b));
}

void plain_notes(struct plain *t)
{
	scoped(buf) notes = {0};

	session_put_notes(t->session, &notes);
	plain_prose(t, "", buf_str(&notes));
}

/* Tells a script that was loaded: its title, how the members stand, and the first question. */
void plain_start(struct plain *t)
{
	t->step = player_step_number(t->p);
	if (player_attempt(t->p)->exercise) { /* its notes introduce it */
		plain_members(t, true);
		plain_notes(t);
		return;
	}
	plain_notes(t); /* the verdict, if this is a counterexample */
	plain_prose(t, "", player_title(t->p));
	if (player_is_inside_step(t->p)) {
		plain_members(t, true);
		return;
	}
	plain_prose(t, "", player_narration(t->p));
	plain_members(t, true);
	plain_question(t);
}

static void tell_event(struct plain *t)
{
	event_story_write(&t->out, t->p);
	buf_putc(&t->out, '\n');
}

void plain_news(struct plain *t)
{
	t->p = session_player(t->session);
	struct player_position at = player_at(t->p);
	size_t steps = player_steps(t->p);
	bool moved = at.input != t->at.input || at.event != t->at.event;
	bool other = steps != t->steps || strcmp(t->title, player_title(t->p)) != 0;
	bool is_inside_step = player_is_inside_step(t->p);

	/* A command that leaves a script changes the title too, but it has a result to tell. */
	if (other && player_left_script(t->p)) {
		plain_prose(t, "", player_title(t->p));
		plain_step(t, false);
	} else if (other) {
		plain_start(t);
	} else if (moved && is_inside_step) {
		tell_event(t);
	} else if (moved && steps && player_step_number(t->p) != t->step) {
		plain_step(t, false);
	} else if (moved) {
		tell_output(t);
		plain_error(t);
		if (player_shell(t->p)->held)
			tell_event(t);
		plain_members(t, false);
		plain_narrative(t);
	}
	plain_notes(t);
	t->at = at;
	t->steps = steps;
	t->step = is_inside_step ? SIZE_MAX : player_step_number(t->p);
	snprintf(t->title, sizeof t->title, "%s", player_title(t->p));
}

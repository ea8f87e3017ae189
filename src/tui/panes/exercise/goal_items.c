#include "tui/panes/exercise/goal_items.h"

#include <inttypes.h>

#include "session/attempt/allow.h"
#include "session/exercise/notes.h"
#include "tui/panes/story/commentary.h"
#include "tui/panes/story/event_story.h"
#include "tui/panes/story/selection_story.h"

enum item_look { LOOK_TEXT, LOOK_ASIDE, LOOK_TASK, LOOK_OPEN, LOOK_MET, LOOK_FAILED, LOOK_ADVICE };

static const struct goal_item looks[] = {
    [LOOK_TEXT] = {.mark = ""},
    [LOOK_ASIDE] = {.mark = "", .style = STYLE_HINT},
    [LOOK_TASK] = {.mark = "?", .attr = ATTR_BOLD},
    [LOOK_OPEN] = {.mark = "·"},
    [LOOK_MET] = {.mark = MARK_DONE, .mark_style = STYLE_LEADER},
    [LOOK_FAILED] = {.mark = MARK_LOST, .mark_style = STYLE_ERROR, .style = STYLE_ERROR_TEXT},
    [LOOK_ADVICE] = {.mark = "!", .mark_style = STYLE_ACCENT, .style = STYLE_ACCENT_TEXT},
};

struct reader {
	struct goal_items *g;
	const struct scene *s;
	const struct exercise *e;
	const struct attempt *a;
	bool has_begun; /* a command has been typed */
	bool new_group;
};

/* Returns the item's text, to append to.  An item that stays empty is not shown. */
static struct buf *add(struct reader *r, enum item_look look, enum item_rank rank, const char *text)
{
	struct goal_item item = looks[look];

	item.rank = rank;
	item.begins_group = r->new_group;
	r->new_group = false;
	buf_puts(&item.text, text);
	vec_push(&r->g->list, item);
	return &r->g->list.v[r->g->list.n - 1].text;
}

static void add_commands(struct reader *r, enum item_rank rank, const char *label,
			 struct index_range commands)
{
	if (commands.n)
		exercise_put_commands(add(r, LOOK_ASIDE, rank, label), r->e, commands);
}

static void add_story(struct reader *r, enum item_rank rank)
{
	if (r->s->selection.kind)
		selection_put_story(add(r, LOOK_TEXT, RANK_NEWS, ""), r->s);
	if (!r->has_begun || r->s->selection.kind)
		return;
	struct buf *text =
	    add(r, LOOK_TEXT, rank, r->s->v->moving ? "The command is running …" : r->s->v->said);
	if (!text->n && player_is_inside_step(r->s->p))
		event_story_write(text, r->s->p);
	if (!text->n)
		attempt_put_effect(text, r->a);
	if (!text->n && r->a->changed_line == r->a->nlines)
		commentary_put(r->s, text);
}

static void add_task(struct reader *r, const struct exercise_task *task, bool is_needed)
{
	bool is_asked_for = player_hint(r->s->p).shown > r->e->hints.n;
	enum item_rank otherwise = player_has_solved(r->s->p) ? RANK_ZOOMED
				   : r->a->exercise	      ? RANK_TASK
							      : RANK_CONTEXT;

	add(r, LOOK_TASK,
	    is_asked_for ? RANK_ASKED_FOR
	    : is_needed	 ? RANK_NEWS
			 : otherwise,
	    task->question);
}

static void add_hints(struct reader *r)
{
	struct player_hint hint = player_hint(r->s->p);

	if (hint.shown && !r->e->hints.n)
		add(r, LOOK_ADVICE, RANK_ASKED_FOR, "This exercise has no hints.");
	for (size_t i = 1; i <= hint.seen; i++)
		buf_printf(add(r, i == hint.shown ? LOOK_ADVICE : LOOK_ASIDE,
			       i == hint.shown ? RANK_ASKED_FOR : RANK_ZOOMED, ""),
			   "Hint %zu of %zu: %s", i, r->e->hints.n, r->e->hints.v[i - 1]);
}

/* The lines have the values of the set-up that the student sees.  Equal ones are shown once. */
static void add_rival(struct reader *r)
{
	scoped(buf) line = {0}, previous = {0};

	for (size_t i = 0; i < r->e->rivals.n; i++) {
		buf_clear(&line);
		exercise_put_commands(&line, r->e, r->e->rivals.v[i]);
		if (!bytes_eq(buf_bytes(&line), buf_bytes(&previous)) || !r->e->counts_turns)
			program_expand_known(add(r, LOOK_ASIDE, RANK_CONTEXT, "B runs: "),
					     r->e->set_ups.v[0].variables, buf_bytes(&line));
		buf_clear(&previous);
		buf_put_bytes(&previous, buf_bytes(&line));
	}
}

static void add_rules(struct reader *r)
{
	bool is_asked_for = player_hint(r->s->p).shown > r->e->hints.n;
	enum item_rank rank = r->has_begun && !is_asked_for ? RANK_CONTEXT : RANK_NEEDED;

	r->new_group = true;
	allow_put_list(add(r, LOOK_ASIDE, rank, "Allowed: "), r->e);
	add_rival(r);
	add_commands(r, RANK_ZOOMED, "Set-up: ", r->e->set_up);
}

static void add_checklist(struct reader *r, uint32_t met, enum item_rank rank)
{
	r->new_group = true;
	for (size_t i = 0; i < r->e->goals.n; i++)
		add(r, met >> i & 1 ? LOOK_MET : LOOK_OPEN, rank, r->e->goals.v[i].text);
	r->new_group = true;
}

static void add_solved(struct reader *r)
{
	add(r, LOOK_ADVICE, RANK_NEWS, r->e->tasks.v[0].answer);
	if (r->e->solution.n)
		exercise_put_solution(add(r, LOOK_ASIDE, RANK_NEEDED, "Reference solution: "),
				      r->e);
}

/* --- make and repair */

static void add_fresh_start(struct reader *r)
{
	size_t shown = player_hint(r->s->p).shown;

	if (shown && shown == r->e->hints.n && r->s->v->live)
		add(r, LOOK_TEXT, RANK_ASKED_FOR,
		    "The hints assume a fresh start. If they fail here, `rewind` starts again.");
}

static void read_checklist(struct reader *r)
{
	const struct attempt *a = r->a;
	bool is_solved = a->state == ATTEMPT_SOLVED;

	add_task(r, &r->e->tasks.v[0], !r->has_begun);
	add_checklist(r, a->goals_met, is_solved ? RANK_STORY : RANK_NEEDED);
	if (is_solved)
		add_solved(r);
	else if (a->state == ATTEMPT_OVER_LIMIT)
		add(r, LOOK_FAILED, RANK_NEWS, attempt_limit_text);
	else if (a->message && r->has_begun)
		add(r, a->state == ATTEMPT_FAILED ? LOOK_FAILED : LOOK_ADVICE, RANK_NEWS,
		    a->message->text);
	add_hints(r);
	if (r->has_begun && !is_solved)
		add_fresh_start(r);
	add_story(r, a->message || is_solved ? RANK_CONTEXT : RANK_STORY);
	if (!is_solved)
		add_rules(r);
	if (a->state == ATTEMPT_OPEN)
		buf_printf(&r->g->status, "%d of %zu", __builtin_popcount(a->goals_met),
			   r->e->goals.n);
	else
		buf_puts(&r->g->status, is_solved	? "solved"
					: r->s->v->page ? "failed: press Back"
							: "failed: ← goes back");
}

/* --- predictions */

static void add_answers(struct reader *r)
{
	const struct attempt *a = r->a;

	for (size_t i = 0; i < a->commands; i++) {
		bool is_right = a->goals_met >> i & 1, is_last = i + 1 == a->commands;
		enum item_rank earlier = a->state == ATTEMPT_OPEN ? RANK_CONTEXT
					 : is_right		  ? RANK_STORY
								  : RANK_TASK;
		struct buf *text = add(r, is_right ? LOOK_MET : LOOK_FAILED,
				       is_last && !a->is_running ? RANK_NEWS : earlier, "");

		if (!is_last || a->is_running) {
			buf_puts(text, r->e->goals.v[i].text);
			continue;
		}
		if (!is_right) {
			buf_puts(text, "Not ");
			text_safe(text, a->judge.answer, false);
		}
		buf_printf(text, "%s%s", is_right ? "Right: " : ", but ",
			   *r->e->tasks.v[i].answer ? r->e->tasks.v[i].answer : "see the panes.");
	}
}

static void read_prediction(struct reader *r)
{
	const struct attempt *a = r->a;
	int right = __builtin_popcount(a->goals_met);

	add_answers(r);
	add_story(r, a->is_running ? RANK_NEEDED : RANK_CONTEXT);
	r->new_group = true;
	if (a->state == ATTEMPT_OVER_LIMIT) {
		add(r, LOOK_FAILED, RANK_NEWS, attempt_limit_text);
	} else if (a->state == ATTEMPT_OPEN) {
		add_task(r, &r->e->tasks.v[a->commands], true);
		if (!a->is_running)
			add_commands(r, RANK_NEEDED, "After you answer, we run: ",
				     r->e->tasks.v[a->commands].commands);
		add_hints(r);
		buf_printf(&r->g->status, "question %zu of %zu", a->commands + 1, r->e->goals.n);
	} else {
		struct buf *text = add(r, LOOK_TEXT, RANK_NEEDED, "");

		buf_printf(text, "%d of %zu answers are right.", right, r->e->goals.n);
		if (a->state != ATTEMPT_SOLVED && r->s->v->live && r->s->v->page)
			buf_puts(text, " Press Start again or Next lesson.");
		else if (a->state != ATTEMPT_SOLVED && r->s->v->live)
			buf_printf(text, " %sr starts again.", view_key_prefix(r->s->v));
		buf_puts(&r->g->status, a->state == ATTEMPT_SOLVED ? "solved" : "not solved");
	}
}

/* --- programs */

static void add_failure(struct reader *r, const struct search_result *result)
{
	add(r, LOOK_FAILED, RANK_NEWS, result->line ? result->message.p : result->violated->text);
	if (result->tip && !result->line)
		text_safe(add(r, LOOK_ADVICE, RANK_NEWS, ""), buf_bytes(&result->message), false);
	if (result->set_up)
		add_commands(r, RANK_NEEDED,
			     "With another set-up: ", r->e->set_ups.v[result->set_up].commands);
	search_put_summary(&r->g->status, r->e, result);
	r->new_group = true;
}

static void add_verdict(struct reader *r, struct player_submission submitted)
{
	const struct search_result *result = submitted.result;

	if (submitted.is_running) {
		buf_printf(add(r, LOOK_TEXT, RANK_NEWS, ""),
			   "%" PRIu64 " schedules have run, and %" PRIu64 " have failed.",
			   result->schedules, result->failures);
		buf_puts(&r->g->status, "searching");
	} else if (result->verdict == VERDICT_PASS) {
		search_put_summary(add(r, LOOK_MET, RANK_NEWS, ""), r->e, result);
		add_solved(r);
		buf_puts(&r->g->status, "solved");
	} else if (result->verdict == VERDICT_FAIL) {
		add_failure(r, result);
		add(r, LOOK_TEXT, RANK_NEEDED,
		    "Type more lines, or `edit N`, `insert N LINE` or `remove N`.");
	} else {
		text_safe(add(r, LOOK_FAILED, RANK_NEWS, ""), buf_bytes(&result->message), false);
		buf_puts(&r->g->status, "rejected");
	}
}

static void read_program(struct reader *r)
{
	struct player_submission submitted = player_submission(r->s->p);
	bool is_solved = player_has_solved(r->s->p);

	add_task(r, &r->e->tasks.v[0], !submitted.result);
	if (!submitted.result || is_solved)
		add_checklist(r, is_solved ? UINT32_MAX : 0,
			      r->has_begun ? RANK_CONTEXT : RANK_STORY);
	if (submitted.result) {
		add_verdict(r, submitted);
	} else if (r->a->state == ATTEMPT_OVER_LIMIT) {
		add(r, LOOK_FAILED, RANK_NEWS, attempt_limit_text);
	} else {
		add_story(r, RANK_NEEDED);
		add(r, LOOK_ASIDE, RANK_STORY,
		    "Lines run as you type. `submit` tests every order of requests (schedule).");
		buf_puts(&r->g->status, "not submitted");
	}
	add_hints(r);
	if (!is_solved)
		add_rules(r);
}

static void read_counterexample(struct reader *r)
{
	struct player *p = r->s->p;
	size_t step = player_step_number(p);

	add_task(r, &r->e->tasks.v[0], false);
	r->new_group = true;
	add_failure(r, player_submission(p).result);
	bool is_at_an_end = !step || step == player_steps(p);
	struct buf *text = add(r, LOOK_TEXT, is_at_an_end ? RANK_NEWS : RANK_CONTEXT, "");
	if (is_at_an_end && !r->s->v->live)
		buf_puts(text,
			 step ? "This is the result." : "This is the smallest failing schedule.");
	else if (!step)
		buf_printf(
		    text,
		    "%s steps through the smallest failing schedule. `edit N` changes a line.",
		    r->s->v->page ? "Next" : "SPACE");
	else if (step == player_steps(p))
		buf_puts(
		    text,
		    "This is the result. `edit` returns to your program; `edit N` changes a line.");
	else
		buf_printf(text, "Step %zu: %s %s", step, player_question(p), player_narration(p));
	for (size_t i = 0; i < text->n; i++)
		text->p[i] = text->p[i] == '\n' ? ' ' : text->p[i];
	add_hints(r);
	r->has_begun = step > 0;
	add_story(r, RANK_CONTEXT);
}

void goal_items_read(struct goal_items *g, const struct scene *s)
{
	struct reader r = {.g = g,
			   .s = s,
			   .e = player_exercise(s->p),
			   .a = player_attempt(s->p),
			   .has_begun = player_step_number(s->p) > 0};

	*g = (struct goal_items){0};
	if (player_submission(s->p).is_counterexample)
		read_counterexample(&r);
	else if (r.e->kind == EXERCISE_PREDICT)
		read_prediction(&r);
	else if (r.e->kind == EXERCISE_SAFE)
		read_program(&r);
	else
		read_checklist(&r);
	if (s->lacks_solution && player_has_solved(s->p)) {
		buf_puts(&g->status, ", not kept");
		add(&r, LOOK_ADVICE, RANK_NEEDED,
		    "This solution will not be handed in. `save FILE` writes it.");
	}
}

void goal_items_free(struct goal_items *g)
{
	for (size_t i = 0; i < g->list.n; i++)
		buf_free(&g->list.v[i].text);
	vec_free(&g->list);
	buf_free(&g->status);
}

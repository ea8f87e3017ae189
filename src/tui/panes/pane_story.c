/* What is going on, in words: narration, question, answer; and what a newcomer can do. */
#include <stdio.h>
#include <string.h>

#include "sim/invariants/check.h"
#include "tui/diagrams/motion.h"
#include "tui/layout/pane.h"
#include "tui/layout/scene.h"
#include "tui/panes/exercise/exercise.h"
#include "tui/panes/story/commentary.h"
#include "tui/panes/story/event_story.h"
#include "tui/panes/story/selection_story.h"
#include "tui/panes/parts.h"

enum { CAPTION_ROW = 5 }; /* at the lowest */

static void put_welcome(struct buf *b, const struct scene *s)
{
	buf_puts(b, "etcdscope simulates an etcd cluster and shows each step of a request.\n");
	if (scene_is_phone(s))
		buf_puts(b, "Press Next to start the course, Demos to choose a demo, or Type to "
			    "type a command.");
	else
		buf_printf(b,
			   "SPACE starts the course   d chooses a demo   : types a command\n"
			   "? lists all keys%s",
			   s->v->page ? "" : "   q quit");
}

/* For a script that begins without narration: what SPACE will do. */
static void put_first(const struct scene *s, struct buf *b)
{
	const char *next = player_next_text(s->p);

	buf_printf(b, "SPACE runs step 1 of %zu%s: %.*s", player_steps(s->p),
		   s->v->more_steps ? "+" : "", (int)strcspn(next, "\n"), next);
}

/* The first line of a demo names it; the header does that too. */
static const char *narration_without_title(const struct player *p)
{
	const char *told = player_narration(p);
	bool has_title = !player_step_number(p) && heading_names_lesson(player_heading(p));
	const char *next = has_title ? strchr(told, '\n') : NULL;

	return next ? next + 1 : told;
}

/* The story in three parts: what has happened, what is asked before it goes on, and what is
 * answered. */
struct story {
	struct buf told, question, answer;
	bool answered; /* the question was asked before; the answer belongs to what is told */
	const char
	    *earlier_question; /* the one that `told` answers, if `question` is the next; or NULL */
};

static void story_free(struct story *t)
{
	buf_free(&t->told);
	buf_free(&t->question);
	buf_free(&t->answer);
}

/* A broken rule is told before everything else. */
static void put_violation(const struct scene *s, struct buf *b)
{
	const struct violation *v = scene_violation(s);

	if (!v)
		return;
	buf_printf(b, "INVARIANT %s is broken at ", v->rule);
	put_seconds(b, v->ms);
	buf_printf(b, ": %s.%s\n", v->text, s->v->live ? " ESC dismisses this." : "");
}

/* An animation answers the step's question, so the outcome is told only when it has ended.  Its caption
 * takes the place of the answer. */
static struct story story_in_motion(const struct scene *s)
{
	struct story t = {0};

	if (player_question(s->p)[0])
		buf_printf(&t.question, "? %s", player_question(s->p));
	else if (player_is_lesson(s->p))
		buf_puts(&t.told, player_narration(s->p));
	buf_puts(&t.answer, s->v->moving->caption);
	return t;
}

/* Under a rejected line, commentary would be about the command before it. */
static bool follows_rejected_line(const struct scene *s)
{
	return s->v->rejected[0] && !player_is_lesson(s->p);
}

static bool awaits_first_step(const struct scene *s)
{
	return s->v->live && player_steps(s->p) && player_step_number(s->p) == 0 &&
	       player_next_text(s->p)[0] && !player_missing_steps(s->p);
}

/* Step 0 of a script has none, unless it must name the way back to the script's later steps. */
static bool has_commentary(const struct scene *s, const char *question)
{
	if (s->v->asks)
		return false;
	if (!player_steps(s->p))
		return !question[0];
	return player_step_number(s->p) > 0 || (s->v->live && player_missing_steps(s->p));
}

static struct story story_at_rest(const struct scene *s)
{
	bool answered = s->v->quiz && !s->v->asks; /* of a step of a quiz that has run */
	const char *narration = narration_without_title(s->p), *told = narration,
		   *question = answered ? player_question(s->p) : player_next_question(s->p),
		   *answer = answered ? player_answer(s->p) : player_next_answer(s->p);
	struct story t = {.answered = answered};

	put_violation(s, &t.told);
	/* The last comment of a continued script is about an earlier command. */
	if (s->v->live && player_continues_script(s->p))
		told = "";
	if (s->v->clients)
		told = s->v->clients;
	if (s->v->said[0])
		told = s->v->said;
	if (s->v->asked[0])
		question = s->v->asked, answer = "";
	if (told == narration && told[0] && !s->v->quiz && player_question(s->p)[0])
		t.earlier_question = player_question(s->p);
	if (s->v->welcome && player_steps(s->p) == 0)
		put_welcome(&t.told, s);
	else if (told[0])
		buf_puts(&t.told, told);
	else if (awaits_first_step(s))
		put_first(s, &t.told);
	else if (follows_rejected_line(s))
		buf_puts(&t.told, "This line was not run, so the cluster is unchanged.");
	else if (has_commentary(s, question))
		commentary_put(s, &t.told);
	else
		commentary_put_failure(s, &t.told);
	if (question[0])
		buf_printf(&t.question, "? %s", question);
	if (question[0] && answer[0] && (s->v->reveal || s->v->notes || answered))
		buf_printf(&t.answer, "= %s", answer);
	if (s->v->notes && player_next_commands(s->p)[0]) {
		buf_puts(&t.answer, t.answer.n ? "\n> " : "> ");
		put_next_commands(&t.answer, s);
	}
	return t;
}

/* Between two events, their caption replaces the narration, and precedes the status of `serve`. */
static bool tells_event(const struct scene *s)
{
	if (s->v->asks || s->v->said[0] || s->v->asked[0] || follows_rejected_line(s))
		return false;
	if (s->v->clients)
		return !s->v->playing && (player_is_inside_step(s->p) || s->w->cfg.stepping);
	return player_is_inside_step(s->p);
}

static struct story story_of(const struct scene *s)
{
	struct story t = {0};

	if (s->selection.kind && !s->v->said[0] && !s->v->asked[0]) {
		selection_put_story(&t.told, s);
		return t;
	}
	if (s->v->moving && !s->v->clients)
		return story_in_motion(s);
	if (!tells_event(s))
		return story_at_rest(s);
	put_violation(s, &t.told);
	event_story_write(&t.told, s->p);
	if (s->v->clients)
		buf_printf(&t.told, "\n%s", s->v->clients);
	return t;
}

static int rows_of(const struct canvas *c, const struct buf *b, int w)
{
	return b->n ? text_rows(c, buf_str(b), w) : 0;
}

static int all_rows(const struct canvas *c, const struct story *t, int w)
{
	return rows_of(c, &t->told, w) + rows_of(c, &t->question, w) + rows_of(c, &t->answer, w);
}

/* A screen that nobody uses names no keys. */
static struct story story_without_hints(const struct scene *s)
{
	struct scene bare = *s;
	struct view v = *s->v;

	v.live = false;
	bare.v = &v;
	return story_of(&bare);
}

static int count_rows(struct story t, int columns)
{
	struct canvas measure = {.ascii = false};
	int n = all_rows(&measure, &t, columns - 2);

	story_free(&t);
	return n;
}

int story_rows(const struct scene *s, int columns)
{
	struct story t = story_without_hints(s);

	if (t.answered)
		buf_clear(&t.question);
	return count_rows(t, columns);
}

/* Where there is no room for everything the answer replaces the narration, and narration is cut
 * before the question is. */
static void draw_parts(struct canvas *c, struct rect r, const struct story *t, const char *more)
{
	int told = rows_of(c, &t->told, r.w), asked = rows_of(c, &t->question, r.w),
	    answer = rows_of(c, &t->answer, r.w), space = 0, end = r.y + r.h, y = r.y;

	if (t->answered && told + asked + answer > r.h)
		asked = 0;
	if (answer && told + asked + answer > r.h)
		told = t->answered && r.h > answer ? r.h - answer : 0;
	if (answer && asked + answer > r.h)
		asked = 0;
	if (told + asked > r.h)
		told = r.h > asked ? r.h - asked : 1;
	if (told && asked)
		space = told + asked + answer + 1 < r.h;
	if (told)
		y += draw_block(c, (struct rect){r.x, y, r.w, told}, STYLE_NORMAL, 0,
				buf_str(&t->told), more);
	y += space;
	if (asked)
		y += draw_block(c, (struct rect){r.x, y, r.w, end - y}, STYLE_NORMAL, ATTR_BOLD,
				buf_str(&t->question), more);
	draw_block(c, (struct rect){r.x, y, r.w, end - y}, STYLE_NORMAL, 0, buf_str(&t->answer),
		   more);
}

/* Draws the question that the narration answers, if there is room for all.  Returns its rows. */
static int draw_earlier_question(struct canvas *c, struct rect r, const struct story *t)
{
	struct buf text = {0};

	if (t->earlier_question)
		buf_printf(&text, "? %s", t->earlier_question);
	int rows = rows_of(c, &text, r.w);

	if (rows + all_rows(c, t, r.w) > r.h)
		rows = 0;
	if (rows)
		draw_block(c, (struct rect){r.x, r.y, r.w, rows}, STYLE_HINT, 0, buf_str(&text),
			   "");
	buf_free(&text);
	return rows;
}

/* In full and scrolled, when the pane is open and still too small. */
static void draw_scrolled(struct canvas *c, struct rect r, const struct story *t, size_t top)
{
	int rows = all_rows(c, t, r.w), last = rows > r.h ? rows - r.h : 0;
	int y = r.y - ((int)top < last ? (int)top : last);
	const struct buf *part[] = {&t->told, &t->question, &t->answer};

	for (int i = 0; i < 3; i++)
		y += draw_block(c, (struct rect){r.x, y, r.w, 1000}, STYLE_NORMAL,
				i == 1 ? ATTR_BOLD : 0, buf_str(part[i]), "");
}

/* Names the key that answers or goes on. */
static const char *keys_of(const struct scene *s, const struct story *t)
{
	bool answers = t->question.n && !t->answer.n && player_next_answer(s->p)[0];

	if (scene_is_phone(s) || !s->v->live || s->selection.kind)
		return "";
	if (s->v->moving)
		return "ESC skips ahead";
	if (s->v->asks)
		return answers ? "SPACE: step and answer   = answer" : "SPACE: step and answer";

	if (player_steps(s->p) && player_step_number(s->p) == 0)
		return answers ? "SPACE begins   = answer" : "SPACE begins";
	return answers ? "= answer" : "";
}

/* The right end of the title: the rule that was broken, filled, else the key that goes on. */
static void draw_story_title(const struct scene *s, struct canvas *c, struct rect r,
			     const struct story *t)
{
	const struct violation *v = scene_violation(s);
	char right[64];
	int w = snprintf(right, sizeof right, "INVARIANT %s", v ? v->rule : "");

	if (!v && s->offered && s->offered->number)
		snprintf(right, sizeof right, "practise it: `exercise %d`", s->offered->number);
	else if (!v)
		snprintf(right, sizeof right, "%s", keys_of(s, t));
	draw_title(s, c, &story_pane, r.x, r.w, "", right);
	if (v && w < r.w - 16 && s->l.title[PANE_STORY] >= 0)
		canvas_restyle(c,
			       (struct rect){r.x + r.w - 3 - w, s->l.title[PANE_STORY], w + 2, 1},
			       STYLE_ERROR, 0);
}

static void draw(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	if (player_exercise(s->p)) {
		goals_pane.draw(s, c, r, titled);
		return;
	}
	struct rect before = canvas_clip(c, r), inside = {r.x + 1, r.y, r.w - 2, r.h};
	bool focused = s->v->focus == PANE_STORY;
	struct story t = story_of(s);

	if (s->is_free_play && !player_steps(s->p) && !focused && all_rows(c, &t, inside.w) > r.h) {
		story_free(&t);
		t = story_without_hints(s);
	}
	if (titled && all_rows(c, &t, inside.w) + 3 < r.h && s->l.two_columns)
		inside.y++, inside.h--;
	if (titled) { /* `show story` has no title, and must begin with the narration */
		int rows = draw_earlier_question(c, inside, &t);

		inside.y += rows;
		inside.h -= rows;
	}
	if (s->v->moving && t.answer.n) { /* the caption has the last rows */
		int rows = min_int(rows_of(c, &t.answer, inside.w), inside.h);

		inside.h -= rows;
		draw_block(c,
			   (struct rect){inside.x, inside.y + min_int(inside.h, CAPTION_ROW),
					 inside.w, rows},
			   STYLE_ACCENT_TEXT, 0, t.answer.p, MARK_OMITTED);
		buf_clear(&t.answer);
	}
	if (focused && all_rows(c, &t, inside.w) > r.h)
		draw_scrolled(c, inside, &t, s->v->place[PANE_STORY].top);
	else
		draw_parts(c, inside, &t, omission(s, PANE_STORY, 0).text);
	canvas_clip(c, before);
	if (titled)
		draw_story_title(s, c, r, &t);
	story_free(&t);
}

static size_t lines(const struct scene *s, struct rect body)
{
	if (player_exercise(s->p))
		return goals_pane.lines(s, body);
	return lines_to_scroll(count_rows(story_of(s), body.w), body.h);
}

const struct pane story_pane = {
    .number = PANE_STORY,
    .name = "story",
    .title = "STORY",
    .draw = draw,
    .moves = MOVES_TEXT,
    .lines = lines,
};

#include "session/exercise/notes.h"

#include <inttypes.h>

#include "base/split.h"
#include "base/text.h"
#include "session/attempt/allow.h"
#include "session/attempt/pattern.h"

const char attempt_limit_text[] =
    "The attempt is too long: expected at most 10,000 commands and 200,000 events.";
static_assert(ATTEMPT_COMMANDS_MAX == 10000 && RUN_EVENTS_MAX == 200000,
	      "attempt_limit_text states it");

void exercise_put_title(struct buf *out, const struct exercise *e)
{
	if (e->number)
		buf_printf(out, "Exercise %d %s", e->number, e->title);
	else
		buf_printf(out, "Exercise: %s", e->title);
}

void exercise_put_count(struct buf *out, const struct exercise *e, size_t commands)
{
	static const char *const units[] = {[EXERCISE_PREDICT] = "answer",
					    [EXERCISE_MAKE] = "command",
					    [EXERCISE_REPAIR] = "command",
					    [EXERCISE_SAFE] = "line"};

	buf_printf(out, "%zu %s%s", commands, units[e->kind], commands == 1 ? "" : "s");
	if (e->par >= 0)
		buf_printf(out, ", par %d", e->par);
}

void exercise_put_commands(struct buf *out, const struct exercise *e, struct index_range commands)
{
	for (size_t i = 0; i < commands.n; i++) {
		struct bytes rest = e->commands.v[commands.first + i].text, line;

		buf_puts(out, !i ? "" : out->p[out->n - 1] == '&' ? " " : "; ");
		while (bytes_split(&rest, '\n', &line)) {
			text_safe(out, line, false);
			buf_puts(out, rest.n ? " / " : "");
		}
	}
}

/* n is below a million. */
static void put_count(struct buf *out, uint64_t n)
{
	if (n >= 1000)
		buf_printf(out, "%" PRIu64 ",%03" PRIu64, n / 1000, n % 1000);
	else
		buf_put_u64(out, n);
}

void search_put_summary(struct buf *out, const struct exercise *e, const struct search_result *r)
{
	buf_puts(out, r->verdict == VERDICT_FAIL ? "fails in " : "Holds in all ");
	if (r->verdict == VERDICT_FAIL) {
		put_count(out, r->failures);
		buf_puts(out, " of ");
	}
	put_count(out, r->schedules);
	buf_puts(out, r->schedules == 1 ? " schedule" : " schedules");
	if (r->verdict == VERDICT_PASS)
		buf_printf(out, "%s%s%s.", e->rivals.n ? ": every order with B" : "",
			   e->set_ups.n > 1 ? ", from several set-ups" : "",
			   e->has_faults ? ", with at most one fault" : "");
}

void attempt_put_effect(struct buf *out, const struct attempt *a)
{
	struct bytes line = a->nlines ? a->lines[a->nlines - 1] : BYTES("");
	size_t name = strcspn(line.p, "= ");

	if (program_find_unknown(a->lines, a->nlines, out) || !a->nlines ||
	    a->changed_line != a->nlines || a->effect == PROGRAM_SENDS)
		return;
	if (line.p[name] == '=') {
		buf_printf(out, "$%.*s is now ", (int)name, line.p);
		text_quote(out, program_variable(&a->memory, (struct bytes){line.p, name}));
		buf_putc(out, '.');
	} else if (a->effect == PROGRAM_CONTINUES) {
		buf_puts(out, "The condition is false in this run, so the program continues.");
	} else {
		buf_printf(out, "The condition holds in this run, so the program would %s here.",
			   a->effect == PROGRAM_RETRIES ? "start again" : "end");
	}
}

void exercise_put_solution(struct buf *out, const struct exercise *e)
{
	const char *separator = "";

	for (struct bytes rest = e->solution, line; bytes_split(&rest, '\n', &line);
	     separator = "; ")
		buf_printf(out, "%s%.*s", separator, (int)line.n, line.p);
}

/* --- notes */

static void put_note(struct buf *out, const char *label, const char *text)
{
	if (*text)
		buf_printf(out, "note: %s%s\n", label, text);
}

static void put_commands(struct buf *out, const char *label, const struct exercise *e,
			 struct index_range commands)
{
	if (!commands.n)
		return;
	buf_printf(out, "note: %s", label);
	exercise_put_commands(out, e, commands);
	buf_putc(out, '\n');
}

static void put_solved(struct buf *out, const struct exercise *e)
{
	put_note(out, "", e->tasks.v[0].answer);
	if (!e->solution.n)
		return;
	buf_puts(out, "note: Reference solution: ");
	exercise_put_solution(out, e);
	buf_putc(out, '\n');
}

void notes_put_program(struct buf *out, const struct attempt *a)
{
	if (!a->nlines)
		put_note(out, "", "The program is empty.");
	for (size_t i = 0; i < a->nlines; i++) {
		buf_printf(out, "note: %2zu  ", i + 1);
		pattern_put_words(out, a->lines[i]);
		buf_puts(out, a->outputs[i].n ? "  ->  " : "");
		pattern_put_words(out, a->outputs[i]);
		buf_putc(out, '\n');
	}
}

static void put_score(struct buf *out, const struct attempt *a)
{
	buf_printf(out, "note: %s: %d of %zu answers are right.\n",
		   a->state == ATTEMPT_SOLVED ? "Solved" : "Not solved",
		   __builtin_popcount(a->goals_met), a->exercise->goals.n);
}

static void put_question_or_score(struct buf *out, const struct attempt *a)
{
	const struct exercise *e = a->exercise;
	size_t i = a->commands;

	if (i == e->tasks.n) {
		put_score(out, a);
		return;
	}
	buf_printf(out, "note: Question %zu of %zu: %s\n", i + 1, e->tasks.n,
		   e->tasks.v[i].question);
	put_commands(out, "`submit WORD` answers, and runs: ", e, e->tasks.v[i].commands);
}

static void put_opening(struct buf *out, const struct exercise *e)
{
	buf_puts(out, "note: ");
	exercise_put_title(out, e);
	buf_putc(out, '\n');
	put_commands(out, "Set-up: ", e, e->set_up);
	if (e->kind == EXERCISE_PREDICT)
		return;
	put_note(out, "Task: ", e->tasks.v[0].question);
	for (size_t i = 0; i < e->goals.n; i++)
		buf_printf(out, "note: Goal %zu: %s\n", i + 1, e->goals.v[i].text);
	buf_puts(out, "note: Allowed: ");
	allow_put_list(out, e);
	buf_putc(out, '\n');
}

static void put_prediction(struct buf *out, const struct attempt *before, const struct attempt *now)
{
	const struct exercise *e = now->exercise;

	if (now->commands == before->commands)
		return;
	if (now->commands > before->commands) {
		size_t i = now->commands - 1;
		buf_printf(out, "note: %s %s\n", now->goals_met >> i & 1 ? "Right." : "Wrong.",
			   e->tasks.v[i].answer);
	}
	put_question_or_score(out, now);
}

static void put_checklist(struct buf *out, const struct attempt *before, const struct attempt *now)
{
	const struct exercise *e = now->exercise;

	for (size_t i = 0; i < e->goals.n; i++)
		if ((before->goals_met ^ now->goals_met) >> i & 1)
			buf_printf(out, "note: Goal %zu of %zu is %s: %s\n", i + 1, e->goals.n,
				   now->goals_met >> i & 1 ? "met" : "no longer met",
				   e->goals.v[i].text);
	if (now->message && now->message != before->message)
		put_note(out,
			 now->state == ATTEMPT_FAILED ? "Failed: " : "Tip: ", now->message->text);
	if (now->state == ATTEMPT_FAILED && now->judge.events != before->judge.events)
		put_note(out, "", "The attempt stays failed until you undo that with `back`.");
	if (now->state == ATTEMPT_SOLVED && before->state != ATTEMPT_SOLVED) {
		buf_puts(out, "note: Solved with ");
		exercise_put_count(out, e, now->commands);
		buf_puts(out, ".\n");
		put_solved(out, e);
	}
}

/* A reopened attempt may be in any state. */
static void put_state(struct buf *out, const struct attempt *a)
{
	/* `wait` does not count as a command, and `partition` runs no event. */
	bool has_begun = a->commands || a->judge.events;

	if (a->nlines)
		notes_put_program(out, a);
	if (a->state == ATTEMPT_OVER_LIMIT)
		put_note(out, "Failed: ", attempt_limit_text);
	else if (a->exercise->kind == EXERCISE_PREDICT)
		put_question_or_score(out, a);
	else if (a->exercise->kind != EXERCISE_SAFE && has_begun)
		put_checklist(out, &(struct attempt){0}, a);
}

void notes_put_changes(struct buf *out, const struct attempt *before, const struct attempt *now)
{
	scoped(buf) effect = {0};

	if (!now->exercise)
		return;
	if (now->exercise != before->exercise) {
		put_opening(out, now->exercise);
		put_state(out, now);
	} else if (now->state == ATTEMPT_OVER_LIMIT) {
		put_note(out, "Failed: ", before->state == now->state ? "" : attempt_limit_text);
	} else if (now->exercise->kind == EXERCISE_PREDICT) {
		put_prediction(out, before, now);
	} else if (now->exercise->kind != EXERCISE_SAFE) {
		put_checklist(out, before, now);
	} else if (now->nlines > before->nlines || now->edits != before->edits) {
		if (now->edits != before->edits)
			notes_put_program(out, now);
		attempt_put_effect(&effect, now);
		put_note(out, "", buf_str(&effect));
	}
}

static void put_schedule(struct buf *out, const struct exercise *e, const struct search_result *r)
{
	enum { RIVAL_COLUMN = 40 };

	if (r->set_up)
		put_commands(out, "With another set-up: ", e, e->set_ups.v[r->set_up].commands);
	buf_printf(out, "note: %-*s%s\n", RIVAL_COLUMN, "   you", "B");
	for (size_t i = 0; i < r->rows.n; i++) {
		const struct schedule_row *row = &r->rows.v[i];

		if (row->line)
			buf_printf(out, "note: %2zu ", row->line);
		else
			buf_printf(out, "note: %*s", row->actor == ROW_RIVAL ? RIVAL_COLUMN : 3,
				   row->actor == ROW_FAULT ? "!! " : "");
		buf_printf(out, "%s%s%s\n", buf_str(&row->text), row->reply.n ? "  ->  " : "",
			   buf_str(&row->reply));
	}
	put_note(out, "", buf_str(&r->wrong_result));
}

void notes_put_search(struct buf *out, const struct exercise *e, const struct search_result *r)
{
	if (r->verdict != VERDICT_REJECTED) {
		buf_puts(out,
			 r->verdict == VERDICT_PASS ? "note: Solved. " : "note: Your program ");
		search_put_summary(out, e, r);
		buf_puts(out, r->verdict == VERDICT_PASS ? "\n" : ".\n");
	}
	if (r->verdict == VERDICT_PASS) {
		put_solved(out, e);
		return;
	}
	if (r->verdict == VERDICT_FAIL && r->tip && !r->line)
		put_note(out, "Not met: ", r->violated->text);
	buf_puts(out, r->verdict == VERDICT_REJECTED ? "note: Rejected: " : "note: ");
	text_safe(out, buf_bytes(&r->message), false);
	buf_putc(out, '\n');
	if (r->verdict == VERDICT_FAIL)
		put_schedule(out, e, r);
}

void notes_put_hint(struct buf *out, const struct exercise *e, const struct attempt *a, size_t hint)
{
	if (!e->hints.n)
		buf_puts(out, "note: This exercise has no hints.\n");
	if (hint <= e->hints.n)
		buf_printf(out, "note: Hint %zu of %zu: %s\n", hint, e->hints.n,
			   e->hints.v[hint - 1]);
	else if (e->kind == EXERCISE_PREDICT)
		put_question_or_score(out, a);
	else
		put_opening(out, e);
}

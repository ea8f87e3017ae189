#include "session/attempt/attempt.h"

#include "base/blanks.h"
#include "commands/simulator/rows.h"
#include "session/attempt/allow.h"
#include "session/attempt/pattern.h"
#include "session/attempt/rows.h"
#include "shell/interpreter/command.h"

struct attempt attempt_new(const struct exercise *e, size_t set_up, struct shell *sh)
{
	struct attempt a = {.exercise = e, .judge = judge_new(e, set_up, sh)};

	if (e->kind == EXERCISE_MAKE || e->kind == EXERCISE_REPAIR) {
		a.goals_met = judge_goals(&a.judge, sh);
		a.message = judge_first(&a.judge, sh, e->tips.v, e->tips.n);
	}
	return a;
}

/* Afterwards the student may try anything in the cluster. */
static bool is_over(const struct attempt *a)
{
	return !a->exercise || a->state == ATTEMPT_SOLVED ||
	       (a->exercise->kind == EXERCISE_PREDICT && a->state != ATTEMPT_OPEN);
}

bool attempt_takes_program(const struct attempt *a)
{
	return a->exercise && a->exercise->kind == EXERCISE_SAFE;
}

void attempt_put_script(struct buf *out, const struct attempt *a)
{
	buf_printf(out, "exercise %s\n", a->exercise->name);
	for (size_t i = 0; i < a->nlines; i++) {
		buf_put_bytes(out, a->lines[i]);
		buf_putc(out, '\n');
	}
}

bool attempt_awaits_answer(const struct attempt *a)
{
	return a->exercise && a->exercise->kind == EXERCISE_PREDICT && a->state == ATTEMPT_OPEN;
}

bool attempt_lets_time_pass(const struct attempt *a)
{
	return is_over(a) || a->exercise->kind == EXERCISE_MAKE ||
	       a->exercise->kind == EXERCISE_REPAIR;
}

bool attempt_observes(const struct attempt *a, const struct command_row *row)
{
	for (size_t i = 0; !is_over(a) && i < a->exercise->conditions.n; i++) {
		const struct exercise_condition *c = &a->exercise->conditions.v[i];
		struct bytes pattern = c->subject;

		if (c->kind == CONDITION_RESPONSE && row->layer == LAYER_SHELL &&
		    bytes_is(pattern_next_word(&pattern), row->name))
			return true;
	}
	return false;
}

/* --- before a command */

static bool is_program_line(const struct attempt *a, const struct command_line *l)
{
	return attempt_takes_program(a) && l->row != &cmd_submit &&
	       (l->row ? !allow_only_looks(l) : without_outer_whitespace(l->text).n > 0);
}

static bool accepts_program_line(const struct attempt *a, const struct shell *sh,
				 const struct command_line *l, struct buf *err)
{
	struct program_memory memory = a->memory;
	scoped(command_line) expanded = {0};
	scoped(buf) text = {0};
	bool ok = program_check(l, err);

	if (ok && program_execute(&memory, sh->w->heap, l, &text) == PROGRAM_SENDS)
		ok = command_line_read(&expanded, buf_bytes(&text), err) &&
		     allow_check(a->exercise, sh, &expanded, err) != RUN_DENIED;
	if (ok && memory.expanded > EXPANDED_BYTES_MAX) {
		buf_puts(err, "the program's words expand to more than 1 MiB");
		ok = false;
	}
	if (ok && a->nlines >= PROGRAM_LINES_MAX) {
		buf_printf(err, "the program is too long: expected at most %d lines",
			   PROGRAM_LINES_MAX);
		ok = false;
	}
	return ok;
}

bool attempt_accepts(const struct attempt *a, const struct shell *sh, const struct command_line *l,
		     struct buf *err)
{
	if (is_over(a))
		return true;
	if (is_program_line(a, l))
		return accepts_program_line(a, sh, l, err);
	if (l->row != &cmd_submit)
		return !l->row || allow_check(a->exercise, sh, l, err) != RUN_DENIED;
	bool is_prediction = a->exercise->kind == EXERCISE_PREDICT;
	if (l->nargs == (is_prediction ? 1 : 0))
		return true;
	if (is_prediction)
		buf_puts(err, "a prediction is one word: expected `submit WORD`, as in `submit 3`");
	else
		buf_puts(err, "submit takes a word only in a prediction");
	return false;
}

/* --- after a command */

/* Within an instant, the cluster passes through states that no command without stepping ends in.  A
 * `never` fails the attempt only if it also holds at the instant's end.  One that holds only then
 * can still be averted by a fault, so it just delays a pass. */
static void judge_cluster(struct attempt *a, struct shell *sh)
{
	const struct exercise *e = a->exercise;

	a->is_unjudged = false;
	a->goals_met = judge_goals(&a->judge, sh);
	a->message = NULL;
	bool passes = !first_unmet_goal(e, a->goals_met);

	for (size_t i = 0; !a->message && i < e->nevers.n; i++) {
		const struct exercise_check *never = &e->nevers.v[i];
		bool holds = judge_holds(&a->judge, sh, never);
		bool holds_at_end = sim_pending(sh->w) && (holds || passes)
					? judge_will_hold(&a->judge, sh, never)
					: holds;

		a->message = holds && holds_at_end ? never : NULL;
		passes = passes && !holds_at_end;
	}
	judge_accept_revisions(&a->judge, sh);
	if (a->message)
		a->state = ATTEMPT_FAILED;
	else if (passes)
		a->state = ATTEMPT_SOLVED;
	else
		a->message = judge_first(&a->judge, sh, e->tips.v, e->tips.n);
}

void attempt_judge_unfinished(struct attempt *a, struct shell *sh)
{
	if (a->is_unjudged && a->state == ATTEMPT_OPEN)
		judge_cluster(a, sh);
}

/* Without stepping, a command ends when its job has ended and no event is due. */
static bool is_finished(const struct attempt *a, const struct shell *sh)
{
	return !(sh->fg && sh->fg->command == a->latest_command) && !sim_pending(sh->w);
}

static void judge_if_finished(struct attempt *a, struct shell *sh)
{
	a->is_unjudged = true;
	if (is_finished(a, sh))
		attempt_judge_unfinished(a, sh);
}

static void count_towards_limits(struct attempt *a)
{
	if (++a->judged > ATTEMPT_COMMANDS_MAX || a->judge.events > RUN_EVENTS_MAX ||
	    a->judge.probe_too_long)
		a->state = ATTEMPT_OVER_LIMIT;
}

static void judge_answer(struct attempt *a, struct shell *sh)
{
	const struct exercise *e = a->exercise;

	shell_clear_output(sh);
	output_append(&sh->out, &sh->parts, a->echo);
	a->goals_met |= (uint32_t)judge_holds(&a->judge, sh, &e->goals.v[a->commands])
			<< a->commands;
	if (++a->commands == e->goals.n)
		a->state = first_unmet_goal(e, a->goals_met) ? ATTEMPT_FAILED : ATTEMPT_SOLVED;
}

static void take_response(struct attempt *a, struct shell *sh)
{
	a->outputs[a->nlines - 1] = command_keep(sh, buf_bytes(&sh->out));
	if (a->judge.request.command == sh->commands)
		judge_set_variables(&a->judge, &a->memory, sh->w->heap);
}

static void end_command(struct attempt *a, struct shell *sh)
{
	a->is_running = false;
	if (a->exercise->kind == EXERCISE_SAFE)
		take_response(a, sh);
	else if (a->exercise->kind == EXERCISE_PREDICT)
		judge_answer(a, sh);
	else
		judge_if_finished(a, sh);
	count_towards_limits(a);
}

/* --- running */

/* Adds the shell's output, or else a command, to what a prediction will print. */
static void append_echo(struct attempt *a, struct shell *sh, struct bytes command)
{
	scoped(buf) text = {0};
	struct output_parts parts = {0};

	output_append(&text, &parts, a->echo);
	if (command.n) {
		buf_printf(&text, "> %.*s\n", (int)command.n, command.p);
		output_mark(&parts,
			    (struct output_part){.begin = a->echo.text.n,
						 .end = a->echo.text.n +
							strcspn(text.p + a->echo.text.n, "\n") + 1,
						 .kind = OUTPUT_ECHO});
	} else {
		output_append(&text, &parts, shell_output(sh));
	}
	struct output_part *kept = heap_alloc(sh->w->heap, (parts.n + 1) * sizeof *kept);
	for (size_t i = 0; i < parts.n; i++)
		kept[i] = parts.v[i];
	a->echo = (struct output){
	    .text = command_keep(sh, buf_bytes(&text)), .parts = kept, .nparts = parts.n};
	vec_free(&parts);
}

/* Begins a valid command in place of the typed one. */
static bool begin_inner(struct attempt *a, struct shell *sh, struct bytes text, bool may_reject)
{
	scoped(command_line) l = {0};
	scoped(buf) ignored = {0};

	text = command_keep(sh, text);
	command_line_read(&l, text, &ignored);
	a->row = l.row;
	a->command = l.command.p;
	return judge_begin(&a->judge, sh, &l, may_reject);
}

/* The commands of a prediction's task run as one, so the shell is busy until the last has ended. */
static void proceed(struct attempt *a, struct shell *sh)
{
	while (a->is_running && !shell_busy(sh)) {
		if (a->exercise->kind == EXERCISE_PREDICT)
			append_echo(a, sh, BYTES(""));
		if (!a->pending.n) {
			end_command(a, sh);
			return;
		}
		struct bytes text = a->exercise->commands.v[a->pending.first].text;
		a->pending = (struct index_range){a->pending.first + 1, a->pending.n - 1};
		append_echo(a, sh, text);
		begin_inner(a, sh, text, false);
	}
}

static void begin_answer(struct attempt *a, struct shell *sh, struct bytes word)
{
	a->judge.answer = command_keep(sh, word);
	a->pending = a->exercise->tasks.v[a->commands].commands;
	a->echo = (struct output){.text = BYTES("")};
	a->is_running = true;
}

static bool begin_program_line(struct attempt *a, struct shell *sh, const struct command_line *l,
			       bool may_reject)
{
	scoped(buf) command = {0};

	a->lines[a->nlines++] = command_keep(sh, l->text);
	a->changed_line = a->nlines;
	a->commands += l->row != NULL;
	a->effect = program_execute(&a->memory, sh->w->heap, l, &command);
	a->is_running = a->effect == PROGRAM_SENDS;
	return !a->is_running || begin_inner(a, sh, buf_bytes(&command), may_reject);
}

static bool continues_command(const struct command_line *l)
{
	return l->row == &cmd_step ||
	       (l->row == &cmd_stepping && l->nargs == 1 && bytes_is(l->args[0], "on"));
}

static bool begin_typed(struct attempt *a, struct shell *sh, const struct command_line *l,
			bool may_reject)
{
	scoped(buf) ignored = {0};

	if (attempt_lets_time_pass(a))
		a->is_running = !allow_only_looks(l) || attempt_observes(a, l->row);
	if (a->is_running && !continues_command(l)) {
		attempt_judge_unfinished(a, sh);
		a->latest_command = sh->commands + 1;
	}
	a->commands +=
	    a->state == ATTEMPT_OPEN && allow_check(a->exercise, sh, l, &ignored) == RUN_COUNTED;
	return judge_begin(&a->judge, sh, l, may_reject);
}

bool attempt_begin(struct attempt *a, struct shell *sh, const struct command_line *l,
		   bool may_reject)
{
	struct attempt next = *a;
	bool begun = true;

	next.row = NULL;
	next.command = NULL;
	shell_clear_output(sh);
	if (is_over(a) && may_reject)
		begun = shell_try(sh, l);
	else if (is_over(a))
		shell_run(sh, l);
	else if (is_program_line(a, l))
		begun = begin_program_line(&next, sh, l, may_reject);
	else if (l->row == &cmd_submit && a->exercise->kind == EXERCISE_PREDICT)
		begin_answer(&next, sh, l->args[0]);
	else if (l->row && l->row != &cmd_submit)
		begun = begin_typed(&next, sh, l, may_reject);
	if (begun)
		*a = next;
	sh->keeps_results = !is_over(a);
	proceed(a, sh);
	return begun;
}

void attempt_step(struct attempt *a, struct shell *sh)
{
	if (is_over(a))
		shell_step(sh);
	else
		judge_step(&a->judge, sh);
	/* `step N` is judged wherever N single steps would be. */
	if (sh->in_step && a->state == ATTEMPT_OPEN && attempt_lets_time_pass(a) &&
	    is_finished(a, sh)) {
		judge_cluster(a, sh);
		count_towards_limits(a);
	}
	proceed(a, sh);
}

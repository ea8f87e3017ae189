#include "session/exercise/schedule.h"

#include <inttypes.h>

#include "session/attempt/pattern.h"

static void put_line(struct buf *out, struct bytes command)
{
	buf_put_bytes(out, command);
	buf_putc(out, '\n');
}

static void put_fault_story(struct buf *out, struct injected_fault fault)
{
	buf_puts(out, "# ");
	injected_put_clause(out, fault);
	if (fault.after_events)
		buf_printf(out, " after event %" PRIu64 ".\n", fault.after_events);
	else
		buf_puts(out, " before the request is sent.\n");
}

/* These are the commands that search_faults.c runs. */
static void put_request_with_fault(struct buf *out, const struct move *m)
{
	uint64_t events = m->fault.after_events;

	put_fault_story(out, m->fault);
	if (events)
		injected_put_steps(out, m->command, events);
	injected_put_command(out, m->fault);
	buf_putc(out, '\n');
	put_line(out, events ? BYTES("step request\nstepping off") : m->command);
}

/* The fault is undone in the next step, so that its own step ends with the response. */
static void put_repair(struct buf *out, struct injected_fault *pending)
{
	if (pending->kind == INJECT_NOTHING)
		return;
	injected_put_repair(out, *pending);
	buf_puts(out, "\nwait leader\n");
	pending->kind = INJECT_NOTHING;
}

static void put_move(struct buf *out, const struct move *m, struct injected_fault *pending)
{
	switch (m->kind) {
	case MOVE_REQUEST:
		buf_printf(out, "#? Your program runs line %zu.\n", m->line);
		put_repair(out, pending);
		*pending = m->fault;
		if (m->fault.kind == INJECT_NOTHING)
			put_line(out, m->command);
		else
			put_request_with_fault(out, m);
		break;
	case MOVE_RIVAL:
		buf_puts(out, "#? Client B runs.\n");
		put_repair(out, pending);
		put_line(out, m->command);
		break;
	case MOVE_DELAY:
		buf_printf(out, "#? The link from S%u to the leader becomes slow.\n",
			   m->fault.member);
		buf_printf(out, "# Your next request goes through S%u.\n", m->fault.member);
		put_line(out, m->command);
		break;
	case MOVE_ARRIVE:
		buf_puts(out, "#? The request that failed reaches the leader.\n");
		put_line(out, m->command);
		break;
	case MOVE_LAG:
		buf_printf(out, "#? S%u is isolated, and falls behind.\n", m->fault.member);
		buf_puts(out, "# It still serves serializable reads.\n");
		put_line(out, m->command);
		break;
	case MOVE_DEAFEN:
		buf_printf(out, "#? S%u stops hearing the leader, and falls behind.\n",
			   m->fault.member);
		buf_printf(out,
			   "# Your next request goes through S%u, which can still forward it.\n",
			   m->fault.member);
		put_line(out, m->command);
		break;
	case MOVE_RIVAL_MORE:
		put_line(out, m->command);
		break;
	case MOVE_ERROR:
		buf_puts(out, "# The request fails, so your program starts again.\n");
		break;
	case MOVE_RETRY:
	case MOVE_STOP:
		buf_printf(out, "# Line %zu %s.\n", m->line,
			   m->kind == MOVE_RETRY ? "starts your program again"
						 : "ends your program");
	}
}

static void put_probes(struct buf *out, const struct judge *j, const struct exercise_check *check)
{
	const struct exercise *e = j->exercise;
	scoped(buf) probe = {0}, previous = {0};

	for (size_t i = 0; i < check->conditions.n; i++) {
		struct index_range commands = e->conditions.v[check->conditions.first + i].commands;

		buf_clear(&probe);
		for (size_t k = 0; k < commands.n; k++) {
			judge_put_expanded(&probe, j, e->commands.v[commands.first + k].text);
			buf_putc(&probe, '\n');
		}
		if (!bytes_find(buf_bytes(&previous), buf_bytes(&probe)))
			buf_put_bytes(&previous, buf_bytes(&probe));
	}
	buf_put_bytes(out, buf_bytes(&previous));
}

/* Newest first. */
typedef VEC(const struct move *) move_stack;

static move_stack stack_moves(const struct move *last)
{
	move_stack moves = {0};

	for (const struct move *m = last; m; m = m->previous)
		vec_push(&moves, m);
	return moves;
}

void schedule_put_script(struct buf *out, const struct judge *j, struct index_range set_up,
			 const struct move *last, const struct exercise_check *violated,
			 const char *conclusion)
{
	move_stack moves = stack_moves(last);
	struct injected_fault pending = {0};

	buf_printf(out, "# Counterexample for %s\n", j->exercise->name);
	for (size_t i = 0; i < set_up.n; i++)
		put_line(out, j->exercise->commands.v[set_up.first + i].text);
	while (moves.n)
		put_move(out, moves.v[--moves.n], &pending);
	buf_printf(out, "#? The schedule ends.\n# %s\n", conclusion);
	put_repair(out, &pending);
	if (violated)
		put_probes(out, j, violated);
	vec_free(&moves);
}

/* --- as a table */

static struct schedule_row *add_row(schedule_rows *rows, enum row_actor actor, size_t step)
{
	vec_push(rows, ((struct schedule_row){.actor = actor, .step = step}));
	return &rows->v[rows->n - 1];
}

static void add_request(schedule_rows *rows, const struct move *m, size_t step)
{
	struct schedule_row *row =
	    add_row(rows, m->kind == MOVE_REQUEST ? ROW_PROGRAM : ROW_RIVAL, step);
	struct bytes command = m->command;

	if (m->kind != MOVE_REQUEST && bytes_starts(command, BYTES(RIVAL_PREFIX)))
		command = bytes_from(command, strlen(RIVAL_PREFIX));
	row->line = m->line;
	pattern_put_words(&row->text, command);
	pattern_put_words(&row->reply, m->output);
	if (m->fault.kind == INJECT_NOTHING)
		return;
	row = add_row(rows, ROW_FAULT, step);
	injected_put_clause(&row->text, m->fault);
	buf_puts(&row->text,
		 m->fault.after_events ? " during this request" : " before this request");
}

static void add_rows(schedule_rows *rows, const struct move *m, size_t step)
{
	struct schedule_row *row;

	switch (m->kind) {
	case MOVE_REQUEST:
	case MOVE_RIVAL:
	case MOVE_RIVAL_MORE:
		add_request(rows, m, step);
		break;
	case MOVE_ERROR:
		rows->v[rows->n - 1 - (rows->v[rows->n - 1].actor == ROW_FAULT)].failed = true;
		buf_puts(&add_row(rows, ROW_PROGRAM, step)->text, "(starts again)");
		break;
	case MOVE_RETRY:
	case MOVE_STOP:
		row = add_row(rows, ROW_PROGRAM, step);
		row->line = m->line;
		buf_puts(&row->text, m->kind == MOVE_RETRY ? "retry" : "stop");
		break;
	case MOVE_DELAY:
		buf_printf(&add_row(rows, ROW_FAULT, step)->text,
			   "The link from S%u to the leader becomes slow", m->fault.member);
		break;
	case MOVE_ARRIVE:
		buf_puts(&add_row(rows, ROW_FAULT, step)->text,
			 "The request that failed reaches the leader");
		break;
	case MOVE_DEAFEN:
		buf_printf(&add_row(rows, ROW_FAULT, step)->text,
			   "S%u stops hearing the leader, but still forwards requests",
			   m->fault.member);
		break;
	case MOVE_LAG:
		buf_printf(&add_row(rows, ROW_FAULT, step)->text,
			   "S%u is isolated, and falls behind", m->fault.member);
	}
}

static bool begins_step(enum move_kind kind)
{
	return kind != MOVE_RIVAL_MORE && kind != MOVE_ERROR && kind != MOVE_RETRY &&
	       kind != MOVE_STOP;
}

void schedule_set_rows(schedule_rows *rows, const struct move *last)
{
	move_stack moves = stack_moves(last);

	for (size_t i = 0; i < rows->n; i++) {
		buf_free(&rows->v[i].text);
		buf_free(&rows->v[i].reply);
	}
	vec_free(rows);
	for (size_t step = 0; moves.n;) {
		const struct move *m = moves.v[--moves.n];

		step += begins_step(m->kind);
		add_rows(rows, m, step);
	}
	vec_free(&moves);
}

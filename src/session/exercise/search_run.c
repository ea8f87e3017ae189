/* The moves of one run of the search: the program's lines and the rival's. */
#include "session/attempt/allow.h"
#include "session/exercise/search_state.h"
#include "session/script/stage.h"
#include "shell/interpreter/command.h"

enum { STATUS_GAVE_UP = 130 }; /* of a command that has passed `set patience` */

void search_reject(struct search *s, const char *fmt, ...)
{
	va_list ap;

	s->result.verdict = VERDICT_REJECTED;
	buf_clear(&s->result.counterexample);
	buf_clear(&s->result.message);
	s->result.line = 0;
	va_start(ap, fmt);
	buf_vprintf(&s->result.message, fmt, ap);
	va_end(ap);
}

void search_push(struct search *s, enum next_action action, struct run run)
{
	vec_push(&s->stack, ((struct frame){.action = action, .run = run}));
}

struct run search_copy_run(const struct run *r)
{
	struct run copy = *r;

	copy.sh = shell_copy(r->sh);
	return copy;
}

void search_run_command(struct search *s, struct run *r, struct bytes command)
{
	uint64_t before = r->judge.events;

	stage_reset_trace(s->trace, r->judge.next_record); /* all runs share it */
	judge_run(&r->judge, r->sh, command);
	s->events += r->judge.events - before;
	if (r->judge.events > RUN_EVENTS_MAX)
		search_reject(s, "a schedule is too long: expected at most %d events",
			      RUN_EVENTS_MAX);
}

void search_add_move(struct run *r, struct move move)
{
	struct move *kept = heap_alloc(r->sh->w->heap, sizeof *kept);

	*kept = move;
	kept->previous = r->moves;
	r->moves = kept;
}

static void start_again(struct run *r, enum move_kind why)
{
	search_add_move(r, (struct move){.kind = why, .line = r->line + 1});
	r->line = 0;
	r->starts++;
}

bool search_has_ended(const struct search *s, const struct run *r)
{
	return r->line == s->nlines || r->starts > PROGRAM_STARTS_MAX;
}

/* A line with variables may expand to another command than when it was typed. */
static void check_request(struct search *s, struct run *r)
{
	scoped(command_line) l = {0};
	scoped(buf) err = {0};

	if (memchr(s->lines[r->line].text.p, '$', s->lines[r->line].text.n) &&
	    (!command_line_read(&l, r->request, &err) ||
	     allow_check(s->exercise, r->sh, &l, &err) == RUN_DENIED))
		search_reject(s, "line %zu of the program: %s", r->line + 1, buf_str(&err));
}

void search_find_request(struct search *s, struct run *r)
{
	while (!r->request.n && !search_has_ended(s, r)) {
		buf_clear(&s->text);
		switch (
		    program_execute(&r->program, r->sh->w->heap, &s->lines[r->line], &s->text)) {
		case PROGRAM_CONTINUES:
			r->line++;
			break;
		case PROGRAM_RETRIES:
			start_again(r, MOVE_RETRY);
			break;
		case PROGRAM_STOPS:
			search_add_move(r, (struct move){.kind = MOVE_STOP, .line = r->line + 1});
			r->line = s->nlines;
			break;
		case PROGRAM_SENDS:
			r->request = command_keep(r->sh, buf_bytes(&s->text));
			check_request(s, r);
		}
	}
	if (r->program.expanded > EXPANDED_BYTES_MAX)
		search_reject(s, "the program's words expand to more than 1 MiB");
}

const struct request *search_peek_request(struct search *s, struct run *r)
{
	struct shell *sh = shell_copy(r->sh);

	sh->trace = sh->w->trace = NULL;
	buf_clear(&s->text);
	shell_begin(sh, r->request, &s->text);
	const struct request *req = sh->fg && sh->fg->ncalls ? command_asked(sh, sh->fg) : NULL;
	shell_free(sh);
	return req;
}

bool search_writes_next(struct search *s, struct run *r)
{
	const struct request *req = search_peek_request(s, r);

	return req && request_is_write(req);
}

void search_route_request(struct search *s, struct run *r, unsigned member)
{
	scoped(command_line) l = {0};

	buf_clear(&s->text);
	command_line_read(&l, r->request, &s->text);
	injected_put_line(&s->text, &l, member);
	r->request = command_keep(r->sh, buf_bytes(&s->text));
}

void search_end_request(struct search *s, struct run *r, struct injected_fault fault)
{
	const struct outcome *o = &r->judge.request;
	bool is_etcdctl = s->lines[r->line].row->group == GROUP_ETCDCTL;
	bool failed = is_etcdctl ? !o->ended || o->failed || r->sh->exit_status == STATUS_GAVE_UP
				 : r->sh->exit_status != STATUS_OK;

	search_add_move(r, (struct move){MOVE_REQUEST, r->line + 1, r->request, fault,
					 is_etcdctl ? o->output : BYTES(""), NULL});
	r->request.n = 0;
	r->requests++;
	if (failed) {
		r->program.variables = NULL;
		start_again(r, MOVE_ERROR);
		return;
	}
	if (is_etcdctl)
		judge_set_variables(&r->judge, &r->program, r->sh->w->heap);
	r->line++;
}

static void count_turn(const struct search *s, struct run *r)
{
	struct program_memory of_judge = {.variables = r->judge.variables};

	r->turns++;
	if (s->exercise->counts_turns)
		program_set_number(&of_judge, r->sh->w->heap, TURNS_VARIABLE, (int64_t)r->turns);
	r->judge.variables = of_judge.variables;
}

void search_run_rival_line(struct search *s, struct run *r)
{
	struct index_range commands = s->exercise->rivals.v[r->turns % s->exercise->rivals.n];
	scoped(command_line) l = {0};
	enum move_kind kind = MOVE_RIVAL;

	count_turn(s, r);
	for (size_t i = 0; i < commands.n; i++) {
		buf_clear(&s->text);
		command_line_read(&l, s->exercise->commands.v[commands.first + i].text, &s->text);
		bool is_etcdctl = l.row && l.row->group == GROUP_ETCDCTL;
		buf_puts(&s->text, is_etcdctl ? RIVAL_PREFIX : "");
		enum program_effect effect =
		    program_execute(&r->rival, r->sh->w->heap, &l, &s->text);
		if (effect == PROGRAM_STOPS)
			break;
		if (effect != PROGRAM_SENDS)
			continue;
		struct bytes command = command_keep(r->sh, buf_bytes(&s->text));
		search_run_command(s, r, command);
		search_add_move(
		    r, (struct move){.kind = kind,
				     .command = command,
				     .output = is_etcdctl ? r->judge.request.output : BYTES("")});
		if (is_etcdctl)
			judge_set_variables(&r->judge, &r->rival, r->sh->w->heap);
		kind = MOVE_RIVAL_MORE;
	}
}

#include "session/script/exercise/search.h"

#include <inttypes.h>

#include "commands/etcdctl/rows.h"
#include "session/script/exercise/allow.h"
#include "session/script/exercise/explain.h"
#include "session/script/exercise/open.h"
#include "session/script/exercise/pattern.h"
#include "shell/interpreter/command.h"

enum { STATUS_GAVE_UP = 130 }; /* of a command that has passed `set patience` */

/* A schedule up to some point. */
struct run {
	struct shell *sh; /* owned */
	struct judge judge;
	struct program_memory program, rival;
	size_t line;	      /* index of the program's next line */
	size_t turns;	      /* lines that the rival has run */
	size_t starts;	      /* of the program */
	size_t requests;      /* that it has made */
	struct bytes request; /* the next one, expanded; in the world's heap */
	bool has_fault;
	int64_t late_due_ms; /* when the delayed write arrives; 0: none is on its way */
	unsigned lagging;    /* the follower that lags; 0: none */
	bool read_lagging;   /* it has served a read */
	const struct move *moves;
};

enum next_action {
	CHOOSE_ORDER, /* of the next request and the next rival line */
	SEND_REQUEST,
	INJECT_FAULTS /* into the request, one after the other; then send it without one */
};

struct frame {
	enum next_action action;
	struct run run;
	/* INJECT_FAULTS: the same run with the request in flight, and the fault that was tried last. */
	struct run stepped;
	struct injected_fault fault;
	unsigned asked_member;
};

enum search_pass { PASS_ORDERS, PASS_CONTENTION, PASS_FAULTS };

struct search {
	const struct exercise *exercise;
	struct command_line lines[PROGRAM_LINES_MAX];
	struct heap *arena; /* of their texts */
	size_t nlines;
	struct trace *trace; /* NULL unless a condition reads it */
	size_t set_up;	     /* of this pass */
	struct run start;
	VEC(struct frame) stack;
	enum search_pass pass;
	uint64_t events;
	int64_t longest_ms;		      /* of the schedules without a fault */
	size_t fewest_requests, fewest_turns; /* of the counterexample */
	struct buf text;		      /* room for one command */
	struct search_result result;
};

static void reject(struct search *s, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

static void reject(struct search *s, const char *fmt, ...)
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

/* --- one run */

static struct run copy_run(const struct run *r)
{
	struct run copy = *r;

	copy.sh = shell_copy(r->sh);
	return copy;
}

static void run_command(struct search *s, struct run *r, struct bytes command)
{
	uint64_t before = r->judge.events;

	stage_reset_trace(s->trace, r->judge.next_record); /* all runs share it */
	judge_run(&r->judge, r->sh, command);
	s->events += r->judge.events - before;
	if (r->judge.events > RUN_EVENTS_MAX)
		reject(s, "a schedule is too long: expected at most %d events", RUN_EVENTS_MAX);
}

static void add_move(struct run *r, struct move move)
{
	struct move *kept = heap_alloc(r->sh->w->heap, sizeof *kept);

	*kept = move;
	kept->previous = r->moves;
	r->moves = kept;
}

static void start_again(struct run *r, enum move_kind why)
{
	add_move(r, (struct move){.kind = why, .line = r->line + 1});
	r->line = 0;
	r->starts++;
}

static bool has_ended(const struct search *s, const struct run *r)
{
	return r->line == s->nlines || r->starts > PROGRAM_STARTS_MAX;
}

/* A line with variables may expand to another command than when it was typed. */
static void check_request(struct search *s, struct run *r)
{
	struct command_line l = {0};
	struct buf err = {0};

	if (memchr(s->lines[r->line].text.p, '$', s->lines[r->line].text.n) &&
	    (!command_line_read(&l, r->request, &err) ||
	     allow_check(s->exercise, r->sh->w, &l, &err) == RUN_DENIED))
		reject(s, "line %zu of the program: %s", r->line + 1, buf_str(&err));
	command_line_free(&l);
	buf_free(&err);
}

/* Executes assignments and jumps, up to the next request or the end of the program. */
static void find_request(struct search *s, struct run *r)
{
	while (!r->request.n && !has_ended(s, r)) {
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
			add_move(r, (struct move){.kind = MOVE_STOP, .line = r->line + 1});
			r->line = s->nlines;
			break;
		case PROGRAM_SENDS:
			r->request = command_keep(r->sh, buf_bytes(&s->text));
			check_request(s, r);
		}
	}
	if (r->program.expanded > EXPANDED_BYTES_MAX)
		reject(s, "the program's words expand to more than 1 MiB");
}

/* Continues the program after its request has ended, or has been given up. */
static void end_request(struct search *s, struct run *r, struct injected_fault fault)
{
	const struct outcome *o = &r->judge.request;
	bool is_etcdctl = s->lines[r->line].row->group == GROUP_ETCDCTL;
	bool failed = is_etcdctl ? !o->ended || o->failed || r->sh->exit_status == STATUS_GAVE_UP
				 : r->sh->exit_status != STATUS_OK;

	add_move(r, (struct move){MOVE_REQUEST, r->line + 1, r->request, fault,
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

/* After its last line, the rival begins again. */
static void run_rival_line(struct search *s, struct run *r)
{
	struct index_range commands = s->exercise->rivals.v[r->turns % s->exercise->rivals.n];
	struct command_line l = {0};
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
		run_command(s, r, command);
		add_move(r,
			 (struct move){.kind = kind,
				       .command = command,
				       .output = is_etcdctl ? r->judge.request.output : BYTES("")});
		if (is_etcdctl)
			judge_set_variables(&r->judge, &r->rival, r->sh->w->heap);
		kind = MOVE_RIVAL_MORE;
	}
	command_line_free(&l);
}

/* --- the end of a schedule */

/* The newest move has started the program once too often.  Returns its line. */
static size_t put_endless(struct buf *out, const struct move *m)
{
	while (m->kind != MOVE_ERROR && m->kind != MOVE_RETRY)
		m = m->previous;
	buf_printf(out, "Your program started %d times without finishing. Line %zu ",
		   PROGRAM_STARTS_MAX, m->line);
	buf_puts(out, m->kind == MOVE_RETRY ? "keeps starting it again." : "fails. ");
	if (m->kind == MOVE_ERROR)
		pattern_put_words(out, m->previous->output);
	return m->line;
}

/* Returns the line of the program that the message blames; 0 if it blames none. */
static size_t put_failure(struct buf *out, const struct search *s, const struct run *r)
{
	const struct exercise_check *violated = s->result.violated;
	size_t line = program_find_unknown(s->result.program, s->nlines, out);

	if (line)
		return line;
	if (!violated)
		return put_endless(out, r->moves);
	if (s->result.tip)
		program_expand_known(out, r->judge.variables, bytes_of(s->result.tip->text));
	else
		buf_printf(out, "%s%s", violated->kind == CHECK_GOAL ? "Not met: " : "",
			   violated->text);
	return 0;
}

static void keep_counterexample(struct search *s, struct run *r,
				const struct exercise_check *violated)
{
	const struct exercise *e = s->exercise;
	struct search_result *result = &s->result;
	bool is_goal = violated && violated->kind == CHECK_GOAL;

	s->fewest_requests = r->requests;
	s->fewest_turns = r->turns;
	result->verdict = VERDICT_FAIL;
	result->violated = violated;
	result->goals_met = judge_goals(&r->judge, r->sh);
	result->tip = is_goal ? judge_first(&r->judge, r->sh, e->tips.v, e->tips.n) : NULL;
	result->set_up = s->set_up;
	buf_clear(&result->message);
	buf_clear(&result->counterexample);
	buf_clear(&result->wrong_result);
	buf_clear(&result->conditions);
	result->line = put_failure(&result->message, s, r);
	schedule_put_script(&result->counterexample, &r->judge, e->set_ups.v[s->set_up].commands,
			    r->moves, violated, result->message.p);
	schedule_set_rows(&result->rows, r->moves);
	if (violated)
		explain_wrong_result(&result->wrong_result, r->judge, r->sh, violated);
	explain_checks(&result->conditions, r->judge, r->sh);
}

static bool is_smallest(const struct search *s, const struct run *r)
{
	return r->requests != s->fewest_requests ? r->requests < s->fewest_requests
						 : r->turns < s->fewest_turns;
}

static void end_schedule(struct search *s, struct run *r)
{
	const struct exercise *e = s->exercise;
	const struct exercise_check *violated = NULL;
	bool finished = r->starts <= PROGRAM_STARTS_MAX;

	/* A lag that no read met changes nothing, and a program may wait for a lag to end. */
	if (r->lagging && (!r->read_lagging || !finished))
		return;
	/* A correct program may need more starts than it has against so many turns. */
	if (s->pass == PASS_CONTENTION && !finished)
		return;
	while (finished && !e->counts_turns && r->turns < e->rivals.n)
		run_rival_line(s, r);
	if (!r->has_fault && r->sh->w->now_ms - s->start.sh->w->now_ms > s->longest_ms)
		s->longest_ms = r->sh->w->now_ms - s->start.sh->w->now_ms;
	if (finished && !(violated = judge_first(&r->judge, r->sh, e->nevers.v, e->nevers.n)))
		violated = first_unmet_goal(e, judge_goals(&r->judge, r->sh));
	s->result.schedules++;
	s->result.failures += violated || !finished;
	if ((violated || !finished) && is_smallest(s, r) && s->result.verdict != VERDICT_REJECTED)
		keep_counterexample(s, r, violated);
	s->events += r->judge.probe_events;
	if (r->judge.probe_too_long)
		reject(s, "a probe is too long: expected at most %d events", RUN_EVENTS_MAX);
}

/* --- branching.  Each function owns the frame that it gets, and pushes what is left to do. */

static void push(struct search *s, enum next_action action, struct run run)
{
	vec_push(&s->stack, ((struct frame){.action = action, .run = run}));
}

/* --- faults that outlast a request */

/* The last running follower; 0 if there is none, or no leader. */
static unsigned last_follower(const struct world *w)
{
	unsigned leader = world_leader(w);

	for (unsigned n = w->nmembers; leader && n > 0; n--)
		if (n != leader && world_member(w, n)->condition == MEMBER_UP)
			return n;
	return 0;
}

/* What the program's next command would send first; NULL if it sends nothing. */
static const struct request *peek_request(struct search *s, struct run *r)
{
	struct shell *sh = shell_copy(r->sh);

	sh->trace = sh->w->trace = NULL;
	buf_clear(&s->text);
	shell_begin(sh, r->request, &s->text);
	const struct request *req = sh->fg && sh->fg->ncalls ? command_asked(sh, sh->fg) : NULL;
	shell_free(sh);
	return req;
}

static bool are_serializable(const struct request *ops, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (ops[i].kind != REQ_RANGE || !ops[i].range.serializable)
			return false;
	return true;
}

/* etcd: txn.go, IsTxnSerializable. */
static bool is_serializable(const struct request *req)
{
	if (req->kind != REQ_TXN)
		return are_serializable(req, 1);
	return are_serializable(req->txn.success, req->txn.nsuccess) &&
	       are_serializable(req->txn.failure, req->txn.nfailure);
}

/* A real client may send any request to any member. */
static void route_request(struct search *s, struct run *r, unsigned member)
{
	struct command_line l = {0};

	buf_clear(&s->text);
	command_line_read(&l, r->request, &s->text);
	injected_put_line(&s->text, &l, member);
	r->request = command_keep(r->sh, buf_bytes(&s->text));
	command_line_free(&l);
}

/* Runs the command in s->text as a move. */
static void run_fault_move(struct search *s, struct run *r, enum move_kind kind, unsigned member)
{
	r->has_fault = r->judge.disturbed = true;
	add_move(r, (struct move){.kind = kind,
				  .command = command_keep(r->sh, buf_bytes(&s->text)),
				  .fault.member = member});
	run_command(s, r, r->moves->command);
}

static void start_lag(struct search *s, struct run r)
{
	r.lagging = last_follower(r.sh->w);
	buf_clear(&s->text);
	injected_put_command(&s->text, (struct injected_fault){INJECT_PARTITION, r.lagging, 0});
	run_fault_move(s, &r, MOVE_LAG, r.lagging);
	push(s, CHOOSE_ORDER, r);
}

static void send_late(struct search *s, struct run r, int64_t delay_ms)
{
	unsigned follower = last_follower(r.sh->w);

	buf_clear(&s->text);
	buf_printf(&s->text, "net S%u S%u --delay=%" PRId64 "ms --oneway", follower,
		   world_leader(r.sh->w), delay_ms);
	run_fault_move(s, &r, MOVE_DELAY, follower);
	r.late_due_ms = r.sh->w->now_ms + delay_ms;
	route_request(s, &r, follower);
	push(s, SEND_REQUEST, r);
}

/* The follower forwards the write, which commits, but hears no more from the leader. */
static void send_through_lagging(struct search *s, struct run r)
{
	r.lagging = last_follower(r.sh->w);
	buf_clear(&s->text);
	buf_printf(&s->text, "cut S%u S%u --oneway", world_leader(r.sh->w), r.lagging);
	run_fault_move(s, &r, MOVE_DEAFEN, r.lagging);
	route_request(s, &r, r.lagging);
	push(s, SEND_REQUEST, r);
}

static bool writes_next(struct search *s, struct run *r)
{
	const struct request *req = peek_request(s, r);

	return req && request_is_write(req);
}

/* A late write arrives just after the server's timeout, or also after all the waits of a schedule. */
static void branch_forwarded_writes(struct search *s, struct run *r)
{
	int64_t delay_ms = server_request_timeout_ms(r->sh->w->cfg.election_ms) + 1000;

	if (!writes_next(s, r) || !last_follower(r->sh->w))
		return;
	send_through_lagging(s, copy_run(r));
	send_late(s, copy_run(r), delay_ms);
	if (s->longest_ms)
		send_late(s, copy_run(r), delay_ms + s->longest_ms);
}

static void deliver_late(struct search *s, struct run r)
{
	buf_clear(&s->text);
	buf_printf(&s->text, "wait %" PRId64 "ms", r.late_due_ms - r.sh->w->now_ms);
	run_fault_move(s, &r, MOVE_ARRIVE, 0);
	push(s, CHOOSE_ORDER, r);
}

/* --- the order of the moves */

static size_t count_writing_lines(const struct search *s)
{
	size_t n = 0;

	for (size_t i = 0; i < s->nlines; i++)
		n += s->lines[i].row == &cmd_put || s->lines[i].row == &cmd_txn ||
		     s->lines[i].row == &cmd_del;
	return n;
}

/* The rival outlasts a program that repeats its attempts as lines, but not a loop with a generous limit. */
static void contend(struct search *s, struct run r)
{
	if (r.turns <= count_writing_lines(s) && writes_next(s, &r)) {
		r.judge.disturbed = true;
		run_rival_line(s, &r);
	}
	push(s, SEND_REQUEST, r);
}

static void choose_order(struct search *s, struct run r)
{
	bool is_late = r.late_due_ms > r.sh->w->now_ms;
	bool may_fail = s->pass == PASS_FAULTS && !r.has_fault;

	find_request(s, &r);
	if (has_ended(s, &r) && !is_late) {
		if (!may_fail) /* the others were in earlier passes */
			end_schedule(s, &r);
		shell_free(r.sh);
		return;
	}
	if (s->pass == PASS_CONTENTION) {
		contend(s, r);
		return;
	}
	if (is_late)
		deliver_late(s, copy_run(&r));
	if (may_fail && last_follower(r.sh->w))
		start_lag(s, copy_run(&r));
	if (r.turns < s->exercise->rivals.n) {
		struct run rival_first = copy_run(&r);

		rival_first.judge.disturbed = true;
		run_rival_line(s, &rival_first);
		push(s, CHOOSE_ORDER, rival_first);
	}
	if (has_ended(s, &r)) {
		shell_free(r.sh);
		return;
	}
	const struct command_row *row = s->lines[r.line].row;
	bool gets_faults = may_fail && row->group == GROUP_ETCDCTL && row != &cmd_watch;
	if (gets_faults)
		branch_forwarded_writes(s, &r);
	push(s, gets_faults ? INJECT_FAULTS : SEND_REQUEST, r);
}

static void send_request(struct search *s, struct run r)
{
	const struct request *req = r.lagging ? peek_request(s, &r) : NULL;

	if (req && is_serializable(req)) {
		route_request(s, &r, r.lagging);
		r.read_lagging = true;
	}
	run_command(s, &r, r.request);
	end_request(s, &r, (struct injected_fault){0});
	push(s, CHOOSE_ORDER, r);
}

/* schedule.c writes the same commands. */
static void run_with_fault(struct search *s, struct run r, struct injected_fault fault)
{
	struct buf command = {0};

	r.has_fault = r.judge.disturbed = true;
	injected_put_command(&command, fault);
	run_command(s, &r, buf_bytes(&command));
	run_command(s, &r, fault.after_events ? BYTES("step request") : r.request);
	end_request(s, &r, fault);
	if (fault.after_events)
		run_command(s, &r, BYTES("stepping off"));
	buf_clear(&command);
	injected_put_repair(&command, fault);
	run_command(s, &r, buf_bytes(&command));
	run_command(s, &r, BYTES("wait leader"));
	buf_free(&command);
	push(s, CHOOSE_ORDER, r);
}

/* Moves to the next fault at this event; false if there is none.  A power failure is left out: a
 * program sees its outcomes after a kill or a cut too. */
static bool next_fault(struct frame *f)
{
	while (injected_next(f->run.sh->w, f->asked_member, &f->fault))
		if (f->fault.kind != INJECT_POWER_OFF)
			return true;
	return false;
}

static void begin_stepping(struct search *s, struct frame *f)
{
	f->stepped = copy_run(&f->run);
	run_command(s, &f->stepped, BYTES("stepping on"));
	run_command(s, &f->stepped, f->run.request);
	f->asked_member = injected_asked_member(f->stepped.sh);
}

static void inject_faults(struct search *s, struct frame f)
{
	if (!f.stepped.sh)
		begin_stepping(s, &f);
	while (f.stepped.sh->fg && s->result.verdict != VERDICT_REJECTED) {
		if (next_fault(&f)) {
			vec_push(&s->stack, f);
			run_with_fault(s, copy_run(f.fault.after_events ? &f.stepped : &f.run),
				       f.fault);
			return;
		}
		if (f.fault.after_events)
			run_command(s, &f.stepped, BYTES("step"));
		f.fault = (struct injected_fault){.after_events = f.fault.after_events + 1};
	}
	shell_free(f.stepped.sh);
	send_request(s, f.run);
}

/* --- the search */

static void begin_pass(struct search *s, size_t set_up)
{
	struct config cfg;
	struct stage stage;

	shell_free(s->start.sh);
	config_init(&cfg);
	stage_init(&stage, &cfg, s->trace, false);
	exercise_open_set_up(&stage, s->exercise, set_up);
	s->set_up = set_up;
	s->start = (struct run){.sh = stage.sh,
				.judge = stage.attempt.judge,
				.rival.variables = stage.attempt.judge.variables,
				.starts = 1};
	push(s, CHOOSE_ORDER, copy_run(&s->start));
}

static void begin_next_pass(struct search *s)
{
	const struct exercise *e = s->exercise;

	if (s->pass == PASS_ORDERS && s->set_up + 1 < e->set_ups.n) {
		begin_pass(s, s->set_up + 1);
	} else if (s->pass < PASS_CONTENTION && e->counts_turns) {
		s->pass = PASS_CONTENTION;
		begin_pass(s, 0);
	} else if (s->pass < PASS_FAULTS && e->has_faults) {
		s->pass = PASS_FAULTS;
		begin_pass(s, 0);
	}
}

struct search *search_new(const struct attempt *a)
{
	struct search *s = xcalloc(1, sizeof *s);

	s->exercise = a->exercise;
	s->arena = heap_new();
	s->trace = a->exercise->reads_trace ? trace_new(TRACE_STORY) : NULL;
	s->fewest_requests = SIZE_MAX;
	s->result.goals_met = UINT32_MAX >> (GOALS_MAX - a->exercise->goals.n);
	for (size_t i = 0; i < a->nlines; i = ++s->nlines) {
		s->result.program[i] = (struct bytes){
		    heap_dup_bytes(s->arena, a->lines[i].p, a->lines[i].n), a->lines[i].n};
		command_line_read(&s->lines[i], s->result.program[i], &s->text);
	}
	s->result.nlines = s->nlines;
	begin_pass(s, 0);
	return s;
}

/* Frees all but the result. */
static void end_search(struct search *s)
{
	for (size_t i = 0; i < s->stack.n; i++) {
		shell_free(s->stack.v[i].run.sh);
		shell_free(s->stack.v[i].stepped.sh);
	}
	vec_free(&s->stack);
	shell_free(s->start.sh);
	s->start = (struct run){0};
	trace_free(s->trace);
	s->trace = NULL;
	while (s->nlines)
		command_line_free(&s->lines[--s->nlines]);
	buf_free(&s->text);
}

void search_free(struct search *s)
{
	if (!s)
		return;
	end_search(s);
	buf_free(&s->result.message);
	buf_free(&s->result.counterexample);
	buf_free(&s->result.wrong_result);
	buf_free(&s->result.conditions);
	schedule_set_rows(&s->result.rows, NULL);
	heap_free(s->arena);
	free(s);
}

bool search_step(struct search *s)
{
	if (!s->stack.n)
		return false;
	struct frame f = s->stack.v[--s->stack.n];

	if (f.action == CHOOSE_ORDER)
		choose_order(s, f.run);
	else if (f.action == SEND_REQUEST)
		send_request(s, f.run);
	else
		inject_faults(s, f);
	if (s->result.schedules > SCHEDULES_MAX || s->events > SEARCH_EVENTS_MAX)
		reject(s, "the search is too large: expected at most %d schedules and %d events",
		       SCHEDULES_MAX, SEARCH_EVENTS_MAX);
	if (!s->stack.n && s->result.verdict == VERDICT_PASS)
		begin_next_pass(s);
	if (!s->stack.n || s->result.verdict == VERDICT_REJECTED)
		end_search(s);
	return s->stack.n > 0;
}

const struct search_result *search_result(const struct search *s)
{
	return &s->result;
}

struct search *search_all(const struct attempt *a)
{
	struct search *s = search_new(a);

	while (search_step(s))
		;
	return s;
}

/* The faults that the search injects. */
#include <inttypes.h>

#include "session/exercise/search_state.h"
#include "shell/interpreter/command.h"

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

/* Runs the command in s->text as a move. */
static void run_fault_move(struct search *s, struct run *r, enum move_kind kind, unsigned member)
{
	r->has_fault = r->judge.disturbed = true;
	search_add_move(r, (struct move){.kind = kind,
					 .command = command_keep(r->sh, buf_bytes(&s->text)),
					 .fault.member = member});
	search_run_command(s, r, r->moves->command);
}

void search_start_lag(struct search *s, const struct run *from)
{
	if (!last_follower(from->sh->w))
		return;
	struct run r = search_copy_run(from);

	r.lagging = last_follower(r.sh->w);
	buf_clear(&s->text);
	injected_put_command(&s->text, (struct injected_fault){INJECT_PARTITION, r.lagging, 0});
	run_fault_move(s, &r, MOVE_LAG, r.lagging);
	search_push(s, CHOOSE_ORDER, r);
}

static void send_late(struct search *s, struct run r, int64_t delay_ms)
{
	unsigned follower = last_follower(r.sh->w);

	buf_clear(&s->text);
	buf_printf(&s->text, "net S%u S%u --delay=%" PRId64 "ms --oneway", follower,
		   world_leader(r.sh->w), delay_ms);
	run_fault_move(s, &r, MOVE_DELAY, follower);
	r.late_due_ms = r.sh->w->now_ms + delay_ms;
	search_route_request(s, &r, follower);
	search_push(s, SEND_REQUEST, r);
}

/* The follower forwards the write, which commits, but hears no more from the leader. */
static void send_through_lagging(struct search *s, struct run r)
{
	r.lagging = last_follower(r.sh->w);
	buf_clear(&s->text);
	buf_printf(&s->text, "cut S%u S%u --oneway", world_leader(r.sh->w), r.lagging);
	run_fault_move(s, &r, MOVE_DEAFEN, r.lagging);
	search_route_request(s, &r, r.lagging);
	search_push(s, SEND_REQUEST, r);
}

void search_forward_write(struct search *s, struct run *r)
{
	int64_t delay_ms = server_request_timeout_ms(r->sh->w->cfg.election_ms) + 1000;

	if (!search_writes_next(s, r) || !last_follower(r->sh->w))
		return;
	send_through_lagging(s, search_copy_run(r));
	send_late(s, search_copy_run(r), delay_ms);
	if (s->longest_ms)
		send_late(s, search_copy_run(r), delay_ms + s->longest_ms);
}

void search_deliver_late(struct search *s, struct run r)
{
	buf_clear(&s->text);
	buf_printf(&s->text, "wait %" PRId64 "ms", r.late_due_ms - r.sh->w->now_ms);
	run_fault_move(s, &r, MOVE_ARRIVE, 0);
	search_push(s, CHOOSE_ORDER, r);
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

void search_send_request(struct search *s, struct run r)
{
	const struct request *req = r.lagging ? search_peek_request(s, &r) : NULL;

	if (req && is_serializable(req)) {
		search_route_request(s, &r, r.lagging);
		r.read_lagging = true;
	}
	search_run_command(s, &r, r.request);
	search_end_request(s, &r, (struct injected_fault){0});
	search_push(s, CHOOSE_ORDER, r);
}

/* --- faults that end with their request */

/* schedule.c writes the same commands. */
static void run_with_fault(struct search *s, struct run r, struct injected_fault fault)
{
	scoped(buf) command = {0};

	r.has_fault = r.judge.disturbed = true;
	injected_put_command(&command, fault);
	search_run_command(s, &r, buf_bytes(&command));
	search_run_command(s, &r, fault.after_events ? BYTES("step request") : r.request);
	search_end_request(s, &r, fault);
	if (fault.after_events)
		search_run_command(s, &r, BYTES("stepping off"));
	buf_clear(&command);
	injected_put_repair(&command, fault);
	search_run_command(s, &r, buf_bytes(&command));
	search_run_command(s, &r, BYTES("wait leader"));
	search_push(s, CHOOSE_ORDER, r);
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
	f->stepped = search_copy_run(&f->run);
	search_run_command(s, &f->stepped, BYTES("stepping on"));
	search_run_command(s, &f->stepped, f->run.request);
	f->asked_member = injected_asked_member(f->stepped.sh);
}

void search_inject_faults(struct search *s, struct frame f)
{
	if (!f.stepped.sh)
		begin_stepping(s, &f);
	while (f.stepped.sh->fg && s->result.verdict != VERDICT_REJECTED) {
		if (next_fault(&f)) {
			vec_push(&s->stack, f);
			run_with_fault(s,
				       search_copy_run(f.fault.after_events ? &f.stepped : &f.run),
				       f.fault);
			return;
		}
		if (f.fault.after_events)
			search_run_command(s, &f.stepped, BYTES("step"));
		f.fault = (struct injected_fault){.after_events = f.fault.after_events + 1};
	}
	shell_free(f.stepped.sh);
	search_send_request(s, f.run);
}

#include "sim/cluster/next.h"
#include "sim/cluster/client/obstacle.h"

static bool tick_due(const struct world *w, const struct member *m)
{
	return w->now_ms == clock_next_tick(w, m);
}

static bool looks(const struct member *m)
{
	return m->lessor.primary && m->lessor.leases.n;
}

static bool look_due(const struct world *w, const struct member *m)
{
	return looks(m) && w->now_ms == clock_next_look(w, m);
}

/* When a member compacts by itself, or an actor acts. */
static int64_t next_actor_ms(const struct world *w)
{
	int64_t member = compactors_next_ms(w), actor = w->actors.n ? actors_next_ms(w) : INT64_MAX;

	return member < actor ? member : actor;
}

bool next_timed(const struct world *w, struct timed *t)
{
	unsigned from = w->instant.member;

	t->stage = (enum instant_stage)w->instant.stage;
	for (; t->stage < STAGE_LIMITS; t->stage++, from = 0) {
		for (t->member = from + 1; t->member <= w->nmembers; t->member++) {
			const struct member *m = world_member(w, t->member);
			bool due = t->stage == STAGE_TICKS ? tick_due(w, m) : look_due(w, m);
			if (due && member_up(m))
				return true;
		}
	}
	t->member = 0;
	if (t->stage == STAGE_LIMITS && limits_next(w) <= w->now_ms)
		return true;
	if (t->stage <= STAGE_ACTORS && next_actor_ms(w) <= w->now_ms) {
		t->stage = STAGE_ACTORS;
		return true;
	}
	return false;
}

bool sim_pending(const struct world *w)
{
	struct timed t;

	for (size_t i = w->work_head; i < w->work.n; i++)
		if (work_is_now(w, &w->work.v[i]))
			return true;
	return next_timed(w, &t) || net_pending(w);
}

int64_t sim_next_ms(const struct world *w)
{
	int64_t next = w->next_tick_ms, limit = limits_next(w), actor = next_actor_ms(w);

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct member *m = w->members[i];
		if (!member_up(m))
			continue;
		if (looks(m) && clock_next_look(w, m) < next)
			next = clock_next_look(w, m);
		if (w->nskewed && clock_next_tick(w, m) < next)
			next = clock_next_tick(w, m);
	}
	if (limit < next)
		next = limit;
	if (actor < next)
		next = actor;
	for (size_t i = net_first(w); i < w->net.n && w->net.v[i].due_ms < next; i++)
		if (!stands_still(w, w->net.v[i].to))
			next = w->net.v[i].due_ms;
	if (w->later.n && w->later.v[0].due_ms < next)
		next = w->later.v[0].due_ms;
	return next > w->now_ms ? next : w->now_ms;
}

/* Work that no request waits for, like a heartbeat. */
static bool is_background(enum work_kind kind)
{
	return kind == WORK_PROGRESS || kind == WORK_BACKEND_COMMIT || kind == WORK_LATE_FSYNC;
}

bool sim_under_way(const struct world *w)
{
	for (size_t i = net_first(w); i < w->net.n; i++) {
		const struct flight *f = &w->net.v[i];
		if (stands_still(w, f->to))
			continue;
		bool beat = f->m.type == MSG_HEARTBEAT || f->m.type == MSG_HEARTBEAT_RESP;
		if (!beat || f->m.has_context)
			return true;
	}
	for (size_t i = 0; i < w->later.n; i++)
		if (!work_is_void(w, &w->later.v[i]) && !stands_still(w, w->later.v[i].member) &&
		    !is_background(w->later.v[i].kind))
			return true;
	return false;
}

bool sim_quiet(const struct world *w)
{
	if (w->index.limits.heap.n || sim_under_way(w) || actors_busy(w))
		return false;
	for (size_t i = w->work_head; i < w->work.n; i++)
		if (!work_is_void(w, &w->work.v[i]) && !stands_still(w, w->work.v[i].member))
			return false;
	return true;
}

bool sim_has_leader(const struct world *w)
{
	unsigned leader = world_leader(w);

	if (!leader || !member_up(world_member(w, leader)))
		return false;
	const struct raft *r = world_member(w, leader)->raft;
	return raft_entry_term(r, raft_commit(r)) == raft_term(r);
}

bool sim_leader_has_quorum(const struct world *w)
{
	return sim_has_leader(w) &&
	       (w->cfg.simple_faults || !quorum_obstacle(w, world_leader(w)).kind);
}

static const char *work_name(enum work_kind k)
{
	static const char *const names[] = {
	    [WORK_REQUEST] = "the request arrives at",
	    [WORK_PROPOSE] = "append at",
	    [WORK_APPEND] = "append at",
	    [WORK_FSYNC] = "fsync at",
	    [WORK_SEND] = "send from",
	    [WORK_APPLY] = "apply at",
	    [WORK_INSTALL] = "apply of a snapshot at",
	    [WORK_SNAPSHOT] = "send of a snapshot from",
	    [WORK_REPLY] = "reply from",
	    [WORK_WATCH] = "watch request at",
	    [WORK_SYNC] = "replay at",
	    [WORK_EVENT] = "watch event from",
	    [WORK_VICTIMS] = "retry of full watch channels at",
	    [WORK_ASK_PROGRESS] = "progress request at",
	    [WORK_PROGRESS] = "progress report of",
	    [WORK_SNAPSHOT_REPORT] = "report of a snapshot reaches",
	    [WORK_BACKEND_COMMIT] = "backend commit at",
	    [WORK_LATE_FSYNC] = "fsync at",
	    [WORK_FORWARD] = "forwarded request reaches a member",
	};
	return names[k];
}

static void describe_work(const struct world *w, const struct work *k, struct buf *out)
{
	if (k->kind == WORK_PROPOSE && raft_role(world_member(w, k->member)->raft) != STATE_LEADER)
		buf_printf(out, "proposal at S%u", k->member);
	else if (k->member)
		buf_printf(out, "%s S%u", work_name(k->kind), k->member);
	else if (k->kind == WORK_REQUEST || k->kind == WORK_WATCH)
		buf_printf(out, "%s its endpoint", work_name(k->kind));
	else if (k->kind == WORK_SYNC)
		buf_printf(out, "%s serves its watchers", address_name((unsigned)k->arg));
	else if (k->kind == WORK_FORWARD)
		buf_puts(out, work_name(k->kind));
	else
		buf_printf(out, "%s reaches its client",
			   k->kind == WORK_REPLY ? "the reply" : "a watch event");
}

bool sim_describe_next(const struct world *w, struct buf *out)
{
	static const char *const stages[] = {"tick of", "the lessor's look at"};
	struct timed t;

	if (next_timed(w, &t)) {
		if (t.member)
			buf_printf(out, "%s S%u", stages[t.stage], t.member);
		else if (t.stage == STAGE_ACTORS && compactors_next_ms(w) > w->now_ms)
			actors_describe(w, out);
		else
			buf_puts(out, t.stage == STAGE_LIMITS ? "a time limit ends"
							      : "a compactor's look");
		return true;
	}
	for (size_t i = w->work_head; i < w->work.n; i++)
		if (work_is_now(w, &w->work.v[i])) {
			describe_work(w, &w->work.v[i], out);
			return true;
		}
	size_t i = net_next(w);
	if (i == SIZE_MAX)
		return false;
	const struct flight *f = &w->net.v[i];
	buf_printf(out, "%s from S%u reaches S%u", message_type_name(f->m.type), f->from, f->to);
	return true;
}

#include "modes/sim/tally.h"

#include <inttypes.h>

#include "sim/cluster/join.h"

static const char *const names[ACT_KINDS] = {
    [ACT_NOTHING] = "none",
    [ACT_PUT] = "put",
    [ACT_GET] = "get",
    [ACT_DELETE] = "del",
    [ACT_TXN] = "txn",
    [ACT_COMPACT] = "compact",
    [ACT_GRANT] = "lease grant",
    [ACT_REVOKE] = "lease revoke",
    [ACT_KEEP_ALIVE] = "lease keep-alive",
    [ACT_TIME_TO_LIVE] = "lease timetolive",
    [ACT_WATCH] = "watch",
    [ACT_INFORMER] = "informer",
    [ACT_DROP] = "drop",
    [ACT_RESUME] = "resume",
    [ACT_UNWATCH] = "unwatch",
    [ACT_STALL] = "stall",
    [ACT_READ_ON] = "stall --off",
    [ACT_PROGRESS] = "progress",
    [ACT_INTERRUPT] = "interrupt",
    [ACT_PAUSE_CLIENT] = "pause",
    [ACT_RESUME_CLIENT] = "resume of a client",
    [ACT_AUTH] = "user, role, auth",
    [ACT_DEFRAG] = "defrag",
    [ACT_DISARM] = "alarm disarm",
    [ACT_MOVE_LEADER] = "move-leader",
    [ACT_MEMBER_ADD] = "member add",
    [ACT_MEMBER_REMOVE] = "member remove",
    [ACT_MEMBER_PROMOTE] = "member promote",
};

void tally_answers(struct tally *t, const struct world *w, uint64_t since)
{
	for (size_t i = 0; i < w->calls.n; i++)
		if (w->calls.v[i].state == CALL_DONE && w->calls.v[i].done_event > since)
			t->answers[w->calls.v[i].response->error]++;
}

void tally_action(struct tally *t, const struct world *w, const struct action *a)
{
	t->actions[a->kind]++;
	if ((a->kind != ACT_START && a->kind != ACT_RESTART) || a->member > w->nmembers)
		return;
	const struct member *m = world_member(w, a->member);

	t->late_joins += member_is_joining(m) && m->started_ms == w->now_ms;
}

void tally_add(struct tally *sum, const struct tally *t)
{
	sum->late_joins += t->late_joins;
	for (size_t i = 0; i < ACT_KINDS; i++)
		sum->actions[i] += t->actions[i];
	for (size_t i = 0; i < ERR_COUNT; i++)
		sum->answers[i] += t->answers[i];
}

void tally_print(struct buf *out, const struct tally *t)
{
	for (size_t i = 0; i < ACT_KINDS; i++)
		buf_printf(out, "%10" PRIu64 " action  %s\n", t->actions[i],
			   names[i] ? names[i] : fault_name((enum action_kind)i));
	buf_printf(out, "%10" PRIu64 " action  start, with a late join\n", t->late_joins);
	for (size_t i = 0; i < ERR_COUNT; i++)
		buf_printf(out, "%10" PRIu64 " answer  %s\n", t->answers[i],
			   i ? error_text((enum error)i) : "no error");
}

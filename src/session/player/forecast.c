#include "session/player/forecast.h"

#include <inttypes.h>

#include "base/minmax.h"
#include "session/player/live.h"
#include "session/player/state.h"

const char *happening_name(enum happening what)
{
	static const char *const names[] = {
	    [HAPPENS_WATCH] = "watch",		 [HAPPENS_COMMIT] = "commit",
	    [HAPPENS_COMPACTION] = "compaction", [HAPPENS_CATCH_UP] = "catch-up",
	    [HAPPENS_REPLY] = "reply",		 [HAPPENS_CHANGE] = "change",
	    [HAPPENS_STEP_DOWN] = "step-down",	 [HAPPENS_EXPIRY] = "expiry",
	    [HAPPENS_ELECTION] = "election"};

	return names[what];
}

static bool has_revoked_expired_lease(const struct account *a)
{
	const struct lease_change *change = a->leases.newest;

	for (; change && change->event > a->command.start_event; change = change->previous)
		if (change->kind == LEASE_CHANGE_REVOKE && !change->client)
			return true;
	return false;
}

enum happening happening_of_command(const struct shell *sh)
{
	static const enum happening of_effect[EFFECT_KIND_COUNT] = {
	    [EFFECT_COMMIT] = HAPPENS_COMMIT,	    [EFFECT_LATE_COMMIT] = HAPPENS_COMMIT,
	    [EFFECT_CATCH_UP] = HAPPENS_CATCH_UP,   [EFFECT_SNAPSHOT] = HAPPENS_CATCH_UP,
	    [EFFECT_TRUNCATION] = HAPPENS_CATCH_UP, [EFFECT_COMPACTION] = HAPPENS_COMPACTION,
	    [EFFECT_ELECTION] = HAPPENS_ELECTION,   [EFFECT_EXIT] = HAPPENS_CHANGE,
	    [EFFECT_START] = HAPPENS_CHANGE,	    [EFFECT_LINKS] = HAPPENS_CHANGE,
	    [EFFECT_OTHER_FAULT] = HAPPENS_CHANGE,  [EFFECT_WATCH_RESUME] = HAPPENS_WATCH,
	    [EFFECT_WATCH_CANCEL] = HAPPENS_WATCH,  [EFFECT_STEP_DOWN] = HAPPENS_STEP_DOWN};
	const struct account *a = &sh->account;
	enum happening what = a->command.deliveries.events ? HAPPENS_WATCH : HAPPENS_NOTHING;

	if (a->command.background || client_result_find(a->command.results, CLIENT_FAILED))
		what = HAPPENS_REPLY;
	if (account_effect(a, EFFECT_COMMIT) && has_revoked_expired_lease(a))
		what = HAPPENS_EXPIRY;
	for (enum effect_kind kind = 0; kind < EFFECT_KIND_COUNT; kind++)
		if (of_effect[kind] > what && account_effect(a, kind))
			what = of_effect[kind];
	return what;
}

void put_wait_command(struct buf *out, int64_t ms)
{
	if (ms % 1000)
		buf_printf(out, "wait %" PRId64 "ms", ms);
	else
		buf_printf(out, "wait %" PRId64, ms / 1000);
}

static bool is_at_present(const struct player *p)
{
	return !p->under_way && player_is_at_end(p) &&
	       (!p->b->script || player_continues_script(p)) &&
	       attempt_lets_time_pass(&p->stage.attempt);
}

static bool is_held(const struct shell *sh)
{
	return sh->held || (sh->w->cfg.stepping && sim_pending(sh->w));
}

bool player_can_wait(const struct player *p)
{
	return is_at_present(p) && !is_held(p->stage.sh);
}

bool player_is_held(const struct player *p)
{
	return is_at_present(p) && is_held(p->stage.sh);
}

static bool is_instant_over(const struct shell *sh)
{
	return !sim_pending(sh->w) || shell_instant_is_long(sh);
}

struct forecast player_forecast(const struct player *p)
{
	struct forecast next = {0};
	scoped(buf) command = {0}, ignored = {0};

	if (!player_can_wait(p))
		return next;
	struct shell *sh = shell_copy_for_forecast(p->stage.sh);
	struct trace *trace = sh->trace;

	put_wait_command(&command, FORECAST_MS);
	shell_begin(sh, buf_bytes(&command), &ignored);
	while (shell_busy(sh) && !next.what) {
		shell_step(sh);
		next.what = is_instant_over(sh) ? happening_of_command(sh) : HAPPENS_NOTHING;
	}
	next.in_ms = sh->w->now_ms - p->stage.sh->w->now_ms;
	shell_free(sh);
	trace_free(trace);
	return next;
}

void player_wait(struct player *p, int64_t ms)
{
	scoped(buf) command = {0};

	put_wait_command(&command, ms);
	player_add_step_of_time(p, buf_bytes(&command));
}

uint64_t player_events_until(const struct player *p, trace_goal *is_met, uint64_t look_back)
{
	enum { EVENTS_MAX = 1 << 16 };
	struct shell *sh = shell_copy_for_forecast(p->stage.sh);
	struct trace *trace = sh->trace;
	uint64_t kept = p->trace->end - p->trace->first, events = 0;
	scoped(buf) ignored = {0};

	for (uint64_t back = min_u64(kept, look_back); back > 0; back--)
		*trace_next(trace) = *trace_get(p->trace, p->trace->end - back);
	sh->account.next_record = trace->end;
	shell_begin(sh, BYTES("step command"), &ignored);
	for (bool is_reached = false; shell_busy(sh) && !is_reached; events++) {
		uint64_t first = trace->end;

		shell_step(sh);
		is_reached = is_met(trace, first) || events + 1 == EVENTS_MAX;
	}
	shell_free(sh);
	trace_free(trace);
	return events;
}

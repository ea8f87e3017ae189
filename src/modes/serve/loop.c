/* One thread, one loop.  A turn reads sockets, moves the cluster's clock up to the machine's, lets
 * requests in, and writes.  It is short, so that keys and frames get their turn under any load. */

#include "base/minmax.h"
#include "base/os/monotonic.h"
#include "base/os/program.h"
#include "base/os/signals.h"
#include "shell/interpreter/rules.h"
#include "sim/invariants/check.h"
#include "modes/serve/serving.h"
#include "modes/serve/control/cut.h"
#include "shell/interpreter/timed_fault.h"

enum {
	READING_US = 3000,
	ADMITTING_US = 5000,
	/* More time between two turns was a pause (Ctrl-Z, a closed laptop): it must not let every
	 * lease run out at once. */
	LEAP_MAX_US = 1000000,
	SWEEP_MS = 250,
	FRAME_MS = 50,	     /* between frames while clients are at work, or time is slowed */
	CLOCK_FRAME_MS = 500 /* while only clocks move */
};

static int64_t scaled(int64_t us, int speed)
{
	return speed >= 0 ? us * (1 << speed) : us / (1 << -speed);
}

void loop_begin(struct serving *sv)
{
	sv->pace.counted_us = monotonic_us();
	sv->pace.ran_ms = sv->net.traffic.now_ms = sv->pace.counted_us / 1000;
}

static void count_time(struct serving *sv)
{
	struct traffic *t = &sv->net.traffic;
	struct pace *p = &sv->pace;
	int64_t now = monotonic_us(), passed = now - p->counted_us;
	bool ran = !t->paused;

	p->counted_us = now;
	t->now_ms = now / 1000;
	t->paused = !serving_runs(sv);
	if (ran && !t->paused && !sv->options.has_manual_clock)
		p->owed_us += scaled(passed < LEAP_MAX_US ? passed : LEAP_MAX_US, p->speed);
	if (ran)
		p->ran_ms = t->now_ms;
}

/* The cluster's time until it does something by itself. */
static int64_t idle_us(const struct serving *sv)
{
	const struct world *w = serving_world(sv);
	int64_t next_ms =
	    min_i64(sim_next_ms(w), timed_fault_next_ms(player_shell(sv->feed.player)));
	int64_t ms = sim_pending(w) ? 0 : next_ms - w->now_ms;

	return (ms < SWEEP_MS ? ms : SWEEP_MS) * 1000 - sv->pace.owed_us;
}

static void follow_members(struct serving *sv)
{
	scoped(buf) err = {0};

	if (!ports_follow(sv, &err) && err.n)
		buf_printf(&sv->told, "%s\n", err.p);
}

/* Time passes in as few lines as may be: when something is due, and before a request. */
static void pass_time(struct serving *sv)
{
	int64_t ms = sv->pace.owed_us / 1000;

	if (idle_us(sv) > 0 && !(ms && sv->net.traffic.inbox.n))
		return;
	sv->pace.owed_us -= ms * 1000;
	feed_time(&sv->feed, ms);
	admit_deliver(sv);
}

static void watch_rules(struct serving *sv)
{
	const struct violation *v = shell_violation(player_shell(sv->feed.player));

	if (v && !sv->violated && sv->options.command) {
		rules_put(&sv->told, v); /* nobody would end a pause */
	} else if (v && !sv->violated) {
		buf_printf(&sv->told,
			   "%s is broken: %s. The cluster is paused; `continue` resumes it.\n",
			   v->rule, v->text);
		sv->pace.paused = true;
	}
	sv->violated = v != NULL;
	sv->was_violated |= sv->violated;
}

static void watch_memory(struct serving *sv)
{
	bool full = program_memory() > sv->options.max_memory;

	if (full && !sv->full)
		buf_printf(&sv->told,
			   "--max-memory=%zu is reached: requests are rejected. `etcdctl snapshot "
			   "save FILE` still works; serve a script with `new --from=FILE` to "
			   "continue, without authentication.\n",
			   sv->options.max_memory / MIB);
	sv->full = full;
}

static void follow_timed_faults(struct serving *sv)
{
	if (sv->feed.has_healed)
		cut_heal(sv);
	sv->feed.has_healed = false;
	buf_put_bytes(&sv->told, buf_bytes(&sv->feed.fault_errors));
	buf_clear(&sv->feed.fault_errors);
}

/* Answers that a member gave before it died still leave, so ports follow last. */
void loop_settle(struct serving *sv)
{
	bool present = player_is_at_end(sv->feed.player);

	if (present)
		admit_deliver(sv);
	save_flush(sv);
	sockets_write(&sv->net);
	if (!present)
		return;
	follow_timed_faults(sv);
	follow_members(sv);
	watch_rules(sv);
}

/* True: there is more to do at once. */
static bool turn(struct serving *sv)
{
	struct traffic *t = &sv->net.traffic;
	bool more = false;

	count_time(sv);
	while (poller_dispatch(&sv->net.poller) &&
	       monotonic_us() - sv->pace.counted_us < READING_US)
		;
	count_time(sv); /* a control command may have paused the cluster */
	traffic_expire(t);
	if (t->now_ms - sv->pace.swept_ms >= SWEEP_MS) {
		sv->pace.swept_ms = t->now_ms;
		linger_expire(&sv->net.linger, t->now_ms);
		watch_memory(sv);
	}
	if (!t->paused) {
		pass_time(sv);
		more = anew_raise(sv);
		for (int64_t end = monotonic_us() + ADMITTING_US;
		     admit_one(sv) && monotonic_us() < end;)
			;
		feed_trim(&sv->feed);
	}
	loop_settle(sv);
	return more || t->outbox.n || (!t->paused && t->inbox.n);
}

/* A number that moves when clients do something that the screen shows. */
static uint64_t activity(const struct serving *sv)
{
	const struct world *w = serving_world(sv);
	bool moves = sv->pace.speed < 0 || sv->calls.n;

	return sv->requests + sv->answers + sv->net.traffic.inbox.n + sv->told.n +
	       sv->activity.total + (moves ? w->events : 0);
}

enum loop_end loop_serve(struct serving *sv, int input, int ms)
{
	struct pace *p = &sv->pace;
	int64_t end_ms = ms < 0 ? INT64_MAX : monotonic_us() / 1000 + ms;

	sv->input.fd = input;
	poller_watch(&sv->net.poller, &sv->input, input < 0 ? 0 : POLLER_READ);
	for (;;) {
		bool more = turn(sv);
		int64_t now = sv->net.traffic.now_ms;
		int64_t frame_ms =
		    p->drawn_ms + (activity(sv) == p->drawn_activity ? CLOCK_FRAME_MS : FRAME_MS);
		int64_t wait = min_i64(min_i64(frame_ms, end_ms) - now, SWEEP_MS);
		wait = min_i64(wait, sv->net.traffic.next_deadline_ms - now);
		if (serving_runs(sv) && (!sv->options.has_manual_clock || idle_us(sv) <= 0))
			wait = min_i64(wait, (scaled(idle_us(sv), -p->speed) + 999) / 1000);
		if (!poller_wait(&sv->net.poller, more || wait < 0 ? 0 : (int)wait))
			return LOOP_TIME;
		bool readable = poller_take(&sv->net.poller, &sv->input);
		if (signals_ending())
			return LOOP_TIME;
		if (readable)
			return LOOP_INPUT;
		if (now >= frame_ms) {
			p->drawn_ms = now;
			p->drawn_activity = activity(sv);
			return LOOP_FRAME;
		}
		if (now >= end_ms)
			return LOOP_TIME;
	}
}

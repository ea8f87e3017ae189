#include "modes/connect/live.h"

#include <unistd.h>

#include "base/os/signals.h"
#include "modes/connect/client/cluster.h"

enum { COMMAND_TURN_MS = 20, FETCH_WAIT_MS = 3000, PANE_OUTPUT_MAX = 4096 };

bool live_set_output(struct live *lv, struct bytes output)
{
	bool hidden = lv->bridge.saw_secret && !lv->remote.options->show_secrets;
	scoped(buf) kept = {0};

	if (hidden)
		output = BYTES("(hidden: the response names a Secret)");
	buf_add(&kept, output.p, output.n < PANE_OUTPUT_MAX ? output.n : PANE_OUTPUT_MAX);
	if (kept.n < output.n)
		buf_printf(&kept, "\n(%zu more bytes are not kept in this pane)",
			   output.n - kept.n);
	lv->observer.story.now.output = heap_dup_bytes(lv->remote.heap, buf_str(&kept), kept.n);
	lv->bridge.saw_secret = false;
	return !hidden;
}

static void flush_log(struct live *lv)
{
	if (lv->log.n && lv->console) {
		sink_put(lv->console, buf_bytes(&lv->log));
		sink_flush(lv->console);
	} else if (lv->log.n) {
		lv->observer.story.now.command = "(in the background)";
		live_set_output(lv, buf_bytes(&lv->log));
	}
	buf_clear(&lv->log);
}

static void turn(struct live *lv, int timeout_ms)
{
	remote_turn(&lv->remote, timeout_ms);
	bridge_turn(&lv->bridge);
	observer_turn(&lv->observer);
	flush_log(lv);
}

void live_turn(struct live *lv)
{
	turn(lv, COMMAND_TURN_MS);
}

bool live_wait(void *live)
{
	live_turn(live);
	return !live_is_interrupted(live);
}

void live_fetch_shown(void *live)
{
	struct live *lv = live;
	int64_t start_ms = lv->remote.now_ms;

	heap_freeze(lv->remote.heap); /* the world still shows a copy of the observation */
	turn(lv, 0);
	while (lv->observer.fetching && lv->remote.now_ms - start_ms < FETCH_WAIT_MS &&
	       live_wait(lv))
		;
}

static void set_flag(void *flag)
{
	*(bool *)flag = true;
}

bool live_turn_with_input(struct live *lv, int timeout_ms)
{
	bool readable = false;
	struct poll_source input = {.fd = STDIN_FILENO, .ready = set_flag, .arg = &readable};

	poller_watch(&lv->remote.poller, &input, POLLER_READ);
	turn(lv, timeout_ms);
	poller_watch(&lv->remote.poller, &input, 0);
	bridge_take_output(&lv->bridge, &lv->log);
	flush_log(lv);
	if (!readable || !lv->typed_ahead) {
		lv->question_unread = false;
		buf_clear(&lv->unread_error);
	}
	return readable;
}

bool live_is_interrupted(const struct live *lv)
{
	return *signals_interrupt() || signals_ending() || lv->remote.fatal.n;
}

const struct observation *live_show(struct live *lv)
{
	const struct observation *o = lv->past.held ? &lv->past : &lv->observer.story.now;

	lv->past.age_ms = lv->remote.now_ms - lv->past.now_ms;
	observation_show(player_shell(session_player(lv->session))->w, o);
	return o;
}

/* The one way into the cluster: a line is recorded, and then the player runs that very line.  So a
 * replay cannot differ from what clients saw. */
#include <inttypes.h>

#include "etcd/grpc/words.h"
#include "modes/serve/serving.h"
#include "session/script/escape.h"
#include "commands/faults/faults.h"
#include "shell/interpreter/timed_fault.h"

/* ---- what comes out ---- */

/* Looking back runs lines again, and so does Ctrl-C: clients must not hear of that. */
static void take_notes(void *arg, const struct world *w)
{
	struct feed *f = arg;

	if (!f->present || w->events <= f->heard_events)
		return;
	f->heard_events = w->events;
	for (size_t i = 0; i < w->notes.n; i++)
		vec_push(&f->news.notes, w->notes.v[i]);
}

static void take_answer(void *arg, uint64_t number, const struct response *r)
{
	struct feed *f = arg;

	if (f->present)
		vec_push(&f->news.answers, (struct answer){number, r});
}

static void take_strike(void *arg, const struct job *j, struct bytes output)
{
	struct feed *f = arg;

	if (!f->present)
		return;
	f->has_healed |= j->row == &cmd_heal;
	if (!j->failed)
		return;
	timed_fault_put_command(&f->fault_errors, j);
	buf_puts(&f->fault_errors, " failed when it was due: ");
	buf_put_bytes(&f->fault_errors, output);
}

static void discard_news(void *arg)
{
	struct feed *f = arg;

	f->news.answers.n = f->news.notes.n = 0;
	buf_clear(&f->fault_errors);
	f->has_healed = false;
	f->heard_events = player_world(f->player)->events;
}

void feed_begin(struct feed *f, struct player *p, struct shell_hooks hooks)
{
	*f = (struct feed){.player = p, .recording.fd = -1};
	hooks.notes = take_notes;
	hooks.answered = take_answer;
	hooks.struck = take_strike;
	hooks.notes_arg = f;
	player_set_hooks(p, hooks, "simple");
	player_on_discard(p, discard_news, f);
	player_limit_memory(p, SIZE_MAX); /* feed_trim bounds the past */
}

void feed_free(struct feed *f)
{
	player_set_hooks(f->player, (struct shell_hooks){0}, "simple");
	player_on_discard(f->player, NULL, NULL);
	recording_close(&f->recording);
	vec_free(&f->marks);
	vec_free(&f->news.answers);
	vec_free(&f->news.notes);
	buf_free(&f->fault_errors);
	buf_free(&f->line);
}

/* ---- what goes in ---- */

static void record(struct feed *f, struct bytes text)
{
	scoped(buf) escaped = {0};

	escape_command(&escaped, text);
	vec_push(&f->marks, f->recording.end);
	recording_add(&f->recording, buf_bytes(&escaped));
}

static bool run(struct feed *f, struct bytes text, bool begins_step, struct buf *err)
{
	f->present = true;
	enum shell_result result =
	    (begins_step ? player_type : player_set_up)(f->player, text, err);
	f->present = false;
	f->past_bytes += player_input_bytes(f->player, f->marks.n - 1);
	return result == SHELL_OK;
}

static void run_line(struct feed *f, bool begins_step)
{
	struct buf err = {0};

	if (!run(f, buf_bytes(&f->line), begins_step, &err))
		die(buf_str(&err));
	buf_clear(&f->line);
}

bool feed_command(struct feed *f, struct bytes text, struct buf *err)
{
	record(f, text);
	if (run(f, text, true, err))
		return true;
	recording_cut(&f->recording, f->marks.v[--f->marks.n]);
	return false;
}

void feed_printf(struct feed *f, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	buf_vprintf(&f->line, format, ap);
	va_end(ap);
	record(f, buf_bytes(&f->line));
	run_line(f, false);
}

void feed_question(struct feed *f, struct bytes text)
{
	buf_printf(&f->line, "#? %.*s", (int)text.n, text.p);
	record(f, buf_bytes(&f->line));
	buf_clear(&f->line);
	player_ask(f->player, text);
}

/* `watch KEY -- COMMAND` acts at the end of a wait: then two waits are not the same as one. */
void feed_time(struct feed *f, int64_t ms)
{
	buf_printf(&f->line, "wait %" PRId64 "ms", ms);
	if (ms == 0 || player_shell(f->player)->on_event.n) {
		record(f, buf_bytes(&f->line));
	} else {
		vec_push(&f->marks, f->recording.end);
		recording_wait(&f->recording, ms);
	}
	run_line(f, false);
}

static void begin_grpc(struct feed *f, const struct sender *from)
{
	buf_puts(&f->line, "as ");
	buf_puts(&f->line, from->name);
	buf_puts(&f->line, " grpc S");
	buf_put_i64(&f->line, from->member);
	if (from->user.n) {
		buf_puts(&f->line, " --logged-in=");
		rpc_put_word(&f->line, buf_bytes(&from->user));
	}
	buf_puts(&f->line, " -- ");
}

/* Counted lease IDs begin at 1, so unlike etcd's they collide with IDs that clients choose.  The skip
 * is a line of its own: a recording without it replays the error that its client received. */
static void skip_chosen_lease_ids(struct feed *f)
{
	const struct world *w = player_world(f->player);
	const struct lessor *lessor = &world_member(w, world_counters_member(w))->lessor;
	int64_t id = w->next_lease;

	while (id < INT64_MAX && lessor_find(lessor, id))
		id++;
	if (id != w->next_lease)
		feed_printf(f, "set next-lease %" PRIx64, (uint64_t)id);
}

uint64_t feed_request(struct feed *f, const struct sender *from, const struct request *r)
{
	/* A line of its own too: the clients in a recording without it went on waiting. */
	if (player_world(f->player)->cfg.grpc_retry)
		feed_printf(f, "set grpc-retry off");
	if (r->kind == REQ_LEASE_GRANT && !r->grant.id)
		skip_chosen_lease_ids(f);
	uint64_t number = player_world(f->player)->next_number;

	begin_grpc(f, from);
	rpc_put_request(&f->line, r);
	record(f, buf_bytes(&f->line));
	run_line(f, r->kind != REQ_LEASE_KEEP_ALIVE); /* keep-alives fold into the step before */
	return number;
}

uint32_t feed_watch(struct feed *f, const struct sender *from, const struct watch_create *w)
{
	uint32_t number = (uint32_t)player_world(f->player)->watches.n + 1;

	begin_grpc(f, from);
	rpc_put_watch(&f->line, w);
	record(f, buf_bytes(&f->line));
	run_line(f, true);
	return number;
}

void feed_catch_up(struct feed *f)
{
	f->past_bytes += player_input_bytes(f->player, f->marks.n);
	while (f->marks.n < player_end(f->player).input)
		record(f, player_input_text(f->player, f->marks.n));
}

/* ---- the ends ---- */

/* Each has a copy of every watcher that there has been. */
static bool has_too_many_checkpoints(const struct feed *f)
{
	size_t n = player_checkpoints(f->player);
	size_t each = player_world(f->player)->watches.n * sizeof(struct watch_client);

	return n > PAST_CHECKPOINTS || (n > 2 && n * each > PAST_BYTES);
}

/* An eighth at a time keeps the screen from waiting for it. */
void feed_trim(struct feed *f)
{
	if (f->marks.n <= PAST_INPUTS && f->past_bytes <= PAST_BYTES &&
	    !has_too_many_checkpoints(f))
		return;
	size_t gone = player_forget_past(f->player, f->marks.n / 8);
	f->marks.n -= gone;
	memmove(f->marks.v, f->marks.v + gone, f->marks.n * sizeof *f->marks.v);
	f->past_bytes = player_input_bytes(f->player, 0);
	f->forgot |= gone > 0;
}

void feed_cut(struct feed *f)
{
	player_forget_future(f->player);
	f->marks.n = player_end(f->player).input;
	recording_cut(&f->recording, f->marks.v[f->marks.n]);
	f->past_bytes = player_input_bytes(f->player, 0);
}

/* lease keep-alive (etcd: lease_command.go, clientv3/lease.go): renews once, or again at every
 * third of the TTL until the lease is gone.
 *
 * The client's library gives a lease up without a word from the server when no answer has come for
 * its TTL, or at the beginning for 3 s (the dial timeout and a second more).
 */
#include "commands/etcdctl/lease/keep_alive.h"

#include "base/go/number.h"
#include "shell/interpreter/streams.h"
#include "shell/interpreter/spelling.h"

enum { KEEP_ONCE, KEEP_FLAGS };
enum { PHASE_ONCE = 0, PHASE_AGAIN = 1 };
enum { FIRST_ANSWER_MS = 3000 };

static const struct flag_row flags[KEEP_FLAGS] = {
    [KEEP_ONCE] = {.name = "once", .type = FLAG_BOOL, .help = "renew once and exit"},
};

/* The first tick after ms of a timer that also ticks at tick_ms; ms itself if the interval is 0. */
static int64_t next_tick(int64_t tick_ms, int64_t interval, int64_t ms)
{
	if (!interval)
		return ms;
	int64_t since_tick = (ms - tick_ms) % interval;
	return ms - since_tick + (since_tick < 0 ? 0 : interval);
}

void keep_alive_set_deadline(const struct shell *s, struct job *j, int64_t ttl_ms)
{
	j->deadline_ms =
	    next_tick(j->deadline_ms, s->w->cfg.keep_alive_check_ms, s->w->now_ms + ttl_ms);
}

int64_t keep_alive_next_ms(const struct shell *s, const struct job *j, int64_t ttl_ms)
{
	return next_tick(j->deadline_ms, s->w->cfg.keep_alive_check_ms / 2,
			 s->w->now_ms + ttl_ms / 3);
}

static void answer_again(struct shell *s, struct job *j);

/* Under a lock, the job's first stream belongs to the session. */
static uint32_t *stream_of(struct job *j)
{
	return j->after ? &j->inner_lease_stream : &j->lease_stream;
}

static void send(struct shell *s, struct job *j, void (*resume)(struct shell *, struct job *))
{
	struct request *req = command_request(s, REQ_LEASE_KEEP_ALIVE);

	req->keep_alive.id = j->id;
	j->ncalls = 0;
	command_call_on_stream(s, j, req, *stream_of(j), resume);
}

static bool is_gone(const struct response *r)
{
	return r->error == ERR_LEASE_NOT_FOUND || (r->error == ERR_NONE && r->keep_alive.ttl <= 0);
}

static void answer_once(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (is_gone(r))
		command_fail(s, j, STATUS_BAD_CONNECTION, "%s", error_text(ERR_LEASE_NOT_FOUND));
	else if (!command_failed(s, j, r, STATUS_BAD_CONNECTION))
		command_finish(s, j);
}

static void give_up(struct shell *s, struct job *j)
{
	if (j->print.format == FORMAT_SIMPLE) {
		buf_puts(command_out(s), "lease ");
		go_put_hex16(command_out(s), j->id);
		buf_puts(command_out(s), " expired or revoked.\n");
	}
	if (!j->after) /* under a lock, lost_lease is that of the session */
		j->lost_lease = j->id;
	command_end(j);
}

/* j->deadline_ms: when the library gives up. */
static void renew(struct shell *s, struct job *j)
{
	j->phase = PHASE_AGAIN;
	j->timeout_ms = j->deadline_ms - s->w->now_ms;
	if (j->timeout_ms > 0)
		send(s, j, answer_again);
	else
		give_up(s, j);
}

static void answer_again(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];
	int64_t again = s->w->now_ms + LEASE_STREAM_REOPEN_MS;

	if (is_gone(r) || s->w->now_ms >= j->deadline_ms) {
		give_up(s, j);
	} else if (r->error != ERR_NONE && *stream_of(j)) {
		renew(s, j); /* it waits until the stream is open again */
	} else if (r->error != ERR_NONE) {
		command_wait(j, again < j->deadline_ms ? again : j->deadline_ms, renew);
	} else {
		command_print(s, j, r, command_asked(s, j));
		keep_alive_set_deadline(s, j, r->keep_alive.ttl * 1000);
		if (!j->failed)
			command_wait(j, keep_alive_next_ms(s, j, r->keep_alive.ttl * 1000), renew);
	}
}

static void lease_keep_alive_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->args.n != 1) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "lease keep-alive command needs lease ID as argument");
		return;
	}
	if (!command_lease(s, j, p->args.v[0], &j->id) || !command_client(s, j, p))
		return;
	bool once = flag_bool(p, KEEP_ONCE);
	j->deadline_ms = s->w->now_ms;
	keep_alive_set_deadline(s, j, FIRST_ANSWER_MS);
	j->timeout_ms = once ? INT64_MAX : j->deadline_ms - s->w->now_ms;
	if (!once)
		*stream_of(j) = command_open_lease_stream(s, j, j->id);
	send(s, j, once ? answer_once : answer_again);
}

const struct command_row cmd_lease_keep_alive = {
    .name = "lease keep-alive",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_LEASE,
    .usage = "lease keep-alive [options] <leaseID>",
    .summary = "Renews a lease until interrupted; end the line with & to run it in the background",
    .example = "lease keep-alive 1 --once",
    .offers = {{OFFER_LEASE, "--once @", "renew it"}},
    .stream = true,
    .cost = "No log entry and no revision.",
    .arguments = "@lease",
    .normalize = normal_lease_id,
    .flags = flags,
    .nflags = KEEP_FLAGS,
    .run = lease_keep_alive_run,
};

/* grpc: one message of a real client reaches one member, as `etcdscope serve` records it.
 *
 * etcdctl's commands here include what etcdctl does around a request: it logs in, retries, and gives
 * up after five seconds.  A real client does all that itself, so this command does none of it.  It
 * always runs in the background, since other requests come before its answer.
 */
#include "shell/interpreter/command.h"
#include "shell/interpreter/labels.h"
#include "shell/interpreter/scratch.h"
#include "etcd/grpc/words.h"

enum { GRPC_USER, GRPC_FLAGS };

static const struct flag_row flags[GRPC_FLAGS] = {
    [GRPC_USER] = {.name = "logged-in",
		   .type = FLAG_STRING,
		   .help =
		       "send the request as this etcd user, as if the user had already logged in"},
};

static struct bytes user_of(struct shell *s, const struct parsed *p)
{
	struct bytes user = flag_text(p, GRPC_USER);

	return user.n ? command_keep(s, user) : (struct bytes){0};
}

static void answered(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (s->hooks.answered)
		s->hooks.answered(s->hooks.notes_arg, j->number, r);
	if (command_failed(s, j, r, STATUS_ERROR))
		return;
	rpc_put_outcome(command_out(s), r);
	buf_putc(command_out(s), '\n');
	command_end(j);
}

static void interrupted(struct shell *s, struct job *j)
{
	static const struct response canceled = {.error = ERR_CANCELED};

	if (s->hooks.answered)
		s->hooks.answered(s->hooks.notes_arg, j->number, &canceled);
}

/* The call's label is for the screen, so it is the brief one: the script has the values. */
static bool start_call(struct shell *s, struct job *j, const struct parsed *p, uint8_t member)
{
	struct request *req = command_request(s, REQ_RANGE);
	struct buf *text = &s->scratch->message;

	if (!rpc_read_request(req, p->args.v + 1, p->args.n - 1, s->w->heap, text))
		return false;
	req->user = user_of(s, p);
	rpc_put_brief(text, req);
	struct call_options o = {.client = j->client,
				 .endpoints = {member},
				 .nendpoints = 1,
				 .timeout_ms = INT64_MAX,
				 .numbered = true,
				 .outside = true};
	j->calls[j->ncalls++] = sim_call(s->w, req, &o);
	const struct call *c = world_call(s->w, j->calls[0]);
	j->number = c->number;
	j->text = buf_bytes(text);
	label_add(s, j, c->id);
	j->text = bytes_of(j->label); /* the next command reuses the buffer */
	j->background = true;
	j->wait = WAIT_CALLS;
	j->resume = answered;
	j->interrupted = interrupted;
	return true;
}

static bool start_watch(struct shell *s, struct job *j, const struct parsed *p, uint8_t member)
{
	struct watch_create w = {0};

	if (!rpc_read_watch(&w, p->args.v + 1, p->args.n - 1, s->w->heap, &s->scratch->message))
		return false;
	struct watch_options o = {.client = j->client,
				  .user = user_of(s, p),
				  .range = w.range,
				  .shown = w.range.key,
				  .rev = w.revision,
				  .prev_kv = w.prev_kv,
				  .no_put = w.no_put,
				  .no_delete = w.no_delete,
				  .progress_notify = w.progress_notify,
				  .outside = true,
				  .endpoints = {member},
				  .nendpoints = 1};
	o.session = (uint32_t)s->w->watches.n + 1; /* its own number */
	if (w.stream > 0 && w.stream < o.session)
		o.session = (uint32_t)w.stream;
	buf_printf(command_out(s), "watch w%u\n", sim_watch(s->w, &o));
	command_end(j);
	return true;
}

static void grpc_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (!command_arguments(s, j, p, 2, SIZE_MAX))
		return;
	uint8_t member = (uint8_t)command_need_member(s, j, p->args.v[0]);
	bool watches = bytes_is(p->args.v[1], "watch");
	if (member && !(watches ? start_watch : start_call)(s, j, p, member))
		command_fail_message(s, j, STATUS_BAD_ARGS);
}

const struct command_row cmd_grpc = {
    .name = "grpc",
    .takes_text = true,
    .group = GROUP_ACTORS,
    .usage = "grpc <member> [--logged-in=USER] -- <request>",
    .summary = "Sends one raw gRPC request to a member",
    .description = "`etcdscope serve` records the requests of real clients as grpc commands. "
		   "Unlike etcdctl, grpc does not log in, retry or time out.",
    .example = "grpc S1 -- get /registry/ --prefix --count-only",
    .arguments = "@member",
    .flags = flags,
    .nflags = GRPC_FLAGS,
    .runs_alone = true,
    .run = grpc_run,
};

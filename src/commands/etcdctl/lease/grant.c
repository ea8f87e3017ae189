/* lease grant (etcd: lease_command.go). */
#include "shell/interpreter/command.h"
#include "shell/interpreter/spelling.h"
#include "base/go/number.h"
#include "shell/interpreter/scratch.h"

static void lease_grant_answer(struct shell *s, struct job *j)
{
	if (j->results[0]->error != ERR_NONE)
		command_fail(s, j, STATUS_ERROR, "failed to grant lease (%s)",
			     response_error_text(j->results[0]));
	else
		command_finish(s, j);
}

static void lease_grant_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct buf *m = &s->scratch->message;
	int64_t ttl;

	if (p->args.n != 1) {
		command_fail(s, j, STATUS_BAD_ARGS, "lease grant command needs TTL argument");
		return;
	}
	buf_puts(m, "bad TTL (");
	if (!go_parse_int(p->args.v[0], 10, &ttl, m)) {
		buf_putc(m, ')');
		j->cause.kind = CAUSE_BAD_NUMBER;
		command_fail_message(s, j, STATUS_BAD_ARGS);
		return;
	}
	if (!command_client(s, j, p))
		return;
	struct request *req = command_request(s, REQ_LEASE_GRANT);
	req->grant.ttl = ttl;
	command_call(s, j, req, lease_grant_answer);
}

const struct command_row cmd_lease_grant = {
    .name = "lease grant",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_LEASE,
    .usage = "lease grant <ttl>",
    .summary = "Creates a lease with a TTL in seconds",
    .description = "etcd raises a shorter TTL to 1.5 election timeouts, rounded up (2 s by "
		   "default), so that a lease can outlast an election.",
    .example = "lease grant 60",
    .cost = "Adds one log entry and no revision, even if the TTL is too large.",
    .arguments = "SECONDS",
    .normalize = normal_integer,
    .run = lease_grant_run,
};

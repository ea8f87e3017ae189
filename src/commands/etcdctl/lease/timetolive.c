/* lease timetolive (etcd: lease_command.go).  The client sets no limit of its own: without a leader
 * it waits. */
#include "shell/interpreter/command.h"
#include "shell/interpreter/spelling.h"

enum { TTL_KEYS, TTL_FLAGS };

static const struct flag_row flags[TTL_FLAGS] = {
    [TTL_KEYS] = {.name = "keys", .type = FLAG_BOOL, .help = "list the attached keys too"},
};

static void lease_timetolive_answer(struct shell *s, struct job *j)
{
	if (!command_failed(s, j, j->results[0], STATUS_BAD_CONNECTION))
		command_finish(s, j);
}

static void lease_timetolive_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->args.n != 1) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "lease timetolive command needs lease ID as argument");
		return;
	}
	if (!command_client(s, j, p) || !command_lease(s, j, p->args.v[0], &j->id))
		return;
	struct request *req = command_request(s, REQ_LEASE_TIME_TO_LIVE);
	req->time_to_live.id = j->id;
	req->time_to_live.keys = j->print.keys = flag_bool(p, TTL_KEYS);
	j->timeout_ms = INT64_MAX;
	command_call(s, j, req, lease_timetolive_answer);
}

const struct command_row cmd_lease_timetolive = {
    .name = "lease timetolive",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_LEASE,
    .usage = "lease timetolive <leaseID> [options]",
    .summary = "Prints a lease's granted and remaining TTL",
    .example = "lease timetolive 1 --keys",
    .cost = "No log entry and no revision.",
    .arguments = "@lease",
    .normalize = normal_lease_id,
    .flags = flags,
    .nflags = TTL_FLAGS,
    .run = lease_timetolive_run,
};

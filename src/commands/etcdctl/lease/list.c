/* lease list (etcd: lease_command.go): a local answer of the member that is asked. */
#include "shell/interpreter/command.h"

static void lease_list_answer(struct shell *s, struct job *j)
{
	if (!command_failed(s, j, j->results[0], STATUS_BAD_CONNECTION))
		command_finish(s, j);
}

static void lease_list_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (!command_client(s, j, p))
		return;
	j->timeout_ms = INT64_MAX; /* etcdctl gives it no limit, as timetolive */
	command_call(s, j, command_request(s, REQ_LEASE_LEASES), lease_list_answer);
}

const struct command_row cmd_lease_list = {
    .name = "lease list",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_LEASE,
    .usage = "lease list",
    .summary = "Prints the lease IDs, in order of expiry",
    .example = "lease list",
    .cost = "Adds no log entry, because the member responds from its local state.",
    .run = lease_list_run,
};

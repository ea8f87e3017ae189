/* member promote (etcd: member_command.go): a learner becomes a voter. */
#include "commands/etcdctl/member/arg.h"

static void member_promote_run(struct shell *s, struct job *j, const struct parsed *p)
{
	member_ask(s, j, p, REQ_MEMBER_PROMOTE);
}

const struct command_row cmd_member_promote = {
    .name = "member promote",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_RAFT,
    .usage = "member promote <memberID>",
    .summary = "Promotes a learner to a voting member",
    .example = "member promote S4",
    .cost = "Adds one log entry and no revision. A rejected promotion adds no entry.",
    .arguments = "@member",
    .run = member_promote_run,
};

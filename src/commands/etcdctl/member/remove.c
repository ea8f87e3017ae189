/* member remove (etcd: member_command.go). */
#include "commands/etcdctl/member/arg.h"

static void member_remove_run(struct shell *s, struct job *j, const struct parsed *p)
{
	member_ask(s, j, p, REQ_MEMBER_REMOVE);
}

const struct command_row cmd_member_remove = {
    .name = "member remove",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_RAFT,
    .usage = "member remove <memberID>",
    .summary = "Ends a member's membership, which stops its process",
    .example = "member remove S3",
    .cost = "Adds one log entry and no revision, even if the command fails because the member ID "
	    "is unknown. If too few members are connected, etcd rejects the request (\"unhealthy "
	    "cluster\") and adds no entry.",
    .arguments = "@member",
    .run = member_remove_run,
};

/* lease revoke (etcd: lease_command.go). */
#include <inttypes.h>

#include "shell/interpreter/command.h"
#include "shell/interpreter/spelling.h"
#include "shell/interpreter/scratch.h"

/* The client's struct for the answer has no marshaler (etcd: printer.go, pbPrinter). */
static void no_protobuf(struct shell *s, struct job *j, const struct response_header *h)
{
	struct buf *m = &s->scratch->message;

	buf_clear(m);
	buf_printf(m,
		   "marshal unsupported for type clientv3.LeaseRevokeResponse ({cluster_id:%" PRIu64
		   " member_id:%" PRIu64 " revision:%" PRId64 " raft_term:%" PRIu64 " })",
		   h->cluster_id, h->member_id, h->revision, h->raft_term);
	command_fail_message(s, j, STATUS_BAD_FEATURE);
}

static void lease_revoke_answer(struct shell *s, struct job *j)
{
	if (j->results[0]->error != ERR_NONE)
		command_fail(s, j, STATUS_ERROR, "failed to revoke lease (%s)",
			     response_error_text(j->results[0]));
	else if (j->print.format == FORMAT_PROTOBUF)
		no_protobuf(s, j, &j->results[0]->header);
	else
		command_finish(s, j);
}

static void lease_revoke_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->args.n != 1) {
		command_fail(s, j, STATUS_BAD_ARGS, "lease revoke command needs 1 argument");
		return;
	}
	if (!command_lease(s, j, p->args.v[0], &j->id) || !command_client(s, j, p))
		return;
	struct request *req = command_request(s, REQ_LEASE_REVOKE);
	req->revoke.id = j->id;
	command_call(s, j, req, lease_revoke_answer);
}

const struct command_row cmd_lease_revoke = {
    .name = "lease revoke",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_LEASE,
    .usage = "lease revoke <leaseID>",
    .summary = "Revokes a lease, and deletes its keys in one revision",
    .example = "lease revoke 1",
    .offers = {{OFFER_LEASE, "@", "end it now"}},
    .cost = "Adds one log entry, and one revision if the lease had keys. A lease that expires has "
	    "the same cost.",
    .arguments = "@lease",
    .normalize = normal_lease_id,
    .run = lease_revoke_run,
};

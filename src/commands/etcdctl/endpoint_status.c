/* endpoint status and endpoint hashkv (etcd: ep_command.go): one endpoint after the other, each
 * with its own limit; what could be had is printed, then who failed. */
#include "commands/etcdctl/endpoints.h"
#include "shell/interpreter/accounting.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/login.h"

enum { EP_CLUSTER, EP_REV };

#define CLUSTER_FLAG                                                                               \
	{                                                                                          \
		.name = "cluster", .type = FLAG_BOOL, .help = "ask every member"                   \
	}

static const struct flag_row status_flags[] = {[EP_CLUSTER] = CLUSTER_FLAG};
static const struct flag_row hash_flags[] = {
    [EP_CLUSTER] = CLUSTER_FLAG,
    [EP_REV] = {.name = "rev",
		.type = FLAG_INT64,
		.help = "hash only the history up to this revision"},
};

extern const struct command_row cmd_endpoint_hashkv;

static void ask_next(struct shell *s, struct job *j);

static void print_all(struct shell *s, struct job *j)
{
	const struct response *good[MEMBERS_MAX];
	struct endpoint_answers a = {.n = j->nshown,
				     .names = j->shown,
				     .r = good,
				     .version = s->w->cfg.etcd_version,
				     .hex = j->print.hex};
	bool hash = j->row == &cmd_endpoint_hashkv;
	struct buf *out = command_out(s);
	const char *error = NULL; /* of the last call that has failed */
	uint64_t failed_call = 0;

	if (j->print.format == FORMAT_PROTOBUF) {
		command_no_form(s, j);
		return;
	}
	for (size_t i = 0; i < a.n; i++) {
		good[i] = j->results[i]->error == ERR_NONE ? j->results[i] : NULL;
		if (good[i])
			continue;
		error = response_error_text(j->results[i]);
		failed_call = j->calls[i];
		command_warn(s, "Failed to get the %s of endpoint %.*s (%s)\n",
			     hash ? "hash" : "status", (int)a.names[i].n, a.names[i].p, error);
	}
	(hash ? print_endpoint_hash : print_endpoint_status)(out, &a, j->print.format);
	if (error && hash)
		command_fail(s, j, STATUS_ERROR, "%s", error);
	if (error) { /* command_fail blames the last call, which may have succeeded */
		s->exit_status = STATUS_ERROR;
		accounting_note_error(s, j, bytes_of(error), failed_call);
	}
	command_end(j);
}

static void endpoint_status_answer(struct shell *s, struct job *j)
{
	if (++j->at < j->nshown)
		ask_next(s, j);
	else
		print_all(s, j);
}

static void ask_next(struct shell *s, struct job *j)
{
	bool hash = j->row == &cmd_endpoint_hashkv;
	struct request *req = command_request(s, hash ? REQ_HASH_KV : REQ_STATUS);

	if (hash)
		req->hash_kv.revision = j->id;
	login_and_call(s, j, MAINTENANCE_LOGINS, req, j->at, endpoint_status_answer);
}

static void endpoint_status_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (j->row == &cmd_endpoint_hashkv && !flag_bool(p, EP_CLUSTER))
		endpoints_prefer_first(s, j);
	if (!command_client(s, j, p))
		return;
	if (j->row == &cmd_endpoint_hashkv)
		j->id = flag_int(p, EP_REV);
	endpoints_resolve(s, j, flag_bool(p, EP_CLUSTER), ask_next);
}

const struct command_row cmd_endpoint_status = {
    .name = "endpoint status",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "endpoint status",
    .summary = "Prints each endpoint's version, database size and Raft state",
    .example = "endpoint status --cluster -w table",
    .cost = "Adds no log entry, because the member responds from its local state.",
    .versions = "From 3.5 on, --cluster needs a quorum. From 3.6 on, the output also includes the "
		"storage version, the size in use, the quota and the downgrade status.",
    .flags = status_flags,
    .nflags = 1,
    .run = endpoint_status_run,
};

const struct command_row cmd_endpoint_hashkv = {
    .name = "endpoint hashkv",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "endpoint hashkv",
    .summary = "Prints a hash of each endpoint's key-value history",
    .example = "endpoint hashkv --cluster",
    .cost = "No log entry. The member reads its whole store.",
    .versions = "If --rev equals the compaction revision, etcd 3.4 returns an error, but etcd 3.5 "
		"and later return the hash.",
    .flags = hash_flags,
    .nflags = 2,
    .run = endpoint_status_run,
};

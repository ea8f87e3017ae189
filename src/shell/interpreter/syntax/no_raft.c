#include "shell/interpreter/syntax/no_raft.h"

/* With an argument: only if that is its first one. */
static const struct {
	const char *command, *argument;
} about_raft[] = {
    {"member add", NULL},
    {"member remove", NULL},
    {"member update", NULL},
    {"member promote", NULL},
    {"move-leader", NULL},
    {"grpc", NULL},
    {"grpc-proxy start", NULL},
    {"check", NULL},
    {"check perf", NULL},
    {"check datascale", NULL},
    {"bug", NULL},
    {"wait", "leader"},
    {"show", "limits"},
    {"show", "logs"},
    {"show", "metrics"},
    {"show", "quorum"},
    {"show", "latency"},
    {"show", "members"},
    {"show", "net"},
    {"show", "disk"},
    {"show", "wal"},
    {"show", "copies"},
    {"show", "S1"},
};

static const char *const member_settings[] = {
    "auto-compaction-mode",
    "auto-compaction-retention",
    "backend-batch-interval",
    "boot",
    "check-quorum",
    "corrupt-check-time",
    "election",
    "election-timeout",
    "endpoint",
    "heartbeat-interval",
    "leader-send",
    "lease-checkpoint",
    "lease-ids",
    "max-request-bytes",
    "max-size-per-msg",
    "max-txn-ops",
    "next-lease",
    "pre-vote",
    "quota-backend-bytes",
    "snapshot-catchup-entries",
    "snapshot-count",
    "watch-batch",
    "watch-channel",
    "watch-progress-notify-interval",
};

static const char *member_setting_named(struct bytes name)
{
	for (size_t i = 0; i < sizeof member_settings / sizeof *member_settings; i++)
		if (bytes_is(name, member_settings[i]))
			return member_settings[i];
	return NULL;
}

bool settings_fit_store(const struct config *cfg, struct buf *message)
{
	for (size_t i = 0; cfg->kine && i < sizeof member_settings / sizeof *member_settings; i++) {
		if (config_is_default(cfg, member_settings[i]))
			continue;
		buf_printf(
		    message,
		    "%s has no effect on the model of kine: leave it out, or use --store=etcd",
		    member_settings[i]);
		return false;
	}
	return true;
}

bool command_needs_raft(const struct command_row *row, const struct parsed *p, struct buf *message)
{
	const char *argument = row->sets && p->args.n ? member_setting_named(p->args.v[0]) : NULL;
	bool needs = argument || (row->group == GROUP_FAULTS && !row_takes(row, "@process"));

	for (size_t i = 0; i < sizeof about_raft / sizeof *about_raft && !needs; i++) {
		argument = about_raft[i].argument;
		needs = strcmp(row->name, about_raft[i].command) == 0 &&
			(!argument || (p->args.n && bytes_is(p->args.v[0], argument)));
	}
	if (needs)
		buf_printf(message,
			   "%s%s%s needs etcd's members and Raft, and kine has neither: `new "
			   "--store=etcd` starts a cluster",
			   row->name, argument ? " " : "", argument ? argument : "");
	return needs;
}

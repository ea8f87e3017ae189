/* version (etcd: version_command.go). */
#include "commands/etcdctl/rows.h"
#include "shell/interpreter/command.h"
#include "etcd/api/version.h"

static void version_run(struct shell *s, struct job *j, const struct parsed *p)
{
	const struct etcd_release *release = etcd_release(s->w->cfg.etcd_version);

	buf_printf(command_out(s), "%s version: %s\nAPI version: %s\n",
		   p->row == &etcdutl_version ? "etcdutl" : "etcdctl", release->server,
		   release->name);
	command_end(j);
}

const struct command_row cmd_version = {
    .name = "version",
    .group = GROUP_ETCDCTL,
    .usage = "version",
    .summary = "Prints the simulated etcd version",
    .example = "version",
    .looks = true,
    .cost = "No log entry and no revision.",
    .versions = "Prints the simulated release. `help versions` lists how the versions differ.",
    .run = version_run,
};

const struct command_row etcdutl_version = {
    .name = "version",
    .usage = "version",
    .summary = "Prints the simulated etcd version",
    .run = version_run,
};

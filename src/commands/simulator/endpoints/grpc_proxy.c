/* grpc-proxy start */
#include "commands/simulator/rows.h"
#include "commands/simulator/name_list.h"
#include "shell/interpreter/command.h"
#include "sim/endpoints/proxy/proxy.h"

enum { PROXY_NAMESPACE, PROXY_ENDPOINTS, PROXY_LISTEN, PROXY_FLAGS };

static const struct flag_row flags[PROXY_FLAGS] = {
    [PROXY_NAMESPACE] = {.name = "namespace",
			 .type = FLAG_STRING,
			 .help =
			     "add this prefix to every key that clients access through the proxy"},
    [PROXY_ENDPOINTS] = {.name = "endpoints",
			 .type = FLAG_STRING,
			 .values = "@member",
			 .help = "forward to these members (default: the leader)"},
    [PROXY_LISTEN] = {.name = "listen-addr",
		      .type = FLAG_STRING,
		      .help = "ignored: the proxy prints its fixed address"},
};

static void start_proxy(struct shell *s, struct job *j, const struct parsed *p)
{
	struct proxy_options o = {
	    .ns = {s->w->heap, command_keep(s, flag_text(p, PROXY_NAMESPACE))}};
	struct bytes list = flag_text(p, PROXY_ENDPOINTS);
	bool members[MEMBERS_MAX] = {0};

	command_end(j);
	if (!command_arguments(s, j, p, 0, 0))
		return;
	if (p->own[PROXY_ENDPOINTS].set &&
	    (!command_members(s, j, list, members) || !follower_is_distinct(s, j, &list, 1)))
		return;
	for (unsigned m = 1; m <= MEMBERS_MAX; m++)
		if (members[m - 1])
			o.members[o.nmembers++] = (uint8_t)m;
	unsigned address = proxy_start(s->w, &o);

	if (address)
		buf_printf(command_out(s), "proxy %s started at %s\n", address_name(address),
			   address_url(address));
	else
		command_fail(
		    s, j, STATUS_BAD_ARGS,
		    "too many proxies: the limit is three, and P1, P2 and P3 already exist");
}

const struct command_row cmd_grpc_proxy_start = {
    .name = "grpc-proxy start",
    .shortest = sizeof "grpc-" - 1,
    .group = GROUP_ACTORS,
    .usage = "grpc-proxy start [--namespace=PREFIX] [--endpoints=S1,S2]",
    .summary = "Starts a simulated etcd gRPC proxy",
    .description = "The proxies are named P1, P2 and P3. To send a command through the first "
		   "proxy, add --endpoints=P1.",
    .example = "grpc-proxy start --namespace=/team/",
    .flags = flags,
    .nflags = PROXY_FLAGS,
    .runs_alone = true,
    .run = start_proxy,
};

/* kube on; actors as the arguments of kill, restart, pause-member and resume-member. */
#include "commands/simulator/kube.h"

#include <inttypes.h>

#include "base/split.h"
#include "shell/interpreter/screen_setting.h"
#include "commands/simulator/name_list.h"
#include "kube/components/view.h"
#include "kube/object/object.h"
#include "base/go/quote.h"
#include "kube/object/date.h"
#include "sim/endpoints/events/events.h"

/* Enough to wait for the Leases of an earlier control plane. */
enum { START_S = 45 };

#define DATE_LIMIT_US INT64_C(32503680000000000) /* the year 3000 */

enum {
	NODES_FLAG,
	SERVERS_FLAG,
	EVENT_TTL_FLAG,
	KUBELETS_ONLY_FLAG,
	DATE_FLAG,
	OVERRIDES_FLAG,
	EVENTS_QUOTA_FLAG,
	ENCRYPTION_FLAG,
	FLAGS
};

static const struct flag_row flags[FLAGS] = {
    [NODES_FLAG] = {.name = "nodes",
		    .type = FLAG_INT64,
		    .range = "0 to 100",
		    .fallback = "3",
		    .help = "set the number of nodes, 0 to 100"},
    [SERVERS_FLAG] = {.name = "apiservers",
		      .type = FLAG_INT64,
		      .range = "1 to 3",
		      .help = "set the number of API servers, 1 to 3; without this flag, the "
			      "`kube-apiservers` setting decides (1 by default)"},
    [EVENT_TTL_FLAG] = {.name = "event-ttl",
			.type = FLAG_DURATION,
			.range = "1s to 8760h",
			.fallback = "1h",
			.help = "set the TTL of Events"},
    [KUBELETS_ONLY_FLAG] = {.name = "kubelets-only",
			    .type = FLAG_BOOL,
			    .help = "simulate only the nodes, for use with a real control plane"},
    [DATE_FLAG] = {.name = "date",
		   .type = FLAG_STRING,
		   .help = "set the simulation's start date, as in 2026-01-01T00:00:00Z"},
    [OVERRIDES_FLAG] =
	{.name = "etcd-servers-overrides",
	 .type = FLAG_STRING,
	 .values = "/events#E1",
	 .help = "store Kubernetes Events in a second etcd, named E1; any URL stands for E1"},
    [EVENTS_QUOTA_FLAG] =
	{.name = "events-quota-bytes",
	 .type = FLAG_INT64,
	 .range = "1 to 9223372036854775807",
	 .fallback = "2147483648",
	 .help = "set the storage quota of E1, the second etcd, which stores Kubernetes Events"},
    [ENCRYPTION_FLAG] = {.name = "encryption-provider-config",
			 .type = FLAG_STRING,
			 .help = "not simulated: use `kube encryption -f FILE` after this command"},
};

/* Earlier lessons put plain texts under Kubernetes' keys. */
static void warn_of_unreadable(struct shell *s)
{
	struct key_range registry = {BYTES("/registry/"), BYTES("/registry0")};
	struct row_list found = {0};

	mvcc_range(&world_member(s->w, world_view(s->w))->store, registry, 0, 0, &found);
	for (size_t i = 0; i < found.rows.n; i++) {
		if (object_head(row_value(found.rows.v[i])).form != OBJECT_NONE ||
		    (s->w->cfg.kine && bytes_is(row_key(found.rows.v[i]), "/registry/health")))
			continue;
		size_t from = command_out(s)->n;

		buf_puts(command_out(s), "Warning: the value of ");
		go_quote(command_out(s), row_key(found.rows.v[i]));
		buf_puts(command_out(s), " is not a Kubernetes object, so requests for it will "
					 "fail: `del` it, or start again with `new`\n");
		command_mark(s, from, OUTPUT_NOTICE);
		break;
	}
	vec_free(&found.rows);
}

static bool has_real_apiserver(const struct world *w)
{
	for (size_t i = 0; i < w->watches.n; i++) {
		const struct watch_client *c = &w->watches.v[i];
		if (c->outside && !c->gone && bytes_starts(c->range.key, BYTES("/registry/")))
			return true;
	}
	return false;
}

/* A store from a backup continues at its newest Lease, so that no object is from the future. */
static int64_t default_date_us(const struct world *w)
{
	struct key_range leases = {BYTES("/registry/leases/"), BYTES("/registry/leases0")};
	struct row_list found = {0};
	int64_t date_us = kube_now_us(w), renewed_us;

	if (has_real_apiserver(w))
		return date_us;
	mvcc_range(&world_member(w, world_view(w))->store, leases, 0, 0, &found);
	for (size_t i = 0; i < found.rows.n; i++)
		if (object_renew_time(row_value(found.rows.v[i]), &renewed_us) &&
		    renewed_us > date_us && renewed_us < DATE_LIMIT_US)
			date_us = renewed_us;
	vec_free(&found.rows);
	return date_us;
}

/* Returns 0 if --date is invalid. */
static int64_t start_date_us(struct shell *s, const struct parsed *p)
{
	int64_t us;

	if (!flag_text(p, DATE_FLAG).n)
		return default_date_us(s->w);
	return date_parse(command_keep(s, flag_text(p, DATE_FLAG)).p, &us) && us > 0 &&
		       us < DATE_LIMIT_US
		   ? us
		   : 0;
}

static bool is_up_or_late(const struct shell *s, const struct job *j)
{
	return kube_is_up(s->w) || s->w->now_ms >= j->start_ms + START_S * 1000;
}

static void report(struct shell *s, struct job *j)
{
	if (!kube_is_up(s->w)) {
		command_fail_own(s, j, STATUS_ERROR,
				 "Kubernetes is not ready after %d s, and is still starting: %s",
				 START_S,
				 sim_has_leader(s->w) || s->w->sole_endpoint
				     ? "see `show kube` and `kubectl get nodes`"
				     : "etcd has no leader");
		return;
	}
	buf_printf(command_out(s),
		   "Kubernetes is up with %" PRId64 " node%s, at revision %" PRId64 "\n", j->id,
		   j->id == 1 ? "" : "s", world_member(s->w, world_view(s->w))->store.current_rev);
	command_end(j);
}

static void await_start(struct shell *s, struct job *j, int64_t nodes)
{
	if (kube_has_only_kubelets(s->w)) {
		command_end(j);
		return;
	}
	if (has_real_apiserver(s->w)) {
		command_note_now(s, "a real API server uses this etcd; two sets of controllers "
				    "create duplicate Pods");
		command_note_now(
		    s, "`kill controller-manager scheduler-1 scheduler-2` stops the simulated set; "
		       "`etcdscope serve --kube-nodes=3` starts only nodes");
	}
	j->id = nodes;
	j->wait = WAIT_STORE;
	j->changed = is_up_or_late;
	j->resume = report;
}

static bool stands_for_e1(struct bytes servers)
{
	return address_of_endpoint(servers) == ADDRESS_E1 ||
	       bytes_starts(servers, BYTES("http://")) || bytes_starts(servers, BYTES("https://"));
}

/* Starts E1 if the flags ask for it.  Returns false if they are invalid. */
static bool start_override(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes value = flag_text(p, OVERRIDES_FLAG), events = BYTES("/events#");

	if (!p->own[OVERRIDES_FLAG].set)
		return !p->own[EVENTS_QUOTA_FLAG].set ||
		       command_refuse(
			   s, j, "--events-quota-bytes needs --etcd-servers-overrides=/events#E1");
	if (!bytes_starts(value, events) || memchr(value.p, ',', value.n) ||
	    !stands_for_e1(bytes_from(value, events.n)))
		return command_refuse(s, j,
				      "the override \"%.*s\" is not simulated: expected /events#E1",
				      (int)value.n, value.p);
	if (flag_int(p, EVENTS_QUOTA_FLAG) < 1)
		return command_refuse(s, j, "invalid --events-quota-bytes: expected %s",
				      p->row->flags[EVENTS_QUOTA_FLAG].range);
	events_etcd_start(s->w, flag_int(p, EVENTS_QUOTA_FLAG));
	return true;
}

static void run_on(struct shell *s, struct job *j, const struct parsed *p)
{
	enum { YEAR_S = 8760 * 3600 };
	int64_t nodes = flag_int(p, NODES_FLAG), servers = flag_int(p, SERVERS_FLAG),
		ttl_s = flag_int(p, EVENT_TTL_FLAG) / 1000, date_us = start_date_us(s, p);

	if (!command_arguments(s, j, p, 0, 0))
		return;
	if (kube_is_on(s->w))
		command_fail(s, j, STATUS_BAD_ARGS,
			     "Kubernetes is already on: `show kube` lists its components, and "
			     "`new` starts a cluster without it");
	else if (nodes < 0 || nodes > KUBE_NODES_MAX)
		command_fail(s, j, STATUS_BAD_ARGS,
			     "invalid --nodes \"%" PRId64 "\": expected 0 to %d", nodes,
			     KUBE_NODES_MAX);
	else if (servers < 0 || servers > KUBE_SERVERS_MAX)
		command_fail(s, j, STATUS_BAD_ARGS,
			     "invalid --apiservers \"%" PRId64 "\": expected 1 to %d", servers,
			     KUBE_SERVERS_MAX);
	else if (ttl_s < 1 || ttl_s > YEAR_S)
		command_fail(s, j, STATUS_BAD_ARGS, "invalid --event-ttl: expected %s",
			     p->row->flags[EVENT_TTL_FLAG].range);
	else if (p->own[ENCRYPTION_FLAG].set)
		command_fail(
		    s, j, STATUS_BAD_ARGS,
		    "--encryption-provider-config is a separate step here: type `kube on`, "
		    "then `kube encryption -f FILE`");
	else if (!date_us)
		command_fail(s, j, STATUS_BAD_ARGS,
			     "invalid --date: expected a time from 1971 to 2999, as in "
			     "2026-01-01T00:00:00Z");
	if (j->failed || !start_override(s, j, p))
		return;
	warn_of_unreadable(s);
	kube_turn_on(s->w, &(struct kube_options){.nodes = (unsigned)nodes,
						  .servers = servers ? (unsigned)servers
								     : s->w->cfg.kube_apiservers,
						  .kubelets_only = flag_bool(p, KUBELETS_ONLY_FLAG),
						  .date_us = date_us,
						  .flags.event_ttl_s = ttl_s});
	await_start(s, j, nodes);
}

const struct command_row cmd_kube_on = {
    .name = "kube on",
    .group = GROUP_ACTORS,
    .shortest = 2,
    .usage = "kube on [--nodes=3] [--apiservers=1] [--event-ttl=1h]",
    .summary = "Starts a simulated Kubernetes control plane on this cluster",
    .description =
	"The control plane has an API server, a controller manager and two schedulers, and each "
	"node has a kubelet. Type kubectl commands to use the Kubernetes cluster.",
    .example = "kube on --nodes=3",
    .flags = flags,
    .nflags = FLAGS,
    .runs_alone = true,
    .run = run_on,
};

/* ---- faults ---- */

static bool read_target(struct shell *s, struct job *j, struct bytes name, enum kube_fault fault,
			bool members[MEMBERS_MAX])
{
	struct kube_target t = kube_target_named(s->w, name);
	unsigned member = command_member(s->w, name);
	scoped(buf) why = {0};

	if (member)
		members[member - 1] = true;
	else if (endpoint_named(s->w, name) || bytes_is(name, "leader") ||
		 bytes_is(name, "follower"))
		command_need_member(s, j, name);
	else if (!t.index)
		command_fail(s, j, STATUS_BAD_ARGS,
			     "unknown member or component \"%.*s\": `member list` and `show kube` "
			     "list the names",
			     (int)name.n, name.p);
	else if (!kube_may(s->w, t, fault, &why))
		command_fail(s, j, STATUS_BAD_ARGS, "%s", buf_str(&why));
	if (j->failed && bytes_starts(j->text, BYTES("k ")))
		command_note(s, "k is short for kill here; type kubectl in full");
	return !j->failed;
}

bool kube_read_targets(struct shell *s, struct job *j, const struct parsed *p,
		       enum kube_fault fault, bool members[MEMBERS_MAX])
{
	for (size_t i = 0; i < p->args.n; i++) {
		struct bytes list = p->args.v[i];
		if (!kube_is_on(s->w) || !list.n) {
			if (!command_members(s, j, list, members))
				return false;
			continue;
		}
		while (list.n)
			if (!read_target(s, j, bytes_take(&list, ','), fault, members))
				return false;
	}
	return follower_is_distinct(s, j, p->args.v, p->args.n);
}

void kube_strike_targets(struct shell *s, const struct parsed *p, enum kube_fault fault)
{
	for (size_t i = 0; i < p->args.n; i++) {
		for (struct bytes list = p->args.v[i], name; bytes_split(&list, ',', &name);) {
			struct kube_target t = kube_target_named(s->w, name);
			if (t.index && !command_member(s->w, name))
				kube_inflict(s->w, t, fault);
		}
	}
}

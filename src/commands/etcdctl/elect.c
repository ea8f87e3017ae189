/* elect (etcd: elect_command.go, clientv3/concurrency/election.go): campaigns with a proposal until
 * it is interrupted, or tells of every leader in turn. */
#include "commands/etcdctl/recipe.h"

enum { ELECT_LISTEN, ELECT_FLAGS };
enum { SESSION_TTL = 60 };

static const struct flag_row flags[ELECT_FLAGS] = {
    [ELECT_LISTEN] =
	{.name = "listen",
	 .shorthand = 'l',
	 .type = FLAG_BOOL,
	 .help = "do not campaign; print the election's current leader and each new leader"},
};

static void expired(struct shell *s, struct job *j)
{
	command_fail(s, j, STATUS_ERROR, "elect: session expired");
}

static void won(struct shell *s, struct job *j)
{
	command_print(s, j, j->results[0], command_asked(s, j));
	if (j->failed)
		return;
	j->wait = WAIT_SIGNAL;
	j->resume = expired;
}

static void campaign(struct shell *s, struct job *j)
{
	recipe_acquire(s, j, won);
}

/* Another leader than the one that was shown, or another proposal of it; or its session is over. */
static bool is_news(const struct shell *s, const struct job *j)
{
	const struct row *leader = recipe_oldest(s, j);

	return j->expired || (leader && leader->main != recipe(j)->seen);
}

static void observe(struct shell *s, struct job *j);

static void leader_is(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (command_failed(s, j, j->results[0], STATUS_ERROR))
		return;
	if (r->range.n && r->range.kvs[0]->main != recipe(j)->seen) {
		recipe(j)->seen = r->range.kvs[0]->main;
		command_print(s, j, r, command_asked(s, j));
		if (j->failed)
			return;
	}
	j->wait = WAIT_STORE;
	j->changed = is_news;
	j->reads_store_only = true;
	j->resume = observe;
}

static void observe(struct shell *s, struct job *j)
{
	if (j->expired)
		command_fail(s, j, STATUS_ERROR, "elect: observer lost");
	else
		recipe_ask_oldest(s, j, leader_is);
}

static void elect_run(struct shell *s, struct job *j, const struct parsed *p)
{
	bool listen = flag_bool(p, ELECT_LISTEN);

	if (p->args.n != 1 && p->args.n != 2) {
		command_fail(
		    s, j, STATUS_BAD_ARGS,
		    "elect takes one election name argument and an optional proposal argument");
		return;
	}
	if (p->args.n == 1 && !listen) {
		command_fail(s, j, STATUS_BAD_ARGS, "no proposal argument but -l not set");
		return;
	}
	if (p->args.n == 2 && listen) {
		command_fail(s, j, STATUS_BAD_ARGS, "proposal given but -l is set");
		return;
	}
	if (!command_client(s, j, p))
		return;
	recipe_open(s, j, p->args.v[0], SESSION_TTL, listen ? observe : campaign);
	if (!listen)
		recipe(j)->value = command_keep(s, p->args.v[1]);
}

const struct command_row cmd_elect = {
    .name = "elect",
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_LEASE,
    .usage = "elect <election-name> [proposal]",
    .summary = "Campaigns in a leader election among clients, or observes the election",
    .example = "elect myelection candidate1 &",
    .stream = true,
    .holds = "the leadership",
    .runs_alone = true,
    .cost = "A campaign has the same cost as acquiring a lock. Observing with -l adds one log "
	    "entry, which creates the observer's lease.",
    .arguments = "NAME VALUE",
    .flags = flags,
    .nflags = ELECT_FLAGS,
    .run = elect_run,
};

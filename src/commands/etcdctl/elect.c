/* elect (etcd: elect_command.go, clientv3/concurrency/election.go): campaigns with a proposal until
 * it is interrupted, or tells of every leader in turn. */
#include "commands/etcdctl/recipe.h"
#include "shell/interpreter/streams.h"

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

/* Observing: read the leader, or watch for the first candidate; then watch that key until it is
 * deleted.  The observer's session plays no part. */

static void observe(struct shell *s, struct job *j);

static void lose_observer(struct shell *s, struct job *j)
{
	command_fail(s, j, STATUS_ERROR, "elect: observer lost");
}

/* Prints a response that has only the header and the key.  False: the job has failed. */
static bool print_leader(struct shell *s, struct job *j, const struct row *leader, int64_t revision)
{
	struct request asked = {.kind = REQ_RANGE};
	struct response r = {
	    .kind = REQ_RANGE, .header = j->results[0]->header, .range = {.kvs = &leader, .n = 1}};

	r.header.revision = revision;
	command_print(s, j, &r, &asked);
	return !j->failed;
}

static void leader_changed(struct shell *s, struct job *j)
{
	struct watch_note n = sim_take_note(s->w, j->relay);

	if (n.kind == NOTE_CANCELED)
		lose_observer(s, j);
	else if (row_is_tombstone(n.event.row))
		observe(s, j);
	else if (print_leader(s, j, n.event.row, n.header))
		j->wait = WAIT_STORE;
}

static void follow(struct shell *s, struct job *j, const struct row *leader, int64_t revision)
{
	if (print_leader(s, j, leader, revision))
		command_watch(s, j, (struct key_range){.key = row_key(leader)}, revision + 1,
			      leader_changed);
}

static void prefix_changed(struct shell *s, struct job *j)
{
	struct watch_note n = sim_take_note(s->w, j->relay);

	if (n.kind == NOTE_CANCELED)
		lose_observer(s, j);
	else if (!row_is_tombstone(n.event.row))
		follow(s, j, n.event.row, n.event.row->main);
}

static void leader_is(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (r->error)
		lose_observer(s, j);
	else if (r->range.n)
		follow(s, j, r->range.kvs[0], r->header.revision);
	else
		command_watch(s, j, command_prefix(s, recipe(j)->prefix), r->header.revision,
			      prefix_changed);
}

static void observe(struct shell *s, struct job *j)
{
	command_unwatch(s, j);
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
	j->observes = listen;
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

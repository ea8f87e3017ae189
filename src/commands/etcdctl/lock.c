/* lock (etcd: lock_command.go, clientv3/concurrency/mutex.go): holds a named lock until it is
 * interrupted, or while a command runs.  etcdctl gives the lock to the command in its environment;
 * here $ETCD_LOCK_KEY and $ETCD_LOCK_REV are expanded in the line. */
#include <inttypes.h>
#include <stdio.h>

#include "etcd/api/version.h"
#include "commands/etcdctl/rows.h"
#include "shell/interpreter/accounting.h"
#include "shell/interpreter/login.h"
#include "shell/interpreter/nested.h"
#include "commands/etcdctl/recipe.h"

enum { LOCK_TTL, LOCK_FLAGS };
enum { DEFAULT_TTL = 60 }; /* of the library, for --ttl=0 */

static const struct flag_row flags[LOCK_FLAGS] = {
    [LOCK_TTL] = {.name = "ttl",
		  .type = FLAG_INT64,
		  .fallback = "10",
		  .help = "set the TTL of the session's lease, in seconds"},
};

/* The lock's own client.  The command under the lock is another process, whose flags do not change it. */
struct lock_client {
	uint8_t nendpoints, endpoints[MEMBERS_MAX];
	uint32_t max_send_bytes, max_recv_bytes;
	struct bytes user;
};

static const struct job_state_kind lock_client_kind = {sizeof(struct lock_client)};

static void save_client(struct job *j)
{
	struct lock_client *own = job_add_state(j, &lock_client_kind);

	*own = (struct lock_client){.nendpoints = j->nshown,
				    .max_send_bytes = j->max_send_bytes,
				    .max_recv_bytes = j->max_recv_bytes,
				    .user = j->user};
	memcpy(own->endpoints, j->endpoints, sizeof own->endpoints);
}

static void restore_client(struct job *j)
{
	const struct lock_client *own = job_state(j, &lock_client_kind);

	j->nshown = own->nendpoints;
	memcpy(j->endpoints, own->endpoints, sizeof j->endpoints);
	j->max_send_bytes = own->max_send_bytes;
	j->max_recv_bytes = own->max_recv_bytes;
	j->user = own->user;
}

static void expired(struct shell *s, struct job *j)
{
	command_fail(s, j, STATUS_ERROR, "session expired");
}

/* The command has run: the lock is given back, and then its failure is told. */
static void unlocked(struct shell *s, struct job *j)
{
	int status = etcd_has(s->w->cfg.etcd_version, ETCDCTL_LOCK_PASSES_STATUS) ? (int)j->id
										  : STATUS_ERROR;

	command_fail(s, j, (enum exit_status)status, "exit status %d", (int)j->id);
}

static void unlock(struct shell *s, struct job *j)
{
	bool failed = j->failed;

	j->row = &cmd_lock;
	j->text = j->label ? bytes_of(j->label) : BYTES(""); /* an error is the lock's own again */
	j->cause = (struct error_cause){0};
	j->failed = false;
	j->id = s->exit_status;
	if (failed)
		j->after = unlocked;
	j->timeout_ms = INT64_MAX;
	restore_client(j);
	recipe_release(s, j);
}

/* The job goes on as the command that was given, and comes back when that has ended. */
static void run_command(struct shell *s, struct job *j)
{
	char revision[24];

	snprintf(revision, sizeof revision, "%" PRId64, j->results[0]->header.revision);
	const struct nested_variable v[] = {
	    {"ETCD_LOCK_KEY", recipe(j)->key},
	    {"ETCD_LOCK_REV", bytes_of(revision)},
	};
	j->lost_lease = 0; /* what fails from here on is the command */
	j->after = unlock;
	save_client(j);
	j->login = LOGIN_NOT; /* the command logs in if it has a --user of its own */
	if (!nested_run(s, j, nested_fill(s, recipe(j)->command, v, sizeof v / sizeof *v),
			CAUSE_CANNOT_NEST))
		j->failed = false; /* it has not run, so it has no exit status */
}

static void won(struct shell *s, struct job *j)
{
	bool key_is_gone = j->results[0]->range.n == 0;

	if (key_is_gone && lease_history_end(&s->account.leases, recipe(j)->lease, 0).revoke)
		j->lost_lease = recipe(j)->lease;
	if (key_is_gone && etcd_has(s->w->cfg.etcd_version, ETCDCTL_LOCK_CHECKS_SESSION)) {
		j->cause.kind = CAUSE_LOCK_KEY_DELETED;
		command_fail(s, j, STATUS_ERROR, "mutex: session is expired");
	} else if (recipe(j)->command.n) {
		if (key_is_gone)
			accounting_note_unlocked_run(s, j);
		run_command(s, j);
	} else if (key_is_gone) {
		j->cause.kind = CAUSE_LOCK_KEY_DELETED;
		command_fail(s, j, STATUS_ERROR, "lock lost on init");
	} else {
		command_print(s, j, j->results[0], command_asked(s, j));
		if (j->failed)
			return;
		j->wait = WAIT_SIGNAL;
		j->resume = expired;
	}
}

static void opened(struct shell *s, struct job *j)
{
	recipe(j)->is_lock = true;
	recipe_acquire(s, j, won);
}

/* `sleep 5` becomes `wait 5`, as it does on a line of its own. */
static struct bytes command_of(struct shell *s, const struct bytes *words, size_t n)
{
	if (nested_is_sleep(words, n))
		return nested_line(s, (struct bytes[]){BYTES("wait"), words[1]}, n);
	return nested_line(s, words, n);
}

static void lock_run(struct shell *s, struct job *j, const struct parsed *p)
{
	int64_t ttl = flag_int(p, LOCK_TTL);

	if (p->args.n == 0) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "lock takes a lock name argument and an optional command to execute");
		return;
	}
	if (!command_client(s, j, p))
		return;
	recipe_open(s, j, p->args.v[0], ttl > 0 ? ttl : DEFAULT_TTL, opened);
	recipe(j)->command = command_of(s, p->args.v + 1, p->args.n - 1);
}

const struct command_row cmd_lock = {
    .name = "lock",
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_LEASE,
    .usage = "lock <lockname> [exec-command arg1 arg2 ...]",
    .summary = "Waits for a named lock, and holds it until interrupted or while a command runs",
    .description =
	"The command must be an etcdctl command that exits, such as put, or `sleep` with "
	"a duration. Real etcdctl can run any program.",
    .example = "lock mylock --ttl=5 &",
    .stream = true,
    .holds = "the lock",
    .runs_alone = true,
    .cost = "Acquiring the lock adds two log entries (for the lease and the key) and one revision. "
	    "Releasing the lock adds one entry and one revision.",
    .versions = "If the command that runs under the lock fails, etcdctl 3.4 exits with status 1. "
		"From 3.5 on, it exits with that command's status.",
    .arguments = "NAME",
    .flags = flags,
    .nflags = LOCK_FLAGS,
    .run = lock_run,
};

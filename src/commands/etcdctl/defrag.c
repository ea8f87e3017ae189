/* defrag (etcd: defrag_command.go): one endpoint after another, or a directory not in use. */
#include "base/go/number.h"
#include "commands/etcdctl/endpoints.h"
#include "etcd/api/version.h"
#include "shell/interpreter/accounting.h"
#include "shell/interpreter/login.h"
#include "sim/cluster/files.h"

enum { DEFRAG_CLUSTER, DEFRAG_DATA_DIR, DEFRAG_FLAGS };

static const struct flag_row flags[DEFRAG_FLAGS] = {
    [DEFRAG_CLUSTER] = {.name = "cluster", .type = FLAG_BOOL, .help = "defragment all members"},
    [DEFRAG_DATA_DIR] =
	{.name = "data-dir",
	 .type = FLAG_STRING,
	 .values = "@dir",
	 .removed = ETCD_3_6,
	 .help =
	     "defragment a data directory that is not in use, such as S1.etcd while S1 is down"},
};

/* Records the line that was printed from byte `start` on as the command's error. */
static void fail_with_output(struct shell *s, struct job *j, size_t start, int status)
{
	const struct buf *out = command_out(s);

	command_mark(s, start, OUTPUT_DIAGNOSTIC);
	s->exit_status = status;
	accounting_note_error(s, j, (struct bytes){out->p + start, out->n - start - 1}, 0);
}

/* etcdctl crashes where there is no database.  Where a member has it open it waits until that has
 * ended; nobody could type `kill` meanwhile here, so it ends. */
static void defrag_dir(struct shell *s, struct job *j, struct bytes dir)
{
	struct buf *out = command_out(s);
	size_t start = out->n;
	const char *missing =
	    world_file(s->w, dir) ? "not a directory" : "no such file or directory";

	switch (sim_defrag_dir(s->w, dir)) {
	case DEFRAG_DONE:
		break;
	case DEFRAG_IN_USE:
		buf_printf(out,
			   "waiting for etcd to close and release its lock on "
			   "\"%.*s/member/snap/db\". To defrag a running etcd instance, omit "
			   "--data-dir.\n",
			   (int)dir.n, dir.p);
		j->cause.kind = CAUSE_DATABASE_LOCKED;
		fail_with_output(s, j, start, STATUS_ERROR);
		break;
	case DEFRAG_MISSING:
		j->cause.kind = world_file(s->w, dir) ? CAUSE_NONE : CAUSE_NO_FILE;
		if (etcd_has(s->w->cfg.etcd_version, ETCDUTL_DEFRAG_CHECKS_FILE)) {
			command_fail(
			    s, j, STATUS_ERROR,
			    "Failed to defragment etcd data[%.*s] (stat %.*s/member/snap/db: %s)",
			    (int)dir.n, dir.p, (int)dir.n, dir.p, missing);
			break;
		}
		buf_printf(out,
			   "panic: cannot open database at %.*s/member/snap/db (open "
			   "%.*s/member/snap/db: %s)\n",
			   (int)dir.n, dir.p, (int)dir.n, dir.p, missing);
		/* The status is that of a Go program that panics. */
		fail_with_output(s, j, start, STATUS_BAD_CONNECTION);
		break;
	}
}

static void ask_next(struct shell *s, struct job *j);

/* The command's error is that of its last failed call, and is noted when all members have been asked. */
static void keep_failure(struct shell *s, struct job *j)
{
	struct bytes text = bytes_of(response_error_text(j->results[j->ncalls - 1]));

	j->id = (int64_t)j->calls[j->ncalls - 1];
	j->kept = (struct bytes){heap_dup_bytes(s->w->heap, text.p, text.n), text.n};
}

static void defrag_answer(struct shell *s, struct job *j)
{
	enum error e = j->results[j->ncalls - 1]->error;
	struct bytes name = j->shown[j->at];
	struct buf *out = command_out(s);
	size_t start = out->n;

	buf_printf(out, "%s etcd member[%.*s]",
		   e ? "Failed to defragment" : "Finished defragmenting", (int)name.n, name.p);
	if (etcd_has(s->w->cfg.etcd_version, ETCDCTL_DEFRAG_HAS_DURATION)) {
		buf_puts(out, ". took ");
		go_put_duration(out, j->took_ms[j->ncalls - 1]);
		buf_puts(out, e ? "." : "");
	}
	if (e) {
		buf_printf(out, " (%s)", response_error_text(j->results[j->ncalls - 1]));
		s->exit_status = STATUS_ERROR;
		keep_failure(s, j);
	}
	buf_putc(out, '\n');
	if (e)
		command_mark(s, start, OUTPUT_DIAGNOSTIC);
	if (++j->at < j->nshown) {
		ask_next(s, j);
		return;
	}
	if (j->id)
		accounting_note_error(s, j, j->kept, (uint64_t)j->id);
	command_end(j);
}

static void ask_next(struct shell *s, struct job *j)
{
	login_and_call(s, j, MAINTENANCE_LOGINS, command_request(s, REQ_DEFRAGMENT), j->at,
		       defrag_answer);
}

static void defrag_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (flag_text(p, DEFRAG_DATA_DIR).n) {
		defrag_dir(s, j, flag_text(p, DEFRAG_DATA_DIR));
		command_end(j);
		return;
	}
	if (!command_client(s, j, p))
		return;
	endpoints_resolve(s, j, flag_bool(p, DEFRAG_CLUSTER), ask_next);
}

const struct command_row cmd_defrag = {
    .name = "defrag",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_STORE,
    .usage = "defrag",
    .summary = "Rewrites a member's database file to release its free space",
    .example = "defrag --cluster",
    .cost = "No log entry. A real member blocks reads and writes during the defragmentation.",
    .flags = flags,
    .nflags = DEFRAG_FLAGS,
    .run = defrag_run,
};

static const struct flag_row etcdutl_data_dir = {
    .name = "data-dir",
    .type = FLAG_STRING,
    .help = "name the data directory; its member must be down"};

static void etcdutl_defrag_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->own[0].set)
		defrag_dir(s, j, flag_text(p, 0));
	else
		command_fail(s, j, STATUS_ERROR, "required flag(s) \"data-dir\" not set");
}

const struct command_row etcdutl_defrag = {
    .name = "defrag",
    .usage = "defrag --data-dir=DIR",
    .summary = "Releases the free space in a stopped member's database",
    .flags = &etcdutl_data_dir,
    .nflags = 1,
    .run = etcdutl_defrag_run,
};

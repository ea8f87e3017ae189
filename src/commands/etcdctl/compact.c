/* compaction (etcd: compaction_command.go). */
#include <inttypes.h>

#include "shell/interpreter/command.h"
#include "shell/interpreter/spelling.h"
#include "base/go/number.h"
#include "shell/interpreter/scratch.h"

enum { COMPACT_PHYSICAL, COMPACT_FLAGS };

static const struct flag_row flags[COMPACT_FLAGS] = {
    [COMPACT_PHYSICAL] = {.name = "physical",
			  .type = FLAG_BOOL,
			  .help =
			      "respond only after the old revisions are removed from the database"},
};

static void compact_answer(struct shell *s, struct job *j)
{
	if (j->results[0]->error != ERR_NONE) {
		command_finish(s, j);
		return;
	}
	buf_printf(command_out(s), "compacted revision %" PRId64 "\n", j->id);
	command_end(j);
}

static void compact_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->args.n != 1) {
		command_fail(s, j, STATUS_BAD_ARGS, "compaction command needs 1 argument");
		return;
	}
	if (!go_parse_int(p->args.v[0], 10, &j->id, &s->scratch->message)) {
		j->cause.kind = CAUSE_BAD_NUMBER;
		command_fail_message(s, j, STATUS_ERROR);
		j->rejected = true;
		return;
	}
	if (!command_client(s, j, p))
		return;
	struct request *req = command_request(s, REQ_COMPACTION);
	req->compaction.revision = j->id;
	req->compaction.physical = flag_bool(p, COMPACT_PHYSICAL);
	command_call(s, j, req, compact_answer);
}

const struct command_row cmd_compact = {
    .name = "compaction",
    .modes = IN_ANY_MODE,
    .alias = "compact",
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_STORE,
    .usage = "compaction [options] <revision>",
    .summary = "Discards the history before a revision",
    .example = "compact 3",
    .offers = {{OFFER_NEW_REVISION, "#", "discard older values"}},
    .cost =
	"Adds one log entry and no revision, even if the compaction fails. A real member removes "
	"the rows in the background, so use --physical before `defrag`.",
    .versions =
	"If a key was deleted at exactly the compaction revision, etcd 3.4 removes the key's "
	"tombstone. From 3.5 on, etcd keeps it.",
    .arguments = "REVISION",
    .normalize = normal_integer,
    .flags = flags,
    .nflags = COMPACT_FLAGS,
    .run = compact_run,
};

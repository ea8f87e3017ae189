/* del (etcd: del_command.go). */
#include "base/go/quote.h"
#include "commands/etcdctl/operations.h"
#include "etcd/api/version.h"
#include "shell/interpreter/login.h"

enum { DEL_FROM_KEY, DEL_PREFIX, DEL_PREV_KV, DEL_RANGE, DEL_FLAGS };

static const struct flag_row flags[DEL_FLAGS] = {
    [DEL_FROM_KEY] = {.name = "from-key",
		      .type = FLAG_BOOL,
		      .help = "delete all keys from the given key on"},
    [DEL_PREFIX] = {.name = "prefix",
		    .type = FLAG_BOOL,
		    .help = "delete all keys that start with the given key"},
    [DEL_PREV_KV] = {.name = "prev-kv", .type = FLAG_BOOL, .help = "print the deleted pairs"},
    [DEL_RANGE] =
	{.name = "range",
	 .type = FLAG_BOOL,
	 .since = ETCD_3_5,
	 .help = "delete a range without the warning and the 2 s delay of etcdctl 3.6 and later"},
};

/* etcdctl warns for each such line, on stderr. */
static void warn_of_range(struct shell *s, struct job *j, struct key_range range)
{
	enum { DELAY_MS = 2000 };
	struct buf *out = command_out(s);
	size_t from = out->n;

	if (etcd_has(s->w->cfg.etcd_version, ETCDCTL_DEL_RANGE_NOTICE))
		command_warn(s,
			     "In etcd v3.6, the operation will be suspended for a few seconds to "
			     "provide the user time to verify range.\n");
	if (!etcd_has(s->w->cfg.etcd_version, ETCDCTL_DEL_RANGE_WAITS))
		return;
	buf_puts(out, "Warning: Keys between ");
	go_quote(out, range.key);
	buf_puts(out, " and ");
	go_quote(out, range.end);
	buf_puts(out, " will be deleted. Please interrupt the command within next 2 seconds to "
		      "cancel. You can provide `--range` flag to avoid the delay.\n");
	command_mark(s, from, OUTPUT_DIAGNOSTIC);
	j->delay_ms += DELAY_MS;
}

static void call_now(struct shell *s, struct job *j)
{
	j->delay_ms = 0;
	command_call(s, j, j->dial.req, j->dial.resume);
}

void del_call_after_delay(struct shell *s, struct job *j, const struct request *req,
			  void (*resume)(struct shell *, struct job *))
{
	if (!j->delay_ms) {
		command_call(s, j, req, resume);
		return;
	}
	if (j->background && !j->number) /* so that `interrupt rN` can cancel it */
		j->number = sim_take_number(s->w);
	j->dial = (struct dial){.req = req, .resume = resume};
	command_wait(j, s->w->now_ms + j->delay_ms, call_now);
}

/* getDelOp. */
bool del_operation(struct shell *s, struct job *j, const struct parsed *p, struct request *req)
{
	bool prefix = flag_bool(p, DEL_PREFIX), from_key = flag_bool(p, DEL_FROM_KEY);

	req->kind = REQ_DELETE_RANGE;
	if (p->args.n == 0 || p->args.n > 2)
		return command_refuse(
		    s, j,
		    "del command needs one argument as key and an optional argument as range_end");
	if (prefix && from_key)
		return command_refuse(
		    s, j, "`--prefix` and `--from-key` cannot be set at the same time, choose one");
	if (p->args.n > 1 && (prefix || from_key))
		return command_refuse(
		    s, j,
		    "too many arguments, only accept one argument when `--prefix` or "
		    "`--from-key` is set");
	req->del.prev_kv = flag_bool(p, DEL_PREV_KV);
	req->del.range = prefix	    ? command_prefix(s, p->args.v[0])
			 : from_key ? command_from_key(s, p->args.v[0])
				    : (struct key_range){.key = command_keep(s, p->args.v[0])};
	if (p->args.n > 1) {
		req->del.range.end = command_keep(s, p->args.v[1]);
		/* After a login the command is parsed again; a transaction's lines are not. */
		bool is_repeated =
		    j->login != LOGIN_NOT && j->row == p->row && p->global[GLOBAL_USER].text.n;
		if (!flag_bool(p, DEL_RANGE) && !is_repeated)
			warn_of_range(s, j, req->del.range);
	}
	return true;
}

static void del_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct request *req = command_request(s, REQ_DELETE_RANGE);

	if (del_operation(s, j, p, req) && command_client(s, j, p))
		del_call_after_delay(s, j, req, command_finish);
}

const struct command_row cmd_del = {
    .name = "del",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "del [options] <key> [range_end]",
    .summary = "Deletes a key or a range of keys",
    .example = "del /registry/pods/default/web-1 --prev-kv",
    .offers = {{OFFER_EXISTING_KEY, "@", "delete it"}},
    .cost = "Adds one log entry. All deleted keys share one new revision. If no key matches, no "
	    "revision is added.",
    .versions =
	"If you give range_end without --range, etcdctl 3.6 and later print a warning and wait 2 s "
	"before deleting the keys.",
    .arguments = "@key @key",
    .deletes_range = true,
    .flags = flags,
    .nflags = DEL_FLAGS,
    .run = del_run,
};

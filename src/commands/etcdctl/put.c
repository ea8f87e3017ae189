/* put (etcd: put_command.go). */
#include "commands/etcdctl/operations.h"
#include "base/go/number.h"
#include "shell/interpreter/scratch.h"
#include "shell/interpreter/spelling.h"

enum { PUT_IGNORE_LEASE, PUT_IGNORE_VALUE, PUT_LEASE, PUT_PREV_KV, PUT_FLAGS };

static const struct flag_row flags[PUT_FLAGS] = {
    [PUT_IGNORE_LEASE] = {.name = "ignore-lease",
			  .type = FLAG_BOOL,
			  .help = "keep the key's current lease"},
    [PUT_IGNORE_VALUE] = {.name = "ignore-value",
			  .type = FLAG_BOOL,
			  .help = "keep the key's current value"},
    [PUT_LEASE] = {.name = "lease",
		   .type = FLAG_STRING,
		   .fallback = "0",
		   .values = "@lease",
		   .normalize = normal_lease_id,
		   .help = "attach the key to this lease (a hexadecimal ID)"},
    [PUT_PREV_KV] = {.name = "prev-kv",
		     .type = FLAG_BOOL,
		     .help = "print the previous key-value pair"},
};

static bool put_lease(struct shell *s, struct job *j, struct bytes text, int64_t *id)
{
	struct buf *m = &s->scratch->message;

	if (text.n == 1 && text.p[0] == '0')
		return true;
	buf_clear(m);
	buf_puts(m, "bad lease ID (");
	if (go_parse_int(text, 16, id, m))
		return true;
	buf_puts(m, "), expecting ID in Hex");
	j->cause.kind = CAUSE_BAD_NUMBER;
	command_fail_message(s, j, STATUS_BAD_ARGS);
	return false;
}

/* The operation of a line of arguments: getPutOp.  A value that is not given would come from the
 * standard input, which is empty here. */
bool put_operation(struct shell *s, struct job *j, const struct parsed *p, struct request *req)
{
	struct put_request *put = &req->put;

	req->kind = REQ_PUT;
	put->ignore_value = flag_bool(p, PUT_IGNORE_VALUE);
	if (p->args.n > 1 && put->ignore_value)
		return command_refuse(
		    s, j, "put command needs only 1 argument when 'ignore-value' is set");
	if (p->args.n == 0 || (p->args.n == 1 && !put->ignore_value))
		return command_refuse(
		    s, j, "put command needs 1 argument and input from stdin or 2 arguments");
	if (!put_lease(s, j, flag_text(p, PUT_LEASE), &put->lease))
		return false;
	put->prev_kv = flag_bool(p, PUT_PREV_KV);
	put->ignore_lease = flag_bool(p, PUT_IGNORE_LEASE);
	put->key = command_keep(s, p->args.v[0]);
	if (!put->ignore_value)
		put->value = command_keep(s, p->args.v[1]);
	return true;
}

static void put_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct request *req = command_request(s, REQ_PUT);

	if (put_operation(s, j, p, req) && command_client(s, j, p) && !command_too_large(s, j, req))
		command_call(s, j, req, command_finish);
}

static void warn_of_extra_words(const struct parsed *p, struct buf *out)
{
	if (p->args.n > 2)
		buf_puts(out, "warning: put stores only the first word after the key; quote a "
			      "value that contains spaces, as in `put a \"hello world\"`");
}

const struct command_row cmd_put = {
    .name = "put",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "put [options] <key> <value>",
    .summary = "Writes a value to a key",
    .description = "Quote a value that contains spaces, and put -- before one that starts with -.",
    .example = "put /registry/pods/default/web-1 nginx:1.25",
    .offers = {{OFFER_KEY, "@ ", "write a value"}},
    .cost = "Adds one log entry and one revision. No revision is added if the lease does not "
	    "exist, or if you use --ignore-value or --ignore-lease on a key that does not exist. A "
	    "put with an empty key is rejected before it reaches the log.",
    .versions = "In etcd 3.4, a put to a cluster that has no leader fails within 7 s with the gRPC "
		"code Unknown. From 3.5 on, the put waits until the command times out.",
    .arguments = "@key VALUE",
    .flags = flags,
    .nflags = PUT_FLAGS,
    .warn = warn_of_extra_words,
    .run = put_run,
};

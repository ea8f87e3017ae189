/* get (etcd: get_command.go). */
#include "commands/etcdctl/operations.h"
#include "base/go/quote.h"
#include "etcd/api/version.h"
#include "shell/interpreter/scratch.h"
#include "shell/interpreter/spelling.h"

enum {
	GET_CONSISTENCY,
	GET_COUNT_ONLY,
	GET_FROM_KEY,
	GET_KEYS_ONLY,
	GET_LIMIT,
	GET_MAX_CREATE,
	GET_MAX_MOD,
	GET_MIN_CREATE,
	GET_MIN_MOD,
	GET_ORDER,
	GET_OUTPUT,
	GET_PREFIX,
	GET_VALUE_ONLY,
	GET_REV,
	GET_SORT_BY,
	GET_STREAM,
	GET_FLAGS
};

static const struct flag_row flags[GET_FLAGS] = {
    [GET_CONSISTENCY] = {.name = "consistency",
			 .type = FLAG_STRING,
			 .fallback = "l",
			 .values = "l|s",
			 .help = "set the read consistency: l (linearizable) or s (serializable, "
				 "which may return stale data)"},
    [GET_COUNT_ONLY] = {.name = "count-only",
			.type = FLAG_BOOL,
			.since = ETCD_3_5,
			.help = "print only the number of keys; needs -w fields"},
    [GET_FROM_KEY] = {.name = "from-key",
		      .type = FLAG_BOOL,
		      .help = "read all keys from the given key on"},
    [GET_KEYS_ONLY] = {.name = "keys-only", .type = FLAG_BOOL, .help = "omit the values"},
    [GET_LIMIT] = {.name = "limit", .type = FLAG_INT64, .help = "return at most this many keys"},
    [GET_MAX_CREATE] = {.name = "max-create-rev",
			.type = FLAG_INT64,
			.since = ETCD_3_6,
			.help = "omit keys that were created after this revision"},
    [GET_MAX_MOD] = {.name = "max-mod-rev",
		     .type = FLAG_INT64,
		     .since = ETCD_3_6,
		     .help = "omit keys that were last modified after this revision"},
    [GET_MIN_CREATE] = {.name = "min-create-rev",
			.type = FLAG_INT64,
			.since = ETCD_3_6,
			.help = "omit keys that were created before this revision"},
    [GET_MIN_MOD] = {.name = "min-mod-rev",
		     .type = FLAG_INT64,
		     .since = ETCD_3_6,
		     .help = "omit keys that were last modified before this revision"},
    [GET_ORDER] = {.name = "order",
		   .type = FLAG_STRING,
		   .values = "ASCEND|DESCEND",
		   .normalize = normal_capitals,
		   .help = "set the sort order"},
    [GET_OUTPUT] = {.name = "output",
		    .shorthand = 'o',
		    .type = FLAG_STRING,
		    .since = FLAG_OURS,
		    .values = "yaml|json",
		    .help = "print Kubernetes objects as kubectl does (not an etcdctl flag)"},
    [GET_PREFIX] = {.name = "prefix",
		    .type = FLAG_BOOL,
		    .help = "read all keys that start with the given key"},
    [GET_VALUE_ONLY] = {.name = "print-value-only",
			.chooses_format = true,
			.type = FLAG_BOOL,
			.help = "omit the keys (simple format only)"},
    [GET_REV] = {.name = "rev", .type = FLAG_INT64, .help = "read at this revision"},
    [GET_SORT_BY] = {.name = "sort-by",
		     .type = FLAG_STRING,
		     .values = "CREATE|KEY|MODIFY|VALUE|VERSION",
		     .normalize = normal_capitals,
		     .help = "sort by this field"},
    [GET_STREAM] = {.name = "stream",
		    .type = FLAG_BOOL,
		    .since = ETCD_3_7,
		    .help = "read with RangeStream, which takes no revision filter, and --order "
			    "only as ASCEND by key"},
};

/* Index of a word in a list, whatever its case; -1: it is not there. */
static int word_in(struct bytes w, const char *const *list, int n)
{
	for (int i = 0; i < n; i++)
		if (bytes_is_ignoring_case(w, list[i]))
			return i;
	return -1;
}

static bool bad(struct shell *s, struct job *j, const char *what, struct bytes word)
{
	buf_clear(&s->scratch->message);
	buf_puts(&s->scratch->message, what);
	buf_put_bytes(&s->scratch->message, word);
	command_fail_message(s, j, STATUS_BAD_FEATURE);
	return false;
}

static bool read_consistency(struct shell *s, struct job *j, struct bytes w, bool *serializable)
{
	struct buf quoted = {0};

	*serializable = bytes_is(w, "s");
	if (*serializable || bytes_is(w, "l"))
		return true;
	go_quote(&quoted, w);
	bad(s, j, "unknown consistency flag ", buf_bytes(&quoted));
	buf_free(&quoted);
	return false;
}

static bool read_sort(struct shell *s, struct job *j, const struct parsed *p,
		      struct range_request *range)
{
	static const char *const orders[] = {"", "ASCEND", "DESCEND"};
	static const char *const targets[] = {"KEY", "VERSION", "CREATE", "MODIFY", "VALUE", ""};
	static const enum sort_target sort_targets[] = {SORT_KEY, SORT_VERSION, SORT_CREATE,
							SORT_MOD, SORT_VALUE,	SORT_KEY};
	struct bytes order = flag_text(p, GET_ORDER), target = flag_text(p, GET_SORT_BY);
	int o = word_in(order, orders, 3), t = word_in(target, targets, 6);

	if (o < 0)
		return bad(s, j, "bad sort order ", order);
	if (t < 0)
		return bad(s, j, "bad sort target ", target);
	range->sort_order = (enum sort_order)o;
	range->sort_target = sort_targets[t];
	/* Keys come in ascending order anyway, so the client does not ask for it (clientv3:
	 * WithSort). */
	if (range->sort_target == SORT_KEY && range->sort_order == SORT_ASCEND)
		range->sort_order = SORT_NONE;
	return true;
}

/* 0 or less means none. */
static int64_t revision_flag(const struct parsed *p, size_t flag)
{
	return p->own[flag].number > 0 ? p->own[flag].number : 0;
}

static bool check_bounds(struct shell *s, struct job *j, const char *name, int64_t min, int64_t max)
{
	if (!max || min <= max)
		return true;
	command_fail(s, j, STATUS_BAD_FEATURE, "getMin%sRev(=%lld) > getMax%sRev(=%lld)", name,
		     (long long)min, name, (long long)max);
	return false;
}

static bool read_revisions(struct shell *s, struct job *j, const struct parsed *p,
			   struct range_request *range)
{
	range->revision = revision_flag(p, GET_REV);
	range->min_create = revision_flag(p, GET_MIN_CREATE);
	range->max_create = revision_flag(p, GET_MAX_CREATE);
	range->min_mod = revision_flag(p, GET_MIN_MOD);
	range->max_mod = revision_flag(p, GET_MAX_MOD);
	return check_bounds(s, j, "Create", range->min_create, range->max_create) &&
	       check_bounds(s, j, "Mod", range->min_mod, range->max_mod);
}

static bool reject_output(struct shell *s, struct job *j, const char *text)
{
	command_fail_own(s, j, STATUS_BAD_FEATURE, "%s", text);
	return false;
}

/* -o FORM is short for `| auger decode -o FORM`. */
static bool read_output(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes form = flag_text(p, GET_OUTPUT);
	bool json = bytes_is(form, "json"), piped = j->npipes && pipe_decodes(j->pipes);

	if (!form.n && !piped)
		return true;
	if (p->own_only || flag_bool(p, GET_KEYS_ONLY) || flag_bool(p, GET_COUNT_ONLY))
		return reject_output(s, j,
				     "objects cannot be decoded in a transaction, or with "
				     "--keys-only or --count-only");
	if (piped)
		return true;
	if (!json && !bytes_is(form, "yaml"))
		return reject_output(
		    s, j, "invalid -o: expected yaml or json; -w sets etcdctl's output format");
	if (j->npipes == PIPES_MAX)
		return reject_output(s, j, "too many filters: -o counts as one");
	memmove(j->pipes + 1, j->pipes, j->npipes++ * sizeof *j->pipes);
	j->pipes[0] =
	    (struct pipe){.kind = json ? PIPE_JSON : PIPE_YAML, .errors = j->pipes[1].errors};
	return true;
}

/* getGetOp; the order of the checks is etcdctl's. */
bool get_operation(struct shell *s, struct job *j, const struct parsed *p, struct request *req)
{
	struct range_request *range = &req->range;
	bool prefix = flag_bool(p, GET_PREFIX), from_key = flag_bool(p, GET_FROM_KEY);

	req->kind = REQ_RANGE;
	if (p->args.n == 0)
		return command_refuse(
		    s, j,
		    "get command needs one argument as key and an optional argument as range_end");
	if (prefix && from_key)
		return command_refuse(
		    s, j, "`--prefix` and `--from-key` cannot be set at the same time, choose one");
	if (flag_bool(p, GET_KEYS_ONLY) && flag_bool(p, GET_COUNT_ONLY))
		return command_refuse(
		    s, j,
		    "`--keys-only` and `--count-only` cannot be set at the same time, choose one");
	if (!read_consistency(s, j, flag_text(p, GET_CONSISTENCY), &range->serializable))
		return false;
	if (p->args.n > 1 && (prefix || from_key))
		return command_refuse(
		    s, j,
		    "too many arguments, only accept one argument when `--prefix` or "
		    "`--from-key` is set");
	range->limit = flag_int(p, GET_LIMIT);
	range->keys_only = flag_bool(p, GET_KEYS_ONLY);
	range->count_only = flag_bool(p, GET_COUNT_ONLY);
	range->streamed = flag_bool(p, GET_STREAM) && !p->own_only; /* a transaction ignores it */
	if (!read_sort(s, j, p, range) || !read_revisions(s, j, p, range) || !read_output(s, j, p))
		return false;
	range->range = prefix	  ? command_prefix(s, p->args.v[0])
		       : from_key ? command_from_key(s, p->args.v[0])
				  : (struct key_range){.key = command_keep(s, p->args.v[0])};
	if (p->args.n > 1)
		range->range.end = command_keep(s, p->args.v[1]);
	return true;
}

static void get_answer(struct shell *s, struct job *j)
{
	bool answered = j->results[0]->error == ERR_NONE;

	if (answered && command_asked(s, j)->range.count_only && j->print.format != FORMAT_FIELDS) {
		j->cause.kind = CAUSE_COUNT_FORMAT;
		command_fail(s, j, STATUS_BAD_ARGS,
			     "--count-only is only for `--write-out=fields`");
	} else if (answered && j->print.value_only && j->print.format != FORMAT_SIMPLE)
		command_fail(s, j, STATUS_BAD_ARGS,
			     "print-value-only is only for `--write-out=simple`");
	else
		command_finish(s, j);
}

static void get_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct request *req = command_request(s, REQ_RANGE);

	j->print.value_only = flag_bool(p, GET_VALUE_ONLY);
	if (get_operation(s, j, p, req) && command_client(s, j, p))
		command_call(s, j, req, get_answer);
}

const struct command_row cmd_get = {
    .name = "get",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_STORE,
    .usage = "get [options] <key> [range_end]",
    .summary = "Reads a key or a range of keys",
    .description = "With -w fields or -w json, it also prints each key's create_revision, "
		   "mod_revision, version and lease.",
    .example = "get /registry/pods/ --prefix",
    .offers = {{OFFER_KEY, "@", "read it"},
	       {OFFER_READABLE_REVISION, "--rev=# @", "read at this revision"}},
    .cost = "No log entry and no revision.",
    .versions = "In etcd 3.7, --keys-only also omits the lease, unless you sort by value. --stream "
		"is simulated as one ordinary read, without chunks.",
    .arguments = "@key @key",
    .flags = flags,
    .nflags = GET_FLAGS,
    .decodes = true,
    .run = get_run,
};

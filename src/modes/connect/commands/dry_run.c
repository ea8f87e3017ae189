#include "modes/connect/commands/dry_run.h"

#include "commands/simulator/rows.h"
#include "etcd/api/version.h"
#include "modes/connect/client/cluster.h"
#include "shell/paste/paste.h"

enum { STEPS_MAX = 200 }; /* a keep-alive never ends by itself */

struct shell *shell_for_endpoint(const struct endpoint_kind *kind, void *owner, unsigned version)
{
	struct config cfg;

	config_init(&cfg);
	cfg.members = 1;
	cfg.check = CHECK_OFF;
	cfg.etcd_version = version;
	struct shell *shell = shell_new(&cfg, NULL);
	*(void **)endpoint_add(shell->w, ADDRESS_REAL, kind) = owner;
	endpoint_replace_members(shell->w, ADDRESS_REAL);
	endpoint_start(shell->w, ADDRESS_REAL);
	return shell;
}

void shell_set_member_ids(struct shell *shell, const struct remote *r)
{
	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		shell->w->peers[i].id = r->members[i].id;
}

member_set members_at(const uint8_t *addresses, size_t n)
{
	member_set members = 0;

	for (size_t i = 0; i < n; i++)
		if (!address_is_endpoint(addresses[i]))
			members |= 1u << (addresses[i] - 1);
	return members;
}

static struct bytes copy(struct heap *heap, struct bytes b)
{
	return (struct bytes){heap_dup_bytes(heap, b.p, b.n), b.n};
}

static void find_deletes(struct dry_run *d, const struct request *operations, size_t n)
{
	for (const struct request *op = operations; n--; op++) {
		if (op->kind == REQ_DELETE_RANGE && op->del.range.end.n)
			vec_push(&d->deletes, (struct key_range){copy(d->heap, op->del.range.key),
								 copy(d->heap, op->del.range.end)});
		if (op->kind == REQ_TXN) {
			find_deletes(d, op->txn.success, op->txn.nsuccess);
			find_deletes(d, op->txn.failure, op->txn.nfailure);
		}
	}
}

/* A request that only prepares another gets the response that leads to it; the others fail. */
static struct response response_to(enum request_kind kind)
{
	static const struct member_status leader = {.version = "", .storage_version = ""};
	static const struct alarm alarm = {.member_id = 1, .kind = ALARM_NO_SPACE};

	switch (kind) {
	case REQ_AUTHENTICATE:
	case REQ_MEMBER_LIST:
		return (struct response){.kind = kind, .member_list.n = 0};
	case REQ_STATUS:
		return (struct response){.kind = kind, .status = &leader};
	case REQ_ALARM_LIST:
		return (struct response){.kind = kind, .alarms = {&alarm, 1}};
	default:
		return (struct response){.kind = kind, .error = ERR_CANCELED};
	}
}

static void request(struct world *w, void *state, const struct call *c)
{
	struct dry_run *d = *(void **)state;
	enum request_kind kind = c->req->kind;
	struct response *response = heap_alloc(w->heap, sizeof *response);

	if (access_needed(c->req) > d->needed)
		d->needed = access_needed(c->req);
	if (access_needed(c->req) != ACCESS_READ) {
		d->last = *c->req;
		d->members |= members_at(c->asked, c->nasked);
	}
	d->sends = true;
	find_deletes(d, c->req, 1);
	*response = response_to(kind);
	endpoint_respond(w, c->id, response);
}

static unsigned member_named(const void *state, struct bytes name)
{
	const struct dry_run *d = *(void *const *)state;

	return d->remote ? remote_member_named(d->remote, name) : 1;
}

static const char *member_url(const void *state, unsigned member, bool discovered)
{
	const struct dry_run *d = *(void *const *)state;

	if (d->remote)
		return remote_member_url(d->remote, member, discovered);
	return member == 1 ? "" : NULL;
}

/* Returns false if the line makes a watcher run commands, which cannot be known in advance. */
static bool run_as_version(struct dry_run *d, struct command_line l, unsigned version)
{
	static const struct endpoint_kind kind = {
	    .actor = {.name = "dry run", .size = sizeof(void *)},
	    .request = request,
	    .member_named = member_named,
	    .member_url = member_url};
	struct shell *shell = shell_for_endpoint(&kind, d, version);

	if (d->remote)
		shell_set_member_ids(shell, d->remote);
	l.cut.background = false;
	shell_run(shell, &l);
	d->valid |= !shell->last_error.n;
	d->usage_error = d->valid ? NULL : copy(d->heap, buf_bytes(&shell->last_error)).p;
	for (int i = 0; l.row != &cmd_wait && i < STEPS_MAX && shell_busy(shell); i++)
		shell_step(shell);
	bool predictable = !shell->on_event.n;
	shell_free(shell);
	return predictable;
}

/* Without `etcdctl`, a backslash and a placeholder such as <end> are text, and would end a range. */
static bool ends_in_shell_syntax(struct key_range range, struct bytes line)
{
	return (bytes_starts(range.end, BYTES("\\")) && bytes_find(line, BYTES(" \\"))) ||
	       (bytes_starts(range.end, BYTES("<")) && bytes_find(line, BYTES(" <")));
}

/* etcdctl takes a flag with a typographic dash for a range end, or ignores it. */
static bool is_mistyped(const struct dry_run *d, struct bytes line, struct buf *err)
{
	size_t before = err->n;

	pasted_lookalikes(line, err);
	for (size_t i = 0; i < d->deletes.n && err->n == before; i++) {
		struct bytes end = d->deletes.v[i].end;
		if (ends_in_shell_syntax(d->deletes.v[i], line))
			buf_printf(err, "%.*s would be the end of the deleted range.", (int)end.n,
				   end.p);
	}
	if (err->n == before)
		return false;
	buf_puts(err,
		 " Nothing was sent. If it is intended, quote it, in a line without `etcdctl`.");
	return true;
}

bool dry_run_check(struct dry_run *d, const struct command_line *l, enum access allow,
		   struct buf *err)
{
	if (l->row == &cmd_wait && l->nargs &&
	    (bytes_is(l->args[0], "leader") || bytes_is(l->args[0], "quiet"))) {
		access_put_refusal(err, "wait without a time", ACCESS_NEVER);
		return false;
	}
	if (l->row->group != GROUP_ETCDCTL && l->row != &cmd_wait)
		return true;
	/* Flags differ between versions, and a script is checked before the cluster's is known. */
	for (unsigned version = ETCD_OLDEST; version <= ETCD_NEWEST; version++) {
		size_t known = d->deletes.n;
		if (!run_as_version(d, *l, version)) {
			access_put_refusal(err, "watch -- COMMAND", ACCESS_NEVER);
			return false;
		}
		if (d->deletes.n > known)
			break;
	}
	if (d->needed > allow)
		access_put_refusal(err, l->row->name, d->needed);
	return d->needed <= allow && (d->needed == ACCESS_READ || !is_mistyped(d, l->text, err));
}

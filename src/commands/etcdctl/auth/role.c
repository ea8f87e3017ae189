/* role add, delete, get, list, grant-permission, revoke-permission (etcd: role_command.go). */
#include "shell/interpreter/command.h"

enum { PERM_PREFIX, PERM_FROM_KEY, PERM_FLAGS };

/* what: grant or revoke, as etcdctl's help says it */
#define PERMISSION_FLAGS                                                                           \
	{                                                                                          \
		[PERM_PREFIX] = {.name = "prefix",                                                 \
				 .type = FLAG_BOOL,                                                \
				 .help = "apply to all keys with the given prefix"},               \
		[PERM_FROM_KEY] = {                                                                \
		    .name = "from-key",                                                            \
		    .type = FLAG_BOOL,                                                             \
		    .help = "apply to all keys greater than or equal to the given key"},           \
	}

static const struct flag_row grant_flags[PERM_FLAGS] = PERMISSION_FLAGS;
static const struct flag_row revoke_flags[PERM_FLAGS] = PERMISSION_FLAGS;

static void run_one(struct shell *s, struct job *j, const struct parsed *p, size_t n,
		    enum request_kind kind, const char *complaint)
{
	if (p->args.n != n) {
		command_fail(s, j, STATUS_BAD_ARGS, "%s", complaint);
		return;
	}
	if (!command_client(s, j, p))
		return;
	j->timeout_ms = INT64_MAX;
	struct request *req = command_request(s, kind);
	if (n > 0)
		req->auth.role = command_keep(s, p->args.v[0]);
	command_call(s, j, req, command_finish);
}

static void run_add(struct shell *s, struct job *j, const struct parsed *p)
{
	run_one(s, j, p, 1, REQ_ROLE_ADD, "role add command requires role name as its argument");
}

static void run_delete(struct shell *s, struct job *j, const struct parsed *p)
{
	run_one(s, j, p, 1, REQ_ROLE_DELETE,
		"role delete command requires role name as its argument");
}

static void run_get(struct shell *s, struct job *j, const struct parsed *p)
{
	run_one(s, j, p, 1, REQ_ROLE_GET, "role get command requires role name as its argument");
}

static void run_list(struct shell *s, struct job *j, const struct parsed *p)
{
	run_one(s, j, p, 0, REQ_ROLE_LIST, "role list command requires no arguments");
}

/* ---- permissions ---- */

/* KEY [ENDKEY]; an empty key stands for the smallest there is. */
static bool read_range(struct shell *s, struct job *j, const struct parsed *p,
		       const struct bytes *v, size_t n, struct key_range *r)
{
	bool prefix = flag_bool(p, PERM_PREFIX), from_key = flag_bool(p, PERM_FROM_KEY);

	if (!v[0].n) /* etcdctl then ignores an end key */
		n = 1;
	if (n > 1 && (prefix || from_key))
		return command_refuse(s, j, "unexpected endkey argument with --%s flag",
				      prefix ? "prefix" : "from-key");
	if (prefix && from_key)
		return command_refuse(s, j, "--from-key and --prefix flags are mutually exclusive");
	*r = (struct key_range){.key = v[0].n ? command_keep(s, v[0]) : BYTES("\0")};
	if (prefix && v[0].n)
		r->end = command_prefix(s, v[0]).end;
	else if (prefix || from_key)
		r->end = BYTES("\0");
	else if (n > 1)
		r->end = command_keep(s, v[1]);
	return true;
}

static bool read_kind(struct shell *s, struct job *j, struct bytes name, enum permission_kind *kind)
{
	static const char *const names[] = {"read", "write", "readwrite"};

	for (int i = 0; i < 3; i++)
		if (bytes_is_ignoring_case(name, names[i])) {
			*kind = (enum permission_kind)i;
			return true;
		}
	return command_refuse(s, j, "invalid permission type: %.*s", (int)name.n, name.p);
}

static void run_grant(struct shell *s, struct job *j, const struct parsed *p)
{
	struct permission perm = {0};

	if (p->args.n < 3) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "role grant command requires role name, permission type, and key "
			     "[endkey] as its argument");
		return;
	}
	if (!read_kind(s, j, p->args.v[1], &perm.kind) ||
	    !read_range(s, j, p, p->args.v + 2, p->args.n - 2, &perm.range) ||
	    !command_client(s, j, p))
		return;
	j->timeout_ms = INT64_MAX;
	struct request *req = command_request(s, REQ_ROLE_GRANT_PERMISSION);
	req->auth.role = command_keep(s, p->args.v[0]);
	req->auth.permission = perm;
	command_call(s, j, req, command_finish);
}

static void run_revoke(struct shell *s, struct job *j, const struct parsed *p)
{
	struct permission perm = {0};

	if (p->args.n < 2) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "role revoke-permission command requires role name and key [endkey] "
			     "as its argument");
		return;
	}
	if (!read_range(s, j, p, p->args.v + 1, p->args.n - 1, &perm.range) ||
	    !command_client(s, j, p))
		return;
	j->timeout_ms = INT64_MAX;
	struct request *req = command_request(s, REQ_ROLE_REVOKE_PERMISSION);
	req->auth.role = command_keep(s, p->args.v[0]);
	req->auth.permission = perm;
	command_call(s, j, req, command_finish);
}

#define COST "Adds one log entry and no revision, even if the command fails."

const struct command_row cmd_role_add = {
    .name = "role add",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "role add <role name>",
    .summary = "Creates a role that has no permissions",
    .example = "role add r1",
    .cost = COST,
    .run = run_add,
};

const struct command_row cmd_role_delete = {
    .name = "role delete",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "role delete <role name>",
    .summary = "Removes a role, and takes it away from its users",
    .example = "role delete r1",
    .cost = COST,
    .run = run_delete,
};

const struct command_row cmd_role_get = {
    .name = "role get",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "role get <role name>",
    .summary = "Prints a role's permissions",
    .example = "role get r1",
    .cost = COST,
    .run = run_get,
};

const struct command_row cmd_role_list = {
    .name = "role list",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "role list",
    .summary = "Prints the names of the roles",
    .example = "role list",
    .cost = COST,
    .run = run_list,
};

const struct command_row cmd_role_grant_permission = {
    .name = "role grant-permission",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "role grant-permission [options] <role name> <permission type> <key> [endkey]",
    .summary = "Gives a role access to a key or a range of keys",
    .example = "role grant-permission r1 readwrite /a --prefix",
    .arguments = "ROLE read|write|readwrite @key @key",
    .cost = COST,
    .flags = grant_flags,
    .nflags = PERM_FLAGS,
    .run = run_grant,
};

const struct command_row cmd_role_revoke_permission = {
    .name = "role revoke-permission",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "role revoke-permission <role name> <key> [endkey]",
    .summary = "Removes a role's access to a key or a range of keys",
    .example = "role revoke-permission r1 /a --prefix",
    .arguments = "ROLE @key @key",
    .cost = COST,
    .flags = revoke_flags,
    .nflags = PERM_FLAGS,
    .run = run_revoke,
};

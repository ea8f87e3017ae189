/* The words of each request (forms.h). */
#include "etcd/grpc/forms.h"

#define PART(name, kind, member, ...)                                                              \
	{.flag = (name), .type = PART_##kind, .at = offsetof(struct request, member), __VA_ARGS__}
#define WORD(kind, member) PART(NULL, kind, member, )
#define FLAG(name, kind, member) PART(name, kind, member, )

const char *const compare_targets[] = {"version", "create", "mod", "value", "lease", NULL};
const char *const compare_results[] = {"=", ">", "<", "!=", NULL};
static const char *const orders[] = {"NONE", "ASCEND", "DESCEND", NULL};
static const char *const targets[] = {"KEY", "VERSION", "CREATE", "MODIFY", "VALUE", NULL};
static const char *const alarms[] = {"NONE", "NOSPACE", "CORRUPT", NULL};
static const char *const permissions[] = {"read", "write", "readwrite", NULL};

static const struct part get[] = {
    WORD(RANGE, range.range),
    FLAG("limit", DECIMAL, range.limit),
    FLAG("rev", DECIMAL, range.revision),
    PART("order", CHOICE, range.sort_order, .choices = orders),
    PART("sort-by", CHOICE, range.sort_target, .choices = targets),
    FLAG("consistency", STALE, range.serializable),
    FLAG("keys-only", BOOL, range.keys_only),
    FLAG("count-only", BOOL, range.count_only),
    FLAG("min-mod-rev", DECIMAL, range.min_mod),
    FLAG("max-mod-rev", DECIMAL, range.max_mod),
    FLAG("min-create-rev", DECIMAL, range.min_create),
    FLAG("max-create-rev", DECIMAL, range.max_create),
    FLAG("stream", BOOL, range.streamed),
    {0},
};
static const struct part put[] = {
    WORD(NAME, put.key),
    WORD(VALUE, put.value),
    FLAG("lease", HEX, put.lease),
    FLAG("prev-kv", BOOL, put.prev_kv),
    FLAG("ignore-value", BOOL, put.ignore_value),
    FLAG("ignore-lease", BOOL, put.ignore_lease),
    {0},
};
static const struct part none[] = {{0}};
static const struct part del[] = {WORD(RANGE, del.range), FLAG("prev-kv", BOOL, del.prev_kv), {0}};
static const struct part compact[] = {
    WORD(DECIMAL, compaction.revision), FLAG("physical", BOOL, compaction.physical), {0}};
static const struct part grant[] = {WORD(DECIMAL, grant.ttl), FLAG("id", HEX, grant.id), {0}};
static const struct part lease[] = {WORD(HEX, revoke.id), {0}};
static const struct part time_to_live[] = {
    WORD(HEX, time_to_live.id), FLAG("keys", BOOL, time_to_live.keys), {0}};
static const struct part hash_kv[] = {FLAG("rev", DECIMAL, hash_kv.revision), {0}};
static const struct part move_leader[] = {WORD(HEX, move_leader.target), {0}};
static const struct part alarm[] = {FLAG("member", HEX, alarm.member_id),
				    PART("alarm", CHOICE, alarm.kind, .choices = alarms),
				    {0}};
static const char *const downgrade_actions[] = {"validate", "enable", "cancel", NULL};
static const struct part downgrade[] = {
    PART(NULL, CHOICE, downgrade.action, .choices = downgrade_actions),
    WORD(NAME, downgrade.version),
    {0}};
static const struct part member_list[] = {FLAG("serializable", BOOL, member_list.serializable),
					  {0}};
static const struct part member[] = {WORD(HEX, member.id), {0}};
static const struct part member_add[] = {
    FLAG("peer-urls", TEXT, member.peer_url), FLAG("learner", BOOL, member.is_learner), {0}};
static const struct part member_update[] = {
    WORD(HEX, member.id), FLAG("peer-urls", TEXT, member.peer_url), {0}};
static const struct part password[] = {WORD(NAME, auth.user),
				       FLAG("password", PASSWORD, auth.password),
				       FLAG("no-password", BOOL, auth.no_password),
				       {0}};
static const struct part user[] = {WORD(NAME, auth.user), {0}};
static const struct part user_role[] = {WORD(NAME, auth.user), WORD(NAME, auth.role), {0}};
static const struct part role[] = {WORD(NAME, auth.role), {0}};
static const struct part grant_permission[] = {
    WORD(NAME, auth.role),
    PART(NULL, CHOICE, auth.permission.kind, .choices = permissions),
    WORD(RANGE, auth.permission.range),
    {0}};
static const struct part revoke_permission[] = {
    WORD(NAME, auth.role), WORD(RANGE, auth.permission.range), {0}};

const struct form request_forms[REQ_KIND_COUNT] = {
    [REQ_RANGE] = {get},
    [REQ_PUT] = {put},
    [REQ_DELETE_RANGE] = {del},
    [REQ_TXN] = {none},
    [REQ_COMPACTION] = {compact},
    [REQ_LEASE_GRANT] = {grant},
    [REQ_LEASE_REVOKE] = {lease},
    [REQ_LEASE_KEEP_ALIVE] = {lease},
    [REQ_LEASE_TIME_TO_LIVE] = {time_to_live},
    [REQ_LEASE_LEASES] = {none},
    [REQ_STATUS] = {none},
    [REQ_HASH_KV] = {hash_kv},
    [REQ_DEFRAGMENT] = {none},
    [REQ_SNAPSHOT] = {none},
    [REQ_MEMBER_LIST] = {member_list},
    [REQ_MEMBER_ADD] = {member_add},
    [REQ_MEMBER_REMOVE] = {member},
    [REQ_MEMBER_UPDATE] = {member_update},
    [REQ_MEMBER_PROMOTE] = {member},
    [REQ_MOVE_LEADER] = {move_leader},
    [REQ_DOWNGRADE] = {downgrade},
    [REQ_ALARM_LIST] = {alarm},
    [REQ_ALARM_ACTIVATE] = {alarm},
    [REQ_ALARM_DEACTIVATE] = {alarm},
    [REQ_AUTHENTICATE] = {password},
    [REQ_AUTH_ENABLE] = {none},
    [REQ_AUTH_DISABLE] = {none},
    [REQ_AUTH_STATUS] = {none},
    [REQ_USER_ADD] = {password},
    [REQ_USER_DELETE] = {user},
    [REQ_USER_GET] = {user},
    [REQ_USER_LIST] = {none},
    [REQ_USER_PASSWD] = {password},
    [REQ_USER_GRANT_ROLE] = {user_role},
    [REQ_USER_REVOKE_ROLE] = {user_role},
    [REQ_ROLE_ADD] = {role},
    [REQ_ROLE_DELETE] = {role},
    [REQ_ROLE_GET] = {role},
    [REQ_ROLE_LIST] = {none},
    [REQ_ROLE_GRANT_PERMISSION] = {grant_permission},
    [REQ_ROLE_REVOKE_PERMISSION] = {revoke_permission},
};

#define WATCH(name, kind, member)                                                                  \
	{.flag = (name), .type = PART_##kind, .at = offsetof(struct watch_create, member)}

static const struct part watch[] = {
    WATCH(NULL, RANGE, range),		 WATCH("rev", DECIMAL, revision),
    WATCH("prev-kv", BOOL, prev_kv),	 WATCH("no-put", BOOL, no_put),
    WATCH("no-delete", BOOL, no_delete), WATCH("progress-notify", BOOL, progress_notify),
    WATCH("stream", DECIMAL, stream),	 {0},
};
const struct form watch_form = {watch};

bool form_is_keyword(struct bytes word)
{
	return bytes_is(word, "and") || bytes_is(word, "then") || bytes_is(word, "else") ||
	       bytes_is(word, "end");
}

size_t form_prefix_length(struct bytes prefix)
{
	while (prefix.n && prefix.p[prefix.n - 1] == '\xff')
		prefix.n--;
	return prefix.n;
}

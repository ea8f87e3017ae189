/* The rows.  A request's offsets are those of struct request, whichever member of its union is
 * meant; likewise a response's. */
#include "etcd/api/schema.h"

#define ASK(number, name, kind, ...) ROW(number, name, kind, struct request, __VA_ARGS__)
#define SAY(number, name, kind, ...) ROW(number, name, kind, struct response, __VA_ARGS__)
#define MANY(type, member) .form = FIELD_MANY, .count = offsetof(struct type, member)
#define OF(schema) .message = &schema
#define LABEL(text) .label = text

/* ---- parts ---- */

static const struct field header_fields[] = {
    ROW(1, "cluster_id", U64, struct response_header, cluster_id, LABEL("ClusterID"),
	.id = ID_MEMBER),
    ROW(2, "member_id", U64, struct response_header, member_id, LABEL("MemberID"), .id = ID_MEMBER),
    ROW(3, "revision", I64, struct response_header, revision, LABEL("Revision")),
    ROW(4, "raft_term", U64, struct response_header, raft_term, LABEL("RaftTerm")),
    {0},
};
const struct schema schema_header = SCHEMA("ResponseHeader", header_fields, struct response_header);

struct key_value {
	struct bytes key, value;
	int64_t create, mod, version, lease;
};

static const struct field row_fields[] = {
    ROW(1, "key", BYTES, struct key_value, key, LABEL("Key")),
    ROW(2, "create_revision", I64, struct key_value, create, LABEL("CreateRevision")),
    ROW(3, "mod_revision", I64, struct key_value, mod, LABEL("ModRevision")),
    ROW(4, "version", I64, struct key_value, version, LABEL("Version")),
    ROW(5, "value", BYTES, struct key_value, value, LABEL("Value")),
    ROW(6, "lease", I64, struct key_value, lease, LABEL("Lease"), .id = ID_LEASE),
    {0},
};

static void show_row(void *view, const void *from)
{
	const struct row *r = *(const struct row *const *)from;
	struct key_value *kv = view;

	*kv = r ? (struct key_value){row_key(r), row_value(r), row_create(r),
				     r->main,	 r->version,   row_lease(r)}
		: (struct key_value){0};
}

/* Only a deletion has no version. */
static void make_row(struct heap *h, const void *view, void *to)
{
	const struct key_value *kv = view;
	struct row_head head = {.main = kv->mod,
				.create = kv->create,
				.lease = kv->lease,
				.version = (uint32_t)kv->version,
				.tombstone = !kv->version};

	*(const struct row **)to = row_copy(h, &head, kv->key, kv->value);
}

const struct schema schema_row =
    SCHEMA("KeyValue", row_fields, struct row *, .show = show_row, .make = make_row);

enum event_type { EVENT_PUT, EVENT_DELETE, EVENT_TYPES };
struct event_view {
	enum event_type type;
	struct event event;
};

static const char *const event_types[] = {"PUT", "DELETE"};
static const struct field event_fields[] = {
    ROW(1, "type", ENUM, struct event_view, type, .values = EVENT_TYPES, .names = event_types),
    ROW(2, "kv", MESSAGE, struct event_view, event.row, OF(schema_row)),
    ROW(3, "prev_kv", MESSAGE, struct event_view, event.prev, OF(schema_row)),
    {0},
};

static void show_event(void *view, const void *from)
{
	const struct event *e = from;

	*(struct event_view *)view =
	    (struct event_view){e->row && row_is_tombstone(e->row) ? EVENT_DELETE : EVENT_PUT, *e};
}

static void make_event(struct heap *h, const void *view, void *to)
{
	(void)h;
	*(struct event *)to = ((const struct event_view *)view)->event;
}

const struct schema schema_event =
    SCHEMA("Event", event_fields, struct event, .show = show_event, .make = make_event);

const char *const alarm_names[] = {"NONE", "NOSPACE", "CORRUPT"};

static const struct field alarm_fields[] = {
    ROW(1, "memberID", U64, struct alarm, member_id, LABEL("MemberID"), .id = ID_MEMBER),
    ROW(2, "alarm", ENUM, struct alarm, kind, LABEL("AlarmType"), .values = 3,
	.names = alarm_names),
    {0},
};
const struct schema schema_alarm = SCHEMA("AlarmMember", alarm_fields, struct alarm);

/* etcdctl puts two spaces before them. */
static const char *const permission_names[] = {" READ", " WRITE", " READWRITE"};

static const struct field permission_fields[] = {
    ROW(1, "permType", ENUM, struct permission, kind, LABEL("PermType"), .values = 3,
	.names = permission_names),
    ROW(2, "key", BYTES, struct permission, range.key, LABEL("Key")),
    ROW(3, "range_end", BYTES, struct permission, range.end, LABEL("RangeEnd")),
    {0},
};
const struct schema schema_permission = SCHEMA("Permission", permission_fields, struct permission);

static const struct field member_fields[] = {
    ROW(1, "ID", U64, struct member_info, id, LABEL("ID"), .id = ID_MEMBER),
    ROW(2, "name", TEXT, struct member_info, name, LABEL("Name")),
    ROW(3, "peerURLs", TEXT, struct member_info, peer_url, LABEL("PeerURL"), .form = FIELD_JOINED),
    ROW(4, "clientURLs", TEXT, struct member_info, client_url, LABEL("ClientURL"),
	.form = FIELD_JOINED),
    ROW(5, "isLearner", BOOL, struct member_info, is_learner, LABEL("IsLearner")),
    {0},
};
const struct schema schema_member = SCHEMA("Member", member_fields, struct member_info);

/* ---- requests ---- */

static const char *const sort_orders[] = {"NONE", "ASCEND", "DESCEND"};
static const char *const sort_targets[] = {"KEY", "VERSION", "CREATE", "MOD", "VALUE"};
static const char *const compare_results[] = {"EQUAL", "GREATER", "LESS", "NOT_EQUAL"};
static const char *const compare_targets[] = {"VERSION", "CREATE", "MOD", "VALUE", "LEASE"};
static const char *const alarm_actions[] = {"GET", "ACTIVATE", "DEACTIVATE"};
static const char *const downgrade_actions[] = {"VALIDATE", "ENABLE", "CANCEL"};

static const struct field range_request[] = {
    ASK(1, "key", BYTES, range.range.key),
    ASK(2, "range_end", BYTES, range.range.end),
    ASK(3, "limit", I64, range.limit),
    ASK(4, "revision", I64, range.revision),
    ASK(5, "sort_order", ENUM, range.sort_order, .values = SORT_DESCEND + 1, .names = sort_orders),
    ASK(6, "sort_target", ENUM, range.sort_target, .values = SORT_VALUE + 1, .names = sort_targets),
    ASK(7, "serializable", BOOL, range.serializable),
    ASK(8, "keys_only", BOOL, range.keys_only),
    ASK(9, "count_only", BOOL, range.count_only),
    ASK(10, "min_mod_revision", I64, range.min_mod),
    ASK(11, "max_mod_revision", I64, range.max_mod),
    ASK(12, "min_create_revision", I64, range.min_create),
    ASK(13, "max_create_revision", I64, range.max_create),
    {0},
};

static const struct field put_request[] = {
    ASK(1, "key", BYTES, put.key),
    ASK(2, "value", BYTES, put.value),
    ASK(3, "lease", I64, put.lease),
    ASK(4, "prev_kv", BOOL, put.prev_kv),
    ASK(5, "ignore_value", BOOL, put.ignore_value),
    ASK(6, "ignore_lease", BOOL, put.ignore_lease),
    {0},
};

static const struct field delete_request[] = {
    ASK(1, "key", BYTES, del.range.key),
    ASK(2, "range_end", BYTES, del.range.end),
    ASK(3, "prev_kv", BOOL, del.prev_kv),
    {0},
};

/* What is compared with is there although it may be zero. */
#define OPERAND(number, name, kind, member, target)                                                \
	ROW(number, name, kind, struct compare, member, .form = FIELD_ALWAYS, .only = 1 + (target))

static const struct field compare_fields[] = {
    ROW(1, "result", ENUM, struct compare, result, .values = COMPARE_NOT_EQUAL + 1,
	.names = compare_results),
    ROW(2, "target", ENUM, struct compare, target, .values = COMPARE_LEASE + 1,
	.names = compare_targets),
    ROW(3, "key", BYTES, struct compare, range.key),
    OPERAND(4, "version", I64, number, COMPARE_VERSION),
    OPERAND(5, "create_revision", I64, number, COMPARE_CREATE),
    OPERAND(6, "mod_revision", I64, number, COMPARE_MOD),
    OPERAND(7, "value", BYTES, value, COMPARE_VALUE),
    OPERAND(8, "lease", I64, number, COMPARE_LEASE),
    ROW(64, "range_end", BYTES, struct compare, range.end),
    {0},
};
static const struct schema compare =
    SCHEMA("Compare", compare_fields, struct compare, .kind = offsetof(struct compare, target));

static const struct schema request_op;
static const struct field txn_request[] = {
    ASK(1, "compare", MESSAGE, txn.compares, OF(compare), MANY(request, txn.ncompares)),
    ASK(2, "success", MESSAGE, txn.success, OF(request_op), MANY(request, txn.nsuccess)),
    ASK(3, "failure", MESSAGE, txn.failure, OF(request_op), MANY(request, txn.nfailure)),
    {0},
};

static const struct field compaction_request[] = {
    ASK(1, "revision", I64, compaction.revision),
    ASK(2, "physical", BOOL, compaction.physical),
    {0},
};

static const struct field grant_request[] = {
    ASK(1, "TTL", I64, grant.ttl),
    ASK(2, "ID", I64, grant.id),
    {0},
};

static const struct field lease_request[] = {
    ASK(1, "ID", I64, revoke.id), /* keep-alive's is the same member */
    {0},
};

static const struct field time_to_live_request[] = {
    ASK(1, "ID", I64, time_to_live.id),
    ASK(2, "keys", BOOL, time_to_live.keys),
    {0},
};

static const struct field checkpoint_fields[] = {
    ROW(1, "ID", I64, struct lease_checkpoint, id),
    ROW(2, "remaining_TTL", I64, struct lease_checkpoint, remaining_ttl),
    {0},
};
static const struct schema checkpoint =
    SCHEMA("LeaseCheckpoint", checkpoint_fields, struct lease_checkpoint);
static const struct field checkpoint_request[] = {
    ASK(1, "checkpoints", MESSAGE, checkpoint.v, OF(checkpoint), MANY(request, checkpoint.n)),
    {0},
};

static const struct field hash_kv_request[] = {ASK(1, "revision", I64, hash_kv.revision), {0}};

static const struct field transferee[] = {ASK(1, "targetID", U64, move_leader.target), {0}};

static const struct field alarm_request[] = {
    ASK(1, "action", ENUM, kind, .base = REQ_ALARM_LIST, .values = 3, .names = alarm_actions),
    ASK(2, "memberID", U64, alarm.member_id),
    ASK(3, "alarm", ENUM, alarm.kind, .values = 3, .names = alarm_names),
    {0},
};

static const struct field downgrade_request[] = {
    ASK(1, "action", ENUM, downgrade.action, .names = downgrade_actions,
	.values = DOWNGRADE_CANCEL + 1),
    ASK(2, "version", STRING, downgrade.version),
    {0},
};

static const struct field downgrade_info_request[] = {ASK(1, "target", U32, downgrade_info.target),
						      {0}};

/* The wire has the opposite flag of a range's; a zeroed request is linearizable for both. */
static const struct field member_list_request[] = {
    {.number = 1, .name = "linearizable", .type = FIELD_BOOL, .width = sizeof(bool)},
    {0},
};

static void show_member_list(void *view, const void *from)
{
	*(bool *)view = !((const struct request *)from)->member_list.serializable;
}

static void make_member_list(struct heap *h, const void *view, void *to)
{
	(void)h;
	((struct request *)to)->member_list.serializable = !*(const bool *)view;
}

static const struct field member_add_request[] = {
    ASK(1, "peerURLs", TEXT, member.peer_url, .form = FIELD_JOINED),
    ASK(2, "isLearner", BOOL, member.is_learner),
    {0},
};

static const struct field member_request[] = {ASK(1, "ID", U64, member.id), {0}};

static const struct field member_update_request[] = {
    ASK(1, "ID", U64, member.id),
    ASK(2, "peerURLs", TEXT, member.peer_url, .form = FIELD_JOINED),
    {0},
};

static const struct field option_fields[] = {ASK(1, "no_password", BOOL, auth.no_password), {0}};
static const struct schema user_options = SCHEMA("UserAddOptions", option_fields, struct request);

static const struct field password_request[] = {
    ASK(1, "name", STRING, auth.user),
    ASK(2, "password", STRING, auth.password),
    {0},
};

static const struct field user_add_request[] = {
    ASK(1, "name", STRING, auth.user),
    ASK(2, "password", STRING, auth.password),
    ASK(3, "options", MESSAGE, kind, OF(user_options), .form = FIELD_ALWAYS),
    {0},
};

static const struct field user_request[] = {ASK(1, "name", STRING, auth.user), {0}};

static const struct field user_role_request[] = {
    ASK(1, "user", STRING, auth.user),
    ASK(2, "role", STRING, auth.role),
    {0},
};

static const struct field revoke_role_request[] = {
    ASK(1, "user", STRING, auth.user, .json = "name"),
    ASK(2, "role", STRING, auth.role),
    {0},
};

static const struct field role_add_request[] = {ASK(1, "role", STRING, auth.role, .json = "name"),
						{0}};
static const struct field role_request[] = {ASK(1, "role", STRING, auth.role), {0}};

static const struct field grant_permission_request[] = {
    ASK(1, "name", STRING, auth.role),
    ASK(2, "perm", MESSAGE, auth.permission, OF(schema_permission), .form = FIELD_ALWAYS),
    {0},
};

static const struct field revoke_permission_request[] = {
    ASK(1, "role", STRING, auth.role),
    ASK(2, "key", BYTES, auth.permission.range.key),
    ASK(3, "range_end", BYTES, auth.permission.range.end),
    {0},
};

/* All is written. */
#define OLD(number, name, kind, member)                                                            \
	ROW(number, name, kind, struct old_request, member, .form = FIELD_ALWAYS)

static const struct field old_request_fields[] = {
    OLD(1, "ID", U64, id),	     OLD(2, "Method", TEXT, method),
    OLD(3, "Path", TEXT, path),	     OLD(4, "Val", TEXT, value),
    OLD(5, "Dir", U64, zero),	     OLD(6, "PrevValue", TEXT, no_text),
    OLD(7, "PrevIndex", U64, zero),  OLD(9, "Expiration", U64, zero),
    OLD(10, "Wait", U64, zero),	     OLD(11, "Since", U64, zero),
    OLD(12, "Recursive", U64, zero), OLD(13, "Sorted", U64, zero),
    OLD(14, "Quorum", U64, zero),    OLD(15, "Time", U64, zero),
    OLD(16, "Stream", U64, zero),    {0},
};
const struct schema schema_old_request = SCHEMA("Request", old_request_fields, struct old_request);

static const struct field no_fields[] = {{0}};

/* With the field of an entry of the log that holds it; 0: it is in none. */
#define REQUEST(number, title, rows) SCHEMA(title, rows, struct request, .entry = number)
static const struct schema requests[REQ_KIND_COUNT] = {
    [REQ_RANGE] = REQUEST(3, "RangeRequest", range_request),
    [REQ_PUT] = REQUEST(4, "PutRequest", put_request),
    [REQ_DELETE_RANGE] = REQUEST(5, "DeleteRangeRequest", delete_request),
    [REQ_TXN] = REQUEST(6, "TxnRequest", txn_request),
    [REQ_COMPACTION] = REQUEST(7, "CompactionRequest", compaction_request),
    [REQ_LEASE_GRANT] = REQUEST(8, "LeaseGrantRequest", grant_request),
    [REQ_LEASE_REVOKE] = REQUEST(9, "LeaseRevokeRequest", lease_request),
    [REQ_LEASE_KEEP_ALIVE] = REQUEST(0, "LeaseKeepAliveRequest", lease_request),
    [REQ_LEASE_TIME_TO_LIVE] = REQUEST(0, "LeaseTimeToLiveRequest", time_to_live_request),
    [REQ_LEASE_LEASES] = REQUEST(0, "LeaseLeasesRequest", no_fields),
    [REQ_STATUS] = REQUEST(0, "StatusRequest", no_fields),
    [REQ_HASH_KV] = REQUEST(0, "HashKVRequest", hash_kv_request),
    [REQ_DEFRAGMENT] = REQUEST(0, "DefragmentRequest", no_fields),
    [REQ_SNAPSHOT] = REQUEST(0, "SnapshotRequest", no_fields),
    [REQ_MEMBER_LIST] = SCHEMA("MemberListRequest", member_list_request, struct request,
			       .show = show_member_list, .make = make_member_list),
    [REQ_MEMBER_ADD] = REQUEST(0, "MemberAddRequest", member_add_request),
    [REQ_MEMBER_REMOVE] = REQUEST(0, "MemberRemoveRequest", member_request),
    [REQ_MEMBER_UPDATE] = REQUEST(0, "MemberUpdateRequest", member_update_request),
    [REQ_MEMBER_PROMOTE] = REQUEST(0, "MemberPromoteRequest", member_request),
    [REQ_MOVE_LEADER] = REQUEST(0, "MoveLeaderRequest", transferee),
    [REQ_ALARM_LIST] = REQUEST(10, "AlarmRequest", alarm_request),
    [REQ_ALARM_ACTIVATE] = REQUEST(10, "AlarmRequest", alarm_request),
    [REQ_ALARM_DEACTIVATE] = REQUEST(10, "AlarmRequest", alarm_request),
    [REQ_AUTHENTICATE] = REQUEST(1012, "AuthenticateRequest", password_request),
    [REQ_AUTH_ENABLE] = REQUEST(1000, "AuthEnableRequest", no_fields),
    [REQ_AUTH_DISABLE] = REQUEST(1011, "AuthDisableRequest", no_fields),
    [REQ_AUTH_STATUS] = REQUEST(1013, "AuthStatusRequest", no_fields),
    [REQ_USER_ADD] = REQUEST(1100, "AuthUserAddRequest", user_add_request),
    [REQ_USER_DELETE] = REQUEST(1101, "AuthUserDeleteRequest", user_request),
    [REQ_USER_GET] = REQUEST(1102, "AuthUserGetRequest", user_request),
    [REQ_USER_LIST] = REQUEST(1106, "AuthUserListRequest", no_fields),
    [REQ_USER_PASSWD] = REQUEST(1103, "AuthUserChangePasswordRequest", password_request),
    [REQ_USER_GRANT_ROLE] = REQUEST(1104, "AuthUserGrantRoleRequest", user_role_request),
    [REQ_USER_REVOKE_ROLE] = REQUEST(1105, "AuthUserRevokeRoleRequest", revoke_role_request),
    [REQ_ROLE_ADD] = REQUEST(1200, "AuthRoleAddRequest", role_add_request),
    [REQ_ROLE_DELETE] = REQUEST(1201, "AuthRoleDeleteRequest", role_request),
    [REQ_ROLE_GET] = REQUEST(1202, "AuthRoleGetRequest", role_request),
    [REQ_ROLE_LIST] = REQUEST(1107, "AuthRoleListRequest", no_fields),
    [REQ_ROLE_GRANT_PERMISSION] =
	REQUEST(1203, "AuthRoleGrantPermissionRequest", grant_permission_request),
    [REQ_ROLE_REVOKE_PERMISSION] =
	REQUEST(1204, "AuthRoleRevokePermissionRequest", revoke_permission_request),
    [REQ_DOWNGRADE] = REQUEST(0, "DowngradeRequest", downgrade_request),
    [REQ_DOWNGRADE_INFO] = REQUEST(0, "DowngradeInfoSetRequest", downgrade_info_request),
    [REQ_PUBLISH] = REQUEST(0, "ClusterMemberAttrSetRequest", no_fields),
    [REQ_LEASE_CHECKPOINT] = REQUEST(11, "LeaseCheckpointRequest", checkpoint_request),
    [REQ_CLUSTER_VERSION] = REQUEST(0, "ClusterVersionSetRequest", no_fields),
};

const struct schema *schema_request(enum request_kind kind)
{
	return &requests[kind];
}

/* ---- responses ---- */

#define HEADER SAY(1, "header", MESSAGE, header, OF(schema_header), LABEL(""), .form = FIELD_ALWAYS)

static const struct field header_response[] = {HEADER, {0}};

static const struct field range_response[] = {
    HEADER,
    SAY(2, "kvs", MESSAGE, range.kvs, OF(schema_row), MANY(response, range.n), LABEL("")),
    SAY(3, "more", BOOL, range.more, LABEL("More")),
    SAY(4, "count", I64, range.count, LABEL("Count")),
    {0},
};

static const struct field put_response[] = {
    HEADER,
    SAY(2, "prev_kv", MESSAGE, put.prev, OF(schema_row), LABEL("Prev")),
    {0},
};

static const struct field delete_response[] = {
    HEADER,
    SAY(2, "deleted", I64, del.deleted, LABEL("Deleted")),
    SAY(3, "prev_kvs", MESSAGE, del.prevs, OF(schema_row), MANY(response, del.nprevs),
	LABEL("Prev")),
    {0},
};

static const struct schema response_op;
static const struct field txn_response[] = {
    HEADER,
    SAY(2, "succeeded", BOOL, txn.succeeded, LABEL("Succeeded")),
    SAY(3, "responses", MESSAGE, txn.responses, OF(response_op), MANY(response, txn.n), LABEL("")),
    {0},
};

/* Also of keep-alive, whose struct is the same. */
static const struct field lease_response[] = {
    HEADER,
    SAY(2, "ID", I64, grant.id, LABEL("ID"), .id = ID_LEASE),
    SAY(3, "TTL", I64, grant.ttl, LABEL("TTL")),
    {0},
};

static const struct field time_to_live_response[] = {
    HEADER,
    SAY(2, "ID", I64, time_to_live.id, LABEL("ID"), .id = ID_LEASE),
    SAY(3, "TTL", I64, time_to_live.ttl, LABEL("TTL")),
    SAY(4, "grantedTTL", I64, time_to_live.granted_ttl, LABEL("GrantedTTL")),
    SAY(5, "keys", BYTES, time_to_live.keys, MANY(response, time_to_live.nkeys), LABEL("Key")),
    {0},
};

static const struct field lease_status_fields[] = {
    {.number = 1,
     .name = "ID",
     .type = FIELD_I64,
     .width = sizeof(int64_t),
     LABEL("ID"),
     .id = ID_LEASE},
    {0},
};
static const struct schema lease_status = SCHEMA("LeaseStatus", lease_status_fields, int64_t);
static const struct field leases_response[] = {
    HEADER,
    SAY(2, "leases", MESSAGE, leases.ids, OF(lease_status), MANY(response, leases.n), LABEL("")),
    {0},
};

/* A response points to its status: they are rare, and most of its fields are there. */
struct status_view {
	struct response_header header;
	struct member_status s;
};

static_assert(sizeof(struct status_view) <= sizeof(struct schema_view), "the largest view");

static const struct field downgrade_status_fields[] = {
    ROW(1, "enabled", BOOL, struct downgrade_status, enabled),
    ROW(2, "targetVersion", TEXT, struct downgrade_status, target),
    {0},
};
static const struct schema downgrade_status =
    SCHEMA("DowngradeInfo", downgrade_status_fields, struct downgrade_status);

static const struct field status_response[] = {
    ROW(1, "header", MESSAGE, struct status_view, header, OF(schema_header)),
    ROW(2, "version", TEXT, struct status_view, s.version),
    ROW(3, "dbSize", I64, struct status_view, s.db_size),
    ROW(4, "leader", U64, struct status_view, s.leader),
    ROW(5, "raftIndex", U64, struct status_view, s.raft_index),
    ROW(6, "raftTerm", U64, struct status_view, s.raft_term),
    ROW(7, "raftAppliedIndex", U64, struct status_view, s.raft_applied_index),
    ROW(8, "errors", TEXT, struct status_view, s.errors, MANY(status_view, s.nerrors)),
    ROW(9, "dbSizeInUse", I64, struct status_view, s.db_size_in_use),
    ROW(10, "isLearner", BOOL, struct status_view, s.is_learner),
    ROW(11, "storageVersion", TEXT, struct status_view, s.storage_version),
    ROW(12, "dbSizeQuota", I64, struct status_view, s.db_size_quota),
    ROW(13, "downgradeInfo", MESSAGE, struct status_view, s.downgrade, OF(downgrade_status),
	.form = FIELD_LINK),
    {0},
};

static void show_status(void *view, const void *from)
{
	const struct response *r = from;
	struct status_view *v = view;

	*v = (struct status_view){.header = r->header};
	if (r->status) /* none beside an error */
		v->s = *r->status;
}

static void make_status(struct heap *h, const void *view, void *to)
{
	const struct status_view *v = view;
	struct response *r = to;
	struct member_status *s = heap_alloc(h, sizeof *s);

	*s = v->s;
	r->header = v->header;
	r->status = s;
}

static const struct field hash_kv_response[] = {
    HEADER,
    SAY(2, "hash", U32, hash_kv.hash, LABEL("Hash")),
    SAY(3, "compact_revision", I64, hash_kv.compact_revision),
    SAY(4, "hash_revision", I64, hash_kv.hash_revision),
    {0},
};

static const struct field downgrade_response[] = {
    HEADER,
    SAY(2, "version", TEXT, downgrade.cluster_version),
    {0},
};

#define MEMBERS(number)                                                                            \
	SAY(number, "members", MESSAGE, member_list.members, OF(schema_member),                    \
	    MANY(response, member_list.n), LABEL(""))

static const struct field members_response[] = {HEADER, MEMBERS(2), {0}};

static const struct field member_add_response[] = {
    HEADER,
    SAY(2, "member", MESSAGE, member_list.added, OF(schema_member), .form = FIELD_LINK),
    MEMBERS(3),
    {0},
};

/* Before 3.5 the list of alarms had no header. */
static const struct field alarm_response[] = {
    SAY(1, "header", MESSAGE, header, OF(schema_header), LABEL("")),
    SAY(2, "alarms", MESSAGE, alarms.v, OF(schema_alarm), MANY(response, alarms.n), LABEL("")),
    {0},
};

#define NAMES(name) SAY(2, name, STRING, auth.names, MANY(response, auth.n))
static const struct field roles_response[] = {HEADER, NAMES("roles"), {0}};
static const struct field users_response[] = {HEADER, NAMES("users"), {0}};

static const struct field permissions_response[] = {
    HEADER,
    SAY(2, "perm", MESSAGE, auth.permissions, OF(schema_permission),
	MANY(response, auth.npermissions), LABEL("")),
    {0},
};

static const struct field auth_status_response[] = {
    HEADER,
    SAY(2, "enabled", BOOL, auth.enabled),
    SAY(3, "authRevision", U64, auth.revision),
    {0},
};

#define RESPONSE(title, rows) SCHEMA(title, rows, struct response)
static const struct schema responses[REQ_KIND_COUNT] = {
    [REQ_RANGE] = RESPONSE("RangeResponse", range_response),
    [REQ_PUT] = RESPONSE("PutResponse", put_response),
    [REQ_DELETE_RANGE] = RESPONSE("DeleteRangeResponse", delete_response),
    [REQ_TXN] = RESPONSE("TxnResponse", txn_response),
    [REQ_LEASE_GRANT] = RESPONSE("LeaseGrantResponse", lease_response),
    [REQ_LEASE_KEEP_ALIVE] = RESPONSE("LeaseKeepAliveResponse", lease_response),
    [REQ_LEASE_TIME_TO_LIVE] = RESPONSE("LeaseTimeToLiveResponse", time_to_live_response),
    [REQ_LEASE_LEASES] = RESPONSE("LeaseLeasesResponse", leases_response),
    [REQ_STATUS] = SCHEMA("StatusResponse", status_response, struct response, .show = show_status,
			  .make = make_status),
    [REQ_HASH_KV] = RESPONSE("HashKVResponse", hash_kv_response),
    [REQ_MEMBER_LIST] = RESPONSE("MemberListResponse", members_response),
    [REQ_MEMBER_ADD] = RESPONSE("MemberAddResponse", member_add_response),
    [REQ_MEMBER_REMOVE] = RESPONSE("MemberRemoveResponse", members_response),
    [REQ_MEMBER_UPDATE] = RESPONSE("MemberUpdateResponse", members_response),
    [REQ_MEMBER_PROMOTE] = RESPONSE("MemberPromoteResponse", members_response),
    [REQ_MOVE_LEADER] = RESPONSE("MoveLeaderResponse", no_fields), /* not even a header */
    [REQ_ALARM_LIST] = RESPONSE("AlarmResponse", alarm_response),
    [REQ_ALARM_ACTIVATE] = RESPONSE("AlarmResponse", alarm_response),
    [REQ_ALARM_DEACTIVATE] = RESPONSE("AlarmResponse", alarm_response),
    [REQ_DOWNGRADE] = RESPONSE("DowngradeResponse", downgrade_response),
    [REQ_AUTH_STATUS] = RESPONSE("AuthStatusResponse", auth_status_response),
    [REQ_USER_GET] = RESPONSE("AuthUserGetResponse", roles_response),
    [REQ_USER_LIST] = RESPONSE("AuthUserListResponse", users_response),
    [REQ_ROLE_GET] = RESPONSE("AuthRoleGetResponse", permissions_response),
    [REQ_ROLE_LIST] = RESPONSE("AuthRoleListResponse", roles_response),
};

static const struct field range_chunk[] = {
    {.number = 1,
     .name = "range_response",
     .type = FIELD_MESSAGE,
     .form = FIELD_ALWAYS,
     OF(responses[REQ_RANGE])},
    {0},
};
const struct schema schema_range_chunk = RESPONSE("RangeStreamResponse", range_chunk);
static const struct schema other_response = RESPONSE("Response", header_response);

const struct schema *schema_response(enum request_kind kind)
{
	return responses[kind].fields ? &responses[kind] : &other_response;
}

/* ---- the operations of a transaction ---- */

/* One of these rows is there, that of the kind; the others' place in the struct is the same. */
#define OPERATION(type, number, name, name35, table, req)                                          \
	ROW(number, name, MESSAGE, struct type, kind, OF(table[req]), LABEL(""),                   \
	    .form = FIELD_ALWAYS, .only = 1 + (req), .json = (name35))

static const struct field request_op_fields[] = {
    OPERATION(request, 1, "RequestRange", "request_range", requests, REQ_RANGE),
    OPERATION(request, 2, "RequestPut", "request_put", requests, REQ_PUT),
    OPERATION(request, 3, "RequestDeleteRange", "request_delete_range", requests, REQ_DELETE_RANGE),
    OPERATION(request, 4, "RequestTxn", "request_txn", requests, REQ_TXN),
    {0},
};
static const struct schema request_op =
    SCHEMA("RequestOp", request_op_fields, struct request, .kind = offsetof(struct request, kind),
	   .oneof = "Request");

static const struct field response_op_fields[] = {
    OPERATION(response, 1, "ResponseRange", "response_range", responses, REQ_RANGE),
    OPERATION(response, 2, "ResponsePut", "response_put", responses, REQ_PUT),
    OPERATION(response, 3, "ResponseDeleteRange", "response_delete_range", responses,
	      REQ_DELETE_RANGE),
    OPERATION(response, 4, "ResponseTxn", "response_txn", responses, REQ_TXN),
    {0},
};
static const struct schema response_op =
    SCHEMA("ResponseOp", response_op_fields, struct response,
	   .kind = offsetof(struct response, kind), .oneof = "Response");

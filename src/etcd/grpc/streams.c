/* The rows of these messages (etcd: rpc.proto, v3lock.proto, v3election.proto). */
#include "etcd/grpc/streams.h"

#define HEADER(type)                                                                               \
	ROW(1, "header", MESSAGE, struct type, header, .message = &schema_header,                  \
	    .form = FIELD_ALWAYS)
#define MANY(type, member) .form = FIELD_MANY, .count = offsetof(struct type, member)
#define LINK(schema) .form = FIELD_LINK, .message = &schema

/* ---- watch ---- */

#define CREATE(number, name, kind, ...)                                                            \
	ROW(number, name, kind, struct watch_create_request, __VA_ARGS__)

static const char *const filter_names[] = {"NOPUT", "NODELETE"};
static const struct field create_fields[] = {
    CREATE(1, "key", BYTES, watch.range.key),
    CREATE(2, "range_end", BYTES, watch.range.end),
    CREATE(3, "start_revision", I64, watch.revision),
    CREATE(4, "progress_notify", BOOL, watch.progress_notify),
    CREATE(5, "filters", I64, filters, MANY(watch_create_request, nfilters), .names = filter_names,
	   .values = 2),
    CREATE(6, "prev_kv", BOOL, watch.prev_kv),
    CREATE(7, "watch_id", I64, id),
    CREATE(8, "fragment", BOOL, fragment),
    {0},
};
static const struct schema create =
    SCHEMA("WatchCreateRequest", create_fields, struct watch_create_request);

static const struct field cancel_fields[] = {
    {.number = 1, .name = "watch_id", .type = FIELD_I64, .width = sizeof(int64_t)},
    {0},
};
static const struct schema cancel = SCHEMA("WatchCancelRequest", cancel_fields, int64_t);
static const struct field no_fields[] = {{0}};
static const struct schema progress = SCHEMA("WatchProgressRequest", no_fields, char);

static const struct field watch_request_fields[] = {
    ROW(1, "create_request", MESSAGE, struct watch_request, create, LINK(create)),
    ROW(2, "cancel_request", MESSAGE, struct watch_request, cancel, LINK(cancel)),
    ROW(3, "progress_request", MESSAGE, struct watch_request, progress, LINK(progress)),
    {0},
};
const struct schema schema_watch_request =
    SCHEMA("WatchRequest", watch_request_fields, struct watch_request);

static const struct field watch_answer_fields[] = {
    HEADER(watch_answer),
    ROW(2, "watch_id", I64, struct watch_answer, id),
    ROW(3, "created", BOOL, struct watch_answer, created),
    ROW(4, "canceled", BOOL, struct watch_answer, canceled),
    ROW(5, "compact_revision", I64, struct watch_answer, compact_revision),
    ROW(6, "cancel_reason", TEXT, struct watch_answer, cancel_reason),
    ROW(7, "fragment", BOOL, struct watch_answer, fragment),
    ROW(11, "events", MESSAGE, struct watch_answer, events, .message = &schema_event,
	MANY(watch_answer, nevents)),
    {0},
};
const struct schema schema_watch_answer =
    SCHEMA("WatchResponse", watch_answer_fields, struct watch_answer);

/* ---- snapshot, login ---- */

static const struct field snapshot_fields[] = {
    ROW(2, "remaining_bytes", U64, struct snapshot_answer, remaining),
    ROW(3, "blob", BYTES, struct snapshot_answer, blob),
    {0},
};
const struct schema schema_snapshot_answer =
    SCHEMA("SnapshotResponse", snapshot_fields, struct snapshot_answer);

static const struct field word_fields[] = {
    HEADER(word_answer),
    ROW(2, "key", BYTES, struct word_answer, word),
    {0},
};
const struct schema schema_word_answer = SCHEMA("LockResponse", word_fields, struct word_answer);

static const struct field token_fields[] = {
    HEADER(word_answer),
    ROW(2, "token", STRING, struct word_answer, word),
    {0},
};
static const struct schema token = SCHEMA("AuthenticateResponse", token_fields, struct word_answer);

/* ---- lock, election ---- */

static const struct field leader_key_fields[] = {
    ROW(1, "name", BYTES, struct leader_key, name),
    ROW(2, "key", BYTES, struct leader_key, key),
    ROW(3, "rev", I64, struct leader_key, revision),
    ROW(4, "lease", I64, struct leader_key, lease),
    {0},
};
static const struct schema leader_key = SCHEMA("LeaderKey", leader_key_fields, struct leader_key);

/* LockRequest and LeaderRequest are the beginning of CampaignRequest, ResignRequest of
 * ProclaimRequest. */
static const struct field campaign_fields[] = {
    ROW(1, "name", BYTES, struct recipe_request, own.name),
    ROW(2, "lease", I64, struct recipe_request, own.lease),
    ROW(3, "value", BYTES, struct recipe_request, value),
    {0},
};
static const struct field proclaim_fields[] = {
    ROW(1, "leader", MESSAGE, struct recipe_request, leader, LINK(leader_key)),
    ROW(2, "value", BYTES, struct recipe_request, value),
    {0},
};
static const struct field unlock_fields[] = {ROW(1, "key", BYTES, struct recipe_request, own.key),
					     {0}};

static const struct schema campaign =
    SCHEMA("CampaignRequest", campaign_fields, struct recipe_request);
static const struct schema proclaim =
    SCHEMA("ProclaimRequest", proclaim_fields, struct recipe_request);
static const struct schema unlock = SCHEMA("UnlockRequest", unlock_fields, struct recipe_request);

static const struct field campaign_answer_fields[] = {
    HEADER(election_answer),
    ROW(2, "leader", MESSAGE, struct election_answer, leader, .message = &leader_key),
    {0},
};
const struct schema schema_campaign_answer =
    SCHEMA("CampaignResponse", campaign_answer_fields, struct election_answer);

static const struct field leader_answer_fields[] = {
    HEADER(election_answer),
    ROW(2, "kv", MESSAGE, struct election_answer, kv, .message = &schema_row),
    {0},
};
const struct schema schema_leader_answer =
    SCHEMA("LeaderResponse", leader_answer_fields, struct election_answer);

/* ---- grpc.health.v1 ---- */

static const struct field health_request_fields[] = {
    {.number = 1, .name = "service", .type = FIELD_STRING, .width = sizeof(struct bytes)},
    {0},
};
const struct schema schema_health_request =
    SCHEMA("HealthCheckRequest", health_request_fields, struct bytes);

static const struct field health_response_fields[] = {
    {.number = 1, .name = "status", .type = FIELD_U32, .width = sizeof(enum health_status)},
    {0},
};
const struct schema schema_health_response =
    SCHEMA("HealthCheckResponse", health_response_fields, enum health_status);

/* ---- by method ---- */

/* Maintenance.Hash runs as HashKV, whose response has more fields. */
static const struct field hash_fields[] = {
    HEADER(response),
    ROW(2, "hash", U32, struct response, hash_kv.hash),
    {0},
};
static const struct schema hash = SCHEMA("HashResponse", hash_fields, struct response);

/* NULL: the schema of the method's request kind. */
static const struct {
	const struct schema *request, *response;
} messages[] = {
    [RPC_SNAPSHOT] = {NULL, &schema_snapshot_answer},
    [RPC_RANGE_STREAM] = {NULL, &schema_range_chunk},
    [RPC_WATCH] = {&schema_watch_request, &schema_watch_answer},
    [RPC_HEALTH_CHECK] = {&schema_health_request, &schema_health_response},
    [RPC_HEALTH_WATCH] = {&schema_health_request, &schema_health_response},
    [RPC_LOCK] = {&campaign, &schema_word_answer},
    [RPC_UNLOCK] = {&unlock, &schema_word_answer},
    [RPC_CAMPAIGN] = {&campaign, &schema_campaign_answer},
    [RPC_PROCLAIM] = {&proclaim, &schema_word_answer},
    [RPC_LEADER] = {&campaign, &schema_leader_answer},
    [RPC_OBSERVE] = {&campaign, &schema_leader_answer},
    [RPC_RESIGN] = {&proclaim, &schema_word_answer},
};

const struct schema *rpc_request_schema(const struct rpc_method *m)
{
	return messages[m->service].request ? messages[m->service].request
					    : schema_request(m->kind);
}

const struct schema *rpc_response_schema(const struct rpc_method *m)
{
	if (messages[m->service].response)
		return messages[m->service].response;
	if (strcmp(rpc_method_name(m), "Hash") == 0)
		return &hash;
	return m->kind == REQ_AUTHENTICATE ? &token : schema_response(m->kind);
}

/* The messages that only real clients exchange: those of watch streams, snapshots, logins, locks
 * and elections.  Each has a struct and a schema, for schema_encode and rpc_decode. */
#ifndef RPC_STREAMS_H
#define RPC_STREAMS_H

#include "etcd/grpc/rpc.h"
#include "etcd/grpc/words.h"

enum watch_filter { FILTER_NO_PUT, FILTER_NO_DELETE };

struct watch_create_request {
	struct watch_create watch; /* its no_put, no_delete and stream are not decoded */
	const int64_t *filters;
	size_t nfilters;
	int64_t id; /* the watcher's ID; 0: the member chooses one */
	bool fragment;
};

/* A WatchRequest.  The kinds of request that it does not hold are NULL. */
struct watch_request {
	const struct watch_create_request *create;
	const int64_t *cancel; /* the watcher's id */
	const void *progress;
};

/* The watch ID of a response that concerns no single watcher. */
enum { WATCH_ID_NONE = -1 };

struct watch_answer {
	struct response_header header;
	int64_t id;
	bool created, canceled, fragment;
	int64_t compact_revision;
	const char *cancel_reason;
	const struct event *events;
	size_t nevents;
};

struct snapshot_answer {
	uint64_t remaining;
	struct bytes blob;
};

/* AuthenticateResponse with its token, LockResponse with its key. */
struct word_answer {
	struct response_header header;
	struct bytes word;
};

/* v3electionpb.LeaderKey: a candidate's key in an election. */
struct leader_key {
	struct bytes name, key;
	int64_t revision, lease;
};

/* Any request of the Lock and Election services.  Each uses only some of the fields. */
struct recipe_request {
	struct leader_key own;
	const struct leader_key *leader; /* Proclaim, Resign */
	struct bytes value;
};

struct election_answer {
	struct response_header header;
	struct leader_key leader; /* CampaignResponse */
	const struct row *kv;	  /* LeaderResponse */
};

extern const struct schema schema_watch_request, schema_watch_answer, schema_snapshot_answer,
    schema_word_answer, schema_campaign_answer, schema_leader_answer;
extern const struct schema schema_health_request;  /* struct bytes: the name of a service */
extern const struct schema schema_health_response; /* enum health_status */
enum health_status { HEALTH_SERVING = 1, HEALTH_SERVICE_UNKNOWN = 3 };

/* These return the schemas of a method's messages, never NULL. */
const struct schema *rpc_request_schema(const struct rpc_method *m);
const struct schema *rpc_response_schema(const struct rpc_method *m);

#endif

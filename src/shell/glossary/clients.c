/* Glossary: Clients and the API. */
#include "shell/glossary/sections.h"

static const struct word words[] = {
    {.names = {"timeout", "deadline", "timed out"},
     .brief = "a failure to receive a response before the deadline",
     .meaning = "A request times out when no response arrives before its deadline. In etcdctl, the "
		"default timeout is 5 s. A write that timed out may still succeed.",
     .demo = 19},
    {.names = {"fencing", "fencing token", "token"},
     .brief = "rejects writes from a former holder of a lock",
     .meaning = "A fencing token is a number that increases each time a lock is acquired. In etcd, "
		"the create_revision of the lock's key can serve as the token. The protected "
		"resource checks the token and rejects requests from former holders of the lock.",
     .demo = 17},
    {.names = {"endpoint", "gRPC", "etcdctl", "client", "rpc"},
     .brief = "the address of etcd's API",
     .meaning = "An endpoint is an address that serves etcd's gRPC API. etcdctl is the "
		"command-line client, and its --endpoints flag selects the members to contact.",
     .demo = 18},
    {.names = {"canceled", "gap", "gone", "cancellation"},
     .brief = "a watch that etcd ended because of a compaction",
     .meaning =
	 "etcd cancels a watch if the next revision that the watch needs has been compacted. The "
	 "missed changes cannot be replayed, so the client must read the keys again.",
     .demo = 4},
    {.names = {"revoke", "grant", "attach", "expire", "revocation", "detach"},
     .brief = "deletes a lease and its keys",
     .meaning = "Revoking a lease deletes the lease and all keys attached to it, in one revision. "
		"When a lease expires, the leader revokes it through the Raft log. A lease is "
		"created with `lease grant`, and `put --lease` attaches a key to it. A later put "
		"without --lease detaches the key.",
     .demo = 6},
    {.names = {"session", "holder", "lock"},
     .brief = "a lease that a client keeps alive to hold locks",
     .meaning =
	 "A session is a lease that a client keeps alive. Each client that wants a lock creates a "
	 "key attached to its session, and the client with the oldest key holds the lock. In "
	 "etcdscope, \"session\" also means one interactive run of the program.",
     .demo = 17},
    {.names = {"retry", "retries", "retried", "idempotent"},
     .brief = "sends a request again",
     .meaning = "A write that timed out may be applied later, even after the retry and after newer "
		"writes. A read cannot rule that out. Send every attempt, including the first, as "
		"a transaction that compares the key's mod_revision with the same value. At most "
		"one attempt then succeeds, unless the write creates the key and it is deleted "
		"again in between.",
     .demo = 19},
    {.names = {"proxy", "grpc proxy"},
     .brief = "a stateless server in front of the cluster",
     .meaning = "The gRPC proxy forwards requests to the cluster. It merges identical watches and "
		"caches serializable reads.",
     .demo = 32},
    {.names = {"request", "read", "write", "in flight", "recv"},
     .brief = "one call of etcd's API",
     .meaning = "A request is one call of etcd's API. Writes go through the Raft log, but reads of "
		"keys do not. A message is in flight if it has been sent but not yet received. In "
		"the trace, recv means that a message was received.",
     .demo = 1},
    {.names = {"status code", "InvalidArgument", "Unimplemented", "NotFound", "Unavailable",
	       "DeadlineExceeded", "ResourceExhausted", "Unauthenticated"},
     .brief = "the gRPC code that classifies an error",
     .meaning =
	 "Each gRPC error has a status code. The codes InvalidArgument, NotFound, "
	 "Unauthenticated and Unimplemented mean that the request was rejected. "
	 "ResourceExhausted means that a limit was exceeded. A write that returned "
	 "Unavailable, DeadlineExceeded or \"database space exceeded\" may still take effect.",
     .demo = 19},
    {.names = {"stream", "fragment"},
     .brief = "a long-lived gRPC call",
     .meaning = "A stream is a gRPC call that carries many messages. Watches and keep-alives use "
		"streams, and several watchers can share one stream. If the client asks for "
		"fragmentation, etcd splits a large watch response into fragments. If a member "
		"loses power, a watcher moves to another member only when gRPC's keep-alive "
		"times out: after 16 s in etcdctl. Go clients must enable that keep-alive.",
     .demo = 4},
    {.names = {"protobuf", "JSON", "YAML", "base64", "gateway", "JSON gateway"},
     .brief = "the binary encoding of etcd's API",
     .meaning =
	 "Protobuf is the binary encoding of gRPC messages and of most stored Kubernetes objects. "
	 "These messages and objects can also be represented as text, in JSON or YAML. etcd's JSON "
	 "gateway serves the API over HTTP, with keys and values in base64."},
    {.names = {"TLS", "CA", "certificate", "PEM", "handshake", "common name"},
     .brief = "encrypts and authenticates connections",
     .meaning =
	 "TLS encrypts a connection. In the TLS handshake, the server presents a certificate (a "
	 "PEM file) signed by a certificate authority (CA). The client may also present one. etcd "
	 "can use a client certificate's common name as the user name."},
    {.names = {"authentication", "RBAC", "permission", "credentials", "auth token", "auth revision",
	       "root"},
     .brief = "users, roles and permissions",
     .meaning =
	 "Once `auth enable` has turned authentication on, a client exchanges its credentials for "
	 "an auth token. A user's roles grant permissions on key ranges, and the root role grants "
	 "all permissions. The auth revision counts changes to users and roles."},
};

const struct glossary_section glossary_clients = {
    .title = "Clients and the API",
    .words = words,
    .count = sizeof words / sizeof *words,
};

/* Selects the requests of one client or key prefix, for `follow`. */
#ifndef RPC_FOLLOW_H
#define RPC_FOLLOW_H

#include "etcd/api/request.h"

/* Returns true if `word` names the client. "c3-worker" is named by itself, "c3" and "worker". */
bool client_is_named(const char *client, struct bytes word);
/* Returns true if a get, put, del or txn may concern a key with the prefix.  Both branches of a txn
 * count. */
bool request_touches_prefix(const struct request *r, struct bytes prefix);
/* Both return true if `word` is empty, names the client (which may be NULL), or is a prefix of a
 * key concerned. */
bool follows_keys(struct bytes word, const char *client, struct key_range keys);
bool follows_request(struct bytes word, const char *client, const struct request *r);

#endif

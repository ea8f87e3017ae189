/* Converts a real client's request to text in etcdctl's syntax, and back without loss.
 *
 *     get /registry/pods/ --prefix --limit=500 --count-only
 *     txn if mod(/a) = 0 then put /a 1 and put /b 2 else get /a
 *
 * Where etcdctl has no word for a field, the field's own name is the flag.  These words follow
 * `grpc MEMBER --` in a recording, so they are a format: etcdscope-serve(1) lists them.
 */
#ifndef RPC_WORDS_H
#define RPC_WORDS_H

#include "etcd/api/request.h"
#include "base/buf.h"
#include "base/heap.h"

/* The fields of etcdserverpb.WatchCreateRequest that a member uses. */
struct watch_create {
	struct key_range range;
	int64_t revision;
	bool prev_kv, no_put, no_delete, progress_notify;
	int64_t stream; /* the number of the first watcher of its stream; 0: it is the first */
};

/* Appends any bytes as one word that a script reads back unchanged. */
void rpc_put_word(struct buf *out, struct bytes word);
/* These append a client's request as text, without its user. */
void rpc_put_request(struct buf *out, const struct request *r);
void rpc_put_watch(struct buf *out, const struct watch_create *w);
/* Appends a request for display: long or binary values appear as their sizes, passwords are
 * omitted, and a long text is truncated. */
void rpc_put_brief(struct buf *out, const struct request *r);
/* Appends a summary of a response, without a newline: "2 of 7 keys at revision 9". */
void rpc_put_outcome(struct buf *out, const struct response *r);

/* These parse n words into a zeroed struct, and copy its strings into the heap.  On invalid input
 * they return false and append a message to `err`. */
bool rpc_read_request(struct request *r, const struct bytes *words, size_t n, struct heap *h,
		      struct buf *err);
bool rpc_read_watch(struct watch_create *w, const struct bytes *words, size_t n, struct heap *h,
		    struct buf *err);

#endif

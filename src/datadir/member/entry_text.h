/* An entry of a real log in words, as near as can be to the etcdctl command that has caused it. */
#ifndef DATADIR_ENTRY_TEXT_H
#define DATADIR_ENTRY_TEXT_H

#include "etcd/api/request.h"
#include "base/buf.h"
#include "base/heap.h"

/* Appends one line without its newline, safe for a terminal.  It never shows a password or a token.
 * type is raft's: 0 normal, else a change of the configuration.  With `whole` values are not
 * shortened, and the YAML of Kubernetes' objects follows in further lines. */
void entry_put_text(struct buf *out, uint64_t type, struct bytes payload, bool whole);
/* As text_word, but letters beyond ASCII stay letters. */
void word_put_readable(struct buf *out, struct bytes word);
/* A value as one short word: itself, its beginning and size, or "<Pod, 2.9 kB>". */
void value_put_short(struct buf *out, struct bytes value);
/* Is the payload of a normal entry a request of API v2? */
bool entry_is_v2(struct bytes payload);
/* Does the entry tell the name of a member?  The strings of m are made in the heap. */
bool entry_names_member(uint64_t type, struct bytes payload, struct member_info *m, struct heap *h);
/* The cluster version that an entry sets, as 10 * major + minor; 0: it sets none. */
uint32_t entry_cluster_version(uint64_t type, struct bytes payload);
/* Does the entry hold a request that may change the store, but that request_decode rejects?  Empty
 * entries, requests of API v2 and what members tell each other do not.  The heap is scratch space. */
bool entry_is_undecodable(uint64_t type, struct bytes payload, struct heap *h);

#endif

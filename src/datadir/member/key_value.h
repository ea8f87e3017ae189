/* A row of the bucket `key`: a revision, and the KeyValue that is stored under it. */
#ifndef DATADIR_KEY_VALUE_H
#define DATADIR_KEY_VALUE_H

#include "etcd/api/kv.h"
#include "base/heap.h"

enum { REVISION_BYTES = 17 }; /* a deletion has one more */

/* Points into the bytes from which it was read. */
struct key_value {
	struct revision rev;
	bool deleted;
	struct bytes key, value; /* no key: a restore has raised the revision with this row */
	int64_t create, version, lease;
	bool inherits_lease; /* a put in a WAL kept the key's lease, which the WAL does not show */
};

uint64_t read_be64(const char *p);
bool revision_read(struct bytes b, struct revision *rev);
void revision_write(char out[REVISION_BYTES], struct revision rev);

/* Returns what is wrong with the row, or NULL.  It does not touch the bytes of the key's value. */
const char *key_value_read(struct key_value *kv, struct bytes row_key, struct bytes row_value);
/* A copy in the form that responses and printers have. */
const struct row *key_value_row(const struct key_value *kv, struct heap *h);
/* Its numbers alone. */
struct row_head key_value_head(const struct key_value *kv);

#endif

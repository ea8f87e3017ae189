/* What Kubernetes stores in etcd, as objects that one can read.
 *
 * A stored value is `k8s\0` and a protobuf envelope (built-in kinds), plain JSON (custom
 * resources), or `k8s:enc:` and ciphertext.  An object is the tree that `kubectl get -o json`
 * prints (kube/object/tree.h).  One table of fields, kube/object/fields.def, is walked in both directions.
 */
#ifndef OBJECT_OBJECT_H
#define OBJECT_OBJECT_H

#include "kube/object/tree.h"

#define OBJECT_MAGIC BYTES("k8s\0")

enum object_form {
	OBJECT_NONE, /* not a value of Kubernetes */
	OBJECT_PROTOBUF,
	OBJECT_JSON,
	OBJECT_ENCRYPTED,
};

/* What the beginning of a value says.  The slices point into the value. */
struct object_head {
	enum object_form form;
	struct bytes api_version, kind;	 /* of protobuf and JSON */
	struct bytes provider, key_name; /* of an encrypted value: aescbc, key1 */
};

/* Allocates nothing.  Of protobuf and ciphertext the first 128 bytes are enough. */
struct object_head object_head(struct bytes value);
/* Is it an object that object_decode cannot read although it is intact: encrypted, or in CBOR? */
bool object_is_opaque(struct bytes value);
/* Appends "Pod" or "encrypted (aescbc)", safe for a terminal.  False: OBJECT_NONE. */
bool object_put_kind(struct buf *out, struct bytes value);
/* The same with the size: "Pod, 2.9 kB". */
bool object_put_summary(struct buf *out, struct bytes value);
/* spec.renewTime of a Lease in microseconds since 1970; allocates nothing.  False: there is none. */
bool object_renew_time(struct bytes value, int64_t *us);

/* The object in a value; the caller frees it with cJSON_Delete.  A mod_revision above 0 becomes
 * metadata.resourceVersion.  NULL: `note` says why (no object, encrypted, damaged at byte N).  Beside
 * an object, `note` says that it has unknown fields, which are in it by number.
 * If `note` is NULL they are left out. */
cJSON *object_decode(struct bytes value, int64_t mod_revision, struct buf *note);
/* Appends the value that kube-apiserver stores: without resourceVersion, and as JSON if the table
 * lacks the kind.  Fields that are unknown or of the wrong type are left out. */
void object_encode(struct buf *out, const cJSON *object);
/* A copy of the object as it would come back from the store, for the caller. */
cJSON *object_normalized(const cJSON *object);

/* Append a tree as `kubectl get -o yaml` and `-o json` print it, with the last newline. */
void object_put_yaml(struct buf *out, const cJSON *tree);
void object_put_json(struct buf *out, const cJSON *tree);
/* Appends JSON on one line, keys sorted, without a newline. */
void object_put_compact_json(struct buf *out, const cJSON *tree);

/* Appends a value as YAML, managedFields included.  The note of object_decode stands before it as a
 * comment, or alone if the value is encrypted or damaged.  False: OBJECT_NONE, nothing appended. */
bool object_put_value(struct buf *out, struct bytes value, int64_t mod_revision);

#endif

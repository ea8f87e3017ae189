/* What the files of this folder share. */
#ifndef APISERVER_PRIVATE_H
#define APISERVER_PRIVATE_H

#include "kube/apiserver/apiserver.h"
#include "kube/machinery/http.h"

typedef void continuation(struct process *p, struct operation *op);

/* The part of a list that a request asks for. */
struct page {
	const char *prefix; /* of the keys in etcd */
	const char *after;  /* the last key before it, without the prefix; NULL: none */
	int64_t revision;   /* 0: the newest */
	int64_t limit;	    /* 0: none */
};

/* A request that is being served.  While it waits, a copy of it lies in the heap. */
struct operation {
	const struct exchange *x; /* NULL: the server's own */
	const struct kube_request *request;
	enum kind kind;
	const char *name;
	const char *key; /* in etcd */
	continuation *next;
	continuation *failed; /* when etcd gives an error; NULL: the client gets that */
	const struct response *response;
	const struct object *current; /* the version to compare with; NULL: the key is absent */
	bool confirmed;		      /* etcd has said so, not the cache */
	bool reads_current;	      /* the range under way is to find it */
	bool unmanaged;		      /* a second try, without managedFields */
	struct bytes value;	      /* to put */
	enum lease_use lease_use;
	int waited_ms;		 /* for the cache */
	const char *address;	 /* allocated for a new Service */
	const char *old_address; /* to release, because the Service becomes an ExternalName */
	const struct page *page;
	const struct object *definition; /* a CustomResourceDefinition that is being deleted */
	const struct map *instances;	 /* its remaining objects */
	continuation *emptied;		 /* when none remain */
};

static inline struct apiserver *server_of(const struct process *p)
{
	return p->state;
}

/* respond.c: each ends the operation. */
void respond(struct process *p, const struct operation *op, struct answer a);
void respond_object(struct process *p, const struct operation *op, int code,
		    const struct object *o);
void respond_status(struct process *p, const struct operation *op, int code, const char *reason,
		    const char *message);
void respond_storage_error(struct process *p, const struct operation *op,
			   enum kube_storage_error cause, int code, const char *reason,
			   const char *message);
void respond_not_found(struct process *p, const struct operation *op);
void respond_conflict(struct process *p, const struct operation *op, const char *why);
void respond_forbidden(struct process *p, const struct operation *op, const char *why);
/* With the error of op->response. */
void respond_etcd_error(struct process *p, const struct operation *op);
/* `deployments.apps "web"` */
const char *respond_subject(const struct process *p, const struct operation *op);

/* transformer.c */
struct plaintext {
	struct bytes value;
	enum kube_storage_error error;
	bool stale; /* it was not written with the current key */
};
/* The API server's words for a plaintext's error. */
const char *transform_error_text(enum kube_storage_error error);
/* Encrypts `value` in place if the server's configuration asks for it. */
void transform_to_storage(struct process *p, const struct resource *r, struct buf *value);
/* The result points into `value` or into `room`, which the caller frees. */
struct plaintext transform_from_storage(const struct process *p, const struct resource *r,
					struct bytes value, struct buf *room);

/* peek.c: returns the current cluster-scoped object without a request to etcd, or NULL. */
const struct object *peek_object(struct process *p, const struct resource *r, const char *name);

/* The store that peek_object reads. */
const struct mvcc *peek_store(const struct process *p);

/* custom.c */
/* Gives a new or changed CustomResourceDefinition its defaults and status. */
void custom_establish(const struct process *p, cJSON *definition);
/* Like codec_encode, but converts a custom resource to its storage version first. */
struct bytes encode_in_storage_version(struct process *p, const struct resource *r,
				       const cJSON *object);
/* Whether the resource is a custom one whose status is an ordinary field. */
bool custom_has_plain_status(struct process *p, const struct resource *r);
/* Deletes the objects of the definition op->current, then continues with `next`. */
void custom_delete_instances(struct process *p, struct operation *op, continuation *next);

/* codec.c */
/* "/registry/pods/default/web"; with an empty name, the prefix. */
const char *codec_key(const struct process *p, const struct resource *r, const char *ns,
		      const char *name);
struct bytes codec_encode(struct process *p, const struct resource *r, const cJSON *tree);
/* NULL: the value is no object of the resource. */
const struct object *codec_decode(struct process *p, const struct resource *r,
				  struct stored stored);
/* Responds that codec_decode rejects the value.  `context` precedes the reason. */
void codec_respond_unreadable(struct process *p, const struct operation *op, struct bytes value,
			      const char *context);
/* What op->value is at that revision. */
const struct object *codec_written(struct process *p, const struct operation *op, int64_t revision);
/* Would putting op->value change nothing? */
bool codec_is_stored(const struct process *p, const struct operation *op);
/* What the cache has for a key of etcd, or NULL. */
const struct object *codec_cached(const struct process *p, const struct resource *r,
				  struct bytes key);
/* The readable objects of a range. */
const struct map *codec_decode_all(struct process *p, const struct resource *r,
				   const struct range_response *range);

/* etcd.c: each goes on with `next` when etcd has answered. */
/* Reads op->key into op->current. */
void etcd_get(struct process *p, struct operation *op, continuation *next);
void etcd_range(struct process *p, struct operation *op, struct range_request range,
		continuation *next);
/* If the key is still op->current: put op->value, or delete it.  Afterwards op->current is what was
 * put, or what the key holds if the compare has failed (not after a create). */
void etcd_put(struct process *p, struct operation *op, continuation *next);
void etcd_delete(struct process *p, struct operation *op, continuation *next);
/* Goes on after a time, without asking. */
void etcd_wait(struct process *p, struct operation *op, int64_t ms, continuation *next);
struct key_range etcd_prefix(const struct process *p, const char *prefix);
/* Returns the address of the etcd that overrides the main one for the kind; 0 if none does. */
uint8_t etcd_override(const struct process *p, enum kind kind);
/* In whose name the calls are made. */
const char *etcd_writer(const struct process *p, const struct operation *op);

/* cacher.c */
/* NULL: the kind has none, or it has not listed yet. */
const struct cacher *cacher_of(const struct process *p, enum kind kind);
/* The objects as they were at a revision.  False: the cache does not have that, or not yet. */
bool cacher_snapshot(const struct process *p, enum kind kind, int64_t revision,
		     const struct map **objects);
/* Starts all caches, and the watch that tells them of compactions. */
void cachers_start(struct process *p);
/* Starts those again whose watch etcd has refused for too long. */
void cachers_check(struct process *p);
void cacher_watch(struct process *p, struct operation *op);

/* page.c */
/* Returns the message of a bad request, or NULL. */
const char *page_read(const struct process *p, const struct kube_request *r, struct page *page);
/* For the page behind that key.  The revision -1 stands for the newest. */
const char *page_token(const struct process *p, int64_t revision, const char *after);

/* admission.c: gives a new object what the server adds.  False: it has been refused. */
bool admit(struct process *p, const struct operation *op, cJSON *object);

/* service.c */
/* Chooses a Service's address and node ports, or keeps the old ones.  False: it has been refused. */
bool service_complete(struct process *p, const struct operation *op, cJSON *service);
/* In the heap; NULL: it has none. */
const char *service_address(const struct process *p, const cJSON *service);
/* Creates the IPAddress of op->address, then goes on. */
void service_allocate(struct process *p, struct operation *op, continuation *next);
void service_release(struct process *p, const char *address);
/* Deletes what a deleted Service leaves behind. */
void service_deleted(struct process *p, const struct operation *op);

/* rules.c */
/* Does a list or watch ask for the object? */
bool rules_selects(const struct kube_request *r, const struct object *o);
/* Notes in managedFields what the client has changed. */
void rules_track_fields(const struct process *p, const struct operation *op, cJSON *object);
/* Validates the object and makes it op->value.  False: it has been refused. */
bool rules_accept(struct process *p, struct operation *op, const cJSON *object);
/* Why the uid or resourceVersion of the request's body forbids the write; NULL: they do not. */
const char *rules_conflict(const struct process *p, const struct operation *op);
/* Is a deleted object held back by nothing any more? */
bool rules_may_go(const cJSON *object);

/* The verbs, a file each. */
continuation serve_get, serve_health, serve_list, serve_create, serve_update, serve_delete;
/* Removes the key of op->current, whatever its finalizers say. */
continuation delete_key;

#endif

/* What etcdctl prints for an answer, in its forms (etcd: etcdctl/ctlv3/command/printer*.go).  All
 * append to out. */
#ifndef PRINT_PRINT_H
#define PRINT_PRINT_H

#include "etcd/api/schema.h"
#include "shell/output/output_parts.h"

enum print_format {
	FORMAT_SIMPLE,
	FORMAT_JSON,
	FORMAT_FIELDS,
	FORMAT_TABLE,
	FORMAT_PROTOBUF,
	FORMAT_UNKNOWN
};

enum print_format print_format_of(struct bytes name);

/* The flags of a command that decide how its response is printed. */
struct print_flags {
	enum print_format format;
	bool hex, value_only;
	bool keys; /* lease timetolive --keys */
};

struct print_options {
	struct print_flags flags;
	unsigned version; /* of etcdctl (etcd/api/version.h) */
	int64_t id;	  /* move-leader: the leader before; revoke, keep-alive: the lease */
	int64_t target;	  /* move-leader: whom to */
	/* Appends another form of a value in the simple format, or returns false; may be NULL. */
	bool (*put_value)(struct buf *out, struct bytes value);
	struct output_marker
	    *marker; /* gets the keys and values of the simple format; may be NULL */
};

/* An answer that is not an error, to the request req.  False: the form does not exist for this
 * command, and nothing was printed. */
bool print_response(struct buf *out, const struct response *r, const struct request *req,
		    const struct print_options *o);

void print_simple(struct buf *out, const struct response *r, const struct request *req,
		  const struct print_options *o);
void print_json(struct buf *out, const struct response *r, const struct print_options *o);
bool print_fields(struct buf *out, const struct response *r, const struct print_options *o);
/* Users, roles and authentication. */
void print_auth(struct buf *out, const struct response *r, const struct request *req);

/* Answers of several endpoints; names as typed.  r[i] NULL: that one failed and is left out. */
struct endpoint_answers {
	size_t n;
	const struct bytes *names;
	const struct response *const *r;
	const int64_t *took_ms; /* of health */
	unsigned version;	/* of etcdctl */
	bool hex;
};
void print_endpoint_status(struct buf *out, const struct endpoint_answers *a, enum print_format f);
void print_endpoint_hash(struct buf *out, const struct endpoint_answers *a, enum print_format f);
/* Healthy: its answer is no error.  errors[i]: text of what is wrong, "" if nothing. */
void print_endpoint_health(struct buf *out, const struct endpoint_answers *a,
			   const char *const *errors, enum print_format f);

/* One response of a watch: events, a progress notification (no events), or a cancellation. */
struct watch_output {
	struct response_header header;
	const struct event *events;
	size_t nevents;
	const char *canceled; /* the reason; NULL: the watch continues */
	int64_t compact_revision;
};
/* Prints it as `etcdctl watch` does, in the simple, json or fields format. */
void print_watch(struct buf *out, const struct watch_output *w, const struct print_options *o);
/* The json format in parts, for events that are not all in memory.  Positions count from 0, and the
 * last part does not read w->events. */
void print_watch_json_begin(struct buf *out, const struct response_header *header);
void print_watch_json_event(struct buf *out, const struct event *e, size_t position);
void print_watch_json_end(struct buf *out, const struct watch_output *w, unsigned version);

/* Pieces that the files share. */
void print_simple_row(struct buf *out, const struct row *row, const struct print_options *o);
/* Does the client library hand it on in a struct of its own, without the parts of the message? */
bool print_is_flat(const struct response *r);
/* Any message in these forms; prefix stands before the name of each field. */
void print_message_json(struct buf *out, const struct schema *s, const void *from);
void print_message_fields(struct buf *out, const struct schema *s, const void *from,
			  const char *prefix, const struct print_options *o);

/* The two generations of the library tablewriter. */
enum table_style {
	TABLE_ASCII,   /* long cells are wrapped */
	TABLE_UNICODE, /* box-drawing characters; cells are trimmed, and stay on one line */
};

/* Returns the style of that version of etcdctl and etcdutl. */
enum table_style table_style_of(unsigned version);
/* A table as tablewriter draws it: cells right-aligned, titles centred.  ncells is a multiple of
 * ncolumns, the first row holds the titles. */
void print_table(struct buf *out, enum table_style style, const struct bytes *cells, size_t ncells,
		 size_t ncolumns);
void print_member_table(struct buf *out, enum table_style style, const struct response *r);

#endif

/* The state of one run of kubectl, and the functions with which its verbs are written.
 *
 * Nearly every verb finds some objects and then does one thing to each.  It is written as steps.  A
 * step may send one request and name the step that gets the reply; if it does not, the next object
 * has its turn:
 *
 *   begin -> kubectl_each(visit, then):  visit -> request -> step ... ;  visit ... ;  then
 *
 * While a request is in flight, this struct and all that it points to are in the world's heap, and
 * are immutable.  The user can therefore step back into the middle of a command.
 */
#ifndef KUBECTL_KUBECTL_H
#define KUBECTL_KUBECTL_H

#include "shell/account/error_cause.h"
#include "base/vec.h"
#include "kube/machinery/request.h"
#include "commands/kubectl/printers/table.h"
#include "kube/strategy/boundary.h"

struct kubectl;
struct shell;
struct job;
struct parsed;
struct world;

typedef void kubectl_step(struct kubectl *k);

/* The wordings with which kubectl reports that targets_await has timed out. */
enum timeout_message { TIMEOUT_NAMES_OBJECT, TIMEOUT_PLAIN, TIMEOUT_NOT_SYNCED };

struct verb {
	const char *name;	 /* "create deployment" */
	const char *usage;	 /* what follows the name */
	const char *summary;	 /* NULL: it only groups other verbs */
	const char *flags;	 /* the flags' names, separated by spaces; NAME! is required */
	const char *manager;	 /* the default writer name in managedFields */
	const char *done;	 /* the word that reports success, such as "created" */
	bool typed;		 /* its JSON has the field order of Go's structs */
	bool names_service_type; /* its errors say "failed to create NodePort service" */
	enum timeout_message timeout_message;
	kubectl_step *begin;
};

/* An object, or all objects of a resource in a namespace. */
struct target {
	const struct resource *resource;
	const char *ns;		      /* the namespace; "": it has none, or all are meant */
	const char *name;	      /* NULL: all */
	const char *file;	      /* the file that names it; NULL: the command line does */
	const cJSON *manifest;	      /* the desired object */
	const cJSON *object;	      /* what the server has; NULL before it was fetched */
	const struct target *earlier; /* the previous target in the list k->collected */
};

/* The codes of replies that kubectl tells apart; 0 is a request that it refuses to send. */
enum {
	HTTP_BAD_REQUEST = 400,
	HTTP_FORBIDDEN = 403,
	HTTP_NOT_FOUND = 404,
	HTTP_GONE = 410,
	HTTP_TOO_LARGE = 413,
	HTTP_INVALID = 422
};

#define KUBECTL_CONTEXT "local"
#define CHANGE_CAUSE "metadata.annotations[kubernetes.io/change-cause]"

struct failure; /* errors.c */
struct piped;	/* run.c */

/* Memory that lasts until the run next waits. */
struct kubectl_scratch {
	VEC(cJSON *) trees;
	VEC(struct buf *) texts;
};

struct kubectl {
	/* These are set again whenever the run resumes. */
	struct shell *shell; /* for command_warn */
	struct world *w;
	const char *writer; /* the NAME of `as NAME`, or NULL */
	struct buf *out;
	struct kubectl_scratch *scratch;

	const struct kubectl_offline *offline; /* NULL: it talks to the simulated API server */
	const struct verb *verb;
	const cJSON *flags; /* a list of values for each name */
	const char *const *args;
	size_t nargs, dash;	    /* the numbers of all arguments, and of those before "--" */
	const struct parsed *typed; /* the line with its block; in the first step only */
	struct bytes input;	    /* from a pipe, in the first step only; else p is NULL */
	const struct piped *piped;  /* output so far for the next kubectl of a pipeline */
	const struct resource *const *custom; /* custom resources, discovered at the start */
	size_t ncustom;

	/* The targets of kubectl_each, and the current one. */
	const struct target *targets, *target;
	size_t ntargets;
	const struct target
	    *outer; /* earlier targets, put aside by a verb that visits others for them */
	size_t nouter;
	const cJSON *pending;		/* of drain: the errors of each node that it gave up */
	const struct target *collected; /* the target collected last, or NULL */
	kubectl_step *next, *visit, *then;
	kubectl_step
	    *first;	   /* parses the line; the next kubectl of a pipeline starts with it too */
	kubectl_step *got; /* the step that follows targets_get */
	/* The 404 of targets_get, while it checks the namespace. */
	const struct kube_reply *missing;
	const cJSON
	    *watched; /* the one object that `get -w` names, as its first request found it */

	struct kube_request request; /* the latest request */
	const struct kube_reply *reply;
	uint64_t ticket;	/* identifies the request in flight; 0: there is none */
	int64_t pause_ms;	/* the delay before the next step */
	int64_t deadline_ms;	/* the time at which waits and watches end; 0: never */
	int64_t first_revision; /* of a raw watch */
	bool (*is_met)(struct kubectl *k, const cJSON *object); /* the condition of targets_await */
	bool awaits_deletion; /* that condition is `wait --for=delete` */

	/* Unsimulated features of all objects, and of those written. */
	boundary_gaps gaps_seen, gaps_written;
	bool has_unread_text; /* a manifest or a patch continues after its document */
	const struct failure *failures;
	struct error_cause cause; /* the cause of the last error that has one */
	bool stopped, warned;
	bool single, several_kinds;	   /* one object was named; more than one resource */
	bool across_namespaces;		   /* -A, and the first resource has namespaces */
	size_t printed;			   /* the number of objects printed so far */
	const struct table_widths *widths; /* of a watch's table */
};

/* --- memory and flags (state.c) */

/* Returns an empty scratch buffer.  Scratch memory is freed when the run next waits. */
struct buf *kubectl_buf(struct kubectl *k);
/* Makes `tree` scratch memory, and returns it. */
cJSON *kubectl_own(struct kubectl *k, cJSON *tree);
/* Returns a formatted string in scratch memory. */
const char *kubectl_format(struct kubectl *k, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Returns `text` quoted as by Go's %q, in scratch memory. */
const char *kubectl_quote(struct kubectl *k, const char *text);
/* Returns a scratch array of the parts of `text` between the separators. */
cJSON *kubectl_split(struct kubectl *k, const char *text, char between);
/* These return copies in the world's heap, which stay valid while the run waits. */
const void *kubectl_keep(struct kubectl *k, const void *p, size_t n);
const char *kubectl_keep_text(struct kubectl *k, const char *text);
const cJSON *kubectl_keep_tree(struct kubectl *k, const cJSON *tree);

/* Returns true if the flag was given, with any value. */
bool kubectl_has(const struct kubectl *k, const char *flag);
/* Returns the flag's last value, or "" if it was not given. */
const char *kubectl_flag(const struct kubectl *k, const char *flag);
/* Returns the last value of a boolean, integer or duration flag (in milliseconds), or `fallback` if
 * it was not given. */
int64_t kubectl_number(const struct kubectl *k, const char *flag, int64_t fallback);
/* Returns the value of a boolean flag, or false if it was not given. */
bool kubectl_on(const struct kubectl *k, const char *flag);
/* Returns a scratch array of all the flag's values, split at commas. */
cJSON *kubectl_list(struct kubectl *k, const char *flag);
/* Returns the namespace of -n, else that of the context, else "default". */
const char *kubectl_namespace(const struct kubectl *k);

/* Returns the current time for ages, in microseconds since 1970. */
int64_t kubectl_now_us(const struct kubectl *k);

/* If --record was given, stores the command line in the object's CHANGE_CAUSE. */
void kubectl_record(struct kubectl *k, cJSON *object);

enum dry_run { DRY_RUN_NONE, DRY_RUN_CLIENT, DRY_RUN_SERVER, DRY_RUN_WRONG };
/* Returns the mode of --dry-run, or DRY_RUN_WRONG if its value is invalid. */
enum dry_run kubectl_dry_run(const struct kubectl *k);

/* These return names such as "deployments.apps" and "deployment.apps/web", in scratch memory. */
const char *kubectl_plural(struct kubectl *k, const struct resource *r);
const char *kubectl_name(struct kubectl *k, const cJSON *object);

/* Adds a copy of a target to those for the next kubectl_each. */
void kubectl_collect(struct kubectl *k, struct target target);
/* Moves the collected targets to k->targets, and schedules `visit` for each, followed by `then`.
 * Both may be NULL. */
void kubectl_each(struct kubectl *k, kubectl_step *visit, kubectl_step *then);

/* Moves the collected targets to k->outer. */
void kubectl_put_aside(struct kubectl *k);

/* --- built-in and custom resources (discovery.c) */

/* Asks the cluster, if there is one, for its custom resources. */
void kubectl_discover(struct kubectl *k);
/* These return a built-in or custom resource by index or by name, or NULL if there is none. */
const struct resource *kubectl_resource_at(const struct kubectl *k, size_t i);
const struct resource *kubectl_resource_named(const struct kubectl *k, struct bytes name);

/* --- advisory notes (advice.c) */

/* Records what is not simulated about the objects in k->reply. */
void kubectl_find_gaps(struct kubectl *k);
/* Appends the notes of a finished run, and keeps them for `why`. */
void kubectl_put_advice(struct kubectl *k, struct buf *out);

/* --- errors (errors.c).  They are recorded, and printed at the end.  The first five functions
 * return false. */

/* Records an error; the run continues. */
bool kubectl_error(struct kubectl *k, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* These record an error and stop the run; kubectl_usage also points to the help. */
bool kubectl_fail(struct kubectl *k, const char *format, ...) __attribute__((format(printf, 2, 3)));
bool kubectl_usage(struct kubectl *k, const char *text);
/* Stops the run with a message that has no "error: " prefix. */
bool kubectl_fail_plainly(struct kubectl *k, const char *text);
/* Stops the run with the error that `what` is not simulated. */
bool kubectl_lacks(struct kubectl *k, const char *what);
/* If k->reply is a failure, records it with `context` before its message, and returns true. */
bool kubectl_refused(struct kubectl *k, const char *context);
/* Stops the run with the error that no API server listens. */
void kubectl_no_server(struct kubectl *k);
/* Returns a prefix such as `error when creating "web.yaml": `, or "" if the target is not from a
 * file. */
const char *kubectl_when(struct kubectl *k, const char *doing);
/* Returns Go's error text for the failed reply, and records its cause. */
const char *kubectl_reply_text(struct kubectl *k);
/* Returns Go's error text for a request to `path` that reached no server. */
const char *kubectl_no_answer(struct kubectl *k, const char *method, const char *path, int code);
/* Removes all recorded errors, and returns their texts as one. */
const char *kubectl_take_errors(struct kubectl *k);
/* Appends the recorded errors as kubectl prints them, oldest first and without a final newline. */
void kubectl_put_errors(struct kubectl *k, struct buf *out);
/* Returns N of --server=apiserver-N, or 0 for any server. */
unsigned kubectl_server(const struct kubectl *k);
/* Returns that server's HOST:PORT. */
const char *kubectl_address(struct kubectl *k);

/* --- requests (request.c) */

#define ROLES_NOT_SIMULATED "what roles allow is not simulated: they are stored, and have no effect"

/* Returns true if Kubernetes is on or the run is offline.  Otherwise stops the run and returns
 * false. */
bool kubectl_has_cluster(struct kubectl *k);
/* Sends a request for the current target, with the options from the flags; `next` then runs with
 * k->reply.  If request.resource is set, the request is for that resource instead, by default in
 * the target's namespace. */
void kubectl_ask(struct kubectl *k, struct kube_request request, kubectl_step *next);
/* Calls kubectl_ask with a request that patches the current target. */
void kubectl_patch(struct kubectl *k, const cJSON *patch, kubectl_step *next);
/* Asks for the changes since the last reply, a list or a watch, until k->deadline_ms. */
void kubectl_watch(struct kubectl *k, kubectl_step *next);

/* The first step: parses k->typed and starts its verb (command.c). */
kubectl_step kubectl_begin;
/* Runs steps until the run waits or ends (run.c). */
void kubectl_run(struct shell *s, struct job *j, struct kubectl k);

#endif

/* One run of kubectl, as the files of its verbs see it.
 *
 * Nearly every verb finds some objects and then does one thing to each.  It is written as steps.  A
 * step may send one request and name the step that gets the reply; if it does not, the next object
 * has its turn:
 *
 *   begin -> kubectl_each(visit, then):  visit -> request -> step ... ;  visit ... ;  then
 *
 * While a request is under way this struct lies in the world's heap, with all that it points to, and
 * never changes.  So a person can step back into the middle of a command.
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

struct verb {
	const char *name;    /* "create deployment" */
	const char *usage;   /* what follows the name */
	const char *summary; /* NULL: it only groups other verbs */
	const char *flags;   /* their names, with blanks between; NAME! is required */
	const char *manager; /* for managedFields */
	const char *done;    /* "created" */
	bool typed;	     /* it works on the structs of Go, whose order its JSON has */
	kubectl_step *begin;
};

/* An object, or all objects of a resource in a namespace. */
struct target {
	const struct resource *resource;
	const char *ns;		      /* "": it has none, or all are meant */
	const char *name;	      /* NULL: all */
	const char *file;	      /* that names it; NULL: the command line does */
	const cJSON *manifest;	      /* what it shall be */
	const cJSON *object;	      /* what the server has; NULL before it was fetched */
	const struct target *earlier; /* among the collected ones */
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
	/* These are set anew whenever the run goes on. */
	struct world *w;
	const char *writer; /* after `as NAME`; else NULL */
	struct buf *out;
	struct kubectl_scratch *scratch;

	const struct kubectl_offline *offline; /* NULL: it talks to the simulated API server */
	const struct verb *verb;
	const cJSON *flags; /* a list of values for each name */
	const char *const *args;
	size_t nargs, dash;	    /* all of them, and those before a -- */
	const struct parsed *typed; /* the line with its block; in the first step only */
	struct bytes input;	    /* from a pipe, in the first step only; else p is NULL */
	const struct piped *piped;  /* output so far for the next kubectl of a pipeline */
	const struct resource *const *custom; /* discovered at the start */
	size_t ncustom;

	const struct target *targets, *target; /* of kubectl_each; the one whose turn it is */
	size_t ntargets;
	const struct target
	    *outer; /* earlier targets, put aside by a verb that visits others for them */
	size_t nouter;
	const cJSON *pending;		/* of drain: the errors of each node that it gave up */
	const struct target *collected; /* the last one */
	kubectl_step *next, *visit, *then;
	kubectl_step
	    *first;	   /* parses the line; the next kubectl of a pipeline starts with it too */
	kubectl_step *got; /* of targets_get */
	const struct kube_reply *missing; /* its 404, while it asks for the namespace */

	struct kube_request request; /* the last one */
	const struct kube_reply *reply;
	uint64_t ticket;	/* 0: no request is under way */
	int64_t pause_ms;	/* before the next step */
	int64_t deadline_ms;	/* of waiting and watching; 0: none */
	int64_t first_revision; /* of a raw watch */
	bool (*is_met)(struct kubectl *k, const cJSON *object); /* of kubectl_await */

	boundary_gaps gaps_seen, gaps_written; /* of all objects, and of those that it wrote */
	const struct failure *failures;
	struct error_cause cause; /* of the last one that has any */
	bool stopped, warned;
	bool single, several_kinds;	   /* one object was named; more than one resource */
	bool across_namespaces;		   /* -A, and the first resource has namespaces */
	size_t printed;			   /* objects */
	const struct table_widths *widths; /* of a watch's table */
};

/* --- memory and flags (state.c) */

/* An empty text, and a tree that is taken over; both last until the run next waits. */
struct buf *kubectl_buf(struct kubectl *k);
cJSON *kubectl_own(struct kubectl *k, cJSON *tree);
const char *kubectl_format(struct kubectl *k, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Go's %q. */
const char *kubectl_quote(struct kubectl *k, const char *text);
/* The parts of a text as a list. */
cJSON *kubectl_split(struct kubectl *k, const char *text, char between);
/* Copies that last. */
const void *kubectl_keep(struct kubectl *k, const void *p, size_t n);
const char *kubectl_keep_text(struct kubectl *k, const char *text);
const cJSON *kubectl_keep_tree(struct kubectl *k, const cJSON *tree);

bool kubectl_has(const struct kubectl *k, const char *flag);
/* The last value; "" if the flag was not given. */
const char *kubectl_flag(const struct kubectl *k, const char *flag);
/* The same of a truth value, a number, or a duration in milliseconds. */
int64_t kubectl_number(const struct kubectl *k, const char *flag, int64_t fallback);
bool kubectl_on(const struct kubectl *k, const char *flag);
/* All values, cut at their commas. */
cJSON *kubectl_list(struct kubectl *k, const char *flag);
/* That of -n, or else of the context. */
const char *kubectl_namespace(const struct kubectl *k);

/* The time that ages are counted to, since 1970. */
int64_t kubectl_now_us(const struct kubectl *k);

/* With --record it notes the command line in the object, as the cause of the change. */
void kubectl_record(struct kubectl *k, cJSON *object);

enum dry_run { DRY_RUN_NONE, DRY_RUN_CLIENT, DRY_RUN_SERVER, DRY_RUN_WRONG };
enum dry_run kubectl_dry_run(const struct kubectl *k);

/* "deployments.apps" and "deployment.apps/web". */
const char *kubectl_plural(struct kubectl *k, const struct resource *r);
const char *kubectl_name(struct kubectl *k, const cJSON *object);

/* Adds a copy of a target to those for the next kubectl_each. */
void kubectl_collect(struct kubectl *k, struct target target);
/* The collected targets become k->targets.  Each gets its `visit`, and `then` follows; both may be NULL. */
void kubectl_each(struct kubectl *k, kubectl_step *visit, kubectl_step *then);

/* The collected targets become k->outer. */
void kubectl_put_aside(struct kubectl *k);

/* --- built-in and custom resources (discovery.c) */

/* Asks the cluster, if there is one, for its custom resources. */
void kubectl_discover(struct kubectl *k);
/* Like resource_served and resource_named, including custom resources. */
const struct resource *kubectl_resource_at(const struct kubectl *k, size_t i);
const struct resource *kubectl_resource_named(const struct kubectl *k, struct bytes name);

/* --- advisory notes (advice.c) */

/* Records what is not simulated about the objects in k->reply. */
void kubectl_find_gaps(struct kubectl *k);
/* Appends the notes of a finished run, and keeps them for `why`. */
void kubectl_put_advice(struct kubectl *k, struct buf *out);

/* --- errors (errors.c).  They are printed at the end; those that return bool return false. */

/* The run goes on. */
bool kubectl_error(struct kubectl *k, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* The run stops; kubectl_usage points to the help, too. */
bool kubectl_fail(struct kubectl *k, const char *format, ...) __attribute__((format(printf, 2, 3)));
bool kubectl_usage(struct kubectl *k, const char *text);
/* The run stops with a text that has no "error: " before it. */
bool kubectl_fail_plainly(struct kubectl *k, const char *text);
/* Something that kubectl has and this program has not. */
bool kubectl_lacks(struct kubectl *k, const char *what);
/* Is the reply a failure?  Then it is noted, with `context` before its message. */
bool kubectl_refused(struct kubectl *k, const char *context);
/* Notes that no API server listens. */
void kubectl_no_server(struct kubectl *k);
/* `error when creating "web.yaml": `, or nothing if the target is from no file. */
const char *kubectl_when(struct kubectl *k, const char *doing);
/* The failed reply as a Go error would say it. */
const char *kubectl_reply_text(struct kubectl *k);
/* The same for a request to a path that reached no server. */
const char *kubectl_no_answer(struct kubectl *k, const char *method, const char *path, int code);
/* Takes all errors back and returns their texts as one. */
const char *kubectl_take_errors(struct kubectl *k);
void kubectl_put_errors(struct kubectl *k, struct buf *out);
/* From 1 on as --server names it; 0: any. */
unsigned kubectl_server(const struct kubectl *k);
const char *kubectl_address(struct kubectl *k);

/* --- requests (request.c) */

/* Fails unless `kube on` has been typed. */
bool kubectl_has_cluster(struct kubectl *k);
/* Sends a request about the present target, with what the flags say; `next` finds k->reply.  A
 * request that names a resource is about that one, in the target's namespace unless it names another. */
void kubectl_ask(struct kubectl *k, struct kube_request request, kubectl_step *next);
void kubectl_patch(struct kubectl *k, const cJSON *patch, kubectl_step *next);
/* Asks for the changes since the last reply, a list or a watch, until k->deadline_ms. */
void kubectl_watch(struct kubectl *k, kubectl_step *next);

/* The first step: parses k->typed and starts its verb (command.c). */
kubectl_step kubectl_begin;
/* Runs steps until the run waits or ends (run.c). */
void kubectl_run(struct shell *s, struct job *j, struct kubectl k);

#endif

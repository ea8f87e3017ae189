/* What the files of the single commands have in common: starting requests, waiting, failing,
 * printing. */
#ifndef CMD_COMMAND_H
#define CMD_COMMAND_H

#include "shell/interpreter/job.h"
#include "shell/interpreter/syntax/parse.h"

/* etcdctl's exit statuses (etcd: etcdctl/ctlv3/command/error.go). */
enum exit_status {
	STATUS_OK = 0,
	STATUS_ERROR = 1,
	STATUS_BAD_CONNECTION = 2,
	STATUS_INVALID_INPUT = 3,
	STATUS_BAD_FEATURE = 4,
	STATUS_INTERRUPTED = 5,
	STATUS_BAD_ARGS = 128
};

/* Where the job that runs now prints. */
struct buf *command_out(struct shell *s);
/* The kinds of the parts of that output. */
struct output_parts *command_parts(struct shell *s);

#define WATCH_RANGE_IS_EMPTY "mvcc: watcher range is empty"
/* What a watcher was told, as a line: "w1: PUT a 1 (create 2 mod 2 version 1 lease 0)". */
void print_watch_note(struct buf *out, const struct watch_note *n, bool prev_kv);
/* Returns NULL for a watcher in the default format without filters.  Valid until the next one starts. */
struct watch_format *watch_format_of(const struct shell *s, uint32_t watcher);
/* Passes the text of `out` from offset `from` on through the watcher's filters, if it has any. */
void watch_filter(struct shell *s, uint32_t watcher, struct buf *out, struct output_parts *parts,
		  size_t from);
/* Cancels a watcher, or all those of the `watch -i` whose first one it is. */
void watch_end_command(struct shell *s, uint32_t first);

/* Prints "Error: " and the text, and ends the job.  The text is kept for `why`.  STATUS_BAD_ARGS,
 * STATUS_INVALID_INPUT and STATUS_BAD_FEATURE reject the arguments (shell_try): a command that may
 * fail so after it has changed the simulation must set j->acted first. */
void command_fail(struct shell *s, struct job *j, enum exit_status status, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
/* The same for bad arguments, as an expression that is false: `return command_refuse(...)`. */
#define command_refuse(s, j, ...) (command_fail(s, j, STATUS_BAD_ARGS, __VA_ARGS__), false)
/* The same with a text in the shell's scratch.message, which may hold any bytes. */
void command_fail_message(struct shell *s, struct job *j, enum exit_status status);
/* The same after parse_flags has failed with that message; it records the cause. */
void command_fail_flags(struct shell *s, struct job *j, const struct parsed *p);
/* Like command_fail, for a usage error in etcdscope's own words.  Its wording may change between
 * releases.  STATUS_BAD_ARGS from a command of the simulator counts as such an error anyway. */
void command_fail_own(struct shell *s, struct job *j, enum exit_status status, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
/* Records what the bytes of command_out from `from` on are, unless they are a response. */
void command_mark(struct shell *s, size_t from, enum output_kind kind);
/* The same for s->late. */
void command_mark_late(struct shell *s, size_t from, enum output_kind kind);
/* Prints the help of a command or a group, for the cluster's version. */
void command_put_help(struct shell *s, struct bytes name);
/* Prints a `note:` line after the command's output, bypassing filters: for a mistake that is not an
 * error. */
void command_note(struct shell *s, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/* Prints text that etcdctl or kubectl writes to standard error, other than its final error. */
void command_warn(struct shell *s, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/* Prints a `note:` line at once, as part of the command's output. */
void command_note_now(struct shell *s, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/* etcdctl's mustClientFromCmd: takes over --write-out, --hex, --endpoints and --command-timeout.
 * False: it has failed. */
bool command_client(struct shell *s, struct job *j, const struct parsed *p);

/* A new request in the world's heap, zeroed. */
struct request *command_request(struct shell *s, enum request_kind kind);
struct bytes command_keep(struct shell *s, struct bytes b); /* a copy in the world's heap */

/* Sends it to the job's endpoints (the client picks) or to one of them (index), adds the call to
 * the job's, and waits for all of them.  Then resume is called, with the answers in j->results. */
void command_call(struct shell *s, struct job *j, const struct request *req,
		  void (*resume)(struct shell *, struct job *));
/* The same for a keep-alive on a lease stream (streams.h); 0: on none. */
void command_call_on_stream(struct shell *s, struct job *j, const struct request *req,
			    uint32_t lease_stream, void (*resume)(struct shell *, struct job *));
/* The request gets no number rN. */
void command_call_unnumbered(struct shell *s, struct job *j, const struct request *req,
			     void (*resume)(struct shell *, struct job *));
/* A login before another call: it is sent without a user, and gets no rN. */
void command_call_login(struct shell *s, struct job *j, const struct request *req, size_t endpoint,
			void (*resume)(struct shell *, struct job *));
void command_call_endpoint(struct shell *s, struct job *j, const struct request *req,
			   size_t endpoint, void (*resume)(struct shell *, struct job *));
void command_wait(struct job *j, int64_t until_ms, void (*resume)(struct shell *, struct job *));
void command_end(struct job *j);

/* The request of the job's newest call. */
const struct request *command_asked(const struct shell *s, const struct job *j);
/* Prints an answer in the job's form, or the error that the form does not exist; ends the job. */
void command_print(struct shell *s, struct job *j, const struct response *r,
		   const struct request *req);
/* Is the answer an error?  Then it is printed, and the job has ended. */
bool command_failed(struct shell *s, struct job *j, const struct response *r,
		    enum exit_status status);
/* The usual end: the error, or the answer. */
void command_finish(struct shell *s, struct job *j);

/* Returns a copy of the response in which a member list has the URLs at which `serve` listens.  The
 * new list is allocated in `h`. */
struct response shell_with_served_urls(const struct shell *s, const struct response *r,
				       struct heap *h);
/* Makes a simulated member, or kine, the job's only endpoint.  Output names it as host:port. */
void command_use_endpoint(const struct shell *s, struct job *j, unsigned address);
/* Endpoints for commands that ask each of them: without --endpoints the default one.  With cluster:
 * every member. */
void command_each_endpoint(struct shell *s, struct job *j, bool all_members);

/* Fails the job, and returns true, if the request exceeds the client's send limit. */
bool command_too_large(struct shell *s, struct job *j, const struct request *req);
/* Prints a note that PREFIX NAME exists from that version on (help/versions.c). */
void command_hint_version(struct shell *s, const char *prefix, const char *name, unsigned since);
/* Parses a command's flags as the cluster's version of etcdctl does.  False: the version lacks the
 * command or a flag is wrong; what etcdctl says has been printed and the job has ended. */
bool command_parse(struct shell *s, struct job *j, const struct command_line *l, struct parsed *p);

/* The form that was asked for does not exist for this command. */
void command_no_form(struct shell *s, struct job *j);
/* Adds a job of its own to those in the background; it prints for itself. */
void shell_add_background(struct shell *s, struct job *j);
/* The job in the background that has this turn, and its place; NULL, bg.n: it has ended. */
const struct job *shell_job(const struct shell *s, uint64_t turn);
size_t shell_job_place(const struct shell *s, uint64_t turn);
/* Returns a job of the shell in a form that may be changed.  If that is a copy, it replaces j. */
struct job *shell_edit_job(struct shell *s, const struct job *j);

/* Reads "S2", an id or a URL; https and names without a scheme count too. 0: no such member. */
unsigned command_member(const struct world *w, struct bytes name);
/* Replaces an empty host, 0.0.0.0 or localhost in an address by 127.0.0.1, and drops the final slash of a
 * URL.  The result may point into storage. */
struct bytes command_resolve_localhost(struct bytes address, char storage[static 64]);
/* "S1 to S3", for an error message. */
const char *command_member_range(const struct world *w);
/* Like command_member, but fails the job if there is no such member. */
unsigned command_need_member(struct shell *s, struct job *j, struct bytes name);
/* Reads a list S1,S2,...; out[i]: member i + 1 is in it. */
bool command_members(struct shell *s, struct job *j, struct bytes list, bool out[MEMBERS_MAX]);
/* Checks the number of positional arguments of a command that is not etcdctl's; says its usage if
 * it is wrong. */
bool command_arguments(struct shell *s, struct job *j, const struct parsed *p, size_t least,
		       size_t most);

/* Ranges as clientv3 makes them. */
struct key_range command_prefix(struct shell *s, struct bytes prefix);
struct key_range command_from_key(struct shell *s, struct bytes key);

/* A lease id as etcdctl reads it: hexadecimal.  False: it has failed. */
bool command_lease(struct shell *s, struct job *j, struct bytes text, int64_t *id);

/* Steps and requests left running (settle.c), watchers. */
void shell_begin_step(struct shell *s, struct step_goal goal);
void shell_release_held(
    struct shell *s); /* an open command goes to the background; an open wait is dropped */
/* Sends SIGINT or SIGTERM to a command in the background, or to the held one.  It may free the job. */
void shell_signal_job(struct shell *s, const struct job *target);
/* The same for SIGKILL: the command cannot clean up.  silently: its connection does not close either. */
void shell_kill_job(struct shell *s, const struct job *target, bool silently);
uint32_t command_watcher(struct shell *s, struct job *j,
			 struct bytes name); /* "w1"; 0: it has failed */
/* The same without an error. */
uint32_t command_find_watcher(const struct shell *s, struct bytes name);
/* As command_watcher, but "r2" names the watch of a `lock` or `elect` that waits. */
uint32_t command_watcher_or_waiter(struct shell *s, struct job *j, struct bytes name);
/* Was the watcher of that number cancelled as soon as it was there? */
bool command_watcher_never_was(const struct shell *s, struct bytes name);

#endif

/* Inside a served session; only the files of this folder know it. */
#ifndef SERVE_SERVING_H
#define SERVE_SERVING_H

#include "session/player/live.h"
#include "modes/serve/activity/activity.h"
#include "modes/serve/activity/lease_uses.h"
#include "modes/serve/child/process.h"
#include "modes/serve/index.h"
#include "modes/serve/passwords.h"
#include "modes/serve/recording.h"
#include "modes/serve/serve.h"
#include "modes/serve/transport/sockets.h"
#include "modes/serve/tokens.h"
#include "session/interactive/files.h"
#include "session/interactive/host.h"

struct answer {
	uint64_t number; /* rN */
	const struct response *response;
};

/* What the cluster has told its clients while a line ran.  It is handed out afterwards, since what
 * gets it may feed the next line. */
struct news {
	VEC(struct answer) answers;
	VEC(struct watch_note) notes;
};

/* The one way into the cluster, and the way out (feed.c). */
struct feed {
	struct player *player;
	struct recording recording;
	VEC(struct recording_mark) marks; /* where each of the player's inputs begins there */
	size_t past_bytes;		  /* of those inputs */
	bool forgot;			  /* the player lacks the beginning */
	bool present;			  /* a line runs for the first time */
	uint64_t heard_events;		  /* the world's count when notes were last taken */
	struct news news;
	/* What timed faults have done since loop_settle last looked. */
	struct buf fault_errors;
	bool has_healed;
	struct buf line; /* the one that is being put together */
};

/* After a step back the revision is raised above all that clients know (anew.c). */
struct raising {
	enum { RAISE_NOT, RAISE_PUT, RAISE_DELETE, RAISE_COMPACT } phase;
	size_t open;	  /* requests under way */
	uint64_t first;	  /* rN of the first of them */
	int64_t revision; /* the highest that one was answered with */
	enum error error;
};

/* The cluster's clock follows the machine's, unless it is manual (loop.c). */
struct pace {
	bool paused;
	int speed;	    /* 2^speed */
	int64_t counted_us; /* of the machine: up to here its time has been counted */
	int64_t owed_us;    /* of the cluster: time that it has still to live through */
	int64_t ran_ms, swept_ms, drawn_ms; /* of the machine: when that last happened */
	uint64_t drawn_activity;
};

/* What the ports last saw of a member (ports.c). */
struct seen_member {
	uint64_t id;
	uint32_t life;
	bool leaderless, unbound;
	struct health {
		bool has_leader, can_read, no_space, corrupt, learner;
	} health;
};

/* A `cut CLIENT [MEMBER]` that is in force (control/cut.h). */
struct client_cut {
	char client[NAME_SIZE];
	unsigned member; /* 0: all */
};

struct serving {
	struct session *session;
	struct session_host host;
	struct serve_options options;
	struct sockets net;
	const char *urls[MEMBERS_MAX]; /* of its ports, for shell_hooks.served_urls */
	struct feed feed;
	struct pace pace;
	struct raising raising;
	struct seen_member seen[MEMBERS_MAX];
	struct passwords passwords;
	struct tokens tokens;
	struct poll_source input; /* standard input, while the caller of loop_serve waits for it */
	VEC(struct client_cut) cuts;
	struct control *control;	/* NULL: there is no control socket */
	struct inheritance inheritance; /* for options.command */

	struct activity activity;
	struct lease_uses leases;
	uint64_t narrated_trace; /* the first trace record that the activity log has not seen */
	int64_t narrated_locks;	 /* the revision of the last change of a lock that it has seen */
	uint64_t failures;	 /* of requests and connections, outside the cluster */

	id_index calls;	   /* rN: its exchange */
	id_index watchers; /* wN: its subscription */
	unsigned snapshots;
	uint64_t requests, answers; /* so far; the latter with events */
	uint64_t flushed_answers;   /* of these, how many the file has the time of */
	int64_t told_revision;	    /* the highest that a client may know */
	bool unrecorded;	    /* a file cannot be written */
	unsigned rescues;	    /* requests that were let in although memory is full */
	bool full;		    /* --max-memory is reached */
	struct heap *scratch;	    /* of the message that is being read */
	struct buf message;	    /* the one that is being written */

	struct buf settings;	     /* `new --members=5`, of the program's options; may be empty */
	struct buf asked;	     /* the command that does what it warned of if it comes again */
	struct file_stamp saved;     /* of the file that `save` wrote last; zeroed: none */
	bool continues_recording;    /* the file of --record had content before this run */
	bool script_is_recording;    /* the script is a recording of serve */
	bool has_screen;	     /* the terminal UI runs the loop */
	bool chose_lease_ids;	     /* a command has set lease-ids since the last `new` */
	bool violated, was_violated; /* an invariant, in this cluster; in any so far */
	struct buf told;	     /* lines for the person */
	struct buf story, notice, followed; /* of host_status */
};

static inline const struct world *serving_world(const struct serving *sv)
{
	return player_world(sv->feed.player);
}

/* Are clients served?  The cluster's time then passes too, unless the clock is manual. */
static inline bool serving_runs(const struct serving *sv)
{
	return !sv->pace.paused && player_is_at_end(sv->feed.player) &&
	       !serving_world(sv)->cfg.stepping;
}

/* feed.c */
void feed_begin(struct feed *f, struct player *p, struct shell_hooks hooks);
void feed_free(struct feed *f);
/* Records a command and runs it at the present, as a step of its own.  False: the player has
 * refused it, err may say why, and nothing is recorded. */
bool feed_command(struct feed *f, struct bytes text, struct buf *err);
/* The same for a command of our own making, within the present step. */
void feed_printf(struct feed *f, const char *format, ...) __attribute__((format(printf, 2, 3)));
void feed_question(struct feed *f, struct bytes text);
void feed_time(struct feed *f, int64_t ms);
/* Who sends a request to whom. */
struct sender {
	char name[NAME_SIZE];
	unsigned member;
	struct buf user; /* who is logged in; empty: nobody */
};
struct watch_create;
/* These return the number that it got: rN, wN. */
uint64_t feed_request(struct feed *f, const struct sender *from, const struct request *r);
uint32_t feed_watch(struct feed *f, const struct sender *from, const struct watch_create *w);
/* Records the inputs that a person has added to the player. */
void feed_catch_up(struct feed *f);
/* Keeps the player's past within its limits. */
void feed_trim(struct feed *f);
/* Makes the player's position the present, in the recording too. */
void feed_cut(struct feed *f);

/* ports.c */
/* Reads --listen into the ports.  False: err says what is wrong. */
bool ports_choose(struct serving *sv, struct buf *err);
/* False: the store has no members, so no port would accept clients; err says so. */
bool ports_can_serve(const struct serving *sv, struct buf *err);
/* Brings the sockets in line with the members.  False: a port cannot be had; err says so, once. */
bool ports_follow(struct serving *sv, struct buf *err);
/* Closes every connection and refuses new ones, until ports_follow. */
void ports_close(struct serving *sv);

/* admit.c */
/* Lets the first stream of the inbox do one thing; false: the inbox is empty. */
bool admit_one(struct serving *sv);
/* Hands the news to those who wait for them. */
void admit_deliver(struct serving *sv);

/* anew.c */
/* Closes all connections and forgets their exchanges, without a word to the cluster. */
void anew_drop_clients(struct serving *sv);
/* Ends the requests and watchers that real clients of an earlier time have left in the cluster. */
void anew_end_leftovers(struct serving *sv);
/* Records and runs `set lease-ids`, with the value of --lease-ids or else `member`. */
void anew_set_lease_ids(struct serving *sv);
/* The cluster is not the one that clients know: they must come back and list again. */
void anew_begin(struct serving *sv);
void anew_answered(struct serving *sv, const struct answer *a);
/* The next requests that raise the revision; false: there is nothing to do now. */
bool anew_raise(struct serving *sv);

/* loop.c */
void loop_begin(struct serving *sv);
/* After the cluster has moved: news go out, the recording first, and sockets follow the members. */
void loop_settle(struct serving *sv);
enum loop_end { LOOP_TIME, LOOP_INPUT, LOOP_FRAME };
/* Serves for at most ms (-1: no limit), until the descriptor (-1: none) is readable, a signal comes,
 * or there is something new to show. */
enum loop_end loop_serve(struct serving *sv, int input, int ms);

/* status.c */
#define PAUSED_NOTICE "The cluster is paused: clients wait until `continue`.\n"
struct host_status status_of(void *serving);
/* Where it listens and what is recorded, in lines. */
void status_put_start(const struct serving *sv, struct buf *out);
/* Appends the addresses of the present cluster's members, separated by commas. */
void status_put_endpoints(const struct serving *sv, bool with_scheme, struct buf *out);
/* Appends a line that names the clients who wait, and says that the clock is manual. */
void status_put_manual_clock(const struct serving *sv, struct buf *out);
/* Appends a line for each running member that has not caught up since its start.  Returns true if there is one. */
bool status_put_unready(const struct serving *sv, struct buf *out);
/* Runs `show clients`, `show endpoints` or `show activity`; err says if that failed.  False: the
 * command is another one. */
bool status_show(const struct serving *sv, const struct command_line *l, struct buf *out,
		 struct buf *err);
/* Appends the leader, revision and members to an open JSON object. */
void status_report_cluster(const struct serving *sv, struct buf *out);

/* script.c */
/* Appends a command as a recording needs it; false: it is good as it is.  Updates chose_lease_ids. */
bool script_rewrite(struct serving *sv, const struct command_line *l, struct buf *out);
/* Returns "etcd" or "seed" if the command names another value than that option has, or else NULL. */
const char *script_overridden_setting(const struct serving *sv, const struct command_line *l);
/* Sets and records the first cluster's version, unless --etcd has done so. */
void script_name_version(struct serving *sv, unsigned version);
/* Runs and records a script.  False: err has "NAME:LINE: what is wrong". */
bool script_feed(struct serving *sv, const char *path, struct buf *err);

/* save.c */
/* Moves the recording and its stand-ins to the file of --record.  A continued recording that would lose
 * one of its lines is copied first.  False: err says why not. */
bool save_name_recording(struct serving *sv, const char *path, struct buf *err);
/* Removes the file of --record, unless this run has continued it. */
void save_remove_new_recording(struct serving *sv);
/* Writes what is not in the files yet. */
void save_flush(struct serving *sv);
/* The last flush, down to the disk.  Prints the messages that nobody has seen; false: a file is incomplete. */
bool save_finish(struct serving *sv);
/* Can the recording be cut at the player's position, which is in the past?  False: err says why not. */
bool save_can_cut(struct serving *sv, struct buf *err);
/* Keeps a copy of a named recording whose end is about to be cut off. */
bool save_before_cut(struct serving *sv, struct buf *err);
/* Is there a file that has something in it? */
bool save_would_replace(const char *path);
/* `save`, `record`, `export FILE.scope`. */
bool save_command(struct serving *sv, const struct command_line *l, struct buf *err);

/* person.c: of struct session_host */
enum session_result person_types(void *serving, const struct command_line *l, struct buf *out,
				 struct buf *err);
bool person_holds_quit(void *serving);

#endif

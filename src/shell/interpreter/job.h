/* A command under way: a small state machine that can be copied.
 *
 * A command never blocks.  Its run function starts what it has to and says what it waits for; when
 * that has happened the shell calls resume, which prints, waits for the next thing, or says that it
 * is done.  All that a job and its states point to lives in the world's heap.
 */
#ifndef CMD_JOB_H
#define CMD_JOB_H

#include "shell/output/print.h"
#include "shell/interpreter/shell.h"
#include "shell/interpreter/syntax/words.h"

struct command_row;
struct parsed;
struct spelling;

enum job_wait {
	WAIT_NOTHING, /* done */
	WAIT_CALLS,   /* for answers to all its calls */
	WAIT_TIME,    /* until until_ms has been lived through */
	WAIT_LEADER,
	WAIT_QUIET,
	WAIT_STORE,	/* until `changed` says that what it waits for has happened */
	WAIT_SIGNAL,	/* until it is interrupted, or its session has expired */
	WAIT_WATCHER,	/* until its watcher has been created or refused */
	WAIT_TO_STRIKE, /* until until_ms: it is a timed fault (timed_fault.h) */
	WAIT_TO_BEGIN /* for nothing: its client has logged in, and its command begins once more */
};

/* A struct that only one command knows, and keeps with its job: a constant in that command's file. */
struct job_state_kind {
	size_t size;
};

struct job {
	const struct command_row *row;
	void (*resume)(struct shell *s, struct job *j);
	enum job_wait wait;
	bool (*changed)(const struct shell *s, const struct job *j); /* WAIT_STORE */
	uint32_t shared; /* further shells that hold it; none of them may change it */
	uint64_t turn;	 /* its place in the order of the background, from 1; 0: it is not there */
	/* Ctrl-C does this first, and the job ends with it; NULL: it ends at once, silently. */
	void (*interrupted)(struct shell *s, struct job *j);
	/* The job went on as another command, which has ended. */
	void (*after)(struct shell *s, struct job *j);
	struct job_state *states;	 /* owned; two where one command runs another */
	bool expired;			 /* the lease of its session is gone: ends WAIT_SIGNAL */
	bool has_signal;		 /* sent while it was paused; it is handled at `resume` */
	bool was_paused;		 /* and has done nothing since */
	bool observes;			 /* `elect --listen` */
	bool background;		 /* typed with & */
	bool is_named;			 /* `as` has given its client's name */
	uint32_t command;		 /* the number of its command in the shell */
	uint64_t number;		 /* rN of its first call; 0: none */
	uint64_t calls[MEMBERS_MAX + 1]; /* under way, or just answered */
	uint8_t ncalls;
	uint8_t phase;	/* the command's own */
	uint8_t at;	/* endpoint that is being asked, from 0 */
	uint8_t nshown; /* endpoints; 0: the default one */
	uint8_t endpoints[MEMBERS_MAX];
	struct bytes shown[MEMBERS_MAX]; /* the endpoints as typed */
	uint32_t connection;		 /* of its keep-alives, closed when it ends; 0: none */
	uint32_t lease_stream;		 /* that it has opened, likewise; 0: none */
	uint32_t inner_lease_stream;	 /* of a `lease keep-alive` that runs under its lock */
	uint32_t relay;			 /* see command_watch; 0: none */
	uint64_t signaled;		 /* the command (rN) to which it sends a signal; 0: none */
	uint32_t watcher;		 /* that it names, or waits for in WAIT_WATCHER */
	/* The command's own: lines that watch -i has not read yet, a password, a file's name. */
	struct bytes kept;
	int64_t start_ms, until_ms;
	int64_t timeout_ms; /* of each call; INT64_MAX: none */
	uint32_t delay_ms;  /* that the client still has to wait before its call */
	uint32_t max_send_bytes, max_recv_bytes; /* of a message; 0: the default */
	int64_t login_ms;			 /* the same of a login: --dial-timeout */
	int64_t deadline_ms;			 /* the command's own: see lease keep-alive */
	const char *client;			 /* NULL: DEFAULT_CLIENT */
	/* as typed; once the command has begun and made a call, possibly only its label */
	struct bytes text;
	const char *label; /* the beginning of the text, once a call was made (labels.h) */
	const struct spelling *spelling; /* NULL unless the shell keeps results (results.h) */
	struct bytes simple_output;	 /* for its next result, if it prints in another format */
	struct print_flags print;
	struct bytes user;	    /* who has logged in; n == 0: nobody */
	uint8_t login;		    /* enum login (login.h) */
	const struct request *auth; /* with which it has logged in */
	struct dial { /* a call that waits until a connection of its own has logged in */
		const struct request *req;
		void (*resume)(struct shell *s, struct job *j);
		uint8_t endpoint, logins;
	} dial;
	bool failed;
	bool rejected; /* it has failed because of its arguments: see shell_try */
	bool acted;    /* it has changed the simulation, so a failure is no rejection */
	int64_t id;    /* the lease, revision or target it is about */
	int64_t took_ms[MEMBERS_MAX];
	const struct response *results[MEMBERS_MAX + 1];
	int64_t lost_lease;	  /* that it renewed, once it has noticed the loss; else 0 */
	struct error_cause cause; /* set before the command fails */
	struct pipe pipes[PIPES_MAX];
	size_t npipes;
	uint32_t filter_watcher; /* unless 0, this watcher's filters get its output instead */
};

/* A new job for the background that calls as j's client does; its calls take no number. */
struct job *job_new_helper(const struct shell *s, const struct job *j);
struct job *job_copy(const struct job *j);
/* Frees its states, and those of its filters. */
void job_clear(struct job *j);
/* Gives up one share of j, which may be NULL; the last one frees it. */
void job_free(struct job *j);

/* Gives the job a state of that kind, zeroed, and returns it. */
void *job_add_state(struct job *j, const struct job_state_kind *kind);
/* NULL: the job has none of that kind. */
void *job_state(const struct job *j, const struct job_state_kind *kind);

#endif

/* Types the script of one of whatif's runs into a shell, and notes what the members store and the clients print.
 *
 * It reads neither the trace, nor the record of a call's progress, nor whatif's facts, so it can judge them.
 * Commands read and watch the key "k", and give it a value only once.
 */
#ifndef TESTS_WHATIF_REPLAY_H
#define TESTS_WHATIF_REPLAY_H

#include "commands/whatif/whatif.h"

enum { REPLAY_COMMANDS = 32, REPLAY_CALLS = 8, REPLAY_IDS = 16, REPLAY_TEXT = 128 };

/* Event 0: it has not happened. */
struct instant {
	uint64_t event;
	int64_t ms;
};

struct replay_client {
	const struct command_row *row; /* NULL: there is no such command */
	char name[REPLAY_IDS];	       /* of one in the background: "r1", or what follows `as` */
	char key[REPLAY_TEXT];	       /* that it has put to contend for a lock: "m/1" */
	struct buf output;
	int exit_status;
	struct instant begin, end;
	size_t begin_version;		    /* the newest of "k" then */
	unsigned first_member, last_member; /* that had one of its requests */
	uint64_t calls[REPLAY_CALLS];	    /* without renewals, and those of a lock itself */
	size_t ncalls;
	/* Its entry that changed the state, or else its first that was applied; index 0: none. */
	struct replay_write {
		uint64_t index, term, event;
		bool has_changed;
	} write;
};

/* What an entry can change. */
struct replay_state {
	int64_t revision, compact_revision;
	uint64_t leases, users, roles, voters;
};

struct replay {
	struct shell *sh;
	struct replay_client clients[REPLAY_COMMANDS]; /* by the number of the command */
	uint32_t own[WHATIF_COMMANDS_MAX];	       /* those of whatif's commands; 0: none */
	struct buf output;			       /* since the start of the run */
	struct instant start, fault, repair;
	size_t start_version;
	int64_t start_seen[REPLAY_COMMANDS]; /* by watcher: the revision that it had reached */
	uint32_t set_up_commands;
	struct shell *before_fault, *after_fault; /* NULL in the run without a fault */

	uint64_t applied; /* the highest index that any member has applied */
	struct replay_state state;
	/* Of "k", from the empty store on.  The value of a deleted key is empty. */
	struct replay_version {
		int64_t revision;
		char value[REPLAY_TEXT];
	} versions[REPLAY_IDS];
	size_t newest_version;
	struct replay_lease {
		bool is_granted;
		struct instant end;
	} leases[REPLAY_IDS];
	struct replay_term {
		unsigned leader; /* 0: it has none */
		uint64_t event;
		bool has_write; /* the first command's entry was in its log when it won */
	} terms[REPLAY_IDS];
};

/* Types lines, each of which ends with a newline, into a new shell.  Free all replays with replay_free. */
struct replay *replay_set_up(uint32_t members, const char *lines);
/* Continues a copy of `from` with a run of w, or with w's commands and no fault if `run` is NULL. */
struct replay *replay_run(const struct replay *from, const struct whatif *w,
			  const struct whatif_run *run);
void replay_free(struct replay *r);

/* The member that has applied the most. */
const struct member *replay_newest(const struct world *w);
/* Whether the entry, which may be NULL, has a request of the client. */
bool replay_is_entry_of(const struct entry *e, const struct replay_client *c);
/* The client's last entry in a member's log; NULL if it has none. */
const struct entry *replay_find_entry(const struct member *m, const struct replay_client *c);
/* When a lease ends, in ms since the start; -1 if it lives.  Waits for it beyond the end of the run if its TTL is
 * longer than any run. */
int64_t replay_lease_end_ms(const struct replay *r, uint64_t id);

static inline const struct replay_client *replay_own(const struct replay *r, size_t index)
{
	return &r->clients[r->own[index]];
}

#endif

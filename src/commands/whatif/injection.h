/* Single faults, as `whatif` and the exercises' search inject them.
 *
 * A fault is injected by ordinary commands, so the lines that ran are also the script that replays it.
 */
#ifndef COMMANDS_WHATIF_INJECTION_H
#define COMMANDS_WHATIF_INJECTION_H

#include "shell/interpreter/shell.h"

/* The order decides the numbers of whatif's columns, which scripts use. */
enum injected_kind {
	INJECT_NOTHING,
	INJECT_KILL,
	INJECT_POWER_OFF,
	INJECT_PARTITION,
	INJECT_CUT_CLIENT,
	/* cuts the client off from all members; injected_next does not yield it */
	INJECT_ISOLATE_CLIENT,
	INJECTED_KIND_COUNT
};

enum injected_target { TARGET_MEMBER, TARGET_CLIENT_LINK, TARGET_ALL_CLIENT_LINKS };
enum injected_repair { REPAIR_BY_RESTART, REPAIR_BY_HEAL };

struct injected_row {
	const char *command;   /* the command without the member: "kill --power" */
	const char *verb;      /* the text above a column: "power off" */
	const char *predicate; /* the text in a story: "loses power" */
	enum injected_target target;
	enum injected_repair repair;
};

/* Returns the static description of a kind of fault.  INJECT_NOTHING has no texts. */
const struct injected_row *injected_row(enum injected_kind kind);

struct injected_fault {
	enum injected_kind kind;
	unsigned member;
	uint64_t after_events; /* how many events of the command precede the fault */
};

static inline bool injected_hits_client(struct injected_fault fault)
{
	return injected_row(fault.kind)->target != TARGET_MEMBER;
}

/* Advances to the next fault at the same event: each kind for each running member, and last the cut
 * between the client and `asked`.  Start with INJECT_NOTHING.  Returns false after the last one. */
bool injected_next(const struct world *w, unsigned asked, struct injected_fault *fault);
/* Returns the member that serves the shell's foreground command, or that would serve a new one. */
unsigned injected_asked_member(const struct shell *sh);

/* Appends the lines that run the first `events` events of a command, at least one, and then hold it. */
void injected_put_steps(struct buf *out, struct bytes command, uint64_t events);
/* Append the command that causes the fault, and the one that repairs it, without a newline. */
void injected_put_command(struct buf *out, struct injected_fault fault);
void injected_put_repair(struct buf *out, struct injected_fault fault);
/* Appends a clause such as "S1 is killed". */
void injected_put_clause(struct buf *out, struct injected_fault fault);

/* Appends a command line without its filters and its `&`.  Unless `member` is 0, the command's
 * requests go to that member. */
void injected_put_line(struct buf *out, const struct command_line *l, unsigned member);

#endif

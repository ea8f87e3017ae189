/* The members' own logs, which `show logs` prints.
 *
 * They are not computed from the trace, whose ring holds only some thousands of requests.  The lines are
 * immutable lists in the world's heap, so checkpoints share them.  A member starts a new list after
 * LOG_LIST_LINES lines, and keeps only the one before it.
 */
#ifndef SIM_LOGS_LOGS_H
#define SIM_LOGS_LOGS_H

#include "etcd/raft/raft.h"
#include "sim/cluster/config.h"

enum { LOG_LIST_LINES = 1000 };

/* zap's levels. */
enum line_level : uint8_t { LINE_INFO, LINE_WARN, LINE_ERROR, LINE_PANIC, LINE_FATAL };

struct log_line {
	const struct log_line *previous; /* NULL: it is the first of its list */
	uint64_t number;		 /* its position among the lines of all members, from 1 */
	int64_t ms;
	uint8_t member;
	enum line_level level;
	const char *message;
	const char *fields; /* the members of a JSON object, without its braces; may be empty */
};

struct world;

/* The log of the processes that have run under one number, such as S1. */
struct member_log {
	struct world *world; /* Raft's logger finds the world here */
	const struct log_line *newest, *earlier_list;
	uint64_t count; /* of all lines, with the dropped ones */
	/* What the process has last logged or done.  The arrays are indexed by the peer's number - 1. */
	uint64_t leader;
	int64_t connected_ms[MEMBERS_MAX]; /* when the connection was opened, or NOT_CONNECTED */
	int64_t heartbeat_ms[MEMBERS_MAX]; /* by its own clock; INT64_MAX: none was sent */
};

struct member_logs {
	struct member_log of[MEMBERS_MAX]; /* S1 is of[0] */
	uint64_t count;
	/* The lowest level of Raft's lines that the trace or the logs may want.  LOG_NONE: no log is kept. */
	enum log_level raft_level;
};

/* Empties all logs. */
void logs_clear(struct world *w);
/* Points the members' Raft loggers at this world.  Call it on a copy. */
void logs_bind(struct world *w);
/* Keeps no further lines, unless the world has a trace.  For simulations that nobody can ask. */
void logs_turn_off(struct world *w);
/* Returns the logger for a member's Raft.  Its lines go to the member's log and to the world's trace. */
struct raft_logger logs_raft_logger(struct world *w, unsigned member);
/* Adds a line, with copies of the texts.  `fields` may be NULL. */
void logs_add(struct world *w, unsigned member, enum line_level level, const char *message,
	      const char *fields);
/* Returns how many of the oldest lines are no longer kept. */
uint64_t member_log_dropped(const struct member_log *log);

#endif

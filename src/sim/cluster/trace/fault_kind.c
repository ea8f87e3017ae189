#include "sim/cluster/trace/fault_kind.h"

static const struct fault_row rows[] = {
    [FAULT_KILL] = {.word = "kill", .brief = "× killed", .effect = FAULT_ENDS},
    [FAULT_POWER_OFF] = {.word = "kill --power", .brief = "× power off", .effect = FAULT_ENDS},
    [FAULT_TERMINATE] = {.word = "kill --term", .brief = "× stopped", .effect = FAULT_ENDS},
    [FAULT_REMOVAL] = {.word = "stops: removed", .brief = "× removed", .effect = FAULT_KEEPS_DOWN},
    [FAULT_FATAL_ERROR] = {.word = "dies:", .brief = "× exits", .effect = FAULT_ENDS},
    [FAULT_REFUSED_START] = {.word = "refuses to start:",
			     .brief = "× cannot start",
			     .effect = FAULT_KEEPS_DOWN},
    [FAULT_START] = {.word = "start", .brief = "starts", .effect = FAULT_STARTS},
    [FAULT_RESTART] = {.word = "restart", .brief = "restarts", .effect = FAULT_STARTS},
    [FAULT_JOIN] = {.word = "join", .brief = "joins"},
    [FAULT_PAUSE] = {.word = "pause", .brief = "paused"},
    [FAULT_RESUME] = {.word = "resume", .brief = "resumes"},
    [FAULT_DISK] = {.word = "disk"},
    [FAULT_CLOCK] = {.word = "clock"},
    [FAULT_RESTORE] = {.word = "new cluster"},
    [FAULT_FORCE_NEW_CLUSTER] = {.word = "new cluster alone,"},
    [FAULT_PARTITION] = {.word = "partition", .cuts = true},
    [FAULT_CUT] = {.word = "cut", .cuts = true},
    [FAULT_ONE_WAY_CUT] = {.word = "cut", .cuts = true},
    [FAULT_HEAL] = {.word = "heal", .cuts = true},
    [FAULT_NET] = {.word = "net"},
    [FAULT_DROP] = {.word = "drop"},
    [FAULT_LOST_REQUEST] = {.word = "request"},
    [FAULT_LOST_REPLY] = {.word = "reply"},
    [FAULT_BROKEN_WATCH] = {.word = "connection of"},
    [FAULT_CLIENT_KILL] = {.word = "kill", .brief = "killed"},
    [FAULT_CLIENT_PAUSE] = {.word = "pause", .brief = "paused"},
    [FAULT_CLIENT_RESUME] = {.word = "resume", .brief = "resumes"},
    [FAULT_PROGRAM_KILL] = {.word = "kill"},
    [FAULT_PROGRAM_TERMINATE] = {.word = "terminate"},
    [FAULT_PROGRAM_RESTART] = {.word = "restart"},
    [FAULT_PROGRAM_PAUSE] = {.word = "pause"},
    [FAULT_PROGRAM_RESUME] = {.word = "resume"},
    [FAULT_PROGRAM_EXIT] = {.word = "exit"},
};

static_assert(sizeof rows / sizeof *rows == FAULT_KIND_COUNT, "each kind of fault needs a row");

const struct fault_row *fault_row(enum fault_kind kind)
{
	return &rows[kind];
}

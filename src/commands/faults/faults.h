/* Fault injection.  Each fault has one file here, with its command (cmd_NAME) and its behaviour in
 * random schedules (fault_NAME), and one line in faults.def. sim/cluster/README.md says how to add
 * one. */
#ifndef FAULTS_FAULTS_H
#define FAULTS_FAULTS_H

#include "shell/interpreter/table.h"
#include "commands/faults/schedule.h"

/* How `etcdscope sim` uses a kind of fault, or a kind of repair. */
struct fault {
	struct weight often[2]; /* its weights in the random choice, for up to two classes */
	bool ends;   /* it is a repair; in a sequel it targets the member of the last fault */
	bool of_all; /* it targets no single member */
	/* Chooses the action's other fields at random; may be NULL. */
	void (*draw)(struct drawing *d, struct action *a);
	/* Applies the action.  Returns false if it is not applicable now. */
	bool (*strike)(struct world *w, struct action *a);
	/* Appends the action's command line.  If this is NULL, that is the command's name and the
	 * member. */
	void (*print)(struct buf *out, const struct action *a);
	/* Fills *a with the action that repairs this fault at a member, or everywhere for member 0.
	 * Returns false if there is nothing to repair.  It is NULL for a fault that does not
	 * last. */
	bool (*end)(const struct world *w, unsigned member, struct action *a);
};

#define FAULT(NAME, name)                                                                          \
	extern const struct command_row cmd_##name;                                                \
	extern const struct fault fault_##name;
#include "commands/faults/faults.def"

/* Returns true, with an error in `err`, for `kill CLIENT --at`.  Only a typed line is rejected. */
bool kill_delays_client(const struct shell *s, const struct command_line *l, struct buf *err);
/* Returns the name of the kind's command, or NULL if the kind is a client's action and not a
 * fault. */
const char *fault_name(enum action_kind kind);
/* Returns the class's name for --faults, or NULL for CLASS_ALWAYS. */
const char *fault_class_name(enum fault_class c);
/* Returns the class that a plan must allow for the action. */
enum fault_class fault_class_of(const struct action *a);

/* Returns a random kind of fault or repair from the plan's usual classes. */
enum action_kind fault_draw_kind(struct drawing *d);
/* Chooses the member and the other fields of an action at random.  Its kind must be set. */
void fault_draw(struct drawing *d, struct action *a);
/* Applies the action to the simulation.  One that is not applicable now becomes ACT_NOTHING. */
void fault_strike(struct world *w, struct action *a);
/* Appends the action's command line and a newline. */
void fault_print(struct buf *out, const struct action *a);
/* The cursor of fault_end. */
struct fault_place {
	unsigned kind, member;
};
/* Iterates over the actions that repair all lasting faults, and stores the next in *a.  Start with
 * *at zeroed.  Returns false after the last. */
bool fault_end(const struct world *w, struct fault_place *at, struct action *a);

#endif

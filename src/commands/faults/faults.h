/* The commands of faults.  Each has one file here, with its command (cmd_NAME) and its part in random
 * schedules (fault_NAME), and one row in faults.def.  sim/cluster/README.md says how to add one. */
#ifndef FAULTS_FAULTS_H
#define FAULTS_FAULTS_H

#include "shell/interpreter/table.h"
#include "commands/faults/schedule.h"

/* How `etcdscope sim` uses a kind of fault, or a kind of repair. */
struct fault {
	struct weight often[2]; /* how often it is drawn, by class */
	bool ends;		/* it ends one: what was hit last is hit again */
	bool of_all;		/* it is not about one member */
	void (*draw)(struct drawing *d, struct action *a); /* the rest of it; NULL: it has none */
	/* Does it; false: it makes no sense now. */
	bool (*strike)(struct world *w, struct action *a);
	/* Appends its command line; NULL: the name of the command and the member. */
	void (*print)(struct buf *out, const struct action *a);
	/* What ends it at a member, or (member 0) everywhere; false: there is nothing to end. NULL:
	 * it does not last. */
	bool (*end)(const struct world *w, unsigned member, struct action *a);
};

#define FAULT(NAME, name)                                                                          \
	extern const struct command_row cmd_##name;                                                \
	extern const struct fault fault_##name;
#include "commands/faults/faults.def"

/* The name of the kind's command; NULL: the kind is a client's action, not a fault. */
const char *fault_name(enum action_kind kind);
/* The word that --faults takes; NULL for CLASS_ALWAYS. */
const char *fault_class_name(enum fault_class c);
/* The class that a plan must allow for the action. */
enum fault_class fault_class_of(const struct action *a);

enum action_kind fault_draw_kind(struct drawing *d);
/* Draws the rest of an action that has its kind. */
void fault_draw(struct drawing *d, struct action *a);
/* Does it to the world.  An action that makes no sense now becomes ACT_NOTHING. */
void fault_strike(struct world *w, struct action *a);
/* Appends its command line, with the newline. */
void fault_print(struct buf *out, const struct action *a);
/* How far one is in ending faults: all of a kind, everywhere and then at each member. */
struct fault_place {
	unsigned kind, member;
};
/* The next action that ends what lasts; *at is all zeros at first.  False: nothing lasts. */
bool fault_end(const struct world *w, struct fault_place *at, struct action *a);

#endif

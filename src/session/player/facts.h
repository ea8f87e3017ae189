/* Extracts facts from a command line without running it.  The screen plans a demo's layout from
 * them. */
#ifndef SESSION_PLAYER_FACTS_H
#define SESSION_PLAYER_FACTS_H

#include "shell/interpreter/table.h"

enum { FACT_TEXT = 256 };

/* Texts are cut to the size of their fields, and are empty if the line has none. */
struct command_facts {
	const struct command_row *row; /* NULL: the line names no command */
	char client[32];	       /* the NAME of `as NAME` */
	char setting[32];	       /* the NAME of `set NAME VALUE` */
	/* The key that it writes or watches, a setting's value, or the argument of a screen command. */
	char argument[FACT_TEXT];
	bool writes;	   /* it puts or deletes keys */
	bool uses_lease;   /* it attaches a key to a lease */
	bool reads_past;   /* it has --rev */
	bool names_member; /* it is a fault or repair of a member, not of a Kubernetes program */
	bool starts_events_store;
};

/* Parses a command line.  Invalid flags and arguments are ignored. */
struct command_facts command_facts_of(struct bytes text);

#endif

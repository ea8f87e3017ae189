/* Parses and validates kubectl's flags.  One table has those of all verbs; a verb names those that
 * it takes. */
#ifndef KUBECTL_FLAGS_H
#define KUBECTL_FLAGS_H

#include "commands/kubectl/kubectl.h"

/* A parsed command line. */
struct invocation {
	const struct verb *verb;
	struct bytes unknown; /* the first argument, which names no further verb */
	cJSON *flags, *args;  /* owned */
	/* The number of arguments before "--", or of all if there is none. */
	size_t dash;
	bool help;
	struct buf err;		   /* the parse error, or empty; owned */
	bool has_unsimulated_flag; /* `err` is about a flag that only real kubectl has */
};

/* Parses the n words that remain without line->verb's name, and fills in `line`. */
void flags_read(struct invocation *line, const struct bytes *words, size_t n);
/* Stops the run and returns false if a required flag is missing or a value is invalid. */
bool flags_check(struct kubectl *k);
/* Appends a line for each flag of a verb. */
void flags_put_help(struct buf *out, const struct verb *verb);
/* Returns true if `word` is in a space-separated list.  A "!" after an item is ignored. */
bool flags_list_has(const char *list, struct bytes word);

#endif

/* The options that several modes share.  modes/cli reads them from the command line. */
#ifndef MODES_OPTIONS_H
#define MODES_OPTIONS_H

#include "session/run/run.h"

enum { ASSIGNED_LISTS_MAX = 64 };

/* Strings point into argv; NULL: not given. */
struct options {
	struct run_options run; /* cfg is every mode's */
	const char *theme, *color, *motion;
	bool ascii, plain, restore;
	const char *journal;	       /* --restore=NAME; NULL: the newest */
	const char *grade, *exercises; /* the format of --grade; the directory of --exercises */
	const char *assigned[ASSIGNED_LISTS_MAX]; /* each --assigned */
	size_t nassigned;
	bool bom, student_ids;
	char **words; /* the operands, without the mode's name */
	size_t nwords;
};

#endif

/* The comment that names a demo or an incident: "# Demo 1: Write path - put, commit". */
#ifndef SESSION_SCRIPT_HEADING_H
#define SESSION_SCRIPT_HEADING_H

#include "base/bytes.h"

enum heading_kind { HEADING_NONE, HEADING_DEMO, HEADING_INCIDENT };

struct heading {
	enum heading_kind kind;	     /* by its first word */
	int number;		     /* 0: none follows that word */
	bool is_numbered;	     /* it begins with "Demo N:" or "Incident N:" */
	struct bytes title, summary; /* not trimmed; empty where it has none */
};

/* Parses the first line of narration, which has no "# ".  The result points into the narration. */
struct heading heading_parse(struct bytes narration);
/* Returns true if it is numbered or has a title.  Any text after a colon is a title. */
bool heading_names_lesson(struct heading h);

#endif
